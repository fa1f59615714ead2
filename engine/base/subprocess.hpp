// Finds and runs other programs, without a shell.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nines {

/// Returns the path of the first executable called `name` in the folders of PATH.
std::optional<std::string> find_program_on_path(const std::string& name);

/// Runs `program` with one argument, and with `input` as its standard input. Returns its standard
/// output, or nothing unless it exits with 0.
std::optional<std::string> read_program_output(std::string program, std::string argument,
                                               std::string_view input = "");

}  // namespace nines
