#include "topologies/layout/table_layout.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <tuple>

#include "engine/base/lists.hpp"
#include "topologies/language/names.hpp"
#include "topologies/layout/columns.hpp"
#include "topologies/layout/edge_routing.hpp"
#include "topologies/layout/relation_routing.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

constexpr double kCardGap = 16.0;            // pixels between cards, and to the column border
constexpr double kConnectedCardGap = 104.0;  // pixels; leaves room for the edge's label
constexpr double kFramePadding = 12.0;
constexpr double kRowGap = 32.0;
constexpr double kLabelledRowGap = 56.0;
constexpr double kBoxGap = 32.0;
constexpr std::size_t kMaxBoxesPerLine = 6;
constexpr double kColumnGap = 48.0;
constexpr double kEmptyRowHeight = 56.0;
constexpr double kCountLabelWidth = 48.0;             // the "× 24" label on a stack of cards
constexpr double kCardStackOffset = 8.0;              // pixels that a stack's rear cards stick out
constexpr double kPairGap = kStreamLabelWidth + 8.0;  // between two cards with a direct stream
constexpr double kMinRowTitleWidth = 144.0;
constexpr double kMaxWidthBesideTable = 400.0;
constexpr std::size_t kMaxReplicasPerLine = 8;  // a larger replicated group wraps or is stacked

/// A grid of component cards: the members of one (nested) group within one vertical strip.
struct CardGrid {
  std::size_t member_section = 0;
  std::optional<std::size_t>
      vertical_strip;  ///< nullopt: outside the columns, centred on the arrow channel
  std::vector<std::size_t> cards = {};
  std::size_t cards_per_line = 1;
  double horizontal_gap = kCardGap;
  double card_width = kMinCardWidth;
  double stacked_card_offset = 0.0;
  double side_margin = 0.0;  ///< room for the label of a stream to a neighbouring strip

  double width() const {
    return static_cast<double>(cards_per_line) *
               (card_width + stacked_card_offset + horizontal_gap) -
           horizontal_gap;
  }
};

/// The heights that all cards of a row share, so that their lines and streams align.
struct RowMetrics {
  double card_height = kCardHeight;
  double badge_margin = 0.0;         ///< extra space above the cards, for role badges
  double band_below_cards = 0.0;     ///< space for streams below each line of cards
  double band_below_sections = 0.0;  ///< space for streams between nested groups
};

class TableLayoutBuilder {
 public:
  TableLayoutBuilder(const Topology& topology,
                     const std::set<std::string>& expanded_row_column_keys, DiagramState start)
      : topology_(topology),
        is_embedded_(find_embedded_guests(topology)),
        expanded_row_column_keys_(expanded_row_column_keys),
        can_collapse_(
            static_cast<std::size_t>(
                std::ranges::count_if(topology.components, &TopologyComponent::is_network_node) -
                std::ranges::count(is_embedded_, true)) > kMaxUncollapsedComponents),
        rows_(assign_rows(topology, is_embedded_)),
        columns_(assign_columns(topology, can_collapse_, expanded_row_column_keys)),
        connections_(list_connections(topology)),
        card_grids_by_row_(rows_.size()),
        row_metrics_(rows_.size()) {
    layout_.card_by_component.resize(topology.components.size());
    layout_.is_embedded = is_embedded_;
    layout_.replicated_groups = list_replicated_groups(topology);
    layout_.state = std::move(start);
    layout_.gauges = find_gauges(topology);
    roles_ = member_roles(topology, layout_.replicated_groups, layout_.state);
    for (const ReplicatedGroup& group : layout_.replicated_groups) {
      if (group.shares_members) continue;
      const std::vector<ComponentOrGroupRef>& members = topology.groups[group.group].members;
      for (std::size_t m = 0; m < members.size(); ++m) stream_ends_[members[m]] = {&group, m};
    }
  }

