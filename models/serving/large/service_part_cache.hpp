// Evaluates the parts of one shape (see service_parts.hpp), and caches the results by their inputs.
//
// Always:
//  - A result depends only on the shape and the input bits, so all parts of a shape can share it.
//  - A result never moves or changes before `clear`, because `RouteFlows` points into it.
//  - Each member with a capacity is among its stage's queues, and a stage passes on a share of 0
//  to 1.
//  - The table is at most half full, so a probe ends.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <vector>

#include "engine/random/response.hpp"
#include "models/serving/large/service_parts.hpp"
#include "models/serving/serving_internal.hpp"

namespace nines {

inline double round_up_to_one(double share) { return share > 1.0 - kShareTolerance ? 1.0 : share; }

/// What happens to the requests that pass one or more stages.
struct Passage {
  bool is_available = true;
  bool has_all_keys = true;
  bool is_saturated = false;
  bool needs_whole_graph = false;  ///< the other fields may be wrong
  double passed_share = 1.0;       ///< goes on to the next step
  double success_share = 1.0;      ///< of the requests that pass all steps
  double old_primary_share = 0.0;
  double stale_share = 0.0;
  /// Identifies the queues and delays on the way, whatever their order; 0: there are none.
  std::uint64_t response_hash = 0;

  bool operator==(const Passage&) const = default;
  /// Returns the passage through both `a` and `b`.
  friend Passage operator+(const Passage& a, const Passage& b) {
    return {a.is_available && b.is_available,
            a.has_all_keys && b.has_all_keys,
            a.is_saturated || b.is_saturated,
            a.needs_whole_graph || b.needs_whole_graph,
            a.passed_share * b.passed_share,
            a.success_share * b.success_share,
            std::max(a.old_primary_share, b.old_primary_share),
            std::max(a.stale_share, b.stale_share),
            a.response_hash + b.response_hash};
  }
};

/// How a stage divides its requests. The first stage of a part also holds the part's delays.
struct StageShares {
  struct Queue {
    double share = 0.0;  ///< 0: gets no requests, and the other fields are not set
    double non_error_share = 1.0;
    double capacity_per_s = 0.0;
    int concurrency = 1;
    std::uint64_t hash = 0;  ///< of share, capacity and concurrency
  };
  Passage passage;               ///< while no queue is saturated; the hash covers only the delays
  std::vector<Queue> queues;     ///< in the order of `Shape::queues_by_stage`
  double unlimited_share = 0.0;  ///< goes to members without a capacity limit
  double unlimited_passed_share = 0.0;
  double warm_share = 0.0;
  double network_latency_s = 0.0;
  std::vector<RetryDelay> retry_delays;
};

struct PartResult {
  bool dependencies_met = true;
  std::vector<StageShares> stages;
};
/// Indexed by `FailoverTiming`.
using PartResults = std::array<PartResult, 2>;

class PartCache {
 public:
  /// `byte_count` grows with the memory that the cache holds.
  PartCache(const ServiceParts::Shape& shape, std::size_t& byte_count);

  /// `input_bits` has one word per 64 inputs, plus one. The result stays valid until `clear`.
  const PartResults& look_up(const std::uint64_t* input_bits);
  void clear();

 private:
  /// Returns the slot that holds `input_bits`, or the free slot where they belong.
  std::size_t find_slot(const std::uint64_t* input_bits) const;
  const PartResults& evaluate_and_store(const std::uint64_t* input_bits);
  void resize_table(std::size_t slot_count);

  const ServiceParts::Shape& shape_;
  std::size_t& byte_count_;
  std::size_t word_count_;
  std::vector<std::uint64_t> keys_;        ///< `word_count_` per slot
  std::vector<const PartResults*> slots_;  ///< open addressing; null: free
  std::deque<PartResults> results_;
};

}  // namespace nines
