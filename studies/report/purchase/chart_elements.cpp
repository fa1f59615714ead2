#include "studies/report/purchase/chart_elements.hpp"

#include <algorithm>
#include <cmath>

namespace nines::report::purchase {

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

double round_up_tick_step(double min_step) {
  const double power = std::pow(10.0, std::floor(std::log10(min_step)));
  for (const double factor : {1.0, 2.0, 5.0}) {
    if (factor * power >= min_step) return factor * power;
  }
  return 10.0 * power;
}

double round_up_duration_step_s(double min_step_s) {
  if (min_step_s <= 10) return round_up_tick_step(min_step_s);
  for (const double step_s : {15.0, 30.0, 60.0, 120.0, 300.0, 600.0, 900.0, 1800.0, 3600.0, 7200.0,
                              10800.0, 21600.0, 43200.0}) {
    if (step_s >= min_step_s) return step_s;
  }
  return 86400.0 * std::ceil(round_up_tick_step(min_step_s / 86400.0));
}

PageBlock chart_block(const std::string& title, const std::string& note, double height,
                      const std::string& shapes) {
  const std::string svg =
      fmt::format(R"(<svg class="chart" viewBox="0 0 {} {}" role="img" aria-label="{}">{}</svg>)",
                  kChartWidth, height, title, shapes);
  const double caption_mm = 9.0 + 3.6 * std::ceil(displayed_width(note) / 52);
  return {html_tag("figure", html_tag("figcaption", title + html_tag("small", note)) + svg),
          caption_mm + 75.0 * height / kChartWidth};
}

PageBlock share_bars_chart(const Localiser& i18n, const std::string& title, const std::string& note,
                           const std::vector<LabelledDowntimeCause>& shares) {
  if (shares.empty()) return {};
  std::string shapes;
  double y = 0.0;
  for (const auto& [label, share] : shares) {
    const double width = 240 * share.value;
    shapes += chart_label_svg({0, y + 10}, chart_text_within(label, kChartWidth)) +
              svg_rect({0, y + 14, width, 8}, svg_fill_attribute(kOtherColour)) +
              chart_label_svg({width + 4, y + 22}, escape_html(i18n.rounded_percent(share.value)),
                              "start", "bold");
    y += 27;
  }
  return chart_block(title, note, y, shapes);
}

}  // namespace nines::report::purchase
