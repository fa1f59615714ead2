#include "studies/simulation/rare_events/sampling/biased_draws.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace nines {
namespace {

// Probabilities of drawing from each biased proposal distribution: e in biased_draws.hpp.
constexpr double kLongRepairProbability = 0.85;
// For the repair of the failure that completes a cut set.
constexpr double kLongLastRepairProbability = 0.5;
// While a spare is on order. A stockout needs no long repair, so short ones must not weigh much.
constexpr double kLongRepairProbabilityAfterOrder = 0.35;
constexpr double kFirstRepairFarTailProbability = 0.25;  // for the repair that follows a rare draw
// For a light-tailed repair that does not directly follow a rare draw.
constexpr double kRepairFarTailProbability = 0.03;
constexpr double kLongResupplyProbability = 0.6;
constexpr double kUnlikelyOutcomeProbability = 0.3;
constexpr double kHeavyTailProposalProbability = 0.4;
constexpr double kLightTailProposalProbability = 0.15;
// Each biased draw multiplies the branch's weight, so these limits keep weights small.
constexpr std::size_t kMaxBiasedDrawsPerBranch = 8;  // biased repair times do not count
constexpr std::ptrdiff_t kMaxBiasedDrawsPerSource = 2;
constexpr std::ptrdiff_t kMaxBiasedResupplyTimes = 4;

}  // namespace

ImportanceSamplingDrawHook::ImportanceSamplingDrawHook(const Model& model,
                                                       const RareEventSourceList& sources,
                                                       const FailureSets& sets, Simulator& branch,
                                                       ImpactAttribution& attribution)
    : model_(model),
      random_sources_(sources),
      failure_sets_(sets),
      branch_simulator_(branch),
      attribution_(attribution),
      set_sizes_by_element_(sources.impairable_element_count()) {
  for (const FailureSets::Set& set : sets.all()) {
    const double set_impact = set.forcing_importance * sets.failure_set_probability(set);
    for (const std::uint32_t element : set.elements) {
      FailureSetSizes& sizes = set_sizes_by_element_[element];
      sizes.largest = std::max(sizes.largest, set.elements.size());
      if (set_impact <= sizes.max_impact) continue;
      sizes.max_impact = set_impact;
      sizes.size_of_worst_set = set.elements.size();
    }
  }
  for (std::uint32_t element = 0; element < set_sizes_by_element_.size(); ++element) {
    std::size_t& size = set_sizes_by_element_[element].size_of_worst_set;
    for (const FailureSets::Place place : sets.thresholds_containing(element))
      size = std::max(size, sets.thresholds()[place.threshold].size());
    size = std::max(size, sets.largest_pool_set_size(element));
  }
  for (const FailureMode& mode : model.failure_modes) {
    const std::uint32_t tail = sources.long_tail_source(mode.repair_time);
    const Distribution& distribution = model.distribution(mode.repair_time);
    if (tail != kNoSource) {
      repair_tail_by_mode_.push_back(!sources[tail].is_repair_redrawn_in_branches
                                         ? RepairTimeTail::not_biased
                                     : sources[tail].is_heavy_tailed ? RepairTimeTail::heavy_tail
                                                                     : RepairTimeTail::light_tail);
    } else {
      repair_tail_by_mode_.push_back(distribution.has_density() ? RepairTimeTail::light_tail
                                                                : RepairTimeTail::not_biased);
    }
  }
}

void ImportanceSamplingDrawHook::reset(std::uint64_t seed) {
  rng_state_ = seed;
  inverse_likelihood_ratio_ = 1.0;
  biased_repairs_left_ = repairs_left_in_worst_set_ = 1;
  biased_sources_.clear();
  next_repairs_s_.clear();
  is_paused_ = false;
}

void ImportanceSamplingDrawHook::allow_more_biased_repairs_for(std::uint32_t element) {
  biased_repairs_left_ = std::max(biased_repairs_left_, set_sizes_by_element_[element].largest);
  repairs_left_in_worst_set_ =
      std::max(repairs_left_in_worst_set_, set_sizes_by_element_[element].size_of_worst_set);
}

