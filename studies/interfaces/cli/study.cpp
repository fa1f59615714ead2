// `nines study run` and `resume`: simulate many designs and save the results in a database file.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "engine/base/text.hpp"
#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/load_study.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/interfaces/cli/progress.hpp"
#include "studies/interfaces/cli/ranks.hpp"
#include "studies/interfaces/cli/stores.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/study/study_page.hpp"
#include "studies/sweeps/resume.hpp"
#include "studies/sweeps/study_identity.hpp"
#include "studies/sweeps/study_update.hpp"
#include "studies/teaching/lesson/files.hpp"
#include "topologies/document/library.hpp"
#include "topologies/editing/operations/editable_document.hpp"

namespace nines::cli {
namespace {

struct StudyOptions {
  std::string study_path_or_name;
  std::string store_path;
  unsigned threads = 0;
  std::string seed;
  std::string horizon;
  std::string precision;
  std::string job_shard;
  std::string progress_format = "bar";
  bool monte_carlo_only = false;
  bool steady_state = false;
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
        fmt::format("--shard is \"{}\"; expected i/N (shard i of N), with i from 1 to N", text));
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
    if (!blocks_done_at_start_) blocks_done_at_start_ = p.blocks_done;
    const double elapsed_s = std::chrono::duration<double>(Clock::now() - start_time_).count();
    std::optional<double> remaining_s;
    const auto new_blocks = static_cast<double>(p.blocks_done - *blocks_done_at_start_);
    if (p.total_blocks && new_blocks > 0) {
      remaining_s = elapsed_s / new_blocks * static_cast<double>(*p.total_blocks - p.blocks_done);
    }
    const bool is_finished = p.designs_done == p.total_designs;
    if (prints_json_ &&
        (is_finished || Clock::now() - last_json_print_time_ >= std::chrono::seconds(1))) {
      last_json_print_time_ = Clock::now();
      Json json = {{"designs_done", p.designs_done}, {"designs", p.total_designs},
                   {"blocks_done", p.blocks_done},   {"blocks", nullptr},
                   {"runs_done", p.runs_done},       {"seconds", elapsed_s},
                   {"seconds_left", nullptr}};
      if (p.total_blocks) json["blocks"] = *p.total_blocks;
      if (remaining_s) json["seconds_left"] = *remaining_s;
      report::print_stderr("{}\n", json.dump());
      std::fflush(stderr);
    }
    std::string text = fmt::format("{}/{} designs  {} blocks", p.designs_done, p.total_designs,
                                   report::format_integer(p.blocks_done));
    if (remaining_s) text += "  " + report::format_duration(*remaining_s) + " left";
    const double fraction_done =
        p.total_blocks ? static_cast<double>(p.blocks_done) / static_cast<double>(*p.total_blocks)
                       : static_cast<double>(p.designs_done) / static_cast<double>(p.total_designs);
    status_line_.show(text, fraction_done);
  }
  void clear() { status_line_.clear(); }

 private:
  using Clock = std::chrono::steady_clock;
  bool prints_json_;
  StatusLine status_line_;
  std::optional<std::uint64_t> blocks_done_at_start_;
  Clock::time_point start_time_ = Clock::now();
  Clock::time_point last_json_print_time_{};
};

/// Returns `name` if it is a path, else the path of the library study of that name, or throws.
std::string resolve_study_path(const std::string& name) {
  std::error_code error;
  if (name == "-" || std::filesystem::exists(name, error) || name.contains('/') ||
      name.ends_with(".yaml") || name.ends_with(".json")) {
    return name;
  }
  std::string path = study_library_path(name);
  if (!path.empty()) return path;
  throw std::runtime_error(fmt::format("no file or bundled study is named '{}'\nhint: {}", name,
                                       suggestion_for(name, study_library_names()).text.english()));
}

struct StudyWithStore {
  LoadedStudy loaded;
  std::optional<Store> store;  ///< nullopt if the study has errors (already reported)
};

