// Philox4x32-10 as templates over a vector type, compiled once for each instruction set. Internal
// to engine/random.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>

namespace nines {

/// Constants from Salmon et al., "Parallel random numbers: as easy as 1, 2, 3" (SC'11), table 2.
inline constexpr std::uint32_t kPhiloxM0 = 0xD2511F53U;
inline constexpr std::uint32_t kPhiloxM1 = 0xCD9E8D57U;
inline constexpr std::uint32_t kPhiloxW0 = 0x9E3779B9U;
inline constexpr std::uint32_t kPhiloxW1 = 0xBB67AE85U;

/// Each 64-bit lane of a `Vector` holds one 32-bit word of a counter; see simd_avx512.cpp.
template <class Vector>
struct PhiloxBlock {
  Vector word0, word1, word2, word3;
};

template <class Vector>
inline PhiloxBlock<Vector> philox_rounds(PhiloxBlock<Vector> c, std::uint64_t seed) {
  auto key0 = static_cast<std::uint32_t>(seed);
  auto key1 = static_cast<std::uint32_t>(seed >> 32);
  const Vector m0 = Vector::broadcast(kPhiloxM0);
  const Vector m1 = Vector::broadcast(kPhiloxM1);
#pragma GCC unroll 10
  for (int round = 0; round < 10; ++round) {
    const Vector product0 = c.word0.multiply_low32(m0);
    const Vector product1 = c.word2.multiply_low32(m1);
    // The next multiplication reads only the low 32 bits of each lane, so the high bits are cleared
    // just once, at the end.
    c = {product1.high32() ^ c.word1 ^ Vector::broadcast(key0), product1,
         product0.high32() ^ c.word3 ^ Vector::broadcast(key1), product0};
    key0 += kPhiloxW0;
    key1 += kPhiloxW1;
  }
  return c;
}

template <class Vector>
inline void store_uniforms(const PhiloxBlock<Vector>& c, double* uniforms0, double* uniforms1) {
  join_32bit_halves(c.word0, c.word1).store_uniform(uniforms0);
  join_32bit_halves(c.word2, c.word3).store_uniform(uniforms1);
}

template <class Vector>
void philox_over_indices(std::uint64_t seed, std::uint64_t stream, std::uint32_t run,
                         std::uint32_t first_index, std::size_t count, double* uniforms0,
                         double* uniforms1) {
  for (std::size_t i = 0; i < count; i += Vector::kWidth) {
    const auto index = static_cast<std::uint32_t>(first_index + i);
    store_uniforms(
        philox_rounds<Vector>({Vector::iota(index), Vector::broadcast(run),
                               Vector::broadcast(static_cast<std::uint32_t>(stream)),
                               Vector::broadcast(static_cast<std::uint32_t>(stream >> 32))},
                              seed),
        uniforms0 + i, uniforms1 + i);
  }
}

template <class Vector>
void philox_over_streams(std::uint64_t seed, const std::uint64_t* streams, std::uint32_t run,
                         const std::uint64_t* indices, std::size_t count, double* uniforms0,
                         double* uniforms1) {
  for (std::size_t i = 0; i < count; i += Vector::kWidth) {
    const Vector stream = Vector::load(streams + i);
    store_uniforms(
        philox_rounds<Vector>(
            {Vector::load(indices + i), Vector::broadcast(run), stream, stream.high32()}, seed),
        uniforms0 + i, uniforms1 + i);
  }
}

}  // namespace nines
