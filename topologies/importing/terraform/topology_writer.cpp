#include "topologies/importing/terraform/topology_writer.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "topologies/importing/common/draft.hpp"

namespace nines::terraform {
namespace {

// Our guesses. Software fails every 60 days in all; a third of those failures are hangs.
constexpr const char* kHostOutage = "outage: {mttr: 15min}";
constexpr const char* kCrash = "crash:  {mttf: 90d (22d..1.5y), mttr: 1min, counts_as: software}";
constexpr const char* kHang = "hang:   {mttf: 180d (45d..3y), mttr: 30min, effect: hang}";

constexpr const char* kLostVolume = "volume: {afr: 0.2 %, mttr: 15min, destroys_data: true}";

std::string block_of_lines(const std::vector<const char*>& lines) {
  return "\n      " + join(lines, "\n      ");
}

/// Users name these in `--set`, so a type keeps its name.
std::vector<DraftEntry> all_component_types() {
  const std::pair<std::string, std::string> machine{"part", "virtual-machine"};
  return {{"server",
           {machine, {"failures", block_of_lines({kHostOutage, kCrash, kHang})}},
           "a hang lasts until an operator ends it"},
          {"host", {machine, {"failures", fmt::format("{{{}}}", kHostOutage)}}},
          {"rds-instance",
           {machine, {"failures", block_of_lines({kHostOutage, kLostVolume})}},
           "Amazon EBS User Guide: 0.1 to 0.2 % of volumes fail in a year"},
          {"process",
           {{"failures", block_of_lines({kCrash, kHang})}},
           "a hang lasts until an operator ends it"},
          {"aurora-instance",
           {machine, {"failures", "{outage: {mttr: 10min}}"}},
           "recreated in the same zone (Aurora User Guide, \"High availability\")"}};
}

/// Returns NAME-1, or the range NAME-[1..count].
std::string numbered(const std::string& name, int count) {
  return count == 1 ? name + "-1" : fmt::format("{}-[1..{}]", name, count);
}

/// Returns the `domain` that puts `count` components in `zones` in turn.
std::string domain_of(std::vector<std::string> zones, int count) {
  zones.resize(std::min(zones.size(), static_cast<std::size_t>(count)));
  for (std::size_t period = 1; period < zones.size(); ++period) {
    if (std::equal(zones.begin() + static_cast<std::ptrdiff_t>(period), zones.end(), zones.begin()))
      zones.resize(period);
  }
  return zones.size() == 1 ? zones.front() : fmt::format("{{spread: [{}]}}", join(zones, ", "));
}

/// Returns the shortest time from a server's failure until AWS decides to replace it.
int replacement_delay_s(const ServerSet& set, const Backend& backend) {
  constexpr int kStatusCheckInterval_s = 60;  // Amazon EC2 User Guide, "Status checks"
  const bool waits_for_balancer = set.obeys_load_balancer && backend.health_check;
  return std::max(kStatusCheckInterval_s,
                  waits_for_balancer ? backend.health_check->detection_s() : 0);
}

class TopologyWriter {
 public:
  explicit TopologyWriter(const Infrastructure& infrastructure) : in_(infrastructure) {
    for (const Backend& backend : in_.backends) {
      if (!backend.is_simulated) continue;
      for (const std::size_t set : backend.server_sets) backends_of_sets_[set].push_back(&backend);
      for (const Route& route : backend.routes)
        backend_of_balancers_.emplace(route.balancer, &backend);
    }
  }

  std::string write() {
    draft_.title = "AWS resources from Terraform";
    draft_.comment =
        "# Imported from Terraform. Counts, zones and health checks come from the resources named\n"
        "# below. Failure rates, repair times and request rates are nines' defaults, not yours.\n";
    draft_.top_level_settings = {
        {"source", "round  # values without a source are rough estimates"}};
    for (const auto& [index, backend] : backend_of_balancers_) {
      if (in_.balancers[index].is_simulated) add_balancer(in_.balancers[index], *backend);
    }
    for (const auto& [index, backends] : backends_of_sets_) add_servers(index, *backends.front());
    for (const Backend& backend : in_.backends) {
      if (backend.is_simulated) add_backend(backend);
    }
    for (const Database& database : in_.databases) {
      if (database.is_simulated) add_database(database);
    }
    for (const Service& service : in_.services) add_service(service);
    for (const DraftEntry& type : all_component_types()) {
      if (used_types_.contains(type.name)) draft_.custom_types.push_back(type);
    }
    for (const auto& [region, zones] : zones_by_region_) {
      draft_.custom_domains.push_back({region, {{"part", "cloud-region"}}});
      for (const std::string& zone : zones)
        draft_.custom_domains.push_back({zone, {{"part", "zone"}, {"in", region}}});
    }
    return draft_.to_yaml();
  }

 private:
  std::string use_zones(const std::vector<std::string>& zones, int count) {
    for (const std::string& zone : first_n(zones, static_cast<std::size_t>(count)))
      zones_by_region_[in_.region_of(zone)].insert(zone);
    return domain_of(zones, count);
  }

