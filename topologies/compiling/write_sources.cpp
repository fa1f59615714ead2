#include "topologies/compiling/write_sources.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "topologies/features/replication/data_loss.hpp"

namespace nines {
namespace {

double write_fraction(const TopologyService& service) {
  if (!service.has_workload()) return 1.0;
  return service.spec.writes_per_s() / (service.spec.writes_per_s() + service.spec.reads_per_s());
}

std::set<std::size_t> groups_of_steps(const std::vector<RequestStep>& steps) {
  std::set<std::size_t> groups;
  for (const RequestStep& step : steps) groups.insert(step.groups.begin(), step.groups.end());
  return groups;
}

WriteSource write_source_of(const CompiledService& service, double offered_per_s, double share) {
  WriteSource writes;
  writes.service_available = service.available;
  writes.offered_per_s = offered_per_s;
  writes.write_share = share;
  if (service.has_workload) {
    writes.rate_source = service.metrics_source;
    writes.served_rate_index = service.metrics_offset + ServiceStateMetrics::kServedRateOffset;
    writes.former_primary_rate_index =
        service.metrics_offset + ServiceStateMetrics::kOldPrimaryRateOffset;
  }
  return writes;
}

void add_write_sources(const Topology& topology, const System& system,
                       std::vector<PolicyInputs>& inputs_by_group) {
  enum class Delivery : unsigned char { routed, as_dependency };
  std::map<std::string_view, const CompiledService*> service_by_name;
  for (const CompiledService& service : system.services)
    service_by_name.emplace(service.name, &service);
  const auto add = [&](const std::string& name, double offered_per_s, double share,
                       std::vector<WriteSource>& out, Delivery delivery = Delivery::routed) {
    const auto compiled = service_by_name.find(name);
    if (compiled == service_by_name.end()) return;  // this request class has no load
    out.push_back(write_source_of(*compiled->second, offered_per_s, share));
    if (delivery == Delivery::as_dependency) out.back().former_primary_rate_index.reset();
  };
  for (const TopologyService& service : topology.services) {
    for (const RequestPath& path : service.paths) {
      if (path.request_class == RequestClass::reads) continue;
      const std::string name =
          service.paths.size() > 1 ? service.name + "/" + path.name : service.name;
      const double share = path.request_class == RequestClass::all ? write_fraction(service) : 1.0;
      for (const std::size_t g : groups_of_steps(path.steps))
        add(name, path.requests_per_s, share, inputs_by_group[g].write_sources);
      const std::string consumer =
          path.queue ? queue_consumer_service_name(topology, service, path) : name;
      for (const WrittenDependency& written : written_dependencies(topology, service, path)) {
        add(consumer, path.requests_per_s, share * written.share,
            inputs_by_group[written.group].write_sources, Delivery::as_dependency);
      }
      if (!path.queue) continue;
      add(consumer, path.requests_per_s, 1.0,
          inputs_by_group[path.queue->group].queue_consumer_writes);
      for (const std::size_t g : groups_of_steps(path.queue->downstream_steps))
        add(consumer, path.requests_per_s, 1.0, inputs_by_group[g].write_sources);
    }
  }
  // Sources without a workload have no known rate, so drop them if another source has one.
  const auto has_rate = [](const WriteSource& w) { return w.offered_per_s > 0; };
  for (PolicyInputs& inputs : inputs_by_group) {
    if (std::ranges::any_of(inputs.write_sources, has_rate))
      std::erase_if(inputs.write_sources, [&](const WriteSource& w) { return !has_rate(w); });
  }
}

void add_offered_rates(const Topology& topology, std::vector<PolicyInputs>& inputs_by_group) {
  for (const TopologyService& service : topology.services) {
    for (const RequestPath& path : service.paths) {
      const std::vector<std::size_t> listed = path.groups();
      for (const std::size_t g : std::set(listed.begin(), listed.end())) {
        if (!path.cache || path.cache->group != g)
          inputs_by_group[g].offered_per_s += path.requests_per_s;
      }
    }
  }
}

void add_usage_outputs(const System& system, std::vector<PolicyInputs>& inputs_by_group) {
  std::map<const CompiledGroup*, PolicyInputs*> inputs_of;
  for (std::size_t g = 0; g < system.groups.size(); ++g)
    inputs_of.emplace(&system.groups[g], &inputs_by_group[g]);
  for (const CompiledService& service : system.services) {
    for (const auto& [group, first] : service.group_usage_offsets) {
      const auto inputs = inputs_of.find(group);
      if (inputs == inputs_of.end()) continue;
      inputs->second->group_usage_function = service.metrics_source;
      inputs->second->group_usage_output_offset = first;
    }
  }
}

}  // namespace

std::string queue_consumer_service_name(const Topology& topology, const TopologyService& service,
                                        const RequestPath& path) {
  return service.name + "/" + (path.shard.empty() ? "" : path.shard + "/") +
         topology.groups[path.queue->group].name;
}

void add_traffic_of_services(const Topology& topology, const System& system,
                             std::vector<PolicyInputs>& inputs_by_group) {
  add_offered_rates(topology, inputs_by_group);
  add_usage_outputs(system, inputs_by_group);
  add_write_sources(topology, system, inputs_by_group);
}

}  // namespace nines
