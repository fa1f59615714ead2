// Generates the manual page nines(1) from the commands' help texts.
#include "studies/cli/complete.hpp"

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
Done.
.TP
1
With \fB\-\-check\fR an objective is missed, a topology is worse, or a single point of failure
exists; no design meets the objectives of a plan.
.TP
2
Wrong usage.
.TP
3
Bad input.
.TP
4
Could not finish.
.TP
129, 130, 143
Interrupted by SIGHUP, SIGINT or SIGTERM.
.SH ENVIRONMENT
.TP
NINES_LIBRARY, NINES_STUDIES
Directories in which topologies and studies without a path are looked up.
.TP
NINES_FIGURES
The program that draws the figures of reports, if it is neither beside \fBnines\fR nor on the path.
)";

}  // namespace

std::string format_manual_page(const CommandInfo& program, const std::string& version) {
  std::string out = ".TH NINES 1 \"\" \"" + escape_roff(version) + "\" \"User Commands\"\n";
  out += ".SH NAME\nnines \\- simulate the availability of a topology\n";
  out += ".SH SYNOPSIS\n\\fBnines\\fR \\fICOMMAND\\fR [\\fIOPTION\\fR]... [\\fIFILE\\fR]...\n";
  out += ".SH DESCRIPTION\n" + escape_roff(program.help) + "\n.PP\n";
  out +=
      "A \\fIfile\\fR without a path is looked up among the topologies that come with nines; "
      "\\fB\\-\\fR is standard input.\n";
  out += format_roff_verbatim(program.footer);
  out += ".SH COMMANDS\n";
  for (const CommandInfo& command : program.subcommands)
    out += format_command_section(command, "nines ");
  return out + kClosingSections;
}

}  // namespace nines::cli
