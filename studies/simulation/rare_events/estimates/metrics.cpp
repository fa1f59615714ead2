#include "studies/simulation/rare_events/estimates/metrics.hpp"

#include "studies/simulation/rare_events/attribution/ledger.hpp"

namespace nines {
namespace {

double writes_per_s(const CompiledGroup::ReplicationMeasures& replication) {
  double total_per_s = 0.0;
  for (const WriteSource& writes : replication.writes)
    total_per_s += writes.offered_per_s * writes.write_share;
  return total_per_s;
}

}  // namespace

std::vector<RelatedMetrics> group_related_metrics(const System& system, const Campaign& campaign,
                                                  const RunsSummary& summary,
                                                  const Estimates& plain) {
  using Kind = DowntimeOrLossMetric::Kind;
  const ImpactIndexer impact_indexer(system);
  const double runs_per_year = kYear_s / campaign.horizon_s;
  std::vector<RelatedMetrics> related_metrics(system.services.size());
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    const std::string& name = system.services[s].name;
    RelatedMetrics& related = related_metrics[system.services[s].parent_service_index.value_or(s)];
    related.push_back(
        {Kind::downtime, ImpactIndexer::downtime_index(s), s, name, 1.0 / campaign.horizon_s});
    if (!plain.services[s].failed_requests_per_year) continue;
    related.push_back({Kind::failed_requests, impact_indexer.failed_requests_index(s), s, name,
                       runs_per_year,
                       summary.service(s).offered_requests / summary.total_simulated_s});
  }
  for (std::size_t g = 0, service_or_group_index = 0; g < system.groups.size(); ++g) {
    const CompiledGroup& group = system.groups[g];
    if (!group.has_measures()) continue;
    if (const auto& losses = plain.groups[service_or_group_index].losses) {
      RelatedMetrics& related = related_metrics.emplace_back();
      // Without a workload, losses are counted as if there were one write per second.
      const double write_rate_per_s =
          losses->has_write_rate ? writes_per_s(*group.replication_measures) : 1.0;
      if (losses->tracks_write_losses) {
        related.push_back({Kind::lost_writes, impact_indexer.lost_writes_index(g),
                           service_or_group_index, group.name, runs_per_year, write_rate_per_s});
      }
      if (losses->can_lose_all_data) {
        related.push_back({Kind::data_losses, impact_indexer.data_loss_index(g),
                           service_or_group_index, group.name, runs_per_year});
      }
    }
    ++service_or_group_index;
  }
  std::erase_if(related_metrics, [](const RelatedMetrics& related) { return related.empty(); });
  return related_metrics;
}

}  // namespace nines
