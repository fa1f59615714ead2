#include "studies/rare_events/sources.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "engine/random/conditional.hpp"

namespace nines {
namespace {

constexpr double kMaxMeanDuration_s = 1e9;  // substitutes for the mean of a repair that never ends
constexpr double kUnlikelyBelowProbability = 0.05;  // plain runs sample likelier outcomes well
constexpr double kMaxRareSurgeTimeShare = 0.05;  // failures overlap longer surges without forcing
constexpr double kHeavyTailRatio = 22.0;  // practical maximum / mean; 20.7 for an exponential

double finite_mean_s(const Distribution& distribution) {
  return std::min(distribution.mean(), kMaxMeanDuration_s);
}

/// Returns the group or component that a reaction is named after: "db" of "db#roles".
std::string subject_of_reaction(const std::string& reaction_name) {
  constexpr std::string_view kCrew = "crew#";
  if (reaction_name.starts_with(kCrew)) return reaction_name.substr(kCrew.size());
  return reaction_name.substr(0, reaction_name.find('#'));
}

}  // namespace

class RandomSourceList::Builder {
 public:
  Builder(const Model& model, RandomSourceList& list)
      : model_(model), list_(list), declared_sources_(model.reactions.size()) {
    for (std::size_t r = 0; r < declared_sources_.size(); ++r) {
      model.reactions[r].reaction->declare_randomness(declared_sources_[r]);
    }
  }

  void build() {
    add_modes();
    for (std::size_t r = 0; r < declared_sources_.size(); ++r) add_triggers(r);
    add_repair_tails();
    for (std::size_t r = 0; r < declared_sources_.size(); ++r) add_declared_draws(r);
    assign_peer_groups();
  }

 private:
  std::uint32_t add_source(RandomSource source) {
    list_.sources_.push_back(std::move(source));
    return list_.size() - 1;
  }

  double estimate_harm_duration_s(const std::vector<DistributionId>& delays,
                                  const std::vector<ModeId>& failed_modes) const {
    double sum_s = 0.0;
    for (const DistributionId distribution : delays) {
      if (distribution != kNone<DistributionId>)
        sum_s += finite_mean_s(model_.distribution(distribution));
    }
    for (const ModeId mode : failed_modes) sum_s = std::max(sum_s, mean_repair_s(model_, mode));
    return sum_s;
  }

  void add_arrival(std::string name, SlotId slot, DistributionId distribution, double harm_s) {
    const double rate_per_s = renewal_rate_per_s(model_.distribution(distribution));
    if (!(rate_per_s > 0)) return;
    total_rate_per_s_ += rate_per_s;
    list_.arrival_source_by_slot_[index(slot)] =
        add_source({.name = std::move(name),
                    .slot = slot,
                    .distribution = distribution,
                    .rate_per_s = rate_per_s,
                    .harm_duration_s = harm_s,
                    .has_density = model_.distribution(distribution).has_density()});
  }

  void add_modes() {
    for (std::uint32_t m = 0; m < model_.modes.size(); ++m) {
      const Mode& mode = model_.modes[m];
      add_arrival(mode.name, SlotId(m), mode.lifetime, mean_repair_s(model_, ModeId(m)));
    }
  }

  void add_triggers(std::size_t reaction) {
    for (const RandomSources::Trigger& trigger : declared_sources_[reaction].triggers) {
      const SlotId slot = model_.slot(trigger.timer);
      const double harm_s = estimate_harm_duration_s(trigger.delays, trigger.failed_modes);
      const Distribution* const interval = trigger.interval == kNone<DistributionId>
                                               ? nullptr
                                               : &model_.distribution(trigger.interval);
      const bool repeats = interval != nullptr && std::isfinite(interval->mean());
      const double rate_per_s = repeats ? renewal_rate_per_s(*interval) : 1.0 / kYear_s;
      if (repeats && interval->cv() > 0 && !interval->follows_calendar()) {
        add_arrival(model_.slot_name(slot), slot, trigger.interval, harm_s);
      } else {
        total_rate_per_s_ += rate_per_s;
        list_.early_failure_sources_.push_back(
            add_source({.kind = RandomSource::Kind::early_failure,
                        .name = model_.slot_name(slot),
                        .slot = slot,
                        .rate_per_s = rate_per_s,
                        .harm_duration_s = harm_s}));
      }
      if (trigger.surge_cell != kNone<CellId> && rate_per_s * harm_s < kMaxRareSurgeTimeShare) {
        list_.rare_surge_triggers_.push_back(static_cast<std::uint32_t>(list_.triggers_.size()));
      }
      list_.is_trigger_slot_[index(slot)] = 1;
      list_.triggers_.push_back(trigger);
      list_.source_by_trigger_.push_back(list_.size() - 1);
    }
  }