  TableLayout build(NetworkPlace network_place) {
    find_rows_spanned_by_columns();
    const ChipPlanner chip_planner(topology_, layout_.replicated_groups, layout_.state,
                                   layout_.gauges);
    for (std::size_t r = 0; r < rows_.size(); ++r) make_card_grids(r, chip_planner);
    assign_guests_to_cards();
    if (network_place == NetworkPlace::beside_table) choose_rows_beside_table();
    place_vertical_strips();
    // Route the streams once to learn which rows need space for them.
    place_rows();
    reserve_stream_bands();
    place_columns(place_rows());
    compute_bounds();
    layout_.key =
        make_key(topology_, layout_, {layout_.bounds.x, layout_.bounds.bottom() + kCardGap});
    show_state(layout_, topology_, layout_.state);
    route_edges_and_arrows(layout_, topology_, std::move(connections_));
    route_relations(layout_, topology_);
    compute_bounds();
    return std::move(layout_);
  }

 private:
  /// A member of a group whose streams are drawn as arrows.
  struct StreamEnd {
    const ReplicatedGroup* group = nullptr;
    std::size_t member = 0;
  };

  const StreamEnd* stream_end(std::size_t component) const {
    const auto end = stream_ends_.find({false, component});
    return end == stream_ends_.end() ? nullptr : &end->second;
  }

  /// Finds the rows that the columns span: from the first to the last with a component in a domain.
  /// Adds a vertical strip for any components in those rows that have no domain.
  void find_rows_spanned_by_columns() {
    const auto in_domain = [&](std::size_t component) {
      return columns_.vertical_strip_by_component[component].has_value();
    };
    for (std::size_t r = 0; r < rows_.size(); ++r) {
      if (std::ranges::none_of(rows_[r].components(), in_domain)) continue;
      first_row_spanned_by_columns_ = std::min(first_row_spanned_by_columns_, r);
      last_row_spanned_by_columns_ = r;
    }
    vertical_strip_count_ = columns_.vertical_strip_count;
    for (std::size_t r = first_row_spanned_by_columns_; r <= last_row_spanned_by_columns_; ++r) {
      if (!std::ranges::all_of(rows_[r].components(), in_domain))
        vertical_strip_count_ = columns_.vertical_strip_count + 1;
    }
  }

  bool is_spanned_by_columns(std::size_t row) const {
    return row >= first_row_spanned_by_columns_ && row <= last_row_spanned_by_columns_;
  }

  void add_card(CardGrid& grid, std::size_t row, std::vector<std::size_t> components) {
    const std::string& first_name = topology_.components[components.front()].name;
    const bool is_stack = components.size() > 1;
    const std::string name = is_stack ? name_without_numbering(first_name) : first_name;
    const double width = std::clamp(56.0 + estimate_text_width(name, 7.4), kMinCardWidth, 224.0);
    grid.card_width = std::max(grid.card_width, width + (is_stack ? kCountLabelWidth : 0.0));
    if (is_stack) grid.stacked_card_offset = kCardStackOffset;
    for (const std::size_t component : components)
      layout_.card_by_component[component] = layout_.cards.size();
    grid.cards.push_back(layout_.cards.size());
    layout_.cards.push_back({std::move(components), name, {}, row});
  }

  void add_cards(CardGrid& grid, std::size_t r, const std::vector<std::size_t>& components) {
    // Components share a stack only if they have the same role and are replicated in the same way.
    using Likeness =
        std::tuple<const ComponentKind*, std::string, MemberRole, ReplicatedGroup::Feed>;
    std::map<Likeness, std::vector<std::size_t>> by_likeness;
    const auto similar_to = [&](std::size_t component) -> std::vector<std::size_t>& {
      const TopologyComponent& c = topology_.components[component];
      const StreamEnd* const end = stream_end(component);
      const auto role = roles_.find({false, component});
      const bool is_in_small_group =
          end != nullptr &&
          topology_.groups[end->group->first_shard].members_across_shards().size() <=
              kMaxReplicasPerLine;
      return by_likeness[{
          c.kind, is_in_small_group ? c.name : name_without_numbering(c.name),
          role == roles_.end() ? MemberRole::none : role->second,
          end == nullptr ? ReplicatedGroup::Feed{} : end->group->feeds[end->member]}];
    };
    for (const std::size_t component : components) similar_to(component).push_back(component);
    const bool is_pool = rows_[r].group && topology_.groups[*rows_[r].group].pool_layout;
    for (const std::size_t component : components) {
      const bool is_stackable = (can_collapse_ || is_pool) && similar_to(component).size() > 2;
      layout_.rows[r].is_collapsible = layout_.rows[r].is_collapsible || is_stackable;
      if (!is_stackable || expanded_row_column_keys_.contains(rows_[r].collapse_key)) {
        add_card(grid, r, {component});
      } else if (similar_to(component).front() == component) {
        add_card(grid, r, similar_to(component));
      }
    }
  }

