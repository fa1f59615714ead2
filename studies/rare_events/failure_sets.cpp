#include "studies/rare_events/failure_sets.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

constexpr double kUnboundedWindow_s = 1e9;  // as long as a repair that never ends
constexpr std::size_t kMaxSets = 4'000;
constexpr double kNonDowntimePriority = 0.5;  // initial value; downtime has priority 1

/// Returns whether the CDF rises from age 0, which is false for fixed and empirical times.
bool can_end_at_any_age(const Distribution& lifetime) {
  const double soon_s = 1e-6 * lifetime.mean();
  return std::isfinite(soon_s) && lifetime.cdf(soon_s) > 0 &&
         lifetime.cdf(2.0 * soon_s) > lifetime.cdf(soon_s);
}

bool causes_harm(const FailureSets::Set& set, std::size_t harm) {
  return std::find(set.harms.begin(), set.harms.end(), harm) != set.harms.end();
}

}  // namespace

FailureSets::FailureSets(const System& system, const RandomSourceList& sources)
    : harm_index_(system),
      modes_by_part_(sources.part_count()),
      can_destroy_data_(sources.part_count()),
      component_count_(sources.component_count()),
      first_part_onset_(sources.onset_of_part(0)),
      sets_by_part_(sources.part_count()),
      set_counts_(harm_index_.count()),
      priorities_(harm_index_.count(), kNonDowntimePriority),
      harm_probabilities_(harm_index_.count()),
      recovery_times_s_(sources.onset_count()),
      down_times_s_(sources.onset_count()),
      expected_harm_(sources.onset_count()) {
  std::fill_n(priorities_.begin(), harm_index_.service_count, 1.0);
  const Model& model = *system.model;
  std::vector<bool> destroys_data(model.modes.size());
  for (const CompiledComponent& component : system.components) {
    for (const CompiledMode& mode : component.modes)
      destroys_data[index(mode.id)] = mode.destroys_data;
  }
  for (std::uint32_t m = 0; m < model.modes.size(); ++m) {
    const Distribution& lifetime = model.distribution(model.modes[m].lifetime);
    down_times_s_[m] = mean_repair_s(model, ModeId(m));
    add_mode({SlotId(m), m, static_cast<std::uint32_t>(model.modes[m].component),
              renewal_rate_per_s(lifetime), true, can_end_at_any_age(lifetime), destroys_data[m]});
  }
  for (std::uint32_t part = component_count_; part < sources.part_count(); ++part) {
    const RandomSource& trigger = sources[sources.source_of_trigger(part - component_count_)];
    const bool is_random = trigger.kind == RandomSource::Kind::arrival;
    down_times_s_[sources.onset_of_part(part)] = trigger.harm_duration_s;
    add_mode({trigger.slot, sources.onset_of_part(part), part, trigger.rate_per_s, is_random,
              is_random && can_end_at_any_age(model.distribution(trigger.distribution))});
  }
  double random_per_s = 0.0;
  for (const ForcibleFailure& mode : modes_) random_per_s += mode.is_random ? mode.rate_per_s : 0.0;
  const auto random_count =
      static_cast<double>(std::ranges::count_if(modes_, &ForcibleFailure::is_random));
  for (const std::vector<std::uint32_t>& part_modes : modes_by_part_) {
    double part_rate_per_s = 0.0;
    for (const std::uint32_t m : part_modes) part_rate_per_s += modes_[m].rate_per_s;
    for (const std::uint32_t m : part_modes) {
      ForcibleFailure& mode = modes_[m];
      mode.share_of_part = mode.rate_per_s / part_rate_per_s;
      if (mode.is_random)
        mode.fallback_probability = 0.5 / random_count + 0.5 * mode.rate_per_s / random_per_s;
    }
  }
}

void FailureSets::add_mode(ForcibleFailure mode) {
  if (!(mode.rate_per_s > 0)) return;
  modes_by_part_[mode.part].push_back(static_cast<std::uint32_t>(modes_.size()));
  if (mode.destroys_data) can_destroy_data_[mode.part] = 1;
  modes_.push_back(mode);
}

void FailureSets::set_mean_times(std::uint32_t onset, double mean_down_s, double mean_recovery_s) {
  down_times_s_[onset] = std::max(down_times_s_[onset], mean_down_s);
  recovery_times_s_[onset] = mean_recovery_s;
}

double FailureSets::expected_overlap(std::uint32_t part, double window_s, ModeFilter filter) const {
  double sum = 0.0;
  for (const std::uint32_t m : modes_by_part_[part]) {
    const ForcibleFailure& mode = modes_[m];
    if (!matches_filter(mode, filter)) continue;
    sum += mode.rate_per_s * std::min(window_s, impaired_time_s(mode));
  }
  return sum;
}

double FailureSets::set_probability(const Set& set, ModeFilter filter) const {
  double share = 1.0;
  for (const std::uint32_t part : set.parts)
    share *= std::min(1.0, expected_overlap(part, kUnboundedWindow_s, filter));
  return share;
}

