#include "topologies/importing/haproxy/backend.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "topologies/importing/common/draft.hpp"
#include "topologies/language/unit_spelling.hpp"

namespace nines {
namespace {

constexpr double kLongSession_s = 300.0;

bool uses_tls(const EffectiveHealthCheck& effective) {
  return effective.check->has_connect_rule ? effective.check->connects_over_tls
                                           : effective.options->is_checked_over_tls();
}

/// Returns the check's OSI layer: 4 for a TCP connect, 6 for a TLS handshake, 7 for an application
/// response (Configuration Manual 2.6, `check`).
int check_osi_layer(const EffectiveHealthCheck& effective) {
  const HaproxyHealthCheck& check = *effective.check;
  const bool expects_response = std::any_of(check.expect_rules.begin(), check.expect_rules.end(),
                                            [](const auto& rule) { return !rule.pattern.empty(); });
  if (check.method >= HaproxyHealthCheck::Method::http ||
      (check.method == HaproxyHealthCheck::Method::tcp && expects_response))
    return 7;
  return uses_tls(effective) || check.method == HaproxyHealthCheck::Method::tls ? 6 : 4;
}

/// Returns a hint that suggests a check able to detect a hung server; empty if none is known.
Message layer7_check_hint(const HaproxyProxySection& section) {
  if (!section.settings.is_tcp_mode) return "write option httpchk in {}";
  const std::string port = section.servers.empty() ? "" : section.servers.front().address.port;
  if (port == "3306") return "write option mysql-check user haproxy in {}";
  if (port == "5432") return "write option pgsql-check user haproxy in {}";
  if (port == "6379") return "write option redis-check in {}";
  if (port.ends_with("443")) return "write check-ssl verify none on the server lines of {}";
  return "";
}

/// Returns how many consecutive request errors mark a server down under `observe`; 0 if they never
/// do. The defaults give 30: `fall` 3 times `error-limit` 10 (observed with HAProxy 2.6).
int request_errors_until_down(const HaproxyServerOptions& options) {
  if (!options.has_check || options.observe_layer.empty() || options.on_error == "fastinter")
    return 0;
  const int failed_checks = options.on_error == "mark-down"      ? 1
                            : options.on_error == "sudden-death" ? std::min(2, options.fall)
                                                                 : options.fall;
  return failed_checks * options.error_limit;
}

}  // namespace

EffectiveHealthCheck BackendToGroupTranslator::effective_health_check(
    const HaproxyServer& server) const {
  const HaproxyProxySection* section = &section_;
  const HaproxyServer* checked_server = &server;
  std::set<const HaproxyServer*> visited;  // `track` options may form a cycle
  while (!checked_server->options.tracked_server.empty() && visited.insert(checked_server).second) {
    const std::string& track = checked_server->options.tracked_server;
    const std::size_t slash = track.find('/');
    const HaproxyProxySection* const tracked_section =
        slash == std::string::npos ? section : find_backend_(track.substr(0, slash));
    if (tracked_section == nullptr) break;
    const std::string name = slash == std::string::npos ? track : track.substr(slash + 1);
    const auto found =
        std::find_if(tracked_section->servers.begin(), tracked_section->servers.end(),
                     [&](const HaproxyServer& other) { return other.name.text == name; });
    if (found == tracked_section->servers.end()) break;
    section = tracked_section;
    checked_server = &*found;
  }
  const auto named_check = config_.named_checks.find(checked_server->options.healthcheck_name);
  return {
      section, &checked_server->options,
      named_check == config_.named_checks.end() ? &section->settings.check : &named_check->second};
}

HaproxyHealthCheck::RolePassingCheck BackendToGroupTranslator::role_that_passes_check(
    const HaproxyServer& server) const {
  const EffectiveHealthCheck effective = effective_health_check(server);
  return effective.options->has_check
             ? effective.check->role_that_passes(effective.options->check_port)
             : HaproxyHealthCheck::RolePassingCheck::all;
}

// ---- Health checks

const HaproxyServer& BackendToGroupTranslator::representative_health_checked_server(
    const std::vector<ServerWithTopologyName>& members) const {
  const auto found =
      std::find_if(members.begin(), members.end(), [&](const ServerWithTopologyName& member) {
        return effective_health_check(*member.server).options->has_check;
      });
  const HaproxyServer& representative = *(found == members.end() ? members.front() : *found).server;
  const HaproxyServerOptions& reference = *effective_health_check(representative).options;
  for (const ServerWithTopologyName& member : members) {
    const HaproxyServerOptions& options = *effective_health_check(*member.server).options;
    if (options.has_check == reference.has_check &&
        options.check_interval_s == reference.check_interval_s && options.fall == reference.fall &&
        options.rise == reference.rise) {
      continue;
    }
    if (options.has_check) {
      warnings_.add(member.server->name.span,
                    "the health check settings of {} differ from the rest of the backend: the "
                    "model uses those of the first checked server",
                    member.server->name.text);
    } else {
      warnings_.add(member.server->name.span,
                    "without 'check', HAProxy never detects a failure of {}, but the model assumes "
                    "that it does",
                    member.server->name.text,
                    Message("write check on the server lines of '{}'", section_name()));
    }
  }
  return representative;
}

std::string BackendToGroupTranslator::format_failure_detection(
    const std::vector<ServerWithTopologyName>& members, bool observes_traffic) const {
  const EffectiveHealthCheck effective =
      effective_health_check(representative_health_checked_server(members));
  if (!effective.options->has_check) {
    warn(
        "no server of {} has 'check': failed servers are never marked down and keep receiving "
        "requests",
        "write check on the server lines of {}");
    return "{delay: {down: never}}";
  }
  return format_health_check(effective,
                             observes_traffic ? request_errors_until_down(*effective.options) : 0);
}

std::string BackendToGroupTranslator::format_fallback_failure_detection(
    const HaproxyServer& server) const {
  const HaproxyServerOptions& options = *effective_health_check(server).options;
  const double fast_interval_s = options.fast_interval_s.value_or(options.check_interval_s);
  const auto uniform_delay = [&](int check_count, double first_interval_s) {
    const double min_s = (check_count - 1) * fast_interval_s;
    return fmt::format("uniform({} {})", min_s > 0 ? format_exact_duration(min_s) : "0s",
                       format_exact_duration(min_s + first_interval_s));
  };
  return fmt::format(
      "{{delay: {{down: {}, up: {}}}}}", uniform_delay(options.fall, options.check_interval_s),
      uniform_delay(options.rise, options.down_interval_s.value_or(options.check_interval_s)));
}

std::string BackendToGroupTranslator::format_health_check(const EffectiveHealthCheck& effective,
                                                          int observed_errors) const {
  const HaproxyServerOptions& options = *effective.options;
  std::string fields = fmt::format("interval: {}", format_exact_duration(options.check_interval_s));
  const auto add = [&](const char* key, const std::string& value) {
    fields += fmt::format(", {}: {}", key, value);
  };
  if (options.fast_interval_s)
    add("fast_interval", format_exact_duration(*options.fast_interval_s));
  if (options.down_interval_s)
    add("down_interval", format_exact_duration(*options.down_interval_s));
  const int layer = check_osi_layer(effective);
  if (layer == 4) {
    warn(
        "the health checks of {} only test the TCP connection: a hung server keeps receiving "
        "requests",
        layer7_check_hint(section_));
  }
  if (const auto response_timeout_s = effective.section->settings.timeout_s("check")) {
    // With `timeout check`, connecting (including the TLS handshake) may take up to min(`inter`,
    // `timeout connect`). Without it, `inter` limits the whole check (Configuration Manual 2.6).
    const double connect_s = std::min(
        options.check_interval_s,
        effective.section->settings.timeout_s("connect").value_or(options.check_interval_s));
    const double hang_timeout_s = layer == 4            ? options.check_interval_s
                                  : uses_tls(effective) ? connect_s
                                                        : *response_timeout_s;
    if (hang_timeout_s != options.check_interval_s)
      add("timeout", format_exact_duration(hang_timeout_s));
    if (connect_s != hang_timeout_s) add("connect_timeout", format_exact_duration(connect_s));
  }
  add("fall", std::to_string(options.fall));
  add("rise", std::to_string(options.rise));
  add("layer", std::to_string(layer));
  if (observed_errors > 0) {
    add("observed_errors", std::to_string(observed_errors));
    if (options.observe_layer == "layer4") add("observed_layer", "4");
  }
  return fmt::format("{{health_check: {{{}}}}}", fields);
}

// ---- Balancing and retries

std::string BackendToGroupTranslator::balance_policy(
    const std::vector<ServerWithTopologyName>& members) const {
  const bool is_weighted = std::any_of(members.begin(), members.end(), [&](const auto& member) {
    return member.server->options.weight != members.front().server->options.weight;
  });
  if (balances_by("leastconn")) {
    if (is_weighted) {
      warn(
          "the server weights of {} are ignored: 'balance: least_connections' does not support "
          "weights");
    }
    return "least_connections";
  }
  if (is_weighted) return "weighted";
  static const std::set<std::string, std::less<>> kHashAlgorithms{
      "source", "uri", "url_param", "hdr", "rdp-cookie", "hash"};
  if (section_.has_sticky_sessions()) return "sticky";
  return kHashAlgorithms.contains(section_.settings.balance) ? "source_hash" : "";
}

/// Returns the members that receive requests only when no other member is up, in priority order.
std::vector<std::string> BackendToGroupTranslator::backup_members(
    const std::vector<ServerWithTopologyName>& members,
    const std::vector<std::string>& names) const {
  const bool only_backups = members.front().server->options.is_backup;
  // The first healthy server gets all requests (Manual 2.6, `option allbackups`, `balance first`).
  if ((only_backups && !section_.settings.uses_all_backups) ||
      (!only_backups && balances_by("first"))) {
    return {names.begin() + 1, names.end()};
  }
  std::vector<std::string> backups;
  std::set<std::string_view> seen;  // of servers with one address, the first counts
  for (const ServerWithTopologyName& member : members) {
    if (seen.insert(member.name).second && !only_backups && member.server->options.is_backup)
      backups.push_back(member.name);
  }
  return backups;
}

/// Returns the number of the first retry that goes to another server, or 0 if none does. Observed
/// with HAProxy 2.6: given `option redispatch` and two active servers, every retry does. With
/// sticky sessions or a consistent hash, only the retries that the option selects do. Any other
/// hash picks the same server again.
int BackendToGroupTranslator::first_redispatched_retry_number(std::size_t active_count) const {
  const HaproxyInheritableSettings& settings = section_.settings;
  if (settings.redispatch_every_nth_retry == 0 || settings.retries == 0 || active_count < 2)
    return 0;
  const std::set<std::string, std::less<>> non_hash_algorithms{"roundrobin", "static-rr",
                                                               "leastconn", "first", "random"};
  const bool is_hashed = !non_hash_algorithms.contains(settings.balance);
  if (is_hashed && !settings.consistent_hash) return 0;
  if (!is_hashed && !section_.has_sticky_sessions()) return 1;
  const int first_retry =
      settings.redispatch_every_nth_retry > 0
          ? settings.redispatch_every_nth_retry
          : std::max(1, settings.retries + 1 + settings.redispatch_every_nth_retry);
  return first_retry <= settings.retries ? first_retry : 0;
}

/// Returns the group's retry and timeout settings. `active_count` excludes the backups.
std::vector<std::pair<std::string, std::string>> BackendToGroupTranslator::retry_settings(
    std::size_t active_count) const {
  const HaproxyInheritableSettings& settings = section_.settings;
  std::vector<std::pair<std::string, std::string>> entries;
  const int first_redispatch = first_redispatched_retry_number(active_count);
  // Retries after the first one that goes to another server have no effect.
  const int retry_count = first_redispatch > 1 ? first_redispatch : settings.retries;
  const bool redispatches = settings.redispatch_every_nth_retry != 0 && settings.retries > 0;
  // In the topology, a group without `redispatch` retries only if it has a `retries` key.
  if (first_redispatch != 1 && (!redispatches || retry_count != 3)) {
    entries.emplace_back("retries", std::to_string(retry_count));
  }
  if (redispatches) {
    entries.emplace_back("redispatch", first_redispatch == 0   ? "once_down"
                                       : first_redispatch == 1 ? "each"
                                                               : "last");
  }
  if (first_redispatch > 0 && settings.retries_on_bad_response && !settings.is_tcp_mode) {
    warn(
        "'retry-on' in {} is not modelled: bad responses are not retried, so more requests fail "
        "than with HAProxy");
  }
  const double connect_s = settings.timeout_s("connect").value_or(5.0);
  if (settings.timeout_s("connect")) {
    entries.emplace_back("connect_timeout", format_exact_duration(connect_s));
  }
  // `timeout server` starts once the connection is established (observed with HAProxy 2.6).
  const auto server_timeout_s = settings.timeout_s("server");
  const double until_connected_s =
      (first_redispatch > 0 ? first_redispatch : settings.retries + 1) * connect_s;
  constexpr double kDefaultClientTimeout_s = 30.0;  // the topology's default `gives_up_after`
  if (server_timeout_s || until_connected_s >= kDefaultClientTimeout_s) {
    const double base_timeout_s = server_timeout_s.value_or(kDefaultClientTimeout_s);
    const double extra_s = base_timeout_s > until_connected_s ? 0.0 : until_connected_s;
    entries.emplace_back("gives_up_after", format_exact_duration(base_timeout_s + extra_s));
  }
  return entries;
}

std::vector<std::pair<std::string, std::string>> BackendToGroupTranslator::group_settings(
    const std::vector<ServerWithTopologyName>& members,
    const std::vector<std::string>& names) const {
  std::vector<std::pair<std::string, std::string>> entries;
  const std::string balance = this->balance_policy(members);
  if (!balance.empty()) entries.emplace_back("balance", balance);
  if (balance == "weighted") {
    std::vector<int> weights(names.size(), 0);
    for (const ServerWithTopologyName& member : members) {
      const auto member_index = std::find(names.begin(), names.end(), member.name) - names.begin();
      weights[static_cast<std::size_t>(member_index)] += member.server->options.weight;
    }
    entries.emplace_back("weights", fmt::format("[{}]", fmt::join(weights, ", ")));
  }
  const std::vector<std::string> backups = this->backup_members(members, names);
  if (!backups.empty())
    entries.emplace_back("backup", fmt::format("[{}]", fmt::join(backups, ", ")));
  const HaproxyServerOptions& options = *effective_health_check(*members.front().server).options;
  const int observed_errors = request_errors_until_down(options);
  const bool observes_traffic = observed_errors > 0 && balance.empty() && backups.empty();
  if (observed_errors > 0 && !observes_traffic) {
    warn(
        "'observe' in {} is not modelled: request errors do not mark a server down, so more "
        "requests fail than with HAProxy");
  }
  for (auto& entry : retry_settings(names.size() - backups.size()))
    entries.push_back(std::move(entry));
  entries.emplace_back("detection", format_failure_detection(members, observes_traffic));
  return entries;
}

void BackendToGroupTranslator::warn_of_stuck_sessions(
    const std::vector<ServerWithTopologyName>& members) const {
  const HaproxyInheritableSettings& settings = section_.settings;
  const auto server_timeout_s = settings.timeout_s("server");
  const bool sessions_stay =
      settings.is_tcp_mode && server_timeout_s.value_or(0.0) >= kLongSession_s &&
      std::any_of(members.begin(), members.end(), [&](const ServerWithTopologyName& member) {
        return effective_health_check(*member.server).options->has_check &&
               !member.server->options.closes_sessions_when_down;
      });
  if (!sessions_stay) return;
  warn(Message("open connections to {{}} can stay on a hung or unreachable server for up to "
               "{}, which is longer than the model assumes",
               format_exact_duration(*server_timeout_s)),
       "write on-marked-down shutdown-sessions on the server lines of {}");
}

}  // namespace nines
