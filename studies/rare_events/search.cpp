#include "studies/rare_events/search.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/hash.hpp"
#include "studies/estimate/cpu_time.hpp"
#include "studies/estimate/undersampled.hpp"
#include "studies/rare_events/attribution/attribution.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstSearchRun = 0xD0000000U;
constexpr double kMinRoundBudget_us = 1.5e3;  // CPU time of a round that finds almost nothing
constexpr double kMaxRoundBudget_us = 2e4;
constexpr std::size_t kMinFindsToContinue = 5;
constexpr std::size_t kTargetOutagesPerRound = 300;
constexpr std::size_t kTargetLossesPerRound = 30;
constexpr std::size_t kTargetFindsPerSet = 4;  // on average, in one round
constexpr double kAccelerationPerRound = 3.0;  // each round divides the times to failure by this
constexpr std::size_t kMaxFailureOrders = 2'000;
constexpr int kMaxSearchRounds = 14;
constexpr std::uint64_t kMaxSearches = 5;
// The search stops once new sets cause at most this share of each service's downtime.
constexpr double kNegligibleNewShare = 0.01;

class FailureSetSearch {
 public:
  FailureSetSearch(const System& system, const RandomSourceList& sources,
                   const std::atomic<bool>& cancelled, FailureSets& sets)
      : system_(system),
        cancelled_(cancelled),
        sets_(sets),
        ledger_(system, sources, nullptr, measure_options_),
        total_finds_(ledger_.harm_index.count()),
        recovery_sum_s_(sources.onset_count()),
        down_sum_s_(recovery_sum_s_.size()),
        onset_counts_(recovery_sum_s_.size()) {
    ledger_.on_set_found = [this](std::size_t harm, const CutSet& parts) {
      if (is_harm_done_[harm]) return;
      sets_.add(harm, parts);
      round_finds_[harm] += parts.size() > 1 ? 1 : 0;
    };
    ledger_.contains_known_set = [&sets](std::size_t harm, const CutSet& parts) {
      return sets.contains_known_set(harm, parts);
    };
  }

  /// Runs rounds with ever shorter times to failure. Later calls skip the rounds that found little.
  void search(std::uint64_t seed) {
    is_harm_done_.assign(ledger_.harm_index.count(), false);
    std::vector<int> productive_rounds;
    for (const int round : rounds_) {
      const bool was_saturated = run_round(seed, round) > 0.6;
      bool should_continue = false;
      bool was_productive = false;
      for (std::size_t harm = 0; harm < is_harm_done_.size(); ++harm) {
        total_finds_[harm] += round_finds_[harm];
        is_harm_done_[harm] = is_harm_done_[harm] || round_finds_[harm] >= target_finds(harm);
        should_continue = should_continue || needs_more_finds(harm);
        was_productive = was_productive || (ledger_.harm_index.is_downtime(harm) &&
                                            3 * round_finds_[harm] >= kTargetOutagesPerRound);
      }
      if (was_productive) productive_rounds.push_back(round);
      if (!should_continue || was_saturated) break;
    }
    if (!productive_rounds.empty()) rounds_ = productive_rounds;
    for (std::uint32_t i = 0; i < recovery_sum_s_.size(); ++i) {
      const std::vector<Mode>& modes = system_.model->modes;
      const bool waits_for_crew =
          i < modes.size() && modes[i].repair_start != RepairStart::immediate;
      const double count = std::max(1.0, onset_counts_[i]);
      sets_.set_mean_times(i, waits_for_crew ? down_sum_s_[i] / count : 0.0,
                           recovery_sum_s_[i] / count);
    }
    sets_.update_importance();
  }

  /// Learns, at the true failure rates, which delays follow a single failure. It needs a round of
  /// its own, because until then such a delay would be mistaken for a failure set.
  void learn_single_failure_delays(std::uint64_t seed) {
    is_harm_done_.assign(ledger_.harm_index.count(), true);
    ledger_.is_learning_delays = true;
    run_round(seed, 0);
    ledger_.is_learning_delays = false;
    sets_.set_single_failure_delays(ledger_.single_failure_delays);
  }

