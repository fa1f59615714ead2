#include "studies/report/study/pull_request.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/stable_sort.hpp"
#include "studies/report/format/markdown.hpp"
#include "studies/report/review/import_summary.hpp"
#include "studies/report/summary/assumed.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxCommentRows = 60;  // GitHub limits a comment to 65,536 characters

std::string measure_label_markdown(const DesignDifference& d, const RateReportingPeriod& basis) {
  return DesignDifferenceFormatter(basis).measure_name(d.measure) +
         (d.service.empty() ? "" : " of " + markdown_code_span(d.service));
}

std::string before_and_after_text(const DesignDifference& d, const RateReportingPeriod& basis) {
  return DesignDifferenceFormatter(basis).absolute_value_text(d.measure, d.baseline.value) + " → " +
         DesignDifferenceFormatter(basis).absolute_value_text(d.measure, d.alternative.value);
}

/// Returns a bold line on the service whose downtime changes most, preferring significant changes.
std::string headline_markdown(const ComparedDesign& design) {
  const DesignDifference* largest = nullptr;
  const auto magnitude = [](const DesignDifference& d) {
    return std::pair(d.is_significant(), std::fabs(d.difference.value));
  };
  for (const DesignDifference& d : design.differences) {
    if (d.measure == ComparedMeasure::unavailability && d.is_of_whole_service() &&
        (largest == nullptr || magnitude(d) > magnitude(*largest)))
      largest = &d;
  }
  if (largest == nullptr) return {};
  const auto nines = [](const Estimate& u) {
    return u.value > 0 ? format_nines(-std::log10(u.value)) : std::string("no outage seen");
  };
  const RateReportingPeriod& basis = design.estimates.rate_basis;
  return fmt::format("**Downtime of {}: {} {}** ({} → {} nines){}\n\n",
                     markdown_code_span(largest->service), before_and_after_text(*largest, basis),
                     basis.label(), nines(largest->baseline), nines(largest->alternative),
                     largest->is_significant() ? "" : "; no significant difference");
}

/// With two pods of everything there is hardly any downtime, so an import leads with failed
/// requests.
std::string headline_and_causes_markdown(const ComparedDesign& baseline,
                                         const ComparedDesign& design, const DesignOrigin& origin) {
  if (!origin.difference) return headline_markdown(design);
  const auto headline = failed_requests_headline(baseline, design);
  return (headline ? fmt::format("**{}**{}\n\n", headline->change, headline->remarks)
                   : headline_markdown(design)) +
         config_difference_markdown(*origin.difference);
}

std::string table_markdown(const ComparedDesign& baseline, const ComparedDesign& design,
                           double confidence) {
  const RateReportingPeriod& basis = design.estimates.rate_basis;
  const DesignDifferenceFormatter formatter(basis);
  std::vector<const DesignDifference*> rows;
  for (const DesignDifference& d : design.differences) {
    if (d.is_of_whole_service()) rows.push_back(&d);
  }
  if (rows.size() > kMaxCommentRows) {
    partition_stably(rows, [](const DesignDifference* d) { return d->is_significant(); });
  }
  std::string out = fmt::format(
      "| measure | {} | {} | difference ({:.4g} % confidence interval) |\n"
      "|---|--:|--:|---|\n",
      markdown_code_span(baseline.name), markdown_code_span(design.name), 100.0 * confidence);
  for (const DesignDifference* const d : first_n(rows, kMaxCommentRows)) {
    const bool is_same = d->baseline.value == d->alternative.value;
    out += fmt::format(
        "| {} | {} | {} | {} |\n", measure_label_markdown(*d, basis),
        formatter.absolute_value_text(d->measure, d->baseline.value),
        formatter.absolute_value_text(d->measure, d->alternative.value),
        is_same
            ? "none"
            : fmt::format("{} ({}){}", formatter.signed_value_text(d->measure, d->difference.value),
                          formatter.interval_text(d->measure, d->difference),
                          d->is_significant() ? "" : ", not significant"));
  }
  if (rows.size() > kMaxCommentRows)
    out += fmt::format("\nRows not shown: {}.\n", rows.size() - kMaxCommentRows);
  return out + "\n";
}

}  // namespace

std::vector<std::string> find_regressions(const Comparison& comparison,
                                          const std::vector<SkippedInvalidDesign>& skipped,
                                          const DesignOrigins& origins, double tolerance) {
  std::vector<std::string> regressions;
  for (const SkippedInvalidDesign& skipped_design : skipped)
    regressions.push_back(markdown_code_span(skipped_design.name) + " is invalid");
  for (const DesignOrigin& origin : origins) {
    if (!origin.difference) continue;
    for (const std::string& sentence : origin.difference->dropped)
      regressions.push_back(fmt::format("in {}, {}", markdown_code_span(origin.name), sentence));
  }
  for (const ComparedDesign& design : comparison.designs) {
    for (const ServiceEstimates& s : comparison.designs.front().estimates.services) {
      if (s.parent_service_index ||
          std::ranges::count(design.estimates.services, s.name, &ServiceEstimates::name) > 0)
        continue;
      regressions.push_back(fmt::format("{} has no service {}", markdown_code_span(design.name),
                                        markdown_code_span(s.name)));
    }
    for (const DesignDifference& d : design.differences) {
      if (judge_regression(d, tolerance) != RegressionVerdict::worse) continue;
      regressions.push_back(fmt::format("{} is worse in {}: {}", markdown_code_span(design.name),
                                        measure_label_markdown(d, design.estimates.rate_basis),
                                        before_and_after_text(d, design.estimates.rate_basis)));
    }
  }
  return regressions;
}

