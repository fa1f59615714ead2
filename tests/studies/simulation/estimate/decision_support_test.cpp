// Tests the results that support a decision: per-service objectives, input uncertainty,
// sensitivity, blind spots, capacity shortfalls and the summary.
#include <regex>
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/summary/summary.hpp"
#include "studies/simulation/assessment/bottleneck.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/assumption_check.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/sweeps/sensitivity.hpp"
#include "tests/support/support.hpp"
#include "topologies/structure/blind_spots.hpp"

namespace nines::test::decision_support_test {
namespace {

LoadResult load_or_throw(const std::string& text) {
  LoadResult loaded = load_topology("test.yaml", "nines: 1\n" + text, "");
  if (!loaded.topology)
    throw std::invalid_argument(format_diagnostics(loaded.errors, loaded.source));
  return loaded;
}

Estimate met_probability(const Estimates& estimates, const std::string& name,
                         const std::string& subject) {
  for (const ObjectiveEstimate& o : estimates.objectives) {
    if (key_of(o.kind) == name && o.subject == subject) return o.met_probability;
  }
  throw std::invalid_argument("no objective " + name + " of " + subject);
}

/// `a` has a 10 min outage once a year, and `b` a 20 min outage once in two years. `c` stays up,
/// but fails half of its requests for 20 min once a year.
const char* const kThreeServicesYaml = R"(components:
  users: {kind: client}
  a: {kind: node, failures: {f: {mttf: 1y, time_to_repair: 10min}}}
  b: {kind: node, failures: {f: {mttf: 2y, time_to_repair: 20min}}}
  c: {kind: node, capacity: 100/s, failures: {f: {mttf: 1y, time_to_repair: 20min, degraded: 25 %}}}
groups:
  ga: {policy: active_active, members: a}
  gb: {policy: active_active, members: b}
  gc: {policy: active_active, members: c}
services:
  a: {from: users, through: ga, objectives: {availability: 99.995 %}}
  b: {from: users, through: gb, objectives: {rto: 15min}}
  c: {from: users, through: gc, workload: {reads: 50/s}}
objectives: {availability: 99.999 %, requests: 99.997 %, rto: 30min}
)";

TEST(Objectives, PerServiceProbabilitiesMatchThePoissonDistribution) {
  const LoadResult loaded = load_or_throw(kThreeServicesYaml);
  const System& system = loaded.topology->system();
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.runs = quick_or_long(20'000U, 80'000U);
  const Estimates estimates = estimate(system, campaign, run_campaign(system, campaign));
  const double at_most_two_outages = 2.5 * std::exp(-1.0);  // 99.995 % allows 26 min a year
  expect_agrees(met_probability(estimates, "availability", "a"), at_most_two_outages,
                "own availability", true);
  expect_agrees(met_probability(estimates, "availability", "b"), std::exp(-0.5),
                "that of the topology", true);
  expect_agrees(met_probability(estimates, "availability", ""),
                at_most_two_outages * std::exp(-0.5) * std::exp(-1.0), "all at once", true);
  expect_agrees(met_probability(estimates, "rto_s", "b"), std::exp(-0.5), "own rto", true);
  expect_agrees(met_probability(estimates, "rto_s", ""), std::exp(-0.5), "rto of all", true);
  expect_agrees(met_probability(estimates, "requests", "c"), 2.0 * std::exp(-1.0),
                "16 min of requests", true);
  EXPECT_EQ(met_probability(estimates, "requests", "").value,
            met_probability(estimates, "requests", "c").value);
  EXPECT_EQ(met_probability(estimates, "rto_s", "a").value, 1.0);
  expect_agrees(met_probability(estimates, "availability", "c"), std::exp(-1.0),
                "no partial outage", true);
  EXPECT_THROW(met_probability(estimates, "requests", "a"), std::invalid_argument);
}

TEST(Objectives, PerServiceResultsAreOmittedForSummariesOfOlderReleases) {
  const LoadResult loaded = load_or_throw(kThreeServicesYaml);
  const System& system = loaded.topology->system();
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.runs = 64;
  const RunsSummary current_summary = run_campaign(system, campaign).summary;
  RunsSummary old_summary = current_summary;
  for (ServiceSummary& service : old_summary.services)
    service.extra_measure_sums.erase(kViolatingRuns);
  EXPECT_THROW(met_probability(estimate(system, campaign, old_summary), "availability", "a"),
               std::invalid_argument);
}

/// Returns a redundant pair. Its unavailability, (mttr / mttf)², is too small for plain runs.
std::string redundant_pair_yaml(const std::string& mode_keys) {
  return fmt::format(R"(components:
  users: {{kind: client}}
  lb: {{kind: node, failures: {{f: {{mttf: 1e9y (1e8y..1e10y), mttr: 1s}}}}}}
  n-[1..2]: {{kind: node, failures: {{f: {{{}}}}}}}
groups: {{edge: {{policy: active_active, members: lb}}, g: {{policy: active_active, members: n-*}}}}
services: {{app: {{from: users, through: [edge, g]}}}}
)",
                     mode_keys);
}

