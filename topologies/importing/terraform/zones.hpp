// Finds the availability zones of resources, and chooses zones where the plan does not give them.
//
// Subnets of unknown zones each get another zone, up to three or as many as the file names. With
// unknown subnets, an Auto Scaling group or ECS service gets two zones, and instances share one.
// `--zones` replaces these counts. A database instance goes to the zone of its subnet group that
// has the fewest of its instances.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "topologies/importing/terraform/infrastructure.hpp"
#include "topologies/importing/terraform/references.hpp"

namespace nines::terraform {

/// Returns the region with which `text` begins, such as eu-west-1; or "" if there is none.
std::string_view region_prefix(std::string_view text);

/// Returns the values of an attribute that are names of zones, sorted. A resource that the plan
/// replaces in the same subnets keeps its zones, so that a new image does not change the topology.
std::vector<std::string> stated_zones(const Resource& resource,
                                      std::string_view path = "availability_zone");

class ZoneFinder {
 public:
  /// `zone_count` is the value of `--zones`, or 0.
  ZoneFinder(const Json& document, const ResourceList& resources, int zone_count);

  /// Returns the region that has most of the zones, or the provider's region, or "region".
  const std::string& region() const { return region_; }
  /// Returns the zones of subnets. Subnets whose zones are unknown are assumed to be in different
  /// zones. `stated` are the zones that the resource itself lists, if any.
  Placement place_in_subnets(const Links& subnets,
                             const std::vector<std::string>& stated = {}) const;
  /// Returns the zone for the `index`th of several things that are assumed to be in different
  /// zones.
  std::string assumed_zone(std::size_t index) const;
  /// Returns a zone of the same region, preferably one that the plan uses.
  std::string zone_other_than(const std::string& zone) const;

 private:
  std::size_t max_assumed_zones() const;

  std::size_t zone_count_;
  std::string region_;
  std::vector<std::string> all_zones_;
  std::vector<std::string> region_zones_;  ///< those of `all_zones_` that are in `region_`
};

}  // namespace nines::terraform
