// The kernels for each instruction set; `simd_kernels()` chooses among them.
#pragma once

#include "engine/random/simd_kernels.hpp"

namespace nines {

extern const SimdKernels kScalarKernels;
extern const SimdKernels kAvx2Kernels;
extern const SimdKernels kAvx512Kernels;

}  // namespace nines
