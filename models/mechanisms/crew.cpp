#include "models/mechanisms/crew.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <memory>
#include <unordered_map>

#include "models/mechanisms/queueing_crew.hpp"

namespace nines {
namespace {

enum JobState { kIdle = 0, kWaiting = 1, kInRepair = 2 };

struct Job {
  ModeId mode{};
  CellId state{};
};

/// A crew that takes any of those that wait.
class RandomCrew final : public Reaction {
 public:
  RandomCrew(std::vector<Job> jobs, CellId busy, CellId waiting, int size)
      : jobs_(std::move(jobs)),
        busy_(busy),
        waiting_(waiting),
        size_(size),
        equal_weights_(jobs_.size(), 1.0) {
    for (std::size_t i = 0; i < jobs_.size(); ++i) job_of_[index(jobs_[i].mode)] = i;
  }

  void wake(Context& context, Wake why) const override {
    if (why.by != Wake::By::mode) return;
    const Job& job = jobs_[job_of_.at(why.id)];
    // Failures and repairs take turns; it may have failed again at this very instant.
    if (context.cell(job.state) == kIdle) {
      context.set(job.state, kWaiting);
      context.set(waiting_, context.cell(waiting_) + 1);
    } else {
      context.set(job.state, kIdle);
      context.set(busy_, context.cell(busy_) - 1);
    }
    while (context.cell(busy_) < size_ && context.cell(waiting_) > 0) {
      const auto waiting = static_cast<std::size_t>(context.cell(waiting_));
      begin_nth(context,
                waiting == 1 ? 0 : context.choose(std::span(equal_weights_).first(waiting)));
    }
  }

  void declare(RandomSources& sources) const override { sources.picks_at_random = true; }

 private:
  void begin_nth(Context& context, std::size_t nth) const {
    for (const Job& job : jobs_) {
      if (context.cell(job.state) != kWaiting || nth-- != 0) continue;
      context.repair(job.mode);
      context.set(job.state, kInRepair);
      context.set(waiting_, context.cell(waiting_) - 1);
      context.set(busy_, context.cell(busy_) + 1);
      return;
    }
  }

  std::vector<Job> jobs_;
  CellId busy_;
  CellId waiting_;
  int size_;
  std::vector<double> equal_weights_;
  std::unordered_map<std::size_t, std::size_t> job_of_;
};

/// A crew that works on everything at once.
class SharedCrew final : public Reaction {
 public:
  SharedCrew(std::vector<Job> jobs, CellId failed, int size)
      : jobs_(std::move(jobs)), failed_(failed), size_(size) {
    for (std::size_t i = 0; i < jobs_.size(); ++i) job_of_[index(jobs_[i].mode)] = i;
  }

  void wake(Context& context, Wake why) const override {
    if (why.by != Wake::By::mode) return;
    const Job& job = jobs_[job_of_.at(why.id)];
    const bool fails = context.cell(job.state) == kIdle;
    context.set(job.state, fails ? kInRepair : kIdle);
    const int failed = context.cell(failed_) + (fails ? 1 : -1);
    context.set(failed_, failed);
    if (fails) context.repair(job.mode);
    if (failed == 0) return;
    const double speed = std::min(1.0, static_cast<double>(size_) / failed);
    for (const Job& other : jobs_) {
      if (context.cell(other.state) != kIdle) context.repair_speed(other.mode, speed);
    }
  }

  void declare(RandomSources& sources) const override { sources.is_deterministic = true; }

