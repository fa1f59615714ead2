// nines study: runs many designs into a store, and resumes a store. See stores.cpp for the rest.
#include <algorithm>
#include <chrono>
#include <cstdio>

#include <unistd.h>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "engine/base/text.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/progress.hpp"
#include "studies/cli/ranks.hpp"
#include "studies/cli/stores.hpp"
#include "studies/cli/studies.hpp"
#include "studies/report/output.hpp"
#include "studies/report/study_output.hpp"
#include "studies/study/continuity.hpp"
#include "studies/study/growth.hpp"

namespace nines::cli {
namespace {

struct StudyOptions {
  std::string study;
  std::string store;
  unsigned threads = 0;
  std::string shard;
  std::string progress = "bar";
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

struct Opened {
  LoadedStudy loaded;
  std::optional<Store> store;  ///< nullopt: the study has errors, which were reported
};

/// Opens a store to go on with the study that it contains. A finished store is opened for reading,
/// and so stays as its release left it.
Opened open_to_resume(const StudyOptions& options, const std::string& path) {
  std::optional<Store> store = Store::open(path, Store::Access::read);
  LoadedStudy loaded = study_of(*store);
  if (CompiledDesigns designs(loaded); is_finished(*store, designs)) {
    return {std::move(loaded), std::move(store)};
  }
  store.reset();
  store = Store::open(path, Store::Access::write);
  StudyTexts texts = with_current_rules(store->texts());
  texts.plain = texts.plain || options.plain;
  loaded = load_study(std::move(texts));
  CompiledDesigns designs(loaded);
  StatusLine status(options.look);
  const std::optional<Store> archive =
      restart_designs_that_differ(*store, loaded, designs, replay_options(options.threads, status));
  status.clear();
  if (archive) say_restarted(*archive);
  return {std::move(loaded), std::move(store)};
}

/// Returns whether the study differs from that of an existing store. Throws StoreError if the store
/// cannot take it.
bool has_changed(const StudyOptions& options, const std::string& path, const LoadedStudy& loaded) {
  const Shard shard = shard_option(options.shard);
  std::string refusal;
  try {
    const Store store = Store::open(path, Store::Access::read);
    const LoadedStudy was = study_of(store);
    if (was.texts.text != loaded.texts.text || !have_same_inputs(was.texts, loaded.texts)) {
      if (shard == Shard{} && store.shard() == Shard{} && is_version_of(loaded, was)) return true;
      refusal = "; it is the store of another study";
    } else if (options.plain && !was.texts.plain) {
      refusal = "\nit was begun without --plain";
    } else if (!options.shard.empty() && shard != store.shard()) {
      refusal = fmt::format("; it has part {} of {}", store.shard().i, store.shard().of);
    } else {
      return false;
    }
  } catch (const StoreError& error) {
    refusal = fmt::format("\n{}", error.what());
  }
  throw StoreError(
      fmt::format("{}: exists already{}\nhint: --store names another file", path, refusal));
}

Opened open_with_changed_study(const StudyOptions& options, const std::string& path,
                               LoadedStudy loaded) {
  Store store = Store::open(path, Store::Access::write);
  StatusLine status(options.look);
  const StudyChange change = change_study(store, loaded, replay_options(options.threads, status));
  status.clear();
  if (!change.restarted.empty()) say_restarted(path, change.restarted);
  if (!options.look.quiet) {
    say("{} has {} of this study\n", path, counted(change.blocks_reused, "block"));
  }
  const bool tells_archive = !options.look.quiet || !change.restarted.empty();
  if (change.archive && tells_archive) say_archived(*change.archive);
  return {std::move(loaded), std::move(store)};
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
  if (::access(path.c_str(), F_OK) == 0) {
    return has_changed(options, path, *loaded)
               ? open_with_changed_study(options, path, std::move(*loaded))
               : open_to_resume(options, path);
  }
  Store store = Store::create(path, *loaded, shard_option(options.shard));
  return {std::move(*loaded), std::move(store)};
}

int finish(const StudyOptions& options, const Opened& opened, CompiledDesigns& designs,
           bool complete) {
  const std::string& path = opened.store->path();
  if (!complete) {
    if (!options.look.quiet) {
      say("Stopped; what is done is in {}. To go on: nines study resume {}\n", path,
          shell_path(path));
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
  fmt::print("\nIn {0}: nines study export {1} --csv, nines study report {1}\n", path,
             shell_path(path));
  return kDone;
}

int simulate(const StudyOptions& options, const std::function<Opened()>& open) {
  return with_block_runner(options.threads, [&](const BlockRunner& run) -> int {
    Opened opened = open();
    if (!opened.store) return kBadInput;
    CompiledDesigns designs(opened.loaded);
    StudyTeller teller(options);
    StudyLeader leader(designs, &*opened.store, opened.store->shard(),
                       [&](const StudyProgress& p) { teller.tell(p); });
    const bool complete = leader.over() || run(leader, opened.loaded, designs);
    teller.clear();
    return finish(options, opened, designs, complete);
  });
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

  Command run =
      study.command("run", "Run a study into a new store, or continue it in an existing one");
  run.footer(
      "Example:\n  nines study run mine.yaml --threads 2\n"
      "  mpirun -n 4 nines study run mine.yaml\n");
  run.option("study", options->study, "Study: a file, or a name of the library").required();
  run.option("--store", options->store, "Path of the store (the study's name, with .db)");
  run.option("--shard", options->shard,
             "i/N: do only the i-th of N parts, as one job of an array; `merge` joins them");
  add_plain(run, options->plain);
  add_running(run, *options);
  run.action([options] { return simulate(*options, [&] { return open_new(*options); }); });

  Command resume = study.command("resume", "Continue a study that was stopped");
  resume.footer("Example:\n  nines study resume mine.db\n");
  resume.option("store", options->store, "Store of a study").required();
  add_running(resume, *options);
  resume.action([options] {
    return simulate(*options, [&] { return open_to_resume(*options, options->store); });
  });

  add_store_commands(study);
}

}  // namespace nines::cli
