#include "topologies/compiling/write_sources.hpp"

#include <algorithm>

namespace nines {
namespace {

double write_fraction(const TopologyService& service) {
  if (!service.has_workload()) return 1.0;
  const Settings& workload = service.settings.map("workload");
  const double writes = workload.number_or("writes", 0.0);
  return writes / (writes + workload.number_or("reads", 0.0));
}

}  // namespace

std::string queue_consumer_service_name(const Topology& topology, const TopologyService& service,
                                        const RequestPath& path) {
  const std::size_t last_slash = path.name.rfind('/');
  return service.name + "/" +
         (last_slash == std::string::npos ? "" : path.name.substr(0, last_slash + 1)) +
         topology.groups[path.queue->group].name;
}

void add_services_writing_to_group(const Topology& topology, const System& system, std::size_t g,
                                   PolicyInputs& inputs) {
  for (const CompiledService& service : system.services) {
    for (const auto& [used_group, first] : service.group_usage_offsets) {
      if (used_group != &system.groups[g]) continue;
      inputs.group_usage_function = service.metrics_source;
      inputs.group_usage_output_offset = first;
    }
  }
  const auto passes_group = [&](const std::vector<RequestStep>& steps) {
    return std::any_of(steps.begin(), steps.end(), [&](const RequestStep& step) {
      return std::count(step.groups.begin(), step.groups.end(), g) > 0;
    });
  };
  const auto add = [&](const std::string& name, double offered_per_s, double share,
                       std::vector<WriteSource>& out) {
    const auto compiled = std::find_if(system.services.begin(), system.services.end(),
                                       [&](const CompiledService& s) { return s.name == name; });
    if (compiled == system.services.end()) return;  // this request class has no load
    WriteSource writes;
    writes.service_available = compiled->available;
    writes.offered_per_s = offered_per_s;
    writes.write_share = share;
    if (compiled->has_load) {
      writes.rate_source = compiled->metrics_source;
      writes.served_rate_index = compiled->metrics_offset + ServiceStateMetrics::kServedRateOffset;
      writes.former_primary_rate_index =
          compiled->metrics_offset + ServiceStateMetrics::kOldPrimaryRateOffset;
    }
    out.push_back(writes);
  };
  for (const TopologyService& service : topology.services) {
    for (const RequestPath& path : service.paths) {
      if (path.request_class == RequestClass::reads) continue;
      const std::string name =
          service.paths.size() > 1 ? service.name + "/" + path.name : service.name;
      const double share = path.request_class == RequestClass::all ? write_fraction(service) : 1.0;
      if (passes_group(path.steps)) add(name, path.requests_per_s, share, inputs.write_sources);
      if (!path.queue) continue;
      const std::string consumer = queue_consumer_service_name(topology, service, path);
      if (path.queue->group == g)
        add(consumer, path.requests_per_s, 1.0, inputs.queue_consumer_writes);
      if (passes_group(path.queue->downstream_steps))
        add(consumer, path.requests_per_s, 1.0, inputs.write_sources);
    }
  }
  // Sources without a workload have no known rate, so drop them if another source has one.
  const auto has_rate = [](const WriteSource& w) { return w.offered_per_s > 0; };
  if (std::none_of(inputs.write_sources.begin(), inputs.write_sources.end(), has_rate)) return;
  std::erase_if(inputs.write_sources, [&](const WriteSource& w) { return !has_rate(w); });
}

}  // namespace nines
