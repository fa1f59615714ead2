#include "models/mechanisms/load/fail_open.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <unordered_map>
#include <utility>

#include "models/compiled/phase_flags.hpp"

namespace nines {
namespace {

/// Puts the members in rotation that are marked up, or all registered members if too few are.
class FailOpenRouter final : public Reaction {
 public:
  struct Member {
    VariableId marked_up{};
    VariableId in_rotation{};
    /// False if the member is scaled in, or the load balancer was told of its drain. kNone: never.
    SignalId is_registered = kNone<SignalId>;
  };
  struct Config {
    std::vector<Member> members;
    /// The index of the member for each watched variable and signal that belongs to one.
    std::unordered_map<std::uint32_t, std::size_t> member_by_variable;
    std::unordered_map<std::uint32_t, std::size_t> member_by_signal;
    // Gates that count the registered members, without the backups.
    SignalId registered_count{};
    int always_registered_count = 0;  ///< not inputs of `registered_count`
    SignalId marked_up_count{};
    SignalId marked_up_or_working_count{};
    SignalId any_backup_marked_up{};
    CountOrShare threshold;
    VariableId is_open{};
    VariableId no_failed_member_added{};  ///< 0 while failing open keeps a failed member in use
    VariableId reported_open{};           ///< the state at the end of the previous instant
    TimerId opens_timer{};
    TimerId closes_timer{};
    DistributionId zero_delay{};
    MeasureId fail_opens{};
  };
  explicit FailOpenRouter(Config config) : config_(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    const int registered =
        config_.always_registered_count + context.gate_sum(config_.registered_count);
    const bool is_open = has_too_few_marked_up(context, registered);
    if (is_open != (context.variable(config_.is_open) != 0)) {
      context.set(config_.is_open, is_open ? 1 : 0);
      for (const Member& member : config_.members) route(context, member, is_open);
    } else if (const Member* const member = changed_member(why)) {
      route(context, *member, is_open);
    }
    const bool adds_failed_member =
        is_open && context.gate_sum(config_.marked_up_or_working_count) < registered;
    context.set(config_.no_failed_member_added, adds_failed_member ? 0 : 1);
    report_change(context, why, is_open);
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.is_deterministic = true;
  }

 private:
  const Member* changed_member(WakeReason why) const {
    if (why.kind != WakeReason::Kind::variable && why.kind != WakeReason::Kind::signal)
      return nullptr;
    const auto& indices = why.kind == WakeReason::Kind::signal ? config_.member_by_signal
                                                               : config_.member_by_variable;
    const auto found = indices.find(why.source_index);
    return found == indices.end() ? nullptr : &config_.members[found->second];
  }

  static void route(ReactionContext& context, const Member& member, bool is_open) {
    const bool is_added =
        is_open && (member.is_registered == kNone<SignalId> || context.value(member.is_registered));
    context.set(member.in_rotation, is_added || context.variable(member.marked_up) != 0 ? 1 : 0);
  }

  /// A healthy backup prevents failing open, like a lower priority level in Envoy or the secondary
  /// record in Route 53.
  bool has_too_few_marked_up(const StateView& state, int registered) const {
    return registered > 0 && !state.value(config_.any_backup_marked_up) &&
           state.gate_sum(config_.marked_up_count) <
               config_.threshold.to_count(static_cast<std::size_t>(registered), Rounding::up);
  }

  /// Counts and traces a change at the end of the instant, so that a state that lasts no time is
  /// not reported.
  void report_change(ReactionContext& context, WakeReason why, bool is_open) const {
    if (why.is(config_.opens_timer)) {
      context.set(config_.reported_open, 1);
      context.add_reward(config_.fail_opens, {});
    }
    if (why.is(config_.closes_timer)) context.set(config_.reported_open, 0);
    const bool was_open = context.variable(config_.reported_open) != 0;
    const TimerId timer = was_open ? config_.closes_timer : config_.opens_timer;
    if (is_open == was_open) {
      context.cancel(timer);
    } else if (!context.is_pending(timer)) {
      context.start(timer, config_.zero_delay);
    }
  }

