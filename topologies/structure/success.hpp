// When a service stands, straight from the topology: a second reading of the language, which shares
// nothing with the compiled model, so that each checks the other.
//
// It knows no time: whoever can take over has done so, every balancer knows the truth, data is
// whole. What that leaves out is said by `Structure::assumptions`.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "topologies/structure/wiring.hpp"

namespace nines {

/// By component: not 0 while it is up.
using Ups = std::vector<std::uint8_t>;
class Reach;

class Success {
 public:
  /// `wiring`: that of the topology; none: found here.
  Success(const Topology& topology, std::size_t service, WiringPtr wiring = {});
  ~Success();

  bool stands(const Ups& up) const;
  /// Why it does not: "users reach none of web", "web has 1 of the 2 members that it needs".
  std::string why_not(const Ups& up) const;

  /// Of these components those that are usable and that the client reaches.
  std::vector<std::uint8_t> reached(const std::vector<std::size_t>& components,
                                    const Ups& up) const;

  // The same in two halves: what each component says of itself, and what follows.

  /// It is up, powered and in no domain that is down: then a device forwards, a link connects.
  bool works(std::size_t component, const Ups& up) const;
  /// It works, and what it needs without a path is there.
  bool usable(std::size_t component, const Ups& up) const;
  /// The same for what the client needs without a path.
  bool client_usable(const Ups& up) const;
  /// The components of whose state that is a function.
  std::vector<std::size_t> support_of_works(std::size_t component) const;
  std::vector<std::size_t> support_of_usable(std::size_t component) const;
  std::vector<std::size_t> support_of_client() const;

  /// End points that matter: the client, members, and what must be reached. Whether the service
  /// stands given which of these are usable (by their number) and who reaches whom.
  const std::vector<std::size_t>& ends() const { return ends_; }
  bool is_end(std::size_t component) const { return end_of_[component] >= 0; }
  std::size_t number_of_end(std::size_t component) const {
    return static_cast<std::size_t>(end_of_[component]);
  }
  bool stands_given(const std::vector<std::uint8_t>& usable,
                    const std::function<bool(std::size_t, std::size_t)>& reach) const;

  const Topology& topology() const { return topology_; }
  const Wiring& wiring() const { return *wiring_; }
  const TopologyService& service() const { return service_; }
  /// How many members of a group must serve; for reads where they ask otherwise.
  std::size_t need_of(std::size_t group, bool reads = false) const;
  /// As how many each member of a group counts there.
  std::vector<int> votes_of(std::size_t group, bool reads = false) const;
  /// Who serves its requests: of shards that mix their keys the members of all.
  const std::vector<Ref>& members_of(std::size_t group) const;
  /// What `need_of` asks for, given who of `members_of` is there: their votes or, of shards that
  /// mix their keys, the copies that are left of the key that has fewest.
  std::size_t count_of(std::size_t group, const std::vector<std::uint8_t>& there,
                       bool reads = false) const;
  /// Whether these members, and the witness if it is there, have the majority that a group needs.
  bool has_majority(std::size_t group, const std::vector<std::uint8_t>& there, bool witness) const;
  /// The one group of which the client must reach enough, if the service asks for nothing else.
  std::optional<std::size_t> only_group() const;
  /// Components that forward.
  bool forwards(std::size_t component) const;
  /// Forwarders and links that may carry a request of this service.
  const std::vector<std::size_t>& carriers() const;
  bool carries(std::size_t component) const;
  /// Whether something must reach one of these over the network; else they are there or not.
  bool is_by_path(std::size_t who, const Clause& clause) const;

 private:
  struct Given;
  bool usable_within(std::size_t component, const Ups& up, int depth) const;
  bool group_usable(std::size_t group, const Ups& up, int depth) const;
  bool knows_paths(Ref what) const;
  bool must_reach(std::size_t who, Ref what) const;
  bool group_is_by_path(const Clause& clause) const;
  using Seen = std::map<std::size_t, bool>;  ///< by component: with what it needs
  void add_support(std::size_t component, bool needs, Seen& seen) const;
  void add_clause_support(const Clause& clause, Seen& seen) const;
  void add_end(std::size_t component);
  void add_ends_of_group(std::size_t group);
  void add_ends_of_clauses(std::size_t who, const std::vector<Clause>& clauses);
  bool path_stands(const TopologyPath& path, const Given& given, std::string* why) const;
  bool only_counts(const TopologyPath& path) const;
  bool enough_reached(std::size_t group, bool reads, const Given& given) const;
  bool paths_stand(const Given& given) const;

  const Topology& topology_;
  const TopologyService& service_;
  WiringPtr wiring_;
  std::vector<std::size_t> ends_;
  std::vector<std::int32_t> end_of_;  ///< by component; -1: none
  std::unique_ptr<Reach> reach_;      ///< null: without links all reach one another
  /// By path: it is one group, and whoever of that is usable and reached serves.
  std::vector<bool> only_counts_;
};

}  // namespace nines
