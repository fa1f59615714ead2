#include "gui/results/incident_section.hpp"

#include <algorithm>

#include "gui/style/formatting.hpp"
#include "studies/report/summary/incident_text.hpp"

namespace nines::gui {
namespace {

constexpr std::size_t kMaxIncidentRows = 6;
constexpr std::array kIncidentColumnShares{0.32, 0.24, 0.21, 0.23};

std::vector<report::NotableIncident> incidents_to_show(const DisplayedSimulationResult& snapshot) {
  const Estimates& estimates = snapshot.result->estimates;
  const std::size_t service =
      snapshot.service_estimates().parent_service_index.value_or(snapshot.service_index);
  return report::notable_incidents(report::Localiser(ui_language()), estimates, kMaxIncidentRows,
                                   estimates.services[service].name);
}

double add_incident_cells(PaintedPage& page, PageColumn row, const report::IncidentCells& cells,
                          const PaintedPage::TextStyle& style) {
  double bottom = row.y;
  for (std::size_t i = 0; i < cells.size(); ++i) {
    const double width = row.width * kIncidentColumnShares.at(i);
    bottom = std::max(
        bottom,
        page.add_text(to_qstring(cells.at(i)), style, {row.x, row.y}, width - kSpacing).bottom());
    row.x += width;
  }
  return bottom;
}

}  // namespace

bool has_incidents(const DisplayedSimulationResult& snapshot) {
  return !incidents_to_show(snapshot).empty();
}

bool has_alarming_incident(const DisplayedSimulationResult& snapshot) {
  return std::ranges::any_of(incidents_to_show(snapshot), [](const report::NotableIncident& row) {
    return row.misses_objective || row.incident->loses_data_for_good();
  });
}

double add_incident_section(PaintedPage& page, PageColumn column,
                            const DisplayedSimulationResult& snapshot,
                            const OnIncidentClick& play) {
  const QString play_text = Results::tr("Play");
  const double text_width =
      column.width - (play ? PaintedPage::button_width(play_text, ButtonRole::link) : 0.0);
  double y = page.add_text(Results::tr("The bad day"), {FontSize::heading}, {column.x, column.y},
                           column.width)
                 .bottom();
  y = add_incident_cells(page, {column.x, y + 4, text_width},
                         report::incident_headings(report::Localiser(ui_language())),
                         {FontSize::body, &Theme::muted_text}) +
      4;
  for (const report::NotableIncident& row : incidents_to_show(snapshot)) {
    page.add_horizontal_rule({column.x, y}, column.width);
    const double text_bottom =
        add_incident_cells(page, {column.x, y + 6, text_width}, row.cells,
                           {FontSize::large, row.misses_objective ? &Theme::bad : &Theme::text});
    const double bottom = std::max(text_bottom + 6, y + kControlHeight + 2);
    if (play) {
      const auto on_click = [play, incident = *row.incident] { play(incident); };
      const QString tooltip = Results::tr("Play this incident on the diagram");
      page.add_hotspot({column.x, y, text_width, bottom - y}, tooltip, on_click);
      page.add_button({play_text, "play-incident", ButtonRole::link, tooltip, on_click},
                      {column.x + text_width, y + 2});
    }
    y = bottom;
  }
  return y;
}

}  // namespace nines::gui
