// Simulates imported Kubernetes manifests, and checks failed requests and the places of pods.
#include <algorithm>
#include <cmath>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "tests/models/hosts_at.hpp"
#include "tests/topologies/importing/kubernetes/workload_manifests.hpp"

namespace nines::test::workload_manifests {
namespace {

/// Returns failed requests as seconds of full outage a year.
Estimate failed_s_per_year(const std::string& manifests, std::uint64_t runs) {
  const std::string yaml = import_manifests(manifests).topology_yaml;
  const Estimate failed =
      run_topology(yaml, fixed_runs(kYear_s, runs)).service().failed_requests_per_year.value();
  return {failed.value / 100, failed.low / 100, failed.high / 100};
}

TEST(ImportedDeployment, OfOnePodWithoutProbesFailsRequestsAsTheClosedFormSays) {
  const double crashes_s = 365.0 / 20 * 10;
  const double hangs_s = 365.0 / 90 * 1800;
  // A drained pod moves to either other node, and again if that node's turn is still to come. It
  // starts 2.25 times from node 1 and 1.5 times from node 2. Two upgrades in three leave it on
  // node 1.
  const double starts_per_upgrade = 2.25 * 2 / 3 + 1.5 / 3;
  const double upgrades_s = 13 * starts_per_upgrade * 20;
  const auto lost_s = [](double mean_repair_s) {
    return mean_repair_s * (1 - std::exp(-350 / mean_repair_s)) + 20;
  };
  const double nodes_and_zones_s = lost_s(600) / 6.4 + lost_s(3 * 3600) / 4;
  const std::string nodes =
      node("w1", in_zone("a")) + node("w2", in_zone("b")) + node("w3", in_zone("c"));
  expect_agrees(failed_s_per_year(nodes + App{.name = "web", .probes = ""}.yaml(), 2000),
                crashes_s + hangs_s + upgrades_s + nodes_and_zones_s, "one pod");
}

TEST(ImportedDeployment, FailsAsManyRequestsOnWhicheverNodesItsPodsStart) {
  const auto failed_s = [](const std::vector<std::string>& nodes) {
    std::string text =
        node("w1", in_zone("a")) + node("w2", in_zone("b")) + node("w3", in_zone("c")) +
        App{.name = "web", .replicas = 2, .calls = {"api"}}.yaml() + App{"api", 2}.yaml();
    for (std::size_t i = 0; i < nodes.size(); ++i)
      text += running_pod(i < 2 ? "web" : "api", static_cast<int>(i), nodes[i]);
    return failed_s_per_year(text, 300);
  };
  const Estimate first = failed_s({"w1", "w2", "w1", "w2"});
  const Estimate second = failed_s({"w2", "w3", "w1", "w3"});
  EXPECT_NEAR(first.value, second.value,
              5 * std::hypot(standard_error(first), standard_error(second)));
  EXPECT_LT(standard_error(first), 0.02 * first.value);
}

TEST(ImportedDeployment, WithRequiredAntiAffinityNeverSharesANodeAndWaitsForItsOwn) {
  const App app{
      .name = "web", .replicas = 3, .pod = required_term("podAntiAffinity", "app: web", kByNode)};
  // Listed nodes have no spares.
  const std::string nodes =
      node("w1", in_zone("a")) + node("w2", in_zone("b")) + node("w3", in_zone("c"));
  const auto system =
      compile(topology_from_yaml(import_manifests(nodes + app.yaml()).topology_yaml));
  constexpr double kFirstUpgrade_s = 14 * 24 * kHour_s;
  EXPECT_EQ(
      hosts_at(*system, {0, kFirstUpgrade_s + 300, kFirstUpgrade_s + 900, kFirstUpgrade_s + 2000}),
      "123 -23 1-3 123");
  std::vector<double> times_s;
  for (int upgrade = 0; upgrade < 130; ++upgrade) {
    for (int minute = -1; minute < 32; minute += 3)
      times_s.push_back((2 * upgrade + 1) * kFirstUpgrade_s + 60 * minute);
  }
  std::istringstream places(hosts_at(*system, times_s));
  for (std::string hosts; places >> hosts;) {
    std::erase(hosts, '-');
    ASSERT_EQ(std::set(hosts.begin(), hosts.end()).size(), hosts.size()) << hosts;
  }
}

}  // namespace
}  // namespace nines::test::workload_manifests
