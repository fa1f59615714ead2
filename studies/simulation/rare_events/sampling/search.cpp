#include "studies/simulation/rare_events/sampling/search.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/undersampled.hpp"
#include "studies/simulation/rare_events/attribution/attribution.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstSearchRunNumber = 0xD0000000U;
// CPU time of a search round that finds almost nothing.
constexpr double kMinRoundCpuBudget_us = 1.5e3;
constexpr double kMaxRoundCpuBudget_us = 2e4;
constexpr double kMaxMeasuredRoundCpu_us = 5e4;
// No further search begins once finding cut sets has taken this long.
constexpr std::uint64_t kCutSetCpuBudget_ns = 200'000'000;
// The CPU time of an event includes that for a few impaired elements.
constexpr double kFewImpairedElements = 30.0;
constexpr double kCpuPerImpairedElement_us = 0.03;
constexpr std::size_t kMinSetHitsToContinue = 5;
constexpr std::size_t kTargetOutagesPerRound = 300;
constexpr std::size_t kTargetLossesPerRound = 30;
// Mean occurrences of each known failure set that one round aims for.
constexpr std::size_t kTargetHitsPerSet = 4;
// Each search round divides the times to failure by this.
constexpr double kFailureRateFactorPerRound = 3.0;
// Limit on the orders of failures that are tested for data loss.
constexpr std::size_t kMaxFailurePermutations = 2'000;
constexpr std::size_t kMaxDataLossSearches = 12;
constexpr int kMaxSearchRounds = 14;
constexpr std::uint64_t kMaxSearches = 5;
// The search stops once new sets cause at most this share of each service's downtime.
constexpr double kNegligibleNewDowntimeShare = 0.01;

class FailureSetSearch {
 public:
  FailureSetSearch(const System& system, const RareEventSourceList& sources,
                   const std::atomic<bool>& cancelled, FailureSets& sets)
      : system_(system),
        cancelled_(cancelled),
        failure_sets_(sets),
        ledger_(system, sources, nullptr, measure_options_),
        total_set_hits_(ledger_.impact_indexer.index_count()),
        recovery_time_sums_s_(sources.impairment_type_count()),
        down_time_sums_s_(recovery_time_sums_s_.size()),
        timed_impairment_counts_(recovery_time_sums_s_.size()) {
    ledger_.on_failure_set_found = [this](std::size_t impact_index, const CutSet& elements) {
      if (is_search_done_by_impact_[impact_index]) return;
      failure_sets_.add(impact_index, elements);
      set_hits_in_round_[impact_index] += elements.size() > 1 ? 1 : 0;
    };
    ledger_.contains_known_failure_set = [&sets](std::size_t impact_index, const CutSet& elements) {
      return sets.is_superset_of_known_set(impact_index, elements);
    };
  }

  /// Searches in rounds with ever higher failure rates. Later calls skip rounds that found little.
  void search(std::uint64_t seed) {
    is_search_done_by_impact_.assign(ledger_.impact_indexer.index_count(), false);
    std::vector<int> productive_rounds;
    for (const int round : acceleration_rounds_) {
      const bool was_saturated = run_round(seed, round) > 0.6;
      bool should_continue = false;
      bool was_productive = false;
      for (std::size_t impact_index = 0; impact_index < is_search_done_by_impact_.size();
           ++impact_index) {
        total_set_hits_[impact_index] += set_hits_in_round_[impact_index];
        is_search_done_by_impact_[impact_index] =
            is_search_done_by_impact_[impact_index] ||
            set_hits_in_round_[impact_index] >= target_set_hits(impact_index);
        should_continue = should_continue || needs_more_set_hits(impact_index);
        was_productive =
            was_productive || (ledger_.impact_indexer.is_downtime(impact_index) &&
                               3 * set_hits_in_round_[impact_index] >= kTargetOutagesPerRound);
      }
      if (was_productive) productive_rounds.push_back(round);
      if (!should_continue || was_saturated) break;
    }
    if (!productive_rounds.empty()) acceleration_rounds_ = productive_rounds;
    for (std::uint32_t i = 0; i < recovery_time_sums_s_.size(); ++i) {
      const std::vector<FailureMode>& modes = system_.model->failure_modes;
      const bool waits_for_crew =
          i < modes.size() && modes[i].repair_start != RepairStart::immediate;
      const double count = std::max(1.0, timed_impairment_counts_[i]);
      failure_sets_.set_mean_down_and_recovery_times(
          i, waits_for_crew ? down_time_sums_s_[i] / count : 0.0, recovery_time_sums_s_[i] / count);
    }
    failure_sets_.update_importance();
  }

