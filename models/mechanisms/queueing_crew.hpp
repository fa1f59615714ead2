// A crew that does one thing after the other. It may have to hear of each, to answer, and to find
// out what is wrong before it begins.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "engine/contract/builder.hpp"

namespace nines {

/// Where somebody's work stands, as its cell says.
enum class WorkState {
  none = 0,
  interrupted = 1,
  unnoticed = 2,
  unanswered = 3,  ///< it waits for somebody
  diagnosis = 4,
  goes_on = 5,
};

/// Of the last four, for people: "unanswered".
std::string_view name_of(WorkState state);

/// A queue in cells: each job's cell holds the number of the next one, 0 at the end. The order is
/// part of the discrete state, because the future depends on it.
struct JobQueue {
  CellId head{};
  CellId tail{};
};

struct QueueingCrewPlan {
  struct Job {
    // One of these is to be done.
    ModeId mode = kNone<ModeId>;     ///< a repair
    TimerId delay = kNone<TimerId>;  ///< work that a timer stands for
    TimerId then = kNone<TimerId>;   ///< beside that: work that follows on it, by the same people
    CellId alarm = kNone<CellId>;    ///< not 0: a false alarm, which is nothing but a diagnosis

    /// Other jobs that a diagnosis of this one explains: the repair of a primary, and the takeover.
    std::vector<std::size_t> same_fault;
    CellId explained = kNone<CellId>;  ///< one of those has been diagnosed; none: there are none

    CellId state{};
    CellId next{};
    std::size_t queue = 0;               ///< most urgent first
    SignalId noticed = kNone<SignalId>;  ///< that an alert tells of it; none: it is known at once
    SignalId quiet = kNone<SignalId>;    ///< none has a reason to; none: it does not matter
    SignalId well = kNone<SignalId>;     ///< no service misses anything; none: something is amiss
    TimerId found = kNone<TimerId>;      ///< somebody notices it without an alert
    TimerId prepared = kNone<TimerId>;   ///< somebody has found out what is wrong
  };
  std::vector<Job> jobs;
  std::vector<JobQueue> queues;
  CellId busy{};
  int size = 1;
  std::size_t urgent = 0;  ///< the first so many queues interrupt what is less urgent

  // Parts, of which each repair uses one; it is ordered anew when the failure comes.
  CellId parts = kNone<CellId>;  ///< none: there are always enough
  int spares = 0;                ///< at the start
  std::vector<TimerId> orders;
  LawId resupply{};

  LawId finds = kNone<LawId>;     ///< time until something is noticed without an alert
  LawId response = kNone<LawId>;  ///< of somebody who is not at work already
  std::vector<TimerId> calls;     ///< one for each of them
  CellId awake{};                 ///< who have finished at this very instant, and may go on
  TimerId sleeps{};
  /// At the end of an instant it looks what no alert sees, and what has come to its end.
  TimerId looks = kNone<TimerId>;
  LawId at_once{};
  LawId diagnosis = kNone<LawId>;
};

std::unique_ptr<const Reaction> queueing_crew(QueueingCrewPlan plan);

}  // namespace nines
