// What does not fit together in how copies get their writes, and what that means for the structure.
#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "models/policies/hints.hpp"
#include "models/policies/primary_replica.hpp"
#include "models/policies/role_policy.hpp"

namespace nines {
namespace {

/// What streams say, where the group says the rest.
class Streams {
 public:
  explicit Streams(const Rules& rules)
      : rules_(rules), group_(rules.group()), by_(rules.settings().record("replication")) {}

  void check() {
    for (const MemberFacts& member : group_.members) {
      if (member.stream != nullptr) check_pairs(*member.stream, mode_of(member.stream), true);
    }
    const bool periodic = any({"periodic"});
    if (!any({"asynchronous"})) {
      for (const char* key : {"lag", "delay"}) {
        rules_.no_effect(by_, key, "no stream is asynchronous");
      }
    }
    if (!periodic) {
      for (const char* key : {"every", "ship"}) {
        rules_.no_effect(
            by_, key, "no stream is periodic",
            by_.has("every") ? "write mode: periodic" : "write mode: periodic and every: 15min");
      }
    }
    if (!any({"synchronous", "semi_synchronous"})) {
      for (const char* key : {"acknowledged_by", "degrade_after"}) {
        rules_.no_effect(by_, key, "no stream is synchronous", "write mode: synchronous");
      }
    }
    if (!by_.has("degrade_after")) {
      rules_.no_effect(by_, "waits_for_hung", "'degrade_after' is not given",
                       "write degrade_after: 5s");
    }
    check_pairs(by_, mode_of(nullptr), false);
    if (periodic) check_every();
    check_cascades();
    check_without_promotion();
    check_staleness();
    check_counts();
    check_carried();
    rules_.resync_is_whole(by_);
  }

 private:
  bool any(const std::vector<std::string>& modes) const {
    return std::ranges::any_of(group_.members, [&](const MemberFacts& m) {
      return std::ranges::count(modes, mode_of(m.stream)) > 0;
    });
  }
  const std::string& mode_of(const Settings* stream) const {
    return of(stream, "mode").text("mode");
  }
  const Settings& of(const Settings* stream, const char* key) const {
    return stream != nullptr && stream->has(key) ? *stream : by_;
  }

  void check_pairs(const Settings& s, const std::string& mode, bool of_stream) {
    const auto only_with = [&](const char* needed, std::initializer_list<const char*> keys) {
      if (!of_stream || mode == needed) return;
      for (const char* key : keys) {
        rules_.no_effect(s, key, fmt::format("the stream is {}", mode));
      }
    };
    only_with("asynchronous", {"lag", "delay"});
    only_with("periodic", {"every", "ship"});
    const bool sized = s.has("write_size") || by_.has("write_size");
    if (s.has("bandwidth") && !sized && !s.has_refused("write_size")) {
      rules_.tell(s.at("bandwidth"), "'bandwidth' needs 'write_size'", "write write_size: 2kB");
    }
    const bool limited =
        s.has("bandwidth") ||
        (of_stream ? by_.has("bandwidth") : s.has_refused("bandwidth") || some_has("bandwidth"));
    if (s.has("write_size") && !limited) {
      rules_.no_effect(s, "write_size", "no stream has a bandwidth", "write bandwidth: 1Gbit/s");
    }
    if (mode == "periodic") {
      rules_.no_effect(s, "bandwidth", "a snapshot takes as long as 'ship' says");
    }
  }
  bool some_has(const char* key) const {
    return std::ranges::any_of(group_.members, [&](const MemberFacts& m) {
      return m.stream != nullptr && m.stream->has(key);
    });
  }

  /// Where the group says how its members get their writes.
  static std::string hint_of_asynchronous(const MemberFacts& member) {
    const bool own = member.stream != nullptr && member.stream->has("mode");
    return own ? "" : "write replication: {mode: asynchronous}";
  }

  /// Who takes over without being promoted waits for nobody.
  void check_without_promotion() {
    const Settings& s = rules_.settings();
    if (!s.has("promotion") || s.text("promotion") != "none") return;
    for (const char* key : {"replay", "empty_primary"}) {
      rules_.no_effect(by_, key, "no member is promoted");
    }
    for (const MemberFacts& member : group_.members) {
      const std::string& mode = mode_of(member.stream);
      if (member.stream != nullptr) {
        rules_.no_effect(*member.stream, "replay", "no member is promoted");
      }
      if (mode != "synchronous" && mode != "semi_synchronous") continue;
      rules_.tell(s.at("promotion"),
                  fmt::format("'promotion: none' with a {} stream is not supported yet", mode),
                  hint_of_asynchronous(member));
      return;
    }
  }

