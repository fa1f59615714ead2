// Rules: what a policy may ask about a group of a topology, and how it says what does not fit.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/components/kind.hpp"

namespace nines {

/// A member of a group, or its witness.
struct MemberFacts {
  std::string name;
  const Kind* kind = nullptr;          ///< none: it is a group
  const Settings* settings = nullptr;  ///< of a component
  const Settings* stream = nullptr;    ///< of the stream that feeds it; none: none of its own
  std::string also_in = {};            ///< an earlier group of the same policy that has it, too
  bool fed_from = false;               ///< that stream comes from another copy
  bool must_reach = false;             ///< it needs something over the network
  bool is_group() const { return settings == nullptr; }
  bool is(Part part) const { return kind != nullptr && kind->part == part; }
  const std::vector<Entry>& failures() const;
  /// Some failure destroys what it stores.
  bool data_may_go() const;
};

/// Requests that pass a group.
struct PassingFacts {
  std::string service;
  Place place;
  const std::vector<Entry>* profile = nullptr;
  double offered_per_s = 0.0;  ///< at a load of 100 %; 0: no workload
  bool writes = false;         ///< some of them are
  bool at_once = false;        ///< else they come out of a queue
  bool changes = false;        ///< their rate does, beside the profile
  struct Behind {
    std::string group;
    std::optional<double> most_per_s;  ///< that it serves, where all members say so
    bool shared = false;               ///< it is one of several alternatives
    bool operator==(const Behind&) const = default;
  };
  std::optional<std::vector<Behind>> behind = {};  ///< of a queue: who takes its writes
};

struct GroupFacts {
  std::string name;
  Place place;
  const Settings* settings = nullptr;
  std::vector<MemberFacts> members;
  std::optional<MemberFacts> witness;
  std::vector<std::string> member_of;  ///< groups
  std::vector<PassingFacts> passing;
  bool networked = false;   ///< there are links
  bool must_reach = false;  ///< each member needs something over the network
  bool ways_named = false;  ///< heartbeats take ways of their own
  bool data_may_go() const;
  bool has_member(const std::string& called) const;
};

/// The group to which rules apply, and where what is wrong is told.
class Rules {
 public:
  using Tell = std::function<void(Place, std::string message, std::string hint)>;
  Rules(const GroupFacts& group, Tell tell) : group_(group), tell_(std::move(tell)) {}

  const GroupFacts& group() const { return group_; }
  const Settings& settings() const { return *group_.settings; }

  void tell(Place at, std::string message, std::string hint = {}) const {
    tell_(at, std::move(message), std::move(hint));
  }
  /// At the key, where the value is not what is wrong.
  void tell(const Setting& at, std::string message, std::string hint = {}) const {
    tell_(at.key_place, std::move(message), std::move(hint));
  }
  /// Of a key that the document gives.
  void no_effect(const Settings& in, const char* key, const std::string& why,
                 std::string hint = {}) const;
  void no_effect(const char* key, const std::string& why, std::string hint = {}) const {
    no_effect(settings(), key, why, std::move(hint));
  }

  // Rules that several policies share.
  /// A list has one number for each member.
  void one_for_each(const Settings& in, const char* key) const;
  /// Each member holds something, so none is a group; false if one is.
  bool of_components() const;
  /// The same, and each shard has several.
  bool of_copies() const;
  void witness_may_vote() const;
  /// `resync` and `data` go together.
  void resync_is_whole(const Settings& by) const;
  /// How failures are noticed, and what follows.
  void detection_fits() const;
  /// How many members there are, and what it is measured by.
  void scaling_fits() const;
  void only_schedule_counts(const Settings& scaling) const;
  void stages_fit(const Settings& scaling) const;
  void overload_fits() const;

 private:
  void use_is_known(const Setting& at, const char* key) const;
  void takeover_fits() const;
  void health_check_fits(const Settings& by) const;
  void vrrp_fits(const Settings& by) const;
  void tracked_fits(const NamedAt& mode) const;

  const GroupFacts& group_;
  Tell tell_;
};

/// What the search for cut sets must know of a group. It is read from the settings a second time,
/// independently of `prepare`, so that the two check each other.
struct GroupStructure {
  std::size_t need = 1;                      ///< of its members, or their votes
  std::size_t need_for_reads = 1;            ///< the same
  std::vector<std::string> not_seen = {};    ///< may take it down, and is in no cut set
  std::vector<std::string> takes_time = {};  ///< so that components do not fail independently
  /// The same as `not_seen`, for what a simulated failure of one part does not show either.
  std::vector<std::string> other_causes = {};
  /// Votes that a serving member must reach, its own and the witness's included. 0: none.
  std::size_t majority = 0;
  /// Whether a serving member must reach `need` members. Otherwise the client must.
  bool is_counted_by_member = false;
  /// By member: 0 if it does not count towards `need` for writes. Empty: all count.
  std::vector<int> counts = {};
};
/// Adds what delays a failover, and what may make it fail by chance.
void add_failover_limits(const Settings& settings, GroupStructure& structure);

}  // namespace nines
