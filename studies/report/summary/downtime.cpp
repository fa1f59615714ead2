// The summary lines on the downtime, outages, data loss and cost of each service.
#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/summary_context.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxServicesInSummary = 8;

/// Formats nines to one decimal, never rounding up to a whole number: 3.96 becomes "3.9".
std::string nines_text(double unavailability) {
  const double nines = std::clamp(0.0 - std::log10(unavailability), 0.0, kMaxNines);
  return fmt::format("{:.1f}", std::min(nines, std::floor(nines + 1e-9) + 0.9));
}

std::string mean_downtime_text(const SummaryContext& context, const ServiceEstimates& s) {
  return context.i18n(
      "{} on average, {} nines", "평균 {}, {} 나인",
      context.with_per_year_or_run_suffix(context.i18n.duration(s.downtime_per_year_s.value)),
      nines_text(s.unavailability.value));
}

/// Formats the 90 % range due to input uncertainty, widened to cover the confidence interval.
std::string downtime_uncertainty_range_text(const SummaryContext& context,
                                            const ServiceEstimates& s,
                                            const MeasureUncertainty& spread) {
  const Localiser& i18n = context.i18n;
  const double low = std::min(spread.p05, s.unavailability.low);
  const double high = std::max(spread.p95, s.unavailability.high);
  const double period_s = context.estimates.rate_basis.period_years() * kYear_s;
  const auto range = [&](const std::string& from, const std::string& to) {
    return from == to ? from : i18n("{} … {}", "{}~{}", from, to);
  };
  return i18n("on average {}, {} nines", "평균 {}, {} 나인",
              context.with_per_year_or_run_suffix(
                  range(i18n.rough_duration(low * period_s), i18n.rough_duration(high * period_s))),
              !is_negligible_unavailability(low) ? range(nines_text(low), nines_text(high))
                                                 : "≥ " + nines_text(high));
}

/// Describes the downtime, with its input uncertainty range if known, else its confidence interval.
std::string downtime_summary(const SummaryContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  if (is_availability_above_nine_nines(s)) {
    return i18n(
        "beyond nine nines: the modelled causes are negligible, and unmodelled ones will dominate",
        "9 나인 초과: 모델에 넣은 원인은 무시할 만하며, 모델에 없는 원인이 좌우합니다");
  }
  if (const ServiceUncertainty* const uncertainty = context.input_uncertainty_of(s);
      uncertainty != nullptr && !s.no_downtime_seen) {
    std::string range = downtime_uncertainty_range_text(context, s, uncertainty->unavailability);
    if (context.top_level_services.size() > 1)
      return range;  // the summary's "Inputs" line explains this range
    return range + i18n(": a 90 % range, as the inputs are uncertain",
                        "(입력값의 불확실성을 반영한 90% 범위)");
  }
  if (s.no_downtime_seen && std::isinf(s.nines.low)) {
    return i18n("none is possible: nothing that the service needs fails",
                "없음: 서비스에 필요한 것이 고장 나지 않습니다");
  }
  if (s.no_downtime_seen) {
    return i18n(
        "none was seen; probably less than {}, above {} nines",
        "관측되지 않음. {} 미만, {} 나인 이상으로 추정",
        context.with_per_year_or_run_suffix(i18n.rough_duration(s.downtime_per_year_s.high)),
        nines_text(s.unavailability.high));
  }
  const Estimate& downtime_per_year = s.downtime_per_year_s;
  return mean_downtime_text(context, s) +
         i18n(" (simulation noise alone: {} … {})", "(시뮬레이션 오차만 반영: {}~{})",
              i18n.duration(downtime_per_year.low), i18n.duration(downtime_per_year.high));
}

