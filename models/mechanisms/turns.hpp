// Turns: members of a group are worked on one after the other, as many at a time as may be missing.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "engine/contract/model.hpp"
#include "models/declarations/how_many.hpp"
#include "models/mechanisms/release.hpp"

namespace nines {

/// How many members may be missing, and how many new ones may exist beside them.
struct Pace {
  HowMany may_miss;
  HowMany surge;
  bool at_least_one = false;  ///< may be missing, if nobody may exist besides

  int surge_of(std::size_t members) const { return surge.of(members, Rounding::up); }
  int may_miss_of(std::size_t members) const;
};

struct TurnsPlan {
  /// Where a member stands: nothing is to be done; its turn will come; the same, and before the
  /// others, since the work did not reach it last time; it has been told to leave; it is away.
  enum Turn : unsigned char { kDone, kDue, kFirst, kTold, kAway };
  /// What a member hands over before it leaves.
  struct Role {
    CellId doing = kNone<CellId>;  ///< of a group with roles: a Doing
    CellId leads = kNone<CellId>;  ///< of a group that elects a leader
  };
  /// A component that leaves with a member: the member itself, or one in its domain.
  struct Part {
    ComponentId component{};
    CellId stays{};
    CellId announced{};
    CellId present{};
    SignalId there = kNone<SignalId>;
  };
  struct Member {
    std::vector<Part> parts;
    SignalId usable{};
    SignalId in_view = kNone<SignalId>;  ///< none: nobody keeps a list of members
    SignalId counts{};                   ///< false while it is one of those that are missing
    SignalId there = kNone<SignalId>;    ///< scaling has not taken it away; none: it never does
    CellId small = kNone<CellId>;        ///< 0 when it has its new size
    std::vector<ModeId> new_parts;       ///< that it has afterwards
    CellId turn{};
    std::vector<Role> roles;
    std::vector<SignalId> carries;  ///< of a host: who is still on it
    TimerId stops{};
    TimerId returns{};
    TimerId followed = kNone<TimerId>;  ///< all know that it leaves; none: they know at once
    CellId known = kNone<CellId>;       ///< 0 while requests go to the old one that it replaced
  };
  struct Step {
    int members = 0;  ///< that are worked on until its end
    LawId pause{};    ///< from the return of the last of them
  };
  enum class Order : unsigned char { declared, random, failed_first };

  std::vector<Member> members;
  std::array<CellId, kAway + 1> count{};  ///< by Turn: how many members have it, so that a
  std::array<CellId, kAway + 1> from{};   ///< wake looks only at these; and the first of them
  CellId open{};                          ///< members may be taken out
  TimerId begins{};
  TimerId ends = kNone<TimerId>;  ///< of its hours; of work that comes once: it should be done
  LawId first{};
  LawId every{};
  LawId hours = kNone<LawId>;
  bool once = false;
  LawId grace = kNone<LawId>;
  LawId takes{};
  LawId followed{};  ///< from the moment a member is told until all know it
  LawId late{};      ///< from the moment one that was replaced has stopped until all know it
  Pace pace;
  /// No more members are missing than may be; and one more may be. None: scaling changes how many
  /// there are.
  SignalId enough = kNone<SignalId>;
  SignalId more_than_enough = kNone<SignalId>;
  std::vector<TimerId> successors;  ///< with a surge: new ones that are not ready yet
  CellId starting = kNone<CellId>;  ///< how many of them start; none: there is no surge
  int how_many = 0;                 ///< members that are worked on each time
  CellId next = kNone<CellId>;      ///< the one with which the next time begins; none: the first
  Order order = Order::declared;
  bool waits = true;
  bool announced = true;
  std::vector<Step> steps;
  CellId step = kNone<CellId>;
  TimerId pause = kNone<TimerId>;
  std::optional<Release> release;
  MeasureId left_over{};
};

/// Sends members away, as many at a time as may be missing, and takes them back. Where new ones may
/// exist beside them, a member stays until its successor is ready; which new one takes whose place
/// does not matter.
std::unique_ptr<const Reaction> turns(TurnsPlan plan);

}  // namespace nines
