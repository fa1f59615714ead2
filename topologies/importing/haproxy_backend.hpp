// Translates a backend's load balancing, retries and health checks to the settings of a group.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "topologies/importing/haproxy_config.hpp"

namespace nines {

/// A `server` line, with the name of the component or group that represents it in the topology.
struct HaproxyMember {
  const HaproxyServer* server = nullptr;
  std::string name;
};

/// The health check that decides a server's state: its own, or that of the server it `track`s.
struct EffectiveCheck {
  const HaproxySection* section = nullptr;
  const HaproxyServerOptions* options = nullptr;
  const HaproxyCheck* check = nullptr;
};

class BackendTranslator {
 public:
  using BackendLookup = std::function<const HaproxySection*(const std::string&)>;
  BackendTranslator(const HaproxyConfig& config, const HaproxySection& section,
                    BackendLookup find_backend, GroupedWarnings& warnings)
      : config_(config),
        section_(section),
        find_backend_(std::move(find_backend)),
        warnings_(warnings) {}

  EffectiveCheck effective_check(const HaproxyServer& server) const;
  /// Returns the cluster role that passes the server's health check; `all` if it has no check.
  HaproxyCheck::PassingRole passing_role(const HaproxyServer& server) const;
  /// Formats the group's `detection` setting from the first server that has a health check.
  std::string format_detection(const std::vector<HaproxyMember>& members,
                               bool observes_traffic = false) const;
  /// Formats `detection` for a backend with a fallback: the delay until `server` is marked down.
  std::string format_fallback_detection(const HaproxyServer& server) const;
  /// Returns the YAML settings of an `active_active` group. `names` lists each member once.
  std::vector<std::pair<std::string, std::string>> group_settings(
      const std::vector<HaproxyMember>& members, const std::vector<std::string>& names) const;
  /// Warns if open TCP connections can stay on a dead server for five minutes or more.
  void warn_of_stuck_sessions(const std::vector<HaproxyMember>& members) const;

 private:
  const HaproxyServer& representative_server(const std::vector<HaproxyMember>& members) const;
  std::string format_health_check(const EffectiveCheck& effective, int observed_errors) const;
  std::string balance_policy(const std::vector<HaproxyMember>& members) const;
  std::vector<std::string> backup_members(const std::vector<HaproxyMember>& members,
                                          const std::vector<std::string>& names) const;
  int first_redispatched_retry(std::size_t active_count) const;
  std::vector<std::pair<std::string, std::string>> retry_settings(std::size_t active_count) const;
  bool balances_by(const char* algorithm) const { return section_.settings.balance == algorithm; }
  std::string section_name() const { return section_.name.text; }
  void warn(const std::string& text, const std::string& hint = {}) const {
    warnings_.add(section_.name.span, text, section_name(), hint);
  }

  const HaproxyConfig& config_;
  const HaproxySection& section_;
  BackendLookup find_backend_;
  GroupedWarnings& warnings_;
};

}  // namespace nines
