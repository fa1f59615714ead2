#include "studies/incidents/single_events.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "studies/estimate/cpu_time.hpp"
#include "studies/estimate/work_budgets.hpp"
#include "studies/incidents/event_trial.hpp"
#include "studies/rare_events/estimates/histogram.hpp"
#include "studies/rare_events/sampling/rare_draws.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstEventTrialRunNumber = 0xD4000000U;
// This many trials without a miss put the upper limit of its share below a tenth.
constexpr std::size_t kMinTrialsOfEvent = 48;
constexpr std::size_t kMaxTrialsOfEvent = 4'000;
// An event that has done no harm in this many trials gets only a share of the further ones.
constexpr std::size_t kTrialsOfHarmlessEvent = 200;
constexpr double kHarmlessEventTrialShare = 0.1;

bool has_recovery_objective(const Objectives& objectives) {
  return objectives.find_any(ObjectiveKind::rto) || objectives.rpo_s || objectives.rpo_writes;
}

/// The weighted trials of one kind of event in one role, as one service saw them.
class TrialTally {
 public:
  /// Only for a trial that harms the service. The others follow from the total weight.
  void add(double weight, const EventImpact& impact, const EventImpact& with_mean_repair,
           const Objectives& objectives, std::optional<double> rto_s) {
    harmful_ += weight;
    add_to_histogram(outages_s_, 0, {impact.longest_outage_s, weight, impact.is_still_down});
    add_to_histogram(recovery_points_s_, 0, {impact.recovery_point_s, weight});
    downtime_s_ += weight * impact.downtime_s;
    lost_writes_ += weight * impact.lost_writes;
    permanent_ += impact.is_permanent_loss ? weight : 0.0;
    // Times are differences of large numbers, so one that equals its limit may seem to exceed it.
    const auto weight_if_above = [&](double amount, double limit) {
      return amount > (1.0 + 1e-7) * limit ? weight : 0.0;
    };
    const double all = impact.is_permanent_loss ? kNever : 0.0;
    if (const auto limit = objectives.rpo_writes) {
      // Without a write rate, a loss shows only in its recovery point.
      const double lost = *limit == 0 ? impact.recovery_point_s : impact.lost_writes;
      misses_[ObjectiveKind::rpo_writes] += weight_if_above(all + lost, *limit);
    }
    if (const auto limit_s = objectives.rpo_s)
      misses_[ObjectiveKind::rpo_time] += weight_if_above(all + impact.recovery_point_s, *limit_s);
    if (!rto_s) return;
    misses_[ObjectiveKind::rto] += weight_if_above(impact.longest_outage_s, *rto_s);
    rto_misses_with_mean_repair_ += weight_if_above(with_mean_repair.longest_outage_s, *rto_s);
  }

  /// `trials.x` is the weight of all trials, and `trials.y` of those that found the service down.
  void fill(const BivariateRunSums& trials, double confidence, Incident& row) {
    const auto quantiles = [&](WeightedHistogram& histogram, double total) {
      if (total > harmful_) add_to_histogram(histogram, 0, {0.0, total - harmful_});
      return typical_and_bad(histogram);
    };
    const double while_up = std::max(harmful_, trials.x - trials.y);
    row.outage_s = quantiles(outages_s_, while_up);
    row.recovery_point_s = quantiles(recovery_points_s_, trials.x);
    row.permanent_share = permanent_ / trials.x;
    row.downtime_per_year_s = row.per_year.value * downtime_s_ / trials.x;
    row.lost_writes_per_year = row.per_year.value * lost_writes_ / trials.x;
    row.permanent_losses_per_year = row.per_year.value * row.permanent_share;
    for (const auto& [objective, weight] : misses_) {
      const double total = objective == ObjectiveKind::rto ? while_up : trials.x;
      const double size = effective_sample_size(trials) * total / trials.x;
      const double share = std::min(1.0, weight / total);
      row.miss_shares[objective] = estimate_proportion(share * size, size, confidence);
      if (objective != ObjectiveKind::rto) continue;
      row.is_decided_by_repair_distribution =
          (share > kToleratedMissShare) !=
          (rto_misses_with_mean_repair_ > kToleratedMissShare * total);
    }
  }

 private:
  double harmful_ = 0.0;
  WeightedHistogram outages_s_, recovery_points_s_;
  double downtime_s_ = 0.0, lost_writes_ = 0.0, permanent_ = 0.0;
  std::map<ObjectiveKind, double> misses_;
  double rto_misses_with_mean_repair_ = 0.0;
};

