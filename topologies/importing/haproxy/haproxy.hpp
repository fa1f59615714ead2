// Converts a haproxy.cfg to a topology.
//
// Settings that HAProxy itself ignores are skipped: keywords in the wrong section, check rules
// without their `option` line, cookies in TCP mode, and servers that get no requests. An assumption
// or omission that affects the result gets a warning, which quotes the line unless it may hold a
// password.
#pragma once

#include <optional>
#include <vector>

#include "topologies/importing/common/import_result.hpp"
#include "topologies/importing/haproxy/config.hpp"

namespace nines {

ImportResult import_haproxy(SourceText source);

/// Parses a haproxy.cfg, and appends its errors or warnings to `diagnostics`. Returns nullopt if it
/// has errors, or if no server receives requests. `file` is the index of `source` in the import.
std::optional<HaproxyConfig> read_haproxy(const SourceText& source, std::size_t file,
                                          std::vector<ImportDiagnostic>& diagnostics);

}  // namespace nines
