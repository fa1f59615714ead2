// Escaping for HTML and SVG, and the SVG elements that all drawings are made of. `attributes` are
// copied into the tag as they are.
#pragma once

#include <string>
#include <string_view>

#include "topologies/layout/table_layout.hpp"

namespace nines::report {

std::string escape_html(std::string_view text);
/// Escapes `text`, and sets what it has between backticks as code.
std::string html_with_code(std::string_view text);
/// Returns an HTML element, such as "<b>content</b>". `content` is not escaped.
std::string html_tag(const char* name, const std::string& content,
                     const std::string& css_class = "");
/// Returns the width of `html` as it is displayed, in Latin characters. A Hangul syllable is two.
double displayed_width(const std::string& html);

/// Returns a text element whose baseline starts at `at`. `html` must already be escaped.
std::string svg_text(Point at, std::string_view html, std::string_view attributes = {});
std::string svg_rect(const Box& box, std::string_view attributes);
std::string svg_circle(Point centre, double radius, std::string_view attributes);
std::string svg_polyline(const Polyline& points, std::string_view attributes);
std::string svg_path(std::string_view path_data, std::string_view attributes);

}  // namespace nines::report
