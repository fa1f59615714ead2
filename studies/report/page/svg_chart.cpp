#include "studies/report/page/svg_chart.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>
#include <utility>

#include "engine/base/lists.hpp"
#include "studies/report/format/markup.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/page/plot.hpp"

namespace nines::report {

namespace {

constexpr double kSvgLineHeight = 14.0;
constexpr double kSvgCharacterWidth = 6.9;  ///< at 12 px, with room for wide fonts

/// A colour of page/page_html.cpp. Those that the page does not define suit both schemes.
struct ChartInk {
  const char* variable;
  const char* light;
  const char* dark;
};
constexpr ChartInk kGroundInk{"ground", "#ffffff", "#14181e"};
constexpr ChartInk kTextInk{"text", "#1d2530", "#e6eaf0"};
constexpr ChartInk kFaintInk{"faint", "#566270", "#9aa6b5"};
constexpr ChartInk kGridInk{"line", "#d0d5dc", "#333d4a"};
constexpr ChartInk kWarmInk{"warm", "#d9661a", "#d9661a"};

ChartInk ink_of(SeriesColor color) {
  switch (color) {
    case SeriesColor::first:
      return {"accent", "#0b5cc4", "#7aa7f5"};
    case SeriesColor::second:
    case SeriesColor::medium_share:
    case SeriesColor::high_share:
      return kWarmInk;
    case SeriesColor::third:
    case SeriesColor::good:
      return {"good", "#00695c", "#5fd0b5"};
    case SeriesColor::fourth:
      return {"violet", "#a862d6", "#a862d6"};
    case SeriesColor::bad:
      return {"bad", "#b3202c", "#ff8a8a"};
    case SeriesColor::muted:
    case SeriesColor::neutral:
    case SeriesColor::minor_share:
    case SeriesColor::low_share:
      break;
  }
  return {"grey", "#8793a0", "#8793a0"};
}

std::vector<std::string> lines_of_label(const std::string& text) {
  return text | std::views::split('\n') | std::ranges::to<std::vector<std::string>>();
}

double svg_label_width(const std::string& text) {
  std::size_t columns = 0;
  for (const std::string& line : lines_of_label(text))
    columns = std::max(columns, display_width(line));
  return kSvgCharacterWidth * static_cast<double>(columns);
}

double svg_label_height(const std::string& text) {
  return kSvgLineHeight * static_cast<double>(lines_of_label(text).size());
}

/// Wraps `text` to four lines at most, and shortens a word that is too long.
std::string wrapped_label(const std::string& text, double width) {
  constexpr std::size_t kMaxLines = 4;
  const auto columns = static_cast<std::size_t>(std::max(4.0, width / kSvgCharacterWidth));
  std::vector<std::string> lines = lines_of_label(wrap_text(text, columns, ""));
  if (lines.size() > kMaxLines) {
    // Labels often differ only at their end.
    lines.erase(lines.begin() + kMaxLines - 1, lines.end() - 1);
    lines[kMaxLines - 2] += " …";
  }
  for (std::string& line : lines) {
    for (std::size_t length = columns; display_width(line) > columns; --length)
      line = truncate_text(line, length);
  }
  return join(lines, "\n");
}

/// Draws the parts of a chart one below the other.
class ChartSvgWriter {
 public:
  /// Without `scheme`, the colours follow the page.
  ChartSvgWriter(double width, std::optional<ColorScheme> scheme)
      : width_(width), scheme_(scheme) {}

  void add_paragraph(const std::string& text, const ChartInk& ink, const char* attributes = "") {
    if (text.empty()) return;
    const std::string lines = wrapped_label(text, 0.9 * width_);
    add_label({lines, {0, height_ + svg_label_height(lines) / 2}}, ink, attributes);
    height_ += svg_label_height(lines) + 6;
  }

