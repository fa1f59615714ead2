// Shell completion and the manual page, both generated from the commands' help texts.
#pragma once

#include <string>
#include <vector>

#include "studies/interfaces/cli/command.hpp"

namespace nines::cli {

/// Returns the completions of the last of `words` (the arguments after the program name). Each is
/// "word" or "word<TAB>help". The entry ":files" tells the shell to offer file names as well.
std::vector<std::string> list_completions(const CommandInfo& program,
                                          const std::vector<std::string>& words);

/// Returns the script that enables completion in `shell`: "bash", "zsh" or "fish".
std::string completion_script(const std::string& shell);

/// Returns the manual page nines(1) in roff format.
std::string format_manual_page(const CommandInfo& program, const std::string& version);

}  // namespace nines::cli
