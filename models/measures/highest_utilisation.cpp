#include "models/measures/highest_utilisation.hpp"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <utility>

namespace nines {

HighestUtilisation::HighestUtilisation(const CompiledService& service,
                                       std::vector<std::vector<double>> loads)
    : service_(service), loads_(std::move(loads)) {
  for (const CompiledComponent* const member : service.path_component_by_vertex)
    is_member_.push_back(member != nullptr);
}

double HighestUtilisation::evaluate(const std::vector<std::uint64_t>& input_bits) {
  constexpr std::size_t kMaxCachedPooledStates = 10'000;
  const MemberPools* const pools = service_.serving_graph->pools();
  if (pools == nullptr) return highest_in(*service_.serving_graph, input_bits.data(), is_member_);
  update_pooled_inputs(input_bits);
  const MemberPools::Reduction& reduction = pools->reductions[pooled_.reduction()];
  key_.clear();
  for (std::size_t w = 0; w < reduction.word_count; ++w) {
    key_.push_back(static_cast<std::uint32_t>(pooled_.words()[w]));
    key_.push_back(static_cast<std::uint32_t>(pooled_.words()[w] >> 32U));
  }
  if (const double* const cached = cache_.find(key_)) return *cached;
  if (cache_.size() == kMaxCachedPooledStates) cache_.clear();
  return cache_[key_] =
             highest_in(reduction.graph, pooled_.words(), members_of_reduction(reduction));
}

void HighestUtilisation::update_pooled_inputs(const std::vector<std::uint64_t>& input_bits) {
  const MemberPools& pools = *service_.serving_graph->pools();
  if (pooled_input_bits_.empty()) pooled_.assign(pools, input_bits.data());
  changed_inputs_.clear();
  for (std::uint32_t w = 0; w < pooled_input_bits_.size(); ++w) {
    for (std::uint64_t bits = pooled_input_bits_[w] ^ input_bits[w]; bits != 0; bits &= bits - 1) {
      const std::uint32_t input = 64 * w + static_cast<std::uint32_t>(std::countr_zero(bits));
      // The signal function may have further inputs after those of the graph.
      if (input < pools.reduced_bit_by_input.size()) changed_inputs_.push_back(input);
    }
  }
  pooled_.update(input_bits.data(), changed_inputs_);
  pooled_input_bits_ = input_bits;
}

/// Returns, by vertex, whether it stands for a member on the service's paths.
std::vector<bool> HighestUtilisation::members_of_reduction(
    const MemberPools::Reduction& reduction) const {
  std::vector<bool> is_member;
  for (const int vertex : reduction.full_vertex)
    is_member.push_back(is_member_[static_cast<std::size_t>(vertex)]);
  const std::vector<MemberPools::Pool>& pools = service_.serving_graph->pools()->pools;
  for (std::size_t p = 0; p < pools.size(); ++p) {
    const auto& members = reduction.graph.groups[static_cast<std::size_t>(pools[p].group)].members;
    const std::size_t slot_count =
        std::min(pools[p].word_by_slot.size(), MemberPools::kMinSlots << pooled_.reduction());
    for (std::size_t slot = pooled_.used_slots(p); slot < slot_count; ++slot) {
      is_member[static_cast<std::size_t>(members[reduction.first_slot_by_pool[p] + slot].vertex)] =
          false;
    }
  }
  return is_member;
}

double HighestUtilisation::highest_in(const ServingGraph& graph, const std::uint64_t* input_bits,
                                      const std::vector<bool>& is_member) const {
  double highest = -1.0;
  for (std::size_t i = 0; i < std::max<std::size_t>(1, loads_.size()); ++i) {
    const std::vector<double> used =
        graph.utilisation_by_vertex(input_bits, loads_.empty() ? nullptr : &loads_[i]);
    for (std::size_t v = 0; v < used.size(); ++v) {
      if (is_member[v]) highest = std::max(highest, used[v]);
    }
  }
  return highest;
}

}  // namespace nines
