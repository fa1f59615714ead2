// `TopologyBuilder` turns a `ResolvedDocument` (see resolve.hpp) into a `Topology`, which
// validate.hpp then checks. Start reading this folder at `TopologyBuilder::load` in
// loader_read.cpp. The other loader_*.cpp files resolve names, hosts, request paths, faults,
// maintenance and repairs; on_call.cpp reads alerts.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "topologies/document/topology.hpp"
#include "topologies/reading/shard_placement.hpp"

namespace nines {

class TopologyBuilder {
 public:
  TopologyBuilder(ResolvedDocument resolved, Diagnostics& diagnostics)
      : diagnostics_(diagnostics),
        document_(*(topology_.resolved_document =
                        std::make_shared<const ResolvedDocument>(std::move(resolved)))) {}

  /// Resolves all names and validates the topology.
  Topology load();
  /// Skips validation. Use it only on a validated document from which keys have since been removed.
  Topology load_unchecked();

 private:
  void build_topology();
  /// Completes and returns the topology. `facts` has one entry per group, or is empty after errors.
  Topology finish_topology(const std::vector<GroupFacts>& facts);
  void add_components(const std::string& section);
  void add_groups();
  /// True if the document declares this group, even an invalid one that was already reported.
  bool is_group_name(const std::string& name) const {
    return std::ranges::count(document_.declared_group_names, name) > 0;
  }

  void read_crews_objectives_and_costs();

  void resolve_currency();

  /// Resolves one name, pattern or `domain:` set. A sharded group yields all its shards.
  std::vector<ComponentOrGroupRef> resolve_selector(const LocatedName& name);
  /// Returns the components, links and domains that the `of` key lists, once each, groups expanded.
  std::vector<std::size_t> components_listed_in_of_key(const Settings& settings);
  /// Returns the maintenance or experiment that `entry` declares, with its members resolved.
  PlannedWork make_maintenance_or_experiment(const ResolvedEntry& entry);
  void check_conflicting_schedule_keys();
  void read_scripted_faults();
  bool add_scripted_fault(const ResolvedEntry& entry, std::size_t c);

  /// For each component: the groups that it belongs to, and the components that may run on it.
  struct GroupsAndGuestsByComponent {
    std::vector<std::vector<std::size_t>> groups;
    std::vector<std::vector<std::size_t>> guests;
  };
  void read_maintenance();
  bool add_drainable_domain_members(PlannedWork& work);
  bool can_be_drained(std::size_t c, const std::set<std::size_t>& domain_members,
                      const GroupsAndGuestsByComponent& uses) const;
  bool check_policy_allows_maintenance(const TopologyGroup& group, SourceSpan span);
  void check_group_maintenance(const Settings& work, std::size_t group);
  void check_rollout_sizes(const PlannedWork& work);
  void read_experiments();
  void read_alerts();
  void read_alert(const ResolvedEntry& entry);
  void check_alert_dependencies(const TopologyAlert& alert, const std::string& crew);
  void check_alert_metric(const TopologyAlert& alert, const LocatedName& name, const char* metric);
  void check_clients_follow_delays_match(const PlannedWork& work);
  void check_disruption_budgets();
  void check_human_error();
  void check_repairs();
  void check_self_dependent_repairs();
  void check_rolling_update_limits(const Settings& work, const TopologyGroup& group);
  const TopologyGroup* find_group_blocking_maintenance(const TopologyGroup& group) const;

  void check_layout_section_names();

  std::vector<std::string> component_names() const;
  /// Returns the names of the components that can be group members.
  std::vector<std::string> possible_member_names() const;

  std::vector<std::string> component_names_with_role(NetworkRole category) const;

  /// Reports an unknown name once. Does nothing if invalid components were already reported.
  void report_unknown_name(const LocatedName& name, const std::string& noun,
                           const std::function<std::vector<std::string>()>& names);

  /// Returns the named domain, or reports an error. The hint never suggests `excluded`.
  std::optional<std::size_t> find_domain(const LocatedName& name, const std::string& excluded = {});

  std::vector<LocatedName> expand_domain_globs(const std::vector<LocatedName>& names) const;
  void assign_domains();

  void add_to_domain(TopologyComponent& component, const LocatedName& name);

  /// Returns the components that a name, pattern or `domain:` set matches, or reports an error.
  /// Patterns and sets skip links and domains. For a link, the hint never suggests `other_end`.
  std::vector<std::size_t> find_components(const LocatedName& name,
                                           const std::string& other_end = {});

