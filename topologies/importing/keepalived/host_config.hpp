// The keepalived.conf of one host, as it is written. Defaults are those of
// keepalived.conf(5) 2.2.7.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "topologies/importing/keepalived/statements.hpp"

namespace nines::keepalived {

enum class TrackerKind : unsigned char { script, process, interface, file, bfd };
using TrackerKey = std::pair<TrackerKind, std::string>;  ///< kind and name

/// A `vrrp_script` or a `vrrp_track_process`.
struct Tracker {
  FilePosition at = {};
  std::size_t order = 0;    ///< rises from the top of the configuration to its end
  double interval_s = 1.0;  ///< `interval` of a script
  int fall = 1;
  double delay_s = 0.0;  ///< `terminate_delay` of a process
  int weight = 0;        ///< also for a process: the manual of 2.2.7 says 1, its source has 0
  bool is_reversed = false;
  // Guessed from the name and the command, which is not kept.
  bool tests_process = true;  ///< false for a ping or a maintenance flag
  bool mentions_haproxy = false;
  bool stops_keepalived = false;
};

/// A line of a `track_script`, `track_process`, `track_interface` or similar block.
struct TrackerReference {
  FilePosition at = {};
  std::size_t order = 0;
  TrackerKey key = {};
  std::optional<int> weight = {};  ///< overrides that of the tracker
  std::optional<bool> is_reversed = {};
};

struct Instance {
  FilePosition at = {};
  std::string name = {};
  int router_id = 0;
  bool starts_as_master = false;
  std::optional<int> priority = {};
  std::optional<int> version = {};
  double advert_s = 1.0;
  bool nopreempt = false;
  double preempt_delay_s = 0.0;
  std::optional<bool> is_strict = {};
  bool is_ipv6 = false;
  std::set<std::string> addresses = {};  ///< virtual addresses, without the prefix length
  std::string source_address = {};
  std::set<std::string> peers = {};
  std::optional<std::size_t> password_hash = {};  ///< nullopt: none, or a placeholder
  std::vector<TrackerReference> tracked = {};
};

struct SyncGroup {
  std::string name = {};
  std::set<std::string> instances = {};
  std::vector<TrackerReference> tracked = {};
  bool allows_weights = false;  ///< `sync_group_tracking_weight`
};

/// Timings of a health check. What is not set is inherited from the enclosing block.
struct CheckTimings {
  std::optional<double> delay_loop_s = {};
  std::optional<double> connect_timeout_s = {};
  std::optional<double> delay_before_retry_s = {};
  std::optional<int> retry = {};
};

struct RealServer {
  FilePosition at = {};
  std::string address = {};
  std::string port = {};
  int weight = 1;
  CheckTimings timings = {};
  std::string check = {};  ///< such as "TCP_CHECK"; empty: none
  CheckTimings check_timings = {};
};

struct VirtualServer {
  FilePosition at = {};
  std::string name = {};                 ///< "vs-", then address and port, firewall mark or group
  std::set<std::string> addresses = {};  ///< empty if unknown
  std::string scheduler = "wlc";         ///< `IPVS_DEF_SCHED` in keepalived's source
  int quorum = 1;
  CheckTimings timings = {};
  std::vector<RealServer> servers = {};
  std::optional<RealServer> sorry_server = {};
};

struct HostConfig {
  std::size_t file = 0;
  std::string config_id = {};
  bool is_assumed = false;  ///< its file was not given, so it is a copy of another host's
  int version = 2;
  bool is_strict = false;
  std::map<TrackerKey, Tracker> trackers = {};
  std::vector<Instance> instances = {};
  std::vector<SyncGroup> sync_groups = {};
  std::vector<VirtualServer> virtual_servers = {};
};

HostConfig parse_host_config(const HostLines& lines, Messages& messages);

/// Returns whether a check gets an answer from the application; nullopt if `keyword` is no check.
std::optional<bool> is_application_check(const std::string& keyword);

/// True for an IPv4 or IPv6 address, as opposed to a host name or a placeholder.
bool is_ip_address(const std::string& text);

}  // namespace nines::keepalived
