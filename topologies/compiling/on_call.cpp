#include "topologies/compiling/on_call.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <unordered_map>
#include <utility>

#include <fmt/format.h>

#include "models/mechanisms/alerts.hpp"
#include "topologies/compiling/alert_coverage.hpp"
#include "topologies/compiling/alert_targets.hpp"

namespace nines {
namespace {

/// One target of an alert, with the signals through which it pages the crew.
struct PagingTarget {
  std::size_t alert = 0;
  DependencySet dependencies;
  CompiledAlert::TargetSignals signals;
};

class OnCallCompiler {
 public:
  OnCallCompiler(const Topology& topology,
                 const std::function<SignalId(EntityRef)>& availability_of, System& system,
                 ModelBuilder& model)
      : topology_(topology), availability_of_(availability_of), system_(system), model_(model) {
    for (const CompiledComponent& component : system.components) {
      for (const CompiledMode& mode : component.modes)
        modes_by_id_[index(mode.id)] = {&component, &mode};
    }
  }

  void compile(const std::vector<CrewJob>& repairs, const ReleaseRollbacks& rollbacks) {
    for (std::size_t a = 0; a < topology_.alerts.size(); ++a) add_alert(a);
    for (const TopologyCrew& crew : topology_.crews) {
      if (crew.is_on_call) add_crew(crew, repairs, rollbacks);
    }
  }

 private:
  void add_alert(std::size_t a) {
    const TopologyAlert& alert = topology_.alerts[a];
    std::vector<AlertCondition> watched;
    std::vector<PagingTarget>& crew_targets = targets_by_crew_[alert.settings.name("calls").name];
    const std::size_t first_target = crew_targets.size();
    for (AlertTarget& target : alert_targets(topology_, alert, availability_of_, system_)) {
      crew_targets.push_back({a, std::move(target.dependencies), {}});
      watched.push_back(std::move(target.watched));
    }
    std::vector<SignalId> needs;
    for (const EntityRef need : alert.dependencies) needs.push_back(availability_of_(need));
    const CompiledAlert compiled =
        compile_alert(alert.name, alert.settings, std::move(watched), needs, model_);
    for (std::size_t i = 0; i < compiled.targets.size(); ++i) {
      crew_targets[first_target + i].signals = compiled.targets[i];
    }
    if (compiled.false_alarm == kNone<CellId>) return;
    OnCallJob job;
    job.name = "false alarm of " + alert.name;
    job.crew = alert.settings.name("calls").name;
    job.false_alarm = compiled.false_alarm;
    false_alarms_.push_back(std::move(job));
  }

  void add_crew(const TopologyCrew& crew, const std::vector<CrewJob>& repairs,
                const ReleaseRollbacks& rollbacks) {
    std::vector<OnCallJob> jobs;
    std::vector<std::size_t> task_indices;  // jobs that follow a fault, such as a manual failover
    for (const CrewJob& repair : repairs) {
      if (repair.crew != crew.name) continue;
      jobs.push_back({repair});
      set_repair_detection(jobs.back());
    }
    for (const CompiledGroup& group : system_.groups) {
      for (const CompiledGroup::CrewTask& task : group.crew_tasks) {
        if (task.crew != crew.name) continue;
        task_indices.push_back(jobs.size());
        jobs.push_back(make_job(group, task));
        set_task_detection(jobs.back(), nullptr, kNone<CellId>);
      }
    }
    for (const auto& [release, rollback] : rollbacks)
      add_rollback_jobs(crew.name, *release, rollback, jobs);
    std::ranges::copy_if(false_alarms_, std::back_inserter(jobs),
                         [&](const OnCallJob& alarm) { return alarm.crew == crew.name; });
    if (jobs.empty()) return;
    link_related_jobs(jobs, task_indices);
    const std::vector<CellId> states = compile_crew(crew.name, crew.settings, jobs, model_);
    for (std::size_t s = 0; s < system_.services.size(); ++s) {
      for (std::size_t i = 0; i < jobs.size(); ++i) {
        if (jobs[i].false_alarm != kNone<CellId> || !involves(jobs[i], service_dependencies(s)))
          continue;
        system_.services[s].crew_jobs.push_back({jobs[i].mode, states[i]});
      }
    }
  }

