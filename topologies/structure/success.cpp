#include "topologies/structure/success.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "models/policies/policy_keys.hpp"
#include "topologies/structure/reach.hpp"

namespace nines {
namespace {

constexpr int kDeepestNeeds = 64;  // needs in needs

bool is_domain_only(const Topology& topology, const Clause& clause) {
  return std::all_of(clause.begin(), clause.end(), [&](Ref ref) {
    return !ref.group && topology.components[ref.index].is(Part::domain);
  });
}

}  // namespace

/// Who is usable, and who reaches whom; by component.
struct Success::Given {
  std::function<bool(std::size_t)> usable;
  std::function<bool(std::size_t, std::size_t)> reach;
};

Success::Success(const Topology& topology, std::size_t service, WiringPtr wiring)
    : topology_(topology),
      service_(topology.services[service]),
      wiring_(wiring ? std::move(wiring) : std::make_shared<const Wiring>(topology)),
      end_of_(topology.components.size(), -1) {
  add_end(service_.from);
  add_ends_of_clauses(service_.from, service_.needs);
  for (const TopologyPath& path : service_.paths) {
    for (const TopologyStep& step : path.steps) {
      for (const std::size_t g : step.groups) add_ends_of_group(g);
    }
    only_counts_.push_back(only_counts(path));
  }
  if (wiring_->networked) reach_ = std::make_unique<Reach>(*this);
}

Success::~Success() = default;

const std::vector<std::size_t>& Success::carriers() const {
  return reach_ ? reach_->carriers() : wiring_->carriers;
}

bool Success::carries(std::size_t c) const { return reach_ && reach_->carries(c); }

void Success::add_end(std::size_t component) {
  if (end_of_[component] >= 0) return;
  end_of_[component] = static_cast<std::int32_t>(ends_.size());
  ends_.push_back(component);
  add_ends_of_clauses(component, topology_.components[component].needs);
}

void Success::add_ends_of_clauses(std::size_t who, const std::vector<Clause>& clauses) {
  for (const Clause& clause : clauses) {
    if (!is_by_path(who, clause)) continue;
    for (const Ref ref : clause) ref.group ? add_ends_of_group(ref.index) : add_end(ref.index);
  }
}

void Success::add_ends_of_group(std::size_t g) {
  const TopologyGroup& group = topology_.groups[g];
  for (const Ref ref : members_of(g)) {
    ref.group ? add_ends_of_group(ref.index) : add_end(ref.index);
  }
  if (group.witness) add_end(*group.witness);
  for (const Clause& clause : group.needs) {
    for (const Ref ref : clause) ref.group ? add_ends_of_group(ref.index) : add_end(ref.index);
  }
}

bool Success::forwards(std::size_t c) const { return topology_.components[c].forwards; }

/// An end point in a network must reach what it names; power and links are there or not.
bool Success::must_reach(std::size_t who, Ref what) const {
  if (!wiring_->networked) return false;
  const TopologyComponent& of = topology_.components[who];
  if (!of.is(Part::end_point) && !of.is(Part::storage) && !of.is(Part::client)) return false;
  return knows_paths(what);
}

bool Success::knows_paths(Ref what) const {
  if (what.group) return true;
  const TopologyComponent& target = topology_.components[what.index];
  return target.in_graph();
}

/// What a group needs each of its members must reach, whatever it is.
bool Success::group_is_by_path(const Clause& clause) const {
  return wiring_->networked &&
         std::any_of(clause.begin(), clause.end(), [&](Ref ref) { return knows_paths(ref); });
}

bool Success::is_by_path(std::size_t who, const Clause& clause) const {
  return std::any_of(clause.begin(), clause.end(), [&](Ref ref) { return must_reach(who, ref); });
}

std::size_t Success::need_of(std::size_t g, bool reads) const {
  const GroupStructure& structure = topology_.groups[g].structure;
  return reads ? structure.need_for_reads : structure.need;
}

std::vector<int> Success::votes_of(std::size_t g, bool reads) const {
  const TopologyGroup& group = topology_.groups[g];
  const bool reads_any =
      reads && group.settings.has("reads") && group.settings.text("reads") == "any";
  const bool reads_need_fewer = reads && group.structure.need > 1;
  if (!group.structure.counts.empty() && !reads_any && !reads_need_fewer)
    return group.structure.counts;
  return nines::votes_of(topology_.groups[g].settings, members_of(g).size());
}

const std::vector<Ref>& Success::members_of(std::size_t g) const {
  const TopologyGroup& group = topology_.groups[g];
  return group.shard && group.shard->mixed ? group.shard->mixed->members : group.members;
}

bool Success::has_majority(std::size_t g, const std::vector<std::uint8_t>& there,
                           bool witness) const {
  const TopologyGroup& group = topology_.groups[g];
  const std::vector<int> of_each = nines::votes_of(group.settings, there.size());
  std::size_t votes = witness ? 1 : 0;
  for (std::size_t m = 0; m < there.size(); ++m)
    votes += there[m] != 0 ? static_cast<std::size_t>(of_each[m]) : 0;
  return votes >= group.structure.majority;
}

std::size_t Success::count_of(std::size_t g, const std::vector<std::uint8_t>& there,
                              bool reads) const {
  const TopologyGroup& group = topology_.groups[g];
  if (!group.shard || !group.shard->mixed) {
    const std::vector<int> votes = votes_of(g, reads);
    std::size_t count = 0;
    for (std::size_t m = 0; m < there.size(); ++m) {
      if (there[m] != 0) count += static_cast<std::size_t>(votes[m]);
    }
    return count;
  }
  // The worst key has a copy on a missing member in each rack that has one, and further ones as far
  // as a key has several copies in one rack.
  const MixedKeys& keys = *group.shard->mixed;
  std::vector<std::size_t> missing(keys.racks, 0);
  for (std::size_t m = 0; m < there.size(); ++m) missing[keys.rack[m]] += there[m] == 0 ? 1 : 0;
  std::size_t racks = 0;
  std::size_t further = 0;
  for (const std::size_t in_rack : missing) {
    racks += in_rack > 0 ? 1 : 0;
    further += in_rack > 0 ? in_rack - 1 : 0;
  }
  const std::size_t several = keys.copies > keys.racks ? keys.copies - keys.racks : 0;
  return keys.copies - std::min(keys.copies, racks + std::min(further, several));
}

bool Success::works(std::size_t c, const Ups& up) const {
  const TopologyComponent& component = topology_.components[c];
  if (up[c] == 0) return false;
  for (const std::size_t domain : component.domains) {
    if (!works(domain, up)) return false;
  }
  for (const Clause& clause : component.needs) {
    if (!is_domain_only(topology_, clause)) continue;
    if (std::none_of(clause.begin(), clause.end(), [&](Ref ref) { return works(ref.index, up); })) {
      return false;
    }
  }
  return true;
}

bool Success::usable(std::size_t c, const Ups& up) const { return usable_within(c, up, 0); }

bool Success::usable_within(std::size_t c, const Ups& up, int depth) const {
  CHECK(depth < kDeepestNeeds, "needs that go round");
  const TopologyComponent& component = topology_.components[c];
  if (!works(c, up)) return false;
  if (!component.hosts.empty()) {
    // It moves to any that is left, or waits for its own.
    const Settings& runs_on = component.settings->record("runs_on");
    const std::size_t own = component.hosts[component.first_host];
    const bool hosted =
        runs_on.truth("moves")
            ? std::any_of(component.hosts.begin(), component.hosts.end(),
                          [&](std::size_t h) { return usable_within(h, up, depth + 1); })
            : usable_within(own, up, depth + 1);
    if (!hosted) return false;
  }
  for (const Clause& clause : component.needs) {
    if (is_by_path(c, clause)) continue;
    if (std::none_of(clause.begin(), clause.end(), [&](Ref ref) {
          return ref.group ? group_usable(ref.index, up, depth + 1)
                           : usable_within(ref.index, up, depth + 1);
        })) {
      return false;
    }
  }
  return true;
}

/// Enough of its members are usable, paths aside.
bool Success::group_usable(std::size_t g, const Ups& up, int depth) const {
  const TopologyGroup& group = topology_.groups[g];
  std::vector<std::uint8_t> there;
  for (const Ref ref : members_of(g)) {
    const bool is = ref.group ? group_usable(ref.index, up, depth + 1)
                              : usable_within(ref.index, up, depth + 1);
    there.push_back(is ? 1 : 0);
  }
  if (count_of(g, there) < need_of(g)) return false;
  if (!has_majority(g, there, group.witness && usable_within(*group.witness, up, depth + 1)))
    return false;
  return std::all_of(group.needs.begin(), group.needs.end(), [&](const Clause& clause) {
    return group_is_by_path(clause) || std::any_of(clause.begin(), clause.end(), [&](Ref ref) {
             return ref.group ? group_usable(ref.index, up, depth + 1)
                              : usable_within(ref.index, up, depth + 1);
           });
  });
}

bool Success::client_usable(const Ups& up) const {
  for (const Clause& clause : service_.needs) {
    if (is_by_path(service_.from, clause)) continue;
    if (std::none_of(clause.begin(), clause.end(), [&](Ref ref) {
          return ref.group ? group_usable(ref.index, up, 0) : usable(ref.index, up);
        })) {
      return false;
    }
  }
  return usable(service_.from, up);
}

void Success::add_clause_support(const Clause& clause, Seen& seen) const {
  for (const Ref ref : clause) {
    if (!ref.group) {
      add_support(ref.index, true, seen);
      continue;
    }
    add_clause_support(members_of(ref.index), seen);
    if (const auto& witness = topology_.groups[ref.index].witness)
      add_support(*witness, true, seen);
    for (const Clause& inner : topology_.groups[ref.index].needs) add_clause_support(inner, seen);
  }
}

void Success::add_support(std::size_t c, bool needs, Seen& seen) const {
  const auto [known, fresh] = seen.emplace(c, needs);
  if (!fresh && (known->second || !needs)) return;
  known->second = needs;
  const TopologyComponent& component = topology_.components[c];
  for (const std::size_t domain : component.domains) add_support(domain, false, seen);
  for (const Clause& clause : component.needs) {
    if (is_domain_only(topology_, clause) || (needs && !is_by_path(c, clause))) {
      add_clause_support(clause, seen);
    }
  }
  for (const std::size_t host : component.hosts) {
    if (needs) add_support(host, true, seen);
  }
}

namespace {

std::vector<std::size_t> listed(const std::map<std::size_t, bool>& seen) {
  std::vector<std::size_t> list;
  for (const auto& [component, with_needs] : seen) list.push_back(component);
  return list;
}

}  // namespace

std::vector<std::size_t> Success::support_of_works(std::size_t c) const {
  Seen seen;
  add_support(c, false, seen);
  return listed(seen);
}

std::vector<std::size_t> Success::support_of_usable(std::size_t c) const {
  Seen seen;
  add_support(c, true, seen);
  return listed(seen);
}

std::vector<std::size_t> Success::support_of_client() const {
  Seen seen;
  add_support(service_.from, true, seen);
  for (const Clause& clause : service_.needs) {
    if (!is_by_path(service_.from, clause)) add_clause_support(clause, seen);
  }
  return listed(seen);
}

// ---- Chains ----------------------------------------------------------------------------------

namespace {

/// Chains of groups, given what each component says of itself.
class Chains {
 public:
  using Is = std::function<bool(std::size_t)>;
  using Reach = std::function<bool(std::size_t, std::size_t)>;
  Chains(const Success& success, bool reads, const Is& usable, const Reach& reach)
      : success_(success),
        reads_(reads),
        topology_(success.topology()),
        usable_(usable),
        reach_(reach),
        serves_(success.ends().size(), Answer::unknown) {}

