// nines fit: which law do the lifetimes of a table follow?
#include <algorithm>
#include <cmath>
#include <memory>

#include "engine/base/text.hpp"
#include "studies/cli/options.hpp"
#include "studies/fit/picture.hpp"
#include "studies/fit/table.hpp"
#include "studies/fit/written.hpp"
#include "studies/report/output.hpp"
#include "studies/report/text.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMostTableBytes = 100'000'000;
constexpr std::string_view kRepairs = "time_to_repair";

struct FitOptions {
  std::string file;
  TableColumns columns;
  std::string confidence = "95%";
  std::string svg;
  Look look;
};

std::string range(const Estimate& e) {
  return fmt::format("({} … {})", written(e.low),
                     std::isinf(e.high) ? "no bound" : written(e.high));
}

/// What a reader should know of the law that is recommended.
std::string remarks(const Recommended& taken, bool of_repairs, std::size_t running,
                    double of_ended_s, const Paint& paint) {
  std::string out;
  const auto remark = [&](const std::string& text) { out += "  " + paint.faint(text) + "\n"; };
  const double mean_s = taken.law->mean_s.value;
  if (taken.passed_over != nullptr) {
    remark(
        fmt::format("{} fits better, but its mean, {}, lies far beyond what was observed: at "
                    "most {}, and a failure every {}",
                    taken.passed_over->name, written(taken.passed_over->mean_s.value),
                    written(taken.longest_s), written(taken.observed_mean_s)));
  } else if (mean_s > 2.0 * taken.observed_mean_s) {
    remark(fmt::format("in the time that was observed there was a failure every {}",
                       written(taken.observed_mean_s)));
  } else if (mean_s > 2.0 * taken.longest_s) {
    remark(
        fmt::format("the mean lies beyond the longest time observed, {}: it rests on the form of "
                    "the law",
                    written(taken.longest_s)));
  }
  if (running > 0 && of_repairs) {
    remark(fmt::format("without the incidents that are still open, the mean would be {}",
                       written(of_ended_s)));
  } else if (running > 0 && mean_s > of_ended_s) {
    remark(fmt::format("those that ended alone would say {}: {:.1f} times as many failures",
                       written(of_ended_s), mean_s / of_ended_s));
  }
  return out;
}

std::string laws_text(const std::string& title, std::string_view key,
                      const std::vector<Lifetime>& lives, const std::vector<LawFit>& fits,
                      const Recommended& taken, const Paint& paint) {
  std::size_t ended = 0;
  double of_ended_s = 0.0;
  for (const Lifetime& life : lives) {
    ended += life.ended ? 1 : 0;
    of_ended_s += life.ended ? life.time_s : 0.0;
  }
  std::string out = fmt::format("\n  {}   {} times", paint.bold(title), lives.size());
  if (ended < lives.size())
    out += fmt::format(", {} ended, {} not yet", ended, lives.size() - ended);
  const auto late = std::ranges::count_if(lives, [](const Lifetime& l) { return l.entry_s > 0; });
  if (late > 0) out += fmt::format(", {} with delayed entry", late);
  out += "\n";
  for (const LawFit& fit : fits) {
    std::string form;
    if (fit.form_is) {
      form = fmt::format("{} {:.3g} ({:.3g} … {:.3g})", fit.form, fit.form_is->value,
                         fit.form_is->low, fit.form_is->high);
    }
    out += fmt::format(
        "  {}  mean {} {}  {}  {}\n", padded(fit.name, 12), padded(written(fit.mean_s.value), 7),
        padded(range(fit.mean_s), 20), padded(form, 26),
        paint.faint(&fit == fits.data() ? "fits best"
                                        : fmt::format("AIC {:+.1f}", fit.aic - fits[0].aic)));
  }
  out += fmt::format("\n  write  {}\n", paint.good(fmt::format("{}: {}", key, taken.law->text)));
  return out + remarks(taken, key == kRepairs, lives.size() - ended,
                       of_ended_s / static_cast<double>(ended), paint);
}

/// The laws of all groups; those with fewer than two failures have none.
class GroupTexts {
 public:
  GroupTexts(double confidence, const Paint& paint) : confidence_(confidence), paint_(paint) {}

