// How long and how often each service is down, and what is lost.
#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/teller.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMostServicesTold = 8;

/// Never rounded up to a whole number: 3.96 nines are not four.
std::string nines_told(double unavailability) {
  const double nines = std::clamp(0.0 - std::log10(unavailability), 0.0, kMostNines);
  return fmt::format("{:.1f}", std::min(nines, std::floor(nines + 1e-9) + 0.9));
}

std::string mean_downtime_of(const Teller& teller, const ServiceEstimates& s) {
  return teller.say("{} on average, {} nines", "평균 {}, {} 나인",
                    teller.per(teller.say.time(s.downtime_per_year_s.value)),
                    nines_told(s.unavailability.value));
}

/// Never narrower than the interval of the simulation.
std::string doubted_downtime_of(const Teller& teller, const ServiceEstimates& s,
                                const DoubtSpread& spread) {
  const Wording& say = teller.say;
  const double low = std::min(spread.p05, s.unavailability.low);
  const double high = std::max(spread.p95, s.unavailability.high);
  const double span_s = teller.estimates.per.years() * kYear_s;
  const auto range = [&](const std::string& from, const std::string& to) {
    return from == to ? from : say("{} … {}", "{}~{}", from, to);
  };
  return say(
      "on average {}, {} nines", "평균 {}, {} 나인",
      teller.per(range(say.rough_time(low * span_s), say.rough_time(high * span_s))),
      !is_negligible(low) ? range(nines_told(low), nines_told(high)) : "≥ " + nines_told(high));
}

/// With the widest range that is known of it.
std::string downtime_of(const Teller& teller, const ServiceEstimates& s) {
  const Wording& say = teller.say;
  if (is_beyond_nine_nines(s)) {
    return say(
        "beyond nine nines: the modelled causes are negligible, and unmodelled ones will dominate",
        "9 나인 초과: 모델에 넣은 원인은 무시할 만하며, 모델에 없는 원인이 좌우합니다");
  }
  if (const ServiceDoubt* const doubt = teller.doubt_of(s); doubt != nullptr && !s.none_seen) {
    std::string range = doubted_downtime_of(teller, s, doubt->unavailability);
    if (teller.services.size() > 1) return range;  // the line of the inputs says what it is
    return range + say(": a 90 % range, as the inputs are uncertain",
                       "(입력값의 불확실성을 반영한 90% 범위)");
  }
  if (s.none_seen && std::isinf(s.nines.low)) {
    return say("none is possible: nothing that the service needs fails",
               "없음: 서비스에 필요한 것이 고장 나지 않습니다");
  }
  if (s.none_seen) {
    return say("none was seen; probably less than {}, above {} nines",
               "관측되지 않음. {} 미만, {} 나인 이상으로 추정",
               teller.per(say.rough_time(s.downtime_per_year_s.high)),
               nines_told(s.unavailability.high));
  }
  const Estimate& down = s.downtime_per_year_s;
  return mean_downtime_of(teller, s) + say(" (simulation noise alone: {} … {})",
                                           "(시뮬레이션 오차만 반영: {}~{})", say.time(down.low),
                                           say.time(down.high));
}

std::string requests_of(const Teller& teller, const ServiceEstimates& s) {
  const Wording& say = teller.say;
  const Estimate failed = failed_share_of(s).value_or(Estimate{});
  if (is_negligible(failed.value)) {
    return say(
        "beyond nine nines: the modelled causes are negligible, and unmodelled ones will dominate",
        "9 나인 초과: 모델에 넣은 원인은 무시할 만하며, 모델에 없는 원인이 좌우합니다");
  }
  const double time_s = s.degraded_per_year_s.value_or(Estimate{}).value;
  const double share = time_s / (teller.estimates.per.years() * kYear_s);
  const std::string when = share < 0.05 ? teller.per(say.rough_time(time_s))
                                        : say("{} of the time", "전체 시간의 {}", say.share(share));
  return say(
      "{} % succeed, {} nines (noise ±{} of the failed ones); some fail for {} while it is up",
      "{}% 성공, {} 나인(실패율 오차 ±{}); 가동 중에도 {} 동안 일부 실패",
      percent(1.0 - failed.value, failed.value), nines_told(failed.value),
      say.share(std::clamp(0.5 * (failed.high - failed.low) / failed.value, 0.01, 10.0)), when);
}

std::string outages_of(const Teller& teller, const ServiceEstimates& s) {
  const Wording& say = teller.say;
  const double count = s.outages_per_year.value;
  if (!(count > 0) || !s.outage_length_s || is_beyond_nine_nines(s)) return {};
  std::string text = count >= 0.5 || teller.estimates.per.run
                         ? teller.per(say("{}", "{}회", rough(count)))
                         : say("one in {} years", "{}년에 1회", rough(1.0 / count));
  text += say(", {} long on average", ", 평균 {}", say.rough_time(s.outage_length_s->value));
  const double bad_s = s.downtime_quantiles_s.p95.value;
  if (!(bad_s > 0) || !(teller.is_yearly() || teller.estimates.per.run)) return text;
  return text + (teller.is_yearly()
                     ? say("; one year in 20 is down for more than {}",
                           "; 20년 중 1년은 중단 시간이 {} 초과", say.rough_time(bad_s))
                     : say("; one run in 20 is down for more than {}",
                           "; 실행 20회 중 1회는 중단 시간이 {} 초과", say.rough_time(bad_s)));
}

