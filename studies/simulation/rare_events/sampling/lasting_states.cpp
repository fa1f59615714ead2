#include "studies/simulation/rare_events/sampling/lasting_states.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <limits>
#include <map>
#include <set>

#include "models/mechanisms/replication/storage_pool.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/rare_events/attribution/attribution.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstLastingStateRunNumber = 0xDE000000U;
constexpr std::uint32_t kMaxUsualStateRuns = 200;
constexpr std::uint64_t kMaxUsualStateEvents = 30'000;
constexpr std::size_t kRunsPerUsualDeviation = 10;
constexpr double kLastingStateCpuBudget_us = 2e4;
constexpr std::size_t kMaxFailuresPerTrial = 4;
constexpr int kMaxTriedPeers = 6;

class LastingStateSearch {
 public:
  LastingStateSearch(const System& system, const UsualStates& usual, std::uint64_t seed,
                     FailureSets& sets)
      : system_(system),
        usual_(usual),
        sets_(sets),
        simulator_(*system.model, {.seed = seed, .failure_acceleration = 1e-12}),
        step_s_(std::clamp(3.0 * system.longest_mean_recovery_s, kSettling_s, 48 * kSettling_s)) {
    std::map<std::uint64_t, int> tried_peers;
    for (std::size_t c = 0; c < system.components.size(); ++c) {
      const CompiledComponent& component = system.components[c];
      const MemberClass& member = system.member_classes[c];
      if (component.id == kNone<ComponentId> || ++tried_peers[member.peers] > kMaxTriedPeers)
        continue;
      for (const std::uint32_t m : sets.mode_indices_of(static_cast<std::uint32_t>(component.id))) {
        failures_.push_back(
            {FailureModeId(sets.modes()[m].impairment_type), sets.modes()[m].element, member.kind});
      }
    }
  }

  /// Extends the sequences that changed something by equal members first, then by any failure.
  /// Pairs of failures that change nothing alone, such as those of two redundant links, come last.
  void search(const std::atomic<bool>& cancelled) {
    const Outcome undisturbed = run_trial({});
    for (std::size_t f = 0; f < failures_.size() && has_budget_left() && !cancelled; ++f) {
      single_outcomes_.push_back(run_trial({f}));
      const bool has_changed = single_outcomes_.back().variables != undisturbed.variables;
      queues_[has_changed ? kByEqualMembers : kUnchanged].push_back({{f}, single_outcomes_.back()});
    }
    while (has_budget_left() && !cancelled) {
      auto* const queue = std::ranges::find_if_not(queues_, &std::deque<Trial>::empty);
      if (queue == queues_.end()) return;
      Trial trial = std::move(queue->front());
      queue->pop_front();
      const bool by_equal_members = queue == &queues_[kByEqualMembers];
      for (std::size_t f = 0; f < single_outcomes_.size() && has_budget_left(); ++f) {
        if (!by_equal_members || failures_[f].kind == failures_[trial.failures.back()].kind)
          extend(trial, f);
      }
      if (by_equal_members) queues_[kByAnyFailure].push_back(std::move(trial));
    }
  }

 private:
  static constexpr double kSettling_s = 3600.0;
  enum Queue : std::uint8_t { kByEqualMembers, kByAnyFailure, kUnchanged };
  struct Failure {
    FailureModeId mode;
    std::uint32_t element;
    std::uint64_t kind;
  };
  /// The state an hour after the repairs, as far as signals read it.
  struct Outcome {
    std::vector<std::int32_t> variables;
    std::vector<int> count_by_kind;
  };
  struct Trial {
    std::vector<std::size_t> failures;  ///< indices in `failures_`
    Outcome outcome;
  };

  /// A large model gets enough trials to extend each single failure a few times.
  bool has_budget_left() const {
    return cpu_us_ < (trial_count_ < 4 * failures_.size() ? 10.0 : 1.0) * kLastingStateCpuBudget_us;
  }

