#include "topologies/importing/keepalived/topology.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/keepalived/election.hpp"
#include "topologies/importing/keepalived/statement_reader.hpp"
#include "topologies/importing/keepalived/virtual_servers.hpp"
#include "topologies/language/unit_spelling.hpp"

namespace nines::keepalived {
namespace {

constexpr const char* kDefaultWorkload = "{reads: 100/s}";

/// Writes the keys of `detection.vrrp`, each with the keyword that gave its value.
class VrrpKeys {
 public:
  template <class Value>
  void add(const char* key, const Value& value, const std::string& origin) {
    yaml_ += fmt::format("\n        {:<26}  # {}", fmt::format("{}: {}", key, value), origin);
  }
  const std::string& yaml() const { return yaml_; }

 private:
  std::string yaml_ = "\n      vrrp:";
};

/// Returns the `priorities` and the `script_weight` that give each host its priority while it is
/// healthy, and the master its priority while its script fails.
std::pair<std::vector<int>, int> priorities_and_weight(const Election& election, bool has_weight) {
  const Candidate& master = election.master();
  std::vector<int> priorities;
  for (const Candidate& candidate : election.candidates)
    priorities.push_back(candidate.healthy_priority);
  const int drop = has_weight ? master.healthy_priority - master.failed_priority : 0;
  if (drop != master.weight || priorities.back() <= drop) return {priorities, -drop};
  for (int& priority : priorities) priority -= drop;  // a positive weight, as in the file
  return {priorities, drop};
}

void add_tracker_timings(const Candidate& master, VrrpKeys& keys) {
  const Tracker& tracker = *master.tracker;
  if (master.tracker_key.first == TrackerKind::script) {
    keys.add("script_interval", format_exact_duration(tracker.interval_s), "interval");
    keys.add("script_fall", tracker.fall, "fall");
  } else if (tracker.delay_s < 0.01) {
    keys.add("script_interval", "10ms", "the kernel reports the exit at once");
  } else {
    keys.add("script_interval", format_exact_duration(tracker.delay_s / 10),
             "a tenth of the delay");
    keys.add("script_fall", 11, "so that detection takes the whole delay");
  }
}

/// `process` is the name of the failure mode of the process; empty if there is none.
std::string format_vrrp(const Deployment& deployment, const Election& election,
                        const std::vector<std::string>& members, const std::string& process) {
  const Candidate& master = election.master();
  const HostConfig& host = deployment.hosts[master.member->host];
  const Instance& instance = deployment.instance_of(*master.member);
  const bool has_idle_weight =
      master.weight != 0 && master.failed_priority == master.healthy_priority;
  const bool is_tracked =
      !process.empty() && master.tracking == TrackingState::active && !has_idle_weight;
  const auto [priorities, weight] =
      priorities_and_weight(election, is_tracked && master.weight != 0);
  VrrpKeys keys;
  keys.add("advertisement", format_exact_duration(advert_interval_s(host, instance)), "advert_int");
  keys.add("version", vrrp_version(host, instance), "vrrp_version");
  keys.add("priorities", fmt::format("[{}]", fmt::join(priorities, ", ")),
           priorities.front() == base_priority(instance) ? "priority" : "priority, plus weights");
  // Without a weight, the host with the lowest priority never outranks a master.
  const std::size_t contenders = members.size() - (weight == 0 ? 1 : 0);
  std::vector<std::string> nopreempt;
  for (std::size_t i = 0; i < contenders; ++i) {
    if (!election.candidates[i].preempts) nopreempt.push_back(members[i]);
  }
  const bool preempts = nopreempt.size() < contenders;
  keys.add("preempt", preempts, preempts ? "the default" : "nopreempt");
  if (preempts && !nopreempt.empty())
    keys.add("nopreempt", fmt::format("[{}]", fmt::join(nopreempt, ", ")), "on these hosts only");
  // A failover by weight waits for the standby's delay, which matters more than that of a failback.
  const double preempt_delay_s = (weight != 0 ? election.candidates[1] : master).preempt_delay_s;
  if (preempts && preempt_delay_s > 0)
    keys.add("preempt_delay", format_exact_duration(preempt_delay_s), "preempt_delay");
  if (is_tracked) {
    keys.add("tracks", process, printable_name(master.tracker_key.second));
    add_tracker_timings(master, keys);
    if (weight != 0) keys.add("script_weight", weight, "weight");
  } else if (!process.empty()) {
    keys.add("tracks", "none", "the address stays with a failed process");
  }
  return keys.yaml();
}

class TopologyGenerator {
 public:
  TopologyGenerator(const Deployment& deployment, std::size_t haproxy_file, Messages& messages)
      : deployment_(deployment), haproxy_file_(haproxy_file), messages_(messages) {}

