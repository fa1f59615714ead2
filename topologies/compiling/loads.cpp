#include "topologies/compiling/loads.hpp"

#include <algorithm>

#include "models/mechanisms/load.hpp"
#include "models/mechanisms/profile.hpp"
#include "models/mechanisms/schedule.hpp"

namespace nines {

void add_loads(const TopologyService& service, ServiceSpec& spec, ModelBuilder& model) {
  spec.load_factors = compile_load(service.name, service.settings, model);
  const std::vector<Entry>& profile = service.settings.table("profile");
  if (profile.empty()) return;
  std::optional<ProfileClash> clash;
  const Profile week = profile_of(profile, clash);
  const CellId level =
      compile_profile(service.name, week, "the load of " + service.name + " changes", model);
  spec.hours = week.hours();
  for (std::size_t k = 0; k < week.levels.size(); ++k) {
    spec.loads.emplace_back(model.equals(level, static_cast<int>(k)), week.levels[k]);
  }
}

bool load_grows(const Topology& topology) {
  return std::ranges::any_of(topology.services, [](const TopologyService& service) {
    return service.settings.number_or("growth", 0.0) > 0;
  });
}

bool has_stages(const Topology& topology) {
  return std::ranges::any_of(topology.groups, [](const TopologyGroup& group) {
    return group.settings.has("scaling") &&
           !group.settings.record("scaling").table("stages").empty();
  });
}

bool comes_once(const Topology& topology) {
  const auto once = [](const Settings& planned) { return schedule_of(planned).once(); };
  return std::ranges::any_of(topology.work,
                             [&](const TopologyWork& work) { return once(work.settings); }) ||
         std::ranges::any_of(topology.experiments,
                             [&](const TopologyWork& experiment) {
                               return once(experiment.settings) && !experiment.is_asked;
                             }) ||
         std::ranges::any_of(topology.services, [&](const TopologyService& service) {
           const std::vector<Entry>& surges = service.settings.table("surges");
           return std::ranges::any_of(surges,
                                      [&](const Entry& surge) { return once(surge.settings); });
         });
}

}  // namespace nines
