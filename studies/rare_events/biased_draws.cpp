#include "studies/rare_events/biased_draws.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace nines {
namespace {

// Probabilities e of the proposals. docs/trust/rare-outages.md explains them.
constexpr double kLongRepairs = 0.85;
constexpr double kLongLastRepairs = 0.5;  // the repair of the last part of a failure set
constexpr double kFarFirstRepair = 0.25;  // the repair that follows a rare draw
constexpr double kFarRepairs = 0.03;      // any other repair with a light tail
constexpr double kLongResupplies = 0.6;
constexpr double kUnlikelyOutcomes = 0.3;
constexpr double kHeavyTails = 0.4;
constexpr double kLightTails = 0.15;
constexpr std::size_t kMostBiasedDraws = 8;  // in one branch, besides repairs
constexpr std::ptrdiff_t kMostOfOneSource = 2;

}  // namespace

BiasedDraws::BiasedDraws(const Model& model, const SourceList& sources, const FailureSets& sets,
                         Simulator& branch, HarmAttribution& harm)
    : model_(model),
      sources_(sources),
      sets_(sets),
      branch_(branch),
      harm_(harm),
      sizes_(sources.parts()) {
  for (const FailureSets::Set& set : sets.all()) {
    const double its_harm = set.matters * sets.likely(set);
    for (const std::uint32_t part : set.parts) {
      SetSizes& sizes = sizes_[part];
      sizes.largest = std::max(sizes.largest, set.parts.size());
      if (its_harm <= sizes.most_harm) continue;
      sizes.most_harm = its_harm;
      sizes.usual = set.parts.size();
    }
  }
  for (const Mode& mode : model.modes) {
    const std::uint32_t tail = sources.tail_of(mode.repair);
    const Law& law = model.law(mode.repair);
    if (tail != kNoSource) {
      repairs_.push_back(!sources[tail].is_redrawn ? Repair::fixed
                         : sources[tail].is_heavy  ? Repair::heavy_tail
                                                   : Repair::light_tail);
    } else {
      repairs_.push_back(law.has_density() ? Repair::light_tail : Repair::fixed);
    }
  }
}

void BiasedDraws::begin(std::uint64_t key) {
  key_ = key;
  density_ = 1.0;
  repairs_left_ = usual_left_ = 1;
  biased_.clear();
}

void BiasedDraws::expect_sets_of(std::uint32_t part) {
  repairs_left_ = std::max(repairs_left_, sizes_[part].largest);
  usual_left_ = std::max(usual_left_, sizes_[part].usual);
}

void BiasedDraws::begin_at_onset(std::uint64_t key) {
  begin(key);
  forced_.reset();
  far_share_ = kFarRepairs;
  knows_parts_ = true;
  const State& state = branch_.now();
  const auto& parts = harm_.impaired().all();
  for (const ImpairedParts::Part& part : parts) {
    if (part.owner == harm_.holder()) expect_sets_of(part.part);
  }
  for (const ImpairedParts::Part& part : parts) {
    const auto slot = SlotId(part.onset);
    if (part.owner != harm_.holder() || !sources_.is_mode(slot)) continue;
    const bool is_repaired = state.failed[part.onset] != 0 && state.slots[part.onset].pending();
    if (!is_repaired || repairs_[part.onset] == Repair::fixed || repairs_left_ == 0) continue;
    branch_.end_after(slot, lengthened_s(ModeId(part.onset)));
  }
  apply_weight();
}

void BiasedDraws::begin_before_rare_draw(std::uint64_t key, std::optional<ForcedDraw> forced) {
  begin(key);
  forced_ = forced;
  far_share_ = kFarFirstRepair;
  knows_parts_ = false;
}

void BiasedDraws::apply_weight() {
  if (density_ != 1.0) harm_.reweight(branch_.now().now_s, std::exchange(density_, 1.0));
}

void BiasedDraws::event_begins(double now_s, SlotId slot) {
  harm_.episodes().event_begins(now_s, slot);
}

/// From the forced draw on, the branch has random numbers of its own.
bool BiasedDraws::reaches_forced_draw() {
  if (harm_.episodes().draws_in_instant() + 1 != forced_->draw) return false;
  branch_.set_branch(key_ | 1U);
  return true;
}

/// Whether a failure of the component can add to the holder's harm.
bool BiasedDraws::is_related(std::uint32_t component) const {
  const std::optional<Owner> owner = harm_.impaired().owner_of(component);
  if (owner && *owner <= harm_.holder()) return *owner == harm_.holder();
  return sets_.shares_set_with(component, harm_.impaired(), harm_.holder());
}

