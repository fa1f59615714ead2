// Which release and which build of nines this is.
#pragma once

#include <string>

namespace nines {

/// Returns the release: "0.2.0".
std::string version();

/// Returns "0.2.0 (commit 1a2b3c4d)", or the release alone if the commit is not known.
std::string version_with_commit();

/// Returns the hash that the linker gave this program. Programs with equal hashes simulate alike,
/// which cannot be said of equal versions.
const std::string& build_id();

}  // namespace nines