  /// A component is usable and has what it must reach.
  bool serves(std::size_t c) {
    Answer& known = serves_[success_.number_of_end(c)];
    if (known == Answer::unknown) {
      known = Answer::no;  // needs that go round are refused by the language
      known = usable_(c) && has(c, topology_.components[c].needs) ? Answer::yes : Answer::no;
    }
    return known == Answer::yes;
  }

  bool has(std::size_t who, const std::vector<Clause>& clauses) {
    return std::all_of(clauses.begin(), clauses.end(), [&](const Clause& clause) {
      return !success_.is_by_path(who, clause) || has_any(who, clause);
    });
  }

  /// The survivors of each group of a path, by component; empty where a group does not stand.
  bool stands(const TopologyPath& path, std::size_t client, std::string* why) {
    std::vector<std::vector<std::set<std::size_t>>> left;  // by step and group
    for (const TopologyStep& step : path.steps) {
      left.emplace_back();
      for (const std::size_t g : step.groups) {
        std::set<std::size_t> leaves;
        collect(g, leaves, reads_);
        left.back().push_back(std::move(leaves));
      }
    }
    if (why != nullptr) {
      for (std::size_t i = 0; i < left.size() && why->empty(); ++i) {
        for (std::size_t k = 0; k < left[i].size() && why->empty(); ++k) {
          const std::size_t g = path.steps[i].groups[k];
          if (path.steps[i].kind != TopologyStep::Kind::any) *why = why_too_few(g, left[i][k]);
        }
      }
    }
    for (bool changed = true; changed;) {
      changed = false;
      for (std::size_t i = 0; i < left.size(); ++i) {
        for (std::size_t k = 0; k < left[i].size(); ++k) {
          std::set<std::size_t> kept;
          for (const std::size_t leaf : left[i][k]) {
            const bool from_before =
                i == 0 ? reach_(client, leaf) : joined(leaf, path.steps[i - 1], left[i - 1]);
            const bool on = i + 1 == left.size() || joined(leaf, path.steps[i + 1], left[i + 1]);
            if (from_before && on) kept.insert(leaf);
          }
          const std::size_t g = path.steps[i].groups[k];
          if (thin(g, kept, reads_) < needed_of(g, reads_)) kept.clear();
          if (kept.size() != left[i][k].size()) {
            left[i][k] = std::move(kept);
            changed = true;
          }
        }
      }
    }
    for (std::size_t i = 0; i < left.size(); ++i) {
      const bool any = path.steps[i].kind == TopologyStep::Kind::any;
      const auto stands = [](const std::set<std::size_t>& leaves) { return !leaves.empty(); };
      if (any ? std::none_of(left[i].begin(), left[i].end(), stands)
              : !std::all_of(left[i].begin(), left[i].end(), stands)) {
        if (why != nullptr && why->empty()) {
          *why = fmt::format("no path from '{}' through all groups is left",
                             topology_.components[client].name);
        }
        return false;
      }
    }
    return true;
  }

