// The table: nothing in it overlaps, and each part is in its rack and its group.
#include <filesystem>

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "tests/bench/large_topology.hpp"
#include "tests/places.hpp"
#include "topologies/layout/table.hpp"
#include "topologies/loading/load.hpp"

namespace nines::table_test {
namespace {

bool overlap(const Box& a, const Box& b) {
  return a.x < b.right() && b.x < a.right() && a.y < b.bottom() && b.y < a.bottom();
}

bool within(const Box& inner, const Box& outer) {
  return inner.x >= outer.x && inner.y >= outer.y && inner.right() <= outer.right() &&
         inner.bottom() <= outer.bottom();
}

void expect_tidy(const Topology& topology, const Table& table) {
  const auto members = topology.members_by_domain();
  for (std::size_t c = 0; c < topology.components.size(); ++c)
    EXPECT_EQ(table.card_of[c].has_value(), topology.components[c].in_graph());
  for (const Table::Card& card : table.cards) {
    EXPECT_TRUE(within(card.box, table.rows[card.row].box)) << card.name;
    for (const Table::Card& other : table.cards)
      EXPECT_TRUE(&card == &other || !overlap(card.box, other.box)) << card.name;
    const TopologyComponent& part = topology.components[card.parts.front()];
    for (const Table::Column& column : table.columns) {
      const bool is_member = std::ranges::any_of(column.domains, [&](std::size_t d) {
        return members.contains(d) && contains(members.at(d), card.parts.front());
      });
      EXPECT_TRUE(is_member || !overlap(card.box, column.box))
          << card.name << " over " << column.name;
      if (part.domains.empty() || !contains(column.domains, part.domains.front())) continue;
      EXPECT_TRUE(within(card.box, column.box)) << card.name << " outside " << column.name;
    }
  }
  for (const Table::Column& a : table.columns) {
    for (const Table::Column& b : table.columns) {
      EXPECT_TRUE(&a == &b || !overlap(a.box, b.box) || within(a.box, b.box) ||
                  within(b.box, a.box))
          << a.name << " across " << b.name;
    }
  }
  for (const Table::Inner& a : table.inners) {
    for (const Table::Inner& b : table.inners) EXPECT_TRUE(&a == &b || !overlap(a.box, b.box));
  }
}

Table table_with_all_open(const Topology& topology) {
  const Table closed = table_of(topology);
  std::set<std::string> open;
  for (const Table::Row& row : closed.rows) open.insert(row.key);
  for (const Table::Column& column : closed.columns) open.insert(column.key);
  return table_of(topology, open);
}

std::string rows_in(const char* name) {
  const Table table = table_of(*load_topology_file(library_path(name)).topology);
  std::vector<std::vector<std::string>> rows(table.rows.size());
  for (const Table::Card& card : table.cards) rows[card.row].push_back(card.name);
  return joined(rows, " / ", [](const auto& row) { return joined(row, " "); });
}

TEST(Table, OfEachTopologyOfTheLibraryIsTidy) {
  for (const std::string& name : library_names()) {
    SCOPED_TRACE(name);
    const Loaded loaded = load_topology_file(library_path(name), Hashed::no);
    expect_tidy(*loaded.topology, table_of(*loaded.topology));
    expect_tidy(*loaded.topology, table_with_all_open(*loaded.topology));
  }
}

TEST(Table, HasEveryPartOfADraft) {
  int drafts = 0;
  for (const auto& file :
       std::filesystem::directory_iterator(test::source_path("tests/topologies/bad"))) {
    if (file.path().extension() != ".yaml" || file.file_size() > 2000) continue;
    const Loaded loaded = load_topology_file(file.path().string(), Hashed::no);
    if (!loaded.draft || loaded.draft->components.size() > 500) continue;
    ++drafts;
    std::size_t parts = 0;
    for (const Table::Card& card : table_of(*loaded.draft).cards) parts += card.parts.size();
    EXPECT_EQ(parts, std::ranges::count_if(loaded.draft->components, &TopologyComponent::in_graph))
        << file.path();
  }
  EXPECT_GT(drafts, 100);
}

TEST(Table, FollowsTheRequestsFromTopToBottom) {
  EXPECT_EQ(rows_in("web-shop-two-racks"),
            "users / switch-a switch-b / lb-1 lb-2 / web-1 web-3 web-2 web-4 / db-1 db-2");
  EXPECT_EQ(rows_in("two-racks-dual-feeds"),
            "users / isp-1 isp-2 / router-1 router-2 / fw-1 fw-2 / switch-1 switch-2 / web-1 web-3 "
            "web-2 web-4 / db-1 db-2");
  EXPECT_EQ(rows_in("kubernetes-autoscaling"), "users / pod / worker");
}

TEST(Table, LeavesOutTheLinksWithinARack) {
  const Table table = table_of(*load_topology_file(library_path("web-shop-two-racks")).topology);
  std::vector<std::string> drawn;
  for (const Table::Line& line : table.lines) {
    if (!line.implied) drawn.push_back(line.connection.name);
  }
  EXPECT_EQ(joined(drawn, " "), "isp-a isp-b trunk db→db-2");
  EXPECT_EQ(table.flows.size(), 2U);
}

/// The canvas of a screen of 1366 × 768 is 902 × 644; below 70 % parts lose their icons.
TEST(Table, OfAHundredAndAThousandPartsFitsASmallScreen) {
  for (const int parts : {100, 1000}) {
    const Loaded loaded = load_topology("large.yaml", test::large_topology(parts), {}, Hashed::no);
    const Table table = table_of(*loaded.topology);
    expect_tidy(*loaded.topology, table);
    EXPECT_LE(0.7 * table.box.width, 902.0) << parts;
    EXPECT_LE(0.7 * table.box.height, 644.0) << parts;
    EXPECT_EQ(table_with_all_open(*loaded.topology).cards.size(),
              static_cast<std::size_t>(parts) + 3);
  }
}

}  // namespace
}  // namespace nines::table_test
