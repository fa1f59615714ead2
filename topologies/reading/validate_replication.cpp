// What does not fit together between groups that copy data, and the streams that feed them.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/measures/service_hours.hpp"
#include "topologies/reading/hints.hpp"
#include "topologies/reading/validate.hpp"

namespace nines {
namespace {

/// The path with shards in place of alternatives.
std::string hint_of_shards(const Settings& service) {
  if (!service.has("through")) return {};
  std::vector<Bundle> steps = service.bundles("through");
  for (Bundle& step : steps) {
    if (step.word == "any") step.word = "shards";
  }
  return fmt::format("write through: {}; each then has its part of the keys", written(steps));
}

/// Writes are followed in groups that services pass; caches are only beside them.
void check_nested(const Topology& topology, const std::vector<GroupFacts>& facts,
                  Diagnostics& diagnostics) {
  const auto has_copies = [&](std::size_t g) {
    const Policy& policy = *topology.groups[g].policy;
    return !policy.buffers && policy.loses_writes && policy.loses_writes(facts[g]);
  };
  for (const TopologyGroup& outer : topology.groups) {
    for (const Ref ref : outer.members) {
      if (!ref.group) continue;
      const TopologyGroup& inner = topology.groups[ref.index];
      const Place place = outer.settings.at("members").place;
      if (const bool queues = inner.policy->buffers; queues || inner.policy->beside) {
        diagnostics.add(place,
                        fmt::format("{} '{}' is a member of '{}'; expected it as a step of its "
                                    "own, before the group {}",
                                    queues ? "queue" : "cache", inner.name, outer.name,
                                    queues ? "that takes its writes" : "whose reads it answers"));
      } else if (has_copies(ref.index)) {
        diagnostics.add(
            place, fmt::format("'{}' copies data; as a member of '{}' that is not supported yet",
                               inner.name, outer.name));
      }
    }
  }
  for (const TopologyService& service : topology.services) {
    for (const TopologyPath& path : service.paths) {
      std::vector<TopologyStep> steps = path.steps;
      if (path.queue) append(steps, path.queue->behind);
      for (const TopologyStep& step : steps) {
        if (path.requests == Requests::reads || step.groups.size() < 2) continue;
        if (step.kind != TopologyStep::Kind::any) continue;
        const auto copies = std::ranges::find_if(step.groups, has_copies);
        if (copies == step.groups.end()) continue;
        diagnostics.add(
            service.settings.place,
            fmt::format(
                "'{}' copies data; as one of several alternatives that is not supported yet",
                topology.groups[*copies].name),
            path.queue ? std::string() : hint_of_shards(service.settings));
      }
    }
  }
  const auto look_at = [&](const std::vector<Clause>& clauses, const Settings& settings) {
    for (const Clause& clause : clauses) {
      for (const Ref ref : clause) {
        if (!ref.group || !topology.groups[ref.index].policy->beside) continue;
        const char* const key = settings.has("needs") ? "needs" : "needs_any";
        diagnostics.add(settings.has(key) ? settings.at(key).place : settings.place,
                        fmt::format("cache '{}' cannot be needed: reads go on without it",
                                    topology.groups[ref.index].name));
      }
    }
  };
  for (const TopologyComponent& c : topology.components) look_at(c.needs, *c.settings);
  for (const TopologyGroup& group : topology.groups) look_at(group.needs, group.settings);
  for (const TopologyService& service : topology.services) look_at(service.needs, service.settings);
}

bool states(const TopologyService& service, const char* objective) {
  return service.settings.has("objectives") &&
         service.settings.record("objectives").says(objective);
}

/// Only a workload has requests.
void check_request_objectives(const Topology& topology, Diagnostics& diagnostics) {
  const auto refuse = [&](const Settings& objectives, const TopologyService& service) {
    diagnostics.no_effect(objectives, "requests", "no workload says how many requests there are",
                          hint_of_workload(service, "reads", "100/s"));
  };
  for (const TopologyService& service : topology.services) {
    if (service.has_workload() || !service.settings.has("objectives")) continue;
    refuse(service.settings.record("objectives"), service);
  }
  if (topology.services.empty() ||
      std::ranges::any_of(topology.services, &TopologyService::has_workload))
    return;
  refuse(topology.objectives.settings, topology.services.front());
}

void check_priced_hours(const Topology& topology, Diagnostics& diagnostics) {
  const Settings& objectives = topology.objectives.settings;
  for (const TopologyService& service : topology.services) {
    const Settings& s = service.settings;
    if (!s.says("downtime_cost")) {
      diagnostics.no_effect(s, "downtime_cost_in", "there is no 'downtime_cost' beside it");
    } else if (!objectives.says("service_hours") && !objectives.says("maintenance")) {
      diagnostics.no_effect(s, "downtime_cost_in", "the objectives have no 'service_hours'");
    }
  }
}

/// What may be lost is an objective only where something may.
void check_objectives(const Topology& topology, const std::vector<GroupFacts>& facts,
                      Diagnostics& diagnostics) {
  const Settings& objectives = topology.objectives.settings;
  for (const char* key : {"availability", "requests", "rto"}) {
    const auto has_own = [&](const TopologyService& service) { return states(service, key); };
    if (topology.services.empty() || !std::ranges::all_of(topology.services, has_own)) continue;
    diagnostics.no_effect(objectives, key, "every service has its own");
  }
  check_priced_hours(topology, diagnostics);
  const auto is_priced = [](const auto& s) {
    return is_priced_in_service_hours(s.settings) || s.settings.has_refused("downtime_cost_in");
  };
  for (const char* key : {"service_hours", "maintenance"}) {
    if (!objectives.says("availability") && std::ranges::none_of(topology.services, is_priced) &&
        std::ranges::none_of(topology.services,
                             [](const auto& s) { return states(s, "availability"); })) {
      diagnostics.no_effect(objectives, key, "it is about 'availability'",
                            "write availability: 99.9 %");
    }
  }
  const auto is_whole = [&](const char* key) {
    return !objectives.has(key) ||
           (objectives.record(key).has("hours") && objectives.record(key).has("days"));
  };
  if (objectives.has("maintenance") && is_whole("service_hours") && is_whole("maintenance") &&
      !ServiceHours::of(objectives)) {
    diagnostics.add(objectives.at("maintenance").place,
                    "'maintenance' covers all service hours, so no outage would ever count",
                    "write hours: 02:00-04:00");
  }
  const bool some_writes = std::ranges::any_of(topology.services, [](const auto& service) {
    return service.settings.has("workload") &&
           service.settings.record("workload").number_or("writes", 0.0) > 0;
  });
  const bool some_lost = std::ranges::any_of(facts, [&](const GroupFacts& group) {
    const Policy& policy = *topology.groups[static_cast<std::size_t>(&group - facts.data())].policy;
    return !group.members.empty() && policy.loses_writes && policy.loses_writes(group);
  });
  if (!some_lost) {
    for (const char* key : {"rpo", "rpo_time"}) {
      diagnostics.no_effect(
          objectives, key,
          "no group is of policy primary_replica or multi_primary, or a quorum or queue that "
          "may lose writes");
    }
  } else if (!some_writes) {
    diagnostics.no_effect(objectives, "rpo", "no workload says how many writes there are",
                          topology.services.empty()
                              ? ""
                              : hint_of_workload(topology.services.front(), "writes", "20/s"));
  }
}

void check_streams(const Topology& topology, Diagnostics& diagnostics) {
  std::map<std::size_t, std::size_t> fed_in;  // how many groups of copies a component is in
  for (const TopologyGroup& group : topology.groups) {
    for (const Ref member : group.members) {
      if (group.policy->fed_by_streams && !member.group) ++fed_in[member.index];
    }
  }
  std::map<std::size_t, const TopologyComponent*> stream_of;
  for (const TopologyComponent& stream : topology.components) {
    if (!stream.feeds) continue;
    const Place place = stream.settings->at("to").place;
    const std::string& fed = topology.components[*stream.feeds].name;
    const auto groups = fed_in.find(*stream.feeds);
    if (groups == fed_in.end()) {
      diagnostics.add(place, fmt::format("'{}' is no member of a primary_replica or multi_primary "
                                         "group, so no stream feeds it",
                                         fed));
    } else if (groups->second > 1) {
      diagnostics.add(place,
                      fmt::format("'{}' has copies of several groups or shards; a stream of its "
                                  "own that brings the writes of all is not supported yet; those "
                                  "of 'replication' bring them",
                                  fed));
    }
    const auto [it, fresh] = stream_of.emplace(*stream.feeds, &stream);
    if (!fresh) {
      diagnostics.add(place, fmt::format("stream '{}' feeds '{}' already", it->second->name, fed));
    }
  }
}

}  // namespace

void check_replication(const Topology& topology, const std::vector<GroupFacts>& facts,
                       Diagnostics& diagnostics) {
  check_nested(topology, facts, diagnostics);
  check_objectives(topology, facts, diagnostics);
  check_request_objectives(topology, diagnostics);
  check_streams(topology, diagnostics);
}

}  // namespace nines