  OnCallJob make_job(const CompiledGroup& group, const CompiledGroup::CrewTask& task) const {
    return {{model_.timer(task.timer).name, task.crew},
            task.timer,
            {task.duration},
            kNone<TimerId>,
            &group};
  }

  /// Adds the jobs of `crew` for a bad release. If one crew both detects and rolls back, the same
  /// person does both; otherwise the second crew is notified immediately.
  void add_rollback_jobs(const std::string& crew, const PlannedWork& release,
                         const RollbackTimers& rollback, std::vector<OnCallJob>& jobs) {
    const Settings& bad = release.settings.map("bad");
    const CompiledGroup& group = system_.groups[*release.group];
    const bool rolls_back = bad.crew("undone") == crew;
    if (bad.crew("noticed") != crew) {
      if (rolls_back)
        jobs.push_back(make_job(group, {crew, rollback.rollback_timer, rollback.rollback_time}));
      return;
    }
    OnCallJob& job =
        jobs.emplace_back(make_job(group, {crew, rollback.notice_timer, rollback.notice_delay}));
    set_task_detection(job, &release, rollback.settled);
    if (!rolls_back) return;
    job.follow_up_timer = rollback.rollback_timer;
    job.task_times.push_back(rollback.rollback_time);
  }

  /// Links each group task, such as a failover, to the repairs that may share its root cause.
  void link_related_jobs(std::vector<OnCallJob>& jobs,
                         const std::vector<std::size_t>& task_indices) {
    for (const std::size_t i : task_indices) {
      DependencySet dependencies;
      dependencies.add(*jobs[i].group);
      for (std::size_t j = 0; j < jobs.size(); ++j) {
        if (jobs[j].mode == kNone<ModeId>) continue;
        if (dependencies.components.count(modes_by_id_.at(index(jobs[j].mode)).first) == 0)
          continue;
        jobs[i].same_fault_jobs.push_back(j);
        jobs[j].same_fault_jobs.push_back(i);
      }
    }
  }

  // ---- How a crew detects a job ----

  /// Connects a repair to the alerts that can detect the failure. An alert on a whole group or
  /// service may fire only once all redundancy is lost.
  void set_repair_detection(OnCallJob& job) {
    std::vector<const PagingTarget*> targets;
    for (const PagingTarget& target : targets_by_crew_[job.crew]) {
      if (involves(job, target.dependencies) && can_detect(target, job)) targets.push_back(&target);
    }
    connect_alerts(job, targets);
    detect_on_outage(job);
  }

  /// Connects a task to its alerts. A task that no alert detects, such as a failover, is known
  /// immediately. A bad `release` may instead keep spreading until an alert fires.
  void set_task_detection(OnCallJob& job, const PlannedWork* release, CellId settled) {
    std::vector<const PagingTarget*> targets;
    for (const PagingTarget& target : targets_by_crew_[job.crew]) {
      if (!involves(job, target.dependencies)) continue;
      if (release == nullptr || coverage().detects_bad_release(target.alert, *release)) {
        targets.push_back(&target);
      }
    }
    connect_alerts(job, targets);
    if (release != nullptr) detect_on_outage(job, settled);
  }

  /// Lets a harmless fault stay undetected. The crew still learns of the job without an alert when
  /// a service goes down, or when a bad release stops spreading (`settled`).
  void detect_on_outage(OnCallJob& job, CellId settled = kNone<CellId>) {
    if (job.alerts_clear == kNone<SignalId>) return;
    std::vector<SignalId> available;
    if (settled != kNone<CellId>) available.push_back(model_.equals_signal(settled, 0));
    for (std::size_t s = 0; s < system_.services.size(); ++s) {
      if (involves(job, service_dependencies(s)))
        available.push_back(system_.services[s].available);
    }
    if (available.empty()) {
      job.alerts_clear = kNone<SignalId>;
    } else {
      job.services_up = shared_gate(std::move(available), true);
    }
  }

