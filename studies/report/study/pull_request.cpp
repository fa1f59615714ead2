#include "studies/report/study/pull_request.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/report/format/markdown.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/review/import_summary.hpp"
#include "studies/report/study/incident_changes.hpp"
#include "studies/report/study/study_output.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/verdict_output.hpp"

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
                     largest->is_significant() ? permanent_loss_remark(design, *largest)
                                               : "; no significant difference");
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
    std::stable_partition(rows.begin(), rows.end(),
                          [](const DesignDifference* d) { return d->is_significant(); });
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
            ? (may_lack_rare_causes(baseline.estimates) || may_lack_rare_causes(design.estimates)
                   ? "none seen"
                   : "none")
            : fmt::format("{} ({}){}", formatter.signed_value_text(d->measure, d->difference.value),
                          formatter.interval_text(d->measure, d->difference),
                          d->is_significant() ? "" : ", not significant"));
  }
  if (rows.size() > kMaxCommentRows)
    out += fmt::format("\nRows not shown: {}.\n", rows.size() - kMaxCommentRows);
  return out + "\n";
}

/// Returns the objectives and rules with a worse verdict than in the baseline. Those that more runs
/// might show to be met are `undecided`.
std::vector<CheckFinding> find_worse_verdicts(const ComparedDesign& baseline,
                                              const ComparedDesign& design,
                                              RegressionVerdict kind) {
  const std::vector<NamedVerdict> before = verdicts_of(baseline.estimates);
  const Localiser english(Language::english);
  std::vector<CheckFinding> found;
  const auto add = [&](const NamedVerdict& now, const std::string& label, const std::string& text) {
    const auto old = std::ranges::find(before, now.key, &NamedVerdict::key);
    const bool is_undecided = now.reason <= VerdictReason::too_few_runs;
    if (now.verdict() <= (old == before.end() ? Verdict::met : old->verdict()) ||
        is_undecided != (kind == RegressionVerdict::undecided))
      return;
    found.push_back(
        {"objective:" + now.key, fmt::format("in {}, {} is {}", markdown_code_span(design.name),
                                             label, markdown_code_span(text))});
  };
  for (const ObjectiveEstimate* const o : unmet_objectives(design.estimates)) {
    add({key_with_subject(*o), judge(*o)}, objective_label(english, *o),
        verdict_text(english, design.estimates, *o));
  }
  for (const RuleVerdict& rule : design.estimates.rules) {
    add({key_of(rule.rule), rule.reason()}, english(rule.name),
        english("MISSED: {}", english(rule.finding)));
  }
  return found;
}

/// Returns the changes that look better than they are, because they leave a key to an ideal
/// default.
std::vector<CheckFinding> find_gains_from_omitted_keys(const ComparedDesign& baseline,
                                                       const ComparedDesign& design,
                                                       const DesignOrigin& origin,
                                                       double tolerance) {
  std::vector<CheckFinding> found;
  bool has_gain = total_lost_writes(baseline.estimates) && !total_lost_writes(design.estimates);
  for (const IncidentChanges& changes : design.incident_changes) {
    const auto& losses = changes.permanent_losses;
    has_gain |= losses && losses->second.value < losses->first.low;
  }
  const std::vector<NamedVerdict> verdicts = verdicts_of(design.estimates);
  for (const NamedVerdict& old : verdicts_of(baseline.estimates)) {
    // The verdicts of single services come and go with the number of services.
    if (old.verdict() == Verdict::met || old.key.contains(':') ||
        std::ranges::count(verdicts, old.key, &NamedVerdict::key) > 0)
      continue;
    found.push_back(
        {"objective:" + old.key, fmt::format("{} drops the objective `{}`, which was not met",
                                             markdown_code_span(design.name), old.key)});
  }
  for (const DesignDifference& d : design.differences) {
    has_gain |=
        d.measure != ComparedMeasure::cost_per_year && d.is_significant() && d.difference.value < 0;
    if (judge_regression(d, tolerance) == RegressionVerdict::worse ||
        !is_worse_with_typical_values(baseline, design, d, tolerance))
      continue;
    found.push_back(
        {regression_name(d),
         fmt::format(
             "with typical values, {} is worse in {}: {}", markdown_code_span(design.name),
             measure_label_markdown(d, design.estimates.rate_basis),
             escape_markdown(assumed_text(Localiser(Language::english), design.estimates)))});
  }
  if (has_gain) append(found, origin.omitted_keys);
  return found;
}

std::vector<CheckFinding> find_regressions(const ComparedDesign& baseline,
                                           const ComparedDesign& design, const DesignOrigin& origin,
                                           double tolerance) {
  std::vector<CheckFinding> found;
  const std::string name = markdown_code_span(design.name);
  if (origin.difference) found = origin.difference->dropped;
  for (CheckFinding& dropped : found) dropped.text = fmt::format("in {}, {}", name, dropped.text);
  for (const ServiceEstimates& s : baseline.estimates.services) {
    if (s.parent_service_index ||
        std::ranges::count(design.estimates.services, s.name, &ServiceEstimates::name) > 0)
      continue;
    found.push_back({"dropped:" + s.name,
                     fmt::format("{} has no service {}", name, markdown_code_span(s.name))});
  }
  const RateReportingPeriod& basis = design.estimates.rate_basis;
  for (const DesignDifference& d : design.differences) {
    if (judge_regression(d, tolerance) != RegressionVerdict::worse) continue;
    found.push_back({regression_name(d),
                     fmt::format("{} is worse in {}: {}", name, measure_label_markdown(d, basis),
                                 before_and_after_text(d, basis))});
  }
  const Localiser english(Language::english);
  for (const IncidentChanges& changes : design.incident_changes) {
    if (!is_worse_in_permanent_loss(changes, tolerance)) continue;
    const std::string when =
        changes.newly_permanent
            ? "on " + markdown_code_span(incident_label(english, *changes.newly_permanent))
            : "more often: " + frequency_text(english, {}, changes.permanent_losses->second.value);
    found.push_back({"permanent-loss:" + changes.service,
                     fmt::format("in {}, {} loses its data for good {}", name,
                                 markdown_code_span(changes.service), when)});
  }
  if (tolerance == kNever) return found;
  append(found, find_worse_verdicts(baseline, design, RegressionVerdict::worse));
  append(found, find_gains_from_omitted_keys(baseline, design, origin, tolerance));
  return found;
}

