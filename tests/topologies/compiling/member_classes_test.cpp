// Tests which members count as alike.
#include "topologies/compiling/member_classes.hpp"

#include <map>

#include <gtest/gtest.h>

#include "topologies/document/library.hpp"
#include "topologies/document/write.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test::member_classes_test {
namespace {

/// Returns, for each member, the first one of its kind and the first of its peers.
std::vector<std::pair<std::size_t, std::size_t>> first_alike(const Topology& topology) {
  std::map<std::uint64_t, std::size_t> by_kind, by_peers;
  std::vector<std::pair<std::size_t, std::size_t>> firsts;
  for (const MemberClass& member : classify_members(topology)) {
    const std::size_t index = firsts.size();
    firsts.emplace_back(by_kind.try_emplace(member.kind, index).first->second,
                        by_peers.try_emplace(member.peers, index).first->second);
  }
  return firsts;
}

/// MPI ranks simulate the expanded topology, and rare-event sampling depends on the classes.
TEST(MemberClasses, AreTheSameInTheExpandedTopology) {
  for (const std::string& name : library_topology_names()) {
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    const Topology expanded =
        reload_expanded_topology(to_expanded_yaml_text(*loaded.topology), loaded.data_files);
    EXPECT_EQ(first_alike(expanded), first_alike(*loaded.topology)) << name;
  }
}

}  // namespace
}  // namespace nines::test::member_classes_test
