#include "topologies/importing/terraform/infrastructure.hpp"

#include <array>
#include <set>

#include "topologies/importing/terraform/zones.hpp"

namespace nines::terraform {

std::vector<std::string> Placement::distinct_zones() const {
  const std::set<std::string> distinct(zones.begin(), zones.end());
  return {distinct.begin(), distinct.end()};
}

const DataStore* Database::store() const {
  if (placement.zones.size() == 1)
    return replica_zones.empty() ? nullptr : find_data_store("rds-read-replica");
  constexpr std::array kKeys{"rds-multi-az", "rds-cluster", "aurora", "elasticache", ""};
  return find_data_store(kKeys.at(static_cast<std::size_t>(kind)));
}

int Infrastructure::server_count(const Backend& backend) const {
  int count = 0;
  for (const std::size_t set : backend.server_sets) count += server_sets[set].count;
  return count;
}

std::vector<std::string> Infrastructure::zones_of(const Backend& backend) const {
  std::set<std::string> zones;
  for (const std::size_t set : backend.server_sets)
    zones.insert(server_sets[set].placement.zones.begin(), server_sets[set].placement.zones.end());
  return {zones.begin(), zones.end()};
}

std::string Infrastructure::region_of(const std::string& zone) const {
  const std::string_view prefix = region_prefix(zone);
  return prefix.empty() ? region : std::string(prefix);
}

bool replaces_hung_servers(const ServerSet& set, const Backend& backend) {
  return set.has_container_check ||
         (set.obeys_load_balancer && backend.health_check && backend.health_check->finds_hangs());
}

}  // namespace nines::terraform
