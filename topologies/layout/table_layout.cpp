#include "topologies/layout/table_layout.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "engine/base/lists.hpp"
#include "engine/base/utf8.hpp"
#include "topologies/layout/columns.hpp"
#include "topologies/layout/edge_routing.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

constexpr double kGap = 16.0;          // between cards, and from a card to its column's border
constexpr double kGapWithEdge = 96.0;  // between connected cards, to fit the edge's label
constexpr double kFramePadding = 12.0;
constexpr double kRowGap = 32.0;
constexpr double kColumnGap = 48.0;
constexpr double kEmptyRowHeight = 56.0;
constexpr double kCountLabelWidth = 48.0;  // the "× 24" label on a stack
constexpr double kStackOffset = 8.0;       // how far the cards behind a stack stick out

/// Estimates the width of `name`, rounded up to 8 pixels. A Hangul character counts double.
double estimate_text_width(const std::string& name, double char_width) {
  return std::ceil(static_cast<double>(terminal_width(name)) * char_width / 8.0) * 8.0;
}

/// The cards that one section of a row has in one slot, arranged in lines.
struct CardGrid {
  std::size_t section = 0;
  std::optional<std::size_t> slot;  ///< nullopt: outside the columns, centred on the aisle
  std::vector<std::size_t> cards = {};
  std::size_t cards_per_line = 1;
  double gap = kGap;
  double card_width = kMinCardWidth;
  double stack_offset = 0.0;

  double width() const {
    return static_cast<double>(cards_per_line) * (card_width + stack_offset + gap) - gap;
  }
  double height() const {
    const std::size_t line_count = (cards.size() + cards_per_line - 1) / cards_per_line;
    return static_cast<double>(line_count) * (kCardHeight + stack_offset + kGap) - kGap;
  }
};

class TableLayoutBuilder {
 public:
  TableLayoutBuilder(const Topology& topology, const std::set<std::string>& expanded_keys)
      : topology_(topology),
        expanded_keys_(expanded_keys),
        can_collapse_(static_cast<std::size_t>(std::ranges::count_if(
                          topology.components, &TopologyComponent::is_network_node)) >
                      kMaxUncollapsedComponents),
        rows_(plan_rows(topology)),
        columns_(plan_columns(topology, can_collapse_, expanded_keys)),
        connections_(list_connections(topology)),
        grids_(rows_.size()) {
    layout_.card_by_component.resize(topology.components.size());
  }

  TableLayout build() {
    find_column_row_range();
    for (std::size_t r = 0; r < rows_.size(); ++r) make_grids(r);
    place_slots();
    double y = 0.0;
    for (std::size_t r = 0; r < rows_.size(); ++r) y = place_row(r, y);
    place_columns(y);
    route_edges_and_arrows(layout_, topology_, std::move(connections_));
    compute_bounds();
    return std::move(layout_);
  }

 private:
  /// Finds the rows that the columns span: from the first to the last with a component in a domain.
  /// Adds a slot for any components in those rows that have no domain.
  void find_column_row_range() {
    const auto in_domain = [&](std::size_t component) {
      return columns_.slot_by_component[component].has_value();
    };
    for (std::size_t r = 0; r < rows_.size(); ++r) {
      if (std::ranges::none_of(rows_[r].components(), in_domain)) continue;
      first_column_row_ = std::min(first_column_row_, r);
      last_column_row_ = r;
    }
    slot_count_ = columns_.slot_count;
    for (std::size_t r = first_column_row_; r <= last_column_row_; ++r) {
      if (!std::ranges::all_of(rows_[r].components(), in_domain))
        slot_count_ = columns_.slot_count + 1;
    }
  }

  bool is_in_columns(std::size_t row) const {
    return row >= first_column_row_ && row <= last_column_row_;
  }

  void add_card(CardGrid& grid, std::size_t row, std::vector<std::size_t> components) {
    const std::string& first_name = topology_.components[components.front()].name;
    const bool is_stack = components.size() > 1;
    const std::string name = is_stack ? name_stem(first_name) : first_name;
    const double width = std::clamp(56.0 + estimate_text_width(name, 7.4), kMinCardWidth, 224.0);
    grid.card_width = std::max(grid.card_width, width + (is_stack ? kCountLabelWidth : 0.0));
    if (is_stack) grid.stack_offset = kStackOffset;
    for (const std::size_t component : components)
      layout_.card_by_component[component] = layout_.cards.size();
    grid.cards.push_back(layout_.cards.size());
    layout_.cards.push_back({std::move(components), name, {}, row});
  }

