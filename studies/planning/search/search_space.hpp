// The changes that a search may try: those of the generator that the file allows.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "studies/planning/orders/order_ladder.hpp"
#include "studies/sweeps/definition/study.hpp"
#include "topologies/editing/changes/generator.hpp"

namespace nines {

struct SearchedDesign {
  std::shared_ptr<const LoadResult> loaded;
  std::size_t position = 0;  ///< of its hosts and disks in the ladder
  ChangeSteps steps = {};    ///< from the design at that position
};

struct SearchMove {
  ChangeSteps steps;
  std::string tier = {};  ///< empty if it concerns several tiers or none
};

class SearchSpace {
 public:
  explicit SearchSpace(std::shared_ptr<OrderLadder> ladder);

  /// The orders of hosts and disks, which no move changes.
  const std::shared_ptr<OrderLadder>& ladder() const { return ladder_; }
  bool is_sized(const std::string& component) const { return ladder_->is_sized(component); }
  /// False if the file says what to vary, with open ranges, `schemes` or `choices`.
  bool has_moves() const { return ladder_->options().are_implied; }

  /// Its design of today has the cheapest orders.
  const ChangeGenerator& generator() const { return generator_; }
  /// False if lost data has neither a price nor a limit. Its safeguards then stay as they are,
  /// because dropping them would seem free.
  bool values_data() const { return values_data_; }
  void set_values_data(bool values_data) { values_data_ = values_data; }

  std::vector<SearchMove> small_moves(const SearchedDesign& design) const;
  /// Returns the layouts, and the smallest fix for each single point of failure.
  std::vector<SearchMove> large_moves(const SearchedDesign& design) const;
  /// False if the design has shrunk a tier that must not shrink, has dropped unvalued backups, or
  /// has lost the lag of a stream.
  bool allows(const SearchedDesign& design) const;
  bool may_resize(const Tier& tier) const { return has_moves() && tier.is_resizable; }

 private:
  std::vector<SearchMove> keeping_sizes(const SearchedDesign& design,
                                        std::vector<SearchMove> moves) const;

  std::shared_ptr<OrderLadder> ladder_;
  ChangeGenerator generator_;
  bool values_data_ = false;
};

/// Makes `finalists` the designs of `study`, with a factor for each thing in which they differ.
/// `study.search` must be set.
void set_finalists(const SearchSpace& space, const std::vector<SearchedDesign>& finalists,
                   Study& study);

}  // namespace nines
