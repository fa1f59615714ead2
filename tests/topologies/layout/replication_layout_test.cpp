// Tests what a layout says about replication and placement, and that its labels stay clear.
#include <algorithm>
#include <cmath>
#include <stdexcept>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "tests/topologies/layout/unusual_topologies.hpp"
#include "topologies/layout/table_layout.hpp"
#include "topologies/loading/load.hpp"

namespace nines::replication_layout_test {
namespace {

LazilyCompiledTopologyPtr load_example(const std::string& name) {
  const auto unusual = test::unusual_topologies();
  const LoadResult loaded = unusual.contains(name)
                                ? load_topology(name, unusual.at(name), {}, ComputeHash::no)
                                : load_topology_file(library_topology_path(name), ComputeHash::no);
  if (!loaded.topology) throw std::runtime_error(format_diagnostics(loaded.errors, loaded.source));
  return loaded.topology;
}

/// Returns "a>b sync, a>c async 0.2" for the streams of the example while `primary` leads.
std::string describe_streams(const std::string& name, std::size_t primary = 0) {
  const LazilyCompiledTopologyPtr topology = load_example(name);
  const ReplicatedGroup group = list_replicated_groups(*topology).at(0);
  return join(list_streams(*topology, group, primary), ", ", [&](const ReplicationStream& stream) {
    const std::vector<ComponentOrGroupRef>& members = topology->groups[stream.group].members;
    const StreamLabel& label = stream.label;
    return topology->name_of(members[stream.from]) + (label.is_two_way ? "<>" : ">") +
           topology->name_of(members[stream.to]) +
           (label.is_synchronous() ? " sync" : fmt::format(" async {}", label.lag_s)) +
           (label.out_of > 0 ? fmt::format(" {}/{}", label.needed, label.out_of) : "") +
           (stream.is_idle ? " idle" : "");
  });
}

bool route_crosses(const Polyline& route, const Box& box) {
  for (std::size_t i = 1; i < route.size(); ++i) {
    if (segment_crosses_box(box, route[i - 1], route[i])) return true;
  }
  return false;
}

void expect_clear_stream(const TableLayout& layout, const StreamArrow& arrow) {
  SCOPED_TRACE(arrow.stream.name);
  for (const TableLayout::ComponentCard& card : layout.cards) {
    EXPECT_FALSE(arrow.label.overlaps(card.box)) << card.name;
    EXPECT_FALSE(route_crosses(arrow.route, card.box)) << card.name;
  }
  for (const StreamArrow& other : layout.streams) {
    if (&other == &arrow) continue;
    EXPECT_FALSE(arrow.label.overlaps(other.label)) << other.stream.name;
    EXPECT_FALSE(route_crosses(other.route, arrow.label)) << other.stream.name;
  }
  for (const TableLayout::Edge& edge : layout.edges)
    EXPECT_FALSE(!edge.is_hidden && route_crosses(edge.route, arrow.label)) << edge.connection.name;
  for (const Polyline& request : layout.request_arrows)
    EXPECT_FALSE(route_crosses(request, arrow.label));
  for (const TableLayout::Row& row : layout.rows) {
    const Box along_frame{row.box.x, row.box.bottom() - 5, row.box.width, 10};
    EXPECT_FALSE(arrow.label.overlaps(along_frame));
    for (const Point& point : arrow.route) EXPECT_GE(std::abs(point.y - row.box.bottom()), 5.0);
  }
}

void expect_clear_streams_and_chips(const TableLayout& layout) {
  for (const StreamArrow& arrow : layout.streams) {
    if (!arrow.route.empty()) expect_clear_stream(layout, arrow);
  }
  for (const Chip& chip : layout.chips) {
    if (chip.card) {
      const Box& card = layout.cards[*chip.card].box;
      EXPECT_EQ(enclosing_box(chip.box, card), card) << chip.text;
    }
    for (const Chip& other : layout.chips)
      EXPECT_TRUE(&chip == &other || !chip.box.overlaps(other.box)) << chip.text;
  }
  for (const KeyEntry& entry : layout.key) EXPECT_FALSE(entry.box.overlaps(layout.bounds));
}

TEST(StreamLayout, KeepsLabelsAndArrowsClearWhicheverMemberIsPrimary) {
  std::vector<std::string> names = library_topology_names();
  for (const auto& entry : test::unusual_topologies()) names.push_back(entry.first);
  std::size_t arrow_count = 0;
  for (const std::string& name : names) {
    SCOPED_TRACE(name);
    const LazilyCompiledTopologyPtr topology = load_example(name);
    TableLayout layout = compute_table_layout(*topology);
    arrow_count += layout.streams.size();
    for (std::size_t primary = 0; primary < 4; ++primary) {
      DiagramState state = layout.state;
      for (const ReplicatedGroup& group : layout.replicated_groups) {
        if (group.has_primary()) state.groups[group.group].primary = primary % group.feeds.size();
      }
      show_state(layout, *topology, state);
      expect_clear_streams_and_chips(layout);
    }
  }
  EXPECT_GT(arrow_count, 100U);
}

TEST(StreamLayout, GivesEachReplicaTheModeOfItsOwnStream) {
  EXPECT_EQ(describe_streams("two-data-centres"),
            "near-1>near-2 sync, near-1>far-1 async 0.2, near-1>far-2 async 0.2");
  EXPECT_EQ(describe_streams("two-data-centres", 1),
            "near-2>near-1 sync, near-2>far-1 async 0.2, near-2>far-2 async 0.2");
  EXPECT_EQ(describe_streams("cascade"),
            "db-1>db-2 async 1, db-2>db-3 async 2, db-1>db-4 async 3600");
  EXPECT_EQ(describe_streams("stream-to-primary"), "db-1>db-2 async 1, db-2>db-1 async 5 idle");
  EXPECT_EQ(describe_streams("stream-to-primary", 1), "db-2>db-1 async 5");
  EXPECT_EQ(describe_streams("two-primaries"), "db-1<>db-2 async 0");
}

TEST(StreamLayout, SaysHowManyMustAcknowledgeUnlessAllMust) {
  EXPECT_EQ(describe_streams("postgresql-patroni"), "pg-1>pg-2 sync 1/2, pg-1>pg-3 sync 1/2");
  EXPECT_EQ(describe_streams("kafka-topic"), "broker-1>broker-2 sync, broker-1>broker-3 sync");
  EXPECT_EQ(describe_streams("racks-in-data-centres"), "db-1>db-2 sync 2/3, db-1>db-3 sync 2/3");
}

TEST(StreamLayout, DrawsOneArrowFromThePrimaryToAStackOfReplicas) {
  const TableLayout layout = compute_table_layout(*load_example("forty-replicas"));
  EXPECT_EQ(layout.cards.size(), 3U);
  EXPECT_EQ(std::ranges::count_if(layout.streams, [](const auto& a) { return !a.route.empty(); }),
            1);
}

TEST(ChipLayout, ShowsEveryCopyOfEveryShardOnItsBroker) {
  const LazilyCompiledTopologyPtr topology = load_example("kafka-topic");
  const TableLayout layout = compute_table_layout(*topology);
  EXPECT_EQ(layout.chips.size(), 36U);
  EXPECT_EQ(std::ranges::count(layout.chips, Chip::Kind::primary_copy, &Chip::kind), 12);
  for (const Chip& chip : layout.chips) {
    const TopologyGroup& shard = topology->groups.at(chip.group.value_or(SIZE_MAX));
    const std::size_t broker = layout.cards.at(chip.card.value_or(SIZE_MAX)).components.front();
    EXPECT_TRUE(contains(shard.component_members(), broker));
    EXPECT_EQ(chip.kind == Chip::Kind::primary_copy, shard.members.front().index == broker);
    EXPECT_EQ("topic." + chip.text, shard.name);
  }
  ASSERT_EQ(layout.streams.size(), 1U);
  EXPECT_EQ(layout.streams[0].stream.name, "topic→*");
}

TEST(ChipLayout, PutsEachGuestInsideItsFirstHost) {
  const auto describe_chips = [](const std::string& name) {
    const TableLayout layout = compute_table_layout(*load_example(name));
    return join(layout.chips, ", ", [&](const Chip& chip) {
      return chip.text + " in " + layout.cards.at(chip.card.value_or(SIZE_MAX)).name;
    });
  };
  EXPECT_EQ(describe_chips("kubernetes-deployment"),
            "pod-1 in worker-1, pod-2 in worker-2, pod-3 in worker-3");
  EXPECT_EQ(describe_chips("virtual-machines"),
            "db-1 in host-1, monitoring in host-1, db-2 in host-2");
}

/// Returns two steps of `width` groups each, whose pods all run on one group of nodes.
LazilyCompiledTopologyPtr load_pods_on_shared_nodes(int width) {
  std::string components;
  std::string groups;
  std::vector<std::string> steps[2];
  for (int i = 0; i < 2 * width; ++i) {
    components +=
        fmt::format("  pod{}: {{kind: node, runs_on: {{hosts: node-*, start: 1s}}}}\n", i);
    groups += fmt::format("  app{0}: {{policy: active_active, members: pod{0}}}\n", i);
    steps[i / width].push_back(fmt::format("app{}", i));
  }
  const LoadResult loaded = load_topology(
      "pods.yaml",
      fmt::format("nines: 1\ncomponents:\n  users: {{kind: client}}\n"
                  "  node-[1..3]: {{kind: node, failures: {{crash: {{mttf: 1y, mttr: 1h}}}}}}\n{}"
                  "groups:\n  nodes: {{policy: active_active, members: node-*}}\n{}"
                  "services:\n  shop: {{from: users, through: [{{all: [{}]}}, {{all: [{}]}}]}}\n"
                  "maintenance: {{upgrade: {{of: nodes, when: {{every: 4week}}, takes: 10min}}}}\n",
                  components, groups, join(steps[0], ", "), join(steps[1], ", ")),
      {}, ComputeHash::no);
  if (!loaded.topology) throw std::runtime_error(format_diagnostics(loaded.errors, loaded.source));
  return loaded.topology;
}

TEST(RowLayout, GivesNodesThatSeveralGroupsShareARowOfTheirOwn) {
  const TableLayout layout = compute_table_layout(*load_pods_on_shared_nodes(2));
  EXPECT_TRUE(layout.nested_groups.empty());
  EXPECT_EQ(layout.rows.back().collapse_key, "nodes");
  EXPECT_TRUE(layout.rows.back().has_cards);
}

TEST(RequestArrowLayout, ThinsOutTheArrowsBetweenTwoWideSteps) {
  EXPECT_EQ(compute_table_layout(*load_pods_on_shared_nodes(3)).relation_arrows.size(), 3U + 3 * 3);
  const LazilyCompiledTopologyPtr wide = load_pods_on_shared_nodes(20);
  EXPECT_EQ(compute_table_layout(*wide).relation_arrows.size(), 20U + 20 + 19);
  EXPECT_EQ(list_request_hops(*wide).size(), 20U + 20 * 20);
}

TEST(RequestArrowLayout, MergesTheArrowsOfTwoRoutersBeforeTheirDatabases) {
  const TableLayout layout = compute_table_layout(*load_example("two-routers"));
  ASSERT_EQ(layout.request_arrows.size(), 2U);
  EXPECT_NE(layout.request_arrows[0].front(), layout.request_arrows[1].front());
  EXPECT_EQ(layout.request_arrows[0].back(), layout.request_arrows[1].back());
}

TEST(ColumnLayout, DrawsEmptyRacksInsideTheirDataCentre) {
  const LoadResult draft = load_topology(
      "draft.yaml",
      "nines: 1\ncomponents: {db: {kind: node, domain: rack-c}}\n"
      "domains: {west: {}, spare: {}, rack-c: {in: west}, rack-d: {in: west}, rack-e: {in: spare}}",
      {}, ComputeHash::no);
  const TableLayout layout = compute_table_layout(draft.partial_topology.value());
  const auto box_of = [&](const std::string& name) {
    return std::ranges::find(layout.columns, name, &TableLayout::Column::name)->box;
  };
  ASSERT_EQ(layout.columns.size(), 5U);
  EXPECT_EQ(enclosing_box(box_of("rack-d"), box_of("west")), box_of("west"));
  EXPECT_EQ(enclosing_box(box_of("rack-e"), box_of("spare")), box_of("spare"));
}

}  // namespace
}  // namespace nines::replication_layout_test
