// Traces the routes through a haproxy.cfg: the backends that clients reach, and their fallbacks.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "topologies/importing/haproxy_config.hpp"
#include "topologies/importing/haproxy_server_count.hpp"

namespace nines {

/// A backend that clients reach, and the fallbacks that take over, in order, when too few of its
/// servers are up.
struct HaproxyRoute {
  std::string name;
  const HaproxySection* backend = nullptr;
  std::vector<const HaproxySection*> fallbacks;
};

class HaproxyRouter {
 public:
  HaproxyRouter(const std::vector<HaproxySection>& sections, GroupedWarnings& warnings);

  std::vector<HaproxyRoute> find_routes();
  /// Returns the section of this file that binds the server's address, or null if none does.
  const HaproxySection* listener_at(const HaproxyServer& server) const;
  /// Returns the one backend that serves everything sent to `listener_at(server)`, else null.
  const HaproxySection* backend_behind(const HaproxyServer& server) const;
  /// Returns the enabled `backend` or `listen` section called `name`, or null.
  const HaproxySection* find_backend(const std::string& name) const;
  /// Returns how many servers must be up for requests to go to this backend and not to a fallback.
  int min_servers(const HaproxySection& section) const;

 private:
  /// The sections found while following the requests of one frontend.
  struct Traversal {
    std::set<const HaproxySection*> visited_frontends;  ///< sections whose rules were followed
    std::set<const HaproxySection*> visited_backends;   ///< sections whose servers were followed
    std::set<const HaproxySection*> indirectly_used;    ///< fallbacks and nested backends
    std::vector<const HaproxySection*> destinations;
    std::map<const HaproxySection*, std::vector<const HaproxySection*>> fallbacks_by_backend;
  };
  /// Follows requests from a section's `bind` address through its `use_backend` rules.
  void follow_frontend(const HaproxySection& section, Traversal& traversal);
  /// Follows requests to a section's servers. The `use_backend` rules of a `listen` do not apply.
  void follow_backend(const HaproxySection& section, Traversal& traversal);
  /// Follows every backend whose name can match a computed name, such as "%[req.hdr(host)]-site".
  void follow_computed_rule(const HaproxySection::BackendRule& rule, Traversal& traversal);
  void add_fallback(const HaproxySection::BackendRule& rule, const ServerCountCondition& condition,
                    Traversal& traversal);
  const HaproxySection* final_backend(const HaproxySection& section, int depth) const;
  bool covers_whole_backend(const ServerCountCondition& condition) const;
  /// True if the section binds only local addresses and another section forwards to it.
  bool is_internal(const HaproxySection& section) const;
  void warn_of_unreached() const;

  const std::vector<HaproxySection>& sections_;
  GroupedWarnings& warnings_;
  std::map<std::string, const HaproxySection*> listener_by_address_;
  std::map<std::string, const HaproxySection*> backend_by_name_;
  std::set<const HaproxySection*> chained_listeners_;  ///< sections that a `server` line points to
  std::set<const HaproxySection*> reached_sections_;
  std::map<const HaproxySection*, int> min_servers_;
};

}  // namespace nines
