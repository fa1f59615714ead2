// Importing: builds a topology from the configuration files of a real product. Start here. Each
// format has an importer, such as kubernetes/kubernetes.hpp, which fills a `TopologyDraft`
// (draft.hpp) and returns an `ImportResult` (import_result.hpp).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "topologies/importing/common/import_result.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

/// True if `text` is the configuration of another product, even if it is damaged or its format is
/// not supported. Such text goes to `import_configuration`, and all other text to `load_topology`.
bool is_configuration(std::string_view text);

/// Imports the structure and timings of a configuration. Failure rates, repair times and request
/// rates, which such files lack, get typical values that the output marks as defaults.
ImportResult import_configuration(std::vector<SourceText> files, const ImportOptions& options = {});
ImportResult import_configuration(std::string path, std::string text);

/// Imports files, folders, or standard input for "-". Throws std::runtime_error if a file cannot be
/// read. A result with errors has at least one source, which may be a folder without text.
ImportResult import_files(const std::vector<std::string>& paths, const ImportOptions& options = {});

/// Loads the topology of a successful import, after the candidate changes with these ids.
LoadResult load_imported_topology(const ImportResult& imported,
                                  const std::vector<std::string>& change_ids = {});

/// Returns a name for the topology of a file or folder: "shop" for "shop.yaml" or "deploy/shop/".
std::string imported_topology_name(const std::string& path);

}  // namespace nines
