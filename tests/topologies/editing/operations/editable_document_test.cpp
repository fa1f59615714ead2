// Tests that edits of a YAML document change only their target and preserve all other text.
#include <algorithm>
#include <functional>

#include <gtest/gtest.h>

#include "topologies/editing/operations/clipboard.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/editing/operations/positions.hpp"
#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/editing/tree_edits.hpp"
#include "topologies/loading/load.hpp"

namespace nines::editable_document_test {
namespace {

const char* const kShopYaml = R"(# A shop.
nines: 1

components:
  users:      {kind: client}   # who buys
  web-[1..4]: {kind: node, capacity: 10/s}
  db-1:
    kind: node     # the first
    failures:
      disk: {mttf: 6y, mttr: 12h}

groups:
  web: {policy: active_active, members: web-*, need: 2}
  db:  {policy: active_standby, members: [db-1]}

services:
  shop: {from: users, through: [web, db]}
)";

/// Returns a diff of the range of lines that differ, prefixed "-" for `a` and "+" for `b`.
std::string line_diff(const std::string& a, const std::string& b) {
  const auto split_lines = [](const std::string& text) {
    std::vector<std::string> out;
    std::size_t begin = 0;
    while (begin < text.size()) {
      const std::size_t end = std::min(text.find('\n', begin), text.size());
      out.push_back(text.substr(begin, end - begin));
      begin = end + 1;
    }
    return out;
  };
  const auto before = split_lines(a);
  const auto after = split_lines(b);
  std::size_t common_prefix = 0;
  while (common_prefix < before.size() && common_prefix < after.size() &&
         before[common_prefix] == after[common_prefix])
    ++common_prefix;
  std::size_t common_suffix = 0;
  while (common_suffix < before.size() - common_prefix &&
         common_suffix < after.size() - common_prefix &&
         before[before.size() - 1 - common_suffix] == after[after.size() - 1 - common_suffix]) {
    ++common_suffix;
  }
  std::string out;
  for (std::size_t i = common_prefix; i < before.size() - common_suffix; ++i)
    out += "-" + before[i] + "\n";
  for (std::size_t i = common_prefix; i < after.size() - common_suffix; ++i)
    out += "+" + after[i] + "\n";
  return out;
}

std::string diff_from_shop_yaml(const EditableDocument& edit) {
  return line_diff(kShopYaml, edit.text().value());
}

TEST(EditableDocument, ChangesAValueInPlace) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(edit.set({"components", "db-1", "failures", "disk", "mttf"}, "3y"));
  EXPECT_EQ(diff_from_shop_yaml(edit),
            "-      disk: {mttf: 6y, mttr: 12h}\n+      disk: {mttf: 3y, mttr: 12h}\n");
}

TEST(EditableDocument, AddsAKeyInTheStyleOfItsMap) {
  EditableDocument block(kShopYaml);
  ASSERT_TRUE(block.set({"components", "db-1", "capacity"}, "500/s"));
  EXPECT_EQ(diff_from_shop_yaml(block), "+    capacity: 500/s\n");
  EditableDocument flow(kShopYaml);
  ASSERT_TRUE(flow.set({"components", "users", "age"}, "1y"));
  EXPECT_EQ(
      diff_from_shop_yaml(flow),
      "-  users:      {kind: client}   # who buys\n+  users:      {kind: client, age: 1y}   # "
      "who buys\n");
}

TEST(EditableDocument, CreatesMissingParentMaps) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(edit.set({"layout", "db-1"}, "[10, 20]"));
  EXPECT_EQ(diff_from_shop_yaml(edit), "+\n+layout:\n+  db-1: [10, 20]\n");
  ASSERT_TRUE(edit.set({"links", "a"}, "{between: [users, web-1]}"));
  EXPECT_EQ(diff_from_shop_yaml(edit),
            "+\n+links:\n+  a: {between: [users, web-1]}\n+\n+layout:\n+  db-1: [10, 20]\n");
  ASSERT_TRUE(edit.set({"services", "shop", "workload", "reads"}, "5/s"));
  EXPECT_NE(edit.text().value().find("through: [web, db], workload: {reads: 5/s}}"),
            std::string::npos);
}

