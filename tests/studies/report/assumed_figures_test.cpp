// Tests that writing the typical values of an `Assumed` line reproduces its quoted figure.
#include <cmath>
#include <iostream>

#include "studies/report/summary/assumed.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "tests/models/generated/topology_generator.hpp"
#include "tests/support/program_json.hpp"
#include "tests/support/support.hpp"
#include "topologies/document/library.hpp"
#include "topologies/document/write.hpp"

namespace nines::test::assumed_figures_test {
namespace {

Assessment default_run_of(const std::string& yaml, std::uint64_t seed) {
  const LoadResult loaded = load_topology("t.yaml", yaml, {});
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.effort = Effort::standard;
  campaign.checks_assumptions = seed == 1;
  campaign.seed = seed;
  return simulate(*loaded.topology, campaign).estimates;
}

/// Returns false if the topology has no `Assumed` line with a figure.
bool check_quoted_figures(const std::string& name, const std::string& yaml) {
  const Assessment own = default_run_of(yaml, 1);
  const std::string line = report::assumed_text(report::Localiser(report::Language::english), own);
  if (line.find(". With ") == std::string::npos) return false;
  std::vector<Assumption> named;
  for (const CheckedAssumption& assumption : own.assumption_effects.assumptions) {
    if (assumption.is_quoted) named.push_back(assumption);
  }
  const Assessment written = default_run_of(
      to_expanded_yaml_text(with_typical_values(*load_topology("", yaml, {}).topology, named)), 2);
  for (const TypicalServiceFigures& quoted : own.assumption_effects.quoted_services) {
    const auto& s = *std::ranges::find(written.services, quoted.service, &ServiceEstimates::name);
    const auto expect_close = [&](const TypicalFigure& figure, double least,
                                  const Estimate& right) {
      if (!figure.has_grown_by(least)) return;
      std::cout << name << ": quoted " << figure.typical << ", written " << right.value << "\n";
      EXPECT_LE(std::fabs(figure.typical - right.value),
                std::max(0.2 * right.value, 3 * standard_error(right)))
          << name << ": " << line << "\n"
          << yaml;
    };
    expect_close(quoted.downtime_s, 1.0, s.downtime_per_year_s);
    expect_close(quoted.failed_request_time_s, 1.0, failed_request_time_per_year_s(s));
    if (const auto lost = service_data_loss(written, s).lost_writes_per_year)
      expect_close(quoted.lost_writes, 0.0, *lost);
  }
  return true;
}

TEST(AssumedFigures, NameWhatAddsTheDowntime) {
  const std::string yaml = R"(domains: {"site-[1..2]": {failures: {outage: {mttf: 4y, mttr: 2d}}}}
components: {users: {kind: client}, "app-[1..2]": {kind: node, domain: {spread: site-*}}}
groups: {app: {policy: active_standby, members: app-*, automatic: 0 %, manual_failover: 2h}}
services: {shop: {from: users, through: app}}
)";
  const std::string text = run_on_topology("run", yaml).stdout_text;
  EXPECT_NE(text.find("Assumed       app-1 and app-2 never fail"), std::string::npos) << text;
  EXPECT_EQ(text.find("in no time"), std::string::npos) << text;
  EXPECT_TRUE(check_quoted_figures("two sites", "nines: 1\n" + yaml));
}

TEST(AssumedFigures, HoldInTheLibrary) {
  int lines = 0;
  for (const std::string& name : library_topology_names()) {
    const std::string yaml = read_library_entry(name).text;
    const LoadResult loaded = load_topology("", yaml, {});
    if (loaded.topology && any_has_typical_values(find_assumptions(*loaded.topology)))
      lines += check_quoted_figures(name, yaml) ? 1 : 0;
    if (lines == quick_or_long(1, 1'000)) break;
  }
  std::cout << lines << " lines\n";
  EXPECT_GT(lines, 0);
}

TEST(AssumedFigures, SLOW_HoldInGeneratedTopologies) {
  const std::vector<Policy>& policies = all_policies();
  int lines = 0;
  for (std::uint64_t seed = 0; seed < quick_or_long(4U, 100U); ++seed) {
    const GeneratedTopology generated(seed, policies[seed % policies.size()], 8);
    lines += check_quoted_figures(std::to_string(seed), generated.text()) ? 1 : 0;
  }
  std::cout << lines << " lines\n";
  EXPECT_GT(lines, 0);
}

}  // namespace
}  // namespace nines::test::assumed_figures_test
