#include "studies/simulation/rare_events/sampling/injection.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/rare_events/attribution/attribution.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstInjectionRunNumber = 0xD8000000U;
constexpr std::size_t kMinTrials = 16;
constexpr std::size_t kMaxInjectionTrials = 300;
constexpr double kInjectionCpuBudget_us = 1e4;
// A new failure set is kept if its probability is at least this share of the known sets'.
constexpr double kMinImpactShareToKeepSet = 0.002;

using SimilarFailureModes = std::vector<const ForcibleFailure*>;

/// Groups the modes of identical components with the same number of links, smallest group first.
std::vector<SimilarFailureModes> group_similar_failure_modes(const System& system,
                                                             const RareEventSourceList& sources,
                                                             const Topology* topology,
                                                             const FailureSets& sets) {
  std::vector<std::size_t> link_counts(sources.component_count());
  for (std::size_t c = 0; topology != nullptr && c < topology->components.size(); ++c) {
    for (const std::size_t end : topology->components[c].link_end_components) {
      if (system.components[end].id != kNone<ComponentId>)
        ++link_counts[index(system.components[end].id)];
    }
  }
  std::map<std::pair<std::uint32_t, std::size_t>, SimilarFailureModes> by_kind;
  for (const ForcibleFailure& mode : sets.modes()) {
    if (!sources.is_failure_mode(mode.failure_event)) continue;
    by_kind[{sources[sources.arrival_source(mode.failure_event)].similarity_class,
             link_counts[mode.element]}]
        .push_back(&mode);
  }
  std::vector<SimilarFailureModes> result;
  for (auto& [kind, peers] : by_kind) result.push_back(std::move(peers));
  std::ranges::stable_sort(result, {}, &SimilarFailureModes::size);
  return result;
}

class FailureSetInjectionSearch {
 public:
  FailureSetInjectionSearch(const System& system, const RareEventSourceList& sources,
                            std::uint64_t seed, FailureSets& sets)
      : random_sources_(sources),
        failure_sets_(sets),
        ledger_(system, sources, nullptr, measure_options_),
        attribution_(ledger_),
        simulator_(*system.model, {seed}, {&attribution_}),
        follows_calendar_(
            std::ranges::any_of(system.model->reactions, &Model::NamedReaction::follows_calendar)),
        rng_state_(seed) {
    const auto element_count = static_cast<double>(sources.impairable_element_count());
    cpu_per_failure_us_ = 4.0 * cpu_per_event_us(system) +
                          (system.model->signal_functions.empty() ? 0.0 : 0.1 * element_count);
    trial_setup_cpu_us_ = 2.0 + 0.1 * element_count;
    for (std::size_t impact_index = 0; impact_index < ledger_.impact_indexer.index_count();
         ++impact_index)
      known_set_probability_by_impact_.push_back(sets.impact_probability(impact_index));
    ledger_.single_failure_delays = sets.single_failure_delays();
    ledger_.on_failure_set_found = [this](std::size_t impact_index, const CutSet& set_elements) {
      add_found_set(impact_index, set_elements);
    };
    ledger_.contains_known_failure_set = [&sets](std::size_t impact_index,
                                                 const CutSet& candidate_elements) {
      return sets.is_superset_of_known_set(impact_index, candidate_elements);
    };
  }

  bool has_cpu_budget_left() const {
    return trial_count_ < kMinTrials ||
           (trial_count_ < kMaxInjectionTrials && spent_cpu_us_ < kInjectionCpuBudget_us);
  }
  std::size_t random_index(std::size_t count) {
    return (rng_state_ = hash_mix(rng_state_)) % count;
  }

