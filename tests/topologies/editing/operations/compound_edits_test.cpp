// Tests that multi-step edits, quick fixes and what-if alternatives produce a valid design.
#include <filesystem>

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/test_size.hpp"
#include "topologies/editing/design_diff.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/editing/operations/cabling.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/editing/operations/next_step.hpp"
#include "topologies/editing/operations/quick_fixes.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::compound_edits_test {
namespace {

constexpr const char* kShopYaml = R"(nines: 1
components:
  users: {kind: client}
  web-[1..3]: {kind: node, capacity: 100/s, failures: {f: {mttf: 60d, mttr: 1h}}}
  db-[1..2]: {kind: node, failures: {f: {mttf: 90d, mttr: 2h}}}
groups:
  web: {policy: active_active, members: web-*, need: 3, balance: weighted, weights: [1, 2, 3]}
  db: {policy: primary_replica, members: [db-1, db-2], replication: {lag: 1s}, detection: heartbeat}
services:
  shop: {from: users, through: [web, db], workload: {reads: 90/s, writes: 10/s}}
)";

LoadResult load_yaml(const std::string& text) { return load_topology("t.yaml", text, {}); }

std::string diagnostic_messages(const LoadResult& loaded) {
  return join(loaded.errors_or_warnings(), "; ",
              [](const Diagnostic& d) { return d.message.english(); });
}

std::string describe_diff(const LoadResult& from, const LoadResult& to) {
  if (!to.topology) return diagnostic_messages(to);
  return join(diff_designs(*from.topology, *to.topology), "; ", [](const DesignChange& change) {
    const char* const kind = change.kind == DesignChange::Kind::removed ? "-"
                             : change.kind == DesignChange::Kind::added ? "+"
                                                                        : " ";
    return join(change.element_names, ",") + kind + change.setting_key +
           (change.setting_key.empty() ? "" : " " + change.old_value + ">" + change.new_value);
  });
}

TEST(NextSteps, LeadFromAnEmptyDocumentToADesignWithAnObjective) {
  EditableDocument edit("");
  std::vector<SuggestedDesignStep> steps;
  for (SuggestedDesignStep step{};
       steps.size() < 9 &&
       (step = suggest_next_step(parse_topology(edit))) != SuggestedDesignStep::none;) {
    steps.push_back(step);
    ASSERT_TRUE(apply_next_step(edit, step));
    if (steps.size() == 1) {
      ASSERT_TRUE(add_domain(edit, "rack", {"server-1"}));
    }
    EXPECT_EQ(diagnostic_messages(load_yaml(edit.text().value())), "") << edit.text().value();
  }
  EXPECT_EQ(steps, (std::vector{SuggestedDesignStep::add_client_and_server,
                                SuggestedDesignStep::add_power_failures,
                                SuggestedDesignStep::add_objective}));
}

TEST(AddRack, MovesSomeMembersOfEachGroupAndAddsAPowerFailureMode) {
  EditableDocument edit(kShopYaml);
  std::vector<std::string> members_by_rack;
  for (const char* rack : {"rack-a", "rack-b", "rack-c"}) {
    const std::vector<std::string> rack_members =
        choose_components_for_new_rack(parse_topology(edit));
    members_by_rack.push_back(join(rack_members, " "));
    ASSERT_TRUE(add_rack(edit, rack, rack_members));
  }
  EXPECT_EQ(join(members_by_rack, " / "), "web-1 web-2 web-3 db-1 db-2 / web-3 db-2 / web-2");
  const LoadResult loaded = load_yaml(edit.text().value());
  ASSERT_TRUE(loaded.topology) << diagnostic_messages(loaded);
  for (const TopologyComponent& c : loaded.topology->components) {
    EXPECT_EQ(c.failure_domains.size(), c.has_network_role(NetworkRole::end_point) ? 1U : 0U)
        << c.name;
    EXPECT_EQ(c.failure_modes().empty(), c.has_network_role(NetworkRole::client)) << c.name;
  }
}

TEST(SplitFromNameRange, KeepsEachMembersZoneAndFenceDevice) {
  for (const std::string zones : {"zone-*", "[zone-*]", "[zone-1, zone-2]"}) {
    EditableDocument edit(R"(nines: 1
domains: {"zone-[1..2]": {}}
components:
  users: {kind: client}
  bmc-[1..4]: {kind: node}
  n-[1..4]: {kind: node, fenced_by: {spread: bmc-*}, domain: {spread: )" +
                          zones + R"(}}
groups: {g: {policy: active_standby, members: n-*, detection: heartbeat, fencing: true}}
services: {s: {from: users, through: g}}
)");
    ASSERT_TRUE(split_from_name_range(edit, "n-2"));
    const Topology after = parse_topology(edit);
    const TopologyGroup& group = after.groups.at(0);
    std::vector<std::string> found;
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      const TopologyComponent& member = after.components[group.members[m].index];
      found.push_back(after.components[member.failure_domains.at(0)].declared_name());
      found.push_back(after.name_of(group.fencing_levels.at(m).at(0).at(0)));
    }
    EXPECT_EQ(join(found, " "), "zone-1 bmc-1 zone-2 bmc-2 zone-1 bmc-3 zone-2 bmc-4") << zones;
  }
}

