#include "engine/solve/minimal_sets.hpp"

#include <algorithm>
#include <deque>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "engine/base/interrupted.hpp"
#include "engine/solve/critical_elements.hpp"

namespace nines {
namespace {

/// Returns the bit (element % 64) of each element: a fast filter for subsets and intersections.
std::uint64_t mask_of(const ElementSet& set) {
  std::uint64_t mask = 0;
  for (const std::uint32_t element : set) mask |= std::uint64_t{1} << (element % 64);
  return mask;
}

/// Returns `sets` without duplicates and without any set that contains another.
std::vector<ElementSet> remove_supersets(std::vector<ElementSet> sets) {
  std::sort(sets.begin(), sets.end(), is_smaller_set);
  std::vector<ElementSet> kept;
  std::vector<std::uint64_t> masks;
  for (ElementSet& set : sets) {
    const std::uint64_t mask = mask_of(set);
    bool is_superset = false;
    for (std::size_t i = 0; i < kept.size() && !is_superset; ++i) {
      is_superset = (masks[i] & ~mask) == 0 &&
                    std::includes(set.begin(), set.end(), kept[i].begin(), kept[i].end());
    }
    if (is_superset) continue;
    kept.push_back(std::move(set));
    masks.push_back(mask);
  }
  return kept;
}

struct HittingSet {
  ElementSet elements;
  std::uint64_t mask = 0;
};

/// Turns the minimal hitting sets of some sets into those of these sets and `added` (Berge).
/// `masks_are_exact` means that no two elements share a bit.
void extend_hitting_sets(std::vector<HittingSet>& hitting_sets, const ElementSet& added,
                         bool masks_are_exact) {
  const std::uint64_t added_mask = mask_of(added);
  const auto misses = std::partition(hitting_sets.begin(), hitting_sets.end(), [&](auto& set) {
    const auto is_in_set = [&](std::uint32_t element) {
      return std::ranges::binary_search(set.elements, element);
    };
    return (set.mask & added_mask) != 0 &&
           (masks_are_exact || std::ranges::any_of(added, is_in_set));
  });
  std::vector<HittingSet> extended;
  for (auto miss = misses; miss != hitting_sets.end(); ++miss) {
    for (const std::uint32_t element : added) {
      HittingSet larger{miss->elements, miss->mask | std::uint64_t{1} << (element % 64)};
      larger.elements.insert(std::ranges::lower_bound(larger.elements, element), element);
      const auto is_subset = [&](const HittingSet& hit) {
        return (hit.mask & ~larger.mask) == 0 &&
               std::ranges::includes(larger.elements, hit.elements);
      };
      if (std::none_of(hitting_sets.begin(), misses, is_subset))
        extended.push_back(std::move(larger));
    }
  }
  hitting_sets.erase(misses, hitting_sets.end());
  for (HittingSet& set : extended) hitting_sets.push_back(std::move(set));
}

/// Relates sets of elements that differ only by swaps of symmetric blocks.
class BlockSymmetry {
 public:
  BlockSymmetry(std::size_t element_count, const std::vector<SymmetricBlocks>& symmetries)
      : symmetries_(symmetries), block_positions_by_element_(element_count) {
    for (std::uint32_t symmetry = 0; symmetry < symmetries.size(); ++symmetry) {
      for (std::uint32_t block = 0; block < symmetries[symmetry].size(); ++block) {
        for (std::uint32_t i = 0; i < symmetries[symmetry][block].size(); ++i) {
          block_positions_by_element_[symmetries[symmetry][block][i]].push_back(
              {symmetry, block, i});
        }
      }
    }
  }

  /// Returns the equivalent of `element` in the earliest possible blocks. Swaps only blocks that
  /// have no element in `down`, so `down` is unchanged.
  std::uint32_t canonical_element(std::uint32_t element, const ElementSet& down) const {
    constexpr int kMaxSteps = 64;  // safe to stop early: every step gives an equivalent element
    bool changed = true;
    for (int step = 0; changed && step < kMaxSteps; ++step) {
      changed = false;
      for (const BlockPosition& position : block_positions_by_element_[element]) {
        const SymmetricBlocks& blocks = symmetries_[position.symmetry];
        if (has_down_element(blocks[position.block], down)) continue;
        std::uint32_t first = 0;
        while (has_down_element(blocks[first], down)) ++first;
        if (first == position.block) continue;
        element = blocks[first][position.offset];
        changed = true;
        break;
      }
    }
    return element;
  }

