// What a topology becomes: components and groups with their signals, for whoever counts or compiles
// on.
#pragma once

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/compiled/mixed_keys.hpp"
#include "models/declarations/measure.hpp"
#include "models/declarations/settings.hpp"

namespace nines {

/// A mode as compiled: what services, crews and domains need to know of it.
struct CompiledMode {
  std::string name;  ///< "disk"
  std::string like;  ///< the same or, of a scripted fault, the name of the mode that it imitates
  ModeId id{};
  double capacity_factor = 1.0;  ///< below 1: degraded
  double repair_cost = 0.0;      ///< of each repair
  double repair_s = 0.0;         ///< mean duration of a repair
  bool destroys_data = false;
  bool brought_about = false;  ///< by people, whose mistake or experiment it is
  /// How the component looks to others while it lasts.
  enum class Shows : unsigned char {
    refused,  ///< the process is gone, its host refuses
    hangs,    ///< it accepts and never answers
    silent,   ///< nothing comes back
    errors,   ///< it answers, with errors
    mute,     ///< it serves on, but its heartbeats and advertisements stop
  };
  Shows shows = Shows::refused;
  bool takes_down() const {
    return capacity_factor == 1.0 && strikes.empty() && shows != Shows::mute;
  }
  std::string strikes;  ///< the mode in which members of the domain fail; empty: it masks them
  double strike_probability = 1.0;
};

struct CompiledComponent;
struct CompiledGroup;

/// What a component, group or service needs: this or that.
struct CompiledNeed {
  const CompiledComponent* component = nullptr;
  const CompiledGroup* group = nullptr;
};
/// One of these must be available, and reached.
using CompiledClause = std::vector<CompiledNeed>;

/// A component as compiled.
struct CompiledComponent {
  std::string name;
  ComponentId id = kNone<ComponentId>;  ///< none: it is no part of the model (a client)
  SignalId up = kNone<SignalId>;
  SignalId powered = kNone<SignalId>;  ///< none of its domains is down; none: it is in none
  SignalId usable = kNone<SignalId>;   ///< up, powered, hosted, and what it needs is there
  SignalId host = kNone<SignalId>;     ///< the host on which it runs is usable; none: it has none
  SignalId ready = kNone<SignalId>;    ///< it has started on its host
  std::vector<SignalId> placed_on;     ///< by host that it may run on: it is there
  /// Each is false while it has not got all of its data back: it is no healthy member then.
  std::vector<SignalId> data;
  // Of what may leave on purpose; none: it does not.
  SignalId there = kNone<SignalId>;    ///< scaling has not taken it away
  SignalId present = kNone<SignalId>;  ///< it is not away for planned work
  SignalId stays = kNone<SignalId>;    ///< nor has it been told to leave, whatever for
  CellId told = kNone<CellId>;         ///< 0: to leave for planned work
  CellId kept = kNone<CellId>;         ///< 0: of a host, because little runs there
  CellId announced = kNone<CellId>;    ///< not 0: the balancer was told that it leaves
  /// After the work called so it has that many times its capacity.
  struct Size {
    std::string by;
    SignalId old{};  ///< true before
    double factor = 1.0;
  };
  std::vector<Size> sizes;
  double followed_after_s = 0.0;  ///< of a primary that leaves: clients write to it for so long
  /// Each is true while some component runs on it that would move elsewhere.
  std::vector<SignalId> carries;
  /// What releases may do to it: a share of its answers fails while the signal is false.
  struct Errors {
    std::string of;  ///< the release, if it is a bad version
    SignalId right{};
    double share = 0.0;
    std::string blamed = "bad " + of;
  };
  std::vector<Errors> errors;
  /// Signals that are false while it waits for something though nothing is down.
  std::vector<std::pair<SignalId, std::string>> waits;
  std::optional<double> capacity_per_s;
  int concurrency = 1;      ///< how many requests it works on at once
  double rent_per_s = 0.0;  ///< what it costs to run
  double price = 0.0;       ///< to buy it; 0 if it is owned already
  double latency_s = 0.0;   ///< of a link or a device, one way
  bool restarts = false;
  bool forwards = false;
  bool bridges = false;   ///< it forwards within one network segment: a switch
  bool attached = false;  ///< storage without a link: whoever needs it reaches it
  std::vector<CompiledMode> modes;
  std::vector<const CompiledComponent*> depends;  ///< whatever `usable` reads besides itself
  std::vector<const CompiledGroup*> depends_on_groups;
  std::vector<CompiledClause> needs;  ///< what it must reach, beyond `usable`
  /// All of its dependencies, reached over the network or not. Their failed requests are its own.
  std::vector<CompiledClause> calls;
};

/// Where writes come from: a number of an evaluation, per second; or, of a service without a
/// workload, one a second while it is available.
struct CompiledWrites {
  EvaluationId evaluation = kNone<EvaluationId>;
  std::size_t number = 0;
  std::size_t former = 0;  ///< another number: of those, what only former primaries get
  SignalId available = kNone<SignalId>;
  double offered_per_s = 0.0;
  double share = 1.0;  ///< of writes in what that number counts: reads may go the same way
};

/// A group as compiled. It stands while at least `need` of its members do, and its conditions hold.
struct CompiledGroup {
  std::string name;
  struct Member {
    const CompiledComponent* component = nullptr;  ///< this or
    const CompiledGroup* group = nullptr;          ///< that
    SignalId usable{};                             ///< the component is usable; the group stands
    std::vector<SignalId> conditions = {};         ///< more that it needs: its data is whole
    /// False while its data are gone or not all copied back: it is not healthy then, though it
    /// runs. None: it always has its data.
    SignalId has_data = kNone<SignalId>;
    /// False while it is behind in another way: it lacks writes, or its cache is cold. It serves,
    /// but planned work waits for it. None: it never is.
    SignalId has_caught_up = kNone<SignalId>;
    CellId active = kNone<CellId>;  ///< not 0 while it is in service; none: always is
    /// Not 0 while it has the requests that it would get in service: they may be tried there again
    /// for a while before they fail. None: as `active`.
    CellId asked = kNone<CellId>;
    int answers = 1;                ///< where answers are waited for, as how many its counts
    CellId doing = kNone<CellId>;   ///< with roles that are taken over: a Doing
    CellId stale = kNone<CellId>;   ///< the same: it is active, but another has taken its place
    CellId warm = kNone<CellId>;    ///< of a cache: 0 while it is empty
    CellId lacks = kNone<CellId>;   ///< not 0 while it lacks writes: its answers are stale
    CellId behind = kNone<CellId>;  ///< the same, whoever it answers: for alerts
    /// What brings writes to a copy.
    struct Feed {
      const CompiledComponent* stream = nullptr;  ///< none: none of its own
      const Settings* settings = nullptr;         ///< of that
      std::optional<std::size_t> from = {};       ///< a member; none: it comes from the primary
      FluidId behind = kNone<FluidId>;  ///< acknowledged writes that it lacks; none: not followed
      FluidId unsent = kNone<FluidId>;  ///< of an asynchronous stream, those not sent yet
    };
    Feed feed = {};
    const std::string& name() const { return component != nullptr ? component->name : group->name; }
  };
  std::vector<Member> members;
  int need = 1;
  /// The same members as reads see them, where they ask otherwise than writes; of a queue, as those
  /// see them who take from it. None: alike.
  std::unique_ptr<CompiledGroup> for_reads;
  const CompiledGroup* reads_of = nullptr;  ///< of such members: whose they are, with its waits
  bool is_selection = false;                ///< only the parts of some work or experiment
  bool networked = false;                   ///< members need not reach one another
  double hit_ratio = 0.0;                   ///< of a cache: of the reads, those that it has
  bool tells_use = false;        ///< how much of its members' capacity is used matters to it
  bool asks_who_serves = false;  ///< who could serve matters to it, though it has no roles
  int answers = 1;               ///< whoever serves waits for so many, its own among them
  MixedCopies mixed = {};        ///< of shards: where their keys have copies on any member
  /// Of the first of such shards: the members of all of them together, as requests see them.
  std::unique_ptr<CompiledGroup> together;
  /// Where some members serve and others stand by.
  struct Roles {
    int places = 0;       ///< how many are to be active; 0: there are no roles, all serve
    bool fences = false;  ///< a member that lives may be switched off
  };
  Roles roles;
  std::vector<SignalId> conditions;
  std::vector<const CompiledComponent*> depends;  ///< whatever the conditions read
  std::vector<const CompiledGroup*> depends_on_groups;
  std::vector<CompiledClause> needs;  ///< what each member must reach
  std::vector<CompiledClause> calls;  ///< see `CompiledComponent::calls`
  /// A balancer deals requests out to the members that it takes for well, whether they are or not.
  struct Balance {
    enum class By : unsigned char { even, weights, connections };
    By by = By::even;
    std::vector<double> weights;       ///< by member; of `connections` none
    std::vector<std::uint8_t> backup;  ///< by member: only while none of the others is in view
    double skew = 0.0;                 ///< how much more than even the first in view gets
    /// Whether a request that meets a failed member in time goes to another one, by how the failure
    /// shows: refused, hangs, silent, errors.
    std::array<bool, 4> retried{};
    /// How long it keeps its connection to that member, likewise.
    std::array<double, 4> fails_after_s{};
  };
  Balance balance;
  /// Signals that are false while the group waits for something though nothing is down, and how
  /// blame calls that: "restore".
  std::vector<std::pair<SignalId, std::string>> waits;
  std::vector<SignalId> pauses;  ///< those conditions that are true again by themselves
  double longest_wait_s = 0.0;   ///< mean; beyond the repairs of its components
  /// Where there are as many members as the load asks for.
  struct Scaled {
    CellId wanted{};
    int most = 0;
    double enough_for = 0.0;  ///< so many members' work without asking for more
  };
  std::optional<Scaled> scaled;
  /// What its members have cost while they were there, where they come and go; none: nothing.
  FluidId rent = kNone<FluidId>;
  /// Prices of members that come and go. The cell is 1 from when the member is first ordered.
  std::vector<std::pair<CellId, double>> purchases;
  /// Where overload may feed itself.
  struct Overload {
    SignalId in_time{};                   ///< false while whatever it serves comes too late
    SignalId busy{};                      ///< true while something waits
    double load_if_late = 1.0;            ///< so many times the requests come then,
    double more_per_s = 0.0;              ///< and that many more,
    double most_if_late = 1.0;            ///< but no more than so many times the requests
    SignalId has_room = kNone<SignalId>;  ///< false while no more may wait; none: there is no bound
    SignalId serves = kNone<SignalId>;    ///< false while its members are restarted against that
  };
  std::optional<Overload> overload;
  /// What is counted of its failovers. Signals are false while what they say lasts.
  struct Failovers {
    struct Watched {
      SignalId unnoticed{};  ///< a failure is not noticed
      MeasureId noticed{};
    };
    std::vector<Watched> watched;
    MeasureId begun = kNone<MeasureId>;      ///< takeovers begun, whatever became of them
    MeasureId done = kNone<MeasureId>;       ///< that came to their end
    MeasureId failed = kNone<MeasureId>;     ///< that did not
    MeasureId unfounded = kNone<MeasureId>;  ///< of those begun or, of members in view, marked
                                             ///< down: nothing had failed
    MeasureId returned = kNone<MeasureId>;   ///< failbacks
    SignalId split = kNone<SignalId>;        ///< more are active than should be
    SignalId electing = kNone<SignalId>;     ///< false while a leader is elected
    bool any() const { return !watched.empty() || begun != kNone<MeasureId>; }
  };
  Failovers failovers;
  /// What is counted of its data, where it has copies.
  struct Copies {
    MeasureId lost = kNone<MeasureId>;         ///< acknowledged writes; none: not followed
    MeasureId data_losses = kNone<MeasureId>;  ///< of all copies; none: nothing destroys them
    std::vector<CompiledWrites> writes = {};   ///< where they come from
    bool endless = false;  ///< without a backup a loss of all data takes all that was ever written
    bool promotes = true;  ///< what only former primaries get is lost when they stop
    double longest_lag_s = 0.0;  ///< of the copy that lags most, on average
    /// Whether its writes are counted: they have a workload.
    bool counted() const {
      return std::ranges::any_of(writes,
                                 [](const CompiledWrites& w) { return w.offered_per_s > 0; });
    }
  };
  std::optional<Copies> copies;
  SignalId backups = kNone<SignalId>;  ///< false while nothing makes any; none: always
  /// Of a primary or leader: what is under way when it fails, nobody knows whether it is done.
  struct Interrupted {
    MeasureId leader{};                       ///< it has failed
    std::vector<CompiledWrites> writes = {};  ///< that go through it
  };
  std::optional<Interrupted> interrupted;
  /// Of a queue: what waits in it.
  struct Buffer {
    FluidId waiting{};
    double size = 0.0;                        ///< infinite: there is no bound
    std::vector<CompiledWrites> takes = {};   ///< what it has acknowledged
    std::vector<CompiledWrites> passes = {};  ///< what those behind it would take
  };
  std::optional<Buffer> buffer;
  /// Work of a crew on the group: the timer stands still, when it is started with the law, until
  /// somebody of the crew is at it.
  struct Task {
    std::string crew;
    TimerId timer{};
    LawId law{};
  };
  std::vector<Task> tasks;
  /// `crew` may be empty: the timer runs by itself.
  void done_by(const std::string& crew, TimerId timer, LawId law) {
    if (!crew.empty()) tasks.push_back({crew, timer, law});
  }
  /// What else is counted of it: measures that its policy declares.
  std::vector<std::pair<const Measure*, MeasureId>> counted;
  /// Adds a measure to these, once.
  MeasureId count(const Measure& measure, ModelBuilder& model);
  /// Whether some member may be told to leave, and so to hand over what it does.
  bool is_left() const {
    return std::ranges::any_of(members, [](const Member& member) {
      return member.component != nullptr && member.component->stays != kNone<SignalId>;
    });
  }
  /// Whether anything is counted of it.
  bool tells() const {
    return failovers.any() || copies.has_value() || buffer.has_value() || !counted.empty();
  }
  std::shared_ptr<void> notes;  ///< of its policy, from `prepare` to `react`
  /// As if all reached one another; none: nobody asked.
  SignalId stands = kNone<SignalId>;
};

/// One more reason for a component to leave: the signal is false then. Its clocks may stand still.
void leaves_for(CompiledComponent& component, SignalId stays, ModelBuilder& model);

/// All components below a member, at any depth.
std::vector<const CompiledComponent*> leaves_of(const CompiledGroup::Member& member);

/// What the members of a group can see.
struct GroupView {
  /// Member i could serve if it had the role: it is usable and, in a network, reached from those
  /// before it and reaching those after it.
  std::vector<SignalId> could_serve;
  /// Members i and j reach each other; none: always. Empty where members do not watch one another.
  std::vector<std::vector<SignalId>> reach;
  double offered_per_s = 0.0;  ///< by all services that pass the group, at a load of 100 %
  /// Of a group that asks for it: who tells how much of its members' capacity is used.
  EvaluationId use = kNone<EvaluationId>;
  std::size_t first_of_use = 0;  ///< number
  std::vector<CompiledWrites> writes;
  std::vector<CompiledWrites> behind;  ///< of a queue: the same as those behind it take them
  const CompiledComponent* witness = nullptr;
  std::vector<SignalId> reach_witness;  ///< by member; none: always
  /// Of a shard whose primary is voted for by those of all shards: their members.
  struct Voter {
    const CompiledGroup::Member* member = nullptr;
    std::vector<SignalId> reach = {};  ///< by member of this group; none: always; empty: all do
  };
  std::vector<std::vector<Voter>> shards;
};

}  // namespace nines