  void add_cards(CardGrid& grid, std::size_t r, const std::vector<std::size_t>& components) {
    std::map<std::pair<const ComponentKind*, std::string>, std::vector<std::size_t>>
        by_kind_and_stem;
    const auto similar_to = [&](std::size_t component) -> std::vector<std::size_t>& {
      const TopologyComponent& c = topology_.components[component];
      return by_kind_and_stem[{c.kind, name_stem(c.name)}];
    };
    for (const std::size_t component : components) similar_to(component).push_back(component);
    for (const std::size_t component : components) {
      const bool is_stackable = can_collapse_ && similar_to(component).size() > 2;
      layout_.rows[r].is_collapsible = layout_.rows[r].is_collapsible || is_stackable;
      if (!is_stackable || expanded_keys_.contains(rows_[r].key)) {
        add_card(grid, r, {component});
      } else if (similar_to(component).front() == component) {
        add_card(grid, r, similar_to(component));
      }
    }
  }

  /// Sets `cards_per_line` to fit a typical window. Very many cards form a square.
  void choose_line_length(CardGrid& grid) const {
    const auto is_internal_edge = [&](const Connection& c) {
      const auto from = layout_.card_by_component[c.from];
      const auto to = layout_.card_by_component[c.to];
      return from && to && from != to && contains(grid.cards, *from) && contains(grid.cards, *to);
    };
    const std::size_t count = grid.cards.size();
    if (count <= 3 && std::ranges::any_of(connections_, is_internal_edge)) grid.gap = kGapWithEdge;
    const std::size_t fitting_cards = !grid.slot || slot_count_ == 1 ? 5 : slot_count_ <= 3 ? 2 : 1;
    const auto square_side = static_cast<std::size_t>(std::sqrt(static_cast<double>(count)));
    const std::size_t max_per_line = std::max(fitting_cards, square_side);
    const std::size_t line_count = (count + max_per_line - 1) / max_per_line;
    grid.cards_per_line = (count + line_count - 1) / line_count;
  }

  void make_grids(std::size_t r) {
    const RowPlan& row = rows_[r];
    layout_.rows.push_back({row.key, row.group, row.components(), {}});
    if (row.group) {
      const double title_width = std::clamp(40.0 + estimate_text_width(row.key, 9.2), 144.0, 256.0);
      layout_.title_width = std::max(layout_.title_width, title_width);
    }
    for (std::size_t s = 0; s < row.sections.size(); ++s) {
      std::map<std::size_t, std::vector<std::size_t>> by_slot;
      for (const std::size_t component : row.sections[s].components)
        by_slot[columns_.slot_by_component[component].value_or(columns_.slot_count)].push_back(
            component);
      for (const auto& [slot, components] : by_slot) {
        CardGrid grid{s, is_in_columns(r) ? std::optional(slot) : std::nullopt};
        add_cards(grid, r, components);
        choose_line_length(grid);
        grids_[r].push_back(std::move(grid));
      }
    }
  }

  double needed_width(std::size_t row, const CardGrid& grid) const {
    const auto nested_group = rows_[row].sections[grid.section].nested_group;
    if (!nested_group) return grid.width();
    return std::max(grid.width(),
                    estimate_text_width(topology_.groups[*nested_group].declared_name(), 8.0)) +
           kGap;
  }