TEST(EditableDocument, BuildsADocumentFromEmptyText) {
  EditableDocument edit("");
  ASSERT_TRUE(edit.set({"nines"}, "1"));
  ASSERT_TRUE(edit.set({"components", "web-1"}, "{kind: node}"));
  ASSERT_TRUE(edit.set({"components", "web-2"}, "{kind: node}"));
  EXPECT_EQ(edit.text().value(),
            "nines: 1\n\ncomponents:\n  web-1: {kind: node}\n  web-2: {kind: node}\n");
  ASSERT_TRUE(edit.erase({"components", "web-1"}));
  ASSERT_TRUE(edit.erase({"components", "web-2"}));
  EXPECT_EQ(edit.text().value(), "nines: 1\n");
}

TEST(EditableDocument, ErasesAKeyAndParentsThatBecomeEmpty) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(edit.erase({"components", "db-1", "failures", "disk"}));
  EXPECT_EQ(diff_from_shop_yaml(edit), "-    failures:\n-      disk: {mttf: 6y, mttr: 12h}\n");
  ASSERT_TRUE(edit.erase({"components", "db-1", "kind"}));
  EXPECT_EQ(edit.text().value().find("db-1: {}") == std::string::npos, false);
  EditableDocument flow(kShopYaml);
  ASSERT_TRUE(flow.erase({"groups", "web", "policy"}));
  EXPECT_NE(flow.text().value().find("  web: {members: web-*, need: 2}"), std::string::npos);
  ASSERT_TRUE(flow.erase({"groups", "web", "min_healthy"}));
  EXPECT_NE(flow.text().value().find("  web: {members: web-*}"), std::string::npos);
}

TEST(EditableDocument, RefusesToEditInvalidYaml) {
  EditableDocument edit("components: {a: [");
  EXPECT_FALSE(edit.is_valid_yaml());
  EXPECT_FALSE(edit.set({"nines"}, "1"));
  EXPECT_EQ(edit.text().value(), "components: {a: [");
}

TEST(EditableDocument, RefusesToWriteIntoAnAlias) {
  const auto text_after_setting = [](const KeyPath& path, const std::string& value) {
    EditableDocument edit("components:\n  a: &x {kind: node}\n  b: *x\n  c: {<<: *x, age: 1y}\n");
    EXPECT_TRUE(edit.set(path, value));
    return edit.text();
  };
  EXPECT_FALSE(text_after_setting({"components", "b", "capacity"}, "1/s"));
  EXPECT_FALSE(text_after_setting({"components", "b"}, "{}"));
  EXPECT_FALSE(text_after_setting({"components", "a", "kind"}, "switch"));
  EXPECT_FALSE(text_after_setting({"components", "c", "kind"}, "switch"));
  EXPECT_EQ(text_after_setting({"components", "c", "age"}, "2y"),
            "components:\n  a: &x {kind: node}\n  b: *x\n  c: {<<: *x, age: 2y}\n");
}

TEST(TopologyEdits, KeepAnchorsAndAliases) {
  EditableDocument edit(R"(components:
  ups: {kind: node}
  dns: {kind: node}
  a-[1..2]: {kind: node, depends_on: &needs [ups, dns]}
  b-[1..2]: {kind: node, depends_on: *needs}
)");
  ASSERT_TRUE(rename_element(edit, "dns", "names") && remove_elements(edit, {"ups"}) &&
              split_from_name_range(edit, "a-1") && split_from_name_range(edit, "b-1"));
  EXPECT_EQ(edit.text(), R"(components:
  names: {kind: node}
  a-1: {kind: node, depends_on: &needs [names]}
  a-2: {kind: node, depends_on: [names]}
  b-1: {kind: node, depends_on: *needs}
  b-2: {kind: node, depends_on: *needs}
)");
}

