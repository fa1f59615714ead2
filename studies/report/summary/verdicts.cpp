// The summary lines that say whether each objective is met.
#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/report/summary/summary_context.hpp"

namespace nines::report {
namespace {

constexpr double kNegligibleMissShare = 0.01;  // an objective missed in fewer runs counts as met

bool is_per_service_objective(const ObjectiveEstimate& o) {
  return !o.subject.empty() && o.name != "experiments";
}

std::string objective_target_text(const SummaryContext& context, const ObjectiveEstimate& o) {
  const Localiser& i18n = context.i18n;
  if (o.name == "availability") {
    if (context.report.campaign.measure_options.service_hours) {
      return i18n("Up {} of the service hours", "서비스 시간 가용성 {}",
                  i18n.exact_percent(o.target));
    }
    const std::string allowed =
        i18n.rough_duration((1.0 - o.target) * context.report.campaign.horizon_s);
    return context.has_one_year_runs()
               ? i18n("Up {} (down at most {} a year)", "가용성 {}(중단 연간 {} 이내)",
                      i18n.exact_percent(o.target), allowed)
               : i18n("Up {} (down at most {} a run)", "가용성 {}(중단 실행당 {} 이내)",
                      i18n.exact_percent(o.target), allowed);
  }
  if (o.name == "requests")
    return i18n("{} of requests served", "요청 {} 처리", i18n.exact_percent(o.target));
  if (o.name == "rto_s")
    return i18n("Outages of at most {} (RTO)", "장애 1회 {} 이내(RTO)", i18n.duration(o.target));
  if (o.name == "rpo_s") {
    return i18n("Recovery point of at most {} (RPO)", "목표 복구 시점 {} 이내(RPO)",
                i18n.duration(o.target));
  }
  if (o.name == "experiments") return i18n("Experiments with {}", "{} 실험", o.subject);
  return o.target == 0 ? i18n("No acknowledged write lost (RPO)", "승인된 쓰기 유실 없음(RPO)")
                       : i18n("Losses of at most {} writes (RPO)", "유실 1회 쓰기 {}건 이내(RPO)",
                              format_number(o.target));
}

/// Formats a share of the runs as a frequency: "8 years of 100", "1 year of 3,700".
std::string share_of_runs_text(const SummaryContext& context, double share) {
  share = std::max(share, 1e-9);
  const bool is_rare = share < kNegligibleMissShare;
  const double numerator = is_rare       ? 1.0
                           : share < 1.0 ? std::min(99.0, std::round(100.0 * share))
                                         : 100.0;
  const std::string denominator = is_rare ? format_two_significant_digits(1.0 / share) : "100";
  const char* const plural = numerator > 1 ? "s" : "";
  return context.has_one_year_runs()
             ? context.i18n("{0} year{2} of {1}", "{1}년 중 {0}년", numerator, denominator, plural)
             : context.i18n("{0} run{2} of {1}", "실행 {1}회 중 {0}회", numerator, denominator,
                            plural);
}

/// Returns a note if the objective is missed clearly more often under input uncertainty, else "".
std::string input_uncertainty_note(const SummaryContext& context, const ObjectiveEstimate& o) {
  const InputUncertainty* const uncertainty = context.report.input_uncertainty;
  const auto objective_index = static_cast<std::size_t>(&o - context.estimates.objectives.data());
  if (uncertainty == nullptr || objective_index >= uncertainty->objective_met_probabilities.size())
    return {};
  const double miss_share = 1.0 - uncertainty->objective_met_probabilities[objective_index];
  if (miss_share < 1.0 - o.met_probability.low + 2 * kNegligibleMissShare) return {};
  return context.i18n("; over the ranges of the inputs missed in {}",
                      "; 입력값 범위를 반영하면 {} 미달", share_of_runs_text(context, miss_share));
}

/// Returns "violated in 8 years of 100", or an upper limit if no run had a violation.
std::string violation_frequency_text(const SummaryContext& context, const ObjectiveEstimate& o) {
  const double violated = 1.0 - o.met_probability.value;
  return violated >= 1e-9
             ? context.i18n("violated in {}", "{} 위반", share_of_runs_text(context, violated))
             : context.i18n("violated in less than {}", "위반은 {} 미만",
                            share_of_runs_text(context, 1.0 - o.met_probability.low));
}

SummaryLine missed_due_to_failed_requests_line(const SummaryContext& context,
                                               const ObjectiveEstimate& o) {
  const Localiser& i18n = context.i18n;
  const double miss_share =
      1.0 - o.met_probability_counting_failed_requests.value_or(o.met_probability).value;
  const std::string frequency = miss_share > 1.0 - context.options.required_pass_fraction.value_or(
                                                       kDefaultRequiredShareOfRuns)
                                    ? i18n("in {}", "{}", share_of_runs_text(context, miss_share))
                                    : i18n("on average", "평균");
  return {{},
          i18n("MISSED {}, as failed requests count unless the service sets serves_at_least",
               "{} 미달: serves_at_least가 없으면 실패한 요청도 셉니다", frequency),
          SummaryTone::bad};
}

/// Returns the outcome of an objective, such as "met in 91 years of 100", without label or target.
SummaryLine objective_outcome_line(const SummaryContext& context, const ObjectiveEstimate& o) {
  const Localiser& i18n = context.i18n;
  const ObjectiveStatus status = objective_status(
      o, context.options.required_pass_fraction.value_or(kDefaultRequiredShareOfRuns));
  if (status == ObjectiveStatus::missed_by_requests)
    return missed_due_to_failed_requests_line(context, o);
  const double miss_share =
      1.0 - o.met_probability_counting_failed_requests.value_or(o.met_probability).value;
  const std::optional<double> required_share = context.options.required_pass_fraction;
  const std::string note = input_uncertainty_note(context, o);
  if (status == ObjectiveStatus::missed) {
    const std::string allowed = required_share
                                    ? i18n("; --check allows {:.10g}", "; --check 허용치 {:.10g}",
                                           100.0 - 100.0 * *required_share)
                                    : "";
    return {{},
            i18n("MISSED in {}", "{} 미달", share_of_runs_text(context, miss_share)) +
                (miss_share < kNegligibleMissShare && required_share
                     ? i18n("; --check asks for {}", "; --check 기준 {}",
                            i18n.exact_percent(*required_share))
                     : allowed) +
                note,
            SummaryTone::bad};
  }
  if (status == ObjectiveStatus::missed_on_average) {
    const std::string frequency = miss_share > 0
                                      ? i18n(", though met in {}", "(단 {} 충족)",
                                             share_of_runs_text(context, 1.0 - miss_share))
                                      : "";
    return {{}, i18n("MISSED on average", "평균 미달") + frequency + note, SummaryTone::bad};
  }
  if (is_rto_or_rpo(o.name)) {
    const bool is_good =
        miss_share < kNegligibleMissShare && o.met_probability.low >= 0.95 && note.empty();
    return {{},
            (miss_share < kNegligibleMissShare
                 ? i18n("met, {}", "충족, {}", violation_frequency_text(context, o))
                 : i18n("mostly met, but {}", "대체로 충족, 단 {}",
                        violation_frequency_text(context, o))) +
                note,
            is_good ? SummaryTone::good : SummaryTone::warning};
  }
  if (miss_share >= kNegligibleMissShare) {
    return {{},
            i18n("met in {}", "{} 충족", share_of_runs_text(context, 1.0 - miss_share)) + note,
            SummaryTone::warning};
  }
  if (o.met_probability.low < 0.95) {
    return {{},
            i18n("met, but in only {0}", "충족, 단 실행이 {1}회뿐",
                 format_count(context.report.outcome.summary.runs, "run"),
                 context.report.outcome.summary.runs) +
                note,
            SummaryTone::warning};
  }
  return {{}, i18n("met", "충족") + note, note.empty() ? SummaryTone::good : SummaryTone::warning};
}

SummaryLine objective_line(const SummaryContext& context, const ObjectiveEstimate& o) {
  SummaryLine line = objective_outcome_line(context, o);
  line.text = objective_target_text(context, o) + ": " + line.text;
  return line;
}

/// Returns one line that lists the services by verdict: missed, mostly met or met.
SummaryLines services_by_verdict_lines(const SummaryContext& context) {
  std::map<std::string, SummaryTone> tones;
  for (const ObjectiveEstimate& o : context.estimates.objectives) {
    if (is_per_service_objective(o))
      tones[o.subject] = std::max(tones[o.subject], objective_line(context, o).tone);
  }
  std::map<SummaryTone, std::vector<std::string>> names;
  for (const ServiceEstimates* const s : context.top_level_services)
    names[tones[s->name]].push_back(s->name);
  std::vector<std::string> parts;
  SummaryTone worst = SummaryTone::plain;
  const auto add = [&](SummaryTone tone, const char* english, const char* korean) {
    if (names[tone].empty()) return;
    parts.push_back(context.i18n(english, korean, context.i18n.join_names(names[tone])));
    worst = std::max(worst, tone);
  };
  add(SummaryTone::bad, "MISSED by {}", "미달: {}");
  add(SummaryTone::warning,
      context.has_one_year_runs() ? "met in most years by {}" : "met in most runs by {}",
      "대체로 충족: {}");
  add(SummaryTone::good, "met by {}", "충족: {}");
  const ObjectiveEstimate* riskiest = nullptr;  // of the RTOs still met, the most often violated
  for (const ObjectiveEstimate& o : context.estimates.objectives) {
    if (!is_per_service_objective(o) || o.name != "rto_s" || tones[o.subject] == SummaryTone::bad)
      continue;
    if (riskiest == nullptr || o.met_probability.value < riskiest->met_probability.value)
      riskiest = &o;
  }
  if (riskiest != nullptr) {
    parts.push_back(context.i18n("the RTO of {} is {}", "{} RTO: {}", riskiest->subject,
                                 violation_frequency_text(context, *riskiest)));
  }
  return parts.empty() ? SummaryLines{} : SummaryLines{{{}, join(parts, "; "), worst}};
}

}  // namespace

SummaryLine service_verdict_line(const SummaryContext& context, const ServiceEstimates& service) {
  SummaryLines lines;
  for (const ObjectiveEstimate& o : context.estimates.objectives) {
    if (is_per_service_objective(o) && o.subject == service.name)
      lines.push_back(objective_line(context, o));
  }
  if (lines.empty()) return {};
  constexpr std::size_t kMaxLineWidth = 100;  // longer lines omit objectives that are met
  std::ranges::stable_sort(lines, std::greater<>(), &SummaryLine::tone);
  while (lines.size() > 1 && lines.back().tone != SummaryTone::bad &&
         character_count(join(lines, ". ", &SummaryLine::text)) > kMaxLineWidth)
    lines.pop_back();
  return {{}, join(lines, ". ", &SummaryLine::text), lines.front().tone};
}

std::vector<ObjectiveVerdict> objective_verdicts(const SummaryContext& context,
                                                 const ServiceEstimates& service) {
  const std::vector<ObjectiveEstimate>& objectives = context.estimates.objectives;
  std::vector<ObjectiveVerdict> verdicts;
  for (const ObjectiveEstimate& o : objectives) {
    const bool has_service_version =
        o.subject.empty() && std::ranges::any_of(objectives, [&](const auto& other) {
          return other.name == o.name && is_per_service_objective(other);
        });
    if (has_service_version || (is_per_service_objective(o) && o.subject != service.name)) continue;
    const std::string objective = objective_target_text(context, o);
    const SummaryLine line = objective_line(context, o);
    verdicts.push_back({objective, line.text.substr(objective.size() + 2), line.tone});
  }
  std::ranges::stable_sort(verdicts, std::greater<>(), &ObjectiveVerdict::tone);
  return verdicts;
}

SummaryLines verdict_lines(const SummaryContext& context) {
  const std::vector<ObjectiveEstimate>& objectives = context.estimates.objectives;
  const bool is_single_service = context.top_level_services.size() == 1;
  SummaryLines lines = is_single_service ? SummaryLines{} : services_by_verdict_lines(context);
  const SummaryTone services_tone = lines.empty() ? SummaryTone::plain : lines.front().tone;
  std::vector<std::string> met;
  for (const ObjectiveEstimate& o : objectives) {
    const bool has_service_version =
        o.subject.empty() && std::ranges::any_of(objectives, [&](const auto& other) {
          return other.name == o.name && is_per_service_objective(other);
        });
    if (is_single_service ? has_service_version : is_per_service_objective(o)) continue;
    SummaryLine line = objective_line(context, o);
    // Show the topology-wide objective only if it is missed although every service meets its own.
    if (has_service_version && (line.tone != SummaryTone::bad || services_tone == SummaryTone::bad))
      continue;
    if (has_service_version) {
      line.text =
          context.i18n("All services in the same run, ", "모든 서비스 동시 기준, ") + line.text;
    }
    line.tone == SummaryTone::good ? met.push_back(line.text) : lines.push_back(line);
  }
  std::ranges::stable_sort(lines, std::greater<>(), &SummaryLine::tone);
  if (!met.empty()) lines.push_back({{}, join(met, ". "), SummaryTone::good});
  if (lines.empty()) {
    lines.push_back(
        {{},
         context.i18n("None. To state one, add to the file: objectives: {{availability: 99.9 %}}",
                      "없음. 예: objectives: {{availability: 99.9 %}}"),
         SummaryTone::plain,
         true});
  }
  for (SummaryLine& line : lines) line.label = context.i18n("Objectives", "목표");
  return lines;
}

}  // namespace nines::report
