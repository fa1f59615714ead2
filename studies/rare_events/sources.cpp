#include "studies/rare_events/sources.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "engine/random/within.hpp"

namespace nines {
namespace {

constexpr double kEndless_s = 1e9;         // stands for a repair that never ends
constexpr double kUnlikelyOutcome = 0.05;  // plain draws sample likelier outcomes well
constexpr double kRareSurgeShare = 0.05;   // of the time; failures meet longer surges unforced
constexpr double kHeavyTail = 22.0;        // far tail over mean; an exponential has 20.7

double finite_mean_s(const Law& law) { return std::min(law.mean(), kEndless_s); }

/// Returns the group or component that a reaction is named after: "db" of "db#roles".
std::string subject_of(const std::string& reaction) {
  constexpr std::string_view kCrew = "crew#";
  if (reaction.starts_with(kCrew)) return reaction.substr(kCrew.size());
  return reaction.substr(0, reaction.find('#'));
}

}  // namespace

class SourceList::Builder {
 public:
  Builder(const Model& model, SourceList& list)
      : model_(model), list_(list), declared_(model.reactions.size()) {
    for (std::size_t r = 0; r < declared_.size(); ++r) {
      model.reactions[r].reaction->declare(declared_[r]);
    }
  }

  void build() {
    add_modes();
    for (std::size_t r = 0; r < declared_.size(); ++r) add_triggers(r);
    add_repair_tails();
    for (std::size_t r = 0; r < declared_.size(); ++r) add_draws(r);
    find_peer_groups();
  }

 private:
  std::uint32_t add(RandomSource source) {
    list_.all_.push_back(std::move(source));
    return list_.size() - 1;
  }

  double lasts_s(const std::vector<LawId>& delays, const std::vector<ModeId>& fails) const {
    double sum_s = 0.0;
    for (const LawId law : delays) {
      if (law != kNone<LawId>) sum_s += finite_mean_s(model_.law(law));
    }
    for (const ModeId mode : fails) sum_s = std::max(sum_s, mean_repair_s(model_, mode));
    return sum_s;
  }

  void add_arrival(std::string name, SlotId slot, LawId law, double harm_s) {
    const double per_s = arrivals_per_s(model_.law(law));
    if (!(per_s > 0)) return;
    all_per_s_ += per_s;
    list_.arrival_of_slot_[index(slot)] = add({.name = std::move(name),
                                               .slot = slot,
                                               .law = law,
                                               .per_s = per_s,
                                               .lasts_s = harm_s,
                                               .has_density = model_.law(law).has_density()});
  }

  void add_modes() {
    for (std::uint32_t m = 0; m < model_.modes.size(); ++m) {
      const Mode& mode = model_.modes[m];
      add_arrival(mode.name, SlotId(m), mode.life, mean_repair_s(model_, ModeId(m)));
    }
  }

  void add_triggers(std::size_t reaction) {
    for (const RandomSources::Trigger& trigger : declared_[reaction].triggers) {
      const SlotId slot = model_.slot(trigger.timer);
      const double harm_s = lasts_s(trigger.delays, trigger.fails);
      const Law* const interval =
          trigger.interval == kNone<LawId> ? nullptr : &model_.law(trigger.interval);
      const bool repeats = interval != nullptr && std::isfinite(interval->mean());
      const double per_s = repeats ? arrivals_per_s(*interval) : 1.0 / kYear_s;
      if (repeats && interval->cv() > 0 && !interval->goes_by_the_clock()) {
        add_arrival(model_.slot_name(slot), slot, trigger.interval, harm_s);
      } else {
        all_per_s_ += per_s;
        list_.scheduled_.push_back(add({.kind = RandomSource::Kind::early_failure,
                                        .name = model_.slot_name(slot),
                                        .slot = slot,
                                        .per_s = per_s,
                                        .lasts_s = harm_s}));
      }
      if (trigger.surge != kNone<CellId> && per_s * harm_s < kRareSurgeShare) {
        list_.rare_surges_.push_back(static_cast<std::uint32_t>(list_.triggers_.size()));
      }
      list_.is_trigger_[index(slot)] = 1;
      list_.triggers_.push_back(trigger);
      list_.source_of_trigger_.push_back(list_.size() - 1);
    }
  }

  /// Skips constants and bounded times whose rarest values are hardly longer than the others.
  void add_tail(std::string name, LawId id, double per_s, SlotId repaired = kNone<SlotId>) {
    if (list_.tail_of(id) != kNoSource) return;
    const Law& law = model_.law(id);
    const auto [at, is_new] = shapes_.try_emplace(&law);
    Shape& shape = at->second;
    if (is_new) {
      const double far_s = law.far_tail_s();
      shape.has_tail = far_s > 1.5 * law.quantile_of_complement(kUnlikelyOutcome);
      shape.is_heavy = far_s > kHeavyTail * finite_mean_s(law);
      shape.can_redraw = shape.has_tail && !(law.cdf(0.0) > 0) && !law.goes_by_the_clock();
      shape.mean_s = finite_mean_s(law);
    }
    // Without reactions nothing happens at a threshold, so a light tail only adds to the mean.
    if (!shape.has_tail || (!shape.is_heavy && model_.reactions.empty())) return;
    list_.tail_of_law_[index(id)] =
        add({.kind = RandomSource::Kind::tail,
             .name = std::move(name),
             .slot = repaired,
             .law = id,
             .per_s = per_s,
             .lasts_s = shape.mean_s,
             .is_heavy = shape.is_heavy,
             .is_redrawn = repaired != kNone<SlotId> && shape.can_redraw});
  }

