// Draws values for the inputs that have an uncertainty range, and loads a topology with them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "topologies/loading/load.hpp"

namespace nines {

/// The factor on each nominal value, indexed by input and then by sample.
using InputFactors = std::vector<std::vector<double>>;

/// Draws each of the `samples` equally likely strata of every input exactly once.
InputFactors latin_hypercube_factors(const std::vector<UncertaintyRange>& ranges,
                                     std::uint64_t seed, std::size_t samples);

/// Returns the text of an input whose uncertain value is multiplied by `factor`.
std::string scaled_input_text(const UncertaintyRange& range, double factor);

/// Reloads the topology with the inputs of one sample.
LoadResult with_scaled_inputs(const LoadResult& loaded, const InputFactors& factors,
                              std::size_t sample);

}  // namespace nines