  /// Enlarges the cards of `grid` for their chips, role badges and stream labels.
  void size_cards(CardGrid& grid, std::size_t r, const ChipPlanner& chip_planner) {
    for (const std::size_t index : grid.cards) {
      TableLayout::ComponentCard& card = layout_.cards[index];
      card.chip_space = chip_planner.space_for(card.components);
      grid.card_width = std::max(grid.card_width, card.chip_space.card_width());
      RowMetrics& metrics = row_metrics_[r];
      metrics.card_height = std::max(metrics.card_height, card.chip_space.card_height());
      if (roles_.contains({false, card.components.front()})) metrics.badge_margin = 6.0;
      if (const StreamEnd* const end = stream_end(card.components.front()))
        grid.card_width = std::max(grid.card_width, min_stream_end_width(*end->group));
    }
  }

  /// Keeps the members of a replicated group or shard on one line. Returns false if it has none.
  bool arrange_replicas(CardGrid& grid) const {
    const auto group_of = [&](std::size_t card) {
      const StreamEnd* const end = stream_end(layout_.cards[card].components.front());
      return end == nullptr ? nullptr : end->group;
    };
    if (!std::ranges::all_of(grid.cards, group_of)) return false;
    std::ranges::stable_sort(grid.cards, {}, [&](std::size_t c) { return group_of(c)->group; });
    const ReplicatedGroup* const first = group_of(grid.cards.front());
    const auto count = static_cast<std::size_t>(std::ranges::count(grid.cards, first, group_of));
    if (count > kMaxReplicasPerLine) return false;
    grid.cards_per_line = count;
    if (!first->is_pair()) return true;
    grid.horizontal_gap = kPairGap;
    if (count == 1) {
      const bool is_nested = column_header_level_count() > 1;
      grid.side_margin = (kPairGap - (is_nested ? kCardGap : kColumnGap)) / 2 - kCardGap;
    }
    return true;
  }

  /// Sets `cards_per_line` to fit a typical window. Very many cards form a square.
  void choose_cards_per_line(CardGrid& grid) const {
    const auto is_internal_edge = [&](const DiagramConnection& c) {
      const auto from = layout_.card_by_component[c.from_component];
      const auto to = layout_.card_by_component[c.to_component];
      return from && to && from != to && contains(grid.cards, *from) && contains(grid.cards, *to);
    };
    if (arrange_replicas(grid)) return;
    const std::size_t count = grid.cards.size();
    if (count <= 3 && std::ranges::any_of(connections_, is_internal_edge))
      grid.horizontal_gap = kConnectedCardGap;
    const std::size_t fitting_cards = !grid.vertical_strip || vertical_strip_count_ == 1
                                          ? (grid.card_width > 1.25 * kMinCardWidth ? 4 : 5)
                                      : vertical_strip_count_ <= 3 ? 2
                                                                   : 1;
    const auto square_side = static_cast<std::size_t>(std::sqrt(static_cast<double>(count)));
    const std::size_t max_per_line = std::max(fitting_cards, square_side);
    const std::size_t line_count = (count + max_per_line - 1) / max_per_line;
    grid.cards_per_line = (count + line_count - 1) / line_count;
  }

  void make_card_grids(std::size_t r, const ChipPlanner& chip_planner) {
    const DiagramRowContents& row = rows_[r];
    layout_.rows.push_back({row.collapse_key, row.group, row.components(), {}});
    layout_.rows[r].has_cards = !row.member_sections.empty();
    append(layout_.rows[r].components, row.guests);
    layout_.rows[r].is_box = row.is_box();
    if (!row.is_box() && (row.group || !row.guests.empty())) {
      // The note of a sharded group, such as "128 shards × 3 copies", is the longest.
      const bool is_sharded = row.group && topology_.groups[*row.group].shard;
      const double title_width =
          std::clamp(40.0 + estimate_text_width(row.group ? row.collapse_key : "", 9.2),
                     kMinRowTitleWidth + (is_sharded ? 16.0 : 0.0), 256.0);
      layout_.row_title_width = std::max(layout_.row_title_width, title_width);
    }
    for (std::size_t s = 0; s < row.member_sections.size(); ++s) {
      std::map<std::size_t, std::vector<std::size_t>> by_strip;
      for (const std::size_t component : row.member_sections[s].components) {
        by_strip[columns_.vertical_strip_by_component[component].value_or(
                     columns_.vertical_strip_count)]
            .push_back(component);
      }
      for (const auto& [strip, components] : by_strip) {
        CardGrid grid{s, is_spanned_by_columns(r) ? std::optional(strip) : std::nullopt};
        add_cards(grid, r, components);
        size_cards(grid, r, chip_planner);
        choose_cards_per_line(grid);
        card_grids_by_row_[r].push_back(std::move(grid));
      }
    }
  }

