// Compares designs by what they mean.
#include "topologies/editing/design_diff.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "topologies/document/write.hpp"
#include "topologies/editing/what_if.hpp"

namespace nines::test::design_diff_test {
namespace {

constexpr const char* kWebYaml = R"(nines: 1
types:
  server: {kind: node, failures: {crash: {mttf: 90d, mttr: 4h}}}
components:
  web-[1..9]: {type: server}
  dns: {type: server}
groups:
  web: {policy: active_active, members: web-*, min_healthy: 2}
  names: {policy: active_active, members: dns}
services:
  shop: {through: [web]}
  lookup: {through: names}
objectives: {availability: 99.9 %}
)";

std::string diff_after(const WhatIf& what_if) {
  const LoadResult from = load_topology("t.yaml", kWebYaml, {});
  const LoadResult to = apply_what_if(from, what_if).loaded;
  if (!to.topology) return format_diagnostics(to.errors, to.source);
  return join(diff_designs(*from.topology, *to.topology), "; ", [](const DesignChange& change) {
    const std::string names = join(change.element_names, ",");
    if (change.kind != DesignChange::Kind::changed)
      return (change.kind == DesignChange::Kind::added ? "+" : "-") + names;
    return fmt::format("{} {}: {} > {}", names, change.setting_key, change.old_value,
                       change.new_value);
  });
}

TEST(DesignDiff, AnExpandedFileIsTheSameDesign) {
  const LoadResult written = load_topology("t.yaml", kWebYaml, {});
  const LoadResult expanded = load_topology("t.yaml", to_expanded_yaml_text(*written.topology), {});
  EXPECT_TRUE(diff_designs(*written.topology, *expanded.topology).empty());
}

TEST(DesignDiff, NewMembersComeInTheOrderOfTheFileAndChangeNoGroup) {
  EXPECT_EQ(diff_after({{"web-[1..9]=11"}, {}}), "+web-10,web-11");
  EXPECT_EQ(diff_after({{}, {"web-9"}}), "-web-9");
}

TEST(DesignDiff, EntriesWithTheSameChangeAreListedTogether) {
  EXPECT_EQ(diff_after({{"web-[1..2].failures.crash.mttr=1h"}, {}}),
            "web-1,web-2 failures.crash.mttr: 4h > 1h");
}

TEST(DesignDiff, RequestPathsAndObjectivesCount) {
  EXPECT_EQ(diff_after({{"shop.through=[names, web]"}, {}}), "shop through: web > [names, web]");
  EXPECT_EQ(diff_after({{"objectives.rto=5min"}, {}}), "objectives rto:  > 5min");
  EXPECT_EQ(diff_after({{"lookup.through=[names]"}, {}}), "");
}

}  // namespace
}  // namespace nines::test::design_diff_test
