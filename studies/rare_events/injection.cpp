#include "studies/rare_events/injection.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "studies/estimate/cpu_time.hpp"
#include "studies/rare_events/attribution/attribution.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstInjectionRun = 0xD8000000U;  // trials use run numbers from here on
constexpr std::size_t kMinTrials = 16;
constexpr std::size_t kMaxInjectionTrials = 300;
constexpr double kInjectionBudget_us = 1e4;
constexpr double kMinHarmShare = 0.002;  // to keep a set, relative to the harm of the known sets

using PeerModes = std::vector<const ForcibleFailure*>;

/// Groups the modes of identical components with the same number of links, smallest group first.
std::vector<PeerModes> group_peer_modes(const System& system, const RandomSourceList& sources,
                                        const Topology* topology, const FailureSets& sets) {
  std::vector<std::size_t> link_counts(sources.component_count());
  for (std::size_t c = 0; topology != nullptr && c < topology->components.size(); ++c) {
    for (const std::size_t end : topology->components[c].link_ends) {
      if (system.components[end].id != kNone<ComponentId>)
        ++link_counts[index(system.components[end].id)];
    }
  }
  std::map<std::pair<std::uint32_t, std::size_t>, PeerModes> by_kind;
  for (const ForcibleFailure& mode : sets.modes()) {
    if (!sources.is_mode(mode.slot)) continue;
    by_kind[{sources[sources.arrival_source(mode.slot)].peer_group, link_counts[mode.part]}]
        .push_back(&mode);
  }
  std::vector<PeerModes> result;
  for (auto& [kind, peers] : by_kind) result.push_back(std::move(peers));
  std::ranges::stable_sort(result, {}, &PeerModes::size);
  return result;
}

class FaultInjector {
 public:
  FaultInjector(const System& system, const RandomSourceList& sources, std::uint64_t seed,
                FailureSets& sets)
      : sources_(sources),
        sets_(sets),
        ledger_(system, sources, nullptr, measure_options_),
        attribution_(ledger_),
        simulator_(*system.model, {seed}, {&attribution_}),
        has_calendar_(
            std::ranges::any_of(system.model->reactions, &Model::NamedReaction::follows_calendar)),
        random_key_(seed) {
    const auto part_count = static_cast<double>(sources.part_count());
    failure_cost_us_ = 4.0 * cpu_per_event_us(system) +
                       (system.model->evaluations.empty() ? 0.0 : 0.1 * part_count);
    trial_setup_cost_us_ = 2.0 + 0.1 * part_count;
    for (std::size_t harm = 0; harm < ledger_.harm_index.count(); ++harm)
      known_probability_.push_back(sets.harm_probability(harm));
    ledger_.single_failure_delays = sets.single_failure_delays();
    ledger_.on_set_found = [this](std::size_t harm, const CutSet& set_parts) {
      add_found_set(harm, set_parts);
    };
    ledger_.contains_known_set = [&sets](std::size_t harm, const CutSet& candidate_parts) {
      return sets.contains_known_set(harm, candidate_parts);
    };
  }

  bool has_budget_left() const {
    return trial_count_ < kMinTrials ||
           (trial_count_ < kMaxInjectionTrials && spent_us_ < kInjectionBudget_us);
  }
  std::size_t random_index(std::size_t count) {
    return (random_key_ = hash_mix(random_key_)) % count;
  }

