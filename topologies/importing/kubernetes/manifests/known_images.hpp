// Recognises databases and queues by their container image, since a manifest says neither whether a
// workload holds data nor how its replicas work together.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "topologies/importing/kubernetes/manifests/cluster.hpp"

namespace nines::kubernetes {

/// Returns the container that serves the requests, as opposed to its sidecars.
const Container& main_container(const Workload& workload);

/// Returns the program of the main container: "kafka" for the image "confluentinc/cp-kafka".
std::string product_of(const Workload& workload);
/// Returns the words in the names of all images, and "sentinel" if one runs beside the main one.
std::vector<std::string> image_words(const Workload& workload);

/// True if the main container is a database, cache or queue.
bool runs_data_store(const Workload& workload);
/// True if its pods probably have roles or shards, so that one alone cannot serve.
inline bool may_be_cluster(const Workload& workload) {
  return workload.kind == "StatefulSet" || runs_data_store(workload);
}
/// True if its data can be fetched again.
bool is_cache(const Workload& workload);
/// True if it loses data that matters when its pod moves. Redis without a volume counts as a cache.
bool has_ephemeral_data(const Workload& workload);
/// True for a Redis that has a volume, but neither snapshots nor an append-only file.
bool never_writes_its_volume(const Workload& workload);
bool runs_queue(const Workload& workload);
bool runs_haproxy(const Workload& workload);

/// True if further replicas may split or corrupt data, so that they must never be advised.
bool holds_data(const Workload& workload);
/// True if `text`, in lower case, contains the name of a database or queue.
bool names_a_data_store(std::string_view text);
/// True for a word such as "db" or "redis".
bool is_data_store_word(std::string_view word);

/// Returns a command that needs an answer from the product, such as "[redis-cli, ping]"; or "".
std::string probe_command_for(const Container& container);

}  // namespace nines::kubernetes
