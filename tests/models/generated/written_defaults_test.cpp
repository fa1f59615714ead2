// Tests that writing out a default changes no figure, and that typical values can be written.
#include <functional>
#include <map>

#include "engine/base/lists.hpp"
#include "tests/models/generated/properties.hpp"
#include "topologies/assumptions/assumptions.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/write.hpp"
#include "topologies/editing/document_paths.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/loading/build_topology.hpp"

namespace nines::test::written_defaults_test {
namespace {

void check_library_and_generated(const std::function<std::string(const Topology&)>& violation) {
  for (const std::string& name : library_topology_names())
    EXPECT_EQ(violation(*load_topology_file(library_topology_path(name)).topology), "") << name;
  check_property(violation, quick_or_long(300U, 3000U));
}

/// Returns the estimates that do not depend on how a model is built, such as its count of events.
std::string figures_of(const Topology& topology) {
  const auto system = compile(topology);
  const Campaign campaign = short_test_campaign(topology);
  const Estimates estimates =
      estimate(*system, campaign, run_campaign(*system, campaign).summary, EstimateDetail::means);
  std::string text;
  for (const ServiceEstimates& s : estimates.services) {
    if (s.parent_service_index) continue;
    text +=
        fmt::format("{} {:.9g} {:.9g} {:.9g}\n", s.name, s.unavailability.value,
                    s.outages_per_year.value, failed_request_share(s).value_or(Estimate{}).value);
  }
  return text + fmt::format("{:.9g}", total_lost_writes(estimates).value_or(Estimate{}).value);
}

/// Marks the defaults as written, except those that the reference does not call the default.
void write_out(Settings& settings, const MapSchema& schema, const std::string& only_key) {
  for (const Parameter& p : schema.parameters) {
    if (!settings.has(p.key)) continue;
    Setting& setting = settings.values.at(p.key);
    if (setting.is_default && p.has_conditional_default) continue;
    if (only_key.empty() || p.key == only_key) setting.is_default = false;
    if (auto* const map = std::get_if<Settings>(&setting.value))
      write_out(*map, *p.nested_schema, only_key);
    if (auto* const entries = std::get_if<std::vector<TableEntry>>(&setting.value)) {
      for (TableEntry& entry : *entries) write_out(entry.settings, *p.nested_schema, only_key);
    }
  }
}

Topology with_defaults_written(const Topology& topology, const std::string& only_key = {}) {
  ResolvedDocument resolved = *topology.resolved_document;
  std::map<SourceMap, SourceMap> written;
  for (auto& [section, entries] : resolved.sections) {
    for (ResolvedEntry& entry : entries) {
      SourceMap& settings = written[entry.settings];
      auto copy = std::make_shared<Settings>(*entry.settings);
      write_out(*copy,
                entry.kind != nullptr      ? entry.kind->schema
                : section->key == "groups" ? find_policy(copy->text("policy"))->schema
                                           : *section->nested_schema,
                only_key);
      entry.settings = settings = settings ? settings : copy;
    }
  }
  return build_topology_unchecked(std::move(resolved));
}

TEST(WrittenDefaults, ChangeNoFigure) {
  check_library_and_generated([](const Topology& topology) -> std::string {
    const std::string expected = result_fingerprint(topology);
    if (result_fingerprint(with_defaults_written(topology)) == expected) return "";
    for (const TopologyGroup& group : topology.groups) {
      for (const Parameter& p : group.policy->schema.parameters) {
        if (result_fingerprint(with_defaults_written(topology, p.key)) != expected) return p.key;
      }
    }
    return "a key outside the groups";
  });
}

YamlValue yaml_of(const std::string& text) {
  Diagnostics errors;
  return parse_yaml(SourceText("", "value: " + text), errors).entries.at(0).value;
}

YamlValue expanded_document(const Topology& topology) {
  Diagnostics errors;
  return parse_yaml(SourceText("", to_expanded_yaml_text(topology)), errors);
}

/// These defaults are given in the meaning of their keys. Each is written wherever it is accepted.
TEST(WrittenDefaults, SLOW_ThatTheHelpNamesChangeNoFigure) {
  const std::vector<std::pair<std::string, std::string>> defaults{
      {"groups.*.fence_timeout", "60s"},

      {"groups.*.detection.vrrp.preempt_delay", "0s"},
      {"groups.*.detection.vrrp.script_weight", "0"},
      {"groups.*.election.delay.steps_down_after", "10s"},
      {"groups.*.replication.buffered_in", "process"},
      {"groups.*.replication.log_full", "resync"},
      {"components.*.runs_on.priority", "0"},
      {"components.*.runs_on.preempt", "false"},
      {"components.*.runs_on.live_migration", "false"},
      {"services.*.downtime_cost_in", "all_hours"}};
  int written = 0;
  check_library_and_generated([&](const Topology& topology) -> std::string {
    const YamlValue original = expanded_document(topology);
    const std::string figures = figures_of(topology);
    for (const auto& [pattern, value] : defaults) {
      YamlValue root = original;
      std::string parent = pattern.substr(0, pattern.rfind('.'));
      std::vector<DocumentChange> changes;
      for (DocumentPath& path : find_document_paths(root, parent).paths) {
        const YamlValue* const map = find_node(root, path.keys);
        path.keys.push_back(pattern.substr(parent.size() + 1));
        if (map != nullptr && map->find(path.keys.back()) == nullptr)
          changes.push_back({path.keys, yaml_of(value), {}});
      }
      if (changes.empty()) continue;
      apply_changes(changes, root);
      const LoadResult loaded = load_topology(SourceText("", ""), std::move(root), {});
      if (!loaded.topology) continue;
      ++written;
      if (figures_of(*loaded.topology) != figures) return pattern;
    }
    return "";
  });
  EXPECT_GT(written, 100);
}

LoadResult with_keys_written(const Topology& topology, const std::vector<Assumption>& assumptions,
                             const std::function<std::string(const OmittedKey&)>& value_of) {
  YamlValue root = expanded_document(topology);
  for (const Assumption& assumption : assumptions) {
    for (const OmittedKey& key : assumption.keys) {
      if (!value_of(key).empty()) apply_changes({{key.path, yaml_of(value_of(key)), {}}}, root);
    }
  }
  return load_topology(SourceText("", ""), std::move(root), {});
}

TEST(IdealValues, CanBeWrittenAndThenAreNoLongerAssumed) {
  check_library_and_generated([](const Topology& topology) -> std::string {
    const LoadResult loaded = with_keys_written(topology, find_assumptions(topology),
                                                [](const OmittedKey& key) { return key.spelling; });
    if (!loaded.topology) return loaded.errors.front().message.english();
    const Topology reloaded = topology_from_yaml(to_expanded_yaml_text(*loaded.topology));
    for (const Assumption& left : find_assumptions(reloaded)) return left.idealisation->name;
    return figures_of(reloaded) == figures_of(topology) ? "" : "the figures differ";
  });
}

TEST(TypicalValues, GiveTheSameFiguresAsAFileThatHasThem) {
  check_library_and_generated([](const Topology& topology) -> std::string {
    const std::vector<Assumption> assumptions = find_assumptions(topology);
    const LoadResult loaded =
        with_keys_written(topology, assumptions, [](const OmittedKey& key) { return key.typical; });
    if (!loaded.topology) return loaded.errors.front().message.english();
    return figures_of(*loaded.topology) == figures_of(with_typical_values(topology, assumptions))
               ? ""
               : "the figures differ";
  });
}

}  // namespace
}  // namespace nines::test::written_defaults_test
