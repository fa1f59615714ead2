// Vectorised random numbers, logarithms and exponentials, with the same results at any SIMD width.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace nines {

/// The kernels for one instruction set. All sets give bit-identical results: Philox uses integers,
/// the conversion to (0, 1) is exact, and `log` and `exp` are SLEEF's deterministic functions (the
/// "cinz" family, 1.0 ULP).
struct SimdKernels {
  std::string_view name;

  /// Computes `draw_uniforms` for `count` consecutive indices of one random stream, and stores the
  /// pairs in `uniforms0` and `uniforms1`. `count` must be a multiple of 8.
  void (*uniforms_by_index)(std::uint64_t seed, std::uint64_t stream, std::uint32_t run,
                            std::uint32_t first_index, std::size_t count, double* uniforms0,
                            double* uniforms1);

  /// Computes `draw_uniforms` for `count` pairs (a multiple of 8) of a stream and an index.
  void (*uniforms_by_stream)(std::uint64_t seed, const std::uint64_t* streams, std::uint32_t run,
                             const std::uint64_t* indices, std::size_t count, double* uniforms0,
                             double* uniforms1);

  /// `log` and `exp` work in place, for any `count`.
  void (*log)(double* x, std::size_t count);
  void (*exp)(double* x, std::size_t count);
};

/// The instruction set to use. `automatic` picks the widest that the processor supports.
enum class SimdWidth { automatic, scalar, avx2, avx512 };

/// Returns the widest kernels that the processor supports, up to `width`.
const SimdKernels& simd_kernels(SimdWidth width = SimdWidth::automatic);

}  // namespace nines
