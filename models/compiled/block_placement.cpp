#include "models/compiled/block_placement.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include <boost/container/small_vector.hpp>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"

namespace nines {

BlockPlacement::BlockPlacement(std::vector<Disk> disks, int data_pieces, int width,
                               double block_count)
    : disks_(std::move(disks)),
      rack_count_(std::ranges::max(disks_, {}, &Disk::rack).rack + 1),
      block_count_(block_count) {
  const auto racks = static_cast<int>(rack_count_);
  const bool is_replicated = data_pieces == 1;
  max_pieces_per_rack_ = racks == 1      ? width
                         : is_replicated ? std::clamp(width - 1, 1, (width - 1) / racks + 2)
                                         : (width + racks - 1) / racks;
  max_racks_ = is_replicated && width > 2 ? width - 1 : width;

  // Counts the sets of each size along seeded random paths (Knuth's estimator).
  constexpr int kPaths = 32;
  std::vector<double> set_counts(static_cast<std::size_t>(width) + 1);
  std::vector<std::uint32_t> choices;
  for (std::uint64_t path = 1; path <= kPaths; ++path) {
    DiskSet set;
    for (double count = 1.0; std::ssize(set) < width; set_counts[set.size()] += count / kPaths) {
      choices.resize(disks_.size());
      std::iota(choices.begin(), choices.end(), 0U);
      std::erase_if(choices, [&](std::uint32_t disk) { return !may_join(set, disk); });
      if (choices.empty()) break;
      set.push_back(choices[hash_mix(hash_mix(path), set.size()) % choices.size()]);
      count *= static_cast<double>(choices.size()) / static_cast<double>(set.size());
    }
  }
  double sets_per_block = 1.0;
  share_per_set_.push_back(1.0);
  for (int size = 1; size <= width; ++size) {
    sets_per_block *= (width - size + 1.0) / size;
    share_per_set_.push_back(sets_per_block /
                             std::max(sets_per_block, set_counts[static_cast<std::size_t>(size)]));
  }
}

bool BlockPlacement::may_join(const DiskSet& set, std::uint32_t disk) const {
  DiskSet racks{disks_[disk].rack};
  int in_same_rack = 0;
  for (const std::uint32_t other : set) {
    if (disks_[other].host == disks_[disk].host) return false;
    in_same_rack += disks_[other].rack == disks_[disk].rack ? 1 : 0;
    if (!contains(racks, disks_[other].rack)) racks.push_back(disks_[other].rack);
  }
  return in_same_rack < max_pieces_per_rack_ && std::ssize(racks) <= max_racks_;
}

bool BlockPlacement::may_have_pieces_on(int count, Disks disks) const {
  boost::container::small_vector<std::uint32_t, 64> hosts;
  boost::container::small_vector<int, 64> pieces_by_rack(rack_count_, 0);
  for (const std::uint32_t d : disks) {
    int& pieces = pieces_by_rack[disks_[d].rack];
    if (pieces == max_pieces_per_rack_ || contains(hosts, disks_[d].host)) continue;
    hosts.push_back(disks_[d].host);
    ++pieces;
  }
  return std::ssize(hosts) >= count &&
         (count <= max_racks_ || std::ranges::max(pieces_by_rack) > 1);
}

template <class Visit>
bool BlockPlacement::any_completion(DiskSet& set, int count, Disks disks,
                                    const Visit& visit) const {
  if (std::ssize(set) == count) return visit(set);
  for (std::size_t i = 0; i < disks.size(); ++i) {
    if (!may_join(set, disks[i])) continue;
    set.push_back(disks[i]);
    if (any_completion(set, count, disks.subspan(i + 1), visit)) return true;
    set.pop_back();
  }
  return false;
}

bool BlockPlacement::has_pieces_on(int count, Disks disks) const {
  if (!may_have_pieces_on(count, disks)) return false;
  const double blocks_per_set = block_count_ * share_per_set_[static_cast<std::size_t>(count)];
  const double share_of_sets_in_use = -std::expm1(-blocks_per_set);
  DiskSet set;
  return any_completion(set, count, disks, [&](const DiskSet& complete) {
    std::uint64_t hash = 1;
    for (const std::uint32_t disk : complete) hash = hash_mix(hash_mix(hash), disk);
    return to_uniform(hash) < share_of_sets_in_use;
  });
}

double BlockPlacement::share_with_pieces_on(int count, std::uint32_t first, Disks disks) const {
  double share = 0.0;
  DiskSet set{first};
  any_completion(set, count, disks, [&](const DiskSet&) {
    share += share_per_set_[static_cast<std::size_t>(count)];
    return share >= share_per_set_[1];  // all that `first` holds
  });
  return share;
}

}  // namespace nines
