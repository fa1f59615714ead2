// What all commands share: options, exit codes, how quantities are given.
#pragma once

#include <string>

#include "studies/cli/command.hpp"
#include "topologies/loading/what_if.hpp"

namespace nines::cli {

enum ExitCode : int {
  kDone = 0,
  kAnswerIsNo = 1,  ///< an objective missed, with --check
  kWrongUsage = 2,
  kBadInput = 3,
  kCouldNotFinish = 4,
  kInterrupted = 130,
  kTerminated = 143,
};

/// The command line as it was typed, from the name of the program on.
std::string typed_command();

double duration_option(const std::string& name, const std::string& text);
std::uint64_t seed_option(const std::string& text);
double fraction_option(const std::string& name, const std::string& text);

/// Loads a topology by path, or by a name of the library, and changes it. Says what is wrong with
/// it, and what the changes take away. Throws std::runtime_error if it cannot be read, and
/// UsageError if a change means nothing.
Loaded load_and_say(const std::string& path_or_name, const WhatIf& what_if = {},
                    Hashed hashed = Hashed::yes);
Loaded change_and_say(Loaded as_written, const WhatIf& what_if);

/// Adds --set and --without.
void add_what_if(Command& command, WhatIf& what_if);
/// Adds the file of a topology, with these.
void add_topology(Command& command, std::string& file, WhatIf& what_if);
/// Adds --memoryless.
void add_memoryless(Command& command, bool& memoryless);
inline Laws laws_of(bool memoryless) { return memoryless ? Laws::memoryless : Laws::as_written; }
/// Adds --threads; left out: as many as there are usable cores.
void add_threads(Command& command, unsigned& threads);
/// Adds --json, --csv, --quiet and --color. `as_csv`: what that prints.
void add_look(Command& command, Look& look, const std::string& as_csv = "the result");
/// Adds --table, beside --json and --csv.
void add_table(Command& command, Look& look);
/// Adds --color.
void add_color(Command& command, Look& look);

/// Each adds its command.
void add_run(Command& program);
void add_validate(Command& program);
void add_import(Command& program);
void add_fit(Command& program);
void add_trace(Command& program);
void add_solve(Command& program);
void add_spof(Command& program);
void add_schema(Command& program);
void add_completion(Command& program);
void add_study(Command& program);
void add_plan(Command& program);
void add_compare(Command& program);
void add_sources(Command& program);

/// --plain: no figure comes from rare-event sampling.
void add_plain(Command& command, bool& plain);

}  // namespace nines::cli
