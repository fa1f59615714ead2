#include "gui/playback/playback_marks.hpp"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>

#include "gui/playback/sentences.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

struct Marks {
  Q_DECLARE_TR_FUNCTIONS(Marks)
};

constexpr double kSoon_s = 86400.0;

Mark::Look look_of(Standing standing) {
  switch (standing) {
    case Standing::up:
      return Mark::Look::plain;
    case Standing::absent:
      return Mark::Look::absent;
    case Standing::degraded:
    case Standing::waiting:
    case Standing::restarting:
      return Mark::Look::warm;
    case Standing::masked:
    case Standing::failed:
      break;
  }
  return Mark::Look::down;
}

std::vector<Mark> marks_of_components(const Playback& playback, const Playback::View& now) {
  const Topology& topology = playback.topology();
  std::vector<Mark> marks;
  for (const Standing standing : now.components) {
    marks.push_back(
        {look_of(standing), standing == Standing::up ? QString() : standing_name(standing)});
  }
  for (const auto& [c, work] : topology.worked_on()) {
    if (now.components[c] == Standing::waiting) marks[c].look = Mark::Look::away;
  }
  const auto& services = playback.system().services;
  for (std::size_t s = 0; s < services.size(); ++s) {
    const auto asked =
        std::ranges::find(topology.services, services[s].name, &TopologyService::name);
    if (asked != topology.services.end() && !now.services[s].available)
      marks[asked->from] = {Mark::Look::down, Marks::tr("no answer")};
  }
  return marks;
}

/// The leader is fed by nobody, and from a leader that does not serve nothing comes.
Mark mark_of_stream(const std::vector<Playback::Member>& members, const Playback::Member& to) {
  if (to.active) return {};
  if (std::ranges::none_of(members, [](const Playback::Member& m) { return m.active && m.serves; }))
    return {Mark::Look::down, Marks::tr("nothing comes")};
  if (to.backlog >= 0.5 && to.lag_s == 0)
    return {Mark::Look::warm, Marks::tr("%1 writes behind").arg(whole(to.backlog))};
  return {Mark::Look::plain, to.backlog >= 0.5
                                 ? Marks::tr("%1 writes behind").arg(whole(to.backlog))
                             : to.lag_s > 0 ? Marks::tr("lag %1").arg(duration(to.lag_s))
                                            : Marks::tr("in step")};
}

}  // namespace

/// "takeover, 12 s left" on the group that does it.
Mark PlaybackMarks::mark_of_phase(Playback& playback, const Playback::View& now,
                                  std::size_t group) {
  if (now.groups[group].is_split)
    return {Mark::Look::down, Marks::tr("split brain: two are active")};
  const std::string& what = now.groups[group].phase;
  Phase& phase = phases_[group];
  if (phase.what != what || phase.ends_s.value_or(now.t_s + 1) <= now.t_s)
    phase = {what, what.empty() ? std::nullopt : playback.phase_ends_s(group, now.t_s + kSoon_s)};
  // Where nobody is left to notice anything, nothing goes on.
  if (!phase.ends_s && (what.empty() || what == "detection")) return {};
  const QString name = QCoreApplication::translate("Story", what.c_str());
  return {Mark::Look::taking_over,
          phase.ends_s
              ? Marks::tr("%1, %2 left").arg(name, duration(std::ceil(*phase.ends_s - now.t_s)))
              : name};
}

void PlaybackMarks::show(Diagram& diagram, Playback& playback, const Playback::View& now) {
  const Topology& topology = playback.topology();
  std::vector<Mark> marks = marks_of_components(playback, now);
  phases_.resize(topology.groups.size());
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& written = topology.groups[g];
    const CompiledGroup& group = playback.system().groups[g];
    const Mark phase = mark_of_phase(playback, now, g);
    diagram.mark(text(written.name), phase);
    for (std::size_t m = 0; m < written.members.size(); ++m) {
      const Ref ref = written.members[m];
      if (ref.group || written.shard) continue;  // a member of shards has many roles
      const Playback::Member& member = now.groups[g].members[m];
      Mark& mark = marks[ref.index];
      if (now.components[ref.index] == Standing::up && group.members[m].active != kNone<CellId>) {
        if (group.roles.places > 0)
          mark.caption = member.active ? Marks::tr("active") : Marks::tr("standby");
        if (group.roles.places == 0 && !member.active)
          mark = {Mark::Look::away, Marks::tr("out of view")};
        if (now.groups[g].is_split && member.active) mark.look = Mark::Look::warm;
        if (now.groups[g].phase == "takeover" && !member.active)
          mark.look = Mark::Look::taking_over;
      }
      if (!member.follows || m == 0) continue;
      const Mark stream = mark_of_stream(now.groups[g].members, member);
      diagram.mark(text(implied_stream(written.name, topology.components[ref.index].name)), stream);
      const CompiledComponent* const own = group.members[m].feed.stream;
      if (own == nullptr || own->id == kNone<ComponentId>) continue;
      const auto c = static_cast<std::size_t>(
          std::ranges::find(topology.components, own->name, &TopologyComponent::name) -
          topology.components.begin());
      if (c < marks.size() && now.components[c] == Standing::up) marks[c] = stream;
    }
  }
  const double most = now.traffic_per_s.empty() ? 0.0 : std::ranges::max(now.traffic_per_s);
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const QString name = text(topology.components[c].name);
    diagram.mark(name, marks[c]);
    if (topology.components[c].between.size() != 2) continue;
    const double rate = now.traffic_per_s[c];
    diagram.set_traffic(name, most > 0 ? rate / most : 0.0,
                        rate > 0 ? Marks::tr("%1/s").arg(number(rate)) : QString());
  }
}

}  // namespace nines::gui
