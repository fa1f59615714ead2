// Validation of the replication settings of primary-replica groups, and their cut-set model.
#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "models/policies/failover_policy.hpp"
#include "models/policies/failover_rules.hpp"
#include "models/policies/failover_targets.hpp"
#include "models/policies/hints.hpp"
#include "models/policies/primary_replica.hpp"
#include "models/policies/primary_replica_streams.hpp"

namespace nines {
namespace {

/// Checks each member's replication stream, with the group's `replication` as fallback.
class ReplicationStreamValidator {
 public:
  explicit ReplicationStreamValidator(const GroupValidator& validator)
      : validator_(validator),
        group_(validator.group()),
        replication_(validator.settings().map("replication")) {}

  void check() {
    for (const MemberFacts& member : group_.members) {
      if (member.stream_settings != nullptr) {
        check_key_combinations(*member.stream_settings, replication_mode_of(member.stream_settings),
                               true);
      }
    }
    const bool any_periodic = any_stream_in_mode({"periodic"});
    if (!any_stream_in_mode({"asynchronous"})) {
      for (const char* key : {"lag", "delay"}) {
        validator_.report_no_effect(replication_, key, "no stream is asynchronous");
      }
    }
    if (!any_periodic) {
      for (const char* key : {"every", "ship"}) {
        validator_.report_no_effect(replication_, key, "no stream is periodic",
                                    replication_.has("every")
                                        ? "write mode: periodic"
                                        : "write mode: periodic and every: 15min");
      }
    }
    if (!any_stream_in_mode({"synchronous", "semi_synchronous", "in_sync_set"})) {
      for (const char* key : {"acknowledged_by", "degrade_after"}) {
        validator_.report_no_effect(replication_, key, "no stream is synchronous",
                                    "write mode: synchronous");
      }
    }
    if (any_stream_in_mode({"in_sync_set"})) {
      check_in_sync_set();
    } else if (!replication_.has("degrade_after")) {
      validator_.report_no_effect(replication_, "waits_for_hung", "'degrade_after' is not set",
                                  "write degrade_after: 5s");
    }
    check_key_combinations(replication_, replication_mode_of(nullptr), false);
    if (any_periodic) check_snapshot_interval();
    check_cascading_replication();
    check_streams_without_promotion();
    check_max_staleness_setting();
    check_replica_counts();
    check_bandwidth();
    check_log_retention();
    check_lossy_switchover();
    validator_.check_resync_keys(replication_);
  }

 private:
  bool any_stream_in_mode(const std::vector<std::string>& modes) const {
    return std::ranges::any_of(group_.members, [&](const MemberFacts& m) {
      return std::ranges::count(modes, replication_mode_of(m.stream_settings)) > 0;
    });
  }
  const std::string& replication_mode_of(const Settings* stream) const {
    return settings_defining(stream, "mode").text("mode");
  }
  const Settings& settings_defining(const Settings* stream, const char* key) const {
    return stream != nullptr && stream->has(key) ? *stream : replication_;
  }

  void check_key_combinations(const Settings& s, const std::string& mode, bool is_stream) {
    const auto require_mode = [&](const char* required_mode,
                                  std::initializer_list<const char*> keys) {
      if (!is_stream || mode == required_mode) return;
      for (const char* key : keys) {
        validator_.report_no_effect(s, key, fmt::format("the stream is {}", mode));
      }
    };
    require_mode("asynchronous", {"lag", "delay"});
    require_mode("periodic", {"every", "ship"});
    const bool has_write_size = s.has("write_size") || replication_.has("write_size");
    if (s.has("bandwidth") && !has_write_size && !s.is_invalid("write_size")) {
      validator_.report(s.at("bandwidth"), "'bandwidth' needs 'write_size'",
                        "write write_size: 2kB");
    }
    const bool has_bandwidth =
        s.has("bandwidth") ||
        (is_stream ? replication_.has("bandwidth")
                   : s.is_invalid("bandwidth") || any_stream_has_key("bandwidth"));
    if (s.has("write_size") && !has_bandwidth) {
      validator_.report_no_effect(s, "write_size", "no stream has a 'bandwidth' limit",
                                  "write bandwidth: 1Gbit/s");
    }
    if (mode == "periodic") {
      validator_.report_no_effect(s, "bandwidth",
                                  "the transfer time of a snapshot is set by 'ship'");
    }
  }
  bool any_stream_has_key(const char* key) const {
    return std::ranges::any_of(group_.members, [&](const MemberFacts& m) {
      return m.stream_settings != nullptr && m.stream_settings->has(key);
    });
  }

