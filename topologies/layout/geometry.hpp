// Points and boxes of a drawing. Lengths are pixels at zoom 1, and y grows downwards.
#pragma once

#include <string>
#include <vector>

namespace nines {

struct Point {
  double x = 0.0;
  double y = 0.0;
  bool operator==(const Point&) const = default;
};
using Polyline = std::vector<Point>;

struct Box {
  double x = 0.0;
  double y = 0.0;
  double width = 0.0;
  double height = 0.0;
  double right() const { return x + width; }
  double bottom() const { return y + height; }
  Point centre() const { return {x + width / 2, y + height / 2}; }
  /// Boxes that only touch do not overlap.
  bool overlaps(const Box& other) const {
    return x < other.right() && other.x < right() && y < other.bottom() && other.y < bottom();
  }
  bool operator==(const Box&) const = default;
};

bool segment_crosses_box(const Box& box, Point a, Point b);
Box enclosing_box(const Box& a, const Box& b);
Box grown_by(const Box& box, double margin);
Box box_around(Point centre, double width, double height);
/// Returns where the line from the centre of `box` to `towards` leaves the box, at most halfway.
Point border_point(const Box& box, Point towards);

/// Estimates the width of `text`, rounded up to 8 pixels. A Hangul character counts double.
double estimate_text_width(const std::string& text, double char_width);

}  // namespace nines
