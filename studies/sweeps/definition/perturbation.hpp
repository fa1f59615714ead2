// Perturbs one input of a topology in every design of a study, for sensitivity analysis.
#pragma once

#include <string>

#include "topologies/loading/load.hpp"

namespace nines {

struct InputPerturbation {
  std::string input_path;  ///< as returned by `path_with_range_wildcard` or `path_of_series`
  double multiplier = 1.0;
  double share_of_way = 1.0;  ///< to the perturbed value, on a logarithmic scale
  bool covers_series = false;
};

/// Returns `path` with the number or range of its component replaced by "*", as in
/// "components.web-*.capacity". Members that a search adds or splits off then share one input.
std::string path_of_series(const std::string& path);
/// The same, but if `topology` has the input for a component "db", that of its copy "db-2" joins
/// it.
std::string path_of_series(const std::string& path, const Topology& topology);

/// Returns `path` with its first name range, such as "[1..4]", replaced by "*".
std::string path_with_range_wildcard(const std::string& path);

/// Multiplies each duration in the text of a distribution. Shape parameters are unchanged.
std::string scale_durations(const std::string& text, double multiplier);

/// Returns null if `input` has no range.
const UncertaintyRange* find_uncertainty_range(const Topology& topology,
                                               const NumericModelInput& input);

/// Returns the text of `input` times `multiplier`. Scales each duration of a distribution, and the
/// odds of a probability that is halved or doubled. An input with an uncertainty range goes to the
/// low end of that range if `multiplier` < 1, and otherwise to the high end.
std::string perturbed_input_text(const Topology& topology, const NumericModelInput& input,
                                 double multiplier, double share_of_way = 1.0);

/// Returns the document with the input perturbed, or unchanged if it has no such input.
LoadResult apply_perturbation(LoadResult loaded, const InputPerturbation& perturbation);

}  // namespace nines
