// The caveats in the summary: warnings, risks that are not modelled, and the quality of the inputs.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "engine/base/lists.hpp"
#include "engine/base/stable_sort.hpp"
#include "models/mechanisms/schedule.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "studies/run/stopping.hpp"
#include "studies/study/bottleneck.hpp"
#include "studies/study/sensitivity.hpp"
#include "topologies/structure/blind_spots.hpp"

namespace nines::report {
namespace {

std::string warning_text(const Localiser& i18n, const SamplingWarning& warning) {
  const std::string cause = format_outage_cause(warning.causes);
  const bool is_about_losses = nines::is_data_loss_measure(warning.measure_key);
  const std::string measure_name = is_about_losses ? i18n("data loss", "데이터 손실")
                                   : warning.measure_key == "unavailability"
                                       ? i18n("downtime", "중단 시간")
                                       : i18n("failed requests", "요청 실패");
  if (warning.reason == SamplingWarning::Reason::not_sampled) {
    return i18n("too few samples of {}; the confidence interval of the {} was widened for it",
                "표본이 부족함: {}. {}의 범위에 가능한 피해를 포함함", cause, measure_name);
  }
  if (warning.reason == SamplingWarning::Reason::cut_short) {
    return i18n(
        "a rare failure leaves a weaker state for longer than was simulated; the upper limit of "
        "the {} allows for it",
        "드문 고장 뒤의 취약한 상태가 시뮬레이션한 기간보다 오래 지속됨. {}의 상한에 가능한 피해를 "
        "포함함",
        measure_name);
  }
  if (warning.reason == SamplingWarning::Reason::disagreement) {
    return i18n(
        "plain Monte Carlo and rare-event sampling disagree on {}; the confidence interval of the "
        "{} covers both",
        "일반 실행과 희귀 이벤트 표본 추출의 결과가 다름: {}. {}의 범위는 두 결과를 모두 포함함",
        cause, measure_name);
  }
  if (is_about_losses) {
    return i18n(
        "rare, large data losses of {} may be missing, so the confidence interval may be too "
        "narrow; simulate more runs",
        "{}의 드물고 큰 손실이 빠져 범위가 너무 좁을 수 있음: 실행 횟수를 늘리세요", cause);
  }
  return i18n(
      "rare, long outages ({}) may be missing, so the confidence interval may be too narrow; "
      "simulate more runs",
      "드물고 긴 장애({})가 빠져 범위가 너무 좁을 수 있음: 실행 횟수를 늘리세요", cause);
}

/// True for an import whose only doubt about the sampling is a downtime that, even at its upper
/// limit, is small beside the failed requests.
bool has_only_minor_downtime_warnings(const SummaryContext& context, const ServiceEstimates& s) {
  const auto is_about_downtime = [](const SamplingWarning& warning) {
    return warning.measure_key == "unavailability";
  };
  return context.is_import() && std::ranges::all_of(s.warnings, is_about_downtime) &&
         s.unavailability.high < 0.2 * failed_request_share(s).value_or(Estimate{}).value;
}

/// Warns if the runs stopped early or undersampled a cause; otherwise returns "".
std::string insufficient_sampling_warning(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const StopReason stop_reason = context.report.outcome.stop_reason;
  if (stop_reason == StopReason::interrupt)
    return i18n("interrupted: this is a partial result", "중간에 정지됨: 부분 결과");
  std::vector<std::string> parts;
  if (stop_reason == StopReason::time_limit)
    parts.push_back(i18n("stopped by --time-limit", "--time-limit에 도달해 정지됨"));
  if (context.report.campaign.precision && stop_reason != StopReason::precision) {
    parts.push_back(i18n("--precision was not reached", "--precision에 도달하지 못함"));
  }
  std::vector<SamplingWarning> service_warnings;
  bool may_miss_outages = false;
  for (const ServiceEstimates* const s : context.top_level_services) {
    if (has_only_minor_downtime_warnings(context, *s)) continue;
    append(service_warnings, s->warnings);
    may_miss_outages = may_miss_outages || may_underestimate_downtime(*s);
  }
  if (!service_warnings.empty()) {
    parts.push_back(warning_text(i18n, service_warnings.front()));
  } else if (may_miss_outages) {
    parts.push_back(
        i18n("rare, long outages may be missing, so the confidence interval may be too narrow; "
             "simulate more runs",
             "드물고 긴 장애가 빠져 범위가 너무 좁을 수 있음: 실행 횟수를 늘리세요"));
  }
  for (const GroupEstimates& group : context.report.estimates.groups) {
    if (sampling_warnings_of(group).empty()) continue;
    parts.push_back(warning_text(i18n, sampling_warnings_of(group).front()));
    break;
  }
  return join(parts, "; ");
}

std::string spof_warning(const SummaryContext& context) {
  std::vector<std::string> names;
  std::set<std::string> seen;
  for (const ServiceEstimates* const s : context.top_level_services) {
    for (const std::string& name : spof_names(*s)) {
      if (seen.insert(name).second) names.push_back(strip_failure_domain_prefix(name));
    }
  }
  if (names.empty()) return {};
  if (std::ranges::all_of(context.top_level_services, [](auto* s) { return cannot_go_down(*s); })) {
    return context.i18n(names.size() == 1
                            ? "{} is a single point of failure, but never fails in this model"
                            : "{} are single points of failure, but never fail in this model",
                        "단일 장애점(SPOF): {}. 이 모델에서는 고장 나지 않습니다",
                        context.i18n.join_names(names, 5));
  }
  return context.i18n(
      names.size() == 1 ? "{} is a single point of failure" : "{} are single points of failure",
      "단일 장애점(SPOF): {}", context.i18n.join_names(names, 5));
}

/// Suggests doubling the single points of failure, those that cause the most downtime first.
std::vector<Remedy> spof_remedies(const SummaryContext& context) {
  constexpr std::size_t kMaxSuggestions = 3;
  std::map<std::string, double> downtime_s_by_spof;
  for (const ServiceEstimates* const s : context.top_level_services) {
    for (const std::string& name : spof_names(*s)) downtime_s_by_spof.try_emplace(name, 0.0);
    for (const CauseShare& set : s->downtime_by_cut_set) {
      const auto spof = downtime_s_by_spof.find(only_failed_component(set.causes));
      if (spof != downtime_s_by_spof.end())
        spof->second += set.share.value * s->downtime_per_year_s.value;
    }
  }
  std::vector<Remedy> remedies;
  for (const auto& [name, downtime_s] : downtime_s_by_spof)
    remedies.push_back({Remedy::Kind::double_element, name});
  sort_stably(remedies, std::greater<>(),
              [&](const Remedy& r) { return downtime_s_by_spof.at(r.subject); });
  remedies.resize(std::min(remedies.size(), kMaxSuggestions));
  remedies.push_back({Remedy::Kind::show_spofs});
  return remedies;
}

std::string capacity_warning(const SummaryContext& context) {
  const auto shortfall =
      find_capacity_shortfall(context.report.topology, context.report.campaign.horizon_s);
  if (!shortfall) return {};
  const Localiser& i18n = context.i18n;
  const std::string condition =
      shortfall->failed_domain_or_member.empty()
          ? i18n("even with everything up", "모두 정상이어도")
          : i18n("without {}", "{} 없이는", shortfall->failed_domain_or_member);
  return i18n("{}, {} can serve only {} of {} requests/s",
              "{0} {1} 그룹이 초당 요청 {3}건 중 {2}건만 처리", condition,
              shortfall->bottleneck.group_name, format_number(shortfall->bottleneck.capacity_per_s),
              format_number(shortfall->bottleneck.load_per_s));
}

/// Warns if a run cuts a maintenance schedule so that the leading figure is off by 2 % or more.
/// For example, `every: 30d` starts 13 times in the first year, but 12.2 times in an average year.
std::string uneven_schedule_warning(const SummaryContext& context) {
  const Campaign& campaign = context.report.campaign;
  if (campaign.steady_state || context.report.uses_exponential_distributions ||
      context.report.estimates.rate_basis.is_per_run)
    return {};
  for (const PlannedWork& work : context.report.topology.planned_work) {
    const Schedule schedule = schedule_of(*work.spec.when);
    if (schedule.is_random() || schedule.is_one_off() || schedule.max_jitter_s > 0 ||
        schedule.interval->depends_on_start_time())
      continue;
    const double starts =
        std::ceil((campaign.horizon_s - schedule.first_start_s) / schedule.period_s - 1e-9);
    const double mean_starts = campaign.horizon_s / schedule.period_s;
    const auto distorts_result = [&](const CauseShare& cause) {
      return cause.causes.front() == Cause{Cause::Kind::maintenance, work.name} &&
             cause.share.value * std::abs(starts - mean_starts) >= 0.02 * starts;
    };
    if (std::ranges::none_of(context.top_level_services, [&](const ServiceEstimates* s) {
          return std::ranges::any_of(
              context.leads_with_requests(*s) ? s->failed_requests_by_cause : s->downtime_by_cause,
              distorts_result);
        }))
      continue;
    return context.i18n(
        "maintenance '{}' starts {:.0f} times in a run, but {:.1f} times on average in the long "
        "term; "
        "add --steady-state for that average",
        "계획된 작업 '{}': 한 실행에서 {:.0f}번, 장기 평균으로는 {:.1f}번 시작함. 평균은 "
        "--steady-state로 확인",
        work.name, starts, mean_starts);
  }
  return {};
}

std::string unmodelled_common_causes_text(const SummaryContext& context,
                                          const FailureModelOmissions& blind_spots) {
  const Localiser& i18n = context.i18n;
  if (context.is_import()) {
    return blind_spots.groups_without_common_cause.empty()
               ? ""
               : i18n("failures of all replicas at once", "모든 복제본의 동시 고장");
  }
  if (blind_spots.has_no_common_cause) {
    return i18n("common-cause failures", "공통 원인 고장");
  }
  if (blind_spots.groups_without_common_cause.empty()) return {};
  const TopologyGroup& first = *blind_spots.groups_without_common_cause.front();
  std::vector<std::string> names;
  if (blind_spots.groups_without_common_cause.size() == 1 && first.members.size() == 2) {
    for (const ComponentOrGroupRef member : first.members)
      names.push_back(context.report.topology.name_of(member));
    return i18n("common-cause failures of {}", "{} 공통 원인 고장", i18n.join_names(names));
  }
  for (const TopologyGroup* const group : blind_spots.groups_without_common_cause)
    names.push_back(group->declared_name());
  return i18n(names.size() == 1 ? "common-cause failures in the group {}"
                                : "common-cause failures in the groups {}",
              "{} 그룹 안의 공통 원인 고장", i18n.join_names(names));
}

/// Counts the inputs by kind of source: "17 values (3 sourced, 14 guessed)".
std::string input_citation_counts_summary(const Localiser& i18n,
                                          const std::vector<InputSensitivity>& inputs) {
  const auto published = static_cast<std::size_t>(std::ranges::count_if(
      inputs, [](const auto& effect) { return effect.input.cites_evidence(); }));
  const auto guessed = static_cast<std::size_t>(
      std::ranges::count_if(inputs, [](const auto& effect) { return effect.input.is_guess(); }));
  std::vector<std::string> parts;
  if (published > 0)
    parts.push_back(i18n("{} sourced", "출처 있음 {}개", format_integer(published)));
  if (guessed > 0) parts.push_back(i18n("{} guessed", "어림값 {}개", format_integer(guessed)));
  const std::size_t unsourced = inputs.size() - published - guessed;
  if (unsourced > 0)
    parts.push_back(i18n("{} without a source", "출처 없음 {}개", format_integer(unsourced)));
  return i18n("{} ({})", "입력값 {2}개({1})", format_count(inputs.size(), "value"),
              join(parts, ", "), inputs.size());
}

/// Names an input in words: "server disk mttr" becomes "the repair time of server disk".
std::string input_label(const Localiser& i18n, const NumericModelInput& input) {
  const std::string& key = input.parameter->key;
  const std::string name = input.display_name();
  const std::string subject = name.substr(0, name.rfind(' '));
  if (key == "mttr" || key == "time_to_repair")
    return i18n("the repair time of {}", "{} 수리 시간", subject);
  const bool is_rate = key == "mttf" || key == "afr" || key == "fit" || key == "time_to_failure";
  return is_rate ? i18n("the failure rate of {}", "{} 고장률", subject) : input.display_name();
}

/// Names the inputs that add most uncertainty to the least available service.
std::vector<std::string> most_influential_input_labels(
    const SummaryContext& context, const std::vector<InputSensitivity>& inputs) {
  const ServiceUncertainty* const uncertainty =
      context.input_uncertainty_of(*context.top_level_services.front());
  std::vector<std::string> names;
  if (uncertainty == nullptr) return names;
  for (const std::uint32_t offset : uncertainty->dominant_input_offsets) {
    const auto at = std::ranges::find(inputs, offset,
                                      [](const auto& effect) { return effect.input.span.begin; });
    if (at != inputs.end()) names.push_back(input_label(context.i18n, at->input));
  }
  return names;
}

}  // namespace

std::string describe_modelled_events(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const ModelledEventKinds events = find_modelled_event_kinds(context.report.topology);
  std::vector<std::string> included{i18n("failures", "고장")};
  const auto add = [&](bool is_modelled, const char* english, const char* korean) {
    if (is_modelled) included.push_back(i18n(english, korean));
  };
  add(events.has_bad_releases, "deployments", "배포");
  add(events.has_maintenance, "maintenance", "계획된 작업");
  add(events.has_human_error, "human error", "작업 실수");
  add(events.has_traffic_surges, "traffic surges", "부하 급증");
  add(events.has_traffic_growth, "traffic growth", "부하 증가");
  add(events.has_chaos_experiments, "experiments", "실험");
  add(events.has_scripted_faults, "scripted faults", "지정된 고장");
  std::string text = included.size() == 1
                         ? i18n("unplanned failures only", "고장만 반영")
                         : i18n("with {}", "{} 반영", i18n.join_names(included, included.size()));
  if (context.report.uses_exponential_distributions)
    text += i18n(", all times exponential", ", 모든 시간은 지수 분포");
  if (context.report.campaign.steady_state) text += i18n(", in steady state", ", 정상 상태");
  return text;
}

std::string unfinished_maintenance_text(const Localiser& i18n, const Estimates& estimates) {
  for (const GroupEstimates& group : estimates.groups) {
    for (const MeasureEstimate& measured : group.extra_measures) {
      if (measured.measure->key != "work_left_over_per_year" || measured.estimate.low < 1) continue;
      return i18n(
          "maintenance of {} does not finish {:.0f} times a year; the skipped work causes no "
          "downtime in this result",
          "{} 작업이 연간 {:.0f}번 끝나지 않음. 하지 않은 작업의 중단은 세지 않음", group.name,
          measured.estimate.value);
    }
  }
  return {};
}

SummaryLines warning_lines(const SummaryContext& context) {
  using Kind = Remedy::Kind;
  const Localiser& i18n = context.i18n;
  const Topology& topology = context.report.topology;
  SummaryLines lines;
  const auto add = [&](const std::string& text, std::vector<Remedy> remedies) {
    if (text.empty()) return;
    lines.push_back({.label = i18n("Warning", "경고"),
                     .text = text,
                     .tone = SummaryTone::warning,
                     .remedies = std::move(remedies)});
  };
  const bool was_interrupted = context.report.outcome.stop_reason == StopReason::interrupt;
  add(insufficient_sampling_warning(context),
      {{was_interrupted ? Kind::run_again : Kind::run_longer}});
  add(spof_warning(context), spof_remedies(context));
  add(capacity_warning(context), {});
  add(uneven_schedule_warning(context), {});
  if (const std::string text = assumed_rack_awareness_warning(
          i18n, topology, context.may_name_keys() ? Medium::terminal : Medium::window);
      !text.empty()) {
    add(text, {{Kind::set_placement,
                find_failure_model_omissions(topology).assumed_rack_aware_groups.front()}});
  }
  add(unfinished_maintenance_text(i18n, context.report.estimates), {});
  return lines;
}

SummaryLines unmodelled_risk_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const Topology& topology = context.report.topology;
  const FailureModelOmissions blind_spots = find_failure_model_omissions(topology);
  const ModelledEventKinds events = find_modelled_event_kinds(topology);
  std::vector<std::string> risks{unmodelled_common_causes_text(context, blind_spots)};
  if (!blind_spots.never_failing_infrastructure.empty()) {
    risks.push_back(i18n("failures of {}", "{} 고장",
                         i18n.join_names(blind_spots.never_failing_infrastructure)));
  }
  if (!blind_spots.groups_without_replication_lag.empty()) {
    risks.push_back(i18n("writes lost to replication lag in {}",
                         "{}의 복제 지연으로 인한 쓰기 유실",
                         i18n.join_names(blind_spots.groups_without_replication_lag)));
  }
  if (blind_spots.has_no_replicated_data_loss) {
    risks.push_back(i18n("deletion or corruption that reaches all replicas",
                         "모든 복제본에 퍼지는 삭제나 손상"));
  }
  // The author of a topology with any planned work has thought of the others; an import has not.
  if (context.is_import() || (!events.has_bad_releases && !events.has_maintenance)) {
    if (!events.has_maintenance) risks.push_back(i18n("maintenance", "계획된 작업"));
    if (!events.has_bad_releases) risks.push_back(i18n("deployments", "배포"));
    if (!events.has_human_error) risks.push_back(i18n("human error", "작업 실수"));
  }
  const auto has_capacity = [](const TopologyComponent& c) {
    return c.spec->capacity_per_s.has_value();
  };
  if (context.is_import() && std::ranges::none_of(topology.components, has_capacity))
    risks.push_back(i18n("overload", "과부하"));
  std::erase(risks, "");
  if (risks.empty()) return {};
  const bool has_inner_list = std::ranges::any_of(risks, [](const std::string& risk) {
    return risk.find(',') != std::string::npos || risk.find(" and ") != std::string::npos;
  });
  return {{i18n("Not modelled", "모델에 없음"), join(risks, has_inner_list ? "; " : ", ")}};
}

