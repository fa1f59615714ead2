// Tests that all output formats agree on single points of failure, objectives and data loss, for
// library and generated topologies. A simulation with random delays confirms each SPOF.
#include <map>
#include <regex>
#include <set>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "models/measures/failed_share.hpp"
#include "models/mechanisms/replication/storage_pool.hpp"
#include "studies/report/json/run_json.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/run/details.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/headline.hpp"
#include "studies/report/summary/key_figures.hpp"
#include "studies/simulation/estimate/failure_trial.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "tests/models/generated/failover_generator.hpp"
#include "tests/studies/recorded_topologies.hpp"
#include "tests/support/program.hpp"
#include "topologies/document/write.hpp"
#include "topologies/features/load/load.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test {
namespace {

using NameSet = std::set<std::string>;
constexpr int kTestShards = 8;

std::vector<std::string> all_topology_yamls() {
  std::vector<std::string> all = regression_topology_yamls();
  for (std::uint64_t seed = 1; seed <= 100; ++seed)
    all.push_back(FailoverTopologyGenerator(seed, 3, 2).generate_yaml(true));
  for (const std::string& name : library_topology_names())
    all.push_back("# " + name + "\n" + file_contents(library_topology_path(name)));
  return all;
}

/// Keeps random delays, but never repairs `modes` or starts maintenance, faults or surges.
class NoRepairHook final : public DrawHook {
 public:
  NoRepairHook(const Model& model, const std::vector<FailureModeId>& modes)
      : typical_draws_(model) {
    for (const FailureModeId mode : modes)
      typical_draws_.set_event_suppressed(model.event_source(mode), true);
  }
  double override_duration_s(const DrawContext& site, DistributionId distribution,
                             double drawn_s) override {
    const double typical_s = typical_draws_.override_duration_s(site, distribution, drawn_s);
    return std::isinf(typical_s) ? typical_s : drawn_s;
  }
  std::size_t override_choice(const DrawContext&, ReactionId, std::span<const double>,
                              std::size_t drawn) override {
    return drawn;
  }

