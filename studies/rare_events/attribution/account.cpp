#include "studies/rare_events/attribution/account.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace nines {

HarmLedger::HarmLedger(const System& measured_system, const RandomSourceList& all_sources,
                       const EpisodeRules* episode_rules, const MeasureOptions& options)
    : system(measured_system),
      sources(all_sources),
      rules(episode_rules),
      measure_options(options),
      harm_index(measured_system),
      cut_finder(*measured_system.model, measured_system.services),
      cause_finder(*measured_system.model, measured_system.services, cut_finder),
      owner_cut_finder(*measured_system.model, measured_system.services,
                       CutFinder::RoleAssumption::instant_failover,
                       CutFinder::DataAssumption::restored),
      is_group_member(harm_index.group_count + 1, std::vector<bool>(sources.part_count())),
      group_by_part(sources.part_count()),
      single_failure_lost_writes(harm_index.group_count),
      harm_totals(harm_index.count()),
      services(harm_index.service_count),
      groups(harm_index.group_count) {
  std::iota(group_by_part.begin(), group_by_part.end(), harm_index.group_count);
  for (std::size_t g = 0; g < harm_index.group_count; ++g) {
    if (measured_system.groups[g].is_target_list) continue;
    for (const CompiledGroup::Member& member : measured_system.groups[g].members) {
      for (const CompiledComponent* leaf : leaf_components(member)) {
        is_group_member[g][index(leaf->id)] = true;
        is_group_member.back()[index(leaf->id)] = true;
        group_by_part[index(leaf->id)] = g;
      }
    }
  }
}

void HarmLedger::clear() {
  std::ranges::fill(harm_totals, 0.0);
  std::ranges::fill(services, ServiceTotals{});
  std::ranges::fill(groups, GroupTotals{});
  first_violations = {};
  has_single_failure_outage = has_single_failure_loss = false;
}

void HarmLedger::add_harm(std::size_t harm, const HarmAccount& account, double amount) {
  harm_totals[harm] += account.weight * amount;
  if (account.counted_owner == kTrunk || !(amount > 0)) return;
  auto entry = std::ranges::find(branch_harms, harm, &BranchHarm::harm);
  if (entry == branch_harms.end()) entry = branch_harms.insert(entry, {harm});
  entry->amount += amount;
  entry->weighted_amount += account.weight * amount;
}

CutSet HarmLedger::largest_impaired_group(const ImpairedParts& impaired) const {
  const std::vector<ImpairedParts::Part>& parts = impaired.all();
  CutSet members;
  for (auto first = parts.begin(); std::ssize(members) < parts.end() - first; ++first) {
    if (impaired.is_surge(first->id)) continue;
    const auto is_in_same_group = [&](const ImpairedParts::Part& part) {
      return group_by_part[part.id] == group_by_part[first->id];
    };
    if (std::count_if(first, parts.end(), is_in_same_group) <= std::ssize(members)) continue;
    members.clear();
    for (const ImpairedParts::Part& part : parts) {
      if (is_in_same_group(part)) members.push_back(part.id);
    }
  }
  std::ranges::sort(members);
  return members;
}

void HarmLedger::add_surges(std::size_t harm, const ImpairedParts& impaired, CutSet& parts) const {
  CutSet surges;
  for (const std::uint32_t trigger : sources.rare_surge_triggers()) {
    const std::uint32_t part = sources.component_count() + trigger;
    if (impaired.owner_of(part) && !std::ranges::binary_search(parts, part)) surges.push_back(part);
  }
  if (surges.empty() || contains_known_set(harm, parts)) return;
  parts.insert(parts.end(), surges.begin(), surges.end());
  std::ranges::sort(parts);
}

HarmOwner HarmAccount::owner_of(const CutSet& parts, const ImpairedParts& impaired) const {
  if (parts.size() < 2) return kTrunk;
  HarmOwner oldest = kNever;
  for (const std::uint32_t part : parts) {
    oldest = std::min(oldest, impaired.owner_of(part).value_or(kBeforeTheRun));
  }
  return oldest > ownership_start_s ? oldest : kTrunk;
}

void HarmAccount::record_violation(Objective objective, HarmOwner owner, HarmLedger& ledger) {
  const auto i = static_cast<std::size_t>(objective);
  if (!std::exchange(is_violated[i], true) && owner == counted_owner)
    ledger.first_violations[i] += weight;
}

SlotId root_fault_of(const CauseFinder& causes, std::uint32_t cause) {
  SlotId root = kNone<SlotId>;
  causes.for_each_root(cause, [&](std::uint32_t slot, double) { root = SlotId(slot); });
  return root;
}

}  // namespace nines
