// Reads the ends of each drawn arrow off its geometry, and compares them with the topology.
#include <algorithm>
#include <filesystem>
#include <set>

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "tests/gui/review/sample_manifests.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/paths.hpp"
#include "topologies/importing/import.hpp"
#include "topologies/layout/relation_routing.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui::test {
namespace {

class ArrowCheck {
 public:
  explicit ArrowCheck(const Topology& topology)
      : topology_(topology), layout_(compute_table_layout(topology)) {
    for (const RequestHop& hop : list_request_hops(topology))
      relations_.push_back({DrawnRelation::Kind::calls, hop.from, {true, hop.to_group}});
    append(relations_, list_dependencies(topology));
  }

  void expect_real_arrows() const {
    for (const auto& arrow : layout_.relation_arrows) {
      const auto member_has_it = [&](std::size_t c) {
        return contains(relations_,
                        DrawnRelation{arrow.relation.kind, {false, c}, arrow.relation.to});
      };
      EXPECT_TRUE(
          contains(relations_, arrow.relation) ||
          std::ranges::all_of(topology_.leaf_components(arrow.relation.from), member_has_it));
      EXPECT_TRUE(joins(arrow.route, arrow.relation)) << describe(arrow.relation);
    }
    for (const Polyline& route : layout_.request_arrows) {
      const auto is_its_call = [&](const DrawnRelation& r) {
        return r.kind == DrawnRelation::Kind::calls && joins(route, r);
      };
      const auto is_its_link = [&](const TableLayout::Edge& edge) {
        const ComponentOrGroupRef a{false, edge.connection.from_component};
        const ComponentOrGroupRef b{false, edge.connection.to_component};
        return edge.is_hidden && (joins(route, {{}, a, b}) || joins(route, {{}, b, a}));
      };
      EXPECT_TRUE(std::ranges::any_of(relations_, is_its_call) ||
                  std::ranges::any_of(layout_.edges, is_its_link));
    }
  }

  /// With a network, the links show the way of the requests.
  void expect_visible_relations() const {
    for (const DrawnRelation& relation : relations_) {
      const bool is_call = relation.kind == DrawnRelation::Kind::calls;
      const auto from = drawn_box(layout_, topology_, relation.from);
      if ((is_call && topology_.has_links()) ||
          (from && from == drawn_box(layout_, topology_, relation.to)))
        continue;
      std::vector<Polyline> routes = is_call ? layout_.request_arrows : std::vector<Polyline>{};
      for (const auto& arrow : layout_.relation_arrows) {
        if (arrow.relation.kind == relation.kind) routes.push_back(arrow.route);
      }
      EXPECT_TRUE(std::ranges::any_of(routes, [&](const auto& r) { return joins(r, relation); }))
          << describe(relation);
    }
  }

  std::set<std::string> relation_arrows() const {
    std::set<std::string> texts;
    for (const auto& arrow : layout_.relation_arrows) texts.insert(describe(arrow.relation));
    return texts;
  }

 private:
  std::string describe(const DrawnRelation& r) const {
    return topology_.name_of(r.from) + " " + relation_label(r.kind) + "> " +
           topology_.name_of(r.to);
  }
  /// True if `point` touches the element, or the frame of a group that holds it.
  bool touches(Point point, ComponentOrGroupRef ref) const {
    const Box spot = box_around(point, 2, 2);
    const std::optional<Box> own = drawn_box(layout_, topology_, ref);
    return own && (own->overlaps(spot) || std::ranges::any_of(layout_.rows, [&](const auto& row) {
                     return row.group && row.box.overlaps(spot) &&
                            (row.box.overlaps(*own) ||
                             contains(topology_.groups[*row.group].members, ref));
                   }));
  }
  bool joins(const Polyline& route, const DrawnRelation& r) const {
    return touches(route.front(), r.from) && touches(route.back(), r.to);
  }

  const Topology& topology_;
  TableLayout layout_;
  std::vector<DrawnRelation> relations_;
};

std::set<std::string> checked_arrows(const LoadResult& loaded) {
  SCOPED_TRACE(loaded.source.path());
  const ArrowCheck check(*loaded.topology);
  check.expect_real_arrows();
  check.expect_visible_relations();
  return check.relation_arrows();
}

LoadResult load_imported(const std::string& name, const QByteArray& text) {
  return load_topology(name, import_configuration(name, text.toStdString()).topology_yaml, {});
}

TEST(DiagramArrows, AreTheRelationsOfEveryExample) {
  for (const std::string& name : library_topology_names())
    checked_arrows(load_topology_file(library_topology_path(name), ComputeHash::no));
}

TEST(DiagramArrows, AreTheRelationsOfImportedProxies) {
  int count = 0;
  for (const auto& file : std::filesystem::directory_iterator(
           nines::test::source_path("tests/snapshots/inputs/proxies"))) {
    const LoadResult loaded = load_imported(file.path(), read_file_bytes(file.path().c_str()));
    if (!loaded.topology) continue;
    checked_arrows(loaded);
    ++count;
  }
  EXPECT_GE(count, 8);
}

TEST(DiagramArrows, ShowOnlyTheCallsThatManifestsName) {
  const auto calling = [](const QString& address) {
    return "          env: [{name: NEXT_ADDR, value: '" + address + ":8080'}]\n";
  };
  QString manifests = sample_manifests();
  manifests.replace(sample_workload("orders", "ClusterIP", ""),
                    sample_workload("orders", "ClusterIP", calling("payment")) +
                        sample_workload("payment", "ClusterIP", ""));
  std::set<std::string> arrows = checked_arrows(load_imported("shop.yaml", manifests.toUtf8()));
  std::erase_if(arrows, [](const std::string& arrow) { return arrow.ends_with("> storefront"); });
  EXPECT_EQ(arrows, (std::set<std::string>{"orders > payment", "storefront > orders",
                                           "storefront > ratings"}));
}

}  // namespace
}  // namespace nines::gui::test