std::vector<CheckFinding> find_undecided_regressions(const ComparedDesign& baseline,
                                                     const ComparedDesign& design,
                                                     double tolerance) {
  std::vector<CheckFinding> found =
      find_worse_verdicts(baseline, design, RegressionVerdict::undecided);
  const RateReportingPeriod& basis = design.estimates.rate_basis;
  for (const DesignDifference& d : design.differences) {
    if (judge_regression(d, tolerance) == RegressionVerdict::undecided) {
      found.push_back(
          {regression_name(d),
           fmt::format("{} may be worse in {}: {}; undecided after {}, with a difference of {}",
                       markdown_code_span(design.name), measure_label_markdown(d, basis),
                       before_and_after_text(d, basis),
                       format_count(design.outcome.summary.runs, "run"),
                       DesignDifferenceFormatter(basis).interval_text(d.measure, d.difference))});
    }
  }
  return found;
}

}  // namespace

CheckOutcome judge_comparison(const Comparison& comparison,
                              const std::vector<SkippedInvalidDesign>& skipped,
                              const DesignOrigins& origins, double tolerance) {
  CheckOutcome outcome{finding_sentences(origins, CheckFinding::Harm::destroys_data), {}, {}};
  const auto add = [&](std::vector<CheckFinding> findings, const DesignOrigin& origin,
                       std::vector<std::string>& sentences) {
    for (CheckFinding& finding : findings) {
      if (contains(origin.costs_of_new_volumes, finding.name)) {
        finding.text += ", but only because it waits for a new volume that keeps its data";
      } else if (!contains(origin.accepted_findings, finding.name)) {
        sentences.push_back(with_way_to_accept(finding));
        continue;
      }
      outcome.accepted.push_back(finding);
    }
  };
  for (const SkippedInvalidDesign& design : skipped) {
    add({{"invalid:" + design.name, markdown_code_span(design.name) + " is invalid"}},
        origins.back(), outcome.regressions);
  }
  const std::vector<ComparedDesign>& designs = comparison.designs;
  for (std::size_t i = 1; i < designs.size(); ++i) {
    add(find_regressions(designs[0], designs[i], origins[i], tolerance), origins[i],
        outcome.regressions);
  }
  for (std::size_t i = 1; i < designs.size() && outcome.regressions.empty() && tolerance < kNever;
       ++i)
    add(find_undecided_regressions(designs[0], designs[i], tolerance), origins[i], outcome.doubts);
  return outcome;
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
  out += incident_changes_markdown(comparison);
  for (const ComparedDesign& design : comparison.designs) {
    const std::string assumed = assumed_text(Localiser(Language::english), design.estimates);
    if (assumed.empty()) continue;
    out += fmt::format("**Assumed** in {}: {}.\n\n", markdown_code_span(design.name),
                       escape_markdown(assumed));
  }
  const auto [regressions, doubts, accepted] =
      judge_comparison(comparison, skipped, origins, tolerance.value_or(kNever));
  for (const CheckFinding& finding : first_n(accepted, kMaxCommentRows))
    out += fmt::format("**Accepted**: {}.\n\n", finding.text);
  std::vector<std::string> sentences = regressions.empty() ? doubts : regressions;
  for (const std::string& finding : finding_sentences(origins, CheckFinding::Harm::possible))
    sentences.push_back(escape_markdown(finding));
  const bool has_floor =
      std::ranges::any_of(comparison.designs.back().differences, [](const auto& d) {
        return d.measure == ComparedMeasure::unavailability && d.negligible_growth > 0;
      });
  if (tolerance && sentences.empty()) {
    out += fmt::format(
        "**Check passed**: no {}statistically significant regression of more than {:.4g} %{}.\n\n",
        accepted.empty() ? "" : "other ", 100.0 * *tolerance,
        has_floor ? " and a minute a year" : "");
  } else if (tolerance) {
    out += fmt::format("**Check {}** (allowed: {:.4g} % worse):\n\n",
                       regressions.empty() ? "needs a decision" : "failed", 100.0 * *tolerance);
  }
  for (const std::string& sentence : first_n(sentences, kMaxCommentRows))
    out += "- " + sentence + "\n";
  if (!sentences.empty()) out += "\n";
  if (std::ranges::any_of(comparison.designs, may_lack_rare_causes, &ComparedDesign::estimates)) {
    out +=
        "The runs may have missed rare outages or losses, so the confidence intervals may be too "
        "narrow.\n\n";
  }
  if (was_stopped_early(comparison)) out += "**Interrupted**: partial result.\n\n";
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
