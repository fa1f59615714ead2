// Tests that each short form is the same topology as its long form: read, written out or changed.
#include <cmath>

#include <gtest/gtest.h>

#include "topologies/document/write.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/text/splice.hpp"
#include "topologies/editing/what_if.hpp"
#include "topologies/loading/short_forms.hpp"

namespace nines::test::long_form_test {
namespace {

LoadResult load(const std::string& text) { return load_topology("test.yaml", text, {}); }

/// The hash covers every value that `run`, `solve` and `spof` read.
std::string hash_of(const LoadResult& loaded) {
  EXPECT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
  return loaded.topology ? loaded.topology->input_hash : "";
}

std::string text_in_long_form(const std::string& text) {
  return splice(YamlText(text), EditableDocument(text).root()).value();
}

void expect_same(const std::string& short_form, const std::string& long_form) {
  const LoadResult loaded = load("nines: 1\n" + short_form);
  const std::string hash = hash_of(load("nines: 1\n" + long_form));
  ASSERT_EQ(hash_of(loaded), hash) << short_form;
  EXPECT_EQ(hash_of(load(to_expanded_yaml_text(*loaded.topology))), hash);
  EXPECT_EQ(EditableDocument(loaded.source.text()).text(), loaded.source.text());
  const YamlText written_out(text_in_long_form(loaded.source.text()));
  YamlValue root = written_out.root();
  EXPECT_FALSE(expand_short_forms(root)) << written_out.text();
  const LoadResult reloaded = load(written_out.text());
  EXPECT_EQ(hash_of(reloaded), hash) << written_out.text();
  EXPECT_EQ(reloaded.warnings.size(), loaded.warnings.size());
}

std::string one_server(const std::string& keys) {
  return "components: {a: {" + keys + "}}\nservices: {s: {through: a}}\n";
}

FailureSpec only_failure_mode(const std::string& keys, const WhatIf& what_if = {}) {
  const LoadResult loaded = apply_what_if(load("nines: 1\n" + one_server(keys)), what_if).loaded;
  if (!loaded.topology) throw std::runtime_error(format_diagnostics(loaded.errors, loaded.source));
  const auto& modes = loaded.topology->components.front().failure_modes();
  EXPECT_EQ(modes.size(), 1U) << keys;
  return modes.front();
}

TEST(OldKeys, OfScriptedFaultsKeepTheirMeaningAndTheirComments) {
  const std::string design =
      "domains: {east: {}}\ncomponents: {a: {domain: east}}\nservices: {s: {through: a}}\n";
  const std::string old_faults = R"(faults:
  # the drill
  - {at: 1h, component: "domain:east", for: 1h}  # in May
  - at: 2h
    every: 1d
    component: a
    for: 5min  # measured
)";
  expect_same(design + old_faults, design + R"(faults:
  - {when: {at: 1h}, of: east, for: 1h}
  - {when: {first: 2h, every: 1d}, of: a, for: 5min}
)");
  const std::string rewritten = text_in_long_form("nines: 1\n" + design + old_faults);
  for (const char* comment : {"# the drill", "# in May", "# measured"})
    EXPECT_NE(rewritten.find(comment), std::string::npos) << rewritten;
}

TEST(ShortForms, ThreeSlasInSeriesTakeSixLines) {
  expect_same(R"(components:
  gateway: {availability: 99.95 %, source: {availability: contract}}
  app: {availability: 0.999}
  db: {availability: 99.99 %}
services: {shop: {through: [gateway, app, db]}}
)",
              R"(components:
  gateway: {kind: node, failures: {failure: {availability: 99.95 %}}}
  app: {kind: node, failures: {failure: {availability: 99.9 %}}}
  db: {kind: node, failures: {failure: {availability: 99.99 %}}}
  users: {kind: client}
groups:
  gateway-group: {policy: active_active, members: gateway}
  app-group: {policy: active_active, members: app}
  db-group: {policy: active_active, members: db}
services: {shop: {from: users, through: [gateway-group, app-group, db-group]}}
)");
}

TEST(ShortForms, AStepCanCombineComponents) {
  expect_same(R"(components:
  users: {fit: 500, mttr: 1 day}
  web-[1..2]: {mttf: 2 years, mttr: never}
services: {s: {through: [users, {any: [web-1, web-2]}]}}
)",
              R"(components:
  users: {kind: node, failures: {failure: {fit: 500, mttr: 1d}}}
  web-[1..2]: {kind: node, failures: {failure: {mttf: 2y, mttr: never}}}
  users-2: {kind: client}
groups:
  users-group: {policy: active_active, members: users}
  web-1-group: {policy: active_active, members: web-1}
  web-2-group: {policy: active_active, members: web-2}
services: {s: {from: users-2, through: [users-group, {any: [web-1-group, web-2-group]}]}}
)");
}

