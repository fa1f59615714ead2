// The loader: from a resolved document to a topology. loader_read.cpp reads the sections,
// loader_names.cpp finds what names mean, loader_paths.cpp which way requests take,
// loader_planned.cpp and loader_work.cpp what happens on purpose.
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
  Loader(Resolved resolved, Diagnostics& diagnostics)
      : diagnostics_(diagnostics),
        resolved_(*(topology_.resolved = std::make_shared<const Resolved>(std::move(resolved)))) {}

  /// Finds what all names mean, and checks everything.
  Topology load();
  /// The same without checks, of a document that has had them and has only lost keys since.
  Topology load_unchecked();

 private:
  void link();
  /// `facts`: of its groups; none of a draft.
  Topology finish(const std::vector<GroupFacts>& facts);
  void add_components(const std::string& section);
  void add_groups();
  /// Also one that is too wrong to be read: it has its own message.
  bool is_group(const std::string& name) const {
    return std::ranges::count(resolved_.group_names, name) > 0;
  }

  void read_sections();

  void find_currency();

  /// What one name, pattern or set of a selection means; of a group all shards.
  std::vector<Ref> selected(const NamedAt& name);
  std::vector<std::size_t> parts_of(const Settings& planned);
  /// Work or an experiment, with its members.
  TopologyWork planned_on(const ResolvedMap& entry);
  void check_schedules();
  void read_faults();
  bool add_fault(const ResolvedMap& entry, std::size_t part);

  /// By component: the groups that it is in, and the components that may run on it.
  struct Places {
    std::vector<std::vector<std::size_t>> groups;
    std::vector<std::vector<std::size_t>> guests;
  };
  void read_work();
  bool take_parts(TopologyWork& work);
  bool can_hand_over(std::size_t c, const std::set<std::size_t>& inside,
                     const Places& places) const;
  bool may_leave(const TopologyGroup& group, Place place);
  void fits_group(const Settings& work, std::size_t group);
  void counts_fit(const TopologyWork& work);
  void read_experiments();
  void read_alerts();
  void read_alert(const ResolvedMap& entry);
  void check_monitoring(const TopologyAlert& alert, const std::string& crew);
  void check_watched(const TopologyAlert& alert, const NamedAt& name, const char* rule);
  void clients_follow_alike(const TopologyWork& work);
  void check_budgets();
  void check_mistakes();
  void check_repairs();
  void check_repairs_that_need_themselves();
  void pace_fits(const Settings& work, const TopologyGroup& group);
  const TopologyGroup* other_role(const TopologyGroup& group) const;

  void check_layout();

  std::vector<std::string> component_names() const;
  /// Of those that may serve in a group.
  std::vector<std::string> member_names() const;

  std::vector<std::string> names_of(Part part) const;

  /// A name that means nothing. One that stands in a section that is wrong has its message there.
  void no_such(const NamedAt& name, const std::string& noun,
               const std::function<std::vector<std::string>()>& names);

  /// `own`: the domain that lies in it, and cannot be it.
  std::optional<std::size_t> domain_called(const NamedAt& name, const std::string& own = {});

  void place_components();

  void place(TopologyComponent& component, const NamedAt& name);

  /// The components that a name, a pattern or a set stands for; sets and patterns leave out links
  /// and domains.
  /// `beside`: the other end of a link, which cannot be this one.
  std::vector<std::size_t> components_called(const NamedAt& name, const std::string& beside = {});

  /// Finds the ends of links. One whose other end is a pattern or a set is one link to each of it.
  void join_links();
  std::string hint_of_ends(const std::vector<NamedAt>& ends) const;

  bool can_be_linked(std::size_t c, const NamedAt& name);

  /// Links that stand for many have been replaced by those: they go, and indices move up.
  void drop_replaced_links();

  /// What a name in `needs` means.
  std::optional<Ref> needed(const NamedAt& name, bool tell);

  /// `tell`: of components that one key stands for, the first tells what is wrong.
  std::vector<Clause> clauses_of(const Settings& settings, bool tell);

  void find_needs();

  void find_hosts(TopologyComponent& component);

  void find_members();
  void find_first_hosts();
  void start_on(TopologyComponent& component, const NamedAt& host,
                const std::vector<std::size_t>& there);
  void size_fits(const Settings& work, const TopologyGroup& group);
  bool may_be_worked_on(const TopologyGroup& group, const NamedAt& name);
  void find_racks(MixedKeys& keys) const;
  void place_shard(TopologyGroup& group);
  /// A group with shards where one that is whole is expected.
  void no_shards_here(const NamedAt& name);
  void find_streams();

  void add_members(TopologyGroup& group, const NamedAt& name, std::set<Ref>& seen);

  void read_services();

  void read_paths(TopologyService& service, const Settings& s);

  bool reads_apart(const std::vector<TopologyStep>& steps) const;
  /// Whether a queue, or a cache, is part of a path; what is wrong with it is told.
  bool may_queue(const TopologyService& service, const std::string& queue, const TopologyPath& path,
                 bool alone, bool last);
  bool may_cache(const TopologyService& service, const std::string& cache, const TopologyPath& path,
                 bool alone, bool last);
  void add_path(TopologyService& service, Requests requests, std::vector<TopologyStep> steps,
                double offered_per_s);
  /// The same for each shard, where a step is of shards.
  void spread(TopologyService& service, TopologyPath path);
  /// All shards of a group, in order; of one without shards itself.
  std::vector<std::size_t> shards_of(std::size_t g) const;
  void name_shards();
  std::vector<TopologyStep> steps_of(const TopologyService& service, const Settings& s,
                                     const std::string& key);

  /// The group of that name; without one, none and a message.
  /// `taken`: names that it cannot have.
  std::optional<std::size_t> group_called(const NamedAt& name,
                                          const std::set<std::string>& taken = {});

  Diagnostics& diagnostics_;
  Topology topology_;
  const Resolved& resolved_;
  std::map<std::string, std::size_t> component_of_;
  std::map<std::size_t, std::vector<std::size_t>> members_of_;  ///< by domain
  std::map<std::string, std::size_t> group_of_;
  ShardPlacement placement_;  ///< of the group whose shards are being placed
  /// Where a name was not found, with the message: all components of a range have the same.
  std::set<std::pair<std::uint32_t, std::string>> unknown_;
};

}  // namespace nines
