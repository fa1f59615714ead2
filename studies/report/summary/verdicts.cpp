// The verdict on each objective.
#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/report/summary/teller.hpp"

namespace nines::cli {
namespace {

constexpr double kSeldomMissed = 0.01;  // share of the runs below which an objective is called met

bool is_of_a_service(const ObjectiveEstimate& o) {
  return !o.of.empty() && o.name != "experiments";
}

std::string target_of(const Teller& teller, const ObjectiveEstimate& o) {
  const Wording& say = teller.say;
  if (o.name == "availability") {
    if (teller.report.campaign.questions.hours)
      return say("Up {} of the service hours", "서비스 시간 가용성 {}", say.target(o.target));
    const std::string allowed = say.rough_time((1.0 - o.target) * teller.report.campaign.horizon_s);
    return teller.is_yearly()
               ? say("Up {} (down at most {} a year)", "가용성 {}(중단 연간 {} 이내)",
                     say.target(o.target), allowed)
               : say("Up {} (down at most {} a run)", "가용성 {}(중단 실행당 {} 이내)",
                     say.target(o.target), allowed);
  }
  if (o.name == "requests")
    return say("{} of requests served", "요청 {} 처리", say.target(o.target));
  if (o.name == "rto_s")
    return say("Outages of at most {} (RTO)", "장애 1회 {} 이내(RTO)", say.time(o.target));
  if (o.name == "rpo_s") {
    return say("Recovery point of at most {} (RPO)", "목표 복구 시점 {} 이내(RPO)",
               say.time(o.target));
  }
  if (o.name == "experiments") return say("Experiments with {}", "{} 실험", o.of);
  return o.target == 0 ? say("No acknowledged write lost (RPO)", "승인된 쓰기 유실 없음(RPO)")
                       : say("Losses of at most {} writes (RPO)", "유실 1회 쓰기 {}건 이내(RPO)",
                             number(o.target));
}

/// "8 years of 100", "1 year of 3,700".
std::string odds_of(const Teller& teller, double share) {
  share = std::max(share, 1e-9);
  const bool seldom = share < kSeldomMissed;
  const double some = seldom        ? 1.0
                      : share < 1.0 ? std::min(99.0, std::round(100.0 * share))
                                    : 100.0;
  const std::string all = seldom ? rough(1.0 / share) : "100";
  const char* const plural = some > 1 ? "s" : "";
  return teller.is_yearly()
             ? teller.say("{0} year{2} of {1}", "{1}년 중 {0}년", some, all, plural)
             : teller.say("{0} run{2} of {1}", "실행 {1}회 중 {0}회", some, all, plural);
}

/// Where the draws of doubtful inputs miss it clearly more often.
std::string with_doubt(const Teller& teller, const ObjectiveEstimate& o) {
  const InputDoubt* const doubt = teller.report.doubt;
  const auto number = static_cast<std::size_t>(&o - teller.estimates.objectives.data());
  if (doubt == nullptr || number >= doubt->objectives_met.size()) return {};
  const double missed = 1.0 - doubt->objectives_met[number];
  if (missed < 1.0 - o.met.low + 2 * kSeldomMissed) return {};
  return teller.say("; over the ranges of the inputs missed in {}",
                    "; 입력값 범위를 반영하면 {} 미달", odds_of(teller, missed));
}

/// "violated in 8 years of 100"; an upper limit if no run had a violation.
std::string violations_of(const Teller& teller, const ObjectiveEstimate& o) {
  const double violated = 1.0 - o.met.value;
  return violated >= 1e-9 ? teller.say("violated in {}", "{} 위반", odds_of(teller, violated))
                          : teller.say("violated in less than {}", "위반은 {} 미만",
                                       odds_of(teller, 1.0 - o.met.low));
}

SummaryLine missed_by_requests(const Teller& teller, const ObjectiveEstimate& o) {
  const Wording& say = teller.say;
  const double missed = 1.0 - o.met_counting_requests.value_or(o.met).value;
  const std::string when = missed > 1.0 - teller.options.gate.value_or(kDefaultGate)
                               ? say("in {}", "{}", odds_of(teller, missed))
                               : say("on average", "평균");
  return {{},
          say("MISSED {}, as failed requests count unless the service sets serves_at_least",
              "{} 미달: serves_at_least가 없으면 실패한 요청도 셉니다", when),
          Tone::bad};
}

/// Without a label and a target.
SummaryLine judged(const Teller& teller, const ObjectiveEstimate& o) {
  const Wording& say = teller.say;
  const ObjectiveStatus status = status_of(o, teller.options.gate.value_or(kDefaultGate));
  if (status == ObjectiveStatus::missed_by_requests) return missed_by_requests(teller, o);
  const double missed = 1.0 - o.met_counting_requests.value_or(o.met).value;
  const std::optional<double> gate = teller.options.gate;
  const std::string doubt = with_doubt(teller, o);
  if (status == ObjectiveStatus::missed) {
    const std::string allowed =
        gate ? say("; --check allows {:.10g}", "; --check 허용치 {:.10g}", 100.0 - 100.0 * *gate)
             : "";
    return {{},
            say("MISSED in {}", "{} 미달", odds_of(teller, missed)) +
                (missed < kSeldomMissed && gate
                     ? say("; --check asks for {}", "; --check 기준 {}", say.target(*gate))
                     : allowed) +
                doubt,
            Tone::bad};
  }
  if (status == ObjectiveStatus::missed_on_average) {
    const std::string when =
        missed > 0 ? say(", though met in {}", "(단 {} 충족)", odds_of(teller, 1.0 - missed)) : "";
    return {{}, say("MISSED on average", "평균 미달") + when + doubt, Tone::bad};
  }
  if (is_recovery_objective(o.name)) {
    const bool is_good = missed < kSeldomMissed && o.met.low >= 0.95 && doubt.empty();
    return {{},
            (missed < kSeldomMissed
                 ? say("met, {}", "충족, {}", violations_of(teller, o))
                 : say("mostly met, but {}", "대체로 충족, 단 {}", violations_of(teller, o))) +
                doubt,
            is_good ? Tone::good : Tone::warm};
  }
  if (missed >= kSeldomMissed)
    return {{}, say("met in {}", "{} 충족", odds_of(teller, 1.0 - missed)) + doubt, Tone::warm};
  if (o.met.low < 0.95) {
    return {{},
            say("met, but in only {0}", "충족, 단 실행이 {1}회뿐",
                counted(teller.report.outcome.summary.runs, "run"),
                teller.report.outcome.summary.runs) +
                doubt,
            Tone::warm};
  }
  return {{}, say("met", "충족") + doubt, doubt.empty() ? Tone::good : Tone::warm};
}

SummaryLine line_of(const Teller& teller, const ObjectiveEstimate& o) {
  SummaryLine line = judged(teller, o);
  line.text = target_of(teller, o) + ": " + line.text;
  return line;
}

/// Which services miss an objective, and which meet all of theirs.
SummaryLines by_whom(const Teller& teller) {
  std::map<std::string, Tone> tones;
  for (const ObjectiveEstimate& o : teller.estimates.objectives) {
    if (is_of_a_service(o)) tones[o.of] = std::max(tones[o.of], line_of(teller, o).tone);
  }
  std::map<Tone, std::vector<std::string>> names;
  for (const ServiceEstimates* const s : teller.services) names[tones[s->name]].push_back(s->name);
  std::vector<std::string> parts;
  Tone worst = Tone::plain;
  const auto add = [&](Tone tone, const char* english, const char* korean) {
    if (names[tone].empty()) return;
    parts.push_back(teller.say(english, korean, teller.say.names(names[tone])));
    worst = std::max(worst, tone);
  };
  add(Tone::bad, "MISSED by {}", "미달: {}");
  add(Tone::warm, teller.is_yearly() ? "met in most years by {}" : "met in most runs by {}",
      "대체로 충족: {}");
  add(Tone::good, "met by {}", "충족: {}");
  const ObjectiveEstimate* riskiest = nullptr;  // of the RTOs that are called met
  for (const ObjectiveEstimate& o : teller.estimates.objectives) {
    if (!is_of_a_service(o) || o.name != "rto_s" || tones[o.of] == Tone::bad) continue;
    if (riskiest == nullptr || o.met.value < riskiest->met.value) riskiest = &o;
  }
  if (riskiest != nullptr) {
    parts.push_back(teller.say("the RTO of {} is {}", "{} RTO: {}", riskiest->of,
                               violations_of(teller, *riskiest)));
  }
  return parts.empty() ? SummaryLines{} : SummaryLines{{{}, joined(parts, "; "), worst}};
}

}  // namespace

SummaryLine verdict_of(const Teller& teller, const ServiceEstimates& service) {
  SummaryLines all;
  for (const ObjectiveEstimate& o : teller.estimates.objectives) {
    if (is_of_a_service(o) && o.of == service.name) all.push_back(line_of(teller, o));
  }
  if (all.empty()) return {};
  constexpr std::size_t kWidest = 100;  // beyond which only the worst and the missed ones are told
  std::ranges::stable_sort(all, std::greater<>(), &SummaryLine::tone);
  while (all.size() > 1 && all.back().tone != Tone::bad &&
         columns(joined(all, ". ", &SummaryLine::text)) > kWidest)
    all.pop_back();
  return {{}, joined(all, ". ", &SummaryLine::text), all.front().tone};
}

std::vector<ObjectiveVerdict> verdicts_on(const Teller& teller, const ServiceEstimates& service) {
  const std::vector<ObjectiveEstimate>& all = teller.estimates.objectives;
  std::vector<ObjectiveVerdict> verdicts;
  for (const ObjectiveEstimate& o : all) {
    const bool has_own = o.of.empty() && std::ranges::any_of(all, [&](const auto& other) {
                           return other.name == o.name && is_of_a_service(other);
                         });
    if (has_own || (is_of_a_service(o) && o.of != service.name)) continue;
    const std::string objective = target_of(teller, o);
    const SummaryLine line = line_of(teller, o);
    verdicts.push_back({objective, line.text.substr(objective.size() + 2), line.tone});
  }
  std::ranges::stable_sort(verdicts, std::greater<>(), &ObjectiveVerdict::tone);
  return verdicts;
}

SummaryLines verdict_lines(const Teller& teller) {
  const std::vector<ObjectiveEstimate>& objectives = teller.estimates.objectives;
  const bool is_one = teller.services.size() == 1;
  SummaryLines lines = is_one ? SummaryLines{} : by_whom(teller);
  const Tone of_services = lines.empty() ? Tone::plain : lines.front().tone;
  std::vector<std::string> met;
  for (const ObjectiveEstimate& o : objectives) {
    const bool has_own = o.of.empty() && std::ranges::any_of(objectives, [&](const auto& other) {
                           return other.name == o.name && is_of_a_service(other);
                         });
    if (is_one ? has_own : is_of_a_service(o)) continue;
    SummaryLine line = line_of(teller, o);
    // Each service may meet it in most runs, and not all in the same ones.
    if (has_own && (line.tone != Tone::bad || of_services == Tone::bad)) continue;
    if (has_own) {
      line.text =
          teller.say("All services in the same run, ", "모든 서비스 동시 기준, ") + line.text;
    }
    line.tone == Tone::good ? met.push_back(line.text) : lines.push_back(line);
  }
  std::ranges::stable_sort(lines, std::greater<>(), &SummaryLine::tone);
  if (!met.empty()) lines.push_back({{}, joined(met, ". "), Tone::good});
  if (lines.empty()) {
    lines.push_back(
        {{},
         teller.say("None. To state one, add to the file: objectives: {{availability: 99.9 %}}",
                    "없음. 예: objectives: {{availability: 99.9 %}}"),
         Tone::plain,
         true});
  }
  for (SummaryLine& line : lines) line.label = teller.say("Objectives", "목표");
  return lines;
}

}  // namespace nines::cli
