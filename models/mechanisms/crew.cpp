#include "models/mechanisms/crew.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <memory>
#include <unordered_map>

#include "models/mechanisms/queueing_crew.hpp"

namespace nines {
namespace {

enum RepairState { kIdle = 0, kWaiting = 1, kInRepair = 2 };

struct RepairJob {
  ModeId mode{};
  CellId state{};
};

/// A crew whose free repairers pick a waiting repair at random.
class RandomCrew final : public Reaction {
 public:
  RandomCrew(std::vector<RepairJob> jobs, CellId busy_count, CellId waiting_count, int size)
      : jobs_(std::move(jobs)),
        busy_count_(busy_count),
        waiting_count_(waiting_count),
        size_(size),
        equal_weights_(jobs_.size(), 1.0) {
    for (std::size_t i = 0; i < jobs_.size(); ++i) job_by_mode_[index(jobs_[i].mode)] = i;
  }

  void wake(Context& context, Wake why) const override {
    if (why.by != Wake::By::mode) return;
    const RepairJob& job = jobs_[job_by_mode_.at(why.id)];
    // Wakes alternate between failure and repair. Use the job's state to tell them apart, because
    // the mode may have failed again at this instant.
    if (context.cell(job.state) == kIdle) {
      context.set(job.state, kWaiting);
      context.set(waiting_count_, context.cell(waiting_count_) + 1);
    } else {
      context.set(job.state, kIdle);
      context.set(busy_count_, context.cell(busy_count_) - 1);
    }
    while (context.cell(busy_count_) < size_ && context.cell(waiting_count_) > 0) {
      const auto waiting_count = static_cast<std::size_t>(context.cell(waiting_count_));
      start_nth_waiting(
          context,
          waiting_count == 1 ? 0 : context.choose(std::span(equal_weights_).first(waiting_count)));
    }
  }

  void declare_randomness(RandomSources& sources) const override { sources.picks_at_random = true; }

 private:
  void start_nth_waiting(Context& context, std::size_t nth) const {
    for (const RepairJob& job : jobs_) {
      if (context.cell(job.state) != kWaiting || nth-- != 0) continue;
      context.start_repair(job.mode);
      context.set(job.state, kInRepair);
      context.set(waiting_count_, context.cell(waiting_count_) - 1);
      context.set(busy_count_, context.cell(busy_count_) + 1);
      return;
    }
  }

  std::vector<RepairJob> jobs_;
  CellId busy_count_;
  CellId waiting_count_;
  int size_;
  std::vector<double> equal_weights_;
  std::unordered_map<std::size_t, std::size_t> job_by_mode_;
};

/// A crew that shares its capacity equally among all open repairs (processor sharing).
class SharedCrew final : public Reaction {
 public:
  SharedCrew(std::vector<RepairJob> jobs, CellId failed_count, int size)
      : jobs_(std::move(jobs)), failed_count_(failed_count), size_(size) {
    for (std::size_t i = 0; i < jobs_.size(); ++i) job_by_mode_[index(jobs_[i].mode)] = i;
  }

