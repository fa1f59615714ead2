#include "studies/planning/search/search_space.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/editing/changes/differences.hpp"
#include "topologies/editing/operations/replication_edits.hpp"

namespace nines {
namespace {

/// Some changes pay only with another size of the tier: a synchronous pair needs a third member,
/// and larger servers replace several smaller ones.
std::vector<ChangeSteps> with_other_sizes(const ChangeGenerator& generator, const Topology& design,
                                          const Tier& tier, const ChangeSteps& steps) {
  std::vector<ChangeSteps> combined;
  const std::size_t size = tier.members.size();
  if (steps.front().kind == ChangeStep::Kind::set_type) {
    for (const std::size_t other : {(size + 2) / 3, (size + 1) / 2, size - 1, size + 1, 2 * size}) {
      if (other > 0) append(combined.emplace_back(steps), generator.resize(design, tier, other));
    }
  } else if (steps.front().value == "synchronous" && size == 2) {
    for (const std::string& domain : generator.domains_for(design, tier)) {
      combined.push_back({{ChangeStep::Kind::add, tier.members.back()->name, domain}});
      append(combined.back(), steps);
    }
  }
  return combined;
}

/// The `lag` of a stream is a fact about the way to its replica, which no purchase of servers
/// changes. It holds for that replica, and for any other in its domain, unless the primary is
/// there.
bool keeps_lags_of_streams(const Topology& today, const TopologyGroup& stated,
                           const Topology& design, const TopologyGroup& group) {
  for (const ReplicaFeed& slow : replica_feeds(today, stated)) {
    if (slow.lag_of_stream().empty()) continue;
    const std::string site = home_domain(today, *slow.replica);
    const bool is_remote =
        site != home_domain(today, today.components[stated.component_members().front()]);
    for (const ReplicaFeed& feed : replica_feeds(design, group)) {
      const bool takes_that_way = feed.replica->name == slow.replica->name ||
                                  (is_remote && home_domain(design, *feed.replica) == site);
      if (takes_that_way && feed.lag_of_stream() != slow.lag_of_stream()) return false;
    }
  }
  return true;
}

}  // namespace

SearchSpace::SearchSpace(std::shared_ptr<OrderLadder> ladder)
    : ladder_(std::move(ladder)),
      generator_(ladder_->at(0) != nullptr ? *ladder_->at(0)->design : ladder_->file()) {}

std::vector<SearchMove> SearchSpace::keeping_sizes(const SearchedDesign& design,
                                                   std::vector<SearchMove> moves) const {
  const std::vector<Tier> tiers = find_tiers(*design.loaded->topology);
  const auto changes_size = [&](const ChangeStep& step) {
    // A witness would be one more host.
    const bool is_witness = step.kind == ChangeStep::Kind::add_witness;
    return is_sized(is_witness
                        ? std::ranges::find(tiers, step.target, &Tier::name)->members.front()->name
                        : step.target);
  };
  std::erase_if(
      moves, [&](const SearchMove& move) { return std::ranges::any_of(move.steps, changes_size); });
  return moves;
}

std::vector<SearchMove> SearchSpace::small_moves(const SearchedDesign& design) const {
  if (!has_moves()) return {};
  const Topology& topology = *design.loaded->topology;
  std::vector<SearchMove> moves;
  for (const Tier& tier : find_tiers(topology)) {
    for (const ChangeSteps& steps : generator_.changes_of(topology, tier)) {
      if (steps.empty() || (steps.front().kind == ChangeStep::Kind::set_mode && !values_data_))
        continue;
      // An array without a backup is restored too, so only the data would gain.
      if (steps.front().kind == ChangeStep::Kind::add_backup && !values_data_ &&
          tier.group->policy->is_disk_array)
        continue;
      moves.push_back({steps, tier.name});
      if (!tier.is_resizable) continue;
      for (ChangeSteps& both : with_other_sizes(generator_, topology, tier, steps))
        moves.push_back({std::move(both), tier.name});
    }
  }

  return keeping_sizes(design, std::move(moves));
}

std::vector<SearchMove> SearchSpace::large_moves(const SearchedDesign& design) const {
  constexpr std::size_t kMaxFixes = 12;
  if (!has_moves()) return {};
  std::vector<SearchMove> moves;
  for (const auto& [name, reason] : structural_spofs(*design.loaded->topology)) {
    if (moves.size() < kMaxFixes) moves.push_back({generator_.smallest_fix(*design.loaded, name)});
  }
  // A copy of a domain is a site or rack that the file does not offer.
  std::erase_if(moves, [](const SearchMove& move) {
    return move.steps.empty() || move.steps.front().target.starts_with("domain:");
  });
  for (ChangeSteps& steps : generator_.layouts(*design.loaded->topology))
    moves.push_back({std::move(steps)});
  return keeping_sizes(design, std::move(moves));
}

bool SearchSpace::allows(const SearchedDesign& design) const {
  const std::vector<Tier> tiers = find_tiers(*design.loaded->topology);
  const Topology& today = *generator_.today().topology;
  return std::ranges::all_of(find_tiers(today), [&](const Tier& old) {
    const auto tier = std::ranges::find(tiers, old.name, &Tier::name);
    if (tier == tiers.end()) return true;
    const bool has_own_size = is_sized(old.members.front()->name);
    if (!has_own_size && tier->members.size() < old.members.size() &&
        !why_not_shrunk(today, old).empty())
      return false;
    if (old.group == nullptr) return true;
    if (!keeps_lags_of_streams(today, *old.group, *design.loaded->topology, *tier->group))
      return false;
    if (!values_data_ && tier->group->backup_keepers.size() < old.group->backup_keepers.size())
      return false;
    return has_own_size || tier->members.size() == old.members.size() || may_resize(old);
  });
}

}  // namespace nines
