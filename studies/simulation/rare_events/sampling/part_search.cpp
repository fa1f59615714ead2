#include "studies/simulation/rare_events/sampling/part_search.hpp"

#include <algorithm>
#include <map>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/rare_events/attribution/attribution.hpp"
#include "topologies/compiling/parts.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kPartSearchRunNumber = 0xDA000000U;
constexpr double kMixedTrialsCpuBudget_us = 1e5;
constexpr std::size_t kMaxMixedPools = 6;
constexpr std::size_t kMaxFailuresOfOtherPool = 3;
constexpr double kNegligibleThresholdProbability = 1e-22;
constexpr double kFrequentThresholdProbability = 1e-3;  // needs no forcing
constexpr double kNoticeableMissingShare = 0.005;
// A pattern is a threshold if it has few combinations, or if enough random ones have its impact.
constexpr int kRandomCombinations = 12;
constexpr int kHitsOfThreshold = 3;

using Threshold = FailureSets::Threshold;

class PartSearch {
 public:
  PartSearch(const System& system, const RareEventSourceList& sources, std::uint64_t seed,
             double start_s, FailureSets& sets)
      : sets_(sets),
        ledger_(system, sources, nullptr, measure_options_),
        attribution_(ledger_),
        start_attribution_(ledger_),
        simulator_(*system.model, {.seed = seed, .failure_acceleration = 1e-12}, {&attribution_}),
        start_(*system.model, {.seed = seed, .failure_acceleration = 1e-12}, {&start_attribution_}),
        missing_by_impact_(ledger_.impact_indexer.index_count()),
        rng_state_(seed) {
    ledger_.single_failure_delays = sets.single_failure_delays();
    ledger_.on_failure_set_found = [this](std::size_t impact_index, const CutSet& elements) {
      const ImpactIndexer& indexer = ledger_.impact_indexer;
      if (impact_index < indexer.lost_writes_index(0) || impact_index >= indexer.data_loss_index(0))
        found_.try_emplace(impact_index, elements);
    };
    ledger_.contains_known_failure_set = [](std::size_t, const CutSet&) { return true; };
    start_.begin_run(kPartSearchRunNumber);
    start_attribution_.begin_trunk(start_, StartCondition::all_components_new);
    start_.advance(start_s + 1.0);
    start_attribution_.end_instant(start_.snapshot());
  }

  /// Leaves out the components that do not fail while all is well, such as cold standbys.
  void add_part(const std::vector<EntryList>& pools) {
    Part& part = parts_.emplace_back();
    for (const EntryList& components : pools) {
      CutSet pool;
      for (const std::size_t c : components) {
        const ComponentId id = ledger_.system.components[c].id;
        const auto element = static_cast<std::uint32_t>(id);
        if (id != kNone<ComponentId> && !sets_.mode_indices_of(element).empty() &&
            start_.current_state().clock_speeds[worst_mode(element).impairment_type] > 0)
          pool.push_back(element);
      }
      std::ranges::sort(pool);
      if (!pool.empty()) part.pools.push_back(std::move(pool));
    }
  }

  /// Fails each pool alone, then after some failures in another. Once the budget is spent, a part
  /// gets the mixed thresholds of an earlier one with the same sizes and simple thresholds.
  void search(const std::atomic<bool>& cancelled) {
    std::map<std::vector<std::size_t>, const Part*> by_shape;
    for (Part& part : parts_) {
      if (cancelled) return;
      std::vector<std::size_t> shape;
      for (const CutSet& pool : part.pools) {
        if (tried_.insert(pool).second) try_pools(part, {}, {pool});
        shape.push_back(pool.size());
      }
      for (const Threshold& threshold : part.thresholds) shape.push_back(threshold.size());
      const auto [like, is_new] = by_shape.emplace(shape, &part);
      const double spent_us = cpu_us_ + 1e-3 * static_cast<double>(ledger_.cut_set_cpu_ns());
      if (is_new || spent_us < kMixedTrialsCpuBudget_us) {
        try_pairs_of_pools(part);
      } else {
        copy_mixed_thresholds(*like->second, part);
      }
    }
  }

  void add_missing_sets() {
    const auto is_noticeable = [&](std::size_t impact) {
      return missing_by_impact_[impact] >
             kNoticeableMissingShare * sets_.impact_probability(impact);
    };
    std::vector<Threshold> added;
    for (const Part& part : parts_) {
      if (std::ranges::any_of(part.thresholds, [&](const Threshold& threshold) {
            return std::ranges::any_of(threshold.impact_indices, is_noticeable);
          })) {
        append(added, part.thresholds);
        for (const CutSet& pool : part.pools) measure_recoveries(pool);
      }
    }
    if (!added.empty()) sets_.add_thresholds(std::move(added));
  }