  void add_chart(Chart chart, const Localiser& i18n) {
    add_paragraph(chart.y.title, kFaintInk);
    const Box area = make_room_for_labels(chart, i18n);
    Plot plot(chart, area, i18n, {kSvgLineHeight, svg_label_width});
    add_marks(plot);
    height_ = area.bottom() + 8 + kSvgLineHeight;
    for (Plot::Label& label : plot.tick_labels) {
      const bool is_below = label.at.y > area.bottom();
      if (is_below) label.at.y += (svg_label_height(label.text) - kSvgLineHeight) / 2;
      height_ = std::max(height_, label.at.y + svg_label_height(label.text) / 2);
      add_label(label, (is_below ? chart.x : chart.y).categories.empty() ? kFaintInk : kTextInk);
    }
    for (const Plot::Label& label : plot.value_labels) add_label(label, kTextInk);
    const std::string on_halo =
        paint("stroke", kGroundInk) + R"( stroke-width="3" paint-order="stroke" font-weight="700")";
    for (const Plot::Label& label : plot.reference_labels) {
      svg_ += "<g " + on_halo + ">";
      add_label(label, kTextInk);
      svg_ += "</g>";
    }
    if (!chart.x.title.empty()) {
      add_label({chart.x.title, {area.centre().x, height_ + 9}, Plot::Anchor::middle}, kFaintInk);
      height_ += kSvgLineHeight + 4;
    }
    add_legend(chart, area.x);
  }

  std::string element(const std::string& title) const {
    const double margin = scheme_ ? 16 : 2;
    const Box box = grown_by({0, 0, width_, height_}, margin);
    return fmt::format(
        R"(<svg {0}viewBox="{1} {1} {2:.0f} {3:.0f}" width="{2:.0f}" height="{3:.0f}" )"
        R"(font-size="12" role="img" aria-label="{4}">{5}{6}</svg>)",
        scheme_ ? R"(xmlns="http://www.w3.org/2000/svg" font-family="sans-serif" )" : "", -margin,
        box.width, box.height, escape_html(title),
        scheme_ ? svg_rect(box, paint("fill", kGroundInk)) : "", svg_);
  }

 private:
  /// Wraps the categories, and returns the area that they leave for the plot.
  Box make_room_for_labels(Chart& chart, const Localiser& i18n) const {
    double left = 0.0;
    double row_height = 26.0;
    for (std::string& label : chart.y.categories) {
      label = wrapped_label(label, 0.42 * width_);
      left = std::max(left, svg_label_width(label));
      row_height = std::max(row_height, svg_label_height(label) + 8);
    }
    if (chart.y.categories.empty()) {
      for (const double tick : compute_ticks(chart.y, compute_axis_ranges(chart).second, 12))
        left = std::max(left, svg_label_width(format_tick(i18n, tick, chart.y.unit)));
    }
    left = std::max(left + 8, 24.0);
    double right = 1.5 * kSvgLineHeight;
    for (const BarSeries& series : chart.bar_series) {
      for (const BarSeries::Bar& bar : series.bars)
        right = std::max(right, svg_label_width(bar.label) + 8);
    }
    const double width = width_ - left - right;
    for (std::string& label : chart.x.categories) {
      const auto column_count = static_cast<double>(chart.x.categories.size());
      label = wrapped_label(label, std::max(64.0, width / column_count - 8));
    }
    const auto rows = static_cast<double>(chart.y.categories.size());
    return {left, height_ + 8, width, rows > 0 ? rows * row_height : 0.36 * width_};
  }

  void add_marks(const Plot& plot) {
    for (const Box& line : plot.grid_lines) add_line(line, kGridInk, 0.7);
    // The gap between neighbours shows the page.
    const auto inset = [](const Box& box) {
      return box.width > 6 && box.height > 6 ? grown_by(box, -0.5) : box;
    };
    for (const auto& [box, heat] : plot.cells) {
      svg_ += svg_rect(inset(box), fmt::format(R"({} fill-opacity="{:.2f}")",
                                               paint("fill", kWarmInk), 0.08 + 0.64 * heat));
    }
    for (const Plot::Curve& band : plot.bands)
      add_polyline(band.points, paint("fill", ink_of(band.color)) + R"( fill-opacity="0.2")");
    for (const auto& [box, color] : plot.bars)
      svg_ += svg_rect(inset(box), paint("fill", ink_of(color)));
    for (const Box& line : plot.error_bars) add_whisker(line, kTextInk, 1.2);
    for (const Box& line : plot.axis_lines) add_line(line, kFaintInk, 1);
    for (const Plot::Curve& curve : plot.curves) add_curve(curve);
    for (const Box& line : plot.reference_lines)
      add_line(line, kTextInk, 1.2, R"( stroke-dasharray="4 3")");
    for (const auto& [centre, whisker, color] : plot.dots) {
      add_whisker(whisker, ink_of(color), 1.6);
      svg_ += svg_circle(centre, 3.5, paint("fill", ink_of(color)));
    }
  }

