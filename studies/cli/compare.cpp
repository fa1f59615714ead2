// nines compare: designs side by side, under common luck.
#include <algorithm>

#include <fmt/format.h>

#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/progress.hpp"
#include "studies/report/output.hpp"
#include "studies/report/pull_request.hpp"
#include "studies/report/study_output.hpp"
#include "studies/run/compare.hpp"
#include "studies/study/compiled.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::cli {
namespace {

struct CompareOptions {
  std::vector<std::string> files;
  WhatIf what_if;
  std::uint64_t runs = 0;  ///< 0: not given
  bool plain = false;
  std::string horizon;
  std::string seed = "1";
  std::string confidence = "95%";
  unsigned threads = 0;
  bool markdown = false;
  std::string check;  ///< empty: not asked for
  Look look;
};

/// What is compared, and what was to be.
struct Candidates {
  std::vector<std::string> files;
  std::vector<PreparedPtr> topologies;
  std::vector<Design> designs;
  std::vector<NotCompared> others;
};

/// The name says enough, unless another has it, too.
std::string name_of(const std::vector<PreparedPtr>& topologies,
                    const std::vector<std::string>& files, std::size_t i) {
  const auto alike = [&](const PreparedPtr& other) { return other->name == topologies[i]->name; };
  const bool one = std::ranges::count_if(topologies, alike) == 1;
  const auto again = std::count(files.begin(), files.begin() + static_cast<long>(i), files[i]);
  const std::string name = one ? topologies[i]->name : files[i];
  return again > 0 ? fmt::format("{} ({})", name, again + 1) : name;
}

/// As in a study, a file with errors leaves the others as they are. Changes concern all files; a
/// single one is compared with what they make of it.
Candidates load_all(const std::vector<std::string>& given, const WhatIf& what_if) {
  Candidates all;
  const bool alone = given.size() == 1;
  const std::vector<std::string> files =
      alone ? std::vector{given[0], std::string("changed")} : given;
  const std::optional<Loaded> first = alone ? std::optional(load_and_say(given[0])) : std::nullopt;
  for (std::size_t i = 0; i < files.size() && (!first || first->topology); ++i) {
    const Loaded loaded = !alone   ? load_and_say(files[i], what_if)
                          : i == 0 ? *first
                                   : change_and_say(*first, what_if);
    if (!loaded.topology) {
      all.others.push_back({i, files[i], why_invalid(loaded)});
      continue;
    }
    all.files.push_back(files[i]);
    all.topologies.push_back(loaded.topology);
  }
  for (std::size_t i = 0; i < all.topologies.size(); ++i) {
    all.designs.push_back({name_of(all.topologies, all.files, i), &all.topologies[i]->system(),
                           all.topologies[i].get()});
  }
  return all;
}

bool has_one_currency(const Candidates& all) {
  std::string currency;
  for (std::size_t i = 0; i < all.topologies.size(); ++i) {
    const std::string& its = all.topologies[i]->costs.currency;
    if (currency.empty()) currency = its;
    if (its.empty() || its == currency) continue;
    say("nines: {} has prices in {}, those before it in {}\nhint: nothing is converted: "
        "write all prices in one currency\n",
        all.files[i], its, currency);
    return false;
  }
  return true;
}

void warn_of_missing(const Candidates& all) {
  for (std::size_t i = 1; i < all.topologies.size(); ++i) {
    for (const std::string& name : missing_services(*all.topologies[0], *all.topologies[i])) {
      say("warning: {} has no service '{}' to compare with that of {}\n", all.designs[i].name, name,
          all.designs[0].name);
    }
  }
}

Campaign campaign_of(const CompareOptions& options, const Topology& first) {
  Campaign campaign = campaign_for(first);
  campaign.questions = {};  // objectives are each topology's own: `nines run` judges them
  if (options.runs != 0) campaign.runs = options.runs;
  if (options.runs == 0 && !options.plain) campaign.sampling = Sampling::with_rare_events;
  campaign.seed = seed_option(options.seed);
  campaign.threads = options.threads;
  campaign.confidence = fraction_option("--confidence", options.confidence);
  campaign.interrupted = &interrupted();
  if (!options.horizon.empty()) {
    campaign.horizon_s = duration_option("--horizon", options.horizon);
  }
  return campaign;
}

/// By what share a design may be worse than the first.
std::optional<double> tolerance_of(const CompareOptions& options) {
  if (options.check.empty()) return std::nullopt;
  if (options.check == kBareFlag) return 0.1;
  const std::optional<double> share = parse_quantity(options.check, Dimension::fraction).value;
  if (share) return share;
  throw UsageError(fmt::format("--check is \"{}\"; expected a percentage\nhint: write --check 10%",
                               options.check));
}

int compare_files(const CompareOptions& options) {
  const std::optional<double> tolerance = tolerance_of(options);
  if (options.files.size() < 2 && options.what_if.empty())
    throw UsageError("compare: expected two topologies or more, or one with --set or --without");
  const Candidates all = load_all(options.files, options.what_if);
  if (all.designs.size() < 2) {
    say("Nothing is compared: fewer than two topologies work.\n");
    return kBadInput;
  }
  if (!has_one_currency(all)) return kBadInput;
  warn_of_missing(all);
  const Campaign campaign = campaign_of(options, *all.topologies[0]);
  StatusLine status(options.look);
  Comparison comparison = compare(all.designs, campaign, [&](double share) {
    take_time_to_stop();
    status.show(fmt::format("{} topologies", all.designs.size()), share);
  });
  status.clear();
  if (comparison.designs.front().outcome.summary.runs == 0) {
    say("Stopped before each topology had had {} runs: nothing is compared.\n", kRunsPerBlock);
    return interrupted_exit_code();
  }
  write_output(
      "-", options.markdown    ? comparison_markdown(comparison, all.others, campaign, tolerance)
           : options.look.json ? comparison_json(comparison, all.others, campaign, interrupted_by())
           : options.look.csv || options.look.table
               ? comparison_csv(comparison, options.look.table)
               : comparison_text(comparison, all.others, campaign, Paint(options.look)));
  if (!tolerance || interrupted_exit_code() != 0) return interrupted_exit_code();
  const std::vector<std::string> worse = regressions(comparison, all.others, *tolerance);
  for (const std::string& sentence : worse) say("--check: {}\n", sentence);
  return worse.empty() ? kDone : kAnswerIsNo;
}

}  // namespace

