#include "engine/solve/sets.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "engine/base/interrupted.hpp"

namespace nines {
namespace {

/// Sets of which none contains another.
std::vector<ElementSet> minimal(std::vector<ElementSet> sets) {
  std::sort(sets.begin(), sets.end(), [](const ElementSet& a, const ElementSet& b) {
    return a.size() != b.size() ? a.size() < b.size() : a < b;
  });
  std::vector<ElementSet> kept;
  std::vector<std::uint64_t> marks;  // a bit for each element: most sets differ in these already
  for (ElementSet& set : sets) {
    std::uint64_t mark = 0;
    for (const std::uint32_t element : set) mark |= std::uint64_t{1} << (element % 64);
    bool contains = false;
    for (std::size_t i = 0; i < kept.size() && !contains; ++i) {
      contains = (marks[i] & ~mark) == 0 &&
                 std::includes(set.begin(), set.end(), kept[i].begin(), kept[i].end());
    }
    if (contains) continue;
    kept.push_back(std::move(set));
    marks.push_back(mark);
  }
  return kept;
}

/// Which sets are the same but for which of several alike blocks they touch.
class Symmetry {
 public:
  Symmetry(std::size_t elements, const std::vector<AlikeBlocks>& alike)
      : alike_(alike), places_(elements) {
    for (std::uint32_t list = 0; list < alike.size(); ++list) {
      for (std::uint32_t block = 0; block < alike[list].size(); ++block) {
        for (std::uint32_t i = 0; i < alike[list][block].size(); ++i) {
          places_[alike[list][block][i]].push_back({list, block, i});
        }
      }
    }
  }

  /// Of the elements that may stand for this one while `down` stays as it is, the one in the first
  /// blocks. An exchange of two blocks of which none is touched leaves `down` as it is.
  std::uint32_t first_like(std::uint32_t element, const ElementSet& down) const {
    constexpr int kMostSteps = 64;  // wherever it ends, the element is as good
    bool changed = true;
    for (int step = 0; changed && step < kMostSteps; ++step) {
      changed = false;
      for (const Place& at : places_[element]) {
        const AlikeBlocks& blocks = alike_[at.list];
        if (is_touched(blocks[at.block], down)) continue;
        std::uint32_t first = 0;
        while (is_touched(blocks[first], down)) ++first;
        if (first == at.block) continue;
        element = blocks[first][at.i];
        changed = true;
        break;
      }
    }
    return element;
  }

  /// Marks this element and all that may stand for it while `kept` stays as it is.
  void mark_all_like(std::uint32_t element, const std::vector<std::uint8_t>& kept,
                     std::vector<std::uint8_t>& marked) const {
    const auto is_whole = [&](const ElementSet& block) {
      return std::all_of(block.begin(), block.end(), [&](std::uint32_t e) { return kept[e] != 0; });
    };
    std::set<std::pair<std::uint32_t, std::uint32_t>> done;  // lists, and places in their blocks
    std::vector<std::uint32_t> open{element};
    marked[element] = 1;
    while (!open.empty()) {
      const std::uint32_t like = open.back();
      open.pop_back();
      for (const Place& at : places_[like]) {
        const AlikeBlocks& blocks = alike_[at.list];
        if (!is_whole(blocks[at.block]) || !done.insert({at.list, at.i}).second) continue;
        for (const ElementSet& block : blocks) {
          if (marked[block[at.i]] != 0 || !is_whole(block)) continue;
          marked[block[at.i]] = 1;
          open.push_back(block[at.i]);
        }
      }
    }
  }

  /// Adds all sets that are like one of these, as long as there are fewer than `most`. Exchanges of
  /// neighbours lead everywhere.
  bool add_all_like(std::set<ElementSet>& sets, std::size_t most) const {
    std::vector<ElementSet> open(sets.begin(), sets.end());
    while (!open.empty()) {
      const ElementSet set = std::move(open.back());
      open.pop_back();
      for (const std::uint32_t element : set) {
        for (const Place& at : places_[element]) {
          for (const std::uint32_t other : {at.block - 1, at.block + 1}) {
            if (other >= alike_[at.list].size()) continue;  // also before the first
            ElementSet like = exchanged(set, alike_[at.list][at.block], alike_[at.list][other]);
            if (!sets.insert(like).second) continue;
            if (sets.size() >= most) return false;
            open.push_back(std::move(like));
          }
        }
      }
    }
    return true;
  }

