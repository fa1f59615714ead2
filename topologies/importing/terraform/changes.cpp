#include "topologies/importing/terraform/changes.hpp"

#include <algorithm>
#include <functional>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"

namespace nines::terraform {
namespace {

constexpr int kFastIntervalS = 10;
constexpr int kFastTimeoutS = 5;
constexpr int kFastUnhealthyThreshold = 2;

/// One kind of change, for all the objects to which it applies.
struct Proposal {
  CandidateChange change = {};
  /// Edits a copy. Each edit must give the same result if another proposal was applied first.
  std::vector<std::function<void(Infrastructure&)>> edits = {};

  void add(const std::string& address, std::function<void(Infrastructure&)> edit) {
    if (change.locations.empty() || change.locations.back().name != address)
      change.locations.push_back({.name = address});
    edits.push_back(std::move(edit));
  }
};

Message zone_guess() { return Message("a guess: a zone is down for 3 h every 4 years"); }

Message software_guess() {
  return Message("a guess: a crash every 90 days, a hang every 180 days");
}

Message hang_guess() {
  return Message("a guess: a hang every 180 days, 30 min until an operator ends it");
}

Message instance_price() { return Message("the price of an instance"); }

/// Words the finding for a database in one zone: how many servers in how many zones depend on it.
Message single_zone_finding(const Infrastructure& in, std::size_t database, const Message& fault) {
  std::set<std::size_t> sets;
  std::set<std::string> zones;
  for (const Backend& backend : in.backends) {
    if (!backend.is_simulated || !contains(backend.needed_databases, database)) continue;
    sets.insert(backend.server_sets.begin(), backend.server_sets.end());
    for (const std::string& zone : in.zones_of(backend)) zones.insert(zone);
  }
  int servers = 0;
  for (const std::size_t set : sets) servers += in.server_sets[set].count;
  if (servers < 2 || zones.size() < 2) return fault;
  return Message("{}: {} servers in {} zones depend on one zone", fault, servers,
                 std::min(zones.size(), static_cast<std::size_t>(servers)));
}

/// Proposes an instance in another zone for each single-zone database for which `applies` is true.
Proposal add_database_instance(const Infrastructure& in, CandidateChange change,
                               const std::function<bool(const Database&)>& applies) {
  Proposal proposal{std::move(change)};
  proposal.change.rests_on = zone_guess();
  proposal.change.not_counted = instance_price();
  std::size_t last = 0;
  for (std::size_t index = 0; index < in.databases.size(); ++index) {
    const Database& database = in.databases[index];
    if (!database.is_simulated || database.placement.distinct_zones().size() > 1 ||
        !applies(database))
      continue;
    last = index;
    proposal.add(database.last_instance.empty() ? database.address : database.last_instance,
                 [index](Infrastructure& out) {
                   Placement& placement = out.databases[index].placement;
                   placement.zones.push_back(placement.other_zone);
                 });
  }
  if (proposal.edits.size() == 1)
    proposal.change.finding = single_zone_finding(in, last, proposal.change.finding);
  return proposal;
}

Proposal cache_failover(const Infrastructure& in) {
  Proposal proposal{
      {.id = "cache-failover",
       .title = Message("automatic failover for ElastiCache"),
       .finding = Message("no replica of the cache takes over by itself"),
       .edit = Message("`automatic_failover_enabled = true`, `multi_az_enabled = true` "
                       "and at least two nodes"),
       .rests_on = zone_guess(),
       .not_counted = instance_price()}};
  for (std::size_t index = 0; index < in.databases.size(); ++index) {
    const Database& cache = in.databases[index];
    if (!cache.is_simulated || cache.kind != DatabaseKind::elasticache ||
        cache.settings.is_on("automatic_failover_enabled"))
      continue;
    proposal.add(cache.address, [index](Infrastructure& out) {
      Database& edited = out.databases[index];
      edited.settings.read("automatic_failover_enabled true", {"automatic_failover_enabled"});
      if (edited.placement.zones.size() == 1)
        edited.placement.zones.push_back(edited.placement.other_zone);
    });
  }
  return proposal;
}

std::vector<Proposal> database_proposals(const Infrastructure& in) {
  const auto is_aurora = [](const Database& it) { return it.kind == DatabaseKind::aurora; };
  const Message aurora_edit =
      Message("another aws_rds_cluster_instance, with another zone as its `availability_zone`");
  return {add_database_instance(
              in,
              {.id = "second-aurora-instance",
               .title = Message("a second Aurora instance"),
               .finding = Message("the cluster has only one instance"),
               .edit = aurora_edit},
              [&](const Database& it) { return is_aurora(it) && it.placement.zones.size() == 1; }),
          add_database_instance(
              in,
              {.id = "aurora-instance-in-another-zone",
               .title = Message("an Aurora instance in another zone"),
               .finding = Message("all instances of the cluster are in one zone"),
               .edit = aurora_edit},
              [&](const Database& it) { return is_aurora(it) && it.placement.zones.size() > 1; }),
          add_database_instance(
              in,
              {.id = "multi-az",
               .title = Message("Multi-AZ for RDS"),
               .finding = Message("the database has no standby"),
               .edit = Message("`multi_az = true`")},
              [](const Database& it) { return it.kind == DatabaseKind::rds_instance; }),
          cache_failover(in)};
}

/// Returns the scenario, and the change that follows it.
std::vector<Proposal> backup_proposals(const Infrastructure& in) {
  Proposal scenario{{.id = kDeletionScenario}};
  Proposal backups{{.id = "backup",
                    .title = Message("automated backups"),
                    .finding = Message("the database has no automated backups"),
                    .edit = Message("`backup_retention_period = 7`"),
                    .rests_on = guess_about_deletions(),
                    .follows = kDeletionScenario,
                    .protects_data = true,
                    .effect = Message("a deletion loses 5 min of writes, not all of them")}};
  for (std::size_t index = 0; index < in.databases.size(); ++index) {
    const Database& it = in.databases[index];
    if (!it.is_simulated || it.has_backups || it.kind != DatabaseKind::rds_instance) continue;
    scenario.add(it.address,
                 [index](Infrastructure& out) { out.databases[index].risks_deletion = true; });
    backups.add(it.address,
                [index](Infrastructure& out) { out.databases[index].has_backups = true; });
  }
  return {scenario, backups};
}

/// Calls `visit(backend, index)` for the simulated backends that are behind a load balancer. Other
/// servers may hold data, and nothing would send requests to an additional one.
template <class Visit>
void for_balanced_backends(const Infrastructure& in, const Visit& visit) {
  for (std::size_t index = 0; index < in.backends.size(); ++index) {
    if (in.backends[index].is_simulated && in.backends[index].health_check)
      visit(in.backends[index], index);
  }
}

/// Gives the load balancers of a backend that are in one zone a subnet in a second zone.
void widen_balancers(Infrastructure& out, const Backend& backend, const std::string& zone) {
  for (const Route& route : backend.routes) {
    std::vector<std::string>& zones = out.balancers[route.balancer].zones;
    if (zones.size() == 1) add_unique(zones, zone);
  }
}

Proposal second_server(const Infrastructure& in) {
  Proposal proposal{{.id = "second-server",
                     .title = Message("a second server"),
                     .finding = Message("only one server is behind the load balancer"),
                     .rests_on = software_guess(),
                     .not_counted = Message("its price; moving any data off the server first")}};
  std::set<std::string> attributes;
  for_balanced_backends(in, [&](const Backend& backend, std::size_t backend_index) {
    if (in.server_count(backend) != 1 || backend.holds_data) return;
    const std::size_t index = backend.server_sets.front();
    const ServerSet& set = in.server_sets[index];
    attributes.insert(set.count_attribute);
    proposal.add(set.address, [index, backend_index](Infrastructure& out) {
      ServerSet& edited = out.server_sets[index];
      edited.count = 2;
      if (edited.kind != ServerKind::instances) return;
      edited.placement.zones.push_back(edited.placement.other_zone);
      widen_balancers(out, out.backends[backend_index], edited.placement.other_zone);
    });
  });
  const bool has_instances = attributes.erase("count") > 0;
  const std::string settings =
      join(attributes, ", ", [](const std::string& it) { return fmt::format("`{} = 2`", it); });
  const Message instances =
      Message("a second instance in another zone, behind a load balancer that is in both zones");
  proposal.change.edit = Message("{0}, with a maximum of at least 2", settings);
  if (has_instances) {
    proposal.change.edit =
        settings.empty() ? instances : Message("{}; {}", proposal.change.edit, instances);
  }
  return proposal;
}

Proposal second_zone(const Infrastructure& in) {
  Proposal proposal{
      {.id = "second-zone",
       .title = Message("a second zone"),
       .finding = Message("the servers or their load balancer are in one zone"),
       .edit =
           Message("a subnet in another zone, for the load balancer and for every second server"),
       .rests_on = zone_guess(),
       .not_counted = Message("the price of traffic between zones")}};
  for_balanced_backends(in, [&](const Backend& backend, std::size_t backend_index) {
    const std::size_t index = backend.server_sets.back();
    const ServerSet& set = in.server_sets[index];
    const bool is_one_zone = in.zones_of(backend).size() == 1;
    const bool has_zonal_balancer = std::ranges::any_of(backend.routes, [&](const Route& it) {
      return in.balancers[it.balancer].zones.size() == 1;
    });
    if (set.placement.is_assumed || (!is_one_zone && !has_zonal_balancer)) return;
    if (set.kind == ServerKind::instances && in.server_count(backend) == 1) return;
    const bool moves_whole_set = set.kind == ServerKind::instances && set.count == 1;
    const std::vector<std::string> zones =
        is_one_zone ? std::vector{set.placement.zones.front(), set.placement.other_zone}
                    : in.zones_of(backend);
    proposal.add(set.address, [=](Infrastructure& out) {
      if (is_one_zone)
        out.server_sets[index].placement.zones = moves_whole_set ? std::vector{zones[1]} : zones;
      for (const std::string& zone : zones) widen_balancers(out, out.backends[backend_index], zone);
    });
  });
  return proposal;
}

Proposal elb_health_check_type(const Infrastructure& in) {
  Proposal proposal{
      {.id = "elb-health-check-type",
       .title = Message("replacing instances that fail the health check"),
       .finding = Message("the Auto Scaling group does not replace an instance that hangs"),
       .edit = Message("`health_check_type = \"ELB\"`"),
       .rests_on = hang_guess(),
       .not_counted = Message("replacements of instances that are only busy")}};
  for_balanced_backends(in, [&](const Backend& backend, std::size_t) {
    for (const std::size_t index : backend.server_sets) {
      const ServerSet& set = in.server_sets[index];
      if (set.kind != ServerKind::auto_scaling_group || set.obeys_load_balancer) continue;
      proposal.add(set.address, [index](Infrastructure& out) {
        out.server_sets[index].obeys_load_balancer = true;
      });
    }
  });
  return proposal;
}

Proposal http_health_check(const Infrastructure& in) {
  Proposal proposal{
      {.id = "http-health-check",
       .title = Message("an HTTP health check"),
       .finding =
           Message("the health check only connects, so a server that hangs still gets requests"),
       .edit = Message(
           "HTTP as the protocol of `health_check`, with a path that the application answers"),
       .rests_on = hang_guess()}};
  for_balanced_backends(in, [&](const Backend& backend, std::size_t index) {
    if (backend.health_check->finds_hangs()) return;
    proposal.add(backend.address,
                 [index](Infrastructure& out) { out.backends[index].health_check->layer = 7; });
  });
  return proposal;
}

Proposal faster_health_checks(const Infrastructure& in) {
  Proposal proposal{
      {.id = "faster-health-checks",
       .title = Message("faster health checks"),
       .edit = Message(
           "`interval = {0}`, `timeout = {1}` and `unhealthy_threshold = {2}` in `health_check`",
           kFastIntervalS, kFastTimeoutS, kFastUnhealthyThreshold),
       .rests_on = software_guess(),
       .not_counted = Message("servers taken out of rotation that are only busy")}};
  int slowest_s = 0;
  for_balanced_backends(in, [&](const Backend& backend, std::size_t index) {
    if (backend.health_check->detection_s() <= kFastIntervalS * kFastUnhealthyThreshold) return;
    slowest_s = std::max(slowest_s, backend.health_check->detection_s());
    proposal.add(backend.address, [index](Infrastructure& out) {
      HealthCheck& check = *out.backends[index].health_check;
      check.interval_s = kFastIntervalS;
      check.timeout_s = kFastTimeoutS;
      check.unhealthy_threshold = kFastUnhealthyThreshold;
    });
  });
  proposal.change.finding =
      Message("a failed server gets requests for up to about {} s", slowest_s);
  return proposal;
}

std::vector<Proposal> all_proposals(const Infrastructure& in) {
  std::vector<Proposal> proposals = database_proposals(in);
  append(proposals, backup_proposals(in));
  for (const auto propose :
       {second_server, second_zone, elb_health_check_type, http_health_check, faster_health_checks})
    proposals.push_back(propose(in));
  std::erase_if(proposals, [](const Proposal& it) { return it.edits.empty(); });
  return proposals;
}

}  // namespace

std::vector<ConfigEdit<Infrastructure>> terraform_edits(const Infrastructure& infrastructure) {
  std::vector<ConfigEdit<Infrastructure>> all;
  for (Proposal& proposal : all_proposals(infrastructure)) {
    const auto apply = [edits = std::move(proposal.edits)](Infrastructure& out) {
      for (const auto& edit : edits) edit(out);
    };
    all.push_back({std::move(proposal.change), apply});
  }
  return all;
}

std::vector<Message> remaining_risks(const Infrastructure& infrastructure) {
  constexpr std::size_t kMaxListed = 3;
  std::vector<Message> risks;
  for (const Backend& backend : infrastructure.backends) {
    if (!backend.is_simulated || backend.health_check || infrastructure.server_count(backend) > 1 ||
        risks.size() == kMaxListed)
      continue;
    risks.push_back(
        Message("{} is one server without a load balancer, and may hold data", backend.address));
  }
  // The part `cloud-region` is down for 4 h every 35 years.
  risks.push_back(Message("the region: 7 min a year by default, whatever is changed inside it"));
  return risks;
}

}  // namespace nines::terraform
