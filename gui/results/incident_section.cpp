#include "gui/results/incident_section.hpp"

#include <algorithm>

#include "gui/style/formatting.hpp"
#include "studies/report/summary/incident_text.hpp"

namespace nines::gui {
namespace {

std::vector<report::NotableIncident> incidents_to_show(const DisplayedSimulationResult& snapshot,
                                                       std::size_t max_rows) {
  const Estimates& estimates = snapshot.result->estimates;
  const std::size_t service =
      snapshot.service_estimates().parent_service_index.value_or(snapshot.service_index);
  return report::notable_incidents(ui_localiser(), estimates, max_rows,
                                   estimates.services[service].name);
}

}  // namespace

std::size_t count_incidents(const DisplayedSimulationResult& snapshot) {
  return incidents_to_show(snapshot, kMaxIncidentRows).size();
}

double add_incident_section(PaintedPage& page, PageColumn column,
                            const DisplayedSimulationResult& snapshot, std::size_t max_rows,
                            const OnIncidentClick& play) {
  column.y = page.add_text(Results::tr("The bad day"), {FontSize::heading}, {column.x, column.y},
                           column.width)
                 .bottom();
  const report::IncidentCells titles = report::incident_headings(ui_localiser());
  report::Table table{
      .columns = {{titles[0], report::Table::Align::left}, {titles[2], report::Table::Align::left}},
      .fills_width = true};
  for (const auto& [incident, cells, misses_objective] : incidents_to_show(snapshot, max_rows)) {
    const auto& [event, frequency, outage, loss] = cells;
    report::Table::Row& row = table.rows.emplace_back(report::Table::Row{
        {{event, misses_objective ? report::Tone::bad : report::Tone::plain, frequency},
         {outage, report::Tone::strong, loss.empty() ? "" : titles[3] + ": " + loss}}});
    if (!play) continue;
    row.actions.push_back({"", to_utf8(Results::tr("Play")),
                           std::function<void()>(std::bind(play, *incident)),
                           report::Action::Look::link, "play-incident"});
  }
  return lay_out_block(page, table, column, call_request);
}

}  // namespace nines::gui