  GeneratedTopology generate() {
    result_.virtual_servers = find_virtual_servers(deployment_, messages_);
    // The routers come first, so that their names do not depend on what is behind them.
    for (const VirtualRouter& router : deployment_.routers) reserve_names(router);
    if (deployment_.haproxy) add_haproxy();
    add_virtual_servers();
    warn_about_servers_on_hosts();
    for (std::size_t r = 0; r < deployment_.routers.size(); ++r) complete_router(r);
    const std::size_t router_count = deployment_.routers.size();
    draft_.title = router_count == 0 ? "virtual servers behind one keepalived"
                   : router_count == 1
                       ? fmt::format("{} on keepalived hosts", group_names_.front())
                       : fmt::format("{} virtual routers on keepalived hosts", router_count);
    draft_.top_level_settings = {{"source", "round  # the failure rates are round-number guesses"}};
    draft_.comment = header_comment();
    result_.yaml = draft_.to_yaml();
    return std::move(result_);
  }

 private:
  /// A component has one role. With several routers, a host is a domain with a component for each.
  bool hosts_are_domains() const { return deployment_.routers.size() > 1; }

  std::string header_comment() const {
    std::string comment = fmt::format(
        "# Imported from keepalived.conf{}. Failure rates, repair times and request\n"
        "# rates are defaults: replace them with your own.\n",
        deployment_.haproxy ? " and haproxy.cfg" : "");
    for (const auto& [host, name] : host_names_)
      comment += fmt::format("#   {}: {}\n", name, deployment_.host_labels[host]);
    return comment;
  }

  void reserve_names(const VirtualRouter& router) {
    group_names_.push_back(draft_.unique_name(router.name));
    draft_.groups.push_back({group_names_.back(), "active_standby", {}, {}, ""});
    std::map<std::size_t, std::size_t>& components = component_by_host_.emplace_back();
    for (const RouterMember& member : router.members) {
      std::string& host = host_names_[member.host];
      if (host.empty()) {
        host = draft_.unique_name(host_name(member.host));
        if (hosts_are_domains()) draft_.failure_domains.push_back(host);
      }
      components[member.host] = draft_.custom_components.size();
      draft_.custom_components.push_back(
          {hosts_are_domains()
               ? draft_.unique_name(fmt::format("{}-on-{}", group_names_.back(), host))
               : host});
    }
  }

  // ---- What is behind the addresses

  /// Returns the router on whose address a frontend listens. A wildcard or a name means the first.
  std::optional<std::size_t> router_of(const HaproxyProxySection& frontend) {
    std::set<std::string> addresses;
    bool may_be_any_address = frontend.binds.empty();
    for (const HaproxyAddress& bind : frontend.binds) {
      std::string host = bare_address(bind.host);
      std::erase_if(host, [](char c) { return c == '[' || c == ']'; });
      may_be_any_address =
          may_be_any_address || bind.is_wildcard() || (!is_ip_address(host) && !bind.is_local());
      addresses.insert(std::move(host));
    }
    if (const auto router = deployment_.router_with(addresses)) return router;
    if (!deployment_.routers.empty() &&
        (may_be_any_address || deployment_.routers.front().addresses.empty())) {
      return 0;
    }
    messages_.warn({haproxy_file_, frontend.name.span.begin},
                   "{} listens on no virtual address of keepalived: the model gives it one HAProxy "
                   "on a host of its own",
                   frontend.name.text);
    return std::nullopt;
  }

  void add_haproxy() {
    GroupedWarnings reported_when_read;
    result_.haproxy_backends = add_haproxy_to_draft(
        *deployment_.haproxy, draft_, reported_when_read, [&](const HaproxyProxySection& frontend) {
          const std::optional<std::size_t> router = router_of(frontend);
          return router ? group_names_[*router] : "";
        });
    if (!result_.haproxy_backends.has_local_servers) return;
    messages_.warn({haproxy_file_, 0},
                   "a server that runs on the keepalived hosts is modelled as one separate host");
  }

  /// Returns the group of the hosts that forward the requests to `server`.
  std::string director_of(const VirtualServer& server) {
    std::optional<std::size_t> router = deployment_.router_with(server.addresses);
    if (!router && !deployment_.routers.empty() &&
        (server.addresses.empty() || deployment_.routers.front().addresses.empty())) {
      router = 0;
      messages_.warn(server.at,
                     "the address of virtual server {} is unknown: the model puts it on the first "
                     "virtual router",
                     server.name);
    }
    if (router) {
      routers_with_virtual_servers_.insert(*router);
      return group_names_[*router];
    }
    messages_.warn(server.at,
                   "no vrrp_instance has the address of virtual server {}: the model gives it one "
                   "host, without failover",
                   server.name);
    if (!std::exchange(result_.has_single_director, true)) {
      const std::string host = draft_.unique_name("director");
      draft_.custom_components.push_back(
          {host, {{"kind", "load_balancer"}, {"type", find_or_add_type("", false, true)}}});
      single_director_ = draft_.unique_name("directors");
      draft_.groups.push_back({single_director_, "active_active", {host}, {}, ""});
    }
    return single_director_;
  }

  void add_virtual_servers() {
    VirtualServerTranslator translator(result_.virtual_servers, draft_, messages_);
    for (const VirtualServer* server : result_.virtual_servers) {
      const std::string director = director_of(*server);
      const std::string group = translator.add_group(*server);
      draft_.add_service(group, fmt::format("[{}, {}]", director, group), kDefaultWorkload);
    }
  }

