// Generates the topology of a keepalived deployment.
//
// A tracked script becomes `tracks`, `script_interval`, `script_fall` and `script_weight`. So does
// a tracked process, with detection after its `delay`. `nopreempt` on all hosts becomes `preempt:
// false`. If addresses move independently, each host is a failure domain with a component for each
// address. Servers are always machines of their own, with a warning if `unicast_src_ip` or
// `unicast_peer` has their address.
#pragma once

#include <string>
#include <vector>

#include "topologies/importing/haproxy/draft.hpp"
#include "topologies/importing/keepalived/deployment.hpp"

namespace nines::keepalived {

/// Points into the `Deployment` that it was made from.
struct GeneratedTopology {
  std::string yaml = {};
  /// For each router, whether a process on its hosts serves requests. It does not if the addresses
  /// have only virtual servers, for which the kernel forwards the requests.
  std::vector<bool> has_process = {};
  std::vector<const VirtualServer*> virtual_servers = {};
  bool has_single_director = false;  ///< a virtual server has an address that never moves
  ImportedBackends haproxy_backends = {};
};

/// `haproxy_file` is the index of the haproxy.cfg, if there is one, for warnings.
GeneratedTopology generate_topology(const Deployment& deployment, std::size_t haproxy_file,
                                    Messages& messages);

}  // namespace nines::keepalived
