// What a study says: as a table for people, as JSON and CSV for programs.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "studies/estimate/rows.hpp"
#include "studies/report/text.hpp"
#include "studies/study/answer.hpp"

namespace nines::cli {

inline constexpr const char* kTooNarrowWords =
    "! Rare, long outages may be missing in the runs, so that the interval is too narrow. More "
    "runs show them.";

/// Equal studies give equal bytes, however and in how many pieces they were run.
std::string study_json(const LoadedStudy& loaded, const StudyAnswer& answer);
/// `table`: with the levels as numbers besides, and the columns that all commands share.
std::string study_csv(const LoadedStudy& loaded, const StudyAnswer& answer, bool table);
/// The designs side by side; of studies that go one at a time, what each factor does.
std::string study_text(const LoadedStudy& loaded, const StudyAnswer& answer, const Paint& paint);

/// A design that was to be compared, and does not work.
struct NotCompared {
  std::size_t place = 0;  ///< among all designs
  std::string name;
  std::string problem;
};
/// The designs of a comparison side by side, and their differences from the first that works.
std::string comparison_text(const Comparison& comparison, const std::vector<NotCompared>& others,
                            const Campaign& campaign, const Paint& paint);
/// `stopped_by`, "time" or "interrupt", is written if the comparison was cut short.
std::string comparison_json(const Comparison& comparison, const std::vector<NotCompared>& others,
                            const Campaign& campaign, const std::string& stopped_by);
std::string comparison_csv(const Comparison& comparison, bool table);

/// A measure as people say it: "downtime a year" of "downtime_per_year_s".
std::string said_of(std::string measure);
/// A value as its measure has it, "99.98 %" or "3 min"; with as many digits as half an interval
/// leaves it.
std::string amount_of(const std::string& measure, double value, double half);

/// How people are told differences: in words, by the year or by the run.
class Telling {
 public:
  explicit Telling(const Per& per) : per_(per) {}

  std::string amount(Compared measure, double value) const {
    const double told = std::fabs(value) * per_.years();
    return measure == Compared::unavailability ? duration(told * kYear_s) : number(told);
  }
  std::string with_sign(Compared measure, double value) const {
    return (value < 0 ? "−" : "+") + amount(measure, value);
  }
  std::string interval(Compared measure, const Estimate& e) const {
    const auto side = [&](double bound) {
      return std::isfinite(bound) ? with_sign(measure, bound) : std::string("no bound");
    };
    return side(e.low) + " … " + side(e.high);
  }
  std::string name(Compared measure) const {
    const std::string what = measure == Compared::unavailability ? "downtime" : name_of(measure);
    std::string words = what.substr(0, what.find("_per_year"));
    std::ranges::replace(words, '_', ' ');
    return words + " " + per_.text();
  }

 private:
  Per per_;
};

/// A table with a row of heads; the first column is at the left, the others at the right. As wide
/// as it needs to be.
class Table {
 public:
  explicit Table(std::vector<std::string> heads) : rows_{std::move(heads)} {}
  void add(std::vector<std::string> cells) { rows_.push_back(std::move(cells)); }
  /// `left`: how many columns at the start are texts. One without a heading at the end is, too.
  std::string text(const Paint& paint, std::size_t left = 1) const;

 private:
  std::vector<std::vector<std::string>> rows_;
};

/// Which columns designs have besides those of downtime.
struct Columns {
  bool losses = false;
  std::string currency;  ///< empty: nothing has a price
};
Columns columns_of(const auto& designs) {
  Columns columns;
  for (const auto& design : designs) {
    columns.losses = columns.losses || lost_writes_of(design.estimates);
    if (design.estimates.costs) columns.currency = design.estimates.costs->currency;
  }
  return columns;
}
/// "significantly less", "may be chance".
const char* meaning_of(const Difference& difference);
/// The number of a design, then its level of each factor.
Row design_row(const Study& study, std::size_t design);

}  // namespace nines::cli