  void assign_guests_to_cards() {
    for (std::size_t c = 0; c < is_embedded_.size(); ++c) {
      if (!is_embedded_[c]) continue;
      layout_.card_by_component[c] =
          layout_.card_by_component[layout_.state.host_by_component[c].value_or(
              topology_.components[c].candidate_hosts.front())];
    }
  }

  /// Returns the width of `grid` with the frame of its nested group, if it has one.
  double framed_width(std::size_t row, const CardGrid& grid) const {
    const auto nested_group = rows_[row].member_sections[grid.member_section].nested_group;
    if (!nested_group) return grid.width();
    const double title_width =
        estimate_text_width(topology_.groups[*nested_group].declared_name(), 8.0) +
        (roles_.contains({true, *nested_group}) ? 88.0 : 0.0);
    const auto end = stream_ends_.find({true, *nested_group});
    return std::max({grid.width(), title_width,
                     end == stream_ends_.end() ? 0.0 : min_stream_end_width(*end->second.group)}) +
           kCardGap;
  }

  void place_vertical_strips() {
    strip_widths_.assign(vertical_strip_count_, kMinCardWidth);
    double widest = 0.0;  // widest grid outside the columns
    for (std::size_t r = 0; r < rows_.size(); ++r) {
      for (const CardGrid& grid : card_grids_by_row_[r]) {
        double& width = grid.vertical_strip ? strip_widths_[*grid.vertical_strip] : widest;
        width = std::max(width, framed_width(r, grid) + 2 * grid.side_margin);
      }
    }
    for (std::size_t r = 0; r < rows_.size(); r = end_of_line(r)) {
      if (rows_[r].is_box()) widest = std::max(widest, line_width(r) - layout_.row_title_width);
    }
    std::vector<double> left_margins(vertical_strip_count_, 0.0);
    std::vector<double> right_margins(vertical_strip_count_, 0.0);
    for (const DomainColumnAssignment::Column& column : columns_.columns) {
      left_margins[column.first_strip] += kCardGap;
      right_margins[column.end_strip - 1] += kCardGap;
      const double header_width = 32.0 + estimate_text_width(column_name(column), 8.4) +
                                  (column.collapse_key.empty() ? 0 : kCountLabelWidth);
      const auto strip_count = static_cast<double>(column.end_strip - column.first_strip);
      for (std::size_t strip = column.first_strip; strip < column.end_strip; ++strip) {
        strip_widths_[strip] =
            std::max(strip_widths_[strip], std::ceil(header_width / strip_count));
      }
    }
    double x = layout_.row_title_width;
    std::vector<double> channels;
    for (std::size_t strip = 0; strip < vertical_strip_count_; ++strip) {
      const bool follows_outer_column =
          std::ranges::any_of(columns_.columns, [&](const auto& column) {
            return column.nesting_depth == 0 && column.end_strip == strip;
          });
      if (follows_outer_column) channels.push_back(x + kColumnGap / 2);
      if (strip > 0) x += follows_outer_column ? kColumnGap : kCardGap;
      strip_left_edges_.push_back(x + left_margins[strip]);
      x += left_margins[strip] + strip_widths_[strip] + right_margins[strip];
    }
    const double extra_width = std::max(0.0, widest - (x - layout_.row_title_width));
    for (double& left : strip_left_edges_) left += extra_width / 2;
    for (double& channel : channels) channel += extra_width / 2;
    strips_right_edge_ = std::max(x + extra_width, layout_.row_title_width + kMinCardWidth);
    const double middle = (layout_.row_title_width + strips_right_edge_) / 2;
    const auto nearest = std::ranges::min_element(
        channels, {}, [&](double channel_x) { return std::abs(channel_x - middle); });
    layout_.arrow_channel_x = nearest == channels.end() ? middle : *nearest;
  }

