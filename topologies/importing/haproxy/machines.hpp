// Maps the servers of a haproxy.cfg to components: whole machines, or processes that share a host.
#pragma once

#include <map>
#include <set>
#include <string>

#include "topologies/importing/common/draft.hpp"
#include "topologies/importing/haproxy/routes.hpp"

namespace nines {

class ServerToComponentMapper {
 public:
  /// The mapper adds components and domains to `draft`, which must outlive it.
  ServerToComponentMapper(const std::vector<HaproxyProxySection>& sections,
                          const HaproxyRouteFinder& router, TopologyDraft& draft,
                          GroupedWarnings& warnings);

  /// Returns the failure domain of HAProxy's machine; empty if no server runs on that machine.
  const std::string& haproxy_failure_domain() const { return haproxy_failure_domain_; }
  /// Returns the name of the component for `server`, and adds it to the draft on first use.
  std::string find_or_add_component(const HaproxyProxySection& section,
                                    const HaproxyServer& server);
  /// Returns a key that is equal for `server` lines that describe the same component.
  std::string component_key(const HaproxyServer& server) const;

 private:
  std::string find_or_add_domain(const std::string& host);

  TopologyDraft& draft_;
  GroupedWarnings& warnings_;
  std::string haproxy_failure_domain_;
  /// Hosts that run several processes; "" is HAProxy's own.
  std::set<std::string> multi_process_hosts_;
  std::set<const HaproxyProxySection*> database_sections_;
  std::map<std::string, std::string> component_by_key_;  ///< component name by `component_key`
  std::map<std::string, std::string> domain_by_machine_;
};

/// True if the section's health check or server ports indicate a database.
bool is_database(const HaproxyProxySection& section);

}  // namespace nines
