#include "studies/report/study/regression_check.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/report/format/markdown.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/study/design_table.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::report {
namespace {

std::string measure_of_service_text(const Localiser& i18n, const DesignDifference& d,
                                    const RateReportingPeriod& basis) {
  const std::string measure = DifferenceFormatter(i18n, basis).measure_name(d.measure);
  return d.service.empty()
             ? measure
             : i18n.in_context("subject")("{} of {}", measure, markdown_code_span(d.service));
}

std::string before_and_after_text(const Localiser& i18n, const DesignDifference& d,
                                  const RateReportingPeriod& basis) {
  const DifferenceFormatter formatter(i18n, basis);
  return formatter.value(d.measure, d.baseline) + " → " + formatter.value(d.measure, d.alternative);
}

/// Returns the objectives and rules with a worse verdict than in the baseline. Those that more runs
/// might show to be met are `undecided`.
std::vector<CheckFinding> find_worse_verdicts(const Localiser& i18n, const ComparedDesign& baseline,
                                              const ComparedDesign& design,
                                              RegressionVerdict kind) {
  const std::vector<NamedVerdict> before = verdicts_of(baseline.estimates);
  std::vector<CheckFinding> found;
  const auto add = [&](const NamedVerdict& now, const std::string& label, const std::string& text) {
    const auto old = std::ranges::find(before, now.key, &NamedVerdict::key);
    const bool is_undecided = now.reason <= VerdictReason::too_few_runs;
    if (now.verdict() <= (old == before.end() ? Verdict::met : old->verdict()) ||
        is_undecided != (kind == RegressionVerdict::undecided))
      return;
    found.push_back(
        {"objective:" + now.key, Message("in {}, {} is {}", markdown_code_span(design.name), label,
                                         markdown_code_span(text))});
  };
  for (const ObjectiveEstimate* const o : unmet_objectives(design.estimates)) {
    add({key_with_subject(*o), judge(*o)}, objective_label(i18n, *o),
        verdict_text(i18n, design.estimates, *o));
  }
  for (const RuleVerdict& rule : design.estimates.rules) {
    add({key_of(rule.rule), rule.reason()}, i18n(rule.name),
        i18n("MISSED: {}", i18n(rule.finding)));
  }
  return found;
}

/// Returns the changes that look better than they are, because they leave a key to an ideal
/// default.
std::vector<CheckFinding> find_gains_from_omitted_keys(const Localiser& i18n,
                                                       const ComparedDesign& baseline,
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
        {"objective:" + old.key, Message("{} drops the objective `{}`, which was not met",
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
         Message("with typical values, {} is worse in {}: {}", markdown_code_span(design.name),
                 measure_of_service_text(i18n, d, design.estimates.rate_basis),
                 assumed_text(i18n, design.estimates))});
  }
  if (has_gain) append(found, origin.omitted_keys);
  return found;
}

