#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

#include <algorithm>
#include <cmath>
#include <functional>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"
#include "models/mechanisms/replication/key_ring.hpp"

namespace nines {
namespace {

constexpr double kUnboundedWindow_s = 1e9;  // a window as long as a repair that never ends
// More sets would slow down every forcing step.
constexpr std::size_t kMaxFailureSets = 4'000;
// Initial sampling priority of failed requests and losses; downtime has 1.
constexpr double kNonDowntimePriority = 0.5;

/// Returns whether the CDF rises from age 0, which is false for fixed and empirical times.
bool can_fail_at_any_age(const Distribution& lifetime) {
  const double soon_s = 1e-6 * lifetime.mean();
  return std::isfinite(soon_s) && lifetime.cdf(soon_s) > 0 &&
         lifetime.cdf(2.0 * soon_s) > lifetime.cdf(soon_s);
}

bool causes_impact(const FailureSets::Set& set, std::size_t impact_index) {
  return std::find(set.impact_indices.begin(), set.impact_indices.end(), impact_index) !=
         set.impact_indices.end();
}

}  // namespace

FailureSets::FailureSets(const System& system, const RareEventSourceList& sources)
    : impact_indexer_(system),
      modes_by_element_(sources.impairable_element_count()),
      can_destroy_data_(sources.impairable_element_count()),
      keeps_data_(sources.impairment_type_count()),
      component_count_(sources.component_count()),
      first_maintenance_impairment_type_(sources.maintenance_or_surge_impairment_type(0)),
      sets_by_element_(sources.impairable_element_count()),
      places_by_element_(sources.impairable_element_count()),
      pool_set_sizes_(sources.impairable_element_count()),
      set_count_by_impact_(impact_indexer_.index_count()),
      priority_by_impact_(impact_indexer_.index_count(), kNonDowntimePriority),
      impact_probabilities_(impact_indexer_.index_count()),
      up_but_impaired_times_s_(sources.impairment_type_count()),
      down_times_s_(sources.impairment_type_count()),
      expected_impact_by_impairment_type_(sources.impairment_type_count()) {
  std::fill_n(priority_by_impact_.begin(), impact_indexer_.service_count, 1.0);
  const Model& model = *system.model;
  std::vector<bool> destroys_data(model.failure_modes.size());
  for (const CompiledComponent& component : system.components) {
    for (const CompiledFailureMode& mode : component.failure_modes)
      destroys_data[index(mode.id)] = mode.destroys_data;
  }
  for (std::uint32_t m = 0; m < model.failure_modes.size(); ++m) {
    const Distribution& lifetime = model.distribution(model.failure_modes[m].lifetime);
    down_times_s_[m] = mean_repair_and_restart_s(model, FailureModeId(m));
    add_mode({EventSourceId(m), m, static_cast<std::uint32_t>(model.failure_modes[m].component),
              renewal_rate_per_s(lifetime), true, can_fail_at_any_age(lifetime), destroys_data[m]});
  }
  for (std::uint32_t element = component_count_; element < sources.impairable_element_count();
       ++element) {
    const RareEventSource& disruption =
        sources[sources.source_of_disruption(element - component_count_)];
    const bool is_random = disruption.kind == RareEventSource::Kind::arrival;
    down_times_s_[sources.maintenance_or_surge_impairment_type(element)] =
        disruption.impact_duration_s;
    add_mode({disruption.event, sources.maintenance_or_surge_impairment_type(element), element,
              disruption.rate_per_s, is_random,
              is_random && can_fail_at_any_age(model.distribution(disruption.distribution))});
  }
  double random_per_s = 0.0;
  for (const ForcibleFailure& mode : modes_) random_per_s += mode.is_random ? mode.rate_per_s : 0.0;
  const auto random_count =
      static_cast<double>(std::ranges::count_if(modes_, &ForcibleFailure::is_random));
  for (const std::vector<std::uint32_t>& element_modes : modes_by_element_) {
    double element_rate_per_s = 0.0;
    for (const std::uint32_t m : element_modes) element_rate_per_s += modes_[m].rate_per_s;
    for (const std::uint32_t m : element_modes) {
      ForcibleFailure& mode = modes_[m];
      keeps_data_[mode.impairment_type] = !matches_filter(mode, ModeFilter::data_destroying);
      mode.share_of_element_failure_rate = mode.rate_per_s / element_rate_per_s;
      if (mode.is_random)
        mode.fallback_pick_probability = 0.5 / random_count + 0.5 * mode.rate_per_s / random_per_s;
    }
  }
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    if (system.groups[g].pool) add_pool_risks(system, g);
    const KeyRing* const ring = system.groups[g].key_ring.get();
    if (ring != nullptr && ring->counting_shard == &system.groups[g]) add_loss_of_keys(*ring, g);
  }
}

