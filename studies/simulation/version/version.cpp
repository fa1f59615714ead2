#include "studies/simulation/version/version.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/check.hpp"
#include "engine/platform/process.hpp"
#include "nines_version.hpp"

namespace nines {

std::string version() { return NINES_VERSION; }

std::string version_with_commit() {
  const std::string commit = NINES_COMMIT;
  return commit.empty() ? version() : fmt::format("{} (commit {})", version(), commit);
}

const std::string& build_id() {
  static const std::string id = fmt::format("{:02x}", fmt::join(platform::linker_build_id(), ""));
  CHECK(!id.empty(), "the program was linked without --build-id");
  return id;
}

}  // namespace nines
