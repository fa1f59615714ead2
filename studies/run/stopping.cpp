#include "studies/run/stopping.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <stdexcept>

#include <fmt/format.h>

#include "studies/estimate/effort.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/estimate/undersampled.hpp"
#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/combine.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kFewestRunsWithOutage = 100;  // before a precision is judged
constexpr double kFewestThatCarry = 100.0;            // of fewer, another run may be worse than all
constexpr double kKnownWell = 0.05;                   // half-width, as a share of the figure
// Effort. docs/trust/rare-outages.md explains these limits.
constexpr double kLongestPilot_s = 1.2;
constexpr double kShortestBranches_s = 0.08;
constexpr double kToKnowWell_s = 0.6;
constexpr double kToKnowLosses_s = 1.2;
constexpr double kLongBranches_s = 3.0;
constexpr double kLongestBranches_s = 12.0;  // where that is likely to make the downtime known

bool do_branches_estimate(const std::string& measure) {
  constexpr std::array kKeys{"unavailability", "downtime_per_year_s", "outages_per_year",
                             "outage_duration_s", "failed_requests_per_year"};
  return is_of_losses(measure) || std::ranges::find(kKeys, measure) != kKeys.end();
}

double branch_effort_s(const Outcome& outcome) {
  return 1e-6 * static_cast<double>(outcome.branches->events);
}

bool all_within(const Estimates& estimates, const std::string& measure, double precision) {
  const auto all = estimates_of(estimates, measure);
  if (all.empty()) {
    throw std::invalid_argument(
        fmt::format("precision of {}: nothing in the topology has it", measure));
  }
  return std::ranges::all_of(all, [&](const std::optional<Estimate>& e) {
    return e && relative_half_width(*e) <= precision;
  });
}

bool may_destroy_data(const CompiledGroup& group) {
  for (const CompiledGroup::Member& member : group.members) {
    for (const CompiledComponent* leaf : leaves_of(member)) {
      const auto destroys = [](const CompiledMode& mode) { return mode.destroys_data; };
      if (std::ranges::any_of(leaf->modes, destroys)) return true;
    }
  }
  return false;
}

/// Returns by which factor the branches must grow until the downtime that was seen is so precise.
double times_until(const Estimates& estimates, double precision) {
  double times = 0.0;
  for (const ServiceEstimates& s : estimates.services) {
    if (s.none_seen) continue;
    const bool by_branches = s.runs_with_copies > 0;
    const double too_wide =
        relative_half_width(s.unavailability) / (by_branches ? precision : kKnown);
    times = std::max(
        {times, too_wide * too_wide, by_branches ? kFewestThatCarry / s.carried_by_runs : 0.0});
  }
  return times;
}

/// Whether the losses and failed requests that the branches have seen at all are known.
bool are_losses_known(const System& system, const RunsSummary& branches,
                      const Estimates& estimates) {
  const auto is_known = [](const PairSums& seen, const Estimate& e) {
    return seen.x == 0 || relative_half_width(e) <= kKnown;
  };
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    const std::optional<Estimate>& failed = estimates.services[s].failed_requests_per_year;
    if (failed && !is_known(branches.services[s].unserved, *failed)) return false;
  }
  for (std::size_t g = 0, told = 0; g < system.groups.size(); ++g) {
    if (!system.groups[g].tells()) continue;
    const std::optional<LossEstimates>& losses = estimates.groups[told++].losses;
    if (!losses) continue;
    const GroupSummary& seen = branches.groups[g];
    if (!is_known(seen.data_losses, losses->data_losses_per_year)) return false;
    if (losses->counted && !is_known(seen.lost_writes, losses->lost_writes_per_year)) return false;
  }
  return true;
}

bool has_disagreement(const Estimates& estimates) {
  const auto any_in = [](const std::vector<SeldomSeen>& warnings) {
    return std::ranges::count(warnings, SeldomSeen::Reason::disagreement, &SeldomSeen::reason) > 0;
  };
  return std::ranges::any_of(estimates.services, any_in, &ServiceEstimates::seldom) ||
         std::ranges::any_of(estimates.groups, any_in, warnings_of);
}

