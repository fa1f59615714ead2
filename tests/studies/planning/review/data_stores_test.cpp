// Tests each row of the table of data stores against a topology that was written by hand.
#include "topologies/importing/common/data_stores.hpp"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iostream>

#include "engine/base/lists.hpp"
#include "studies/simulation/estimate/single_failures.hpp"
#include "tests/models/hosts_at.hpp"
#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"
#include "tests/topologies/importing/terraform/terraform_plans.hpp"
#include "topologies/language/reader.hpp"

namespace nines::test::data_stores_test {
namespace {

YamlValue read_case(const std::string& key) {
  Diagnostics errors;
  const YamlValue all = parse_yaml(
      SourceText("", file_contents(source_path("tests/studies/planning/review/data_stores.yaml"))),
      errors);
  const YamlValue* const found = all.find(key);
  return found == nullptr ? YamlValue{} : *found;
}

std::string text_of(const YamlValue& store, const char* key, const char* fallback = "") {
  return store.find(key) == nullptr ? fallback : store.find(key)->text;
}

std::string input_of(const YamlValue& store, int members, bool has_volume = true) {
  if (const YamlValue* const resources = store.find("terraform")) {
    terraform_test::TestPlan plan;
    for (std::size_t i = 0; i < resources->items.size(); i += 2)
      plan.add(resources->items[i].text, resources->items[i + 1].text);
    return plan.state().dump();
  }
  if (store.find("resource") != nullptr) return text_of(store, "resource");
  return fmt::format(R"(apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: db}}
spec:
  replicas: {}
  volumeClaimTemplates: [{}]
  template:
    metadata: {{labels: {{app: db}}}}
    spec: {{containers: [{{name: db, livenessProbe: {{httpGet: {{port: 80}}}}, {}}}]}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{name: db}}
spec: {{maxUnavailable: 1, selector: {{matchLabels: {{app: db}}}}}}
)",
                     members, has_volume ? "{metadata: {name: data}}" : "", text_of(store, "pods"));
}

/// Pods with a volume each, on three zones of two nodes that are drained every four weeks.
std::string twin_on_kubernetes(const YamlValue& store, int members) {
  std::string pods;
  for (int m = 0; m < members; ++m) {
    pods += fmt::format(
        "  db-{0}: {{kind: node, type: pod, runs_on: {{hosts: [node-{1}, node-{2}]}}}}\n", m,
        m % 3 + 1, m % 3 + 4);
  }
  return fmt::format(R"(nines: 1
types:
  pod:
    failures: {{crash: {{mttf: 20d, mttr: {}}}, hang: {{effect: hang, mttf: 90d, mttr: {}}}}}
    runs_on: {{start: {}, reattach: 15s, evicted_after: 35min}}
domains: {{"zone-[1..3]": {{part: zone}}}}
components:
  users: {{kind: client}}
  node-[1..6]: {{kind: node, part: cloud-instance, domain: {{spread: zone-*}}}}
{}groups:
  nodes: {{policy: active_active, members: node-*}}
  db: {{members: db-*, {}}}
  pods: {{policy: active_active, members: db-*, budget: {{max_unavailable: 1}}}}
services:
  db: {{from: users, through: db, depends_on: pods, workload: {{reads: 90/s, writes: 10/s}}}}
maintenance: {{upgrade: {{of: nodes, when: {{every: 4week, first: 2week}}, takes: 10min,
                         deadline: {{force_after: 1h}}}}}}
)",
                     text_of(store, "crash", "10s"), text_of(store, "hang", "40s"),
                     text_of(store, "start", "20s"), pods, text_of(store, "group"));
}

std::string twin_on_aws(const YamlValue& store, int members) {
  return fmt::format(R"(nines: 1
domains: {{region: {{part: cloud-region}}, "zone-[1..{0}]": {{part: zone, in: region}}}}
components:
  users: {{kind: client}}
  db-[1..{0}]: {{kind: node, part: virtual-machine, failures: {{outage: {{mttr: 15min}}}},
    domain: {{spread: zone-*}}}}
groups: {{db: {{members: db-*, {1}}}}}
services: {{db: {{from: users, through: db, workload: {{reads: 90/s, writes: 10/s}}}}}}
)",
                     members, text_of(store, "group"));
}

struct Figures {
  Estimate downtime_s;
  Estimate lost_writes;
  std::size_t spof_count = 0;
};

Figures figures_of(const std::string& yaml, std::uint64_t runs) {
  const LoadResult loaded = load_topology("store.yaml", yaml, {});
  if (!loaded.topology) {
    ADD_FAILURE() << format_diagnostics(loaded.errors, loaded.source) << yaml;
    return {};
  }
  const System& system = loaded.topology->system();
  const Campaign campaign = fixed_runs(kYear_s, runs);
  const Estimates estimates =
      estimate(system, campaign, run_campaign(system, campaign).summary, EstimateDetail::means);
  return {estimates.services.front().downtime_per_year_s,
          total_lost_writes(estimates).value_or(Estimate{}),
          simulate_single_failures(*loaded.topology).front().spofs.size()};
}

class DataStoreRow : public testing::TestWithParam<std::string> {};

