// Tests retries on other members: how many requests they save, and how long those requests wait.
#include <cmath>
#include <string>

#include <fmt/format.h>

#include "engine/random/response.hpp"
#include "tests/models/campaigns.hpp"

namespace nines::test::redispatch_test {
namespace {

/// Simulates three members that are never marked down. The `failed` ones fail for half of the run.
ServiceEstimates run_three_members(const std::string& keys, const std::string& failed,
                                   const std::string& effect) {
  return run_topology(
             fmt::format(
                 "nines: 1\ncomponents: {{users: {{kind: client}}, \"n-[1..3]\": {{kind: node}}}}\n"
                 "groups: {{g: {{policy: active_active, members: n-*, connect_timeout: 4s,\n"
                 "  detection: {{delay: {{down: never}}}}, {}}}}}\n"
                 "services: {{s: {{from: users, through: g, workload: {{reads: 1/s}}}}}}\n"
                 "faults: [{{of: [{}], at: 10min, effect: {}, for: 30min}}]\n",
                 keys, failed, effect),
             fixed_runs(kHour_s, 2))
      .service();
}

TEST(Redispatch, AddsTheWaitAtEachSilentMemberToTheResponseTime) {
  // The working member is the first, second or third that a request tries.
  const ServiceEstimates s = run_three_members("redispatch: each", "n-1, n-2", "silent");
  EXPECT_NEAR(s.request_availability->value, 1.0, 1e-12);
  EXPECT_NEAR(s.response_time_s->value, 0.5 * (0 + 4 + 8) / 3.0, 1e-9);
  EXPECT_NEAR(s.response_quantiles_s->p95.value, 8.0, 1e-6);
  EXPECT_EQ(run_three_members("redispatch: each", "n-1", "crash").response_time_s->value, 0.0);
}

TEST(Redispatch, OfTheLastRetryComesAfterThePausesOnTheSameMember) {
  EXPECT_NEAR(run_three_members("redispatch: last", "n-1", "crash").response_time_s->value,
              0.5 * 2 / 3.0, 1e-9);
}

TEST(Redispatch, EndsWithTheRetriesOrTheClientTimeout) {
  for (const char* keys :
       {"redispatch: each, retries: 1", "redispatch: each, gives_up_after: 7s"}) {
    EXPECT_NEAR(run_three_members(keys, "n-1, n-2", "silent").request_availability->value,
                1 - 0.5 / 3, 1e-9)
        << keys;
  }
}

/// resolv.conf(5): every look-up starts at the first name server, and waits `timeout` for each.
TEST(Redispatch, ToBackupsTriesThemInOrder) {
  const std::string resolver = "backup: [n-2, n-3], redispatch: to_backup";
  EXPECT_NEAR(run_three_members(resolver, "n-1", "silent").response_time_s->value, 0.5 * 4, 1e-9);
  EXPECT_EQ(run_three_members(resolver, "n-2", "silent").response_time_s->value, 0.0);
  const ServiceEstimates two_down = run_three_members(resolver, "n-1, n-2", "silent");
  EXPECT_NEAR(two_down.response_time_s->value, 0.5 * 8, 1e-9);
  EXPECT_EQ(two_down.unavailability.value, 0.0);
  EXPECT_NEAR(run_three_members(resolver, "n-1", "errors").unavailability.value, 0.5, 1e-9);
  EXPECT_NEAR(
      run_three_members(resolver + ", retries: 1", "n-1, n-2", "silent").unavailability.value, 0.5,
      1e-9);
  // HAProxy uses a backup only after the other servers are marked down.
  EXPECT_NEAR(run_three_members("backup: [n-2, n-3], redispatch: each", "n-1", "silent")
                  .unavailability.value,
              0.5, 1e-9);
}

TEST(Redispatch, DelaysSurviveSerialisation) {
  ResponseTimeDistribution response;
  response.stages.push_back({{{1.0, true, MmcQueue(1.0, 2.0, 1)}}});
  response.retry_delays = {{0.75, 0.0}, {0.25, 4.0}};
  const ResponseTimeDistribution read = ResponseTimeDistribution::from_vector(response.to_vector());
  EXPECT_NEAR(read.mean_s(), 2.0, 1e-12);
  EXPECT_NEAR(read.survival(5.0), 0.75 * std::exp(-5.0) + 0.25 * std::exp(-1.0), 1e-7);
}

TEST(IdleBackup, TakesNoPartOfTheQueueOfAnOverloadedMember) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents: {users: {kind: client}, \"n-[1..2]\": {kind: node, capacity: 100/s}}\n"
      "groups: {g: {policy: active_active, members: n-*, backup: n-2,\n"
      "  overload: {gives_up_after: 5s}}}\n"
      "services: {s: {from: users, through: g, workload: {reads: 150/s}}}\n",
      fixed_runs(100.0, 2));
  // The wait grows by 0.5 s a second, and reaches the timeout after 10 s.
  EXPECT_NEAR(result.service().unavailability.value, 0.9, 1e-9);
}

}  // namespace
}  // namespace nines::test::redispatch_test