/// A line for each service that stores data; one for all if they store it in the same groups.
SummaryLines data_lines(const Teller& teller) {
  constexpr std::size_t kMostLines = 2;
  std::vector<std::pair<std::string, ServiceDataLoss>> losses;
  for (const ServiceEstimates* const s : teller.services) {
    ServiceDataLoss loss = data_loss_of(teller.estimates, *s);
    const bool is_known = std::ranges::any_of(
        losses, [&](const auto& one) { return one.second.groups == loss.groups; });
    if (!loss.groups.empty() && !is_known) losses.emplace_back(s->name, std::move(loss));
  }
  std::ranges::stable_sort(losses, std::greater<>(), [](const auto& one) {
    return std::pair(one.second.lost_writes_per_year.value_or(Estimate{}).value,
                     one.second.data_losses_per_year.value_or(Estimate{}).value);
  });
  SummaryLines lines;
  for (const auto& [service, loss] : first_of(losses, kMostLines)) {
    lines.push_back({teller.say("Data", "데이터"),
                     (losses.size() > 1 ? service + ": " : "") +
                         data_loss_text(teller.say, teller.estimates.per, loss),
                     loss.losing.empty() ? Tone::plain : Tone::warm,
                     loss.losing.empty() && !loss.lacks_write_rate()});
  }
  if (losses.size() > kMostLines) {
    lines.back().text +=
        teller.say("; {} more services store data", "; 데이터를 저장하는 서비스 {}개 더",
                   losses.size() - kMostLines);
  }
  return lines;
}

/// The longest pause of each part, over all services.
SummaryLines pause_lines(const Teller& teller) {
  std::vector<Pause> all;
  std::set<std::string> seen;
  for (const ServiceEstimates* const s : teller.services) {
    if (s->single_failures) append(all, s->single_failures->pauses);
  }
  std::ranges::stable_sort(all, std::greater<>(),
                           [](const Pause& p) { return std::round(1e3 * p.length_s); });
  std::erase_if(all, [&](const Pause& pause) { return !seen.insert(pause.part).second; });
  if (all.empty()) return {};
  return {{teller.say("Pauses", "일시 중단"), joined(pause_phrases(teller.say, all, 2), "; ")}};
}

}  // namespace

SummaryLines of_the_service(const Teller& teller) {
  const Wording& say = teller.say;
  const ServiceEstimates& s = *teller.services.front();
  const std::string label = say("Downtime", "중단 시간");
  SummaryLines lines;
  const auto add = [&](SummaryLine line) {
    if (!line.text.empty()) lines.push_back(std::move(line));
  };
  const SummaryLine causes{say("Causes", "원인"), causes_of(teller, s)};
  const bool by_requests = is_led_by_requests(s);
  if (by_requests) {
    add({say("Requests", "요청"), requests_of(teller, s)});
    add(causes);
  }
  const bool is_doubted = teller.doubt_of(s) != nullptr && !s.none_seen && !is_beyond_nine_nines(s);
  add({.label = label,
       .text = downtime_of(teller, s),
       .is_urgent = !by_requests && (is_doubted || is_beyond_nine_nines(s))});
  if (is_doubted) {
    add({label, mean_downtime_of(teller, s) +
                    say(" with the likeliest inputs, which the other lines assume",
                        "(대푯값 기준, 다른 줄도 같음)")});
  }
  add({say("Outages", "장애"), outages_of(teller, s), Tone::plain, true});
  if (!by_requests) add(causes);
  return lines;
}

SummaryLines of_each_service(const Teller& teller) {
  constexpr std::size_t kWidestName = 20;
  const Wording& say = teller.say;
  SummaryLines lines;
  for (const ServiceEstimates* const s : first_of(teller.services, kMostServicesTold)) {
    const std::string label = shortened(s->name, kWidestName);
    const bool by_requests = is_led_by_requests(*s);
    const std::string found = causes_of(teller, *s);
    const std::string causes = found.empty() ? "" : say("; ", "; 원인: ") + found;
    const bool is_plain =
        s->none_seen || teller.doubt_of(*s) != nullptr || is_beyond_nine_nines(*s);
    const double half = s->none_seen ? 0.0
                                     : 0.5 * (s->unavailability.high - s->unavailability.low) /
                                           s->unavailability.value;
    const std::string downtime =
        is_plain ? downtime_of(teller, *s)
                 : mean_downtime_of(teller, *s) +
                       say(" (noise ±{})", "(오차 ±{})", say.share(std::max(half, 0.01)));
    SummaryLine verdict = verdict_of(teller, *s);
    if (!verdict.text.empty()) lines.push_back({label, verdict.text, verdict.tone});
    const std::string down =
        (s->none_seen || is_beyond_nine_nines(*s) ? say("Downtime: ", "중단 시간: ")
                                                  : say("Down ", "중단 시간: ")) +
        downtime;
    lines.push_back({label, by_requests ? say("Requests: {}{}. {}", "요청: {}{}. {}",
                                              requests_of(teller, *s), causes, down)
                                        : down + causes});
  }
  if (teller.services.size() > kMostServicesTold) {
    lines.push_back({"…", say("{} more services, none of them down for longer",
                              "중단 시간이 더 길지 않은 서비스 {}개 더",
                              grouped(teller.services.size() - kMostServicesTold))});
  }
  return lines;
}

SummaryLines losses_and_costs(const Teller& teller) {
  const Wording& say = teller.say;
  SummaryLines lines = pause_lines(teller);
  append(lines, data_lines(teller));
  if (const auto& costs = teller.estimates.costs) {
    lines.push_back({say("Cost", "비용"),
                     teller.per(money(costs->all.value) + " " + costs->currency), Tone::plain,
                     true});
  }
  return lines;
}

}  // namespace nines::cli
