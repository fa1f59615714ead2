// Active-active: all members serve at once; the group stands while enough of them are up. Whoever
// deals requests out has a view of the members, which may be behind the truth.
#include <algorithm>
#include <cmath>
#include <memory>

#include <fmt/format.h>

#include "models/mechanisms/overload.hpp"
#include "models/mechanisms/provisioning.hpp"
#include "models/mechanisms/scaling.hpp"
#include "models/mechanisms/sessions.hpp"
#include "models/mechanisms/views.hpp"
#include "models/policies/hints.hpp"
#include "models/policies/policy.hpp"
#include "models/policies/policy_keys.hpp"

namespace nines {
namespace {

bool has_views(const Settings& settings) {
  return !detects_perfectly(settings) || settings.has("backup") || settings.has("sessions");
}

/// Whether requests that a member does not take are tried there again until it is marked down, or
/// longer.
bool stays_there(const Settings& settings) {
  const std::string& redispatch = settings.text("redispatch");
  return settings.number("retries") > 0 &&
         (redispatch == "once_down" || (redispatch == "never" && settings.given("retries")));
}

bool pauses(const Settings& settings) {
  const LawPtr& takeover = settings.law("takeover");
  return takeover->mean() > 0 || settings.number("automatic") < 1.0;
}

void take_balance(CompiledGroup& group, const Settings& settings) {
  CompiledGroup::Balance& balance = group.balance;
  using By = CompiledGroup::Balance::By;
  const std::string& how = settings.text("balance");
  balance.by = how == "weighted"            ? By::weights
               : how == "least_connections" ? By::connections
                                            : By::even;
  if (settings.has("weights")) balance.weights = settings.numbers("weights");
  balance.skew = settings.number_or("skew", 0.0);
  if (settings.has("backup")) {
    for (const CompiledGroup::Member& member : group.members) {
      const std::vector<NamedAt>& names = settings.names("backup");
      balance.backup.push_back(std::ranges::any_of(
          names, [&](const NamedAt& name) { return name.name == member.name(); }));
    }
  }
  // HAProxy Configuration Manual, `retries`, `option redispatch`: after a failure to connect the
  // same server is tried again, after a pause if it refused; the last try, or each, goes to another
  // one. One that has accepted and hangs is not retried.
  const double tries = settings.number("retries");
  const std::string& redispatch = settings.text("redispatch");
  const double same = stays_there(settings)  ? tries  // on that server
                      : redispatch == "last" ? std::max(0.0, tries - 1)
                                             : 0.0;
  const double gives_up_s = settings.number("gives_up_after");
  const double connect_s = settings.number("connect_timeout");
  const double refused_s = same * std::min(1.0, connect_s);
  const double silent_s = (same + 1) * connect_s;
  // What is answered at once takes a millisecond: that of a machine next to it.
  constexpr double kAtOnce_s = 1e-3;
  balance.fails_after_s = {std::min(std::max(refused_s, kAtOnce_s), gives_up_s), gives_up_s,
                           std::min(silent_s, gives_up_s), kAtOnce_s};
  if (redispatch == "never" || redispatch == "once_down" || tries < 1) return;
  balance.retried[0] = refused_s < gives_up_s;
  balance.retried[2] = silent_s < gives_up_s;
}

// ---- What it becomes ---------------------------------------------------------------------------

/// A signal that is false while the group waits for that.
SignalId add_wait(CompiledGroup& group, const char* what, const std::string& of,
                  ModelBuilder& model) {
  const CellId cell = model.cell({group.name + "/" + what + of, 0, 1, 1});
  group.waits.emplace_back(model.flag(cell), what);
  return group.waits.back().first;
}

void prepare_views(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  const Detection detection = detection_of(settings, group.members.size());
  for (CompiledGroup::Member& member : group.members) {
    member.active = model.cell({group.name + "/view/" + member.name(), 0, 1, 1});
    if (stays_there(settings)) {
      member.asked = model.cell({group.name + "/asked/" + member.name(), 0, 1, 1});
    }
    const SignalId unnoticed = add_wait(group, "detection", "/" + member.name(), model);
    add_wait(group, "return", "/" + member.name(), model);
    group.failovers.watched.push_back(
        {unnoticed, model.measure(group.name + "/noticed/" + member.name())});
  }
  for (const auto& laws : detection.notice) {
    for (const LawPtr& law : laws) {
      if (law) group.longest_wait_s = std::max(group.longest_wait_s, law->mean());
    }
  }
  for (const LawPtr& law : detection.back) {
    group.longest_wait_s = std::max(group.longest_wait_s, law->mean());
  }
  group.failovers.unfounded = model.measure(group.name + "/false alarms");
}

void prepare_pause(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  group.conditions.push_back(add_wait(group, "takeover", "", model));
  group.conditions.push_back(add_wait(group, "by hand", "", model));
  group.pauses = group.conditions;
  group.longest_wait_s = std::max(group.longest_wait_s, settings.law("takeover")->mean());
  if (settings.has("otherwise")) {
    group.longest_wait_s = std::max(group.longest_wait_s, settings.law("otherwise")->mean());
  }
  group.failovers.begun = model.measure(group.name + "/failovers");
  group.failovers.done = model.measure(group.name + "/failovers done");
  group.failovers.failed = model.measure(group.name + "/failed failovers");
}

void prepare_active(CompiledGroup& group, const Settings& settings, ModelBuilder& model) {
  group.need = static_cast<int>(settings.number("need"));
  group.tells_use = settings.has("scaling") && !goes_by_schedule(settings.record("scaling"));
  take_balance(group, settings);
  if (has_views(settings)) prepare_views(group, settings, model);
  if (pauses(settings)) prepare_pause(group, settings, model);
  if (settings.has("overload")) prepare_overload(group, settings.record("overload"), model);
}

LawId law_if_any(const LawPtr& law, ModelBuilder& model) {
  return law ? model.law(law) : kNone<LawId>;
}

/// Members are marked down by the requests that fail, of which each in view gets its share.
void count_errors(ViewPlan& plan, const CompiledGroup& group, double offered_per_s,
                  const Detection& detection, ModelBuilder& model) {
  for (const CompiledGroup::Member& other : group.members) {
    plan.views.push_back(other.active);
    const auto in_view = static_cast<double>(plan.views.size());
    auto& laws = plan.after_errors.emplace_back();
    for (std::size_t k = 0; k < kLooks; ++k) {
      const double takes_s = detection.error_takes_s[k];
      laws[k] = std::isfinite(takes_s)
                    ? model.law(after_errors(*detection.errors, offered_per_s / in_view, takes_s))
                    : kNone<LawId>;
    }
  }
}

/// HAProxy 2.6, `back_handle_st_cer`: after a refusal there is a pause of a second, or of `timeout
/// connect` if that is less; after silence there is none.
ViewPlan::Retries retries_of(const CompiledGroup& group, const CompiledGroup::Member& member,
                             const Settings& settings, ModelBuilder& model) {
  const std::string of = group.name + "/" + member.name();
  ViewPlan::Retries retries;
  retries.asked = member.asked;
  retries.failing = model.cell({of + "/refuses", 0, 1, 0});
  retries.waiting = model.timer(of + "/tried again");
  retries.lost = model.timer(of + "/given up");
  retries.leave = settings.text("redispatch") == "once_down";
  retries.lasts.fill(kNone<LawId>);
  retries.lasts[static_cast<std::size_t>(Looks::refused)] =
      model.law(deterministic(group.balance.fails_after_s[0]));
  retries.lasts[static_cast<std::size_t>(Looks::silent)] =
      model.law(deterministic(group.balance.fails_after_s[2]));
  return retries;
}

/// Follows how one member looks to who deals out the requests. Returns that it is in view.
SignalId react_view(const CompiledGroup& group, const GroupView& view, const Detection& detection,
                    const Settings& settings, std::size_t i, ModelBuilder& model) {
  const CompiledGroup::Member& member = group.members[i];
  const std::string of = group.name + "/" + member.name();
  ViewPlan plan;
  plan.well = view.could_serve[i];
  plan.usable = member.usable;
  if (member.component != nullptr) {
    plan.stays = member.component->stays;
    plan.announced = member.component->announced;
  }
  plan.sight = Sight(member, detection);
  plan.view = member.active;
  plan.noticed = model.cell_of(group.waits[2 * i].first);
  plan.welcomed = model.cell_of(group.waits[2 * i + 1].first);
  plan.found = group.failovers.watched[i].noticed;
  plan.looked = model.cell({group.name + "/looked/" + member.name(), 0, kAnnounced, 0});
  plan.notice = model.timer(of + "/notice");
  plan.back = model.timer(of + "/back");
  for (std::size_t k = 0; k < kLooks; ++k) {
    plan.down[k] = law_if_any(detection.notice[0][k], model);
    plan.up[k] = law_if_any(detection.back[k], model);
    // Without memory it does not matter how far a cycle has come.
    const bool in_step = plan.up[k] != kNone<LawId> && !model.law(plan.up[k]).memoryless_rate();
    plan.cycle_s[k] = in_step ? detection.cycle_s[k] : 0.0;
  }
  plan.clock = NoticeClock(of, plan.down, model);
  plan.left_out = law_if_any(detection.left_out, model);
  if (detection.errors) {
    plan.errors = model.timer(of + "/errors");
    count_errors(plan, group, view.offered_per_s, detection, model);
  }
  if (stays_there(settings)) plan.retries = retries_of(group, member, settings, model);
  plan.alarm = kNone<TimerId>;
  if (detection.false_alarm) {
    plan.alarm = model.timer(of + "/false alarm",
                             group.name + " marks " + member.name() + " down by mistake");
    model.spontaneous(plan.alarm, "false alarms");
    plan.false_alarm = law_if_any(detection.false_alarm, model);
    plan.up_after_false_alarm = law_if_any(detection.back_after_false_alarm, model);
    plan.unfounded = group.failovers.unfounded;
  }
  const SignalId seen = model.flag(member.active);
  Watches watches{{plan.well}, plan.sight.modes()};
  watches.follow(plan.usable);
  watches.follow(plan.stays);
  if (plan.announced != kNone<CellId>) watches.cells.push_back(plan.announced);
  for (const SignalId signal : plan.sight.beneath()) watches.follow(signal);
  model.reaction(of + "#check", view_of_member(std::move(plan)), watches);
  return seen;
}

/// `seen`: by member, that it is in view, or well.
void react_pause(CompiledGroup& group, const GroupView& view, const Settings& settings,
                 std::vector<SignalId> seen, ModelBuilder& model) {
  PausePlan plan;
  plan.well = view.could_serve;
  const std::size_t first = has_views(settings) ? 2 * group.members.size() : 0;
  plan.taking = model.cell_of(group.waits[first].first);
  plan.by_hand = model.cell_of(group.waits[first + 1].first);
  plan.takeover = model.law(settings.law("takeover"));
  plan.automatic = settings.number("automatic");
  if (settings.has("otherwise")) plan.otherwise = model.law(settings.law("otherwise"));
  plan.timer = model.timer(group.name + "/takeover");
  group.done_by(settings.crew("otherwise"), plan.timer, plan.otherwise);
  for (const CompiledGroup::Member& member : group.members) {
    plan.counted.push_back(model.cell({group.name + "/counted/" + member.name(), 0, 1, 1}));
  }
  plan.begun = group.failovers.begun;
  plan.done = group.failovers.done;
  plan.failed = group.failovers.failed;
  Watches watches;
  watches.signals = view.could_serve;
  for (const SignalId signal : seen) watches.follow(signal);
  plan.members = std::move(seen);
  model.reaction(group.name + "#takeover", pause_of_group(std::move(plan)), watches);
}

void react_active(CompiledGroup& group, const GroupView& view, const Settings& settings,
                  ModelBuilder& model) {
  const Detection detection = detection_of(settings, group.members.size());
  std::vector<SignalId> seen = view.could_serve;
  for (std::size_t i = 0; has_views(settings) && i < group.members.size(); ++i) {
    seen[i] = react_view(group, view, detection, settings, i, model);
  }
  if (pauses(settings)) react_pause(group, view, settings, std::move(seen), model);
  if (settings.has("overload")) compile_overload(group, view, settings.record("overload"), model);
  if (settings.has("scaling")) compile_scaling(group, view, settings.record("scaling"), model);
}

// ---- What does not fit together ----------------------------------------------------------------

/// Errors are counted in requests: their rate must be known.
void errors_come(const Rules& rules, const std::string& how) {
  const Settings& s = rules.settings();
  const Setting& at = s.at("detection");
  bool passed = false;
  for (const PassingFacts& passing : rules.group().passing) {
    if (!passing.at_once || !(passing.offered_per_s > 0)) continue;
    passed = true;
    if (passing.profile->empty() && !passing.changes) continue;
    rules.tell(at, fmt::format("'detection': errors of requests whose rate changes over the day "
                               "are not supported yet: service '{}' has {}",
                               passing.service,
                               passing.profile->empty() ? "surges or growth" : "a profile"));
    return;
  }
  const bool even = s.has("balance") && s.text("balance") == "round_robin" && !s.has("backup");
  if (!even) {
    rules.tell(at,
               "'detection': errors of requests are supported with round robin and without "
               "backups: the rate of each member must be known");
    return;
  }
  if (!passed) {
    rules.tell(at,
               fmt::format("'detection': no service with a workload passes group '{}', so no "
                           "request can fail",
                           rules.group().name),
               hint_of_load(rules.group()));
  }
  if (how == "passive" && s.has("redispatch") && s.text("redispatch") == "never") {
    rules.tell(at,
               "'detection: passive' tries a member with a request, which must then go to another",
               "write redispatch: each");
  }
}

void backup_fits(const Rules& rules) {
  const Settings& s = rules.settings();
  const GroupFacts& group = rules.group();
  std::size_t found = 0;
  for (const NamedAt& name : s.names("backup")) {
    if (group.has_member(name.name)) {
      ++found;
    } else {
      rules.tell(name.place, fmt::format("'{}' is no member of group '{}'", name.name, group.name));
    }
  }
  if (found >= group.members.size()) {
    rules.tell(s.at("backup"), "every member is a backup; expected one that is not");
  } else if (const std::size_t others = group.members.size() - found;
             s.has("need") && s.number("need") > static_cast<double>(others)) {
    rules.tell(s.at("need").place,
               fmt::format("'need' is {}, but only {} of the members {} no backup",
                           s.number("need"), others, others == 1 ? "is" : "are"));
  }
  if (s.given("takeover")) {
    rules.tell(s.at("takeover"),
               "a group has 'takeover' and 'backup'; expected one of them, because a backup member "
               "serves at once");
  }
}

void balance_fits(const Rules& rules) {
  const Settings& s = rules.settings();
  const std::string balance = s.has("balance") ? s.text("balance") : "";
  if (balance == "weighted" && !s.says("weights")) {
    rules.tell(s.at("balance"), "'balance: weighted' needs 'weights'",
               hint_of_numbers("weights", rules.group().members.size(), 3, 1));
  }
  if (balance != "weighted") {
    rules.no_effect("weights", fmt::format("'balance' is {}", balance), "write balance: weighted");
  }
  rules.one_for_each(s, "weights");
  if (balance != "source_hash" && balance != "sticky") {
    rules.no_effect("skew", fmt::format("'balance' is {}", balance), "write balance: source_hash");
  }
}

void check_active(const Rules& rules) {
  const Settings& s = rules.settings();
  if (!s.has("detection")) return;
  const std::string& how = s.chosen("detection");
  if (detects_by_peers(s)) {
    rules.tell(s.at("detection"),
               fmt::format("'{}' is how members of an active_standby group watch one another; "
                           "expected health_check, dns, delay or perfect",
                           how));
  }
  balance_fits(rules);
  if (s.has("backup")) backup_fits(rules);
  if (counts_errors(s)) errors_come(rules, how);
  const bool never = s.has("redispatch") && s.text("redispatch") == "never" && !s.given("retries");
  for (const char* key : {"retries", "connect_timeout", "gives_up_after", "redispatch"}) {
    if (how == "perfect") {
      rules.no_effect(key, "detection is perfect, so no request meets a failed member");
    } else if (never && key != std::string_view("redispatch")) {
      rules.no_effect(key, "no try goes to another member", "write redispatch: last");
    }
    if (counts_errors(s)) break;  // by the other times
  }
  rules.detection_fits();
  rules.scaling_fits();
  rules.overload_fits();
}

GroupStructure structure_of_active(const GroupFacts& group) {
  const auto need = static_cast<std::size_t>(group.settings->number("need"));
  GroupStructure found{need, need};
  add_failover_limits(*group.settings, found);
  if (group.settings->has("backup")) {
    found.takes_time.emplace_back("members in backup serve only while no other is in view");
  }
  if (group.settings->has("overload")) found.not_seen.emplace_back("it may be overloaded");
  if (group.settings->has("scaling")) {
    found.not_seen.emplace_back(fmt::format("scaling may leave {} of its members",
                                            group.settings->record("scaling").number("least")));
  }
  return found;
}

// ---- Its keys ----------------------------------------------------------------------------------

std::vector<Parameter> active_keys() {
  Parameter skew =
      quantity("skew", Dimension::fraction,
               "Additional load of the first member, as a percentage of an even share, because "
               "heavy users are on it. It needs `balance: source_hash` or `sticky`.");
  skew.high = 1000.0;
  Parameter retries = count("retries", 1000, "3", "HAProxy Configuration Manual, `retries`",
                            "Number of further tries after a failed connection. If it is given "
                            "without `redispatch`, they go to the same member: an absence that is "
                            "over by then fails no request.");
  retries.low = 0;
  std::vector<Parameter> keys = group_keys();
  for (const Parameter& key :
       {need_key("1"), scaling_key(), overload_key(), provisioning_key(), sessions_key(),
        word("balance", {"round_robin", "weighted", "least_connections", "source_hash", "sticky"},
             "How requests are distributed over the members that count as up.")
            .by_default("round_robin", "HAProxy Configuration Manual, `balance`"),
        numbers("weights", "Weights of the members, in their order; with `balance: weighted`.")
            .above_zero(),
        skew,
        names("backup", "member",
              "Members that serve only while no other member counts as up; of several only the "
              "first (HAProxy Configuration Manual, `backup`)."),
        retries,
        word("redispatch", {"never", "last", "each", "once_down"},
             "Which of the further tries go to another member. A request that meets a failed "
             "member may then still be served. once_down: those after the member has been marked "
             "down, as HAProxy does where a hash, or a backup, leaves no other member before.")
            .by_default("never", "HAProxy Configuration Manual, `option redispatch`: off"),
        quantity("connect_timeout", Dimension::duration,
                 "Time that one try waits for a connection.")
            .by_default("5s", "HAProxy Configuration Manual, examples: `timeout connect 5s`")
            .above_zero(),
        quantity("gives_up_after", Dimension::duration,
                 "Time after which a client counts its request as failed.")
            .by_default("30s", "half a minute, a round number; examples of HAProxy have 50 s")
            .above_zero()}) {
    keys.push_back(key);
  }
  for (Parameter& key : takeover_keys(
           "Time from the detection of a failure until the other members have taken over the work "
           "of the failed one. No member serves meanwhile, as when a cluster forms anew.")) {
    keys.push_back(std::move(key));
  }
  return keys;
}

}  // namespace

Policy active_active_policy() {
  Policy policy;
  policy.record = {"active_active",
                   "All members serve at once, each with its share of the requests.",
                   active_keys()};
  policy.counts = {"need"};
  policy.reacts = [](const Settings& settings) {
    return has_views(settings) || pauses(settings) || settings.has("scaling") ||
           settings.has("overload");
  };
  policy.prepare = prepare_active;
  policy.react = react_active;
  policy.check = check_active;
  policy.structure = structure_of_active;
  policy.members_may_leave = true;
  policy.alike = [](const CompiledGroup&, const Settings& settings) {
    return !settings.has("backup") && !settings.has("weights") && !settings.has("scaling") &&
           !stays_there(settings) && !(settings.number_or("skew", 0.0) > 0);
  };
  return policy;
}

}  // namespace nines