Campaign adaptive_sampling_campaign() {
  Campaign campaign;
  campaign.effort = Effort::standard;
  return campaign;
}

TEST(QuickUncertainty, RangeOfARareOutageMatchesItsFormula) {
  const LoadResult loaded =
      load_or_throw(redundant_pair_yaml("mttf: 4y (1y..16y), mttr: 1h (59min..61min)"));
  const CampaignOutcome outcome = run_campaign(
      loaded.topology->system(), adaptive_sampling_campaign(), {}, loaded.topology.get());
  const ServiceUncertainty uncertainty =
      propagate_uncertainty_within_cpu_budget(loaded, adaptive_sampling_campaign(), outcome)
          .value_or(InputUncertainty{})
          .services.at(0);
  // The 95th percentile of a symmetric triangular distribution on [-1, 1] is 1 - sqrt(0.1).
  const double nominal = std::pow(kHour_s / (4 * kYear_s), 2);
  const double p95_factor = std::pow(4.0, 2 * (1.0 - std::sqrt(0.1)));
  // The Latin hypercube has 60 strata; at these percentiles one stratum spans a factor of 1.16.
  EXPECT_NEAR(std::log(uncertainty.unavailability.p95 / nominal), std::log(p95_factor), 0.25);
  EXPECT_NEAR(std::log(uncertainty.unavailability.p05 / nominal), -std::log(p95_factor), 0.25);
  ASSERT_EQ(uncertainty.dominant_input_offsets.size(), 1U);
  EXPECT_EQ(uncertainty.dominant_input_offsets[0], loaded.source.text().find("4y (1y"));
}

TEST(QuickUncertainty, ReturnsNothingIfASampleIsAnInvalidTopology) {
  const LoadResult loaded = load_or_throw(R"(components:
  users: {kind: client}
  a: {kind: node, capacity: 100/s (30/s..200/s), failures: {f: {mttf: 1y, mttr: 1h}}}
groups: {g: {policy: active_active, members: a}}
services: {s: {from: users, through: g, serves_at_least: 90 %, workload: {reads: 50/s}}}
)");
  Campaign campaign;
  campaign.runs = 64;
  EXPECT_FALSE(propagate_uncertainty_within_cpu_budget(
      loaded, campaign, run_campaign(loaded.topology->system(), campaign)));
}

