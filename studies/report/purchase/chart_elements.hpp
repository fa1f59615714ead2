// The colours, labels, ticks and frames that all charts of a report share. Charts are inline SVG.
#pragma once

#include <string>
#include <vector>

#include "studies/report/purchase/sections.hpp"

namespace nines::report::purchase {

inline constexpr double kChartWidth = 284.0;  ///< in the units of the SVG; 75 mm on paper
inline constexpr const char* kChosenColour = "#0b5573";
inline constexpr const char* kOtherColour = "#8b959d";
inline constexpr const char* kMissedObjectiveColour = "#b4451c";

std::string chart_label_svg(Point at, const std::string& html, const char* anchor = "start",
                            const char* css_class = "");
std::string svg_fill_attribute(const char* colour);
/// Estimates the width of a label, with some room for wider fonts.
double chart_text_width(const std::string& html);
/// Escapes plain text, and shortens it with an ellipsis if it is wider than `max_width`.
std::string chart_text_within(const std::string& text, double max_width);

/// Returns the smallest step >= `min_step` that is 1, 2 or 5 times a power of ten.
double round_up_tick_step(double min_step);
/// Returns a step >= `min_step_s` that is a round number of seconds, minutes, hours or days.
double round_up_duration_step_s(double min_step_s);

/// Returns a figure with a caption. `height` is in the units of the SVG.
PageBlock chart_block(const std::string& title, const std::string& note, double height,
                      const std::string& shapes);
/// Returns a chart with a labelled bar for each share; an empty block if there are none.
PageBlock share_bars_chart(const Localiser& i18n, const std::string& title, const std::string& note,
                           const std::vector<LabelledDowntimeCause>& shares);

}  // namespace nines::report::purchase
