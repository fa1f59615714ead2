// Perturbs one input of a topology in every design of a study, for sensitivity analysis.
#pragma once

#include <string>

#include "topologies/loading/load.hpp"

namespace nines {

struct InputPerturbation {
  std::string input_path;  ///< as returned by `path_with_range_wildcard`
  double multiplier = 1.0;
};

/// Returns `path` with its first name range, such as "[1..4]", replaced by "*".
std::string path_with_range_wildcard(const std::string& path);

/// Returns null if `input` has no range.
const UncertaintyRange* find_uncertainty_range(const Topology& topology,
                                               const NumericModelInput& input);

/// Returns the text of `input` times `multiplier`. Scales each duration of a distribution, and the
/// odds of a probability that is halved or doubled. An input with an uncertainty range goes to the
/// low end of that range if `multiplier` < 1, and otherwise to the high end.
std::string perturbed_input_text(const Topology& topology, const NumericModelInput& input,
                                 double multiplier);

/// Returns the document with the input perturbed, or unchanged if it has no such input.
LoadResult apply_perturbation(LoadResult loaded, const InputPerturbation& perturbation);

}  // namespace nines
