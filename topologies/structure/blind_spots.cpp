#include "topologies/structure/blind_spots.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

class CommonCauses {
 public:
  explicit CommonCauses(const Topology& topology) : topology_(topology) {
    const auto strike_together = [&](const auto& members) {
      for (const std::vector<std::size_t>& member : members)
        struck_.insert(member.begin(), member.end());
    };
    for (const TopologyWork& work : topology.work) {
      if (work.settings.has("bad")) strike_together(work.members);
    }
    for (const TopologyGroup& group : topology.groups) {
      const Settings& s = group.settings;
      if (s.has("mistakes") && s.record("mistakes").text("strikes") == "all") {
        strike_together(std::array{group.components()});
      }
    }
  }

  /// Whether the component, or anything that it cannot do without, has a failure mode.
  bool may_fail(std::size_t component) const { return !causes_of({false, component}).empty(); }

  /// None: fewer than two of its members may fail.
  std::optional<bool> is_shared_in(const TopologyGroup& group) const {
    std::set<std::size_t> seen;
    std::size_t failing = 0;
    for (const Ref member : group.members) {
      const std::set<std::size_t> causes = causes_of(member);
      if (!causes.empty()) ++failing;
      for (const std::size_t cause : causes) {
        if (!seen.insert(cause).second) return true;
      }
    }
    if (failing < 2) return std::nullopt;
    return !group.needs.empty();
  }

 private:
  static constexpr std::size_t kPeople = SIZE_MAX;  ///< as a cause: releases and mistakes

  /// Components with a failure mode among the member and all that it needs, at any depth.
  std::set<std::size_t> causes_of(Ref member) const {
    std::set<std::size_t> seen;
    std::set<std::size_t> causes;
    std::vector<std::size_t> open = topology_.leaves_of(member);
    while (!open.empty()) {
      const std::size_t c = open.back();
      open.pop_back();
      if (!seen.insert(c).second) continue;
      const TopologyComponent& component = topology_.components[c];
      if (!component.failures().empty()) causes.insert(c);
      if (struck_.contains(c)) causes.insert(kPeople);
      append(open, component.domains);
      if (!component.hosts.empty()) open.push_back(component.hosts[component.first_host]);
      for (const Clause& clause : component.needs) {
        for (const Ref needed : clause) append(open, topology_.leaves_of(needed));
      }
    }
    return causes;
  }

  const Topology& topology_;
  std::set<std::size_t> struck_;
};

}  // namespace

Happenings happenings_in(const Topology& topology) {
  Happenings has;
  for (const TopologyWork& work : topology.work)
    (work.settings.has("bad") ? has.releases : has.work) = true;
  for (const TopologyComponent& component : topology.components) {
    for (const Entry& mode : component.failures())
      has.work = has.work || mode.settings.has("replaced");
  }
  for (const TopologyGroup& group : topology.groups)
    has.mistakes = has.mistakes || group.settings.has("mistakes");
  for (const TopologyService& service : topology.services) {
    has.surges = has.surges || !service.settings.table("surges").empty();
    has.growth = has.growth || service.settings.given("growth");
  }
  has.experiments = !topology.experiments.empty();
  has.faults = !topology.faults.empty();
  return has;
}

BlindSpots blind_spots_of(const Topology& topology) {
  BlindSpots spots;
  const CommonCauses causes(topology);
  std::set<std::size_t> shared;  // that others are in, need or send through
  const bool networked = topology.networked();
  bool surroundings_fail = false;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    shared.insert(component.domains.begin(), component.domains.end());
    if (component.is(Part::forwarder) && networked) shared.insert(c);
    surroundings_fail = surroundings_fail || ((component.forwards || component.is(Part::link)) &&
                                              networked && !component.failures().empty());
  }
  for (const Ref needed : topology.needed()) {
    if (!needed.group) shared.insert(needed.index);
  }
  for (const std::size_t c : shared) {
    const TopologyComponent& component = topology.components[c];
    const bool fails = component.is(Part::domain)
                           ? !component.failures().empty() || !component.needs.empty()
                           : causes.may_fail(c);
    surroundings_fail = surroundings_fail || (fails && component.is(Part::domain));
    if (!fails) spots.never_fail.push_back(component.own_name());
  }
  bool any_shared = surroundings_fail;
  for (const TopologyGroup& group : topology.groups) {
    const std::optional<bool> is_shared = causes.is_shared_in(group);
    any_shared = any_shared || is_shared == true;
    if (group.shard && group.shard->number == 0 && group.shard->mixed &&
        group.shard->mixed->racks > 1 && !group.settings.has("placement"))
      spots.assumed_rack_aware.push_back(group.whole_name());
    if (is_shared == false && (!group.shard || group.shard->number == 0))
      spots.independent.push_back(&group);
  }
  spots.nothing_fails_together = !any_shared && !spots.independent.empty();
  return spots;
}

}  // namespace nines
