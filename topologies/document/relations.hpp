// The graph of a topology: which entry refers to which component or group, and how. All code that
// looks for equal or independent entries walks this graph, so a new relation is added only here.
#pragma once

#include <functional>

#include "topologies/document/topology.hpp"

namespace nines {

/// Entries are numbered: components, then groups, then services, then all others.
struct Relation {
  enum class Kind : std::uint8_t {
    dependency,  ///< `from` is down without `to`
    domain,
    link_end,
    host,
    stream,
    member,
    witness,
    request_step,
    /// `to` only helps `from` to recover: it checks, fences, schedules, or keeps a backup.
    support,
    target,  ///< of maintenance, an experiment, a fault or an alert
  };
  std::size_t from = 0;
  const Settings* from_settings = nullptr;
  Kind kind{};
  std::size_t to = 0;
  std::uint64_t role = 0;  ///< tells relations of one kind apart, whatever their order
};

inline std::size_t entry_of(const Topology& topology, ComponentOrGroupRef ref) {
  return ref.index + (ref.is_group ? topology.components.size() : 0);
}
inline std::size_t entry_of_service(const Topology& topology, std::size_t service) {
  return topology.components.size() + topology.groups.size() + service;
}

/// Visits the relations of each entry in the order of the document.
void for_each_relation(const Topology& topology, const std::function<void(const Relation&)>& visit);

/// Returns a text that is equal for entries that differ only in their relations and title.
std::string text_without_relations(Settings settings);

}  // namespace nines
