// Tests the least-connections approximation against a request-level simulation of a load balancer.
#include <algorithm>
#include <queue>
#include <random>

#include <fmt/format.h>

#include "models/serving/least_connections.hpp"
#include "tests/models/campaigns.hpp"

namespace nines::test::least_connections_test {
namespace {

struct FailingMemberScenario {
  double requests_per_s;
  int healthy_members;
  int failing_members;
  double mean_service_s;  ///< duration of a successful request
  double fails_after_s;   ///< duration of a failed request
};

/// Returns the share of requests sent to failing members. Members have no concurrency limit.
double simulate_failing_member_share(const FailingMemberScenario& scenario, int requests) {
  std::mt19937_64 random(17);
  std::exponential_distribution<> interarrival_s(scenario.requests_per_s);
  std::exponential_distribution<> service_time_s(1.0 / scenario.mean_service_s);
  const int members = scenario.failing_members + scenario.healthy_members;  // failing members first
  std::vector<int> connections(static_cast<std::size_t>(members), 0);
  using Completion = std::pair<double, std::size_t>;
  std::priority_queue<Completion, std::vector<Completion>, std::greater<>> completions;
  double now_s = 0.0;
  int chosen = 0;
  int failed = 0;
  for (int i = 0; i < requests; ++i) {
    now_s += interarrival_s(random);
    for (; !completions.empty() && completions.top().first <= now_s; completions.pop())
      --connections[completions.top().second];
    const int fewest = *std::min_element(connections.begin(), connections.end());
    do {
      chosen = (chosen + 1) % members;
    } while (connections[static_cast<std::size_t>(chosen)] != fewest);
    ++connections[static_cast<std::size_t>(chosen)];
    const bool fails = chosen < scenario.failing_members;
    failed += fails ? 1 : 0;
    completions.emplace(now_s + (fails ? scenario.fails_after_s : service_time_s(random)),
                        static_cast<std::size_t>(chosen));
  }
  return static_cast<double>(failed) / requests;
}

TEST(LeastConnections, IsWithinFourPercentagePointsOfARequestLevelSimulation) {
  for (const auto& [per_s, healthy_members, failing_members, fails_after_s] :
       {std::tuple{500.0, 9, 1, 1e-3},
        {50.0, 9, 1, 1e-3},
        {500.0, 1, 1, 1e-3},
        {500.0, 5, 5, 1e-3},
        {2000.0, 39, 1, 1e-3},
        {100.0, 2, 1, 30.0},
        {500.0, 9, 1, 3.0}}) {
    for (const double mean_service_s : {0.005, 0.01, 0.05, 0.2, 0.5, 2.0}) {
      const FailingMemberScenario scenario{per_s, healthy_members, failing_members, mean_service_s,
                                           fails_after_s};
      double share = 0.0;
      for (const double member_share : failed_member_request_shares(
               per_s, {healthy_members, mean_service_s},
               std::vector<double>(static_cast<std::size_t>(failing_members), fails_after_s))) {
        share += member_share;
      }
      EXPECT_NEAR(share, simulate_failing_member_share(scenario, quick_or_long(30'000, 300'000)),
                  0.04)
          << fmt::format("{}/s, {} serve in {} s, {} fail in {} s", per_s, healthy_members,
                         mean_service_s, failing_members, fails_after_s);
    }
  }
}

/// Returns the share of requests that fail while one of ten members has an undetected fault.
double failed_share_with_one_faulty_member(const std::string& member_keys,
                                           const std::string& effect) {
  const SimulatedTopology result = run_topology(
      fmt::format(
          "nines: 1\ncomponents:\n  users: {{kind: client}}\n  n-[1..10]: {{kind: node{}}}\n"
          "groups: {{g: {{policy: active_active, members: n-*, balance: least_connections, "
          "detection: {{delay: {{down: never}}}}}}}}\n"
          "services: {{s: {{from: users, through: g, workload: {{reads: 500/s}}}}}}\n"
          "faults: [{{at: 0s, component: n-1, effect: {}, for: 1h}}]\n",
          member_keys, effect),
      fixed_runs(600.0, 1));
  return result.service().failed_requests_per_year->value / (500.0 * kYear_s);
}

/// The request-level simulation gives 13.6 % at 10 ms per request, and 90.7 % at 500 ms.
TEST(LeastConnections, FastFailingMemberAttractsMoreRequestsWhenOthersAreSlow) {
  EXPECT_NEAR(failed_share_with_one_faulty_member(", capacity: 100/s", "errors"), 0.136, 0.02);
  EXPECT_NEAR(failed_share_with_one_faulty_member(", capacity: 100/s, maxconn: 50", "errors"),
              0.907, 0.02);
  // With zero service time no member holds a connection, so requests are spread evenly.
  EXPECT_NEAR(failed_share_with_one_faulty_member("", "errors"), 0.1, 1e-9);
  EXPECT_NEAR(failed_share_with_one_faulty_member(", capacity: 100/s", "crash"), 0.136, 0.02);
  EXPECT_LT(failed_share_with_one_faulty_member(", capacity: 100/s, maxconn: 50", "hang"), 0.01);
}

}  // namespace
}  // namespace nines::test::least_connections_test