  /// Returns a hint to change the group's mode, or "" if the member's stream sets its own.
  static std::string switch_to_async_hint_text(const MemberFacts& member) {
    const bool has_own_mode =
        member.stream_settings != nullptr && member.stream_settings->has("mode");
    return has_own_mode ? "" : "write replication: {mode: asynchronous}";
  }

  /// With `promotion: none`, rejects synchronous streams and keys that only affect a promotion.
  void check_streams_without_promotion() {
    const Settings& s = validator_.settings();
    if (!s.has("promotion") || s.text("promotion") != "none") return;
    for (const char* key : {"replay", "empty_primary", "lossy_switchover"}) {
      validator_.report_no_effect(replication_, key, "no member is promoted");
    }
    for (const MemberFacts& member : group_.members) {
      const std::string& mode = replication_mode_of(member.stream_settings);
      if (member.stream_settings != nullptr) {
        validator_.report_no_effect(*member.stream_settings, "replay", "no member is promoted");
      }
      if (!is_synchronous_mode(mode)) continue;
      validator_.report(
          s.at("promotion"),
          fmt::format("'promotion: none' cannot be combined with {} replication", mode),
          switch_to_async_hint_text(member));
      return;
    }
  }

  /// Checks that `max_staleness` exceeds the mean lag of every stream, and that none is periodic.
  void check_max_staleness_setting() {
    const Settings& s = validator_.settings();
    if (!s.has("max_staleness")) return;
    const double max_staleness_s = s.number("max_staleness");
    for (const MemberFacts& member : group_.members) {
      const std::string& mode = replication_mode_of(member.stream_settings);
      if (mode == "periodic") {
        validator_.report(s.at("max_staleness"),
                          "'max_staleness' cannot be combined with periodic (snapshot) replication",
                          switch_to_async_hint_text(member));
        return;
      }
      const Settings& lag = settings_defining(member.stream_settings, "lag");
      if (mode != "asynchronous" || !lag.has("lag") ||
          lag.distribution("lag")->mean() < max_staleness_s)
        continue;
      validator_.report(
          s.at("max_staleness").value_span,
          fmt::format("'max_staleness' must be longer than the mean replication lag, {:.10g}s",
                      lag.distribution("lag")->mean()));
      return;
    }
  }

  /// Checks that each stream's `from` names another member, and that the streams form no cycle.
  void check_cascading_replication() {
    const std::vector<MemberFacts>& members = group_.members;
    std::map<std::size_t, std::size_t> upstream_of;
    for (std::size_t m = 0; m < members.size(); ++m) {
      if (!members[m].is_cascading_replica) continue;
      const LocatedName& name = members[m].stream_settings->name("from");
      const auto found = std::ranges::find_if(members, [&](const MemberFacts& member) {
        return !member.is_group() && member.name == name.name;
      });
      if (found == members.end()) {
        validator_.report(
            name.span, fmt::format("'{}' is not a member of group '{}'", name.name, group_.name));
        continue;
      }
      const auto source = static_cast<std::size_t>(found - members.begin());
      if (source == m) {
        validator_.report(name.span, fmt::format("'{}' cannot replicate from itself", name.name));
        continue;
      }
      check_cascade_is_asynchronous(name, {{"this stream", members[m].stream_settings},
                                           {"the upstream stream", found->stream_settings}});
      upstream_of[m] = source;
    }
    for (const auto& [m, source] : upstream_of) {
      std::size_t current = source;
      for (std::size_t step = 0; step < members.size() && upstream_of.count(current) != 0; ++step)
        current = upstream_of[current];
      if (upstream_of.count(current) == 0) continue;
      validator_.report(members[m].stream_settings->at("from").value_span,
                        "these replication streams form a cycle",
                        fmt::format("write {}; it is the initial primary", members.front().name));
      return;
    }
  }
  void check_cascade_is_asynchronous(
      const LocatedName& from,
      const std::vector<std::pair<const char*, const Settings*>>& streams) {
    for (const auto& [label, stream] : streams) {
      if (replication_mode_of(stream) != "asynchronous") {
        validator_.report(
            from.span,
            fmt::format("{} is {}, but cascading replication must be asynchronous", label,
                        replication_mode_of(stream)),
            stream != nullptr && stream->has("mode")
                ? ""
                : fmt::format("write replication: {{mode: asynchronous}} in group '{}'",
                              group_.name));
        return;
      }
      if (!settings_defining(stream, "bandwidth").has("bandwidth")) continue;
      validator_.report(
          from.span,
          fmt::format(
              "{} has a 'bandwidth' limit, which cannot be combined with cascading replication",
              label));
      return;
    }
  }

