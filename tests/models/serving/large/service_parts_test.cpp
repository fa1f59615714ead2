// Tests that a service behaves the same whether it is evaluated by parts or as a whole.
#include "models/serving/large/service_parts.hpp"

#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <memory>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include <fmt/ranges.h>

#include "engine/run/signal_function_cache.hpp"
#include "engine/run/simulator.hpp"
#include "tests/models/generated/properties.hpp"

namespace nines::test::service_parts_test {
namespace {

constexpr std::size_t kNeverSplit = std::numeric_limits<std::size_t>::max();

std::unique_ptr<System> compile_with(const Topology& topology, LargeNetworkThresholds thresholds) {
  return compile(topology, DistributionForm::as_written, AddManualFaultMode::no, thresholds);
}

/// Records, at each instant, all that reactions and observers can learn from the services.
class ServiceLog final : public EventObserver {
 public:
  struct Entry {
    std::string name;
    double value = 0.0;
  };
  explicit ServiceLog(const System& system) : system_(system) {}

  void on_event(double time_s, EventSourceId source, const StateView& state) override {
    // A change in the last digit of a rate can add an event without effect to the same instant.
    if (std::exchange(last_time_s_, time_s) == time_s || ++event_count_ > kMaxEvents) return;
    entries.push_back({model_.event_source_name(source), static_cast<double>(index(source))});
    add("time", time_s);
    double watched = 0.0;  // includes the could-serve signals, whose names differ
    for (std::uint32_t signal = 0; signal < model_.signals.size(); ++signal) {
      if (!state.value(SignalId(signal))) continue;
      for (const ReactionId watcher : model_.signal_watchers[signal])
        watched += static_cast<double>(index(watcher) + 1);
    }
    add("watched signals", watched);
    for (const CompiledService& service : system_.services) add_service(service, state);
    if (event_count_ % 32 == 0) add("effect of history", differs_from_new_evaluator(state) ? 1 : 0);
  }

  std::vector<Entry> entries;

 private:
  static constexpr int kMaxEvents = 150;

  void add(const char* name, double value) { entries.push_back({name, value}); }

  void add_service(const CompiledService& service, const StateView& state) {
    add("available", state.value(service.available) ? 1 : 0);
    add("could be", state.value(service.available_with_instant_failover) ? 1 : 0);
    if (!service.has_load) return;
    std::array<double, ServiceStateMetrics::kFieldCount> numbers{};
    for (std::uint32_t i = 0; i < ServiceStateMetrics::kFieldCount; ++i)
      numbers[i] = state.numeric_output(service.metrics_source, service.metrics_offset + i);
    const ServiceStateMetrics metrics = ServiceStateMetrics::read(numbers.data());
    add("offered", metrics.offered_per_s);
    add("served", metrics.served_per_s);
    add("not overloaded", metrics.available);
    add("stale", metrics.stale_per_s);
    add("mean response", metrics.mean_response_s);
    if (service.has_response_times) add("old primary", metrics.to_old_primary_per_s);
    if (event_count_ % 32 == 0 && metrics.response_distribution_id != 0.0) {
      add("slow responses",
          service.response_time_registry->distribution(metrics.response_distribution_id)
              .survival(1.5 * metrics.mean_response_s));
    }
    if (service.parent_service_index) return;
    for (const auto& [group, first] : service.group_usage_offsets) {
      for (std::uint32_t i = 0; i < GroupUsage::kFieldCount; ++i)
        add("usage", state.numeric_output(service.metrics_source, first + i));
    }
  }

  bool differs_from_new_evaluator(const StateView& state) const {
    for (std::uint32_t f = 0; f < model_.signal_functions.size(); ++f) {
      const SignalFunction& function = model_.signal_functions[f];
      if (!function.make_incremental_evaluator) continue;
      const auto inputs = pack_input_bits(function, [&](SignalId id) { return state.value(id); });
      SignalFunctionCache evaluator(function);
      evaluator.set_input_bits(inputs);
      const SignalFunctionCache::Result result = evaluator.look_up();
      std::vector<std::uint8_t> outputs(function.outputs.size());
      std::vector<double> numbers(function.numeric_output_count);
      function.compute(inputs.data(), outputs.data(), numbers.data());
      for (std::size_t i = 0; i < outputs.size(); ++i) {
        const bool value = state.value(function.outputs[i]);
        if (value != (outputs[i] != 0) ||
            value != is_input_on(result.output_bits, static_cast<int>(i)))
          return true;
      }
      for (std::size_t i = 0; i < numbers.size(); ++i) {
        const double value = state.numeric_output(SignalFunctionId(f), i);
        if (value != numbers[i] || value != result.numeric_outputs[i]) return true;
      }
    }
    return false;
  }

