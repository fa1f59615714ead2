#include "engine/platform/arguments.hpp"

namespace nines::platform {

std::vector<std::string> files_of_argument(const std::string& argument) { return {argument}; }

char line_continuation() { return '\\'; }

}  // namespace nines::platform