  /// A bound on how far behind a copy may be that answers reads.
  void check_staleness() {
    const Settings& s = rules_.settings();
    if (!s.has("max_staleness")) return;
    const double most_s = s.number("max_staleness");
    for (const MemberFacts& member : group_.members) {
      const std::string& mode = mode_of(member.stream);
      if (mode == "periodic") {
        rules_.tell(s.at("max_staleness"), "'max_staleness' with snapshots is not supported yet",
                    hint_of_asynchronous(member));
        return;
      }
      const Settings& lag = of(member.stream, "lag");
      if (mode != "asynchronous" || !lag.has("lag") || lag.law("lag")->mean() < most_s) continue;
      rules_.tell(s.at("max_staleness").place,
                  fmt::format("'max_staleness' is no longer than the lag of a stream, {:.10g}s on "
                              "average; expected more",
                              lag.law("lag")->mean()));
      return;
    }
  }

  /// A copy may get its writes from another one.
  void check_cascades() {
    const std::vector<MemberFacts>& all = group_.members;
    std::map<std::size_t, std::size_t> from;
    for (std::size_t m = 0; m < all.size(); ++m) {
      if (!all[m].fed_from) continue;
      const NamedAt& name = all[m].stream->name("from");
      const auto at = std::ranges::find_if(all, [&](const MemberFacts& member) {
        return !member.is_group() && member.name == name.name;
      });
      if (at == all.end()) {
        rules_.tell(name.place,
                    fmt::format("'{}' is no member of group '{}'", name.name, group_.name));
        continue;
      }
      const auto source = static_cast<std::size_t>(at - all.begin());
      if (source == m) {
        rules_.tell(name.place, fmt::format("'{}' cannot copy itself", name.name));
        continue;
      }
      may_be_chained(name, {{"this stream", all[m].stream}, {"the stream to it", at->stream}});
      from[m] = source;
    }
    for (const auto& [m, source] : from) {
      std::size_t at = source;
      for (std::size_t step = 0; step < all.size() && from.count(at) != 0; ++step) at = from[at];
      if (from.count(at) == 0) continue;
      rules_.tell(all[m].stream->at("from").place, "these streams run in a circle",
                  fmt::format("write {}; it is the primary at first", all.front().name));
      return;
    }
  }
  void may_be_chained(const NamedAt& from,
                      const std::vector<std::pair<const char*, const Settings*>>& streams) {
    for (const auto& [who, stream] : streams) {
      if (mode_of(stream) != "asynchronous") {
        rules_.tell(
            from.place,
            fmt::format("{} is {}; copies that feed copies are asynchronous", who, mode_of(stream)),
            stream != nullptr && stream->has("mode")
                ? ""
                : fmt::format("write replication: {{mode: asynchronous}} in group '{}'",
                              group_.name));
        return;
      }
      if (!of(stream, "bandwidth").has("bandwidth")) continue;
      rules_.tell(from.place, fmt::format("{} has a 'bandwidth': backlogs along several streams "
                                          "are not supported yet",
                                          who));
      return;
    }
  }

  void check_every() {
    for (const MemberFacts& member : group_.members) {
      if (mode_of(member.stream) != "periodic") continue;
      const Settings& s = of(member.stream, "every");
      if (s.has("every")) {
        const double mean_s = s.law("every")->mean();
        if (mean_s > 0 && std::isfinite(mean_s)) continue;
        rules_.tell(s.at("every").place, "'every' must be longer than nothing, and come");
      } else if (!s.has_refused("every")) {
        rules_.tell(of(member.stream, "mode").at("mode"),
                    "'mode: periodic' needs 'every': from one snapshot to the next",
                    "write every: 15min");
      }
      return;
    }
  }

