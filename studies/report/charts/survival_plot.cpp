#include "studies/report/charts/survival_plot.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "studies/report/charts/axis.hpp"
#include "studies/report/format/markup.hpp"

namespace nines::report {
namespace {

constexpr double kPlotWidth = 640;
constexpr double kPlotHeight = 400;
constexpr double kPlotMarginLeft = 60;
constexpr double kPlotMarginBottom = 40;
constexpr double kPlotMarginTop = 20;
constexpr int kCurveSegments = 200;
constexpr std::array<const char*, 4> kCurveColours{"#1864ab", "#d9480f", "#2b8a3e", "#862e9c"};

std::string plot_label_svg(Point at, const std::string& text, const char* anchor,
                           const char* colour = "#495057") {
  return svg_text(at, escape_html(text),
                  fmt::format(R"(text-anchor="{}" fill="{}")", anchor, colour)) +
         "\n";
}

std::string plot_line_svg(const std::string& path_data, const char* colour,
                          const char* attributes) {
  return svg_path(path_data, fmt::format(R"(fill="none" stroke="{}" {})", colour, attributes)) +
         "\n";
}

}  // namespace

std::string render_survival_plot(const std::vector<FittedSurvivalCurve>& curves) {
  double max_time_s = 1.0;
  for (const FittedSurvivalCurve& curve : curves) {
    if (!curve.observed_survival.empty())
      max_time_s = std::max(max_time_s, 1.15 * curve.observed_survival.back().first);
  }
  const double unit_s = max_time_s > 3 * 86400.0  ? 86400.0
                        : max_time_s > 3 * 3600.0 ? 3600.0
                                                  : 60.0;
  const auto x = [&](double t_s) {
    return kPlotMarginLeft + (kPlotWidth - kPlotMarginLeft - 20) * t_s / max_time_s;
  };
  const auto y = [](double survival) {
    return kPlotMarginTop + (kPlotHeight - kPlotMarginTop - kPlotMarginBottom) * (1.0 - survival);
  };
  std::string out = fmt::format(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {0} {1}\" width=\"{0}\" "
      "height=\"{1}\" font-family=\"sans-serif\" font-size=\"12\">\n{2}\n",
      kPlotWidth, kPlotHeight, svg_rect({0, 0, kPlotWidth, kPlotHeight}, R"(fill="white")"));
  for (int i = 0; i <= 4; ++i) {
    out +=
        svg_path(fmt::format("M{:.1f} {:.1f}H{}", kPlotMarginLeft, y(i / 4.0), kPlotWidth - 20),
                 R"(stroke="#dee2e6")") +
        plot_label_svg({kPlotMarginLeft - 8, y(i / 4.0) + 4}, fmt::format("{} %", 25 * i), "end");
  }
  for (const double t : round_ticks(DisplayUnit::number, 0.0, max_time_s / unit_s, 8)) {
    out += plot_label_svg({x(t * unit_s), kPlotHeight - kPlotMarginBottom + 18},
                          fmt::format("{:g}", t), "middle");
  }
  const std::string unit = unit_s == 86400.0 ? "days" : unit_s == 3600.0 ? "hours" : "minutes";
  out += plot_label_svg({kPlotWidth - 20, kPlotHeight - 6},
                        unit + "; steps: observed survival, line: fitted distribution", "end");
  for (std::size_t c = 0; c < curves.size(); ++c) {
    const char* const colour = kCurveColours[c % kCurveColours.size()];
    std::string step_path = fmt::format("M{:.1f} {:.1f}", x(0), y(1));
    double last_x = 0.0;
    for (const auto& [t_s, survival] : curves[c].observed_survival) {
      const bool is_last = t_s == curves[c].observed_survival.back().first;
      if (x(t_s) < last_x + 0.2 && !is_last) continue;  // the step is too narrow to see
      last_x = x(t_s);
      step_path += fmt::format("H{:.1f}V{:.1f}", last_x, y(survival));
    }
    std::string fitted_path;
    for (int i = 0; i <= kCurveSegments; ++i) {
      const double t_s = max_time_s * i / kCurveSegments;
      fitted_path += fmt::format("{}{:.1f} {:.1f}", i == 0 ? "M" : "L", x(t_s),
                                 y(curves[c].distribution->survival(t_s)));
    }
    out += plot_line_svg(step_path, colour, R"(stroke-opacity="0.5")") +
           plot_line_svg(fitted_path, colour, R"(stroke-width="2")") +
           plot_label_svg({kPlotWidth - 24, kPlotMarginTop + 16 + 16 * static_cast<double>(c)},
                          curves[c].name, "end", colour);
  }
  return out + "</svg>\n";
}

}  // namespace nines::report
