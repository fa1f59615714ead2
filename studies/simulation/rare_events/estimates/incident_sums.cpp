#include "studies/simulation/rare_events/estimates/incident_sums.hpp"

#include <array>
#include <ranges>
#include <sstream>

#include <fmt/ranges.h>

#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"

namespace nines {
namespace {

/// Key in `extra_measure_sums`: x is a run's permanent losses, and y its losses of all replicas.
constexpr const char* kPermanentLossesKey = "permanent_losses";

// Each is followed by the numbers of an `IncidentKey`.
constexpr std::string_view kIncidentTotalsPrefix = "incident_totals ";
constexpr std::string_view kIncidentOutagesPrefix = "incident_outages ";
constexpr std::string_view kIncidentLossesPrefix = "incident_losses ";
// Its only sub-key is the service that holds the incidents.
constexpr const char* kSharedIncidentsKey = "shares_incidents_of";

IncidentKey parse_incident_key(const std::string& numbers) {
  std::istringstream in(numbers);
  return std::ranges::to<IncidentKey>(std::views::istream<std::uint32_t>(in));
}

}  // namespace

BivariateRunSums IncidentSums::total(IncidentRecord::Quantity quantity) const {
  const auto found = totals.find(static_cast<std::uint32_t>(quantity));
  return found == totals.end() ? BivariateRunSums{} : found->second;
}

void add_incident_records(const std::vector<IncidentRecord>& records, KeyedSums& sums) {
  using enum IncidentRecord::Quantity;
  const auto entry = [&](std::string_view prefix, const IncidentKey* key) {
    return &sums[fmt::format("{}{}", prefix, fmt::join(*key, " "))];
  };
  struct RunTotals {
    std::array<double, static_cast<std::size_t>(partial_outage_length) + 1> by_quantity{};
    WeightedHistogram* outages = nullptr;
    WeightedHistogram* losses = nullptr;
  };
  std::map<const IncidentKey*, RunTotals> by_incident;
  double permanent = 0.0;
  double of_all_replicas = 0.0;
  for (const auto& [incident, quantity, value, weight, is_censored] : records) {
    RunTotals& run = by_incident[incident];
    const bool is_outage = quantity == outage_length || quantity == partial_outage_length;
    const bool is_sample = is_outage || quantity == recovery_point;
    run.by_quantity[static_cast<std::size_t>(quantity)] += is_sample ? weight : weight * value;
    if (quantity == permanent_losses) permanent += weight * value;
    if (quantity == data_losses) of_all_replicas += weight * value;
    if (!is_sample) continue;
    WeightedHistogram*& histogram = is_outage ? run.outages : run.losses;
    if (histogram == nullptr)
      histogram = entry(is_outage ? kIncidentOutagesPrefix : kIncidentLossesPrefix, incident);
    add_to_histogram(*histogram, 0, {value, weight, is_censored});
  }
  for (const auto& [incident, run] : by_incident) {
    auto& totals = *entry(kIncidentTotalsPrefix, incident);
    for (std::uint32_t q = 0; q < run.by_quantity.size(); ++q) {
      if (run.by_quantity[q] > 0) totals[q].add(run.by_quantity[q], 0.0);
    }
  }
  if (permanent + of_all_replicas > 0) sums[kPermanentLossesKey][0].add(permanent, of_all_replicas);
}

KeyedSums extract_incident_sums(std::size_t service, RunsSummary& block) {
  KeyedSums& sums = block.services[service].extra_measure_sums;
  KeyedSums incidents;
  for (const auto prefix : {kIncidentTotalsPrefix, kIncidentOutagesPrefix, kIncidentLossesPrefix}) {
    auto it = sums.lower_bound(std::string(prefix));
    while (it != sums.end() && it->first.starts_with(prefix)) incidents.insert(sums.extract(it++));
  }
  sums[kSharedIncidentsKey][static_cast<std::uint32_t>(service)].add(1.0, 0.0);
  return incidents;
}

void copy_incident_sums(const KeyedSums& incidents,
                        const std::function<IncidentKey(IncidentKey)>& rename, KeyedSums& to) {
  to.erase(kSharedIncidentsKey);
  for (const auto& [key, values] : incidents) {
    const std::size_t prefix_size = key.find(' ') + 1;
    to[fmt::format("{}{}", key.substr(0, prefix_size),
                   fmt::join(rename(parse_incident_key(key.substr(prefix_size))), " "))] = values;
  }
}

std::map<IncidentKey, IncidentSums> read_incident_sums(const RunsSummary& branches,
                                                       std::size_t service) {
  const KeyedSums& own = branches.services[service].extra_measure_sums;
  if (own.contains(kSharedIncidentsKey)) service = own.at(kSharedIncidentsKey).begin()->first;
  const KeyedSums& sums = branches.services[service].extra_measure_sums;
  std::map<IncidentKey, IncidentSums> incidents;
  for (const auto& [prefix, member] :
       {std::pair(kIncidentTotalsPrefix, &IncidentSums::totals),
        std::pair(kIncidentOutagesPrefix, &IncidentSums::outage_lengths_s),
        std::pair(kIncidentLossesPrefix, &IncidentSums::recovery_points_s)}) {
    for (const auto& [key, values] : sums) {
      if (key.starts_with(prefix))
        incidents[parse_incident_key(key.substr(prefix.size()))].*member = values;
    }
  }
  return incidents;
}

void refine_permanent_losses(const System& system, const Campaign& campaign,
                             const RunsSummary& branches, Estimates& estimates) {
  set_permanent_losses(system, campaign, estimates, [&](std::size_t s, const Estimate& of_groups) {
    const BivariateRunSums sums =
        sums_for_key(branches.services[s].extra_measure_sums, kPermanentLossesKey);
    if (!(sums.y > 0) || (sums.x == 0 && of_groups.value > 0)) return of_groups;
    const Estimate share =
        sums.x >= sums.y ? Estimate{1.0, 1.0, 1.0}
        : sums.x > 0
            ? estimate_share_of_total(sums, sums.y, sums.yy, sums.runs_added, campaign.confidence)
            : estimate_proportion(0.0, sums.y * sums.y / sums.yy, campaign.confidence);
    const Estimate all = *sum_over_groups(estimates, estimates.services[s], "data_losses_per_year");
    return Estimate{share.value * all.value, share.low * all.low, share.high * all.high};
  });
}

}  // namespace nines
