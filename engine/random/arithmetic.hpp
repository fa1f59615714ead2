// Reproducible scalar maths for random draws. `log` and `exp` are bit-identical to `SimdKernels`.
#pragma once

namespace nines::arithmetic {

double log(double x);
double exp(double x);
double log1p(double x);
double expm1(double x);

/// Returns the standard normal quantile to about 16 digits (Wichura, "Algorithm AS 241: the
/// percentage points of the normal distribution", Applied Statistics 37, 1988; PPND16).
double normal_quantile(double p);

}  // namespace nines::arithmetic
