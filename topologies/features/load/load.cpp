#include "topologies/features/load/load.hpp"

#include <algorithm>
#include <optional>
#include <vector>

#include "models/mechanisms/load/load.hpp"
#include "models/mechanisms/load/profile.hpp"
#include "topologies/features/replication/stored_data.hpp"

namespace nines {

void add_time_varying_load(const TopologyService& service, ServiceWiring& spec,
                           ModelBuilder& model) {
  spec.surge_and_growth_factors = compile_surges_and_growth(service.name, service.spec, model);
  const std::optional<WeeklyProfile> profile = weekly_load(service.spec.profile);
  if (!profile) return;
  const WeeklyProfile& week = *profile;
  const VariableId level = compile_weekly_profile(
      service.name, week, Message("the load of {} changes", service.name), model);
  spec.hourly_load_factors = week.hourly_mean_levels();
  for (std::size_t k = 0; k < week.distinct_levels.size(); ++k) {
    spec.load_profile_levels.emplace_back(model.equals_signal(level, static_cast<int>(k)),
                                          week.distinct_levels[k]);
  }
}

bool has_load_growth(const Topology& topology) {
  return has_growing_fleet_or_pool(topology) ||
         std::ranges::any_of(topology.services, [](const TopologyService& service) {
           return service.spec.growth.value_or(0.0) > 0;
         });
}

bool has_scheduled_scale_out(const Topology& topology) {
  return std::ranges::any_of(topology.groups, [](const TopologyGroup& group) {
    return group.spec.scaling && !group.spec.scaling->stages.empty();
  });
}

void check_workload_settings(const TopologyService& service, Diagnostics& diagnostics) {
  const ServiceSpec& s = service.spec;
  for (const SpecKey& key : SpecKeys{s.profile, s.surges, s.growth, s.request_cost}) {
    if (service.has_workload()) continue;
    diagnostics.add_ineffective_key_error(key,
                                          Message("service '{}' has no workload", service.name),
                                          write_hint("workload: {reads: 380/s, writes: 20/s}"));
  }
  const std::vector<WeeklyLevelSpec>& profile = s.profile;
  std::optional<ProfileOverlap> overlap;
  const std::optional<WeeklyProfile> week = weekly_load(profile, &overlap);
  if (!week) return;
  if (overlap) {
    diagnostics.add_error(
        profile[overlap->second_entry_index].name.span,
        Message("'{}' and '{}' overlap on {}; each hour can have only one load level",
                profile[overlap->first_entry_index].name.name,
                profile[overlap->second_entry_index].name.name, overlap->start_time_text));
  } else if (std::ranges::all_of(week->distinct_levels, [](double l) { return l == 0; })) {
    diagnostics.add_error(s.profile.key_span, "the load in this profile is always 0 %");
  }
}

}  // namespace nines
