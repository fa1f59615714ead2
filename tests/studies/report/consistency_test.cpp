// All outputs agree on single points of failure, objectives and data loss, for the library and for
// generated topologies. A simulation with random delays confirms each single point.
#include <map>
#include <regex>
#include <set>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "studies/estimate/failure_trial.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/headline.hpp"
#include "studies/run/simulate.hpp"
#include "tests/models/generated_failover.hpp"
#include "tests/program.hpp"
#include "tests/studies/recorded_topologies.hpp"
#include "topologies/document/write.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test {
namespace {

using Names = std::set<std::string>;
constexpr int kParts = 8;

std::vector<std::string> all_topologies() {
  std::vector<std::string> all = recorded_topologies();
  for (std::uint64_t seed = 1; seed <= 100; ++seed)
    all.push_back(FailoverTopology(seed, 3, 2).text(true));
  for (const std::string& name : library_names())
    all.push_back("# " + name + "\n" + content(library_path(name)));
  return all;
}

/// Keeps all draws, except that the failed modes are never repaired and no other harm begins.
class NoRepair final : public DrawHook {
 public:
  NoRepair(const Model& model, const std::vector<ModeId>& modes) : typical_(model) {
    for (const ModeId mode : modes) typical_.set_never(model.slot(mode), true);
  }
  double duration_s(const DrawSite& site, LawId law, double drawn_s) override {
    const double typical_s = typical_.duration_s(site, law, drawn_s);
    return std::isinf(typical_s) ? typical_s : drawn_s;
  }
  std::size_t choice(const DrawSite&, ReactionId, std::span<const double>,
                     std::size_t drawn) override {
    return drawn;
  }