TEST(ShortForms, TheKindFollowsFromTheTypeThePartOrTheUse) {
  const std::string rest = R"(
links: {up: {between: [office, fw]}, core: {between: [fw, sw]}, lan: {between: [sw, db]}}
groups:
  array: {policy: raid, level: 1, members: disk-*, rebuild: 8h, restore: 4h}
  data: {policy: primary_replica, members: db, replication: {}}
services: {s: {from: office, through: data}}
)";
  expect_same(R"(types: {managed: {kind: switch, mttf: 9y, mttr: 1h}}
components:
  office: {}
  fw: {part: firewall}
  sw: {type: managed, mttr: 2h}
  db: {data_on: array, mttf: 1y, mttr: 1h}
  disk-[1..2]: {part: hard-disk})" +
                  rest,
              R"(components:
  office: {kind: client}
  fw: {kind: firewall, part: firewall}
  sw: {kind: switch, failures: {failure: {mttf: 9y, mttr: 2h}}}
  db: {kind: node, data_on: array, failures: {failure: {mttf: 1y, mttr: 1h}}}
  disk-[1..2]: {kind: volume, part: hard-disk, failures: {disk: {destroys_data: true}}})" +
                  rest);
}

TEST(ShortForms, ADiskKeepsItsDataIfItsRaidGroupIsValidWithoutThat) {
  const LoadResult loaded = load(R"(nines: 1
domains: {site: {failures: {fire: {mttf: 99y, mttr: 9d, destroys_data: true}}}}
components: {"disk-[1..2]": {part: hard-disk, domain: site}}
groups: {array: {policy: raid, level: 1, members: disk-*, rebuild: 8h, restore: 4h}}
services: {s: {through: array}}
)");
  ASSERT_TRUE(loaded.topology);
  EXPECT_FALSE(loaded.topology->components[1].failure_modes().front().destroys_data.is(true));
}

TEST(ShortForms, AComponentNamesItsCrewAndWhetherItLosesData) {
  const std::string rest = R"(
crews: {ops: {size: 1}}
groups: {array: {policy: raid, level: 1, members: disk-*, rebuild: 8h, restore: 4h}}
services: {s: {through: array}}
)";
  const std::string keys = "afr: 2 %, mttr: 1d, repair: {crew: ops}, destroys_data: true";
  expect_same("components:\n  disk-[1..2]: {" + keys + "}" + rest,
              "components:\n  disk-[1..2]: {failures: {failure: {" + keys + "}}}" + rest);
}