  /// Starts `surges`, then fails one mode of each of `groups` in turn until all services are down.
  void run_trial(const std::vector<std::uint32_t>& surges,
                 std::vector<SimilarFailureModes> groups) {
    ledger_.clear();
    has_cut_set_by_service_.assign(ledger_.impact_indexer.service_count, false);
    const std::uint64_t events_before = simulator_.event_count();
    simulator_.begin_run(kFirstInjectionRunNumber + static_cast<std::uint32_t>(trial_count_++));
    attribution_.begin_trunk(simulator_, StartCondition::all_components_new);
    run_until(follows_calendar_ ? 3600.0 * static_cast<double>(random_index(7 * 24)) + 1.0 : 1.0);
    for (const std::uint32_t surge : surges) {
      const EventSourceId event =
          random_sources_[random_sources_.source_of_disruption(surge)].event;
      if (!simulator_.current_state().scheduled_events[index(event)].is_pending()) continue;
      simulator_.set_remaining_time(event, 0.0);
      run_until(simulator_.current_state().now_s + 1e-3);
    }
    for (std::size_t i = 0;
         i < FailureSets::kMaxSetSize && contains(has_cut_set_by_service_, false); ++i) {
      SimilarFailureModes& peers = groups[i % groups.size()];
      if (peers.empty()) continue;
      std::swap(peers[random_index(peers.size())], peers.back());
      simulator_.inject_failure(FailureModeId(peers.back()->impairment_type));
      peers.pop_back();
      attribution_.end_instant(simulator_.snapshot());
      spent_cpu_us_ += cpu_per_failure_us_;
    }
    spent_cpu_us_ +=
        trial_setup_cpu_us_ + cpu_per_event_us(ledger_.system) *
                                  static_cast<double>(simulator_.event_count() - events_before);
  }

 private:
  void run_until(double t_s) {
    while (simulator_.process_next_instant(t_s)) attribution_.end_instant(simulator_.snapshot());
    simulator_.advance(t_s);
  }

  /// Adds a failure set if it is likely enough. Skips data-loss sets, which are not minimal here.
  void add_found_set(std::size_t impact_index, const CutSet& elements) {
    if (impact_index >= ledger_.impact_indexer.lost_writes_index(0)) return;
    if (ledger_.impact_indexer.is_downtime(impact_index))
      has_cut_set_by_service_[impact_index] = true;
    const double probability =
        failure_sets_.failure_set_probability(FailureSets::Set{elements, {}});
    if (elements.size() > 1 &&
        probability < kMinImpactShareToKeepSet * known_set_probability_by_impact_[impact_index])
      return;
    const std::size_t count_before = failure_sets_.set_count(impact_index);
    failure_sets_.add(impact_index, elements);
    if (failure_sets_.set_count(impact_index) > count_before)
      known_set_probability_by_impact_[impact_index] += probability;
  }

  const RareEventSourceList& random_sources_;
  FailureSets& failure_sets_;
  MeasureOptions measure_options_;
  DowntimeAndLossLedger ledger_;
  ImpactAttribution attribution_;
  Simulator simulator_;
  bool follows_calendar_;
  std::uint64_t rng_state_;
  double cpu_per_failure_us_ = 0.0;
  double trial_setup_cpu_us_ = 0.0;
  double spent_cpu_us_ = 0.0;
  std::size_t trial_count_ = 0;
  /// Total probability of the known failure sets that cause each impact.
  std::vector<double> known_set_probability_by_impact_;
  /// True once the current trial has taken the service down.
  std::vector<bool> has_cut_set_by_service_;
};

}  // namespace

void search_by_fault_injection(const System& system, const RareEventSourceList& sources,
                               const Topology* topology, std::uint64_t seed,
                               const std::atomic<bool>& cancelled, FailureSets& sets) {
  const std::vector<SimilarFailureModes> groups =
      group_similar_failure_modes(system, sources, topology, sets);
  if (groups.empty()) return;
  const std::vector<std::uint32_t>& surges = sources.brief_surge_disruptions();
  FailureSetInjectionSearch injector(system, sources, seed, sets);
  for (const SimilarFailureModes& peers : groups) {
    if (cancelled || !injector.has_cpu_budget_left()) break;
    injector.run_trial({}, {peers});
    for (const std::uint32_t surge : surges) injector.run_trial({surge}, {peers});
  }
  while (!cancelled && injector.has_cpu_budget_left()) {
    std::vector<std::uint32_t> some_surges;
    for (const std::uint32_t surge : surges) {
      if (injector.random_index(3) != 0) some_surges.push_back(surge);
    }
    std::vector<SimilarFailureModes> some_groups;
    for (std::size_t count = 1 + injector.random_index(3); count > 0; --count) {
      some_groups.push_back(groups[injector.random_index(groups.size())]);
    }
    injector.run_trial(some_surges, std::move(some_groups));
  }
  sets.update_importance();
}

}  // namespace nines
