// Reads the spec of a pod: containers, probes, placement and volumes.
//
// A claim that is not in the files counts as a zonal volume, and is listed as not read. Data in a
// `hostPath`, a local storage class or a local PersistentVolume gets a warning, unless the pod is
// tied to one node: the pod moves as if its data followed.
#pragma once

#include <vector>

#include "topologies/importing/kubernetes/manifests/objects.hpp"

namespace nines::kubernetes::manifests {

/// Fills the fields of `workload` that come from the spec of its pods.
void read_pod_spec(const Field& spec, const Objects& objects, Workload& workload,
                   Messages& messages);

/// Notes a PersistentVolumeClaim in `workload`. `claim_spec` is missing if the files lack the
/// claim.
void add_volume_claim(const Field& claim_spec, Workload& workload, Messages& messages);

/// Returns each claim or disk with the path of its mount. `spec` is that of the controller.
Names describe_persistent_volumes(const Field& spec, const Field& pod_spec);

/// A ConfigMap in a volume.
struct Mount {
  Field reference = {};
  Names keys = {};  ///< the files that the containers see; empty: all
};
std::vector<Mount> mounted_config_maps(const Field& pod_spec);

/// Reads a taint of a node, or the same fields of a toleration.
Taint read_taint(const Field& taint);

/// Returns the containers, followed by the init containers.
std::vector<Field> all_containers(const Field& pod_spec);

/// True for an init container that keeps running beside the other containers.
bool is_sidecar(const Field& init_container);

}  // namespace nines::kubernetes::manifests