std::vector<CheckFinding> find_regressions(const Localiser& i18n, const ComparedDesign& baseline,
                                           const ComparedDesign& design, const DesignOrigin& origin,
                                           double tolerance) {
  std::vector<CheckFinding> found;
  const std::string name = markdown_code_span(design.name);
  if (origin.difference) found = origin.difference->dropped;
  for (CheckFinding& dropped : found)
    dropped.text = Message("in {}, {}", name, dropped.text).in_context("design");
  for (const ServiceEstimates& s : baseline.estimates.services) {
    if (s.parent_service_index ||
        std::ranges::count(design.estimates.services, s.name, &ServiceEstimates::name) > 0)
      continue;
    found.push_back(
        {"dropped:" + s.name, Message("{} has no service {}", name, markdown_code_span(s.name))});
  }
  const RateReportingPeriod& basis = design.estimates.rate_basis;
  for (const DesignDifference& d : design.differences) {
    if (judge_regression(d, tolerance) != RegressionVerdict::worse) continue;
    found.push_back({regression_name(d),
                     Message("{} is worse in {}: {}", name, measure_of_service_text(i18n, d, basis),
                             before_and_after_text(i18n, d, basis))});
  }
  for (const IncidentChanges& changes : design.incident_changes) {
    if (!is_worse_in_permanent_loss(changes, tolerance)) continue;
    const std::string service = markdown_code_span(changes.service);
    found.push_back(
        {"permanent-loss:" + changes.service,
         changes.newly_permanent
             ? Message("in {}, {} loses its data for good on {}", name, service,
                       markdown_code_span(incident_label(i18n, *changes.newly_permanent)))
             : Message("in {}, {} loses its data for good more often: {}", name, service,
                       frequency_text(i18n, {}, changes.permanent_losses->second.value))});
  }
  if (const StageFigures* const stage = worse_earlier_stage(design.estimates);
      stage != nullptr &&
      stage->downtime_per_year_s.low >
          (1.0 + tolerance) * worst_downtime_per_year_s(baseline.estimates).high) {
    found.push_back({"earlier-stages", Message("{} is worse before all orders have arrived: {}",
                                               name, worse_stage_text(i18n, design.estimates))});
  }
  if (tolerance == kNever) return found;
  append(found, find_worse_verdicts(i18n, baseline, design, RegressionVerdict::worse));
  append(found, find_gains_from_omitted_keys(i18n, baseline, design, origin, tolerance));
  return found;
}

std::vector<CheckFinding> find_undecided_regressions(const Localiser& i18n,
                                                     const ComparedDesign& baseline,
                                                     const ComparedDesign& design,
                                                     double tolerance) {
  std::vector<CheckFinding> found =
      find_worse_verdicts(i18n, baseline, design, RegressionVerdict::undecided);
  const RateReportingPeriod& basis = design.estimates.rate_basis;
  const DifferenceFormatter formatter(i18n, basis);
  for (const DesignDifference& d : design.differences) {
    if (judge_regression(d, tolerance) == RegressionVerdict::undecided) {
      found.push_back(
          {regression_name(d),
           Message("{} may be worse in {}: {}; undecided after {} runs, with a difference of {}",
                   markdown_code_span(design.name), measure_of_service_text(i18n, d, basis),
                   before_and_after_text(i18n, d, basis),
                   format_integer(design.outcome.summary.runs),
                   formatter.difference(d.measure, d.difference).note)});
    }
  }
  return found;
}

}  // namespace

CheckOutcome judge_comparison(const Localiser& i18n, const Comparison& comparison,
                              const std::vector<SkippedInvalidDesign>& skipped,
                              const DesignOrigins& origins, double tolerance) {
  CheckOutcome outcome{finding_sentences(i18n, origins, CheckFinding::Harm::destroys_data), {}, {}};
  const auto add = [&](std::vector<CheckFinding> findings, const DesignOrigin& origin,
                       std::vector<std::string>& sentences) {
    for (CheckFinding& finding : findings) {
      if (contains(origin.costs_of_new_volumes, finding.name)) {
        finding.text = Message("{}, but only because it waits for a new volume that keeps its data",
                               finding.text);
      } else if (!contains(origin.accepted_findings, finding.name)) {
        sentences.push_back(with_way_to_accept(i18n, finding));
        continue;
      }
      outcome.accepted.push_back(finding);
    }
  };
  for (const SkippedInvalidDesign& design : skipped) {
    add({{"invalid:" + design.name, Message("{} is invalid", markdown_code_span(design.name))}},
        origins.back(), outcome.regressions);
  }
  const std::vector<ComparedDesign>& designs = comparison.designs;
  for (std::size_t i = 1; i < designs.size(); ++i) {
    add(find_regressions(i18n, designs[0], designs[i], origins[i], tolerance), origins[i],
        outcome.regressions);
  }
  for (std::size_t i = 1; i < designs.size() && outcome.regressions.empty() && tolerance < kNever;
       ++i) {
    add(find_undecided_regressions(i18n, designs[0], designs[i], tolerance), origins[i],
        outcome.doubts);
  }
  return outcome;
}

}  // namespace nines::report