  /// Destroys the data of a group's members, in random orders, until all of it is lost. Accelerated
  /// runs rarely show such a loss, because other failures take the members down first.
  void find_data_loss_sets(std::size_t group, std::uint64_t seed) {
    std::vector<const ForcibleFailure*> modes;
    for (const ForcibleFailure& mode : sets_.modes()) {
      if (mode.destroys_data && ledger_.is_group_member[group][mode.part]) modes.push_back(&mode);
    }
    if (modes.empty() || !system_.groups[group].replication) return;
    const std::size_t loss = ledger_.harm_index.data_loss(group);
    is_harm_done_.assign(ledger_.harm_index.count(), true);
    is_harm_done_[loss] = false;
    round_finds_.assign(is_harm_done_.size(), 0);
    HarmAttribution attribution(ledger_);
    Simulator simulator(*system_.model, {seed}, {&attribution});
    for (std::uint32_t i = 0;
         i < std::min(kMaxFailureOrders, kTargetFindsPerSet * (2 + sets_.set_count(loss))) &&
         !cancelled_;
         ++i) {
      const auto sort_key = [&](const ForcibleFailure* mode) {
        return hash_mix(hash_mix(seed, i), index(mode->slot));
      };
      std::sort(modes.begin(), modes.end(),
                [&](auto* a, auto* b) { return sort_key(a) < sort_key(b); });
      ledger_.clear();
      simulator.begin_run(kFirstSearchRun + i);
      attribution.begin_trunk(simulator, StartCondition::all_new);
      for (const ForcibleFailure* mode : modes) {
        if (ledger_.harm_totals[loss] > 0 ||
            attribution.impaired().all().size() == FailureSets::kMaxSetSize)
          break;
        simulator.inject_failure(ModeId(mode->onset));
        attribution.end_instant(simulator.snapshot());
      }
    }
  }

  std::size_t total_finds(std::size_t harm) const { return total_finds_[harm]; }

 private:
  static std::vector<int> all_rounds() {
    std::vector<int> rounds;
    for (int round = 0; round < kMaxSearchRounds; ++round) rounds.push_back(round);
    return rounds;
  }
  std::size_t target_finds(std::size_t harm) const {
    const bool is_downtime = ledger_.harm_index.is_downtime(harm) && !system_.services[harm].parent;
    return std::max(is_downtime ? kTargetOutagesPerRound : kTargetLossesPerRound,
                    kTargetFindsPerSet * sets_.set_count(harm));
  }
  /// Only downtime and lost writes drive the search. Other harm is found along the way.
  bool needs_more_finds(std::size_t harm) const {
    const HarmIndex& harm_index = ledger_.harm_index;
    if (is_harm_done_[harm] || harm >= harm_index.data_loss(0)) return false;
    if (harm < harm_index.lost_writes(0)) return harm_index.is_downtime(harm);
    const CompiledGroup& group = system_.groups[harm - harm_index.lost_writes(0)];
    return group.replication && group.replication->has_workload();
  }
  bool should_extend_round() const {
    for (std::size_t harm = 0; harm < round_finds_.size(); ++harm) {
      if (needs_more_finds(harm) && round_finds_[harm] >= kMinFindsToContinue &&
          round_finds_[harm] < target_finds(harm))
        return true;
    }
    return false;
  }

  /// Runs one round. Returns the mean share of the fallible components that were impaired.
  double run_round(std::uint64_t seed, int round) {
    ledger_.clear();
    round_finds_.assign(is_harm_done_.size(), 0);
    HarmAttribution attribution(ledger_);
    Simulator simulator(*system_.model,
                        {seed, StartCondition::all_new, SimdWidth::automatic, kYear_s,
                         std::pow(kAccelerationPerRound, round)},
                        {&attribution});
    std::uint32_t run_number = kFirstSearchRun + static_cast<std::uint32_t>(round);
    const double event_us = cpu_per_event_us(system_);
    // The more parts are down, the more often an evaluation misses its cache.
    const double new_state_cost_factor =
        system_.model->evaluations.empty() ? 0.0 : std::max(2.0, 4.0 * event_us);
    double spent_us = 0.0;
    double next_check_us =
        ledger_.is_learning_delays ? 4.0 * kMinRoundBudget_us : kMinRoundBudget_us;
    double impaired_sum = 0.0;
    int steps = 0;
    for (bool needs_new_run = true; !cancelled_.load(std::memory_order_relaxed);) {
      if (needs_new_run) {  // at the start, and whenever a run has no events left
        simulator.begin_run(run_number += kMaxSearchRounds);
        attribution.begin_trunk(simulator, StartCondition::all_new);
      }
      needs_new_run = !step_and_measure(simulator, attribution);
      const auto impaired_count = static_cast<double>(attribution.impaired().all().size());
      impaired_sum += impaired_count;
      ++steps;
      spent_us += event_us * (1.0 + new_state_cost_factor * std::max(0.0, impaired_count - 1.0));
      if (spent_us < next_check_us) continue;
      if (spent_us >= kMaxRoundBudget_us || !should_extend_round()) break;
      next_check_us += kMinRoundBudget_us;
    }
    double fallible_count = 0.0;
    for (std::uint32_t c = 0; c < system_.model->components.size(); ++c) {
      fallible_count += sets_.mode_indices_of(c).empty() ? 0.0 : 1.0;
    }
    return impaired_sum / std::max(1.0, steps * fallible_count);
  }