 private:
  TypicalDraws typical_;
};

/// Returns by service whether it is down at some time of a week long after the failure. No modes:
/// nothing fails.
std::vector<bool> is_down_later(const System& system, const std::vector<ModeId>& modes,
                                std::uint32_t run) {
  constexpr double kDay_s = 86400.0;
  NoRepair hook(*system.model, modes);
  Simulator simulator(*system.model, {.lives_shorter = 1e-200});
  simulator.set_hook(&hook);
  simulator.begin(run);
  for (std::uint32_t m = 0; m < system.model->modes.size(); ++m)
    simulator.end_after(SlotId(m), HUGE_VAL);
  for (const ModeId mode : modes) simulator.inject(mode);
  std::vector<bool> down;
  for (bool goes_on = true; goes_on;) {
    const bool is_late = simulator.next_s() > 28 * kDay_s;
    std::size_t whole = 0;
    for (const CompiledService& service : system.services) {
      if (service.part_of) continue;
      down.resize(std::max(down.size(), ++whole));
      if (is_late && !simulator.value(service.available)) down[whole - 1] = true;
    }
    goes_on = simulator.step(35 * kDay_s);
  }
  return down;
}

std::vector<std::vector<ModeId>> ways_to_fail(const Topology& topology, const System& system,
                                              const StructureElement& part) {
  const std::vector<CompiledMode>& modes = system.components[part.component].modes;
  std::vector<std::vector<ModeId>> ways(part.struck.empty() ? 0 : 1);
  for (const CompiledMode& mode : modes) {
    for (const std::size_t member : part.struck) {
      for (const CompiledMode& own : system.components[member].modes) {
        if (part.name.ends_with("/" + mode.name) && own.name == mode.strikes)
          ways[0].push_back(own.id);
      }
    }
    const bool comes =
        std::isfinite(system.model->law(system.model->modes[index(mode.id)].life).mean()) &&
        mode.strikes.empty() && !mode.name.ends_with(" replaced");
    const bool stands_in = mode.name == kByHand && has_no_law(topology.components[part.component]);
    if (part.struck.empty() && (comes || stands_in)) ways.push_back({mode.id});
  }
  return ways;
}

void confirm_by_simulation(const Prepared& topology, const std::vector<Names>& reported) {
  constexpr std::uint32_t kRuns = 6;
  const auto system = compile(topology, Laws::as_written, ByHand::yes);
  const std::vector<bool> down_anyway = is_down_later(*system, {}, 0);
  for (const StructureElement& part : parts_that_may_fail(topology)) {
    std::vector<std::uint32_t> most_runs_down(reported.size());
    for (const std::vector<ModeId>& modes : ways_to_fail(topology, *system, part)) {
      std::vector<std::uint32_t> runs_down(reported.size());
      for (std::uint32_t run = 0; run < kRuns; ++run) {
        const std::vector<bool> down = is_down_later(*system, modes, run);
        for (std::size_t s = 0; s < down.size(); ++s)
          most_runs_down[s] = std::max(most_runs_down[s], runs_down[s] += down[s] ? 1 : 0);
      }
    }
    for (std::size_t s = 0; s < reported.size(); ++s) {
      if (down_anyway[s]) continue;
      EXPECT_EQ(reported[s].contains(part.name), most_runs_down[s] > 0)
          << part.name << " for " << topology.services[s].name << ", down in " << most_runs_down[s];
    }
  }
}

Names names_in(const nlohmann::json& points) {
  Names names;
  for (const auto& point : points) names.insert(point.at("component").get<std::string>());
  return names;
}

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

struct Outputs {
  std::string summary;
  std::string details;
  nlohmann::json json;
  nlohmann::json spof;
};

void expect_same_objectives(const cli::Report& report, const Outputs& outputs) {
  bool any_missed = false;
  for (const auto& objective : outputs.json.at("objectives"))
    any_missed |= objective.at("verdict") != "met";
  EXPECT_EQ(has(outputs.summary, "MISSED"), any_missed) << outputs.summary;
  EXPECT_EQ(std::regex_search(outputs.details, std::regex("objective .*missed")), any_missed)
      << outputs.details;
  if (report.topology.services.size() > 1) return;
  const cli::Headline in_gui = cli::headline_of(report, cli::Language::english, 0);
  EXPECT_EQ(std::ranges::count(in_gui.verdicts, cli::Tone::bad, &cli::ObjectiveVerdict::tone) > 0,
            any_missed);
  for (const cli::ObjectiveVerdict& verdict : in_gui.verdicts) {
    if (!has(verdict.objective, "(R") || verdict.tone == cli::Tone::bad) continue;
    EXPECT_TRUE(has(verdict.outcome, "violated in")) << verdict.outcome;
  }
}

void expect_same_data_loss(const cli::Report& report, const ServiceEstimates& service,
                           const Outputs& outputs) {
  const nlohmann::json& json = outputs.json.at("services").at(service.name);
  for (const char* key : {"lost_writes_per_year", "losses_per_year", "data_losses_per_year"}) {
    if (!json.contains(key)) continue;
    double sum = 0.0;
    for (const auto& group : json.at("data_groups")) {
      const nlohmann::json& own = outputs.json.at("groups").at(group.get<std::string>());
      if (own.contains(key)) sum += own.at(key).at("value").get<double>();
    }
    EXPECT_NEAR(json.at(key).at("value").get<double>(), sum, 1e-9 * sum) << key;
  }
  const Estimates shown = of_years(report.estimates, report.estimates.per.years());
  const ServiceDataLoss loss = data_loss_of(shown, service);
  if (loss.losing.empty() || report.topology.services.size() > 1) return;
  const std::string text =
      cli::data_loss_text(cli::Wording(cli::Language::english), shown.per, loss);
  EXPECT_TRUE(has(outputs.summary, text)) << outputs.summary;
  EXPECT_TRUE(loss.groups.size() == 1 || has(outputs.details, text)) << outputs.details;
}

void check_topology(const std::string& text) {
  const Loaded loaded = load_topology("test.yaml", text, source_path("topologies/library"));
  ASSERT_TRUE(loaded.topology);
  const Prepared& topology = *loaded.topology;
  Campaign campaign = campaign_for(topology);
  campaign.runs = 2;
  campaign.threads = 1;
  campaign.horizon_s = 60 * 86400.0;
  const RunResult result = simulate(topology, campaign);
  const cli::Report report{topology, campaign, result.outcome, result.estimates};
  const Folder folder;
  std::ofstream(folder / "test.yaml") << write_yaml(topology, loaded.files);
  const Outputs outputs{
      cli::summary_text(cli::summary_of(report, {}), cli::Paint(false)),
      cli::report_text(report, cli::Paint(false), 0.0),
      nlohmann::json::parse(cli::report_json(report)),
      nlohmann::json::parse(nines("spof --order 1 --json " + folder / "test.yaml").out)};
  std::vector<Names> reported;
  for (const ServiceEstimates& service : result.estimates.services) {
    if (service.part_of) continue;
    const nlohmann::json& spof = outputs.spof.at("services").at(service.name);
    const Names points = names_in(outputs.json.at("services").at(service.name).at("single_points"));
    EXPECT_EQ(points, names_in(spof.at("single_points")));
    // Unless load matters, the connections alone show no further single point.
    const bool load_matters = has(text, "serves_at_least") || has(text, "overload");
    for (const auto& what : spof.at("not_seen")) {
      EXPECT_TRUE(load_matters || !has(what, "in another state") || has(what, "primaries")) << what;
    }
    expect_same_data_loss(report, service, outputs);
    reported.push_back(points);
  }
  const bool any_point = !std::ranges::all_of(reported, &Names::empty);
  EXPECT_EQ(has(outputs.summary, "Single point"), any_point) << outputs.summary;
  EXPECT_TRUE(reported.size() > 3 || has(outputs.details, "always; single point") == any_point)
      << outputs.details;
  EXPECT_FALSE(std::regex_search(outputs.summary + outputs.details, std::regex("[0-9]e[-+][0-9]")));
  expect_same_objectives(report, outputs);
  confirm_by_simulation(topology, reported);
}

class AllOutputs : public testing::TestWithParam<int> {};

TEST_P(AllOutputs, AgreeOnSinglePointsObjectivesAndDataLoss) {
  const std::vector<std::string> all = all_topologies();
  for (auto i = static_cast<std::size_t>(GetParam()); i < all.size(); i += kParts) {
    SCOPED_TRACE("topology " + std::to_string(i) + ": " + all[i].substr(0, all[i].find('\n')));
    check_topology(all[i]);
  }
}

INSTANTIATE_TEST_SUITE_P(Topologies, AllOutputs, testing::Range(0, kParts));

}  // namespace
}  // namespace nines::test
