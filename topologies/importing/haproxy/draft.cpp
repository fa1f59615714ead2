#include "topologies/importing/haproxy/draft.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/common/data_stores.hpp"
#include "topologies/importing/haproxy/backend.hpp"
#include "topologies/importing/haproxy/machines.hpp"
#include "topologies/language/unit_spelling.hpp"

namespace nines {
namespace {

using RolePassingCheck = HaproxyHealthCheck::RolePassingCheck;

/// Default failover settings of a database cluster. A haproxy.cfg does not describe the election.
struct DatabaseFailoverDefaults {
  const char* product_name;
  std::string replication_yaml;
  std::string failure_detection_yaml;
  double promotion_s;
};
DatabaseFailoverDefaults defaults_of_store(const char* name, const char* key, double promotion_s) {
  const GroupSettings group = group_of_store(find_data_store(key), {.members = 3});
  return {name, format_flow_map({{"lag", group.value("replication.lag")}}),
          format_flow_map(group.nested("detection")), promotion_s};
}

DatabaseFailoverDefaults election_defaults_for(const EffectiveHealthCheck& effective) {
  using CheckedSoftware = HaproxyHealthCheck::CheckedSoftware;
  const CheckedSoftware checked_product = effective.check->guess_software();
  const CheckedSoftware product = checked_product != CheckedSoftware::unknown
                                      ? checked_product
                                      : effective.section->guess_software();
  // MongoDB 8.0, "Replica set configuration": 2 s heartbeats, 10 s timeout.
  if (product == CheckedSoftware::mongodb)
    return {"MongoDB", "{lag: 100ms}", "{heartbeat: {interval: 2s, misses: 5}}", 2.0};
  return product == CheckedSoftware::redis ? defaults_of_store("Sentinel", "redis-sentinel", 1.2)
                                           : defaults_of_store("Patroni", "patroni", 2.0);
}

/// Detects a Galera cluster, which replicates each write to all members and so loses none in a
/// failover. The signs are a `clustercheck` response, a check on its port 9200 (Percona XtraDB
/// Cluster, "Load balancing with HAProxy"; OpenStack High Availability Guide), or a telltale name.
bool is_multi_primary(const HaproxyProxySection& section,
                      const BackendToGroupTranslator& translator) {
  std::string names = section.name.text;
  for (const HaproxyServer& server : section.servers) {
    const EffectiveHealthCheck effective = translator.effective_health_check(server);
    if (effective.check->guess_software() == HaproxyHealthCheck::CheckedSoftware::galera)
      return true;
    if (effective.options->check_port == "9200" || effective.check->port == "9200") return true;
    names += " " + server.name.text;
  }
  std::transform(names.begin(), names.end(), names.begin(), [](unsigned char c) {
    return static_cast<char>(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
  });
  return std::ranges::any_of(std::initializer_list<const char*>{"galera", "pxc", "xtradb", "wsrep"},
                             [&](const char* word) { return names.contains(word); });
}

class HaproxyDraftBuilder {
 public:
  HaproxyDraftBuilder(const HaproxyConfig& config, TopologyDraft& draft, GroupedWarnings& warnings)
      : config_(config), draft_(draft), warnings_(warnings), router_(config.sections, warnings) {}

  ImportedBackends build(const EdgeLookup& edge_of) {
    std::vector<HaproxyRoute> routes = router_.find_routes();
    if (routes.empty()) return {};
    machine_mapper_.emplace(config_.sections, router_, draft_, warnings_);
    imported_.has_local_servers = !machine_mapper_->haproxy_failure_domain().empty();
    std::vector<std::string> edges;
    edges.reserve(routes.size());
    for (const HaproxyRoute& route : routes)
      edges.push_back(edge_of ? edge_of(*route.frontend) : "");
    imported_.has_single_instance = contains(edges, "");
    const std::string balancer = draft_.unique_name("haproxy");
    if (imported_.has_single_instance) {
      draft_.components.push_back(
          {balancer, DraftComponentType::balancer, machine_mapper_->haproxy_failure_domain()});
    }
    for (HaproxyRoute& route : routes) {
      add_group(*route.backend);
      drop_fallbacks_sharing_machines(route);
      for (const HaproxyProxySection* fallback : route.fallbacks) add_group(*fallback);
    }
    const std::string single_edge = draft_.unique_name("edge");
    if (imported_.has_single_instance) {
      draft_.groups.insert(draft_.groups.begin(),
                           {single_edge, "active_active", {balancer}, {}, ""});
    }
    for (std::size_t i = 0; i < routes.size(); ++i)
      add_service(routes[i], edges[i].empty() ? single_edge : edges[i]);
    for (const auto& [section, group] : group_by_section_)
      imported_.sections.insert(index_of(*section));
    return std::move(imported_);
  }

 private:
  std::size_t index_of(const HaproxyProxySection& section) const {
    return static_cast<std::size_t>(&section - config_.sections.data());
  }

  void add_service(const HaproxyRoute& route, const std::string& edge) {
    const std::string group_name =
        route.fallbacks.empty() ? group_name_of(*route.backend) : add_fallback_group(route);
    if (group_name.empty()) return;
    imported_.service_groups.push_back(group_name);
    imported_.edges.insert(edge);
    draft_.add_service(route.name, fmt::format("[{}, {}]", edge, group_name),
                       is_writable_database_backend(*route.backend) ? "{reads: 100/s, writes: 10/s}"
                                                                    : "{reads: 100/s}");
  }

  /// Drops fallbacks that share a machine with an earlier backend: a group lists a component once.
  void drop_fallbacks_sharing_machines(HaproxyRoute& route) {
    std::set<std::string> used_machines;
    const auto drop_if_overlapping = [&](const HaproxyProxySection* section) {
      std::set<std::string> machines;
      for (const HaproxyServer& server : section->servers) {
        if (server.receives_traffic() && router_.section_listening_at(server) == nullptr)
          machines.insert(machine_mapper_->component_key(server));
      }
      if (std::ranges::any_of(machines,
                              [&](const auto& key) { return used_machines.contains(key); })) {
        warnings_.add(section->name.span,
                      "skipped fallback backend {}: it shares a host with a backend that it is a "
                      "fallback for",
                      section->name.text);
        return true;
      }
      used_machines.merge(machines);
      return false;
    };
    drop_if_overlapping(route.backend);
    std::erase_if(route.fallbacks, drop_if_overlapping);
  }

  /// Adds a group of the route's backend and its fallbacks, and returns the group's name.
  std::string add_fallback_group(const HaproxyRoute& route) {
    DraftGroup group;
    group.members.push_back(group_name_of(*route.backend));
    for (const HaproxyProxySection* fallback : route.fallbacks)
      group.members.push_back(group_name_of(*fallback));
    std::erase(group.members, "");
    if (group.members.size() < 2) return group_name_of(*route.backend);
    const std::vector<std::string> fallbacks(group.members.begin() + 1, group.members.end());
    group.name = draft_.unique_name(fmt::format("{}-or-{}", group.members[0], group.members[1]));
    group.policy = "active_active";
    group.settings = {
        {"backup", fmt::format("[{}]", fmt::join(fallbacks, ", "))},
        {"detection", translator_for(*route.backend)
                          .format_fallback_failure_detection(route.backend->servers.front())}};
    draft_.groups.push_back(std::move(group));
    return draft_.groups.back().name;
  }

  BackendToGroupTranslator translator_for(const HaproxyProxySection& section) {
    return {config_, section,
            [this](const std::string& name) { return router_.find_backend(name); }, warnings_};
  }

  bool is_writable_database_backend(const HaproxyProxySection& section) {
    const RolePassingCheck passing_role =
        translator_for(section).role_that_passes_check(section.servers.front());
    return passing_role != RolePassingCheck::replicas &&
           (is_database(section) ||
            (passing_role == RolePassingCheck::primary && section.settings.is_tcp_mode));
  }

  // ---- Groups

  /// Returns the servers that receive traffic, backups last. A server that points to another
  /// section of this file is replaced by that section's group, or by its only server.
  std::vector<ServerWithTopologyName> members_of(const HaproxyProxySection& section) {
    std::vector<ServerWithTopologyName> members;
    for (const HaproxyServer& server : section.servers) {
      if (!server.receives_traffic()) {
        warnings_.add(server.name.span,
                      "skipped server {}: disabled or weight 0, so it receives no requests",
                      server.name.text);
        continue;
      }
      const HaproxyProxySection* const listener = router_.section_listening_at(server);
      const HaproxyProxySection* const target = router_.chained_backend_of(server);
      if (listener == nullptr || listener == &section) {
        members.push_back({&server, machine_mapper_->find_or_add_component(section, server)});
      } else if (target != nullptr && target != &section) {
        const std::string name = server_or_group_name(*target);
        if (!name.empty()) members.push_back({&server, name});
      }
    }
    std::stable_partition(members.begin(), members.end(), [](const ServerWithTopologyName& member) {
      return !member.server->options.is_backup;
    });
    return members;
  }

  /// Returns the section's only server, else its group; "" if sections forward in a cycle.
  std::string server_or_group_name(const HaproxyProxySection& section) {
    const auto is_serving = [](const HaproxyServer& server) { return server.receives_traffic(); };
    if (std::ranges::count_if(section.servers, is_serving) == 1) {
      return machine_mapper_->find_or_add_component(
          section, *std::ranges::find_if(section.servers, is_serving));
    }
    add_group(section);
    return group_name_of(section);
  }

  /// Returns the name of the section's group, or "" if the group has not been added.
  std::string group_name_of(const HaproxyProxySection& section) const {
    const auto found = group_by_section_.find(&section);
    return found == group_by_section_.end() ? "" : found->second;
  }

  /// Returns the member names without duplicates, and warns if a machine is listed twice.
  std::vector<std::string> unique_member_names(const std::vector<ServerWithTopologyName>& members) {
    std::vector<std::string> names;
    std::set<std::string_view> seen;
    for (const ServerWithTopologyName& member : members) {
      if (seen.insert(member.name).second) {
        names.push_back(member.name);
      } else {
        warnings_.add(member.server->name.span,
                      "server {} has the same address as another server in its section: imported "
                      "as one member",
                      member.server->name.text);
      }
    }
    return names;
  }

  /// Which servers of a backend take requests: all, a database's elected primary, a service's
  /// active node, or a fixed primary whose `backup` server does not replicate writes back to it.
  enum class GroupKind : unsigned char {
    load_balanced,
    elected_primary,
    active_standby,
    primary_with_backup
  };

  static GroupKind classify_group(const HaproxyProxySection& section,
                                  const BackendToGroupTranslator& translator,
                                  const std::vector<ServerWithTopologyName>& members,
                                  std::size_t member_count) {
    if (member_count < 2) return GroupKind::load_balanced;
    const RolePassingCheck passing_role =
        translator.role_that_passes_check(*members.front().server);
    const bool is_database_backend = is_database(section);
    if (passing_role == RolePassingCheck::primary) {
      return is_database_backend || section.settings.is_tcp_mode ? GroupKind::elected_primary
                                                                 : GroupKind::active_standby;
    }
    if (passing_role == RolePassingCheck::active)
      return is_database_backend ? GroupKind::elected_primary : GroupKind::active_standby;
    const auto active_count = std::ranges::count_if(
        members, [](const auto& member) { return !member.server->options.is_backup; });
    return is_database_backend && active_count < 2 && !is_multi_primary(section, translator)
               ? GroupKind::primary_with_backup
               : GroupKind::load_balanced;
  }

  static bool have_common_name(const std::vector<std::string>& a,
                               const std::vector<std::string>& b) {
    return std::ranges::any_of(
        a, [&](const std::string& name) { return std::ranges::find(b, name) != b.end(); });
  }

  void add_group(const HaproxyProxySection& section) {
    if (!group_by_section_.emplace(&section, "").second) return;
    const std::vector<ServerWithTopologyName> members = members_of(section);
    if (members.empty()) {
      group_by_section_.erase(&section);
      return;
    }
    DraftGroup group;
    group.members = unique_member_names(members);
    const BackendToGroupTranslator translator = translator_for(section);
    GroupKind kind = classify_group(section, translator, members, group.members.size());
    if (kind != GroupKind::load_balanced) {
      // A component can be in only one failover group, so backends of one cluster share a group.
      for (const DraftGroup& other : draft_.groups) {
        const bool has_roles =
            other.policy == "primary_replica" || other.policy == "active_standby";
        if (!has_roles || !have_common_name(group.members, other.members)) continue;
        if (group.members == other.members ||
            (kind != GroupKind::primary_with_backup &&
             std::is_permutation(group.members.begin(), group.members.end(), other.members.begin(),
                                 other.members.end()))) {
          group_by_section_[&section] = other.name;
          return;
        }
        kind = GroupKind::load_balanced;
      }
    }
    group.name = unique_group_name(section);
    group_by_section_[&section] = group.name;
    const EffectiveHealthCheck effective =
        translator.effective_health_check(*members.front().server);
    if (kind == GroupKind::elected_primary) configure_elected_primary(section, effective, group);
    if (kind == GroupKind::active_standby) configure_active_standby(section, effective, group);
    if (kind == GroupKind::primary_with_backup)
      configure_primary_with_backup(section, translator, members, group);
    if (kind == GroupKind::load_balanced)
      configure_load_balanced(section, translator, members, group);
    if (group.members.size() > 1) translator.warn_of_stuck_sessions(members);
    draft_.groups.push_back(std::move(group));
  }

  /// Returns the section's name, with "-servers" appended if a component already has that name.
  std::string unique_group_name(const HaproxyProxySection& section) const {
    const bool is_taken = std::ranges::any_of(
        draft_.components, [&](const auto& it) { return it.name == section.name.text; });
    return draft_.unique_name(is_taken ? section.name.text + "-servers" : section.name.text);
  }

  /// Configures a cluster that elects its own primary, which HAProxy finds by health checks.
  void configure_elected_primary(const HaproxyProxySection& section,
                                 const EffectiveHealthCheck& effective, DraftGroup& group) {
    const DatabaseFailoverDefaults election = election_defaults_for(effective);
    imported_.assumes_failover_times = true;
    group.comment = fmt::format(
        "only the primary passes the health check; failover uses the defaults of {} (assumed)",
        election.product_name);
    group.policy = "primary_replica";
    group.settings = {{"replication", election.replication_yaml},
                      {"detection", election.failure_detection_yaml},
                      {"failover", format_exact_duration(election.promotion_s +
                                                         effective.options->rise *
                                                             effective.options->check_interval_s)}};
    warnings_.add(section.name.span,
                  "the health checks of {} select a cluster's primary; this file does not describe "
                  "the election, so default failover times are used",
                  section.name.text);
  }

  /// Configures a service with one active node, such as Vault, HDFS, YARN or HBase.
  void configure_active_standby(const HaproxyProxySection& section,
                                const EffectiveHealthCheck& effective, DraftGroup& group) {
    imported_.assumes_failover_times = true;
    // The 10 s detection delay is the default of `ha.zookeeper.session-timeout.ms` in Hadoop 3.4.
    group.comment =
        "only the active member passes the health check; failover starts after 10 s (assumed)";
    group.policy = "active_standby";
    group.settings = {{"detection", "{delay: {down: 10s}}"},
                      {"failover", format_exact_duration(effective.options->rise *
                                                         effective.options->check_interval_s)}};
    warnings_.add(section.name.span,
                  "the health checks of {} select a single active member; this file does not say "
                  "how it is chosen, so default failover times are used",
                  section.name.text);
  }

  /// Configures a database with `backup` servers. Writes that a backup accepts count as lost.
  void configure_primary_with_backup(const HaproxyProxySection& section,
                                     const BackendToGroupTranslator& translator,
                                     const std::vector<ServerWithTopologyName>& members,
                                     DraftGroup& group) {
    group.policy = "primary_replica";
    group.settings = {{"replication", "{lag: 100ms}"},
                      {"promotion", "none"},
                      {"failback", "automatic"},
                      {"detection", translator.format_failure_detection(members)}};
    DraftGroup alternative = group;
    alternative.policy = "active_active";
    alternative.settings = translator.group_settings(members, group.members);
    warnings_.add(section.name.span,
                  "the model assumes that writes to a backup server of {} are lost on failback, "
                  "because they are not replicated back to the primary",
                  section.name.text,
                  Message("write {} in the topology", alternative.to_inline_yaml()));
  }

  void configure_load_balanced(const HaproxyProxySection& section,
                               const BackendToGroupTranslator& translator,
                               const std::vector<ServerWithTopologyName>& members,
                               DraftGroup& group) {
    group.policy = "active_active";
    if (group.members.size() < 2) return;  // a single member needs no balancing settings
    imported_.balanced_sections.insert(index_of(section));
    std::set<std::string> active_members;
    for (const ServerWithTopologyName& member : members) {
      if (!member.server->options.is_backup) active_members.insert(member.name);
    }
    const auto requested = static_cast<std::size_t>(router_.min_servers_before_fallback(section));
    const std::size_t min_healthy = std::min(requested, active_members.size());
    if (min_healthy > 1) group.settings.emplace_back("min_healthy", std::to_string(min_healthy));
    if (requested > std::max<std::size_t>(1, min_healthy)) {
      warnings_.add(section.name.span,
                    "an 'nbsrv' rule requires more active servers than exist in {}: the model "
                    "requires all of them",
                    section.name.text);
    }
    for (auto& setting : translator.group_settings(members, group.members))
      group.settings.push_back(std::move(setting));
    if (translator.role_that_passes_check(*members.front().server) == RolePassingCheck::replicas) {
      warnings_.add(section.name.span,
                    "only replicas pass the health checks of {}, but in the model the primary also "
                    "serves requests",
                    section.name.text);
    }
  }

  const HaproxyConfig& config_;
  TopologyDraft& draft_;
  GroupedWarnings& warnings_;
  HaproxyRouteFinder router_;
  std::optional<ServerToComponentMapper> machine_mapper_;
  std::map<const HaproxyProxySection*, std::string> group_by_section_;
  ImportedBackends imported_;
};

}  // namespace

ImportedBackends add_haproxy_to_draft(const HaproxyConfig& config, TopologyDraft& draft,
                                      GroupedWarnings& warnings, const EdgeLookup& edge_of) {
  return HaproxyDraftBuilder(config, draft, warnings).build(edge_of);
}

}  // namespace nines