 private:
  std::vector<Job> jobs_;
  CellId failed_;
  int size_;
  std::unordered_map<std::size_t, std::size_t> job_of_;
};

}  // namespace

std::shared_ptr<const Record> crew_record() {
  return std::make_shared<Record>(Record{
      "crew",
      "Repair crews. Each crew does a limited number of repairs at a time.",
      {count("size", 1e6, "1", "the repairman of the textbook",
             "Number of repairs that the crew does at a time."),
       word("discipline", {"fcfs", "priority", "preemptive", "random", "shared"},
            "Order in which waiting repairs are done. `shared`: the crew works "
            "on all of them at once. Crews that are called take neither `random` nor `shared`.")
           .by_default("fcfs", "first come, first served, as a ticket queue"),
       count("spares", 1000, "", "",
             "Number of spare parts in stock, of which each repair uses one. Without it "
             "there are always enough."),
       law_of_time("resupply", "Time until a part that was used has been replaced."),
       law_of_time("response",
                   "Time from the call until somebody is there, by the hour with `hours`. "
                   "Who has just done something else needs no call. Default: no time."),
       law_of_time("diagnosis",
                   "Time until whoever came has found out what to do. Default: no time."),
       law_of_time("notices_after",
                   "Time after which somebody notices what no alert has told the crew, where "
                   "alerts watch it. Default: never."),
       record_of("cost",
                 std::make_shared<Record>(Record{
                     "crew cost",
                     "Prices of a crew.",
                     {quantity("run", Dimension::money_rate,
                               "Running cost of the crew: a contract for support, pay for being on "
                               "call."),
                      quantity("spare", Dimension::money,
                               "Purchase price of each of the `spares`, paid once in the "
                               "`lifetime` under `costs`.")}}),
                 "Prices of a crew."),
       later_key("hours", "calendars")}});
}

Discipline discipline_of(const Settings& crew) {
  const std::string& word = crew.text("discipline");
  if (word == "priority") return Discipline::priority;
  if (word == "preemptive") return Discipline::preemptive;
  if (word == "random") return Discipline::random;
  if (word == "shared") return Discipline::shared;
  return Discipline::fcfs;
}

namespace {

/// More cannot be on their way than there are jobs and parts.
void add_stock(const std::string& stream, const Settings& crew, int jobs, QueueingCrewPlan& plan,
               ModelBuilder& model) {
  if (!crew.has("spares")) return;
  const int spares = static_cast<int>(crew.number("spares"));
  plan.parts = model.cell({stream + "/spares", 0, spares + jobs, spares});
  plan.spares = spares;
  plan.resupply = model.law(crew.law("resupply"));
  for (int i = 0; i < spares + jobs; ++i) {
    plan.orders.push_back(model.timer(stream + "/order " + std::to_string(i + 1),
                                      stream.substr(5) + " gets a spare part"));
  }
}

/// What people need before they can begin.
void add_people(const std::string& stream, const Settings& crew, const std::vector<CalledJob>& jobs,
                QueueingCrewPlan& plan, ModelBuilder& model) {
  const auto law = [&](const char* key) {
    return crew.has(key) ? model.law(crew.law(key)) : kNone<LawId>;
  };
  plan.finds = law("notices_after");
  plan.response = law("response");
  plan.diagnosis = law("diagnosis");
  if (plan.response != kNone<LawId>) {
    plan.awake = model.cell({stream + "/awake", 0, plan.size, 0});
    plan.sleeps = model.timer(stream + "/sleeps");
  }
  for (int i = 0; plan.response != kNone<LawId> && i < plan.size; ++i) {
    plan.calls.push_back(model.timer(stream + "/answer " + std::to_string(i + 1),
                                     "somebody of " + stream.substr(5) + " answers"));
  }
  for (std::size_t i = 0; i < jobs.size(); ++i) {
    const std::string job = stream + "/" + jobs[i].name;
    if (jobs[i].noticed != kNone<SignalId> && plan.finds != kNone<LawId>) {
      plan.jobs[i].found = model.timer(job + "/found", jobs[i].name + " is noticed");
    }
    if (plan.diagnosis != kNone<LawId>) {
      plan.jobs[i].prepared =
          model.timer(job + "/prepared", stream.substr(5) + " is at work on " + jobs[i].name);
      if (jobs[i].same_fault.empty()) continue;
      plan.jobs[i].same_fault = jobs[i].same_fault;
      plan.jobs[i].explained = model.cell({job + "/explained", 0, 1, 0});
    }
  }
}

std::vector<CellId> compile_queueing(const std::string& stream, const Settings& crew,
                                     const std::vector<CalledJob>& jobs, Watches watches,
                                     ModelBuilder& model) {
  const int count = static_cast<int>(jobs.size());
  const Discipline discipline = discipline_of(crew);
  QueueingCrewPlan plan;
  plan.size = std::min(static_cast<int>(crew.number("size")), count);
  plan.busy = model.cell({stream + "/busy", 0, plan.size, 0});
  // A takeover, a roll-back or a restore ends an outage: repairs can wait.
  const auto urgency = [&](const CalledJob& job) {
    if (job.delay != kNone<TimerId>) return std::numeric_limits<int>::min();
    return discipline == Discipline::fcfs ? 0 : job.priority;
  };
  std::map<int, std::size_t> queue_of;  // most urgent first
  for (const CalledJob& job : jobs) queue_of[urgency(job)] = 0;
  std::size_t queues = 0;
  for (auto& [priority, queue] : queue_of) queue = queues++;
  const bool any = discipline == Discipline::preemptive;
  plan.urgent = any ? queues : queue_of.count(std::numeric_limits<int>::min());

  std::vector<CellId> states;
  for (const CalledJob& of : jobs) {
    const std::string job = stream + "/" + of.name;
    QueueingCrewPlan::Job row;
    row.mode = of.mode;
    row.delay = of.delay;
    row.then = of.then;
    row.alarm = of.alarm;
    row.noticed = of.noticed;
    row.quiet = of.quiet;
    row.well = of.well;
    row.state = model.cell({job + "/state", 0, static_cast<int>(WorkState::goes_on), 0});
    row.next = model.cell({job + "/next", 0, count, 0, watches.modes});
    row.queue = queue_of.at(urgency(of));
    states.push_back(row.state);
    plan.jobs.push_back(row);
  }
  for (std::size_t q = 0; q < queues; ++q) {
    const std::string list = stream + "/queue-" + std::to_string(q + 1);
    plan.queues.push_back({model.cell({list + "/head", 0, count, 0, watches.modes}),
                           model.cell({list + "/tail", 0, count, 0, watches.modes})});
  }
  add_stock(stream, crew, count, plan, model);
  add_people(stream, crew, jobs, plan, model);
  const bool looks = std::any_of(jobs.begin(), jobs.end(), [](const CalledJob& job) {
    return job.then != kNone<TimerId> || job.quiet != kNone<SignalId>;
  });
  if (looks) plan.looks = model.timer(stream + "/looks");
  if (looks || plan.response != kNone<LawId>) plan.at_once = model.law(deterministic(0.0));
  const ReactionId reaction =
      model.reaction(stream, queueing_crew(std::move(plan)), std::move(watches));
  for (const CalledJob& job : jobs) {
    for (const LawId law : job.laws) model.attend(law, reaction);
  }
  return states;
}

}  // namespace

std::vector<CellId> compile_crew(const std::string& name, const Settings& crew,
                                 const std::vector<CalledJob>& jobs, ModelBuilder& model) {
  const int size = static_cast<int>(crew.number("size"));
  const int count = static_cast<int>(jobs.size());
  const std::string stream = "crew#" + name;
  Watches watches;
  for (const CalledJob& job : jobs) {
    if (job.mode != kNone<ModeId>) watches.modes.push_back(job.mode);
    if (job.alarm != kNone<CellId>) watches.cells.push_back(job.alarm);
    for (const SignalId signal : {job.noticed, job.quiet, job.well}) watches.follow(signal);
  }
  const Discipline discipline = discipline_of(crew);
  if (discipline != Discipline::random && discipline != Discipline::shared) {
    return compile_queueing(stream, crew, jobs, std::move(watches), model);
  }
  std::vector<Job> rows;
  for (const CalledJob& job : jobs) {
    rows.push_back(
        {job.mode, model.cell({stream + "/" + job.name + "/state", kIdle, kInRepair, kIdle})});
  }
  if (discipline == Discipline::shared) {
    const CellId failed = model.cell({stream + "/failed", 0, count, 0});
    model.reaction(stream, std::make_unique<SharedCrew>(std::move(rows), failed, size),
                   std::move(watches));
    return {};
  }
  const CellId busy = model.cell({stream + "/busy", 0, std::min(size, count), 0});
  const CellId waiting = model.cell({stream + "/waiting", 0, count, 0});
  model.reaction(
      stream, std::make_unique<RandomCrew>(std::move(rows), busy, waiting, std::min(size, count)),
      std::move(watches));
  return {};
}

}  // namespace nines