/// Drops the services that cannot go down: their downtime is as precise as can be.
void drop_infallible(const System& system, Estimates& estimates) {
  std::vector<ServiceEstimates>& services = estimates.services;
  for (std::size_t s = services.size(); s-- > 0;) {
    if (services[s].none_seen && is_never_down(system, s))
      services.erase(services.begin() + static_cast<std::ptrdiff_t>(s));
  }
}

bool reaches_precision(const System& system, const Campaign& campaign, const Outcome& outcome,
                       Estimates estimates) {
  const bool is_of_outages =
      do_branches_estimate(campaign.precision_of) && !is_of_losses(campaign.precision_of);
  for (std::size_t s = 0; s < estimates.services.size() && is_of_outages; ++s) {
    const ServiceEstimates& service = estimates.services[s];
    const bool has_few = service.runs_with_copies > 0
                             ? service.carried_by_runs < kFewestThatCarry
                             : outcome.summary.services[s].runs_with_outage < kFewestRunsWithOutage;
    if (has_few && !service.none_seen && !service.part_of) return false;
  }
  if (is_of_outages) drop_infallible(system, estimates);
  return estimates.services.empty() ||
         all_within(estimates, campaign.precision_of, *campaign.precision);
}

/// Returns the estimator that narrows the least precise figure with less CPU time.
NextRuns more_efficient(const System& system, const Campaign& campaign, const Outcome& outcome,
                        const Estimates& estimates) {
  if (!do_branches_estimate(campaign.precision_of)) return NextRuns::plain;
  const Estimators both = estimate_apart(system, campaign, outcome, Detail::means);
  const auto plain = estimates_of(both.plain, campaign.precision_of);
  const auto rare = estimates_of(both.rare, campaign.precision_of);
  const auto used = estimates_of(estimates, campaign.precision_of);
  const auto width_of = [](const std::optional<Estimate>& e) {
    return e ? relative_half_width(*e) : kNever;
  };
  const double effort_ratio = effort_s(system, outcome.summary) / branch_effort_s(outcome);
  double widest = 0.0;
  NextRuns next = NextRuns::rare;
  for (std::size_t i = 0; i < std::min({plain.size(), rare.size(), used.size()}); ++i) {
    if (width_of(used[i]) == kNever || width_of(used[i]) <= widest) continue;
    widest = width_of(used[i]);
    const double of_plain = width_of(plain[i]);
    const bool is_cheaper =
        of_plain < 1.0 && of_plain * std::sqrt(effort_ratio) < width_of(rare[i]);
    // Related figures decide the estimator together, so the cheaper one may never be used.
    next =
        is_cheaper && (widest == of_plain || effort_ratio < 2.0) ? NextRuns::plain : NextRuns::rare;
  }
  return next;
}

/// The rule without a precision or a time limit.
bool is_known_enough(const System& system, const Outcome& outcome, Estimates estimates) {
  const double spent_s = branch_effort_s(outcome);
  if (spent_s < kLongBranches_s && has_disagreement(estimates)) return false;
  drop_infallible(system, estimates);
  if (spent_s < kToKnowWell_s) {
    if (std::ranges::any_of(estimates.services, &ServiceEstimates::none_seen)) return false;
    if (times_until(estimates, kKnownWell) > 1.0) return false;
  }
  const double times = times_until(estimates, kKnown);
  return times <= 1.0 || (spent_s >= kLongBranches_s && times * spent_s > kLongestBranches_s);
}

}  // namespace

