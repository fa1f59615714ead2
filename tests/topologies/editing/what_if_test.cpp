// Tests that `--set` and `--without` give the same topology as editing the file by hand.
#include "topologies/editing/what_if.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "topologies/document/write.hpp"

namespace nines::test::what_if_test {
namespace {

constexpr const char* kShopYaml = R"(nines: 1
types: {server: {failures: {crash: {mttf: 1y, time_to_repair: by(ops 4h)}}}}
domains: {zone-1: {}, zone-2: {}}
components:
  users: {kind: client}
  web-[1..2]: {kind: node, type: server, domain: zone-1}
  web-3: {kind: node, type: server, domain: zone-2}
  db-1: {kind: node, type: server, domain: zone-1}
  db-2: {kind: node, type: server, domain: zone-2}
groups:
  web: {policy: active_active, members: web-*, balance: weighted, weights: [3, 2, 1]}
  db: {policy: active_active, members: db-*}
services:
  shop: {from: users, through: [web, db], workload: {reads: 100/s}}
crews: {ops: {size: 1}}
work: {drain: {of: zone-2, when: {every: 91d}, takes: 1d}}
)";

using TextReplacements = std::vector<std::pair<std::string, std::string>>;

LoadResult load_shop_topology(const TextReplacements& edits = {}) {
  std::string text = kShopYaml;
  for (const auto& [original, replacement] : edits)
    text.replace(text.find(original), original.size(), replacement);
  return load_topology("shop.yaml", text, {});
}

std::string error_text(const LoadResult& loaded) {
  return format_diagnostics(loaded.errors, loaded.source);
}

/// Expects `what_if` to give the same topology as the YAML `edits`. Returns the removed entries.
std::string expect_what_if_matches_yaml_edits(const WhatIf& what_if,
                                              const TextReplacements& edits) {
  const WhatIfResult result = apply_what_if(load_shop_topology(), what_if);
  const LoadResult edited = load_shop_topology(edits);
  if (!result.loaded.topology || !edited.topology)
    return ADD_FAILURE() << error_text(result.loaded) << error_text(edited), "";
  EXPECT_EQ(result.loaded.topology->input_hash, edited.topology->input_hash)
      << to_expanded_yaml_text(*result.loaded.topology) << "\n"
      << to_expanded_yaml_text(*edited.topology);
  EXPECT_NE(edited.topology->input_hash, load_shop_topology().topology->input_hash);
  return fmt::format("{}", fmt::join(result.removed_labels, ", "));
}

TEST(WhatIf, SetsTheValueAtADottedKeyPath) {
  expect_what_if_matches_yaml_edits({{"services.shop.workload.reads=700/s"}, {}},
                                    {{"100/s", "700/s"}});
  expect_what_if_matches_yaml_edits({{"web.need=2", "ops.size=3"}, {}},
                                    {{"web-*,", "web-*, need: 2,"}, {"size: 1", "size: 3"}});
  expect_what_if_matches_yaml_edits({{"types.server.failures.crash.mttf=30d"}, {}},
                                    {{"1y", "30d"}});
  expect_what_if_matches_yaml_edits({{"work.drain.when={mean: 9d}"}, {}},
                                    {{"every: 91d", "mean: 9d"}});
}

TEST(WhatIf, RemovesABackupWithItsKeeper) {
  const LoadResult loaded = load_topology("backups.yaml", R"(nines: 1
components:
  users: {kind: client}
  nas: {kind: storage}
  db: {kind: node, failures: {disk: {mttf: 1y, mttr: 1h, destroys_data: true}}}
groups:
  data: {policy: primary_replica, members: db, replication: {},
         backups: {near: {every: 1d, restore: 1h, by: nas}, far: {every: 7d, restore: 1d}}}
services: {s: {from: users, through: data}}
)",
                                          {});
  const WhatIfResult result = apply_what_if(loaded, {{}, {"nas"}});
  ASSERT_TRUE(result.loaded.topology) << error_text(result.loaded);
  const std::vector<BackupSpec> backups = result.loaded.topology->groups[0].spec.all_backups();
  ASSERT_EQ(backups.size(), 1U);
  EXPECT_EQ(backups[0].name.name, "far");
}