TEST(TopologyEdits, KeepTheCommentsOfRenamedAndPastedEntries) {
  const std::string body = "    kind: node  # leased\n    # from the order\n    age: 1y\n";
  EditableDocument edit("components:\n  # the old one\n  a:  # basement\n" + body);
  ASSERT_TRUE(rename_element(edit, "a", "b"));
  paste_yaml(edit, components_to_clipboard_yaml(edit, {"b"}, {}));
  EXPECT_EQ(edit.text(), "components:\n  # the old one\n  b:  # basement\n" + body +
                             "  b-1:  # basement\n" + body);
}

/// Edits of awkward YAML, such as anchors, must keep it valid, and change nothing if they fail.
TEST(EditableDocument, KeepsTheYamlValidAndChangesNothingOnFailure) {
  struct Case {
    const char* text;
    std::function<bool(EditableDocument&)> edit;
  };
  const std::vector<Case> cases{
      {"w: {capacity: &c 5/s}\nx: {capacity: *c}\n",
       [](EditableDocument& e) {
         return e.set({"w", "capacity"}, "6/s");
       }},
      {"x: {domain: &d rack}\ny: {domain: [other, *d]}\nz: 1\n",
       [](EditableDocument& e) {
         return e.erase({"y", "domain", "1"});
       }},
      {"c: {n: &n {k: 1}, x: *n, y: {k: 2}}\n",
       [](EditableDocument& e) {
         return e.erase({"c", "y"});
       }},
      {"a: [&x 1, *x, 2]\n",
       [](EditableDocument& e) {
         return e.erase({"a", "2"});
       }},
      {"w: &n {kind: node}\nv: 1\n",
       [](EditableDocument& e) {
         return e.set({"w", "capacity"}, "5/s");
       }},
      {"a: &x {b: 1}\nc: 2\n", [](EditableDocument& e) { return e.set({"a"}, "7"); }},
      {"{\"b\":1}", [](EditableDocument& e) { return rename_key(e.root_to_edit(), {"b"}, "c"); }},
      {"a:\n  - - 1\n    - 2\n",
       [](EditableDocument& e) {
         return e.erase({"a", "0", "0"});
       }},
      {"a: {b: 1}\n", [](EditableDocument& e) { return e.set({"c"}, "[1, 2"); }},
  };
  for (const Case& c : cases) {
    EditableDocument edit(c.text);
    ASSERT_TRUE(edit.is_valid_yaml()) << c.text;
    const bool succeeded = c.edit(edit);
    const std::optional<std::string> text = edit.text();
    EXPECT_TRUE(succeeded || text == c.text) << c.text;
    EXPECT_TRUE(!text || are_equal_trees(YamlText(*text).root(), edit.root())) << c.text;
  }
}

TEST(EditableDocument, WritesIntoFlowMapsThatAreEmptyOrHaveNullValues) {
  EditableDocument flow("a: {b, c: 1}\n");
  ASSERT_TRUE(flow.set({"a", "b"}, "3"));
  EXPECT_EQ(flow.text().value(), "a: {b: 3, c: 1}\n");
  EditableDocument null_value("a: {b: }\n");
  ASSERT_TRUE(null_value.set({"a", "c"}, "3"));
  null_value = EditableDocument(null_value.text().value());
  EXPECT_EQ(null_value.find({"a", "c"})->text, "3");
  EXPECT_EQ(null_value.find({"a", "b"})->kind, YamlValue::Kind::null);
  EditableDocument root("{nines: 1, components: {a: {kind: node}}}\n");
  ASSERT_TRUE(root.set({"layout", "a"}, "[1, 2]"));
  EXPECT_EQ(root.text().value(),
            "{nines: 1, components: {a: {kind: node}}, layout: {a: [1, 2]}}\n");
  EditableDocument empty("{}\n");
  ASSERT_TRUE(empty.set({"a", "b"}, "1"));
  EXPECT_EQ(EditableDocument(empty.text().value()).find({"a", "b"})->text, "1");
}