FailureSets::ModeFilter FailureSets::filter_for_harm(std::size_t harm) const {
  return harm >= harm_index_.data_loss(0) && harm < harm_index_.crowding()
             ? ModeFilter::data_destroying
             : ModeFilter::all;
}

bool FailureSets::contains_known_set(std::size_t harm, const CutSet& parts) const {
  return std::any_of(parts.begin(), parts.end(), [&](std::uint32_t part) {
    return single_part_harms_.contains({harm, part}) ||
           std::any_of(
               sets_by_part_[part].begin(), sets_by_part_[part].end(), [&](std::uint32_t i) {
                 const CutSet& known = sets_[i].parts;
                 return causes_harm(sets_[i], harm) &&
                        std::includes(parts.begin(), parts.end(), known.begin(), known.end());
               });
  });
}

bool FailureSets::does_harm_alone(std::uint32_t part) const {
  for (std::size_t service = 0; service < harm_index_.service_count; ++service) {
    if (single_part_harms_.contains({HarmIndex::downtime(service), part})) return true;
  }
  return false;
}

bool FailureSets::shares_set_with(std::uint32_t part, const ImpairedParts& impaired,
                                  HarmOwner owner) const {
  for (const std::uint32_t i : sets_by_part_[part]) {
    for (const std::uint32_t other : sets_[i].parts) {
      if (impaired.owner_of(other) == owner) return true;
    }
  }
  return false;
}

void FailureSets::add(std::size_t harm, const CutSet& parts) {
  if (parts.size() == 1) single_part_harms_.emplace(harm, parts.front());
  if (parts.size() < 2 || parts.size() > kMaxSetSize) return;
  auto entry = set_index_by_parts_.find(parts);
  if (entry != set_index_by_parts_.end() && causes_harm(sets_[entry->second], harm)) return;
  // Only cut sets of outages without a surge are already minimal. Skip supersets of the others.
  const bool is_minimal = harm_index_.is_downtime(harm) && parts.back() < component_count_;
  if (!is_minimal && filter_for_harm(harm) == ModeFilter::all && contains_known_set(harm, parts))
    return;
  if (entry == set_index_by_parts_.end()) {
    if (sets_.size() == kMaxSets) return;
    entry = set_index_by_parts_.emplace(parts, static_cast<std::uint32_t>(sets_.size())).first;
    for (const std::uint32_t part : parts) sets_by_part_[part].push_back(entry->second);
    sets_.push_back({parts, {}});
  }
  sets_[entry->second].harms.push_back(harm);
  ++set_counts_[harm];
}

double FailureSets::compute_expected_harm(std::uint32_t onset_part, double impaired_s,
                                          ModeFilter filter) const {
  double sum = 0.0;
  for (const std::uint32_t i : sets_by_part_[onset_part]) {
    double share = impaired_s * (filter == ModeFilter::all ? sets_[i].importance
                                                           : sets_[i].data_loss_importance);
    for (const std::uint32_t part : sets_[i].parts) {
      if (part != onset_part) share *= std::min(1.0, expected_overlap(part, impaired_s, filter));
    }
    sum += share / static_cast<double>(sets_[i].parts.size());
  }
  return sum;
}

void FailureSets::update_importance() {
  std::fill(harm_probabilities_.begin(), harm_probabilities_.end(), 0.0);
  for (const Set& set : sets_) {
    for (const std::size_t harm : set.harms)
      harm_probabilities_[harm] += set_probability(set, filter_for_harm(harm));
  }
  for (Set& set : sets_) {
    set.importance = set.data_loss_importance = 0.0;
    for (const std::size_t harm : set.harms) {
      double& importance =
          filter_for_harm(harm) == ModeFilter::all ? set.importance : set.data_loss_importance;
      importance = std::max(
          importance,
          priorities_[harm] / (harm_probabilities_[harm] > 0 ? harm_probabilities_[harm] : 1.0));
    }
  }
  for (std::uint32_t part = 0; part < component_count_; ++part) {  // the onsets of maintenance
    const std::uint32_t onset = first_part_onset_ + part;
    expected_harm_[onset] = compute_expected_harm(part, recovery_times_s_[onset], ModeFilter::all);
  }
  for (const ForcibleFailure& mode : modes_) {
    expected_harm_[mode.onset] =
        compute_expected_harm(mode.part, impaired_time_s(mode), ModeFilter::all);
    if (matches_filter(mode, ModeFilter::data_destroying)) {
      expected_harm_[mode.onset] +=
          compute_expected_harm(mode.part, impaired_time_s(mode), ModeFilter::data_destroying);
    }
  }
}

double FailureSets::harm_share_from(std::size_t first_set, std::size_t harm) const {
  double sum = 0.0;
  for (std::size_t i = first_set; i < sets_.size(); ++i) {
    if (causes_harm(sets_[i], harm)) sum += set_probability(sets_[i], filter_for_harm(harm));
  }
  return sum > 0 ? sum / harm_probabilities_[harm] : 0.0;
}

}  // namespace nines
