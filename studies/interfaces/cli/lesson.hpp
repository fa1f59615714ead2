// The command `nines lesson`.
#pragma once

#include "studies/interfaces/cli/command.hpp"

namespace nines::cli {

void add_lesson_command(Command& program);
/// Checks a lesson file for `nines validate`, and returns the exit code.
int validate_lesson(const std::string& file, bool quiet);

}  // namespace nines::cli
