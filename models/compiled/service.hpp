// A service as compiled: what it means for it to stand, and how much it serves.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/compiled/reach.hpp"
#include "models/compiled/serving.hpp"

namespace nines {

class ServiceHours;

/// What observers need to know of the sessions of a service.
struct CompiledSessions {
  MeasureId lost{};
  double population = 0.0;
  SignalId open{};           ///< sessions can begin
  double begin_per_s = 0.0;  ///< while they can; 0: there is no length
};

/// A service to be compiled: one or two chains, each for a class of requests.
struct ServiceSpec {
  struct Step {
    Serving::Step::Kind kind = Serving::Step::Kind::one;
    std::vector<const CompiledGroup*> groups;
  };
  struct Path {
    std::vector<Step> steps;
    double offered_per_s = 0.0;
    bool reads = false;  ///< only; several paths for them, or for others, are of shards
    /// Of requests that end at a cache, its last step: which path those take that it does not have.
    std::optional<std::size_t> hits_for = {};
  };
  std::string name;
  /// Of a class with a path of its own: the number of its service among the specs.
  std::optional<std::size_t> part_of = {};
  std::vector<std::size_t> paths_of_whole = {};  ///< and which of its paths these are
  /// What is taken from a queue, its first step: a path of its own, from wherever that is.
  bool from_first = false;
  const CompiledComponent* client = nullptr;
  std::vector<Path> paths;
  std::vector<CompiledClause> needs;              ///< what the client must reach
  std::vector<CompiledClause> calls = {};         ///< see `CompiledComponent::calls`
  std::vector<SignalId> conditions;               ///< what else must hold
  std::vector<const CompiledComponent*> depends;  ///< whatever the conditions read
  std::vector<const CompiledGroup*> depends_on_groups = {};
  bool with_load = false;
  double serves_at_least = 0.0;
  bool any_may_fail = false;    ///< of shards, so long as `serves_at_least` is served in all
  bool tells_overload = false;  ///< so that overload can count as downtime
  std::vector<std::pair<SignalId, double>> loads;  ///< of a profile: level and factor
  /// Of surges and growth: what the load is multiplied by while the signal is true.
  std::vector<std::pair<SignalId, double>> load_factors = {};
  std::vector<double> hours;  ///< of a profile: the mean factor in each hour of the week
};

/// All that matters to a service and may fail. What all services of a network depend on is kept
/// once: it may be most of it.
class Support {
 public:
  using Parts = std::vector<const CompiledComponent*>;
  Support() = default;
  /// Both in name order, and no part in both.
  explicit Support(Parts own, std::shared_ptr<const Parts> common = {})
      : own_(std::move(own)), common_(std::move(common)) {}

  std::size_t size() const { return own_.size() + (common_ ? common_->size() : 0); }
  Parts in_name_order() const;

 private:
  Parts own_;
  std::shared_ptr<const Parts> common_;
};

/// A service: chains of groups that serve the requests of a client.
struct CompiledService {
  std::string name;
  std::optional<std::size_t> part_of;
  SignalId available{};
  /// Whether it could be if every role followed: what blame by set is thinned with.
  SignalId could_be{};
  /// The same two of a service that is down while it is overloaded, where they are asked for.
  SignalId keeps_up = kNone<SignalId>;
  SignalId could_keep_up = kNone<SignalId>;
  bool with_load = false;
  /// Failed requests count against its availability objective: it has no `serves_at_least`.
  bool counts_failed_requests = false;
  bool may_be_stale = false;    ///< copies answer that may lack writes
  bool with_responses = false;  ///< it has one path, so that a request has one time
  EvaluationId evaluation = kNone<EvaluationId>;  ///< with a load: whose numbers are its
  std::uint32_t first_number = 0;
  std::shared_ptr<const ResponseBook> book;
  std::shared_ptr<const Serving> serving;  ///< with a load: what the evaluation asks
  /// By vertex of that, if its requests may pass it; else null.
  std::vector<const CompiledComponent*> vertices = {};
  /// Groups whose use the same evaluation tells, and the first of its numbers: see `GroupUse`.
  std::vector<std::pair<const CompiledGroup*, std::uint32_t>> uses = {};
  std::optional<CompiledSessions> sessions;
  /// The hours in which downtime has its price. Null: all hours.
  std::shared_ptr<const ServiceHours> priced_hours = {};
  Support support;
  /// What it may wait for while nothing is down.
  struct Wait {
    SignalId signal{};       ///< false then
    std::string what;        ///< "array: restore"
    bool of_member = false;  ///< one component is away, "web-1: planned work"
  };
  std::vector<Wait> waits;
  /// What crews that are called do for it, and how far it is: a `WorkState`.
  struct Attended {
    ModeId repair = kNone<ModeId>;  ///< none: other work
    CellId state{};
  };
  std::vector<Attended> attended;
  /// Roles, views and pauses: blame by set takes them to follow at once.
  std::vector<SignalId> roles;
  /// All components of the system that may lack a host, or that scaling may remove.
  std::shared_ptr<const std::vector<const CompiledComponent*>> movable = {};
  std::vector<std::size_t> groups = {};  ///< that it uses; indices into `System::groups`
};

/// What blame by set says where no component is down and nothing is waited for: too much load.
inline constexpr const char* kLoadAlone = "load";
inline constexpr const char* kMisplacedRoles = "roles that nobody moves";
inline constexpr const char* kWaitForHost = "waiting for a host";
inline constexpr const char* kWaitForMembers = "waiting for new members";
inline constexpr const char* kManySets = "one of many sets, each seldom";

/// Whether each member of a group could serve if it had the role, by group.
struct ByName {
  bool operator()(const CompiledGroup* a, const CompiledGroup* b) const {
    return a->name < b->name;
  }
};
using CouldServe = std::map<const CompiledGroup*, std::vector<SignalId>, ByName>;

/// Without a network and a load a service is a tree of gates; else an evaluation says what is
/// available and how much is served, for all services together that share capacity. `could_serve`
/// is filled for the groups whose members have roles. In a large network one evaluation tells all
/// services which pairs reach each other.
std::vector<CompiledService> compile_services(const std::vector<ServiceSpec>& specs,
                                              const Graph& graph, ModelBuilder& model,
                                              CouldServe& could_serve);

}  // namespace nines
