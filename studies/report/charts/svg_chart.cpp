#include "studies/report/charts/svg_chart.hpp"

#include <algorithm>
#include <array>

#include "studies/report/format/markup.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report {

std::string chart_label_svg(Point at, const std::string& html, const char* anchor,
                            const char* css_class) {
  return svg_text(at, html, fmt::format(R"(text-anchor="{}" class="{}")", anchor, css_class));
}

std::string svg_fill_attribute(const char* colour) { return fmt::format(R"(fill="{}")", colour); }

double chart_text_width(const std::string& html) { return 5.7 * displayed_width(html); }

std::string chart_text_within(const std::string& text, double max_width) {
  std::string html = escape_html(text);
  for (std::size_t length = std::min<std::size_t>(character_count(text), 80);
       length > 1 && chart_text_width(html) > max_width; --length)
    html = escape_html(truncate_text(text, length));
  return html;
}

Plot lay_out_svg_plot(const Chart& chart, const Box& area, const Localiser& i18n) {
  const auto width = [](const std::string& text) { return chart_text_width(escape_html(text)); };
  return {chart, area, i18n, {.line_height = 12, .text_width = width}};
}

std::string plot_svg(const Plot& plot, const Chart& chart) {
  std::string svg;
  const auto draw_lines = [&](const std::vector<Box>& lines, double width, const char* colour) {
    for (const Box& line : lines) {
      svg += svg_rect(
          {line.x - width / 2, line.y - width / 2, line.width + width, line.height + width},
          svg_fill_attribute(colour));
    }
  };
  const auto draw_labels = [&](const std::vector<Plot::Label>& labels, const char* css_class) {
    constexpr std::array kAnchors{"start", "middle", "end"};  // by `Plot::Anchor`
    for (const auto& [text, at, anchor] : labels) {
      svg += chart_label_svg({at.x, at.y + 3.5}, escape_html(text),
                             kAnchors.at(static_cast<std::size_t>(anchor)), css_class);
    }
  };
  draw_lines(plot.grid_lines, 0.4, "#cdd4d9");
  for (const Polyline& band : plot.bands) svg += svg_polyline(band, svg_fill_attribute("#c9d6dc"));
  for (const auto& [box, color] : plot.bars) {
    svg += svg_rect(
        box, svg_fill_attribute(color == SeriesColor::bad ? kMissedObjectiveColour : "#5f93a8"));
  }
  for (const Polyline& curve : plot.curves) {
    svg += svg_polyline(
        curve, fmt::format(R"(fill="none" stroke="{}" stroke-width="1.5")", kChosenColour));
  }
  draw_lines(plot.axis_lines, 0.8, "#1b2228");
  draw_lines(plot.reference_lines, 1.0, kMissedObjectiveColour);
  draw_labels(plot.tick_labels, "soft");
  draw_labels(plot.reference_labels, "miss");
  const Box& area = plot.area;
  draw_labels(
      {{capitalise(chart.y.title), {area.x, area.y - 12.5}},
       {capitalise(chart.x.title), {area.right(), area.bottom() + 23.5}, Plot::Anchor::end}},
      "soft");
  return svg;
}

std::string chart_svg(const Chart& chart, const Localiser& i18n) {
  constexpr Box kArea{52, 18, 220, 90};
  return fmt::format(R"(<svg viewBox="0 0 {} {}" font-size="10">{}</svg>)", kChartWidth,
                     kArea.bottom() + kAxisHeight,
                     plot_svg(lay_out_svg_plot(chart, kArea, i18n), chart));
}

}  // namespace nines::report
