#include "studies/cli/complete.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "studies/cli/options.hpp"
#include "studies/report/output.hpp"
#include "studies/report/report.hpp"
#include "studies/study/study.hpp"

namespace nines::cli {
namespace {

using Argument = CommandText::Argument;

const Argument* option_of(const CommandText& command, const std::string& word) {
  for (const Argument& argument : command.arguments) {
    const auto& names = argument.names;
    if (std::find(names.begin(), names.end(), word) != names.end()) return &argument;
  }
  return nullptr;
}

/// Where a word stands: the command before it, its number among the positional arguments of that
/// command, and the option whose value it is.
struct Where {
  const CommandText* command;
  std::size_t positional = 0;
  const Argument* value_of = nullptr;
};

Where place_after(const CommandText& program, const std::vector<std::string>& words) {
  Where place{&program};
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    if (place.value_of != nullptr) {
      place.value_of = nullptr;
      continue;
    }
    if (words[i].starts_with("-")) {
      const Argument* option = option_of(*place.command, words[i]);
      if (option != nullptr && !option->value.empty()) place.value_of = option;
      continue;
    }
    const auto& commands = place.command->commands;
    const auto next = std::find_if(commands.begin(), commands.end(),
                                   [&](const CommandText& c) { return c.name == words[i]; });
    if (next != commands.end()) {
      place = {&*next};
    } else {
      ++place.positional;
    }
  }
  return place;
}

/// The argument that is the n-th positional one; the last may take several.
const Argument* positional_of(const CommandText& command, std::size_t n) {
  const Argument* last = nullptr;
  for (const Argument& argument : command.arguments) {
    if (!argument.positional) continue;
    last = &argument;
    if (n-- == 0) return last;
  }
  return last != nullptr && last->repeats ? last : nullptr;
}

}  // namespace

std::vector<std::string> completions(const CommandText& program,
                                     const std::vector<std::string>& words) {
  const std::string begun = words.empty() ? "" : words.back();
  const Where place = place_after(program, words);
  std::vector<std::string> out;
  const auto offer = [&](const std::string& word, const std::string& help) {
    if (word.starts_with(begun)) out.push_back(help.empty() ? word : word + "\t" + help);
  };
  if (place.value_of != nullptr) {
    for (const std::string& word : place.value_of->one_of) offer(word, "");
    if (out.empty()) out.emplace_back(":files");
    return out;
  }
  if (begun.starts_with("-")) {
    for (const Argument& argument : place.command->arguments) {
      if (!argument.positional) offer(argument.names.front(), argument.help);
    }
    return out;
  }
  for (const CommandText& command : place.command->commands) offer(command.name, command.help);
  const Argument* argument = positional_of(*place.command, place.positional);
  if (argument == nullptr) return out;
  for (const std::string& word : argument->one_of) offer(word, "");
  if (!argument->one_of.empty()) return out;
  const std::string& name = argument->names.front();
  if (name == "file" || name == "files") {
    for (const std::string& topology : library_names()) offer(topology, "");
  } else if (name == "study") {
    for (const std::string& study : study_library_names()) offer(study, "");
  }
  out.emplace_back(":files");
  return out;
}

std::string completion_script(const std::string& shell) {
  if (shell == "bash") {
    return R"script(# Completion of nines for bash: to be sourced.
_nines() {
  local line current=${COMP_WORDS[COMP_CWORD]}
  COMPREPLY=()
  while IFS= read -r line; do
    if [ "$line" = :files ]; then
      compopt -o filenames 2>/dev/null
      while IFS= read -r line; do COMPREPLY+=("$line"); done < <(compgen -f -- "$current")
    else
      COMPREPLY+=("${line%%$'\t'*}")
    fi
  done < <("${COMP_WORDS[0]}" completion words -- "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -F _nines nines
)script";
  }
  if (shell == "zsh") {
    return R"script(#compdef nines
# Completion of nines for zsh: put it into a directory of $fpath, or source it.
_nines() {
  local line files
  local -a found
  for line in "${(@f)$("${words[1]}" completion words -- "${(@)words[2,CURRENT]}" 2>/dev/null)}"; do
    if [[ $line == :files ]]; then
      files=yes
    elif [[ -n $line ]]; then
      found+=("${${line%%$'\t'*}//:/\\:}${${(M)line:#*$'\t'*}:+:${line#*$'\t'}}")
    fi
  done
  local none=1
  (( $#found )) && _describe nines found && none=0
  [[ -n $files ]] && _files && none=0
  return none
}
if [[ $funcstack[1] == _nines ]]; then _nines "$@"; else compdef _nines nines; fi
)script";
  }
  return R"script(# Completion of nines for fish: put it into a directory of $fish_complete_path.
function __nines_words
  set -l words (commandline -opc) "$(commandline -ct)"
  for line in ($words[1] completion words -- $words[2..-1] 2>/dev/null)
    if test "$line" = :files
      __fish_complete_path "$words[-1]"
    else
      echo $line
    end
  end
end
complete -c nines -f -a '(__nines_words)'
)script";
}

void add_completion(Command& program) {
  auto shell = std::make_shared<std::string>();
  auto words = std::make_shared<std::vector<std::string>>();
  Command command = program.command("completion", "Print the completion script of a shell");
  command.footer(
      "Example:\n"
      "  source <(nines completion bash)\n"
      "  nines completion fish > ~/.config/fish/completions/nines.fish\n");
  command
      .option("shell", *shell,
              "Name of the shell. words: complete the words that follow, for these scripts")
      .required()
      .one_of({"bash", "zsh", "fish", "words"});
  command.option("begun", *words, "Words of the command line so far");
  command.action([program, shell, words] {
    if (*shell == "words") {
      for (const std::string& word : completions(program.text(), *words)) fmt::print("{}\n", word);
    } else {
      fmt::print("{}", completion_script(*shell));
    }
    return int{kDone};
  });
}

}  // namespace nines::cli
