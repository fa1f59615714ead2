#include "gui/editing/positions.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "topologies/language/quantity.hpp"
#include "topologies/layout/table.hpp"

namespace nines {
namespace {

constexpr double kColumn = 130.0;  // of those that are put below
constexpr double kRow = 110.0;
constexpr std::size_t kPerRow = 8;

}  // namespace

std::map<std::string, Position> written_positions(const Node& root) {
  std::map<std::string, Position> positions;
  const Node* layout = root.find("layout");
  if (layout == nullptr) return positions;
  for (const auto& [key, value] : layout->entries) {
    if (value.items.size() != 2) continue;
    const Parsed<double> x = parse_number(value.items[0].text);
    const Parsed<double> y = parse_number(value.items[1].text);
    if (x.value && y.value) positions[key.text] = {*x.value, *y.value};
  }
  return positions;
}

std::map<std::string, Position> positions_in_table(const Topology& topology) {
  const Table closed = table_of(topology);
  std::set<std::string> open;
  for (const Table::Row& row : closed.rows) open.insert(row.key);
  for (const Table::Column& column : closed.columns) open.insert(column.key);
  std::map<std::string, Position> positions;
  for (const Table::Card& card : table_of(topology, open).cards) {
    // Free areas have their titles above the members, which takes more room.
    constexpr double kTaller = 1.25;
    positions[card.name] = {card.box.middle().x, std::round(kTaller * card.box.middle().y)};
  }
  return positions;
}

std::map<std::string, Position> positions_of(const Topology& topology, const Node& root) {
  const std::map<std::string, Position> known = written_positions(root);
  std::map<std::string, Position> positions;
  std::vector<std::string> missing;
  double left = 1e300;
  double bottom = -1e300;
  for (const TopologyComponent& component : topology.components) {
    if (!component.in_graph()) continue;
    const auto at = known.find(component.name);
    if (at == known.end()) {
      missing.push_back(component.name);
      continue;
    }
    positions[component.name] = at->second;
    left = std::min(left, at->second.x);
    bottom = std::max(bottom, at->second.y);
  }
  if (positions.empty()) return positions;
  for (std::size_t i = 0; i < missing.size(); ++i) {
    const std::size_t row = 1 + i / kPerRow;
    positions[missing[i]] = {left + kColumn * static_cast<double>(i % kPerRow),
                             bottom + kRow * static_cast<double>(row)};
  }
  return positions;
}

std::string written(const Position& position) {
  // What is added makes 0 of -0.
  return fmt::format("[{}, {}]", std::round(position.x) + 0.0, std::round(position.y) + 0.0);
}

}  // namespace nines
