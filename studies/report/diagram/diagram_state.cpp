#include "studies/report/diagram/diagram_state.hpp"

#include <stdexcept>

namespace nines::report {

DiagramState diagram_state(const Topology& topology, const Playback::SystemView& view) {
  DiagramState state;
  state.host_by_component = view.hosts;
  for (const ComponentStatus status : view.components)
    state.is_absent.push_back(status == ComponentStatus::not_provisioned);
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    DiagramState::Group& group = state.groups.emplace_back();
    group.primary = view.groups[g].primary;
    for (const Playback::MemberView& member : view.groups[g].members)
      group.is_active.push_back(member.is_active);
  }
  return state;
}

DiagramState starting_diagram_state(const Topology& topology) {
  // The size of an autoscaled group depends on its load, which only a run computes. A topology with
  // a hash has no errors, so it can be compiled.
  if (topology.input_hash.empty() || topology.autoscaled_components().empty())
    return declared_diagram_state(topology);
  try {
    Playback playback(topology, 1, 0, 1.0);
    playback.seek(0.0);
    return diagram_state(topology, playback.view());
  } catch (const std::invalid_argument&) {
    return declared_diagram_state(topology);  // the error is reported when a simulation starts
  }
}

}  // namespace nines::report
