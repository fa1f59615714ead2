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

std::string consumer_name(const Topology& topology, const TopologyService& service,
                          const RequestPath& path) {
  const std::size_t last_slash = path.name.rfind('/');
  return service.name + "/" +
         (last_slash == std::string::npos ? "" : path.name.substr(0, last_slash + 1)) +
         topology.groups[path.queue->group].name;
}

void add_write_sources(const Topology& topology, const System& system, std::size_t g,
                       PolicyInputs& view) {
  for (const CompiledService& service : system.services) {
    for (const auto& [used_group, first] : service.group_usages) {
      if (used_group != &system.groups[g]) continue;
      view.usage_evaluation = service.evaluation;
      view.first_usage_number = first;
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
    writes.available = compiled->available;
    writes.offered_per_s = offered_per_s;
    writes.write_share = share;
    if (compiled->has_load) {
      writes.evaluation = compiled->evaluation;
      writes.rate_number = compiled->first_number + ServiceNumbers::kServed;
      writes.former_primary_number = compiled->first_number + ServiceNumbers::kToOldPrimary;
    }
    out.push_back(writes);
  };
  for (const TopologyService& service : topology.services) {
    for (const RequestPath& path : service.paths) {
      if (path.request_class == RequestClass::reads) continue;
      const std::string name =
          service.paths.size() > 1 ? service.name + "/" + path.name : service.name;
      const double share = path.request_class == RequestClass::all ? write_fraction(service) : 1.0;
      if (passes_group(path.steps)) add(name, path.offered_per_s, share, view.writes);
      if (!path.queue) continue;
      const std::string consumer = consumer_name(topology, service, path);
      if (path.queue->group == g) add(consumer, path.offered_per_s, 1.0, view.consumer_writes);
      if (passes_group(path.queue->downstream_steps))
        add(consumer, path.offered_per_s, 1.0, view.writes);
    }
  }
  // Sources without a workload have no known rate, so drop them if another source has one.
  const auto has_rate = [](const WriteSource& w) { return w.offered_per_s > 0; };
  if (std::none_of(view.writes.begin(), view.writes.end(), has_rate)) return;
  std::erase_if(view.writes, [&](const WriteSource& w) { return !has_rate(w); });
}

}  // namespace nines
