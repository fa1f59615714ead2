#include "engine/random/simd_kernels.hpp"

#include "engine/random/arithmetic.hpp"
#include "engine/random/random.hpp"
#include "engine/random/simd_variants.hpp"

namespace nines {
namespace {

void scalar_uniforms_by_index(std::uint64_t seed, std::uint64_t stream, std::uint32_t run,
                              std::uint32_t first_index, std::size_t count, double* uniforms0,
                              double* uniforms1) {
  for (std::size_t i = 0; i < count; ++i) {
    const UniformPair pair =
        draw_uniforms(seed, {stream, run, static_cast<std::uint32_t>(first_index + i)});
    uniforms0[i] = pair.first;
    uniforms1[i] = pair.second;
  }
}

void scalar_uniforms_by_stream(std::uint64_t seed, const std::uint64_t* streams, std::uint32_t run,
                               const std::uint64_t* indices, std::size_t count, double* uniforms0,
                               double* uniforms1) {
  for (std::size_t i = 0; i < count; ++i) {
    const UniformPair pair =
        draw_uniforms(seed, {streams[i], run, static_cast<std::uint32_t>(indices[i])});
    uniforms0[i] = pair.first;
    uniforms1[i] = pair.second;
  }
}

void scalar_log(double* x, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i) x[i] = arithmetic::log(x[i]);
}

void scalar_exp(double* x, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i) x[i] = arithmetic::exp(x[i]);
}

}  // namespace

const SimdKernels kScalarKernels{"scalar", scalar_uniforms_by_index, scalar_uniforms_by_stream,
                                 scalar_log, scalar_exp};

}  // namespace nines
