// Checks the coverage of 95 % confidence intervals, with 400 independent estimates of each case.
// True values come from closed forms or the exact solver. Runs only with `scripts/test.sh --long`.
#include <algorithm>
#include <cmath>
#include <functional>

#include <gtest/gtest.h>
#include <boost/math/special_functions/gamma.hpp>

#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/undersampled.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/studies/simulation/rare_events/branches_only.hpp"
#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/support.hpp"
#include "topologies/compiling/symmetry.hpp"

namespace nines::test::coverage_test {
namespace {

constexpr int kEstimatesPerCase = 400;

struct ExactAvailabilityMetrics {
  double unavailability;
  double outages_per_year;
  double mean_outage_s;  ///< expected downtime / expected number of outages
};

struct IntervalCoverageCase {
  std::string name;
  std::string yaml;
  Campaign campaign;
  ExactAvailabilityMetrics true_values;
  double expected_outages;  ///< summed over all runs of one estimate
};

std::string node_group_yaml(const std::string& count, const std::string& mode_keys,
                            const std::string& group_keys) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1.." + count +
         "]: {kind: node, failures: {f: {" + mode_keys +
         "}}}\ngroups: {g: {policy: active_active, members: n-*" + group_keys +
         "}}\nservices: {s: {from: users, through: g}}\n";
}

Campaign make_campaign(std::uint64_t runs, bool steady_state) {
  Campaign campaign;
  campaign.runs = runs;
  campaign.steady_state = steady_state;
  return campaign;
}

/// In steady state, a period T has expected downtime U T and f T expected outages.
ExactAvailabilityMetrics steady_state_values(double unavailability, double outages_per_h) {
  return {unavailability, outages_per_h * 8760, unavailability / outages_per_h * kHour_s};
}

std::vector<IntervalCoverageCase> coverage_cases() {
  std::vector<IntervalCoverageCase> out;
  {
    // A node that starts new and runs for one year: transient means of the two-state chain.
    const double l = 1.0 / 1000, m = 1.0 / 4, t = 8760;
    const double down_h = l / (l + m) * (t - (1 - std::exp(-(l + m) * t)) / (l + m));
    const double outages = l * (t - down_h);
    out.push_back({"one_node_from_new",
                   node_group_yaml("1", "mttf: 1000h, mttr: 4h", ""),
                   make_campaign(100, false),
                   {down_h / t, outages, down_h / outages * kHour_s},
                   100 * outages});
  }
  {
    const double up = 1000, down = 6;
    out.push_back(
        {"lognormal_repair_of_cv_2_5",
         node_group_yaml("1", "mttf: 1000h, time_to_repair: lognormal(mean=6h cv=2.5)", ""),
         make_campaign(400, true), steady_state_values(down / (up + down), 1 / (up + down)),
         400 * 8760 / (up + down)});
  }
  {
    // A redundant pair, with an outage in about one run in 1100.
    const double u = 5.0 / 10005, f = u * u * 2 / 5;
    out.push_back({"rare_pair", node_group_yaml("2", "mttf: 10000h, mttr: 5h", ""),
                   make_campaign(20'000, true), steady_state_values(u * u, f), 20'000 * f * 8760});
  }
  {
    // 3-out-of-5, down when three or more nodes are down. About one run in 300 has an outage.
    const double u = 10.0 / 2010, v = 1 - u, l = 1.0 / 2000;
    const double down = 10 * std::pow(u, 3) * v * v + 5 * std::pow(u, 4) * v + std::pow(u, 5);
    const double f = 10 * u * u * std::pow(v, 3) * 3 * l;
    out.push_back({"rare_three_of_five",
                   node_group_yaml("5", "mttf: 2000h, mttr: 10h", ", need: 3"),
                   make_campaign(20'000, true), steady_state_values(down, f), 20'000 * f * 8760});
  }
  {
    const double u = 10.0 / 1010, f = u * u * 2 / 10;
    Campaign campaign = make_campaign(10'000'000, true);
    campaign.precision = 0.1;
    out.push_back({"pair_stopped_by_precision", node_group_yaml("2", "mttf: 1000h, mttr: 10h", ""),
                   campaign, steady_state_values(u * u, f), 400});
  }
  {
    const double a = 8760.0 / 8762 * 1500 / 1501 * 4000 / 4006;
    const double f = a * (1.0 / 8760 + 1.0 / 1500 + 1.0 / 4000);
    out.push_back({"three_in_series",
                   "nines: 1\ncomponents:\n  users: {kind: client}\n"
                   "  a: {kind: node, failures: {f: {mttf: 8760h, mttr: 2h}}}\n"
                   "  b: {kind: node, failures: {f: {mttf: 1500h, mttr: 1h}}}\n"
                   "  c: {kind: node, failures: {f: {mttf: 4000h, mttr: 6h}}}\n"
                   "groups: {g: {policy: active_active, members: [a, b, c], need: 3}}\n"
                   "services: {s: {from: users, through: g}}\n",
                   make_campaign(100, true), steady_state_values(1 - a, f), 100 * f * 8760});
  }
  return out;
}

class IntervalCoverage : public testing::TestWithParam<IntervalCoverageCase> {};

TEST_P(IntervalCoverage, IsCloseToTheConfidenceLevel) {
  const IntervalCoverageCase& c = GetParam();
  const auto system = compile(topology_from_yaml(c.yaml));
  int unavailability_covered_count = 0, outage_rate_covered_count = 0, duration_covered_count = 0,
      duration_estimate_count = 0;
  double max_width_over_poisson_width = 0.0;
  for (int i = 0; i < kEstimatesPerCase; ++i) {
    Campaign campaign = c.campaign;
    campaign.seed = 1000 + static_cast<std::uint64_t>(i);
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    const ServiceEstimates s = estimate(*system, campaign, outcome).services[0];
    const auto covers = [](const Estimate& x, double exact) {
      return x.low <= exact && exact <= x.high ? 1 : 0;
    };
    unavailability_covered_count += covers(s.unavailability, c.true_values.unavailability);
    outage_rate_covered_count += covers(s.outages_per_year, c.true_values.outages_per_year);
    if (s.outage_duration_s) {
      ++duration_estimate_count;
      duration_covered_count += covers(*s.outage_duration_s, c.true_values.mean_outage_s);
    }
    // Garwood's exact Poisson interval for the observed number of outages.
    const double n = outcome.summary.services[0].outage_counts.x;
    const double low = n > 0 ? boost::math::gamma_p_inv(n, 0.025) : 0.0;
    const double high = boost::math::gamma_p_inv(n + 1, 0.975);
    const double years = static_cast<double>(outcome.summary.runs);
    max_width_over_poisson_width =
        std::max(max_width_over_poisson_width,
                 (s.outages_per_year.high - s.outages_per_year.low) * years / (high - low));
  }
  const auto expect_coverage = [&](const char* metric, int covered, int total) {
    const double share = static_cast<double>(covered) / total;
    RecordProperty(metric, std::to_string(share));
    std::printf("%s: %s covered in %d of %d (%.1f %%)\n", c.name.c_str(), metric, covered, total,
                100 * share);
    EXPECT_GE(share, 0.925) << metric;
    if (c.expected_outages >= 30) {
      EXPECT_LE(share, 0.99) << metric;
    }
  };
  expect_coverage("unavailability", unavailability_covered_count, kEstimatesPerCase);
  expect_coverage("outages", outage_rate_covered_count, kEstimatesPerCase);
  expect_coverage("mean_outage_length", duration_covered_count, duration_estimate_count);
  EXPECT_GE(duration_estimate_count, 0.99 * kEstimatesPerCase);
  if (c.expected_outages < 30) {
    std::printf("%s: at most %.2f times as wide as the exact Poisson interval\n", c.name.c_str(),
                max_width_over_poisson_width);
    EXPECT_LE(max_width_over_poisson_width, 2.0);
  }
}

INSTANTIATE_TEST_SUITE_P(Intervals, IntervalCoverage, testing::ValuesIn(coverage_cases()),
                         [](const auto& test) { return test.param.name; });

/// Good designs fail so rarely that 10,000 simulated years may miss half of the true downtime. Of
/// 400 confidence intervals, at most 8 % may miss the true value without a sampling warning.
class UndersampledCoverage : public testing::TestWithParam<std::string> {};

TEST_P(UndersampledCoverage, IntervalsThatMissTheTrueValueHaveAWarning) {
  const LoadResult loaded =
      GetParam() == "six-pairs"
          ? load_topology("six-pairs.yaml",
                          "nines: 1\ncomponents:\n  users: {kind: client}\n"
                          "  n-[1..12]: {kind: node, failures: {f: {mttf: 2y, mttr: 4h}}}\n"
                          "groups:\n"
                          "  a: {policy: active_active, members: [n-1, n-2]}\n"
                          "  b: {policy: active_active, members: [n-3, n-4]}\n"
                          "  c: {policy: active_active, members: [n-5, n-6]}\n"
                          "  d: {policy: active_active, members: [n-7, n-8]}\n"
                          "  e: {policy: active_active, members: [n-9, n-10]}\n"
                          "  f: {policy: active_active, members: [n-11, n-12]}\n"
                          "services: {s: {from: users, through: [a, b, c, d, e, f]}}\n",
                          "")
          : load_topology_file(GetParam() == "placement-groups"
                                   ? source_path("tests/coverage/placement-groups.yaml")
                                   : library_topology_path(GetParam()));
  ASSERT_TRUE(loaded.topology);
  const Topology& topology = *loaded.topology;
  const auto system = compile(topology, DistributionForm::memoryless);
  struct Sample {
    Estimate unavailability;
    bool has_warning = false;
  };
  std::vector<std::vector<Sample>> samples(system->services.size());
  std::vector<double> true_value(samples.size(), 0.0);
  for (int seed = 1; seed <= kEstimatesPerCase; ++seed) {
    Campaign campaign = default_campaign(topology);
    campaign.seed = static_cast<std::uint64_t>(seed);
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    Estimates estimates = estimate(*system, campaign, outcome);
    warn_of_undersampled_cut_sets(topology, *system, campaign, outcome.summary, estimates);
    for (std::size_t s = 0; s < samples.size(); ++s) {
      const ServiceEstimates& service = estimates.services[s];
      samples[s].push_back({service.unavailability, !service.warnings.empty()});
      true_value[s] += service.unavailability.value / kEstimatesPerCase;
    }
  }
  // If the model has too many states for the solver, the mean of all estimates is the reference.
  try {
    ExactSolverOptions request;
    request.max_states = 1'000'000;
    request.interchangeable_sets = find_interchangeable_components(topology, *system);
    const nines::ExactSolution exact = solve_exact(*system, request);
    for (std::size_t s = 0; s < true_value.size(); ++s)
      true_value[s] = exact.services[s].unavailability;
  } catch (const TooManyStates&) {
  }
  for (std::size_t s = 0; s < samples.size(); ++s) {
    int missed = 0;
    int missed_silently = 0;
    for (const Sample& sample : samples[s]) {
      const Estimate& u = sample.unavailability;
      const bool is_miss = true_value[s] < u.low || true_value[s] > u.high;
      missed += is_miss ? 1 : 0;
      missed_silently += is_miss && !sample.has_warning ? 1 : 0;
    }
    std::printf("%s, %s, unavailable %.3g: %d of %d missed, %d without a word\n",
                GetParam().c_str(), system->services[s].name.c_str(), true_value[s], missed,
                kEstimatesPerCase, missed_silently);
    if (system->services[s].parent_service_index) continue;
    EXPECT_LE(missed_silently, 8 * kEstimatesPerCase / 100);
  }
}

INSTANTIATE_TEST_SUITE_P(Intervals, UndersampledCoverage,
                         testing::Values("haproxy-keepalived", "six-pairs", "kubernetes-deployment",
                                         "capacity-n-plus-2", "placement-groups",
                                         "three-of-everything"),
                         sanitized_test_param_name);

/// Compares rare-event sampling, stopped at 10 % precision, with the exact Markov solution.
class RareEventCoverage : public testing::TestWithParam<std::string> {};

TEST_P(RareEventCoverage, IntervalsCoverTheExactValue) {
  const Topology topology = *load_topology_file(library_topology_path(GetParam())).topology;
  const auto system = compile(topology, DistributionForm::memoryless);
  ExactSolverOptions request;
  request.horizon_s = kYear_s;
  request.interchangeable_sets = find_interchangeable_components(topology, *system);
  const nines::ExactSolution exact = solve_exact(*system, request);
  const ExactService& first_service = exact.services.front();
  const double true_value =
      first_service.horizon ? first_service.horizon->unavailability : first_service.unavailability;
  int too_low_count = 0;
  int too_high_count = 0;
  for (int seed = 1; seed <= kEstimatesPerCase; ++seed) {
    Campaign campaign;
    campaign.seed = static_cast<std::uint64_t>(seed);
    campaign.precision = kDefaultPrecision;
    campaign.threads = 1;
    const Estimate u =
        estimate_from_branches_only(topology, *system, campaign).services[0].unavailability;
    too_low_count += u.high < true_value ? 1 : 0;
    too_high_count += u.low > true_value ? 1 : 0;
  }
  const double share =
      1.0 - static_cast<double>(too_low_count + too_high_count) / kEstimatesPerCase;
  std::printf("%s, unavailable %.3g: covered in %.1f %%, too low in %d, too high in %d of %d\n",
              GetParam().c_str(), true_value, 100 * share, too_low_count, too_high_count,
              kEstimatesPerCase);
  // The target is 93 % coverage, less the sampling error of 400 estimates.
  EXPECT_GE(share, 0.91);
  EXPECT_LE(share, 0.99);
}

INSTANTIATE_TEST_SUITE_P(Intervals, RareEventCoverage,
                         testing::Values("active-active", "active-standby", "etcd-five",
                                         "glusterfs-replica", "haproxy-keepalived",
                                         "mongodb-replica-set", "n-plus-one-standby", "raid-6",
                                         "three-of-everything", "two-and-two", "web-shop"),
                         sanitized_test_param_name);

}  // namespace
}  // namespace nines::test::coverage_test