std::string requests_summary(const SummaryContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  const Estimate failed_share = failed_request_share(s).value_or(Estimate{});
  if (is_negligible_unavailability(failed_share.value)) {
    return i18n(
        "beyond nine nines: the modelled causes are negligible, and unmodelled ones will dominate",
        "9 나인 초과: 모델에 넣은 원인은 무시할 만하며, 모델에 없는 원인이 좌우합니다");
  }
  const double degraded_s = s.degraded_per_year_s.value_or(Estimate{}).value;
  const double share = degraded_s / (context.estimates.rate_basis.period_years() * kYear_s);
  const std::string degraded_time =
      share < 0.05 ? context.with_per_year_or_run_suffix(i18n.rough_duration(degraded_s))
                   : i18n("{} of the time", "전체 시간의 {}", i18n.rounded_percent(share));
  return i18n(
      "{} % succeed, {} nines (noise ±{} of the failed ones); some fail for {} while it is up",
      "{}% 성공, {} 나인(실패율 오차 ±{}); 가동 중에도 {} 동안 일부 실패",
      format_percent_digits(1.0 - failed_share.value, failed_share.value),
      nines_text(failed_share.value),
      i18n.rounded_percent(std::clamp(
          0.5 * (failed_share.high - failed_share.low) / failed_share.value, 0.01, 10.0)),
      degraded_time);
}

std::string outages_summary(const SummaryContext& context, const ServiceEstimates& s) {
  const Localiser& i18n = context.i18n;
  const double count = s.outages_per_year.value;
  if (!(count > 0) || !s.outage_duration_s || is_availability_above_nine_nines(s)) return {};
  std::string text =
      count >= 0.5 || context.estimates.rate_basis.is_per_run
          ? context.with_per_year_or_run_suffix(
                i18n("{}", "{}회", format_two_significant_digits(count)))
          : i18n("one in {} years", "{}년에 1회", format_two_significant_digits(1.0 / count));
  text +=
      i18n(", {} long on average", ", 평균 {}", i18n.rough_duration(s.outage_duration_s->value));
  const double p95_downtime_s = s.downtime_quantiles_s.p95.value;
  if (!(p95_downtime_s > 0) ||
      !(context.has_one_year_runs() || context.estimates.rate_basis.is_per_run))
    return text;
  return text + (context.has_one_year_runs() ? i18n("; one year in 20 is down for more than {}",
                                                    "; 20년 중 1년은 중단 시간이 {} 초과",
                                                    i18n.rough_duration(p95_downtime_s))
                                             : i18n("; one run in 20 is down for more than {}",
                                                    "; 실행 20회 중 1회는 중단 시간이 {} 초과",
                                                    i18n.rough_duration(p95_downtime_s)));
}

/// Returns the lines on data loss, worst first. Services with the same data groups share one line.
SummaryLines data_loss_lines(const SummaryContext& context) {
  constexpr std::size_t kMaxLines = 2;
  std::vector<std::pair<std::string, ServiceDataLoss>> losses;
  for (const ServiceEstimates* const s : context.top_level_services) {
    ServiceDataLoss loss = service_data_loss(context.estimates, *s);
    const bool is_listed = std::ranges::any_of(losses, [&](const auto& entry) {
      return entry.second.storage_group_names == loss.storage_group_names;
    });
    if (!loss.storage_group_names.empty() && !is_listed)
      losses.emplace_back(s->name, std::move(loss));
  }
  std::ranges::stable_sort(losses, std::greater<>(), [](const auto& entry) {
    return std::pair(entry.second.lost_writes_per_year.value_or(Estimate{}).value,
                     entry.second.data_losses_per_year.value_or(Estimate{}).value);
  });
  SummaryLines lines;
  for (const auto& [service, loss] : first_n(losses, kMaxLines)) {
    lines.push_back(
        {context.i18n("Data", "데이터"),
         (losses.size() > 1 ? service + ": " : "") +
             data_loss_text(context.i18n, context.estimates.rate_basis, loss),
         loss.names_of_groups_with_losses.empty() ? SummaryTone::plain : SummaryTone::warning,
         loss.names_of_groups_with_losses.empty() && !loss.lacks_write_rate()});
  }
  if (losses.size() > kMaxLines) {
    lines.back().text +=
        context.i18n("; {} more services store data", "; 데이터를 저장하는 서비스 {}개 더",
                     losses.size() - kMaxLines);
  }
  return lines;
}

/// Returns a line on outages that end without a repair (as by failover), the longest per component.
SummaryLines transient_outage_lines(const SummaryContext& context) {
  std::vector<SelfRecoveringOutage> pauses;
  std::set<std::string> seen;
  for (const ServiceEstimates* const s : context.top_level_services) {
    if (s->single_failures) append(pauses, s->single_failures->self_recovering_outages);
  }
  std::ranges::stable_sort(pauses, std::greater<>(), [](const SelfRecoveringOutage& p) {
    return std::round(1e3 * p.duration_s);
  });
  std::erase_if(pauses, [&](const SelfRecoveringOutage& pause) {
    return !seen.insert(pause.component_name).second;
  });
  if (pauses.empty()) return {};
  return {{context.i18n("Pauses", "일시 중단"),
           join(describe_transient_outages(context.i18n, pauses, 2), "; ")}};
}

}  // namespace