TEST(AddRack, KeepsComponentsInTheirZone) {
  const LoadResult two_regions = load_topology_file(library_topology_path("two-regions"));
  const auto domains_after_adding_rack = [&](const std::vector<std::string>& rack_members) {
    EditableDocument edit(two_regions.source.text());
    EXPECT_TRUE(add_rack(edit, "rack-1", rack_members));
    const Topology after = parse_topology(edit);
    std::vector<std::string> domains;
    for (const auto& [domain, members] : after.members_by_domain()) {
      if (std::ranges::any_of(
              members, [&](std::size_t c) { return after.components[c].name == rack_members[0]; }))
        domains.push_back(after.components[domain].declared_name());
    }
    return join(domains, " ");
  };
  EXPECT_EQ(domains_after_adding_rack({"db-1a"}), "region-1 zone-1a rack-1");
  EXPECT_EQ(domains_after_adding_rack({"db-1a", "db-2a"}), "region-1 zone-1a rack-1");
  EXPECT_EQ(join(choose_components_for_new_rack(*two_regions.topology), " "),
            "gw-1a app-1a-1 app-1a-2 db-1a");
}

TEST(CloneElement, CopiesTheSettingsOfLinksAndReplicationStreams) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(edit.set({"streams", "far"}, "{to: db-2, lag: 9s}") &&
              add_component(edit, "sw", "{kind: switch}", {}) &&
              edit.set({"links", "cable"},
                       "{between: [sw, db-2], failures: {cut: {mttf: 7y, mttr: 1h}}}") &&
              add_missing_links(edit));
  ASSERT_EQ(clone_element(edit, "db-2"), "db-3");
  EXPECT_NE(edit.text().value().find("{to: db-3, lag: 9s}"), std::string::npos)
      << edit.text().value();
  EXPECT_NE(
      edit.text().value().find("{between: [sw, db-3], failures: {cut: {mttf: 7y, mttr: 1h}}}"),
      std::string::npos)
      << edit.text().value();
  EXPECT_EQ(diagnostic_messages(load_yaml(edit.text().value())), "");
}

TEST(MoveToGroup, RemovesTheMembersWeightFromItsOldGroup) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(move_to_group(edit, "web-2", "db"));
  EXPECT_NE(edit.text().value().find(
                "members: [web-1, web-3], need: 3, balance: weighted, weights: [1, 3]"),
            std::string::npos)
      << edit.text().value();
  EXPECT_NE(edit.text().value().find("members: [db-1, db-2, web-2]"), std::string::npos)
      << edit.text().value();
}

TEST(CloneElement, GivesTheCloneTheGroupRackAndLinksOfTheOriginal) {
  const LoadResult before = load_topology_file(library_topology_path("web-shop-two-racks"));
  const LoadResult after = with_cloned_component(before, "web-2");
  EXPECT_EQ(describe_diff(before, after), "web-5,in-rack-b.web-5+");
  EXPECT_EQ(after.topology->groups[1].members.size(), 5U);
  const LoadResult shop = load_yaml(kShopYaml);
  EXPECT_EQ(describe_diff(shop, with_cloned_component(shop, "db-2")), "db-3+");
}

TEST(Alternatives, DifferFromTheOriginalOnlyByTheRequestedChange) {
  const LoadResult shop = load_yaml(kShopYaml);
  EXPECT_EQ(describe_diff(shop, design_without_element(shop, "web-3")),
            "web-3-; web min_healthy 3>2; web weights [1, 2, 3]>[1, 2]");
  EXPECT_EQ(describe_diff(shop, with_doubled_workload(shop)),
            "shop workload.reads 90/s>180/s; shop workload.writes 10/s>20/s");
  const LoadResult with_vm = with_failure_modes_from_catalogue(shop, {"db-1"}, "virtual-machine");
  ASSERT_TRUE(with_vm.topology) << diagnostic_messages(with_vm);
  for (const TopologyComponent& c : with_vm.topology->components) {
    EXPECT_EQ(join(c.failure_modes(), " ", [](const FailureSpec& mode) { return mode.name.name; }),
              c.name == "db-1"    ? "outage"
              : c.name == "users" ? ""
                                  : "f");
  }
}

/// Applies `change` to kShopYaml. Describes the first problem's quick fix and any problems left.
std::string describe_quick_fix_after(const std::function<bool(EditableDocument&)>& change) {
  EditableDocument edit(kShopYaml);
  EXPECT_TRUE(change(edit));
  const LoadResult loaded = load_yaml(edit.text().value());
  if (loaded.errors_or_warnings().empty()) return "no problem";
  const std::optional<QuickFix> fix = find_quick_fix(loaded, loaded.errors_or_warnings().front());
  if (!fix) return "no fix: " + diagnostic_messages(loaded);
  constexpr std::array kKindLabels{"write ", "link", "single ", "take out ", "spread "};
  return kKindLabels.at(static_cast<std::size_t>(fix->kind)) + fix->written_or_removed_text +
         diagnostic_messages(load_yaml(fix->fixed_document_text));
}

