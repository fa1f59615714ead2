// Ranges of values are those of vrrp_parser.c and check_parser.c in keepalived 2.2.7.
#include "topologies/importing/keepalived/host_config.hpp"

#include <algorithm>
#include <functional>
#include <span>
#include <string_view>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/haproxy/placeholders.hpp"
#include "topologies/importing/keepalived/statement_reader.hpp"

namespace nines::keepalived {
namespace {

constexpr int kMaxWeight = 254;
constexpr int kMaxCount = 999;  // the topology language counts at most 1000 failed checks
constexpr int kMaxTime_s = 86'400;

// Keywords that do not affect the model.
constexpr std::string_view kHarmlessAtTop =
    "static_* track_group garp_group linkbeat_* interface_up_down_delays track_file "
    "vrrp_track_file bfd_instance SSL instance net_namespace* namespace_with_ipsets use_pid_dir "
    "child_wait_time virtual_server_group";
constexpr std::string_view kHarmlessInInstance =
    "interface vrf use_vmac* vmac_* use_ipvlan garp_* notify* smtp_alert debug accept no_accept "
    "dont_track_primary track_src_ip mcast_dst_ip unicast_ttl unicast_fault_no_peer "
    "check_unicast_src old_unicast_checksum v3_checksum_as_v2 promote_secondaries "
    "linkbeat_use_polling virtual_routes virtual_rules no_virtual_ipaddress skip_check_adv_addr "
    "lvs_sync_daemon_interface lower_prio_no_advert higher_prio_send_advert kernel_rx_buf_size "
    "owner_ignore_adverts thread_timer_expired timer_expired_backup auth_hmac";
constexpr std::string_view kHarmlessInServers =
    "lb_kind lvs_method protocol ip_family persistence_* nat_mask virtualhost snmp_name alpha "
    "omega warmup hysteresis quorum_up quorum_down inhibit_on_failure sorry_server_* ha_suspend "
    "smtp_alert notify_up uthreshold lthreshold hashed ops flag-* sh-* mh-*";

std::optional<TrackerKind> tracked_kind(const std::string& keyword) {
  if (keyword == "track_script") return TrackerKind::script;
  if (keyword == "track_process") return TrackerKind::process;
  if (keyword == "track_interface") return TrackerKind::interface;
  if (keyword == "track_file") return TrackerKind::file;
  if (keyword == "track_bfd") return TrackerKind::bfd;
  return std::nullopt;
}

bool is_switched_on(const Statement& statement) {
  const std::string value = statement.word(1);
  return value != "off" && value != "false" && value != "no";
}

void guess_purpose(const std::string& name, const std::string& command, Tracker& tracker) {
  std::string text = fmt::format(" {} {} ", name, command);
  for (char& c : text) {
    c = static_cast<char>(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
    if (c < 'a' || c > 'z') c = ' ';
  }
  const auto has = [&](const char* words) { return text.contains(words); };
  tracker.mentions_haproxy = has("haproxy");
  tracker.stops_keepalived = has(" stop keepalived ") || has(" keepalived stop ") ||
                             has("kill keepalived ") || has(" killall keepalived ");
  const bool is_flag = has(" maintenance ") || has(" maint ") || has(" keepalived down ");
  const bool is_ping = has(" ping ") && has(" c ") && !has(" curl ") && !has(" redis ");
  const bool is_constant = command == "true" || command.ends_with("/true") || command == "exit 0";
  tracker.tests_process = !is_flag && !is_ping && !is_constant;
}

class HostConfigParser {
 public:
  explicit HostConfigParser(Messages& messages) : messages_(messages), reader_(messages) {}

  HostConfig parse(const HostLines& lines) {
    host_ = {.file = lines.file, .config_id = lines.config_id};
    const std::vector<Statement> statements = parse_statements(lines.lines, messages_);
    for (const Statement& statement : statements) {
      if (statement.keyword() != "virtual_server_group") continue;
      for (const Statement& entry : statement.block) {
        if (is_ip_address(entry.keyword()))
          addresses_by_group_[statement.word(1)].insert(bare_address(entry.keyword()));
      }
    }
    for (const Statement& statement : statements) {
      ++order_;
      parse_top_level(statement);
    }
    return std::move(host_);
  }

 private:
  void parse_top_level(const Statement& statement) {
    const std::string& keyword = statement.keyword();
    if (keyword == "global_defs") {
      if (reader_.has_readable_block(statement)) parse_globals(statement);
    } else if (keyword == "vrrp_script" || keyword == "vrrp_track_process") {
      if (has_settings(statement)) parse_tracker(statement);
    } else if (keyword == "vrrp_instance") {
      if (has_settings(statement)) parse_instance(statement);
    } else if (keyword == "vrrp_sync_group") {
      if (has_settings(statement)) parse_sync_group(statement);
    } else if (keyword == "virtual_server") {
      if (has_settings(statement)) parse_virtual_server(statement);
    } else {
      reader_.skip(statement, kHarmlessAtTop);
    }
  }

  /// Like `has_readable_block`, and warns of a line that seems to have several keywords.
  bool has_settings(const Statement& statement) {
    for (const Statement& setting : statement.block) {
      if (setting.words.size() > 2 && setting.at.offset == statement.at.offset &&
          setting.keyword() != "real_server") {
        messages_.warn(setting.at, "skipped the rest of the line: expected one keyword per line");
      }
    }
    return reader_.has_readable_block(statement);
  }

  void parse_globals(const Statement& globals) {
    for (const Statement& setting : globals.block) {
      if (setting.keyword() == "vrrp_version")
        host_.version = reader_.integer(setting, 2, 3).value_or(host_.version);
      if (setting.keyword() == "vrrp_strict") host_.is_strict = true;
    }
  }

  // ---- VRRP

  void parse_tracker(const Statement& statement) {
    const bool is_script = statement.keyword() == "vrrp_script";
    Tracker tracker{.at = statement.at, .order = order_};
    std::string command;
    for (const Statement& setting : statement.block) {
      const std::string& keyword = setting.keyword();
      if (keyword == (is_script ? "script" : "process")) {
        command = join(std::span(setting.words).subspan(1), " ");
      } else if (keyword == "weight") {
        tracker.weight = reader_.integer(setting, -kMaxWeight, kMaxWeight).value_or(0);
        tracker.is_reversed = setting.word(2) == "reverse";
      } else if (is_script && keyword == "interval") {
        tracker.interval_s = std::max(1, reader_.integer(setting, 0, kMaxTime_s).value_or(1));
      } else if (is_script && keyword == "fall") {
        tracker.fall = reader_.integer(setting, 1, kMaxCount).value_or(1);
      } else if (!is_script && (keyword == "delay" || keyword == "terminate_delay")) {
        tracker.delay_s = reader_.seconds(setting, 0.0, 3600.0).value_or(0.0);
      } else {
        // `rise` delays only the failback, and a script does not time out on a crashed process.
        reader_.skip(setting, is_script ? "timeout rise user init_fail"
                                        : "param_match quorum* fork_delay full_command");
      }
    }
    if (command.empty()) {
      messages_.warn(statement.at, "skipped {}: it has no 'script' or 'process' line",
                     statement.word(1));
      return;
    }
    guess_purpose(statement.word(1), command, tracker);
    host_.trackers.emplace(
        TrackerKey(is_script ? TrackerKind::script : TrackerKind::process, statement.word(1)),
        tracker);
  }

  /// Parses a `track_…` block or notes a `notify…` line. Returns false for other statements.
  bool parse_tracking(const Statement& statement, std::vector<TrackerReference>& tracked) {
    if (statement.keyword().starts_with("notify")) {
      messages_.note_unread(Message("notify scripts"));
      return true;
    }
    const std::optional<TrackerKind> kind = tracked_kind(statement.keyword());
    if (!kind) return false;
    reader_.has_readable_block(statement);
    for (const Statement& entry : statement.block) {
      TrackerReference reference{.at = entry.at, .order = order_, .key = {*kind, entry.keyword()}};
      if (entry.word(1) == "weight") {
        reference.weight = reader_.integer(entry, -kMaxWeight, kMaxWeight, 2);
        if (entry.words.size() > 3) reference.is_reversed = entry.word(3) == "reverse";
      } else if (entry.words.size() > 1) {
        messages_.warn(entry.at,
                       "skipped an entry of {}: expected one name per line, and at most a weight",
                       statement.keyword());
        continue;
      }
      tracked.push_back(std::move(reference));
    }
    return true;
  }

  void parse_instance(const Statement& statement) {
    Instance instance{.at = statement.at, .name = statement.word(1)};
    if (!instance_names_.insert(instance.name).second) {
      messages_.warn(statement.at, "skipped a second vrrp_instance {}, as keepalived does",
                     instance.name, "put the configuration of each host in a file of its own");
      return;
    }
    for (const Statement& setting : statement.block) {
      if (!parse_election_setting(setting, instance) && !parse_network_setting(setting, instance) &&
          !parse_tracking(setting, instance.tracked)) {
        reader_.skip(setting, kHarmlessInInstance);
      }
    }
    if (instance.router_id == 0) {
      messages_.error(statement.at,
                      "this vrrp_instance has no 'virtual_router_id' from 1 to 255, so keepalived "
                      "does not start");
    }
    host_.instances.push_back(std::move(instance));
  }

  bool parse_election_setting(const Statement& setting, Instance& instance) {
    const std::string& keyword = setting.keyword();
    if (keyword == "state") {
      const std::string state = setting.word(1);
      instance.starts_as_master = instance.starts_as_master || state == "MASTER";
      if (is_template_placeholder(state)) {
        report_placeholder(setting.at, messages_);
      } else if (state != "MASTER" && state != "BACKUP") {
        messages_.warn(setting.at, "'state' is neither MASTER nor BACKUP: keepalived uses BACKUP");
      }
    } else if (keyword == "virtual_router_id") {
      instance.router_id = reader_.integer(setting, 1, 255).value_or(0);
    } else if (keyword == "priority") {
      instance.priority = reader_.integer(setting, 1, 255).value_or(100);
    } else if (keyword == "version") {
      instance.version = reader_.integer(setting, 2, 3);
    } else if (keyword == "advert_int") {
      instance.advert_s = reader_.seconds(setting, 0.01, 255.0).value_or(instance.advert_s);
    } else if (keyword == "nopreempt" || keyword == "preempt") {
      instance.nopreempt = keyword == "nopreempt";
    } else if (keyword == "preempt_delay") {
      instance.preempt_delay_s = reader_.seconds(setting, 0.0, 1000.0).value_or(0.0);
    } else if (keyword == "strict_mode") {
      instance.is_strict = is_switched_on(setting);
    } else if (keyword == "down_timer_adverts") {
      if (reader_.integer(setting, 1, 100).value_or(3) == 3) return true;
      messages_.warn(setting.at,
                     "'down_timer_adverts' is not modelled: a standby takes over after 3 missed "
                     "advertisements");
    } else {
      return false;
    }
    return true;
  }

  bool parse_network_setting(const Statement& setting, Instance& instance) {
    const std::string& keyword = setting.keyword();
    const bool is_peer_list = keyword == "unicast_peer";
    if (is_peer_list || keyword == "virtual_ipaddress" || keyword == "virtual_ipaddress_excluded") {
      if (!reader_.has_readable_block(setting)) return true;
      for (const Statement& entry : setting.block) {
        const std::string address = bare_address(entry.keyword());
        if (is_peer_list) instance.peers.insert(address);
        if (is_peer_list || !is_ip_address(address)) continue;
        instance.addresses.insert(address);
        if (keyword == "virtual_ipaddress" && contains(address, ':')) instance.is_ipv6 = true;
      }
    } else if (keyword == "unicast_src_ip" || keyword == "mcast_src_ip") {
      instance.source_address = bare_address(setting.word(1));
    } else if (keyword == "native_ipv6") {
      instance.is_ipv6 = true;
    } else if (keyword == "authentication") {
      for (const Statement& entry : setting.block) {
        constexpr std::size_t kPasswordBytes = 8;  // keepalived ignores the rest
        if (entry.keyword() == "auth_pass" && !is_template_placeholder(entry.word(1))) {
          instance.password_hash =
              std::hash<std::string>()(entry.word(1).substr(0, kPasswordBytes));
        }
      }
    } else {
      return false;
    }
    return true;
  }

  void parse_sync_group(const Statement& statement) {
    SyncGroup group{.name = statement.word(1)};
    for (const Statement& setting : statement.block) {
      const std::string& keyword = setting.keyword();
      if (keyword == "group") {
        if (!reader_.has_readable_block(setting)) continue;
        for (const Statement& entry : setting.block)
          group.instances.insert(entry.words.begin(), entry.words.end());
      } else if (keyword == "sync_group_tracking_weight" || keyword == "global_tracking") {
        group.allows_weights = true;
      } else if (!parse_tracking(setting, group.tracked)) {
        reader_.skip(setting, "smtp_alert");
      }
    }
    host_.sync_groups.push_back(std::move(group));
  }

  // ---- Virtual servers

  void parse_virtual_server(const Statement& statement) {
    VirtualServer server{
        .at = statement.at,
        .name = printable_name("vs-" + join(std::span(statement.words).subspan(1), "-"))};
    if (statement.word(1) == "group") {
      server.addresses = addresses_by_group_[statement.word(2)];
    } else if (is_ip_address(statement.word(1))) {
      server.addresses = {bare_address(statement.word(1))};
    }
    int default_weight = 1;
    for (const Statement& setting : statement.block) {
      const std::string& keyword = setting.keyword();
      if (keyword == "real_server") {
        server.servers.push_back(parse_real_server(setting, default_weight));
      } else if (keyword == "sorry_server") {
        server.sorry_server = parse_real_server(setting, 1);
      } else if (keyword == "lb_algo" || keyword == "lvs_sched") {
        server.scheduler = printable_name(setting.word(1));
      } else if (keyword == "quorum") {
        server.quorum = reader_.integer(setting, 1, 1'000'000).value_or(1);
      } else if (keyword == "weight") {
        default_weight = reader_.integer(setting, 0, 65'535).value_or(1);
      } else if (!parse_timing(setting, server.timings)) {
        reader_.skip(setting, kHarmlessInServers);
      }
    }
    host_.virtual_servers.push_back(std::move(server));
  }

  RealServer parse_real_server(const Statement& statement, int default_weight) {
    RealServer server{.at = statement.at,
                      .address = statement.word(1),
                      .port = statement.word(2),
                      .weight = default_weight};
    if (is_template_placeholder(server.address)) report_placeholder(statement.at, messages_);
    if (statement.has_block) has_settings(statement);
    for (const Statement& setting : statement.block) {
      const std::string& keyword = setting.keyword();
      if (keyword == "weight") {
        server.weight = reader_.integer(setting, 0, 65'535).value_or(default_weight);
      } else if (keyword == "notify_down") {
        messages_.warn(setting.at,
                       "'notify_down' is not modelled: if it stops keepalived to move the address, "
                       "fewer requests fail than in the model");
      } else if (is_application_check(keyword).has_value()) {
        parse_check(setting, server);
      } else if (!parse_timing(setting, server.timings)) {
        reader_.skip(setting, kHarmlessInServers);
      }
    }
    return server;
  }

  /// Of several checks, keeps the first that can detect a hang.
  void parse_check(const Statement& check, RealServer& server) {
    if (check.has_block && !has_settings(check)) return;
    if (!server.check.empty() &&
        is_application_check(check.keyword()) <= is_application_check(server.check)) {
      return;
    }
    server.check = check.keyword();
    server.check_timings = {};
    for (const Statement& setting : check.block) {
      // keepalived 2.2 knows `nb_get_retry` only in HTTP checks.
      if (setting.keyword() != "nb_get_retry" || server.check.ends_with("_GET"))
        parse_timing(setting, server.check_timings);
    }
  }

  bool parse_timing(const Statement& setting, CheckTimings& timings) {
    const std::string& keyword = setting.keyword();
    if (keyword == "delay_loop") {
      timings.delay_loop_s = reader_.seconds(setting, 0.001, kMaxTime_s);
    } else if (keyword == "connect_timeout" || keyword == "misc_timeout") {
      timings.connect_timeout_s = reader_.seconds(setting, 0.001, kMaxTime_s);
    } else if (keyword == "delay_before_retry") {
      timings.delay_before_retry_s = reader_.seconds(setting, 0.001, kMaxTime_s);
    } else if (keyword == "retry" || keyword == "nb_get_retry") {
      timings.retry = reader_.integer(setting, 0, kMaxCount);
    } else {
      return false;
    }
    return true;
  }

  Messages& messages_;
  StatementReader reader_;
  HostConfig host_;
  std::size_t order_ = 0;
  std::set<std::string> instance_names_;
  std::map<std::string, std::set<std::string>> addresses_by_group_;
};

}  // namespace

HostConfig parse_host_config(const HostLines& lines, Messages& messages) {
  return HostConfigParser(messages).parse(lines);
}

std::optional<bool> is_application_check(const std::string& keyword) {
  if (keyword == "TCP_CHECK" || keyword == "UDP_CHECK" || keyword == "PING_CHECK" ||
      keyword == "BFD_CHECK" || keyword == "FILE_CHECK") {
    return false;
  }
  if (keyword == "HTTP_GET" || keyword == "SSL_GET" || keyword == "SMTP_CHECK" ||
      keyword == "DNS_CHECK" || keyword == "MISC_CHECK") {
    return true;
  }
  return std::nullopt;
}

bool is_ip_address(const std::string& text) {
  const bool is_ipv6 = std::ranges::count(text, ':') >= 2;
  return (is_ipv6 || std::ranges::count(text, '.') == 3) &&
         text.find_first_not_of(is_ipv6 ? "0123456789abcdefABCDEF:." : "0123456789.") ==
             std::string::npos;
}

}  // namespace nines::keepalived