 private:
  struct Place {
    std::uint32_t list, block, i;
  };

  static bool is_touched(const ElementSet& block, const ElementSet& down) {
    return std::any_of(block.begin(), block.end(), [&](std::uint32_t element) {
      return std::binary_search(down.begin(), down.end(), element);
    });
  }

  static ElementSet exchanged(ElementSet set, const ElementSet& a, const ElementSet& b) {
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

  const std::vector<AlikeBlocks>& alike_;
  std::vector<std::vector<Place>> places_;  ///< by element
};

class Search {
 public:
  Search(std::size_t elements, const StandsFn& stands, std::size_t order, std::size_t most,
         const std::vector<AlikeBlocks>& alike)
      : stands_(stands), symmetry_(elements, alike), order_(order), most_(most), up_(elements, 1) {}

  MinimalSets run() {
    MinimalSets result;
    try {
      search(result.searched);
      if (!symmetry_.add_all_like(found_, most_)) complete_ = false;
      result.complete = complete_ || nothing_is_missing();
    } catch (const Interrupted&) {
      symmetry_.add_all_like(found_, most_);
      result.complete = false;
      result.stopped = true;
    }
    result.sets.assign(found_.begin(), found_.end());
    std::stable_sort(result.sets.begin(), result.sets.end(),
                     [](const auto& a, const auto& b) { return a.size() < b.size(); });
    return result;
  }

 private:
  /// Size by size: sets that are no cut, and those that one element makes of them. Every cut that
  /// contains such a set takes an element of each path that it leaves.
  void search(std::size_t& searched) {
    std::vector<ElementSet> open;
    if (stands_(up_)) open.emplace_back();
    while (searched < order_ && !open.empty()) {
      std::vector<ElementSet> larger;
      for (const ElementSet& down : open) {
        if (found_.size() >= most_) {
          complete_ = false;
          return;
        }
        for (const std::uint32_t element : down) up_[element] = 0;
        extend(down, larger);
        for (const std::uint32_t element : down) up_[element] = 1;
      }
      open = std::move(larger);
      ++searched;
    }
    if (open.empty()) {
      searched = order_;
    } else if (!stands_(std::vector<std::uint8_t>(up_.size(), 0))) {
      complete_ = false;  // as far as this search can tell
    }
  }

  void extend(const ElementSet& down, std::vector<ElementSet>& larger) {
    const ElementSet path = some_path();  // none: it stands without anything
    for (const std::uint32_t any : path) {
      const std::uint32_t element = symmetry_.first_like(any, down);
      ElementSet next = down;
      next.insert(std::lower_bound(next.begin(), next.end(), element), element);
      if (!seen_.insert(next).second) continue;
      up_[element] = 0;
      if (stands_(up_)) {
        larger.push_back(next);
      } else if (is_minimal(next)) {
        found_.insert(next);
      }
      up_[element] = 1;
    }
  }

  bool is_minimal(const ElementSet& cut) {
    return std::all_of(cut.begin(), cut.end(), [&](std::uint32_t element) {
      up_[element] = 1;
      const bool needed = stands_(up_);
      up_[element] = 0;
      return needed;
    });
  }

  /// Whether the system stands wherever no set that was found is down: looked at on the minimal
  /// sets of elements that touch all of them, if those are few.
  bool nothing_is_missing() const {
    constexpr std::size_t kFew = 2'000;
    if (found_.size() >= most_ || found_.empty()) return false;
    std::vector<ElementSet> touching{{}};
    for (const ElementSet& cut : found_) {
      std::vector<ElementSet> next;
      for (const ElementSet& set : touching) {
        const bool touches = std::any_of(cut.begin(), cut.end(), [&](std::uint32_t element) {
          return std::binary_search(set.begin(), set.end(), element);
        });
        if (touches) {
          next.push_back(set);
          continue;
        }
        for (const std::uint32_t element : cut) {
          ElementSet larger = set;
          larger.insert(std::lower_bound(larger.begin(), larger.end(), element), element);
          next.push_back(std::move(larger));
        }
      }
      touching = minimal(std::move(next));
      if (touching.size() > kFew) return false;
    }
    return std::all_of(touching.begin(), touching.end(), [&](const ElementSet& set) {
      std::vector<std::uint8_t> up(up_.size(), 0);
      for (const std::uint32_t element : set) up[element] = 1;
      return stands_(up);
    });
  }

