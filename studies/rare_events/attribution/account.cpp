#include "studies/rare_events/attribution/account.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace nines {

Ledger::Ledger(const System& of, const SourceList& all_sources, const EpisodeRules* episode_rules,
               const Questions& asked)
    : system(of),
      sources(all_sources),
      rules(episode_rules),
      questions(asked),
      harms(of),
      cuts(*of.model, of.services),
      causes(*of.model, of.services, cuts),
      owners(*of.model, of.services, Cuts::Roles::follow, Cuts::Data::whole),
      is_member(harms.groups + 1, std::vector<bool>(sources.parts())),
      group_of(sources.parts()),
      lost_alone(harms.groups),
      amounts(harms.count()),
      services(harms.services),
      groups(harms.groups) {
  std::iota(group_of.begin(), group_of.end(), harms.groups);
  for (std::size_t g = 0; g < harms.groups; ++g) {
    if (of.groups[g].is_selection) continue;
    for (const CompiledGroup::Member& member : of.groups[g].members) {
      for (const CompiledComponent* leaf : leaves_of(member)) {
        is_member[g][index(leaf->id)] = true;
        is_member.back()[index(leaf->id)] = true;
        group_of[index(leaf->id)] = g;
      }
    }
  }
}

void Ledger::clear() {
  std::ranges::fill(amounts, 0.0);
  std::ranges::fill(services, ServiceTotals{});
  std::ranges::fill(groups, GroupTotals{});
  first_violations = {};
  has_single_outage = has_single_loss = false;
}

void Ledger::count(std::size_t harm, const Account& account, double amount) {
  amounts[harm] += account.weight * amount;
  if (account.holder == kTrunk || !(amount > 0)) return;
  auto sum = std::ranges::find(of_branch, harm, &BranchHarm::harm);
  if (sum == of_branch.end()) sum = of_branch.insert(sum, {harm});
  sum->amount += amount;
  sum->weighted += account.weight * amount;
}

CutSet Ledger::largest_impaired_group(const ImpairedParts& impaired) const {
  const std::vector<ImpairedParts::Part>& parts = impaired.all();
  CutSet members;
  for (auto first = parts.begin(); std::ssize(members) < parts.end() - first; ++first) {
    if (impaired.is_surge(first->part)) continue;
    const auto is_peer = [&](const ImpairedParts::Part& part) {
      return group_of[part.part] == group_of[first->part];
    };
    if (std::count_if(first, parts.end(), is_peer) <= std::ssize(members)) continue;
    members.clear();
    for (const ImpairedParts::Part& part : parts) {
      if (is_peer(part)) members.push_back(part.part);
    }
  }
  std::ranges::sort(members);
  return members;
}

void Ledger::add_surges(std::size_t harm, const ImpairedParts& impaired, CutSet& parts) const {
  CutSet surges;
  for (const std::uint32_t trigger : sources.rare_surges()) {
    const std::uint32_t part = sources.components() + trigger;
    if (impaired.owner_of(part) && !std::ranges::binary_search(parts, part)) surges.push_back(part);
  }
  if (surges.empty() || is_known(harm, parts)) return;
  parts.insert(parts.end(), surges.begin(), surges.end());
  std::ranges::sort(parts);
}

Owner Account::owner_of(const CutSet& parts, const ImpairedParts& impaired) const {
  if (parts.size() < 2) return kTrunk;
  Owner oldest = kNever;
  for (const std::uint32_t part : parts) {
    oldest = std::min(oldest, impaired.owner_of(part).value_or(kBeforeTheRun));
  }
  return oldest > owners_after_s ? oldest : kTrunk;
}

void Account::violate(Objective objective, Owner owner, Ledger& ledger) {
  const auto i = static_cast<std::size_t>(objective);
  if (!std::exchange(violated[i], true) && owner == holder) ledger.first_violations[i] += weight;
}

SlotId root_of(const Causes& causes, std::uint32_t cause) {
  SlotId root = kNone<SlotId>;
  causes.share_out(cause, [&](std::uint32_t slot, double) { root = SlotId(slot); });
  return root;
}

}  // namespace nines
