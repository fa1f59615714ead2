#include "studies/simulation/estimate/cause_shares.hpp"

#include <algorithm>

#include "models/mechanisms/operators/queueing_crew.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxListedShares = 50;
constexpr std::size_t kMaxMinorShares = 10'000;

/// Returns the largest of `sums_by_cause` as shares of `total`; `describe` names each key. Smaller
/// ones go to `minor_shares` unless it is null.
template <class Key, class Describe, class Share = std::invoke_result_t<Describe, Key>>
std::vector<Share> largest_shares(const std::map<Key, BivariateRunSums>& sums_by_cause,
                                  const BivariateRunSums& total, std::uint64_t nonzero_runs,
                                  double confidence, Describe describe,
                                  std::vector<Share>* minor_shares = nullptr) {
  std::vector<const std::pair<const Key, BivariateRunSums>*> sorted;
  for (const auto& cause : sums_by_cause) sorted.push_back(&cause);
  std::ranges::stable_sort(sorted, std::greater<>(),
                           [](const auto* cause) { return cause->second.x; });
  sorted.resize(
      std::min(sorted.size(), kMaxListedShares + (minor_shares != nullptr ? kMaxMinorShares : 0)));
  std::vector<Share> shares;
  for (const auto* const cause : sorted) {
    Share entry = describe(cause->first);
    const bool is_listed = shares.size() < kMaxListedShares;
    const double share = cause->second.x / total.x;
    entry.share = is_listed ? estimate_share_of_total(cause->second, total.x, total.xx,
                                                      nonzero_runs, confidence)
                            : Estimate{share, share, share};
    (is_listed ? shares : *minor_shares).push_back(std::move(entry));
  }
  std::ranges::stable_sort(shares, std::greater<>(), [](const Share& s) { return s.share.value; });
  return shares;
}

std::map<std::uint32_t, BivariateRunSums> downtime_by_category(const ServiceSummary& service) {
  const auto found = service.extra_measure_sums.find(kDowntimeByCategory);
  return found != service.extra_measure_sums.end() ? found->second : KeyedSums::mapped_type();
}

}  // namespace

void add_cause_shares(const System& system, const CompiledService& compiled,
                      const ServiceSummary& service, double confidence, ServiceEstimates& out) {
  const Model& model = *system.model;
  const auto describe_cause = [&](std::uint32_t cause_id) {
    const auto id = EventSourceId(cause_id);
    return CauseShare{
        {cause_of(model, id)}, {}, model.cause_categories[model.cause_category_of(id)]};
  };
  const std::uint64_t nonzero_runs = service.runs_with_downtime;
  out.downtime_by_cause =
      largest_shares(service.downtime_by_cause, service.downtime_and_outage_sums, nonzero_runs,
                     confidence, describe_cause, &out.minor_shares.downtime_by_cause);
  out.downtime_by_category =
      largest_shares(downtime_by_category(service), service.downtime_and_outage_sums, nonzero_runs,
                     confidence, [&](std::uint32_t category) {
                       return CategoryShare{model.cause_categories[category], {}};
                     });
  if (const auto by_phase = service.extra_measure_sums.find(kDowntimeByCrewPhase);
      by_phase != service.extra_measure_sums.end()) {
    out.downtime_by_crew_phase =
        largest_shares(by_phase->second, service.downtime_and_outage_sums, nonzero_runs, confidence,
                       [](std::uint32_t phase) {
                         return IncidentPhaseShare{IncidentPhase(phase), {}};
                       });
    // Sort the phases in the order in which they occur in an incident.
    std::ranges::sort(out.downtime_by_crew_phase, {}, &IncidentPhaseShare::phase);
  }
  const auto describe_cut_set = [&](const CutSet& set) {
    return CauseShare{causes_of(model, compiled, set), {}};
  };
  out.downtime_by_cut_set =
      largest_shares(service.downtime_by_cut_set, service.downtime_and_outage_sums, nonzero_runs,
                     confidence, describe_cut_set, &out.minor_shares.downtime_by_cut_set);
  if (const auto failed = service.extra_measure_sums.find(kFailedRequestsByCause);
      failed != service.extra_measure_sums.end()) {
    out.failed_requests_by_cause =
        largest_shares(failed->second, service.failed_requests, service.failed_requests.runs_added,
                       confidence, describe_cause, &out.minor_shares.failed_requests_by_cause);
  }
}

}  // namespace nines
