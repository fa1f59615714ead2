// Inputs: the figures that a file gives, each with its source.
#pragma once

#include <string>
#include <vector>

#include "models/declarations/declaration.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

/// The key that every map may have: a text for all figures in and below the map, or a map from its
/// keys to such texts.
inline constexpr const char* kSourceKey = "source";

/// One duration, rate, share, price or distribution as it is written, however many components have
/// it. Counts, objectives and scripted faults are decisions, and no inputs.
struct Input {
  Place place;
  const Parameter* parameter = nullptr;
  std::string path;    ///< "types.server.failures.disk.mttf"; of a part it begins with "parts"
  std::string text;    ///< "6y (3y..12y)"
  std::string source;  ///< empty: the file names none

  /// Whether the source is this word, or begins with the word and a colon.
  bool is_called(const std::string& word) const {
    return source == word || source.starts_with(word + ":");
  }
  bool is_round() const { return is_called("round") || is_called("guess"); }
  bool is_published() const { return !source.empty() && !is_round(); }
  /// For people: "server disk mttf".
  std::string name() const;
};

/// The inputs below a map with the keys of `record`, in the order of the text. `idle` is warned of
/// each key that a source is given for and the map does not have.
std::vector<Input> inputs_in(const Node& map, const Record& record, const std::string& path,
                             Diagnostics& idle);

/// Adds `source` to the maps of a document that is written out. `usual` stands at its top, for all
/// inputs that have no other.
void write_sources(Node& root, const std::vector<Input>& inputs, const std::string& usual);

}  // namespace nines
