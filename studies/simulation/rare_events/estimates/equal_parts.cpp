#include "studies/simulation/rare_events/estimates/equal_parts.hpp"

#include <algorithm>
#include <functional>

#include "engine/base/lists.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"
#include "studies/simulation/rare_events/estimates/incident_sums.hpp"
#include "topologies/compiling/parts.hpp"
#include "topologies/document/relations.hpp"

namespace nines {
namespace {

using IdsByName = std::map<std::string, std::vector<std::uint32_t>>;

void pair_ids(IdsByName& ids, const std::string& a, const std::string& b,
              std::map<std::uint32_t, std::uint32_t>& swap) {
  for (std::size_t i = 0; i < std::min(ids[a].size(), ids[b].size()); ++i) {
    swap[ids[a][i]] = ids[b][i];
    swap[ids[b][i]] = ids[a][i];
  }
}

template <class Weighted>
void append_scaled(const std::vector<Weighted>& from, double share, std::vector<Weighted>& to) {
  for (const Weighted& value : from) to.emplace_back(value).weight *= share;
}

}  // namespace

std::uint32_t EqualParts::Swap::operator()(std::uint32_t event) const {
  return events.contains(event) ? events.at(event) : event;
}

CutSet EqualParts::Swap::operator()(CutSet cut) const {
  for (std::uint32_t& c : cut) c = components.contains(c) ? components.at(c) : c;
  return cut;
}

IncidentKey EqualParts::Swap::of_incident(IncidentKey key) const {
  for (std::uint32_t& kind : key) kind = event_kinds.contains(kind) ? event_kinds.at(kind) : kind;
  std::ranges::sort(key);
  return key;
}

EqualParts::EqualParts(const Topology& topology, const System& system) {
  const std::vector<std::vector<EntryList>> classes = find_equal_parts(topology);
  if (classes.empty()) return;
  const Model& model = *system.model;
  IdsByName events, components, services;
  for (std::uint32_t e = 0; e < model.event_source_count(); ++e)
    events[cause_of(model, EventSourceId(e)).subject].push_back(e);
  for (std::uint32_t c = 0; c < model.components.size(); ++c)
    components[model.components[c].name] = {c};
  for (std::uint32_t s = 0; s < system.services.size(); ++s) {
    services[system.services[system.services[s].parent_service_index.value_or(s)].name].push_back(
        s);
  }
  std::vector<std::string> names;
  for (const TopologyComponent& component : topology.components) names.push_back(component.name);
  for (const TopologyGroup& group : topology.groups) names.push_back(group.name);
  for (const TopologyService& service : topology.services) names.push_back(service.name);

  const ImpactIndexer indexer(system);
  const EventKinds kinds(system);
  for (const std::vector<EntryList>& parts : classes) {
    const double share = 1.0 / static_cast<double>(parts.size());
    const EntryList& first = parts.front();
    for (const EntryList& part : parts) {
      if (part[0] < entry_of_service(topology, 0)) {
        const std::size_t g = part[0] - topology.components.size();
        const std::size_t to = first[0] - topology.components.size();
        if (!system.groups[g].replication_measures) continue;
        groups_[g] = {to, share};
        by_impact_[indexer.lost_writes_index(g)] = {indexer.lost_writes_index(to), share};
        by_impact_[indexer.data_loss_index(g)] = {indexer.data_loss_index(to), share};
        continue;
      }
      Swap swap;
      for (std::size_t i = 0; i < part.size(); ++i) {
        pair_ids(events, names[first[i]], names[part[i]], swap.events);
        pair_ids(components, names[first[i]], names[part[i]], swap.components);
      }
      for (const auto [a, b] : swap.events) {
        if (kinds[EventSourceId(a)] != kinds[EventSourceId(b)])
          swap.event_kinds[kinds[EventSourceId(a)]] = kinds[EventSourceId(b)];
      }
      auto to = services[names[first[0]]].begin();
      for (const std::uint32_t s : services[names[part[0]]]) {
        swaps_by_service_[s] = swap;
        by_impact_[ImpactIndexer::downtime_index(s)] = {*to, share};
        by_impact_[indexer.failed_requests_index(s)] = {indexer.failed_requests_index(*to++),
                                                        share};
      }
    }
  }
}

std::pair<std::size_t, double> EqualParts::class_of(std::size_t impact_index) const {
  const auto found = by_impact_.find(impact_index);
  if (found == by_impact_.end()) return {impact_index, 1.0};
  return {found->second.first, found->second.share};
}

void EqualParts::average_service(std::size_t service, DowntimeAndLossLedger& ledger) const {
  using Totals = WeightedServiceTotals;
  const auto [first, share] = class_of(service);
  const Swap& swap = swaps_by_service_.at(service);
  Totals from = std::exchange(ledger.service_totals[service], {});
  Totals& to = ledger.service_totals[first];
  for (const auto total :
       {&Totals::outage_count, &Totals::first_outage_count, &Totals::service_hours_downtime_s,
        &Totals::priced_downtime_s, &Totals::unforeseen_cut_set_downtime_s,
        &Totals::degraded_time_s, &Totals::full_downtime_s, &Totals::later_downtime_s})
    to.*total += share * from.*total;
  to.by_year.add(from.by_year, share);
  for (const auto by_cause : {&Totals::downtime_by_cause, &Totals::failed_requests_by_cause}) {
    for (const auto& [event, amount] : ledger.cause_finder.split_by_root_fault(from.*by_cause))
      (to.*by_cause)[swap(event)] += share * amount;
  }
  for (const auto& [phase, down_s] : from.downtime_by_crew_phase)
    to.downtime_by_crew_phase[phase] += share * down_s;
  for (const auto& [cut, down_s] : from.downtime_by_cut_set)
    to.downtime_by_cut_set[swap(cut)] += share * down_s;
  append_scaled(from.outage_durations_s, share, to.outage_durations_s);
  if (!swap.event_kinds.empty()) {
    for (IncidentRecord& record : from.incidents)
      record.incident = ledger.incident_keys.of_kinds(swap.of_incident(*record.incident));
  }
  append_scaled(from.incidents, share, to.incidents);
}

void EqualParts::average(DowntimeAndLossLedger& ledger) const {
  for (const auto& [impact_index, member] : by_impact_) {
    const double total = std::exchange(ledger.impact_totals[impact_index], 0.0);
    ledger.impact_totals[member.first] += member.share * total;
  }
  for (const auto& [service, swap] : swaps_by_service_) average_service(service, ledger);
  for (const auto& [group, member] : groups_) {
    const WeightedGroupLosses from = std::exchange(ledger.group_losses[group], {});
    WeightedGroupLosses& to = ledger.group_losses[member.first];
    append_scaled(from.lost_writes_by_loss, member.share, to.lost_writes_by_loss);
    append_scaled(from.recovery_points_s, member.share, to.recovery_points_s);
  }
}

void EqualParts::copy_to_members(const System& system, RunsSummary& block) const {
  auto by_size = block.services.front().extra_measure_sums.extract(kImpactBySizeKey);
  for (const auto& [group, member] : groups_) block.groups[group] = block.groups[member.first];
  std::map<std::size_t, KeyedSums> incidents;
  for (const auto& entry : swaps_by_service_) {
    if (class_of(entry.first).first == entry.first)
      incidents[entry.first] = extract_incident_sums(entry.first, block);
    ServiceSummary& sums = block.services[entry.first] =
        block.services[class_of(entry.first).first];
    const auto rename = [&](auto& by_cause) {
      for (const auto& [cause, value] : std::exchange(by_cause, {}))
        by_cause[entry.second(cause)] = value;
    };
    rename(sums.downtime_by_cause);
    rename(sums.downtime_by_cut_set);
    if (sums.extra_measure_sums.contains(kFailedRequestsByCause))
      rename(sums.extra_measure_sums[kFailedRequestsByCause]);
    if (entry.second.event_kinds.empty()) continue;
    copy_incident_sums(incidents.at(class_of(entry.first).first),
                       std::bind_front(&Swap::of_incident, &entry.second), sums.extra_measure_sums);
  }
  for (auto& [first, sums] : incidents) block.services[first].extra_measure_sums.merge(sums);
  const auto copy_sizes = [&](std::size_t from, std::size_t to) {
    if (by_size.empty()) return;
    const auto key_of = [](std::size_t impact) {
      return impact_size_key(impact, CountedBy::branch, 0);
    };
    auto& sizes = by_size.mapped();
    for (auto it = sizes.lower_bound(key_of(from));
         it != sizes.end() && it->first < key_of(from + 1); ++it)
      sizes[it->first + key_of(to - from)] = it->second;
  };
  for (const auto& [impact_index, member] : by_impact_) copy_sizes(member.first, impact_index);
  const ImpactIndexer indexer(system);
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    const std::size_t first = representative_of(s, system.services);
    if (first == s) continue;
    block.services[s] = block.services[first];
    copy_sizes(first, s);
    copy_sizes(indexer.failed_requests_index(first), indexer.failed_requests_index(s));
  }
  block.services.front().extra_measure_sums.insert(std::move(by_size));
}

}  // namespace nines