  /// Records, at the true failure rates, which recovery delays follow a single failure. This must
  /// come first, or such a delay would be mistaken for the effect of several failures.
  void learn_single_failure_delays(std::uint64_t seed) {
    is_search_done_by_impact_.assign(ledger_.impact_indexer.index_count(), true);
    ledger_.is_recording_single_failure_delays = true;
    run_round(seed, 0);
    ledger_.is_recording_single_failure_delays = false;
    failure_sets_.set_single_failure_delays(ledger_.single_failure_delays);
  }

  /// Destroys the data of each group's members, in random orders, until all of it is lost.
  /// Accelerated runs rarely show such a loss, because other failures take the members down first.
  void find_data_loss_sets(std::uint64_t seed) {
    std::vector<DataLossSearch> searches;
    for (std::size_t group = 0; group < system_.groups.size(); ++group) {
      if (!system_.groups[group].replication_measures) continue;
      std::vector<const ForcibleFailure*> modes;
      for (const ForcibleFailure& mode : failure_sets_.modes()) {
        const auto may_destroy = [&](const CompiledBackup& backup) {
          return contains(backup.destroyers, ComponentId(mode.element));
        };
        if (mode.destroys_data && (ledger_.is_group_member[group][mode.element] ||
                                   std::ranges::any_of(system_.groups[group].backups, may_destroy)))
          modes.push_back(&mode);
      }
      if (modes.empty()) continue;
      auto search = std::ranges::find(searches, modes, &DataLossSearch::modes);
      if (search == searches.end()) search = searches.insert(search, {std::move(modes), {}});
      search->impact_indices.push_back(ledger_.impact_indexer.data_loss_index(group));
    }
    if (searches.empty()) return;
    ImpactAttribution attribution(ledger_);
    attribution.count_only_losses();
    Simulator simulator(*system_.model, {seed}, {&attribution});
    // `search_each_part` finds the sets of the others with far fewer trials.
    searches.resize(std::min(searches.size(), kMaxDataLossSearches));
    for (DataLossSearch& search : searches) destroy_data(search, seed, simulator, attribution);
  }

  bool has_cpu_budget_left() const { return ledger_.cut_set_cpu_ns() < kCutSetCpuBudget_ns; }
  std::size_t total_set_hits(std::size_t impact_index) const {
    return total_set_hits_[impact_index];
  }

 private:
  /// The data losses of the groups (shards) that have the same members, and can share their trials.
  struct DataLossSearch {
    std::vector<const ForcibleFailure*> modes;
    std::vector<std::size_t> impact_indices;
  };

  void destroy_data(DataLossSearch& search, std::uint64_t seed, Simulator& simulator,
                    ImpactAttribution& attribution) {
    is_search_done_by_impact_.assign(ledger_.impact_indexer.index_count(), true);
    for (const std::size_t i : search.impact_indices) is_search_done_by_impact_[i] = false;
    set_hits_in_round_.assign(is_search_done_by_impact_.size(), 0);
    const auto trial_count = [&] {
      std::size_t set_count = 0;
      for (const std::size_t i : search.impact_indices)
        set_count = std::max(set_count, failure_sets_.set_count(i));
      return std::min(kMaxFailurePermutations, kTargetHitsPerSet * (2 + set_count));
    };
    const auto is_lost = [&](std::size_t i) { return ledger_.impact_totals[i] > 0; };
    for (std::uint32_t i = 0; i < trial_count() && !cancelled_; ++i) {
      const auto sort_key = [&](const ForcibleFailure* mode) {
        return hash_mix(hash_mix(seed, i), index(mode->failure_event));
      };
      std::sort(search.modes.begin(), search.modes.end(),
                [&](auto* a, auto* b) { return sort_key(a) < sort_key(b); });
      ledger_.clear();
      simulator.begin_run(kFirstSearchRunNumber + i);
      attribution.begin_trunk(simulator, StartCondition::all_components_new);
      for (const ForcibleFailure* mode : search.modes) {
        if (std::ranges::all_of(search.impact_indices, is_lost) ||
            attribution.impaired_elements().all().size() == FailureSets::kMaxSetSize)
          break;
        simulator.inject_failure(FailureModeId(mode->impairment_type));
        attribution.end_instant(simulator.snapshot());
      }
    }
  }

