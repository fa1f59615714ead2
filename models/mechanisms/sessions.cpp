#include "models/mechanisms/sessions.hpp"

#include <algorithm>
#include <memory>

namespace nines {
namespace {

/// Returns the share of sessions whose `replicas`, placed at random on `holders` members, are all
/// on the `lost` members (a hypergeometric probability).
double share_lost(int replicas, int holders, int lost) {
  if (holders <= replicas) return lost == holders ? 1.0 : 0.0;
  double share = 1.0;
  for (int i = 0; i < replicas; ++i) {
    share *= std::max(0.0, static_cast<double>(lost - i)) / static_cast<double>(holders - i);
  }
  return share;
}

class SessionTracker final : public Reaction {
 public:
  struct Member {
    SignalId usable{};
    SignalId is_active = kNone<SignalId>;
    SignalId not_leaving = kNone<SignalId>;  ///< false while draining; existing sessions stay
    CellId has_sessions{};
    FluidId sessions = kNone<FluidId>;
  };
  struct HolderGroup {
    std::vector<Member> members;
    int replicas = 1;
    FluidId sessions = kNone<FluidId>;  ///< total of all members; only with replicas > 1
  };
  struct Plan {
    std::vector<HolderGroup> groups;
    double population = 0.0;
    double end_rate_per_s = 0.0;  ///< 1 / mean session length; 0: no length given
    SignalId store_up = kNone<SignalId>;
    CellId store_was_up{};
    FluidId store_sessions = kNone<FluidId>;
    MeasureId lost_sessions{};
    CellId accepts_sessions{};
    TimerId settle_timer{};
    DistributionId zero_delay{};
  };
  explicit SessionTracker(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    const bool is_run_start = why.by == Wake::By::begin;
    if (!is_run_start && !why.is(plan_.settle_timer)) {
      // Wait for the end of this instant, so that simultaneous failures count as one loss.
      if (!context.is_pending(plan_.settle_timer))
        context.start(plan_.settle_timer, plan_.zero_delay);
      return;
    }
    if (!is_run_start) count_losses(context);
    int serving_groups = 0;
    for (const HolderGroup& group : plan_.groups)
      serving_groups += count_holders(context, group, false) > 0 ? 1 : 0;
    const bool store_up = plan_.store_up == kNone<SignalId> || context.value(plan_.store_up);
    context.set(plan_.accepts_sessions, serving_groups > 0 && store_up ? 1 : 0);
    if (plan_.store_up != kNone<SignalId>) {
      context.set(plan_.store_was_up, store_up ? 1 : 0);
      set_target(context, plan_.store_sessions,
                 serving_groups > 0 && store_up ? plan_.population : 0.0, is_run_start);
    }
    for (const HolderGroup& group : plan_.groups) {
      const int members = count_holders(context, group, false);
      const double share = members > 0 ? plan_.population / serving_groups : 0.0;
      for (const Member& member : group.members) {
        context.set(member.has_sessions, keeps_sessions(context, member) ? 1 : 0);
        set_target(context, member.sessions,
                   gets_new_sessions(context, member) ? share / members : 0.0, is_run_start);
      }
      set_target(context, group.sessions, share, is_run_start);
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.is_deterministic = true;
  }

 private:
  static bool is_not_leaving(const StateView& state, const Member& member) {
    return member.not_leaving == kNone<SignalId> || state.value(member.not_leaving);
  }
  static bool gets_new_sessions(const StateView& state, const Member& member) {
    return state.value(member.usable) && is_not_leaving(state, member) &&
           (member.is_active == kNone<SignalId> || state.value(member.is_active));
  }
  static bool keeps_sessions(const StateView& state, const Member& member) {
    return gets_new_sessions(state, member) ||
           (state.cell(member.has_sessions) != 0 && state.value(member.usable) &&
            !is_not_leaving(state, member));
  }
  /// Counts the members that held sessions (if `before_change`) or that now get new ones.
  static int count_holders(const StateView& state, const HolderGroup& group, bool before_change) {
    return static_cast<int>(
        std::count_if(group.members.begin(), group.members.end(), [&](const Member& member) {
          return before_change ? state.cell(member.has_sessions) != 0
                               : gets_new_sessions(state, member);
        }));
  }

  void set_target(Context& context, FluidId fluid, double target, bool is_run_start) const {
    if (fluid == kNone<FluidId>) return;
    if (is_run_start) context.set_level(fluid, target);
    context.relax_towards(fluid, target, plan_.end_rate_per_s);
  }

  void count_losses(Context& context) const {
    if (plan_.store_up != kNone<SignalId>) {
      if (context.cell(plan_.store_was_up) == 0 || context.value(plan_.store_up)) return;
      record_loss(context, plan_.store_sessions, 1.0, plan_.population);
      return;
    }
    int holding_groups = 0;
    for (const HolderGroup& group : plan_.groups)
      holding_groups += count_holders(context, group, true) > 0 ? 1 : 0;
    for (const HolderGroup& group : plan_.groups) {
      const int holders = count_holders(context, group, true);
      int lost = 0;
      for (const Member& member : group.members) {
        if (context.cell(member.has_sessions) == 0 || keeps_sessions(context, member)) continue;
        ++lost;
        if (member.sessions != kNone<FluidId>) record_loss(context, member.sessions, 1.0, 0.0);
      }
      if (lost == 0) continue;
      const double share = share_lost(group.replicas, holders, lost);
      const bool tracked_per_member = group.members.front().sessions != kNone<FluidId>;
      if (!tracked_per_member && share > 0) {
        record_loss(context, group.sessions, share, plan_.population / holding_groups);
      }
    }
  }

  /// Records the loss of `share` of the sessions in `fluid`, or of `fixed_count` if it is kNone.
  void record_loss(Context& context, FluidId fluid, double share, double fixed_count) const {
    if (fluid == kNone<FluidId>) {
      context.add_reward(plan_.lost_sessions, {share * fixed_count});
      return;
    }
    context.add_reward(plan_.lost_sessions, {share, kNone<DistributionId>, fluid});
    context.scale_level(fluid, 1.0 - share);
  }

  Plan plan_;
};

}  // namespace

Parameter sessions_key() {
  auto sticky = std::make_shared<MapSchema>(
      MapSchema{"sticky",
                "Each session is stored on the member that serves it, and its requests go there.",
                {}});
  Parameter replicas =
      count("copies", 1000, "", "",
            "Number of members that store each session. A lost copy is replaced at once.");
  replicas.min = 2;
  return choice_of("sessions", "sessions",
                   {map_of("sticky", sticky, sticky->help), replicas,
                    names("store", "group",
                          "Name of the group that stores the sessions. The loss of a server then "
                          "loses no session.")
                        .single()},
                   "Where sessions are stored. A session is lost when all its copies are lost.");
}

CompiledSessions compile_sessions(const SessionsSpec& spec, ModelBuilder& model) {
  const std::string prefix = spec.service + "/sessions";
  CompiledSessions compiled;
  compiled.population = spec.population;
  compiled.lost_sessions = model.add_measure(spec.service + "/lost sessions");
  SessionTracker::Plan plan;
  plan.population = spec.population;
  plan.lost_sessions = compiled.lost_sessions;
  plan.accepts_sessions = model.add_cell({prefix + "/open", 0, 1, 1});
  compiled.can_start = model.nonzero_signal(plan.accepts_sessions);
  model.observe(compiled.can_start);
  if (spec.mean_length_s) {
    plan.end_rate_per_s = 1.0 / *spec.mean_length_s;
    compiled.starts_per_s = spec.population / *spec.mean_length_s;
  }
  const auto make_fluid = [&](const std::string& name) {
    return spec.mean_length_s ? model.add_fluid({name, 0.0, spec.population, 0.0}) : kNone<FluidId>;
  };
  WatchList watches;
  plan.store_up = spec.store_up;
  watches.add_signal(spec.store_up);
  const bool has_store = spec.store_up != kNone<SignalId>;
  if (has_store) {
    plan.store_was_up = model.add_cell({prefix + "/stored", 0, 1, 1});
    plan.store_sessions = make_fluid(prefix + "/in store");
  }
  for (const SessionHolder& holder : spec.holders) {
    SessionTracker::HolderGroup group;
    group.replicas = holder.replicas;
    const std::string group_prefix = prefix + "/" + holder.group->name;
    if (!has_store && holder.replicas > 1) group.sessions = make_fluid(group_prefix);
    for (const CompiledGroup::Member& member : holder.group->members) {
      SessionTracker::Member planned;
      planned.usable = member.usable;
      // Session replicas also live on standby members.
      const bool includes_standbys =
          holder.replicas > 1 && holder.group->failovers.no_split_brain != kNone<SignalId>;
      if (member.active != kNone<CellId> && !includes_standbys)
        planned.is_active = model.nonzero_signal(member.active);
      planned.has_sessions = model.add_cell({group_prefix + "/" + member.name(), 0, 1, 0});
      if (!has_store && holder.replicas == 1)
        planned.sessions = make_fluid(group_prefix + "/on " + member.name());
      if (member.component != nullptr) planned.not_leaving = member.component->not_leaving;
      watches.add_signal(planned.usable);
      watches.add_signal(planned.is_active);
      watches.add_signal(planned.not_leaving);
      group.members.push_back(planned);
    }
    plan.groups.push_back(std::move(group));
  }
  plan.settle_timer = model.add_timer(prefix + "/settle");
  plan.zero_delay = model.add_distribution(deterministic(0.0));
  model.add_reaction(spec.service + "#sessions", std::make_unique<SessionTracker>(std::move(plan)),
                     std::move(watches));
  return compiled;
}

}  // namespace nines