TEST(InputEffects, AreQuadraticForARedundantPair) {
  const InputSensitivityResults sensitivity = measure_input_effects(
      load_or_throw(redundant_pair_yaml("mttf: 1y, time_to_repair: lognormal(median=3h p95=9h)")),
      adaptive_sampling_campaign());
  ASSERT_EQ(sensitivity.effects.size(), 4U);
  for (const InputSensitivity& effect : sensitivity.effects) {
    const double ratio_when_doubled = effect.input.display_name() == "n-[1..2] f mttf" ? 0.25
                                      : effect.input.key_path.ends_with("repair")      ? 4.0
                                                                                       : 1.0;
    EXPECT_NEAR(effect.low_and_high_downtime_ratios[1].value_or(0.0), ratio_when_doubled,
                0.15 * ratio_when_doubled)
        << effect.input.key_path;
    EXPECT_NEAR(effect.low_and_high_downtime_ratios[0].value_or(0.0), 1.0 / ratio_when_doubled,
                0.15 / ratio_when_doubled)
        << effect.input.key_path;
    EXPECT_EQ(effect.magnitude() > 0, &effect < &sensitivity.effects[2]);
  }
}

std::string two_zone_yaml(const std::string& zone_keys, const std::string& db_keys = "") {
  return fmt::format(R"(domains: {{"zone-[1..2]": {}}}
components:
  users: {{kind: client}}
  web-[1..6]: {{kind: node, type: server, capacity: 200/s}}
  db-[1..2]: {{kind: node, type: server}}
types:
  server: {{domain: {{spread: [zone-1, zone-2]}}, failures: {{f: {{mttf: 1y, mttr: 1h}}}}}}
groups:
  web: {{policy: active_active, members: web-*}}
  db: {{policy: active_standby, members: db-*{}}}
services: {{shop: {{from: users, through: [web, db], workload: {{reads: 850/s}}}}}}
)",
                     zone_keys, db_keys);
}

TEST(BlindSpots, DisappearWhenTheMissingFailuresAreModelled) {
  const LoadResult perfect_zones = load_or_throw(two_zone_yaml("{}"));
  EXPECT_EQ(find_failure_model_omissions(*perfect_zones.topology).never_failing_infrastructure,
            (std::vector<std::string>{"zone-1", "zone-2"}));
  EXPECT_TRUE(find_failure_model_omissions(*perfect_zones.topology).has_no_common_cause);
  const LoadResult failing_zones = load_or_throw(two_zone_yaml("{part: zone}"));
  const FailureModelOmissions spots = find_failure_model_omissions(*failing_zones.topology);
  EXPECT_TRUE(spots.never_failing_infrastructure.empty() && !spots.has_no_common_cause);
  ASSERT_EQ(spots.groups_without_common_cause.size(), 1U);
  EXPECT_EQ(spots.groups_without_common_cause[0]->name, "db");
  const LoadResult with_human_error = load_or_throw(
      two_zone_yaml("{part: zone}", ", mistakes: {share: 1 %, strikes: all, takes: 1h}"));
  EXPECT_TRUE(
      find_failure_model_omissions(*with_human_error.topology).groups_without_common_cause.empty());
}

TEST(BlindSpots, IncludeLossesThatWouldViolateAnRpo) {
  const auto omissions = [](const std::string& domain_failure, const std::string& group) {
    const LoadResult loaded = load_or_throw(
        "domains: {site: {failures: {f: " + domain_failure +
        "}}}\ncomponents:\n  users: {kind: client}\n  db-[1..3]: {kind: node, domain: site, "
        "failures: {disk: {mttf: 3y, mttr: 1h, destroys_data: true}}}\n"
        "groups: {db: {members: db-*, " +
        group + "}}\nservices: {s: {from: users, through: db}}\n");
    const FailureModelOmissions found = find_failure_model_omissions(*loaded.topology);
    const auto omits_lag = [](const Assumption& a) { return a.keys[0].path.back() == "lag"; };
    return std::pair(found.has_no_replicated_data_loss,
                     std::ranges::count_if(find_assumptions(*loaded.topology), omits_lag));
  };
  const std::string outage = "{mttf: 4y, mttr: 3h}";
  const std::string backed_up =
      "policy: primary_replica, replication: {}, backup: {every: 1d, restore: 1h}";
  const std::string quorum =
      "policy: quorum, election: {delay: {takes: 12s}}, recovery: 2h, write_quorum: ";
  EXPECT_TRUE(omissions(outage, backed_up).first);
  EXPECT_FALSE(omissions("{mttf: 9y, strike: {mode: disk}}", backed_up).first);
  EXPECT_EQ(omissions(outage, quorum + "1").second, 1);
  EXPECT_EQ(omissions(outage, quorum + "2").second, 0);
}