TEST(BackupMembers, AcceptPatternsAndRanges) {
  for (const char* listed : {"[web-2, web-3]", "'web-[2..3]'", "['*-2', '*-3', web-3]"}) {
    const LoadResult loaded = load_shop_topology(
        {{"members: web-*,", fmt::format("members: web-*, backup: {},", listed)}});
    ASSERT_TRUE(loaded.topology) << error_text(loaded);
    const std::vector<LocatedName>& members = loaded.topology->groups[0].spec.backup_members;
    ASSERT_EQ(members.size(), 2U) << listed;
    EXPECT_EQ(members[0].name + members[1].name, "web-2web-3");
  }
}

TEST(WhatIf, OverridesInheritedValuesOfSingleComponents) {
  const std::string shorter_mttf = "{failures: {crash: {mttf: 30d}}, ";
  expect_what_if_matches_yaml_edits(
      {{"web-*.failures.crash.mttf=30d"}, {}},
      {{"2]: {", "2]: " + shorter_mttf}, {"web-3: {", "web-3: " + shorter_mttf}});
  expect_what_if_matches_yaml_edits(
      {{"web-2.failures.crash.mttf=30d"}, {}},
      {{"web-[1..2]: {",
        "web-1: {kind: node, type: server, domain: zone-1}\n  web-2: " + shorter_mttf}});
}

TEST(WhatIf, RemovesDependantsToo) {
  const std::string rest = ": {kind: node, type: server, domain: zone-2}\n";
  EXPECT_EQ(expect_what_if_matches_yaml_edits({{}, {"zone-2"}}, {{", zone-2: {}", ""},
                                                                 {"  web-3" + rest, ""},
                                                                 {"  db-2" + rest, ""},
                                                                 {"2, 1]", "2]"},
                                                                 {"work:", "#"}}),
            "domain 'zone-2', web-3, db-2, maintenance 'drain'");
  EXPECT_EQ(
      expect_what_if_matches_yaml_edits({{}, {"web-1"}}, {{"web-[1..2]", "web-2"}, {"[3, ", "["}}),
      "web-1");
  expect_what_if_matches_yaml_edits({{}, {"ops"}}, {{"by(ops 4h)", "4h"}, {"crews:", "#"}});
  expect_what_if_matches_yaml_edits({{"web.need=2"}, {"drain"}},
                                    {{"web-*,", "web-*, need: 2,"}, {"work:", "#"}});
}

/// Removal also drops settings that no longer have an effect, and keeps those still in use.
TEST(WhatIf, RemovalKeepsLibraryTopologiesValid) {
  const auto removed_with = [](const char* name, const char* entity) {
    const WhatIfResult result =
        apply_what_if(load_topology_file(library_topology_path(name)), {{}, {entity}});
    return error_text(result.loaded) + fmt::format("{}", fmt::join(result.removed_labels, ", "));
  };
  EXPECT_EQ(removed_with("kubernetes-drain", "upgrade"),
            "maintenance 'upgrade', 'budget' of 'app', group 'workers'");
  EXPECT_EQ(removed_with("postgresql-hot-standby", "pg-2"), "pg-2");
  EXPECT_TRUE(removed_with("web-shop-two-racks", "db").ends_with(", 'rpo'"));
}

TEST(WhatIf, ErrorsPointIntoTheCommandLineOption) {
  const auto error_for = [](const WhatIf& what_if) {
    return error_text(apply_what_if(load_shop_topology(), what_if).loaded);
  };
  EXPECT_EQ(error_for({{"web-*.failures.crsh.mttf=30d"}, {}}),
            "nines: error: invalid path 'web-*.failures.crsh.mttf': 'failures' has no entry named "
            "'crsh'\n"
            "--set web-*.failures.crsh.mttf=30d\n"
            "                     ^~~~\n"
            "hint: did you mean 'web-*.failures.crash.mttf'?\n");
  EXPECT_EQ(error_for({{"web.need=many"}, {}}),
            "nines: error: 'min_healthy' is \"many\"; expected a whole number\n"
            "--set web.need=many\n"
            "               ^~~~\n");
  EXPECT_EQ(error_for({{}, {"zone2"}}),
            "nines: error: nothing in the topology is named 'zone2'\n"
            "--without zone2\n"
            "          ^~~~~\n"
            "hint: did you mean 'zone-2'?\n");
  EXPECT_TRUE(error_for({{}, {"db-*"}}).starts_with("nines: error: no service is left"));
}

}  // namespace
}  // namespace nines::test::what_if_test