  void check_snapshot_interval() {
    for (const MemberFacts& member : group_.members) {
      if (replication_mode_of(member.stream_settings) != "periodic") continue;
      const Settings& s = settings_defining(member.stream_settings, "every");
      if (s.has("every")) {
        const double mean_s = s.distribution("every")->mean();
        if (mean_s > 0 && std::isfinite(mean_s)) continue;
        validator_.report(s.at("every").value_span, "'every' must be greater than 0 and finite");
      } else if (!s.is_invalid("every")) {
        validator_.report(settings_defining(member.stream_settings, "mode").at("mode"),
                          "'mode: periodic' needs 'every', the interval between snapshots",
                          "write every: 15min");
      }
      return;
    }
  }

  /// Checks that `acknowledged_by` and `min_replicas` do not exceed the number of replicas.
  void check_replica_counts() {
    const auto synchronous = std::ranges::count_if(group_.members, [&](const MemberFacts& m) {
      return is_synchronous_mode(replication_mode_of(m.stream_settings));
    });
    // One of the synchronous members may be the primary.
    const std::ptrdiff_t replicas = std::ssize(group_.members) - 1;
    const std::ptrdiff_t max_acks = std::min<std::ptrdiff_t>(synchronous, replicas);
    const auto copy_noun = [](std::ptrdiff_t n) { return n == 1 ? "replica" : "replicas"; };
    if (replication_.has("acknowledged_by") && synchronous > 0 &&
        replication_.number("acknowledged_by") > static_cast<double>(max_acks)) {
      validator_.report(
          replication_.at("acknowledged_by").value_span,
          fmt::format(
              "'acknowledged_by' is {}, but there {} only {} synchronous {} besides the primary",
              replication_.number("acknowledged_by"), max_acks == 1 ? "is" : "are", max_acks,
              copy_noun(max_acks)));
    }
    if (any_stream_in_mode({"in_sync_set"})) {
      check_in_sync_minimum(
          std::min(static_cast<double>(max_acks),
                   replication_.number_or("acknowledged_by", static_cast<double>(max_acks))));
    } else if (!replication_.has("min_replicas")) {
      validator_.report_no_effect(replication_, "max_lag", "'min_replicas' is not set",
                                  "write min_replicas: 1");
    } else if (replication_.number("min_replicas") > static_cast<double>(replicas)) {
      validator_.report(
          replication_.at("min_replicas").value_span,
          fmt::format("'min_replicas' is {}, but group '{}' has only {} {} besides the primary",
                      replication_.number("min_replicas"), group_.name, replicas,
                      copy_noun(replicas)));
    }
  }

  void check_in_sync_minimum(double largest_set) {
    if (replication_.number_or("min_replicas", 0.0) <= largest_set) return;
    validator_.report(
        replication_.at("min_replicas").value_span,
        fmt::format(
            "'min_replicas' is {}, but the in-sync set holds at most {} besides the primary",
            replication_.number("min_replicas"), largest_set),
        largest_set > 0
            ? fmt::format(
                  "write {}; unlike Kafka's min.insync.replicas, it does not count the primary",
                  largest_set)
            : "");
  }

