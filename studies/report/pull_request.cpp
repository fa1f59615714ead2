#include "studies/report/pull_request.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMostRowsInComment = 60;  // a comment on GitHub holds 65,536 characters

/// A name as a code span, in which it is neither markup nor a mention.
std::string as_code(const std::string& name) {
  std::string out = "`";
  for (const char c : name)
    out += c == '`' ? "'" : c == '|' ? "¦" : c == '\n' || c == '\r' ? " " : std::string{c};
  return out + "`";
}

bool is_of_whole(const Difference& d) { return d.service.find('/') == std::string::npos; }

std::string measure_of(const Difference& d, const Per& per) {
  return Telling(per).name(d.measure) + (d.service.empty() ? "" : " of " + as_code(d.service));
}

std::string before_and_after(const Difference& d, const Per& per) {
  return Telling(per).amount(d.measure, d.first.value) + " → " +
         Telling(per).amount(d.measure, d.other.value);
}

/// Of the service whose downtime changes most.
std::string headline_of(const ComparedDesign& design) {
  const Difference* most = nullptr;
  const auto size = [](const Difference& d) {
    return std::pair(d.sure(), std::fabs(d.difference.value));
  };
  for (const Difference& d : design.differences) {
    if (d.measure == Compared::unavailability && is_of_whole(d) &&
        (most == nullptr || size(d) > size(*most)))
      most = &d;
  }
  if (most == nullptr) return {};
  const auto nines = [](const Estimate& u) {
    return u.value > 0 ? nines_text(-std::log10(u.value)) : std::string("no outage seen");
  };
  const Per& per = design.estimates.per;
  return fmt::format("**Downtime of {}: {} {}** ({} → {} nines){}\n\n", as_code(most->service),
                     before_and_after(*most, per), per.text(), nines(most->first),
                     nines(most->other), most->sure() ? "" : "; no difference is shown");
}

std::string table_of(const ComparedDesign& first, const ComparedDesign& design, double confidence) {
  const Per& per = design.estimates.per;
  const Telling telling(per);
  std::vector<const Difference*> rows;
  for (const Difference& d : design.differences) {
    if (is_of_whole(d)) rows.push_back(&d);
  }
  if (rows.size() > kMostRowsInComment)
    std::stable_partition(rows.begin(), rows.end(), [](const Difference* d) { return d->sure(); });
  std::string out =
      fmt::format("| measure | {} | {} | difference ({:.4g} %) |\n|---|--:|--:|---|\n",
                  as_code(first.name), as_code(design.name), 100.0 * confidence);
  for (const Difference* const d : first_of(rows, kMostRowsInComment)) {
    const bool is_same = d->first.value == d->other.value;
    out += fmt::format(
        "| {} | {} | {} | {} |\n", measure_of(*d, per), telling.amount(d->measure, d->first.value),
        telling.amount(d->measure, d->other.value),
        is_same ? "none"
                : fmt::format("{} ({}){}", telling.with_sign(d->measure, d->difference.value),
                              telling.interval(d->measure, d->difference),
                              d->sure() ? "" : ", may be chance"));
  }
  if (rows.size() > kMostRowsInComment)
    out += fmt::format("\n{} more rows are left out.\n", rows.size() - kMostRowsInComment);
  return out + "\n";
}

}  // namespace

std::vector<std::string> regressions(const Comparison& comparison,
                                     const std::vector<NotCompared>& others, double tolerance) {
  std::vector<std::string> found;
  for (const NotCompared& other : others) found.push_back(as_code(other.name) + " does not work");
  for (const ComparedDesign& design : comparison.designs) {
    for (const ServiceEstimates& s : comparison.designs.front().estimates.services) {
      if (s.part_of ||
          std::ranges::count(design.estimates.services, s.name, &ServiceEstimates::name) > 0)
        continue;
      found.push_back(fmt::format("{} has no service {}", as_code(design.name), as_code(s.name)));
    }
    for (const Difference& d : design.differences) {
      const bool is_harm =
          d.measure != Compared::cost_per_year && d.measure != Compared::outages_per_year;
      if (!is_harm || !is_of_whole(d) || !(d.difference.low > tolerance * d.first.value)) continue;
      found.push_back(fmt::format("{} is worse in {}: {}", as_code(design.name),
                                  measure_of(d, design.estimates.per),
                                  before_and_after(d, design.estimates.per)));
    }
  }
  return found;
}

std::string comparison_markdown(const Comparison& comparison,
                                const std::vector<NotCompared>& others, const Campaign& campaign,
                                std::optional<double> tolerance) {
  const ComparedDesign& first = comparison.designs.front();
  std::string out;
  for (const ComparedDesign& design : std::span(comparison.designs).subspan(1)) {
    out += fmt::format("### nines: {} against {}\n\n", as_code(design.name), as_code(first.name));
    out += headline_of(design) + table_of(first, design, campaign.confidence);
  }
  const std::vector<std::string> worse =
      regressions(comparison, others, tolerance.value_or(kNever));
  if (tolerance) {
    out += worse.empty()
               ? fmt::format("**Check passed**: nothing is surely worse by more than {:.4g} %.\n\n",
                             100.0 * *tolerance)
               : fmt::format("**Check failed** (allowed: {:.4g} % worse):\n\n", 100.0 * *tolerance);
  }
  for (const std::string& sentence : first_of(worse, kMostRowsInComment))
    out += "- " + sentence + "\n";
  if (!worse.empty()) out += "\n";
  const bool is_narrow = std::ranges::any_of(comparison.designs, [](const ComparedDesign& design) {
    return std::ranges::any_of(design.estimates.services, is_too_narrow) ||
           std::ranges::any_of(design.estimates.groups,
                               [](const auto& g) { return !warnings_of(g).empty(); });
  });
  if (is_narrow) {
    out +=
        "Rare, long outages may be missing in the runs, so that the intervals are too narrow.\n\n";
  }
  if (first.outcome.stopped_by != StoppedBy::runs) out += "**Interrupted**: partial result.\n\n";
  return out + fmt::format(
                   "<details><summary>{} of {}, seed {}</summary>\n\nThe intervals are those of "
                   "the simulation alone; all inputs are taken as exact. "
                   "`nines sources FILE` lists them.\n\n</details>\n",
                   counted(first.outcome.summary.runs, "run"), span(campaign.horizon_s),
                   campaign.seed);
}

}  // namespace nines::cli