TEST(QuickFixes, ResolveProblemsCausedByDiagramEdits) {
  EXPECT_EQ(describe_quick_fix_after([](auto& edit) { return remove_elements(edit, {"db-2"}); }),
            "single db");
  EXPECT_EQ(describe_quick_fix_after([](auto& edit) {
              return remove_elements(edit, {"db-2"}) && edit.set({"groups", "db", "colour"}, "red");
            }).substr(0, 15),
            "take out colour");
  EXPECT_EQ(describe_quick_fix_after([](auto& edit) { return remove_elements(edit, {"web-2"}); }),
            "write min_healthy: 2");
  EXPECT_EQ(describe_quick_fix_after([](auto& edit) { return add_link(edit, "users", "web-1"); }),
            "link");
  EXPECT_EQ(describe_quick_fix_after([](auto& edit) {
              return add_component(edit, "sw", "{kind: switch}", {}) &&
                     add_link(edit, "users", "sw");
            }),
            "link");
  EXPECT_EQ(describe_quick_fix_after([](auto& edit) {
              return edit.set({"services", "shop", "from"}, "user");
            }),
            "write users");
  EXPECT_EQ(describe_quick_fix_after([](auto& edit) {
              return edit.set({"groups", "web", "colour"}, "red");
            }),
            "take out colour");
}

TEST(QuickFixes, OfferTheMemberCountOnlyForKeysThatCountMembers) {
  EXPECT_EQ(describe_quick_fix_after([](auto& edit) {
              return edit.set({"groups", "web", "weights"}, "[1, 2]");
            }).substr(0, 7),
            "no fix:");
  EXPECT_EQ(describe_quick_fix_after([](auto& edit) {
              return edit.set({"groups", "web", "backup"}, "db-1");
            }),
            "take out backup");
}

TEST(QuickFixes, ReduceTheErrorCountOfInvalidFiles) {
  std::vector<std::filesystem::path> files;
  for (const auto& file :
       std::filesystem::directory_iterator(test::source_path("tests/topologies/bad"))) {
    if (file.path().extension() == ".yaml" && file.file_size() < 2000) files.push_back(file.path());
  }
  std::ranges::sort(files);
  int file_count = 0;
  int fixable_count = 0;
  for (std::size_t i = 0; i < files.size();
       i += test::quick_or_long<std::size_t>(5, 1), ++file_count) {
    const LoadResult loaded = load_topology_file(files[i].string(), ComputeHash::no);
    const auto fix = loaded.errors_or_warnings().empty()
                         ? std::nullopt
                         : find_quick_fix(loaded, loaded.errors_or_warnings().front());
    if (!fix) continue;
    ++fixable_count;
    const LoadResult after = load_topology(files[i].string(), fix->fixed_document_text,
                                           loaded.data_files, ComputeHash::no);
    EXPECT_LT(after.errors.size(), std::max<std::size_t>(1, loaded.errors.size())) << files[i];
  }
  EXPECT_GT(2 * fixable_count, file_count);
  std::printf("%d of %d invalid files have a quick fix\n", fixable_count, file_count);
}

TEST(CloneElement, ClonesADomainWithAllItsContents) {
  EditableDocument edit(R"(nines: 1
domains:
  feed: {failures: {cut: {availability: 99 %}}}
  site-a: {needs: feed, failures: {fire: {availability: 99.9 %}}}
  rack-1: {in: site-a}
components:
  users: {kind: client}
  dns: {kind: node}
  web-[1..2]: {kind: node, domain: rack-1}
groups: {web: {policy: active_active, members: web-*}}
services: {shop: {from: users, through: web, needs: dns}}
)");
  EditableDocument dns_edit = edit;
  ASSERT_EQ(clone_element(dns_edit, "dns"), "dns-2");
  EXPECT_EQ(dns_edit.find({"services", "shop", "depends_on_any"}), nullptr);
  ASSERT_EQ(clone_element(edit, "domain:site-a"), "domain:site-2");
  ASSERT_EQ(clone_element(edit, "domain:feed"), "domain:feed-2");
  ASSERT_EQ(clone_element(edit, "domain:feed"), "domain:feed-3");
  const LoadResult loaded = load_yaml(edit.text().value());
  ASSERT_EQ(diagnostic_messages(loaded), "") << edit.text().value();
  EXPECT_EQ(loaded.topology->groups[0].members.size(), 4U);
  EXPECT_NEAR(analyse_structure(*loaded.topology, 0, {}).unavailability_low,
              1 - (1 - 1e-6) * (1 - 1e-6), 1e-14);
}

}  // namespace
}  // namespace nines::compound_edits_test