  void check_in_sync_set() {
    if (replication_.is_explicit("max_lag")) {
      validator_.report_no_effect(replication_, "waits_for_hung",
                                  "a hung replica is dropped after 'max_lag'");
    }
    for (const MemberFacts& member : group_.members) {
      const std::string& mode = replication_mode_of(member.stream_settings);
      if (mode != "synchronous" && mode != "semi_synchronous") continue;
      validator_.report(
          settings_defining(member.stream_settings, "mode").at("mode").value_span,
          fmt::format("'mode: {}' cannot be combined with 'mode: in_sync_set' in one group", mode),
          "write in_sync_set");
      return;
    }
  }

  void check_log_retention() {
    if (!replication_.has_or_invalid("log_retention")) {
      validator_.report_no_effect(replication_, "log_full", "'log_retention' is not set",
                                  "write log_retention: 7d");
    } else if (!any_stream_in_mode(
                   {"asynchronous", "synchronous", "semi_synchronous", "in_sync_set"})) {
      validator_.report_no_effect(replication_, "log_retention",
                                  "periodic replication sends snapshots, not a log");
    } else if (full_log_blocks_writes(replication_)) {
      if (!replication_.has("bandwidth") && !any_stream_has_key("bandwidth")) return;
      validator_.report(replication_.at("log_full"),
                        "'log_full: blocks_writes' cannot be combined with a 'bandwidth' limit; "
                        "throttling of writes is not modelled");
    } else if (!replication_.has_or_invalid("data") && !replication_.has_or_invalid("resync") &&
               !replication_.is_invalid("log_full")) {
      validator_.report_no_effect(replication_, "log_retention",
                                  "a full resynchronisation takes no time",
                                  "write resync: 80MB/s and data: 200GB");
    }
  }

  void check_lossy_switchover() {
    const bool any_lags = std::ranges::any_of(group_.members, [&](const MemberFacts& member) {
      const Settings* const stream = member.stream_settings;
      const std::string& mode = replication_mode_of(stream);
      return mode == "periodic" ||
             (mode == "asynchronous" && (settings_defining(stream, "lag").is_explicit("lag") ||
                                         settings_defining(stream, "delay").is_explicit("delay")));
    });
    if (any_lags || replication_.is_invalid("lag") || replication_.is_invalid("delay")) return;
    validator_.report_no_effect(replication_, "lossy_switchover",
                                "no replica has a replication lag",
                                any_stream_in_mode({"asynchronous"}) ? "write lag: 500ms" : "");
  }

  /// Checks that every synchronous stream has the bandwidth for the peak write rate.
  void check_bandwidth() {
    double peak_writes_per_s = 0.0;
    for (const ServiceTrafficFacts& traffic : group_.traffic) {
      double peak_load = 1.0;
      for (const TableEntry& level : *traffic.load_profile) {
        peak_load = std::max(peak_load, level.settings.number_or("load", 1.0));
      }
      if (traffic.has_writes) peak_writes_per_s += peak_load * traffic.offered_per_s;
    }
    for (const MemberFacts& member : group_.members) {
      const std::string& mode = replication_mode_of(member.stream_settings);
      const Settings& s = settings_defining(member.stream_settings, "bandwidth");
      if (mode == "asynchronous" || mode == "periodic" || !s.has("bandwidth")) continue;
      const double write_size =
          settings_defining(member.stream_settings, "write_size").number_or("write_size", 0.0);
      if (s.number("bandwidth") >= peak_writes_per_s * write_size) continue;
      validator_.report(s.at("bandwidth"),
                        fmt::format("the 'bandwidth' of a {} stream must cover the peak load of "
                                    "{:.10g} writes/s; throttling of writes is not modelled",
                                    mode, peak_writes_per_s));
      return;
    }
  }

