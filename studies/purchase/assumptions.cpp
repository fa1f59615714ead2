#include "studies/purchase/assumptions.hpp"

#include <map>
#include <set>

namespace nines {
namespace {

Assumption::Kind kind_of_input(const Input& input) {
  using Kind = Assumption::Kind;
  const Parameter& p = *input.parameter;
  const auto is_under = [&](const char* key) { return input.path.find(key) != std::string::npos; };
  const bool is_quantity = p.type == Type::quantity;
  if (is_quantity && (p.dimension == Dimension::money || p.dimension == Dimension::money_rate)) {
    return Kind::other;
  }
  if (input.path.starts_with("services.")) {
    const bool is_load = p.key == "reads" || p.key == "writes" || p.key == "growth" ||
                         (p.key == "load" && is_under(".surges."));
    return is_load ? Kind::load : Kind::other;
  }
  if (input.text == "never") return Kind::other;
  const bool fails = is_under(".failures.") || p.key.starts_with("fails_") || p.key == "resupply" ||
                     p.key == "response" || p.key == "rebuild" || p.key == "restore";
  return fails ? Kind::failure : Kind::other;
}

}  // namespace

void add_assumptions(const Topology& topology, std::vector<Assumption>& assumptions) {
  std::map<std::string, std::size_t> listed;
  for (std::size_t a = 0; a < assumptions.size(); ++a)
    listed[shared_path(assumptions[a].input.path)] = a;
  // All inputs of a part have one place.
  std::set<std::uint32_t> used;
  for (const Input& input : topology.resolved->inputs_in_use()) used.insert(input.place.begin);
  for (const Input& input : topology.resolved->inputs) {
    if (!used.contains(input.place.begin) || input.text == "none") continue;
    if (input.path == "costs.lifetime") continue;
    const auto [known, is_new] = listed.emplace(shared_path(input.path), assumptions.size());
    if (!is_new) {
      Assumption& same = assumptions[known->second];
      same.differs = same.differs || same.input.text != input.text;
      continue;
    }
    assumptions.push_back(
        {input, kind_of_input(input), input.text.find("..") != std::string::npos});
  }
}

}  // namespace nines