  /// No more copies can be asked for than there are.
  void check_counts() {
    const auto synchronous = std::ranges::count_if(group_.members, [&](const MemberFacts& m) {
      return mode_of(m.stream) == "synchronous" || mode_of(m.stream) == "semi_synchronous";
    });
    // One of them may be the primary.
    const std::ptrdiff_t others = std::ssize(group_.members) - 1;
    const std::ptrdiff_t waited_for = std::min<std::ptrdiff_t>(synchronous, others);
    const auto copies = [](std::ptrdiff_t n) { return n == 1 ? "copy" : "copies"; };
    if (by_.has("acknowledged_by") && synchronous > 0 &&
        by_.number("acknowledged_by") > static_cast<double>(waited_for)) {
      rules_.tell(by_.at("acknowledged_by").place,
                  fmt::format("'acknowledged_by' is {}; there {} {} synchronous {} beside the "
                              "primary",
                              by_.number("acknowledged_by"), waited_for == 1 ? "is" : "are",
                              waited_for, copies(waited_for)));
    }
    if (!by_.has("min_replicas")) {
      rules_.no_effect(by_, "max_lag", "'min_replicas' is not given", "write min_replicas: 1");
    } else if (by_.number("min_replicas") > static_cast<double>(others)) {
      rules_.tell(by_.at("min_replicas").place,
                  fmt::format("'min_replicas' is {}; group '{}' has {} {} beside the primary",
                              by_.number("min_replicas"), group_.name, others, copies(others)));
    }
  }

  /// A synchronous stream carries all that is acknowledged.
  void check_carried() {
    double most_per_s = 0.0;
    for (const PassingFacts& passing : group_.passing) {
      double peak = 1.0;
      for (const Entry& level : *passing.profile) {
        peak = std::max(peak, level.settings.number_or("load", 1.0));
      }
      if (passing.writes) most_per_s += peak * passing.offered_per_s;
    }
    for (const MemberFacts& member : group_.members) {
      const std::string& mode = mode_of(member.stream);
      const Settings& s = of(member.stream, "bandwidth");
      if (mode == "asynchronous" || mode == "periodic" || !s.has("bandwidth")) continue;
      const double size = of(member.stream, "write_size").number_or("write_size", 0.0);
      if (s.number("bandwidth") >= most_per_s * size) continue;
      rules_.tell(s.at("bandwidth"),
                  fmt::format("a {} stream carries less than the {:.10g}/s writes that are "
                              "offered; how it slows them down is not supported yet",
                              mode, most_per_s));
      return;
    }
  }