TEST(YamlScalar, QuotesOnlyTextThatYamlWouldMisparse) {
  EXPECT_EQ(yaml_scalar("web-1", true), "web-1");
  EXPECT_EQ(yaml_scalar("lognormal(median=3h p95=9h)", true), "lognormal(median=3h p95=9h)");
  EXPECT_EQ(yaml_scalar("web-[1..4]", true), "\"web-[1..4]\"");
  EXPECT_EQ(yaml_scalar("web-[1..4]", false), "web-[1..4]");
  EXPECT_EQ(yaml_scalar("*-a", false), "\"*-a\"");
  EXPECT_EQ(yaml_scalar("a: b", false), "\"a: b\"");
  EXPECT_EQ(yaml_scalar("", false), "\"\"");
  EXPECT_EQ(yaml_scalar("say \"hi\"", false), "say \"hi\"");
}

TEST(TopologyEdits, RemovingOneComponentSplitsItsNameRange) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(remove_elements(edit, {"web-2"}));
  EXPECT_EQ(diff_from_shop_yaml(edit),
            "-  web-[1..4]: {kind: node, capacity: 10/s}\n+  web-1: {kind: node, capacity: 10/s}\n"
            "+  web-[3..4]: {kind: node, capacity: 10/s}\n");
}

TEST(TopologyEdits, RemovingAComponentRemovesAllReferencesToIt) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(add_link(edit, "users", "db-1"));
  ASSERT_TRUE(remove_elements(edit, {"db-1"}));
  EXPECT_EQ(edit.text().value().find("db-1"), std::string::npos) << edit.text().value();
  EXPECT_NE(edit.text().value().find("  db:  {policy: active_standby}"), std::string::npos);
}

const char* const kReferencesYaml = R"(nines: 1
domains:
  rack: {}
components:
  users: {kind: client}
  a: {kind: node, domain: rack}  # the first
  b: {kind: node, failures: {a: {mttf: 1d, time_to_repair: by(ops 1h)}}}
  vm:
    kind: node
    # placement
    runs_on: {hosts: [a, b], anti_affinity: {required: {peers: a}}}
links:
  ab: {between: [a, b]}
groups:
  g:
    policy: active_standby
    members: [a, b]
    detection: {vrrp: {priorities: [9, 8], tracks: a}}
services:
  s: {from: users, through: g}
crews:
  ops: {size: 1}
maintenance:
  patch: {of: [a, b], when: {every: 30d}, takes: 5min}
faults:
  # the cable
  - {of: ab, when: {at: 1d}, for: 1h}
  - {component: b, at: 2d, for: 1h}
)";

/// Returns `kReferencesYaml` without the text of each `from`, and with its `to` in that place.
std::string references_yaml_with(const KeyValues& replacements) {
  std::string text = kReferencesYaml;
  for (const auto& [from, to] : replacements) text.replace(text.find(from), from.size(), to);
  return text;
}

std::string references_yaml_after_removing(const std::string& name) {
  EditableDocument edit(kReferencesYaml);
  EXPECT_TRUE(remove_elements(edit, {name}));
  return edit.text().value();
}

/// The failure mode `a`, which `tracks` names, has nothing to do with the component `a`.
TEST(TopologyEdits, RemovingAComponentRemovesOnlyWhatIsMeaninglessWithoutIt) {
  EXPECT_EQ(references_yaml_after_removing("a"),
            references_yaml_with({{"  a: {kind: node, domain: rack}  # the first\n", ""},
                                  {"[a, b], anti_affinity: {required: {peers: a}}", "[b]"},
                                  {"links:\n  ab: {between: [a, b]}\n", ""},
                                  {"members: [a, b]", "members: [b]"},
                                  {"[9, 8]", "[8]"},
                                  {"of: [a, b]", "of: [b]"},
                                  {"  - {of: ab, when: {at: 1d}, for: 1h}\n", ""}}));
}

TEST(TopologyEdits, RemovingADomainOrAClientKeepsItsDependants) {
  EXPECT_EQ(references_yaml_after_removing("domain:rack"),
            references_yaml_with({{"domains:\n  rack: {}\n", ""}, {", domain: rack", ""}}));
  EXPECT_EQ(references_yaml_after_removing("users"),
            references_yaml_with({{"  users: {kind: client}\n", ""}, {"from: users, ", ""}}));
}