TEST(ShortForms, ADomainMayHoldOnlyABackup) {
  EXPECT_NE(hash_of(load(R"(nines: 1
domains: {west: {mttf: 99y, mttr: 1d}}
components: {db: {failures: {disk: {afr: 2 %, mttr: 1d, destroys_data: true}}}}
groups: {data: {policy: primary_replica, members: db, replication: {},
                backup: {every: 1d, restore: 4h, by: west}}}
services: {s: {through: data, workload: {writes: 1/s}}}
)")),
            "");
}

TEST(ShortForms, TimeUnitsMayBeWords) {
  const auto shop = [](const std::string& repair, const std::string& service) {
    return "components: {a: {capacity: 9/s, mttf: 1y, time_to_repair: " + repair +
           "}}\nservices: {s: {through: a, " + service + "}}\n";
  };
  expect_same(shop("lognormal(median=3 hours (1 hour..1 day) p95=2 weeks)",
                   "workload: {reads: 60 per minute}, growth: 30 %/year, "
                   "downtime_cost: 900 EUR per hour"),
              shop("lognormal(median=3h (1h..1d) p95=2week)",
                   "workload: {reads: 60/min}, growth: 30 %/y, downtime_cost: 900 EUR/h"));
}

TEST(ShortForms, RatesAndReliabilitiesGiveExponentialTimes) {
  const FailureSpec rates = only_failure_mode("rate: 0.05/h, repair_rate: 0.5 per hour");
  EXPECT_DOUBLE_EQ(*time_to_failure_of(rates)->memoryless_rate(), 0.05 / 3600);
  EXPECT_DOUBLE_EQ(*time_to_repair_of(rates)->memoryless_rate(), 0.5 / 3600);
  for (const char* rate : {"failure_rate: 5 %/year", "rate: 0.05/y", "mtbf: 20y"}) {
    const FailureSpec mode = only_failure_mode(rate + std::string(", mttr: 1h"));
    EXPECT_NEAR(time_to_failure_of(mode)->mean() / kYear_s, 20.0, 1e-9) << rate;
  }
  EXPECT_DOUBLE_EQ(*only_failure_mode("afr: 5 % per year, mttr: 1h").afr, 0.05);
  const FailureSpec mission = only_failure_mode("reliability: 0.92, mission_time: 1000h");
  EXPECT_DOUBLE_EQ(std::exp(-3.6e6 / time_to_failure_of(mission)->mean()), 0.92);
  EXPECT_TRUE(std::isinf(time_to_repair_of(mission)->mean()));
  const FailureSpec yearly = only_failure_mode("reliability: 92 %");
  EXPECT_DOUBLE_EQ(std::exp(-kYear_s / time_to_failure_of(yearly)->mean()), 0.92);
}

TEST(ShortForms, KeysOnAComponentAdjustAnInheritedModeButNotAWrittenOne) {
  const FailureSpec of_part = only_failure_mode("part: server-x86, mttr: 2h");
  EXPECT_DOUBLE_EQ(time_to_failure_of(of_part)->mean(), 3.8 * kYear_s);
  EXPECT_DOUBLE_EQ(time_to_repair_of(of_part)->mean(), 7200);
  const LoadResult two =
      load("nines: 1\n" + one_server("availability: 99 %, failures: {f: {mttf: 1y, mttr: 1h}}"));
  ASSERT_TRUE(two.topology);
  EXPECT_EQ(two.topology->components.front().failure_modes().size(), 2U);
}

TEST(ShortForms, SetChangesEitherForm) {
  for (const char* keys : {"afr: 2 %, mttr: 1h", "failures: {failure: {afr: 2 %, mttr: 1h}}"}) {
    for (const char* path : {"a.mttf", "a.failures.failure.mttf", "a*.mttf"}) {
      const FailureSpec mode = only_failure_mode(keys, {{std::string(path) + "=2 days"}, {}});
      EXPECT_DOUBLE_EQ(time_to_failure_of(mode)->mean(), 2 * 86400) << keys << ", " << path;
    }
  }
}

constexpr const char* kShortShop = R"(nines: 1
components:
  web-1: {mttf: 1 year, mttr: 1h}  # leased
  db: {availability: 99.9 %}
groups:
  web: {policy: active_active, members: web-*}
services:
  shop: {through: [web, db]}
)";

std::string short_shop_with(const std::string& from, const std::string& to) {
  std::string text = kShortShop;
  return text.replace(text.find(from), from.size(), to);
}

TEST(ShortForms, SurviveAnEdit) {
  EditableDocument cloned(kShortShop);
  ASSERT_EQ(clone_element(cloned, "web-1"), "web-2");
  EXPECT_EQ(cloned.text(),
            short_shop_with("groups:", "  web-2: {mttf: 1 year, mttr: 1h}\ngroups:"));
  const LoadResult design = load(kShortShop);
  EXPECT_EQ(text_of_variant(design, apply_what_if(design, {{"web-1.mttr=2h"}, {}}).loaded),
            short_shop_with("mttr: 1h", "mttr: 2h"));
}

TEST(ShortForms, AreWrittenOutOnlyWhereAnEditNeedsTheLongForm) {
  EditableDocument edit(kShortShop);
  ASSERT_TRUE(edit.set({"groups", "db-group", "min_healthy"}, "1"));
  EXPECT_EQ(edit.text(), R"(nines: 1
components:
  web-1: {mttf: 1 year, mttr: 1h}  # leased
  db: {availability: 99.9 %}
  users: {kind: client}
groups:
  web: {policy: active_active, members: web-*}
  db-group: {policy: active_active, members: db, min_healthy: 1}
services:
  shop: {through: [web, db-group], from: users}
)");
}

TEST(ShortForms, MinHealthyAllFollowsTheMembers) {
  const LoadResult loaded = load(R"(nines: 1
components: {"p-[1..3]": {mttf: 1y, mttr: 1h}}
groups: {chain: {policy: active_active, members: p-*, min_healthy: all}}
services: {s: {through: chain}}
)");
  const auto needed_after = [&](const WhatIf& what_if) {
    const LoadResult changed = apply_what_if(loaded, what_if).loaded;
    return changed.topology ? changed.topology->groups.front().cut_set_model.min_healthy : 0;
  };
  EXPECT_EQ(needed_after({}), 3U);
  EXPECT_EQ(needed_after({{"p-[1..3]=5"}, {}}), 5U);
  EXPECT_EQ(needed_after({{}, {"p-1"}}), 2U);
}

}  // namespace
}  // namespace nines::test::long_form_test