  /// Marks `element` and its equivalents under swaps of blocks that are entirely `up`.
  void mark_equivalent_elements(std::uint32_t element, const std::vector<std::uint8_t>& up,
                                std::vector<std::uint8_t>& marked) const {
    const auto is_all_up = [&](const ElementSet& block) {
      return std::all_of(block.begin(), block.end(), [&](std::uint32_t e) { return up[e] != 0; });
    };
    std::set<std::pair<std::uint32_t, std::uint32_t>> visited;  // (symmetry, offset in block)
    std::vector<std::uint32_t> stack{element};
    marked[element] = 1;
    while (!stack.empty()) {
      const std::uint32_t current = stack.back();
      stack.pop_back();
      for (const BlockPosition& position : block_positions_by_element_[current]) {
        const SymmetricBlocks& blocks = symmetries_[position.symmetry];
        if (!is_all_up(blocks[position.block]) ||
            !visited.insert({position.symmetry, position.offset}).second)
          continue;
        for (const ElementSet& block : blocks) {
          if (marked[block[position.offset]] != 0 || !is_all_up(block)) continue;
          marked[block[position.offset]] = 1;
          stack.push_back(block[position.offset]);
        }
      }
    }
  }

  /// Adds the symmetric images of the sets with `size` elements; returns false if some do not fit
  /// in `max_sets`. Swaps of neighbouring blocks generate every permutation. The search is
  /// breadth-first, so that a set with very many images does not crowd out those of the others.
  bool add_symmetric_sets(std::set<ElementSet>& sets, std::size_t size,
                          std::size_t max_sets) const {
    std::deque<ElementSet> queue;
    std::ranges::copy_if(sets, std::back_inserter(queue),
                         [&](const ElementSet& set) { return set.size() == size; });
    for (; !queue.empty(); queue.pop_front()) {
      const ElementSet& set = queue.front();
      for (const std::uint32_t element : set) {
        for (const BlockPosition& position : block_positions_by_element_[element]) {
          for (const std::uint32_t neighbour : {position.block - 1, position.block + 1}) {
            // Also skips the neighbour before block 0, whose unsigned index wraps around.
            if (neighbour >= symmetries_[position.symmetry].size()) continue;
            ElementSet swapped = swap_blocks(set, symmetries_[position.symmetry][position.block],
                                             symmetries_[position.symmetry][neighbour]);
            if (sets.size() >= max_sets && !sets.contains(swapped)) return false;
            if (sets.insert(swapped).second) queue.push_back(std::move(swapped));
          }
        }
      }
    }
    return true;
  }

 private:
  struct BlockPosition {
    std::uint32_t symmetry, block, offset;
  };

  static bool has_down_element(const ElementSet& block, const ElementSet& down) {
    return std::any_of(block.begin(), block.end(), [&](std::uint32_t element) {
      return std::binary_search(down.begin(), down.end(), element);
    });
  }

  static ElementSet swap_blocks(ElementSet set, const ElementSet& a, const ElementSet& b) {
    for (std::uint32_t& element : set) {
      for (std::size_t i = 0; i < a.size(); ++i) {
        if (element == a[i] || element == b[i]) {
          element = element == a[i] ? b[i] : a[i];
          break;
        }
      }
    }
    std::sort(set.begin(), set.end());
    return set;
  }

  const std::vector<SymmetricBlocks>& symmetries_;
  std::vector<std::vector<BlockPosition>> block_positions_by_element_;
};

class CutSetSearch {
 public:
  CutSetSearch(std::size_t element_count, const IsAvailableFn& is_available, std::size_t max_order,
               std::size_t max_sets, const std::vector<SymmetricBlocks>& symmetries)
      : is_available_(is_available),
        symmetry_(element_count, symmetries),
        max_order_(max_order),
        max_sets_(max_sets),
        element_up_(element_count, 1) {}

  MinimalCutOrPathSets run() {
    MinimalCutOrPathSets result;
    try {
      search(result.max_size_fully_searched);
      result.is_truncated = result.max_size_fully_searched < max_order_;
      add_symmetric_sets(result);
      result.is_complete =
          !result.is_truncated &&
          (is_complete_ || is_cut_set_list_complete(element_up_.size(), is_available_,
                                                    {cut_sets_.begin(), cut_sets_.end()}));
    } catch (const Interrupted&) {
      add_symmetric_sets(result);
      result.is_complete = false;
      result.was_interrupted = true;
    }
    result.sets.assign(cut_sets_.begin(), cut_sets_.end());
    std::ranges::stable_sort(result.sets,
                             [](const auto& a, const auto& b) { return a.size() < b.size(); });
    return result;
  }

 private:
  /// Completes the smallest sets first. Sets of one element are listed whatever the limit.
  void add_symmetric_sets(MinimalCutOrPathSets& result) {
    std::set<std::size_t> sizes;
    for (const ElementSet& set : cut_sets_) sizes.insert(set.size());
    for (const std::size_t size : sizes) {
      if (symmetry_.add_symmetric_sets(cut_sets_, size, size == 1 ? SIZE_MAX : max_sets_)) continue;
      result.is_truncated = true;
      result.max_size_fully_searched = std::min(result.max_size_fully_searched, size - 1);
      return;
    }
  }