  void place_slots() {
    slot_widths_.assign(slot_count_, kMinCardWidth);
    double widest = 0.0;  // widest grid outside the columns
    for (std::size_t r = 0; r < rows_.size(); ++r) {
      for (const CardGrid& grid : grids_[r]) {
        double& width = grid.slot ? slot_widths_[*grid.slot] : widest;
        width = std::max(width, needed_width(r, grid));
      }
    }
    std::vector<double> left_margins(slot_count_, 0.0);
    std::vector<double> right_margins(slot_count_, 0.0);
    for (const ColumnPlan::Column& column : columns_.columns) {
      left_margins[column.first_slot] += kGap;
      right_margins[column.end_slot - 1] += kGap;
      const double header_width = 32.0 + estimate_text_width(column_name(column), 8.4) +
                                  (column.collapse_key.empty() ? 0 : kCountLabelWidth);
      if (column.end_slot == column.first_slot + 1)
        slot_widths_[column.first_slot] = std::max(slot_widths_[column.first_slot], header_width);
    }
    double x = layout_.title_width;
    std::vector<double> aisles;
    for (std::size_t slot = 0; slot < slot_count_; ++slot) {
      const bool follows_outer_column = std::ranges::any_of(
          columns_.columns,
          [&](const auto& column) { return column.depth == 0 && column.end_slot == slot; });
      if (follows_outer_column) aisles.push_back(x + kColumnGap / 2);
      if (slot > 0) x += follows_outer_column ? kColumnGap : kGap;
      slot_lefts_.push_back(x + left_margins[slot]);
      x += left_margins[slot] + slot_widths_[slot] + right_margins[slot];
    }
    const double extra_width = std::max(0.0, widest - (x - layout_.title_width));
    for (double& left : slot_lefts_) left += extra_width / 2;
    for (double& aisle : aisles) aisle += extra_width / 2;
    slots_right_ = std::max(x + extra_width, layout_.title_width + kMinCardWidth);
    const double middle = (layout_.title_width + slots_right_) / 2;
    const auto nearest = std::ranges::min_element(
        aisles, {}, [&](double aisle_x) { return std::abs(aisle_x - middle); });
    layout_.aisle_x = nearest == aisles.end() ? middle : *nearest;
  }

  Box place_grid(const CardGrid& grid, double top) {
    // A grid outside the columns is centred on the aisle, but stays within the row's frame.
    const double left =
        grid.slot ? slot_lefts_[*grid.slot] + (slot_widths_[*grid.slot] - grid.width()) / 2
                  : std::max(layout_.title_width, std::min(layout_.aisle_x - grid.width() / 2,
                                                           slots_right_ - grid.width()));
    for (std::size_t i = 0; i < grid.cards.size(); ++i) {
      const std::size_t line = i / grid.cards_per_line;
      layout_.cards[grid.cards[i]].box = {
          left + static_cast<double>(i % grid.cards_per_line) *
                     (grid.card_width + grid.stack_offset + grid.gap),
          top + grid.stack_offset +
              static_cast<double>(line) * (kCardHeight + grid.stack_offset + kGap),
          grid.card_width, kCardHeight};
    }
    return {left, top, grid.width(), grid.height()};
  }

  /// Places the sections of row `r` side by side if their slots do not overlap, else one below the
  /// other. Returns the y of the bottom edge.
  double place_sections(std::size_t r, double top) {
    double bottom = top;
    std::optional<std::size_t> last_slot;  // rightmost slot of the previous section
    for (std::size_t s = 0; s < rows_[r].sections.size(); ++s) {
      std::vector<const CardGrid*> grids;
      for (const CardGrid& grid : grids_[r]) {
        if (grid.section == s) grids.push_back(&grid);
      }
      if (s > 0 && (!last_slot || grids.front()->slot <= last_slot)) top = bottom + kFramePadding;
      last_slot = grids.back()->slot;
      const auto nested_group = rows_[r].sections[s].nested_group;
      double left = slots_right_;
      double right = 0.0;
      double section_bottom = top;
      for (const CardGrid* const grid : grids) {
        const Box box = place_grid(*grid, top + (nested_group ? kNestedTitleHeight : 0.0));
        const double margin = (needed_width(r, *grid) - box.width) / 2;
        left = std::min(left, box.x - margin);
        right = std::max(right, box.right() + margin);
        section_bottom = std::max(section_bottom, box.bottom() + (nested_group ? kGap / 2 : 0.0));
      }
      if (nested_group)
        layout_.nested_groups.push_back(
            {*nested_group, {left, top, right - left, section_bottom - top}});
      bottom = std::max(bottom, section_bottom);
    }
    return bottom;
  }