 private:
  enum class Answer : unsigned char { unknown, no, yes };

  /// Reached, or attached directly.
  bool at_hand(std::size_t who, std::size_t what) const {
    const TopologyComponent& target = topology_.components[what];
    if (!target.in_graph()) return true;
    return reach_(who, what);
  }

  bool members_reached(std::size_t who, std::size_t g) {
    std::set<std::size_t> leaves;
    collect(g, leaves);
    std::erase_if(leaves, [&](std::size_t leaf) { return !at_hand(who, leaf); });
    return thin(g, leaves) >= needed_of(g);
  }

  bool has_any(std::size_t who, const Clause& clause) {
    return std::any_of(clause.begin(), clause.end(), [&](Ref ref) {
      return ref.group ? members_reached(who, ref.index)
                       : at_hand(who, ref.index) && serves(ref.index);
    });
  }

  /// Whether a serving member must reach the others, so that its callers need only that one.
  bool has_coordinator(std::size_t g) const {
    const TopologyGroup& group = topology_.groups[g];
    return group.structure.is_counted_by_member && !(group.shard && group.shard->mixed) &&
           success_.wiring().networked;
  }
  std::size_t needed_of(std::size_t g, bool reads = false) const {
    return has_coordinator(g) ? 1 : success_.need_of(g, reads);
  }