bool FailureSets::is_known_set(const CutSet& elements) const {
  return set_index_by_elements_.contains(elements) || reaches_threshold(elements) ||
         std::ranges::any_of(pool_risks_, [&](const PoolRisk& risk) {
           return is_part_of_pool_risk(elements, risk);
         });
}

void FailureSets::copy_findings_from(const System& system, const FailureSets& other) {
  single_failure_delays_ = other.single_failure_delays_;
  sets_ = other.sets_;
  thresholds_ = other.thresholds_;
  places_by_element_ = other.places_by_element_;
  for (std::size_t i = 0; i < std::min(pool_risks_.size(), other.pool_risks_.size()); ++i)
    pool_risks_[i].sets.impact_indices = other.pool_risks_[i].sets.impact_indices;
  set_index_by_elements_ = other.set_index_by_elements_;
  single_element_impacts_ = other.single_element_impacts_;
  sets_by_element_ = other.sets_by_element_;
  set_count_by_impact_ = other.set_count_by_impact_;
  priority_by_impact_ = other.priority_by_impact_;
  up_but_impaired_times_s_ = other.up_but_impaired_times_s_;
  const std::vector<FailureMode>& modes = system.model->failure_modes;
  for (std::size_t m = 0; m < modes.size(); ++m) {
    if (modes[m].repair_start != RepairStart::immediate)
      down_times_s_[m] = std::max(down_times_s_[m], other.down_times_s_[m]);
  }
}

void FailureSets::add_mode(ForcibleFailure mode) {
  if (!(mode.rate_per_s > 0)) return;
  modes_by_element_[mode.element].push_back(static_cast<std::uint32_t>(modes_.size()));
  if (mode.destroys_data) can_destroy_data_[mode.element] = 1;
  modes_.push_back(mode);
}

void FailureSets::set_mean_down_and_recovery_times(std::uint32_t impairment_type,
                                                   double mean_down_s, double mean_recovery_s) {
  down_times_s_[impairment_type] = std::max(down_times_s_[impairment_type], mean_down_s);
  up_but_impaired_times_s_[impairment_type] = mean_recovery_s;
}

double FailureSets::expected_impaired_share_of_window(std::uint32_t element, double window_s,
                                                      ModeFilter filter) const {
  double sum = 0.0;
  for (const std::uint32_t m : modes_by_element_[element]) {
    const ForcibleFailure& mode = modes_[m];
    if (!matches_filter(mode, filter)) continue;
    sum += mode.rate_per_s * std::min(window_s, impaired_time_s(mode));
  }
  return sum;
}

double FailureSets::failure_set_probability(const Set& set, ModeFilter filter) const {
  double share = 1.0;
  for (const std::uint32_t element : set.elements)
    share *= std::min(1.0, expected_impaired_share_of_window(element, kUnboundedWindow_s, filter));
  return share;
}

FailureSets::ModeFilter FailureSets::mode_filter_for_impact(std::size_t impact_index) const {
  return impact_index >= impact_indexer_.data_loss_index(0) &&
                 impact_index < impact_indexer_.lasting_state_index()
             ? ModeFilter::data_destroying
             : ModeFilter::all;
}

bool FailureSets::is_superset_of_known_set(std::size_t impact_index, const CutSet& elements) const {
  if (reaches_threshold(elements, impact_index)) return true;
  return std::any_of(elements.begin(), elements.end(), [&](std::uint32_t element) {
    return single_element_impacts_.contains({impact_index, element}) ||
           std::any_of(sets_by_element_[element].begin(), sets_by_element_[element].end(),
                       [&](std::uint32_t i) {
                         const CutSet& known = sets_[i].elements;
                         return causes_impact(sets_[i], impact_index) &&
                                std::includes(elements.begin(), elements.end(), known.begin(),
                                              known.end());
                       });
  });
}

