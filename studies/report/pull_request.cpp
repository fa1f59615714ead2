#include "studies/report/pull_request.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxCommentRows = 60;  // GitHub limits a comment to 65,536 characters

/// Wraps a name in a Markdown code span, so that it cannot act as markup or as an @mention.
std::string code_span(const std::string& name) {
  std::string out = "`";
  for (const char c : name)
    out += c == '`' ? "'" : c == '|' ? "¦" : c == '\n' || c == '\r' ? " " : std::string{c};
  return out + "`";
}

bool is_top_level(const DesignDifference& d) { return d.service.find('/') == std::string::npos; }

std::string measure_text(const DesignDifference& d, const RateBasis& basis) {
  return DifferenceFormatter(basis).measure_name(d.measure) +
         (d.service.empty() ? "" : " of " + code_span(d.service));
}

std::string before_and_after(const DesignDifference& d, const RateBasis& basis) {
  return DifferenceFormatter(basis).magnitude(d.measure, d.baseline.value) + " → " +
         DifferenceFormatter(basis).magnitude(d.measure, d.alternative.value);
}

/// Returns a bold line on the service whose downtime changes most, preferring significant changes.
std::string headline_markdown(const ComparedDesign& design) {
  const DesignDifference* largest = nullptr;
  const auto magnitude = [](const DesignDifference& d) {
    return std::pair(d.is_significant(), std::fabs(d.difference.value));
  };
  for (const DesignDifference& d : design.differences) {
    if (d.measure == ComparedMeasure::unavailability && is_top_level(d) &&
        (largest == nullptr || magnitude(d) > magnitude(*largest)))
      largest = &d;
  }
  if (largest == nullptr) return {};
  const auto nines = [](const Estimate& u) {
    return u.value > 0 ? format_nines(-std::log10(u.value)) : std::string("no outage seen");
  };
  const RateBasis& basis = design.estimates.rate_basis;
  return fmt::format("**Downtime of {}: {} {}** ({} → {} nines){}\n\n", code_span(largest->service),
                     before_and_after(*largest, basis), basis.label(), nines(largest->baseline),
                     nines(largest->alternative),
                     largest->is_significant() ? "" : "; no difference is shown");
}

std::string table_markdown(const ComparedDesign& baseline, const ComparedDesign& design,
                           double confidence) {
  const RateBasis& basis = design.estimates.rate_basis;
  const DifferenceFormatter formatter(basis);
  std::vector<const DesignDifference*> rows;
  for (const DesignDifference& d : design.differences) {
    if (is_top_level(d)) rows.push_back(&d);
  }
  if (rows.size() > kMaxCommentRows)
    std::stable_partition(rows.begin(), rows.end(),
                          [](const DesignDifference* d) { return d->is_significant(); });
  std::string out =
      fmt::format("| measure | {} | {} | difference ({:.4g} %) |\n|---|--:|--:|---|\n",
                  code_span(baseline.name), code_span(design.name), 100.0 * confidence);
  for (const DesignDifference* const d : first_n(rows, kMaxCommentRows)) {
    const bool is_same = d->baseline.value == d->alternative.value;
    out += fmt::format(
        "| {} | {} | {} | {} |\n", measure_text(*d, basis),
        formatter.magnitude(d->measure, d->baseline.value),
        formatter.magnitude(d->measure, d->alternative.value),
        is_same ? "none"
                : fmt::format("{} ({}){}", formatter.signed_value(d->measure, d->difference.value),
                              formatter.interval(d->measure, d->difference),
                              d->is_significant() ? "" : ", may be chance"));
  }
  if (rows.size() > kMaxCommentRows)
    out += fmt::format("\n{} more rows are left out.\n", rows.size() - kMaxCommentRows);
  return out + "\n";
}

}  // namespace

std::vector<std::string> find_regressions(const Comparison& comparison,
                                          const std::vector<SkippedDesign>& skipped,
                                          double tolerance) {
  std::vector<std::string> regressions;
  for (const SkippedDesign& skipped_design : skipped)
    regressions.push_back(code_span(skipped_design.name) + " does not work");
  for (const ComparedDesign& design : comparison.designs) {
    for (const ServiceEstimates& s : comparison.designs.front().estimates.services) {
      if (s.parent ||
          std::ranges::count(design.estimates.services, s.name, &ServiceEstimates::name) > 0)
        continue;
      regressions.push_back(
          fmt::format("{} has no service {}", code_span(design.name), code_span(s.name)));
    }
    for (const DesignDifference& d : design.differences) {
      const bool is_harm = d.measure != ComparedMeasure::cost_per_year &&
                           d.measure != ComparedMeasure::outages_per_year;
      if (!is_harm || !is_top_level(d) || !(d.difference.low > tolerance * d.baseline.value))
        continue;
      regressions.push_back(fmt::format("{} is worse in {}: {}", code_span(design.name),
                                        measure_text(d, design.estimates.rate_basis),
                                        before_and_after(d, design.estimates.rate_basis)));
    }
  }
  return regressions;
}

std::string comparison_markdown(const Comparison& comparison,
                                const std::vector<SkippedDesign>& skipped, const Campaign& campaign,
                                std::optional<double> tolerance) {
  const ComparedDesign& baseline = comparison.designs.front();
  std::string out;
  for (const ComparedDesign& design : std::span(comparison.designs).subspan(1)) {
    out += fmt::format("### nines: {} against {}\n\n", code_span(design.name),
                       code_span(baseline.name));
    out += headline_markdown(design) + table_markdown(baseline, design, campaign.confidence);
  }
  const std::vector<std::string> regressions =
      find_regressions(comparison, skipped, tolerance.value_or(kNever));
  if (tolerance) {
    out += regressions.empty()
               ? fmt::format("**Check passed**: nothing is surely worse by more than {:.4g} %.\n\n",
                             100.0 * *tolerance)
               : fmt::format("**Check failed** (allowed: {:.4g} % worse):\n\n", 100.0 * *tolerance);
  }
  for (const std::string& sentence : first_n(regressions, kMaxCommentRows))
    out += "- " + sentence + "\n";
  if (!regressions.empty()) out += "\n";
  const bool may_be_too_narrow =
      std::ranges::any_of(comparison.designs, [](const ComparedDesign& design) {
        return std::ranges::any_of(design.estimates.services, may_underestimate_downtime) ||
               std::ranges::any_of(design.estimates.groups,
                                   [](const auto& g) { return !warnings_of(g).empty(); });
      });
  if (may_be_too_narrow) {
    out +=
        "Rare, long outages may be missing in the runs, so that the intervals are too narrow.\n\n";
  }
  if (baseline.outcome.stop_reason != StopReason::run_limit)
    out += "**Interrupted**: partial result.\n\n";
  return out + fmt::format(
                   "<details><summary>{} of {}, seed {}</summary>\n\nThe intervals are those of "
                   "the simulation alone; all inputs are taken as exact. "
                   "`nines sources FILE` lists them.\n\n</details>\n",
                   format_count(baseline.outcome.summary.runs, "run"),
                   format_period(campaign.horizon_s), campaign.seed);
}

}  // namespace nines::report