/// Opens a store to resume the study that it contains. One that needs no change is only read.
StudyWithStore open_store_to_resume(const StudyOptions& options, const std::string& path) {
  std::optional<Store> store = Store::open(path, Store::Access::read);
  LoadedStudy loaded = load_stored_study(*store);
  if (!options.steady_state && is_finished_by_this_build(*store, loaded))
    return {std::move(loaded), std::move(store)};
  store.reset();
  store = Store::open(path, Store::Access::write);
  StudySourceTexts texts = store->study_source_texts();
  texts.rare_event_sampling_disabled =
      texts.rare_event_sampling_disabled || options.monte_carlo_only;
  texts.period = std::max(texts.period,
                          options.steady_state ? StudyPeriod::steady_state : StudyPeriod::lifetime);
  loaded = load_study(std::move(texts));
  DesignCache designs(loaded);
  StatusLine status(options.output);
  const std::optional<Store> archive = restart_unreproducible_designs(
      *store, loaded, designs, make_reproducibility_check_options(options.threads, status));
  status.clear();
  if (archive) print_resimulated_designs_notice(*archive);
  return {std::move(loaded), std::move(store)};
}

/// Returns true if `loaded` is a revision of the study in the store at `path`, false if it is the
/// same. Throws `StoreError` for an unrelated study, or if an option does not match.
bool is_revision_of_stored_study(const StudyOptions& options, const std::string& path,
                                 const LoadedStudy& loaded) {
  const StoreShard shard = parse_shard_option(options.job_shard);
  std::string reason;
  try {
    const Store store = Store::open(path, Store::Access::read);
    const LoadedStudy stored = load_stored_study(store);
    const StudyChange change = change_since(stored.texts, loaded);
    const Campaign& before = stored.study->campaign;
    if (before.steady_state != loaded.study->campaign.steady_state) {
      reason = fmt::format("\nit was started {} --steady-state",
                           before.steady_state ? "with" : "without");
    } else if (change == StudyChange::topology) {
      reason = fmt::format(
          "; it holds the results of a different study: the topology {} differs from the stored "
          "topology\n"
          "hint: to continue with the stored topology, run nines study resume {}",
          loaded.base_topology->topology->name, shell_quote_path(path));
    } else if (change != StudyChange::none) {
      if (shard == store.shard() && is_revision_of(loaded, stored)) return true;
      reason = "; it holds the results of a different study";
      if (before.seed != loaded.study->campaign.seed) reason += ", with another seed";
    } else if (options.monte_carlo_only && samples_rare_events(before.effort)) {
      reason = "\nit was started without --no-rare-events";
    } else if (!options.job_shard.empty() && shard != store.shard()) {
      reason = fmt::format("; it holds shard {} of {}", store.shard().number, store.shard().count);
    } else {
      return false;
    }
  } catch (const StoreError& error) {
    reason = fmt::format("\n{}", error.what());
  }
  throw StoreError(
      fmt::format("{}: already exists{}\nhint: use --store to choose another file", path, reason));
}

StudyWithStore open_store_for_revised_study(const StudyOptions& options, const std::string& path,
                                            LoadedStudy loaded) {
  Store store = Store::open(path, Store::Access::write);
  StatusLine status(options.output);
  const StudyUpdateResult change = update_stored_study(
      store, loaded, make_reproducibility_check_options(options.threads, status));
  status.clear();
  if (!change.restarted_designs.empty())
    print_resimulated_designs_notice(path, change.restarted_designs);
  if (!options.output.quiet) {
    report::print_stderr("{}: reusing {} of runs\n", path,
                         report::format_count(change.blocks_reused, "block"));
  }
  const bool should_report_archive = !options.output.quiet || !change.restarted_designs.empty();
  if (change.archive_of_old_results && should_report_archive)
    print_archived_results_notice(*change.archive_of_old_results);
  return {std::move(loaded), std::move(store)};
}

/// Prints the errors of invalid designs, and returns their number.
std::size_t count_invalid_designs(LoadedStudy& loaded, const report::OutputOptions& output) {
  StatusLine status(output);
  const std::size_t design_count = loaded.study->designs.size();
  std::size_t invalid_count = 0;
  const auto show_progress = [&](std::size_t d) {
    status.show("checking designs", static_cast<double>(d) / static_cast<double>(design_count));
  };
  const std::string text = validate_designs(loaded, show_progress, &invalid_count);
  status.clear();
  report::print_stderr("{}", text);
  return invalid_count;
}