  /// Finds the servers that have the address of a keepalived host, and so fail with that host.
  void warn_about_servers_on_hosts() {
    std::set<std::string> host_addresses;
    for (const HostConfig& host : deployment_.hosts) {
      for (const Instance& instance : host.instances) {
        host_addresses.insert(instance.peers.begin(), instance.peers.end());
        if (!instance.source_address.empty()) host_addresses.insert(instance.source_address);
      }
    }
    const auto check = [&](FilePosition at, const std::string& address, const std::string& name) {
      if (!host_addresses.contains(bare_address(address))) return;
      messages_.warn(at,
                     "servers of {} have the addresses of keepalived hosts, but are modelled as "
                     "separate machines",
                     name, "put each server and its host in one failure domain of the topology");
    };
    for (const VirtualServer* server : result_.virtual_servers) {
      for (const RealServer& real : server->servers) check(real.at, real.address, server->name);
    }
    if (!deployment_.haproxy) return;
    for (const std::size_t index : result_.haproxy_backends.sections) {
      const HaproxyProxySection& section = deployment_.haproxy->sections[index];
      for (const HaproxyServer& server : section.servers)
        check({haproxy_file_, server.name.span.begin}, server.address.host, section.name.text);
    }
  }

  // ---- Routers

  /// Returns a type with these failure modes. Values: the library topology haproxy-keepalived.
  std::string find_or_add_type(const std::string& process, bool has_peers, bool has_host_mode) {
    std::string name =
        fmt::format("{}{}-{}", has_peers ? "" : "single-", process.empty() ? "lvs" : process,
                    has_host_mode ? "host" : "instance");
    if (std::ranges::count(draft_.custom_types, name, &DraftEntry::name) > 0) return name;
    std::string modes;
    const auto add = [&](const std::string& mode, const char* yaml) {
      modes += fmt::format("\n      {:<11} {}", mode + ":", yaml);
    };
    if (!process.empty()) add(process, "{mttf: 180d, mttr: 5min}");
    if (has_peers) add("keepalived", "{effect: mute, mttf: 360d, mttr: 5min}");
    if (has_host_mode)
      add("host", "{effect: silent, mttf: 2y, time_to_repair: lognormal(mean=8h cv=0.8)}");
    if (modes.empty()) return {};
    draft_.custom_types.push_back({name, {{"failures", modes}}});
    return name;
  }

  void complete_router(std::size_t r) {
    const VirtualRouter& router = deployment_.routers[r];
    const std::string& name = group_names_[r];
    const bool has_haproxy = result_.haproxy_backends.edges.contains(name);
    const bool has_virtual_server = routers_with_virtual_servers_.contains(r);
    const bool has_process = has_haproxy || !has_virtual_server;
    result_.has_process.push_back(has_process);
    warn_about_election(deployment_, router, has_process, messages_);
    const std::string process = !has_process ? "" : deployment_.haproxy ? "haproxy" : "process";
    const Election election = hold_election(deployment_, router);
    const bool has_peers = router.members.size() > 1;
    const std::string type = find_or_add_type(process, has_peers, !hosts_are_domains());
    const Tracker* const tracker = election.master().tracker;
    const bool is_balancer =
        has_haproxy || has_virtual_server || (tracker != nullptr && tracker->mentions_haproxy);
    DraftGroup& group = *std::ranges::find(draft_.groups, name, &DraftGroup::name);
    for (const Candidate& candidate : election.candidates) {
      const std::size_t host = candidate.member->host;
      DraftEntry& component = draft_.custom_components[component_by_host_[r][host]];
      component.settings = {{"kind", is_balancer ? "load_balancer" : "node"}};
      if (!type.empty()) component.settings.emplace_back("type", type);
      if (hosts_are_domains()) component.settings.emplace_back("domain", host_names_[host]);
      group.members.push_back(component.name);
    }
    group.comment = fmt::format("virtual_router_id {}{}", router.id,
                                router.members.front().sync_group ? " and its sync group" : "");
    const Message weakness = why_address_stays(election, name);
    if (has_process && !weakness.empty()) group.comment += "\n" + weakness.english();
    if (has_peers) {
      group.settings = {{"detection", format_vrrp(deployment_, election, group.members, process)}};
    } else {
      group.policy = "active_active";
    }
    if (!has_haproxy && !has_virtual_server) draft_.add_service(name, name, kDefaultWorkload);
  }

  const Deployment& deployment_;
  std::size_t haproxy_file_;
  Messages& messages_;
  TopologyDraft draft_;
  GeneratedTopology result_;
  std::vector<std::string> group_names_;           ///< of each router
  std::map<std::size_t, std::string> host_names_;  ///< by host
  /// For each router, the index into `custom_components` by host.
  std::vector<std::map<std::size_t, std::size_t>> component_by_host_;
  std::set<std::size_t> routers_with_virtual_servers_;
  std::string single_director_;
};

}  // namespace

GeneratedTopology generate_topology(const Deployment& deployment, std::size_t haproxy_file,
                                    Messages& messages) {
  return TopologyGenerator(deployment, haproxy_file, messages).generate();
}

}  // namespace nines::keepalived