/// The quick test also allows for the noise of its few runs.
TEST_P(DataStoreRow, AgreesWithATopologyFromTheManual) {
  const YamlValue store = read_case(GetParam());
  ASSERT_NE(store.find("group"), nullptr) << "add the row to data_stores.yaml";
  const int members = std::stoi(text_of(store, "members"));
  const ImportResult imported = import_configuration("input", input_of(store, members));
  ASSERT_NE(imported.topology_yaml.find(find_data_store(GetParam())->name), std::string::npos)
      << format_diagnostics(imported) << imported.topology_yaml;
  const bool is_aws = store.find("terraform") != nullptr;
  const std::uint64_t runs = (is_aws ? 100 : 1) * quick_or_long(300U, 5'000U);
  const Figures own = figures_of(imported.topology_yaml, runs);
  const Figures twin =
      figures_of(is_aws ? twin_on_aws(store, members) : twin_on_kubernetes(store, members), runs);
  EXPECT_EQ(own.spof_count, twin.spof_count);
  for (const auto figure : {&Figures::downtime_s, &Figures::lost_writes}) {
    const Estimate& a = own.*figure;
    const Estimate& b = twin.*figure;
    const double noise = a.value > 0 && b.value > 0 ? a.high - a.low + b.high - b.low : 0.0;
    EXPECT_NEAR(a.value, b.value, 0.15 * b.value + 0.05 + quick_or_long(noise, 0.0));
    std::cout << GetParam() << ": " << a.value << " imported, " << b.value << " by hand\n";
  }
}

TEST_P(DataStoreRow, GivesAValidTopologyAtAnySizeAndAfterEachChangeOfAReview) {
  const YamlValue store = read_case(GetParam());
  for (const int members : {1, 2, 3, 4, 6, 9}) {
    for (const bool has_volume : {true, false}) {
      const ImportResult imported =
          import_configuration("input", input_of(store, members, has_volume));
      std::vector<std::vector<std::string>> change_sets{{}};
      for (const CandidateChange& change : imported.data_changes) {
        change_sets.push_back({change.follows});
        change_sets.push_back({change.follows, change.id});
      }
      for (const std::vector<std::string>& ids : change_sets) {
        const LoadResult loaded = load_imported_topology(imported, ids);
        EXPECT_TRUE(loaded.topology && loaded.warnings.empty())
            << members << " members, volume " << has_volume << "\n"
            << format_diagnostics(loaded.errors_or_warnings(), loaded.source);
      }
      if (store.find("pods") == nullptr) return;
    }
  }
}

std::vector<std::string> all_keys() {
  std::vector<std::string> keys;
  for (const DataStore& store : all_data_stores()) keys.emplace_back(store.key);
  return keys;
}

INSTANTIATE_TEST_SUITE_P(All, DataStoreRow, testing::ValuesIn(all_keys()), [](const auto& row) {
  std::string name = row.param;
  std::ranges::replace(name, '-', '_');
  return name;
});

/// To regenerate the page, set NINES_ACCEPT=1.
TEST(DataStores, PageIsUpToDate) {
  const auto code = [](const char* list) {
    return join(split_list(list), ", ", [](const std::string& it) { return "`" + it + "`"; });
  };
  std::string text =
      "# Data stores\n\n"
      "The [importers](../guides/import-data.md) know these products. The first row that fits\n"
      "counts. A setting's name may have a prefix, capitals, and dots or hyphens in place of "
      "`_`.\n\n"
      "| `nines/store` | Product | Recognised by | Policy | Settings | Defaults |\n"
      "|---|---|---|---|---|---|\n";
  for (const DataStore& store : all_data_stores()) {
    std::vector<std::string> signs;
    if (*store.resource != '\0') signs.push_back(code(store.resource));
    if (*store.images != '\0') signs.push_back("image " + code(store.images));
    if (*store.markers != '\0') signs.back() += " with " + code(store.markers);
    text += fmt::format("| `{}` | {} | {} | `{}` | {} | {}{}{} |\n", store.key, store.name,
                        join(signs, "; "), store.group({.members = 3}).value("policy"),
                        code(store.settings), store.source,
                        *store.caveat == '\0' ? "" : ". Assumed: ", store.caveat);
  }
  const std::string page = source_path("docs/reference/data-stores.md");
  if (std::getenv("NINES_ACCEPT") != nullptr) std::ofstream(page) << text;
  EXPECT_EQ(file_contents(page), text);
}

TEST(StoreSettings, AreFoundInEachSyntaxAndNeverHoldOtherText) {
  const auto value_in = [](const char* text, const char* name) {
    StoreSettings settings;
    settings.read(text, {name});
    return settings.value(name);
  };
  EXPECT_EQ(value_in("min.insync.replicas=2", "min_insync_replicas"), "2");
  EXPECT_EQ(value_in("KAFKA_CFG_MIN_INSYNC_REPLICAS \"2\"", "min_insync_replicas"), "2");
  EXPECT_EQ(value_in("{dcs: {synchronous_mode: true, ttl: 30}}", "synchronous_mode"), "true");
  EXPECT_EQ(value_in("synchronous_mode_strict: true", "synchronous_mode"), "");
  EXPECT_EQ(value_in("# appendonly yes\r\nappendonly no\r\n", "appendonly"), "false");
  EXPECT_EQ(value_in("sentinel down-after-milliseconds main 5000", "down_after_milliseconds"),
            "5000");
  EXPECT_EQ(value_in("synchronous_standby_names = ''", "synchronous_standby_names"), "false");
  EXPECT_EQ(value_in("process.roles=controller,broker", "process_roles"), "set");
  EXPECT_EQ(value_in("ttl: ${TTL}", "ttl"), "");
  EXPECT_EQ(value_in("primary_conninfo = 'password=hunter2'", "primary_conninfo"), "set");
}

}  // namespace
}  // namespace nines::test::data_stores_test