  /// Empty: enough members of the group serve.
  std::string why_too_few(std::size_t g, std::set<std::size_t> serving) {
    if (thin(g, serving, reads_) >= needed_of(g, reads_)) return {};
    const TopologyGroup& group = topology_.groups[g];
    std::set<std::size_t> usable;
    collect_usable(g, usable);
    const std::size_t count = thin(g, usable, reads_);
    if (count >= success_.need_of(g, reads_))
      return fmt::format("no member of '{}' reaches enough of the others", group.name);
    return fmt::format("'{}' is left with {} of the {} {} that it needs", group.name, count,
                       success_.need_of(g, reads_),
                       group.settings.has("votes") ? "votes" : "members");
  }

  /// Whether a member reaches the votes and the acknowledgements that it needs to serve.
  bool reaches_enough(std::size_t leaf, std::size_t g, bool reads) {
    std::vector<std::uint8_t> there;
    for (const Ref ref : success_.members_of(g)) {
      std::set<std::size_t> below;
      if (ref.group) collect(ref.index, below);
      const bool is = ref.group
                          ? thin(ref.index, below) >= needed_of(ref.index)
                          : serves(ref.index) && (ref.index == leaf || reach_(leaf, ref.index));
      there.push_back(is ? 1 : 0);
    }
    if (has_coordinator(g) && success_.count_of(g, there, reads) < success_.need_of(g, reads))
      return false;
    const TopologyGroup& group = topology_.groups[g];
    const bool any_answers =
        reads && group.settings.has("reads") && group.settings.text("reads") == "any";
    const bool witness = group.witness && serves(*group.witness) && reach_(leaf, *group.witness);
    return any_answers || (reads && group.settings.has("read_quorum")) ||
           success_.has_majority(g, there, witness);
  }

