#include "topologies/layout/table.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "engine/base/lists.hpp"
#include "topologies/layout/columns.hpp"
#include "topologies/layout/rows.hpp"
#include "topologies/layout/ways.hpp"

namespace nines {
namespace {

constexpr double kGap = 16.0;          // between cards, and from a card to the border of its column
constexpr double kGapWithLine = 96.0;  // between cards that are joined: the line has a caption
constexpr double kInFrame = 12.0;
constexpr double kBetweenRows = 32.0;
constexpr double kBetweenColumns = 48.0;
constexpr double kSlimRow = 56.0;
constexpr double kCount = 48.0;  // "× 24" on a stack
constexpr double kLayers = 8.0;  // of the cards behind a stack

/// About the width of a name in letters of that size; other than Latin letters are twice as wide.
double width_of(const std::string& name, double letter) {
  double letters = 0.0;
  for (const char c : name) letters += static_cast<unsigned char>(c) < 0x80 ? 1.0 : 2.0 / 3.0;
  return std::ceil(letters * letter / 8.0) * 8.0;
}

/// The cards of one section of a row in one slot.
struct Cell {
  std::size_t section = 0;
  std::optional<std::size_t> slot;  ///< none: in the middle of the whole width
  std::vector<std::size_t> cards = {};
  std::size_t across = 1;
  double gap = kGap;
  double card_width = kCardWidth;
  double layers = 0.0;

  double width() const { return static_cast<double>(across) * (card_width + layers + gap) - gap; }
  double height() const {
    const std::size_t lines = (cards.size() + across - 1) / across;
    return static_cast<double>(lines) * (kCardHeight + layers + kGap) - kGap;
  }
};

class Layout {
 public:
  Layout(const Topology& topology, const std::set<std::string>& open)
      : topology_(topology),
        open_(open),
        folds_(static_cast<std::size_t>(std::ranges::count_if(
                   topology.components, &TopologyComponent::in_graph)) > kMostUnstacked),
        rows_(rows_of(topology)),
        columns_(columns_of(topology, folds_, open)),
        connections_(connections_of(topology)),
        cells_(rows_.size()) {
    table_.card_of.resize(topology.components.size());
  }

  Table table() {
    find_rows_in_columns();
    for (std::size_t r = 0; r < rows_.size(); ++r) make_cells(r);
    place_slots();
    double y = 0.0;
    for (std::size_t r = 0; r < rows_.size(); ++r) y = place_row(r, y);
    place_columns(y);
    add_ways(table_, topology_, std::move(connections_));
    find_bounds();
    return std::move(table_);
  }

 private:
  /// Columns reach from the first row with a part in a domain to the last one. Between these rows,
  /// parts without a domain need a slot of their own.
  void find_rows_in_columns() {
    const auto in_domain = [&](std::size_t part) { return columns_.slot_of[part].has_value(); };
    for (std::size_t r = 0; r < rows_.size(); ++r) {
      if (std::ranges::none_of(rows_[r].parts(), in_domain)) continue;
      first_row_ = std::min(first_row_, r);
      last_row_ = r;
    }
    slots_ = columns_.slots;
    for (std::size_t r = first_row_; r <= last_row_; ++r) {
      if (!std::ranges::all_of(rows_[r].parts(), in_domain)) slots_ = columns_.slots + 1;
    }
  }

  bool is_in_columns(std::size_t row) const { return row >= first_row_ && row <= last_row_; }

  void add_card(Cell& cell, std::size_t row, std::vector<std::size_t> parts) {
    const std::string& first = topology_.components[parts.front()].name;
    const bool stack = parts.size() > 1;
    const std::string name = stack ? stem_of(first) : first;
    const double width = std::clamp(56.0 + width_of(name, 7.4), kCardWidth, 224.0);
    cell.card_width = std::max(cell.card_width, width + (stack ? kCount : 0.0));
    if (stack) cell.layers = kLayers;
    for (const std::size_t part : parts) table_.card_of[part] = table_.cards.size();
    cell.cards.push_back(table_.cards.size());
    table_.cards.push_back({std::move(parts), name, {}, row});
  }

  void add_cards(Cell& cell, std::size_t r, const std::vector<std::size_t>& parts) {
    std::map<std::pair<const Kind*, std::string>, std::vector<std::size_t>> alike;
    const auto likes = [&](std::size_t part) -> std::vector<std::size_t>& {
      const TopologyComponent& c = topology_.components[part];
      return alike[{c.kind, stem_of(c.name)}];
    };
    for (const std::size_t part : parts) likes(part).push_back(part);
    for (const std::size_t part : parts) {
      const bool many = folds_ && likes(part).size() > 2;
      table_.rows[r].folds = table_.rows[r].folds || many;
      if (!many || open_.contains(rows_[r].key)) {
        add_card(cell, r, {part});
      } else if (likes(part).front() == part) {
        add_card(cell, r, likes(part));
      }
    }
  }

