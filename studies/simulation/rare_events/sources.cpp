#include "studies/simulation/rare_events/sources.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "engine/random/conditional.hpp"

namespace nines {
namespace {

constexpr double kMaxMeanDuration_s = 1e9;  // substitutes for the mean of a repair that never ends
// An outcome more probable than this is not forced: plain Monte Carlo samples it well enough.
constexpr double kMaxUnlikelyProbability = 0.05;
constexpr double kSmallestTailProbability = 1e-9;
// A surge that is active for a larger share of the time overlaps failures without being forced.
constexpr double kMaxRareSurgeTimeShare = 0.05;
// A tail is heavy if its practical maximum exceeds this many means (an exponential has 20.7).
constexpr double kHeavyTailMaxToMeanRatio = 22.0;

double capped_mean_s(const Distribution& distribution) {
  return std::min(distribution.mean(), kMaxMeanDuration_s);
}

/// Returns the group or component that a reaction is named after: "db" of "db#roles".
std::string group_or_component_of_reaction(const std::string& reaction_name) {
  constexpr std::string_view kCrew = "crew#";
  if (reaction_name.starts_with(kCrew)) return reaction_name.substr(kCrew.size());
  return reaction_name.substr(0, reaction_name.find('#'));
}

}  // namespace

class RareEventSourceList::Builder {
 public:
  Builder(const Model& model, RareEventSourceList& list)
      : model_(model), list_(list), declared_sources_(model.reactions.size()) {
    for (std::size_t r = 0; r < declared_sources_.size(); ++r) {
      model.reactions[r].reaction->declare_randomness(declared_sources_[r]);
    }
  }

  void build() {
    add_failure_mode_sources();
    for (std::size_t r = 0; r < declared_sources_.size(); ++r) add_disruption_sources(r);
    add_long_repair_sources();
    for (std::size_t r = 0; r < declared_sources_.size(); ++r) add_sources_declared_by_reaction(r);
    assign_similarity_classes();
  }

 private:
  std::uint32_t add_source(RareEventSource source) {
    list_.sources_.push_back(std::move(source));
    return list_.size() - 1;
  }

  double estimate_impact_duration_s(const std::vector<DistributionId>& delays,
                                    const std::vector<FailureModeId>& failed_modes) const {
    double sum_s = 0.0;
    for (const DistributionId distribution : delays) {
      if (distribution != kNone<DistributionId>)
        sum_s += capped_mean_s(model_.distribution(distribution));
    }
    for (const FailureModeId mode : failed_modes)
      sum_s = std::max(sum_s, mean_repair_and_restart_s(model_, mode));
    return sum_s;
  }

  void add_arrival_source(EventSourceId event, DistributionId distribution, double impact_s) {
    const double rate_per_s = renewal_rate_per_s(model_.distribution(distribution));
    if (!(rate_per_s > 0)) return;
    total_arrival_rate_per_s_ += rate_per_s;
    list_.arrival_source_by_event_[index(event)] =
        add_source({.cause = cause_of(model_, event),
                    .event = event,
                    .distribution = distribution,
                    .rate_per_s = rate_per_s,
                    .impact_duration_s = impact_s,
                    .has_density = model_.distribution(distribution).has_density()});
  }

  void add_failure_mode_sources() {
    for (std::uint32_t m = 0; m < model_.failure_modes.size(); ++m) {
      const FailureMode& mode = model_.failure_modes[m];
      add_arrival_source(EventSourceId(m), mode.lifetime,
                         mean_repair_and_restart_s(model_, FailureModeId(m)));
    }
  }