  /// Adds the members that could serve.
  void collect(std::size_t g, std::set<std::size_t>& leaves, bool reads = false) {
    collect_usable(g, leaves);
    if (topology_.groups[g].structure.majority == 0 && !has_coordinator(g)) return;
    std::erase_if(leaves, [&](std::size_t leaf) { return !reaches_enough(leaf, g, reads); });
  }

  void collect_usable(std::size_t g, std::set<std::size_t>& leaves) {
    const TopologyGroup& group = topology_.groups[g];
    for (const Ref ref : success_.members_of(g)) {
      std::set<std::size_t> below;
      if (ref.group) {
        collect(ref.index, below);
      } else if (serves(ref.index)) {
        below.insert(ref.index);
      }
      for (const std::size_t leaf : below) {
        const bool has_all =
            std::all_of(group.needs.begin(), group.needs.end(),
                        [&](const Clause& clause) { return has_any(leaf, clause); });
        if (has_all) leaves.insert(leaf);  // needs of a group are needs of each member
      }
    }
  }

  /// Drops the leaves of groups below that do not stand; how many members of this one are left.
  std::size_t thin(std::size_t g, std::set<std::size_t>& leaves, bool reads = false) const {
    std::vector<std::uint8_t> there;
    for (const Ref ref : success_.members_of(g)) {
      const bool is =
          ref.group ? thin(ref.index, leaves) >= needed_of(ref.index) : leaves.count(ref.index) > 0;
      if (ref.group && !is) drop(ref.index, leaves);
      there.push_back(is ? 1 : 0);
    }
    return success_.count_of(g, there, reads);
  }

  void drop(std::size_t g, std::set<std::size_t>& leaves) const {
    for (const Ref ref : success_.members_of(g)) {
      ref.group ? drop(ref.index, leaves) : static_cast<void>(leaves.erase(ref.index));
    }
  }

  bool joined(std::size_t leaf, const TopologyStep& step,
              const std::vector<std::set<std::size_t>>& groups) const {
    const auto some = [&](const std::set<std::size_t>& leaves) {
      return std::any_of(leaves.begin(), leaves.end(),
                         [&](std::size_t other) { return reach_(leaf, other); });
    };
    return step.kind == TopologyStep::Kind::any ? std::any_of(groups.begin(), groups.end(), some)
                                                : std::all_of(groups.begin(), groups.end(), some);
  }

