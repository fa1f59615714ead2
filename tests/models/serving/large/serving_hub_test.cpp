// Tests that pooling members across racks gives the outputs of the full network.
#include "models/serving/large/serving_hub.hpp"

#include <cstddef>
#include <cstdint>
#include <random>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/contract/what_if_state.hpp"
#include "engine/run/signal_function_cache.hpp"
#include "models/serving/serving_internal.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test::serving_hub_test {
namespace {

/// Two large groups in eight racks. The users reach both cores, so a partition can strand a rack.
std::string two_tiers_yaml() {
  const char* const fails = "failures: {f: {mttf: 1y, mttr: 4h}}";
  std::string components = fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  core-[1..2]: {{kind: switch, {}}}\n",
      fails);
  std::string links = "links:\n  up: {between: [users, core-*]}\n";
  links += fmt::format("  trunk: {{between: [core-1, core-2], {}}}\n", fails);
  for (int r = 0; r < 8; ++r) {
    components += fmt::format("  tor-{}: {{kind: switch, {}}}\n", r, fails);
    links += fmt::format("  t{0}: {{between: [tor-{0}, core-{1}], {2}}}\n", r, 1 + r % 2, fails);
    for (const char* tier : {"web", "app"}) {
      components +=
          fmt::format("  {}-{}-[1..7]: {{kind: node, capacity: 50/s, {}}}\n", tier, r, fails);
      links += fmt::format("  {0}{1}: {{between: [tor-{1}, {0}-{1}-*]}}\n", tier, r);
    }
  }
  return components + links + R"(groups:
  web: {policy: active_active, members: web-*, min_healthy: 20, detection: {delay: {down: 10s}}}
  app: {policy: active_active, members: app-*, min_healthy: 30, detection: {delay: {down: 10s}}}
services:
  shop: {from: users, through: [web, app], workload: {reads: 1900/s}}
)";
}

std::size_t function_index(const Model& model, const std::string& name) {
  std::size_t f = 0;
  while (f < model.signal_functions.size() && model.signal_functions[f].name != name) ++f;
  return f;
}

TEST(MembersInManyRacks, GiveTheOutputsOfTheFullNetwork) {
  const Topology topology = *load_topology("racks.yaml", two_tiers_yaml(), "").topology;
  const auto system = compile(topology);
  const auto full =
      compile(topology, DistributionForm::as_written, AddManualFaultMode::no,
              {.max_vertices_without_uplink_gates = 1000, .max_size_without_parts = 1000});
  const Model& model = *system->model;
  const SignalId decides =
      model.signal_functions.at(function_index(model, "service/shop/attached")).outputs.back();
  for (const char* name : {"service/shop", "web/could-serve", "app/could-serve"}) {
    const SignalFunction& function = model.signal_functions.at(function_index(model, name));
    const auto full_id = static_cast<std::uint32_t>(function_index(*full->model, name));
    SignalFunctionCache incremental(function);
    std::mt19937_64 random(1);
    int partitions = 0;
    for (int step = 0; step < 150; ++step) {
      WhatIfState state(model);
      WhatIfState expected(*full->model);
      for (std::uint32_t c = 0; c < model.components.size(); ++c) {
        if (model.components[c].mode_count == 0 || random() % 8 != 0) continue;
        state.set_down(ComponentId(c), true);
        expected.set_down(ComponentId(c), true);
      }
      partitions += state.value(decides) ? 0 : 1;
      incremental.set_input_bits(
          pack_input_bits(function, [&](SignalId s) { return state.value(s); }));
      const SignalFunctionCache::Result result = incremental.look_up();
      for (int i = 0; i < std::ssize(function.outputs); ++i) {
        const bool value =
            expected.value(full->model->signal_functions[full_id].outputs[to_index(i)]);
        ASSERT_EQ(state.value(function.outputs[to_index(i)]), value) << name << ", step " << step;
        ASSERT_EQ(is_bit_on(result.output_bits, i), value) << name << ", step " << step;
      }
      if (function.numeric_output_count == 0) continue;
      const double served_per_s = expected.numeric_outputs(
          SignalFunctionId(full_id))[ServiceStateMetrics::kServedRateOffset];
      ASSERT_NEAR(result.numeric_outputs[ServiceStateMetrics::kServedRateOffset], served_per_s,
                  1e-9);
    }
    EXPECT_GT(partitions, 3);
  }
}

}  // namespace
}  // namespace nines::test::serving_hub_test
