// The table of incidents in a result summary.
#pragma once

#include "gui/results/summary_sections.hpp"

namespace nines::gui {

using OnIncidentClick = std::function<void(const Incident&)>;

bool has_incidents(const DisplayedSimulationResult& snapshot);
/// True if one misses an objective or loses the data for good.
bool has_alarming_incident(const DisplayedSimulationResult& snapshot);
/// Lays out the table and returns its bottom y. Unless `play` is empty, a click on a row calls it.
double add_incident_section(PaintedPage& page, PageColumn column,
                            const DisplayedSimulationResult& snapshot,
                            const OnIncidentClick& play = {});

}  // namespace nines::gui