bool FailureSets::is_single_point_of_failure(std::uint32_t element) const {
  for (std::size_t service = 0; service < impact_indexer_.service_count; ++service) {
    if (single_element_impacts_.contains({ImpactIndexer::downtime_index(service), element}))
      return true;
  }
  return false;
}

bool FailureSets::shares_set_with_cause(std::uint32_t element, const ImpairedElements& impaired,
                                        CauseTime cause_time) const {
  const auto is_cause_in_pool = [&](const ImpairedElements::Impairment& other) {
    return other.cause_time == cause_time && pool_set_sizes_[other.id] > 0;
  };
  if (pool_set_sizes_[element] > 0 && std::ranges::any_of(impaired.all(), is_cause_in_pool))
    return true;
  for (const std::uint32_t i : sets_by_element_[element]) {
    for (const std::uint32_t other : sets_[i].elements) {
      if (impaired.cause_time_of(other) == cause_time) return true;
    }
  }
  return false;
}

bool FailureSets::share_set(std::uint32_t a, std::uint32_t b) const {
  if (pool_set_sizes_[a] > 0 && pool_set_sizes_[b] > 0) return true;
  return std::ranges::any_of(sets_by_element_[a], [&](std::uint32_t i) {
    return std::ranges::binary_search(sets_[i].elements, b);
  });
}

void FailureSets::add(std::size_t impact_index, const CutSet& elements) {
  DCHECK(std::ranges::adjacent_find(elements, std::greater_equal()) == elements.end(),
         "a failure set is not in ascending order");
  if (elements.size() == 1) single_element_impacts_.emplace(impact_index, elements.front());
  for (PoolRisk& risk : pool_risks_) {
    // A set of whole hosts is listed too, because it may matter for other reasons.
    const auto is_disk = [&](std::uint32_t e) { return risk.disks_by_carrier.at(e).size() == 1; };
    // Both risks of a pool can have sets of one size.
    if (is_part_of_pool_risk(elements, risk) && std::ranges::any_of(elements, is_disk) &&
        (risk.destroyed_pieces > 0 || mode_filter_for_impact(impact_index) == ModeFilter::all))
      return add_unique(risk.sets.impact_indices, impact_index);
  }
  if (elements.size() < 2 || elements.size() > kMaxSetSize ||
      reaches_threshold(elements, impact_index))
    return;
  auto entry = set_index_by_elements_.find(elements);
  if (entry != set_index_by_elements_.end() && causes_impact(sets_[entry->second], impact_index))
    return;
  // A set is known to be minimal only if it leaves a lasting state, or causes downtime without a
  // load surge. Any other set is skipped if it contains a known set.
  const bool is_minimal =
      impact_index == impact_indexer_.lasting_state_index() ||
      (impact_indexer_.is_downtime(impact_index) && elements.back() < component_count_);
  if (!is_minimal && mode_filter_for_impact(impact_index) == ModeFilter::all &&
      is_superset_of_known_set(impact_index, elements))
    return;
  if (entry == set_index_by_elements_.end()) {
    if (sets_.size() >= std::max<std::size_t>(kMaxFailureSets, 4 * component_count_)) return;
    entry =
        set_index_by_elements_.emplace(elements, static_cast<std::uint32_t>(sets_.size())).first;
    for (const std::uint32_t element : elements) sets_by_element_[element].push_back(entry->second);
    sets_.push_back({elements, {}});
  }
  sets_[entry->second].impact_indices.push_back(impact_index);
  ++set_count_by_impact_[impact_index];
}

std::size_t FailureSets::Threshold::size() const {
  std::size_t sum = 0;
  for (const Term& term : terms) sum += term.count;
  return sum;
}

double FailureSets::Threshold::combination_count() const {
  double product = 1.0;
  for (const Term& term : terms) {
    for (std::size_t i = 0; i < term.count; ++i)
      product = product * static_cast<double>(term.pool.size() - i) / static_cast<double>(i + 1);
  }
  return product;
}

bool FailureSets::Threshold::contains(std::uint32_t element) const {
  return std::ranges::any_of(
      terms, [&](const Term& t) { return std::ranges::binary_search(t.pool, element); });
}

