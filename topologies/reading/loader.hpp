// `Loader` turns a `Resolved` document (see resolve.hpp) into a `Topology`, which validate.hpp then
// checks. Start reading this folder at `Loader::load` in loader_read.cpp. The other loader_*.cpp
// files resolve names, request paths, faults, maintenance and repairs; on_call.cpp reads alerts.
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

class Loader {
 public:
  Loader(ResolvedDocument resolved, Diagnostics& diagnostics)
      : diagnostics_(diagnostics),
        resolved_(*(topology_.resolved =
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
    return std::ranges::count(resolved_.group_names, name) > 0;
  }

  void read_sections();

  void resolve_currency();

  /// Resolves one name, pattern or `domain:` set. A sharded group yields all its shards.
  std::vector<EntityRef> resolve_selector(const LocatedName& name);
  /// Returns the components, links and domains that `of` selects, each once, with groups expanded.
  std::vector<std::size_t> selected_components(const Settings& settings);
  /// Returns the maintenance or experiment that `entry` declares, with its members resolved.
  PlannedWork make_planned_event(const ResolvedMap& entry);
  void check_schedules();
  void read_faults();
  bool add_fault(const ResolvedMap& entry, std::size_t c);

  /// For each component: the groups that it belongs to, and the components that may run on it.
  struct ComponentUses {
    std::vector<std::vector<std::size_t>> groups;
    std::vector<std::vector<std::size_t>> guests;
  };
  void read_maintenance();
  bool expand_selection(PlannedWork& work);
  bool can_hand_over(std::size_t c, const std::set<std::size_t>& inside,
                     const ComponentUses& uses) const;
  bool check_members_can_leave(const TopologyGroup& group, SourceSpan place);
  void check_group_maintenance(const Settings& work, std::size_t group);
  void check_member_counts(const PlannedWork& work);
  void read_experiments();
  void read_alerts();
  void read_alert(const ResolvedMap& entry);
  void check_alert_dependencies(const TopologyAlert& alert, const std::string& crew);
  void check_alert_metric(const TopologyAlert& alert, const LocatedName& name, const char* metric);
  void check_clients_follow(const PlannedWork& work);
  void check_disruption_budgets();
  void check_human_error();
  void check_repairs();
  void check_self_dependent_repairs();
  void check_rolling_limits(const Settings& work, const TopologyGroup& group);
  const TopologyGroup* find_conflicting_group(const TopologyGroup& group) const;

  void check_layout();

  std::vector<std::string> component_names() const;
  /// Returns the names of the components that can be group members.
  std::vector<std::string> member_names() const;

  std::vector<std::string> names_of(NetworkRole category) const;

  /// Reports an unknown name once. Does nothing if invalid components were already reported.
  void report_unknown_name(const LocatedName& name, const std::string& noun,
                           const std::function<std::vector<std::string>()>& names);

  /// Returns the named domain, or reports an error. The hint never suggests `excluded`.
  std::optional<std::size_t> find_domain(const LocatedName& name, const std::string& excluded = {});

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

  /// Removes the links that were expanded into several, and renumbers the components.
  void drop_expanded_links();

  /// Resolves a name, as in `needs`, to one component, domain or group; nullopt if that fails.
  std::optional<EntityRef> resolve_dependency(const LocatedName& name, bool report_errors);

  /// Reads `needs` and `needs_any`. Within a range, only the first component reports errors.
  std::vector<AnyOfDependency> read_dependencies(const Settings& settings, bool report_errors);

  /// Resolves the names in the settings of components and groups: dependencies, hosts, witnesses.
  void resolve_references();

  void resolve_hosts(TopologyComponent& component);

  void resolve_members();
  void assign_first_hosts();
  void set_first_host(TopologyComponent& component, const LocatedName& host,
                      const std::vector<std::size_t>& candidates);
  void check_resize(const Settings& work, const TopologyGroup& group);
  bool check_maintainable(const TopologyGroup& group, const LocatedName& name);
  void assign_racks(ShardKeyPlacement& keys) const;
  void place_shard(TopologyGroup& group);
  /// Reports that `name` is a sharded group where an unsharded one is required.
  void report_unexpected_shards(const LocatedName& name);
  void resolve_streams();

  void add_members(TopologyGroup& group, const LocatedName& name, std::set<EntityRef>& added);

  void read_services();

  void read_paths(TopologyService& service, const Settings& s);

  /// True if a group in `steps` serves reads differently from writes.
  bool splits_reads(const std::vector<RequestStep>& steps) const;
  /// Returns true if `queue` belongs on `path`. Reports a misplaced or useless queue.
  bool accept_queue(const TopologyService& service, const std::string& queue,
                    const RequestPath& path, bool is_alone, bool is_last);
  /// Returns true if `cache` belongs on `path`. Reports a misplaced or useless cache.
  bool accept_cache(const TopologyService& service, const std::string& cache,
                    const RequestPath& path, bool is_alone, bool is_last);
  void add_path(TopologyService& service, RequestClass requests, std::vector<RequestStep> steps,
                double offered_per_s);
  /// Adds `path` to `service`: one copy per shard if a step is sharded.
  void add_shard_paths(TopologyService& service, RequestPath path);
  /// Returns the group indices of all shards of `g` in order, or just `g` if it is not sharded.
  std::vector<std::size_t> shards_of(std::size_t g) const;
  void name_shards();
  std::vector<RequestStep> read_steps(const TopologyService& service, const Settings& s,
                                      const std::string& key);

  /// Returns the named group, or reports an error. The hint never suggests a name in `excluded`.
  std::optional<std::size_t> find_group(const LocatedName& name,
                                        const std::set<std::string>& excluded = {});

  Diagnostics& diagnostics_;
  Topology topology_;
  const ResolvedDocument& resolved_;
  std::map<std::string, std::size_t> component_by_name_;
  std::map<std::size_t, std::vector<std::size_t>> members_by_domain_;
  std::map<std::string, std::size_t> group_by_name_;
  ShardPlacement placement_;  ///< of the sharded group that is being resolved
  /// Offset and message of each unknown name reported, so that a range reports it only once.
  std::set<std::pair<std::uint32_t, std::string>> reported_names_;
};

}  // namespace nines
