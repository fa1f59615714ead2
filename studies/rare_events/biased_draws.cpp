#include "studies/rare_events/biased_draws.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace nines {
namespace {

// Probabilities e of drawing from each proposal. docs/trust/rare-outages.md explains them.
constexpr double kLongRepairShare = 0.85;
constexpr double kLongLastRepairShare = 0.5;       // for the last part of a failure set
constexpr double kFirstRepairFarTailShare = 0.25;  // for the repair that follows a rare draw
constexpr double kRepairFarTailShare = 0.03;       // for any other light-tailed repair
constexpr double kLongResupplyShare = 0.6;
constexpr double kUnlikelyOutcomeShare = 0.3;
constexpr double kHeavyTailProposalShare = 0.4;
constexpr double kLightTailProposalShare = 0.15;
constexpr std::size_t kMaxBiasedDraws = 8;  // per branch, not counting repairs
constexpr std::ptrdiff_t kMaxBiasedDrawsPerSource = 2;

}  // namespace

BiasedDraws::BiasedDraws(const Model& model, const RandomSourceList& sources,
                         const FailureSets& sets, Simulator& branch, HarmAttribution& attribution)
    : model_(model),
      sources_(sources),
      sets_(sets),
      branch_(branch),
      attribution_(attribution),
      set_sizes_(sources.part_count()) {
  for (const FailureSets::Set& set : sets.all()) {
    const double set_harm = set.importance * sets.set_probability(set);
    for (const std::uint32_t part : set.parts) {
      SetSizes& sizes = set_sizes_[part];
      sizes.largest = std::max(sizes.largest, set.parts.size());
      if (set_harm <= sizes.max_harm) continue;
      sizes.max_harm = set_harm;
      sizes.typical = set.parts.size();
    }
  }
  for (const Mode& mode : model.modes) {
    const std::uint32_t tail = sources.tail_source(mode.repair_time);
    const Distribution& distribution = model.distribution(mode.repair_time);
    if (tail != kNoSource) {
      repair_shapes_.push_back(!sources[tail].is_redrawn_repair ? RepairShape::not_biased
                               : sources[tail].is_heavy_tailed  ? RepairShape::heavy_tail
                                                                : RepairShape::light_tail);
    } else {
      repair_shapes_.push_back(distribution.has_density() ? RepairShape::light_tail
                                                          : RepairShape::not_biased);
    }
  }
}

void BiasedDraws::reset(std::uint64_t key) {
  random_key_ = key;
  inverse_ratio_ = 1.0;
  biased_repairs_left_ = typical_parts_left_ = 1;
  biased_sources_.clear();
}

void BiasedDraws::raise_repair_limits_for(std::uint32_t part) {
  biased_repairs_left_ = std::max(biased_repairs_left_, set_sizes_[part].largest);
  typical_parts_left_ = std::max(typical_parts_left_, set_sizes_[part].typical);
}

void BiasedDraws::begin_at_onset(std::uint64_t key) {
  reset(key);
  forced_draw_.reset();
  far_tail_share_ = kRepairFarTailShare;
  has_repair_limits_ = true;
  const State& state = branch_.current_state();
  const auto& parts = attribution_.impaired().all();
  for (const ImpairedParts::Part& part : parts) {
    if (part.owner == attribution_.counted_owner()) raise_repair_limits_for(part.id);
  }
  for (const ImpairedParts::Part& part : parts) {
    const auto slot = SlotId(part.onset);
    if (part.owner != attribution_.counted_owner() || !sources_.is_mode(slot)) continue;
    const bool is_under_repair =
        state.mode_failed[part.onset] != 0 && state.slots[part.onset].is_pending();
    if (!is_under_repair || repair_shapes_[part.onset] == RepairShape::not_biased ||
        biased_repairs_left_ == 0)
      continue;
    branch_.set_remaining(slot, draw_long_repair_s(ModeId(part.onset)));
  }
  apply_likelihood_ratio();
}

void BiasedDraws::begin_before_rare_draw(std::uint64_t key, std::optional<ForcedDraw> forced) {
  reset(key);
  forced_draw_ = forced;
  far_tail_share_ = kFirstRepairFarTailShare;
  has_repair_limits_ = false;
}

void BiasedDraws::apply_likelihood_ratio() {
  if (inverse_ratio_ != 1.0)
    attribution_.reweight(branch_.current_state().now_s, std::exchange(inverse_ratio_, 1.0));
}

void BiasedDraws::on_event_begin(double now_s, SlotId slot) {
  attribution_.episodes().on_event_begin(now_s, slot);
}

/// Returns whether the next draw is the forced one. If so, gives the branch its own random numbers.
bool BiasedDraws::diverge_if_forced_draw() {
  if (attribution_.episodes().draws_in_instant() + 1 != forced_draw_->draw_number) return false;
  branch_.set_branch(random_key_ | 1U);
  return true;
}

/// Returns whether a failure of `component` can add to the harm that this branch owns.
bool BiasedDraws::can_add_to_harm(std::uint32_t component) const {
  const std::optional<HarmOwner> owner = attribution_.impaired().owner_of(component);
  if (owner && *owner <= attribution_.counted_owner())
    return *owner == attribution_.counted_owner();
  return sets_.shares_set_with(component, attribution_.impaired(), attribution_.counted_owner());
}

bool BiasedDraws::try_reserve_biased_draw(std::uint32_t source, SlotId root_cause) {
  if (source == kNoSource || biased_sources_.size() == kMaxBiasedDraws) return false;
  if (std::ranges::count(biased_sources_, source) == kMaxBiasedDrawsPerSource) return false;
  if (sources_.is_mode(root_cause) &&
      !attribution_.episodes().is_in_episode_of(attribution_.counted_owner()) &&
      !can_add_to_harm(static_cast<std::uint32_t>(model_.modes[index(root_cause)].component))) {
    return false;
  }
  biased_sources_.push_back(source);
  return true;
}