  Box place_grid(const CardGrid& grid, const RowMetrics& metrics, double top) {
    const double line_height = metrics.badge_margin + grid.stacked_card_offset +
                               metrics.card_height + metrics.band_below_cards + kCardGap;
    // A grid outside the columns is centred on the arrow channel, within the row's frame.
    const double left =
        grid.vertical_strip
            ? strip_left_edges_[*grid.vertical_strip] +
                  (strip_widths_[*grid.vertical_strip] - grid.width()) / 2
            : std::max(layout_.row_title_width, std::min(layout_.arrow_channel_x - grid.width() / 2,
                                                         strips_right_edge_ - grid.width()));
    for (std::size_t i = 0; i < grid.cards.size(); ++i) {
      const std::size_t line = i / grid.cards_per_line;
      layout_.cards[grid.cards[i]].box = {
          left + static_cast<double>(i % grid.cards_per_line) *
                     (grid.card_width + grid.stacked_card_offset + grid.horizontal_gap),
          top + metrics.badge_margin + grid.stacked_card_offset +
              static_cast<double>(line) * line_height,
          grid.card_width, metrics.card_height};
      layout_.cards[grid.cards[i]].stream_band_height = metrics.band_below_cards;
    }
    const double bottom = layout_.cards[grid.cards.back()].box.bottom() + metrics.band_below_cards;
    return {left, top, grid.width(), bottom - top};
  }

  /// Places the nested groups of row `r` side by side if their vertical strips do not overlap, else
  /// one below the other. Returns the y of the bottom edge.
  double place_member_sections(std::size_t r, double top) {
    double bottom = top;
    std::optional<std::size_t> last_strip;  // rightmost strip of the previous member section
    for (std::size_t s = 0; s < rows_[r].member_sections.size(); ++s) {
      std::vector<const CardGrid*> grids;
      for (const CardGrid& grid : card_grids_by_row_[r]) {
        if (grid.member_section == s) grids.push_back(&grid);
      }
      if (s > 0 && (!last_strip || grids.front()->vertical_strip <= last_strip))
        top = bottom + kFramePadding;
      last_strip = grids.back()->vertical_strip;
      const auto nested_group = rows_[r].member_sections[s].nested_group;
      double left = strips_right_edge_;
      double right = 0.0;
      double section_bottom = top;
      for (const CardGrid* const grid : grids) {
        const Box box = place_grid(*grid, row_metrics_[r],
                                   top + (nested_group ? kNestedGroupTitleHeight : 0.0));
        const double margin = (framed_width(r, *grid) - box.width) / 2;
        left = std::min(left, box.x - margin);
        right = std::max(right, box.right() + margin);
        section_bottom =
            std::max(section_bottom, box.bottom() + (nested_group ? kCardGap / 2 : 0.0));
      }
      if (nested_group) {
        layout_.nested_groups.push_back(
            {*nested_group, {left, top, right - left, section_bottom - top}});
      }
      bottom = std::max(bottom, section_bottom + row_metrics_[r].band_below_sections);
    }
    return bottom;
  }

  double column_header_level_count() const {
    std::size_t deepest = 0;
    for (const DomainColumnAssignment::Column& column : columns_.columns)
      deepest = std::max(deepest, column.nesting_depth);
    return static_cast<double>(deepest + 1);
  }

  /// Places row `r` at `y`, and returns the y at which the next row starts.
  double place_row(std::size_t r, double y) {
    if (r == first_row_spanned_by_columns_) {
      y += kColumnHeaderHeight * column_header_level_count() -
           (r > 0 && !topology_.has_links() ? kCardGap / 2 : 0.0);
    }
    const double padding = rows_[r].group ? kFramePadding : 0.0;
    const double bottom = card_grids_by_row_[r].empty()
                              ? y + kEmptyRowHeight
                              : place_member_sections(r, y + padding) + padding;
    layout_.rows[r].box = {0.0, y, strips_right_edge_ + kCardGap, bottom - y};
    // Guests without a host wait below the title, or at the right end of a row without cards.
    const Box& box = layout_.rows[r].box;
    layout_.rows[r].unplaced_guests_box =
        layout_.rows[r].has_cards ? Box{kCardGap, box.centre().y + 24, kMinCardWidth, kChipHeight}
                                  : Box{box.right() - kMinCardWidth - kCardGap,
                                        box.bottom() - kChipHeight - 4, kMinCardWidth, kChipHeight};
    return bottom + (has_dependencies_ ? kLabelledRowGap : kRowGap) +
           (r == last_row_spanned_by_columns_ && is_spanned_by_columns(r)
                ? kCardGap * (column_header_level_count() - 0.5)
                : 0.0);
  }

