// A crew that takes its jobs from priority queues. Before a job starts, the crew may have to be
// alerted, respond to the call and diagnose the fault.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "engine/contract/builder.hpp"

namespace nines {

/// The phase of a crew's job, as stored in the job's cell.
enum class IncidentPhase {
  none = 0,
  interrupted = 1,
  unnoticed = 2,
  awaiting_response = 3,  ///< queued until an operator is available
  diagnosis = 4,
  in_progress = 5,
};

/// Returns the label for reports: "unnoticed", "unanswered", "diagnosis", or else "repair".
std::string_view phase_name(IncidentPhase phase);

/// A linked list of jobs, stored in cells as job index + 1 (0 ends the list). The order is part of
/// the discrete state, because future events depend on it.
struct JobQueue {
  CellId head{};
  CellId tail{};
};

struct QueueingCrewPlan {
  struct Job {
    // A job is a repair (`mode`), a manual task (`task_timer`) or a false alarm.
    ModeId mode = kNone<ModeId>;
    TimerId task_timer = kNone<TimerId>;
    TimerId follow_up_timer = kNone<TimerId>;  ///< a second task for the same operator
    CellId false_alarm = kNone<CellId>;        ///< not 0 while a false alarm awaits diagnosis

    /// Indices of jobs that share this job's diagnosis, such as a failover and the primary's
    /// repair.
    std::vector<std::size_t> same_fault_jobs;
    CellId diagnosed = kNone<CellId>;  ///< 1 once one of `same_fault_jobs` has been diagnosed

    CellId phase{};
    CellId next_in_queue{};
    std::size_t queue = 0;                    ///< index into `queues`; 0 is the most urgent
    SignalId alerted = kNone<SignalId>;       ///< an alert reports the job; kNone: known at once
    SignalId alerts_clear = kNone<SignalId>;  ///< no related alert condition is met; kNone: unused
    /// All affected services are up; kNone: taken as false.
    SignalId services_up = kNone<SignalId>;
    TimerId notice_timer = kNone<TimerId>;  ///< runs until the job is noticed without an alert
    TimerId diagnosis_timer = kNone<TimerId>;
  };
  std::vector<Job> jobs;
  std::vector<JobQueue> queues;
  CellId busy_count{};
  int size = 1;
  /// Jobs in queues below this index interrupt less urgent jobs.
  std::size_t preempting_queues = 0;

  // Each repair uses one spare part. A new part is ordered when the job is queued.
  CellId spares_in_stock = kNone<CellId>;  ///< kNone: unlimited spares
  int initial_spares = 0;
  std::vector<TimerId> order_timers;
  DistributionId resupply_time{};

  DistributionId notice_delay = kNone<DistributionId>;   ///< time to notice a job without an alert
  DistributionId response_time = kNone<DistributionId>;  ///< for an operator not already at work
  std::vector<TimerId> response_timers;  ///< one per operator; empty if there is no response time
  CellId just_freed_count{};  ///< operators who finished a job at this instant and need no new call
  TimerId off_duty_timer{};
  /// Fires at the end of an instant, to queue outages that no alert sees and close finished jobs.
  TimerId review_timer = kNone<TimerId>;
  DistributionId zero_delay{};
  DistributionId diagnosis_time = kNone<DistributionId>;
};

std::unique_ptr<const Reaction> make_queueing_crew(QueueingCrewPlan plan);

}  // namespace nines
