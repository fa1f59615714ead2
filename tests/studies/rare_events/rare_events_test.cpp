// Rare-event sampling agrees with the exact solver and with closed forms.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/exact/exact.hpp"
#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/branches.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/rare_events/search.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/studies/rare_events/by_branches.hpp"
#include "tests/support.hpp"

namespace nines::test::rare_events_test {
namespace {

Topology of_library(const std::string& name) {
  return *load_topology_file(library_path(name)).topology;
}

class Branches : public testing::TestWithParam<const char*> {};

/// Pairs, sets of three, data that are copied back while another part fails, takeovers that end
/// before the next failure comes or do not.
TEST_P(Branches, AgreeWithTheChain) {
  const Topology topology = of_library(GetParam());
  const auto system = compile(topology, Laws::memoryless);
  ExactQuestion question;
  // The first year differs from the long run by a thousandth, and takes long to solve.
  if (effort(false, true)) question.horizon_s = kYear_s;
  const Exact exact = solve(*system, question);
  for (int seed = 1; seed <= effort(1, 20); ++seed) {
    Campaign campaign;
    campaign.seed = static_cast<std::uint64_t>(seed);
    const Estimates estimates = by_branches(topology, *system, campaign);
    for (std::size_t s = 0; s < exact.services.size(); ++s) {
      const Estimate& u = estimates.services[s].unavailability;
      const ExactService& chain = exact.services[s];
      const double right = chain.horizon ? chain.horizon->unavailability : chain.unavailability;
      const double error = (u.high - u.low) / (2.0 * 1.96);
      EXPECT_LT(std::fabs(u.value - right), 4.0 * error) << exact.services[s].name;
      EXPECT_LT(error, 0.1 * right) << exact.services[s].name;
      const Estimate& outages = estimates.services[s].outages_per_year;
      const double often = chain.horizon ? chain.horizon->outages : chain.outages_per_s * kYear_s;
      EXPECT_LT(std::fabs(outages.value - often), (outages.high - outages.low) / 0.98);
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Library, Branches,
                         testing::Values("three-of-everything", "active-active",
                                         "haproxy-keepalived", "glusterfs-replica",
                                         "n-plus-one-standby", "two-and-two", "mongodb-arbiter"),
                         [](const auto& of) {
                           std::string name = of.param;
                           std::replace(name.begin(), name.end(), '-', '_');
                           return name;
                         });

/// Nodes of which so many are needed. `service`: further keys; `more`: further sections.
std::string nodes(int count, int need, const std::string& node, const std::string& service = "",
                  const std::string& more = "") {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  n-[1..{}]: {{kind: node, {}}}\n"
      "groups: {{g: {{policy: active_active, members: n-*, need: {}}}}}\n"
      "services: {{s: {{from: users, through: g{}}}}}\n{}",
      count, node, need, service, more);
}

/// As `nines run` does without options, but after few plain runs.
Answer told(const Topology& topology, Laws laws = Laws::as_written, Campaign campaign = {}) {
  Answer answer;
  answer.system = compile(topology, laws);
  campaign.questions = campaign_for(topology).questions;
  campaign.runs = 640;
  campaign.sampling = Sampling::with_rare_events;
  answer.outcome = run_campaign(*answer.system, campaign, {}, &topology);
  answer.estimates = estimate(*answer.system, campaign, answer.outcome);
  return answer;
}

void expect_known(const Estimate& e, double exact, const std::string& what) {
  EXPECT_NEAR(e.value, exact, 4.0 * standard_error(e)) << what;
  EXPECT_LT(e.high - e.low, 0.25 * exact) << what;
}

Estimate one_less(const Estimate& e) {
  return map_falling(e, [](double p) { return 1.0 - p; });
}

/// Three of five parts must meet, for eight to fourteen nines: the effort stays the same.
TEST(Branches, KnowFourteenNinesAsWellAsEight) {
  for (const double life_h : {1e4, 1e5, 1e6}) {
    const Answer a = told(
        topology_of(nodes(5, 3, fmt::format("failures: {{f: {{mttf: {}h, mttr: 10h}}}}", life_h))));
    // In equilibrium; the first hours of a year from new are a thousandth of it.
    const double down = 10.0 / (life_h + 10.0);
    const double exact = 10 * std::pow(down, 3) * std::pow(1 - down, 2) +
                         5 * std::pow(down, 4) * (1 - down) + std::pow(down, 5);
    expect_known(a.service().unavailability, exact, std::to_string(life_h));
    EXPECT_LT(a.outcome.branches->events, 200'000U) << life_h;
  }
}

/// A pair is down at the rate 2 λ² / μ, each time for an exponential time of mean 1 / 2μ: one hour.
TEST(Branches, TellEveryFigureOfARarePair) {
  Campaign campaign;
  campaign.precision = 0.02;
  campaign.questions.at_s = {kHour_s};
  const Topology topology =
      topology_of(nodes(2, 1, "failures: {f: {mttf: 10y, mttr: 2h}}",
                        ", workload: {reads: 50/s}, downtime_cost: 1000 USD/h",
                        "objectives: {availability: 99.99 %, rto: 2h}\n"));
  const auto system = compile(topology);
  campaign.questions.availability_objective = 0.9999;
  campaign.questions.rto_s = 2 * kHour_s;
  campaign.runs = kMostRuns;
  campaign.sampling = Sampling::with_rare_events;
  const Outcome outcome = run_campaign(*system, campaign, {}, &topology);
  EXPECT_EQ(outcome.stopped_by, StoppedBy::precision);
  const Estimates all = estimate(*system, campaign, outcome);
  const ServiceEstimates& s = all.services[0];
  const double outages = 2 * 0.1 * 0.1 * 2 / 8760;
  EXPECT_LE(s.unavailability.high - s.unavailability.low, 0.04 * s.unavailability.value);
  expect_known(s.downtime_per_year_s, outages * kHour_s, "downtime");
  expect_known(s.outages_per_year, outages, "outages");
  expect_known(one_less(s.no_outage), outages, "years with an outage");
  EXPECT_NEAR(*runs_to_an_outage(s) * outages, 1.0, 0.05);
  expect_known(s.outage_length_quantiles_s->p50, std::log(2.0) * kHour_s, "median");
  expect_known(s.outage_length_quantiles_s->p95, std::log(20.0) * kHour_s, "p95");
  expect_known(s.outage_length_quantiles_s->p99, std::log(100.0) * kHour_s, "p99");
  expect_known(*s.failed_requests_per_year, 50 * outages * kHour_s, "failed requests");
  expect_known(one_less(*s.request_availability), outages / 8760, "their share");
  expect_known(all.costs->all, 1000 * outages, "cost");
  expect_known(one_less(all.objectives[0].met), outages * std::exp(-0.876), "availability missed");
  expect_known(one_less(all.objectives[1].met), outages * std::exp(-2.0), "rto missed");
  EXPECT_EQ(s.unlisted_share.value, 0.0);
  EXPECT_LT(s.unlisted_share.high, 0.02);
}

/// The horizon cuts off one outage in five: their lengths stay exponential.
TEST(Branches, TellLengthsThatTheHorizonCutsOff) {
  Campaign campaign;
  campaign.horizon_s = 6 * kHour_s;
  const Answer a = told(topology_of(nodes(2, 1, "failures: {f: {mttf: 10y, mttr: 2h}}")),
                        Laws::as_written, campaign);
  expect_known(a.service().outage_length_quantiles_s->p50, std::log(2.0) * kHour_s, "median");
  // Each is down with q (1 - exp(-μ t)); the mean of the square of the bracket over three repairs.
  const double young = 1.0 + (2.0 * std::expm1(-3.0) - 0.5 * std::expm1(-6.0)) / 3.0;
  expect_known(a.service().unavailability, std::pow(2.0 / 87600, 2) * young, "from new");
}

/// In the long run only the means of independent parts matter.
TEST(Branches, KnowTheLongRunOfAnyDistributions) {
  Campaign campaign;
  campaign.steady_state = true;
  const Answer a = told(topology_of(nodes(3, 1,
                                          "failures: {f: {time_to_failure: weibull(shape=2 "
                                          "mean=2y), time_to_repair: lognormal(mean=8h cv=1.5)}}",
                                          "",
                                          "objectives: {availability: 99.9 %, service_hours: "
                                          "{days: mon-fri, hours: 08:00-18:00}}\n")),
                        Laws::as_written, campaign);
  const double exact = std::pow(8.0 / (17520 + 8), 3);
  expect_known(a.service().unavailability, exact, "all hours");
  expect_known(one_less(a.service().figures.back().estimate), exact, "service hours");
}

/// Most outages of so short a horizon are of a failure before it.
TEST(Branches, KnowTheLongRunFromShortRuns) {
  Campaign campaign;
  campaign.steady_state = true;
  campaign.horizon_s = kHour_s;
  const Answer a = told(topology_of(nodes(2, 1, "failures: {f: {mttf: 10y, mttr: 2h}}")),
                        Laws::as_written, campaign);
  expect_known(a.service().unavailability, std::pow(2.0 / 87600, 2), "");
}

/// The same nodes under another policy, with its keys.
std::string with_policy(std::string text, const std::string& policy) {
  const std::size_t at = text.find("active_active");
  return text.replace(at, text.find('}', at) - at, policy + ", members: n-*");
}

/// One takeover in 100,000 waits for a person, which makes half of the downtime.
TEST(Branches, SeeRareBadLuckAfterOneFailure) {
  const Answer a =
      told(topology_of(with_policy(nodes(2, 1, "failures: {f: {mttf: 100y, mttr: 4h}}"),
                                   "active_standby, automatic: 99.999 %, otherwise: 4h")),
           Laws::memoryless);
  expect_known(a.service().unavailability, solve(*a.system, {}).services[0].unavailability, "");
}

/// A cold or warm standby ages in full only once the failure of the active member is noticed.
TEST(Branches, ForceAStandbyWhenItWakes) {
  for (const std::string dormancy : {"0 %", "10 %"}) {
    const Answer a =
        told(topology_of(with_policy(
                 nodes(2, 1, "failures: {f: {mttf: 5y, mttr: 2h}}"),
                 "active_standby, detection: {delay: {down: 0.05s}}, dormancy: " + dormancy)),
             Laws::memoryless);
    expect_known(a.service().unavailability, solve(*a.system, {}).services[0].unavailability,
                 dormancy);
  }
}

/// With two of four down a queue grows at 20 a second. After 20 s it holds two seconds of work, and
/// retries keep the service down for the rest of the year: no cut set says so.
TEST(Branches, SeeAnOverloadThatOutlastsItsFailures) {
  const Answer a = told(
      topology_of(with_policy(nodes(4, 1, "capacity: 100/s, failures: {f: {mttf: 2y, mttr: 2min}}",
                                    ", workload: {reads: 220/s}"),
                              "active_active, overload: {gives_up_after: 2s, tries_again: 1}")));
  const double pairs = 4 * 3 * 0.5 * 0.5 * 120 / kYear_s;
  expect_known(a.service().outages_per_year, pairs * std::exp(-20.0 / 60), "");
}

/// One write a year is lost by the lag, and twenty with both disks and half a day since the backup.
TEST(Branches, LookForLargeLossesBehindPreciseSmallOnes) {
  const Topology topology = topology_of(
      with_policy(nodes(2, 1, "failures: {f: {mttf: 5y, mttr: 1h, destroys_data: true}}",
                        ", workload: {writes: 50/s}"),
                  "primary_replica, detection: perfect, takeover: 10min, replication: {lag: "
                  "100ms}, backup: {every: "
                  "1d, restore: 1h}"));
  const auto system = compile(topology);
  Campaign campaign;
  campaign.runs = kMostRuns;
  campaign.sampling = Sampling::with_rare_events;
  campaign.precision = 0.05;
  campaign.precision_of = "lost_writes_per_year";
  const Estimates all = estimate(*system, campaign, run_campaign(*system, campaign, {}, &topology));
  expect_known(all.groups[0].losses->lost_writes_per_year, 1 + 2 * 0.2 * 0.2 / 8760 * 50 * 43200,
               "");
}

/// One takeover in 160,000 takes longer than twelve times its mean; no run sees one.
TEST(Branches, LeaveRoomForMissesThatTheyDoNotForce) {
  const Answer a = told(topology_of(with_policy(
      nodes(2, 1, "failures: {f: {mttf: 10y, mttr: 4min}}", "", "objectives: {rto: 12min}\n"),
      "active_standby, detection: perfect, takeover: exponential(mean=1min)")));
  ASSERT_TRUE(a.outcome.branches);
  EXPECT_GT(1.0 - a.estimates.objectives[0].met.low, 0.1 * std::exp(-12.0));
}

/// With two of three down a third of the requests fail: far more than in outages.
TEST(Branches, CountRequestsThatFailWithoutAnOutage) {
  const Answer a =
      told(topology_of(nodes(3, 1, "capacity: 100/s, failures: {f: {mttf: 10y, mttr: 2h}}",
                             ", workload: {reads: 150/s}")));
  expect_known(*a.service().failed_requests_per_year, 50 * 3 * std::pow(2.0 / 87600, 2) * kYear_s,
               "");
}

/// One crew for all: the birth and death chain has 60 (λ / μ)³ for three that are down.
TEST(Branches, KnowPartsThatWaitForACrew) {
  const Answer a =
      told(topology_of(nodes(5, 3, "failures: {f: {mttf: 100000h, mttr: 10h, repair: {crew: ops}}}",
                             "", "crews: {ops: {size: 1}}\n")));
  expect_known(a.service().unavailability, 6e-11, "");
}

/// A building that is lost once in a million years makes half of the downtime.
TEST(Branches, SeeARareSinglePointBesideFrequentFailures) {
  const Answer a = told(
      topology_of(nodes(2, 1, "domain: hall, failures: {f: {mttf: 1000h, mttr: 6min}}", "",
                        "domains: {hall: {failures: {fire: {mttf: 1000000y, mttr: 87.6h}}}}\n")));
  expect_known(a.service().unavailability, 1e-8 + 0.99e-8, "");
}

/// Each of a pair is away for an hour a week, and the other fails meanwhile, for a minute.
TEST(Branches, BeginWithPlannedWork) {
  const Answer a = told(
      topology_of(nodes(2, 1, "failures: {f: {mttf: 100y, time_to_repair: 1min}}", "",
                        "work: {patches: {of: g, when: {every: 1week, day: wed}, takes: 1h}}\n")));
  const double outages = 52 * 2 / (100.0 * 8760);
  expect_known(a.service().outages_per_year, outages, "outages");
  expect_known(a.service().downtime_per_year_s, 59.5 * outages, "downtime");
}

TEST(Branches, KnowRareLossesAsTheChainDoes) {
  for (const char* name : {"raid-6", "glusterfs-replica"}) {
    const Answer a = told(of_library(name), Laws::memoryless);
    const ExactGroup exact = solve(*a.system, {}).groups.front();
    expect_known(a.estimates.groups.front().losses->data_losses_per_year,
                 *exact.data_losses_per_s * kYear_s, name);
  }
}

/// Most of the downtime comes when all pods have been left on one worker, days before.
TEST(Branches, FollowCrowdedHosts) {
  Campaign campaign;
  campaign.horizon_s = 20 * 24 * kHour_s;
  const Answer a =
      told(topology_of("nines: 1\ncomponents:\n  users: {kind: client}\n"
                       "  w-[1..3]: {kind: node, failures: {f: {mttf: 1y, mttr: 2h}}}\n"
                       "  p-[1..3]: {kind: node, runs_on: {hosts: w-*, start: 5min}}\n"
                       "groups: {g: {policy: active_active, members: p-*}}\nservices: {s: {from: "
                       "users, through: g}}\n"),
           Laws::memoryless, campaign);
  ExactQuestion question;
  question.horizon_s = campaign.horizon_s;
  expect_known(a.service().unavailability,
               solve(*a.system, question).services[0].horizon->unavailability, "");
}

/// One machine in a hundred has a fault that shows within some ten years; all others never fail.
TEST(Branches, CountLivesThatMayNeverEnd) {
  const Answer a =
      told(topology_of(nodes(2, 1, "domain: a, failures: {f: {mttf: 1000y, mttr: 5h}}", "",
                             "domains: {a: {failures: {f: {time_to_failure: mixture(99%=never "
                             "1%=exponential(mean=10y)), mttr: 5h}}}}\n")));
  expect_known(a.service().unavailability, 0.01 * -std::expm1(-0.1) * 5.0 / 8760.0, "");
}

/// Two of three repairs take no time at all: the third still counts for what it is.
TEST(Branches, TakeRepairsOfNoTimeForWhatTheyAre) {
  const Answer a = told(topology_of(
      nodes(2, 1, "failures: {f: {mttf: 1000h, time_to_repair: empirical(0s 0s 1h)}}")));
  expect_known(a.service().unavailability, std::pow(1.0 / 3001.0, 2), "");
}

/// Of the web shop, the set that matters most is kept from the method.
TEST(Branches, FindASetThatWasKeptFromThemOrWarn) {
  const Topology topology = of_library("web-shop");
  const auto system = compile(topology);
  const std::atomic<bool> never{false};
  const SourceList sources(*system);
  FailureSets all(*system, sources);
  add_cut_sets(topology, *system, all);
  const CutSet gone =
      std::max_element(all.all().begin(), all.all().end(), [&](const auto& a, const auto& b) {
        return all.likely(a) < all.likely(b);
      })->parts;
  for (std::uint64_t seed = 1; seed <= effort(2U, 100U); ++seed) {
    FailureSets sets(*system, sources);
    for (const FailureSets::Set& set : all.all()) {
      if (set.parts != gone) sets.add(Harms::downtime(0), set.parts);
    }
    Campaign campaign;
    campaign.seed = seed;
    const auto worker = make_worker(*system, campaign, {}, plan_branches(*system, campaign, sets));
    Outcome outcome;
    merge_branch_block(outcome, static_cast<RunsSummary&>(*worker->block(0, 2000, never).summary));
    EXPECT_TRUE(has_unlisted_sets(estimate(*system, campaign, outcome).services[0])) << seed;
    search_for_sets(*system, sources, seed, never, sets);
    EXPECT_TRUE(sets.has(gone)) << seed;
  }
}

TEST(Branches, AreTheSameOnAnyNumberOfThreads) {
  for (const char* name : {"web-shop", "raid-6"}) {
    const auto on = [&](unsigned threads) {
      Campaign campaign;
      campaign.threads = threads;
      return to_bytes(*told(of_library(name), Laws::as_written, campaign).outcome.branches);
    };
    const std::string alone = on(1);
    EXPECT_TRUE(alone == on(2) && alone == on(7)) << name;
  }
}

/// Nine nines after a second: what no number of plain runs could tell.
TEST(Branches, TellWhatPlainRunsCannot) {
  const Topology topology = of_library("three-of-everything");
  const auto system = compile(topology);
  Campaign campaign = campaign_for(topology);
  campaign.sampling = Sampling::as_needed;
  const Outcome outcome = run_campaign(*system, campaign, {}, &topology);
  const ServiceEstimates s = estimate(*system, campaign, outcome).services[0];
  EXPECT_GT(s.runs_with_copies, 0U);
  EXPECT_LT(s.nines.high - s.nines.low, 0.1);
  EXPECT_EQ(s.by_set.front().names.size(), 3U);
  campaign.sampling = Sampling::plain_as_needed;
  EXPECT_TRUE(estimate(*system, campaign, run_campaign(*system, campaign, {}, &topology))
                  .services[0]
                  .none_seen);
}

}  // namespace
}  // namespace nines::test::rare_events_test