bool BiasedDraws::may_bias(std::uint32_t source, SlotId origin) {
  if (source == kNoSource || biased_.size() == kMostBiasedDraws) return false;
  if (std::ranges::count(biased_, source) == kMostOfOneSource) return false;
  if (sources_.is_mode(origin) && !harm_.episodes().is_in_episode_of(harm_.holder()) &&
      !is_related(static_cast<std::uint32_t>(model_.modes[index(origin)].component))) {
    return false;
  }
  biased_.push_back(source);
  return true;
}

bool BiasedDraws::should_lengthen(SlotId slot) {
  if (!sources_.is_mode(slot) || repairs_[index(slot)] == Repair::fixed) return false;
  const auto component = static_cast<std::uint32_t>(model_.modes[index(slot)].component);
  if (!harm_.episodes().is_in_episode_of(harm_.holder())) {
    return repairs_left_ > 0 && is_related(component);
  }
  if (!std::exchange(knows_parts_, true)) expect_sets_of(component);
  return repairs_left_ > 0;
}

double BiasedDraws::from_tail_s(const Law& law, double share) {
  const DrawFrom from = unit() < share ? DrawFrom::tail_proposal : DrawFrom::law;
  const TailDraw draw = law.draw_for_tail(branch_.now().now_s, key_ = mix(key_), from);
  density_ *= 1.0 - share + share * draw.proposal_ratio;
  return draw.value_s;
}

/// Long repairs do most of the harm of a failure set. With a light tail, the probability u of a
/// longer repair is drawn as a product of two uniform numbers, or of three if more parts must fail.
double BiasedDraws::lengthened_s(ModeId mode) {
  const Law& law = model_.law(model_.modes[index(mode)].repair);
  const std::size_t parts = usual_left_;
  --repairs_left_;
  usual_left_ -= usual_left_ > 1 ? 1 : 0;
  if (repairs_[index(mode)] == Repair::heavy_tail) return from_tail_s(law, kLongRepairs);
  // The far tail matters only where something happens after a while, such as a queue that fills.
  const bool has_far_tail = sources_.tail_of(model_.modes[index(mode)].repair) != kNoSource;
  const double far = has_far_tail ? std::exchange(far_share_, kFarRepairs) : 0.0;
  const double longer = (1.0 - far) * (parts > 1 ? kLongRepairs : kLongLastRepairs);
  double u = unit();
  if (const double which = unit(); which < far) {
    u = draw_tail_probability(key_ = mix(key_));
  } else if (which < far + longer) {
    u *= parts > 2 ? unit() * unit() : unit();
  }
  const double log = -std::log(u);
  density_ *= 1.0 - far - longer + longer * (parts > 2 ? 0.5 * log * log : log) +
              (far > 0 ? far * tail_proposal_density(u) : 0.0);
  return law.draw(u);
}

/// A long resupply both leaves time for further failures and prolongs their outage.
double BiasedDraws::long_resupply_s(const Law& law) {
  double u = unit();
  if (unit() < kLongResupplies) u *= unit();
  density_ *= 1.0 - kLongResupplies - kLongResupplies * std::log(u);
  return law.draw(u);
}

double BiasedDraws::duration_s(const DrawSite& site, LawId law, double drawn_s) {
  const std::uint32_t tail = sources_.tail_of(law);
  if (forced_) {
    if (reaches_forced_draw()) drawn_s = std::exchange(forced_, std::nullopt)->value_s;
  } else if (should_lengthen(site.slot)) {
    drawn_s = lengthened_s(ModeId(static_cast<std::uint32_t>(site.slot)));
  } else if (may_bias(tail, site.origin)) {
    const bool is_heavy = sources_[tail].is_heavy;
    const auto& stocks = sources_.stocks();
    drawn_s = !is_heavy && std::ranges::count(stocks, law, &RandomSources::Stock::resupply) > 0
                  ? long_resupply_s(model_.law(law))
                  : from_tail_s(model_.law(law), is_heavy ? kHeavyTails : kLightTails);
  }
  return harm_.episodes().duration_s(site, law, drawn_s);
}

std::size_t BiasedDraws::choice(const DrawSite& site, ReactionId reaction,
                                std::span<const double> weights, std::size_t drawn) {
  std::size_t unlikely = 0;
  const std::uint32_t chance = sources_.chance_of(reaction, weights, unlikely);
  if (forced_) {
    if (reaches_forced_draw()) drawn = std::exchange(forced_, std::nullopt)->outcome;
  } else if (may_bias(chance, site.origin)) {
    if (unit() < kUnlikelyOutcomes) drawn = unlikely;
    const double ratio = drawn == unlikely ? 1.0 / sources_[chance].probability : 0.0;
    density_ *= 1.0 - kUnlikelyOutcomes + kUnlikelyOutcomes * ratio;
  }
  return harm_.episodes().choice(site, reaction, weights, drawn);
}

}  // namespace nines
