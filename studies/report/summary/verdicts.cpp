// The summary lines that say whether each objective is met.
#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "studies/report/summary/verdict_output.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"

namespace nines::report {
namespace {

bool is_per_service_objective(const ObjectiveEstimate& o) {
  return !o.subject.empty() && o.kind != ObjectiveKind::experiments;
}

/// Returns a note if the objective is missed clearly more often under input uncertainty, else "".
std::string input_uncertainty_note(const SummaryContext& context, const ObjectiveEstimate& o) {
  const InputUncertainty* const uncertainty = context.report.input_uncertainty;
  const auto objective_index = static_cast<std::size_t>(&o - context.estimates.objectives.data());
  if (uncertainty == nullptr || objective_index >= uncertainty->objective_met_probabilities.size())
    return {};
  constexpr double kNotableShare = 0.02;
  const double met = uncertainty->objective_met_probabilities[objective_index];
  if (met > o.met_probability.low - kNotableShare) return {};
  const double miss_share = 1.0 - std::pow(met, 1.0 / o.years_per_run.value_or(1.0));
  return context.i18n("; with input uncertainty, missed in {}",
                      share_of_periods_text(context.i18n, o, miss_share));
}

/// Returns the verdict and its reason. That on the durability also gives its figure.
std::string verdict_and_figure(const SummaryContext& context, const ObjectiveEstimate& o) {
  std::string text = verdict_text(context.i18n, context.report.estimates, o);
  const ServiceEstimates* const service = least_durable_service(context.estimates);
  if (o.kind != ObjectiveKind::durability || service == nullptr) return text;
  return text + "; " + permanent_loss_sentence(context, *service);
}

/// Returns a line with the objective as its label, and the outcome as its text.
SummaryLine objective_line(const SummaryContext& context, const ObjectiveEstimate& o) {
  SummaryLine line{objective_label(context.i18n, o),
                   verdict_and_figure(context, o) + error_budget_note(context.i18n, o),
                   tone_of(verdict_of(o))};
  if (verdict_of(o) != Verdict::not_shown && o.kind != ObjectiveKind::durability)
    line.text += input_uncertainty_note(context, o);
  return line;
}

/// True for a topology-wide objective that is also evaluated for each service.
bool has_per_service_version(const SummaryContext& context, const ObjectiveEstimate& o) {
  return o.subject.empty() &&
         std::ranges::any_of(context.estimates.objectives, [&](const auto& other) {
           return other.kind == o.kind && is_per_service_objective(other);
         });
}

/// Returns one line that lists the services by verdict.
SummaryLines services_by_verdict_lines(const SummaryContext& context) {
  std::map<std::string, Verdict> verdicts;
  for (const ObjectiveEstimate& o : context.estimates.objectives) {
    if (is_per_service_objective(o))
      verdicts[o.subject] = std::max(verdicts[o.subject], verdict_of(o));
  }
  std::map<Verdict, std::vector<std::string>> names;
  for (const ServiceEstimates* const s : context.top_level_services) {
    if (verdicts.contains(s->name)) names[verdicts[s->name]].push_back(s->name);
  }
  std::vector<std::string> parts;
  Tone worst = Tone::plain;
  const auto add = [&](Verdict verdict, const char* pattern) {
    if (names[verdict].empty()) return;
    parts.push_back(context.i18n(pattern, context.i18n.join_names(names[verdict])));
    worst = std::max(worst, tone_of(verdict));
  };
  add(Verdict::missed, "MISSED by {}");
  add(Verdict::not_shown, "NOT SHOWN for {}");
  add(Verdict::met, "met by {}");
  if (parts.empty()) return {};
  return {{context.i18n("Objectives"), join(parts, "; "), worst}};
}

/// Returns the verdicts of single services, worst first. A brief summary has only the unmet ones.
SummaryLines service_verdict_lines(const SummaryContext& context) {
  SummaryLines lines;
  for (const ServiceEstimates* const service : context.top_level_services) {
    for (const ObjectiveEstimate& o : context.estimates.objectives) {
      if (!is_per_service_objective(o) || o.subject != service->name ||
          (context.is_brief() && verdict_of(o) == Verdict::met))
        continue;
      lines.push_back(objective_line(context, o));
      lines.back().text.insert(0, service->name + ": ");
    }
  }
  std::ranges::stable_sort(lines, std::greater<>(), &SummaryLine::tone);
  lines.resize(std::min(lines.size(), context.is_brief() ? 3UZ : 24UZ));
  return lines;
}

SummaryLine overall_verdict_line(const Localiser& i18n, Verdict verdict,
                                 const SummaryLines& lines) {
  const auto count = std::ranges::count(lines, tone_of(verdict), &SummaryLine::tone);
  return {i18n("Objectives"),
          verdict == Verdict::met      ? i18n("all met")
          : verdict == Verdict::missed ? i18n("{} MISSED", count)
                                       : i18n("{} NOT SHOWN", count),
          tone_of(verdict)};
}

}  // namespace

std::vector<const ObjectiveEstimate*> objectives_of_service(const SummaryContext& context,
                                                            const ServiceEstimates& service) {
  std::vector<const ObjectiveEstimate*> objectives;
  for (const ObjectiveEstimate& o : context.estimates.objectives) {
    if (has_per_service_version(context, o)) continue;
    if (!is_per_service_objective(o) || o.subject == service.name) objectives.push_back(&o);
  }
  return objectives;
}

ObjectiveVerdict objective_verdict(const SummaryContext& context, const ObjectiveEstimate& o) {
  return {objective_label(context.i18n, o), verdict_and_figure(context, o), verdict_of(o)};
}

SummaryLines list_verdicts(const RunReportData& report, Language language) {
  const SummaryOptions options{.language = language, .medium = Medium::window};
  const SummaryContext context = make_summary_context(report, options);
  const std::vector<const ObjectiveEstimate*> unmet = unmet_objectives(context.estimates);
  SummaryLines lines;
  for (const ObjectiveEstimate& o : context.estimates.objectives) {
    const bool is_of_all = has_per_service_version(context, o);
    if (is_of_all && !contains(unmet, &o)) continue;
    std::string& text = lines.emplace_back(objective_line(context, o)).text;
    if (is_of_all) text.insert(0, context.i18n("for all services together: "));
    if (is_per_service_objective(o) && context.top_level_services.size() > 1)
      text.insert(0, o.subject + ": ");
  }
  for (const RuleVerdict& rule : report.estimates.rules) {
    lines.push_back({context.i18n(rule.name), rule_verdict_text(context.i18n, rule),
                     tone_of(verdict_for(rule.reason()))});
  }
  std::ranges::stable_sort(lines, std::greater<>(), &SummaryLine::tone);
  return lines;
}

SummaryLines verdict_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const bool is_single_service = context.top_level_services.size() == 1;
  SummaryLines lines = is_single_service ? SummaryLines{} : services_by_verdict_lines(context);
  const bool has_overview = !lines.empty();
  if (has_overview) append(lines, service_verdict_lines(context));
  const std::vector<const ObjectiveEstimate*> unmet = unmet_objectives(context.estimates);
  for (const ObjectiveEstimate& o : context.estimates.objectives) {
    const bool has_service_version = has_per_service_version(context, o);
    if (is_single_service ? has_service_version : is_per_service_objective(o)) continue;
    SummaryLine line = objective_line(context, o);
    if (has_service_version && !contains(unmet, &o)) continue;
    if (has_service_version) line.text = i18n("for all services together: ") + line.text;
    lines.push_back(std::move(line));
  }
  append(lines, rule_lines(i18n, context.report.estimates.rules));
  if (lines.size() > 1 && !has_overview) {
    lines.insert(lines.begin(),
                 overall_verdict_line(i18n, verdict_of(context.report.estimates), lines));
  }
  append(lines, stage_lines(i18n, context.report.topology, context.report.estimates));
  return lines;
}

}  // namespace nines::report