  /// Starts `surges`, then fails a mode of each group in turn until every service has a cut set.
  void run_trial(const std::vector<std::uint32_t>& surges, std::vector<PeerModes> groups) {
    ledger_.clear();
    has_cut_set_.assign(ledger_.harm_index.service_count, false);
    const std::uint64_t events_before = simulator_.event_count();
    simulator_.begin_run(kFirstInjectionRun + static_cast<std::uint32_t>(trial_count_++));
    attribution_.begin_trunk(simulator_, StartCondition::all_new);
    run_until(has_calendar_ ? 3600.0 * static_cast<double>(random_index(7 * 24)) + 1.0 : 1.0);
    for (const std::uint32_t surge : surges) {
      const SlotId slot = sources_[sources_.source_of_trigger(surge)].slot;
      if (!simulator_.current_state().slots[index(slot)].is_pending()) continue;
      simulator_.set_remaining(slot, 0.0);
      run_until(simulator_.current_state().now_s + 1e-3);
    }
    for (std::size_t i = 0; i < FailureSets::kMaxSetSize && contains(has_cut_set_, false); ++i) {
      PeerModes& peers = groups[i % groups.size()];
      if (peers.empty()) continue;
      std::swap(peers[random_index(peers.size())], peers.back());
      simulator_.inject_failure(ModeId(peers.back()->onset));
      peers.pop_back();
      attribution_.end_instant(simulator_.snapshot());
      spent_us_ += failure_cost_us_;
    }
    spent_us_ +=
        trial_setup_cost_us_ + cpu_per_event_us(ledger_.system) *
                                   static_cast<double>(simulator_.event_count() - events_before);
  }

 private:
  void run_until(double t_s) {
    while (simulator_.step(t_s)) attribution_.end_instant(simulator_.snapshot());
    simulator_.advance(t_s);
  }

  /// Adds a set if it is likely enough. Skips sets of lost data, which are not minimal here.
  void add_found_set(std::size_t harm, const CutSet& parts) {
    if (harm >= ledger_.harm_index.lost_writes(0)) return;
    if (ledger_.harm_index.is_downtime(harm)) has_cut_set_[harm] = true;
    const double probability = sets_.set_probability(FailureSets::Set{parts, {}});
    if (parts.size() > 1 && probability < kMinHarmShare * known_probability_[harm]) return;
    const std::size_t count_before = sets_.set_count(harm);
    sets_.add(harm, parts);
    if (sets_.set_count(harm) > count_before) known_probability_[harm] += probability;
  }

  const RandomSourceList& sources_;
  FailureSets& sets_;
  MeasureOptions measure_options_;
  HarmLedger ledger_;
  HarmAttribution attribution_;
  Simulator simulator_;
  bool has_calendar_;
  std::uint64_t random_key_;
  double failure_cost_us_ = 0.0;
  double trial_setup_cost_us_ = 0.0;
  double spent_us_ = 0.0;
  std::size_t trial_count_ = 0;
  std::vector<double> known_probability_;  ///< by kind of harm: sum over its known sets
  std::vector<bool> has_cut_set_;          ///< by service, in the current trial
};

}  // namespace

void search_by_injection(const System& system, const RandomSourceList& sources,
                         const Topology* topology, std::uint64_t seed,
                         const std::atomic<bool>& cancelled, FailureSets& sets) {
  const std::vector<PeerModes> groups = group_peer_modes(system, sources, topology, sets);
  if (groups.empty()) return;
  const std::vector<std::uint32_t>& surges = sources.rare_surge_triggers();
  FaultInjector injector(system, sources, seed, sets);
  for (const PeerModes& peers : groups) {
    if (cancelled || !injector.has_budget_left()) break;
    injector.run_trial({}, {peers});
    for (const std::uint32_t surge : surges) injector.run_trial({surge}, {peers});
  }
  while (!cancelled && injector.has_budget_left()) {
    std::vector<std::uint32_t> some_surges;
    for (const std::uint32_t surge : surges) {
      if (injector.random_index(3) != 0) some_surges.push_back(surge);
    }
    std::vector<PeerModes> some_groups;
    for (std::size_t count = 1 + injector.random_index(3); count > 0; --count) {
      some_groups.push_back(groups[injector.random_index(groups.size())]);
    }
    injector.run_trial(some_surges, std::move(some_groups));
  }
  sets.update_importance();
}

}  // namespace nines
