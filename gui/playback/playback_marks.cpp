#include "gui/playback/playback_marks.hpp"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>

#include "gui/playback/trace_text.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/diagram/diagram_state.hpp"

namespace nines::gui {
namespace {

struct Marks {
  Q_DECLARE_TR_FUNCTIONS(Marks)
};

constexpr double kRecoveryPhaseLookahead_s = 86400.0;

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
  const auto& services = playback.system().services;
  for (std::size_t s = 0; s < services.size(); ++s) {
    const auto declared =
        std::ranges::find(topology.services, services[s].name, &TopologyService::name);
    if (declared != topology.services.end() && !view.services[s].available)
      marks[declared->client_component] = {StatusMark::Style::down, Marks::tr("no response")};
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
  if (!is_running)
    return {StatusMark::Style::down, backlog.isEmpty() ? Marks::tr("not replicating") : backlog};
  if (replica.is_behind) return {StatusMark::Style::warning, backlog};
  if (!replica.is_replica) return {};
  return {StatusMark::Style::normal, backlog.isEmpty() ? Marks::tr("in sync") : backlog};
}

void mark_streams(Diagram& diagram, const Playback& playback, const Playback::SystemView& view) {
  const TableLayout& layout = diagram.table_layout();
  for (const StreamArrow& arrow : layout.streams) {
    const ReplicatedGroup& replicated = *std::ranges::lower_bound(
        layout.replicated_groups, arrow.stream.group, {}, &ReplicatedGroup::group);
    if (replicated.shares_members) continue;  // the arrow in the key stands for many streams
    diagram.set_status_mark(to_qstring(arrow.stream.name),
                            replication_mark(playback, view, replicated, arrow.stream));
  }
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
    if (view.groups[g].recovery_phase == DowntimePhase::failover && !is_active)
      mark.style = StatusMark::Style::failing_over;
  }
}

/// Adds the lost writes of group `g` to the components that had acknowledged them. Returns the
/// writes that no single component lost, such as those in conflicts.
double attribute_lost_writes(const TopologyGroup& group, const Playback::GroupView& view,
                             std::vector<double>& lost_by_component) {
  double remainder = view.lost_writes;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    if (group.members[m].is_group) continue;
    lost_by_component[group.members[m].index] += view.members[m].lost_writes;
    remainder -= view.members[m].lost_writes;
  }
  return remainder;
}

}  // namespace

/// Returns the status mark for a group's current recovery phase, such as "failover, 12 s left".
StatusMark PlaybackStatusMarker::recovery_phase_mark(Playback& playback,
                                                     const Playback::SystemView& view,
                                                     std::size_t group) {
  if (view.groups[group].has_split_brain)
    return {StatusMark::Style::down, Marks::tr("split brain: two active")};
  const DowntimePhase current = view.groups[group].recovery_phase;
  CachedRecoveryPhase& cached = recovery_phase_by_group_[group];
  if (cached.phase != current || cached.end_s.value_or(view.t_s + 1) <= view.t_s) {
    cached = {current,
              current == DowntimePhase::none
                  ? std::nullopt
                  : playback.recovery_phase_end_s(group, view.t_s + kRecoveryPhaseLookahead_s)};
  }
  // Show nothing for failure detection that never ends: no member is left to detect the failure.
  if (!cached.end_s && (current == DowntimePhase::none || current == DowntimePhase::detection))
    return {};
  const QString label = translate_message(label_of(current));
  return {StatusMark::Style::failing_over,
          cached.end_s ? Marks::tr("%1, %2 left")
                             .arg(label, format_duration(std::ceil(*cached.end_s - view.t_s)))
                       : label};
}

void PlaybackStatusMarker::mark_diagram(Diagram& diagram, Playback& playback,
                                        const Playback::SystemView& view) {
  const Topology& topology = playback.topology();
  std::vector<StatusMark> marks = component_marks(playback, view);
  std::vector<double> lost_writes(topology.components.size());
  diagram.show_state(report::diagram_state(topology, view));
  recovery_phase_by_group_.resize(topology.groups.size());
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    StatusMark mark = recovery_phase_mark(playback, view, g);
    const double lost_by_group =
        attribute_lost_writes(topology.groups[g], view.groups[g], lost_writes);
    if (mark.caption.isEmpty() && lost_by_group >= 0.5)
      mark = {StatusMark::Style::warning, describe_lost_writes(lost_by_group)};
    diagram.set_status_mark(to_qstring(topology.groups[g].name), mark);
    mark_members(playback, view, g, marks);
  }
  mark_streams(diagram, playback, view);
  const double max_rate_per_s =
      view.link_requests_per_s.empty() ? 0.0 : std::ranges::max(view.link_requests_per_s);
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (topology.components[c].replication_target) continue;
    const QString label = to_qstring(topology.components[c].name);
    diagram.set_status_mark(label, marks[c]);
    if (ComponentItem* const item = diagram.find_component_item(label))
      item->set_lost_writes(lost_writes[c]);
    if (topology.components[c].link_end_components.size() != 2) continue;
    const double rate_per_s = view.link_requests_per_s[c];
    diagram.set_link_traffic(
        label, max_rate_per_s > 0 ? rate_per_s / max_rate_per_s : 0.0,
        rate_per_s > 0 ? Marks::tr("%1/s").arg(format_number(rate_per_s)) : QString());
  }
}

}  // namespace nines::gui