  const GroupValidator& validator_;
  const GroupFacts& group_;
  const Settings& replication_;
};

/// Checks `promotion: none`, where a standby takes writes without becoming the primary, like a
/// load balancer's backup server.
void check_promotion_none(const GroupValidator& validator, const std::string& detection) {
  const Settings& s = validator.settings();
  validator.report_no_effect("stale_promotion", "no member is promoted");
  validator.report_no_effect(
      "max_staleness",
      "with 'promotion: none', the replica that takes over serves reads however stale its data is");
  if (!s.is_explicit("failback") && !s.is_invalid("failback")) {
    validator.report(s.at("promotion"),
                     "'promotion: none' needs 'failback' to be automatic or manual, so that "
                     "traffic returns to the primary",
                     "write failback: automatic, as load balancers do");
  }
  if (detection == "heartbeat") {
    validator.report(s.at("detection"),
                     "'detection' cannot be heartbeat with 'promotion: none', where the client or "
                     "load balancer chooses the server; "
                     "expected health_check, delay or perfect");
    return;
  }
  for (const char* key : {"fencing", "quorum", "witness"}) {
    if (!s.is_explicit(key)) continue;
    validator.report_no_effect(key, "no member is promoted", "write promotion: failover");
    break;  // one error is enough
  }
}

const Settings& stream_settings_defining(const GroupFacts& group, const MemberFacts& member,
                                         const char* key) {
  const bool is_own = member.stream_settings != nullptr && member.stream_settings->has(key);
  return is_own ? *member.stream_settings : group.settings->map("replication");
}

const std::string& stream_mode(const GroupFacts& group, const MemberFacts& member) {
  return stream_settings_defining(group, member, "mode").text("mode");
}

/// If the primary waits for synchronous replicas without a timeout, counts only those towards
/// `min_healthy` and returns true.
bool restrict_to_sync_replicas_if_required(const GroupFacts& group, GroupCutSetModel& structure) {
  const Settings& replication = group.settings->map("replication");
  if (replication.has("degrade_after") ||
      stream_mode(group, group.members.front()) != "synchronous")
    return false;
  for (const MemberFacts& member : group.members) {
    structure.member_counts_for_writes.push_back(stream_mode(group, member) == "synchronous" ? 1
                                                                                             : 0);
  }
  const auto replicas =
      static_cast<double>(std::ranges::count(structure.member_counts_for_writes, 1) - 1);
  structure.min_healthy = 1 + static_cast<std::size_t>(std::min(
                                  replicas, replication.number_or("acknowledged_by", replicas)));
  return structure.min_healthy > 1;
}

bool has_synchronous_member(const GroupFacts& group) {
  return std::ranges::any_of(group.members, [&](const MemberFacts& member) {
    return is_synchronous_mode(stream_mode(group, member));
  });
}

/// True if `member` is a replica that lags behind the primary even in normal operation.
bool is_always_behind(const GroupFacts& group, const MemberFacts& member) {
  if (&member == group.members.data()) return false;
  const std::string& mode = stream_mode(group, member);
  return mode == "periodic" ||
         (mode == "asynchronous" &&
          (stream_settings_defining(group, member, "lag").distribution("lag")->mean() > 0 ||
           stream_settings_defining(group, member, "delay").number_or("delay", 0.0) > 0));
}

/// Excludes the replicas that `stale_promotion: never` keeps from being promoted.
void exclude_unpromotable_replicas(const GroupFacts& group, GroupCutSetModel& structure) {
  const Settings& s = *group.settings;
  structure.member_counts_for_writes.clear();
  if (s.chosen_alternative("stale_promotion") != "never" ||
      !(has_synchronous_member(group) || s.is_explicit("stale_promotion")))
    return;
  for (const MemberFacts& member : group.members) {
    const bool is_forced =
        is_promoted_manually(s, member.name) && !s.is_explicit("stale_promotion");
    const bool is_excluded = is_always_behind(group, member) && !is_forced;
    structure.member_counts_for_writes.push_back(is_excluded ? 0 : 1);
  }
}

/// Checks `voters`, which needs three or more shards and heartbeat detection.
void check_shard_failover_voters(const GroupValidator& validator, const std::string& detection) {
  const Settings& s = validator.settings();
  if (s.is_invalid("shards")) return;
  if (!s.has("shards")) {
    validator.report_no_effect("voters", "'shards' is not set");
  } else if (s.has("voters") && s.text("voters") == "primaries") {
    if (s.number("shards") < 3) {
      validator.report(s.at("voters"),
                       "'voters: primaries' needs three or more 'shards': with fewer, the "
                       "surviving primaries are never a majority, so no replica is promoted");
    }
    if (!detection.empty() && detection != "heartbeat") {
      validator.report_no_effect(
          "voters", fmt::format("it needs heartbeat detection, but 'detection' is {}", detection));
    }
    for (const char* key : {"quorum", "witness"}) {
      validator.report_no_effect(key, "the primaries of all shards vote instead",
                                 "write voters: none");
    }
  }
}

}  // namespace

bool primaries_vote_on_failover(const Settings& s, std::size_t members) {
  if (!s.has("shards") || !s.has("detection")) return false;
  if (s.has("voters")) return s.text("voters") == "primaries";
  const bool has_other_arbiter = s.boolean("quorum") || s.boolean("fencing") || s.has("witness");
  const double shards = s.number("shards");
  return s.chosen_alternative("detection") == "heartbeat" && !has_other_arbiter && shards >= 3 &&
         shards * s.number_or("replicas", static_cast<double>(members)) ==
             static_cast<double>(members);
}

void check_primary_replica(const GroupValidator& validator) {
  const Settings& s = validator.settings();
  check_active_role_keys(validator);
  if (!validator.require_multiple_replicas()) return;
  if (s.has("replication") && !s.map("replication").is_invalid("mode")) {
    ReplicationStreamValidator(validator).check();
  }
  const std::string detection = s.has("detection") ? s.chosen_alternative("detection") : "";
  if (s.has("promotion") && s.text("promotion") == "none")
    check_promotion_none(validator, detection);
  check_shard_failover_voters(validator, detection);
  if (s.has("reads") && s.text("reads") != "any") {
    validator.report_no_effect("max_staleness", "all reads go to the primary", "write reads: any");
  }
  if (!validator.group().can_lose_data()) {
    const char* const reason = "no member has a failure mode that destroys data";
    const std::string hint = destroys_data_hint(validator.group());
    validator.report_no_effect("backup", reason, hint);
    if (s.has("replication"))
      validator.report_no_effect(s.map("replication"), "empty_primary", reason, hint);
  }
  if (detection == "vrrp") {
    validator.report(s.at("detection"),
                     "'vrrp' cannot choose which replica to promote; expected heartbeat, "
                     "health_check, delay or perfect");
  }
}

const MemberFacts* find_replica_unpromoted_by_default(const GroupFacts& group) {
  const Settings& s = *group.settings;
  if (!s.has("stale_promotion") || s.is_explicit("stale_promotion") ||
      s.text("promotion") != "failover" || !has_synchronous_member(group))
    return nullptr;
  const auto replica = std::ranges::find_if(group.members, [&](const MemberFacts& member) {
    return is_always_behind(group, member) && !is_promoted_manually(s, member.name) &&
           !is_never_promoted(s, member.name);
  });
  return replica == group.members.end() ? nullptr : &*replica;
}

GroupCutSetModel primary_replica_cut_set_model(const GroupFacts& group) {
  GroupCutSetModel structure = failover_cut_set_model(group);
  const Settings& replication = group.settings->map("replication");
  if (!restrict_to_sync_replicas_if_required(group, structure) && !replication.has("min_replicas"))
    exclude_unpromotable_replicas(group, structure);
  const auto with_min_replicas =
      1 + static_cast<std::size_t>(replication.number_or("min_replicas", 0.0));
  if (with_min_replicas > structure.min_healthy) {
    structure.min_healthy = with_min_replicas;
    structure.member_counts_for_writes.clear();
  }
  const auto may_join_set = [&](const MemberFacts& member) {
    return stream_mode(group, member) == "in_sync_set";
  };
  if (replication.has("min_replicas") && may_join_set(group.members.front())) {
    for (const MemberFacts& member : group.members)
      structure.member_counts_for_writes.push_back(may_join_set(member) ? 1 : 0);
  }
  if (full_log_blocks_writes(replication))
    structure.effects_outside_cut_sets.emplace_back("the replication log can fill up");
  exclude_never_promoted_members(group, structure);
  structure.member_must_reach_peers = structure.min_healthy > 1;
  structure.independence_violations.emplace_back("a recovered replica needs time to catch up");
  return structure;
}

}  // namespace nines