  /// A minimal path among those that are up: one that is known, or what is left when all that is
  /// not needed is left out, one after the other.
  ElementSet some_path() {
    for (const ElementSet& path : paths_) {
      if (std::all_of(path.begin(), path.end(), [&](std::uint32_t e) { return up_[e] != 0; })) {
        return path;
      }
    }
    std::vector<std::uint8_t> kept = up_;
    std::vector<std::uint8_t> needed(kept.size(), 0);
    std::size_t at_once = 1;  // as many as go: of a large pool most are not needed, or all
    for (std::size_t i = 0; i < kept.size();) {
      if (kept[i] == 0 || needed[i] != 0) {
        ++i;
        continue;
      }
      const std::vector<std::uint8_t> before = kept;
      std::size_t end = i;
      for (std::size_t left = 0; end < kept.size() && left < at_once && needed[end] == 0; ++end) {
        left += kept[end];
        kept[end] = 0;
      }
      if (stands_(kept)) {
        i = end;
        at_once *= 2;
      } else {
        kept = before;
        if (at_once == 1) symmetry_.mark_all_like(static_cast<std::uint32_t>(i), kept, needed);
        at_once = std::max<std::size_t>(1, at_once / 2);
      }
    }
    ElementSet path;
    for (std::uint32_t i = 0; i < kept.size(); ++i) {
      if (kept[i] != 0) path.push_back(i);
    }
    paths_.push_back(path);
    return path;
  }

  const StandsFn& stands_;
  Symmetry symmetry_;
  std::size_t order_;
  std::size_t most_;
  std::vector<std::uint8_t> up_;
  std::set<ElementSet> seen_;
  std::set<ElementSet> found_;
  std::vector<ElementSet> paths_;
  bool complete_ = true;
};

class AnyOf {
 public:
  explicit AnyOf(const std::vector<double>& down) : down_(down) {}

  double probability(const std::vector<ElementSet>& sets) {
    if (sets.empty()) return 0.0;
    if (sets.front().empty()) return 1.0;
    if (sets.size() == 1) {
      double all = 1.0;
      for (const std::uint32_t element : sets.front()) all *= down_[element];
      return all;
    }
    const auto known = known_.find(sets);
    if (known != known_.end()) return known->second;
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
      const auto at = std::find(set.begin(), set.end(), pivot);
      if (at == set.end()) {
        if_up.push_back(set);
        if_down.push_back(set);
      } else {
        ElementSet rest = set;
        rest.erase(rest.begin() + (at - set.begin()));
        if_down.push_back(std::move(rest));
      }
    }
    const double q = down_[pivot];
    const double result =
        q * probability(minimal(std::move(if_down))) + (1.0 - q) * probability(if_up);
    known_[sets] = result;
    return result;
  }

 private:
  const std::vector<double>& down_;
  std::map<std::vector<ElementSet>, double> known_;
};

}  // namespace

MinimalSets minimal_cuts(std::size_t elements, const StandsFn& stands, std::size_t order,
                         std::size_t most, const std::vector<AlikeBlocks>& alike) {
  return Search(elements, stands, order, most, alike).run();
}

MinimalSets minimal_paths(std::size_t elements, const StandsFn& stands, std::size_t order,
                          std::size_t most, const std::vector<AlikeBlocks>& alike) {
  // The dual stands while the complement does not.
  const StandsFn dual = [&](const std::vector<std::uint8_t>& up) {
    std::vector<std::uint8_t> inverted(up.size());
    for (std::size_t i = 0; i < up.size(); ++i) inverted[i] = up[i] == 0 ? 1 : 0;
    return !stands(inverted);
  };
  return Search(elements, dual, order, most, alike).run();
}

double probability_of_any(const std::vector<ElementSet>& sets, const std::vector<double>& down) {
  return AnyOf(down).probability(minimal(sets));
}

}  // namespace nines