  double header_levels() const {
    std::size_t deepest = 0;
    for (const ColumnPlan::Column& column : columns_.columns)
      deepest = std::max(deepest, column.depth);
    return static_cast<double>(deepest + 1);
  }

  /// Places row `r` at `y`, and returns the y at which the next row starts.
  double place_row(std::size_t r, double y) {
    if (r == first_column_row_)
      y += kColumnHeaderHeight * header_levels() -
           (r > 0 && !topology_.has_links() ? kGap / 2 : 0.0);
    const double padding = rows_[r].group ? kFramePadding : 0.0;
    const double bottom =
        grids_[r].empty() ? y + kEmptyRowHeight : place_sections(r, y + padding) + padding;
    layout_.rows[r].box = {0.0, y, slots_right_ + kGap, bottom - y};
    return bottom + kRowGap +
           (r == last_column_row_ && is_in_columns(r) ? kGap * (header_levels() - 0.5) : 0.0);
  }

  std::string column_name(const ColumnPlan::Column& column) const {
    const std::string name = topology_.components[column.domains.front()].short_name();
    return column.domains.size() > 1 ? name_stem(name) : name;
  }

  void place_columns(double y) {
    for (const ColumnPlan::Column& column : columns_.columns) {
      double left = slot_lefts_[column.first_slot];
      double right = slot_lefts_[column.end_slot - 1] + slot_widths_[column.end_slot - 1];
      for (const ColumnPlan::Column& inner : columns_.columns) {
        if (inner.depth < column.depth) continue;
        if (inner.first_slot == column.first_slot) left -= kGap;
        if (inner.end_slot == column.end_slot) right += kGap;
      }
      const double nesting_levels = header_levels() - static_cast<double>(column.depth);
      const double top =
          layout_.rows[first_column_row_].box.y - kColumnHeaderHeight * nesting_levels;
      const double bottom = layout_.rows[last_column_row_].box.bottom() + kGap * nesting_levels;
      layout_.columns.push_back({column.domains,
                                 column_name(column),
                                 column.collapse_key,
                                 {left, top, right - left, bottom - top},
                                 column.depth});
    }
    double x = layout_.title_width;
    for (const std::size_t domain : columns_.empty_domains) {
      const std::string name = topology_.components[domain].short_name();
      const double width = 64.0 + estimate_text_width(name, 8.4);
      if (x > layout_.title_width && x + width > slots_right_) {
        x = layout_.title_width;
        y += kColumnHeaderHeight + kGap;
      }
      layout_.columns.push_back(
          {{domain}, name, {}, {x, y - kGap / 2, width, kColumnHeaderHeight}, 0});
      x += width + kGap;
    }
  }

  void compute_bounds() {
    double left = 0.0;
    double right = 0.0;
    double bottom = 0.0;
    const auto add = [&](const Box& box) {
      right = std::max(right, box.right());
      bottom = std::max(bottom, box.bottom());
    };
    for (const TableLayout::Row& row : layout_.rows) add(row.box);
    for (const TableLayout::Column& column : layout_.columns) add(column.box);
    for (const Polyline& arrow : layout_.flow_arrows) {
      for (const Point& point : arrow) left = std::min(left, point.x);
    }
    layout_.bounds = {left, 0.0, right - left, bottom};
  }

  const Topology& topology_;
  const std::set<std::string>& expanded_keys_;
  bool can_collapse_;
  std::vector<RowPlan> rows_;
  ColumnPlan columns_;
  std::vector<Connection> connections_;
  std::vector<std::vector<CardGrid>> grids_;  ///< indexed by row
  std::size_t first_column_row_ = SIZE_MAX;
  std::size_t last_column_row_ = 0;
  std::size_t slot_count_ = 0;
  std::vector<double> slot_lefts_;
  std::vector<double> slot_widths_;
  double slots_right_ = 0.0;  ///< x of the right edge of the last slot
  TableLayout layout_;
};

}  // namespace

TableLayout compute_table_layout(const Topology& topology,
                                 const std::set<std::string>& expanded_keys) {
  return TableLayoutBuilder(topology, expanded_keys).build();
}

}  // namespace nines
