// `nines study run` and `resume`: simulate many designs into a store. See stores.cpp for the rest.
#include <algorithm>
#include <chrono>
#include <cstdio>

#include <unistd.h>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "engine/base/text.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/load_study.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/progress.hpp"
#include "studies/cli/ranks.hpp"
#include "studies/cli/stores.hpp"
#include "studies/report/output.hpp"
#include "studies/report/study_output.hpp"
#include "studies/study/resume.hpp"
#include "studies/study/study_change.hpp"

namespace nines::cli {
namespace {

struct StudyOptions {
  std::string study;
  std::string store_path;
  unsigned threads = 0;
  std::string shard;
  std::string progress_format = "bar";
  bool plain_runs_only = false;
  report::OutputOptions output;
};

StoreShard parse_shard_option(const std::string& text) {
  StoreShard shard;
  if (text.empty()) return shard;
  const std::size_t slash = text.find('/');
  const auto parse_number = [&](const std::string& part) -> std::uint32_t {
    return !part.empty() && part.size() < 7 &&
                   part.find_first_not_of("0123456789") == std::string::npos
               ? static_cast<std::uint32_t>(std::stoul(part))
               : 0;
  };
  shard = {parse_number(text.substr(0, slash)), parse_number(text.substr(slash + 1))};
  if (slash == std::string::npos || shard.number < 1 || shard.number > shard.count) {
    throw report::UsageError(
        fmt::format("--shard is \"{}\"; expected i/N, of N parts the i-th, from 1", text));
  }
  return shard;
}

/// Prints the progress of a study to standard error, as a status line or as JSON Lines.
class StudyProgressPrinter {
 public:
  StudyProgressPrinter(const StudyOptions& options)
      : prints_json_(options.progress_format == "json" && !options.output.quiet),
        status_line_({.color = options.output.color,
                      .quiet = options.output.quiet || options.progress_format != "bar"}) {}

  void update(const StudyProgress& p) {
    if (!initial_blocks_done_) initial_blocks_done_ = p.blocks_done;
    const double elapsed_s = std::chrono::duration<double>(Clock::now() - start_time_).count();
    std::optional<double> remaining_s;
    const auto new_blocks = static_cast<double>(p.blocks_done - *initial_blocks_done_);
    if (p.max_blocks && new_blocks > 0) {
      remaining_s = elapsed_s / new_blocks * static_cast<double>(*p.max_blocks - p.blocks_done);
    }
    const bool is_finished = p.designs_done == p.designs;
    if (prints_json_ &&
        (is_finished || Clock::now() - last_json_time_ >= std::chrono::seconds(1))) {
      last_json_time_ = Clock::now();
      Json json = {{"designs_done", p.designs_done}, {"designs", p.designs},
                   {"blocks_done", p.blocks_done},   {"blocks", nullptr},
                   {"runs_done", p.runs_done},       {"seconds", elapsed_s},
                   {"seconds_left", nullptr}};
      if (p.max_blocks) json["blocks"] = *p.max_blocks;
      if (remaining_s) json["seconds_left"] = *remaining_s;
      report::print_stderr("{}\n", json.dump());
      std::fflush(stderr);
    }
    std::string text = fmt::format("{}/{} designs  {} blocks", p.designs_done, p.designs,
                                   report::format_integer(p.blocks_done));
    if (remaining_s) text += "  " + report::format_duration(*remaining_s) + " left";
    const double fraction_done =
        p.max_blocks ? static_cast<double>(p.blocks_done) / static_cast<double>(*p.max_blocks)
                     : static_cast<double>(p.designs_done) / static_cast<double>(p.designs);
    status_line_.show(text, fraction_done);
  }
  void clear() { status_line_.clear(); }