  static std::vector<int> all_acceleration_rounds() {
    std::vector<int> rounds;
    for (int round = 0; round < kMaxSearchRounds; ++round) rounds.push_back(round);
    return rounds;
  }
  std::size_t target_set_hits(std::size_t impact_index) const {
    const bool is_downtime = ledger_.impact_indexer.is_downtime(impact_index) &&
                             !system_.services[impact_index].parent_service_index;
    return std::max(is_downtime ? kTargetOutagesPerRound : kTargetLossesPerRound,
                    kTargetHitsPerSet * failure_sets_.set_count(impact_index));
  }
  /// Only downtime and lost writes prolong the search. Sets for other impacts are found on the way.
  bool needs_more_set_hits(std::size_t impact_index) const {
    const ImpactIndexer& impact_indexer = ledger_.impact_indexer;
    if (is_search_done_by_impact_[impact_index] ||
        impact_index >= impact_indexer.data_loss_index(0))
      return false;
    if (impact_index < impact_indexer.lost_writes_index(0)) {
      return impact_indexer.is_downtime(impact_index) &&
             representative_of(impact_index, system_.services) == impact_index;
    }
    const CompiledGroup& group = system_.groups[impact_index - impact_indexer.lost_writes_index(0)];
    return group.replication_measures && group.replication_measures->has_workload();
  }
  bool should_extend_round() const {
    for (std::size_t impact_index = 0; impact_index < set_hits_in_round_.size(); ++impact_index) {
      if (needs_more_set_hits(impact_index) &&
          set_hits_in_round_[impact_index] >= kMinSetHitsToContinue &&
          set_hits_in_round_[impact_index] < target_set_hits(impact_index))
        return true;
    }
    return false;
  }

  /// Runs one search round. Returns the mean share of the fallible components that were impaired.
  double run_round(std::uint64_t seed, int round) {
    ledger_.clear();
    set_hits_in_round_.assign(is_search_done_by_impact_.size(), 0);
    ImpactAttribution attribution(ledger_);
    Simulator simulator(*system_.model,
                        {seed, StartCondition::all_components_new, SimdWidth::automatic, kYear_s,
                         std::pow(kFailureRateFactorPerRound, round)},
                        {&attribution});
    std::uint32_t run_number = kFirstSearchRunNumber + static_cast<std::uint32_t>(round);
    const double event_us = cpu_per_event_us(system_);
    // The more components are down, the more often a signal function misses its cache.
    const double new_state_cost_factor =
        system_.model->signal_functions.empty() ? 0.0 : std::max(2.0, 4.0 * event_us);
    double spent_us = 0.0;
    const std::uint64_t cut_set_ns = ledger_.cut_set_cpu_ns();
    double next_check_us = ledger_.is_recording_single_failure_delays ? 4.0 * kMinRoundCpuBudget_us
                                                                      : kMinRoundCpuBudget_us;
    double impaired_sum = 0.0;
    int steps = 0;
    for (bool needs_new_run = true; !cancelled_.load(std::memory_order_relaxed);) {
      if (needs_new_run) {  // at the start, and whenever a run has no events left
        simulator.begin_run(run_number += kMaxSearchRounds);
        attribution.begin_trunk(simulator, StartCondition::all_components_new);
      }
      needs_new_run = !step_and_measure_impairment_durations(simulator, attribution);
      const auto impaired_count = static_cast<double>(attribution.impaired_elements().all().size());
      impaired_sum += impaired_count;
      ++steps;
      spent_us += event_us * (1.0 + new_state_cost_factor * std::max(0.0, impaired_count - 1.0));
      spent_us += kCpuPerImpairedElement_us * std::max(0.0, impaired_count - kFewImpairedElements);
      // One instant can hold thousands of events, as when a host with many guests fails.
      const double measured_us = event_us * static_cast<double>(simulator.event_count()) +
                                 1e-3 * static_cast<double>(ledger_.cut_set_cpu_ns() - cut_set_ns);
      if (measured_us > kMaxMeasuredRoundCpu_us) break;
      if (spent_us < next_check_us) continue;
      if (spent_us >= kMaxRoundCpuBudget_us || !should_extend_round()) break;
      next_check_us += kMinRoundCpuBudget_us;
    }
    double fallible_count = 0.0;
    for (std::uint32_t c = 0; c < system_.model->components.size(); ++c) {
      fallible_count += failure_sets_.mode_indices_of(c).empty() ? 0.0 : 1.0;
    }
    return impaired_sum / std::max(1.0, steps * fallible_count);
  }

