// Data loss of a service: the sum over the groups, shards and arrays that it uses.
#pragma once

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Adds up a measure of groups over those of a service. The limits are the sums of the limits, so
/// the interval also holds for groups that fail together. None: no group has the measure, or it
/// does not add up, as the length of a failover does not.
std::optional<Estimate> sum_over_groups(const Estimates& estimates, const ServiceEstimates& service,
                                        std::string_view measure);
/// Whether a measure is one of groups that adds up: a count or a time a year.
bool adds_up_over_groups(std::string_view measure);

struct ServiceDataLoss {
  std::vector<std::string> groups;               ///< that store its data
  std::vector<std::string> losing;               ///< those of them that were seen to lose any
  std::optional<Estimate> lost_writes_per_year;  ///< none: no writes are given
  std::optional<Estimate> losses_per_year;       ///< none: no group follows single writes
  std::optional<Estimate> data_losses_per_year;  ///< of all replicas; none: nothing destroys data

  /// The service has replication, but no rate of writes with which to count what is lost.
  bool lacks_write_rate() const { return losses_per_year && !lost_writes_per_year; }
};
ServiceDataLoss data_loss_of(const Estimates& estimates, const ServiceEstimates& service);

}  // namespace nines
