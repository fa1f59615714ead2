#include "topologies/features/failures/human_error.hpp"

#include <algorithm>

#include "models/mechanisms/failures/human_error.hpp"

namespace nines {

void add_human_error_modes(const Topology& topology,
                           std::map<std::size_t, std::vector<FailureSpec>>& modes) {
  for (const TopologyGroup& group : topology.groups) {
    if (!group.spec.mistakes) continue;
    for (const ComponentOrGroupRef member : group.members)
      modes[member.index].push_back(human_error_mode(group.name, *group.spec.mistakes));
  }
}

void check_human_error(const Topology& topology, Diagnostics& diagnostics) {
  for (const TopologyGroup& group : topology.groups) {
    if (!group.spec.mistakes) continue;
    const HumanErrorSpec& mistakes = *group.spec.mistakes;
    if (*mistakes.strikes == MistakeScope::all && !mistakes.takes.crew.empty()) {
      diagnostics.add_error(mistakes.takes.value_span,
                            "a mistake with 'strikes: all' is reverted everywhere at once, so "
                            "'takes' cannot name a crew",
                            write_hint(strip_crew_wrapper(mistakes.takes.text)));
    }
    if (std::ranges::none_of(group.members, &ComponentOrGroupRef::is_group)) continue;
    diagnostics.add_error(group.spec.mistakes.key_span,
                          "'mistakes' cannot be used in a group that contains other groups");
  }
}

void compile_human_errors(const Topology& topology, System& system, ModelBuilder& model) {
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    if (const auto& mistakes = topology.groups[g].spec.mistakes)
      compile_human_error(system.groups[g], *mistakes, model);
  }
}

}  // namespace nines
