#include "gui/break_it/run_marks.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>

#include <QCoreApplication>

#include "gui/break_it/trace_text.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/diagram/diagram_state.hpp"

namespace nines::gui {
namespace {

struct Marks {
  Q_DECLARE_TR_FUNCTIONS(Marks)
};

StatusMark::Style mark_style_for(ComponentStatus status) {
  switch (status) {
    case ComponentStatus::up:
      return StatusMark::Style::normal;
    case ComponentStatus::not_provisioned:
      return StatusMark::Style::absent;
    case ComponentStatus::degraded:
    case ComponentStatus::dependency_down:
    case ComponentStatus::restarting:
      return StatusMark::Style::warning;
    case ComponentStatus::host_or_domain_down:
    case ComponentStatus::failed:
      break;
  }
  return StatusMark::Style::down;
}

/// Returns true if the failed `domain` has lost power. An injected fault counts as its first mode.
bool has_lost_power(const Playback& playback, std::size_t domain) {
  const CompiledComponent& compiled = playback.system().components[domain];
  const auto is_power = [](const std::string& name) { return name.contains("power"); };
  return is_power(compiled.name) ||
         std::ranges::any_of(compiled.failure_modes, [&](const CompiledFailureMode& mode) {
           const bool is_injected = mode.name == kManualFaultMode;
           return playback.state().mode_failed[index(mode.id)] != 0 &&
                  is_power(
                      (is_injected ? compiled.failure_modes.front() : mode).effective_mode_name);
         });
}

/// Returns "no power" or "rack-a down" if a domain around component `c` is down, and else "".
QString describe_failed_domain(const Playback& playback, const Playback::SystemView& view,
                               std::size_t c) {
  const std::vector<TopologyComponent>& components = playback.topology().components;
  for (const std::size_t domain : components[c].failure_domains) {
    if (view.components[domain] == ComponentStatus::host_or_domain_down)
      return describe_failed_domain(playback, view, domain);
    if (view.components[domain] <= ComponentStatus::degraded) continue;
    return has_lost_power(playback, domain)
               ? Marks::tr("no power")
               : Marks::tr("%1 down").arg(to_qstring(components[domain].declared_name()));
  }
  return {};
}

StatusMark component_mark(const Playback& playback, const Playback::SystemView& view,
                          std::size_t c) {
  const ComponentStatus status = view.components[c];
  if (status == ComponentStatus::up) return {};
  QString caption;
  if (status == ComponentStatus::host_or_domain_down)
    caption = describe_failed_domain(playback, view, c);
  const bool is_guest = !playback.topology().components[c].candidate_hosts.empty();
  if (is_guest && !view.hosts[c] && status != ComponentStatus::not_provisioned)
    caption = Marks::tr("waiting for a host");
  if (status == ComponentStatus::failed &&
      !playback.topology().components[c].link_end_components.empty())
    caption = Marks::tr("cut");
  return {mark_style_for(status), caption.isEmpty() ? status_name(status) : caption};
}

std::vector<StatusMark> component_marks(const Playback& playback,
                                        const Playback::SystemView& view) {
  const Topology& topology = playback.topology();
  std::vector<StatusMark> marks;
  for (std::size_t c = 0; c < view.components.size(); ++c)
    marks.push_back(component_mark(playback, view, c));
  for (const auto& [c, work] : topology.planned_work_by_component()) {
    if (view.components[c] == ComponentStatus::dependency_down)
      marks[c].style = StatusMark::Style::out_of_service;
  }
  for (std::size_t s = 0; s < topology.services.size(); ++s) {
    const ServicePeriod& period = playback.history(s).at(view.t_s);
    StatusMark& client = marks[topology.services[s].client_component];
    if (period.failed_share == 1) {
      client = {StatusMark::Style::down, Marks::tr("no response")};
    } else if ((period.failed_share > 0 || !period.is_available) && client.caption.isEmpty()) {
      client = {StatusMark::Style::warning,
                Marks::tr("%1 fail").arg(format_whole_percent(period.failed_share))};
    }
  }
  return marks;
}

bool is_member_running(const Playback::SystemView& view, const TopologyGroup& group,
                       std::size_t m) {
  const ComponentOrGroupRef member = group.members[m];
  return member.is_group ? std::ranges::any_of(view.groups[member.index].members,
                                               &Playback::MemberView::is_serving)
                         : view.components[member.index] <= ComponentStatus::degraded;
}

/// Returns the mark for `stream`: whether it runs, and how many writes its replica is missing.
StatusMark replication_mark(const Playback& playback, const Playback::SystemView& view,
                            const ReplicatedGroup& replicated, const ReplicationStream& stream) {
  const TopologyGroup& group = playback.topology().groups[stream.group];
  const Playback::MemberView& replica = view.groups[stream.group].members[stream.to];
  const std::optional<std::size_t> declared = replicated.feeds[stream.to].declared_stream;
  const bool is_cut = declared && view.components[*declared] > ComponentStatus::degraded;
  if (stream.is_idle && !is_cut) return {};
  const bool is_rival_primary = replicated.has_primary() && replica.is_active;
  const bool is_running = !is_cut && !is_rival_primary &&
                          is_member_running(view, group, stream.from) &&
                          is_member_running(view, group, stream.to);
  // Without a workload the backlog counts seconds, not writes.
  const auto& measures = playback.system().groups[stream.group].replication_measures;
  QString backlog;
  if (replica.missing_writes >= 0.5 && measures && measures->has_workload()) {
    backlog =
        replica.missing_writes < 1.5
            ? Marks::tr("1 write behind")
            : Marks::tr("%1 writes behind").arg(format_rounded_integer(replica.missing_writes));
  } else if (replica.is_behind) {
    backlog = Marks::tr("%1 behind").arg(format_duration(replica.missing_writes));
  }
  if (!is_member_running(view, group, stream.from) && !backlog.isEmpty() && measures &&
      measures->has_workload())
    backlog = Marks::tr("%1 never sent").arg(format_rounded_integer(replica.missing_writes));
  if (!is_running)
    return {StatusMark::Style::down, backlog.isEmpty() ? Marks::tr("not replicating") : backlog};
  if (replica.is_behind) return {StatusMark::Style::warning, backlog};
  if (!replica.is_replica) return {};
  return {StatusMark::Style::normal, backlog.isEmpty() ? Marks::tr("in sync") : backlog};
}

std::vector<UnsentWrites> mark_streams(Diagram& diagram, const Playback& playback,
                                       const Playback::SystemView& view) {
  std::vector<UnsentWrites> unsent;
  const TableLayout& layout = diagram.table_layout();
  for (const StreamArrow& arrow : layout.streams) {
    const ReplicationStream& stream = arrow.stream;
    const ReplicatedGroup& replicated = *std::ranges::lower_bound(
        layout.replicated_groups, stream.group, {}, &ReplicatedGroup::group);
    if (replicated.shares_members) continue;  // the arrow in the key stands for many streams
    const StatusMark mark = replication_mark(playback, view, replicated, stream);
    diagram.set_status_mark(to_qstring(stream.name), mark);
    const auto& measures = playback.system().groups[stream.group].replication_measures;
    const double count = std::round(view.groups[stream.group].members[stream.to].missing_writes);
    if (!measures || !measures->has_workload() || count == 0 || stream.is_idle) continue;
    unsent.push_back({{},
                      count,
                      mark.style == StatusMark::Style::down,
                      arrow.is_label_above ? QRectF() : to_qrect(arrow.label)});
    for (const Point& point : arrow.route) unsent.back().route << QPointF(point.x, point.y);
  }
  return unsent;
}

/// Marks the members of group `g` that are out of rotation, in a split brain or taking over.
void mark_members(const Playback& playback, const Playback::SystemView& view, std::size_t g,
                  std::vector<StatusMark>& marks) {
  const TopologyGroup& declared_group = playback.topology().groups[g];
  const CompiledGroup& group = playback.system().groups[g];
  if (declared_group.shard) return;  // its members have a different role in each shard
  for (std::size_t m = 0; m < declared_group.members.size(); ++m) {
    const ComponentOrGroupRef ref = declared_group.members[m];
    if (ref.is_group || view.components[ref.index] != ComponentStatus::up ||
        group.members[m].active == kNone<VariableId>)
      continue;
    const bool is_active = view.groups[g].members[m].is_active;
    StatusMark& mark = marks[ref.index];
    if (group.roles.active_count == 0 && !is_active)
      mark = {StatusMark::Style::out_of_service, Marks::tr("out of rotation")};
    if (view.groups[g].has_split_brain && is_active) mark.style = StatusMark::Style::warning;
    if (view.groups[g].recovery_phase == DowntimePhase::failover && !is_active) {
      mark.style = StatusMark::Style::failing_over;
      if (declared_group.members.size() == 2) mark.caption = Marks::tr("taking over");
    }
  }
}

/// Returns the status mark of a group, such as "failover, 12 s left".
StatusMark group_mark(const BreakIt& run, std::size_t g) {
  const Playback::GroupView& group = run.view().groups[g];
  if (group.has_split_brain) return {StatusMark::Style::down, Marks::tr("split brain: two active")};
  if (group.queue_delay_s > 0.05) {
    return {StatusMark::Style::warning,
            Marks::tr("requests queue for %1").arg(format_duration(group.queue_delay_s))};
  }
  const std::optional<double> end_s = run.forecast().phase_end_s[g];
  const bool is_detecting = group.recovery_phase == DowntimePhase::detection;
  // Show nothing for failure detection that never ends: no member is left to detect the failure.
  if (group.recovery_phase != DowntimePhase::none && (end_s || !is_detecting)) {
    const QString label = translate_message(label_of(group.recovery_phase));
    return {
        is_detecting ? StatusMark::Style::warning : StatusMark::Style::failing_over,
        end_s ? Marks::tr("%1, %2 left")
                    .arg(label, format_duration(std::max(1.0, std::round(*end_s - run.view().t_s))))
              : label};
  }
  if (group.has_lost_all_data) return {StatusMark::Style::down, Marks::tr("all data lost")};
  if (group.queued_writes >= 0.5) {
    return {StatusMark::Style::warning,
            Marks::tr("%1 queued").arg(format_rounded_integer(group.queued_writes))};
  }
  double unattributed = group.lost_writes;  // by no single component, such as those in conflicts
  for (const auto& [ref, member] :
       std::views::zip(run.playback().topology().groups[g].members, group.members))
    unattributed -= ref.is_group ? 0.0 : member.lost_writes;
  if (unattributed < 0.5) return {};
  return {StatusMark::Style::warning, describe_lost_writes(unattributed)};
}

void add_request_rates(const BreakIt& run, std::vector<StatusMark>& marks) {
  for (auto&& [mark, part] : std::views::zip(marks, run.traffic().parts)) {
    if (part.received == 0 || !mark.caption.isEmpty()) continue;
    mark.caption = format_request_share(run, std::max(0.0, part.received - part.failed));
    if (part.is_full) mark = {StatusMark::Style::warning, Marks::tr("full")};
    if (part.failed > 0) mark.style = std::max(mark.style, StatusMark::Style::warning);
  }
}

}  // namespace

QString format_request_share(const BreakIt& run, double share) {
  if (!run.playback().compiled_service(run.service()).has_workload)
    return format_whole_percent(share);
  const double per_s = share * run.period().offered_per_s;
  return Marks::tr("%1/s").arg(per_s >= 10 ? format_rounded_integer(per_s) : format_number(per_s));
}

void mark_components(Diagram& diagram, const BreakIt& run) {
  const Playback& playback = run.playback();
  const Topology& topology = playback.topology();
  std::vector<StatusMark> marks = component_marks(playback, run.view());
  std::vector<double> lost_writes(topology.components.size());
  diagram.show_state(report::diagram_state(topology, run.view()));
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    mark_members(playback, run.view(), g, marks);
    for (const auto& [ref, member] :
         std::views::zip(topology.groups[g].members, run.view().groups[g].members)) {
      if (!ref.is_group) lost_writes[ref.index] += member.lost_writes;
    }
  }
  add_request_rates(run, marks);
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (topology.components[c].replication_target) continue;
    diagram.set_status_mark(to_qstring(topology.components[c].name), marks[c]);
    if (ComponentItem* const item = diagram.item_of_component(c))
      item->set_lost_writes(lost_writes[c]);
  }
}

std::vector<UnsentWrites> mark_groups_and_streams(Diagram& diagram, const BreakIt& run) {
  const std::vector<TopologyGroup>& groups = run.playback().topology().groups;
  for (std::size_t g = 0; g < groups.size(); ++g)
    diagram.set_status_mark(to_qstring(groups[g].name), group_mark(run, g));
  return mark_streams(diagram, run.playback(), run.view());
}

}  // namespace nines::gui