  const Success& success_;
  bool reads_;
  const Topology& topology_;
  const Is& usable_;
  const Reach& reach_;
  std::vector<Answer> serves_;
};

}  // namespace

bool Success::only_counts(const TopologyPath& path) const {
  if (path.steps.size() != 1 || path.steps[0].groups.size() != 1) return false;
  const auto needs_no_path = [&](std::size_t c, const std::vector<Clause>& clauses) {
    return std::none_of(clauses.begin(), clauses.end(),
                        [&](const Clause& clause) { return is_by_path(c, clause); });
  };
  const std::size_t g = path.steps[0].groups[0];
  const std::vector<Ref>& members = members_of(g);
  const GroupStructure& structure = topology_.groups[g].structure;
  if (structure.majority > 0 || structure.is_counted_by_member) return false;
  return topology_.groups[g].needs.empty() && needs_no_path(service_.from, service_.needs) &&
         std::all_of(members.begin(), members.end(), [&](Ref member) {
           return !member.group &&
                  needs_no_path(member.index, topology_.components[member.index].needs);
         });
}

bool Success::enough_reached(std::size_t g, bool reads, const Given& given) const {
  std::vector<std::uint8_t> there;
  for (const Ref member : members_of(g)) {
    const bool is = given.usable(member.index) && given.reach(service_.from, member.index);
    there.push_back(is ? 1 : 0);
  }
  return count_of(g, there, reads) >= need_of(g, reads);
}

bool Success::path_stands(const TopologyPath& path, const Given& given, std::string* why) const {
  // Storage without a link is attached to whoever needs it.
  const std::function<bool(std::size_t, std::size_t)> reach = [&](std::size_t a, std::size_t b) {
    if (!wiring_->networked) return true;
    const auto attached = [&](std::size_t c) {
      return topology_.components[c].is(Part::storage) && wiring_->links_of[c].empty();
    };
    return attached(a) || attached(b) || given.reach(a, b);
  };
  const bool reads = path.requests == Requests::reads;
  if (why == nullptr && only_counts_[static_cast<std::size_t>(&path - service_.paths.data())]) {
    return given.usable(service_.from) &&
           enough_reached(path.steps[0].groups[0], reads, {given.usable, reach});
  }
  Chains chains(*this, reads, given.usable, reach);
  if (!given.usable(service_.from) || !chains.has(service_.from, service_.needs)) {
    if (why != nullptr) {
      *why =
          fmt::format("'{}' does not have what it needs", topology_.components[service_.from].name);
    }
    return false;
  }
  return chains.stands(path, service_.from, why);
}

namespace {

/// Every class that is asked for anything.
bool counts(const TopologyService& service, const TopologyPath& path) {
  return !service.has_workload() || path.offered_per_s > 0;
}

}  // namespace

/// All paths; or, if so little is asked, those of enough shards for reads and for writes.
bool Success::paths_stand(const Given& given) const {
  const Setting& least = service_.settings.at("serves_at_least");
  const bool some = service_.has_workload() && !least.is_default;
  std::map<Requests, std::pair<double, double>> rates;  // offered, and on paths that stand
  for (const TopologyPath& path : service_.paths) {
    if (!counts(service_, path)) continue;
    const bool stands = path_stands(path, given, nullptr);
    if (!stands && !some) return false;
    auto& [offered_per_s, served_per_s] = rates[path.requests];
    offered_per_s += path.offered_per_s;
    served_per_s += stands ? path.offered_per_s : 0.0;
  }
  constexpr double kRounding = 1e-9;
  return std::all_of(rates.begin(), rates.end(), [&](const auto& of) {
    const auto& [offered_per_s, served_per_s] = of.second;
    const double share = service_.settings.number("serves_at_least");
    return !some || (served_per_s > 0 && served_per_s >= share * offered_per_s * (1 - kRounding));
  });
}

std::optional<std::size_t> Success::only_group() const {
  const bool one = service_.paths.size() == 1 && only_counts_[0];
  if (!one || !counts(service_, service_.paths[0])) return std::nullopt;
  return service_.paths[0].steps[0].groups[0];
}

bool Success::stands(const Ups& up) const {
  if (reach_) reach_->set(up);
  const Given given{
      [&](std::size_t c) { return c == service_.from ? client_usable(up) : usable(c, up); },
      [&](std::size_t a, std::size_t b) { return (*reach_)(a, b); }};
  return paths_stand(given);
}

std::vector<std::uint8_t> Success::reached(const std::vector<std::size_t>& components,
                                           const Ups& up) const {
  if (reach_) reach_->set(up);
  std::vector<std::uint8_t> there;
  for (const std::size_t c : components) {
    const bool is = usable(c, up) && (!reach_ || (*reach_)(service_.from, c));
    there.push_back(is ? 1 : 0);
  }
  return there;
}

std::string Success::why_not(const Ups& up) const {
  if (reach_) reach_->set(up);
  const Given given{
      [&](std::size_t c) { return c == service_.from ? client_usable(up) : usable(c, up); },
      [&](std::size_t a, std::size_t b) { return (*reach_)(a, b); }};
  for (const TopologyPath& path : service_.paths) {
    std::string why;
    if (counts(service_, path) && !path_stands(path, given, &why)) return why;
  }
  return {};
}

bool Success::stands_given(const std::vector<std::uint8_t>& usable,
                           const std::function<bool(std::size_t, std::size_t)>& reach) const {
  const Given given{
      [&](std::size_t c) { return usable[static_cast<std::size_t>(end_of_[c])] != 0; },
      [&](std::size_t a, std::size_t b) {
        return a == b ||
               reach(static_cast<std::size_t>(end_of_[a]), static_cast<std::size_t>(end_of_[b]));
      }};
  return paths_stand(given);
}

}  // namespace nines
