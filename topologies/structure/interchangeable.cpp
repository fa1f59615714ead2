#include "topologies/structure/interchangeable.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

namespace nines {

namespace {

/// Sorts blocks of elements by a text signature. Blocks with equal signatures are interchangeable.
class BlockClassifier {
 public:
  BlockClassifier(const StructureFunction& function, const ElementByComponent& element_by_component)
      : function_(function),
        topology_(function.topology()),
        wiring_(function.wiring()),
        element_by_component_(element_by_component) {}

  /// Adds the block of a component and its links. With `with_leaves`, the block of a switch also
  /// includes its single-homed neighbours, as in a rack; a switch without any is skipped.
  void add(std::size_t component, bool with_leaves) {
    std::vector<Attachment> attachments;
    bool has_leaf = false;
    for (const std::size_t l : wiring_.links_by_component[component]) {
      if (!function_.is_carrier(l)) continue;
      const TopologyComponent& link = topology_.components[l];
      const std::size_t other =
          link.link_ends[0] == component ? link.link_ends[1] : link.link_ends[0];
      const bool is_leaf = with_leaves && !topology_.components[other].forwards_traffic &&
                           wiring_.links_by_component[other].size() == 1;
      has_leaf = has_leaf || is_leaf;
      const std::string target =
          is_leaf ? fmt::format("like {} {}", wiring_.symmetry_class[other], is_element(other))
                  : fmt::format("to {}", other);
      attachments.push_back({fmt::format("{} d{} n{} {}", target, signature_of(link.domains),
                                         signature_of(link.dependencies), is_element(l)),
                             l, is_leaf ? other : component});
    }
    if (with_leaves && !has_leaf) return;
    std::sort(attachments.begin(), attachments.end());
    std::string signature = fmt::format("{} {} {}", with_leaves, wiring_.symmetry_class[component],
                                        is_element(component));
    ElementSet block;
    add_element(component, block);
    for (const Attachment& attachment : attachments) {
      signature += "|" + attachment.signature;
      add_element(attachment.link, block);
      if (attachment.leaf != component) add_element(attachment.leaf, block);
    }
    if (!block.empty()) blocks_by_signature[signature].push_back(std::move(block));
  }

  std::map<std::string, SymmetricBlocks> blocks_by_signature;

 private:
  struct Attachment {
    std::string signature;
    std::size_t link;
    std::size_t leaf;  ///< the single-homed neighbour, else the component itself
    auto operator<=>(const Attachment&) const = default;
  };

  bool is_element(std::size_t c) const { return element_by_component_.count(c) > 0; }
  void add_element(std::size_t c, ElementSet& block) const {
    const auto it = element_by_component_.find(c);
    if (it != element_by_component_.end()) block.push_back(it->second);
  }

  const StructureFunction& function_;
  const Topology& topology_;
  const Wiring& wiring_;
  const ElementByComponent& element_by_component_;
};

}  // namespace

std::vector<SymmetricBlocks> find_interchangeable_blocks(
    const StructureFunction& function, const ElementByComponent& element_by_component) {
  const Topology& topology = function.topology();
  // Candidates: the elements, with each link replaced by its two endpoints.
  std::set<std::size_t> components;
  for (const auto& [c, element] : element_by_component) {
    const std::vector<std::size_t>& ends = topology.components[c].link_ends;
    ends.empty() ? static_cast<void>(components.insert(c))
                 : components.insert(ends.begin(), ends.end());
  }
  BlockClassifier classifier(function, element_by_component);
  for (const std::size_t c : components) {
    if (topology.components[c].is_network_node()) classifier.add(c, false);
  }
  for (const std::size_t c : function.carriers()) {
    if (topology.components[c].forwards_traffic) classifier.add(c, true);
  }
  std::vector<SymmetricBlocks> result;
  for (auto& [signature, blocks] : classifier.blocks_by_signature) {
    if (blocks.size() > 1) result.push_back(std::move(blocks));
  }
  return result;
}

}  // namespace nines
