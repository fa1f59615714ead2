#include "engine/random/simd_variants.hpp"

namespace nines {

const SimdKernels& simd_kernels(SimdWidth width) {
  if ((width == SimdWidth::automatic || width == SimdWidth::avx512) &&
      __builtin_cpu_supports("avx512f") && __builtin_cpu_supports("avx512dq"))
    return kAvx512Kernels;
  if (width != SimdWidth::scalar && __builtin_cpu_supports("avx2")) return kAvx2Kernels;
  return kScalarKernels;
}

}  // namespace nines