/// Prints the errors of invalid designs. Returns true if at least one design can be simulated.
bool has_valid_design(LoadedStudy& loaded, const report::OutputOptions& output) {
  const std::size_t design_count = loaded.study->designs.size();
  const std::size_t invalid_count = count_invalid_designs(loaded, output);
  if (invalid_count > 0 && invalid_count < design_count) {
    report::print_stderr("Continuing with the remaining {}.\n",
                         report::format_count(design_count - invalid_count, "design"));
  }
  return invalid_count < design_count;
}

/// Writes the options into the study's text, so that a store holds all that its results rest on.
std::optional<LoadedStudy> load_study_with_options(const StudyOptions& options) {
  std::optional<LoadedStudy> loaded = load_study_printing_errors(options.study_path_or_name);
  KeyValues settings;
  if (!options.seed.empty())
    settings.emplace_back("seed", std::to_string(parse_seed_option(options.seed)));
  if (const auto horizon_s = parse_horizon_option(options.horizon))
    settings.emplace_back("horizon", fmt::format("{}s", *horizon_s));
  if (const auto precision = parse_precision_option(options.precision))
    settings.emplace_back("precision", fmt::format("{:.10g} %", 100.0 * *precision));
  if (!loaded || (settings.empty() && !options.steady_state && !options.monte_carlo_only))
    return loaded;
  StudySourceTexts texts = loaded->texts;
  EditableDocument text(texts.study_text);
  const bool are_set = std::ranges::all_of(
      settings, [&](const auto& setting) { return text.set({setting.first}, setting.second); });
  if (!options.precision.empty()) text.erase({"runs"});
  const std::optional<std::string> edited = text.text();
  if (!are_set || !edited)
    throw report::UsageError("the options cannot be written into this study; edit its file");
  texts.study_text = *edited;
  if (options.steady_state) texts.period = StudyPeriod::steady_state;
  texts.rare_event_sampling_disabled = options.monte_carlo_only;
  loaded = load_study(std::move(texts));
  if (!loaded->study) throw report::UsageError(format_study_errors(*loaded));
  return loaded;
}

StudyWithStore open_or_create_store(const StudyOptions& options) {
  std::optional<LoadedStudy> loaded = load_study_with_options(options);
  if (!loaded || !has_valid_design(*loaded, options.output)) return {};
  const std::string path =
      options.store_path.empty() ? loaded->study->name + ".db" : options.store_path;
  if (std::error_code error; std::filesystem::exists(path, error)) {
    return is_revision_of_stored_study(options, path, *loaded)
               ? open_store_for_revised_study(options, path, std::move(*loaded))
               : open_store_to_resume(options, path);
  }
  Store store = Store::create(path, *loaded, parse_shard_option(options.job_shard));
  return {std::move(*loaded), std::move(store)};
}

int report_study_result(const StudyOptions& options, const StudyWithStore& opened,
                        DesignCache& designs, bool is_complete) {
  const std::string& path = opened.store->path();
  if (!is_complete) {
    if (!options.output.quiet) {
      report::print_stderr("Stopped; progress is saved in {}. To continue: nines study resume {}\n",
                           path, shell_quote_path(path));
    }
    return interrupted_exit_code() != 0 ? interrupted_exit_code() : int{kCouldNotFinish};
  }
  const StoreShard shard = opened.store->shard();
  if (shard.count > 1) {
    if (!options.output.quiet) {
      report::print_stderr(
          "Shard {} of {} is done and saved in {}. To combine all shards: nines study merge all.db "
          "…\n",
          shard.number, shard.count, path);
    }
    return kSuccess;
  }
  if (options.output.quiet) return kSuccess;
  const StudyEstimates estimates = estimate_study(designs, *opened.store);
  const report::Page page =
      report::study_page({opened.loaded, estimates, path}, options.output.language);
  fmt::print("{}", report::page_for_stdout(page, options.output));
  return kSuccess;
}

int execute_study(const StudyOptions& options, const std::function<StudyWithStore()>& open_study) {
  return run_with_workers(options.threads, [&](const Workers& workers) -> int {
    StudyWithStore opened = open_study();
    if (!opened.store) return kBadInput;
    DesignCache designs(opened.loaded);
    StudyProgressPrinter printer(options);
    StudyScheduler scheduler(designs, &*opened.store, opened.store->shard(),
                             [&](const StudyProgress& p) { printer.update(p); });
    const bool is_complete = run_scheduler(scheduler, workers);
    printer.clear();
    return report_study_result(options, opened, designs, is_complete);
  });
}

