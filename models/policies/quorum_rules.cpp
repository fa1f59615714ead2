// What a quorum asks of its members' votes, and what does not fit together in that.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "models/mechanisms/holders.hpp"
#include "models/mechanisms/missed.hpp"
#include "models/policies/hints.hpp"
#include "models/policies/policy_keys.hpp"
#include "models/policies/quorum.hpp"

namespace nines {

bool is_led(const Settings& settings) {
  return settings.has("election") && settings.chosen("election") != "none";  // it may be refused
}

int majority(const Settings& settings, std::size_t members) {
  return all_votes(settings, members) / 2 + 1;
}

int write_quorum(const Settings& settings, std::size_t members) {
  return static_cast<int>(settings.number_or("write_quorum", majority(settings, members)));
}

int read_quorum(const Settings& settings, std::size_t members) {
  return static_cast<int>(settings.number_or("read_quorum", majority(settings, members)));
}

bool rolls_back(const Settings& settings, std::size_t members) {
  return is_led(settings) && write_quorum(settings, members) < majority(settings, members);
}

bool mixes_keys(const Settings& s, std::size_t members) {
  const double copies = s.number_or("copies", static_cast<double>(members));
  if (!s.has("shards") || is_led(s) || s.has("votes")) return false;
  if (copies >= static_cast<double>(members)) return false;
  if (s.has("placement")) return s.text("placement") != "neighbours";
  return s.number("shards") * copies > static_cast<double>(members);
}

namespace {

void placement_fits(const Rules& rules) {
  const Settings& s = rules.settings();
  if (!s.has("shards")) {
    rules.no_effect("placement", "there are no 'shards'");
  } else if (!s.says("copies")) {
    rules.no_effect("placement", "each member holds all keys", "write copies: 3");
  }
  if (is_led(s)) rules.no_effect("placement", "each shard has a leader, and members of its own");
  if (s.has("votes") && s.has("placement") && s.text("placement") != "neighbours") {
    rules.tell(
        s.at("placement"),
        fmt::format("'placement: {}' with 'votes' is not supported yet", s.text("placement")),
        "write placement: neighbours");
  }
}

void votes_fit(const Rules& rules) {
  const Settings& s = rules.settings();
  if (!s.has("votes")) return;
  rules.one_for_each(s, "votes");
  const std::vector<double>& votes = s.numbers("votes");
  const auto is_none = [](double v) { return v == 0.0; };
  const bool whole = std::ranges::all_of(
      votes, [](double v) { return v >= 0.0 && v <= 1000.0 && v == std::floor(v); });
  if (!whole || std::ranges::all_of(votes, is_none)) {
    rules.tell(s.at("votes").place,
               whole ? "no member has a vote" : "votes are whole numbers from 0 to 1000",
               hint_of_numbers("votes", votes.size(), 1, 1));
  }
}

void election_fits(const Rules& rules) {
  const Settings& s = rules.settings();
  const std::string& how = s.chosen("election");
  if (how == "none") return;
  const int votes = all_votes(s, rules.group().members.size());
  if (s.has("witness") && !s.has("write_quorum") && votes / 2 + 1 > votes - 1) {
    rules.tell(s.at("witness"),
               "with this witness a majority of the votes needs more members than store data; "
               "expected another member, or a 'write_quorum'");
  }
  const Settings& by = s.record("election").record(how);
  if (how == "delay" && by.has("takes") && !std::isfinite(by.law("takes")->mean())) {
    rules.tell(by.at("takes"), "an election that never ends");
  }
  if (how != "raft") return;
  for (const char* key : {"heartbeat", "vote_window"}) {
    if (by.number(key) < by.number("timeout")) continue;
    rules.tell(by.given(key) ? by.at(key) : by.at("timeout"),
               fmt::format("'{}' is {}s; expected less than the time-out, {}s", key, by.number(key),
                           by.number("timeout")));
  }
}

/// Who votes and acknowledges must have what it needs; over a network that is not known yet.
void network_fits(const Rules& rules) {
  const GroupFacts& group = rules.group();
  if (!group.networked) return;
  const auto& members = group.members;
  const auto inner = std::ranges::find_if(members, &MemberFacts::is_group);
  if (inner != members.end()) {
    rules.tell(rules.settings().at("members"),
               fmt::format("'{}' is a group; members that exchange messages over the network must "
                           "be components",
                           inner->name));
  }
  const auto needy = std::find_if(members.rbegin(), members.rend(),
                                  [](const MemberFacts& member) { return member.must_reach; });
  if (needy == members.rend() && !group.must_reach) return;
  rules.tell(
      group.place,
      fmt::format("group '{}' is a quorum in a network, and {}: that is not supported yet",
                  group.name,
                  needy != members.rend() ? fmt::format("'{}' needs something there", needy->name)
                                          : "needs something there"));
}

/// Who has which writes is followed for a few members, each a component.
void may_be_followed(const Rules& rules) {
  const GroupFacts& group = rules.group();
  if (!rules.of_components() || group.members.size() <= HoldersPlan::kMost) return;
  rules.tell(rules.settings().at("members").place,
             fmt::format("group '{}' has {} members and may lose writes; such a group has at most "
                         "{}",
                         group.name, group.members.size(), HoldersPlan::kMost));
}

/// What a member lacks when it is back.
void catching_up_fits(const Rules& rules) {
  const Settings& s = rules.settings();
  if (!s.has("replication")) return;
  const Settings& by = s.record("replication");
  if (!by.has("catch_up")) {
    for (const char* key : {"hint_window", "repair"}) {
      const bool window = std::string_view(key) == "hint_window";
      const char* const other = by.has("hint_window") && by.has("repair") ? ""
                                : window ? " and repair: uniform(0d 7d)"
                                         : " and hint_window: 3h";
      rules.no_effect(by, key, "'catch_up' is not given",
                      fmt::format("write catch_up: 2min{}", other));
    }
    return;
  }
  const Setting& at = by.at("catch_up");
  if (by.has("hint_window") != by.has("repair") && !by.has_refused("hint_window") &&
      !by.has_refused("repair")) {
    rules.tell(by.at(by.has("repair") ? "repair" : "hint_window"),
               "'hint_window' and 'repair' go together: the time for which hints are kept, and the "
               "time until a repair",
               "write hint_window: 3h and repair: uniform(0d 7d)");
  }
  if (is_led(s)) {
    rules.tell(
        at, "'catch_up' with a leader is not supported yet",
        fmt::format("write election: none and read_quorum: 1 in group '{}'", rules.group().name));
    return;
  }
  if (!rules.of_components()) return;
  const std::size_t members = rules.group().members.size();
  if (members > MissedPlan::kMost) {
    rules.tell(at, fmt::format("group '{}' has {} members; with 'catch_up' it has at most {}",
                               rules.group().name, members, MissedPlan::kMost));
  }
  if (s.has("votes")) {
    rules.tell(at, "'catch_up' with 'votes' is not supported yet");
  } else if (write_quorum(s, members) + read_quorum(s, members) > static_cast<int>(members) &&
             !rules.group().data_may_go()) {
    rules.tell(at,
               fmt::format("'catch_up' has no effect: write_quorum and read_quorum together exceed "
                           "the {} members, so that each read meets a member with every write",
                           members),
               fmt::format("write read_quorum: 1 in group '{}'", rules.group().name));
  }
}

/// Members may lose what they store, or a leader what was acknowledged.
void data_fits(const Rules& rules) {
  const Settings& s = rules.settings();
  const GroupFacts& group = rules.group();
  const bool led = is_led(s);
  if (!led) {
    rules.no_effect("recovery", "without a leader there are no elections");
  }
  const bool may_go = group.data_may_go();
  if (may_go || rolls_back(s, group.members.size())) may_be_followed(rules);
  if (!may_go) {
    const char* const why = "no failure of a member destroys its data";
    // Where that may take too many votes the group must be formed anew, too.
    const bool is_enough = !led || s.has("recovery");
    const std::string hint = is_enough ? hint_of_lost_data(group) : "";
    const bool catches_up = s.has("replication") && s.record("replication").has("catch_up");
    for (const char* key : {"backup", "recovery"}) rules.no_effect(key, why, hint);
    if (!catches_up) rules.no_effect("replication", why, hint);
    for (const char* key : {"data", "resync"}) {
      if (catches_up) rules.no_effect(s.record("replication"), key, why, hint);
    }
    return;
  }
  if (s.has("replication")) rules.resync_is_whole(s.record("replication"));
  if (led && !s.says("recovery")) {
    rules.tell(s.at("members").place,
               fmt::format("'{}' may lose the data of so many members that the others cannot elect "
                           "a leader; expected 'recovery', the time until a person has formed the "
                           "group anew",
                           group.name),
               "write recovery: lognormal(mean=2h cv=1)");
  }
  if (!led && group.networked) {
    rules.tell(s.at("members").place,
               fmt::format("'{}' has no leader, and its members may lose their data; in a network "
                           "with links that is not supported yet",
                           group.name));
  }
}

}  // namespace

void check_quorum(const Rules& rules) {
  const Settings& s = rules.settings();
  if (!s.has("election")) return;
  if (!is_led(s)) rules.no_effect("witness", "without a leader there are no elections");
  rules.witness_may_vote();
  votes_fit(rules);
  placement_fits(rules);
  election_fits(rules);
  network_fits(rules);
  for (const std::string& outer : rules.group().member_of) {
    if (!quorum_reads_apart(s, rules.group().members.size())) break;
    rules.tell(s.given("election") ? s.at("election") : s.at("members"),
               fmt::format("group '{}' has different quorums for reads and writes; as a member of "
                           "'{}' that is not supported yet",
                           rules.group().name, outer));
  }
  catching_up_fits(rules);
  data_fits(rules);
}

GroupStructure structure_of_quorum(const GroupFacts& group) {
  const Settings& s = *group.settings;
  const bool led = s.chosen("election") != "none";
  const double majority = std::floor(all_votes(s, group.members.size()) / 2.0) + 1.0;
  const double writes = s.number_or("write_quorum", majority);
  // Whoever leads answers reads: of the votes that elect it a witness has one.
  const double reads = !led || s.has("read_quorum")
                           ? s.number_or("read_quorum", majority)
                           : std::min(writes, majority - (s.has("witness") ? 1.0 : 0.0));
  GroupStructure found{static_cast<std::size_t>(writes), static_cast<std::size_t>(reads)};
  if (led && (group.members.size() > 1 || group.witness))
    found.takes_time.emplace_back("an election takes time");
  if (group.data_may_go()) found.takes_time.emplace_back("lost data takes time to be copied");
  if (led) found.majority = static_cast<std::size_t>(nines::majority(s, group.members.size()));
  if (group.networked) {
    found.is_counted_by_member = true;
    found.takes_time.emplace_back("its members must reach one another");
  }
  return found;
}

}  // namespace nines
