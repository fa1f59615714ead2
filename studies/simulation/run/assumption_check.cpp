#include "studies/simulation/run/assumption_check.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <set>

#include "engine/base/deadline.hpp"
#include "engine/base/lists.hpp"
#include "studies/simulation/assessment/typical_values.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/run/stopping.hpp"

namespace nines {
namespace {

/// An idealisation with a smaller share of the growth is not named, nor is an entry with a smaller
/// share of what the first entry of its idealisation hides.
constexpr double kMinShareOfGrowth = 0.1;

/// How much each component and group adds to one kind of harm, by name.
struct HarmGrowth {
  double total = 0.0;
  std::map<std::string, double> by_subject;
};

/// Leaves out the services that are not in `counted`.
void add_outages(const Estimates& estimates, double sign, const std::set<std::string>& counted,
                 HarmGrowth& growth) {
  const auto add = [&](const std::vector<CauseShare>& shares, double total_s) {
    for (const CauseShare& set : shares) {
      for (const Cause& cause : set.causes)
        growth.by_subject[cause.subject] += set.share.value * total_s;
    }
  };
  for (const ServiceEstimates& service : estimates.services) {
    if (!counted.contains(service.name)) continue;
    const double down_s = sign * service.downtime_per_year_s.value;
    // With `serves_at_least`, requests fail that are no downtime.
    const double requests_s =
        service.full_outage_per_year_s ? 0.0 : sign * failed_request_time_per_year_s(service).value;
    growth.total += down_s + requests_s;
    add(service.downtime_by_cut_set, down_s);
    add(service.minor_shares.downtime_by_cut_set, down_s);
    add(service.failed_requests_by_cause, requests_s);
    add(service.minor_shares.failed_requests_by_cause, requests_s);
  }
}

void add_losses(const Estimates& estimates, double sign, HarmGrowth& growth) {
  for (const GroupEstimates& group : estimates.groups) {
    if (!group.losses) continue;
    const LossEstimates& losses = *group.losses;
    const double lost = sign * (losses.has_write_rate ? losses.lost_writes_per_year.value
                                                      : losses.write_loss_events_per_year.value);
    growth.total += lost;
    growth.by_subject[group.name] += lost;
  }
}
using AddHarm = std::function<void(const Estimates&, double sign, HarmGrowth&)>;

/// Indices of assumptions, in ascending order.
using AssumptionSet = std::vector<std::size_t>;

/// Repeats the same plain runs with the typical values of different assumptions.
class TypicalRuns {
 public:
  /// `all` are the assumptions whose typical values the driver has used.
  TypicalRuns(const DesignDriver& driver, const std::vector<Assumption>& assumptions,
              const AssumptionSet& all, Campaign campaign)
      : topology_(*driver.design().topology),
        assumptions_(assumptions),
        campaign_(std::move(campaign)) {
    const CompiledDesign& design = driver.design();
    campaign_.effort = Effort::fixed_runs;
    campaign_.runs = driver.paired_runs()->runs;
    estimates_[{}] = interim_estimates(*design.system, campaign_, *driver.paired_runs(),
                                       EstimateDetail::with_causes);
    const DesignPtr typical = with_typical_values(design);
    if (typical->campaign.measure_options.only_totals) {
      estimates_with(all);
    } else {
      estimates_[all] = interim_estimates(*typical->system, campaign_, *driver.typical_runs(),
                                          EstimateDetail::with_causes);
    }
    campaign_.measure_options.only_totals = true;  // the other sets need no causes
  }

  Topology topology_with(const AssumptionSet& set) const {
    std::vector<Assumption> chosen;
    for (const std::size_t a : set) chosen.push_back(assumptions_[a]);
    return with_typical_values(topology_, chosen);
  }

  /// Returns nullopt if the runs were stopped.
  std::optional<PairedEstimates> pair(const AssumptionSet& set) {
    const Estimates* const typical = estimates_with(set);
    if (typical == nullptr) return std::nullopt;
    return PairedEstimates{estimates_.at({}), *typical};
  }

