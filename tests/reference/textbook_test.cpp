// Textbook-style reliability exercises (block diagrams, a network, birth-death chains), each typed
// as a student would and compared with its closed-form solution. The input values are our own, not
// taken from a book.
#include <cmath>

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "studies/teaching/lesson/step_result.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test::textbook_test {
namespace {

constexpr double kHour_s = 3600.0;

struct TextbookProblem {
  const char* name;
  std::string yaml;
  const char* metric;
  double expected_value;
};

std::string node_yaml(const std::string& name, const std::string& mode,
                      const std::string& extra_yaml = "") {
  return "  " + name + ": {kind: node, failures: {f: {" + mode + "}}" + extra_yaml + "}\n";
}
std::string node_with_availability(const std::string& name, const std::string& percent,
                                   const std::string& extra_yaml = "") {
  return node_yaml(name, "availability: " + percent + " %", extra_yaml);
}
/// Returns a topology with groups g1, g2, …, whose service needs the first `in_series` of them.
std::string topology_yaml(const std::string& components, const std::vector<std::string>& groups,
                          const std::string& extra_yaml = "", std::size_t in_series = 9) {
  std::string text = "nines: 1\ncomponents:\n  u: {kind: client}\n" + components + "groups:\n";
  std::vector<std::string> names;
  for (const std::string& members : groups) {
    names.push_back("g" + std::to_string(names.size() + 1));
    text += "  " + names.back() + ": {policy: active_active, members: " + members + "}\n";
  }
  return text + "services: {s: {from: u, through: [" + join(first_n(names, in_series), ", ") +
         "]}}\n" + extra_yaml;
}

double parallel_availability(double a, double b) { return 1 - (1 - a) * (1 - b); }
double k_out_of_n_availability(int k, int n, double a) {
  double sum = 0.0;
  double combinations = 1.0;
  for (int down = 0; down <= n - k; combinations *= (n - down) / (down + 1.0), ++down)
    sum += combinations * std::pow(a, n - down) * std::pow(1 - a, down);
  return sum;
}

std::vector<TextbookProblem> single_component_problems() {
  const auto one = [](const char* mode) { return topology_yaml(node_yaml("a", mode), {"a"}); };
  const std::string modes = topology_yaml(
      "  a: {kind: node, failures: {x: {mttf: 500h, mttr: 1h}, y: {mttf: 8000h, mttr: 24h}}}\n",
      {"a"});
  return {{"MTBF and MTTR", one("mttf: 1200h, mttr: 6h"), "availability", 1200.0 / 1206},
          {"downtime of three nines", one("availability: 99.9 %"), "downtime", 0.001 * kYear_s},
          {"downtime of five nines", one("availability: 99.999 %"), "downtime", 0.00001 * kYear_s},
          {"MTBF for a target", one("availability: 99.95 %, mttr: 4h"), "mtbf",
           4 * kHour_s * 0.9995 / 0.0005},
          {"failures in time", one("fit: 25000, mttr: 48h"), "availability", 40000.0 / 40048},
          {"annual failure rate", one("afr: 4 %, mttr: 1d"), "mtbf", -kYear_s / std::log(0.96)},
          {"outages a year", one("mttf: 720h, mttr: 10h"), "outages", kYear_s / (730 * kHour_s)},
          {"two failure modes", modes, "availability", 1 / (1 + 1.0 / 500 + 24.0 / 8000)}};
}

std::vector<TextbookProblem> block_diagram_problems() {
  const std::string abc = node_with_availability("a", "95") + node_with_availability("b", "90") +
                          node_with_availability("c", "99");
  const std::string chain = topology_yaml(
      node_yaml("a", "mttf: 1000h, mttr: 2h") + node_yaml("b", "mttf: 4000h, mttr: 8h"),
      {"a", "b"});
  const std::string pair = topology_yaml(node_yaml("a-[1..2]", "mttf: 1000h, mttr: 10h"), {"a-*"});
  const std::string four =
      node_with_availability("a-[1..2]", "90") + node_with_availability("b-[1..2]", "80");
  const auto k_out_of_n_yaml = [](int k, int n, const char* percent) {
    return topology_yaml(node_with_availability("a-[1.." + std::to_string(n) + "]", percent),
                         {"a-*, min_healthy: " + std::to_string(k)});
  };
  return {
      {"three in series", topology_yaml(abc, {"a", "b", "c"}), "availability", 0.95 * 0.9 * 0.99},
      {"ten in series", k_out_of_n_yaml(10, 10, "99.9"), "availability", std::pow(0.999, 10)},
      {"MTBF in series", chain, "mtbf", kHour_s / (1.0 / 1000 + 1.0 / 4000)},
      {"two in parallel", k_out_of_n_yaml(1, 2, "98"), "availability", 0.9996},
      {"three unlike in parallel", topology_yaml(abc, {"[a, b, c]"}), "availability",
       1 - 0.05 * 0.1 * 0.01},
      {"outage of a pair", pair, "mttr", 5 * kHour_s},
      {"MTBF of a pair", pair, "mtbf", (1000 + 1000.0 * 1000 / (2 * 10)) * kHour_s},
      {"a pair and one in series", topology_yaml(abc, {"[a, b]", "c"}), "availability",
       parallel_availability(0.95, 0.9) * 0.99},
      {"each part doubled", topology_yaml(four, {"a-*", "b-*"}), "availability", 0.99 * 0.96},
      {"the chain doubled",
       topology_yaml(four, {"[g2, g3]", "[a-1, b-1], min_healthy: 2", "[a-2, b-2], min_healthy: 2"},
                     "", 1),
       "availability", parallel_availability(0.72, 0.72)},
      {"two of three", k_out_of_n_yaml(2, 3, "95"), "availability",
       3 * 0.95 * 0.95 - 2 * 0.95 * 0.95 * 0.95},
      {"two of three unlike", topology_yaml(abc, {"[a, b, c], min_healthy: 2"}), "availability",
       0.95 * 0.9 + 0.95 * 0.99 + 0.9 * 0.99 - 2 * 0.95 * 0.9 * 0.99},
      {"three of five", k_out_of_n_yaml(3, 5, "90"), "availability", 0.99144},
      {"eight of ten", k_out_of_n_yaml(8, 10, "97"), "availability",
       k_out_of_n_availability(8, 10, 0.97)},
      {"two of three with a voter",
       topology_yaml(node_with_availability("a-[1..3]", "95") + node_with_availability("v", "99.9"),
                     {"a-*, min_healthy: 2", "v"}),
       "availability", 0.999 * k_out_of_n_availability(2, 3, 0.95)},
      {"three tiers",
       topology_yaml(node_with_availability("l-[1..2]", "99.9") +
                         node_with_availability("w-[1..4]", "98") +
                         node_with_availability("d-[1..2]", "99.5"),
                     {"l-*", "w-*, min_healthy: 3", "d-*"}),
       "availability",
       parallel_availability(0.999, 0.999) * k_out_of_n_availability(3, 4, 0.98) *
           parallel_availability(0.995, 0.995)}};
}

std::vector<TextbookProblem> dependency_problems() {
  const auto feeds = [](const char* names) {
    return std::string("domains: {'") + names + "': {failures: {f: {availability: 99.8 %}}}}\n";
  };
  std::string bridge = "links:\n";
  for (const char* ends : {"u, x", "u, y", "x, y", "x, a", "y, a"}) {
    bridge += std::string("  ") + ends[0] + ends[3] + ": {between: [" + ends +
              "], failures: {f: {availability: 90 %}}}\n";
  }
  const std::string mode = "mttf: 100h, mttr: 10h, repair: {crew: ops}";
  const std::string crew = "crews: {ops: {size: 1}}\n";
  constexpr double kRatio = 0.1;  // failure rate divided by repair rate
  constexpr double kLinkAvailability = 0.9;
  return {
      {"one power feed",
       topology_yaml(node_with_availability("a-[1..2]", "99", ", domain: p"), {"a-*"}, feeds("p")),
       "availability", 0.998 * 0.9999},
      {"a feed for each",
       topology_yaml(node_with_availability("a-[1..2]", "99", ", domain: {spread: [p-1, p-2]}"),
                     {"a-*"}, feeds("p-[1..2]")),
       "availability", parallel_availability(0.998 * 0.99, 0.998 * 0.99)},
      {"either of two feeds",
       topology_yaml(node_with_availability("a", "99", ", depends_on_any: [p-1, p-2]"), {"a"},
                     feeds("p-[1..2]")),
       "availability", 0.99 * parallel_availability(0.998, 0.998)},
      {"the bridge",
       topology_yaml("  a: {kind: node}\n  x: {kind: switch}\n  y: {kind: switch}\n", {"a"},
                     bridge),
       "availability",
       2 * std::pow(kLinkAvailability, 2) + 2 * std::pow(kLinkAvailability, 3) -
           5 * std::pow(kLinkAvailability, 4) + 2 * std::pow(kLinkAvailability, 5)},
      {"a pair with one repairer", topology_yaml(node_yaml("a-[1..2]", mode), {"a-*"}, crew),
       "availability", (1 + 2 * kRatio) / (1 + 2 * kRatio + 2 * kRatio * kRatio)},
      {"two of three with one repairer",
       topology_yaml(node_yaml("a-[1..3]", mode), {"a-*, min_healthy: 2"}, crew), "availability",
       (1 + 3 * kRatio) / (1 + 3 * kRatio + 6 * kRatio * kRatio + 6 * kRatio * kRatio * kRatio)}};
}

TEST(Textbook, ExercisesAreSolvedExactly) {
  std::vector<TextbookProblem> all = single_component_problems();
  append(all, block_diagram_problems());
  append(all, dependency_problems());
  EXPECT_EQ(all.size(), 30U);
  for (const auto& [name, yaml, metric, expected_value] : all) {
    const LoadResult loaded = load_topology(name, yaml, {});
    ASSERT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
    const LessonStepResult result = compute_least_available_service_result(*loaded.topology, false);
    EXPECT_FALSE(result.simulated_availability) << name;
    EXPECT_NEAR(result.metrics.at(metric), expected_value, 1e-9 * expected_value) << name;
  }
}

}  // namespace
}  // namespace nines::test::textbook_test