TEST(TopologyEdits, RemovingACrewKeepsItsRepairTimes) {
  EXPECT_EQ(references_yaml_after_removing("ops"),
            references_yaml_with({{"crews:\n  ops: {size: 1}\n", ""}, {"by(ops 1h)", "1h"}}));
}

TEST(TopologyEdits, RenamingACrewUpdatesDistributionsAndAlerts) {
  EditableDocument edit(
      "nines: 1\ncomponents:\n  n: {kind: node, failures: {f: {mttf: 1d, time_to_repair: by(ops "
      "1h)}}}\n"
      "groups:\n  g: {policy: active_standby, members: n, otherwise: \"by(ops 10min)\"}\n"
      "alerts: {down: {watches: g, calls: ops}}\ncrews: {ops: {size: 1}}\n");
  ASSERT_TRUE(rename_element(edit, "ops", "night-team"));
  EXPECT_EQ(
      edit.text().value(),
      "nines: 1\ncomponents:\n  n: {kind: node, failures: {f: {mttf: 1d, time_to_repair: "
      "by(night-team 1h)}}}\n"
      "groups:\n  g: {policy: active_standby, members: n, otherwise: \"by(night-team 10min)\"}\n"
      "alerts: {down: {watches: g, calls: night-team}}\ncrews: {night-team: {size: 1}}\n");
}

TEST(TopologyEdits, RenamingUpdatesAllReferences) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(rename_element(edit, "db", "store"));
  ASSERT_TRUE(rename_element(edit, "db-1", "postgres"));
  EXPECT_NE(edit.text().value().find("  store:  {policy: active_standby, members: [postgres]}"),
            std::string::npos)
      << edit.text().value();
  EXPECT_NE(edit.text().value().find("through: [web, store]"), std::string::npos);
  EXPECT_TRUE(load_topology("x.yaml", edit.text().value(), "").errors.empty() ||
              edit.text().value().find("db-1") == std::string::npos);
}

TEST(TopologyEdits, AddsADomainToPartOfANameRange) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(add_domain(edit, "rack-a", {"web-1", "web-2"}));
  ASSERT_TRUE(add_domain(edit, "zone", {"web-1"}));
  const LoadResult loaded = load_topology("x.yaml", edit.text().value(), "");
  ASSERT_TRUE(loaded.partial_topology || loaded.topology);
  EXPECT_NE(edit.text().value().find("web-1: {kind: node, capacity: 10/s, domain: [rack-a, zone]}"),
            std::string::npos)
      << edit.text().value();
  EXPECT_NE(edit.text().value().find("web-2: {kind: node, capacity: 10/s, domain: rack-a}"),
            std::string::npos);
}

TEST(TopologyEdits, CopyAndPasteKeepsNestedBlocksAndOffsetsThePosition) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(set_positions(edit, {{"db-1", {100, 50}}}));
  const auto pasted_names =
      paste_yaml(edit, components_to_clipboard_yaml(edit, {"db-1"}, {{"db-1", {100, 50}}}));
  ASSERT_EQ(pasted_names, std::vector<std::string>{"db-2"});
  const LoadResult loaded = load_topology("x.yaml", edit.text().value(), "");
  const YamlValue* original = loaded.root.find("components")->find("db-1");
  const YamlValue* copy = loaded.root.find("components")->find("db-2");
  ASSERT_NE(copy, nullptr) << edit.text().value();
  EXPECT_EQ(copy->find("failures")->find("disk")->find("mttr")->text,
            original->find("failures")->find("disk")->find("mttr")->text);
  EXPECT_EQ(read_layout_positions(loaded.root).at("db-2"), (Position{140, 90}));
}

TEST(TopologyEdits, CopyAndPasteIncludesLinksBetweenTheCopiedComponents) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(add_component(edit, "s", "{kind: switch}", {0, 0}));
  ASSERT_TRUE(add_link(edit, "s", "db-1"));
  const auto pasted_names = paste_yaml(edit, components_to_clipboard_yaml(edit, {"db-1", "s"}, {}));
  ASSERT_EQ(pasted_names, (std::vector<std::string>{"db-2", "s-1"}));
  EXPECT_NE(edit.text().value().find("  s--db-2: {between: [s-1, db-2]}"), std::string::npos)
      << edit.text().value();
}