  double rate_of(ModeId mode) const {
    const std::uint32_t arrival = list_.arrival_of(model_.slot(mode));
    return arrival == kNoSource ? all_per_s_ : list_[arrival].per_s;
  }

  void add_repair_tails() {
    for (std::uint32_t m = 0; m < model_.modes.size(); ++m) {
      const Mode& mode = model_.modes[m];
      add_tail(mode.name + ": long repair", mode.repair, rate_of(ModeId(m)), SlotId(m));
    }
    for (const Component& component : model_.components) {
      if (component.restart == kNone<LawId>) continue;
      add_tail(component.name + ": long restart", component.restart, all_per_s_);
    }
  }

  void add_draws(std::size_t reaction) {
    const RandomSources& declared = declared_[reaction];
    const std::string subject = subject_of(model_.reactions[reaction].name) + ": ";
    for (const RandomSources::Duration& duration : declared.durations) {
      add_tail(subject + "long " + duration.name, duration.law, all_per_s_);
    }
    for (const RandomSources::Chance& chance : declared.chances) {
      const double harm_s = lasts_s(chance.delays, chance.fails);
      const bool follows_one = chance.after != kNone<ModeId>;
      if (chance.probability > 0 && chance.probability < kUnlikelyOutcome) {
        list_.chances_of_reaction_[reaction].push_back(
            add({.kind = RandomSource::Kind::chance,
                 .name = subject + chance.name,
                 .probability = chance.probability,
                 .per_s = follows_one ? rate_of(chance.after) : all_per_s_,
                 .lasts_s = harm_s}));
      } else if (follows_one && list_.arrival_of(model_.slot(chance.after)) != kNoSource) {
        double& shock_s = list_.all_[list_.arrival_of(model_.slot(chance.after))].lasts_s;
        shock_s = std::max(shock_s, harm_s);
      }
    }
    for (const RandomSources::Stock& stock : declared.stocks) {
      double per_s = 0.0;
      for (const ModeId mode : stock.used_by) per_s += rate_of(mode);
      add({.kind = RandomSource::Kind::stock,
           .name = subject + stock.name,
           .per_s = per_s,
           .lasts_s = finite_mean_s(model_.law(stock.resupply))});
      list_.stocks_.push_back(stock);
    }
  }

  void find_peer_groups() {
    std::map<std::tuple<RandomSource::Kind, std::string, double, double>, std::uint32_t> groups;
    for (RandomSource& source : list_.all_) {
      const std::tuple key(source.kind, without_digits(source.name), source.per_s, source.lasts_s);
      source.peer_group =
          groups.try_emplace(key, static_cast<std::uint32_t>(groups.size())).first->second;
    }
    list_.peer_groups_ = static_cast<std::uint32_t>(groups.size());
  }

  struct Shape {
    bool has_tail = false;
    bool is_heavy = false;
    bool can_redraw = false;
    double mean_s = 0.0;
  };
  const Model& model_;
  SourceList& list_;
  std::vector<RandomSources> declared_;  ///< by reaction
  std::map<const Law*, Shape> shapes_;   ///< a cache: equal components share their laws
  double all_per_s_ = 0.0;
};

SourceList::SourceList(const System& system)
    : modes_(static_cast<std::uint32_t>(system.model->modes.size())),
      components_(static_cast<std::uint32_t>(system.model->components.size())),
      arrival_of_slot_(system.model->slot_count(), kNoSource),
      tail_of_law_(system.model->laws.size(), kNoSource),
      chances_of_reaction_(system.model->reactions.size()),
      is_trigger_(system.model->slot_count()) {
  Builder(*system.model, *this).build();
}

std::uint32_t SourceList::chance_of(ReactionId reaction, std::span<const double> weights,
                                    std::size_t& outcome) const {
  if (weights.size() != 2) return kNoSource;
  outcome = weights[0] < weights[1] ? 0 : 1;
  const double probability = weights[outcome] / (weights[0] + weights[1]);
  for (const std::uint32_t source : chances_of_reaction_[index(reaction)]) {
    if (std::fabs(all_[source].probability - probability) <= 1e-9 * probability) return source;
  }
  return kNoSource;
}

bool has_exact_cdf(const Law& law) {
  return !law.goes_by_the_clock() &&
         (law.has_density() || law.text().find("sum(") == std::string::npos);
}

double arrivals_per_run(const Model& model, const RandomSource& arrival, const Campaign& campaign) {
  const double long_run = arrival.per_s * campaign.horizon_s;
  if (campaign.steady_state || long_run >= 1.0) return long_run;
  const bool is_mode = index(arrival.slot) < model.modes.size();
  const double age_s = is_mode ? model.modes[index(arrival.slot)].age_s : 0.0;
  const Law& law = model.law(arrival.law);
  const double probability = ends_within(law, age_s, campaign.horizon_s);
  // A sample does not show a probability below one over its size.
  return has_exact_cdf(law) ? probability : std::max(probability, long_run);
}

double arrivals_per_s(const Law& time_between) {
  const double mean_s = time_between.mean();
  return std::isfinite(mean_s) ? 1.0 / mean_s : time_between.cdf(kYear_s) / kYear_s;
}

double mean_repair_s(const Model& model, ModeId id) {
  const Mode& mode = model.modes[index(id)];
  const LawId restart = model.components[index(mode.component)].restart;
  return finite_mean_s(model.law(mode.repair)) +
         (restart == kNone<LawId> ? 0.0 : finite_mean_s(model.law(restart)));
}

std::string without_digits(std::string name) {
  std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
  return name;
}

}  // namespace nines
