#include "topologies/editing/operations/positions.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "topologies/language/quantity.hpp"
#include "topologies/layout/table_layout.hpp"

namespace nines {
namespace {

constexpr double kAutoColumnSpacing = 130.0;  // for components that have no position
constexpr double kAutoRowSpacing = 110.0;
constexpr std::size_t kAutoPlacedPerRow = 8;

}  // namespace

std::map<std::string, Position> read_layout_positions(const YamlValue& root) {
  std::map<std::string, Position> positions;
  const YamlValue* layout = root.find("layout");
  if (layout == nullptr) return positions;
  for (const auto& [key, value] : layout->entries) {
    if (value.items.size() != 2) continue;
    const ParseResult<double> x = parse_number(value.items[0].text);
    const ParseResult<double> y = parse_number(value.items[1].text);
    if (x.value && y.value) positions[key.text] = {*x.value, *y.value};
  }
  return positions;
}

std::map<std::string, Position> positions_from_table_layout(const Topology& topology) {
  // The table draws guests inside their hosts, but in a free layout each needs a card of its own.
  Topology unhosted = topology;
  for (TopologyComponent& c : unhosted.components) c.candidate_hosts.clear();
  const TableLayout collapsed_layout = compute_table_layout(unhosted);
  std::set<std::string> expanded_keys;
  for (const TableLayout::Row& row : collapsed_layout.rows) expanded_keys.insert(row.collapse_key);
  for (const TableLayout::Column& column : collapsed_layout.columns)
    expanded_keys.insert(column.collapse_key);
  std::map<std::string, Position> positions;
  for (const TableLayout::ComponentCard& card :
       compute_table_layout(unhosted, expanded_keys).cards) {
    // With explicit positions, titles go above the members, which needs more height than a table.
    constexpr double kVerticalStretch = 1.25;
    positions[card.name] = {card.box.centre().x,
                            std::round(kVerticalStretch * card.box.centre().y)};
  }
  return positions;
}

std::map<std::string, Position> compute_free_layout_positions(const Topology& topology,
                                                              const YamlValue& root) {
  const std::map<std::string, Position> explicit_positions = read_layout_positions(root);
  std::map<std::string, Position> positions;
  std::vector<std::string> unplaced;
  double left = 1e300;
  double bottom = -1e300;
  for (const TopologyComponent& component : topology.components) {
    if (!component.is_network_node()) continue;
    const auto it = explicit_positions.find(component.name);
    if (it == explicit_positions.end()) {
      unplaced.push_back(component.name);
      continue;
    }
    positions[component.name] = it->second;
    left = std::min(left, it->second.x);
    bottom = std::max(bottom, it->second.y);
  }
  if (positions.empty()) return positions;
  for (std::size_t i = 0; i < unplaced.size(); ++i) {
    const std::size_t row = 1 + i / kAutoPlacedPerRow;
    positions[unplaced[i]] = {
        left + kAutoColumnSpacing * static_cast<double>(i % kAutoPlacedPerRow),
        bottom + kAutoRowSpacing * static_cast<double>(row)};
  }
  return positions;
}

std::string format_position(const Position& position) {
  // Adding 0.0 turns -0 into 0.
  return fmt::format("[{}, {}]", std::round(position.x) + 0.0, std::round(position.y) + 0.0);
}

}  // namespace nines
