#include "topologies/layout/geometry.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/utf8.hpp"

namespace nines {

bool segment_crosses_box(const Box& box, Point a, Point b) {
  double t_enter = 0.0;
  double t_exit = 1.0;
  const auto clip = [&](double start, double delta, double low, double high) {
    if (delta == 0) {
      if (start <= low || start >= high) t_exit = -1.0;
      return;
    }
    t_enter = std::max(t_enter, std::min((low - start) / delta, (high - start) / delta));
    t_exit = std::min(t_exit, std::max((low - start) / delta, (high - start) / delta));
  };
  clip(a.x, b.x - a.x, box.x, box.right());
  clip(a.y, b.y - a.y, box.y, box.bottom());
  return t_enter < t_exit;
}

Box enclosing_box(const Box& a, const Box& b) {
  const double x = std::min(a.x, b.x);
  const double y = std::min(a.y, b.y);
  return {x, y, std::max(a.right(), b.right()) - x, std::max(a.bottom(), b.bottom()) - y};
}

Box grown_by(const Box& box, double margin) {
  return {box.x - margin, box.y - margin, box.width + 2 * margin, box.height + 2 * margin};
}

Box box_around(Point centre, double width, double height) {
  return {centre.x - width / 2, centre.y - height / 2, width, height};
}

Point border_point(const Box& box, Point towards) {
  const Point centre = box.centre();
  const double dx = towards.x - centre.x;
  const double dy = towards.y - centre.y;
  const double fraction = std::min({0.5, box.width / 2 / std::max(std::abs(dx), 1e-9),
                                    box.height / 2 / std::max(std::abs(dy), 1e-9)});
  return {centre.x + fraction * dx, centre.y + fraction * dy};
}

double estimate_text_width(const std::string& text, double char_width) {
  return std::ceil(static_cast<double>(terminal_width(text)) * char_width / 8.0) * 8.0;
}

}  // namespace nines