  /// Searches breadth-first by order. A candidate is a set that is not yet a cut; any cut set that
  /// contains it also contains an element of each surviving path.
  void search(std::size_t& searched_order) {
    std::vector<ElementSet> candidates;
    if (is_available_(element_up_)) candidates.emplace_back();
    while (searched_order < max_order_ && !candidates.empty()) {
      std::vector<ElementSet> next_candidates;
      for (const ElementSet& down : candidates) {
        if (cut_sets_.size() >= max_sets_) {
          is_complete_ = false;
          return;
        }
        for (const std::uint32_t element : down) element_up_[element] = 0;
        extend_candidate(down, next_candidates);
        for (const std::uint32_t element : down) element_up_[element] = 1;
      }
      candidates = std::move(next_candidates);
      ++searched_order;
    }
    if (candidates.empty()) {
      searched_order = max_order_;
    } else if (!is_available_(std::vector<std::uint8_t>(element_up_.size(), 0))) {
      is_complete_ = false;  // larger cut sets may exist
    }
  }

  void extend_candidate(const ElementSet& down, std::vector<ElementSet>& next_candidates) {
    // The path set is empty if the system is available with everything down.
    const ElementSet path = find_surviving_path_set();
    const auto with = [&](std::uint32_t element) {
      ElementSet set = down;
      set.insert(std::lower_bound(set.begin(), set.end(), element), element);
      return set;
    };
    ElementSet untried;
    std::vector<std::uint8_t> is_seen(element_up_.size(), 0);
    for (const std::uint32_t path_element : path) {
      const std::uint32_t element = symmetry_.canonical_element(path_element, down);
      if (std::exchange(is_seen[element], 1) == 0 &&
          visited_candidates_.insert(with(element)).second)
        untried.push_back(element);
    }
    const ElementSet critical =
        find_critical_elements(untried, element_up_, [&] { return is_available_(element_up_); });
    auto next_critical = critical.begin();
    for (const std::uint32_t element : untried) {
      if (next_critical == critical.end() || *next_critical != element) {
        // Sets of the largest order are not extended, so one shows that the search is incomplete.
        if (down.size() + 1 < max_order_ || next_candidates.empty())
          next_candidates.push_back(with(element));
        continue;
      }
      ++next_critical;
      element_up_[element] = 0;
      if (is_minimal(down)) cut_sets_.insert(with(element));
      element_up_[element] = 1;
    }
  }

  /// True if each of `elements` is needed for the present outage.
  bool is_minimal(const ElementSet& elements) {
    return std::all_of(elements.begin(), elements.end(), [&](std::uint32_t element) {
      element_up_[element] = 1;
      const bool is_needed = is_available_(element_up_);
      element_up_[element] = 0;
      return is_needed;
    });
  }

  /// Returns a minimal path set among the elements that are up: a known one if possible, otherwise
  /// one found by removing unneeded elements.
  ElementSet find_surviving_path_set() {
    for (const ElementSet& path : known_path_sets_) {
      if (std::all_of(path.begin(), path.end(),
                      [&](std::uint32_t e) { return element_up_[e] != 0; })) {
        return path;
      }
    }
    std::vector<std::uint8_t> kept = element_up_;
    std::vector<std::uint8_t> needed(kept.size(), 0);
    // Remove elements in adaptive batches: in a large pool, most are unneeded or all are needed.
    std::size_t batch_size = 1;
    for (std::size_t i = 0; i < kept.size();) {
      if (kept[i] == 0 || needed[i] != 0) {
        ++i;
        continue;
      }
      const std::vector<std::uint8_t> before = kept;
      std::size_t end = i;
      for (std::size_t removed = 0; end < kept.size() && removed < batch_size && needed[end] == 0;
           ++end) {
        removed += kept[end];
        kept[end] = 0;
      }
      if (is_available_(kept)) {
        i = end;
        batch_size *= 2;
      } else {
        kept = before;
        if (batch_size == 1)
          symmetry_.mark_equivalent_elements(static_cast<std::uint32_t>(i), kept, needed);
        batch_size = std::max<std::size_t>(1, batch_size / 2);
      }
    }
    ElementSet path;
    for (std::uint32_t i = 0; i < kept.size(); ++i) {
      if (kept[i] != 0) path.push_back(i);
    }
    known_path_sets_.push_back(path);
    return path;
  }