 private:
  DeterministicDrawHook typical_draws_;
};

constexpr int kFirstJudgedWeek = 4;
using Weeks = std::set<int>;

bool has_full_pool(const System& system, const StateView& state) {
  return std::ranges::any_of(system.groups, [&](const CompiledGroup& group) {
    return group.pool && state.variable(group.pool->is_full) != 0;
  });
}

/// Fails `modes` permanently, and returns for each top-level service the weeks in which it is down
/// at any time, or has a lasting partial outage. If `modes` is empty, nothing fails.
std::vector<Weeks> weeks_down_after_permanent_failure(const System& system,
                                                      const std::vector<FailureModeId>& modes,
                                                      std::uint32_t run, double until_s) {
  NoRepairHook hook(*system.model, modes);
  Simulator simulator(*system.model, {.failure_acceleration = 1e-200});
  simulator.set_draw_hook(&hook);
  simulator.begin_run(run);
  for (std::uint32_t m = 0; m < system.model->failure_modes.size(); ++m)
    simulator.set_remaining_time(EventSourceId(m), HUGE_VAL);
  for (const FailureModeId mode : modes) simulator.inject_failure(mode);
  std::vector<Weeks> down;
  std::vector<ImpairmentClock> clocks;
  for (bool is_running = true; is_running;) {
    const auto week_of = [](double t_s) { return static_cast<int>(t_s / kLoadProfileWeek_s); };
    const int first_week = std::max(kFirstJudgedWeek, week_of(simulator.current_state().now_s));
    const int last_week = week_of(std::min(simulator.next_event_time_s(), until_s) - 1e-3);
    // A pool that was rebuilt without a host fills up only if the repair takes years.
    if (!modes.empty() && !down.empty() && has_full_pool(system, simulator)) break;
    std::size_t top_level_count = 0;
    for (const CompiledService& service : system.services) {
      if (service.parent_service_index) continue;
      down.resize(std::max(down.size(), ++top_level_count));
      clocks.resize(down.size());
      ImpairmentClock& clock = clocks[top_level_count - 1];
      clock.update(simulator.current_state().now_s, is_impaired(service, simulator));
      const bool lasts =
          clock.since_s() && simulator.next_event_time_s() - *clock.since_s() > kLastingOutage_s;
      if (!lasts && simulator.value(service.available)) continue;
      for (int week = first_week; week <= last_week; ++week) down[top_level_count - 1].insert(week);
    }
    is_running = simulator.process_next_instant(until_s);
  }
  return down;
}

std::vector<std::vector<FailureModeId>> failure_scenarios(const Topology& topology,
                                                          const System& system,
                                                          const BasicEvent& element) {
  const std::vector<CompiledFailureMode>& modes =
      system.components[element.component].failure_modes;
  std::vector<std::vector<FailureModeId>> scenarios(element.common_cause_victims.empty() ? 0 : 1);
  for (const CompiledFailureMode& mode : modes) {
    for (const std::size_t member : element.common_cause_victims) {
      for (const CompiledFailureMode& member_mode : system.components[member].failure_modes) {
        if (element.name.ends_with("/" + mode.name) &&
            member_mode.name == mode.triggered_member_mode)
          scenarios[0].push_back(member_mode.id);
      }
    }
    const bool can_occur =
        std::isfinite(
            system.model->distribution(system.model->failure_modes[index(mode.id)].lifetime)
                .mean()) &&
        mode.triggered_member_mode.empty() && !mode.name.ends_with(" replaced");
    const bool is_placeholder =
        mode.name == kManualFaultMode && lacks_failure_data(topology.components[element.component]);
    if (element.common_cause_victims.empty() && (can_occur || is_placeholder))
      scenarios.push_back({mode.id});
  }
  return scenarios;
}

void confirm_spofs_by_simulation(const LazilyCompiledTopology& topology,
                                 const std::vector<NameSet>& reported) {
  constexpr std::uint32_t kRuns = 6;
  const auto system = compile(topology, DistributionForm::as_written, AddManualFaultMode::yes);
  const double until_s = has_load_growth(topology) ? topology.costs.asset_lifetime_s
                                                   : (kFirstJudgedWeek + 1) * kLoadProfileWeek_s;
  const std::vector<Weeks> down_without_failure =
      weeks_down_after_permanent_failure(*system, {}, 0, until_s);
  for (const BasicEvent& element : spof_candidates(topology)) {
    std::vector<std::uint32_t> max_runs_down(reported.size());
    for (const std::vector<FailureModeId>& modes : failure_scenarios(topology, *system, element)) {
      std::vector<std::uint32_t> runs_down(reported.size());
      for (std::uint32_t run = 0; run < kRuns; ++run) {
        const std::vector<Weeks> down =
            weeks_down_after_permanent_failure(*system, modes, run, until_s);
        for (std::size_t s = 0; s < down.size(); ++s) {
          runs_down[s] += std::ranges::includes(down_without_failure[s], down[s]) ? 0 : 1;
          max_runs_down[s] = std::max(max_runs_down[s], runs_down[s]);
        }
      }
    }
    for (std::size_t s = 0; s < reported.size(); ++s) {
      if (down_without_failure[s].contains(kFirstJudgedWeek)) continue;
      EXPECT_EQ(reported[s].contains(element.name), max_runs_down[s] > 0)
          << element.name << " for " << topology.services[s].name << ", down in "
          << max_runs_down[s];
    }
  }
}

NameSet component_names(const nlohmann::json& spofs) {
  NameSet names;
  for (const auto& point : spofs) names.insert(point.at("component").get<std::string>());
  return names;
}

bool has_substring(const std::string& text, const std::string& substring) {
  return text.find(substring) != std::string::npos;
}

/// Joins indented lines to the line before them, so that a wrapped phrase can be found.
std::string unwrapped(const std::string& summary) {
  return std::regex_replace(summary, std::regex("\n +"), " ");
}

struct RenderedOutputs {
  std::string summary;
  std::string details;
  nlohmann::json json;
  nlohmann::json spof_json;
};

void expect_same_objectives(const report::RunReportData& report, const RenderedOutputs& outputs) {
  bool any_missed = false;
  for (const auto& objective : outputs.json.at("objectives")) {
    any_missed |= objective.at("verdict") == "missed";
  }
  bool breaks_rule = false;
  for (const auto& rule : outputs.json.value("rules", nlohmann::json::object()))
    breaks_rule |= rule.at("verdict") == "missed";
  EXPECT_EQ(has_substring(outputs.summary, "MISSED"), any_missed || breaks_rule) << outputs.summary;
  if (report.topology.services.size() > 1) return;
  Verdict worst = Verdict::met;
  for (const report::KeyFigure& figure :
       report::make_key_figures(report, report::Language::english, 0, report::RunState::finished)) {
    for (const report::ObjectiveVerdict& verdict : figure.verdicts)
      worst = std::max(worst, verdict.verdict);
  }
  EXPECT_EQ(worst == Verdict::missed, any_missed);
}

void expect_same_data_loss(const report::RunReportData& report, const ServiceEstimates& service,
                           const RenderedOutputs& outputs) {
  const nlohmann::json& json = outputs.json.at("services").at(service.name);
  for (const char* key : {"lost_writes_per_year", "losses_per_year", "data_losses_per_year"}) {
    if (!json.contains(key)) continue;
    double sum = 0.0;
    for (const auto& group : json.at("data_groups")) {
      const nlohmann::json& group_json = outputs.json.at("groups").at(group.get<std::string>());
      if (group_json.contains(key)) sum += group_json.at(key).at("value").get<double>();
    }
    EXPECT_NEAR(json.at(key).at("value").get<double>(), sum, 1e-9 * sum) << key;
  }
  const Estimates scaled =
      scale_to_period(report.estimates, report.estimates.rate_basis.period_years());
  const ServiceDataLoss loss = service_data_loss(scaled, service);
  if (loss.names_of_groups_with_losses.empty() || report.topology.services.size() > 1) return;
  const std::string text =
      report::data_loss_text(report::Localiser(report::Language::english), scaled.rate_basis, loss);
  const double permanent = service.permanent_losses_per_year.value_or(Estimate{}).value;
  // The line on durability takes the place of the one on the loss of all replicas.
  EXPECT_TRUE(has_substring(outputs.summary, permanent > 0 ? "data lost for good " : text))
      << outputs.summary;
  EXPECT_TRUE(loss.storage_group_names.size() == 1 || has_substring(outputs.details, text))
      << outputs.details;
}

void expect_outputs_agree_for_topology(const std::string& text) {
  const LoadResult loaded = load_topology("test.yaml", text, source_path("topologies/library"));
  ASSERT_TRUE(loaded.topology);
  const LazilyCompiledTopology& topology = *loaded.topology;
  Campaign campaign = default_campaign(topology);
  campaign.checks_assumptions = true;
  campaign.runs = 2;
  campaign.threads = 1;
  campaign.horizon_s = 60 * 86400.0;
  const CampaignResult result = simulate(topology, campaign);
  const report::RunReportData report{topology, campaign, result.outcome, result.estimates};
  const TempDir folder;
  std::ofstream(folder / "test.yaml") << to_expanded_yaml_text(topology, loaded.data_files);
  report::Page details(report::Language::english);
  add_run_details(details, report);
  const RenderedOutputs outputs{
      unwrapped(page_text(report::make_summary(report, {}).page, report::AnsiStyle(false))),
      unwrapped(page_text(details, report::AnsiStyle(false))),
      nlohmann::json::parse(report::report_json(report)),
      nlohmann::json::parse(
          run_nines_cli("spof --order 1 --json " + folder / "test.yaml").stdout_text)};
  std::vector<NameSet> reported;
  for (const ServiceEstimates& service : result.estimates.services) {
    if (service.parent_service_index) continue;
    const nlohmann::json& spof = outputs.spof_json.at("services").at(service.name);
    const NameSet spofs =
        component_names(outputs.json.at("services").at(service.name).at("single_points"));
    EXPECT_EQ(spofs, component_names(spof.at("single_points")));
    // Unless load matters, the structural analysis must find no additional SPOF.
    const bool load_matters =
        has_substring(text, "serves_at_least") || has_substring(text, "overload");
    for (const auto& caveat : spof.at("not_seen")) {
      EXPECT_TRUE(load_matters || !has_substring(caveat, "in a state other than the initial one") ||
                  has_substring(caveat, "primaries"))
          << caveat;
    }
    expect_same_data_loss(report, service, outputs);
    reported.push_back(spofs);
  }
  const bool has_spof = !std::ranges::all_of(reported, &NameSet::empty);
  EXPECT_EQ(std::regex_search(outputs.summary, std::regex("single points? of failure")), has_spof)
      << outputs.summary;
  const std::regex spof_risk("(always|once the load has grown); a failure of one");
  EXPECT_TRUE(reported.size() > 3 || std::regex_search(outputs.details, spof_risk) == has_spof)
      << outputs.details;
  EXPECT_FALSE(std::regex_search(outputs.summary + outputs.details, std::regex("[0-9]e[-+][0-9]")));
  expect_same_objectives(report, outputs);
  confirm_spofs_by_simulation(topology, reported);
}

class AllOutputs : public testing::TestWithParam<int> {};

TEST_P(AllOutputs, AgreeOnSpofsObjectivesAndDataLoss) {
  const std::vector<std::string> all = all_topology_yamls();
  for (auto i = static_cast<std::size_t>(GetParam()); i < all.size(); i += kTestShards) {
    SCOPED_TRACE("topology " + std::to_string(i) + ": " + all[i].substr(0, all[i].find('\n')));
    expect_outputs_agree_for_topology(all[i]);
  }
}

INSTANTIATE_TEST_SUITE_P(Topologies, AllOutputs, testing::Range(0, kTestShards));

}  // namespace
}  // namespace nines::test
