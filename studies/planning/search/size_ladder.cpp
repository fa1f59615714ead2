#include "studies/planning/search/size_ladder.hpp"

#include <algorithm>
#include <cmath>
#include <functional>

#include "engine/base/lists.hpp"
#include "models/mechanisms/hosting/placement.hpp"
#include "topologies/editing/changes/differences.hpp"
#include "topologies/features/replication/fill.hpp"

namespace nines {
namespace {

/// Beyond the fewest hosts that pass. More would only help against failures that no rule names.
constexpr std::size_t kMaxExtraHosts = 2;
/// A size that fails with this many units more than its bound has another fault than its size.
constexpr std::size_t kMaxUnitsBeyondBound = 12;
constexpr std::size_t kMaxCheaperSizesTried = 8;

ArrayScheme scheme_in(const SizedCluster& cluster, const ClusterSize& size, std::size_t a) {
  return cluster.arrays[a].schemes[size.arrays[a].scheme];
}

std::size_t step_of(const SizedCluster& cluster) {
  return cluster.hosts ? cluster.domain_count : 1;
}

/// Returns how many hosts a RAID set survives, if its disks take turns over them.
std::size_t tolerated_hosts(ArrayScheme scheme, std::size_t hosts) {
  return scheme.parity / ((scheme.width() + hosts - 1) / hosts);
}

/// Returns why there is no such design, or nothing.
Message find_misfit(const SizedCluster& cluster, const ClusterSize& size) {
  for (std::size_t a = 0; a < cluster.arrays.size(); ++a) {
    const SizedArray& array = cluster.arrays[a];
    const ArrayScheme scheme = scheme_in(cluster, size, a);
    const std::size_t disks = size.units * size.arrays[a].disks_per_unit;
    if (disks < scheme.width() || (!array.is_pool && disks % scheme.width() != 0))
      return {"{} needs whole sets of {} disks", array.group, scheme.width()};
    if (!array.is_pool && cluster.hosts &&
        tolerated_hosts(scheme, size.units) <
            tolerated_hosts(array.schemes.front(), cluster.hosts->count))
      return {"{} would survive the loss of fewer hosts", array.group};
  }
  return {};
}

/// Returns the numbers of disks that one unit may have in array `a`.
std::vector<std::size_t> disks_per_unit_options(const SizedCluster& cluster, std::size_t a,
                                                std::size_t host_model, ArrayScheme scheme) {
  const SizedArray& array = cluster.arrays[a];
  if (!cluster.hosts) return {array.is_pool ? cluster.domain_count : scheme.width()};
  const std::size_t today = (array.disks.count + cluster.hosts->count - 1) / cluster.hosts->count;
  if (!array.is_variable) return {today};
  std::vector<std::size_t> options;
  for (std::size_t n = 1; n <= cluster.hosts->models[host_model].disk_bays.value_or(today); ++n)
    options.push_back(n);
  return options;
}

/// Returns every combination of models, schemes and disks per unit, with the fewest units.
std::vector<ClusterSize> kinds_of_sizes(const SizedCluster& cluster) {
  std::vector<ClusterSize> kinds;
  const std::size_t units = cluster.has_fixed_host_count ? cluster.hosts->count : cluster.min_hosts;
  for (std::size_t m = 0; m < (cluster.hosts ? cluster.hosts->models.size() : 1); ++m)
    kinds.push_back({units, m});
  for (std::size_t a = 0; a < cluster.arrays.size(); ++a) {
    const SizedArray& array = cluster.arrays[a];
    std::vector<ClusterSize> extended;
    for (const ClusterSize& kind : kinds) {
      for (std::size_t s = 0; s < array.schemes.size(); ++s) {
        for (const std::size_t disks :
             disks_per_unit_options(cluster, a, kind.host_model, array.schemes[s])) {
          for (std::size_t m = 0; m < array.disks.models.size(); ++m)
            extended.emplace_back(kind).arrays.push_back({m, s, disks});
        }
      }
    }
    kinds = std::move(extended);
  }
  std::erase_if(kinds, [&](const ClusterSize& kind) {
    std::size_t disks = 0;
    for (const ArraySize& array : kind.arrays) disks += array.disks_per_unit;
    return cluster.hosts &&
           disks > cluster.hosts->models[kind.host_model].disk_bays.value_or(SIZE_MAX);
  });
  return kinds;
}

/// Among sizes of one price, the scheme as written comes first, and then the safest.
std::vector<std::size_t> order_of_preference(const SizedCluster& cluster, const ClusterSize& size) {
  std::vector<std::size_t> order;
  for (std::size_t a = 0; a < size.arrays.size(); ++a) {
    const ArrayScheme scheme = scheme_in(cluster, size, a);
    append(order, std::vector<std::size_t>{size.arrays[a].scheme == 0 ? 0U : 1U,
                                           SIZE_MAX - scheme.parity, scheme.data});
  }
  return order;
}

bool is_as_safe(const SizedCluster& cluster, const ClusterSize& a, const ClusterSize& b) {
  if (a.host_model != b.host_model || (cluster.hosts && a.units < b.units)) return false;
  for (std::size_t i = 0; i < a.arrays.size(); ++i) {
    const ArrayScheme of_a = scheme_in(cluster, a, i), of_b = scheme_in(cluster, b, i);
    if (a.arrays[i].model != b.arrays[i].model || of_a.parity < of_b.parity ||
        of_a.data > of_b.data)
      return false;
  }
  return true;
}

/// True if `a` has more parity, or more hosts of the same model under schemes that are no wider.
bool is_safer(const SizedCluster& cluster, const ClusterSize& a, const ClusterSize& b) {
  bool has_more_parity = false;
  bool has_more_hosts = cluster.hosts && a.units > b.units && a.host_model == b.host_model;
  for (std::size_t i = 0; i < a.arrays.size(); ++i) {
    const ArrayScheme of_a = scheme_in(cluster, a, i), of_b = scheme_in(cluster, b, i);
    if (of_a.parity < of_b.parity) return false;
    has_more_parity = has_more_parity || of_a.parity > of_b.parity;
    has_more_hosts = has_more_hosts && of_a.width() <= of_b.width();
  }
  return has_more_parity || has_more_hosts;
}

/// Disks take memory and CPUs from their host.
std::vector<std::size_t> key_of_host_load(const ClusterSize& size) {
  std::vector<std::size_t> key{size.host_model};
  for (const ArraySize& array : size.arrays)
    append(key, std::vector{array.model, array.disks_per_unit});
  return key;
}

std::vector<std::size_t> key_of_storage(const ClusterSize& size, std::size_t a) {
  return {a, size.arrays[a].model, size.arrays[a].scheme};
}

std::optional<ClusterSize> with_fewer_hosts(const SizedCluster& cluster, ClusterSize size) {
  if (!cluster.hosts || cluster.has_fixed_host_count ||
      size.units < cluster.min_hosts + step_of(cluster))
    return std::nullopt;
  size.units -= step_of(cluster);
  return size;
}

/// Returns the next smaller size of array `a` with the same hosts, models and parity.
std::optional<ClusterSize> with_fewer_disks(const SizedCluster& cluster, const ClusterSize& own,
                                            std::size_t a) {
  const auto disks_of = [&](const ClusterSize& s) { return s.units * s.arrays[a].disks_per_unit; };
  const ArrayScheme scheme = scheme_in(cluster, own, a);
  std::optional<ClusterSize> best;
  for (ClusterSize kind : kinds_of_sizes(cluster)) {
    const ArraySize array = kind.arrays[a];
    const ArrayScheme other = scheme_in(cluster, kind, a);
    if (kind.host_model != own.host_model || array.model != own.arrays[a].model ||
        other.parity != scheme.parity || (cluster.arrays[a].is_pool && other != scheme))
      continue;
    kind = own;
    kind.arrays[a] = array;
    if (!cluster.hosts) kind.units = (disks_of(own) - 1) / array.disks_per_unit;
    const auto room = [&](const ClusterSize& s) {
      const ArrayScheme code = scheme_in(cluster, s, a);
      return static_cast<double>(disks_of(s) * code.data) / static_cast<double>(code.width());
    };
    if (disks_of(kind) < disks_of(own) && find_misfit(cluster, kind).empty() &&
        (!best || room(kind) > room(*best)))
      best = kind;
  }
  return best;
}

bool retires_owned_parts(const SizedCluster& cluster, const ClusterSize& size) {
  for (std::size_t a = 0; a < size.arrays.size(); ++a) {
    if (cluster.arrays[a].disks.owned > 0 && size.arrays[a].model != 0) return true;
  }
  return cluster.hosts && cluster.hosts->owned > 0 && size.host_model != 0;
}

/// Equal prices must tie, however they were summed.
double rounded_price(double price) { return std::round(1e4 * price); }

}  // namespace

SizeLadder::SizeLadder(LoadResult design, const std::atomic<bool>* interrupted, OwnedModels owned)
    : design_(std::move(design)), interrupted_(interrupted), sizing_(find_sizing(design_)) {
  ladders_.resize(sizing_.clusters.size());
  for (std::size_t c = 0; c < ladders_.size(); ++c) {
    for (ClusterSize& kind : kinds_of_sizes(sizing_.clusters[c])) {
      if (owned == OwnedModels::may_change || !retires_owned_parts(sizing_.clusters[c], kind))
        enqueue(c, std::move(kind));
    }
  }
  if (!ladders_.empty()) open_.emplace(0.0, std::vector<std::size_t>(ladders_.size(), 0));
}

DesignSize SizeLadder::size_of(const LoadResult& design) const {
  DesignSize size;
  for (const SizedCluster& cluster : sizing_.clusters) size.push_back(size_in(design, cluster));
  return size;
}

double SizeLadder::price_per_year(const DesignSize& size) const {
  double price = 0.0;
  for (std::size_t c = 0; c < size.size(); ++c)
    price += yearly_price_of_size(sizing_.clusters[c], size[c]);
  return price;
}

LoadResult SizeLadder::apply(const LoadResult& design, const DesignSize& size) const {
  return with_sizes(design, sizing_.clusters, size, ComputeHash::yes);
}

/// Queues the first size of this kind, from `size.units` on, that can be built.
void SizeLadder::enqueue(std::size_t c, ClusterSize size) {
  const SizedCluster& cluster = sizing_.clusters[c];
  std::size_t parts_per_unit = 1;
  for (const ArraySize& array : size.arrays) parts_per_unit += array.disks_per_unit;
  const std::size_t max_units =
      cluster.has_fixed_host_count ? cluster.hosts->count : kMaxSizedParts / parts_per_unit;
  for (; size.units <= max_units; ++size.units) {
    if ((!cluster.has_fixed_host_count && size.units % step_of(cluster) != 0) ||
        !find_misfit(cluster, size).empty())
      continue;
    ladders_[c].open.emplace(rounded_price(yearly_price_of_size(cluster, size)),
                             order_of_preference(cluster, size), size);
    return;
  }
}

/// Returns a lower bound on the units with which a size of this kind passes.
std::size_t SizeLadder::least_units(std::size_t c, const ClusterSize& size) const {
  const SizedCluster& cluster = sizing_.clusters[c];
  const auto known = [](const auto& bounds, const std::vector<std::size_t>& key) {
    return bounds.contains(key) ? bounds.at(key) : 0.0;
  };
  double least = known(ladders_[c].least_hosts, key_of_host_load(size));
  for (std::size_t a = 0; a < size.arrays.size(); ++a) {
    least = std::max(least, known(ladders_[c].least_disks, key_of_storage(size, a)) /
                                static_cast<double>(size.arrays[a].disks_per_unit));
    const TopologyGroup& group = *std::ranges::find(any_topology_of(design_).groups,
                                                    cluster.arrays[a].group, &TopologyGroup::name);
    if (cluster.hosts && cluster.arrays[a].is_pool && !group.spec.across)
      least = std::max(least, static_cast<double>(scheme_in(cluster, size, a).width()));
  }
  return static_cast<std::size_t>(std::ceil(std::min(least, 1e9) - 1e-6));
}

void SizeLadder::learn_least_sizes(std::size_t c, const ClusterSize& size,
                                   const Topology& topology) {
  const SizedCluster& cluster = sizing_.clusters[c];
  const auto raise = [](double& bound, double value) { bound = std::max(bound, value); };
  for (const Fill& fill : compute_fill(topology)) {
    const double units = static_cast<double>(size.units) * fill.at_end.all_working.share() /
                         topology.rules.utilisation.value_or(1.0);
    const std::string& part = topology.components[fill.first_part].name;
    if (cluster.hosts && part == cluster.hosts->first_name) {
      // More hosts do not relieve one whose own disks fill it.
      const bool is_hopeless =
          !fill.is_shared_by_hosts && units > kRoomTolerance * static_cast<double>(size.units);
      raise(ladders_[c].least_hosts[key_of_host_load(size)], is_hopeless ? HUGE_VAL : units);
    }
    for (std::size_t a = 0; a < size.arrays.size(); ++a) {
      if (part != cluster.arrays[a].disks.first_name) continue;
      raise(ladders_[c].least_disks[key_of_storage(size, a)],
            units * static_cast<double>(size.arrays[a].disks_per_unit));
    }
  }
}

/// Returns the most basic one of the hosts, and of each array.
std::vector<RuleVerdict> SizeLadder::violations_of(const LoadResult& design, std::size_t c) const {
  const Topology& topology = any_topology_of(design);
  const SizedCluster& cluster = sizing_.clusters[c];
  const std::vector<std::string> names = part_names(design, cluster);
  std::vector<RuleVerdict> violations;
  for (const RuleVerdict& verdict : find_size_violations(topology)) {
    if (!verdict.component || !contains(names, topology.components[*verdict.component].name) ||
        std::ranges::count(violations, verdict.component, &RuleVerdict::component) > 0)
      continue;
    // A single server never has a spare host. Keep it, so that the plan reports the broken rule.
    if (verdict.rule != PurchaseRule::spare_hosts || !cluster.hosts || cluster.hosts->count > 1)
      violations.push_back(verdict);
  }
  return violations;
}

bool SizeLadder::passes(std::size_t c, const ClusterSize& size) {
  const LoadResult trial = with_sizes(design_, {sizing_.clusters[c]}, {size}, ComputeHash::no);
  if (!trial.topology && !lacks_only_room(trial)) return false;
  learn_least_sizes(c, size, any_topology_of(trial));
  // Only the other clusters, which still have the size of the file, may lack room.
  return (trial.topology || ladders_.size() > 1) && violations_of(trial, c).empty();
}

const ClusterSize* SizeLadder::passing_size(std::size_t c, std::size_t position) {
  const SizedCluster& cluster = sizing_.clusters[c];
  ClusterLadder& ladder = ladders_[c];
  while (position >= ladder.passing.size()) {
    if (ladder.open.empty() || (interrupted_ != nullptr && *interrupted_)) return nullptr;
    ClusterSize size = std::get<ClusterSize>(ladder.open.extract(ladder.open.begin()).value());
    const auto is_as_safe_as_it = [&](const ClusterSize& cheaper) {
      return is_as_safe(cluster, cheaper, size);
    };
    const auto has_far_fewer_hosts = [&](ClusterSize cheaper) {
      const std::size_t most = cheaper.units + kMaxExtraHosts * step_of(cluster);
      cheaper.units = size.units;
      return size.units > most && is_as_safe_as_it(cheaper);
    };
    const bool is_redundant = std::ranges::any_of(ladder.passing, is_as_safe_as_it);
    if ((is_redundant && !cluster.hosts) ||
        std::ranges::any_of(ladder.passing, has_far_fewer_hosts))
      continue;
    if (!is_redundant && size.units >= least_units(c, size) && passes(c, size))
      ladder.passing.push_back(size);
    const std::size_t least = least_units(c, size);
    const auto spares =
        static_cast<std::size_t>(any_topology_of(design_).rules.spare_hosts.value_or(0));
    if (size.units >= 2 * (least + spares) + kMaxUnitsBeyondBound) continue;
    size.units = std::max(size.units + 1, least);
    enqueue(c, std::move(size));
  }
  return &ladder.passing[position];
}

std::optional<DesignSize> SizeLadder::at(std::size_t position) {
  const auto size_at = [&](const std::vector<std::size_t>& positions) {
    DesignSize size;
    for (std::size_t c = 0; c < positions.size(); ++c) {
      if (const ClusterSize* const passing = passing_size(c, positions[c]))
        size.push_back(*passing);
    }
    return size.size() == positions.size() ? std::optional(size) : std::nullopt;
  };
  while (position >= listed_.size()) {
    // The successors of the last size are priced only now, because that takes trials.
    for (std::size_t c = 0; c < last_listed_.size(); ++c) {
      std::vector<std::size_t> next = last_listed_;
      ++next[c];
      const std::optional<DesignSize> size = size_at(next);
      if (size && reached_.insert(next).second)
        open_.emplace(rounded_price(price_per_year(*size)), next);
    }
    if (open_.empty()) return std::nullopt;
    last_listed_ = open_.extract(open_.begin()).value().second;
    const std::optional<DesignSize> size = size_at(last_listed_);
    if (!size) return std::nullopt;
    listed_.push_back(*size);
  }
  return listed_[position];
}

std::optional<LoadResult> SizeLadder::next_cheaper(const LoadResult& design) const {
  const DesignSize own = size_of(design);
  const double own_price = rounded_price(price_per_year(own));
  std::vector<std::pair<double, DesignSize>> cheaper;
  const auto consider = [&](std::size_t c, const ClusterSize& of_cluster) {
    DesignSize size = own;
    size[c] = of_cluster;
    const double price = rounded_price(price_per_year(size));
    if (price < own_price && find_misfit(sizing_.clusters[c], of_cluster).empty())
      cheaper.emplace_back(price, size);
  };
  for (std::size_t c = 0; c < own.size(); ++c) {
    const SizedCluster& cluster = sizing_.clusters[c];
    for (std::size_t a = 0; a < cluster.arrays.size(); ++a) {
      if (const std::optional<ClusterSize> fewer = with_fewer_disks(cluster, own[c], a))
        consider(c, *fewer);
    }
    for (ClusterSize kind : kinds_of_sizes(cluster)) {
      const auto is_like_own = [](const ArraySize& a, const ArraySize& b) {
        return a.scheme == b.scheme && a.model != b.model;
      };
      kind.units = own[c].units;
      if (kind.host_model == own[c].host_model &&
          std::ranges::equal(kind.arrays, own[c].arrays, is_like_own))
        consider(c, kind);
    }
    if (const std::optional<ClusterSize> fewer = with_fewer_hosts(cluster, own[c]))
      consider(c, *fewer);
  }
  std::ranges::sort(cheaper, std::greater<>());
  for (const auto& [price, size] : first_n(cheaper, kMaxCheaperSizesTried)) {
    if (LoadResult trial = apply(design, size); trial.topology) return trial;
  }
  return std::nullopt;
}

std::vector<DesignSize> SizeLadder::next_safer(const LoadResult& design) {
  constexpr std::size_t kMaxPositionsTried = 24;
  const DesignSize own = size_of(design);
  std::vector<DesignSize> safer;
  for (std::size_t c = 0; c < own.size(); ++c) {
    const SizedCluster& cluster = sizing_.clusters[c];
    for (std::size_t p = 0; p < kMaxPositionsTried && passing_size(c, p) != nullptr; ++p) {
      const ClusterSize& size = *passing_size(c, p);
      if (yearly_price_of_size(cluster, size) <= yearly_price_of_size(cluster, own[c]) ||
          !is_safer(cluster, size, own[c]))
        continue;
      safer.emplace_back(own)[c] = size;
      break;
    }
  }
  return safer;
}

Message SizeLadder::why_not(const LoadResult& design, std::size_t c,
                            const ClusterSize& size) const {
  const SizedCluster& cluster = sizing_.clusters[c];
  if (Message misfit = find_misfit(cluster, size); !misfit.empty()) return misfit;
  const LoadResult trial = with_sizes(design, {cluster}, {size}, ComputeHash::no);
  if (trial.topology || lacks_only_room(trial)) {
    std::vector<Message> reasons;
    for (const RuleVerdict& broken : violations_of(trial, c))
      reasons.push_back({"{} ({})", broken.finding, broken.name});
    if (!reasons.empty()) return join_steps(reasons);
  }
  if (!trial.errors.empty()) return trial.errors.front().message;
  return "the rules hold, but an objective or the cost of outages decides";
}

std::vector<Message> SizeLadder::explain_size(const LoadResult& design) const {
  std::vector<Message> reasons;
  const DesignSize own = size_of(design);
  for (std::size_t c = 0; c < own.size(); ++c) {
    const SizedCluster& cluster = sizing_.clusters[c];
    if (const std::optional<ClusterSize> fewer = with_fewer_hosts(cluster, own[c]))
      reasons.push_back({"with {} hosts, {}", fewer->units, why_not(design, c, *fewer)});
    for (std::size_t a = 0; a < cluster.arrays.size(); ++a) {
      const std::optional<ClusterSize> fewer = with_fewer_disks(cluster, own[c], a);
      if (!fewer) continue;
      reasons.push_back({"with {} disks, {}", fewer->units * fewer->arrays[a].disks_per_unit,
                         why_not(design, c, *fewer)});
    }
  }
  return reasons;
}

std::optional<LoadResult> with_enough_room(const LoadResult& design, OwnedModels owned) {
  SizeLadder ladder(design, nullptr, owned);
  const std::optional<DesignSize> size = ladder.at(0);
  if (!size) return std::nullopt;
  LoadResult sized = ladder.apply(design, *size);
  return sized.topology ? std::optional(std::move(sized)) : std::nullopt;
}

}  // namespace nines