void add_run_and_resume_options(Command& command, StudyOptions& options) {
  add_threads_option(command, options.threads);
  command
      .add_option("--progress", options.progress_format,
                  "Format of the progress output on standard error")
      .one_of({"bar", "json"});
  command.add_flag("--quiet", options.output.quiet, "Do not print progress or the final table");
  add_markdown_flag(command, options.output);
  add_language_option(command, options.output);
  add_time_limit_option(command);
  add_color_option(command, options.output);
}

}  // namespace

std::optional<LoadedStudy> load_study_printing_errors(const std::string& path_or_name) {
  LoadedStudy loaded = load_study_file(resolve_study_path(path_or_name));
  if (loaded.study) return loaded;
  report::print_stderr("{}", format_study_errors(loaded));
  return std::nullopt;
}

bool names_study(const std::string& path_or_name) {
  std::error_code error;
  if (!std::filesystem::exists(path_or_name, error))
    return library_topology_path(path_or_name).empty() && !study_library_path(path_or_name).empty();
  if (!std::filesystem::is_regular_file(path_or_name, error)) return false;
  return has_top_level_key(path_or_name, "nines-study");
}

int validate_study(const std::string& path_or_name, bool quiet) {
  std::optional<LoadedStudy> loaded = load_study_printing_errors(path_or_name);
  if (!loaded) return kBadInput;
  const std::size_t count = loaded->study->designs.size();
  const std::size_t invalid_count = count_invalid_designs(*loaded, {.quiet = quiet});
  if (invalid_count > 0) {
    report::print_stderr("{}: {} of {} invalid\n", path_or_name, invalid_count,
                         report::format_count(count, "design"));
  } else if (!quiet) {
    fmt::print("{}: valid: {}, {}\n", path_or_name,
               report::format_count(loaded->study->factors.size(), "factor"),
               report::format_count(count, "design"));
  }
  return invalid_count > 0 ? kBadInput : kSuccess;
}

void add_study_command(Command& program) {
  auto options = std::make_shared<StudyOptions>();
  Command study = program.add_subcommand(
      "study", "Run a parameter sweep and save the results in a store (SQLite file)");
  study.require_subcommand();
  study.set_footer(
      "Example:\n"
      "  nines study run how-many-web-servers       run a bundled study\n"
      "  nines study run mine.yaml --store mine.db  run your own study\n"
      "  nines study resume mine.db                 continue after a stop, crash or full disk\n"
      "  nines study export mine.db --csv           export all results for a spreadsheet\n");

  Command run =
      study.add_subcommand("run", "Run a study, or resume it if its store already exists");
  run.set_footer(
      "Example:\n  nines study run mine.yaml --threads 2\n"
      "  mpirun -n 4 nines study run mine.yaml\n");
  run.add_option("study", options->study_path_or_name, "Study file, or the name of a bundled study")
      .required();
  run.add_option("--store", options->store_path,
                 "File to save results in. Default: the study's name plus .db");
  run.add_option(
      "--shard", options->job_shard,
      "Run only shard i of N (written i/N), for job arrays; combine the shards with `merge`");
  run.add_option("--seed", options->seed, "Random seed; overrides the seed in the study");
  add_precision_option(run, options->precision);
  add_horizon_option(run, options->horizon);
  add_no_rare_events_flag(run, options->monte_carlo_only);
  add_steady_state_flag(run, options->steady_state);
  add_run_and_resume_options(run, *options);
  run.set_action([options] {
    return execute_study(*options, [&] { return open_or_create_store(*options); });
  });

  Command resume = study.add_subcommand("resume", "Continue a study that was stopped");
  resume.set_footer("Example:\n  nines study resume mine.db\n");
  resume.add_option("store", options->store_path, "Store (results file) of a study").required();
  add_run_and_resume_options(resume, *options);
  resume.set_action([options] {
    return execute_study(*options,
                         [&] { return open_store_to_resume(*options, options->store_path); });
  });

  add_store_commands(study);
}

}  // namespace nines::cli
