#include "studies/cli/stores.hpp"

#include <filesystem>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/report/html.hpp"
#include "studies/report/output.hpp"
#include "studies/report/report.hpp"
#include "studies/report/study_output.hpp"
#include "studies/study/continuity.hpp"
#include "studies/study/merge.hpp"
#include "topologies/document/write.hpp"

namespace nines::cli {
namespace {

struct StoreOptions {
  std::string store;
  std::vector<std::string> parts;
  std::string out;
  std::uint64_t design = 0;
  unsigned archive = 0;  ///< 0: not given
  bool no_figures = false;
  Look look;
};

/// Returns the distinct simulators of the designs of a study or an archive.
std::vector<std::string> simulators_of(const Store& store) {
  std::vector<std::string> names;
  for (const StoredDesign& design : store.designs()) {
    if (!design.simulator.empty() && !contains(names, design.simulator)) {
      names.push_back(design.simulator);
    }
  }
  return names;
}

/// Returns "3 designs, 30 blocks, by nines 0.1.0".
std::string contents_of(const Store& archive) {
  return fmt::format("{}, {}, by nines {}", counted(archive.designs().size(), "design"),
                     counted(archive.plain_blocks(), "block"),
                     fmt::join(simulators_of(archive), "; "));
}

std::string export_command(const Store& archive) {
  return fmt::format("nines study export {} --archive {}", shell_path(archive.path()),
                     archive.archive_number());
}

void check_archive_option(const Store& store, unsigned number) {
  const std::vector<std::uint32_t> numbers = store.archives();
  if (contains(numbers, number)) return;
  throw UsageError(fmt::format(
      "--archive is {}; {} has {}", number, store.path(),
      numbers.empty() ? "no archive" : fmt::format("these: {}", fmt::join(numbers, ", "))));
}

Json archives_json(const Store& store) {
  Json all = Json::array();
  for (const std::uint32_t number : store.archives()) {
    const Store archive = store.archive(number);
    Json designs = Json::array();
    for (const StoredDesign& design : archive.designs()) {
      designs.push_back({{"design", design.number + 1},
                         {"label", design.label},
                         {"simulator", design.simulator}});
    }
    all.push_back({{"archive", number}, {"blocks", archive.plain_blocks()}, {"designs", designs}});
  }
  return all;
}

int status(const StoreOptions& options) {
  const Store store = Store::open(options.store, Store::Access::read);
  const LoadedStudy loaded = study_of(store);
  const Study& study = *loaded.study;
  const std::size_t all = store.plain_blocks();
  const Shard shard = store.shard();
  const std::size_t done = store.designs_done();
  const std::vector<std::string> simulators = simulators_of(store);
  if (options.look.json) {
    Json json = {{"schema_version", 1},
                 {"command", "study status"},
                 {"study", study.name},
                 {"designs", study.designs.size()},
                 {"designs_done", done},
                 {"blocks_done", all},
                 {"shard", fmt::format("{}/{}", shard.i, shard.of)}};
    json["simulators"] = Json::array();
    for (const std::string& name : simulators) json["simulators"].push_back(name);
    json["archives"] = archives_json(store);
    fmt::print("{}\n", json.dump(2));
    return kDone;
  }
  const Paint paint(options.look);
  fmt::print("{}\n", paint.bold(study.title.empty() ? study.name : study.title));
  fmt::print("  {} of {} done; {} of {} runs\n", done, counted(study.designs.size(), "design"),
             counted(all, "block"), kRunsPerBlock);
  if (!simulators.empty() && simulators != std::vector{version_with_commit()}) {
    fmt::print("  simulated by nines {}\n", fmt::join(simulators, "; "));
  }
  if (shard.of > 1) fmt::print("  part {} of {}\n", shard.i, shard.of);
  if (shard.of == 1 && done < study.designs.size()) {
    fmt::print("  to go on: nines study resume {}\n", shell_path(options.store));
  }
  for (const std::uint32_t number : store.archives()) {
    const Store archive = store.archive(number);
    fmt::print("  archive {}: {}\n    {}\n", number, contents_of(archive), export_command(archive));
  }
  return kDone;
}

/// Returns the paths that an export must not overwrite: the store and the files of its study.
std::vector<std::string> inputs_of(const Store& store) {
  const StudyTexts texts = store.texts();
  return {store.path(), texts.path, texts.topology_path, texts.catalogue_path};
}

int export_store(const StoreOptions& options) {
  const Store current = Store::open(options.store, Store::Access::read);
  if (options.archive != 0) check_archive_option(current, options.archive);
  const Store store = current.archive(options.archive);
  check_output(options.out, inputs_of(store));
  const LoadedStudy loaded = study_of(store);
  if (options.design != 0) {
    if (options.design > loaded.study->designs.size()) {
      throw UsageError(fmt::format("--design is {}; the study has {}", options.design,
                                   loaded.study->designs.size()));
    }
    const Loaded design = design_document(*loaded.study, *loaded.base, options.design - 1);
    if (!design.topology) {
      throw StoreError(fmt::format("{}: design {} is no valid topology:\n{}", options.store,
                                   options.design, render(design.diagnostics, design.source)));
    }
    write_output(options.out, write_yaml(*design.topology, design.files));
    return kDone;
  }
  CompiledDesigns designs(loaded);
  const StudyAnswer answer = answer_of(designs, store);
  write_output(options.out, options.look.csv || options.look.table
                                ? study_csv(loaded, answer, options.look.table)
                                : study_json(loaded, answer));
  return kDone;
}

int report(const StoreOptions& options) {
  StoreOptions to = options;
  if (to.out.empty()) to.out = std::filesystem::path(options.store).stem().string() + ".html";
  const Store store = Store::open(options.store, Store::Access::read);
  check_output(to.out, inputs_of(store));
  const LoadedStudy loaded = study_of(store);
  CompiledDesigns designs(loaded);
  const StudyAnswer answer = answer_of(designs, store);
  std::vector<ReportFigure> figures;
  if (!options.no_figures) figures = Drawing({options.store}).figures();
  const std::vector<std::string> commands{
      fmt::format("nines study run {} --store {}", shell_path(loaded.texts.path),
                  shell_path(options.store)),
      fmt::format("nines study report {} -o {}", shell_path(options.store), shell_path(to.out))};
  write_output(to.out,
               report_html({loaded, answer, std::move(figures), commands, store.machine()}));
  if (to.out != "-" && !options.look.quiet) say("{}\n", to.out);
  return kDone;
}

int merge(const StoreOptions& options) {
  std::vector<Store> parts;
  for (const std::string& part : options.parts) {
    parts.push_back(Store::open(part, Store::Access::read));
  }
  StatusLine status(options.look);
  const MergedStore merged = merge_stores(options.store, parts, replay_options(0, status));
  status.clear();
  if (!merged.restarted.empty()) {
    say_restarted(options.store, merged.restarted);
    const Store all = Store::open(options.store, Store::Access::read);
    for (const std::uint32_t number : all.archives()) say_archived(all.archive(number));
  }
  if (options.look.quiet) return kDone;
  const StudyProgress& p = merged.progress;
  say("{}: {} of {}; {} of {} done\n", options.store, counted(p.blocks_done, "block"),
      counted(parts.size(), "part"), p.designs_done, counted(p.designs, "design"));
  if (p.designs_done < p.designs) {
    say("What is missing: nines study resume {}\n", shell_path(options.store));
  }
  return kDone;
}

int prune(const StoreOptions& options) {
  {
    // Opening for writing would migrate an older store, which has nothing to delete.
    const Store store = Store::open(options.store, Store::Access::read);
    if (options.archive != 0) check_archive_option(store, options.archive);
    if (store.archives().empty()) {
      say("{} has no archive\n", options.store);
      return kDone;
    }
  }
  Store store = Store::open(options.store, Store::Access::write);
  const std::vector<std::uint32_t> numbers =
      options.archive != 0 ? std::vector<std::uint32_t>{options.archive} : store.archives();
  std::string deleted;
  for (const std::uint32_t number : numbers) {
    deleted += fmt::format("Deleted archive {}: {}\n", number, contents_of(store.archive(number)));
  }
  store.delete_archives(numbers);
  say("{}", deleted);
  return kDone;
}

void add_archive_option(Command& command, StoreOptions& options, const std::string& help) {
  command.option("--archive", options.archive, help).between(1U, 1'000'000U);
}

}  // namespace

ReplayOptions replay_options(unsigned threads, StatusLine& status) {
  return {threads, &interrupted(),
          [&status](double share) { status.show("checking stored results", share); }};
}

void say_restarted(const std::string& store_path, const std::vector<std::uint32_t>& designs) {
  constexpr std::size_t kMostNamed = 10;
  std::vector<std::string> names;
  for (const std::uint32_t design : first_of(designs, kMostNamed)) {
    names.push_back(std::to_string(design + 1));
  }
  const std::size_t more = designs.size() - names.size();
  const bool is_one = designs.size() == 1;
  say("{}: {} {}{} {} again, because this nines does not reproduce {} stored results.\n",
      store_path, is_one ? "design" : "designs", fmt::format("{}", fmt::join(names, ", ")),
      more > 0 ? fmt::format(" and {} more", grouped(more)) : "", is_one ? "starts" : "start",
      is_one ? "its" : "their");
}

void say_restarted(const Store& archive) {
  std::vector<std::uint32_t> designs;
  for (const StoredDesign& design : archive.designs()) designs.push_back(design.number);
  say_restarted(archive.path(), designs);
  say_archived(archive);
}

void say_archived(const Store& archive) {
  say("Archive {} keeps the earlier results: {}.\n", archive.archive_number(),
      contents_of(archive));
  if (!archive.texts().plan_seed) say("To see them: {}\n", export_command(archive));
}

void add_store_commands(Command& study) {
  auto options = std::make_shared<StoreOptions>();
  Command state = study.command("status", "Show how far a study is");
  state.footer("Example:\n  nines study status mine.db\n");
  state.option("store", options->store, "Store of a study").required();
  state.flag("--json", options->look.json, "Print JSON");
  add_color(state, options->look);
  state.action([options] { return status(*options); });

  Command exported = study.command("export", "Print the figures of a store");
  exported.footer("Example:\n  nines study export mine.db --csv > mine.csv\n");
  exported.option("store", options->store, "Store of a study").required();
  exported.flag("--json", options->look.json, "Print JSON (the default)");
  exported.flag("--csv", options->look.csv, "Print CSV").excludes("--json");
  add_table(exported, options->look);
  exported.option("--design", options->design, "Print the topology of this design, as YAML")
      .between(std::uint64_t{1}, std::uint64_t{kMostDesigns})
      .excludes("--json")
      .excludes("--csv");
  add_archive_option(exported, *options,
                     "Print this archive of earlier results; `status` lists them");
  exported.option("-o,--output", options->out, "Path of the output (standard output)");
  exported.action([options] { return export_store(*options); });

  Command reported = study.command("report", "Write a report as one HTML file");
  reported.footer("Example:\n  nines study report mine.db -o mine.html\n");
  reported.option("store", options->store, "Store of a study").required();
  reported.option("-o,--output", options->out, "Path of the report (the store's name, with .html)");
  reported.flag("--no-figures", options->no_figures, "Write tables only");
  reported.flag("--quiet", options->look.quiet, "Print no messages");
  reported.action([options] { return report(*options); });

  Command merged = study.command("merge", "Join the parts of one study");
  merged.footer("Example:\n  nines study merge all.db part-1.db part-2.db\n");
  merged.option("store", options->store, "Path of the new store").required();
  merged.option("parts", options->parts, "Stores of the parts").required();
  merged.flag("--quiet", options->look.quiet, "Print no messages");
  merged.action([options] { return merge(*options); });

  Command pruned = study.command("prune", "Delete archived results from a store");
  pruned.footer(
      "Results are archived when the study no longer names their design, or when this release "
      "does\n"
      "not reproduce them. `nines study status` lists the archives.\n"
      "Example:\n  nines study prune mine.db --archive 1\n");
  pruned.option("store", options->store, "Store of a study or a plan").required();
  add_archive_option(pruned, *options, "Delete only this archive (all)");
  pruned.action([options] { return prune(*options); });
}

}  // namespace nines::cli