  /// Simulates one instant, and adds up how long impairments last. Only the first 30 of each type
  /// are timed, because the higher failure rates of later search rounds make impairments last
  /// longer.
  bool step_and_measure_impairment_durations(Simulator& simulator, ImpactAttribution& attribution) {
    constexpr double kEnoughTimedImpairments = 30.0;
    const double before_s = simulator.current_state().now_s;
    if (!simulator.process_next_instant(kNever)) return false;
    const double now_s = simulator.current_state().now_s;
    for (const ImpairedElements::Impairment& element : attribution.impaired_elements().all()) {
      if (timed_impairment_counts_[element.impairment_type] >= kEnoughTimedImpairments) continue;
      (element.is_up ? recovery_time_sums_s_ : down_time_sums_s_)[element.impairment_type] +=
          now_s - before_s;
    }
    attribution.end_instant(simulator.snapshot());
    for (const ImpairedElements::Impairment& element : attribution.impaired_elements().all()) {
      if (element.cause_time == now_s &&
          timed_impairment_counts_[element.impairment_type] < kEnoughTimedImpairments)
        timed_impairment_counts_[element.impairment_type] += 1.0;
    }
    return true;
  }

  const System& system_;
  const std::atomic<bool>& cancelled_;
  FailureSets& failure_sets_;
  MeasureOptions measure_options_;
  DowntimeAndLossLedger ledger_;
  std::vector<int> acceleration_rounds_ = all_acceleration_rounds();
  // Indexed by `ImpactIndexer`: each service's downtime and failed requests, each group's losses.
  std::vector<bool> is_search_done_by_impact_;
  /// Multi-failure sets seen in this round, counting repeats.
  std::vector<std::size_t> set_hits_in_round_;
  std::vector<std::size_t> total_set_hits_;
  // Indexed by impairment type (failure mode, maintenance or surge).
  std::vector<double> recovery_time_sums_s_;
  std::vector<double> down_time_sums_s_;
  std::vector<double> timed_impairment_counts_;
};

}  // namespace

void add_structural_cut_sets(const Topology& topology, const System& system,
                             const Campaign& campaign, const std::atomic<bool>& cancelled,
                             FailureSets& sets) {
  // The blocks of stored studies depend on the plan, so only the default campaign looks further.
  const std::size_t max_lowest_order =
      is_limited_to_seconds(campaign.effort) ? FailureSets::kMaxSetSize : 0;
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    for (const CutSet& cut : small_cut_sets(topology, system, s, max_lowest_order, &cancelled))
      sets.add(ImpactIndexer::downtime_index(s), cut);
  }
}

std::vector<double> search_for_failure_sets(const System& system,
                                            const RareEventSourceList& sources, std::uint64_t seed,
                                            const std::atomic<bool>& cancelled, FailureSets& sets) {
  std::vector<double> undiscovered_share(system.services.size());
  FailureSetSearch search(system, sources, cancelled, sets);
  if (!system.model->reactions.empty()) search.learn_single_failure_delays(seed);
  search.find_data_loss_sets(seed);
  for (std::uint64_t i = 0; i == 0 || (i < kMaxSearches && search.has_cpu_budget_left()); ++i) {
    const std::size_t known_count = sets.all().size();
    search.search(seed + i);
    for (std::size_t s = 0; s < undiscovered_share.size(); ++s)
      undiscovered_share[s] = sets.impact_share_of_sets_from_index(known_count, s);
    const auto is_negligible = [](double share) { return share <= kNegligibleNewDowntimeShare; };
    if (std::all_of(undiscovered_share.begin(), undiscovered_share.end(), is_negligible)) break;
  }
  // Rule of three: with 95 % confidence, a set with a share above 3 / n would have been seen.
  for (std::size_t s = 0; s < undiscovered_share.size(); ++s) {
    if (search.total_set_hits(s) > 0)
      undiscovered_share[s] += 3.0 / static_cast<double>(search.total_set_hits(s));
  }
  return undiscovered_share;
}

}  // namespace nines
