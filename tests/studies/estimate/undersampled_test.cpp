// Whether a result says when it is sure of half the truth.
#include "studies/estimate/undersampled.hpp"

#include <random>

#include <fmt/format.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/exact/exact.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/support.hpp"

namespace nines::test::seldom_test {
namespace {

/// Takeovers of seconds, every few weeks, hide that both hosts are gone at once: about half of the
/// downtime, once in 2,200 years if a host lives for two, and once in 160 if for 200 days.
Topology hidden(const char* life, const char* takeover) {
  return topology_of(fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
      "  lb-[1..2]: {{kind: node, failures: {{crash: {{mttf: 60d, mttr: 3min}}, host: {{mttf: {}, "
      "mttr: 8h}}}}}}\n"
      "groups: {{edge: {{policy: active_standby, members: lb-*, detection: {{delay: {{down: "
      "{}}}}}}}}}\nservices: {{site: {{from: users, through: edge}}}}\n",
      life, takeover));
}

/// An interval that misses the truth must come with a word.
TEST(Seldom, NamesWhatAnIntervalMisses) {
  const Topology topology = hidden("2y", "1s");
  const auto system = compile(topology, Laws::memoryless);
  const double exact = solve(*system, ExactQuestion{}).services[0].unavailability;
  const int seeds = effort(60, 400);
  int missed = 0;
  int silent = 0;
  int named = 0;
  for (int seed = 1; seed <= seeds; ++seed) {
    Campaign campaign;
    campaign.seed = static_cast<std::uint64_t>(seed);
    campaign.runs = 2000;
    const Outcome outcome = run_campaign(*system, campaign);
    Estimates estimates = estimate(*system, campaign, outcome);
    note_seldom_seen(topology, *system, campaign, outcome.summary, estimates);
    const ServiceEstimates& service = estimates.services[0];
    const bool misses = exact < service.unavailability.low || exact > service.unavailability.high;
    missed += misses ? 1 : 0;
    silent += misses && service.seldom.empty() ? 1 : 0;
    named += service.seldom.empty() ? 0 : 1;
    if (service.seldom.empty()) continue;
    EXPECT_EQ(service.seldom[0].names, (std::vector<std::string>{"lb-1/host", "lb-2/host"}));
  }
  EXPECT_GT(missed, seeds / 10);  // else there is nothing to say
  EXPECT_LE(silent, 8 * seeds / 100);
  EXPECT_LT(named, seeds);
}

/// The takeovers alone are known to 10 % after some hundred runs, at half of the truth.
TEST(Precision, IsNotReachedInDoubt) {
  const Topology topology = hidden("200d", "5s");
  const auto system = compile(topology, Laws::memoryless);
  const double exact = solve(*system, ExactQuestion{}).services[0].unavailability;
  const int seeds = effort(1, 100);
  int missed = 0;
  for (int seed = 1; seed <= seeds; ++seed) {
    Campaign campaign;
    campaign.seed = static_cast<std::uint64_t>(seed);
    campaign.runs = kMostRuns;
    campaign.precision = 0.1;
    const Outcome outcome = run_campaign(*system, campaign, {}, &topology);
    EXPECT_EQ(outcome.stopped_by, StoppedBy::precision);
    const Estimate u = estimate(*system, campaign, outcome).services[0].unavailability;
    EXPECT_NEAR(u.value, exact, 0.3 * exact) << seed;
    missed += exact < u.low || exact > u.high ? 1 : 0;
  }
  EXPECT_LE(missed, 1 + seeds / 10);
}

/// An experiment without a number has 10,000 runs if these are enough or more would not help, and
/// else more: as many on one thread as on two.
TEST(AsNeeded, GoesOnWhereItHelps) {
  const auto runs = [](const Topology& topology, unsigned threads) {
    const auto system = compile(topology);
    Campaign campaign = campaign_for(topology);
    campaign.sampling = Sampling::plain_as_needed;
    campaign.threads = threads;
    const Outcome outcome = run_campaign(*system, campaign, {}, &topology);
    return std::pair(outcome.summary.runs, to_bytes(outcome.summary));
  };
  const auto of_library = [](const char* name) {
    return Topology(*load_topology_file(library_path(name)).topology);
  };
  EXPECT_EQ(runs(of_library("one-server"), 2).first, 10'000U);           // known
  EXPECT_EQ(runs(of_library("three-of-everything"), 2).first, 10'000U);  // hopeless
  const auto alone = runs(hidden("200d", "5s"), 1);
  EXPECT_GT(alone.first, 15'000U);
  EXPECT_EQ(alone, runs(hidden("200d", "5s"), 2));
}

/// What a run of a year of them says, with what it says of failures that were seldom seen.
ServiceEstimates told_of(const std::string& text, std::uint64_t runs) {
  const Topology topology = topology_of(text);
  const auto system = compile(topology);
  Campaign campaign;
  campaign.runs = runs;
  const Outcome outcome = run_campaign(*system, campaign);
  Estimates estimates = estimate(*system, campaign, outcome);
  note_seldom_seen(topology, *system, campaign, outcome.summary, estimates);
  return estimates.services[0];
}

/// Thousands of outages that come as regularly as these have less spread than those of Poisson.
TEST(Seldom, SaysNothingOfWhatComesRegularly) {
  const char* const laws[] = {"time_to_failure: weibull(shape=3 mean=10d), mttr: 1h",
                              "time_to_failure: gamma(mean=10d cv=0.3), time_to_repair: 1h",
                              "time_to_failure: 10d, time_to_repair: 1h",
                              "time_to_failure: uniform(9d 11d), mttr: 1h",
                              "mttf: 10d, mttr: 30d",
                              "time_to_failure: weibull(shape=3 mean=4y), mttr: 12h"};
  for (const char* const law : laws) {
    const ServiceEstimates s = told_of(
        "nines: 1\n"
        "components: {u: {kind: client}, n: {kind: node, failures: {f: {" +
            std::string(law) +
            "}}}}\n"
            "groups: {g: {policy: active_active, members: n}}\n"
            "services: {s: {from: u, through: g}}\n",
        1280);
    EXPECT_TRUE(s.seldom.empty()) << law;
  }
}

/// Runs that are all alike make the figure together, however few they are. One alone tells nothing
/// of others, and few that differ much tell little.
TEST(FewRuns, CarryTheDowntimeWhereTheyDiffer) {
  const auto few = [](std::uint64_t runs, const std::string& failures, const std::string& more) {
    Campaign campaign;
    campaign.runs = runs;
    const Answer a =
        ask("nines: 1\ncomponents: {u: {kind: client}, \"w-[1..2]\": {kind: node" + failures +
                "}}\ngroups: {g: {policy: active_active, members: w-*, need: 2}}\n"
                "services: {s: {from: u, through: g}}\n" +
                more,
            campaign);
    return rests_on_few_runs(a.service());
  };
  const std::string work = "work: {p: {of: g, when: {every: 7d}, takes: 10min}}\n";
  EXPECT_FALSE(few(64, "", work));
  EXPECT_FALSE(few(2, "", work));
  EXPECT_TRUE(few(1, "", work));
  EXPECT_TRUE(
      few(64, ", failures: {often: {mttf: 30d, mttr: 1min}, fire: {mttf: 30y, mttr: 20d}}", ""));
}

/// A generator that stands still does not wear: it stops while the mains are away, once in fifteen
/// times, and not as often as if it ran all year.
TEST(Seldom, KnowsThatTheStandbyRests) {
  const std::string power =
      "nines: 1\n"
      "components:\n"
      "  u: {kind: client}\n"
      "  mains: {kind: node, failures: {outage: {mttf: 270d, mttr: 4h}}}\n"
      "  generator: {kind: node, failures: {stops: {mttf: 60h, mttr: 8h}}}\n"
      "groups: {power: {policy: active_standby, members: [mains, generator], dormancy: 0 %, "
      "detection: perfect, takeover: 15s, failback: automatic}}\n"
      "services: {s: {from: u, through: power}}\n";
  EXPECT_TRUE(told_of(power, 12'800).seldom.empty());
}

/// Chains of one to three groups with one or two members each, whose parts crash for minutes or are
/// away for hours: seldom, or again and again.
std::string some_topology(std::mt19937_64& luck) {
  const auto pick = [&](std::initializer_list<const char*> of) {
    return std::string(of.begin()[luck() % of.size()]);
  };
  std::string components = "nines: 1\ncomponents:\n  u: {kind: client}\n";
  std::string groups = "groups:\n";
  std::string through;
  const auto count = 1 + luck() % 3;
  for (std::uint64_t g = 0; g < count; ++g) {
    const std::string name(1, static_cast<char>('a' + g));
    const bool pair = luck() % 4 != 0;
    components +=
        fmt::format("  {}-[1..{}]: {{kind: node, failures: {{crash: {{mttf: {}, mttr: {}}}", name,
                    pair ? 2 : 1, pick({"20d", "60d", "200d"}), pick({"2min", "10min", "1h"}));
    if (luck() % 2 != 0) {
      components += fmt::format(", broken: {{mttf: {}, mttr: {}}}", pick({"1y", "3y", "20y"}),
                                pick({"4h", "1d", "5d"}));
    }
    components += "}}\n";
    const bool standby = pair && luck() % 2 != 0;
    groups +=
        fmt::format("  {}: {{policy: {}, members: {}-*}}\n", name,
                    standby ? "active_standby, detection: perfect, takeover: 10s, dormancy: " +
                                  pick({"0 %", "50 %", "100 %"})
                            : "active_active",
                    name);
    through += (through.empty() ? "" : ", ") + name;
  }
  return components + groups + "services: {s: {from: u, through: [" + through + "]}}\n";
}

/// Where no word comes, the intervals of 95 % cover the exact values: of so many topologies no more
/// are missed than five standard errors above one in twenty. And most come without a word.
TEST(Seldom, IsSilentOnlyWhereIntervalsCover) {
  std::mt19937_64 luck(7);
  const int topologies = effort(40, 1200);
  int silent = 0;
  int missed = 0;
  for (int i = 0; i < topologies; ++i) {
    const std::string text = some_topology(luck);
    SCOPED_TRACE(text);
    const Topology topology = topology_of(text);
    const auto system = compile(topology, Laws::memoryless);
    Campaign campaign;
    campaign.seed = static_cast<std::uint64_t>(i);
    campaign.runs = 128;
    campaign.horizon_s = 3 * kYear_s;  // the start, with all new, hardly matters
    ExactQuestion question;
    question.most_states_of_whole = 0;
    const double exact = solve(*system, question).services[0].unavailability;
    const Outcome outcome = run_campaign(*system, campaign);
    Estimates estimates = estimate(*system, campaign, outcome);
    note_seldom_seen(topology, *system, campaign, outcome.summary, estimates);
    const ServiceEstimates& s = estimates.services[0];
    if (is_too_narrow(s)) continue;
    ++silent;
    missed += exact < s.unavailability.low || exact > s.unavailability.high ? 1 : 0;
  }
  EXPECT_GT(silent, topologies / 2);
  EXPECT_LE(missed, 0.05 * silent + 5.0 * std::sqrt(0.05 * 0.95 * silent));
  std::printf("%d of %d without a word, of which %d miss\n", silent, topologies, missed);
}

}  // namespace
}  // namespace nines::test::seldom_test