  DraftEntry& add_nodes(const std::string& name, int count, const char* type,
                        const Placement& placement, std::string comment) {
    used_types_.insert(type);
    if (placement.is_assumed) comment += "; zones assumed";
    draft_.custom_components.push_back(
        {numbered(name, count),
         {{"kind", "node"}, {"type", type}, {"domain", use_zones(placement.zones, count)}},
         std::move(comment)});
    return draft_.custom_components.back();
  }

  DraftEntry& add_group(const std::string& name, const char* policy,
                        const std::vector<std::string>& members) {
    const auto quoted = [&](const std::string& it) {
      return it.ends_with(']') ? double_quoted(it) : it;
    };
    const std::string list = join(members, ", ", quoted);
    draft_.custom_groups.push_back(
        {name, {{"policy", policy}, {"members", members.size() == 1 ? list : "[" + list + "]"}}});
    return draft_.custom_groups.back();
  }

  void add_store_group(const std::string& name, const std::vector<std::string>& members,
                       GroupSettings settings) {
    const std::string policy = settings.value("policy");
    if (!settings.value("shards").empty()) sharded_groups_.insert(name);
    append(add_group(name, policy.c_str(), members).settings, settings.erase("policy").nested());
  }

  void add_balancer(const Balancer& balancer, const Backend& backend) {
    const std::string domain = balancer.zones.size() == 1
                                   ? use_zones(balancer.zones, 1)
                                   : in_.region_of(in_.zones_of(backend).front());
    draft_.custom_components.push_back(
        {numbered(balancer.name, 1),
         {{"kind", "load_balancer"}, {"domain", domain}, {"failures", "{}"}},
         balancer.is_outside ? "not in the plan" : balancer.address});
    add_group(balancer.name, "active_active", {numbered(balancer.name, 1)});
  }

  /// Returns true if the replacement of a server is simulated with `scaling`. That matters only for
  /// a server that is alone. Where others take over, a replacement is simply a short repair.
  bool is_sole_replaced_server(std::size_t index) const {
    const std::vector<const Backend*>& backends = backends_of_sets_.at(index);
    return in_.server_sets[index].kind != ServerKind::instances && backends.size() == 1 &&
           in_.server_count(*backends.front()) == 1;
  }

  /// `scaling` replaces a member after any failure. If AWS cannot see that the software hangs, the
  /// software is therefore a component of its own, outside the scaled group.
  bool has_separate_process(const Backend& backend) const {
    const std::size_t set = backend.server_sets.front();
    return is_sole_replaced_server(set) && !replaces_hung_servers(in_.server_sets[set], backend);
  }

  int component_count(std::size_t set) const {
    return is_sole_replaced_server(set) ? 2 : in_.server_sets[set].count;
  }

  void add_servers(std::size_t index, const Backend& backend) {
    const ServerSet& set = in_.server_sets[index];
    std::string comment = fmt::format("{}: {} {}", set.address, set.count_attribute, set.count);
    if (is_sole_replaced_server(index)) comment += ", and a place for its replacement";
    const bool has_process = has_separate_process(backend);
    DraftEntry& nodes = add_nodes(set.name, component_count(index), has_process ? "host" : "server",
                                  set.placement, comment);
    if (has_process) {
      used_types_.insert("process");
      draft_.custom_components.push_back(
          {numbered(set.name + "-process", 1),
           {{"kind", "node"}, {"type", "process"}},
           "its software: no health check gets a hung server replaced"});
    } else if (!is_sole_replaced_server(index) && replaces_hung_servers(set, backend)) {
      nodes.comment += "; a hung server is replaced";
      // The means of `start` and of the random part of `replaces_after` in `add_backend`.
      const int start_s = set.kind == ServerKind::ecs_service ? 120 : 210;
      nodes.settings.emplace_back("failures",
                                  fmt::format("{{hang: {{time_to_repair: {}s}}}}",
                                              replacement_delay_s(set, backend) + start_s));
    }
  }