TEST(Shortfall, NamesTheFailureThatLeavesTheLeastCapacity) {
  const CapacityShortfall shortfall =
      find_capacity_shortfall(*load_or_throw(two_zone_yaml("{}")).topology, kYear_s)
          .value_or(CapacityShortfall{});
  EXPECT_EQ(shortfall.failed_domain_or_member + ": " + shortfall.bottleneck.describe(),
            "zone-1: load 850/s, capacity 600/s in 'web'");
  const std::string within_capacity =
      std::regex_replace(two_zone_yaml("{}"), std::regex("850/s"), "600/s");
  EXPECT_FALSE(find_capacity_shortfall(*load_or_throw(within_capacity).topology, kYear_s));
}

TEST(Summary, NeverRoundsAnAvailabilityUp) {
  const auto digits = [](double lost, double half_width) {
    return report::format_availability_digits({lost, lost - half_width, lost + half_width});
  };
  EXPECT_EQ(digits(1.004e-4, 2e-5), "99.989");
  EXPECT_EQ(digits(1e-4, 2e-5), "99.990");
  EXPECT_EQ(digits(1.004e-4, 2e-7), "99.98996");
  EXPECT_EQ(digits(0.30448, 4e-4), "69.55");
  EXPECT_EQ(digits(0.30448, 2e-2), "70");
  EXPECT_EQ(digits(0.104, 2e-2), "89");
  EXPECT_EQ(digits(1.0 - 2e-5, 1e-5), "0.002");
  EXPECT_EQ(digits(1.0, 0.0), "0");
}

TEST(Summary, KeepsAPercentSignOnTheLineOfItsNumber) {
  EXPECT_EQ(report::wrap_text("failover 29 %, other", 11, ""), "failover\n29 %, other");
}

TEST(Summary, IsShortAndTranslatedForEveryLibraryTopology) {
  constexpr std::size_t kMaxRows = 30;  // including blank and continuation lines
  const std::regex english_words("\\b(the|of|in|and|down|year|with)\\b(?!-)");
  for (const std::string& name : library_topology_names()) {
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    const LazilyCompiledTopology& topology = *loaded.topology;
    Campaign campaign = default_campaign(topology);
    campaign.runs = 4;
    campaign.horizon_s = kYear_s / 4;
    // Without trials of events, which add the table of incidents.
    DesignDriver driver(
        std::make_shared<CompiledDesign>(compile_design(topology.system(), &topology, campaign)));
    driver.follow_stopping_rules();
    driver.request_typical_runs();
    run_drivers({&driver}, {1});
    const CampaignOutcome& outcome = driver.outcome();
    Assessment estimates = driver.assessment();
    name_assumptions_that_matter(driver, {1}, estimates);
    for (const report::Language language : {report::Language::english, report::Language::korean}) {
      const report::Page page =
          report::make_summary({topology, campaign, outcome, estimates},
                               {.language = language, .length = report::SummaryLength::brief})
              .page;
      const std::string text = report::page_text(page, report::AnsiStyle(false));
      std::istringstream rows(text);
      std::size_t row_count = 0;
      for (std::string row; std::getline(rows, row); ++row_count) {
        EXPECT_LE(report::display_width(row), 100U) << name << ": " << row;
        EXPECT_FALSE(language == report::Language::korean && row_count > 0 &&
                     std::regex_search(row, english_words))
            << name << ": " << row;
      }
      EXPECT_LE(row_count, kMaxRows) << text;
    }
  }
}

}  // namespace
}  // namespace nines::test::decision_support_test