bool BiasedDraws::should_lengthen_repair(SlotId slot) {
  if (!sources_.is_mode(slot) || repair_shapes_[index(slot)] == RepairShape::not_biased)
    return false;
  const auto component = static_cast<std::uint32_t>(model_.modes[index(slot)].component);
  if (!attribution_.episodes().is_in_episode_of(attribution_.counted_owner())) {
    return biased_repairs_left_ > 0 && can_add_to_harm(component);
  }
  if (!std::exchange(has_repair_limits_, true)) raise_repair_limits_for(component);
  return biased_repairs_left_ > 0;
}

double BiasedDraws::draw_tail_mixture_s(const Distribution& distribution, double proposal_share) {
  const DrawSource draw_source =
      next_uniform() < proposal_share ? DrawSource::tail_proposal : DrawSource::original;
  const TailDraw draw = distribution.draw_for_tail(
      branch_.current_state().now_s, random_key_ = hash_mix(random_key_), draw_source);
  inverse_ratio_ *= 1.0 - proposal_share + proposal_share * draw.proposal_ratio;
  return draw.value_s;
}

/// Draws a repair time biased towards long ones, which do most of the harm. For a light tail, the
/// survival probability u is a product of two uniform numbers, or three if more parts must fail.
double BiasedDraws::draw_long_repair_s(ModeId mode) {
  const Distribution& distribution = model_.distribution(model_.modes[index(mode)].repair_time);
  const std::size_t parts_left = typical_parts_left_;
  --biased_repairs_left_;
  typical_parts_left_ -= typical_parts_left_ > 1 ? 1 : 0;
  if (repair_shapes_[index(mode)] == RepairShape::heavy_tail)
    return draw_tail_mixture_s(distribution, kLongRepairShare);
  // The far tail matters only if harm starts after a delay, such as a queue that fills up.
  const bool has_far_tail =
      sources_.tail_source(model_.modes[index(mode)].repair_time) != kNoSource;
  const double far_share = has_far_tail ? std::exchange(far_tail_share_, kRepairFarTailShare) : 0.0;
  const double long_share =
      (1.0 - far_share) * (parts_left > 1 ? kLongRepairShare : kLongLastRepairShare);
  double u = next_uniform();
  if (const double selector = next_uniform(); selector < far_share) {
    u = draw_tail_probability(random_key_ = hash_mix(random_key_));
  } else if (selector < far_share + long_share) {
    u *= parts_left > 2 ? next_uniform() * next_uniform() : next_uniform();
  }
  const double minus_log_u = -std::log(u);
  inverse_ratio_ *= 1.0 - far_share - long_share +
                    long_share * (parts_left > 2 ? 0.5 * minus_log_u * minus_log_u : minus_log_u) +
                    (far_share > 0 ? far_share * tail_proposal_density(u) : 0.0);
  return distribution.draw(u);
}

/// Draws a resupply time biased towards long ones, which allow more failures and longer outages.
double BiasedDraws::draw_long_resupply_s(const Distribution& distribution) {
  double u = next_uniform();
  if (next_uniform() < kLongResupplyShare) u *= next_uniform();
  inverse_ratio_ *= 1.0 - kLongResupplyShare - kLongResupplyShare * std::log(u);
  return distribution.draw(u);
}

double BiasedDraws::override_duration_s(const DrawSite& site, DistributionId distribution,
                                        double drawn_s) {
  const std::uint32_t tail = sources_.tail_source(distribution);
  if (forced_draw_) {
    if (diverge_if_forced_draw()) drawn_s = std::exchange(forced_draw_, std::nullopt)->value_s;
  } else if (should_lengthen_repair(site.slot)) {
    drawn_s = draw_long_repair_s(ModeId(static_cast<std::uint32_t>(site.slot)));
  } else if (try_reserve_biased_draw(tail, site.root_cause)) {
    const bool is_heavy = sources_[tail].is_heavy_tailed;
    const auto& stocks = sources_.stocks();
    drawn_s =
        !is_heavy && std::ranges::count(stocks, distribution,
                                        &RandomSources::SpareStock::resupply_time) > 0
            ? draw_long_resupply_s(model_.distribution(distribution))
            : draw_tail_mixture_s(model_.distribution(distribution),
                                  is_heavy ? kHeavyTailProposalShare : kLightTailProposalShare);
  }
  return attribution_.episodes().override_duration_s(site, distribution, drawn_s);
}

std::size_t BiasedDraws::override_choice(const DrawSite& site, ReactionId reaction,
                                         std::span<const double> weights, std::size_t drawn) {
  std::size_t unlikely_outcome = 0;
  const std::uint32_t source = sources_.outcome_source(reaction, weights, unlikely_outcome);
  if (forced_draw_) {
    if (diverge_if_forced_draw()) drawn = std::exchange(forced_draw_, std::nullopt)->outcome;
  } else if (try_reserve_biased_draw(source, site.root_cause)) {
    if (next_uniform() < kUnlikelyOutcomeShare) drawn = unlikely_outcome;
    const double ratio = drawn == unlikely_outcome ? 1.0 / sources_[source].probability : 0.0;
    inverse_ratio_ *= 1.0 - kUnlikelyOutcomeShare + kUnlikelyOutcomeShare * ratio;
  }
  return attribution_.episodes().override_choice(site, reaction, weights, drawn);
}

}  // namespace nines
