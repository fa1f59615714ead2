#include "studies/report/format/markup.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/report/format/text.hpp"

namespace nines::report {

std::string escape_html(std::string_view text) {
  std::string out;
  for (const char c : text) {
    out += c == '&'   ? "&amp;"
           : c == '<' ? "&lt;"
           : c == '>' ? "&gt;"
           : c == '"' ? "&quot;"
                      : std::string(1, c);
  }
  return out;
}

std::string html_with_code(std::string_view text) {
  std::string html = escape_html(text);
  for (std::size_t open = 0; (open = html.find('`', open)) != std::string::npos;) {
    const std::size_t close = html.find('`', open + 1);
    if (close == std::string::npos) break;
    html.replace(close, 1, "</code>").replace(open, 1, "<code>");
  }
  return html;
}

std::string html_tag(const char* name, const std::string& content, const std::string& css_class) {
  return fmt::format("<{0}{2}>{1}</{0}>", name, content,
                     css_class.empty() ? "" : " class=\"" + css_class + "\"");
}

double displayed_width(const std::string& html) {
  std::string text;
  for (std::size_t i = 0; i < html.size(); ++i) {
    if (html[i] != '<') text += html[i];
    if (html[i] == '<' || html[i] == '&')
      i = std::min(html.size(), html.find(html[i] == '<' ? '>' : ';', i));
  }
  return static_cast<double>(display_width(text));
}

std::string svg_text(Point at, std::string_view html, std::string_view attributes) {
  return fmt::format(R"(<text x="{:.1f}" y="{:.1f}" {}>{}</text>)", at.x, at.y, attributes, html);
}

std::string svg_rect(const Box& box, std::string_view attributes) {
  return fmt::format(R"(<rect x="{:.1f}" y="{:.1f}" width="{:.1f}" height="{:.1f}" {}/>)", box.x,
                     box.y, box.width, box.height, attributes);
}

std::string svg_circle(Point centre, double radius, std::string_view attributes) {
  return fmt::format(R"(<circle cx="{:.1f}" cy="{:.1f}" r="{}" {}/>)", centre.x, centre.y, radius,
                     attributes);
}

std::string svg_polyline(const Polyline& points, std::string_view attributes) {
  const auto format_point = [](Point at) { return fmt::format("{},{}", at.x, at.y); };
  return fmt::format(R"(<polyline points="{}" {}/>)", join(points, " ", format_point), attributes);
}

std::string svg_path(std::string_view path_data, std::string_view attributes) {
  return fmt::format(R"(<path d="{}" {}/>)", path_data, attributes);
}

}  // namespace nines::report
