// This process, and other programs, which run without a shell.
#pragma once

#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace nines::platform {

int process_id();

std::filesystem::path path_of_this_program();
/// Returns the path of the program or shared library that this code is linked into.
std::filesystem::path path_of_this_binary();
/// Returns the hash that the linker's `--build-id` has put into the program, or nothing.
std::span<const unsigned char> linker_build_id();

/// Returns the path of the first executable called `name` in the folders of PATH.
std::optional<std::string> find_program_on_path(const std::string& name);

/// Runs `program` with one argument, and with `input` as its standard input. Returns its standard
/// output, or nothing unless it exits with 0.
std::optional<std::string> read_program_output(const std::string& program,
                                               const std::string& argument,
                                               std::string_view input = "");

}  // namespace nines::platform
