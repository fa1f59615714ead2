#include "studies/purchase/assumptions.hpp"

#include <map>
#include <set>

namespace nines {
namespace {

InputAssumption::Kind classify_input(const InputValue& input) {
  using Kind = InputAssumption::Kind;
  const Parameter& p = *input.parameter;
  const auto is_under = [&](const char* key) { return input.path.find(key) != std::string::npos; };
  const bool is_quantity = p.type == ValueType::quantity;
  if (is_quantity && (p.dimension == Dimension::money || p.dimension == Dimension::money_rate)) {
    return Kind::other;
  }
  if (input.path.starts_with("services.")) {
    const bool is_load = p.key == "reads" || p.key == "writes" || p.key == "growth" ||
                         (p.key == "load" && is_under(".surges."));
    return is_load ? Kind::load : Kind::other;
  }
  if (input.text == "never") return Kind::other;
  const bool is_failure = is_under(".failures.") || p.key.starts_with("fails_") ||
                          p.key == "resupply" || p.key == "response" || p.key == "rebuild" ||
                          p.key == "restore";
  return is_failure ? Kind::failure : Kind::other;
}

}  // namespace

void add_assumptions(const Topology& topology, std::vector<InputAssumption>& assumptions) {
  std::map<std::string, std::size_t> index_by_path;
  for (std::size_t a = 0; a < assumptions.size(); ++a)
    index_by_path[design_independent_path(assumptions[a].input.path)] = a;
  // Match by source offset, which all inputs of one catalogue entry share.
  std::set<std::uint32_t> used_offsets;
  for (const InputValue& input : topology.resolved->inputs_in_use())
    used_offsets.insert(input.span.begin);
  for (const InputValue& input : topology.resolved->inputs) {
    if (!used_offsets.contains(input.span.begin) || input.text == "none") continue;
    if (input.path == "costs.lifetime") continue;
    const auto [it, is_new] =
        index_by_path.emplace(design_independent_path(input.path), assumptions.size());
    if (!is_new) {
      InputAssumption& existing = assumptions[it->second];
      existing.varies_by_design = existing.varies_by_design || existing.input.text != input.text;
      continue;
    }
    assumptions.push_back(
        {input, classify_input(input), input.text.find("..") != std::string::npos});
  }
}

}  // namespace nines
