// Commands and their options: a thin wrapper around CLI11, which only command.cpp includes.
//
// This folder is the `nines` program. Start at main.cpp, which registers the commands. Each command
// has a file of its own, such as run.cpp; options.hpp holds the options that they share.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "studies/report/format/output_options.hpp"

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace nines::cli {

/// The value stored for a flag such as `--check` when no percentage follows it.
inline constexpr const char* kFlagWithoutValue = "true";

/// Description of a command, from which shell completions and the manual page are generated.
struct CommandInfo {
  struct Argument {
    std::vector<std::string> names;    ///< e.g. "--output", "-o"; if positional, e.g. "file"
    std::string value_name;            ///< placeholder such as "TEXT"; empty for a flag
    std::vector<std::string> choices;  ///< allowed values; empty if any value is allowed
    std::string help;
    bool is_positional = false;
    bool is_repeatable = false;
  };
  std::string name;
  std::string help;
  std::string footer;
  std::vector<Argument> arguments;
  std::vector<CommandInfo> subcommands;
};

/// Handle to a registered option, used to add constraints to it.
class OptionHandle {
 public:
  explicit OptionHandle(CLI::Option* option) : option_(option) {}
  OptionHandle& required();
  OptionHandle& in_range(int low, int high);
  OptionHandle& in_range(unsigned low, unsigned high);
  OptionHandle& in_range(std::uint64_t low, std::uint64_t high);
  OptionHandle& one_of(std::vector<std::string> choices);
  OptionHandle& excludes(const std::string& other_option);
  OptionHandle& requires_option(const std::string& other_option);
  OptionHandle& one_value_per_occurrence();
  OptionHandle& allow_missing_value();
  bool was_given() const;

 private:
  CLI::Option* option_;
};

/// A command or subcommand. The variables bound to its options must outlive the parsing.
class Command {
 public:
  Command(CLI::App* app, int* exit_code) : app_(app), exit_code_(exit_code) {}

  Command add_subcommand(const std::string& name, const std::string& help);
  void require_subcommand();
  /// Sets the text at the end of `--help`, usually examples.
  void set_footer(const std::string& text);
  /// Returns a description of this command and of the subcommands added so far.
  CommandInfo info() const;

  OptionHandle add_flag(const std::string& name, bool& value, const std::string& help);
  /// Adds a flag with an optional percentage: `--check` or `--check 95%`. If the flag is given
  /// alone, `percentage` is set to `kFlagWithoutValue`.
  OptionHandle add_flag(const std::string& name, std::string& percentage, const std::string& help);
  OptionHandle add_option(const std::string& name, std::string& value, const std::string& help);
  OptionHandle add_option(const std::string& name, std::vector<std::string>& values,
                          const std::string& help);
  /// Adds a positional argument for any number of files, which may be named with wildcards.
  OptionHandle add_files(const std::string& name, std::vector<std::string>& paths,
                         const std::string& help);
  OptionHandle add_option(const std::string& name, int& value, const std::string& help);
  OptionHandle add_option(const std::string& name, unsigned& value, const std::string& help);
  OptionHandle add_option(const std::string& name, std::uint64_t& value, const std::string& help);
  OptionHandle add_option(const std::string& name,
                          const std::function<void(const std::string&)>& on_value,
                          const std::string& help);

  /// Sets the function to call after parsing. Its result becomes the exit code.
  void set_action(std::function<int()> run);

 private:
  CLI::App* app_;
  int* exit_code_;
};

/// The parser of a program's command line. Owns all commands and options.
class CommandLine {
 public:
  CommandLine(const std::string& name, const std::string& help, const std::string& version);
  ~CommandLine();
  CommandLine(const CommandLine&) = delete;
  CommandLine& operator=(const CommandLine&) = delete;

  Command root_command();
  /// Parses the arguments, runs the selected command and returns its exit code. Throws `UsageError`
  /// for an invalid argument, suggesting the closest valid name if there is one.
  int run(int argc, char** argv);

 private:
  std::unique_ptr<CLI::App> app_;
  int exit_code_ = 0;
};

}  // namespace nines::cli
