// Tests that every default of the language is declared ideal or realistic, and documented so.
#include <fstream>
#include <set>
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "models/catalogue/catalogue.hpp"
#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"
#include "topologies/assumptions/assumptions.hpp"
#include "topologies/document/document.hpp"

namespace nines::test::defaults_test {
namespace {

using KeyPaths = std::set<std::string>;

void add_optional_keys(const MapSchema& schema, const std::string& prefix, KeyPaths& keys) {
  for (const Parameter& p : schema.parameters) {
    if (!p.unimplemented_feature.empty()) continue;
    const auto has_key = [&](const std::vector<std::string>& set) { return contains(set, p.key); };
    if (!p.is_required && std::ranges::none_of(schema.exactly_one_of_keys, has_key))
      keys.insert(prefix + p.key);
    const bool has_entries = p.type == ValueType::table || p.type == ValueType::list;
    if (p.nested_schema)
      add_optional_keys(*p.nested_schema, prefix + p.key + (has_entries ? ".*." : "."), keys);
  }
}

/// Links and domains count as components, and types have the keys of components.
KeyPaths optional_keys() {
  KeyPaths keys;
  for (const Policy& policy : all_policies()) add_optional_keys(policy.schema, "groups.", keys);
  for (const ComponentKind& kind : all_component_kinds()) {
    KeyPaths own;
    add_optional_keys(kind.schema, "", own);
    for (const std::string& key : own) {
      const bool is_of_stream = kind.role == NetworkRole::stream &&
                                find_parameter(find_component_kind("link")->schema,
                                               key.substr(0, key.find('.'))) == nullptr;
      keys.insert((is_of_stream ? "streams." : "components.") + key);
    }
  }
  for (const Parameter& section : document_schema().parameters) {
    const std::set<std::string> covered{"types", "domains", "components",
                                        "links", "streams", "groups"};
    if (section.nested_schema && !covered.contains(section.key))
      add_optional_keys(*section.nested_schema, section.key + ".", keys);
  }
  return keys;
}

TEST(Defaults, AreEachDeclaredIdealOrRealistic) {
  KeyPaths declared;
  for (const Idealisation* const idealisation : all_idealisations()) {
    for (const IdealKey& key : idealisation->keys) {
      if (key.path != nullptr) declared.insert(key.path);
    }
  }
  std::istringstream lines(
      file_contents(source_path("tests/topologies/assumptions/realistic_defaults.txt")));
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line.substr(0, line.find('#')));
    std::string prefix;
    words >> prefix;
    for (std::string key; words >> key;)
      EXPECT_TRUE(declared.insert(prefix + key).second) << prefix << key << " is declared twice";
  }
  const KeyPaths keys = optional_keys();
  for (const std::string& key : keys) {
    EXPECT_TRUE(declared.erase(key) == 1)
        << key << ": declare its default in topologies/assumptions or in realistic_defaults.txt";
  }
  for (const std::string& key : declared) ADD_FAILURE() << key << " is not an optional key";
}

TEST(Docs, IdealDefaultsPageIsUpToDate) {
  std::string text =
      "# Ideal defaults\n\n"
      "If a file omits one of these keys, nines assumes the best and\n"
      "[says so](../guides/assumptions.md). To accept the ideal value, write it. An assumption\n"
      "without a typical value is named, but not measured.\n\n"
      "| nines assumes that | unless you write | typical value and source |\n|---|---|---|\n";
  for (const Idealisation* const ideal : all_idealisations()) {
    std::vector<std::string> keys;
    for (const IdealKey& key : ideal->keys) {
      if (key.path != nullptr) keys.push_back(fmt::format("`{}: {}`", key.path, key.spelling));
    }
    text += fmt::format("| {} | {} | {} |\n", fmt::format(fmt::runtime(ideal->claim), "X"),
                        join(keys, ", "), ideal->typical);
  }
  const std::string page = source_path("docs/reference/ideal-defaults.md");
  if (std::getenv("NINES_ACCEPT") != nullptr) std::ofstream(page) << text;
  EXPECT_EQ(file_contents(page), text);
}

}  // namespace
}  // namespace nines::test::defaults_test
