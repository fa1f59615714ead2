#include "studies/simulation/uncertainty/perturbed_inputs.hpp"

#include "topologies/document/write.hpp"

namespace nines {
namespace {

void replace_inputs(YamlValue& node, const std::map<std::uint32_t, std::string>& text_by_offset) {
  if (node.kind == YamlValue::Kind::scalar) {
    const auto found = text_by_offset.find(node.span.begin);
    if (found != text_by_offset.end()) node.text = found->second;
  }
  for (YamlValue& item : node.items) replace_inputs(item, text_by_offset);
  for (MapEntry& entry : node.entries) replace_inputs(entry.value, text_by_offset);
}

}  // namespace

LoadResult with_input_values(const LoadResult& loaded,
                             const std::map<std::uint32_t, std::string>& text_by_offset) {
  // Values from catalogue entries appear only in the expanded document.
  YamlValue root = loaded.topology->resolved_document->part_reference_by_catalogue_offset.empty()
                       ? loaded.root
                       : to_expanded_document(*loaded.topology);
  replace_inputs(root, text_by_offset);
  return load_topology(loaded.source, std::move(root), loaded.data_files);
}

}  // namespace nines