  const Rules& rules_;
  const GroupFacts& group_;
  const Settings& by_;
};

/// Whoever takes over takes writes without a promotion, as a backup of a balancer does.
void none_is_promoted(const Rules& rules, const std::string& detection) {
  const Settings& s = rules.settings();
  rules.no_effect("stale_promotion", "no member is promoted");
  rules.no_effect("max_staleness", "with 'promotion: none' whoever takes over answers as it is");
  if (!s.given("failback") && !s.has_refused("failback")) {
    rules.tell(s.at("promotion"),
               "'promotion: none' has no 'failback'; expected automatic or manual, so that the "
               "primary is used again",
               "write failback: automatic, as load balancers do");
  }
  if (detection == "heartbeat") {
    rules.tell(s.at("detection"),
               "with 'promotion: none' the senders of requests choose the server; expected "
               "health_check, delay or perfect");
    return;
  }
  for (const char* key : {"fencing", "quorum", "witness"}) {
    if (!s.given(key)) continue;
    rules.no_effect(key, "no member is promoted", "write promotion: takeover");
    break;  // one is enough
  }
}

const Settings& stream_setting(const GroupFacts& group, const MemberFacts& member,
                               const char* key) {
  const bool is_own = member.stream != nullptr && member.stream->has(key);
  return is_own ? *member.stream : group.settings->record("replication");
}

const std::string& stream_mode(const GroupFacts& group, const MemberFacts& member) {
  return stream_setting(group, member, "mode").text("mode");
}

/// Counts only the synchronous replicas if the primary waits for them without a timeout. Returns
/// false if it does not.
bool count_synchronous_replicas(const GroupFacts& group, GroupStructure& structure) {
  const Settings& by = group.settings->record("replication");
  if (by.has("degrade_after") || stream_mode(group, group.members.front()) != "synchronous")
    return false;
  for (const MemberFacts& member : group.members)
    structure.counts.push_back(stream_mode(group, member) == "synchronous" ? 1 : 0);
  const auto others = static_cast<double>(std::ranges::count(structure.counts, 1) - 1);
  structure.need =
      1 + static_cast<std::size_t>(std::min(others, by.number_or("acknowledged_by", others)));
  return structure.need > 1;
}

/// Leaves out the replicas that `stale_promotion: never` keeps from being promoted.
void count_promotable_replicas(const GroupFacts& group, GroupStructure& structure) {
  const Settings& s = *group.settings;
  structure.counts.clear();
  const bool has_synchronous = std::ranges::any_of(group.members, [&](const MemberFacts& member) {
    return stream_mode(group, member) == "synchronous" ||
           stream_mode(group, member) == "semi_synchronous";
  });
  if (s.chosen("stale_promotion") != "never" || !(has_synchronous || s.given("stale_promotion")))
    return;
  for (const MemberFacts& member : group.members) {
    const std::string& mode = stream_mode(group, member);
    const bool lags = mode == "periodic" ||
                      (mode == "asynchronous" &&
                       (stream_setting(group, member, "lag").law("lag")->mean() > 0 ||
                        stream_setting(group, member, "delay").number_or("delay", 0.0) > 0));
    structure.counts.push_back(lags && &member != group.members.data() ? 0 : 1);
  }
}

/// What only shards have that watch one another.
void voters_fit(const Rules& rules, const std::string& detection) {
  const Settings& s = rules.settings();
  if (!s.has("shards")) {
    rules.no_effect("voters", "there are no 'shards'");
  } else if (s.has("voters") && s.text("voters") == "primaries") {
    if (s.number("shards") < 3) {
      rules.tell(s.at("voters"),
                 "one of two primaries is no majority, so that no copy is ever promoted; expected "
                 "three or more 'shards'");
    }
    if (!detection.empty() && detection != "heartbeat") {
      rules.no_effect("voters", fmt::format("detection is {}; it goes with heartbeat", detection));
    }
    for (const char* key : {"quorum", "witness"}) {
      rules.no_effect(key, "the primaries of all shards vote", "write voters: none");
    }
  }
}

}  // namespace

bool primaries_vote(const Settings& s, std::size_t members) {
  if (!s.has("shards") || !s.has("detection")) return false;
  if (s.has("voters")) return s.text("voters") == "primaries";
  const bool others_decide = s.truth("quorum") || s.truth("fencing") || s.has("witness");
  const double shards = s.number("shards");
  return s.chosen("detection") == "heartbeat" && !others_decide && shards >= 3 &&
         shards * s.number_or("copies", static_cast<double>(members)) ==
             static_cast<double>(members);
}

void check_primary_replica(const Rules& rules) {
  const Settings& s = rules.settings();
  check_roles(rules);
  if (!rules.of_copies()) return;
  if (s.has("replication") && !s.record("replication").has_refused("mode")) {
    Streams(rules).check();
  }
  const std::string detection = s.has("detection") ? s.chosen("detection") : "";
  if (s.has("promotion") && s.text("promotion") == "none") none_is_promoted(rules, detection);
  voters_fit(rules, detection);
  if (s.has("reads") && s.text("reads") != "any") {
    rules.no_effect("max_staleness", "reads go to the primary", "write reads: any");
  }
  if (!rules.group().data_may_go()) {
    const char* const why = "no failure of a member destroys its data";
    const std::string hint = hint_of_lost_data(rules.group());
    rules.no_effect("backup", why, hint);
    if (s.has("replication")) rules.no_effect(s.record("replication"), "empty_primary", why, hint);
  }
  if (detection == "vrrp") {
    rules.tell(s.at("detection"),
               "'vrrp' cannot choose the copy to promote; expected heartbeat, health_check, delay "
               "or perfect");
  }
}

GroupStructure structure_of_primary_replica(const GroupFacts& group) {
  GroupStructure found = structure_of_roles(group);
  const Settings& by = group.settings->record("replication");
  if (!count_synchronous_replicas(group, found) && !by.has("min_replicas"))
    count_promotable_replicas(group, found);
  const auto with_followers = 1 + static_cast<std::size_t>(by.number_or("min_replicas", 0.0));
  if (with_followers > found.need) {
    found.need = with_followers;
    found.counts.clear();
  }
  found.is_counted_by_member = found.need > 1;
  found.takes_time.emplace_back("a replica that returns must catch up");
  return found;
}

}  // namespace nines