void ImportanceSamplingDrawHook::begin_after_impairment(std::uint64_t seed) {
  reset(seed);
  forced_draw_.reset();
  far_tail_probability_ = kRepairFarTailProbability;
  is_biased_repair_limit_set_ = true;
  const State& state = branch_simulator_.current_state();
  const auto& elements = attribution_.impaired_elements().all();
  for (const ImpairedElements::Impairment& element : elements) {
    if (element.cause_time == attribution_.counted_cause_time())
      allow_more_biased_repairs_for(element.id);
  }
  for (const ImpairedElements::Impairment& element : elements) {
    const auto event = EventSourceId(element.impairment_type);
    if (element.cause_time != attribution_.counted_cause_time() ||
        !random_sources_.is_failure_mode(event))
      continue;
    const bool is_under_repair = state.mode_failed[element.impairment_type] != 0 &&
                                 state.scheduled_events[element.impairment_type].is_pending();
    if (!is_under_repair ||
        repair_tail_by_mode_[element.impairment_type] == RepairTimeTail::not_biased ||
        biased_repairs_left_ == 0)
      continue;
    branch_simulator_.set_remaining_time(
        event, draw_long_repair_s(FailureModeId(element.impairment_type)));
  }
  attribution_.follow_redrawn_repairs();
  for (const RareDrawAftermathTracker::SpareOrder& order : attribution_.episodes().spare_orders()) {
    if (order.cause_time == attribution_.counted_cause_time()) redraw_first_resupply(order);
  }
  apply_likelihood_ratio();
}

/// A stockout needs all further failures before this order arrives, so it gets the strongest bias.
/// Times in the rare tail have branches of their own, and are not drawn here.
void ImportanceSamplingDrawHook::redraw_first_resupply(
    const RareDrawAftermathTracker::SpareOrder& order) {
  const DistributionId id = random_sources_.spare_stocks()[order.stock].resupply_time;
  const Distribution& distribution = model_.distribution(id);
  if (!distribution.has_density() || distribution.cdf(0.0) > 0 ||
      distribution.depends_on_start_time()) {
    return;
  }
  double u = next_uniform();
  if (next_uniform() < kLongResupplyProbability) u *= next_uniform() * next_uniform();
  const double log_u = std::log(u);
  inverse_likelihood_ratio_ *=
      1.0 - kLongResupplyProbability + kLongResupplyProbability * 0.5 * log_u * log_u;
  const double survival = std::lerp(attribution_.episodes().rare_tail_probability(id), 1.0, u);
  branch_simulator_.set_remaining_time(order.delivery_timer,
                                       distribution.inverse_survival(survival));
}

void ImportanceSamplingDrawHook::begin_before_rare_draw(std::uint64_t seed,
                                                        std::optional<ForcedDraw> forced) {
  reset(seed);
  forced_draw_ = forced;
  far_tail_probability_ = kFirstRepairFarTailProbability;
  is_biased_repair_limit_set_ = false;
}

void ImportanceSamplingDrawHook::apply_likelihood_ratio() {
  if (!is_paused_ && inverse_likelihood_ratio_ != 1.0) {
    attribution_.reweight(branch_simulator_.current_state().now_s,
                          std::exchange(inverse_likelihood_ratio_, 1.0));
  }
}

void ImportanceSamplingDrawHook::on_event_begin(double now_s, EventSourceId event) {
  attribution_.episodes().on_event_begin(now_s, event);
}

/// Returns whether the next draw is the forced one. If so, gives the branch its own random numbers.
bool ImportanceSamplingDrawHook::reseed_if_forced_draw() {
  if (attribution_.episodes().draws_in_instant() + 1 != forced_draw_->draw_number) return false;
  branch_simulator_.set_branch(rng_state_ | 1U);
  return true;
}