SummaryLines single_service_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const ServiceEstimates& s = *context.top_level_services.front();
  const std::string label = i18n("Downtime", "중단 시간");
  SummaryLines lines;
  const auto add = [&](SummaryLine line) {
    if (!line.text.empty()) lines.push_back(std::move(line));
  };
  const SummaryLine causes{i18n("Causes", "원인"), causes_text(context, s)};
  const bool requests_dominate = failed_requests_dominate(s);
  if (requests_dominate) {
    add({i18n("Requests", "요청"), requests_summary(context, s)});
    add(causes);
  }
  const bool has_input_range = context.input_uncertainty_of(s) != nullptr && !s.no_downtime_seen &&
                               !is_availability_above_nine_nines(s);
  add({.label = label,
       .text = downtime_summary(context, s),
       .is_downtime_caveat =
           !requests_dominate && (has_input_range || is_availability_above_nine_nines(s))});
  if (has_input_range) {
    add({label, mean_downtime_text(context, s) +
                    i18n(" with the likeliest inputs, which the other lines assume",
                         "(대푯값 기준, 다른 줄도 같음)")});
  }
  add({i18n("Outages", "장애"), outages_summary(context, s), SummaryTone::plain, true});
  if (!requests_dominate) add(causes);
  return lines;
}

SummaryLines per_service_lines(const SummaryContext& context) {
  constexpr std::size_t kMaxNameWidth = 20;
  const Localiser& i18n = context.i18n;
  SummaryLines lines;
  for (const ServiceEstimates* const s :
       first_n(context.top_level_services, kMaxServicesInSummary)) {
    const std::string label = truncate_text(s->name, kMaxNameWidth);
    const bool requests_dominate = failed_requests_dominate(*s);
    const std::string cause_list = causes_text(context, *s);
    const std::string causes = cause_list.empty() ? "" : i18n("; ", "; 원인: ") + cause_list;
    const bool has_own_range = s->no_downtime_seen || context.input_uncertainty_of(*s) != nullptr ||
                               is_availability_above_nine_nines(*s);
    const double relative_error =
        s->no_downtime_seen
            ? 0.0
            : 0.5 * (s->unavailability.high - s->unavailability.low) / s->unavailability.value;
    const std::string downtime =
        has_own_range ? downtime_summary(context, *s)
                      : mean_downtime_text(context, *s) +
                            i18n(" (noise ±{})", "(오차 ±{})",
                                 i18n.rounded_percent(std::max(relative_error, 0.01)));
    SummaryLine verdict = service_verdict_line(context, *s);
    if (!verdict.text.empty()) lines.push_back({label, verdict.text, verdict.tone});
    const std::string downtime_line = (s->no_downtime_seen || is_availability_above_nine_nines(*s)
                                           ? i18n("Downtime: ", "중단 시간: ")
                                           : i18n("Down ", "중단 시간: ")) +
                                      downtime;
    lines.push_back({label, requests_dominate
                                ? i18n("Requests: {}{}. {}", "요청: {}{}. {}",
                                       requests_summary(context, *s), causes, downtime_line)
                                : downtime_line + causes});
  }
  if (context.top_level_services.size() > kMaxServicesInSummary) {
    lines.push_back(
        {"…", i18n("{} more services, none of them down for longer",
                   "중단 시간이 더 길지 않은 서비스 {}개 더",
                   format_integer(context.top_level_services.size() - kMaxServicesInSummary))});
  }
  return lines;
}

SummaryLines data_loss_and_cost_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  SummaryLines lines = transient_outage_lines(context);
  append(lines, data_loss_lines(context));
  if (const auto& costs = context.estimates.costs) {
    lines.push_back({i18n("Cost", "비용"),
                     context.with_per_year_or_run_suffix(format_money(costs->total.value) + " " +
                                                         costs->currency),
                     SummaryTone::plain, true});
  }
  return lines;
}

}  // namespace nines::report
