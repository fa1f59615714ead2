// The placement of HDFS: each block picks its own disks, so most sets of disks that obey the rule
// for racks share a block. There are too many blocks to list, so a hash decides which sets do.
//
// Apache Hadoop 3.3, HDFS Architecture, "Replica Placement"; BlockPlacementPolicyDefault, and
// BlockPlacementPolicyRackFaultTolerant for erasure codes.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include <boost/container/static_vector.hpp>

namespace nines {

class BlockPlacement {
 public:
  struct Disk {
    std::uint32_t host = 0;  ///< no block has two pieces in one host
    std::uint32_t rack = 0;
  };
  using DiskSet = boost::container::static_vector<std::uint32_t, 32>;
  using Disks = std::span<const std::uint32_t>;  ///< indices, in ascending order

  /// Hosts and racks must be numbered from 0 without gaps.
  BlockPlacement(std::vector<Disk> disks, int data_pieces, int width, double block_count);

  const std::vector<Disk>& disks() const { return disks_; }
  int max_pieces_per_rack() const { return max_pieces_per_rack_; }
  int max_racks() const { return max_racks_; }

  /// True if the rules let a block that is on `set` be on `disk` too.
  bool may_join(const DiskSet& set, std::uint32_t disk) const;
  /// True if the rules let a block have `count` pieces on `disks`.
  bool may_have_pieces_on(int count, Disks disks) const;
  /// True if one of the blocks has `count` pieces on `disks`.
  bool has_pieces_on(int count, Disks disks) const;
  /// Returns the expected share of the blocks with `count` pieces on `disks`, `first` among them.
  double share_with_pieces_on(int count, std::uint32_t first, Disks disks) const;

 private:
  /// Calls `visit` for each way to fill `set` up to `count` from `disks`, until it returns true.
  template <class Visit>
  bool any_completion(DiskSet& set, int count, Disks disks, const Visit& visit) const;

  std::vector<Disk> disks_;
  std::size_t rack_count_ = 0;
  int max_pieces_per_rack_ = 0;
  int max_racks_ = 0;
  double block_count_;
  /// By size: the share of the blocks that are on all disks of one set that obeys the rules.
  std::vector<double> share_per_set_;
};

}  // namespace nines
