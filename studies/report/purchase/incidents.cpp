// The part of the purchase report's first page that shows the bad day.
#include "engine/base/lists.hpp"
#include "studies/report/purchase/design_notes.hpp"
#include "studies/report/purchase/sections.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"

namespace nines::report::purchase {

std::vector<std::string> unmet_sentences(const PurchaseReportFormatter& p) {
  constexpr std::size_t kMaxSentences = 4;
  std::vector<std::string> sentences;
  const SummaryLines notes = unmet_notes(p.i18n, p.purchase);
  for (const SummaryLine& note : first_n(notes, kMaxSentences))
    sentences.push_back(html_tag("span", escape_html(note.label + ": " + note.text) + ".", "miss"));
  return sentences;
}

PageBlock incidents_block(const PurchaseReportFormatter& p) {
  constexpr std::size_t kMaxIncidents = 3;
  constexpr double kRow_mm = 5.0;
  constexpr double kCharactersPerLabelLine = 48.0;
  if (p.best_design() == nullptr) return {};
  const Estimates& estimates = p.best_design()->assessment.estimates;
  const auto escaped = [](const IncidentCells& cells) {
    std::vector<std::string> html;
    for (const std::string& cell : cells) html.push_back(escape_html(cell));
    return html;
  };
  std::string rows;
  double height_mm = 3.0 + kRow_mm;
  for (const NotableIncident& row : notable_incidents(p.i18n, estimates, kMaxIncidents)) {
    rows += html_tag("tr", cells_html(escaped(row.cells), row.misses_objective ? "none" : ""));
    height_mm += kRow_mm * std::ceil(displayed_width(row.cells.front()) / kCharactersPerLabelLine);
  }
  if (rows.empty()) return {};
  std::string html = table_html(escaped(incident_headings(p.i18n)), rows);
  if (const ServiceEstimates* const s = least_durable_service(estimates);
      s != nullptr && s->permanent_losses_per_year->value > 0) {
    const std::string note =
        escape_html(p.i18n("Data lost for good: {}.", permanent_loss_text(p.i18n, *s)));
    html += html_tag("p", note, "note");
    height_mm += 1.4 + 4.3 * std::ceil(displayed_width(note) / 112);
  }
  return {html_tag("div", html, "incidents"), height_mm};
}

}  // namespace nines::report::purchase
