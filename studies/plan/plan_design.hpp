// A design as a plan follows it, and how its objectives are counted.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "studies/plan/plan.hpp"
#include "studies/plan/walk.hpp"

namespace nines {

struct PlanLeader::Design {
  std::size_t number = 0;
  std::unique_ptr<DesignResult> result;  ///< none: it does not work
  std::string problem;                   ///< why it does not; empty: it does
  Verdict verdict = Verdict::open;
  double sure_cost = 0.0;               ///< a year, whatever befalls it
  double listed_cost = 0.0;             ///< that, and the purchase of all members that may come
  double cost = 0.0;                    ///< when it was judged last: see cost_so_far
  std::optional<Estimate> strict_cost;  ///< at the confidence of one comparison
  double down = 0.0;                    ///< of the time, its worst service
  std::string missed;                   ///< the objective that decided
  bool is_plain_enough = false;         ///< plain runs will soon know its downtime and losses

  bool works() const { return result != nullptr; }
  void misses(const std::string& measure) { verdict = Verdict::misses, missed = measure; }
  bool in_question() const { return verdict == Verdict::open || verdict == Verdict::meets; }
  bool may_go_on() const { return result->blocks() < result->blocks_at_most(); }
  /// What chance adds, by block. Of the topology: the same with every service.
  const std::vector<double>& costs() const {
    return result->series().of(0, Compared::cost_per_year);
  }
  /// A year, with what its blocks add on average.
  double cost_so_far() const {
    const std::vector<double>& by_chance = costs();
    const auto blocks = static_cast<double>(std::max<std::size_t>(1, by_chance.size()));
    return sure_cost + walk_of(by_chance, by_chance.size(), 0.0).sum / blocks;
  }
};

/// A measure that is known block by block; none: only its interval is.
std::optional<Compared> by_block(const std::string& name);

/// Whether a service of a design has a measure at all.
bool has(const System& system, const CompiledService& service, Compared measure);

/// An objective of single outages or losses.
struct YearlyObjective {
  const char* name = "";  ///< "rto_s"
  Objective kind{};
  double limit = 0.0;
};
std::vector<YearlyObjective> yearly_objectives(const Questions& questions);

/// Returns the probability that a lifetime of the purchase has no violation of an RTO or RPO. Runs
/// of another length are scaled to the lifetime as if their violations were independent.
Estimate lifetimes_without_violation(const CompiledDesign& design, const RunsSummary& summary,
                                     Objective objective, double confidence);

/// Returns the bound on the failed requests of a service that follows from its bound on
/// unavailability. None: failed requests do not count, or none has failed while the service was up.
std::optional<Bound> bound_on_failed_requests(const DesignResult& design, std::size_t service,
                                              const Bound& bound);
/// The name under which a design misses that bound.
inline constexpr const char* kMissedByRequests = "request_availability";

/// In how many of the runs of a design an objective was missed. A run of several years counts with
/// its share of them.
double runs_that_missed(const Campaign& campaign, const RunsSummary& summary, Objective objective);

/// What runs say of each objective: the bounds in the order of the study, then rto and rpo.
std::vector<JudgedObjective> judged_objectives(const PlanQuestion& question,
                                               const CompiledDesign& design,
                                               const RunsSummary& summary,
                                               const Estimates& estimates);

}  // namespace nines
