#include "models/compiled/pool_layout.hpp"

#include <cmath>
#include <numeric>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"

namespace nines {
namespace {

// After this many draws for one placement group, the disks are tried in turn.
constexpr std::uint64_t kMaxPlacementDraws = 1'000;
// The balancer leaves a disk with up to this many pieces above its share (upmap_max_deviation).
constexpr double kToleratedExtraPieces = 5.0;

}  // namespace

PoolLayout::PoolLayout(std::vector<Disk> disks, RedundancyScheme scheme, std::size_t group_count)
    : disks_(std::move(disks)),
      scheme_(scheme),
      group_count_(group_count),
      groups_by_disk_(disks_.size()) {
  double total_bytes = 0.0;
  for (const Disk& disk : disks_) {
    cumulative_bytes_.push_back(total_bytes += disk.size_bytes);
    domain_count_ = std::max<std::size_t>(domain_count_, disk.domain + 1);
  }
  CHECK(std::cmp_greater_equal(domain_count_, scheme_.width()), "{} domains are too few",
        domain_count_);
  usable_bytes_ = usable_bytes([](std::uint32_t) { return true; });
  for (std::uint32_t group = 0; group < group_count; ++group) {
    Pieces pieces;
    complete(group, 0, {}, pieces);
    for (const std::uint32_t disk : pieces) {
      home_disks_.push_back(disk);
      groups_by_disk_[disk].push_back(group);
    }
  }
}

PoolLayout PoolLayout::of_blocks(std::vector<Disk> disks, RedundancyScheme scheme,
                                 double block_bytes, double data_bytes) {
  PoolLayout layout(std::move(disks), scheme, 0);
  const double count =
      std::ceil(std::min(data_bytes, layout.usable_bytes_) / (block_bytes * scheme.data_pieces));
  layout.group_count_ = static_cast<std::size_t>(std::clamp(count, 1.0, 1e15));
  std::vector<BlockPlacement::Disk> places;
  for (const Disk& disk : layout.disks_) places.push_back({disk.domain, disk.rack});
  layout.blocks_.emplace(std::move(places), scheme.data_pieces, scheme.width(), count);
  return layout;
}

void PoolLayout::for_each_worst_hit_block(std::uint32_t disk, const DiskList& missing,
                                          const DiskList& moved,
                                          const std::function<void(const Pieces&)>& visit) const {
  const auto may_join = [&](const Pieces& pieces, std::uint32_t d) {
    return std::ssize(pieces) < scheme_.width() && blocks_->may_join(pieces, d) &&
           !std::ranges::binary_search(moved, d);
  };
  Pieces pieces{disk};
  for (const std::uint32_t d : missing) {
    if (may_join(pieces, d)) pieces.push_back(d);
  }
  visit(pieces);
  for (std::uint32_t d = 0; d < disks_.size(); ++d) {
    if (!may_join(pieces, d)) continue;
    pieces.push_back(d);
    visit(pieces);
    pieces.pop_back();
  }
}

std::span<const std::uint32_t> PoolLayout::home_disks(std::size_t group) const {
  const auto width = static_cast<std::size_t>(scheme_.width());
  return std::span(home_disks_).subspan(group * width, width);
}

void PoolLayout::complete(std::size_t group, std::uint64_t first_draw, const DiskList& moved,
                          Pieces& pieces) const {
  std::size_t disk = 0;
  for (std::uint64_t draw = 0;
       std::ssize(pieces) < scheme_.width() && draw < kMaxPlacementDraws + disks_.size(); ++draw) {
    if (draw < kMaxPlacementDraws) {
      const double u = to_uniform(hash_mix(hash_mix(group + 1), first_draw + draw));
      const auto found = std::ranges::lower_bound(cumulative_bytes_, u * cumulative_bytes_.back());
      disk = static_cast<std::size_t>(found - cumulative_bytes_.begin());
    } else {
      disk = (disk + 1) % disks_.size();
    }
    const auto shares_domain = [&](std::uint32_t other) {
      return disks_[other].domain == disks_[disk].domain;
    };
    if (std::ranges::none_of(pieces, shares_domain) && !std::ranges::binary_search(moved, disk))
      pieces.push_back(static_cast<std::uint32_t>(disk));
  }
}

PoolLayout::Pieces PoolLayout::pieces_of(std::size_t group, const DiskList& moved) const {
  Pieces pieces;
  for (const std::uint32_t disk : home_disks(group)) {
    if (!std::ranges::binary_search(moved, disk)) pieces.push_back(disk);
  }
  if (std::ssize(pieces) < scheme_.width()) complete(group, kMaxPlacementDraws, moved, pieces);
  return pieces;
}

void PoolLayout::for_each_group_on(const DiskList& disks, const DiskList& missing,
                                   const DiskList& moved,
                                   const std::function<void(const Pieces&)>& visit) const {
  const auto is_moved = [&](std::uint32_t d) { return std::ranges::binary_search(moved, d); };
  const auto is_wanted = [&](std::uint32_t d) {
    return std::ranges::binary_search(disks, d) && !is_moved(d);
  };
  for (const std::uint32_t disk : disks) {
    if (is_moved(disk)) continue;
    if (blocks_) for_each_worst_hit_block(disk, missing, moved, visit);
    for (const std::uint32_t group : groups_by_disk_[disk]) visit(pieces_of(group, moved));
  }
  if (std::ranges::none_of(disks, is_wanted)) return;
  for (const std::uint32_t from : moved) {
    for (const std::uint32_t group : groups_by_disk_[from]) {
      const std::span<const std::uint32_t> home = home_disks(group);
      if (*std::ranges::find_if(home, is_moved) != from || std::ranges::any_of(home, is_wanted))
        continue;
      if (const Pieces pieces = pieces_of(group, moved); std::ranges::any_of(pieces, is_wanted))
        visit(pieces);
    }
  }
}

bool PoolLayout::any_group_lacks_more_than(int limit, const DiskList& missing,
                                           const DiskList& moved) const {
  if (blocks_) return blocks_->has_pieces_on(limit + 1, {missing.data(), missing.size()});
  // A placement group has at most one piece in each domain, which decides most states.
  Pieces domains;
  for (std::size_t i = 0; i < missing.size() && std::ssize(domains) <= limit; ++i) {
    if (!contains(domains, disks_[missing[i]].domain)) domains.push_back(disks_[missing[i]].domain);
  }
  if (std::ssize(domains) <= limit) return false;
  const auto is_missing = [&](std::uint32_t d) { return std::ranges::binary_search(missing, d); };
  // By placement group: its pieces that are missing or have moved. All 0 between calls.
  thread_local std::vector<std::uint8_t> absent_counts;
  if (absent_counts.size() < group_count_) absent_counts.resize(group_count_);
  std::uint8_t* const counts = absent_counts.data();
  DiskList absent = missing;
  absent.insert(absent.end(), moved.begin(), moved.end());
  bool is_found = false;
  std::size_t counted = 0;
  for (; counted < absent.size() && !is_found; ++counted) {
    for (const std::uint32_t group : groups_by_disk_[absent[counted]]) {
      if (++counts[group] == limit + 1 && !is_found)
        is_found = std::ranges::count_if(pieces_of(group, moved), is_missing) > limit;
    }
  }
  for (std::size_t i = 0; i < counted; ++i) {
    for (const std::uint32_t group : groups_by_disk_[absent[i]]) counts[group] = 0;
  }
  return is_found;
}

double PoolLayout::share_of_groups_lacking(int count, std::uint32_t disk, const DiskList& missing,
                                           const DiskList& moved) const {
  if (std::ssize(missing) < count) return 0.0;
  if (blocks_) return blocks_->share_with_pieces_on(count, disk, {missing.data(), missing.size()});
  const auto is_missing = [&](std::uint32_t d) { return std::ranges::binary_search(missing, d); };
  double groups = 0.0;
  for_each_group_on({disk}, missing, moved, [&](const Pieces& pieces) {
    groups += std::ranges::count_if(pieces, is_missing) >= count ? 1.0 : 0.0;
  });
  return groups / static_cast<double>(group_count_);
}

double PoolLayout::usable_bytes(const DiskTest& is_in_use) const {
  boost::container::small_vector<double, 128> bytes_by_domain(domain_count_, 0.0);
  for (std::uint32_t d = 0; d < disks_.size(); ++d) {
    if (is_in_use(d)) bytes_by_domain[disks_[d].domain] += disks_[d].size_bytes;
  }
  const auto width = static_cast<std::ptrdiff_t>(scheme_.width());
  std::partial_sort(bytes_by_domain.begin(), bytes_by_domain.begin() + width, bytes_by_domain.end(),
                    std::greater());
  // Each domain that is too large to fill takes a piece of every group; the others share the rest.
  for (auto first = bytes_by_domain.begin();; ++first) {
    const auto pieces_left = static_cast<double>(width - (first - bytes_by_domain.begin()));
    const double bytes_per_piece = std::accumulate(first, bytes_by_domain.end(), 0.0) / pieces_left;
    if (*first <= bytes_per_piece) return bytes_per_piece * scheme_.data_pieces;
  }
}

/// The number of pieces on a disk is binomial. The maximum of n such counts is estimated as the
/// mean plus sqrt(2 ln n) standard deviations, for the smallest disk, whose fill varies most. The
/// balancer limits the excess in a healthy pool, but does not run during a rebuild.
double PoolLayout::imbalance(const DiskTest& is_in_use) const {
  double smallest_bytes = HUGE_VAL;
  double in_use = 0.0;
  for (std::uint32_t d = 0; d < disks_.size(); ++d) {
    if (!is_in_use(d)) continue;
    smallest_bytes = std::min(smallest_bytes, disks_[d].size_bytes);
    in_use += 1.0;
  }
  const double bytes_left = usable_bytes(is_in_use);
  if (bytes_left == 0) return 1.0;
  const auto groups = static_cast<double>(group_count_);
  const auto mean_pieces = [&](double usable) {
    return groups * std::min(1.0, smallest_bytes * scheme_.data_pieces / usable);
  };
  const double pieces = mean_pieces(bytes_left);
  const double received = pieces - mean_pieces(usable_bytes_);
  // After a failure, the maximum is taken over all pairs of a disk and a failed domain.
  const double sample_count = in_use * (received > 0 ? static_cast<double>(domain_count_) : 1.0);
  const auto excess = [&](double variance) {
    return std::sqrt(2.0 * std::log(sample_count) * variance);
  };
  const double unbalanced = excess(pieces * (1.0 - pieces / groups));
  const double balanced = kToleratedExtraPieces + excess(received * (1.0 - 1.0 / in_use));
  return 1.0 + std::min({unbalanced, balanced, groups - pieces}) / pieces;
}

double PoolLayout::fill_of_fullest_disk(double data_bytes, const DiskTest& is_in_use) const {
  const double bytes = usable_bytes(is_in_use);
  return bytes == 0 ? HUGE_VAL : data_bytes == 0 ? 0.0 : imbalance(is_in_use) * data_bytes / bytes;
}

}  // namespace nines