  void add_disruption_sources(std::size_t reaction) {
    for (const DeclaredRandomness::DisruptionTimer& disruption :
         declared_sources_[reaction].disruption_timers) {
      const EventSourceId event = model_.event_source(disruption.timer);
      const double impact_s =
          estimate_impact_duration_s(disruption.impact_durations, disruption.failed_modes);
      const Distribution* const interval = disruption.interval == kNone<DistributionId>
                                               ? nullptr
                                               : &model_.distribution(disruption.interval);
      const bool repeats = interval != nullptr && std::isfinite(interval->mean());
      const double rate_per_s = repeats ? renewal_rate_per_s(*interval) : 1.0 / kYear_s;
      if (repeats && interval->cv() > 0 && !interval->depends_on_start_time()) {
        add_arrival_source(event, disruption.interval, impact_s);
      } else {
        total_arrival_rate_per_s_ += rate_per_s;
        list_.pre_disruption_failure_sources_.push_back(
            add_source({.kind = RareEventSource::Kind::pre_disruption_failure,
                        .cause = cause_of(model_, event),
                        .event = event,
                        .rate_per_s = rate_per_s,
                        .impact_duration_s = impact_s}));
      }
      if (disruption.surge_variable != kNone<VariableId> &&
          rate_per_s * impact_s < kMaxRareSurgeTimeShare) {
        list_.brief_surge_disruptions_.push_back(
            static_cast<std::uint32_t>(list_.disruptions_.size()));
      }
      list_.is_disruption_event_[index(event)] = 1;
      list_.disruptions_.push_back(disruption);
      list_.source_by_disruption_.push_back(list_.size() - 1);
    }
  }

  /// Adds a `long_tail` source, unless the time is constant or its maximum is near its 95th
  /// percentile.
  void add_long_tail_source(Cause cause, DistributionId id, double rate_per_s,
                            EventSourceId repaired = kNone<EventSourceId>) {
    if (list_.long_tail_source(id) != kNoSource) return;
    const Distribution& distribution = model_.distribution(id);
    const auto [entry, is_new] = tail_shapes_.try_emplace(&distribution);
    TailShape& shape = entry->second;
    if (is_new) {
      const double max_s = distribution.practical_max_s();
      shape.has_tail = max_s > 1.5 * distribution.inverse_survival(kMaxUnlikelyProbability);
      shape.is_heavy_tailed = max_s > kHeavyTailMaxToMeanRatio * capped_mean_s(distribution);
      shape.can_redraw =
          shape.has_tail && !(distribution.cdf(0.0) > 0) && !distribution.depends_on_start_time();
      shape.mean_s = capped_mean_s(distribution);
    }
    // Without mechanisms there is no timeout or threshold, so a light tail only adds to the mean.
    if (!shape.has_tail || (!shape.is_heavy_tailed && model_.reactions.empty())) return;
    list_.tail_source_by_distribution_[index(id)] = add_source(
        {.kind = RareEventSource::Kind::long_tail,
         .cause = std::move(cause),
         .event = repaired,
         .distribution = id,
         .rate_per_s = rate_per_s,
         .impact_duration_s = shape.mean_s,
         .is_heavy_tailed = shape.is_heavy_tailed,
         .is_repair_redrawn_in_branches = repaired != kNone<EventSourceId> && shape.can_redraw});
  }

  /// Adds a source for the short values of a time, unless its minimum is common. Short values do
  /// their harm together with a long repair, so they are forced as often as a heavy tail is.
  void add_short_tail_source(Cause cause, DistributionId id) {
    const Distribution& distribution = model_.distribution(id);
    if (!(distribution.quantile(kSmallestTailProbability) <
          distribution.quantile(kMaxUnlikelyProbability)))
      return;
    list_.tail_source_by_distribution_[index(id)] =
        add_source({.kind = RareEventSource::Kind::long_tail,
                    .cause = std::move(cause),
                    .distribution = id,
                    .rate_per_s = total_arrival_rate_per_s_,
                    .impact_duration_s = capped_mean_s(distribution),
                    .is_heavy_tailed = true,
                    .tail = Tail::short_times});
  }

  double failure_rate_per_s(FailureModeId mode) const {
    const std::uint32_t arrival = list_.arrival_source(model_.event_source(mode));
    return arrival == kNoSource ? total_arrival_rate_per_s_ : list_[arrival].rate_per_s;
  }