  void add(const std::string& group, const char* title, std::string_view key, const char* usual,
           const std::vector<Lifetime>& lives) {
    if (lives.empty()) return;
    const std::string name = group.empty() ? "" : group + ": ";
    const auto ended = std::ranges::count_if(lives, &Lifetime::ended);
    if (ended < 2) {
      const std::string why =
          fmt::format("{} of {} times have ended; a law needs two", ended, lives.size());
      if (first_why_.empty()) first_why_ = name + why;
      text += fmt::format("\n  {}   {}\n", paint_.bold(name + title), why);
      return;
    }
    const std::vector<LawFit> fits = fit_laws(lives, confidence_);
    const Recommended taken = recommended_among(fits, usual, lives);
    text += laws_text(name + title, key, lives, fits, taken, paint_);
    some_ = true;
    // The picture shows repairs only where there is nothing else.
    if (key == kRepairs && with_lives_) return;
    with_lives_ = with_lives_ || key != kRepairs;
    curves.push_back({name + taken.law->name, survival_of(lives), taken.law->law});
  }

  /// Throws if there is not one law.
  void check() const {
    if (!some_) throw std::invalid_argument(first_why_);
  }

  std::string text;
  std::vector<FittedCurve> curves;

 private:
  bool some_ = false;
  bool with_lives_ = false;
  double confidence_;
  const Paint& paint_;
  std::string first_why_;
};

int fit(const FitOptions& options) {
  TextFile file = read_text_file(options.file, kMostTableBytes);
  if (file.bytes > kMostTableBytes) {
    throw std::runtime_error(options.file + ": at most 100 MB are read");
  }
  check_output(options.svg, {options.file});
  const double confidence = fraction_option("--confidence", options.confidence);
  const ObservedTable table = read_lifetimes(options.file, std::move(file.text), options.columns);
  say("{}", render(table.diagnostics, table.source));
  if (table.groups.empty()) return kBadInput;
  const Paint paint(options.look);
  GroupTexts laws(confidence, paint);
  for (const ObservedGroup& group : table.groups) {
    laws.add(group.name, "time to failure", "time_to_failure", "weibull", group.lives);
    if (group.repairs.size() > 1 || group.lives.empty()) {
      laws.add(group.name, "time to repair", kRepairs, "lognormal", group.repairs);
    }
  }
  laws.check();
  if (!options.svg.empty()) write_output(options.svg, survival_picture(laws.curves));
  std::string head = fmt::format("{}   {}\n", options.file, table.read_as);
  if (!table.unused.empty()) head += fmt::format("  not used: {}\n", fmt::join(table.unused, ", "));
  write_output("-", head + laws.text);
  return kDone;
}

}  // namespace

void add_fit(Command& program) {
  auto options = std::make_shared<FitOptions>();
  Command command = program.command("fit", "Find the law that observed lifetimes follow");
  command.footer(
      "Example:\n  nines fit fleet.csv --svg fleet.svg\n"
      "What still runs counts, too: a table says which times have ended.\n");
  command.option("file", options->file, "Table of lifetimes, as CSV; - for standard input")
      .required();
  command.option("--time", options->columns.time, "Column with the times (found by its name)");
  command.option("--status", options->columns.status,
                 "Column that says failed or running (found by its name)");
  command.option("--entry", options->columns.entry,
                 "Column with the age or date at which observation began (found by its name)");
  command
      .option("--periods", options->columns.periods,
              "What lies between columns such as from and to (by its length)")
      .one_of({"outages", "lifetimes"});
  command.option("--by", options->columns.by,
                 "Column with groups, each of which gets its own laws");
  command.option(
      "--until", options->columns.until,
      "Date on which observation ended, for rows without an end (the last of the table)");
  command.option("--repair", options->columns.repair,
                 "Column with the times to repair (found by its name)");
  command.option("--failed", options->columns.failed,
                 "Words of the status that mean a failure or a closed incident: scrapped,returned");
  command.option("--unit", options->columns.unit,
                 "Unit of times that have none: h, d, min; of one column: repair=h");
  command.option("--decimal", options->columns.decimal, "Decimal mark of the numbers")
      .one_of({".", ","});
  command.option("--dates", options->columns.dates, "What comes first in dates such as 3/4/2024")
      .one_of({"dmy", "mdy", "ymd"});
  command.option("--confidence", options->confidence, "Confidence of the intervals (95%)");
  command.option("--svg", options->svg, "Path of a picture of the survival curves");
  add_color(command, options->look);
  command.action([options] { return fit(*options); });
}

}  // namespace nines::cli
