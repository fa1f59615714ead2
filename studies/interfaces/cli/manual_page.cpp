// Generates the manual page nines(1) from the commands' help texts.
#include "studies/interfaces/cli/complete.hpp"

namespace nines::cli {
namespace {

/// Escapes `text` so that roff(7) interprets none of it as a request or an escape sequence.
std::string escape_roff(const std::string& text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if ((c == '.' || c == '\'') && (i == 0 || text[i - 1] == '\n')) out += "\\&";
    out += c == '\\' ? "\\e" : c == '-' ? "\\-" : std::string(1, c);
  }
  return out;
}

/// Returns `text` as a roff paragraph that keeps its line breaks, for examples.
std::string format_roff_verbatim(const std::string& text) {
  return text.empty()
             ? ""
             : ".PP\n.nf\n" + escape_roff(text) + (text.ends_with('\n') ? "" : "\n") + ".fi\n";
}

std::string format_arguments(const CommandInfo& command) {
  std::string out;
  for (const CommandInfo::Argument& argument : command.arguments) {
    if (argument.names.front() == "--help") continue;
    std::string names;
    for (const std::string& name : argument.names) {
      if (!names.empty()) names += ", ";
      names += (argument.is_positional ? "\\fI" : "\\fB") + escape_roff(name) + "\\fR";
    }
    std::string choices;
    for (const std::string& choice : argument.choices)
      choices += (choices.empty() ? "" : "|") + choice;
    if (!argument.is_positional && !argument.value_name.empty()) {
      names += " \\fI" + escape_roff(choices.empty() ? argument.value_name : choices) + "\\fR";
    }
    out += ".TP\n" + names + "\n" + escape_roff(argument.help) + "\n";
  }
  return out;
}

std::string format_command_section(const CommandInfo& command, const std::string& name_prefix) {
  const std::string name = name_prefix + command.name;
  std::string out = ".SS " + escape_roff(name) + "\n" + escape_roff(command.help) + ".\n";
  out += format_arguments(command) + format_roff_verbatim(command.footer);
  for (const CommandInfo& subcommand : command.subcommands)
    out += format_command_section(subcommand, name + " ");
  return out;
}

constexpr const char* kClosingSections = R"(.SH EXIT STATUS
.TP
0
Success.
.TP
1
A check failed. With \fB\-\-check\fR: an objective is missed, a compared topology is worse, or there
is a single point of failure. With \fBplan\fR: no design meets the objectives.
.TP
2
Invalid command line.
.TP
3
Invalid input file, or the command does not apply to it.
.TP
4
The command could not finish, for example because of a time limit or an I/O error.
.TP
129, 130, 143
Interrupted by SIGHUP, SIGINT or SIGTERM.
.SH ENVIRONMENT
.TP
NINES_LIBRARY, NINES_STUDIES
Directories that are searched for topologies and studies given by name instead of by path.
.TP
NINES_LESSONS
Directory of the bundled lessons, with one subdirectory per language (en, ko).
)";

}  // namespace

std::string format_manual_page(const CommandInfo& program, const std::string& version) {
  std::string out = ".TH NINES 1 \"\" \"" + escape_roff(version) + "\" \"User Commands\"\n";
  out += ".SH NAME\nnines \\- simulate the availability of a topology\n";
  out += ".SH SYNOPSIS\n\\fBnines\\fR \\fICOMMAND\\fR [\\fIOPTION\\fR]... [\\fIFILE\\fR]...\n";
  out += ".SH DESCRIPTION\n" + escape_roff(program.help) + "\n.PP\n";
  out +=
      "A \\fIfile\\fR argument is a path, the name of an example from \\fBnines list\\fR, or "
      "\\fB\\-\\fR for standard input.\n";
  out += format_roff_verbatim(program.footer);
  out += ".SH COMMANDS\n";
  for (const CommandInfo& command : program.subcommands)
    out += format_command_section(command, "nines ");
  return out + kClosingSections;
}

}  // namespace nines::cli