  void add_legend(const Chart& chart, double left) {
    struct Entry {
      std::string name;
      SeriesColor color;
      bool is_dashed = false;
    };
    std::vector<Entry> entries;
    for (const LineSeries& s : chart.lines) entries.push_back({s.name, s.color, s.is_dashed});
    for (const BarSeries& s : chart.bar_series) entries.push_back({s.name, s.color});
    for (const DotAndWhiskerSeries& s : chart.dot_series) entries.push_back({s.name, s.color});
    std::erase_if(entries, [](const Entry& entry) { return entry.name.empty(); });
    if (entries.size() < 2) return;
    Point at{left, height_ + 12};
    for (const auto& [name, color, is_dashed] : entries) {
      const double width = 28 + svg_label_width(name);
      if (at.x > left && at.x + width > width_) at = {left, at.y + kSvgLineHeight + 4};
      add_curve({{at, {at.x + 22, at.y}}, color, is_dashed});
      add_label({name, {at.x + 28, at.y}}, kTextInk);
      at.x += width + 14;
    }
    height_ = at.y + kSvgLineHeight / 2;
  }

  void add_curve(const Plot::Curve& curve) {
    add_polyline(curve.points, paint("stroke", ink_of(curve.color)) +
                                   R"( fill="none" stroke-width="2" stroke-linejoin="round")" +
                                   (curve.is_dashed ? R"( stroke-dasharray="6 4")" : ""));
  }

  void add_polyline(Polyline points, const std::string& attributes) {
    for (Point& at : points) at = {std::round(100 * at.x) / 100, std::round(100 * at.y) / 100};
    svg_ += svg_polyline(points, attributes);
  }

  void add_whisker(const Box& line, const ChartInk& ink, double width) {
    if (line.width + line.height < 1) return;
    add_line(line, ink, width);
    for (const Point end : {Point{line.x, line.y}, Point{line.right(), line.bottom()}})
      add_line(line.width > 0 ? box_around(end, 0, 8) : box_around(end, 8, 0), ink, width);
  }

  void add_line(const Box& line, const ChartInk& ink, double width, const char* attributes = "") {
    svg_ += svg_path(
        fmt::format("M{:.1f} {:.1f}l{:.1f} {:.1f}", line.x, line.y, line.width, line.height),
        fmt::format(R"({} stroke-width="{}"{})", paint("stroke", ink), width, attributes));
  }

  void add_label(const Plot::Label& label, const ChartInk& ink, const char* attributes = "") {
    constexpr std::array kAnchors{"start", "middle", "end"};  // by `Plot::Anchor`
    Point at{label.at.x, label.at.y - svg_label_height(label.text) / 2 + 11};
    for (const std::string& line : lines_of_label(label.text)) {
      svg_ += svg_text(at, escape_html(line),
                       fmt::format(R"({} text-anchor="{}"{})", paint("fill", ink),
                                   kAnchors.at(std::to_underlying(label.anchor)), attributes));
      at.y += kSvgLineHeight;
    }
  }

  std::string paint(const char* property, const ChartInk& ink) const {
    return scheme_
               ? fmt::format(R"({}="{}")", property,
                             scheme_ == ColorScheme::dark ? ink.dark : ink.light)
               : fmt::format(R"svg(style="{}:var(--{},{})")svg", property, ink.variable, ink.light);
  }

  double width_;
  std::optional<ColorScheme> scheme_;
  double height_ = 0.0;
  std::string svg_;
};

}  // namespace

std::string chart_svg(const Chart& chart, const Localiser& i18n, ChartWidth width) {
  ChartSvgWriter writer(width == ChartWidth::wide ? 660 : 440, std::nullopt);
  writer.add_chart(chart, i18n);
  return writer.element(chart.title);
}

std::string chart_svg_file(const Chart& chart, const Localiser& i18n, ColorScheme scheme) {
  ChartSvgWriter writer(760, scheme);
  writer.add_paragraph(chart.title, kTextInk, R"( font-size="15" font-weight="700")");
  writer.add_paragraph(chart.subtitle, kFaintInk);
  if (!chart.empty()) writer.add_chart(chart, i18n);
  return writer.element(chart.title) + "\n";
}

}  // namespace nines::report
