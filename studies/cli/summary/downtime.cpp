// How long and how often each service is down, and what is lost.
#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/cli/summary/teller.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMostServicesTold = 8;

/// Never rounded up to a whole number: 3.96 nines are not four.
std::string nines_told(double unavailability) {
  const double nines = std::max(0.0, -std::log10(unavailability));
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
  return say("on average {}, {} nines", "평균 {}, {} 나인",
             teller.per(range(say.rough_time(low * span_s), say.rough_time(high * span_s))),
             low > 0 ? range(nines_told(low), nines_told(high)) : "≥ " + nines_told(high));
}

/// With the widest range that is known of it.
std::string downtime_of(const Teller& teller, const ServiceEstimates& s) {
  const Wording& say = teller.say;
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

/// Empty: it sheds no load worth telling.
std::string shedding_of(const Teller& teller, const ServiceEstimates& s) {
  if (!sheds_load(s) || !s.request_availability || !s.degraded_per_year_s) return {};
  const double failed = 1.0 - s.request_availability->value;
  const Wording& say = teller.say;
  const double time_s = s.degraded_per_year_s->value;
  const double share = time_s / (teller.estimates.per.years() * kYear_s);
  const std::string when = share < 0.05 ? teller.per(say.rough_time(time_s))
                                        : say("{} of the time", "전체 시간의 {}", say.share(share));
  return say("SHEDS LOAD for {}, not counted as downtime: {} % of all requests fail",
             "가동 중에도 {} 동안 요청 일부를 거부: 전체 요청의 {}% 실패", when,
             rough(100.0 * failed));
}

std::string outages_of(const Teller& teller, const ServiceEstimates& s) {
  const Wording& say = teller.say;
  const double count = s.outages_per_year.value;
  if (!(count > 0) || !s.outage_length_s) return {};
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

std::string losses_of(const Teller& teller, const GroupEstimates& group) {
  const Wording& say = teller.say;
  if (!group.losses) return {};
  const LossEstimates& losses = *group.losses;
  const auto how_often = [&](double count) {
    return count >= 0.5 || teller.estimates.per.run
               ? teller.per(say("{} times", "{}회", rough(count)))
               : say("once in {} years", "{}년에 1회", rough(1.0 / count));
  };
  std::vector<std::string> parts;
  if (losses.followed && losses.losses_per_year.value > 0) {
    const std::string often = how_often(losses.losses_per_year.value);
    parts.push_back(
        losses.counted
            ? say("acknowledged writes {}, {} on average", "승인된 쓰기 유실 {}, 평균 {}", often,
                  teller.per(say("{} writes", "{}건", rough(losses.lost_writes_per_year.value))))
            : say("acknowledged writes {}", "승인된 쓰기 유실 {}", often));
  }
  if (losses.data_losses_per_year.value > 0) {
    parts.push_back(
        say("all copies {}", "모든 복제본 유실 {}", how_often(losses.data_losses_per_year.value)));
  }
  return parts.empty() ? "" : say("{} loses {}", "{}: {}", group.name, joined(parts, "; "));
}

}  // namespace

SummaryLines of_the_service(const Teller& teller) {
  const Wording& say = teller.say;
  const ServiceEstimates& s = *teller.services.front();
  const std::string label = say("Downtime", "중단 시간");
  SummaryLines lines{{label, downtime_of(teller, s)}};
  if (teller.doubt_of(s) != nullptr && !s.none_seen) {
    lines.front().is_urgent = true;
    lines.push_back({label, mean_downtime_of(teller, s) +
                                say(" with the likeliest inputs, which the other lines assume",
                                    "(대푯값 기준, 다른 줄도 같음)")});
  }
  const auto add = [&](SummaryLine line) {
    if (!line.text.empty()) lines.push_back(std::move(line));
  };
  add({.label = label, .text = shedding_of(teller, s), .tone = Tone::bad, .is_urgent = true});
  add({say("Outages", "장애"), outages_of(teller, s), Tone::plain, true});
  add({say("Causes", "원인"), causes_of(teller, s)});
  return lines;
}

SummaryLines of_each_service(const Teller& teller) {
  constexpr std::size_t kWidestName = 20;
  const Wording& say = teller.say;
  SummaryLines lines;
  for (const ServiceEstimates* const s : first_of(teller.services, kMostServicesTold)) {
    const std::string label = shortened(s->name, kWidestName);
    const std::string shedding = shedding_of(teller, *s);
    const std::string causes = s->none_seen ? "" : say("; ", "; 원인: ") + causes_of(teller, *s);
    const bool is_plain = s->none_seen || teller.doubt_of(*s) != nullptr;
    const double half = s->none_seen ? 0.0
                                     : 0.5 * (s->unavailability.high - s->unavailability.low) /
                                           s->unavailability.value;
    const std::string downtime =
        is_plain ? downtime_of(teller, *s)
                 : mean_downtime_of(teller, *s) +
                       say(" (noise ±{})", "(오차 ±{})", say.share(std::max(half, 0.01)));
    SummaryLine verdict = verdict_of(teller, *s);
    if (!verdict.text.empty()) lines.push_back({label, verdict.text, verdict.tone});
    lines.push_back(
        {label,
         (s->none_seen ? say("Downtime: ", "중단 시간: ") : say("Down ", "중단 시간: ")) +
             downtime + (shedding.empty() ? causes : "; " + shedding),
         shedding.empty() ? Tone::plain : Tone::bad});
    lines.back().is_urgent = !shedding.empty();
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
  std::vector<const GroupEstimates*> losing;
  bool may_lose = false;
  for (const GroupEstimates& group : teller.estimates.groups) {
    may_lose = may_lose || group.losses;
    if (!losses_of(teller, group).empty()) losing.push_back(&group);
  }
  SummaryLines lines;
  if (!losing.empty()) {
    const GroupEstimates* const most = std::ranges::max(losing, {}, [](const GroupEstimates* g) {
      const LossEstimates losses = g->losses.value_or(LossEstimates{});
      return std::pair(losses.lost_writes_per_year.value, losses.data_losses_per_year.value);
    });
    const std::string others =
        losing.size() > 1
            ? say("; {} more lose some", "; 그 밖에 {}개 그룹도 유실", losing.size() - 1)
            : "";
    lines.push_back({say("Data", "데이터"), losses_of(teller, *most) + others, Tone::warm});
  } else if (may_lose) {
    lines.push_back(
        {say("Data", "데이터"),
         say("no loss of acknowledged writes was seen", "승인된 쓰기의 유실이 관측되지 않음"),
         Tone::plain, true});
  }
  if (const auto& costs = teller.estimates.costs) {
    lines.push_back({say("Cost", "비용"),
                     teller.per(money(costs->all.value) + " " + costs->currency), Tone::plain,
                     true});
  }
  return lines;
}

}  // namespace nines::cli