  void connect_alerts(OnCallJob& job, const std::vector<const PagingTarget*>& targets) {
    if (targets.empty()) return;
    std::vector<SignalId> paged;
    std::vector<SignalId> quiet;
    for (const PagingTarget* target : targets) {
      paged.push_back(target->signals.acknowledged);
      quiet.push_back(target->signals.condition_clear);
    }
    job.alerted = shared_gate(std::move(paged), false);
    job.alerts_clear = shared_gate(std::move(quiet), true);
  }

  bool can_detect(const PagingTarget& target, const OnCallJob& job) {
    const CompiledComponent* component = modes_by_id_.at(index(job.mode)).first;
    const auto* mode = modes_by_id_.at(index(job.mode)).second;
    if (mode->takes_down()) return true;
    const auto c = static_cast<std::size_t>(
        std::ranges::find_if(system_.components,
                             [&](const CompiledComponent& other) { return &other == component; }) -
        system_.components.begin());
    return coverage().detects_failure(target.alert, c, mode->behaves_like);
  }

  /// True if `job` repairs, or works on, a component or group in `dependencies`.
  bool involves(const OnCallJob& job, const DependencySet& dependencies) const {
    if (job.group == nullptr) {
      return dependencies.components.count(modes_by_id_.at(index(job.mode)).first) > 0;
    }
    return dependencies.groups.count(job.group) > 0 ||
           std::ranges::any_of(job.group->members, [&](const auto& member) {
             return dependencies.components.count(member.component) > 0;
           });
  }

  const DependencySet& service_dependencies(std::size_t s) {
    const auto [cached, is_new] = dependencies_by_service_.try_emplace(s);
    if (is_new) cached->second = dependencies_of(topology_, system_, system_.services[s]);
    return cached->second;
  }

  AlertCoverage& coverage() {
    if (!coverage_) coverage_.emplace(topology_);
    return *coverage_;
  }

  /// Returns a cached AND gate over `inputs` if `needs_all`, otherwise an OR gate.
  SignalId shared_gate(std::vector<SignalId> inputs, bool needs_all) {
    if (inputs.size() == 1) return inputs.front();
    const auto [cached, is_new] = gate_cache_.try_emplace({needs_all, inputs});
    if (is_new) {
      cached->second = model_.add_gate(fmt::format("on call/{}", gate_cache_.size()),
                                       needs_all ? static_cast<int>(inputs.size()) : 1, inputs);
    }
    return cached->second;
  }

  const Topology& topology_;
  const std::function<SignalId(EntityRef)>& availability_of_;
  System& system_;
  ModelBuilder& model_;
  std::unordered_map<std::size_t, std::pair<const CompiledComponent*, const CompiledMode*>>
      modes_by_id_;
  std::map<std::string, std::vector<PagingTarget>> targets_by_crew_;
  std::vector<OnCallJob> false_alarms_;
  std::map<std::size_t, DependencySet> dependencies_by_service_;
  std::map<std::pair<bool, std::vector<SignalId>>, SignalId> gate_cache_;
  std::optional<AlertCoverage> coverage_;
};

}  // namespace

void prepare_alerts(const Topology& topology, System& system) {
  for (const TopologyAlert& alert : topology.alerts) {
    if (!alert.settings.has("utilisation_above")) continue;
    for (const EntityRef ref : alert.watched_entities) system.groups[ref.index].needs_usage = true;
  }
}

void compile_on_call(const Topology& topology,
                     const std::function<SignalId(EntityRef)>& availability_of,
                     const std::vector<CrewJob>& repairs, const ReleaseRollbacks& rollbacks,
                     System& system, ModelBuilder& model) {
  OnCallCompiler(topology, availability_of, system, model).compile(repairs, rollbacks);
}

}  // namespace nines
