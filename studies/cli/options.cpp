#include "studies/cli/options.hpp"

#include <charconv>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/text.hpp"
#include "studies/cli/heap.hpp"
#include "studies/report/output.hpp"
#include "studies/report/text.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::cli {
namespace {

double parsed(const std::string& name, const std::string& text, Dimension dimension) {
  const Parsed<double> value = parse_quantity(text, dimension);
  if (value.value && *value.value > 0) return *value.value;
  throw UsageError(fmt::format("{} is \"{}\"; expected {}{}", name, text,
                               value.value ? "more than 0" : value.expected,
                               value.hint.empty() ? "" : "\nhint: " + value.hint));
}

}  // namespace

std::string typed_command() {
  std::ifstream file("/proc/self/cmdline", std::ios::binary);
  std::string out = "nines";
  std::string word;
  for (bool first = true; std::getline(file, word, '\0'); first = false) {
    if (!first) out += " " + shell_word(word);
  }
  return out;
}

double duration_option(const std::string& name, const std::string& text) {
  return parsed(name, text, Dimension::duration);
}

std::uint64_t seed_option(const std::string& text) {
  std::uint64_t seed = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), seed);
  if (error == std::errc() && end == text.data() + text.size()) return seed;
  throw UsageError(
      fmt::format("--seed is \"{}\"; expected a whole number from 0 to 2^64 - 1", text));
}

double fraction_option(const std::string& name, const std::string& text) {
  const double value = parsed(name, text, Dimension::fraction);
  if (value < 1.0) return value;
  throw UsageError(fmt::format("{} is \"{}\"; expected less than 100 %", name, text));
}

Loaded load_and_say(const std::string& path_or_name, const WhatIf& what_if, Hashed hashed) {
  const std::string path = topology_path(path_or_name);
  // What a document becomes, per byte, where each component is written by itself.
  constexpr std::uintmax_t kHeapOfByte = 80;
  std::error_code none;  // of what comes from a pipe
  const std::uintmax_t bytes = std::filesystem::file_size(path, none);
  if (!none) expect_on_heap(kHeapOfByte * bytes);
  return change_and_say(load_topology_file(path, hashed), what_if);
}

Loaded change_and_say(Loaded as_written, const WhatIf& what_if) {
  auto [loaded, gone, is_misspelt] = changed(std::move(as_written), what_if);
  if (!gone.empty()) {
    constexpr std::size_t kMost = 24;
    const std::size_t more = gone.size() - std::min(gone.size(), kMost);
    gone.resize(gone.size() - more);
    say("{}\n", wrapped(fmt::format("taken away: {}{}", fmt::join(gone, ", "),
                                    more > 0 ? fmt::format(", and {} more", more) : ""),
                        100, "  "));
  }
  std::string told = render(loaded.problems(), loaded.source);
  if (is_misspelt) throw UsageError(told.substr(7, told.size() - 8));  // "nines: " and its line
  say("{}", told);
  return std::move(loaded);
}

void add_what_if(Command& command, WhatIf& what_if) {
  command
      .option("--set", what_if.set,
              "Another value, as PATH=VALUE: \"web-*.failures.crash.mttf=30d\"; may be repeated")
      .one_each();
  command
      .option("--without", what_if.without,
              "Take a part away, with all that cannot be without it; may be repeated")
      .one_each();
}

void add_topology(Command& command, std::string& file, WhatIf& what_if) {
  command.option("file", file, "Topology: a file, or a name of the library").required();
  add_what_if(command, what_if);
}

void add_memoryless(Command& command, bool& memoryless) {
  command.flag("--memoryless", memoryless,
               "Replace each distribution by an exponential one of the same mean");
}

void add_look(Command& command, Look& look, const std::string& as_csv) {
  command.flag("--json", look.json, "Print the result as JSON");
  command.flag("--csv", look.csv, "Print " + as_csv + " as CSV").excludes("--json");
  command.flag("--quiet", look.quiet, "Show no progress");
  add_color(command, look);
}

void add_threads(Command& command, unsigned& threads) {
  command.option("--threads", threads, "Number of cores (all)").between(1U, 1024U);
}

void add_table(Command& command, Look& look) {
  command
      .flag("--table", look.table,
            "Print CSV for notebooks: numbers in SI units, the same columns in all commands")
      .excludes("--json")
      .excludes("--csv");
}

void add_color(Command& command, Look& look) {
  command
      .option(
          "--color",
          [&look](const std::string& word) {
            look.color = word == "always"  ? ColorChoice::always
                         : word == "never" ? ColorChoice::never
                                           : ColorChoice::automatic;
          },
          "Colours in the text (auto: on a terminal)")
      .one_of({"auto", "always", "never"});
}

void add_plain(Command& command, bool& plain) {
  command.flag("--plain", plain, "Estimate from plain runs alone, without rare-event sampling");
}

}  // namespace nines::cli