  /// Resolves the ends of links. A link to a pattern or set expands into one link per match.
  void resolve_links();
  std::string link_ends_hint(const std::vector<LocatedName>& ends) const;

  bool check_link_end(std::size_t c, const LocatedName& name);

  /// Removes each link to a glob, now replaced by one per match, and renumbers the components.
  void drop_links_replaced_by_expansion();

  /// Resolves a name, as in `depends_on`, to one component, domain or group; nullopt if that fails.
  std::optional<ComponentOrGroupRef> resolve_dependency(const LocatedName& name,
                                                        bool report_errors);

  /// Reads `depends_on` and `depends_on_any`. In a name range, only the first component reports
  /// errors.
  std::vector<AnyOfDependency> read_dependencies(const Settings& settings, bool report_errors);

  /// Resolves the names in the settings of components and groups: dependencies, hosts, witnesses.
  void resolve_references();

  /// Returns the components that `names` match, once each, and in name order within a pattern.
  std::vector<std::size_t> find_hosts(const std::vector<LocatedName>& names);
  void resolve_hosts(TopologyComponent& component);

  void resolve_failover_rules();
  /// Replaces the patterns and sets in the group's `failover_to` with the names of its members.
  void expand_failover_targets(TopologyGroup& group);
  /// Resolves a name or pattern to components, domains or an unsharded group, or reports an error.
  std::vector<ComponentOrGroupRef> resolve_failover_dependencies(const LocatedName& name);
  std::vector<std::vector<ComponentOrGroupRef>> resolve_fencing_levels(std::size_t c);

  void resolve_members();
  void assign_initial_hosts();
  void set_initial_host(TopologyComponent& component, const LocatedName& host,
                        const std::vector<std::size_t>& candidates);
  void check_scheduled_capacity_change(const Settings& work, const TopologyGroup& group);
  bool check_maintainable(const TopologyGroup& group, const LocatedName& name);
  void assign_racks(ShardKeyPlacement& placement) const;
  void place_shard(TopologyGroup& group);
  /// Reports that `name` is a sharded group where an unsharded one is required.
  void report_sharded_group_not_allowed(const LocatedName& name);
  void resolve_replication_streams();

  void add_members(TopologyGroup& group, const LocatedName& name,
                   std::set<ComponentOrGroupRef>& added);

  void read_services();

  void read_request_paths(TopologyService& service, const Settings& s);

  /// True if a group in `steps` serves reads differently from writes.
  bool routes_reads_separately(const std::vector<RequestStep>& steps) const;
  /// Returns true if `queue` belongs on `path`. Reports a misplaced or useless queue.
  bool check_queue_on_path(const TopologyService& service, const std::string& queue,
                           const RequestPath& path, bool is_alone_in_step, bool is_last_step);
  /// Returns true if `cache` belongs on `path`. Reports a misplaced or useless cache.
  bool check_cache_on_path(const TopologyService& service, const std::string& cache,
                           const RequestPath& path, bool is_alone_in_step, bool is_last_step);
  void add_request_path(TopologyService& service, RequestClass requests,
                        std::vector<RequestStep> steps, double offered_per_s);
  /// Adds `path` to `service`: one copy per shard if a step is sharded.
  void add_request_path_per_shard(TopologyService& service, RequestPath path);
  /// Returns the group indices of all shards of `g` in order, or just `g` if it is not sharded.
  std::vector<std::size_t> shards_of(std::size_t g) const;
  void assign_shard_names();
  std::vector<RequestStep> read_request_steps(const TopologyService& service, const Settings& s,
                                              const std::string& key);

  /// Returns the named group, or reports an error. The hint never suggests a name in `excluded`.
  std::optional<std::size_t> find_group(const LocatedName& name,
                                        const std::set<std::string>& excluded = {});

  Diagnostics& diagnostics_;
  Topology topology_;
  const ResolvedDocument& document_;
  std::map<std::string, std::size_t> component_by_name_;
  std::map<std::size_t, std::vector<std::size_t>> members_by_domain_;
  std::map<std::string, std::size_t> group_by_name_;
  std::map<std::string, std::vector<std::size_t>> hosts_by_names_;  ///< cache of `find_hosts`
  ShardPlacement shard_placement_;  ///< for the sharded group that is being resolved
  /// Offset and message of each unknown name reported, so that a name range reports it once.
  std::set<std::pair<std::uint32_t, std::string>> reported_unknown_names_;
};

}  // namespace nines