std::vector<std::string> find_undecided_regressions(const Comparison& comparison,
                                                    double tolerance) {
  std::vector<std::string> sentences;
  for (const ComparedDesign& design : comparison.designs) {
    const RateReportingPeriod& basis = design.estimates.rate_basis;
    for (const DesignDifference& d : design.differences) {
      if (is_worse_with_typical_values(comparison.designs.front(), design, d, tolerance)) {
        sentences.push_back(fmt::format(
            "not shown that {} is no worse in {}: {}", markdown_code_span(design.name),
            measure_label_markdown(d, basis),
            escape_markdown(assumed_text(Localiser(Language::english), design.estimates))));
        continue;
      }
      if (judge_regression(d, tolerance) != RegressionVerdict::undecided) continue;
      sentences.push_back(fmt::format(
          "{} may be worse in {}: {}; undecided after {}, with a difference of {}",
          markdown_code_span(design.name), measure_label_markdown(d, basis),
          before_and_after_text(d, basis), format_count(design.outcome.summary.runs, "run"),
          DesignDifferenceFormatter(basis).interval_text(d.measure, d.difference)));
    }
  }
  return sentences;
}

std::string comparison_markdown(const Comparison& comparison,
                                const std::vector<SkippedInvalidDesign>& skipped,
                                const DesignOrigins& origins, const Campaign& campaign,
                                std::optional<double> tolerance) {
  const ComparedDesign& baseline = comparison.designs.front();
  std::string out;
  for (std::size_t i = 1; i < comparison.designs.size(); ++i) {
    const ComparedDesign& design = comparison.designs[i];
    out += fmt::format("### nines: {} against {}\n\n", markdown_code_span(design.name),
                       markdown_code_span(baseline.name));
    out += headline_and_causes_markdown(baseline, design, origins[i]);
    out += table_markdown(baseline, design, campaign.confidence);
  }
  for (const ComparedDesign& design : comparison.designs) {
    const std::string assumed = assumed_text(Localiser(Language::english), design.estimates);
    if (assumed.empty()) continue;
    out += fmt::format("**Assumed** in {}: {}.\n\n", markdown_code_span(design.name),
                       escape_markdown(assumed));
  }
  const std::vector<std::string> regressions =
      find_regressions(comparison, skipped, origins, tolerance.value_or(kNever));
  std::vector<std::string> sentences = regressions.empty() && tolerance
                                           ? find_undecided_regressions(comparison, *tolerance)
                                           : regressions;
  for (const std::string& finding : finding_sentences(origins))
    sentences.push_back(escape_markdown(finding));
  if (tolerance && sentences.empty()) {
    out += fmt::format(
        "**Check passed**: no statistically significant regression of more than {:.4g} %.\n\n",
        100.0 * *tolerance);
  } else if (tolerance) {
    out += fmt::format("**Check {}** (allowed: {:.4g} % worse):\n\n",
                       regressions.empty() ? "needs a decision" : "failed", 100.0 * *tolerance);
  }
  for (const std::string& sentence : first_n(sentences, kMaxCommentRows))
    out += "- " + sentence + "\n";
  if (!sentences.empty()) out += "\n";
  const bool may_be_too_narrow =
      std::ranges::any_of(comparison.designs, [](const ComparedDesign& design) {
        return std::ranges::any_of(design.estimates.services, may_underestimate_downtime) ||
               std::ranges::any_of(design.estimates.groups,
                                   [](const auto& g) { return !sampling_warnings_of(g).empty(); });
      });
  if (may_be_too_narrow) {
    out +=
        "The runs may have missed rare, long outages, so the confidence intervals may be too "
        "narrow.\n\n";
  }
  if (baseline.outcome.stop_reason != StopReason::run_limit)
    out += "**Interrupted**: partial result.\n\n";
  const ImportSummary* const summary = latest_import_summary(origins);
  return out + fmt::format(
                   "<details><summary>{} of {}, seed {}{}</summary>\n\n{}"
                   "Confidence intervals cover simulation error only; all inputs are treated as "
                   "exact. `nines sources FILE` lists them.\n\n"
                   "</details>\n",
                   format_count(baseline.outcome.summary.runs, "run"),
                   format_period(campaign.horizon_s), campaign.seed,
                   summary == nullptr ? "" : "; what was read and assumed",
                   summary == nullptr ? "" : import_summary_markdown(*summary));
}

}  // namespace nines::report
