#include "studies/stopping.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <stdexcept>

#include <fmt/format.h>

#include "studies/effort.hpp"
#include "studies/measures.hpp"
#include "studies/seldom.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kFewestRunsWithOutage = 100;  // before a precision is judged
constexpr double kFewestThatCarry = 100.0;            // of fewer, another run may be worse than all
constexpr double kKnownWell = 0.05;                   // half-width, as a share of the figure
// Effort.
constexpr double kLongestPilot_s = 1.2;
constexpr double kShortestCopies_s = 0.08;  // fewer have hardly seen what is rare and long
constexpr double kCopiesToKnowWell_s = 0.6;
constexpr double kCopiesForLosses_s = 1.2;
constexpr double kLongCopies_s = 3.0;
constexpr double kLongestCopies_s = 12.0;  // where that is likely to make the downtime known

bool do_copies_tell(const std::string& measure) {
  constexpr std::array kTold{"unavailability", "downtime_per_year_s", "outages_per_year",
                             "outage_duration_s", "failed_requests_per_year"};
  return is_of_losses(measure) || std::ranges::find(kTold, measure) != kTold.end();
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

/// How many times the runs with copies it takes until the downtime that was seen is so precise.
double times_until(const Estimates& estimates, double precision) {
  double times = 0.0;
  for (const ServiceEstimates& s : estimates.services) {
    if (s.none_seen) continue;
    const bool by_copies = s.runs_with_copies > 0;
    const double too_wide =
        relative_half_width(s.unavailability) / (by_copies ? precision : kKnown);
    times = std::max(
        {times, too_wide * too_wide, by_copies ? kFewestThatCarry / s.carried_by_runs : 0.0});
  }
  return times;
}

/// Of the losses that copies have seen at all.
bool are_losses_known(const System& system, const RunsSummary& copies, const Estimates& estimates) {
  const auto is_known = [](const PairSums& seen, const Estimate& e) {
    return seen.x == 0 || relative_half_width(e) <= kKnown;
  };
  for (std::size_t g = 0, told = 0; g < system.groups.size(); ++g) {
    if (!system.groups[g].tells()) continue;
    const std::optional<LossEstimates>& losses = estimates.groups[told++].losses;
    if (!losses) continue;
    const GroupSummary& seen = copies.groups[g];
    if (!is_known(seen.data_losses, losses->data_losses_per_year)) return false;
    if (losses->counted && !is_known(seen.lost_writes, losses->lost_writes_per_year)) return false;
  }
  return true;
}

}  // namespace

double relative_half_width(const Estimate& e) {
  return e.value > 0 ? 0.5 * (e.high - e.low) / e.value : kNever;
}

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
    if (group.copies->counted() && runs_that_carry(seen.lost_writes) < enough) return true;
    if (may_destroy_data(group) && runs_that_carry(seen.data_losses) < enough) return true;
  }
  return false;
}

bool is_pilot_over(const System& system, const RunsSummary& summary) {
  return summary.runs >= kPilotRuns || effort_s(system, summary) >= kLongestPilot_s;
}

bool wants_copies(const System& system, const Campaign& campaign, const RunsSummary& summary,
                  const Topology* topology) {
  if (!samples_rare_events(campaign.sampling) || !do_copies_tell(campaign.precision_of))
    return false;
  const bool goes_on = campaign.precision || campaign.time_limit_s;
  if (!goes_on && has_rare_losses(system, summary)) return true;
  if (campaign.precision_of == "unavailability" && goes_on && summary.runs < kPilotRuns) {
    return runs_until_known(system, campaign, summary, topology) > kPilotRuns;
  }
  Campaign judged = campaign;
  judged.precision = kKnown;
  return !precise_enough(system, judged, summary, topology);
}

bool wants_copies_for_losses(const System& system, const Campaign& campaign,
                             const RunsSummary& summary) {
  return samples_rare_events(campaign.sampling) && do_copies_tell(campaign.precision_of) &&
         has_rare_losses(system, summary);
}

bool has_enough_copies(const System& system, const Campaign& campaign, const Outcome& outcome) {
  const double spent_s = 1e-6 * static_cast<double>(outcome.copies->events);
  if (spent_s < kShortestCopies_s || (campaign.time_limit_s && !campaign.precision)) return false;
  Estimates estimates = estimate(system, campaign, outcome, Detail::means);
  std::vector<ServiceEstimates>& services = estimates.services;
  for (std::size_t s = services.size(); campaign.precision && s-- > 0;) {
    if (!services[s].none_seen || !is_never_down(system, s)) continue;
    services.erase(services.begin() +
                   static_cast<std::ptrdiff_t>(s));  // it is as precise as can be
  }
  if (services.empty()) return true;
  if (spent_s < kCopiesForLosses_s && !are_losses_known(system, *outcome.copies, estimates))
    return false;
  if (campaign.precision) {
    return all_within(estimates, campaign.precision_of, *campaign.precision) &&
           (is_of_losses(campaign.precision_of) ||
            std::ranges::none_of(services, [](const ServiceEstimates& s) {
              return s.runs_with_copies > 0 && s.carried_by_runs < kFewestThatCarry;
            }));
  }
  if (spent_s < kCopiesToKnowWell_s) {
    const auto is_unseen = [](const ServiceEstimates& s) { return s.none_seen; };
    if (std::ranges::any_of(services, is_unseen)) return false;
    if (times_until(estimates, kKnownWell) > 1.0) return false;
  }
  const double times = times_until(estimates, kKnown);
  return times <= 1.0 || (spent_s >= kLongCopies_s && times * spent_s > kLongestCopies_s);
}

}  // namespace nines