  Config config_;
};

void add_routed_members(const CompiledGroup& group, const std::vector<SignalId>& could_serve,
                        FailOpenRouter::Config& config, WatchList& watches, ModelBuilder& model) {
  std::vector<SignalId> registered;
  std::vector<SignalId> marked_up;
  std::vector<SignalId> marked_up_or_working;
  std::vector<SignalId> backups_marked_up;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    const std::string prefix = group.name + "/" + member.name();
    FailOpenRouter::Member routed{member.marked_up, member.active};
    SignalId is_marked_up = model.nonzero_signal(member.marked_up);
    SignalId is_harmless = model.any_of(prefix + "/harmless", {is_marked_up, could_serve[m]});
    watches.variables.push_back(member.marked_up);
    config.member_by_variable.emplace(index(member.marked_up), m);
    watches.signals.push_back(is_harmless);
    if (member.component != nullptr && member.component->not_leaving != kNone<SignalId>) {
      routed.is_registered = model.any_of(
          prefix + "/registered", {member.component->not_leaving,
                                   model.equals_signal(member.component->drain_announced, 0)});
      watches.signals.push_back(routed.is_registered);
      config.member_by_signal.emplace(index(routed.is_registered), m);
      is_marked_up = model.all_of(prefix + "/counts as up", {routed.is_registered, is_marked_up});
      is_harmless =
          model.all_of(prefix + "/counts as harmless", {routed.is_registered, is_harmless});
    }
    config.members.push_back(routed);
    if (!group.balancing.is_backup.empty() && group.balancing.is_backup[m] != 0) {
      backups_marked_up.push_back(is_marked_up);
      continue;
    }
    if (routed.is_registered != kNone<SignalId>) registered.push_back(routed.is_registered);
    marked_up.push_back(is_marked_up);
    marked_up_or_working.push_back(is_harmless);
  }
  config.registered_count = model.add_gate(group.name + "/registered", 1, registered);
  config.always_registered_count = static_cast<int>(marked_up.size() - registered.size());
  config.marked_up_count = model.add_gate(group.name + "/marked up", 1, marked_up);
  config.marked_up_or_working_count =
      model.add_gate(group.name + "/marked up or working", 1, marked_up_or_working);
  config.any_backup_marked_up = model.any_of(group.name + "/backup marked up", backups_marked_up);
}

}  // namespace

Parameter fail_open_key() {
  return member_count_or_share(
      "fail_open_below",
      "Number or percentage of healthy members below which the load balancer fails open: it "
      "ignores the health checks and sends requests to all members. Use `50 %` for Envoy's panic "
      "threshold (`healthy_panic_threshold`), and `1` for an AWS ALB, NLB or Route 53. Default: "
      "the group never fails open, as in HAProxy and NGINX.");
}

Parameter check_dependencies_key() {
  return dependency_key(
      "check_depends_on",
      "Components, groups or failure domains that the members' health checks test (a deep "
      "health check). While one of them is down, the members fail their checks but can "
      "still serve requests.");
}

bool can_fail_open(const GroupSpec& group) {
  return group.fail_open_below && group.fail_open_below->value > 0;
}

bool has_balancer_checks(const MapSchema& policy, const GroupSpec& group) {
  if (find_parameter(policy, "check_depends_on") == nullptr || !group.detection) return false;
  const DetectionMethod method = *group.detection->method;
  return method == DetectionMethod::health_check || method == DetectionMethod::dns ||
         method == DetectionMethod::delay;
}

void prepare_fail_open(CompiledGroup& group, ModelBuilder& model) {
  for (CompiledGroup::Member& member : group.members)
    member.marked_up = model.add_variable({group.name + "/marked up/" + member.name(), 0, 1, 1});
  add_downtime_phase(group, DowntimePhase::fail_open, model);
}

void compile_fail_open(CompiledGroup& group, const std::vector<SignalId>& member_could_serve,
                       const GroupSpec& spec, ModelBuilder& model) {
  FailOpenRouter::Config config;
  WatchList watches;
  add_routed_members(group, member_could_serve, config, watches, model);
  config.is_open = model.add_variable({group.name + "/routes to all", 0, 1, 0});
  config.threshold = *spec.fail_open_below;
  config.no_failed_member_added = phase_flag(group, DowntimePhase::fail_open, model);
  config.reported_open = model.add_variable({group.name + "/failing open", 0, 1, 0});
  config.opens_timer =
      model.add_timer(group.name + "/fails open",
                      Message("{} fails open and sends requests to all members", group.name));
  config.closes_timer = model.add_timer(group.name + "/closes",
                                        Message("{} follows its health checks again", group.name));
  config.zero_delay = model.add_distribution(deterministic(0.0));
  config.fail_opens = group.add_measure(kFailOpensPerYear, model);
  model.add_reaction(group.name + "#fail-open", std::make_unique<FailOpenRouter>(std::move(config)),
                     std::move(watches));
}

}  // namespace nines