  void add_long_repair_sources() {
    for (std::uint32_t m = 0; m < model_.failure_modes.size(); ++m) {
      const FailureMode& mode = model_.failure_modes[m];
      add_long_tail_source({Cause::Kind::random_draw, mode.name, "long repair"}, mode.repair_time,
                           failure_rate_per_s(FailureModeId(m)), EventSourceId(m));
    }
    for (const Component& component : model_.components) {
      if (component.restart_time == kNone<DistributionId>) continue;
      add_long_tail_source({Cause::Kind::random_draw, component.name, "long restart"},
                           component.restart_time, total_arrival_rate_per_s_);
    }
  }

  void add_sources_declared_by_reaction(std::size_t reaction) {
    const DeclaredRandomness& declared = declared_sources_[reaction];
    const std::string subject = group_or_component_of_reaction(model_.reactions[reaction].name);
    const auto draw = [&](const std::string& name) {
      return Cause{Cause::Kind::random_draw, subject, name};
    };
    for (const DeclaredRandomness::RandomDuration& duration : declared.random_durations) {
      if (duration.is_harmful_if_short) {
        add_short_tail_source(draw("short " + duration.name), duration.distribution);
      } else {
        add_long_tail_source(draw("long " + duration.name), duration.distribution,
                             total_arrival_rate_per_s_);
      }
    }
    for (const DeclaredRandomness::AdverseOutcome& outcome : declared.adverse_outcomes) {
      const double impact_s =
          estimate_impact_duration_s(outcome.impact_durations, outcome.failed_modes);
      if (outcome.spoils_disruption) list_.spoiling_choices_.emplace(reaction, outcome.probability);
      const bool has_preceding_failure = outcome.preceding_failure != kNone<FailureModeId>;
      if (outcome.probability > 0 && outcome.probability < kMaxUnlikelyProbability) {
        list_.outcome_sources_by_reaction_[reaction].push_back(add_source(
            {.kind = RareEventSource::Kind::unlikely_outcome,
             .cause = draw(outcome.name),
             .outcome_probability = outcome.probability,
             .rate_per_s = has_preceding_failure ? failure_rate_per_s(outcome.preceding_failure)
                                                 : total_arrival_rate_per_s_,
             .impact_duration_s = impact_s}));
      } else if (has_preceding_failure && list_.arrival_source(model_.event_source(
                                              outcome.preceding_failure)) != kNoSource) {
        double& failure_impact_s =
            list_.sources_[list_.arrival_source(model_.event_source(outcome.preceding_failure))]
                .impact_duration_s;
        failure_impact_s = std::max(failure_impact_s, impact_s);
      }
    }
    for (const DeclaredRandomness::SpareStock& stock : declared.spare_stocks) {
      double rate_per_s = 0.0;
      for (const FailureModeId mode : stock.consuming_modes) rate_per_s += failure_rate_per_s(mode);
      add_source({.kind = RareEventSource::Kind::spare_stockout,
                  .cause = draw(stock.name),
                  .rate_per_s = rate_per_s,
                  .impact_duration_s = capped_mean_s(model_.distribution(stock.resupply_time))});
      if (!would_hide_rare_failure(stock, rate_per_s)) list_.spare_stocks_.push_back(stock);
    }
  }

  /// A failure that finds a stock empty is blamed on the oldest order, whose branches force mostly
  /// frequent failures. If these often empty the stock, much rarer failures are undersampled.
  bool would_hide_rare_failure(const DeclaredRandomness::SpareStock& stock,
                               double total_rate_per_s) const {
    constexpr double kSmallShare = 0.01;
    const double mean_orders =
        total_rate_per_s * capped_mean_s(model_.distribution(stock.resupply_time));
    double empty_share = 1.0;
    for (int n = 1; n <= stock.spares; ++n) empty_share *= mean_orders / n;
    return empty_share > kSmallShare &&
           std::ranges::any_of(stock.consuming_modes, [&](FailureModeId mode) {
             return failure_rate_per_s(mode) * static_cast<double>(stock.consuming_modes.size()) <
                    kSmallShare * total_rate_per_s;
           });
  }