 private:
  using Clock = std::chrono::steady_clock;
  bool prints_json_;
  StatusLine status_line_;
  std::optional<std::uint64_t> initial_blocks_done_;
  Clock::time_point start_time_ = Clock::now();
  Clock::time_point last_json_time_{};
};

/// Returns `name` if it is a path, else the path of the library study of that name, or throws.
std::string resolve_study_path(const std::string& name) {
  if (name == "-" || ::access(name.c_str(), F_OK) == 0 || name.find('/') != std::string::npos ||
      name.ends_with(".yaml") || name.ends_with(".json")) {
    return name;
  }
  std::string path = study_library_path(name);
  if (!path.empty()) return path;
  throw std::runtime_error(
      fmt::format("no file and no study of the library is called '{}'\nhint: {}", name,
                  suggestion_for(name, study_library_names())));
}

struct OpenedStudy {
  LoadedStudy loaded;
  std::optional<Store> store;  ///< nullopt if the study has errors (already reported)
};

/// Opens a store to resume the study that it contains. A finished store is opened read-only, so it
/// stays exactly as the release that wrote it left it.
OpenedStudy open_to_resume(const StudyOptions& options, const std::string& path) {
  std::optional<Store> store = Store::open(path, Store::Access::read);
  LoadedStudy loaded = load_stored_study(*store);
  if (DesignCache designs(loaded); is_store_finished(*store, designs)) {
    return {std::move(loaded), std::move(store)};
  }
  store.reset();
  store = Store::open(path, Store::Access::write);
  StudyTexts texts = with_current_rules(store->texts());
  texts.plain_runs_only = texts.plain_runs_only || options.plain_runs_only;
  loaded = load_study(std::move(texts));
  DesignCache designs(loaded);
  StatusLine status(options.output);
  const std::optional<Store> archive = restart_unreproducible_designs(
      *store, loaded, designs, make_replay_options(options.threads, status));
  status.clear();
  if (archive) report_restarted(*archive);
  return {std::move(loaded), std::move(store)};
}

/// Returns true if `loaded` is a revision of the study in the store at `path`, false if it is the
/// same. Throws `StoreError` for an unrelated study, or if `--plain` or `--shard` does not match.
bool has_study_changed(const StudyOptions& options, const std::string& path,
                       const LoadedStudy& loaded) {
  const StoreShard shard = parse_shard_option(options.shard);
  std::string reason;
  try {
    const Store store = Store::open(path, Store::Access::read);
    const LoadedStudy stored = load_stored_study(store);
    if (stored.texts.text != loaded.texts.text || !have_same_inputs(stored.texts, loaded.texts)) {
      if (shard == StoreShard{} && store.shard() == StoreShard{} && is_version_of(loaded, stored))
        return true;
      reason = "; it is the store of another study";
    } else if (options.plain_runs_only && !stored.texts.plain_runs_only) {
      reason = "\nit was begun without --plain";
    } else if (!options.shard.empty() && shard != store.shard()) {
      reason = fmt::format("; it has part {} of {}", store.shard().number, store.shard().count);
    } else {
      return false;
    }
  } catch (const StoreError& error) {
    reason = fmt::format("\n{}", error.what());
  }
  throw StoreError(
      fmt::format("{}: exists already{}\nhint: --store names another file", path, reason));
}

OpenedStudy open_with_changed_study(const StudyOptions& options, const std::string& path,
                                    LoadedStudy loaded) {
  Store store = Store::open(path, Store::Access::write);
  StatusLine status(options.output);
  const StudyChange change =
      change_study(store, loaded, make_replay_options(options.threads, status));
  status.clear();
  if (!change.restarted_designs.empty()) report_restarted(path, change.restarted_designs);
  if (!options.output.quiet) {
    report::print_stderr("{} has {} of this study\n", path,
                         report::format_count(change.blocks_reused, "block"));
  }
  const bool should_report_archive = !options.output.quiet || !change.restarted_designs.empty();
  if (change.archive && should_report_archive) report_archived(*change.archive);
  return {std::move(loaded), std::move(store)};
}

/// Prints the errors of invalid designs. Returns true if at least one design can be simulated.
bool has_valid_design(LoadedStudy& loaded, const report::OutputOptions& output) {
  StatusLine status(output);
  const std::size_t design_count = loaded.study->designs.size();
  std::size_t invalid_count = 0;
  const auto show_progress = [&](std::size_t d) {
    status.show("checking designs", static_cast<double>(d) / static_cast<double>(design_count));
  };
  const std::string text = validate_designs(loaded, show_progress, &invalid_count);
  status.clear();
  report::print_stderr("{}", text);
  if (invalid_count > 0 && invalid_count < design_count) {
    report::print_stderr("The study goes on with the other {}.\n",
                         report::format_count(design_count - invalid_count, "design"));
  }
  return invalid_count < design_count;
}

OpenedStudy open_or_create_store(const StudyOptions& options) {
  std::optional<LoadedStudy> loaded = load_study_and_report(options.study);
  if (!loaded || !has_valid_design(*loaded, options.output)) return {};
  if (options.plain_runs_only) {
    loaded->texts.plain_runs_only = true;
    loaded->study->campaign.sampling = Sampling::fixed;
  }
  const std::string path =
      options.store_path.empty() ? loaded->study->name + ".db" : options.store_path;
  if (::access(path.c_str(), F_OK) == 0) {
    return has_study_changed(options, path, *loaded)
               ? open_with_changed_study(options, path, std::move(*loaded))
               : open_to_resume(options, path);
  }
  Store store = Store::create(path, *loaded, parse_shard_option(options.shard));
  return {std::move(*loaded), std::move(store)};
}

int report_study_result(const StudyOptions& options, const OpenedStudy& opened,
                        DesignCache& designs, bool is_complete) {
  const std::string& path = opened.store->path();
  if (!is_complete) {
    if (!options.output.quiet) {
      report::print_stderr("Stopped; what is done is in {}. To go on: nines study resume {}\n",
                           path, shell_quote_path(path));
    }
    return interrupted_exit_code() != 0 ? interrupted_exit_code() : int{kCouldNotFinish};
  }
  const StoreShard shard = opened.store->shard();
  if (shard.count > 1) {
    if (!options.output.quiet) {
      report::print_stderr("Part {} of {} is done, in {}. All parts: nines study merge all.db …\n",
                           shard.number, shard.count, path);
    }
    return kSuccess;
  }
  if (options.output.quiet) return kSuccess;
  const StudyEstimates estimates = estimate_study(designs, *opened.store);
  fmt::print("{}", report::study_text(opened.loaded, estimates, report::AnsiStyle(options.output)));
  fmt::print("\nIn {0}: nines study export {1} --csv, nines study report {1}\n", path,
             shell_quote_path(path));
  return kSuccess;
}

int execute_study(const StudyOptions& options, const std::function<OpenedStudy()>& open_study) {
  return with_block_runner(options.threads, [&](const BlockRunner& run_blocks) -> int {
    OpenedStudy opened = open_study();
    if (!opened.store) return kBadInput;
    DesignCache designs(opened.loaded);
    StudyProgressPrinter printer(options);
    StudyScheduler scheduler(designs, &*opened.store, opened.store->shard(),
                             [&](const StudyProgress& p) { printer.update(p); });
    const bool is_complete = scheduler.is_done() || run_blocks(scheduler, opened.loaded, designs);
    printer.clear();
    return report_study_result(options, opened, designs, is_complete);
  });
}

void add_execution_options(Command& command, StudyOptions& options) {
  add_threads_option(command, options.threads);
  command
      .add_option("--progress", options.progress_format,
                  "Format of the progress, on standard error")
      .one_of({"bar", "json"});
  command.add_flag("--quiet", options.output.quiet, "Show no progress, and no table at the end");
  add_time_limit_option(command);
  add_color_option(command, options.output);
}

}  // namespace

std::optional<LoadedStudy> load_study_and_report(const std::string& path_or_name) {
  LoadedStudy loaded = load_study_file(resolve_study_path(path_or_name));
  if (loaded.study) return loaded;
  report::print_stderr("{}", format_study_errors(loaded));
  return std::nullopt;
}

void add_study_command(Command& program) {
  auto options = std::make_shared<StudyOptions>();
  Command study =
      program.add_subcommand("study", "Run many designs of one topology, and keep them in a store");
  study.require_subcommand();
  study.set_footer(
      "Example:\n"
      "  nines study run how-many-web-servers       a study of the library\n"
      "  nines study run mine.yaml --store mine.db  yours\n"
      "  nines study resume mine.db                 after a stop, a crash, a full disk\n"
      "  nines study export mine.db --csv           all figures, for a spreadsheet\n");

  Command run = study.add_subcommand(
      "run", "Run a study into a new store, or continue it in an existing one");
  run.set_footer(
      "Example:\n  nines study run mine.yaml --threads 2\n"
      "  mpirun -n 4 nines study run mine.yaml\n");
  run.add_option("study", options->study, "Study: a file, or a name of the library").required();
  run.add_option("--store", options->store_path, "Path of the store (the study's name, with .db)");
  run.add_option("--shard", options->shard,
                 "i/N: do only the i-th of N parts, as one job of an array; `merge` joins them");
  add_plain_flag(run, options->plain_runs_only);
  add_execution_options(run, *options);
  run.set_action([options] {
    return execute_study(*options, [&] { return open_or_create_store(*options); });
  });

  Command resume = study.add_subcommand("resume", "Continue a study that was stopped");
  resume.set_footer("Example:\n  nines study resume mine.db\n");
  resume.add_option("store", options->store_path, "Store of a study").required();
  add_execution_options(resume, *options);
  resume.set_action([options] {
    return execute_study(*options, [&] { return open_to_resume(*options, options->store_path); });
  });

  add_store_commands(study);
}

}  // namespace nines::cli
