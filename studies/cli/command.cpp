#include "studies/cli/command.hpp"

#include <algorithm>
#include <sstream>

#include <CLI/CLI.hpp>

#include "topologies/language/diagnostic.hpp"

namespace nines::cli {
namespace {

/// Adds "did you mean" to the library's message about an unknown word.
std::string with_suggestion(const CLI::App& app, const CLI::ParseError& error) {
  std::string message = error.what();
  std::vector<std::string> known;
  const CLI::App* command = &app;
  while (!command->get_subcommands().empty()) command = command->get_subcommands().back();
  for (const CLI::Option* option : command->get_options()) {
    for (const std::string& name : option->get_lnames()) known.push_back("--" + name);
  }
  for (const CLI::App* sub : app.get_subcommands({})) known.push_back(sub->get_name());
  const std::size_t colon = message.rfind(": ");
  if (colon == std::string::npos) return message;
  std::istringstream words(message.substr(colon + 2));
  for (std::string word; words >> word;) {
    word = word.substr(0, word.find('='));
    const std::string near = nearest(word, known);
    if (!near.empty() && near != word) {
      return message.append("\nhint: did you mean '").append(near).append("'?");
    }
  }
  return message;
}

/// "TEXT:{auto,always,never}" as the library writes it: the words between the braces.
std::vector<std::string> words_of(const std::string& type) {
  const std::size_t begin = type.find('{');
  const std::size_t end = type.rfind('}');
  std::vector<std::string> words;
  if (begin == std::string::npos || end == std::string::npos) return words;
  std::istringstream list(type.substr(begin + 1, end - begin - 1));
  for (std::string word; std::getline(list, word, ',');) words.push_back(word);
  return words;
}

CommandText::Argument text_of(const CLI::Option& option) {
  CommandText::Argument argument;
  argument.positional = option.get_positional();
  if (argument.positional) argument.names.push_back(option.get_name(true));
  for (const std::string& name : option.get_lnames()) argument.names.push_back("--" + name);
  for (const std::string& name : option.get_snames()) argument.names.push_back("-" + name);
  if (option.get_items_expected_max() > 0) {
    const std::string type = option.get_type_name();
    argument.value = type.substr(0, type.find_first_of(": "));
    argument.one_of = words_of(type);
  }
  argument.repeats = option.get_items_expected_max() > 1;
  argument.help = option.get_description();
  return argument;
}

CommandText text_of(const CLI::App& app) {
  CommandText text{app.get_name(), app.get_description(), app.get_footer(), {}, {}};
  for (const CLI::Option* option : app.get_options()) text.arguments.push_back(text_of(*option));
  for (const CLI::App* command : app.get_subcommands({}))
    text.commands.push_back(text_of(*command));
  return text;
}

/// The last one first, as the library takes them. A share behind --check is its value; any other
/// word there is not, so that a file may follow the flag.
std::vector<std::string> words_for_parser(int argc, char** argv) {
  std::vector<std::string> words;
  for (int i = 1; i < argc; ++i) {
    const std::string word = argv[i];
    const bool is_share =
        !word.empty() && word.find_first_not_of("0123456789. %") == std::string::npos;
    if (is_share && !words.empty() && words.back() == "--check") {
      words.back() += "=" + word;
    } else {
      words.push_back(word);
    }
  }
  std::ranges::reverse(words);
  return words;
}

/// Accepts decimal numbers, and hexadecimal ones after 0x. CLI11 alone would read 010 as eight.
CLI::Option* without_octal(CLI::Option* option) {
  const auto plain = [](std::string& word) -> std::string {
    const std::size_t sign = word.starts_with('-') || word.starts_with('+') ? 1 : 0;
    const std::string digits = word.substr(sign);
    const bool is_hexadecimal =
        (digits.starts_with("0x") || digits.starts_with("0X")) && digits.size() > 2 &&
        digits.find_first_not_of("0123456789abcdefABCDEF", 2) == std::string::npos;
    if (is_hexadecimal) return {};
    if (digits.empty() || digits.find_first_not_of("0123456789") != std::string::npos) {
      return "\"" + word + "\" is no decimal number; expected digits alone, such as 16";
    }
    const std::size_t zeros = std::min(digits.find_first_not_of('0'), digits.size() - 1);
    word = word.substr(0, sign) + digits.substr(zeros);
    return {};
  };
  return option->transform(CLI::Validator(plain, ""));
}

}  // namespace

// ---- Options ---------------------------------------------------------------------------------

Option& Option::required() {
  option_->required();
  return *this;
}

Option& Option::between(int low, int high) {
  option_->check(CLI::Range(low, high));
  return *this;
}

Option& Option::between(unsigned low, unsigned high) {
  option_->check(CLI::Range(low, high));
  return *this;
}

Option& Option::between(std::uint64_t low, std::uint64_t high) {
  option_->check(CLI::Range(low, high));
  return *this;
}

Option& Option::one_of(std::vector<std::string> words) {
  option_->check(CLI::IsMember(std::move(words)));
  return *this;
}

Option& Option::excludes(const std::string& other) {
  option_->excludes(other);
  return *this;
}

Option& Option::needs(const std::string& other) {
  option_->needs(other);
  return *this;
}

Option& Option::one_each() {
  option_->allow_extra_args(false);
  return *this;
}

Option& Option::value_optional() {
  option_->expected(0, 1);
  return *this;
}

bool Option::given() const { return option_->count() > 0; }

// ---- Commands --------------------------------------------------------------------------------

Command Command::command(const std::string& name, const std::string& help) {
  return {app_->add_subcommand(name, help), exit_code_};
}

void Command::require_command() { app_->require_subcommand(1); }

void Command::footer(const std::string& text) { app_->footer(text); }

CommandText Command::text() const { return text_of(*app_); }

Option Command::flag(const std::string& name, bool& value, const std::string& help) {
  return Option(app_->add_flag(name, value, help));
}

Option Command::flag(const std::string& name, std::string& share, const std::string& help) {
  return Option(app_->add_flag(name, share, help)->transform([](const std::string& word) {
    return word == "false" || word == "0" ? std::string()
           : word == "1"                  ? kBareFlag
                                          : word;  // as other flags
  }));
}

Option Command::option(const std::string& name, std::string& value, const std::string& help) {
  return Option(app_->add_option(name, value, help));
}

Option Command::option(const std::string& name, std::vector<std::string>& values,
                       const std::string& help) {
  return Option(app_->add_option(name, values, help));
}

Option Command::option(const std::string& name, int& value, const std::string& help) {
  return Option(without_octal(app_->add_option(name, value, help)));
}

Option Command::option(const std::string& name, unsigned& value, const std::string& help) {
  return Option(without_octal(app_->add_option(name, value, help)));
}

Option Command::option(const std::string& name, std::uint64_t& value, const std::string& help) {
  return Option(without_octal(app_->add_option(name, value, help)));
}

Option Command::option(const std::string& name, const std::function<void(const std::string&)>& take,
                       const std::string& help) {
  return Option(app_->add_option_function<std::string>(name, take, help));
}

void Command::action(std::function<int()> run) {
  app_->callback([run = std::move(run), code = exit_code_] { *code = run(); });
}

// ---- The command line ------------------------------------------------------------------------

CommandLine::CommandLine(const std::string& name, const std::string& help,
                         const std::string& version)
    : app_(std::make_unique<CLI::App>(help, name)) {
  app_->set_version_flag("--version", version);
}

CommandLine::~CommandLine() = default;

Command CommandLine::program() { return {app_.get(), &exit_code_}; }

int CommandLine::run(int argc, char** argv) {
  try {
    app_->parse(words_for_parser(argc, argv));
    return exit_code_;
  } catch (const CLI::ParseError& error) {
    // --help and --version come as errors, too.
    if (error.get_exit_code() == static_cast<int>(CLI::ExitCodes::Success)) {
      return app_->exit(error);
    }
    throw UsageError(with_suggestion(*app_, error));
  }
}

}  // namespace nines::cli