SummaryLines input_quality_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const std::vector<InputSensitivity> inputs = list_inputs_to_vary(context.report.topology).effects;
  if (inputs.empty()) return {};
  const std::string label = i18n("Inputs", "입력값");
  const auto range_count = std::ranges::count_if(inputs, &InputSensitivity::has_uncertainty_range);
  const std::string sources =
      context.is_import()
          ? i18n(
                "failure rates and repair times are defaults of nines, not measured on your system",
                "고장률과 수리 시간은 nines의 기본값이며 이 시스템에서 측정한 값이 아님")
          : input_citation_counts_summary(i18n, inputs);
  if (range_count == 0) {
    return {{label, i18n("{}; errors in them are not included above",
                         "{}; 입력값의 오차는 위 결과에 반영되지 않음", sources)}};
  }
  if (context.report.input_uncertainty == nullptr && !context.is_for_terminal()) {
    return {{label,
             i18n("{}; their uncertainty ranges are not included above",
                  "{}; 입력값의 범위는 위 결과에 반영되지 않음", sources),
             SummaryTone::warning}};
  }
  if (context.report.input_uncertainty == nullptr) {
    return {{label,
             i18n("{0}; {2} not sampled (add --input-uncertainty 60)",
                  "{0}; {1}개의 범위는 반영되지 않음: --input-uncertainty 60", sources, range_count,
                  range_count == 1 ? "1 uncertainty range was"
                                   : fmt::format("{} uncertainty ranges were", range_count)),
             SummaryTone::warning}};
  }
  SummaryLines lines;
  const std::vector<std::string> dominant = most_influential_input_labels(context, inputs);
  if (!dominant.empty() && context.is_import() && context.top_level_services.size() == 1) {
    lines.push_back({label, i18n("the uncertainty comes mainly from {}", "범위의 주된 원인: {}",
                                 i18n.join_names(dominant))});
  } else if (!dominant.empty()) {
    lines.push_back(
        {label, i18n("the uncertainty for {} comes mainly from {}", "{} 범위의 주된 원인: {}",
                     context.top_level_services.front()->name, i18n.join_names(dominant))});
  }
  if (context.is_import()) {
    lines.insert(lines.begin(), {label, sources});
    return lines;
  }
  const auto exact_count = std::ssize(inputs) - range_count;
  lines.push_back(
      {label, exact_count == 0
                  ? i18n("{}; all have an uncertainty range", "{}; 모두 범위 있음", sources)
                  : i18n("{}; {} without an uncertainty range, taken as exact",
                         "{}; 범위가 없는 {}개의 오차는 반영되지 않음", sources, exact_count)});
  return lines;
}

}  // namespace nines::report