  void extend(const Trial& shorter, std::size_t failure) {
    Trial trial{shorter.failures, {}};
    trial.failures.push_back(failure);
    CutSet elements;
    for (const std::size_t f : trial.failures) elements.push_back(failures_[f].element);
    std::ranges::sort(elements);
    if (std::ranges::adjacent_find(elements) != elements.end() || extended_.contains(elements) ||
        !tried_.insert(trial.failures).second)
      return;
    const Outcome& both = trial.outcome = run_trial(trial.failures);
    const Outcome& first = shorter.outcome;
    const Outcome& second = single_outcomes_[failure];
    bool is_new = false;
    for (std::uint32_t k = 0; k < both.count_by_kind.size(); ++k) {
      is_new |= usual_.counters.has_signal(k) &&
                both.count_by_kind[k] > std::max({usual_.max_count_by_kind[k],
                                                  first.count_by_kind[k], second.count_by_kind[k]});
    }
    if (is_new) sets_.add(ImpactIndexer(system_).lasting_state_index(), elements);
    for (std::size_t v = 0; v < both.variables.size(); ++v)
      is_new |= both.variables[v] != first.variables[v] && both.variables[v] != second.variables[v];
    if (!is_new) return;
    extended_.insert(elements);
    if (elements.size() < kMaxFailuresPerTrial)
      queues_[kByEqualMembers].push_back(std::move(trial));
  }

  /// All trials end at the same time, so that the calendar affects them alike.
  Outcome run_trial(const std::vector<std::size_t>& failures) {
    const std::uint64_t events_before = simulator_.event_count();
    const State& state = simulator_.current_state();
    const double repair_s = (kMaxFailuresPerTrial + 1) * step_s_;
    simulator_.begin_run(kFirstLastingStateRunNumber);
    for (const std::size_t f : failures) {
      const FailureModeId mode = failures_[f].mode;
      simulator_.advance(state.now_s + step_s_);
      simulator_.inject_failure(mode);
      if (state.scheduled_events[index(mode)].is_pending())
        simulator_.set_remaining_time(system_.model->event_source(mode), repair_s);
    }
    simulator_.advance(repair_s);
    for (const std::size_t f : failures) simulator_.finish_repair(failures_[f].mode);
    simulator_.advance(repair_s + kSettling_s);
    ++trial_count_;
    cpu_us_ +=
        2.0 +
        0.05 * static_cast<double>(system_.model->event_source_count() + state.variables.size()) +
        2.0 * cpu_per_event_us(system_) *
            static_cast<double>(simulator_.event_count() - events_before + 2 * failures.size());
    Outcome outcome{state.variables, usual_.counters.highest_counts(*system_.model, state)};
    for (std::size_t v = 0; v < state.variables.size(); ++v) {
      if (system_.model->variables[v].flag_signals.empty()) outcome.variables[v] = 0;
    }
    return outcome;
  }

  const System& system_;
  const UsualStates& usual_;
  FailureSets& sets_;
  Simulator simulator_;
  double step_s_;  ///< time for the system to react to one failure
  std::vector<Failure> failures_;
  std::vector<Outcome> single_outcomes_;     ///< parallel to `failures_`
  std::array<std::deque<Trial>, 3> queues_;  ///< by `Queue`
  std::set<std::vector<std::size_t>> tried_;
  std::set<CutSet> extended_;
  std::size_t trial_count_ = 0;
  double cpu_us_ = 0.0;
};

/// The disks of a pool are back to normal once their own failures are over. Counted together, they
/// would begin an excursion wherever two failures overlap.
void allow_any_state_of_pool_disks(const System& system, UsualStates& usual) {
  const Model& model = *system.model;
  const auto allow = [&](VariableId id) {
    if (id == kNone<VariableId>) return;
    for (int value = model.variables[index(id)].min; value <= model.variables[index(id)].max;
         ++value) {
      usual.counters.for_each_counter(index(id), value, [&](std::uint32_t counter) {
        usual.max_count_by_kind[usual.counters.kind_of(counter)] = std::numeric_limits<int>::max();
      });
    }
  };
  const auto allow_flag = [&](SignalId flag) {
    if (flag != kNone<SignalId>) allow(VariableId(model.signals[index(flag)].producer_index));
  };
  for (const CompiledGroup& group : system.groups) {
    for (std::size_t d = 0; group.pool && d < group.pool->disks.size(); ++d) {
      const StoragePool::Disk& disk = group.pool->disks[d];
      allow(disk.stage);
      allow(disk.has_data);
      allow_flag(disk.is_current);
      allow(group.members[d].component->placement_state);
      allow_flag(group.members[d].component->started_on_host);
    }
  }
}