  void wake(Context& context, Wake why) const override {
    if (why.by != Wake::By::mode) return;
    const RepairJob& job = jobs_[job_by_mode_.at(why.id)];
    const bool has_failed = context.cell(job.state) == kIdle;
    context.set(job.state, has_failed ? kInRepair : kIdle);
    const int failed_count = context.cell(failed_count_) + (has_failed ? 1 : -1);
    context.set(failed_count_, failed_count);
    if (has_failed) context.start_repair(job.mode);
    if (failed_count == 0) return;
    const double speed = std::min(1.0, static_cast<double>(size_) / failed_count);
    for (const RepairJob& other : jobs_) {
      if (context.cell(other.state) != kIdle) context.set_repair_speed(other.mode, speed);
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.is_deterministic = true;
  }

 private:
  std::vector<RepairJob> jobs_;
  CellId failed_count_;
  int size_;
  std::unordered_map<std::size_t, std::size_t> job_by_mode_;
};

}  // namespace

std::shared_ptr<const MapSchema> crew_schema() {
  return std::make_shared<MapSchema>(MapSchema{
      "crew",
      "Repair crews. Each crew does a limited number of repairs at a time.",
      {count("size", 1e6, "1", "the repairman of the textbook",
             "Number of repairs that the crew does at a time."),
       keyword("discipline", {"fcfs", "priority", "preemptive", "random", "shared"},
               "Order in which waiting repairs are done. `shared`: the crew works "
               "on all of them at once. Crews that are called take neither `random` nor `shared`.")
           .by_default("fcfs", "first come, first served, as a ticket queue"),
       count("spares", 1000, "", "",
             "Number of spare parts in stock, of which each repair uses one. Without it "
             "there are always enough."),
       random_time("resupply", "Time until a part that was used has been replaced."),
       random_time("response",
                   "Time from the call until somebody is there, by the hour with `hours`. "
                   "Who has just done something else needs no call. Default: no time."),
       random_time("diagnosis",
                   "Time until whoever came has found out what to do. Default: no time."),
       random_time("notices_after",
                   "Time after which somebody notices what no alert has told the crew, where "
                   "alerts watch it. Default: never."),
       map_of("cost",
              std::make_shared<MapSchema>(MapSchema{
                  "crew cost",
                  "Prices of a crew.",
                  {quantity("run", Dimension::money_rate,
                            "Running cost of the crew: a contract for support, pay for being on "
                            "call."),
                   quantity("spare", Dimension::money,
                            "Purchase price of each of the `spares`, paid once in the "
                            "`lifetime` under `costs`.")}}),
              "Prices of a crew."),
       unsupported_key("hours", "calendars")}});
}

QueueDiscipline discipline_of(const Settings& crew) {
  const std::string& discipline = crew.text("discipline");
  if (discipline == "priority") return QueueDiscipline::priority;
  if (discipline == "preemptive") return QueueDiscipline::preemptive;
  if (discipline == "random") return QueueDiscipline::random;
  if (discipline == "shared") return QueueDiscipline::shared;
  return QueueDiscipline::fcfs;
}

namespace {

/// Adds the stock of spare parts. At most `spares` + `job_count` orders can be outstanding.
void add_spare_stock(const std::string& prefix, const Settings& crew, int job_count,
                     QueueingCrewPlan& plan, ModelBuilder& model) {
  if (!crew.has("spares")) return;
  const int spares = static_cast<int>(crew.number("spares"));
  plan.spares_in_stock = model.add_cell({prefix + "/spares", 0, spares + job_count, spares});
  plan.initial_spares = spares;
  plan.resupply_time = model.add_distribution(crew.distribution("resupply"));
  for (int i = 0; i < spares + job_count; ++i) {
    plan.order_timers.push_back(model.add_timer(prefix + "/order " + std::to_string(i + 1),
                                                prefix.substr(5) + " gets a spare part"));
  }
}

/// Adds the delays before a job starts: noticing without an alert, response and diagnosis.
void add_on_call_delays(const std::string& prefix, const Settings& crew,
                        const std::vector<OnCallJob>& jobs, QueueingCrewPlan& plan,
                        ModelBuilder& model) {
  const auto optional_time = [&](const char* key) {
    return crew.has(key) ? model.add_distribution(crew.distribution(key)) : kNone<DistributionId>;
  };
  plan.notice_delay = optional_time("notices_after");
  plan.response_time = optional_time("response");
  plan.diagnosis_time = optional_time("diagnosis");
  if (plan.response_time != kNone<DistributionId>) {
    plan.just_freed_count = model.add_cell({prefix + "/awake", 0, plan.size, 0});
    plan.off_duty_timer = model.add_timer(prefix + "/sleeps");
  }
  for (int i = 0; plan.response_time != kNone<DistributionId> && i < plan.size; ++i) {
    plan.response_timers.push_back(model.add_timer(prefix + "/answer " + std::to_string(i + 1),
                                                   "somebody of " + prefix.substr(5) + " answers"));
  }
  for (std::size_t i = 0; i < jobs.size(); ++i) {
    const std::string job_name = prefix + "/" + jobs[i].name;
    if (jobs[i].alerted != kNone<SignalId> && plan.notice_delay != kNone<DistributionId>) {
      plan.jobs[i].notice_timer =
          model.add_timer(job_name + "/found", jobs[i].name + " is noticed");
    }
    if (plan.diagnosis_time != kNone<DistributionId>) {
      plan.jobs[i].diagnosis_timer = model.add_timer(
          job_name + "/prepared", prefix.substr(5) + " is at work on " + jobs[i].name);
      if (jobs[i].same_fault_jobs.empty()) continue;
      plan.jobs[i].same_fault_jobs = jobs[i].same_fault_jobs;
      plan.jobs[i].diagnosed = model.add_cell({job_name + "/explained", 0, 1, 0});
    }
  }
}

std::vector<CellId> compile_queueing_crew(const std::string& prefix, const Settings& crew,
                                          const std::vector<OnCallJob>& jobs, WatchList watches,
                                          ModelBuilder& model) {
  const int job_count = static_cast<int>(jobs.size());
  const QueueDiscipline discipline = discipline_of(crew);
  QueueingCrewPlan plan;
  plan.size = std::min(static_cast<int>(crew.number("size")), job_count);
  plan.busy_count = model.add_cell({prefix + "/busy", 0, plan.size, 0});
  // Manual tasks (failover, rollback, restore) end an outage, so they go before all repairs.
  const auto urgency = [&](const OnCallJob& job) {
    if (job.task_timer != kNone<TimerId>) return std::numeric_limits<int>::min();
    return discipline == QueueDiscipline::fcfs ? 0 : job.priority;
  };
  std::map<int, std::size_t> queue_by_urgency;  // most urgent first
  for (const OnCallJob& job : jobs) queue_by_urgency[urgency(job)] = 0;
  std::size_t queue_count = 0;
  for (auto& [priority, queue] : queue_by_urgency) queue = queue_count++;
  const bool is_preemptive = discipline == QueueDiscipline::preemptive;
  plan.preempting_queues =
      is_preemptive ? queue_count : queue_by_urgency.count(std::numeric_limits<int>::min());

  std::vector<CellId> states;
  for (const OnCallJob& job : jobs) {
    const std::string job_name = prefix + "/" + job.name;
    QueueingCrewPlan::Job planned;
    planned.mode = job.mode;
    planned.task_timer = job.task_timer;
    planned.follow_up_timer = job.follow_up_timer;
    planned.false_alarm = job.false_alarm;
    planned.alerted = job.alerted;
    planned.alerts_clear = job.alerts_clear;
    planned.services_up = job.services_up;
    planned.phase =
        model.add_cell({job_name + "/state", 0, static_cast<int>(IncidentPhase::in_progress), 0});
    planned.next_in_queue = model.add_cell({job_name + "/next", 0, job_count, 0, watches.modes});
    planned.queue = queue_by_urgency.at(urgency(job));
    states.push_back(planned.phase);
    plan.jobs.push_back(planned);
  }
  for (std::size_t q = 0; q < queue_count; ++q) {
    const std::string queue_name = prefix + "/queue-" + std::to_string(q + 1);
    plan.queues.push_back({model.add_cell({queue_name + "/head", 0, job_count, 0, watches.modes}),
                           model.add_cell({queue_name + "/tail", 0, job_count, 0, watches.modes})});
  }
  add_spare_stock(prefix, crew, job_count, plan, model);
  add_on_call_delays(prefix, crew, jobs, plan, model);
  const bool needs_review = std::any_of(jobs.begin(), jobs.end(), [](const OnCallJob& job) {
    return job.follow_up_timer != kNone<TimerId> || job.alerts_clear != kNone<SignalId>;
  });
  if (needs_review) plan.review_timer = model.add_timer(prefix + "/looks");
  if (needs_review || plan.response_time != kNone<DistributionId>)
    plan.zero_delay = model.add_distribution(deterministic(0.0));
  const ReactionId reaction =
      model.add_reaction(prefix, make_queueing_crew(std::move(plan)), std::move(watches));
  for (const OnCallJob& job : jobs) {
    for (const DistributionId task_time : job.task_times) model.set_dispatcher(task_time, reaction);
  }
  return states;
}

}  // namespace

std::vector<CellId> compile_crew(const std::string& name, const Settings& crew,
                                 const std::vector<OnCallJob>& jobs, ModelBuilder& model) {
  const int size = static_cast<int>(crew.number("size"));
  const int job_count = static_cast<int>(jobs.size());
  const std::string prefix = "crew#" + name;
  WatchList watches;
  for (const OnCallJob& job : jobs) {
    if (job.mode != kNone<ModeId>) watches.modes.push_back(job.mode);
    if (job.false_alarm != kNone<CellId>) watches.cells.push_back(job.false_alarm);
    for (const SignalId signal : {job.alerted, job.alerts_clear, job.services_up})
      watches.add_signal(signal);
  }
  const QueueDiscipline discipline = discipline_of(crew);
  if (discipline != QueueDiscipline::random && discipline != QueueDiscipline::shared) {
    return compile_queueing_crew(prefix, crew, jobs, std::move(watches), model);
  }
  std::vector<RepairJob> repairs;
  for (const OnCallJob& job : jobs) {
    repairs.push_back(
        {job.mode, model.add_cell({prefix + "/" + job.name + "/state", kIdle, kInRepair, kIdle})});
  }
  if (discipline == QueueDiscipline::shared) {
    const CellId failed_count = model.add_cell({prefix + "/failed", 0, job_count, 0});
    model.add_reaction(prefix, std::make_unique<SharedCrew>(std::move(repairs), failed_count, size),
                       std::move(watches));
    return {};
  }
  const CellId busy_count = model.add_cell({prefix + "/busy", 0, std::min(size, job_count), 0});
  const CellId waiting_count = model.add_cell({prefix + "/waiting", 0, job_count, 0});
  model.add_reaction(prefix,
                     std::make_unique<RandomCrew>(std::move(repairs), busy_count, waiting_count,
                                                  std::min(size, job_count)),
                     std::move(watches));
  return {};
}

}  // namespace nines
