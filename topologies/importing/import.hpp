// Importing: builds a topology from the configuration file of a real product. Start here, then read
// haproxy.cpp, which parses the file (haproxy_config.hpp), traces its routes (haproxy_routes.hpp)
// and fills a `TopologyDraft` (draft.hpp).
#pragma once

#include <string>
#include <vector>

#include "topologies/language/diagnostic.hpp"

namespace nines {

struct ImportResult {
  SourceText source;                    ///< the configuration file, to which the diagnostics refer
  std::string topology_yaml;            ///< with comments; empty if there are errors
  std::vector<Diagnostic> diagnostics;  ///< errors, or warnings if the import succeeded
};

/// Returns the supported formats as text for messages: "haproxy.cfg".
std::string supported_import_formats();

/// Imports the structure and timings of a configuration. Failure rates, repair times and request
/// rates, which such files lack, get typical values that the output marks as defaults.
ImportResult import_configuration(std::string path, std::string text);

/// Imports the file at `path`, or standard input for "-". Throws std::runtime_error if the file
/// cannot be read or is larger than 4 MB.
ImportResult import_file(const std::string& path);

}  // namespace nines