  /// As many cards in each line as the window has room for; very many stand in a square.
  void wrap(Cell& cell) const {
    const auto is_inside = [&](const Connection& c) {
      const auto from = table_.card_of[c.from];
      const auto to = table_.card_of[c.to];
      return from && to && from != to && contains(cell.cards, *from) && contains(cell.cards, *to);
    };
    const std::size_t count = cell.cards.size();
    if (count <= 3 && std::ranges::any_of(connections_, is_inside)) cell.gap = kGapWithLine;
    const std::size_t room = !cell.slot || slots_ == 1 ? 5 : slots_ <= 3 ? 2 : 1;
    const auto square = static_cast<std::size_t>(std::sqrt(static_cast<double>(count)));
    const std::size_t most = std::max(room, square);
    const std::size_t lines = (count + most - 1) / most;
    cell.across = (count + lines - 1) / lines;
  }

  void make_cells(std::size_t r) {
    const RowPlan& row = rows_[r];
    table_.rows.push_back({row.key, row.group, row.parts(), {}});
    if (row.group) {
      const double title = std::clamp(40.0 + width_of(row.key, 9.2), 144.0, 256.0);
      table_.title_width = std::max(table_.title_width, title);
    }
    for (std::size_t s = 0; s < row.sections.size(); ++s) {
      std::map<std::size_t, std::vector<std::size_t>> by_slot;
      for (const std::size_t part : row.sections[s].parts)
        by_slot[columns_.slot_of[part].value_or(columns_.slots)].push_back(part);
      for (const auto& [slot, parts] : by_slot) {
        Cell cell{s, is_in_columns(r) ? std::optional(slot) : std::nullopt};
        add_cards(cell, r, parts);
        wrap(cell);
        cells_[r].push_back(std::move(cell));
      }
    }
  }

  double needed_width(std::size_t row, const Cell& cell) const {
    const auto inner = rows_[row].sections[cell.section].inner;
    if (!inner) return cell.width();
    return std::max(cell.width(), width_of(topology_.groups[*inner].whole_name(), 8.0)) + kGap;
  }

  void place_slots() {
    widths_.assign(slots_, kCardWidth);
    double widest = 0.0;  // of the cells outside of the columns
    for (std::size_t r = 0; r < rows_.size(); ++r) {
      for (const Cell& cell : cells_[r]) {
        double& width = cell.slot ? widths_[*cell.slot] : widest;
        width = std::max(width, needed_width(r, cell));
      }
    }
    std::vector<double> opens(slots_, 0.0);
    std::vector<double> closes(slots_, 0.0);
    for (const ColumnPlan::Column& column : columns_.columns) {
      opens[column.first_slot] += kGap;
      closes[column.end_slot - 1] += kGap;
      const double head = 32.0 + width_of(name_of(column), 8.4) + (column.key.empty() ? 0 : kCount);
      if (column.end_slot == column.first_slot + 1)
        widths_[column.first_slot] = std::max(widths_[column.first_slot], head);
    }
    double x = table_.title_width;
    std::vector<double> aisles;
    for (std::size_t slot = 0; slot < slots_; ++slot) {
      const bool begins_outer = std::ranges::any_of(columns_.columns, [&](const auto& column) {
        return column.depth == 0 && column.end_slot == slot;
      });
      if (begins_outer) aisles.push_back(x + kBetweenColumns / 2);
      if (slot > 0) x += begins_outer ? kBetweenColumns : kGap;
      lefts_.push_back(x + opens[slot]);
      x += opens[slot] + widths_[slot] + closes[slot];
    }
    const double lacking = std::max(0.0, widest - (x - table_.title_width));
    for (double& left : lefts_) left += lacking / 2;
    for (double& aisle : aisles) aisle += lacking / 2;
    right_ = std::max(x + lacking, table_.title_width + kCardWidth);
    const double middle = (table_.title_width + right_) / 2;
    const auto nearest =
        std::ranges::min_element(aisles, {}, [&](double at) { return std::abs(at - middle); });
    table_.aisle = nearest == aisles.end() ? middle : *nearest;
  }

  Box place_cell(const Cell& cell, double top) {
    // Outside of the columns cards stand in the aisle, as far as the frame has room.
    const double left =
        cell.slot ? lefts_[*cell.slot] + (widths_[*cell.slot] - cell.width()) / 2
                  : std::max(table_.title_width,
                             std::min(table_.aisle - cell.width() / 2, right_ - cell.width()));
    for (std::size_t i = 0; i < cell.cards.size(); ++i) {
      const std::size_t line = i / cell.across;
      table_.cards[cell.cards[i]].box = {
          left + static_cast<double>(i % cell.across) * (cell.card_width + cell.layers + cell.gap),
          top + cell.layers + static_cast<double>(line) * (kCardHeight + cell.layers + kGap),
          cell.card_width, kCardHeight};
    }
    return {left, top, cell.width(), cell.height()};
  }

