// Repair crews: failures wait for one of a limited number of repairers.
#pragma once

#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The order in which a crew takes waiting repairs.
enum class QueueDiscipline : unsigned char {
  fcfs,        ///< first come, first served
  priority,    ///< by priority, then first come; a running repair is not interrupted
  preemptive,  ///< by priority; a more urgent repair interrupts a running one, which resumes later
  random,      ///< a free repairer picks a waiting repair at random
  shared,      ///< processor sharing: n repairs each run at speed min(1, size / n)
};

/// Returns the schema of an entry of `crews`.
std::shared_ptr<const MapSchema> crew_schema();
QueueDiscipline discipline_of(const Settings& crew);

/// A failure mode whose repairs are done by a crew.
struct CrewJob {
  std::string name;  ///< for example "db-1/disk"
  std::string crew;
  ModeId mode = kNone<ModeId>;
  int priority = 1;
};

/// A job of a crew, and the signals by which the crew learns of it. The job is a repair or, if
/// `mode` is kNone, a false alarm or a manual task such as a failover.
struct OnCallJob : CrewJob {
  TimerId task_timer = kNone<TimerId>;  ///< times a manual task; paused until the crew starts
  /// The distributions of the task's duration. A timer started with one of them waits for the crew.
  std::vector<DistributionId> task_times = {};
  TimerId follow_up_timer = kNone<TimerId>;  ///< a second task for the same operator
  const CompiledGroup* group = nullptr;      ///< the group on which the manual task is done
  CellId false_alarm = kNone<CellId>;        ///< not 0 while a false alarm awaits diagnosis
  /// Indices of jobs that share this job's diagnosis.
  std::vector<std::size_t> same_fault_jobs = {};

  SignalId alerted = kNone<SignalId>;       ///< an alert reports the job; kNone: known at once
  SignalId alerts_clear = kNone<SignalId>;  ///< no related alert condition is met; kNone: unused
  SignalId services_up = kNone<SignalId>;   ///< all affected services are up; kNone: taken as false
};

/// Adds the reaction of a crew that does `jobs`. Returns the cell that holds each job's
/// `IncidentPhase`, or an empty vector for the disciplines `random` and `shared`.
std::vector<CellId> compile_crew(const std::string& name, const Settings& crew,
                                 const std::vector<OnCallJob>& jobs, ModelBuilder& model);

}  // namespace nines
