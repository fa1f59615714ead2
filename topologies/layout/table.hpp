// The drawing of a topology as a table: a domain is a column, a group is a row, and requests flow
// from top to bottom. Measures are pixels at a zoom of 1; y grows downwards.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "topologies/layout/connections.hpp"

namespace nines {

struct Point {
  double x = 0.0;
  double y = 0.0;
  bool operator==(const Point&) const = default;
};
using Way = std::vector<Point>;

struct Box {
  double x = 0.0;
  double y = 0.0;
  double width = 0.0;
  double height = 0.0;
  double right() const { return x + width; }
  double bottom() const { return y + height; }
  Point middle() const { return {x + width / 2, y + height / 2}; }
};

inline constexpr double kCardWidth = 112.0;  ///< wider where names are long
inline constexpr double kCardHeight = 56.0;
inline constexpr double kColumnHead = 40.0;
inline constexpr double kInnerTitle = 24.0;
inline constexpr std::size_t kMostUnstacked = 24;  ///< parts of a drawing

struct Table {
  /// One component, or a stack of components that are alike.
  struct Card {
    std::vector<std::size_t> parts;
    std::string name;
    Box box;
    std::size_t row = 0;
  };
  struct Row {
    std::string key;                   ///< opens its stacks
    std::optional<std::size_t> group;  ///< none: the row has no frame
    std::vector<std::size_t> parts;    ///< none: the members of the group stand in other rows
    Box box;
    bool folds = false;  ///< it has stacks, or would have if it were closed
  };
  /// A group that is a member of the group of its row.
  struct Inner {
    std::size_t group = 0;
    Box box;
  };
  /// One domain, or many that are alike. A domain without parts of its own is a small box below.
  struct Column {
    std::vector<std::size_t> domains;
    std::string name;
    std::string key;  ///< opens a column of many domains
    Box box;
    std::size_t depth = 0;
  };
  struct Line {
    Connection connection;
    Way way;               ///< empty: both ends are in one stack
    bool implied = false;  ///< a flow or another line stands for it
  };

  std::vector<Card> cards;
  std::vector<Row> rows;
  std::vector<Inner> inners;
  std::vector<Column> columns;  ///< outer ones first
  std::vector<Line> lines;
  std::vector<Way> flows;  ///< arrows from row to row
  /// By component; none: a link, a stream or a domain.
  std::vector<std::optional<std::size_t>> card_of;
  double title_width = 0.0;  ///< at the left of each frame
  double aisle = 0.0;        ///< x of the arrows
  Box box;                   ///< around everything
};

/// `open`: keys of the rows and columns whose stacks are spread out. `topology` may be a draft.
Table table_of(const Topology& topology, const std::set<std::string>& open = {});

/// From the border of one card to that of another, around the cards between them where it can.
Way way_between(const Table& table, std::size_t card, std::size_t other);

}  // namespace nines
