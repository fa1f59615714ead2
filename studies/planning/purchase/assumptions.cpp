#include "studies/planning/purchase/assumptions.hpp"

#include <map>
#include <set>

namespace nines {
namespace {

InputAssumption::Kind classify_input(const NumericModelInput& input) {
  using Kind = InputAssumption::Kind;
  const Parameter& p = *input.parameter;
  const auto is_under = [&](const char* key) { return input.key_path.contains(key); };
  const bool is_quantity = p.type == ValueType::quantity;
  if (is_quantity && (p.dimension == Dimension::money || p.dimension == Dimension::money_rate)) {
    return Kind::other;
  }
  if (input.key_path.starts_with("services.")) {
    const bool is_load = p.key == "reads" || p.key == "writes" || p.key == "growth" ||
                         (p.key == "load" && is_under(".surges."));
    return is_load ? Kind::load : Kind::other;
  }
  if (input.text_as_written == "never") return Kind::other;
  const bool is_failure = is_under(".failures.") || p.key.starts_with("fails_") ||
                          p.key == "resupply" || p.key == "response" || p.key == "rebuild" ||
                          p.key == "restore";
  return is_failure ? Kind::failure : Kind::other;
}

}  // namespace

void add_input_assumptions(const Topology& topology, std::vector<InputAssumption>& assumptions,
                           InputScope scope) {
  std::map<std::string, std::size_t> index_by_path;
  for (std::size_t a = 0; a < assumptions.size(); ++a)
    index_by_path[path_with_range_wildcard(assumptions[a].input.key_path)] = a;
  // Identify the used inputs by offset in the YAML, which all inputs of a catalogue entry share.
  std::set<std::uint32_t> used_offsets;
  for (const NumericModelInput& input : topology.resolved_document->inputs_in_use())
    used_offsets.insert(input.span.begin);
  for (NumericModelInput input : topology.resolved_document->inputs) {
    if (scope == InputScope::series) input.key_path = path_of_series(input.key_path, topology);
    if (!used_offsets.contains(input.span.begin) || input.text_as_written == "none") continue;
    if (input.key_path == "costs.lifetime") continue;
    const auto [it, is_new] =
        index_by_path.emplace(path_with_range_wildcard(input.key_path), assumptions.size());
    if (!is_new) {
      InputAssumption& existing = assumptions[it->second];
      existing.varies_by_design =
          existing.varies_by_design || existing.input.text_as_written != input.text_as_written;
      continue;
    }
    assumptions.push_back({input, classify_input(input), input.text_as_written.contains("..")});
  }
}

}  // namespace nines
