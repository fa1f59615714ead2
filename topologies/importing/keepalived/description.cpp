#include "topologies/importing/keepalived/description.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/common/wording.hpp"
#include "topologies/importing/keepalived/election.hpp"
#include "topologies/importing/keepalived/virtual_servers.hpp"
#include "topologies/language/unit_spelling.hpp"

namespace nines::keepalived {
namespace {

const char* tracking_state_name(TrackingState state) {
  switch (state) {
    case TrackingState::active:
      return "runs";
    case TrackingState::not_referenced:
      return "not tracked";
    case TrackingState::defined_too_late:
      return "defined too late";
    case TrackingState::weight_ignored:
      return "ignored";
    case TrackingState::no_tracker:
      break;
  }
  return "none";
}

std::string format_delay(double delay_s) {
  return delay_s > 0 ? format_exact_duration(delay_s) : "0s";
}

DraftSettings member_settings(const Deployment& deployment, const Candidate& candidate) {
  const HostConfig& host = deployment.hosts[candidate.member->host];
  const Instance& instance = deployment.instance_of(*candidate.member);
  DraftSettings settings{{"priority", std::to_string(base_priority(instance))},
                         {"advert_int", format_delay(advert_interval_s(host, instance))},
                         {"version", std::to_string(vrrp_version(host, instance))},
                         {"nopreempt", candidate.preempts ? "off" : "on"},
                         {"preempt_delay", format_delay(candidate.preempt_delay_s)},
                         {"script", tracking_state_name(candidate.tracking)}};
  if (candidate.tracker == nullptr) return settings;
  const Tracker& tracker = *candidate.tracker;
  settings.emplace_back("weight", std::to_string(candidate.weight));
  if (candidate.tracker_key.first == TrackerKind::process) {
    settings.emplace_back("delay", format_delay(tracker.delay_s));
  } else {
    settings.emplace_back("interval", format_delay(tracker.interval_s));
    settings.emplace_back("fall", std::to_string(tracker.fall));
  }
  return settings;
}

DraftSettings virtual_server_settings(const VirtualServer& server) {
  const EffectiveCheck check = modelled_check(server);
  const std::vector<const RealServer*> serving = serving_real_servers(server);
  DraftSettings settings{
      {"real servers", std::to_string(serving.size())},
      {"weight", join(serving, ", ", [](auto* it) { return std::to_string(it->weight); })},
      {"lvs_sched", server.scheduler},
      {"quorum", std::to_string(server.quorum)},
      {"sorry_server", server.sorry_server ? "yes" : "no"},
      {"check", check.keyword.empty() ? "none" : check.keyword}};
  if (check.keyword.empty()) return settings;
  append(settings, DraftSettings{{"delay_loop", format_delay(check.interval_s)},
                                 {"connect_timeout", format_delay(check.timeout_s)},
                                 {"retry", std::to_string(check.retries)},
                                 {"delay_before_retry", format_delay(check.retry_interval_s)}});
  return settings;
}

void add_settings(const Deployment& deployment, const GeneratedTopology& topology,
                  ImportResult& result) {
  const auto add = [&](const std::string& object, const DraftSettings& settings) {
    for (const auto& [key, value] : settings) result.settings.push_back({object, key, value});
  };
  for (const VirtualRouter& router : deployment.routers) {
    const std::string object = fmt::format("`{}` (virtual_router_id {})", router.name, router.id);
    add(object, {{"hosts", std::to_string(router.members.size())}});
    for (const Candidate& candidate : hold_election(deployment, router).candidates) {
      if (deployment.hosts[candidate.member->host].is_assumed) continue;
      add(fmt::format("{} on `{}`", object, host_name(candidate.member->host)),
          member_settings(deployment, candidate));
    }
  }
  for (const VirtualServer* server : topology.virtual_servers) {
    add(fmt::format("virtual_server `{}`", server->name), virtual_server_settings(*server));
  }
}

Message describe_contents(const Deployment& deployment, const GeneratedTopology& topology) {
  std::set<std::size_t> hosts;
  for (const VirtualRouter& router : deployment.routers) {
    for (const RouterMember& member : router.members) {
      if (!deployment.hosts[member.host].is_assumed) hosts.insert(member.host);
    }
  }
  std::size_t real_count = 0;
  for (const VirtualServer* server : topology.virtual_servers)
    real_count += serving_real_servers(*server).size();
  const std::size_t router_count = deployment.routers.size();
  const std::size_t virtual_count = topology.virtual_servers.size();
  const Message routers =
      Message("{} on {}", counted(router_count, "{} virtual router", "{} virtual routers"),
              counted(hosts.size(), "{} host", "{} hosts"));
  const Message servers =
      Message("{} with {}", counted(virtual_count, "{} virtual server", "{} virtual servers"),
              counted(real_count, "{} real server", "{} real servers"));
  if (router_count > 0 && virtual_count > 0) return Message("keepalived: {}, {}", routers, servers);
  return Message("keepalived: {}", router_count > 0 ? routers : servers);
}

void add_assumptions(const Deployment& deployment, const GeneratedTopology& topology,
                     std::vector<Message>& assumed) {
  if (const auto count = std::ranges::count(deployment.hosts, true, &HostConfig::is_assumed)) {
    assumed.push_back(
        Message("{} with the same file and the next lower priority: add the file of each host",
                counted(static_cast<std::size_t>(count), "{} more host", "{} more hosts")));
  }
  if (deployment.haproxy && !deployment.routers.empty()) {
    assumed.push_back(
        Message("HAProxy runs on every host; a frontend that binds all addresses is behind {}",
                deployment.routers.front().name));
  } else if (contains(topology.has_process, true)) {
    assumed.push_back(
        Message("One process on each host serves the address: if it is HAProxy, add haproxy.cfg"));
  }
  const auto has_trackers = [](const HostConfig& host) { return !host.trackers.empty(); };
  if (contains(topology.has_process, true) && std::ranges::any_of(deployment.hosts, has_trackers)) {
    assumed.push_back(Message(
        "A script detects each crash, and neither restarts the process nor stops keepalived"));
  }
  if (std::ranges::any_of(topology.virtual_servers,
                          [](const VirtualServer* it) { return it->sorry_server.has_value(); })) {
    assumed.push_back(Message("A request that a sorry_server answers counts as served"));
  }
}

void add_remaining_risks(const Deployment& deployment, const GeneratedTopology& topology,
                         std::vector<Message>& risks) {
  for (const VirtualRouter& router : deployment.routers) {
    if (router.members.size() > 1) continue;
    risks.push_back(Message("{} is on one host only", router.name));
  }
  if (topology.has_single_director) {
    risks.push_back(Message("a virtual server has no vrrp_instance, so it depends on one host"));
  }
  for (const VirtualServer* server : topology.virtual_servers) {
    const std::vector<const RealServer*> serving = serving_real_servers(*server);
    if (server->sorry_server || serving.front()->address != serving.back()->address) continue;
    risks.push_back(Message("all real servers of {} are on one host", server->name));
  }
  constexpr std::size_t kMaxRisks = 5;
  if (risks.size() > kMaxRisks) risks.resize(kMaxRisks);
  if (deployment.routers.empty()) return;
  risks.push_back(
      Message("the network between the hosts, which is not modelled: if it splits, each holds the "
              "address"));
}

}  // namespace

void describe_deployment(const Deployment& deployment, const GeneratedTopology& topology,
                         ImportResult& result) {
  result.summary.read = describe_contents(deployment, topology);
  add_assumptions(deployment, topology, result.summary.assumed);
  add_settings(deployment, topology, result);
  add_remaining_risks(deployment, topology, result.remaining_risks);
}

}  // namespace nines::keepalived