  const System& system_;
  const Model& model_ = *system_.model;
  int event_count_ = 0;
  double last_time_s_ = -1.0;
};

std::vector<ServiceLog::Entry> log_of_run(const System& system, double horizon_s) {
  ServiceLog log(system);
  Simulator simulator(*system.model, {}, {}, &log);
  simulator.begin_run(1);
  simulator.advance(horizon_s);
  return std::move(log.entries);
}

/// Returns the first difference between a run by parts and one without, or "" if there is none.
std::string first_difference(const Topology& topology, double horizon_s,
                             LargeNetworkThresholds thresholds = {}) {
  thresholds.max_size_without_parts = kNeverSplit;
  const auto expected = log_of_run(*compile_with(topology, thresholds), horizon_s);
  thresholds.max_size_without_parts = 0;
  const auto actual = log_of_run(*compile_with(topology, thresholds), horizon_s);
  for (std::size_t i = 0; i < expected.size() && i < actual.size(); ++i) {
    const double a = actual[i].value;
    const double e = expected[i].value;
    if (a != e && !(std::abs(a - e) <= 1e-7 * (1e-3 + std::abs(a))))
      return fmt::format("entry {}, {}: {} instead of {}", i, expected[i].name, a, e);
  }
  return actual.size() == expected.size() ? "" : "the number of events differs";
}

/// Writes a random topology with several tiers, shards, a cache or a queue, and perhaps a network.
class TieredTopology {
 public:
  explicit TieredTopology(std::uint64_t seed) : random_(seed) {
    has_capacities_ = chance(60);
    has_calls_ = chance(30);
    std::vector<std::string> steps{add_tier()};
    if (chance(60)) steps.push_back(add_branches("all"));
    if (chance(30)) steps.push_back(add_branches("any"));
    if (chance(25)) steps.push_back(add_group(2, "policy: cache, hit_ratio: 80 %, warm_up: 2h"));
    if (chance(15)) {
      steps.push_back(add_group(2, "policy: queue, drains: 100/s"));
      steps.push_back(add_tier());
    } else {
      steps.push_back(chance(70) ? add_store() : add_tier());
    }
    add_service("s", steps);
    if (chance(25)) add_service("t", {add_tier(), steps.back()});
    if (chance(50)) add_network();
  }

  std::string text() const {
    return fmt::format(
        "nines: 1\ncomponents:\n  users: {{kind: client}}\n{}groups:\n{}services:\n{}{}",
        components_, groups_, services_, links_);
  }

 private:
  bool chance(std::uint64_t percent) { return random_() % 100 < percent; }
  const char* one_of(const std::vector<const char*>& options) {
    return options[random_() % options.size()];
  }

  std::string add_group(int size, const std::string& keys, bool has_capacity = false) {
    std::string name = fmt::format("g{}", group_names_.size());
    group_names_.push_back(name);
    can_depend_on_last_group_ = !keys.starts_with("policy: cache");
    components_ += fmt::format(
        "  {}-[1..{}]: {{kind: node, failures: {{f: {{mttf: 60h, mttr: 3h{}}}{}}}{}}}\n", name,
        size, one_of({"", ", effect: silent"}),
        has_capacity && keys.find("overload") == std::string::npos && chance(30)
            ? ", slow: {degraded: 50 %, mttf: 90h, mttr: 5h}"
            : "",
        has_capacity ? one_of({", capacity: 40/s", ", capacity: 70/s", ", capacity: 300/s"}) : "");
    groups_ += fmt::format("  {0}: {{members: {0}-*, {1}}}\n", name, keys);
    return name;
  }

  std::string add_tier() { return add_tier(has_capacities_ && chance(70)); }
  std::string add_tier(bool has_capacity) {
    std::string keys = "policy: active_active";
    if (chance(80)) {
      keys += ", detection: {health_check: {interval: 20min, timeout: 1s, fall: 2, rise: 1}}";
      keys += has_capacity && chance(20) ? ", balance: least_connections"
                                         : one_of({"", "", ", redispatch: each"});
    }
    if (has_capacity) {
      keys += one_of({"", "", "", ", overload: {gives_up_after: 2s, tries_again: 1}",
                      ", scaling: {min: 2, target: 70 %, start: 10min}"});
    }
    if (has_calls_ && chance(40)) {
      const bool is_on_path = chance(30) && can_depend_on_last_group_;
      keys += ", depends_on: " +
              (is_on_path ? group_names_.back() + one_of({"", "-1"}) : add_tier(false));
    }
    return add_group(3, keys, has_capacity);
  }

