// Tests the diagram layout: no boxes overlap, and each component is in its domain and group's row.
#include <filesystem>

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "tests/bench/rack_network.hpp"
#include "tests/support/paths.hpp"
#include "topologies/features/replication/pools.hpp"
#include "topologies/layout/table_layout.hpp"
#include "topologies/loading/load.hpp"

namespace nines::layout_test {
namespace {

bool is_inside(const Box& inner, const Box& outer) {
  return inner.x >= outer.x && inner.y >= outer.y && inner.right() <= outer.right() &&
         inner.bottom() <= outer.bottom();
}

void expect_valid_layout(const Topology& topology, const TableLayout& table) {
  const auto members = topology.members_by_domain();
  for (std::size_t c = 0; c < topology.components.size(); ++c)
    EXPECT_EQ(table.card_by_component[c].has_value(), topology.components[c].is_network_node());
  for (const TableLayout::ComponentCard& card : table.cards) {
    EXPECT_TRUE(is_inside(card.box, table.rows[card.row].box)) << card.name;
    for (const TableLayout::ComponentCard& other : table.cards)
      EXPECT_TRUE(&card == &other || !card.box.overlaps(other.box)) << card.name;
    const TopologyComponent& component = topology.components[card.components.front()];
    // A disk without a domain of its own stands in that of its host.
    const std::size_t placed = component.failure_domains.empty()
                                   ? fixed_host_of(component).value_or(card.components.front())
                                   : card.components.front();
    for (const TableLayout::Column& column : table.columns) {
      const bool is_member = std::ranges::any_of(column.domains, [&](std::size_t d) {
        return members.contains(d) && contains(members.at(d), placed);
      });
      EXPECT_TRUE(is_member || !card.box.overlaps(column.box))
          << card.name << " over " << column.name;
      if (component.failure_domains.empty() ||
          !contains(column.domains, component.failure_domains.front()))
        continue;
      EXPECT_TRUE(is_inside(card.box, column.box)) << card.name << " outside " << column.name;
    }
  }
  for (const TableLayout::Column& a : table.columns) {
    for (const TableLayout::Column& b : table.columns) {
      EXPECT_TRUE(&a == &b || !a.box.overlaps(b.box) || is_inside(a.box, b.box) ||
                  is_inside(b.box, a.box))
          << a.name << " across " << b.name;
    }
  }
  for (const TableLayout::NestedGroupFrame& a : table.nested_groups) {
    for (const TableLayout::NestedGroupFrame& b : table.nested_groups)
      EXPECT_TRUE(&a == &b || !a.box.overlaps(b.box));
  }
}

TableLayout fully_expanded_layout(const Topology& topology) {
  const TableLayout collapsed = compute_table_layout(topology);
  std::set<std::string> expanded_keys;
  for (const TableLayout::Row& row : collapsed.rows) expanded_keys.insert(row.collapse_key);
  for (const TableLayout::Column& column : collapsed.columns)
    expanded_keys.insert(column.collapse_key);
  return compute_table_layout(topology, expanded_keys);
}

std::string card_names_by_row(const char* library_name) {
  const TableLayout table =
      compute_table_layout(*load_topology_file(library_topology_path(library_name)).topology);
  std::vector<std::vector<std::string>> rows(table.rows.size());
  for (const TableLayout::ComponentCard& card : table.cards) rows[card.row].push_back(card.name);
  return join(rows, " / ", [](const auto& row) { return join(row, " "); });
}

TEST(TableLayout, HasNoOverlappingOrMisplacedBoxesForAnyLibraryTopology) {
  for (const std::string& name : library_topology_names()) {
    SCOPED_TRACE(name);
    const LoadResult loaded = load_topology_file(library_topology_path(name), ComputeHash::no);
    expect_valid_layout(*loaded.topology, compute_table_layout(*loaded.topology));
    expect_valid_layout(*loaded.topology, fully_expanded_layout(*loaded.topology));
  }
}

TEST(TableLayout, IncludesEveryNetworkNodeOfADocumentWithErrors) {
  int draft_count = 0;
  for (const auto& file :
       std::filesystem::directory_iterator(test::source_path("tests/topologies/bad"))) {
    if (file.path().extension() != ".yaml" || file.file_size() > 2000) continue;
    const LoadResult loaded = load_topology_file(file.path().string(), ComputeHash::no);
    if (!loaded.partial_topology || loaded.partial_topology->components.size() > 500) continue;
    ++draft_count;
    const TableLayout table = compute_table_layout(*loaded.partial_topology);
    std::size_t node_count = 0;
    for (const TableLayout::ComponentCard& card : table.cards) node_count += card.components.size();
    for (const Chip& chip : table.chips) {
      if (chip.kind != Chip::Kind::guest_with_card) node_count += chip.guests.size();
    }
    EXPECT_EQ(node_count, std::ranges::count_if(loaded.partial_topology->components,
                                                &TopologyComponent::is_network_node))
        << file.path();
  }
  EXPECT_GT(draft_count, 100);
}

TEST(TableLayout, OrdersRowsAlongTheRequestPath) {
  EXPECT_EQ(card_names_by_row("web-shop-two-racks"),
            "users / switch-a switch-b / lb-1 lb-2 / web-1 web-3 web-2 web-4 / db-1 db-2");
  EXPECT_EQ(card_names_by_row("two-racks-dual-feeds"),
            "users / isp-1 isp-2 / router-1 router-2 / fw-1 fw-2 / switch-1 switch-2 / web-1 web-3 "
            "web-2 web-4 / db-1 db-2");
  // Pods are drawn inside their hosts, so they have no row.
  EXPECT_EQ(card_names_by_row("kubernetes-autoscaling"),
            "users /  / worker-1 worker-2 worker-3 worker-4 worker-5 worker-6 worker-7 worker-8");
}

TEST(TableLayout, HidesLinksWithinARack) {
  const TableLayout table = compute_table_layout(
      *load_topology_file(library_topology_path("web-shop-two-racks")).topology);
  std::vector<std::string> drawn;
  for (const TableLayout::Edge& edge : table.edges) {
    if (!edge.is_hidden) drawn.push_back(edge.connection.name);
  }
  EXPECT_EQ(join(drawn, " "), "isp-a isp-b trunk");
  EXPECT_EQ(table.streams.size(), 1U);
  EXPECT_EQ(table.request_arrows.size(), 2U);
}

/// On a 1366 × 768 screen the canvas is 902 × 644 pixels. Below 70 % zoom, icons are not drawn.
TEST(TableLayout, FitsUpToAThousandComponentsOnASmallScreen) {
  for (const int node_count : {100, 1000}) {
    const LoadResult loaded =
        load_topology("large.yaml", test::rack_network_yaml(node_count), {}, ComputeHash::no);
    const TableLayout table = compute_table_layout(*loaded.topology);
    expect_valid_layout(*loaded.topology, table);
    EXPECT_LE(0.7 * table.bounds.width, 902.0) << node_count;
    EXPECT_LE(0.7 * table.bounds.height, 644.0) << node_count;
    EXPECT_EQ(fully_expanded_layout(*loaded.topology).cards.size(),
              static_cast<std::size_t>(node_count) + 3);
  }
}

}  // namespace
}  // namespace nines::layout_test
