// Lists the sizes of hosts and disks that keep a buyer's rules, in order of price.
//
// Each size is written into the design and judged by `find_size_violations`, so the ladder has no
// arithmetic of its own. It skips a size unseen only on one ground: with everything working, twice
// the hosts or disks hold at most twice as much.
#pragma once

#include <atomic>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "studies/simulation/assessment/rules.hpp"
#include "topologies/editing/changes/sizing.hpp"

namespace nines {

/// The most hosts and disks, together, that the ladder gives one cluster.
inline constexpr std::size_t kMaxSizedParts = 4000;

/// One for each cluster.
using DesignSize = std::vector<ClusterSize>;

/// Whether hosts and disks of which some are owned may change their model, which retires those.
enum class OwnedModels : unsigned char { may_change, stay };

class SizeLadder {
 public:
  /// `design` must be valid, except that it may be too small (see `lacks_only_room`).
  SizeLadder(LoadResult design, const std::atomic<bool>* interrupted,
             OwnedModels owned = OwnedModels::may_change);

  const Sizing& sizing() const { return sizing_; }
  /// Returns the size at this position, or nullopt past the last. A size is left out if a cheaper
  /// one of the same models has as many hosts, and is as safe in every array.
  std::optional<DesignSize> at(std::size_t position);

  DesignSize size_of(const LoadResult& design) const;
  double price_per_year(const DesignSize& size) const;
  /// `design` may be any that differs from the ladder's own in size, or in other parts.
  LoadResult apply(const LoadResult& design, const DesignSize& size) const;
  /// Returns the next cheaper valid design with fewer hosts or disks, or other disks. It may
  /// break a rule.
  std::optional<LoadResult> next_cheaper(const LoadResult& design) const;
  /// Returns for each cluster the cheapest size with more hosts or parity than `design`.
  std::vector<DesignSize> next_safer(const LoadResult& design);
  /// Says for each kind of part why `design` cannot have fewer.
  std::vector<Message> explain_size(const LoadResult& design) const;

 private:
  /// The sizes of one cluster that are known to pass, and those that are still to be judged.
  struct ClusterLadder {
    std::vector<ClusterSize> passing;
    /// By price, then by preference. Each entry stands for itself and for more units of its kind.
    std::set<std::tuple<double, std::vector<std::size_t>, ClusterSize>> open;
    std::map<std::vector<std::size_t>, double> least_hosts;  ///< by the models and disks per host
    std::map<std::vector<std::size_t>, double> least_disks;  ///< by array, model and scheme
  };
  void enqueue(std::size_t c, ClusterSize size);
  std::size_t least_units(std::size_t c, const ClusterSize& size) const;
  void learn_least_sizes(std::size_t c, const ClusterSize& size, const Topology& topology);
  bool passes(std::size_t c, const ClusterSize& size);
  const ClusterSize* passing_size(std::size_t c, std::size_t position);
  std::vector<RuleVerdict> violations_of(const LoadResult& design, std::size_t c) const;
  Message why_not(const LoadResult& design, std::size_t c, const ClusterSize& size) const;

  LoadResult design_;
  const std::atomic<bool>* interrupted_;
  Sizing sizing_;
  std::vector<ClusterLadder> ladders_;
  std::vector<DesignSize> listed_;
  /// Combinations by their price, as positions in each `ClusterLadder::passing`.
  std::set<std::pair<double, std::vector<std::size_t>>> open_;
  std::set<std::vector<std::size_t>> reached_;
  std::vector<std::size_t> last_listed_;
};

/// Returns the cheapest size of a design that `lacks_only_room` which keeps the rules, if any does.
std::optional<LoadResult> with_enough_room(const LoadResult& design, OwnedModels owned);

}  // namespace nines