  /// Sections stand side by side where each has columns of its own, else one below the other.
  /// Returns the bottom of the last.
  double place_sections(std::size_t r, double top) {
    double bottom = top;
    std::optional<std::size_t> last_slot;  // that is taken beside `top`
    for (std::size_t s = 0; s < rows_[r].sections.size(); ++s) {
      std::vector<const Cell*> cells;
      for (const Cell& cell : cells_[r]) {
        if (cell.section == s) cells.push_back(&cell);
      }
      if (s > 0 && (!last_slot || cells.front()->slot <= last_slot)) top = bottom + kInFrame;
      last_slot = cells.back()->slot;
      const auto inner = rows_[r].sections[s].inner;
      double left = right_;
      double right = 0.0;
      double end = top;
      for (const Cell* const cell : cells) {
        const Box box = place_cell(*cell, top + (inner ? kInnerTitle : 0.0));
        const double more = (needed_width(r, *cell) - box.width) / 2;
        left = std::min(left, box.x - more);
        right = std::max(right, box.right() + more);
        end = std::max(end, box.bottom() + (inner ? kGap / 2 : 0.0));
      }
      if (inner) table_.inners.push_back({*inner, {left, top, right - left, end - top}});
      bottom = std::max(bottom, end);
    }
    return bottom;
  }

  double heads() const {
    std::size_t deepest = 0;
    for (const ColumnPlan::Column& column : columns_.columns)
      deepest = std::max(deepest, column.depth);
    return static_cast<double>(deepest + 1);
  }

  /// Returns where the next row may begin.
  double place_row(std::size_t r, double y) {
    if (r == first_row_)
      y += kColumnHead * heads() - (r > 0 && !topology_.networked() ? kGap / 2 : 0.0);
    const double inside = rows_[r].group ? kInFrame : 0.0;
    const double bottom = cells_[r].empty() ? y + kSlimRow : place_sections(r, y + inside) + inside;
    table_.rows[r].box = {0.0, y, right_ + kGap, bottom - y};
    return bottom + kBetweenRows +
           (r == last_row_ && is_in_columns(r) ? kGap * (heads() - 0.5) : 0.0);
  }

  std::string name_of(const ColumnPlan::Column& column) const {
    const std::string name = topology_.components[column.domains.front()].own_name();
    return column.domains.size() > 1 ? stem_of(name) : name;
  }

  void place_columns(double y) {
    for (const ColumnPlan::Column& column : columns_.columns) {
      double left = lefts_[column.first_slot];
      double right = lefts_[column.end_slot - 1] + widths_[column.end_slot - 1];
      for (const ColumnPlan::Column& inner : columns_.columns) {
        if (inner.depth < column.depth) continue;
        if (inner.first_slot == column.first_slot) left -= kGap;
        if (inner.end_slot == column.end_slot) right += kGap;
      }
      const double around = heads() - static_cast<double>(column.depth);
      const double top = table_.rows[first_row_].box.y - kColumnHead * around;
      const double bottom = table_.rows[last_row_].box.bottom() + kGap * around;
      table_.columns.push_back({column.domains,
                                name_of(column),
                                column.key,
                                {left, top, right - left, bottom - top},
                                column.depth});
    }
    double x = table_.title_width;
    for (const std::size_t domain : columns_.without_parts) {
      const std::string name = topology_.components[domain].own_name();
      const double width = 64.0 + width_of(name, 8.4);
      if (x > table_.title_width && x + width > right_) {
        x = table_.title_width;
        y += kColumnHead + kGap;
      }
      table_.columns.push_back({{domain}, name, {}, {x, y - kGap / 2, width, kColumnHead}, 0});
      x += width + kGap;
    }
  }

  void find_bounds() {
    double left = 0.0;
    double right = 0.0;
    double bottom = 0.0;
    const auto add = [&](const Box& box) {
      right = std::max(right, box.right());
      bottom = std::max(bottom, box.bottom());
    };
    for (const Table::Row& row : table_.rows) add(row.box);
    for (const Table::Column& column : table_.columns) add(column.box);
    for (const Way& way : table_.flows) {
      for (const Point& point : way) left = std::min(left, point.x);
    }
    table_.box = {left, 0.0, right - left, bottom};
  }

  const Topology& topology_;
  const std::set<std::string>& open_;
  bool folds_;
  std::vector<RowPlan> rows_;
  ColumnPlan columns_;
  std::vector<Connection> connections_;
  std::vector<std::vector<Cell>> cells_;  ///< by row
  std::size_t first_row_ = SIZE_MAX;
  std::size_t last_row_ = 0;
  std::size_t slots_ = 0;
  std::vector<double> lefts_;  ///< by slot
  std::vector<double> widths_;
  double right_ = 0.0;  ///< of the last slot
  Table table_;
};

}  // namespace

Table table_of(const Topology& topology, const std::set<std::string>& open) {
  return Layout(topology, open).table();
}

}  // namespace nines
