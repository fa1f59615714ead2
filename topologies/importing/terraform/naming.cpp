// Derives the names of groups and services from Terraform addresses. The components of a group NAME
// are NAME-1, NAME-2 and so on, so no name given here ends in a hyphen and a number.
#include <algorithm>
#include <array>
#include <map>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/common/draft.hpp"
#include "topologies/importing/terraform/reading.hpp"

namespace nines::terraform {
namespace {

/// Returns "app-web" for module.app.aws_instance.web, and "app" for
/// module.app.aws_instance.this[0].
std::string short_name(const std::string& address) {
  static constexpr std::array kGenericNames{"this", "main", "default"};
  const std::vector<AddressStep> steps = split_address(address);
  std::vector<std::string> words;
  bool is_name_next = false;
  for (const AddressStep& step : steps) {
    if (step.is_key) {
      const bool is_count = count_index(step.text).has_value();
      if (step.text != "0")
        words.push_back(is_count ? step.text : step.text.substr(1, step.text.size() - 2));
    } else if (is_name_next) {
      if (words.empty() || (!contains(kGenericNames, step.text) && words.back() != step.text))
        words.push_back(step.text);
      is_name_next = false;
    } else {
      is_name_next = step.text != "data";  // "module" or a resource type
    }
  }
  return join(words, "-");
}

/// Appends "-lb" or "-db", unless the name says so already.
std::string with_suffix(const std::string& name, std::string_view suffix) {
  return !name.contains(suffix) ? fmt::format("{}-{}", name, suffix) : name;
}

class UniqueNames {
 public:
  void reserve(std::string_view name) { taken_.emplace(name); }

  /// Returns the name that `key` already has, or else a free name based on `preferred`.
  std::string name_for(const std::string& key, const std::string& preferred) {
    const auto [entry, is_new] = by_key_.try_emplace(key);
    if (!is_new) return entry->second;
    std::string base = sanitize_name(preferred);
    // These endings are for components, and for the group of a single server's process.
    const std::size_t hyphen = base.rfind('-');
    if (hyphen != std::string::npos &&
        (base.ends_with("-process") ||
         base.find_first_not_of("0123456789", hyphen + 1) == std::string::npos))
      base[hyphen] = '_';
    entry->second = base;
    int& number = last_numbers_.try_emplace(base, 1).first->second;
    while (!taken_.insert(entry->second).second)
      entry->second = fmt::format("{}_{}", base, ++number);
    return entry->second;
  }

 private:
  std::map<std::string, std::string> by_key_;
  std::map<std::string, int> last_numbers_;
  std::set<std::string> taken_;
};

void reserve_domain_names(const Infrastructure& side, UniqueNames& names) {
  const auto reserve_zones = [&](std::vector<std::string> zones, const std::string& other) {
    zones.push_back(other);
    for (const std::string& zone : zones) {
      const std::string region = side.region_of(zone);
      names.reserve(zone);
      // A group eu-west would have a component eu-west-1, which is the name of the region.
      names.reserve(region.substr(0, region.rfind('-')));
    }
  };
  for (const ServerSet& set : side.server_sets)
    reserve_zones(set.placement.zones, set.placement.other_zone);
  for (const Database& it : side.databases)
    reserve_zones(it.placement.zones, it.placement.other_zone);
  for (const Balancer& balancer : side.balancers) reserve_zones(balancer.zones, "zone");
}

void name_objects(Infrastructure& side, UniqueNames& names) {
  for (ServerSet& set : side.server_sets)
    set.name = names.name_for(set.address, short_name(set.address));
  for (Database& database : side.databases) {
    database.name = names.name_for(
        database.address,
        with_suffix(short_name(database.address), database.is_cache() ? "cache" : "db"));
  }
  for (Balancer& balancer : side.balancers) {
    balancer.name = names.name_for("balancer " + balancer.address,
                                   with_suffix(short_name(balancer.address), "lb"));
  }
  for (Backend& backend : side.backends) {
    backend.name = backend.server_sets.size() == 1
                       ? side.server_sets[backend.server_sets.front()].name
                       : names.name_for("backend " + backend.address, short_name(backend.address));
  }
}

/// Adds the addresses of the load balancers that have several backends.
void find_shared_balancers(const Infrastructure& side, std::set<std::string>& shared) {
  std::set<std::size_t> seen;
  for (const Backend& backend : side.backends) {
    for (const Route& route : backend.routes) {
      if (!seen.insert(route.balancer).second)
        shared.insert(side.balancers[route.balancer].address);
    }
  }
}

}  // namespace

void assign_names(Infrastructure& after, Infrastructure& before) {
  const std::array sides{&after, &before};
  UniqueNames names;
  for (const char* name : {"users", "zone", "region"}) names.reserve(name);
  names.reserve(accidental_deletion_domain().name);
  std::set<std::string> shared_balancers;
  for (const Infrastructure* side : sides) {
    reserve_domain_names(*side, names);
    find_shared_balancers(*side, shared_balancers);
  }
  // A service is named after its load balancer, so that it keeps its name if the plan replaces the
  // servers. If the balancer has several backends, each service is named after its backend.
  UniqueNames service_names;
  for (Infrastructure* side : sides) {
    name_objects(*side, names);
    for (Backend& backend : side->backends) {
      for (Route& route : backend.routes) {
        const std::string& balancer = side->balancers[route.balancer].address;
        route.service_name =
            shared_balancers.contains(balancer)
                ? service_names.name_for(fmt::format("{} {}", balancer, backend.name), backend.name)
                : service_names.name_for(balancer, short_name(balancer));
      }
    }
  }
}

}  // namespace nines::terraform
