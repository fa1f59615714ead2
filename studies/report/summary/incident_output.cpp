#include "studies/report/summary/incident_output.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/summary/incident_text.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxIncidentsInDetails = 12;

}  // namespace

std::string incident_details_text(const ServiceEstimates& service, const RateReportingPeriod& basis,
                                  const AnsiStyle& style) {
  const Localiser i18n(Language::english);
  std::string out;
  if (service.incidents && !service.incidents->rows.empty()) {
    const std::vector<Incident>& rows = service.incidents->rows;
    const auto shown = first_n(rows, kMaxIncidentsInDetails);
    out += style.heading("incidents", "  worst first");
    std::vector<IncidentCells> cells;
    for (const Incident& row : shown) cells.push_back(incident_cells(i18n, row));
    Page page(Language::english);
    page.add(incident_table(i18n, cells));
    out += page_text(page, style);
    out += style.and_n_more_line(rows.size(), kMaxIncidentsInDetails, "; --json lists all");
  }
  if (service.permanent_losses_per_year)
    out += "\n" + labelled_line("permanent loss", permanent_loss_text(i18n, service, basis));
  return out;
}

}  // namespace nines::report
