// Identifies the release and the build of nines.
#pragma once

#include <string>

namespace nines {

/// Returns the release number, such as "1.2.3".
std::string version();

/// Returns "1.2.3 (commit 1a2b3c4d)", or the release alone if the commit is not known.
std::string version_with_commit();

/// Returns the linker's hash of this program. Equal hashes guarantee equal simulation results;
/// equal versions do not.
const std::string& build_id();

}  // namespace nines