  double box_width(std::size_t r) const {
    return std::clamp(32.0 + estimate_text_width(rows_[r].collapse_key, 8.0), 128.0, 256.0);
  }
  /// Returns the row after the boxes that stand beside row `first`.
  std::size_t end_of_line(std::size_t first) const {
    const std::size_t limit = std::max(
        kMaxBoxesPerLine, static_cast<std::size_t>(std::sqrt(static_cast<double>(rows_.size()))));
    std::size_t end = first + 1;
    while (end < std::min(rows_.size(), first + limit) && rows_[first].is_box() &&
           rows_[end].is_box() && rows_[end].call_depth == rows_[first].call_depth)
      ++end;
    return end;
  }
  double line_width(std::size_t first) const {
    double width = -kBoxGap;
    for (std::size_t r = first; r < end_of_line(first); ++r) width += box_width(r) + kBoxGap;
    return width;
  }
  /// Places a line of boxes, and returns the y of the next row. Arrows that fan out need room.
  double place_boxes(std::size_t first, double y) {
    const std::size_t end = end_of_line(first);
    y += kFramePadding * static_cast<double>(end - first - 1);
    double x = std::max(0.0, std::min(layout_.arrow_channel_x - line_width(first) / 2,
                                      strips_right_edge_ - line_width(first)));
    for (std::size_t r = first; r < end; x += box_width(r++) + kBoxGap) {
      layout_.rows[r].box = {x, y, box_width(r), kEmptyRowHeight};
      layout_.rows[r].unplaced_guests_box = {x, y + kEmptyRowHeight + 2, kMinCardWidth,
                                             kChipHeight};
    }
    return y + kEmptyRowHeight + (has_dependencies_ ? kLabelledRowGap : kRowGap + kCardGap / 2);
  }

  /// Places all rows, and returns the y below the last.
  double place_rows() {
    layout_.nested_groups.clear();
    double y = 0.0;
    place_rows_beside_table();
    if (width_beside_table_[1] > 0) y = kColumnHeaderHeight * column_header_level_count();
    for (std::size_t r = 0; r < rows_.size(); r = end_of_line(r)) {
      if (!layout_.rows[r].is_beside_table)
        y = rows_[r].is_box() ? place_boxes(r, y) : place_row(r, y);
    }
    return y;
  }

  /// Chooses the leading rows of clients and network devices, as far as they are narrow. A column
  /// can be widened to hold some of them only if no other column stands beside it.
  void choose_rows_beside_table() {
    if (!has_hosts_on_network(topology_)) return;
    const auto is_part_of_network = [&](std::size_t c) {
      return topology_.components[c].has_network_role(NetworkRole::client) ||
             topology_.components[c].has_network_role(NetworkRole::forwarder);
    };
    const bool can_widen_column =
        vertical_strip_count_ == 1 &&
        !std::ranges::all_of(rows_[last_row_spanned_by_columns_].components(), is_part_of_network);
    std::vector<double> widths;
    for (std::size_t r = 0; r < rows_.size() && !rows_[r].group; ++r) {
      double width = 0.0;
      for (const CardGrid& grid : card_grids_by_row_[r])
        width = std::max(width, framed_width(r, grid));
      if (width > kMaxWidthBesideTable || (is_spanned_by_columns(r) && !can_widen_column) ||
          !std::ranges::all_of(rows_[r].components(), is_part_of_network))
        break;
      widths.push_back(width);
    }
    for (std::size_t r = 0; r < widths.size() && widths.size() > 1; ++r) {
      layout_.rows[r].is_beside_table = true;
      double& width = width_beside_table_[is_spanned_by_columns(r) ? 1 : 0];
      width = std::max(width, widths[r]);
    }
  }