  std::string add_branches(const char* kind) {
    const std::string first = add_tier();
    const std::string second = add_tier();
    return fmt::format("{{{}: [{}, {}]}}", kind, first, second);
  }

  std::string add_store() {
    const char* const policy =
        one_of({"policy: primary_replica, detection: heartbeat, failover: 30min, "
                "replication: {mode: asynchronous, lag: 1s}",
                "policy: quorum", "policy: quorum, election: none"});
    return add_group(4, fmt::format("{}, shards: 4, replicas: 3", policy),
                     has_capacities_ && chance(70));
  }

  void add_service(const char* name, const std::vector<std::string>& steps) {
    services_ += fmt::format(
        "  {}: {{from: users, through: [{}], workload: {{reads: 60/s, writes: 20/s}}{}{}{}}}\n",
        name, fmt::join(steps, ", "), one_of({"", "", ", serves_at_least: 70 %"}),
        one_of({"", ", profile: {night: {hours: 22:00-07:00, load: 30 %}}",
                ", surges: {sale: {when: {mean: 20h}, load: 200 %, lasts: 3h}}"}),
        chance(15) ? ", depends_on: g0-1" : "");
  }

  /// Attaches each group to one of two linked switches, or to both.
  void add_network() {
    const char* const failures = "failures: {f: {mttf: 50h, mttr: 4h}}";
    components_ += fmt::format("  sw-[1..2]: {{kind: switch, {}}}\n", failures);
    links_ = fmt::format("links:\n  up: {{between: [users, {}], {}}}\n", one_of({"sw-1", "sw-*"}),
                         failures);
    links_ += fmt::format("  trunk: {{between: [sw-1, sw-2], {}{}}}\n", failures,
                          chance(20) ? ", latency: 1ms" : "");
    for (const std::string& group : group_names_) {
      const std::uint64_t switches = 1 + random_() % 3;  // one bit each
      for (const std::uint64_t sw : {1U, 2U}) {
        if ((switches & sw) == 0) continue;
        links_ +=
            fmt::format("  to-{0}-{1}: {{between: [sw-{1}, {0}-*], {2}}}\n", group, sw, failures);
      }
    }
  }

  std::mt19937_64 random_;
  bool has_capacities_ = false;
  bool has_calls_ = false;
  bool can_depend_on_last_group_ = false;
  std::vector<std::string> group_names_;
  std::string components_;
  std::string groups_;
  std::string services_;
  std::string links_;
};

TEST(ServiceParts, AgreeWithTheWholeGraphOnTiersShardsAndNetworks) {
  for (std::uint64_t seed = 0; seed < quick_or_long(60U, 3000U); ++seed) {
    const std::string text = TieredTopology(seed).text();
    LargeNetworkThresholds thresholds;
    if (seed % 5 == 0) thresholds.max_services_times_vertices = 0;
    ASSERT_EQ(first_difference(topology_from_yaml(text), 3 * kDay_s, thresholds), "")
        << "seed " << seed << "\n"
        << text;
  }
}

std::unique_ptr<System> compile_sharded_store(const std::string& keys) {
  return compile(
      topology_from_yaml("nines: 1\n"
                         "components: {users: {kind: client}, 'n-[1..4]': {kind: node, failures: "
                         "{f: {mttf: 1y, mttr: 1h}}}}\n"
                         "groups: {g: {members: n-*, replicas: 3, " +
                         keys +
                         "}}\n"
                         "services: {s: {from: users, through: g, workload: {writes: 1/s}}}\n"));
}

TEST(ServiceParts, AreUsedOnlyForLargeServices) {
  for (const int shards : {2, 32}) {
    const auto system = compile_sharded_store(fmt::format("policy: quorum, shards: {}", shards));
    const SignalFunction& function =
        system->model->signal_functions[index(system->services[0].metrics_source)];
    EXPECT_EQ(function.make_incremental_evaluator != nullptr, shards == 32);
  }
}

TEST(MergedShards, ShareTheirLists) {
  const auto system = compile_sharded_store("policy: quorum, election: none, shards: 32");
  ASSERT_EQ(system->services.size(), 33U);
  EXPECT_EQ(system->services[1].path_component_by_vertex.data(),
            system->services[32].path_component_by_vertex.data());
}

TEST(ServiceParts, AgreeWithTheWholeGraphOnGeneratedTopologies) {
  check_property([](const Topology& topology) { return first_difference(topology, 20 * kDay_s); },
                 quick_or_long(40U, 3000U));
}

}  // namespace
}  // namespace nines::test::service_parts_test