 private:
  struct Part {
    std::vector<CutSet> pools;
    std::vector<Threshold> thresholds;
  };

  const ForcibleFailure& worst_mode(std::uint32_t element) const {
    return sets_.modes()[std::ranges::max(sets_.mode_indices_of(element), {}, [&](std::uint32_t m) {
      const ForcibleFailure& mode = sets_.modes()[m];
      return std::pair(mode.destroys_data, mode.rate_per_s * sets_.impaired_time_s(mode));
    })];
  }

  void begin_trial() {
    simulator_.fork_from(start_, (rng_state_ = hash_mix(rng_state_)) | 1U);
    attribution_.begin_branch(start_attribution_, simulator_, kNever, 0.0);
    found_.clear();
    cpu_us_ += 2.0 + 0.05 * static_cast<double>(ledger_.system.model->event_source_count());
  }
  void inject(const ForcibleFailure& mode) {
    simulator_.inject_failure(FailureModeId(mode.impairment_type));
    attribution_.end_instant(simulator_.snapshot());
    cpu_us_ += 4.0 + 0.02 * static_cast<double>(ledger_.system.model->event_source_count());
  }
  void fail_at_random(Threshold::Term term) {
    for (std::size_t left = term.pool.size(); term.count-- > 0; --left) {
      std::swap(term.pool[(rng_state_ = hash_mix(rng_state_)) % left], term.pool[left - 1]);
      inject(worst_mode(term.pool[left - 1]));
    }
  }

  void try_pairs_of_pools(Part& part) {
    const auto pools = std::span(part.pools).first(std::min(part.pools.size(), kMaxMixedPools));
    if (pools.size() > 2) try_pools(part, {}, {pools.begin(), pools.end()});
    for (const CutSet& first : pools) {
      for (const CutSet& pool : pools) {
        for (std::size_t n = 1;
             &first != &pool && n <= std::min(first.size(), kMaxFailuresOfOtherPool); ++n)
          try_pools(part, {first, n}, {pool});
        if (&first < &pool) try_pools(part, {}, {first, pool});
      }
    }
  }

  void copy_mixed_thresholds(const Part& from, Part& to) {
    for (Threshold threshold : from.thresholds) {
      if (threshold.terms.size() < 2) continue;
      for (Threshold::Term& term : threshold.terms) {
        term.pool = to.pools[static_cast<std::size_t>(std::ranges::find(from.pools, term.pool) -
                                                      from.pools.begin())];
      }
      if (!to.thresholds.empty()) threshold.impact_indices = to.thresholds.front().impact_indices;
      missing_by_impact_[threshold.impact_indices.front()] += sets_.update_probability(threshold);
      if (threshold.probability > 0) to.thresholds.push_back(std::move(threshold));
    }
  }

  /// Fails `first`, then of each pool as many as may ever be down at once.
  void try_pools(Part& part, const Threshold::Term& first, const std::vector<CutSet>& pools) {
    begin_trial();
    fail_at_random(first);
    for (const CutSet& pool : pools) {
      Threshold most{{{pool, std::min(pool.size(), FailureSets::kMaxSetSize)}}};
      std::size_t& count = most.terms[0].count;
      while (count < pool.size() &&
             sets_.update_probability(most) > kNegligibleThresholdProbability)
        count = std::min(pool.size(), count + count / 4);
      fail_at_random(most.terms[0]);
    }
    for (const auto& [impact_index, elements] : std::exchange(found_, {}))
      generalise(part, impact_index, elements);
  }

  /// Records that as many others of the same pools would do as `elements`, or else only these.
  void generalise(Part& part, std::size_t impact_index, const CutSet& elements) {
    Threshold threshold{.impact_indices = {impact_index}};
    for (const CutSet& pool : part.pools) {
      const auto count = std::ranges::count_if(
          elements, [&](std::uint32_t e) { return std::ranges::binary_search(pool, e); });
      if (count > 0) threshold.terms.push_back({pool, static_cast<std::size_t>(count)});
    }
    if (elements.size() < 2 || threshold.size() < elements.size()) return;
    const double of_all_modes = sets_.update_probability(threshold);
    threshold.filter = sets_.mode_filter_for_impact(impact_index);
    if (sets_.update_probability(threshold) == of_all_modes) threshold.filter = {};
    if (!(threshold.probability > 0) || threshold.probability > kFrequentThresholdProbability)
      return;
    const auto find_equal = [&] {
      return std::ranges::find_if(part.thresholds, [&](const Threshold& other) {
        return other.terms == threshold.terms && other.filter == threshold.filter;
      });
    };
    bool is_missing = !sets_.is_superset_of_known_set(impact_index, elements);
    if (find_equal() == part.thresholds.end() && !holds_at_random(threshold, is_missing)) {
      threshold.terms = {{elements, elements.size()}};
      sets_.update_probability(threshold);
    }
    if (is_missing) missing_by_impact_[impact_index] += threshold.probability;
    if (find_equal() == part.thresholds.end()) part.thresholds.push_back(threshold);
    add_unique(find_equal()->impact_indices, impact_index);
  }