/// Returns whether a failure of `component` can add to the impact that this branch counts.
bool ImportanceSamplingDrawHook::can_add_to_branch_impact(std::uint32_t component) const {
  const std::optional<CauseTime> cause_time =
      attribution_.impaired_elements().cause_time_of(component);
  if (cause_time && *cause_time <= attribution_.counted_cause_time())
    return *cause_time == attribution_.counted_cause_time();
  return failure_sets_.shares_set_with_cause(component, attribution_.impaired_elements(),
                                             attribution_.counted_cause_time());
}

bool ImportanceSamplingDrawHook::try_reserve_biased_draw(std::uint32_t source,
                                                         EventSourceId root_cause) {
  if (source == kNoSource || biased_sources_.size() == kMaxBiasedDrawsPerBranch) return false;
  const std::ptrdiff_t limit = is_resupply_time(random_sources_[source].distribution)
                                   ? kMaxBiasedResupplyTimes
                                   : kMaxBiasedDrawsPerSource;
  if (std::ranges::count(biased_sources_, source) == limit) return false;
  if (random_sources_.is_failure_mode(root_cause) &&
      !attribution_.episodes().is_in_episode_of(attribution_.counted_cause_time()) &&
      !can_add_to_branch_impact(
          static_cast<std::uint32_t>(model_.failure_modes[index(root_cause)].component))) {
    return false;
  }
  biased_sources_.push_back(source);
  return true;
}

bool ImportanceSamplingDrawHook::has_ordered_spare() const {
  return std::ranges::count(attribution_.episodes().spare_orders(),
                            attribution_.counted_cause_time(),
                            &RareDrawAftermathTracker::SpareOrder::cause_time) > 0;
}

bool ImportanceSamplingDrawHook::is_resupply_time(DistributionId distribution) const {
  return std::ranges::count(random_sources_.spare_stocks(), distribution,
                            &DeclaredRandomness::SpareStock::resupply_time) > 0;
}

bool ImportanceSamplingDrawHook::should_lengthen_repair(EventSourceId event) {
  if (!random_sources_.is_failure_mode(event) ||
      repair_tail_by_mode_[index(event)] == RepairTimeTail::not_biased)
    return false;
  const auto component = static_cast<std::uint32_t>(model_.failure_modes[index(event)].component);
  if (!attribution_.episodes().is_in_episode_of(attribution_.counted_cause_time())) {
    return biased_repairs_left_ > 0 && can_add_to_branch_impact(component);
  }
  if (!std::exchange(is_biased_repair_limit_set_, true)) allow_more_biased_repairs_for(component);
  return biased_repairs_left_ > 0;
}

double ImportanceSamplingDrawHook::draw_tail_mixture_s(const Distribution& distribution,
                                                       double proposal_probability, Tail tail) {
  const SamplingDensity draw_source = next_uniform() < proposal_probability
                                          ? SamplingDensity::tail_proposal
                                          : SamplingDensity::original;
  const ImportanceSample draw =
      distribution.draw_importance_sample(branch_simulator_.current_state().now_s,
                                          rng_state_ = hash_mix(rng_state_), draw_source, tail);
  inverse_likelihood_ratio_ *=
      1.0 - proposal_probability + proposal_probability * draw.proposal_density_ratio;
  return draw.value_s;
}

