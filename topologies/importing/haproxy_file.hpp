// haproxy.cfg: what each of its sections says once defaults and old keywords are resolved (HAProxy
// Configuration Manual 2.6).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "topologies/importing/haproxy_check.hpp"
#include "topologies/importing/haproxy_server.hpp"

namespace nines {

/// What a section may inherit from `defaults`.
struct HaproxySettings {
  bool tcp = true;
  std::string balance = "roundrobin";
  bool consistent = false;  ///< `hash-type`
  /// `cookie`: sessions stay where servers have a value for it, or `dynamic` makes one.
  enum class Cookie : unsigned char { none, by_server, dynamic };
  Cookie cookie = Cookie::none;
  bool sticks = false;  ///< `stick on` and the like
  int retries = 3;
  int redispatch = 0;            ///< 0: off; N: each Nth retry; -N: the Nth before the end
  bool retries_answers = false;  ///< `retry-on` more than failed connections
  std::map<std::string, double> timeouts_s;
  HaproxyCheck check;
  bool all_backups = false;
  bool disabled = false;
  ConfigWord default_backend;
  HaproxyServerOptions server;

  /// None: it is not bounded.
  std::optional<double> timeout_s(const std::string& which) const;
};

struct HaproxySection {
  enum class Kind : unsigned char { frontend, backend, listen };
  Kind kind = Kind::listen;
  ConfigWord name;
  HaproxySettings settings;
  std::vector<HaproxyAddress> binds;
  struct Use {
    ConfigWord backend;
    std::vector<std::string> condition;

    /// A name that is computed may be that of no backend; the next rule then applies.
    bool takes_all() const {
      return condition.empty() && backend.text.find("%[") == std::string::npos;
    }
  };
  std::vector<Use> uses;
  std::map<std::string, std::vector<std::string>> acls;  ///< what they test
  std::vector<HaproxyServer> servers;

  /// Returns the product that the health check is written for. Only where the check does not tell,
  /// the default port of a database does.
  HaproxyCheck::Product product() const;
  /// By a cookie or a table.
  bool has_sticky_sessions() const;
};

struct HaproxyFile {
  std::vector<HaproxySection> sections;  ///< those that pass requests on, in the order of the file
  std::map<std::string, HaproxyCheck> checks;  ///< `healthcheck` sections
  std::optional<Place>
      mark;  ///< of a template that is not filled in; the rest is worth nothing then
};

HaproxyFile read_haproxy(const Source& source, Diagnostics& diagnostics, Remarks& remarks);

/// Whether a text is a haproxy.cfg: it has one of its sections.
bool is_haproxy(const std::string& text);

}  // namespace nines
