#include "studies/interfaces/cli/command.hpp"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include <CLI/CLI.hpp>

#include "engine/platform/arguments.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines::cli {
namespace {

/// Returns CLI11's error message, plus "did you mean" if a word in it resembles a valid name.
std::string message_with_suggestion(const CLI::App& app, const CLI::ParseError& error) {
  std::string message = error.what();
  std::vector<std::string> known_names;
  const CLI::App* command = &app;
  while (!command->get_subcommands().empty()) command = command->get_subcommands().back();
  for (const CLI::Option* option : command->get_options()) {
    for (const std::string& name : option->get_lnames()) known_names.push_back("--" + name);
  }
  for (const CLI::App* subcommand : app.get_subcommands({}))
    known_names.push_back(subcommand->get_name());
  const std::size_t colon = message.rfind(": ");
  if (colon == std::string::npos) return message;
  std::istringstream words(message.substr(colon + 2));
  for (std::string word; words >> word;) {
    word = word.substr(0, word.find('='));
    const std::string closest = closest_name(word, known_names);
    if (!closest.empty() && closest != word) {
      return message.append("\nhint: did you mean '").append(closest).append("'?");
    }
  }
  return message;
}

/// Returns the values between the braces of a CLI11 type name such as "TEXT:{auto,always,never}".
std::vector<std::string> parse_choices(const std::string& type_name) {
  const std::size_t begin = type_name.find('{');
  const std::size_t end = type_name.rfind('}');
  std::vector<std::string> choices;
  if (begin == std::string::npos || end == std::string::npos) return choices;
  std::istringstream list(type_name.substr(begin + 1, end - begin - 1));
  for (std::string choice; std::getline(list, choice, ',');) choices.push_back(choice);
  return choices;
}

CommandInfo::Argument describe(const CLI::Option& option) {
  CommandInfo::Argument argument;
  argument.is_positional = option.get_positional();
  if (argument.is_positional) argument.names.push_back(option.get_name(true));
  for (const std::string& name : option.get_lnames()) argument.names.push_back("--" + name);
  for (const std::string& name : option.get_snames()) argument.names.push_back("-" + name);
  if (option.get_items_expected_max() > 0) {
    const std::string type_name = option.get_type_name();
    argument.value_name = type_name.substr(0, type_name.find_first_of(": "));
    argument.choices = parse_choices(type_name);
  }
  argument.is_repeatable = option.get_items_expected_max() > 1;
  argument.help = option.get_description();
  return argument;
}

CommandInfo describe(const CLI::App& app) {
  CommandInfo info{app.get_name(), app.get_description(), app.get_footer(), {}, {}};
  for (const CLI::Option* option : app.get_options()) info.arguments.push_back(describe(*option));
  for (const CLI::App* command : app.get_subcommands({}))
    info.subcommands.push_back(describe(*command));
  return info;
}

/// Returns the arguments in reverse order, as CLI11 expects.
/// A percentage after `--check` is joined to it as its value; any other word stays separate, so
/// that a file name may follow the flag.
std::vector<std::string> to_cli11_arguments(int argc, char** argv) {
  std::vector<std::string> words;
  for (int i = 1; i < argc; ++i) {
    const std::string word = argv[i];
    const bool is_percentage =
        !word.empty() && word.find_first_not_of("0123456789. %") == std::string::npos;
    if (is_percentage && !words.empty() && words.back() == "--check") {
      words.back() += "=" + word;
    } else {
      words.push_back(word);
    }
  }
  std::ranges::reverse(words);
  return words;
}

/// Accepts decimal numbers, and hexadecimal ones after 0x. CLI11 alone would read 010 as eight.
CLI::Option* disable_octal(CLI::Option* option) {
  const auto normalize = [](std::string& word) -> std::string {
    const std::size_t sign_length = word.starts_with('-') || word.starts_with('+') ? 1 : 0;
    const std::string digits = word.substr(sign_length);
    const bool is_hexadecimal =
        (digits.starts_with("0x") || digits.starts_with("0X")) && digits.size() > 2 &&
        digits.find_first_not_of("0123456789abcdefABCDEF", 2) == std::string::npos;
    if (is_hexadecimal) return {};
    if (digits.empty() || digits.find_first_not_of("0123456789") != std::string::npos) {
      return "\"" + word + "\" is not a whole number; expected only digits, such as 16";
    }
    const std::size_t leading_zeros = std::min(digits.find_first_not_of('0'), digits.size() - 1);
    word = word.substr(0, sign_length) + digits.substr(leading_zeros);
    return {};
  };
  return option->transform(CLI::Validator(normalize, ""));
}

}  // namespace

// ---- Options ---------------------------------------------------------------------------------

OptionHandle& OptionHandle::required() {
  option_->required();
  return *this;
}

OptionHandle& OptionHandle::in_range(int low, int high) {
  option_->check(CLI::Range(low, high));
  return *this;
}