double FailureSets::update_probability(Threshold& threshold) const {
  double log_probability = 0.0;
  for (Threshold::Term& term : threshold.terms) {
    double mean = 0.0;
    double weighted_s = 0.0;
    std::vector<double> by_member_s;
    for (const std::uint32_t element : term.pool) {
      const auto [mean_before, before_s] = std::pair(mean, weighted_s);
      for (const std::uint32_t m : modes_by_element_[element]) {
        if (!matches_filter(modes_[m], threshold.filter)) continue;
        const double impaired_s = std::min(kYear_s, impaired_time_s(modes_[m]));
        mean += modes_[m].rate_per_s * impaired_s;
        weighted_s += modes_[m].rate_per_s * impaired_s * impaired_s;
      }
      if (mean > mean_before) by_member_s.push_back((weighted_s - before_s) / (mean - mean_before));
    }
    term.mean_impaired_count = mean;
    term.mean_impaired_s = weighted_s / mean;
    // A few slowly repaired members may dominate the mean, but are not enough by themselves.
    if (by_member_s.size() >= term.count && term.count > 0) {
      const auto last = by_member_s.begin() + static_cast<std::ptrdiff_t>(term.count - 1);
      std::ranges::nth_element(by_member_s, last, std::greater());
      term.mean_impaired_s = std::min(term.mean_impaired_s, *last);
    }
    if (mean >= static_cast<double>(term.count)) continue;
    log_probability -= mean;
    for (std::size_t i = 0; i < term.count; ++i) {
      const double share_up = 1.0 - static_cast<double>(i) / static_cast<double>(term.pool.size());
      log_probability += std::log(mean * share_up / static_cast<double>(i + 1));
    }
  }
  return threshold.probability = std::exp(log_probability);
}

void FailureSets::add_thresholds(std::vector<Threshold> thresholds) {
  std::vector<Set> sets;
  for (Threshold& threshold : thresholds) {
    if (threshold.combination_count() == 1 && threshold.size() <= kMaxSetSize) {
      CutSet& elements = sets.emplace_back(Set{{}, threshold.impact_indices}).elements;
      for (const Threshold::Term& term : threshold.terms) append(elements, term.pool);
      std::ranges::sort(elements);
      continue;
    }
    for (std::uint32_t t = 0; t < threshold.terms.size(); ++t) {
      for (const std::uint32_t element : threshold.terms[t].pool)
        places_by_element_[element].push_back({static_cast<std::uint32_t>(thresholds_.size()), t});
    }
    thresholds_.push_back(std::move(threshold));
  }
  append(sets, std::exchange(sets_, {}));
  set_index_by_elements_.clear();
  std::ranges::fill(sets_by_element_, std::vector<std::uint32_t>());
  std::ranges::fill(set_count_by_impact_, 0);
  for (const Set& set : sets) {
    for (const std::size_t impact_index : set.impact_indices) add(impact_index, set.elements);
  }
}

bool FailureSets::reaches_threshold(const CutSet& elements,
                                    std::optional<std::size_t> impact_index) const {
  const auto has_enough = [&](const Threshold::Term& term) {
    return std::cmp_greater_equal(
        std::ranges::count_if(
            elements, [&](std::uint32_t e) { return std::ranges::binary_search(term.pool, e); }),
        term.count);
  };
  for (const std::uint32_t element : elements) {
    for (const Place place : places_by_element_[element]) {
      const Threshold& threshold = thresholds_[place.threshold];
      if ((!impact_index || contains(threshold.impact_indices, *impact_index)) &&
          std::ranges::all_of(threshold.terms, has_enough))
        return true;
    }
  }
  return false;
}

/// Impact is attributed to the earliest failure, so modes with short repairs get little of it.
double FailureSets::expected_impact(const Threshold& threshold, std::size_t term_index,
                                    std::uint32_t impairment_type) const {
  if (!matches_filter(impairment_type, threshold.filter)) return 0.0;
  const Threshold::Term& own = threshold.terms[term_index];
  const double impaired_s =
      down_times_s_[impairment_type] + up_but_impaired_times_s_[impairment_type];
  double impact =
      threshold.importance * threshold.probability * impaired_s / own.mean_impaired_count;
  for (const Threshold::Term& term : threshold.terms) {
    const auto others = static_cast<double>(term.count - (&term == &own ? 1 : 0));
    impact *= std::pow(std::min(1.0, impaired_s / term.mean_impaired_s), std::min(2.0, others));
  }
  return impact * static_cast<double>(own.count) / static_cast<double>(threshold.size());
}

