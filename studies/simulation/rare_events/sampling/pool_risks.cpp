// The part of `FailureSets` that describes storage pools and rings.
#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "models/mechanisms/replication/key_ring.hpp"
#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

namespace nines {
namespace {

/// Returns about which share of the sets of `size` disks have a placement group in common.
double share_of_sets_with_common_data(const PoolLayout& layout, std::size_t size) {
  auto groups_per_set = static_cast<double>(layout.group_count());
  for (std::size_t i = 0; i < size; ++i) {
    groups_per_set *= (layout.scheme().width() - static_cast<double>(i)) /
                      static_cast<double>(layout.disks().size() - i);
  }
  return -std::expm1(-groups_per_set);
}

}  // namespace

void FailureSets::add_pool_risks(const System& system, std::size_t g) {
  const std::shared_ptr<const StoragePool> pool = system.groups[g].pool;
  const auto add_risk = [&](int lost_pieces, int destroyed_pieces,
                            std::vector<std::size_t> impacts) {
    const auto size = static_cast<std::size_t>(lost_pieces);
    if (size < 2) return;
    const ModeFilter filter =
        destroyed_pieces == lost_pieces ? ModeFilter::data_destroying : ModeFilter::all;
    PoolRisk risk{pool,
                  {{{{}, size}}, std::move(impacts), filter},
                  share_of_sets_with_common_data(*pool->layout, size),
                  static_cast<std::size_t>(destroyed_pieces)};
    for (std::uint32_t d = 0; d < pool->disks.size(); ++d) {
      CutSet& carriers = risk.carriers_by_disk.emplace_back();
      for (const CompiledComponent* const carrier : pool->disks[d].carriers) {
        const auto element = static_cast<std::uint32_t>(carrier->id);
        if (filter == ModeFilter::all ? modes_by_element_[element].empty()
                                      : can_destroy_data_[element] == 0)
          continue;
        carriers.push_back(element);
        risk.disks_by_carrier[element].push_back(d);
        pool_set_sizes_[element] = std::max(pool_set_sizes_[element], size);
      }
    }
    for (const auto& [element, disks] : risk.disks_by_carrier)
      risk.sets.terms[0].pool.push_back(element);
    if (risk.disks_by_carrier.size() >= size) pool_risks_.push_back(std::move(risk));
  };
  std::vector<std::size_t> outages;
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    if (contains(system.services[s].group_indices, g))
      outages.push_back(ImpactIndexer::downtime_index(s));
  }
  const RedundancyScheme& scheme = pool->layout->scheme();
  const int spare_pieces = scheme.width() - scheme.min_healthy;
  add_risk(spare_pieces + 1, 0, std::move(outages));
  const std::size_t data_loss = impact_indexer_.data_loss_index(g);
  add_risk(scheme.parity_pieces + 1, scheme.parity_pieces + 1, {data_loss});
  if (spare_pieces > 0 && pool->disks.front().is_current != kNone<SignalId>)
    add_risk(scheme.parity_pieces + 1, scheme.parity_pieces + 1 - spare_pieces, {data_loss});
}

/// With more racks than replicas, the threshold includes harmless sets within a rack.
void FailureSets::add_loss_of_keys(const KeyRing& ring, std::size_t g) {
  const ReplicaPlacement& placement = ring.placement;
  const auto replicas = static_cast<std::size_t>(placement.replicas);
  const bool needs_each_rack = placement.rack_sizes.size() == replicas;
  Threshold sets{{}, {impact_indexer_.data_loss_index(g)}, ModeFilter::data_destroying};
  sets.terms.resize(needs_each_rack ? replicas : 1, {{}, needs_each_rack ? 1 : replicas});
  for (std::size_t m = 0; m < ring.members.size(); ++m) {
    const auto element = static_cast<std::uint32_t>(ring.members[m].component->id);
    const auto rack = static_cast<std::size_t>(placement.rack_of_member[m]);
    if (can_destroy_data(element)) sets.terms[needs_each_rack ? rack : 0].pool.push_back(element);
  }
  for (Threshold::Term& term : sets.terms) {
    if (term.pool.size() < term.count) return;
    std::ranges::sort(term.pool);
  }
  if (replicas > 1) add_thresholds({std::move(sets)});
}

bool FailureSets::is_part_of_pool_risk(const CutSet& elements, const PoolRisk& risk) const {
  const auto is_carrier = [&](std::uint32_t e) { return risk.disks_by_carrier.contains(e); };
  return elements.size() == risk.sets.size() && std::ranges::all_of(elements, is_carrier);
}

/// The more of the impairments are those of whole hosts, the more combinations share data.
void FailureSets::update_probability(PoolRisk& risk) const {
  update_probability(risk.sets);
  double all = 0.0;
  double of_disks = 0.0;
  double destroying = 0.0;
  for (const auto& [element, disks] : risk.disks_by_carrier) {
    const double share = expected_impaired_share_of_window(element, kYear_s, risk.sets.filter);
    all += share;
    of_disks += disks.size() == 1 ? share : 0.0;
    if (can_destroy_data(element)) {
      destroying +=
          expected_impaired_share_of_window(element, kYear_s, ModeFilter::data_destroying);
    }
  }
  if (!(all > 0)) return;
  risk.sets.probability *= std::pow(risk.share_of_disk_combinations, of_disks / all) *
                           std::pow(destroying / all, static_cast<double>(risk.destroyed_pieces));
}

}  // namespace nines
