#include "engine/random/random.hpp"

#include "engine/random/simd_philox.hpp"

namespace nines {
namespace {

/// A vector of one lane, for `philox_rounds`.
struct ScalarLane {
  std::uint64_t v;

  static ScalarLane broadcast(std::uint32_t x) { return {x}; }
  std::uint64_t low32() const { return v & 0xFFFFFFFFU; }
  ScalarLane multiply_low32(ScalarLane b) const { return {low32() * b.low32()}; }
  ScalarLane high32() const { return {v >> 32}; }
  ScalarLane operator^(ScalarLane b) const { return {v ^ b.v}; }
};

}  // namespace

UniformPair draw_uniforms(std::uint64_t seed, PhiloxDrawCounter address) {
  const auto block = philox_rounds<ScalarLane>(
      {{address.draw_index}, {address.run_index}, {address.stream}, {address.stream >> 32}}, seed);
  return {to_uniform(block.word0.low32() | block.word1.v << 32),
          to_uniform(block.word2.low32() | block.word3.v << 32)};
}

}  // namespace nines