double FailureSets::importance_of(std::size_t impact_index) const {
  const double probability = impact_probabilities_[impact_index];
  return priority_by_impact_[impact_index] / (probability > 0 ? probability : 1.0);
}

double FailureSets::compute_expected_impact(std::uint32_t first_element, double impaired_s,
                                            ModeFilter filter) const {
  double sum = 0.0;
  for (const std::uint32_t i : sets_by_element_[first_element]) {
    double share = impaired_s * (filter == ModeFilter::all ? sets_[i].forcing_importance
                                                           : sets_[i].data_loss_importance);
    for (const std::uint32_t element : sets_[i].elements) {
      if (element != first_element)
        share *= std::min(1.0, expected_impaired_share_of_window(element, impaired_s, filter));
    }
    sum += share / static_cast<double>(sets_[i].elements.size());
  }
  return sum;
}

/// Needs the probabilities of the listed sets in `impact_probabilities_`, and completes those.
void FailureSets::update_importance_of_thresholds() {
  std::vector<Threshold*> all;
  for (Threshold& threshold : thresholds_) {
    update_probability(threshold);
    all.push_back(&threshold);
  }
  for (PoolRisk& risk : pool_risks_) {
    update_probability(risk);
    all.push_back(&risk.sets);
  }
  for (const Threshold* const threshold : all) {
    for (const std::size_t i : threshold->impact_indices)
      impact_probabilities_[i] += threshold->probability;
  }
  for (Threshold* const threshold : all) {
    threshold->importance = 0.0;
    for (const std::size_t i : threshold->impact_indices)
      threshold->importance = std::max(threshold->importance, importance_of(i));
  }
}

void FailureSets::update_importance() {
  std::fill(impact_probabilities_.begin(), impact_probabilities_.end(), 0.0);
  for (const Set& set : sets_) {
    for (const std::size_t impact_index : set.impact_indices) {
      impact_probabilities_[impact_index] +=
          failure_set_probability(set, mode_filter_for_impact(impact_index));
    }
  }
  update_importance_of_thresholds();
  for (Set& set : sets_) {
    set.forcing_importance = set.data_loss_importance = 0.0;
    for (const std::size_t impact_index : set.impact_indices) {
      double& importance = mode_filter_for_impact(impact_index) == ModeFilter::all
                               ? set.forcing_importance
                               : set.data_loss_importance;
      importance = std::max(importance, importance_of(impact_index));
      // More failures leave a worse state, so a smaller set that is down must not end the forcing.
      if (impact_index == impact_indexer_.lasting_state_index())
        importance *= 0.5 * static_cast<double>(set.elements.size());
    }
  }
  // Maintenance of each component.
  for (std::uint32_t element = 0; element < component_count_; ++element) {
    const std::uint32_t impairment_type = first_maintenance_impairment_type_ + element;
    expected_impact_by_impairment_type_[impairment_type] = compute_expected_impact(
        element, up_but_impaired_times_s_[impairment_type], ModeFilter::all);
  }
  for (const ForcibleFailure& mode : modes_) {
    expected_impact_by_impairment_type_[mode.impairment_type] =
        compute_expected_impact(mode.element, impaired_time_s(mode), ModeFilter::all);
    for (const Place place : places_by_element_[mode.element]) {
      expected_impact_by_impairment_type_[mode.impairment_type] +=
          expected_impact(place, mode.impairment_type);
    }
    for (const PoolRisk& risk : pool_risks_) {
      if (risk.sets.probability > 0 && risk.sets.contains(mode.element)) {
        expected_impact_by_impairment_type_[mode.impairment_type] +=
            expected_impact(risk.sets, 0, mode.impairment_type);
      }
    }
    if (matches_filter(mode, ModeFilter::data_destroying)) {
      expected_impact_by_impairment_type_[mode.impairment_type] +=
          compute_expected_impact(mode.element, impaired_time_s(mode), ModeFilter::data_destroying);
    }
  }
}

double FailureSets::impact_share_of_sets_from_index(std::size_t first_set,
                                                    std::size_t impact_index) const {
  double sum = 0.0;
  for (std::size_t i = first_set; i < sets_.size(); ++i) {
    if (causes_impact(sets_[i], impact_index))
      sum += failure_set_probability(sets_[i], mode_filter_for_impact(impact_index));
  }
  return sum > 0 ? sum / impact_probabilities_[impact_index] : 0.0;
}

}  // namespace nines
