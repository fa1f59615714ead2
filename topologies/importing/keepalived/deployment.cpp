#include "topologies/importing/keepalived/deployment.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"

namespace nines::keepalived {
namespace {

constexpr std::size_t kMaxInstances = 1024;
constexpr std::size_t kMaxRealServers = 5000;
constexpr std::size_t kMaxAssumedPeers = 7;

bool have_common_address(const std::set<std::string>& a, const std::set<std::string>& b) {
  if (a.size() > b.size()) return have_common_address(b, a);
  return std::ranges::any_of(a, [&](const std::string& address) { return b.contains(address); });
}

/// Sorts the instances by their id, and the hosts by their priorities in that order.
void sort_hosts(std::vector<HostConfig>& hosts, const std::vector<SourceText>& sources) {
  for (HostConfig& host : hosts) {
    std::ranges::stable_sort(host.instances, {}, [](const Instance& instance) {
      return std::tie(instance.router_id, instance.is_ipv6, instance.addresses);
    });
  }
  const auto rank = [&](const HostConfig& host) {
    std::vector<std::tuple<int, int, bool>> roles;
    roles.reserve(host.instances.size());
    for (const Instance& instance : host.instances)
      roles.emplace_back(instance.router_id, -base_priority(instance), !instance.starts_as_master);
    return std::tuple(host.instances.empty(), std::move(roles), sources[host.file].path(),
                      host.config_id);
  };
  std::ranges::sort(hosts, {}, rank);
}

/// Joins instances that have the same id and, as far as it is known, a common address.
std::vector<VirtualRouter> find_routers(const std::vector<HostConfig>& hosts) {
  std::map<std::pair<int, bool>, std::vector<VirtualRouter>> routers_by_id;
  for (std::size_t h = 0; h < hosts.size(); ++h) {
    for (std::size_t i = 0; i < hosts[h].instances.size(); ++i) {
      const Instance& instance = hosts[h].instances[i];
      std::vector<VirtualRouter>& routers = routers_by_id[{instance.router_id, instance.is_ipv6}];
      auto found = std::ranges::find_if(routers, [&](const VirtualRouter& router) {
        return router.members.back().host != h &&
               (router.addresses.empty() || instance.addresses.empty() ||
                have_common_address(router.addresses, instance.addresses));
      });
      if (found == routers.end())
        found = routers.insert(found, {printable_name(instance.name), instance.router_id});
      found->addresses.insert(instance.addresses.begin(), instance.addresses.end());
      found->members.push_back({h, {i}});
    }
  }
  std::vector<VirtualRouter> all;
  for (const auto& [id, routers] : routers_by_id) append(all, routers);
  return all;
}

/// Returns how many other hosts an instance names, but at least one.
std::size_t peer_count(const Instance& instance) {
  return std::max<std::size_t>(
      1, instance.peers.size() - instance.peers.count(instance.source_address));
}

HostConfig assumed_peer(HostConfig host, int priority_gap) {
  host.is_assumed = true;
  for (Instance& instance : host.instances) {
    instance.priority = std::max(1, base_priority(instance) - priority_gap);
    instance.starts_as_master = false;
  }
  return host;
}

void add_assumed_peers(std::vector<HostConfig>& hosts, Messages& messages) {
  std::set<std::size_t> hosts_with_peers;
  for (const VirtualRouter& router : find_routers(hosts)) {
    if (router.members.size() < 2) continue;
    for (const RouterMember& member : router.members) hosts_with_peers.insert(member.host);
  }
  std::vector<HostConfig> all;
  for (std::size_t h = 0; h < hosts.size(); ++h) {
    all.push_back(hosts[h]);
    if (hosts[h].instances.empty() || hosts_with_peers.contains(h)) continue;
    const Instance& instance = hosts[h].instances.front();
    messages.warn(instance.at,
                  "no other file has the virtual_router_id and address of {}: the model assumes a "
                  "peer with the same configuration and a priority that is lower by 1",
                  instance.name, "add the keepalived.conf of each other host");
    for (std::size_t k = 1; k <= std::min(peer_count(instance), kMaxAssumedPeers); ++k)
      all.push_back(assumed_peer(hosts[h], static_cast<int>(k)));
  }
  hosts = std::move(all);
}

/// Returns the keyword for which two hosts discard each other's advertisements, or null (vrrp.c,
/// `vrrp_check_packet`).
const char* mismatched_keyword(const Deployment& deployment, const RouterMember& first,
                               const RouterMember& second) {
  const HostConfig& host_a = deployment.hosts[first.host];
  const HostConfig& host_b = deployment.hosts[second.host];
  const Instance& a = deployment.instance_of(first);
  const Instance& b = deployment.instance_of(second);
  if (vrrp_version(host_a, a) != vrrp_version(host_b, b)) return "version";
  if (vrrp_version(host_a, a) == 3) return nullptr;
  if (advert_interval_s(host_a, a) != advert_interval_s(host_b, b)) return "advert_int";
  const bool authenticates = a.password_hash && b.password_hash &&
                             !a.is_strict.value_or(host_a.is_strict) &&
                             !b.is_strict.value_or(host_b.is_strict);
  return authenticates && a.password_hash != b.password_hash ? "auth_pass" : nullptr;
}

void report_split_brain(const Instance& instance, const char* keyword, Messages& messages) {
  messages.error(instance.at,
                 Message("the hosts of '{}' differ in '{}', so they ignore each other's "
                         "advertisements and all hold the address; this cannot be simulated",
                         printable_name(instance.name), keyword),
                 "write the same value on every host");
}

void check_agreement(const Deployment& deployment, Messages& messages) {
  std::map<std::string, const VirtualRouter*> router_by_address;
  for (const VirtualRouter& router : deployment.routers) {
    const RouterMember& first = router.members.front();
    const Instance& instance = deployment.instance_of(first);
    for (const std::string& address : router.addresses) {
      const VirtualRouter& other = *router_by_address.emplace(address, &router).first->second;
      if (other.id != router.id && !address.starts_with("fe80:"))
        report_split_brain(instance, "virtual_router_id", messages);
    }
    for (const RouterMember& member : router.members) {
      const Instance& other = deployment.instance_of(member);
      if (const char* keyword = mismatched_keyword(deployment, first, member))
        report_split_brain(other, keyword, messages);
      if (other.addresses == instance.addresses) continue;
      messages.warn(other.at,
                    "the hosts of {} list different addresses, so they may ignore each other's "
                    "advertisements; the model assumes that they do not",
                    router.name);
    }
    if (router.members.size() == 1) {
      messages.warn(instance.at, "only one of the given hosts has {}, so its address never moves",
                    router.name);
    } else if (peer_count(instance) > router.members.size()) {  // a list may have the host itself
      messages.warn(instance.at,
                    "'unicast_peer' of {} lists more hosts than were given: the model leaves them "
                    "out",
                    router.name, "add the keepalived.conf of each other host");
    }
  }
}

std::optional<std::size_t> sync_group_of(const HostConfig& host, const Instance& instance) {
  for (std::size_t g = 0; g < host.sync_groups.size(); ++g) {
    if (host.sync_groups[g].instances.contains(instance.name)) return g;
  }
  return std::nullopt;
}

/// Adds the instances of `router` to the router of their sync group.
void merge_router(const Deployment& deployment, const VirtualRouter& router, VirtualRouter& group,
                  Messages& messages) {
  group.addresses.insert(router.addresses.begin(), router.addresses.end());
  for (const RouterMember& member : router.members) {
    const auto found = std::ranges::find(group.members, member.host, &RouterMember::host);
    const Instance& instance = deployment.instance_of(member);
    if (found != group.members.end()) append(found->instances, member.instances);
    if (found == group.members.end() || found->sync_group != member.sync_group ||
        base_priority(deployment.instance_of(*found)) != base_priority(instance) ||
        deployment.instance_of(*found).advert_s != instance.advert_s) {
      messages.warn(instance.at,
                    "the instances of sync group {} differ in their hosts, priorities or "
                    "intervals: the model uses those of the lowest virtual_router_id",
                    group.name);
    }
  }
}

void merge_sync_groups(Deployment& deployment, Messages& messages) {
  std::vector<VirtualRouter> merged;
  std::map<std::pair<std::size_t, std::size_t>, std::size_t> index_by_host_and_group;
  for (VirtualRouter& router : deployment.routers) {
    for (RouterMember& member : router.members) {
      member.sync_group =
          sync_group_of(deployment.hosts[member.host], deployment.instance_of(member));
    }
    const RouterMember& first = router.members.front();
    if (first.sync_group) {
      const auto [entry, is_new] =
          index_by_host_and_group.emplace(std::pair(first.host, *first.sync_group), merged.size());
      if (!is_new) {
        merge_router(deployment, router, merged[entry->second], messages);
        continue;
      }
      router.name =
          printable_name(deployment.hosts[first.host].sync_groups[*first.sync_group].name);
    }
    merged.push_back(router);
  }
  deployment.routers = std::move(merged);
}

std::string host_label(const HostConfig& host, const std::vector<SourceText>& sources) {
  if (host.is_assumed) return "assumed, with a priority just below that of the host above";
  const std::filesystem::path path = sources[host.file].path();
  std::string label = path == "-" ? "standard input" : printable_name(path.filename().string());
  if (label == "keepalived.conf" && path.has_parent_path())
    label = fmt::format("{}/{}", printable_name(path.parent_path().filename().string()), label);
  if (!host.config_id.empty()) label += " @" + printable_name(host.config_id);
  return label;
}

bool is_too_large(const std::vector<HostConfig>& hosts) {
  std::size_t instance_count = 0;
  for (const HostConfig& host : hosts) {
    instance_count += host.instances.size();
    std::size_t server_count = 0;
    for (const VirtualServer& server : host.virtual_servers) server_count += server.servers.size();
    if (server_count > kMaxRealServers) return true;
  }
  return instance_count > kMaxInstances;
}

}  // namespace

std::optional<std::size_t> Deployment::router_with(const std::set<std::string>& addresses) const {
  for (std::size_t r = 0; r < routers.size(); ++r) {
    if (have_common_address(addresses, routers[r].addresses)) return r;
  }
  return std::nullopt;
}

Deployment join_hosts(std::vector<HostConfig> hosts, const std::vector<SourceText>& sources,
                      Messages& messages) {
  if (is_too_large(hosts)) {
    messages.error({hosts.front().file, 0}, "the configuration is too large to import");
    return {};
  }
  sort_hosts(hosts, sources);
  add_assumed_peers(hosts, messages);
  Deployment deployment{.hosts = std::move(hosts)};
  for (const HostConfig& host : deployment.hosts)
    deployment.host_labels.push_back(host_label(host, sources));
  deployment.routers = find_routers(deployment.hosts);
  check_agreement(deployment, messages);
  merge_sync_groups(deployment, messages);
  return deployment;
}

std::string host_name(std::size_t host) { return fmt::format("host-{}", host + 1); }

int base_priority(const Instance& instance) {
  // The manual gives only the default of 100.
  return instance.priority.value_or(instance.starts_as_master ? kOwnerPriority : 100);
}

int vrrp_version(const HostConfig& host, const Instance& instance) {
  return instance.version.value_or(instance.is_ipv6 ? 3 : host.version);
}

double advert_interval_s(const HostConfig& host, const Instance& instance) {
  if (vrrp_version(host, instance) == 2) return std::max(1.0, std::round(instance.advert_s));
  constexpr double kMaxCentiseconds = 4095.0;
  return std::min(kMaxCentiseconds, std::round(instance.advert_s * 100.0)) / 100.0;
}

}  // namespace nines::keepalived
