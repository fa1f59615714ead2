// Data loss of a service: the sum over the groups, shards and arrays that it uses.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// Sums a group measure over the groups of `service`. Confidence limits are summed too, so they
/// hold for correlated groups. Returns nullopt if no group has the measure or it is not additive.
std::optional<Estimate> sum_over_groups(const Estimates& estimates, const ServiceEstimates& service,
                                        std::string_view measure);
/// True for a group measure that is a count or a time per year, and so can be summed over groups.
bool is_additive_group_measure(std::string_view measure);

/// Returns the indices in `estimates.groups` of the groups that any service uses, once each.
std::vector<std::size_t> groups_used_by_any_service(const Estimates& estimates);

/// Returns the mean response time of a service's writes; nullopt if they have no path of their own.
std::optional<Estimate> write_latency_s(const Estimates& estimates, const std::string& service);

/// Losses of about the same size.
struct LossClass {
  double per_year = 0.0;
  double writes = 0.0;            ///< in each loss
  double recovery_point_s = 0.0;  ///< of each loss
};
/// A failover and a restore lose such different amounts that their mean describes neither.
struct LossProfile {
  LossClass typical;
  std::optional<LossClass> rare = {};  ///< at least ten times as large as the typical loss
};
/// Returns nullopt if none of `groups`, which index `estimates.groups`, has lost a counted write.
std::optional<LossProfile> loss_profile(const Estimates& estimates,
                                        const std::vector<std::size_t>& groups);

struct ServiceDataLoss {
  std::vector<std::string> storage_group_names;
  /// Storage groups that lost data in some run.
  std::vector<std::string> names_of_groups_with_losses;
  std::optional<Estimate> lost_writes_per_year;        ///< nullopt: no write rate is given
  std::optional<Estimate> write_loss_events_per_year;  ///< nullopt: no group tracks write losses
  /// Losses of all replicas; nullopt if that cannot happen.
  std::optional<Estimate> data_losses_per_year;
  std::optional<LossProfile> profile;

  /// True if the service has replication but no write rate, so lost writes cannot be counted.
  bool lacks_write_rate() const { return write_loss_events_per_year && !lost_writes_per_year; }
};
ServiceDataLoss service_data_loss(const Estimates& estimates, const ServiceEstimates& service);

/// True if a failure can destroy the data of a member.
bool may_destroy_data(const CompiledGroup& group);

}  // namespace nines
