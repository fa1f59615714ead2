// nines validate: is this topology well-formed? And: nines schema, what may be written.
#include <algorithm>
#include <cstdio>
#include <iterator>

#include <fmt/format.h>

#include "studies/cli/complete.hpp"
#include "studies/cli/lesson.hpp"
#include "studies/cli/options.hpp"
#include "studies/lesson/lesson.hpp"
#include "studies/report/report.hpp"
#include "studies/study/study.hpp"
#include "topologies/document/schema.hpp"
#include "topologies/document/write.hpp"

namespace nines::cli {
namespace {

struct ValidateOptions {
  std::vector<std::string> files;
  WhatIf what_if;
  bool write = false;
  bool quiet = false;
};

int validate_files(const ValidateOptions& options) {
  int code = kDone;
  for (const std::string& file : options.files) {
    if (is_lesson(file) && !options.write && options.what_if.empty()) {
      code = std::max(code, validate_lesson(file, options.quiet));
      continue;
    }
    const Loaded loaded =
        load_and_say(file, options.what_if, options.write ? Hashed::yes : Hashed::no);
    if (!loaded.topology) {
      code = kBadInput;
      continue;
    }
    const Topology* const topology = loaded.topology.get();
    if (options.write) {
      fmt::print("{}", write_yaml(*topology, loaded.files));
    } else if (!options.quiet) {
      const auto counted = [](std::size_t n, const char* noun) {
        return fmt::format("{} {}{}", n, noun, n == 1 ? "" : "s");
      };
      std::size_t links = 0;
      std::size_t domains = 0;
      for (const TopologyComponent& component : topology->components) {
        links += component.is(Part::link) ? 1 : 0;
        domains += component.is(Part::domain) ? 1 : 0;
      }
      std::string more;
      if (links > 0) more += ", " + counted(links, "link");
      if (domains > 0) more += ", " + counted(domains, "domain");
      fmt::print("{}: good: {}{}, {}, {}\n", file,
                 counted(topology->components.size() - links - domains, "component"), more,
                 counted(topology->groups.size(), "group"),
                 counted(topology->services.size(), "service"));
    }
  }
  return code;
}

}  // namespace

void add_validate(Command& program) {
  auto options = std::make_shared<ValidateOptions>();
  Command command =
      program.command("validate", "Check topologies and lessons without running them");
  command.footer("Example:\n  nines validate shop.yaml\n");
  command.option("files", options->files, "Topologies: files, or names of the library").required();
  add_what_if(command, options->what_if);
  command.flag("--write", options->write,
               "Print the topology with types merged and ranges resolved");
  command.flag("--quiet", options->quiet, "Print nothing about valid files");
  command.action([options] { return validate_files(*options); });
}

namespace {

struct ResultSchema {
  const char* command;
  std::string (*schema)();
};
constexpr ResultSchema kResults[] = {{"run", result_schema},  {"solve", solve_schema},
                                     {"spof", spof_schema},   {"compare", compare_schema},
                                     {"plan", plan_schema},   {"study", export_schema},
                                     {"trace", trace_schema}, {"sources", sources_schema}};

/// Without a word: that of `nines run`.
std::string schema_of(const std::string& command) {
  const auto* const at = std::find_if(std::begin(kResults), std::end(kResults),
                                      [&](const ResultSchema& r) { return r.command == command; });
  return at == std::end(kResults) ? result_schema() : at->schema();
}

}  // namespace

void add_schema(Command& program) {
  std::vector<std::string> words;
  for (const ResultSchema& result : kResults) words.emplace_back(result.command);
  auto reference = std::make_shared<bool>(false);
  auto result = std::make_shared<std::string>();
  Command command = program.command("schema", "Print the JSON Schema of a topology");
  command.footer("Example:\n  nines schema > topology.schema.json\n");
  auto study = std::make_shared<bool>(false);
  command.flag("--study", *study, "Print the JSON Schema of a study");
  command.flag("--reference", *reference, "Print the reference of all keys, as Markdown");
  auto manual = std::make_shared<bool>(false);
  command.flag("--manual", *manual, "Print the manual page, for man");
  const Option of =
      command
          .option("--result", *result,
                  "Print the JSON Schema of what this command prints with --json (run)")
          .value_optional()
          .one_of(words)
          .excludes("--reference");
  command.action([program, reference, study, manual, result, of] {
    fmt::print("{}", *manual      ? manual_page(program.text(), "nines " + version())
                     : *study     ? study_schema()
                     : *reference ? language_reference()
                     : of.given() ? schema_of(*result)
                                  : json_schema());
    return int{kDone};
  });
}

}  // namespace nines::cli