  /// Returns the assumptions in `all` that cause the growth of a harm; all of them if the runs
  /// cannot tell. `growth_by_entry` receives what the subjects of each add to the harm.
  AssumptionSet explain(AssumptionSet all, const AddHarm& add_harm,
                        std::vector<double>& growth_by_entry) {
    const HarmGrowth growth = growth_with(all, add_harm);
    if (!(growth.total > 0)) return all;
    const auto explains = [&](const AssumptionSet& set, double tolerance) {
      return growth_with(set, add_harm).total > (1.0 - tolerance) * growth.total;
    };
    std::map<const Idealisation*, double> largest;
    std::vector<const Idealisation*> idealisations;
    for (const std::size_t a : all) {
      for (const std::string& name : assumptions_[a].affected_names) {
        const auto found = growth.by_subject.find(name);
        if (found != growth.by_subject.end()) growth_by_entry[a] += std::max(0.0, found->second);
      }
      double& most = largest[assumptions_[a].idealisation];
      most = std::max(most, growth_by_entry[a]);
      add_unique(idealisations, assumptions_[a].idealisation);
    }
    // The least likely cause goes first, so that fewer sets need simulating.
    std::ranges::stable_sort(idealisations, std::less<>(),
                             [&](const Idealisation* i) { return largest[i]; });
    for (const Idealisation* const idealisation : idealisations) {
      AssumptionSet others = all;
      std::erase_if(others, [&](auto a) { return assumptions_[a].idealisation == idealisation; });
      if (explains(others, kMinShareOfGrowth)) all = std::move(others);
    }
    AssumptionSet major = all;
    std::erase_if(major, [&](std::size_t a) {
      return growth_by_entry[a] < kMinShareOfGrowth * largest[assumptions_[a].idealisation];
    });
    return explains(major, 2 * kMinShareOfGrowth) ? major : all;
  }

 private:
  const Estimates* estimates_with(const AssumptionSet& set) {
    if (const auto known = estimates_.find(set); known != estimates_.end()) return &known->second;
    if (*campaign_.interrupted) return nullptr;
    const Topology typical = topology_with(set);
    const auto system = compile(typical, campaign_.distribution_form);
    const CampaignOutcome outcome = run_campaign(*system, campaign_, {}, &typical);
    if (outcome.summary.runs != campaign_.runs) return nullptr;
    const EstimateDetail detail =
        campaign_.measure_options.only_totals ? EstimateDetail::means : EstimateDetail::with_causes;
    return &(estimates_[set] = interim_estimates(*system, campaign_, outcome, detail));
  }
  HarmGrowth growth_with(const AssumptionSet& set, const AddHarm& add_harm) {
    HarmGrowth growth;
    if (const std::optional<PairedEstimates> both = pair(set)) {
      add_harm(both->typical, 1.0, growth);
      add_harm(both->as_written, -1.0, growth);
    }
    return growth;
  }