  /// Places each such row as usual, and moves it left: into the widened column, or in front of it.
  void place_rows_beside_table() {
    const double column_margin = kCardGap * column_header_level_count();
    const double inner_left = width_beside_table_[1] > 0 ? -kRowGap - width_beside_table_[1] : 0.0;
    const std::array lefts{inner_left - (inner_left < 0 ? column_margin + kRowGap : kColumnGap) -
                               width_beside_table_[0],
                           inner_left};
    std::array tops{0.0, kColumnHeaderHeight * column_header_level_count()};
    for (std::size_t r = 0; r < rows_.size() && layout_.rows[r].is_beside_table; ++r) {
      const std::size_t side = is_spanned_by_columns(r) ? 1 : 0;
      const std::size_t first_frame = layout_.nested_groups.size();
      const double bottom = place_member_sections(r, tops[side]);
      const Box box{lefts[side], tops[side], width_beside_table_[side], bottom - tops[side]};
      layout_.rows[r].box = box;
      const double shift = box.centre().x - layout_.arrow_channel_x;
      for (const CardGrid& grid : card_grids_by_row_[r]) {
        for (const std::size_t card : grid.cards) layout_.cards[card].box.x += shift;
      }
      for (std::size_t f = first_frame; f < layout_.nested_groups.size(); ++f)
        layout_.nested_groups[f].box.x += shift;
      tops[side] = bottom + kRowGap;
    }
  }

  /// Makes room below the members of each group whose streams do not run straight across a gap.
  void reserve_stream_bands() {
    for (const StreamArrow& arrow : route_streams(layout_, topology_)) {
      if (arrow.is_direct) continue;
      const std::vector<ComponentOrGroupRef>& members =
          topology_.groups[arrow.stream.group].members;
      for (const ComponentOrGroupRef end : {members[arrow.stream.from], members[arrow.stream.to]}) {
        const std::size_t leaf = topology_.leaf_components(end).front();
        RowMetrics& metrics =
            row_metrics_[layout_.cards[layout_.card_by_component[leaf].value_or(0)].row];
        double& band = end.is_group ? metrics.band_below_sections : metrics.band_below_cards;
        band = std::max(band, stream_band_height(std::max(
                                  arrow.lane + 1, stream_ends_.at(end).group->max_line_count())));
      }
    }
  }

  std::string column_name(const DomainColumnAssignment::Column& column) const {
    const std::string name = topology_.components[column.domains.front()].declared_name();
    return column.domains.size() > 1 ? name_without_numbering(name) : name;
  }

  void place_columns(double y) {
    for (const DomainColumnAssignment::Column& column : columns_.columns) {
      double left = strip_left_edges_[column.first_strip];
      double right = strip_left_edges_[column.end_strip - 1] + strip_widths_[column.end_strip - 1];
      for (const DomainColumnAssignment::Column& inner : columns_.columns) {
        if (inner.nesting_depth < column.nesting_depth) continue;
        if (inner.first_strip == column.first_strip) left -= kCardGap;
        if (inner.end_strip == column.end_strip) right += kCardGap;
      }
      const double nesting_levels =
          column_header_level_count() - static_cast<double>(column.nesting_depth);
      const double top =
          layout_.rows[first_row_spanned_by_columns_].box.y - kColumnHeaderHeight * nesting_levels;
      const double bottom =
          layout_.rows[last_row_spanned_by_columns_].box.bottom() + kCardGap * nesting_levels;
      Box box{left, top, right - left, bottom - top};
      for (std::size_t r = 0; r < rows_.size() && layout_.rows[r].is_beside_table; ++r) {
        if (is_spanned_by_columns(r))
          box = enclosing_box(box, grown_by(layout_.rows[r].box, kCardGap * nesting_levels));
      }
      layout_.columns.push_back(
          {column.domains, column_name(column), column.collapse_key, box, column.nesting_depth});
      y = std::max(y, box.bottom() + kCardGap + kCardGap / 2);
    }
    place_empty_domains(y - kCardGap / 2);
  }

