// Repair crews: failed modes wait for one of a limited number of repairers.
#pragma once

#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// In which order a crew repairs.
enum class Discipline : unsigned char {
  fcfs,        ///< first come, first served
  priority,    ///< by priority, then first come; what is begun is finished
  preemptive,  ///< by priority; a repair gives way to a more urgent one and resumes later
  random,      ///< any of those that wait, when a repairer becomes free
  shared,      ///< all at once, each at the speed size / n where n > size are under repair
};

/// The keys of an entry of `crews`.
std::shared_ptr<const Record> crew_record();
Discipline discipline_of(const Settings& crew);

/// A repair that waits for a crew.
struct CrewJob {
  std::string name;  ///< "db-1/disk"
  std::string crew;
  ModeId mode = kNone<ModeId>;
  int priority = 1;
};

/// Something that a crew does: a repair or, where there is no mode, other work; and how the crew
/// learns of it.
struct CalledJob : CrewJob {
  TimerId delay = kNone<TimerId>;     ///< stands for the work, when it is started with one of
  std::vector<LawId> laws = {};       ///< these
  TimerId then = kNone<TimerId>;      ///< so does this for work that follows on it
  const CompiledGroup* on = nullptr;  ///< the group on which that work is done
  CellId alarm = kNone<CellId>;       ///< not 0: an alert without a cause
  std::vector<std::size_t> same_fault = {};  ///< other jobs of the crew, see `QueueingCrewPlan`

  SignalId noticed = kNone<SignalId>;  ///< some alert tells of it; none: it is known at once
  SignalId quiet = kNone<SignalId>;    ///< none of these has a reason to; none: it does not matter
  SignalId well = kNone<SignalId>;     ///< no service misses anything; none: something is amiss
};

/// Adds the crew's reaction: `jobs` are what it does. Returns the cells in which the `WorkState` of
/// each stands, of disciplines with a queue.
std::vector<CellId> compile_crew(const std::string& name, const Settings& crew,
                                 const std::vector<CalledJob>& jobs, ModelBuilder& model);

}  // namespace nines