  /// Adds a `long_tail` source, unless the time is constant or its maximum is near its 95th
  /// percentile.
  void add_tail(std::string name, DistributionId id, double rate_per_s,
                SlotId repaired = kNone<SlotId>) {
    if (list_.tail_source(id) != kNoSource) return;
    const Distribution& distribution = model_.distribution(id);
    const auto [entry, is_new] = tail_shapes_.try_emplace(&distribution);
    TailShape& shape = entry->second;
    if (is_new) {
      const double max_s = distribution.practical_max_s();
      shape.has_tail = max_s > 1.5 * distribution.inverse_survival(kUnlikelyBelowProbability);
      shape.is_heavy_tailed = max_s > kHeavyTailRatio * finite_mean_s(distribution);
      shape.can_redraw =
          shape.has_tail && !(distribution.cdf(0.0) > 0) && !distribution.follows_calendar();
      shape.mean_s = finite_mean_s(distribution);
    }
    // Without reactions no timeout or threshold exists, so a light tail only adds to the mean.
    if (!shape.has_tail || (!shape.is_heavy_tailed && model_.reactions.empty())) return;
    list_.tail_source_by_distribution_[index(id)] =
        add_source({.kind = RandomSource::Kind::long_tail,
                    .name = std::move(name),
                    .slot = repaired,
                    .distribution = id,
                    .rate_per_s = rate_per_s,
                    .harm_duration_s = shape.mean_s,
                    .is_heavy_tailed = shape.is_heavy_tailed,
                    .is_redrawn_repair = repaired != kNone<SlotId> && shape.can_redraw});
  }

  double failure_rate_per_s(ModeId mode) const {
    const std::uint32_t arrival = list_.arrival_source(model_.slot(mode));
    return arrival == kNoSource ? total_rate_per_s_ : list_[arrival].rate_per_s;
  }

  void add_repair_tails() {
    for (std::uint32_t m = 0; m < model_.modes.size(); ++m) {
      const Mode& mode = model_.modes[m];
      add_tail(mode.name + ": long repair", mode.repair_time, failure_rate_per_s(ModeId(m)),
               SlotId(m));
    }
    for (const Component& component : model_.components) {
      if (component.restart_time == kNone<DistributionId>) continue;
      add_tail(component.name + ": long restart", component.restart_time, total_rate_per_s_);
    }
  }

  void add_declared_draws(std::size_t reaction) {
    const RandomSources& declared = declared_sources_[reaction];
    const std::string subject = subject_of_reaction(model_.reactions[reaction].name) + ": ";
    for (const RandomSources::Duration& duration : declared.durations) {
      add_tail(subject + "long " + duration.name, duration.distribution, total_rate_per_s_);
    }
    for (const RandomSources::AdverseOutcome& outcome : declared.adverse_outcomes) {
      const double harm_s = estimate_harm_duration_s(outcome.delays, outcome.failed_modes);
      const bool has_preceding_failure = outcome.preceding_failure != kNone<ModeId>;
      if (outcome.probability > 0 && outcome.probability < kUnlikelyBelowProbability) {
        list_.outcome_sources_by_reaction_[reaction].push_back(add_source(
            {.kind = RandomSource::Kind::unlikely_outcome,
             .name = subject + outcome.name,
             .probability = outcome.probability,
             .rate_per_s = has_preceding_failure ? failure_rate_per_s(outcome.preceding_failure)
                                                 : total_rate_per_s_,
             .harm_duration_s = harm_s}));
      } else if (has_preceding_failure &&
                 list_.arrival_source(model_.slot(outcome.preceding_failure)) != kNoSource) {
        double& failure_harm_s =
            list_.sources_[list_.arrival_source(model_.slot(outcome.preceding_failure))]
                .harm_duration_s;
        failure_harm_s = std::max(failure_harm_s, harm_s);
      }
    }
    for (const RandomSources::SpareStock& stock : declared.stocks) {
      double rate_per_s = 0.0;
      for (const ModeId mode : stock.used_by) rate_per_s += failure_rate_per_s(mode);
      add_source({.kind = RandomSource::Kind::spare_stock,
                  .name = subject + stock.name,
                  .rate_per_s = rate_per_s,
                  .harm_duration_s = finite_mean_s(model_.distribution(stock.resupply_time))});
      list_.stocks_.push_back(stock);
    }
  }

