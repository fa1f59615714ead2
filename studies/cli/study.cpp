// nines study: run many designs into a store, look at it, go on with it, take it apart and
// together.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>

#include <unistd.h>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "studies/cli/html.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/output.hpp"
#include "studies/cli/progress.hpp"
#include "studies/cli/ranks.hpp"
#include "studies/cli/report.hpp"
#include "studies/cli/studies.hpp"
#include "studies/cli/study_output.hpp"
#include "studies/study/continuity.hpp"
#include "studies/study/growth.hpp"
#include "studies/study/runner.hpp"
#include "topologies/document/write.hpp"

namespace nines::cli {
namespace {

struct StudyOptions {
  std::string study;
  std::string store;
  std::vector<std::string> parts;
  unsigned threads = 0;
  std::string shard;
  std::string progress = "bar";
  std::string out;
  std::uint64_t design = 0;
  bool no_figures = false;
  bool plain = false;
  Look look;
};

Shard shard_option(const std::string& text) {
  Shard shard;
  if (text.empty()) return shard;
  const std::size_t slash = text.find('/');
  const auto number = [&](const std::string& part) -> std::uint32_t {
    return !part.empty() && part.size() < 7 &&
                   part.find_first_not_of("0123456789") == std::string::npos
               ? static_cast<std::uint32_t>(std::stoul(part))
               : 0;
  };
  shard = {number(text.substr(0, slash)), number(text.substr(slash + 1))};
  if (slash == std::string::npos || shard.i < 1 || shard.i > shard.of) {
    throw UsageError(
        fmt::format("--shard is \"{}\"; expected i/N, of N parts the i-th, from 1", text));
  }
  return shard;
}

/// Tells how far a study is: as a line on the terminal, or as JSON Lines.
class StudyTeller {
 public:
  StudyTeller(const StudyOptions& options)
      : json_(options.progress == "json" && !options.look.quiet),
        line_({.color = options.look.color,
               .quiet = options.look.quiet || options.progress != "bar"}) {}

  void tell(const StudyProgress& p) {
    if (!begun_with_) begun_with_ = p.blocks_done;
    const double spent_s = std::chrono::duration<double>(Clock::now() - begun_).count();
    std::optional<double> left_s;
    const auto fresh = static_cast<double>(p.blocks_done - *begun_with_);
    if (p.blocks_at_most && fresh > 0) {
      left_s = spent_s / fresh * static_cast<double>(*p.blocks_at_most - p.blocks_done);
    }
    const bool over = p.designs_done == p.designs;
    if (json_ && (over || Clock::now() - last_ >= std::chrono::seconds(1))) {
      last_ = Clock::now();
      Json json = {{"designs_done", p.designs_done}, {"designs", p.designs},
                   {"blocks_done", p.blocks_done},   {"blocks", nullptr},
                   {"runs_done", p.runs_done},       {"seconds", spent_s},
                   {"seconds_left", nullptr}};
      if (p.blocks_at_most) json["blocks"] = *p.blocks_at_most;
      if (left_s) json["seconds_left"] = *left_s;
      say("{}\n", json.dump());
      std::fflush(stderr);
    }
    std::string what =
        fmt::format("{}/{} designs  {} blocks", p.designs_done, p.designs, grouped(p.blocks_done));
    if (left_s) what += "  " + duration(*left_s) + " left";
    const double done =
        p.blocks_at_most
            ? static_cast<double>(p.blocks_done) / static_cast<double>(*p.blocks_at_most)
            : static_cast<double>(p.designs_done) / static_cast<double>(p.designs);
    line_.show(what, done);
  }
  void clear() { line_.clear(); }

