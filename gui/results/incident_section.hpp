// The table of incidents in a result summary.
#pragma once

#include <functional>

#include "gui/results/summary_sections.hpp"

namespace nines::gui {

using OnIncidentClick = std::function<void(const Incident&)>;

inline constexpr std::size_t kMaxIncidentRows = 12;

std::size_t count_incidents(const DisplayedSimulationResult& snapshot);

/// Lays out the table and returns its bottom y. Unless `play` is empty, each row has a button for
/// it.
double add_incident_section(PaintedPage& page, PageColumn column,
                            const DisplayedSimulationResult& snapshot, std::size_t max_rows,
                            const OnIncidentClick& play = {});

}  // namespace nines::gui