  /// Adds a box for the empty `domain` at `corner`, around those of the domains in it.
  Box add_empty_domain(std::size_t domain, Point corner, std::size_t depth) {
    const std::string name = topology_.components[domain].declared_name();
    const std::size_t index = layout_.columns.size();
    layout_.columns.push_back({{domain}, name, {}, {}, depth});
    Box box{corner.x, corner.y, 64.0 + estimate_text_width(name, 8.4), kColumnHeaderHeight};
    Point next{corner.x + kCardGap, box.bottom()};
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& inner = topology_.components[c];
      if (!inner.has_network_role(NetworkRole::domain) || inner.failure_domains.empty() ||
          inner.failure_domains.front() != domain)
        continue;
      const Box inner_box = add_empty_domain(c, next, depth + 1);
      next.x = inner_box.right() + kCardGap;
      box = enclosing_box(box, {next.x, inner_box.bottom() + kCardGap, 0.0, 0.0});
    }
    return layout_.columns[index].box = box;
  }

  void place_empty_domains(double y) {
    Point corner{layout_.row_title_width, y};
    double bottom = y;
    for (const std::size_t domain : columns_.empty_domains) {
      const std::size_t column_count = layout_.columns.size();
      Box box = add_empty_domain(domain, corner, 0);
      if (corner.x > layout_.row_title_width && box.right() > strips_right_edge_) {
        layout_.columns.resize(column_count);
        box = add_empty_domain(domain, {layout_.row_title_width, bottom + kCardGap}, 0);
      }
      corner = {box.right() + kCardGap, box.y};
      bottom = std::max(bottom, box.bottom());
    }
  }

  void compute_bounds() {
    double left = 0.0;
    double right = 0.0;
    double bottom = 0.0;
    const auto add = [&](const Box& box) {
      left = std::min(left, box.x);
      right = std::max(right, box.right());
      bottom = std::max(bottom, box.bottom());
    };
    for (const TableLayout::Row& row : layout_.rows) add(row.box);
    for (const TableLayout::Column& column : layout_.columns) add(column.box);
    for (const Polyline& arrow : layout_.request_arrows) {
      for (const Point& point : arrow) add({point.x, point.y});
    }
    for (const TableLayout::Edge& edge : layout_.edges) {
      if (!edge.is_routed_around) continue;
      for (const Point& point : edge.route) add({point.x, point.y});
    }
    for (const TableLayout::RelationArrow& arrow : layout_.relation_arrows) {
      Box box = arrow.label;
      for (const Point& point : arrow.route) box = enclosing_box(box, {point.x, point.y, 0.0, 0.0});
      add(box);
    }
    layout_.bounds = {left, 0.0, right - left, bottom};
  }

  const Topology& topology_;
  std::vector<bool> is_embedded_;
  const std::set<std::string>& expanded_row_column_keys_;
  bool can_collapse_;
  bool has_dependencies_ = !list_dependencies(topology_).empty();
  std::vector<DiagramRowContents> rows_;
  DomainColumnAssignment columns_;
  std::vector<DiagramConnection> connections_;
  std::vector<std::vector<CardGrid>> card_grids_by_row_;
  std::vector<RowMetrics> row_metrics_;
  std::map<ComponentOrGroupRef, MemberRole> roles_;
  std::map<ComponentOrGroupRef, StreamEnd> stream_ends_;
  std::size_t first_row_spanned_by_columns_ = SIZE_MAX;
  std::size_t last_row_spanned_by_columns_ = 0;
  std::size_t vertical_strip_count_ = 0;
  std::vector<double> strip_left_edges_;
  std::vector<double> strip_widths_;
  double strips_right_edge_ = 0.0;
  std::array<double, 2> width_beside_table_{};  ///< of the rows outside and inside the columns
  TableLayout layout_;
};

}  // namespace

TableLayout compute_table_layout(const Topology& topology,
                                 const std::set<std::string>& expanded_row_column_keys,
                                 std::optional<DiagramState> start, NetworkPlace network_place) {
  return TableLayoutBuilder(topology, expanded_row_column_keys,
                            start ? std::move(*start) : declared_diagram_state(topology))
      .build(network_place);
}

void show_state(TableLayout& layout, const Topology& topology, DiagramState state) {
  layout.state = std::move(state);
  layout.streams = route_streams(layout, topology);
  layout.chips = place_chips(layout, topology);
}

Box TableLayout::bounds_with_key() const {
  Box box = bounds;
  for (const KeyEntry& entry : key) box = enclosing_box(box, entry.box);
  return box;
}

}  // namespace nines
