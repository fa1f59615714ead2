// The command `nines lesson`.
#pragma once

#include "studies/cli/command.hpp"

namespace nines::cli {

void add_lesson(Command& program);
/// For `nines validate`. Returns the exit code.
int validate_lesson(const std::string& file, bool quiet);

}  // namespace nines::cli
