// Finds the signs that a workload calls a Service: addresses in its pods, and NetworkPolicies.
//
// An address is NAME:PORT, a URL, an SRV name or NAME.NAMESPACE[.svc], in `env`, `args`, `command`,
// `configMapKeyRef` or `envFrom`. It is uncertain in an init container, a mounted ConfigMap, or an
// `envFrom` that several workloads share. An address of no Service is listed as not read, by its
// host alone, or by its variable if the host could be a password. A Service without pods is listed
// too, with a warning if a workload has its name.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "topologies/importing/kubernetes/manifests/services.hpp"

namespace nines::kubernetes::manifests {

/// Where a call was found, strongest first. All but the first make it uncertain.
enum class Sign : unsigned char {
  address,  ///< in a variable or on the command line
  other_namespace,
  init_container,
  shared_config_map,
  mounted_config_map,
  secret,  ///< a Secret named after a data store, or created by the store's operator
  network_policy
};

struct Call {
  std::size_t service = 0;
  Sign sign = Sign::address;
  std::string pod = {};       ///< set if it goes to one pod of the Service
  std::string evidence = {};  ///< see `Dependency::evidence`
  Origin origin = {};
  bool is_declared = false;  ///< by an annotation
};

/// What the files say about the calls of one workload.
struct Calls {
  std::vector<Call> calls = {};
  Names unknown_hosts = {};      ///< addresses of no Service in the files
  Names unreadable_places = {};  ///< variables with an address that is unknown or must not be shown
  Names missing_config_maps = {};
  Names directories = {};             ///< ConfigMaps that give the same addresses to many workloads
  bool has_secret_addresses = false;  ///< it takes from a Secret what may be an address
  Names login_services = {};          ///< see `add_network_policy_calls`
};

/// Returns the calls of each workload of `network`, including those to itself.
std::vector<Calls> find_calls(const Objects& objects, const Network& network,
                              const ImportOptions& options, Messages& messages);

/// Adds a call for each rule that admits named pods to the pods of one Service. A policy only
/// permits traffic, so this skips what requests are known not to need: monitoring, and logins.
void add_network_policy_calls(const Objects& objects, const Network& network,
                              std::vector<Calls>& calls);

}  // namespace nines::kubernetes::manifests