/// The events of one kind that concern the same services.
struct EventClass {
  using Viewpoint = std::pair<std::size_t, IncidentRole>;  ///< a service, and the role in it
  std::vector<EventSourceId> events;
  bool is_scheduled = false;
  double expected_per_run = 0.0;
  std::vector<std::size_t> services_with_roles = {};
  double in_this_run = 0.0;
  BivariateRunSums per_run = {};
  BivariateRunSums all_trials = {};
  std::map<Viewpoint, BivariateRunSums> trials_by_role = {};
  std::map<Viewpoint, double> weight_while_down = {};
  std::map<Viewpoint, TrialTally> tallies = {};
};

class SingleEventSampler {
 public:
  SingleEventSampler(const System& system, const Campaign& campaign, const WarmUp& warm_up,
                     const std::atomic<bool>& cancelled)
      : system_(system),
        model_(*system.model),
        campaign_(campaign),
        start_s_(warm_up.length_s),
        cancelled_(cancelled),
        sources_(system),
        kinds_(system),
        trunk_(system, simulator_options()),
        trial_(system, sources_, kinds_, simulator_options()),
        roles_(model_, system.services, CutFinder::RoleAssumption::actual),
        event_us_(2.0 * cpu_per_event_us(system) +
                  0.03 * static_cast<double>(trunk_.write_history_by_group.size())),
        fork_us_(3.0 + 0.03 * static_cast<double>(model_.event_source_count())),
        rng_state_(campaign.seed) {
    const Objectives& objectives = campaign.measure_options.objectives;
    max_cpu_s_ =
        has_recovery_objective(objectives) ? kMaxJudgedEventTrialsCpu_s : kMaxEventTrialsCpu_s;
    for (std::size_t s = 0; s < system.services.size(); ++s) {
      if (!system.services[s].parent_service_index)
        rto_s_by_service_[s] = objectives.for_service(system.services[s].name).rto_s;
    }
    find_classes();
    find_roles();
  }

  SingleEvents sample() {
    // A run gets as many moments as keep its own cost below that of its trials.
    const double run_us =
        model_.expected_events_per_s() * (start_s_ + campaign_.horizon_s) * event_us_;
    const double moment_us =
        static_cast<double>(1 + classes_.size()) * (fork_us_ + 8.0 * event_us_);
    moments_per_run_ = std::ceil(std::clamp(run_us / moment_us, 1.0, 0.5 * kMinTrialsOfEvent));
    std::size_t min_moments = kMinTrialsOfEvent;
    for (const EventClass& c : classes_)
      min_moments = std::max(min_moments, kMinTrialsOfEvent * c.services_with_roles.size());
    while (!must_stop() && (moments_ < min_moments ||
                            (moments_ < kMaxTrialsOfEvent && cpu_s() < kEventTrialsCpuBudget_s)))
      simulate_run();
    SingleEvents result{{}, moments_ >= min_moments};
    for (EventClass& c : classes_) add_rows(c, result);
    return result;
  }

 private:
  SimulatorOptions simulator_options() const {
    return {
        campaign_.seed,
        campaign_.steady_state ? StartCondition::equilibrium : StartCondition::all_components_new,
        campaign_.simd_width, std::min(campaign_.horizon_s, 1e12)};
  }
  double cpu_s() const {
    return 1e-6 *
           (other_cpu_us_ + 0.008 * static_cast<double>(roles_.step_count()) +
            event_us_ * static_cast<double>(trunk_.simulator.event_count() + trial_.event_count()));
  }
  bool must_stop() const { return cancelled_ || cpu_s() > max_cpu_s_; }
  double next_uniform() { return to_uniform(rng_state_ = hash_mix(rng_state_)); }
  std::uint32_t component_of(EventSourceId mode) const {
    return static_cast<std::uint32_t>(model_.failure_modes[index(mode)].component);
  }

  void find_classes() {
    std::vector<std::uint64_t> users(model_.components.size());
    for (const auto& [s, rto_s] : rto_s_by_service_) {
      for (const CompiledComponent* c : system_.services[s].relevant_components.in_name_order())
        users[index(c->id)] += hash_mix(s + 1);
    }
    std::map<std::tuple<std::uint32_t, std::uint64_t, bool>, std::size_t> positions;
    for (const RareEventSource& source : sources_.all()) {
      using enum RareEventSource::Kind;
      if (source.kind != arrival && source.kind != pre_disruption_failure) continue;
      const bool is_mode = sources_.is_failure_mode(source.event);
      const auto [at, is_new] = positions.try_emplace(
          {kinds_[source.event], is_mode ? users[component_of(source.event)] : 0,
           source.has_density},
          classes_.size());
      if (is_new) classes_.push_back({{}, !source.has_density});
      classes_[at->second].events.push_back(source.event);
      classes_[at->second].expected_per_run += source.rate_per_s * campaign_.horizon_s;
      if (!source.has_density) scheduled_.emplace_back(source.event, at->second);
    }
  }

