// The result of one service for pictures: the same words as in the summary, but piece by piece.
#pragma once

#include <map>

#include "studies/report/summary/summary.hpp"

namespace nines::cli {

struct Cause {
  std::string words;
  Estimate share;  ///< of the downtime; the range of a sum is the sum of the ranges
};

struct ObjectiveVerdict {
  std::string objective;  ///< "Outages of at most 1 h"
  std::string outcome;    ///< "met in 91 years of 100"
  Tone tone = Tone::plain;
};

struct Headline {
  std::string sentence;  ///< "shop is down 1 h 45 min a year, mostly by releases."
  std::vector<ObjectiveVerdict> verdicts;
  std::vector<Cause> causes;  ///< largest first
};

/// `service`: its place in the estimates.
Headline headline_of(const Report& report, Language language, std::size_t service);

/// Who is involved in how much of the downtime. A set of failures counts for each of its
/// components, the wait of a group for each member, too much load for the client.
struct Blame {
  std::map<std::size_t, Estimate> of_component;
  struct Pair {
    std::size_t first = 0;
    std::size_t second = 0;
    double share = 0.0;
  };
  std::vector<Pair> pairs;  ///< down only when both are; largest first
  struct Set {
    std::vector<std::size_t> components;
    Cause cause;
  };
  std::vector<Set> sets;

  /// The share of the sets that involve any of these, in the words of the largest.
  Cause among(const std::vector<std::size_t>& components) const;
};
Blame blame_of(const Report& report, Language language, std::size_t service);

/// 0 below 1 % of the downtime, 1 to 10 %, 2 to 50 %, 3 above.
inline std::size_t step_of_share(double share) {
  return share < 0.01 ? 0 : share < 0.1 ? 1 : share <= 0.5 ? 2 : 3;
}

}  // namespace nines::cli
