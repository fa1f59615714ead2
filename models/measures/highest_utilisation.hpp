// HighestUtilisation: the utilisation of a service's busiest member. With pools of interchangeable
// members, its cost does not grow with their number.
#pragma once

#include <cstdint>
#include <vector>

#include "models/measures/sequence_map.hpp"
#include "models/services/service.hpp"
#include "models/serving/serving_pools.hpp"

namespace nines {

class HighestUtilisation {
 public:
  /// Each element of `loads` holds a load factor by route. Empty: use the current load.
  HighestUtilisation(const CompiledService& service, std::vector<std::vector<double>> loads);

  /// Returns the maximum over all members and loads; -1 if no member has a capacity limit.
  double evaluate(const std::vector<std::uint64_t>& input_bits);

 private:
  void update_pooled_inputs(const std::vector<std::uint64_t>& input_bits);
  std::vector<bool> members_of_reduction(const MemberPools::Reduction& reduction) const;
  double highest_in(const ServingGraph& graph, const std::uint64_t* input_bits,
                    const std::vector<bool>& is_member) const;

  const CompiledService& service_;
  std::vector<std::vector<double>> loads_;
  std::vector<bool> is_member_;  ///< by vertex of the full graph
  PooledInputs pooled_;
  std::vector<std::uint64_t> pooled_input_bits_;  ///< the inputs that `pooled_` has read
  std::vector<std::uint32_t> changed_inputs_;
  std::vector<std::uint32_t> key_;
  SequenceMap<double> cache_;  ///< by the inputs of the reduced graph
};

}  // namespace nines
