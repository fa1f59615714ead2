#include "studies/study/sensitivity.hpp"

#include <algorithm>
#include <cmath>

#include "studies/rare_events/combine.hpp"
#include "studies/run/compare.hpp"
#include "studies/run/simulate.hpp"
#include "studies/study/shift.hpp"
#include "studies/uncertainty/other_inputs.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostInputsTried = 60;
constexpr double kEffort_s = 20.0;    // of all trials together, unless each would have less than
constexpr double kLeastShare = 0.25;  // this share of the runs of a result
constexpr std::uint64_t kBlocksOfPairs = 20;  // for an interval of paired differences
constexpr double kLeastChange = 0.03;         // of the downtime, that is told

struct Trial {
  PreparedPtr topology;
  BlockSeries blocks = {};
  Estimates estimates = {};
  bool is_whole = false;

  Trial(PreparedPtr of, const Campaign& campaign) : topology(std::move(of)) {
    const System& system = topology->system();
    blocks.follow_branches();
    const Outcome outcome = run_share(*topology, campaign, [&](const Progress& p) {
      if (p.block->runs == 0) return;
      p.runs_with_copies ? blocks.add_branches(system, *p.block) : blocks.add(system, *p.block);
    });
    is_whole = outcome.stopped_by == StoppedBy::runs;
    if (is_whole) estimates = estimate(system, campaign, outcome, Detail::means);
  }
  DesignView view() const { return {topology->system(), estimates, blocks}; }
};

std::optional<double> times_of(const Trial& usual, const Trial& other, double confidence) {
  double before = 0.0;
  double change = 0.0;
  bool sure = false;
  for (const Difference& d : differences(usual.view(), other.view(), confidence)) {
    if (d.measure != Compared::unavailability || d.service.find('/') != std::string::npos) continue;
    before += d.first.value;
    change += d.other.value - d.first.value;
    sure = sure || d.sure();
  }
  if (!(before > 0)) return std::nullopt;
  return sure && std::fabs(change) > kLeastChange * before ? 1.0 + change / before : 1.0;
}

}  // namespace

double InputEffect::weight() const {
  double most = 0.0;
  for (const std::optional<double>& each : times)
    most = std::max(most, std::fabs(std::log(each.value_or(1.0))));
  return most;
}

InputEffects inputs_of(const Topology& topology) {
  InputEffects all;
  for (Input& input : topology.resolved->inputs_in_use()) {
    const bool has_range = input.text.find("..") != std::string::npos;
    all.effects.push_back({std::move(input), has_range});
  }
  return all;
}

InputEffects try_inputs(const Loaded& loaded, const Campaign& campaign,
                        const std::function<void(double)>& progress) {
  const Prepared& topology = *loaded.topology;
  InputEffects all = inputs_of(topology);
  const RunResult result = simulate(topology, campaign);
  const Outcome& outcome = result.outcome;
  if (outcome.stopped_by == StoppedBy::interrupt) return all;
  all.usual = result.estimates;
  const std::size_t trials = 2 * std::min(all.effects.size(), kMostInputsTried);
  const double whole_s = static_cast<double>(trials) * effort_s(topology.system(), outcome);
  Campaign each = share_of(topology.system(), campaign, outcome,
                           std::clamp(kEffort_s / whole_s, kLeastShare, 1.0));
  each.runs = std::max(
      each.runs, std::min(outcome.summary.runs / kRunsPerBlock, kBlocksOfPairs) * kRunsPerBlock);
  each.confidence = 0.99;  // many differences are judged
  const Trial usual(loaded.topology, each);
  for (std::size_t i = 0; i < trials && usual.is_whole; ++i) {
    if (progress) progress(static_cast<double>(i) / static_cast<double>(trials));
    InputEffect& effect = all.effects[i / 2];
    const Input& input = effect.input;
    const std::string text = shifted_text(topology, input, i % 2 == 0 ? 0.5 : 2.0);
    const Loaded other = with_inputs(loaded, {{input.place.begin, text}});
    if (!other.topology || (other.topology->input_hash == topology.input_hash)) continue;
    const Trial trial(other.topology, each);
    if (!trial.is_whole) break;
    effect.times.at(i % 2) = times_of(usual, trial, each.confidence);
  }
  std::ranges::stable_sort(all.effects, std::greater<>(), &InputEffect::weight);
  return all;
}

}  // namespace nines
