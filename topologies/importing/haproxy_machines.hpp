// Which servers of a haproxy.cfg are one machine, and which are processes that share one.
#pragma once

#include <map>
#include <set>
#include <string>

#include "topologies/importing/draft.hpp"
#include "topologies/importing/haproxy_ways.hpp"

namespace nines {

class HaproxyMachines {
 public:
  /// Adds components and domains to the draft.
  HaproxyMachines(const std::vector<HaproxySection>& sections, const HaproxyWays& ways,
                  Draft& draft, Remarks& remarks);

  /// The domain of HAProxy itself; empty: nothing else runs there.
  const std::string& own() const { return own_; }
  /// The name of the component that a server is.
  std::string component_of(const HaproxySection& one, const HaproxyServer& server);
  /// Equal for servers that are one component.
  std::string key_of(const HaproxyServer& server) const;

 private:
  std::string domain_of(const std::string& host);

  Draft& draft_;
  Remarks& remarks_;
  std::string own_;
  std::set<std::string> shared_;                  ///< machines with several processes
  std::map<std::string, std::string> component_;  ///< by machine, or process
  std::map<std::string, std::string> domain_;     ///< by machine
};

/// By the port that its clients, or its servers, use.
bool is_database(const HaproxySection& one);

}  // namespace nines