  bool holds_at_random(const Threshold& threshold, bool& is_missing) {
    if (threshold.combination_count() <= kRandomCombinations) return true;
    const std::size_t impact_index = threshold.impact_indices.front();
    int hits = 0;
    for (int i = 0; i < kRandomCombinations && hits < kHitsOfThreshold; ++i) {
      begin_trial();
      for (const Threshold::Term& term : threshold.terms) fail_at_random(term);
      if (!found_.contains(impact_index)) continue;
      ++hits;
      is_missing |= !sets_.is_superset_of_known_set(impact_index, found_[impact_index]);
    }
    return hits == kHitsOfThreshold;
  }

  /// The other searches have seen few of a large model's rebuilds and restarts to their end.
  void measure_recoveries(const CutSet& pool) {
    constexpr int kSamples = 8;
    constexpr int kMaxInstants = 1000;
    for (const std::uint32_t element : pool) {
      for (const std::uint32_t m : sets_.mode_indices_of(element)) {
        const ForcibleFailure& mode = sets_.modes()[m];
        const RareEventSource& source =
            ledger_.sources[ledger_.sources.arrival_source(mode.failure_event)];
        const auto [mean_s, is_new] = recovery_s_by_class_.try_emplace(source.similarity_class);
        for (int i = 0; is_new && i < kSamples && (i == 0 || mean_s->second > 0); ++i) {
          begin_trial();
          inject(mode);
          const auto& impaired = attribution_.impaired_elements().all();
          for (int step = 0;
               step < kMaxInstants && attribution_.impaired_elements().cause_time_of(element);
               ++step) {
            const double before_s = simulator_.current_state().now_s;
            if (!simulator_.process_next_instant(before_s + kYear_s)) break;
            if (std::ranges::find(impaired, element, &ImpairedElements::Impairment::id)->is_up)
              mean_s->second += (simulator_.current_state().now_s - before_s) / kSamples;
            attribution_.end_instant(simulator_.snapshot());
          }
        }
        sets_.set_mean_down_and_recovery_times(mode.impairment_type, 0.0, mean_s->second);
      }
    }
  }

  FailureSets& sets_;
  MeasureOptions measure_options_;
  DowntimeAndLossLedger ledger_;
  ImpactAttribution attribution_, start_attribution_;
  Simulator simulator_, start_;
  std::vector<Part> parts_;
  std::set<CutSet> tried_;
  std::map<std::size_t, CutSet> found_;  ///< by impact index: its first cause in the current trial
  std::vector<double> missing_by_impact_;  ///< probability of what `sets_` lacks
  std::map<std::uint32_t, double> recovery_s_by_class_;
  std::uint64_t rng_state_;
  double cpu_us_ = 0.0;
};

/// Returns when a run without failures first has its highest load, and so its lowest thresholds.
double time_of_peak_load_s(const System& system, const Campaign& campaign) {
  constexpr std::uint64_t kMaxEvents = 5'000;
  Simulator simulator(*system.model, {.seed = campaign.seed, .failure_acceleration = 1e-12});
  simulator.begin_run(kPartSearchRunNumber);
  double peak_s = 0.0;
  double peak_per_s = 0.0;
  do {
    double offered_per_s = 0.0;
    for (const CompiledService& s : system.services) {
      if (s.has_load && !s.parent_service_index) {
        offered_per_s +=
            simulator.snapshot().state.numeric_output(s.metrics_source, s.metrics_offset);
      }
    }
    if (offered_per_s > 1.001 * peak_per_s)
      std::tie(peak_s, peak_per_s) = std::pair(simulator.current_state().now_s, offered_per_s);
  } while (simulator.event_count() < kMaxEvents &&
           simulator.process_next_instant(campaign.horizon_s));
  return peak_s;
}

}  // namespace

void search_each_part(const System& system, const RareEventSourceList& sources,
                      const Topology& topology, const Campaign& campaign,
                      const std::atomic<bool>& cancelled, FailureSets& sets) {
  const std::vector<std::vector<EntryList>> parts = find_pools_of_groups(topology);
  for (const double start_s : std::set{0.0, time_of_peak_load_s(system, campaign)}) {
    PartSearch search(system, sources, campaign.seed, start_s, sets);
    for (const std::vector<EntryList>& pools : parts) search.add_part(pools);
    search.search(cancelled);
    if (!cancelled) search.add_missing_sets();
  }
}

}  // namespace nines
