// What does not fit together in how failures are noticed, and in what follows.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "models/mechanisms/detection.hpp"
#include "models/policies/hints.hpp"
#include "models/policies/rules.hpp"

namespace nines {

void Rules::detection_fits() const {
  const Settings& s = settings();
  if (!s.has("detection")) return;
  const std::string& how = s.chosen("detection");
  const Settings& by = s.record("detection").record(how);
  takeover_fits();
  if (how == "health_check") health_check_fits(by);
  if (how == "vrrp") vrrp_fits(by);
  if (!detects_by_peers(s)) return;
  for (const MemberFacts& member : group_.members) {
    if (!member.is_group()) continue;
    tell(s.at("members").place,
         fmt::format("group '{}' is a member; with {} the members, which watch one another, are "
                     "components",
                     member.name, how));
    break;
  }
}

void Rules::takeover_fits() const {
  const Settings& s = settings();
  const bool takes = s.given("takeover") && s.law("takeover")->mean() > 0;
  if (takes && !s.given("detection")) {
    tell(s.at("takeover"),
         fmt::format("group '{}' has a 'takeover', but no 'detection' that starts it", group_.name),
         "write detection: {health_check: {interval: 2s}}, or detection: perfect");
  }
  const bool automatic = !s.has("automatic") || s.number("automatic") == 1.0;
  if (!automatic && !s.says("otherwise")) {
    tell(s.at("automatic"),
         "'automatic' is below 100 %; expected 'otherwise', the time until a person has taken over",
         "write otherwise: lognormal(median=20min p95=1h)");
  }
  if (automatic) no_effect("otherwise", "every takeover is automatic", "write automatic: 97 %");
}

void Rules::health_check_fits(const Settings& by) const {
  const double layer = by.number_or("layer", 7);
  if (layer == 5) tell(by.at("layer").place, "'layer' is 5; expected 4, 6 or 7");
  const double observed = by.number_or("observed_layer", 7);
  if (observed == 5 || observed == 6) {
    tell(by.at("observed_layer").place,
         fmt::format("'observed_layer' is {}; expected 4 or 7", observed));
  }
  if (!by.has("observed_errors")) {
    no_effect(by, "observed_layer", "no requests are observed", "write observed_errors: 10");
  }
  const double interval_s = by.number_or("interval", 2.0);
  for (const char* key : {"timeout", "connect_timeout"}) {
    const bool by_start = by.has("paced") && by.text("paced") == "start";
    if (!by_start || by.number_or(key, 0.0) <= interval_s) continue;
    tell(by.at(key).place,
         "with 'paced: start' a check ends before the next; expected a timeout of at most the "
         "interval");
  }
  if (layer != 7) return;
  for (const MemberFacts& member : group_.members) {
    if (member.kind == nullptr || member.is(Part::end_point)) continue;
    const Setting& detection = settings().at("detection");
    const bool word = !detection.text.empty();  // and no map
    tell(by.given("layer") ? by.at("layer").place
         : word            ? detection.place
                           : by.place,
         fmt::format("'{}' is a {}; it cannot answer a check of layer 7", member.name,
                     member.kind->record.name),
         word ? "write {health_check: {layer: 4}}" : "write layer: 4");
    break;
  }
}

namespace {

/// Each lower than the one before.
std::string hint_of_priorities(std::size_t members) {
  const std::size_t step = members < 4 ? 50 : members < 15 ? 10 : 1;
  std::string numbers;
  for (std::size_t m = 0; m < members; ++m) {
    numbers += fmt::format("{}{}", m == 0 ? "" : ", ", 150 - std::min<std::size_t>(149, m * step));
  }
  return fmt::format("write priorities: [{}]", numbers);
}

}  // namespace

void Rules::vrrp_fits(const Settings& by) const {
  const Settings& s = settings();
  if (s.has("active") && s.number("active") != 1.0) {
    tell(s.at("active").place,
         fmt::format("'active' is {}; an address of VRRP has one master", s.number("active")),
         "write active: 1; a further address is a group of its own");
  }
  const double version = by.number_or("version", 2);
  if (version != 2 && version != 3) {
    tell(by.at("version").place, fmt::format("'version' is {}; expected 2 or 3", version));
  }
  one_for_each(by, "priorities");
  if (!by.has("priorities") && group_.members.size() > 99) {
    tell(s.at("detection"), "more than 99 members; expected 'priorities'");
  }
  if (by.has("priorities")) {
    const std::vector<double>& priorities = by.numbers("priorities");
    for (std::size_t i = 1; i < priorities.size(); ++i) {
      if (priorities[i] < priorities[i - 1]) continue;
      tell(by.at("priorities").place,
           priorities[i] == priorities[i - 1]
               ? fmt::format("two members have priority {}: which takes over is left to chance",
                             priorities[i])
               : "'priorities' must fall: the first member is the master",
           hint_of_priorities(priorities.size()));
      break;
    }
  }
  if (!by.has("tracks")) {
    for (const char* key : {"script_interval", "script_fall"}) {
      no_effect(by, key, "no script is tracked", hint_of_mode(group_));
    }
    return;
  }
  for (const NamedAt& mode : by.names("tracks")) tracked_fits(mode);
}

void Rules::tracked_fits(const NamedAt& mode) const {
  bool known = false;
  for (const MemberFacts& member : group_.members) {
    for (const Entry& failure : member.failures()) {
      if (failure.name.name != mode.name) continue;
      known = true;
      const Settings& m = failure.settings;
      if (m.has("effect") && m.text("effect") != "silent" && m.text("effect") != "mute") return;
    }
  }
  tell(mode.place,
       known ? fmt::format("'{}' leaves no host on which a script could see it; expected a mode "
                           "with effect crash or hang",
                           mode.name)
             : fmt::format("no member of group '{}' has a failure mode '{}'", group_.name,
                           mode.name));
}

void add_failover_limits(const Settings& settings, GroupStructure& structure) {
  if (settings.chosen("detection") != "perfect")
    structure.takes_time.emplace_back("detection takes time");
  if (settings.law("takeover")->mean() > 0)
    structure.takes_time.emplace_back("takeover takes time");
  if (settings.number("automatic") < 1.0) {
    const bool somebody_comes =
        settings.has("otherwise") && std::isfinite(settings.law("otherwise")->mean());
    (somebody_comes ? structure.not_seen : structure.other_causes)
        .emplace_back("takeover may need a person");
  }
  if (settings.number_or("fails_on_demand", 0.0) > 0)
    structure.other_causes.emplace_back("a takeover may fail");
  if (settings.chosen("detection") == "health_check" &&
      settings.record("detection").record("health_check").number("errs") > 0) {
    structure.other_causes.emplace_back("checks may fail though the members are up");
  }
}

}  // namespace nines