  const Topology& topology_;
  const std::vector<Assumption>& assumptions_;
  Campaign campaign_;
  std::map<AssumptionSet, Estimates> estimates_;
};

/// Marks the assumptions behind each kind of harm, and sorts them by their effect on downtime.
/// Returns those behind a notable growth.
AssumptionSet mark_causes(TypicalRuns& runs, const AssumptionSet& measured,
                          AssumptionEffects& effects) {
  std::vector<CheckedAssumption>& all = effects.assumptions;
  const bool has_outages =
      std::ranges::any_of(effects.services, &TypicalServiceFigures::has_more_outages);
  const bool has_losses =
      std::ranges::any_of(effects.services, &TypicalServiceFigures::loses_more_writes);
  std::vector<double> outages_s(all.size()), losses(all.size());
  // Count only services whose outages grow notably, or the largest service would dominate.
  std::set<std::string> counted;
  for (const TypicalServiceFigures& s : effects.services) {
    if (s.has_more_outages() || !has_outages) counted.insert(s.service);
  }
  const auto add_counted = [&](const Estimates& estimates, double sign, HarmGrowth& growth) {
    add_outages(estimates, sign, counted, growth);
  };
  for (CheckedAssumption& a : all) a.hides_outages = a.hides_losses = false;
  for (const std::size_t a : runs.explain(measured, add_counted, outages_s))
    all[a].hides_outages = true;
  for (const std::size_t a : runs.explain(measured, add_losses, losses)) all[a].hides_losses = true;
  AssumptionSet quoted;
  for (const std::size_t a : measured) {
    all[a].is_quoted = (has_outages && all[a].hides_outages) || (has_losses && all[a].hides_losses);
    if (all[a].is_quoted) quoted.push_back(a);
  }
  std::vector<std::size_t> order(all.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, std::greater<>(), [&](std::size_t a) {
    return all[a].hides_outages ? outages_s[a] : 0.0;
  });
  std::vector<CheckedAssumption> sorted;
  for (const std::size_t a : order) sorted.push_back(std::move(all[a]));
  all = std::move(sorted);
  return quoted;
}

/// Returns what a brief default run of `typical` gives, or nullopt if it is stopped.
std::optional<Estimates> estimate_by_default_run(const Topology& typical, Campaign campaign) {
  campaign.effort = Effort::screening;
  campaign.runs = kMaxInitialPlainRuns;
  campaign.rare_event_blocks = 0;
  campaign.measure_options.objectives = {};  // only figures are needed
  const auto system = compile(typical, campaign.distribution_form);
  const CampaignOutcome outcome = run_campaign(*system, campaign, {}, &typical);
  if (outcome.stop_reason == StopReason::interrupt) return std::nullopt;
  return interim_estimates(*system, campaign, outcome);
}

}  // namespace

void name_assumptions_that_matter(const DesignDriver& driver, const Workers& workers,
                                  Assessment& estimates) {
  if (driver.typical_runs() == nullptr || workers.is_interrupted()) return;
  const Topology& topology = *driver.design().topology;
  AssumptionEffects& effects = estimates.assumption_effects;
  // A copy, because `mark_causes` reorders them.
  const std::vector<Assumption> assumptions(effects.assumptions.begin(), effects.assumptions.end());
  const CancellationWatchdog deadline(workers.interrupted, workers.time_limit_s);
  Campaign campaign = driver.design().campaign;
  campaign.threads = workers.threads;
  campaign.block_source = workers.source;
  campaign.interrupted = &deadline.cancelled();
  campaign.known_warm_up = driver.design().warm_up;
  campaign.time_limit_s.reset();
  campaign.precision.reset();
  campaign.measure_options.record_each_run = false;
  AssumptionSet measured;
  for (std::size_t a = 0; a < assumptions.size(); ++a) {
    if (assumptions[a].has_typical_values()) measured.push_back(a);
  }
  TypicalRuns runs(driver, assumptions, measured, campaign);
  effects.quoted_services.clear();
  const AssumptionSet quoted = mark_causes(runs, measured, effects);
  if (quoted.empty()) return;
  const std::optional<PairedEstimates> named = runs.pair(quoted);
  if (!named) return;
  effects.quoted_services = typical_figures(topology, estimates, *named);
  // New failure modes can add rare outages, which the paired runs miss however precise they look.
  const bool adds_failures = std::ranges::any_of(quoted, [&](std::size_t a) {
    return assumptions[a].idealisation->harm == HiddenHarm::failures;
  });
  if (!adds_failures && is_growth_precise(effects.quoted_services, *named)) return;
  const std::uint64_t plain_runs = driver.summary().runs;
  const bool needs_rare_events =
      samples_rare_events(campaign.effort) || plain_runs > kMaxInitialPlainRuns;
  if (!needs_rare_events || plain_runs <= kRunsPerBlock) return;
  if (const auto typical = estimate_by_default_run(runs.topology_with(quoted), campaign))
    effects.quoted_services = typical_figures(topology, estimates, {estimates, *typical});
}

}  // namespace nines