  /// A class has roles if a healthy service needs some of its components, but not all.
  void find_roles() {
    SimulatorOptions all_new = simulator_options();
    all_new.start_condition = StartCondition::all_components_new;
    Simulator healthy(model_, all_new);
    healthy.begin_run(kFirstEventTrialRunNumber);
    CutFinder finder(model_, system_.services, CutFinder::RoleAssumption::actual);
    for (const auto& [s, rto_s] : rto_s_by_service_) {
      other_cpu_us_ = 0.008 * static_cast<double>(finder.step_count());
      if (must_stop()) return;
      const CutSet needed = finder.current_single_points_of_failure(s, healthy);
      for (EventClass& c : classes_) {
        const auto count = std::ranges::count_if(c.events, [&](EventSourceId event) {
          return sources_.is_failure_mode(event) && contains(needed, component_of(event));
        });
        if (count > 0 && count < std::ssize(c.events)) c.services_with_roles.push_back(s);
      }
    }
  }

  IncidentRole role_of(const EventClass& c, EventSourceId event, std::size_t service) {
    if (!contains(c.services_with_roles, service)) return IncidentRole::any;
    const auto [needed, is_new] = needed_by_service_.try_emplace(service);
    if (is_new) needed->second = roles_.current_single_points_of_failure(service, trunk_.simulator);
    return contains(needed->second, component_of(event)) ? IncidentRole::active
                                                         : IncidentRole::standby;
  }

  bool is_waiting(EventSourceId event) const {
    const State& state = trunk_.simulator.current_state();
    const ScheduledEvent& scheduled = state.scheduled_events[index(event)];
    return scheduled.is_pending() && scheduled.distribution != kLevelCrossing &&
           !(sources_.is_failure_mode(event) && state.mode_failed[index(event)] != 0);
  }

  void simulate_run() {
    trunk_.begin(kFirstEventTrialRunNumber + runs_++);
    other_cpu_us_ += fork_us_;
    const double slice_s = campaign_.horizon_s / moments_per_run_;
    for (int slice = 0; slice < moments_per_run_ && !must_stop(); ++slice, ++moments_) {
      advance(start_s_ + (slice + next_uniform()) * slice_s);
      for (EventClass& c : classes_) {
        if (!c.is_scheduled && !cancelled_) force_one_in_each_role(c, slice_s);
      }
      advance(start_s_ + (slice + 1) * slice_s);
    }
    for (EventClass& c : classes_) {
      if (c.in_this_run > 0) c.per_run.add(std::exchange(c.in_this_run, 0.0), 0.0);
    }
  }

  /// Tries the scheduled events on the way, about one of a class for each moment.
  void advance(double until_s) {
    const State& state = trunk_.simulator.current_state();
    for (double next_s = 0.0;
         !cancelled_ && (next_s = trunk_.simulator.next_event_time_s()) < until_s;
         trunk_.step(until_s)) {
      for (const auto& [event, position] : scheduled_) {
        if (next_s < start_s_ || !is_waiting(event) ||
            fire_time_s(state.scheduled_events[index(event)], state.clock_speeds[index(event)]) !=
                next_s)
          continue;
        EventClass& c = classes_[position];
        c.in_this_run += 1.0;
        needed_by_service_.clear();
        const double share = std::min(1.0, moments_per_run_ / c.expected_per_run);
        if (next_uniform() > share) continue;
        trunk_.simulator.advance(next_s);
        try_event(c, event, 1.0 / share);
      }
    }
    if (!cancelled_) trunk_.simulator.advance(until_s);
    needed_by_service_.clear();
  }

  /// The services take turns in deciding the roles. The weights are right for all of them.
  void force_one_in_each_role(EventClass& c, double slice_s) {
    const std::vector<std::size_t>& services = c.services_with_roles;
    const std::size_t service = services.empty() ? 0 : services[moments_ % services.size()];
    std::map<IncidentRole, std::pair<double, EventSourceId>> picks;
    for (const EventSourceId event : c.events) {
      if (!is_waiting(event)) continue;
      const double weight =
          slice_s * hazard_per_s(model_, trunk_.simulator.current_state(), event, trunk_.now_s());
      if (!(weight > 0)) continue;
      c.in_this_run += weight;
      auto& [total, pick] = picks[role_of(c, event, service)];
      total += weight;
      if (next_uniform() * total <= weight) pick = event;
    }
    other_cpu_us_ += 0.05 * static_cast<double>(c.events.size());
    for (const auto& [role, pick] : picks) try_event(c, pick.second, pick.first);
  }