  void assign_peer_groups() {
    std::map<std::tuple<RandomSource::Kind, std::string, double, double>, std::uint32_t> groups;
    for (RandomSource& source : list_.sources_) {
      const std::tuple key(source.kind, without_digits(source.name), source.rate_per_s,
                           source.harm_duration_s);
      source.peer_group =
          groups.try_emplace(key, static_cast<std::uint32_t>(groups.size())).first->second;
    }
    list_.peer_group_count_ = static_cast<std::uint32_t>(groups.size());
  }

  struct TailShape {
    bool has_tail = false;
    bool is_heavy_tailed = false;
    bool can_redraw = false;
    double mean_s = 0.0;
  };
  const Model& model_;
  RandomSourceList& list_;
  std::vector<RandomSources> declared_sources_;  ///< by reaction
  /// Cached, because identical components share their distributions.
  std::map<const Distribution*, TailShape> tail_shapes_;
  double total_rate_per_s_ = 0.0;
};

RandomSourceList::RandomSourceList(const System& system)
    : mode_count_(static_cast<std::uint32_t>(system.model->modes.size())),
      component_count_(static_cast<std::uint32_t>(system.model->components.size())),
      arrival_source_by_slot_(system.model->slot_count(), kNoSource),
      tail_source_by_distribution_(system.model->distributions.size(), kNoSource),
      outcome_sources_by_reaction_(system.model->reactions.size()),
      is_trigger_slot_(system.model->slot_count()) {
  Builder(*system.model, *this).build();
}

std::uint32_t RandomSourceList::outcome_source(ReactionId reaction, std::span<const double> weights,
                                               std::size_t& outcome) const {
  if (weights.size() != 2) return kNoSource;
  outcome = weights[0] < weights[1] ? 0 : 1;
  const double probability = weights[outcome] / (weights[0] + weights[1]);
  for (const std::uint32_t source : outcome_sources_by_reaction_[index(reaction)]) {
    if (std::fabs(sources_[source].probability - probability) <= 1e-9 * probability) return source;
  }
  return kNoSource;
}

bool has_exact_cdf(const Distribution& distribution) {
  return !distribution.follows_calendar() &&
         (distribution.has_density() || distribution.to_string().find("sum(") == std::string::npos);
}

double arrivals_per_run(const Model& model, const RandomSource& arrival, const Campaign& campaign) {
  const double long_run_mean = arrival.rate_per_s * campaign.horizon_s;
  if (campaign.steady_state || long_run_mean >= 1.0) return long_run_mean;
  const bool is_mode = index(arrival.slot) < model.modes.size();
  const double age_s = is_mode ? model.modes[index(arrival.slot)].initial_age_s : 0.0;
  const Distribution& distribution = model.distribution(arrival.distribution);
  const double probability = probability_within(distribution, age_s, campaign.horizon_s);
  // A CDF that is estimated from n samples cannot resolve a probability below 1 / n.
  return has_exact_cdf(distribution) ? probability : std::max(probability, long_run_mean);
}

double renewal_rate_per_s(const Distribution& interarrival_time) {
  const double mean_s = interarrival_time.mean();
  return std::isfinite(mean_s) ? 1.0 / mean_s : interarrival_time.cdf(kYear_s) / kYear_s;
}

double mean_repair_s(const Model& model, ModeId id) {
  const Mode& mode = model.modes[index(id)];
  const DistributionId restart = model.components[index(mode.component)].restart_time;
  return finite_mean_s(model.distribution(mode.repair_time)) +
         (restart == kNone<DistributionId> ? 0.0 : finite_mean_s(model.distribution(restart)));
}

std::string without_digits(std::string name) {
  std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
  return name;
}

}  // namespace nines