  void assign_similarity_classes() {
    std::map<std::tuple<RareEventSource::Kind, std::string, double, double>, std::uint32_t> groups;
    for (RareEventSource& source : list_.sources_) {
      const std::tuple key(source.kind, without_digits(key_of(source.cause)), source.rate_per_s,
                           source.impact_duration_s);
      source.similarity_class =
          groups.try_emplace(key, static_cast<std::uint32_t>(groups.size())).first->second;
    }
    list_.similarity_class_count_ = static_cast<std::uint32_t>(groups.size());
  }

  struct TailShape {
    bool has_tail = false;
    bool is_heavy_tailed = false;
    bool can_redraw = false;
    double mean_s = 0.0;
  };
  const Model& model_;
  RareEventSourceList& list_;
  std::vector<DeclaredRandomness> declared_sources_;  ///< by reaction
  /// Cached, because identical components share their distributions.
  std::map<const Distribution*, TailShape> tail_shapes_;
  double total_arrival_rate_per_s_ = 0.0;
};

RareEventSourceList::RareEventSourceList(const System& system)
    : mode_count_(static_cast<std::uint32_t>(system.model->failure_modes.size())),
      component_count_(static_cast<std::uint32_t>(system.model->components.size())),
      arrival_source_by_event_(system.model->event_source_count(), kNoSource),
      tail_source_by_distribution_(system.model->distributions.size(), kNoSource),
      outcome_sources_by_reaction_(system.model->reactions.size()),
      is_disruption_event_(system.model->event_source_count()) {
  Builder(*system.model, *this).build();
}

std::uint32_t RareEventSourceList::unlikely_outcome_source(ReactionId reaction,
                                                           std::span<const double> weights,
                                                           std::size_t& outcome) const {
  if (weights.size() != 2) return kNoSource;
  outcome = weights[0] < weights[1] ? 0 : 1;
  const double probability = weights[outcome] / (weights[0] + weights[1]);
  for (const std::uint32_t source : outcome_sources_by_reaction_[index(reaction)]) {
    if (std::fabs(sources_[source].outcome_probability - probability) <= 1e-9 * probability)
      return source;
  }
  return kNoSource;
}

bool has_exact_cdf(const Distribution& distribution) {
  return !distribution.depends_on_start_time() &&
         (distribution.has_density() || !distribution.to_string().contains("sum("));
}

double arrivals_per_run(const Model& model, const RareEventSource& arrival,
                        const Campaign& campaign) {
  const double long_run_mean = arrival.rate_per_s * campaign.horizon_s;
  if (campaign.steady_state || long_run_mean >= 1.0) return long_run_mean;
  const bool is_mode = index(arrival.event) < model.failure_modes.size();
  const double age_s = is_mode ? model.failure_modes[index(arrival.event)].initial_age_s : 0.0;
  const Distribution& distribution = model.distribution(arrival.distribution);
  const double probability = probability_of_ending_within(distribution, age_s, campaign.horizon_s);
  // A CDF that is estimated from n samples cannot resolve a probability below 1 / n.
  return has_exact_cdf(distribution) ? probability : std::max(probability, long_run_mean);
}

double renewal_rate_per_s(const Distribution& interarrival_time) {
  const double mean_s = interarrival_time.mean();
  return std::isfinite(mean_s) ? 1.0 / mean_s : interarrival_time.cdf(kYear_s) / kYear_s;
}

double mean_repair_and_restart_s(const Model& model, FailureModeId id) {
  const FailureMode& mode = model.failure_modes[index(id)];
  const DistributionId restart = model.components[index(mode.component)].restart_time;
  return capped_mean_s(model.distribution(mode.repair_time)) +
         (restart == kNone<DistributionId> ? 0.0 : capped_mean_s(model.distribution(restart)));
}

std::string without_digits(std::string name) {
  std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
  return name;
}

}  // namespace nines