  const IsAvailableFn& is_available_;
  BlockSymmetry symmetry_;
  std::size_t max_order_;
  std::size_t max_sets_;
  std::vector<std::uint8_t> element_up_;
  std::set<ElementSet> visited_candidates_;
  std::set<ElementSet> cut_sets_;
  std::vector<ElementSet> known_path_sets_;
  bool is_complete_ = true;
};

class CutSetUnionProbability {
 public:
  explicit CutSetUnionProbability(const std::vector<double>& down_probability)
      : down_probability_(down_probability) {}

  double probability(const std::vector<ElementSet>& sets) {
    if (sets.empty()) return 0.0;
    if (sets.front().empty()) return 1.0;
    if (sets.size() == 1) {
      double product = 1.0;
      for (const std::uint32_t element : sets.front()) product *= down_probability_[element];
      return product;
    }
    const auto cached = cache_.find(sets);
    if (cached != cache_.end()) return cached->second;
    std::map<std::uint32_t, std::size_t> counts;
    for (const ElementSet& set : sets) {
      for (const std::uint32_t element : set) ++counts[element];
    }
    const std::uint32_t pivot =
        std::max_element(counts.begin(), counts.end(), [](const auto& a, const auto& b) {
          return a.second < b.second;
        })->first;
    std::vector<ElementSet> if_down;
    std::vector<ElementSet> if_up;
    for (const ElementSet& set : sets) {
      const auto it = std::find(set.begin(), set.end(), pivot);
      if (it == set.end()) {
        if_up.push_back(set);
        if_down.push_back(set);
      } else {
        ElementSet rest = set;
        rest.erase(rest.begin() + (it - set.begin()));
        if_down.push_back(std::move(rest));
      }
    }
    const double q = down_probability_[pivot];
    const double result =
        q * probability(remove_supersets(std::move(if_down))) + (1.0 - q) * probability(if_up);
    cache_[sets] = result;
    return result;
  }

 private:
  const std::vector<double>& down_probability_;
  std::map<std::vector<ElementSet>, double> cache_;
};

}  // namespace

bool is_smaller_set(const ElementSet& a, const ElementSet& b) {
  return a.size() != b.size() ? a.size() < b.size() : a < b;
}

bool is_cut_set_list_complete(std::size_t element_count, const IsAvailableFn& is_available,
                              std::vector<ElementSet> cuts) {
  constexpr std::size_t kMaxHittingSets = 2'000;
  std::sort(cuts.begin(), cuts.end());
  std::vector<std::uint8_t> is_single_cut(element_count, 0);  // these are in every hitting set
  std::map<std::uint32_t, std::uint32_t> rank_by_element;     // of the elements of the other cuts
  ElementSet element_by_rank;
  std::vector<HittingSet> hitting_sets(1);
  for (ElementSet& cut : cuts) {
    if (cut.size() == 1) {
      is_single_cut[cut.front()] = 1;
      continue;
    }
    for (std::uint32_t& element : cut) {
      const auto [entry, is_new] =
          rank_by_element.try_emplace(element, static_cast<std::uint32_t>(element_by_rank.size()));
      if (is_new) element_by_rank.push_back(element);
      element = entry->second;
    }
    extend_hitting_sets(hitting_sets, cut, element_by_rank.size() <= 64);
    if (hitting_sets.size() > kMaxHittingSets) return false;
  }
  return std::all_of(hitting_sets.begin(), hitting_sets.end(), [&](const HittingSet& set) {
    std::vector<std::uint8_t> up = is_single_cut;
    for (const std::uint32_t rank : set.elements) up[element_by_rank[rank]] = 1;
    return is_available(up);
  });
}

MinimalCutOrPathSets find_minimal_cuts(std::size_t element_count, const IsAvailableFn& is_available,
                                       std::size_t max_order, std::size_t max_sets,
                                       const std::vector<SymmetricBlocks>& symmetries) {
  return CutSetSearch(element_count, is_available, max_order, max_sets, symmetries).run();
}

MinimalCutOrPathSets find_minimal_paths(std::size_t element_count,
                                        const IsAvailableFn& is_available, std::size_t max_order,
                                        std::size_t max_sets,
                                        const std::vector<SymmetricBlocks>& symmetries) {
  // The dual function is dual(x) = !is_available(!x).
  const IsAvailableFn dual = [&](const std::vector<std::uint8_t>& up) {
    std::vector<std::uint8_t> inverted(up.size());
    for (std::size_t i = 0; i < up.size(); ++i) inverted[i] = up[i] == 0 ? 1 : 0;
    return !is_available(inverted);
  };
  return CutSetSearch(element_count, dual, max_order, max_sets, symmetries).run();
}

double probability_of_any_cut(const std::vector<ElementSet>& sets,
                              const std::vector<double>& down_probability) {
  return CutSetUnionProbability(down_probability).probability(remove_supersets(sets));
}

}  // namespace nines
