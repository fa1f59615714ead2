// The changes that a search may try: those of the generator that the buyer's options allow.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "studies/planning/search/design_options.hpp"
#include "studies/planning/search/size_ladder.hpp"
#include "studies/sweeps/definition/study.hpp"
#include "topologies/editing/changes/generator.hpp"

namespace nines {

struct SearchedDesign {
  std::shared_ptr<const LoadResult> loaded;
  /// The inputs and optional parts that differ from today's design, by the option's key path.
  std::map<std::string, std::string> option_values = {};
};

struct SearchMove {
  ChangeSteps steps;
  std::string tier = {};  ///< empty if it concerns several tiers or none
  std::map<std::string, std::string> option_values = {};  ///< of the resulting design
};

class SearchSpace {
 public:
  /// Without `options`, every change is allowed. Throws `DesignOptionError`.
  SearchSpace(const LoadResult& file, std::optional<std::vector<DesignOption>> options,
              const std::atomic<bool>* interrupted = nullptr);

  /// The sizes of hosts and disks, which no move changes. It remembers its trials, so only one
  /// thread may use it.
  SizeLadder& sizes() const { return sizes_; }
  bool is_sized(const LoadResult& design, const std::string& component) const;

  const ChangeGenerator& generator() const { return generator_; }
  std::vector<DesignOption> options() const {
    return options_.value_or(std::vector<DesignOption>{});
  }
  /// False if lost data has neither a price nor a limit. Its safeguards then stay as they are,
  /// because dropping them would seem free.
  bool values_data() const { return values_data_; }
  void set_values_data(bool values_data) { values_data_ = values_data; }

  std::vector<SearchMove> small_moves(const SearchedDesign& design) const;
  /// Returns the layouts, and the smallest fix for each single point of failure.
  std::vector<SearchMove> large_moves(const SearchedDesign& design) const;
  /// False if the design has a size that the options rule out, has dropped unvalued backups, or
  /// has lost the lag of a stream.
  bool allows(const SearchedDesign& design) const;
  bool may_resize(const Tier& tier) const;
  std::string fingerprint(const Topology& design, const SearchMove& move) const;

 private:
  const DesignOption* find_option(DesignOption::Kind kind, const std::string& name) const;
  bool adapt_to_options(ChangeSteps& steps) const;
  std::vector<SearchMove> keeping_sizes(const SearchedDesign& design,
                                        std::vector<SearchMove> moves) const;
  void add_option_moves(const SearchedDesign& design, std::vector<SearchMove>& moves) const;

  ChangeGenerator generator_;
  std::optional<std::vector<DesignOption>> options_;
  mutable SizeLadder sizes_;
  bool values_data_ = false;
};

/// Makes `finalists` the designs of `study`, with a factor for each thing in which they differ.
/// `study.search` must be set.
void set_finalists(const SearchSpace& space, const std::vector<SearchedDesign>& finalists,
                   Study& study);

}  // namespace nines
