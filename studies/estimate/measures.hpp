// Every measure of a result, once: where the estimates have it, and where the exact answer does.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/declarations/measure.hpp"
#include "studies/estimate/estimates.hpp"
#include "studies/exact/exact.hpp"

namespace nines {

/// A measure as some result has it: where the result keeps its figures.
struct Told {
  enum class State : unsigned char {
    none,    ///< it makes no sense there
    unseen,  ///< it does, but there was nothing to take it from
    seen,
    sure  ///< no matter of chance
  };
  State state = State::none;
  Estimate* mean = nullptr;  ///< null: only the quantiles are known, or it is sure
  Quantiles* quantiles = nullptr;
  double* number = nullptr;  ///< the largest that was seen, or the value that is sure
  std::optional<Estimate> estimate() const;
};

/// The same in an exact answer: null where there is nothing to take it from.
using Exactly = std::optional<std::optional<double>>;

template <class Estimated, class Solved, class Summed>
struct MeasureOf : Measure {
  Told (*kept)(Estimated&) = nullptr;
  Exactly (*exactly)(const Solved&) = nullptr;  ///< none: only runs tell it
  struct {
    /// The sums by run of which it is the yearly mean. Null: estimates.cpp has a formula for it.
    PairSums Summed::*summed = nullptr;
    bool spread = false;         ///< it has quantiles
    std::string_view most = {};  ///< what the largest value is called; empty: it is not told
  } runs = {};
  /// For reading only.
  Told told(const Estimated& of) const { return kept(const_cast<Estimated&>(of)); }
};
using ServiceMeasure = MeasureOf<ServiceEstimates, ExactService, ServiceSummary>;
using GroupMeasure = MeasureOf<GroupEstimates, ExactGroup, GroupSummary>;
using CostMeasure = MeasureOf<CostEstimates, Exact, CostSummary>;

/// In the order in which results have them.
const std::vector<ServiceMeasure>& service_measures();
const std::vector<GroupMeasure>& group_measures();
/// Money; only the cost of what is bought and of running it is sure.
const std::vector<CostMeasure>& cost_measures();

/// Measures that close looks, policies and mechanisms declare, and that stand in `figures`.
std::vector<const Measure*> service_figures();
std::vector<const Measure*> group_figures();
/// All of the above.
const std::vector<const Measure*>& all_measures();
/// Null if there is none of that key.
const Measure* find_measure(std::string_view key);
/// The key that a person means: "outages" is short for "outages_per_year". Empty: there is none.
std::string measure_called(const std::string& word);

/// What is known of a measure, by service, group or of the costs; of one absent where there was
/// nothing to take it from. None: nothing has that measure.
std::vector<std::optional<Estimate>> estimates_of(const Estimates& estimates, std::string_view key);

}  // namespace nines