  /// Simulates one instant. Only the first onsets are timed, as later rounds inflate the times.
  bool step_and_measure(Simulator& simulator, HarmAttribution& attribution) {
    constexpr double kEnoughOnsets = 30.0;
    const double before_s = simulator.current_state().now_s;
    if (!simulator.step(kNever)) return false;
    const double now_s = simulator.current_state().now_s;
    for (const ImpairedParts::Part& part : attribution.impaired().all()) {
      if (onset_counts_[part.onset] >= kEnoughOnsets) continue;
      (part.is_up ? recovery_sum_s_ : down_sum_s_)[part.onset] += now_s - before_s;
    }
    attribution.end_instant(simulator.snapshot());
    for (const ImpairedParts::Part& part : attribution.impaired().all()) {
      if (part.owner == now_s && onset_counts_[part.onset] < kEnoughOnsets)
        onset_counts_[part.onset] += 1.0;
    }
    return true;
  }

  const System& system_;
  const std::atomic<bool>& cancelled_;
  FailureSets& sets_;
  MeasureOptions measure_options_;
  HarmLedger ledger_;
  std::vector<int> rounds_ = all_rounds();
  // Indexed by kind of harm.
  std::vector<bool> is_harm_done_;
  std::vector<std::size_t> round_finds_;  ///< multi-part sets seen in this round, with repeats
  std::vector<std::size_t> total_finds_;
  // Indexed by onset.
  std::vector<double> recovery_sum_s_;
  std::vector<double> down_sum_s_;
  std::vector<double> onset_counts_;
};

}  // namespace

void add_cut_sets(const Topology& topology, const System& system, FailureSets& sets) {
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    for (const CutSet& cut : small_cut_sets(topology, system, s))
      sets.add(HarmIndex::downtime(s), cut);
  }
}

std::vector<double> search_for_sets(const System& system, const RandomSourceList& sources,
                                    std::uint64_t seed, const std::atomic<bool>& cancelled,
                                    FailureSets& sets) {
  std::vector<double> undiscovered_share(system.services.size());
  FailureSetSearch search(system, sources, cancelled, sets);
  if (!system.model->reactions.empty()) search.learn_single_failure_delays(seed);
  for (std::size_t g = 0; g < system.groups.size(); ++g) search.find_data_loss_sets(g, seed);
  for (std::uint64_t i = 0; i < kMaxSearches; ++i) {
    const std::size_t known_count = sets.all().size();
    search.search(seed + i);
    for (std::size_t s = 0; s < undiscovered_share.size(); ++s)
      undiscovered_share[s] = sets.harm_share_from(known_count, s);
    const auto is_negligible = [](double share) { return share <= kNegligibleNewShare; };
    if (std::all_of(undiscovered_share.begin(), undiscovered_share.end(), is_negligible)) break;
  }
  // Rule of three: with 95 % confidence, a set with a share above 3 / n would have been seen.
  for (std::size_t s = 0; s < undiscovered_share.size(); ++s) {
    if (search.total_finds(s) > 0)
      undiscovered_share[s] += 3.0 / static_cast<double>(search.total_finds(s));
  }
  return undiscovered_share;
}

}  // namespace nines
