// Commands and their options. The library that parses them is included in command.cpp alone.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "studies/report/output_options.hpp"

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace nines::cli {

inline constexpr const char* kBareFlag = "true";

/// What a command says of itself: for completions and the manual page.
struct CommandText {
  struct Argument {
    std::vector<std::string> names;   ///< "--output", "-o"; of a positional one "file"
    std::string value;                ///< "TEXT"; empty: a flag
    std::vector<std::string> one_of;  ///< the words that it takes; empty: any
    std::string help;
    bool positional = false;
    bool repeats = false;
  };
  std::string name;
  std::string help;
  std::string footer;
  std::vector<Argument> arguments;
  std::vector<CommandText> commands;
};

/// An option of a command, to be restricted.
class Option {
 public:
  explicit Option(CLI::Option* option) : option_(option) {}
  Option& required();
  Option& between(int low, int high);
  Option& between(unsigned low, unsigned high);
  Option& between(std::uint64_t low, std::uint64_t high);
  Option& one_of(std::vector<std::string> words);
  Option& excludes(const std::string& other);
  Option& needs(const std::string& other);
  /// Of one that repeats: each time it takes one word, as it stands.
  Option& one_each();
  /// May be given without a value.
  Option& value_optional();
  bool given() const;

 private:
  CLI::Option* option_;
};

/// A command, or a command of a command. What it writes to must outlive the parsing.
class Command {
 public:
  Command(CLI::App* app, int* exit_code) : app_(app), exit_code_(exit_code) {}

  /// A command that comes after this one's name.
  Command command(const std::string& name, const std::string& help);
  /// One of its commands must follow.
  void require_command();
  /// Stands at the end of --help: examples.
  void footer(const std::string& text);
  /// This command as it is now, with all of its commands.
  CommandText text() const;

  Option flag(const std::string& name, bool& value, const std::string& help);
  /// A flag that a percentage may follow: `--check`, `--check 95%`. Without one `share` is
  /// `kBareFlag`.
  Option flag(const std::string& name, std::string& share, const std::string& help);
  Option option(const std::string& name, std::string& value, const std::string& help);
  Option option(const std::string& name, std::vector<std::string>& values, const std::string& help);
  Option option(const std::string& name, int& value, const std::string& help);
  Option option(const std::string& name, unsigned& value, const std::string& help);
  Option option(const std::string& name, std::uint64_t& value, const std::string& help);
  /// `take` gets the word.
  Option option(const std::string& name, const std::function<void(const std::string&)>& take,
                const std::string& help);

  /// What the command does, once all is parsed. It returns the exit code.
  void action(std::function<int()> run);

 private:
  CLI::App* app_;
  int* exit_code_;
};

/// The whole command line of a program.
class CommandLine {
 public:
  CommandLine(const std::string& name, const std::string& help, const std::string& version);
  ~CommandLine();
  CommandLine(const CommandLine&) = delete;
  CommandLine& operator=(const CommandLine&) = delete;

  /// The program itself, to which commands are added.
  Command program();
  /// Parses the words, runs the command that they name, and returns its exit code. Throws
  /// UsageError if a word is wrong, with the nearest right one.
  int run(int argc, char** argv);

 private:
  std::unique_ptr<CLI::App> app_;
  int exit_code_ = 0;
};

}  // namespace nines::cli