void add_compare(Command& program) {
  auto options = std::make_shared<CompareOptions>();
  Command command = program.command("compare", "Compare topologies under the same random failures");
  command.footer(
      "Components of equal name fail at the same times in all of them: few runs show a "
      "difference.\n"
      "Example:\n  nines compare active-standby active-active\n"
      "  nines compare web-shop --without web-4\n");
  command.option("files", options->files, "Topologies: files, or names of the library").required();
  add_what_if(command, options->what_if);
  command
      .option("--runs", options->runs, "Number of runs of each topology (10,000), in blocks of 64")
      .between(std::uint64_t{1280}, std::uint64_t{0xC0000000});
  command.option("--horizon", options->horizon, "Length of each run (1y)");
  command.option("--seed", options->seed, "Seed of the random numbers (1)");
  add_threads(command, options->threads);
  add_plain(command, options->plain);
  command.option("--confidence", options->confidence, "Confidence of the intervals (95%)");
  add_look(command, options->look, "the differences");
  add_table(command, options->look);
  command.flag("--markdown", options->markdown, "Print a summary for a pull request")
      .excludes("--json")
      .excludes("--csv")
      .excludes("--table");
  command.flag("--check", options->check,
               "Exit with 1 if a topology is surely more than 10% worse than the first; --check "
               "25%: more than that");
  add_time_limit(command);
  command.action([options] { return compare_files(*options); });
}

}  // namespace nines::cli