OptionHandle& OptionHandle::in_range(unsigned low, unsigned high) {
  option_->check(CLI::Range(low, high));
  return *this;
}

OptionHandle& OptionHandle::in_range(std::uint64_t low, std::uint64_t high) {
  option_->check(CLI::Range(low, high));
  return *this;
}

OptionHandle& OptionHandle::one_of(std::vector<std::string> choices) {
  option_->check(CLI::IsMember(std::move(choices)));
  return *this;
}

OptionHandle& OptionHandle::excludes(const std::string& other_option) {
  option_->excludes(other_option);
  return *this;
}

OptionHandle& OptionHandle::requires_option(const std::string& other_option) {
  option_->needs(other_option);
  return *this;
}

OptionHandle& OptionHandle::one_value_per_occurrence() {
  option_->allow_extra_args(false);
  return *this;
}

OptionHandle& OptionHandle::allow_missing_value() {
  option_->expected(0, 1);
  return *this;
}

bool OptionHandle::was_given() const { return option_->count() > 0; }

// ---- Commands --------------------------------------------------------------------------------

Command Command::add_subcommand(const std::string& name, const std::string& help) {
  return {app_->add_subcommand(name, help), exit_code_};
}

void Command::require_subcommand() { app_->require_subcommand(1); }

void Command::set_footer(const std::string& text) { app_->footer(text); }

CommandInfo Command::info() const { return describe(*app_); }

OptionHandle Command::add_flag(const std::string& name, bool& value, const std::string& help) {
  return OptionHandle(app_->add_flag(name, value, help)->check([](const std::string& word) {
    return word.find_first_of("%.") == std::string::npos ? "" : "takes no value in this command";
  }));
}

OptionHandle Command::add_flag(const std::string& name, std::string& percentage,
                               const std::string& help) {
  return OptionHandle(
      app_->add_flag(name, percentage, help)->transform([](const std::string& word) {
        return word == "false" || word == "0" ? std::string()
               : word == "1"                  ? kFlagWithoutValue
                             : word;  // "false" and "0" unset the flag; "1" sets it
      }));
}

OptionHandle Command::add_option(const std::string& name, std::string& value,
                                 const std::string& help) {
  CLI::Option* const option = app_->add_option(name, value, help);
  if (option->get_positional()) {  // stores keep such a path, and may move to another system
    option->transform(
        [](const std::string& word) { return std::filesystem::path(word).generic_string(); });
  }
  return OptionHandle(option);
}

OptionHandle Command::add_option(const std::string& name, std::vector<std::string>& values,
                                 const std::string& help) {
  return OptionHandle(app_->add_option(name, values, help));
}

OptionHandle Command::add_files(const std::string& name, std::vector<std::string>& paths,
                                const std::string& help) {
  const auto expand = [&paths](const std::vector<std::string>& words) {
    for (const std::string& word : words) paths.append_range(platform::files_of_argument(word));
  };
  return OptionHandle(app_->add_option_function<std::vector<std::string>>(name, expand, help));
}

OptionHandle Command::add_option(const std::string& name, int& value, const std::string& help) {
  return OptionHandle(disable_octal(app_->add_option(name, value, help)));
}

OptionHandle Command::add_option(const std::string& name, unsigned& value,
                                 const std::string& help) {
  return OptionHandle(disable_octal(app_->add_option(name, value, help)));
}

OptionHandle Command::add_option(const std::string& name, std::uint64_t& value,
                                 const std::string& help) {
  return OptionHandle(disable_octal(app_->add_option(name, value, help)));
}

OptionHandle Command::add_option(const std::string& name,
                                 const std::function<void(const std::string&)>& on_value,
                                 const std::string& help) {
  return OptionHandle(app_->add_option_function<std::string>(name, on_value, help));
}

void Command::set_action(std::function<int()> run) {
  app_->callback([run = std::move(run), code = exit_code_] { *code = run(); });
}

// ---- The command line ------------------------------------------------------------------------

CommandLine::CommandLine(const std::string& name, const std::string& help,
                         const std::string& version)
    : app_(std::make_unique<CLI::App>(help, name)) {
  app_->set_version_flag("--version", version);
  app_->allow_windows_style_options(false);  // "/data/shop.yaml" is a path there too
}

CommandLine::~CommandLine() = default;

Command CommandLine::root_command() { return {app_.get(), &exit_code_}; }

int CommandLine::run(int argc, char** argv) {
  try {
    app_->parse(to_cli11_arguments(argc, argv));
    return exit_code_;
  } catch (const CLI::ParseError& error) {
    // CLI11 also reports `--help` and `--version` by throwing.
    if (error.get_exit_code() == static_cast<int>(CLI::ExitCodes::Success)) {
      return app_->exit(error);
    }
    throw report::UsageError(message_with_suggestion(*app_, error));
  }
}

}  // namespace nines::cli
