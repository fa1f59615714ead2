// What must hold for groups that scale, or may be overloaded: their use is measured.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "models/mechanisms/profile.hpp"
#include "models/mechanisms/scaling.hpp"
#include "models/policies/hints.hpp"
#include "models/policies/rules.hpp"

namespace nines {

/// What a member can do, and what is asked of it.
void Rules::use_is_known(const Setting& at, const char* key) const {
  for (const MemberFacts& member : group_.members) {
    if (member.settings->has("capacity") || member.settings->has_refused("capacity")) continue;
    tell(at,
         fmt::format("'{}' depends on the use of the members, but '{}' has no 'capacity'", key,
                     member.name),
         fmt::format("write capacity: 100/s in component '{}'", member.name));
    break;
  }
  const bool passed =
      std::any_of(group_.passing.begin(), group_.passing.end(),
                  [](const PassingFacts& passing) { return passing.offered_per_s > 0; });
  if (passed) return;
  tell(at, fmt::format("'{}': no service with a workload passes group '{}'", key, group_.name),
       hint_of_load(group_));
}

void Rules::overload_fits() const {
  const Settings& s = settings();
  if (!s.has("overload") || !of_components()) return;
  use_is_known(s.at("overload"), "overload");
  const std::vector<MemberFacts>& members = group_.members;
  const auto other = std::find_if(members.begin(), members.end(), [&](const MemberFacts& member) {
    return member.settings->number_or("capacity", 0.0) !=
           members.front().settings->number_or("capacity", 0.0);
  });
  if (other != members.end()) {
    tell(s.at("overload"),
         fmt::format("'overload' takes the queues of all members to be equally long, but '{}' and "
                     "'{}' have different capacities",
                     members.front().name, other->name),
         "make a group for each size, and write through: [{any: [large, small]}]");
  }
  const auto weak = std::find_if(members.begin(), members.end(), [](const MemberFacts& member) {
    return std::any_of(member.failures().begin(), member.failures().end(),
                       [](const Entry& mode) { return mode.settings.has("degraded"); });
  });
  if (weak != members.end()) {
    tell(s.at("overload"),
         fmt::format("'overload' is not supported yet where a member may be degraded, as '{}'",
                     weak->name));
  }
  const Settings& overload = s.record("overload");
  if (overload.has("tries_again") && overload.number("tries_again") == 0) {
    no_effect(overload, "budget", "no request is tried again", "write tries_again: 3");
  }
  if (!overload.has("budget")) {
    no_effect(overload, "budget_extra", "there is no 'budget' of tries", "write budget: 20 %");
  }
  if (!overload.has("restarts_after")) {
    no_effect(overload, "restart", "the members are not restarted", "write restarts_after: 10min");
  }
}

void Rules::only_schedule_counts(const Settings& scaling) const {
  for (const char* key : {"target", "most", "metrics", "every", "up_after", "up_tolerance",
                          "up_members", "up_share", "down_after", "down_tolerance"})
    no_effect(scaling, key, "the group goes by its schedule, and not by its load");
  const std::size_t members = group_.members.size();
  const std::size_t ordered = scheduled_members(scaling, members, HUGE_VAL);
  // A replacement may be any member that is not there.
  if (ordered >= members || scaling.says("replaces_after") || !scaling.has("least")) return;
  tell(scaling.at("by").place,
       fmt::format("group '{}' names {} members, but its schedule never has more than {}; a stage "
                   "without 'least' orders all of them",
                   group_.name, members, ordered));
}

void Rules::stages_fit(const Settings& scaling) const {
  const std::vector<ScalingStage> stages = stages_of(scaling, group_.members.size());
  const auto members = static_cast<double>(group_.members.size());
  const double most = scaling.number_or("most", members);
  for (const Entry& entry : scaling.table("stages")) {
    const Settings& own = entry.settings;
    // A stage without `least` orders the rest, which a factor `count` may leave empty.
    if (!own.has("at") || !own.has("least")) continue;
    const double least = own.number("least");
    const Place place = own.at("least").place;
    const auto covers = [&](const ScalingStage& other) {
      return other.at_s <= own.number("at") && other.least >= least;
    };
    if (least > members) {
      tell(place, fmt::format("'least' is {}, but group '{}' has {} members", least, group_.name,
                              members));
    } else if (least > most) {
      tell(place, fmt::format("'least' is {}, but 'most' is {}", least, most));
    } else if (least <= scaling.number_or("least", 0.0) ||
               std::ranges::count_if(stages, covers) > 1) {
      tell(place, fmt::format("stage '{}' has no effect: the group has at least {} members by "
                              "then; 'least' counts all members, not the new ones",
                              entry.name.name, least));
    }
  }
}

void Rules::scaling_fits() const {
  const Settings& s = settings();
  if (!s.has("scaling") || !of_components()) return;
  const Settings& scaling = s.record("scaling");
  const Setting& at = s.at("scaling");
  goes_by_schedule(scaling) ? only_schedule_counts(scaling) : use_is_known(at, "scaling");
  stages_fit(scaling);
  const auto members = static_cast<double>(group_.members.size());
  for (const MemberFacts& member : group_.members) {
    if (!member.also_in.empty()) {
      tell(at, fmt::format("'scaling' takes '{}' away, but group '{}' has it, too", member.name,
                           member.also_in));
    }
  }
  const bool by_use = scaling.has("by") && scaling.text("by") == "use";
  if (by_use && scaling.has("target") && scaling.has("up_tolerance") &&
      scaling.number("target") * (1.0 + scaling.number("up_tolerance")) >= 1.0) {
    tell(scaling.at("target").place,
         "a busy member tells no more than 100 %, which is within the tolerance of this target: no "
         "member would ever be added",
         "write target: 80 % or by: requests");
  }
  const auto fits = [&](const char* key, double high, const std::string& what) {
    if (!scaling.has(key) || scaling.number(key) <= high) return;
    tell(scaling.at(key).place, fmt::format("'{}' is {}, but {}", key, scaling.number(key), what));
  };
  const std::string has = fmt::format("group '{}' has {} members", group_.name, members);
  fits("most", members, has);
  fits("least", members, has);
  if (scaling.has("most") && scaling.has("least")) {
    fits("least", scaling.number("most"), fmt::format("'most' is {}", scaling.number("most")));
  }
  const std::vector<Entry>& schedule = scaling.table("schedule");
  const bool whole = std::all_of(schedule.begin(), schedule.end(), [](const Entry& entry) {
    return entry.settings.has("hours") && entry.settings.has("days") && entry.settings.has("least");
  });
  std::optional<ProfileClash> clash;
  if (whole && !schedule.empty()) profile_of(schedule, clash, "least");
  if (clash) {
    tell(schedule[clash->second].name.place,
         fmt::format("'{}' and '{}' overlap, on {}; expected one number for every hour",
                     schedule[clash->first].name.name, schedule[clash->second].name.name,
                     clash->when));
  }
  for (const Entry& entry : schedule) {
    if (!entry.settings.has("least") || entry.settings.number("least") <= members) continue;
    tell(entry.settings.at("least").place,
         fmt::format("'least' is {}, but {}", entry.settings.number("least"), has));
  }
  if (s.has("need") && scaling.has("least") && s.number("need") > scaling.number("least")) {
    tell(scaling.at("least").is_default ? at.place : scaling.at("least").place,
         fmt::format("'need' is {}, but scaling may leave only {}", s.number("need"),
                     scaling.number("least")),
         fmt::format("write least: {}", s.number("need")));
  }
}

}  // namespace nines