/// Draws a repair time biased towards long ones, which cause most downtime. For a light tail, the
/// survival probability u is a product of two uniform numbers, or three if more elements must fail.
double ImportanceSamplingDrawHook::draw_long_repair_s(FailureModeId mode) {
  const Distribution& distribution =
      model_.distribution(model_.failure_modes[index(mode)].repair_time);
  const std::size_t elements_left = repairs_left_in_worst_set_;
  --biased_repairs_left_;
  repairs_left_in_worst_set_ -= repairs_left_in_worst_set_ > 1 ? 1 : 0;
  if (repair_tail_by_mode_[index(mode)] == RepairTimeTail::heavy_tail)
    return draw_tail_mixture_s(distribution, kLongRepairProbability, Tail::long_times);
  // Extremely long repairs matter only if the outage starts after a delay, as when a queue fills.
  const bool has_far_tail =
      random_sources_.long_tail_source(model_.failure_modes[index(mode)].repair_time) != kNoSource;
  const double far_share =
      has_far_tail ? std::exchange(far_tail_probability_, kRepairFarTailProbability) : 0.0;
  double long_share = elements_left > 1 ? kLongRepairProbability : kLongLastRepairProbability;
  if (has_ordered_spare()) long_share = kLongRepairProbabilityAfterOrder;
  long_share *= 1.0 - far_share;
  double u = next_uniform();
  if (const double selector = next_uniform(); selector < far_share) {
    u = draw_tail_probability(rng_state_ = hash_mix(rng_state_));
  } else if (selector < far_share + long_share) {
    u *= elements_left > 2 ? next_uniform() * next_uniform() : next_uniform();
  }
  const double minus_log_u = -std::log(u);
  inverse_likelihood_ratio_ *=
      1.0 - far_share - long_share +
      long_share * (elements_left > 2 ? 0.5 * minus_log_u * minus_log_u : minus_log_u) +
      (far_share > 0 ? far_share * tail_proposal_density(u) : 0.0);
  return distribution.draw(u);
}

/// Draws a resupply time biased towards long ones, which allow more failures and longer outages.
double ImportanceSamplingDrawHook::draw_long_resupply_s(const Distribution& distribution) {
  double u = next_uniform();
  if (next_uniform() < kLongResupplyProbability) u *= next_uniform();
  inverse_likelihood_ratio_ *=
      1.0 - kLongResupplyProbability - kLongResupplyProbability * std::log(u);
  return distribution.draw(u);
}

double ImportanceSamplingDrawHook::override_duration_s(const DrawContext& site,
                                                       DistributionId distribution,
                                                       double drawn_s) {
  const std::uint32_t tail = random_sources_.long_tail_source(distribution);
  if (forced_draw_) {
    if (reseed_if_forced_draw()) drawn_s = std::exchange(forced_draw_, std::nullopt)->value_s;
  } else if (const auto repair = next_repairs_s_.extract(site.event_source)) {
    drawn_s = repair.mapped();
  } else if (!is_paused_ && should_lengthen_repair(site.event_source)) {
    drawn_s = draw_long_repair_s(FailureModeId(static_cast<std::uint32_t>(site.event_source)));
  } else if (!is_paused_ && try_reserve_biased_draw(tail, site.root_cause)) {
    const bool is_heavy = random_sources_[tail].is_heavy_tailed;
    drawn_s = !is_heavy && is_resupply_time(distribution)
                  ? draw_long_resupply_s(model_.distribution(distribution))
                  : draw_tail_mixture_s(
                        model_.distribution(distribution),
                        is_heavy ? kHeavyTailProposalProbability : kLightTailProposalProbability,
                        random_sources_[tail].tail);
  }
  return attribution_.episodes().override_duration_s(site, distribution, drawn_s);
}

std::size_t ImportanceSamplingDrawHook::override_choice(const DrawContext& site,
                                                        ReactionId reaction,
                                                        std::span<const double> weights,
                                                        std::size_t drawn) {
  std::size_t unlikely_outcome = 0;
  const std::uint32_t source =
      random_sources_.unlikely_outcome_source(reaction, weights, unlikely_outcome);
  if (forced_draw_) {
    if (reseed_if_forced_draw()) drawn = std::exchange(forced_draw_, std::nullopt)->outcome;
  } else if (try_reserve_biased_draw(source, site.root_cause)) {
    if (next_uniform() < kUnlikelyOutcomeProbability) drawn = unlikely_outcome;
    const double ratio =
        drawn == unlikely_outcome ? 1.0 / random_sources_[source].outcome_probability : 0.0;
    inverse_likelihood_ratio_ *=
        1.0 - kUnlikelyOutcomeProbability + kUnlikelyOutcomeProbability * ratio;
  }
  return attribution_.episodes().override_choice(site, reaction, weights, drawn);
}

}  // namespace nines