  void try_event(EventClass& c, EventSourceId event, double weight) {
    if (c.tallies.empty() && c.all_trials.runs_added > kTrialsOfHarmlessEvent) {
      if (next_uniform() > kHarmlessEventTrialShare) return;
      weight /= kHarmlessEventTrialShare;
    }
    const std::uint64_t seed = rng_state_ = hash_mix(rng_state_);
    const auto run = [&](EventTrial::Repair repair) {
      other_cpu_us_ += fork_us_;
      return trial_.run(trunk_, event, seed, repair);
    };
    const EventTrial::Impacts impacts = run(EventTrial::Repair::as_drawn);
    const bool may_depend_on_repair =
        sources_.is_failure_mode(event) &&
        model_.distribution(model_.failure_modes[index(event)].repair_time).memoryless_rate() &&
        std::ranges::any_of(impacts,
                            [&](const auto& i) { return rto_s_by_service_[i.first].has_value(); });
    EventTrial::Impacts with_mean =
        may_depend_on_repair ? run(EventTrial::Repair::takes_its_mean) : impacts;
    c.all_trials.add(weight, 0.0);
    for (const std::size_t s : c.services_with_roles)
      c.trials_by_role[{s, role_of(c, event, s)}].add(weight, 0.0);
    for (const auto& [s, rto_s] : rto_s_by_service_) {
      if (!trunk_.simulator.value(system_.services[s].available))
        c.weight_while_down[{s, role_of(c, event, s)}] += weight;
    }
    for (const auto& [s, impact] : impacts) {
      c.tallies[{s, role_of(c, event, s)}].add(
          weight, impact, with_mean[s], campaign_.measure_options.objectives, rto_s_by_service_[s]);
    }
  }

  void add_rows(EventClass& c, SingleEvents& result) const {
    if (c.tallies.empty()) return;
    const double years =
        static_cast<double>(moments_) / moments_per_run_ * campaign_.horizon_s / kYear_s;
    const Estimate per_year =
        scaled(estimate_mean(c.per_run.x, c.per_run.xx, c.per_run.max_x, c.per_run.runs_added,
                             runs_, campaign_.confidence),
               runs_ / years);
    for (auto& [viewpoint, tally] : c.tallies) {
      const auto [service, role] = viewpoint;
      BivariateRunSums trials =
          role == IncidentRole::any ? c.all_trials : c.trials_by_role[viewpoint];
      trials.y = c.weight_while_down[viewpoint];
      Incident row{
          {describe_events(model_, c.events)}, role, scaled(per_year, trials.x / c.all_trials.x)};
      tally.fill(trials, campaign_.confidence, row);
      result.by_service[service].push_back({kinds_[c.events.front()], std::move(row)});
    }
  }

  const System& system_;
  const Model& model_;
  const Campaign& campaign_;
  double start_s_;
  const std::atomic<bool>& cancelled_;
  RareEventSourceList sources_;
  EventKinds kinds_;
  ObservedRun trunk_;
  EventTrial trial_;
  CutFinder roles_;
  double event_us_, fork_us_;
  std::uint64_t rng_state_;
  double max_cpu_s_ = 0.0;
  std::map<std::size_t, std::optional<double>> rto_s_by_service_;  ///< all top-level services
  std::vector<EventClass> classes_;
  std::vector<std::pair<EventSourceId, std::size_t>> scheduled_;  ///< with positions in `classes_`
  std::map<std::size_t, CutSet> needed_by_service_;               ///< at the present moment
  double moments_per_run_ = 1.0;
  std::size_t moments_ = 0;
  std::uint32_t runs_ = 0;
  double other_cpu_us_ = 0.0;
};

}  // namespace

IncidentEvent describe_events(const Model& model, const std::vector<EventSourceId>& events) {
  IncidentEvent described{cause_of(model, events.front())};
  if (described.cause.kind == Cause::Kind::maintenance) described.cause.detail.clear();
  for (const EventSourceId event : events) {
    if (index(event) < model.failure_modes.size())
      described.components.push_back(cause_of(model, event).subject);
  }
  return described;
}

bool wants_event_trials(const Campaign& campaign) {
  const MeasureOptions& options = campaign.measure_options;
  return campaign.checks_assumptions && !options.until_first_outage &&
         (samples_rare_events(campaign.sampling) || has_recovery_objective(options.objectives));
}

SingleEvents try_single_events(const System& system, const Campaign& campaign,
                               const WarmUp& warm_up, const std::atomic<bool>& cancelled) {
  return SingleEventSampler(system, campaign, warm_up, cancelled).sample();
}

}  // namespace nines