  void add_backend(const Backend& backend) {
    std::vector<std::string> members;
    for (const std::size_t set : backend.server_sets)
      members.push_back(numbered(in_.server_sets[set].name, component_count(set)));
    if (const int count = in_.server_count(backend); backend.store != nullptr && count > 1) {
      return add_store_group(backend.name, members,
                             group_of_store(backend.store, {.members = count}));
    }
    DraftEntry& group = add_group(backend.name, "active_active", members);
    if (!backend.balance.empty()) group.settings.emplace_back("balance", backend.balance);
    if (const std::optional<HealthCheck>& check = backend.health_check) {
      group.comment = backend.address;
      group.settings.emplace_back(
          "detection",
          fmt::format("{{health_check: {{interval: {}s, timeout: {}s, fall: {}, rise: {}, {}paced: "
                      "start}}}}",
                      check->interval_s, check->timeout_s, check->unhealthy_threshold,
                      check->healthy_threshold,
                      check->layer == 7 ? "" : fmt::format("layer: {}, ", check->layer)));
    }
    if (!backend.fail_open_below.empty())
      group.settings.emplace_back("fail_open_below", backend.fail_open_below);
    if (is_sole_replaced_server(backend.server_sets.front())) {
      const ServerSet& set = in_.server_sets[backend.server_sets.front()];
      const int delay_s = replacement_delay_s(set, backend);
      group.settings.emplace_back(
          "scaling",
          fmt::format(
              "{{by: schedule, min: 1, start: {}, replaces_after: uniform({}s {}s)}}",
              set.kind == ServerKind::ecs_service ? "uniform(30s 90s)" : "uniform(2min 3min)",
              delay_s, delay_s + 120));
    }
    if (!has_separate_process(backend)) return;
    const std::string process = backend.name + "-process";
    add_group(process, "active_active", {numbered(process, 1)});
  }

  void add_database(const Database& database) {
    Placement placement = database.placement;
    if (placement.zones.size() == 1) append(placement.zones, database.replica_zones);
    const int count = static_cast<int>(placement.zones.size());
    const bool is_aurora = database.kind == DatabaseKind::aurora;
    const bool has_volumes = !is_aurora && !database.is_cache();
    const DraftEntry nodes = add_nodes(database.name, count,
                                       is_aurora     ? "aurora-instance"
                                       : has_volumes ? "rds-instance"
                                                     : "host",
                                       placement, database.address);
    if (database.risks_deletion) add_to_deletion_domain(nodes, database.name, placement.zones);
    const DataStore* const store = database.store();
    if (store == nullptr && !has_volumes) {
      add_group(database.name, "active_active", {numbered(database.name, count)});
      return;
    }
    GroupSettings group = group_of_store(store, {.members = count, .settings = database.settings});
    // RDS User Guide, "Restoring a DB instance to a specified time": logs go to S3 every 5 min.
    if (has_volumes && database.has_backups)
      group.set("backup", "{every: 5min, restore: 1h, by: indestructible}");
    add_store_group(database.name, {numbered(database.name, count)}, std::move(group));
    if (store != nullptr)
      draft_.custom_groups.back().comment = fmt::format("{}: {}", store->name, store->source);
  }

  /// Replaces the last range of components, because `spread` allows no second domain.
  void add_to_deletion_domain(DraftEntry nodes, const std::string& name,
                              const std::vector<std::string>& zones) {
    const DraftEntry domain = accidental_deletion_domain();
    if (draft_.custom_domains.empty()) draft_.custom_domains.push_back(domain);
    draft_.custom_components.pop_back();
    for (std::size_t i = 0; i < zones.size(); ++i) {
      nodes.name = fmt::format("{}-{}", name, i + 1);
      nodes.settings.back().second = fmt::format("[{}, {}]", zones[i], domain.name);
      draft_.custom_components.push_back(nodes);
    }
  }

  void add_service(const Service& service) {
    std::vector<std::string> path;
    std::vector<std::string> needed;
    std::set<std::size_t> balancers;
    if (service.balancer) {
      path.push_back(in_.balancers[*service.balancer].name);
      balancers.insert(*service.balancer);
    }
    for (const std::size_t index : service.backends) {
      const Backend& backend = in_.backends[index];
      const bool is_entry = index == service.backends.front();
      std::vector<std::string>& steps = is_entry ? path : needed;
      if (!is_entry && !backend.routes.empty() &&
          balancers.insert(backend.routes[0].balancer).second)
        steps.push_back(in_.balancers[backend.routes[0].balancer].name);
      steps.push_back(backend.name);
      if (has_separate_process(backend)) steps.push_back(backend.name + "-process");
    }
    for (const std::size_t index : service.databases) needed.push_back(in_.databases[index].name);
    // A group with shards must be a step of its own.
    const auto has_shards = [&](const std::string& name) { return sharded_groups_.contains(name); };
    std::ranges::copy_if(needed, std::back_inserter(path), has_shards);
    std::erase_if(needed, has_shards);
    if (needed.size() > 1)
      needed = {wrap_flow_line(fmt::format("all: [{}]", join(needed, ", ")), 10)};
    append(path, needed);
    draft_.services.push_back(
        {service.name, "\n      - " + join(path, "\n      - "), "{reads: 90/s, writes: 10/s}"});
  }

  const Infrastructure& in_;
  TopologyDraft draft_;
  std::map<std::size_t, std::vector<const Backend*>> backends_of_sets_;  ///< simulated ones only
  std::map<std::size_t, const Backend*> backend_of_balancers_;           ///< the first of them
  std::map<std::string, std::set<std::string>> zones_by_region_;
  std::set<std::string> used_types_;
  std::set<std::string> sharded_groups_;
};

}  // namespace

std::string write_topology(const Infrastructure& infrastructure) {
  return TopologyWriter(infrastructure).write();
}

}  // namespace nines::terraform