/// Simulates pilot runs, and makes usual the deviations that enough of them keep.
void raise_usual_counts(DowntimeAndLossLedger& ledger, const Campaign& campaign,
                        const WarmUp& warm_up, const std::atomic<bool>& cancelled,
                        UsualStates& usual) {
  const System& system = ledger.system;
  ImpactAttribution attribution(ledger);
  attribution.count_only_losses();
  const ExcursionTracker& excursions = attribution.excursions();
  Simulator simulator(*system.model, {campaign.seed}, {&attribution});
  const std::uint64_t max_events =
      kMaxUsualStateEvents * (warm_up.length_s > campaign.horizon_s ? 10 : 1);
  const auto may_continue = [&] { return simulator.event_count() < max_events && !cancelled; };
  std::vector<std::vector<int>> counts_by_run;
  const auto note_lasting_deviations = [&] {
    for (const auto& [counter, count, cause_time] : excursions.deviations()) {
      int& highest = counts_by_run.back()[usual.counters.kind_of(counter)];
      if (count > highest &&
          (cause_time == kAttributedToTrunk || excursions.is_in_excursion_of(cause_time)))
        highest = count;
    }
  };
  const auto simulate_until = [&](double end_s, const auto& after_instant) {
    while (may_continue() && simulator.process_next_instant(end_s)) {
      attribution.end_instant(simulator.snapshot());
      after_instant();
    }
  };
  for (std::uint32_t run = 0; run == 0 || (run < kMaxUsualStateRuns && may_continue()); ++run) {
    simulator.set_draw_hook(nullptr);
    simulator.begin_run(kFirstLastingStateRunNumber + run);
    if (usual.max_count_by_kind.empty()) {
      usual.max_count_by_kind =
          usual.counters.highest_counts(*system.model, simulator.current_state());
      allow_any_state_of_pool_disks(system, usual);
    }
    attribution.begin_trunk(simulator, StartCondition::all_components_new);
    simulator.set_draw_hook(&attribution.episodes());
    simulate_until(warm_up.length_s, [] {});
    counts_by_run.push_back(usual.max_count_by_kind);
    note_lasting_deviations();
    simulate_until(warm_up.length_s + campaign.horizon_s, note_lasting_deviations);
  }
  for (std::size_t kind = 0; kind < usual.counters.kind_count(); ++kind) {
    const auto decile = counts_by_run.begin() +
                        static_cast<std::ptrdiff_t>(counts_by_run.size() / kRunsPerUsualDeviation);
    std::ranges::nth_element(counts_by_run, decile, std::greater<>(),
                             [&](const std::vector<int>& counts) { return counts[kind]; });
    usual.max_count_by_kind[kind] = (*decile)[kind];
  }
}

}  // namespace

UsualStates find_usual_states(const System& system, const RareEventSourceList& sources,
                              const RarityAndBlameRules& rules, const FailureSets& sets,
                              const Campaign& campaign, const WarmUp& warm_up,
                              const std::atomic<bool>& cancelled) {
  UsualStates usual{StateCounters(system), {}};
  if (usual.counters.kind_count() == 0) return usual;
  DowntimeAndLossLedger ledger(system, sources, &rules, campaign.measure_options);
  ledger.usual_states = &usual;
  ledger.share_failure_set = [&](std::uint32_t a, std::uint32_t b) { return sets.share_set(a, b); };
  ledger.contains_known_failure_set = [&](std::size_t impact_index, const CutSet& elements) {
    return sets.is_superset_of_known_set(impact_index, elements);
  };
  // The excursions of the first pass can hide frequent deviations that begin within them.
  for (int pass = 0; pass < 2; ++pass)
    raise_usual_counts(ledger, campaign, warm_up, cancelled, usual);
  return usual;
}

void add_sets_with_lasting_states(const System& system, const UsualStates& usual,
                                  std::uint64_t seed, const std::atomic<bool>& cancelled,
                                  FailureSets& sets) {
  if (usual.counters.kind_count() > 0)
    LastingStateSearch(system, usual, seed, sets).search(cancelled);
}

}  // namespace nines