TEST(TopologyEdits, CopyAndPasteIncludesLinksInBlockStyle) {
  EditableDocument edit(
      "nines: 1\ncomponents: {a: {kind: node}, b: {kind: node}}\n"
      "links:\n    l:\n        between: [a, b]\n        latency: 1ms\n");
  ASSERT_EQ(paste_yaml(edit, components_to_clipboard_yaml(edit, {"a", "b"}, {}), {}).size(), 2u);
  edit = EditableDocument(edit.text().value());
  const YamlValue* const link = edit.find({"links", "l-1"});
  ASSERT_NE(link, nullptr) << edit.text().value();
  EXPECT_EQ(link->find("between")->items.front().text, "a-1");
  EXPECT_EQ(link->find("latency")->text, "1ms");
}

TEST(TopologyEdits, DistinguishesADottedLinkNameFromLinksExpandedFromAPattern) {
  const std::string text =
      "components: {s: {kind: switch}, a: {kind: node}, b-1: {kind: node}}\n"
      "links:\n  up: {between: [s, b-*]}\n  up.a: {between: [s, a]}\n";
  EditableDocument edit(text);
  EXPECT_EQ(locate_entry(edit.root(), "up.b-1").value_or(YamlEntryLocation{}).key, "up");
  EXPECT_EQ(locate_entry(edit.root(), "up.a").value_or(YamlEntryLocation{}).key, "up.a");
  ASSERT_FALSE(locate_entry(edit.root(), "up.a-1"));  // a match would hang paste_yaml()
  paste_yaml(edit, text);
  EXPECT_NE(edit.find({"links", "up.a-1"}), nullptr) << edit.text().value();
}

TEST(KeyPathAt, ReturnsTheKeysEnclosingATextOffset) {
  const EditableDocument edit(kShopYaml);
  const auto path_of = [&](const char* text) {
    return key_path_at(edit.root(), static_cast<std::uint32_t>(edit.text().value().find(text)));
  };
  EXPECT_EQ(path_of("6y"), (KeyPath{"components", "db-1", "failures", "disk", "mttf"}));
  EXPECT_EQ(path_of("web-[1"), (KeyPath{"components", "web-[1..4]"}));
  EXPECT_EQ(path_of("db]}"), (KeyPath{"services", "shop", "through", "1"}));
}

TEST(TopologyEdits, EditingADomainLeavesAComponentOfTheSameNameUnchanged) {
  const char* const text =
      "nines: 1\ncomponents:\n  u: {kind: client}\n  w: {kind: node, domain: w}\n"
      "domains:\n  w: {in: dc}\n  dc: {}\ngroups:\n  g: {policy: active_active, members: [w]}\n"
      "services:\n  s: {from: u, through: g}\n";
  EditableDocument edit(text);
  ASSERT_TRUE(rename_element(edit, "domain:w", "rack"));
  ASSERT_TRUE(rename_element(edit, "domain:dc", "site"));
  EXPECT_NE(edit.text().value().find("w: {kind: node, domain: rack}"), std::string::npos)
      << edit.text().value();
  EXPECT_NE(edit.text().value().find("rack: {in: site}"), std::string::npos) << edit.text().value();
  EXPECT_NE(edit.text().value().find("members: [w]"), std::string::npos) << edit.text().value();
  EXPECT_TRUE(load_topology("x.yaml", edit.text().value(), "").topology);
  EditableDocument removal(text);
  ASSERT_TRUE(remove_elements(removal, {"domain:w"}));
  EXPECT_NE(removal.text().value().find("members: [w]"), std::string::npos)
      << removal.text().value();
}

TEST(TopologyEdits, RenamedComponentStaysInAGroupWhosePatternNoLongerMatches) {
  EditableDocument edit(kShopYaml);
  ASSERT_TRUE(rename_element(edit, "web-2", "apache"));
  EXPECT_NE(edit.text().value().find("members: [web-1, apache, web-3, web-4]"), std::string::npos)
      << edit.text().value();
  EXPECT_FALSE(rename_element(edit, "apache", "db-1"));
  EXPECT_TRUE(rename_element(edit, "apache", "apache"));
}