 private:
  using Clock = std::chrono::steady_clock;
  bool json_;
  StatusLine line_;
  std::optional<std::uint64_t> begun_with_;
  Clock::time_point begun_ = Clock::now();
  Clock::time_point last_{};
};

/// A study by its path, or by a name of the library.
std::string study_path(const std::string& name) {
  if (name == "-" || ::access(name.c_str(), F_OK) == 0 || name.find('/') != std::string::npos ||
      name.ends_with(".yaml") || name.ends_with(".json")) {
    return name;
  }
  std::string path = study_library_path(name);
  if (!path.empty()) return path;
  throw std::runtime_error(
      fmt::format("no file and no study of the library is called '{}'\nhint: {}", name,
                  suggest(name, study_library_names())));
}

// ---- Running ---------------------------------------------------------------------------------

struct Opened {
  LoadedStudy loaded;
  std::optional<Store> store;  ///< none: the study has errors, which were told
};

/// The study of a store, as it was begun.
LoadedStudy study_of(const Store& store) {
  LoadedStudy loaded = load_study(store.texts());
  if (loaded.texts.plan_seed) {
    throw StoreError(fmt::format("{0}: is the store of a plan\nhint: nines plan {1} --store {0}",
                                 store.path(), loaded.texts.path));
  }
  if (!loaded.study) {
    throw StoreError(
        fmt::format("{}: its study no longer loads:\n{}", store.path(), render(loaded)));
  }
  return loaded;
}

Opened open_again(const std::string& path) {
  Store store = Store::open(path, Store::Access::write);
  LoadedStudy loaded = study_of(store);
  check_that_it_goes_on(store, loaded);
  return {std::move(loaded), std::move(store)};
}

/// Goes on with a store of the same study. Of one that has more runs or levels now, what is there
/// stays.
Opened go_on(const StudyOptions& options, const std::string& path, LoadedStudy loaded) {
  const auto refuse = [&](const std::string& why) {
    throw StoreError(
        fmt::format("{}: exists already{}\nhint: --store names another file", path, why));
  };
  const std::string grown = path + ".growing";
  std::size_t blocks = 0;
  try {
    const Store there = Store::open(path, Store::Access::read);
    const StudyTexts texts = there.texts();
    if (texts.text == loaded.texts.text && have_same_inputs(texts, loaded.texts)) {
      if (options.plain && !texts.plain) throw StoreError("it was begun without --plain");
      return open_again(path);
    }
    const LoadedStudy was = study_of(there);
    check_that_it_goes_on(there, was);
    std::filesystem::remove(grown);
    if (shard_option(options.shard) == Shard{}) blocks = grow(there, was, loaded, grown);
  } catch (const StoreError& error) {
    refuse(fmt::format("\n{}", error.what()));
  }
  if (blocks == 0) {
    std::filesystem::remove(grown);
    refuse("; it is the store of another study");
  }
  {
    // Not while somebody else writes into it.
    const Store ours = Store::open(path, Store::Access::write);
    std::filesystem::rename(grown, path);
  }
  if (!options.look.quiet) say("{} has {} of this study\n", path, counted(blocks, "block"));
  return {std::move(loaded), Store::open(path, Store::Access::write)};
}

/// Says which designs do not work; the others are simulated all the same.
bool any_design_works(LoadedStudy& loaded, const Look& look) {
  StatusLine status(look);
  const std::size_t designs = loaded.study->designs.size();
  std::size_t wrong = 0;
  const auto tell = [&](std::size_t d) {
    status.show("checking designs", static_cast<double>(d) / static_cast<double>(designs));
  };
  const std::string text = invalid_designs(loaded, tell, &wrong);
  status.clear();
  say("{}", text);
  if (wrong > 0 && wrong < designs) {
    say("The study goes on with the other {}.\n", counted(designs - wrong, "design"));
  }
  return wrong < designs;
}

Opened open_new(const StudyOptions& options) {
  std::optional<LoadedStudy> loaded = load_study_or_say(options.study);
  if (!loaded || !any_design_works(*loaded, options.look)) return {};
  if (options.plain) {
    loaded->texts.plain = true;
    loaded->study->campaign.sampling = Sampling::fixed;
  }
  const std::string path = options.store.empty() ? loaded->study->name + ".db" : options.store;
  if (::access(path.c_str(), F_OK) == 0) return go_on(options, path, std::move(*loaded));
  Store store = Store::create(path, *loaded, shard_option(options.shard));
  return {std::move(*loaded), std::move(store)};
}

int finish(const StudyOptions& options, const Opened& opened, CompiledDesigns& designs,
           bool complete) {
  const std::string& path = opened.store->path();
  if (!complete) {
    if (!options.look.quiet) {
      say("Stopped; what is done is in {}. To go on: nines study resume {}\n", path, path);
    }
    return interrupted_exit_code() != 0 ? interrupted_exit_code() : int{kCouldNotFinish};
  }
  const Shard shard = opened.store->shard();
  if (shard.of > 1) {
    if (!options.look.quiet) {
      say("Part {} of {} is done, in {}. All parts: nines study merge all.db …\n", shard.i,
          shard.of, path);
    }
    return kDone;
  }
  if (options.look.quiet) return kDone;
  const StudyAnswer answer = answer_of(designs, *opened.store);
  fmt::print("{}", study_text(opened.loaded, answer, Paint(options.look)));
  fmt::print("\nIn {}: nines study export {} --csv, nines study report {}\n", path, path, path);
  return kDone;
}

int on_this_machine(const StudyOptions& options, Opened opened) {
  if (!opened.store) return kBadInput;
  CompiledDesigns designs(opened.loaded);
  StudyTeller teller(options);
  StudyLeader leader(designs, &*opened.store, opened.store->shard(),
                     [&](const StudyProgress& p) { teller.tell(p); });
  const bool complete = run_on_threads(leader, designs, options.threads, interrupted());
  teller.clear();
  return finish(options, opened, designs, complete);
}

/// Rank 0 opens and leads; the others are told the texts of the study, and follow.
int on_all_ranks(const StudyOptions& options, const std::function<Opened()>& open) {
  const MpiRanks ranks;
  if (ranks.size() > 1 && options.threads != 0) {
    throw UsageError("--threads: every rank is one thread");
  }
  if (ranks.size() == 1) return on_this_machine(options, open());
  take_time_to_stop();
  try {
    if (ranks.rank() != 0) {
      const std::string texts = ranks.shared({});
      if (texts.empty()) return kDone;  // rank 0 has told why
      const LoadedStudy loaded = unpacked_study(texts);
      CompiledDesigns designs(loaded);
      ranks.follow(designs, interrupted());
      return kDone;
    }
    Opened opened;
    try {
      opened = open();
    } catch (...) {
      ranks.shared({});
      throw;
    }
    ranks.shared(opened.store ? packed_study(opened.loaded) : "");
    if (!opened.store) return kBadInput;
    CompiledDesigns designs(opened.loaded);
    StudyTeller teller(options);
    bool complete = false;
    try {
      StudyLeader leader(designs, &*opened.store, opened.store->shard(),
                         [&](const StudyProgress& p) { teller.tell(p); });
      complete = ranks.lead(leader, interrupted());
    } catch (const std::exception& error) {
      teller.clear();
      say("nines: {}\n", error.what());
      std::fflush(stderr);
      ranks.abort(kCouldNotFinish);  // the others wait for errands
    }
    teller.clear();
    return finish(options, opened, designs, complete);
  } catch (const std::exception& error) {
    if (ranks.rank() == 0) throw;
    say("nines: rank {}: {}\n", ranks.rank(), error.what());
    std::fflush(stderr);
    ranks.abort(kCouldNotFinish);
  }
}

int simulate(const StudyOptions& options, const std::function<Opened()>& open) {
  if (!on_ranks()) return on_this_machine(options, open());
  if (!knows_ranks()) {
    throw std::runtime_error(
        "started as one of several ranks, but this nines was built without MPI");
  }
  return on_all_ranks(options, open);
}

// ---- Looking ---------------------------------------------------------------------------------

int status(const StudyOptions& options) {
  const Store store = Store::open(options.store, Store::Access::read);
  const LoadedStudy loaded = study_of(store);
  const Study& study = *loaded.study;
  const std::vector<std::uint32_t> blocks = store.blocks_by_design();
  std::uint64_t all = 0;
  for (const std::uint32_t each : blocks) all += each;
  const Shard shard = store.shard();
  const std::size_t done = store.designs_done();
  if (options.look.json) {
    Json json = {{"schema_version", 1},
                 {"command", "study status"},
                 {"study", study.name},
                 {"designs", study.designs.size()},
                 {"designs_done", done},
                 {"blocks_done", all},
                 {"shard", fmt::format("{}/{}", shard.i, shard.of)}};
    fmt::print("{}\n", json.dump(2));
    return kDone;
  }
  const Paint paint(options.look);
  fmt::print("{}\n", paint.bold(study.title.empty() ? study.name : study.title));
  fmt::print("  {} of {} done; {} of {} runs\n", done, counted(study.designs.size(), "design"),
             counted(all, "block"), kRunsPerBlock);
  if (shard.of > 1) fmt::print("  part {} of {}\n", shard.i, shard.of);
  if (shard.of == 1 && done < study.designs.size()) {
    fmt::print("  to go on: nines study resume {}\n", options.store);
  }
  return kDone;
}

/// What a store was made from and is read from: nothing is written over it.
std::vector<std::string> inputs_of(const Store& store) {
  const StudyTexts texts = store.texts();
  return {store.path(), texts.path, texts.topology_path, texts.catalogue_path};
}

int export_store(const StudyOptions& options) {
  const Store store = Store::open(options.store, Store::Access::read);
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

int report(const StudyOptions& options) {
  StudyOptions to = options;
  if (to.out.empty()) to.out = std::filesystem::path(options.store).stem().string() + ".html";
  const Store store = Store::open(options.store, Store::Access::read);
  check_output(to.out, inputs_of(store));
  const LoadedStudy loaded = study_of(store);
  CompiledDesigns designs(loaded);
  const StudyAnswer answer = answer_of(designs, store);
  std::vector<ReportFigure> figures;
  if (!options.no_figures) figures = Drawing({options.store}).figures();
  const std::vector<std::string> commands{
      fmt::format("nines study run {} --store {}", loaded.texts.path, options.store),
      fmt::format("nines study report {} -o {}", options.store, to.out)};
  write_output(to.out,
               report_html({loaded, answer, std::move(figures), commands, store.machine()}));
  if (to.out != "-" && !options.look.quiet) say("{}\n", to.out);
  return kDone;
}

int merge(const StudyOptions& options) {
  if (::access(options.store.c_str(), F_OK) == 0) {
    throw StoreError(fmt::format("{}: exists already", options.store));
  }
  const LoadedStudy loaded = study_of(Store::open(options.parts.front(), Store::Access::read));
  // All parts are looked at before anything is made.
  std::vector<Store> parts;
  for (const std::string& part : options.parts) {
    parts.push_back(Store::open(part, Store::Access::read));
    const bool alike = parts.back().version() == parts.front().version() &&
                       parts.back().input_hash() == parts.front().input_hash();
    if (alike) continue;
    for (const Store* each : {&parts.front(), &parts.back()}) {
      check_that_it_goes_on(*each, study_of(*each));
    }
  }
  // Under another name until it is whole.
  const std::string unfinished = options.store + ".merging";
  std::filesystem::remove(unfinished);
  StudyProgress p;
  bool over = false;
  try {
    {
      Store all = Store::create(unfinished, loaded, {});
      for (const Store& part : parts) all.merge(part);
      CompiledDesigns designs(loaded);
      StudyLeader leader(designs, &all, {}, {});
      p = leader.progress();
      over = leader.over();
    }
    Store::publish(unfinished, options.store);
  } catch (...) {
    for (const char* ending : {"", "-wal", "-shm"}) std::filesystem::remove(unfinished + ending);
    throw;
  }
  if (options.look.quiet) return kDone;
  say("{}: {} of {}; {} of {} done\n", options.store, counted(p.blocks_done, "block"),
      counted(parts.size(), "part"), p.designs_done, counted(p.designs, "design"));
  if (!over) say("What is missing: nines study resume {}\n", options.store);
  return kDone;
}

void add_running(Command& command, StudyOptions& options) {
  add_threads(command, options.threads);
  command.option("--progress", options.progress, "Format of the progress, on standard error")
      .one_of({"bar", "json"});
  command.flag("--quiet", options.look.quiet, "Show no progress, and no table at the end");
  add_time_limit(command);
  add_color(command, options.look);
}

}  // namespace

std::optional<LoadedStudy> load_study_or_say(const std::string& path_or_name) {
  LoadedStudy loaded = load_study_file(study_path(path_or_name));
  if (loaded.study) return loaded;
  say("{}", render(loaded));
  return std::nullopt;
}

void add_study(Command& program) {
  auto options = std::make_shared<StudyOptions>();
  Command study =
      program.command("study", "Run many designs of one topology, and keep them in a store");
  study.require_command();
  study.footer(
      "Example:\n"
      "  nines study run how-many-web-servers       a study of the library\n"
      "  nines study run mine.yaml --store mine.db  yours\n"
      "  nines study resume mine.db                 after a stop, a crash, a full disk\n"
      "  nines study export mine.db --csv           all figures, for a spreadsheet\n");

  Command run = study.command("run", "Run a study into a new store");
  run.footer(
      "Example:\n  nines study run mine.yaml --threads 2\n"
      "  mpirun -n 4 nines study run mine.yaml\n");
  run.option("study", options->study, "Study: a file, or a name of the library").required();
  run.option("--store", options->store, "Path of the new store (the study's name, with .db)");
  run.option("--shard", options->shard,
             "i/N: do only the i-th of N parts, as one job of an array; `merge` joins them");
  add_plain(run, options->plain);
  add_running(run, *options);
  run.action([options] { return simulate(*options, [&] { return open_new(*options); }); });

  Command resume = study.command("resume", "Continue a study that was stopped");
  resume.footer("Example:\n  nines study resume mine.db\n");
  resume.option("store", options->store, "Store of a study").required();
  add_running(resume, *options);
  resume.action(
      [options] { return simulate(*options, [&] { return open_again(options->store); }); });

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
}

}  // namespace nines::cli