bool precise_enough(const System& system, const Campaign& campaign, const RunsSummary& summary,
                    const Topology* topology) {
  const auto is_narrow = [&](const Estimate& e) {
    return 0.5 * (e.high - e.low) <= *campaign.precision * e.value;
  };
  const std::string& of = campaign.precision_of;
  if (of == "unavailability" || of == "outages_per_year" || of == "outage_duration_s") {
    return std::ranges::all_of(
               summary.services,
               [&](const ServiceSummary& service) {
                 const auto s = static_cast<std::size_t>(&service - summary.services.data());
                 if (service.runs_with_downtime == 0 && is_never_down(system, s)) return true;
                 return service.runs_with_outage >= kFewestRunsWithOutage &&
                        is_narrow(estimate_for_precision(system, campaign, summary, service));
               }) &&
           (topology == nullptr || campaign.ends_in_doubt ||
            runs_past_doubt(*topology, system, campaign, summary) == 0);
  }
  return all_within(estimate(system, campaign, summary), of, *campaign.precision);
}

double runs_until_known(const System& system, const Campaign& campaign, const RunsSummary& summary,
                        const Topology* topology) {
  Campaign judged = campaign;
  judged.precision_of = "unavailability";
  double runs = topology != nullptr ? runs_past_doubt(*topology, system, judged, summary) : 0.0;
  for (const ServiceSummary& service : summary.services) {
    const double too_wide =
        relative_half_width(estimate_for_precision(system, judged, summary, service)) / kKnown;
    runs = std::max(runs, static_cast<double>(summary.runs) * too_wide * too_wide);
  }
  return runs;
}

bool is_of_losses(const std::string& measure) {
  return measure == "lost_writes_per_year" || measure == "losses_per_year" ||
         measure == "data_losses_per_year";
}

bool has_rare_losses(const System& system, const RunsSummary& summary) {
  // With so many the interval is about `kKnown`.
  const double enough = std::min(4.0 / (kKnown * kKnown), 0.04 * static_cast<double>(summary.runs));
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    const CompiledGroup& group = system.groups[g];
    if (!group.copies) continue;
    const GroupSummary& seen = summary.groups[g];
    if (group.copies->counted() && effective_sample_size(seen.lost_writes) < enough) return true;
    if (may_destroy_data(group) && effective_sample_size(seen.data_losses) < enough) return true;
  }
  return false;
}

bool is_pilot_over(const System& system, const RunsSummary& summary) {
  return summary.runs >= kPilotRuns || effort_s(system, summary) >= kLongestPilot_s;
}

bool is_precise(const System& system, const Campaign& campaign, const Outcome& outcome,
                const Topology* topology) {
  if (!campaign.precision) return false;
  if (!outcome.branches) {
    if (!precise_enough(system, campaign, outcome.summary, topology)) return false;
    if (!outcome.owes_check) return true;
  }
  return reaches_precision(system, campaign, outcome,
                           estimate(system, campaign, outcome, Detail::means));
}

bool is_check_open(const Outcome& outcome, double longest_s) {
  return !are_rare_causes_checked(outcome) && branch_effort_s(outcome) < longest_s;
}

NextRuns next_runs(const System& system, const Campaign& campaign, const Outcome& outcome) {
  const double spent_s = branch_effort_s(outcome);
  if (spent_s < kShortestBranches_s || is_check_open(outcome)) return NextRuns::rare;
  const Estimates estimates = estimate(system, campaign, outcome, Detail::means);
  if (spent_s < kToKnowLosses_s && !are_losses_known(system, *outcome.branches, estimates))
    return NextRuns::rare;
  if (!campaign.precision && !campaign.time_limit_s) {
    return is_known_enough(system, outcome, estimates) ? NextRuns::none : NextRuns::rare;
  }
  if (campaign.precision && reaches_precision(system, campaign, outcome, estimates))
    return NextRuns::none;
  // Trunks are plain runs, so with as many of them the branches see what the plain runs have seen.
  if (has_disagreement(estimates) && outcome.branches->runs < 4 * outcome.summary.runs)
    return NextRuns::rare;
  return more_efficient(system, campaign, outcome, estimates);
}

}  // namespace nines
