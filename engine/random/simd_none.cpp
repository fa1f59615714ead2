#include "engine/random/simd_variants.hpp"

namespace nines {

const SimdKernels& simd_kernels(SimdWidth /*width*/) { return kScalarKernels; }

}  // namespace nines
