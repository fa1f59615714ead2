// Run parts: the years of a run, and in how many of them an objective was missed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "engine/statistics/interval.hpp"

namespace nines {

/// What was seen of measures that need no room of their own, by key and, where a measure has parts,
/// by part: see `close_look`; else by 0.
using FigureSums = std::map<std::string, std::map<std::uint32_t, PairSums>>;

enum class Objective : std::uint8_t { availability, rto, rpo_writes, rpo_s };

/// Key of the number of parts that missed an objective, by `Objective`; of the first service, for
/// all.
inline constexpr const char* kMissedParts = "missed_parts";

/// Parts of one run, all of the same length.
class RunParts {
 public:
  /// 0: nobody asks for them.
  explicit RunParts(double length_s) : length_s_(length_s) {}

  bool asked() const { return length_s_ > 0; }
  /// Forgets the last run; times count from `opened_s`.
  void open(double opened_s);
  std::size_t part_at(double t_s) const;
  double begin_s(std::size_t part) const {
    return opened_s_ + static_cast<double>(part) * length_s_;
  }
  void miss(std::size_t part) { missed_.insert(part); }
  void miss_at(double t_s) {
    if (asked()) miss(part_at(t_s));
  }
  /// Tells how many were missed, and forgets them.
  void tell(Objective objective, FigureSums& figures);

 private:
  double length_s_;
  double opened_s_ = 0.0;
  std::set<std::size_t> missed_;
};

}  // namespace nines
