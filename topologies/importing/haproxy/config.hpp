// Parses a haproxy.cfg into sections, with `defaults` applied and deprecated keywords translated
// (HAProxy Configuration Manual 2.6).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "topologies/importing/haproxy/check.hpp"
#include "topologies/importing/haproxy/server.hpp"

namespace nines {

/// The settings that a frontend, backend or listen section can inherit from `defaults`.
struct HaproxyInheritableSettings {
  bool is_tcp_mode = true;
  std::string balance = "roundrobin";
  bool consistent_hash = false;  ///< `hash-type consistent`
  /// The `cookie` directive: values come from each server's `cookie` option, or are `dynamic`.
  enum class CookieMode : unsigned char { none, by_server, dynamic };
  CookieMode cookie = CookieMode::none;
  bool has_stick_rule = false;  ///< `stick on`, `stick match`, `persist` or `appsession`
  int retries = 3;
  int redispatch_every_nth_retry =
      0;  ///< 0: off; N: on every Nth retry; -N: on the Nth retry from the end
  bool retries_on_bad_response = false;  ///< `retry-on` covers more than connection failures
  std::map<std::string, double> timeouts_s;
  HaproxyHealthCheck check;
  bool uses_all_backups = false;
  bool disabled = false;
  ConfigToken default_backend;
  HaproxyServerOptions default_server;

  /// Returns the timeout called `name`, such as "connect"; nullopt if it is unset or 0 (no limit).
  std::optional<double> timeout_s(const std::string& name) const;
};

struct HaproxyProxySection {
  enum class Kind : unsigned char { frontend, backend, listen };
  Kind kind = Kind::listen;
  ConfigToken name;
  HaproxyInheritableSettings settings;
  std::vector<HaproxyAddress> binds;
  struct BackendRule {
    ConfigToken backend;
    std::vector<std::string> condition;

    /// True if the rule matches every request. A computed name ("%[…]") may match no backend.
    bool matches_all_requests() const { return condition.empty() && !backend.text.contains("%["); }
  };
  std::vector<BackendRule> backend_rules;
  std::map<std::string, std::vector<std::string>> acls;  ///< the tokens of each ACL, by its name
  std::vector<HaproxyServer> servers;

  /// Guesses the product behind the section from its health check or, failing that, from a
  /// well-known database port.
  HaproxyHealthCheck::CheckedSoftware guess_software() const;
  /// True if a cookie or a stick table binds each client to one server.
  bool has_sticky_sessions() const;
};

struct HaproxyConfig {
  std::vector<HaproxyProxySection>
      sections;  ///< frontend, backend and listen sections, in file order
  std::map<std::string, HaproxyHealthCheck> named_checks;  ///< `healthcheck` sections, by name
  std::optional<SourceSpan> template_placeholder;  ///< an unexpanded template placeholder; if set,
                                                   ///< the other fields are invalid
};

HaproxyConfig parse_haproxy(const SourceText& source, Diagnostics& diagnostics,
                            GroupedWarnings& warnings);

bool is_haproxy_config(const std::string& text);

}  // namespace nines
