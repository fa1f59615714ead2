// nines plan: the cheapest design of a study that meets its objectives.
#include <array>
#include <filesystem>

#include <fmt/format.h>

#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/progress.hpp"
#include "studies/cli/ranks.hpp"
#include "studies/cli/stores.hpp"
#include "studies/cli/studies.hpp"
#include "studies/plan/plan_store.hpp"
#include "studies/report/output.hpp"
#include "studies/report/plan_output.hpp"
#include "studies/report/purchase/purchase_html.hpp"
#include "studies/study/continuity.hpp"
#include "studies/study/runner.hpp"

namespace nines::cli {
namespace {

struct PlanOptions {
  std::string study;
  std::string seed;
  std::string report;
  std::string language = "en";
  std::string store;
  std::string command;
  unsigned threads = 0;
  bool doubts = false;
  bool plain = false;
  Look look;
};

void check_report(const PlanOptions& options, const LoadedStudy& loaded) {
  namespace fs = std::filesystem;
  if (options.report.empty()) return;
  if (options.report == "-") throw UsageError("--report: expected the name of a file");
  if (!options.store.empty() && fs::weakly_canonical(fs::absolute(options.report)) ==
                                    fs::weakly_canonical(fs::absolute(options.store))) {
    throw UsageError("--report and --store name the same file");
  }
  const StudyTexts& texts = loaded.texts;
  std::vector<std::string> inputs{texts.path, texts.topology_path, texts.catalogue_path};
  for (const auto& [name, content] : texts.files.contents) {
    inputs.push_back((fs::path(texts.files.directory) / name).string());
  }
  check_output(options.report, inputs);
}

void defend_and_say(const PlanOptions& options, const LoadedStudy& loaded, Purchase& purchase) {
  static constexpr std::array kStages{"planning", "comparing designs", "following the years",
                                      "trying doubts"};
  StatusLine status(options.look);
  take_time_to_stop();
  defend(purchase, loaded,
         {options.threads, &interrupted(), [&](PurchaseWork::Stage stage, double share) {
            status.show(kStages.at(static_cast<std::size_t>(stage)), share);
          }});
}

void say_that_it_stopped(const PlanOptions& options, const PlanResult& result, bool is_over) {
  if (is_over) return say("Stopped after the plan: not all of its doubts were tried.\n");
  say("Stopped after {} runs: what follows is not decided.\n", grouped(result.runs));
  if (options.store.empty()) return;
  say("What is done is in {}. To go on, give the same command again.\n", options.store);
}

int plan_by(const PlanOptions& options, const BlockRunner& run) {
  std::optional<LoadedStudy> loaded = load_study_or_say(options.study);
  if (!loaded || !loaded->study) return kBadInput;
  Study& study = *loaded->study;
  if (!options.seed.empty()) study.campaign.seed = seed_option(options.seed);
  loaded->texts.plain = options.plain;
  loaded->texts.plan_seed = study.campaign.seed;
  // Files that only designs name come into the texts, for the store and for other ranks.
  if (!options.store.empty() || on_ranks()) invalid_designs(*loaded);
  check_report(options, *loaded);
  StatusLine status(options.look);
  CompiledDesigns designs(*loaded);
  PlanLeader leader(designs, [&](const PlanLeader::Progress& p) {
    status.show(
        fmt::format("{} of {} designs in question, {} runs", p.open, p.designs, grouped(p.runs)),
        {});
  });
  if (options.store.empty()) {
    run(leader, *loaded, designs);
  } else {
    take_time_to_stop();
    Store store = store_of_plan(options.store, *loaded);
    const auto archive = restart_designs_that_differ(store, *loaded, designs,
                                                     replay_options(options.threads, status));
    status.clear();
    if (archive) say_restarted(*archive);
    StoredPlan stored(leader, designs, store);
    run(stored, *loaded, designs);
  }
  write_what_is_there();
  status.clear();
  const double spent_s = status.spent_s();
  const PlanResult result = leader.result();
  Purchase purchase = purchase_of(designs, result);
  if (options.doubts || !options.report.empty()) defend_and_say(options, *loaded, purchase);
  if (interrupted_exit_code() != 0) say_that_it_stopped(options, result, leader.over());
  fmt::print("{}", options.look.json ? plan_json(*loaded, result, purchase)
                   : options.look.csv
                       ? plan_csv(*loaded, result)
                       : plan_text(*loaded, result, purchase, Paint(options.look), spent_s));
  if (result.sure && !purchase.sure) {
    say("Further runs contradict this choice, so that it counts as not decided: plan again with a "
        "higher 'confidence'.\n");
  }
  if (!options.report.empty()) {
    const Language language = options.language == "ko" ? Language::korean : Language::english;
    write_output(options.report, purchase_html(purchase, language, options.command));
    if (!options.look.quiet) say("{}\n", options.report);
  }
  if (interrupted_exit_code() != 0) return interrupted_exit_code();
  return result.chosen ? kDone : kAnswerIsNo;
}

}  // namespace

void add_plan(Command& program) {
  auto options = std::make_shared<PlanOptions>();
  Command command =
      program.command("plan", "Find the cheapest design of a study that meets the objectives");
  command.footer(
      "Screening with few runs, then a sequential procedure (Andradóttir and Kim 2010; Kim and\n"
      "Nelson 2001). Exit code 1: no design meets them.\n"
      "Example:\n  nines plan cheapest-web-shop\n"
      "  nines plan mine.yaml --report mine.html    a page to sign, and what defends it\n"
      "  nines plan mine.yaml --store mine.db       the same command goes on after a stop\n"
      "  mpirun -n 4 nines plan mine.yaml\n");
  command.option("study", options->study, "Study: a file, or a name of the library").required();
  command.option("--seed", options->seed, "Seed, in place of the one in the study");
  command.option("--report", options->report, "Write a report as one HTML file; implies --doubts");
  command.option("--language", options->language, "Language of the report (en)")
      .one_of({"en", "ko"})
      .needs("--report");
  command.flag("--doubts", options->doubts,
               "Plan again with each failure rate, repair time and load changed");
  command.option("--store", options->store, "Keep the runs in this file, and go on from it");
  add_threads(command, options->threads);
  add_plain(command, options->plain);
  add_look(command, options->look, "all designs");
  add_time_limit(command);
  command.action([options] {
    options->command = typed_command();
    return with_block_runner(options->threads,
                             [&](const BlockRunner& run) { return plan_by(*options, run); });
  });
}

}  // namespace nines::cli