TEST(TopologyEdits, PastesComponentsWithoutAPositionSideBySide) {
  EditableDocument edit("nines: 1\ncomponents: {a: {kind: node}}\nlayout: {a: [0, 0]}\n");
  paste_yaml(edit, "components: {b: {kind: node}, c: {kind: node}, d: {kind: node}}\n");
  auto positions = read_layout_positions(edit.root());
  EXPECT_GT(positions["c"].x, positions["b"].x);
  EXPECT_EQ(positions["d"].x - positions["c"].x, positions["c"].x - positions["b"].x);
}

TEST(TopologyEdits, ReindentsAPastedBlockToMatchTheDocument) {
  EditableDocument edit("nines: 1\ncomponents:\n    a: {kind: node}\n");
  ASSERT_EQ(
      paste_yaml(edit, "components:\n  b:\n    kind: node\n    failures:\n      x: {mttf: 1y}\n")
          .size(),
      1u);
  EXPECT_EQ(edit.text(),
            "nines: 1\ncomponents:\n    a: {kind: node}\n"
            "    b:\n      kind: node\n      failures:\n        x: {mttf: 1y}\n");
}

TEST(DraftTopology, KeepsTheComponentsOfADocumentWithErrors) {
  const LoadResult loaded =
      load_topology("x.yaml",
                    "nines: 1\ncomponents:\n  a: {kind: node, capacty: 3/s}\n  b: {kind: node}\n"
                    "links:\n  l: {between: [a, b]}\n",
                    "");
  ASSERT_FALSE(loaded.topology);
  ASSERT_TRUE(loaded.partial_topology);
  EXPECT_EQ(loaded.partial_topology->components.size(), 3u);
  EXPECT_FALSE(loaded.errors.empty());
}

TEST(Positions, ComeFromTheLayoutSectionOrAreComputed) {
  LoadResult loaded = load_topology_file(library_topology_path("web-shop"));
  ASSERT_TRUE(loaded.topology);
  EXPECT_TRUE(compute_free_layout_positions(*loaded.topology, loaded.root).empty()) << "a table";
  const auto positions = positions_from_table_layout(*loaded.topology);
  EXPECT_EQ(positions.size(), 9u);
  EXPECT_LT(positions.at("users").y, positions.at("lb-1").y);
  EXPECT_LT(positions.at("web-1").y, positions.at("db-1").y);
  EditableDocument edit(loaded.source.text());
  ASSERT_TRUE(set_positions(edit, {{"users", {-100, 33}}}));
  const LoadResult reloaded = load_topology("web-shop.yaml", edit.text().value(), "");
  ASSERT_TRUE(reloaded.topology) << format_diagnostics(reloaded.errors, reloaded.source);
  EXPECT_EQ(reloaded.topology->input_hash, loaded.topology->input_hash);
  const auto moved = compute_free_layout_positions(*reloaded.topology, reloaded.root);
  EXPECT_EQ(moved.at("users"), (Position{-100, 33}));
  EXPECT_GT(moved.at("db-2").y, 33);
}

/// Adding a key to every component and erasing it again must restore each library file exactly.
TEST(EditableDocument, SetThenEraseRestoresEveryLibraryFile) {
  for (const std::string& name : library_topology_names()) {
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    ASSERT_TRUE(loaded.topology) << name;
    EditableDocument edit(loaded.source.text());
    for (const auto& [key, value] : loaded.root.find("components")->entries) {
      ASSERT_TRUE(edit.set({"components", key.text, "age"}, "1d")) << name << " " << key.text;
    }
    ASSERT_TRUE(edit.text()) << name;
    for (const auto& [key, value] : loaded.root.find("components")->entries) {
      if (value.find("age") != nullptr) continue;
      ASSERT_TRUE(edit.erase({"components", key.text, "age"})) << name << " " << key.text;
    }
    EXPECT_EQ(edit.text().value(), loaded.source.text()) << name;
  }
}

}  // namespace
}  // namespace nines::editable_document_test
