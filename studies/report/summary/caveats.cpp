// What a result must not be taken for: warnings, what was left out, and what it rests on.
#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/teller.hpp"
#include "studies/run/stopping.hpp"
#include "studies/study/bottleneck.hpp"
#include "studies/study/sensitivity.hpp"
#include "topologies/structure/blind_spots.hpp"

namespace nines::cli {
namespace {

std::string warning_text(const Wording& say, const SeldomSeen& warning) {
  const std::string cause = blamed_name(warning.names);
  const bool is_of_losses = nines::is_of_losses(warning.measure);
  const std::string figure = is_of_losses ? say("losses", "데이터 손실")
                             : warning.measure == "unavailability"
                                 ? say("downtime", "중단 시간")
                                 : say("failed requests", "요청 실패");
  if (warning.reason == SeldomSeen::Reason::not_sampled) {
    return say("Sampled too rarely: {}. The range of the {} includes its possible harm",
               "표본이 부족함: {}. {}의 범위에 가능한 피해를 포함함", cause, figure);
  }
  if (warning.reason == SeldomSeen::Reason::disagreement) {
    return say(
        "Plain runs and rare-event sampling disagree on {}. The range of the {} spans both",
        "일반 실행과 희귀 이벤트 표본 추출의 결과가 다름: {}. {}의 범위는 두 결과를 모두 포함함",
        cause, figure);
  }
  if (is_of_losses) {
    return say(
        "Rare, large losses of {} may be missing, so that their range is too narrow: simulate more "
        "runs",
        "{}의 드물고 큰 손실이 빠져 범위가 너무 좁을 수 있음: 실행 횟수를 늘리세요", cause);
  }
  return say(
      "Rare, long outages may be missing ({}), so that the range is too narrow: simulate more runs",
      "드물고 긴 장애({})가 빠져 범위가 너무 좁을 수 있음: 실행 횟수를 늘리세요", cause);
}

/// Why the runs tell less than they seem to; empty: they do not.
std::string weakness_of_runs(const Teller& teller) {
  const Wording& say = teller.say;
  const StoppedBy stopped_by = teller.report.outcome.stopped_by;
  if (stopped_by == StoppedBy::interrupt)
    return say("Interrupted: partial result", "중간에 정지됨: 부분 결과");
  std::vector<std::string> parts;
  if (stopped_by == StoppedBy::time)
    parts.push_back(say("Stopped by --time-limit", "--time-limit에 도달해 정지됨"));
  if (teller.report.campaign.precision && stopped_by != StoppedBy::precision) {
    parts.push_back(say("--precision was not reached", "--precision에 도달하지 못함"));
  }
  std::vector<SeldomSeen> of_outages;
  for (const ServiceEstimates* const s : teller.services)
    of_outages.insert(of_outages.end(), s->seldom.begin(), s->seldom.end());
  if (!of_outages.empty()) {
    parts.push_back(warning_text(say, of_outages.front()));
  } else if (std::ranges::any_of(teller.services,
                                 [](const auto* s) { return is_too_narrow(*s); })) {
    parts.push_back(say(
        "Rare, long outages may be missing, so that the range is too narrow: simulate more runs",
        "드물고 긴 장애가 빠져 범위가 너무 좁을 수 있음: 실행 횟수를 늘리세요"));
  }
  for (const GroupEstimates& group : teller.report.estimates.groups) {
    if (warnings_of(group).empty()) continue;
    parts.push_back(warning_text(say, warnings_of(group).front()));
    break;
  }
  return joined(parts, ". ");
}

std::string single_points(const Teller& teller) {
  std::vector<std::string> names;
  std::set<std::string> seen;
  for (const ServiceEstimates* const s : teller.services) {
    for (const std::string& name : single_points_of(*s)) {
      if (seen.insert(name).second) names.push_back(without_domain(name));
    }
  }
  if (names.empty()) return {};
  return teller.say("Single point{1} of failure: {0}", "단일 장애점(SPOF): {0}",
                    teller.say.names(names, 5), names.size() > 1 ? "s" : "");
}

std::string shortfall(const Teller& teller) {
  const auto found = shortfall_of(teller.report.topology, teller.report.campaign.horizon_s);
  if (!found) return {};
  const Wording& say = teller.say;
  const std::string when = found->without.empty() ? say("With everything up", "모두 정상이어도")
                                                  : say("Without {}", "{} 없이는", found->without);
  return say("{}, {} serves {} of {} requests/s", "{0} {1} 그룹이 초당 요청 {3}건 중 {2}건만 처리",
             when, found->left.group, number(found->left.capacity_per_s),
             number(found->left.load_per_s));
}

std::string without_common_cause(const Teller& teller, const BlindSpots& spots) {
  const Wording& say = teller.say;
  if (spots.nothing_fails_together) {
    return say("Common causes (rack, power, network, zone): nothing in this file fails together",
               "공통 원인(랙, 전원, 네트워크, 존): 모든 고장을 서로 독립으로 가정");
  }
  if (spots.independent.empty()) return {};
  const TopologyGroup& first = *spots.independent.front();
  std::vector<std::string> names;
  if (spots.independent.size() == 1 && first.members.size() == 2) {
    for (const Ref member : first.members) names.push_back(teller.report.topology.name_of(member));
    return say("A common cause for {}: they are assumed to fail independently",
               "{} 공통 원인: 서로 독립적으로 고장 난다고 가정", say.names(names));
  }
  for (const TopologyGroup* const group : spots.independent) names.push_back(group->whole_name());
  return say("Common causes within {}: members are assumed to fail independently",
             "{} 그룹 안의 공통 원인: 구성원이 독립적으로 고장 난다고 가정", say.names(names));
}

/// "3 from a source, 14 round numbers".
std::string origins_of(const Wording& say, const std::vector<InputEffect>& all) {
  const auto published = static_cast<std::size_t>(
      std::ranges::count_if(all, [](const auto& one) { return one.input.is_published(); }));
  const auto round = static_cast<std::size_t>(
      std::ranges::count_if(all, [](const auto& one) { return one.input.is_round(); }));
  std::vector<std::string> parts;
  if (published > 0) parts.push_back(say("{} with a source", "출처 있음 {}개", grouped(published)));
  if (round > 0) parts.push_back(say("{} marked as guessed", "어림값 {}개", grouped(round)));
  const std::size_t bare = all.size() - published - round;
  if (bare > 0) parts.push_back(say("{} of unstated origin", "출처 없음 {}개", grouped(bare)));
  return say("{}: {}", "수치 {2}개: {1}", counted(all.size(), "figure"), joined(parts, ", "),
             all.size());
}

/// "the repair time of server disk" of "server disk mttr".
std::string spoken_name(const Wording& say, const Input& input) {
  const std::string& key = input.parameter->key;
  const std::string name = input.name();
  const std::string whose = name.substr(0, name.rfind(' '));
  if (key == "mttr" || key == "time_to_repair")
    return say("the repair time of {}", "{} 수리 시간", whose);
  const bool is_rate = key == "mttf" || key == "afr" || key == "fit" || key == "time_to_failure";
  return is_rate ? say("the failure rate of {}", "{} 고장률", whose) : input.name();
}

/// Of the service that is down longest.
std::vector<std::string> weightiest_inputs(const Teller& teller,
                                           const std::vector<InputEffect>& all) {
  const ServiceDoubt* const doubt = teller.doubt_of(*teller.services.front());
  std::vector<std::string> names;
  if (doubt == nullptr) return names;
  for (const std::uint32_t place : doubt->matter_most) {
    const auto at =
        std::ranges::find(all, place, [](const auto& one) { return one.input.place.begin; });
    if (at != all.end()) names.push_back(spoken_name(teller.say, at->input));
  }
  return names;
}

}  // namespace

std::string scope_of(const Teller& teller) {
  const Wording& say = teller.say;
  const Happenings has = happenings_in(teller.report.topology);
  std::vector<std::string> all{say("failures", "고장")};
  const auto add = [&](bool is_there, const char* english, const char* korean) {
    if (is_there) all.push_back(say(english, korean));
  };
  add(has.releases, "releases", "배포");
  add(has.work, "planned work", "계획된 작업");
  add(has.mistakes, "mistakes", "작업 실수");
  add(has.surges, "load peaks", "부하 급증");
  add(has.growth, "growth", "부하 증가");
  add(has.experiments, "experiments", "실험");
  add(has.faults, "scripted faults", "지정된 고장");
  std::string text = all.size() == 1 ? say("unplanned failures only", "고장만 반영")
                                     : say("{}", "{} 반영", say.names(all, all.size()));
  if (teller.report.memoryless) text += say(", all times exponential", ", 모든 시간은 지수 분포");
  if (teller.report.campaign.steady_state) text += say(", in the steady state", ", 정상 상태");
  return text;
}

std::string unfinished_work(const Wording& say, const Estimates& estimates) {
  for (const GroupEstimates& group : estimates.groups) {
    for (const FigureEstimate& figure : group.figures) {
      if (figure.measure->key != "work_left_over_per_year" || figure.estimate.low < 1) continue;
      return say(
          "Work on {} is left over {:.0f} times a year; what is not done causes no downtime here",
          "{} 작업이 연간 {:.0f}번 끝나지 않음. 하지 않은 작업의 중단은 세지 않음", group.name,
          figure.estimate.value);
    }
  }
  return {};
}

SummaryLines warning_lines(const Teller& teller) {
  SummaryLines lines;
  for (const std::string& text :
       {weakness_of_runs(teller), single_points(teller), shortfall(teller),
        assumed_placement(teller.say, teller.report.topology),
        unfinished_work(teller.say, teller.report.estimates)}) {
    if (!text.empty()) lines.push_back({teller.say("Warning", "경고"), text, Tone::warm});
  }
  return lines;
}

SummaryLines left_out_lines(const Teller& teller) {
  const Wording& say = teller.say;
  const Topology& topology = teller.report.topology;
  const BlindSpots spots = blind_spots_of(topology);
  const Happenings has = happenings_in(topology);
  SummaryLines lines;
  const auto add = [&](const std::string& text) {
    if (!text.empty()) lines.push_back({say("Left out", "빠진 것"), text});
  };
  add(without_common_cause(teller, spots));
  if (!spots.never_fail.empty()) {
    add(say("Failures of {}: assumed never to happen", "{} 고장: 일어나지 않는다고 가정",
            say.names(spots.never_fail)));
  }
  if (!has.releases && !has.work) {
    add(has.mistakes
            ? say("Planned work, such as patches and releases", "패치, 배포 같은 계획된 작업")
            : say("Planned work, releases and mistakes, which cause most real outages",
                  "계획된 작업, 배포, 작업 실수: 실제 장애의 주된 원인"));
  }
  return lines;
}

SummaryLines input_lines(const Teller& teller) {
  const Wording& say = teller.say;
  const std::vector<InputEffect> all = inputs_of(teller.report.topology).effects;
  if (all.empty()) return {};
  const std::string label = say("Inputs", "입력값");
  const auto ranges = std::ranges::count_if(all, &InputEffect::has_range);
  const std::string origins = origins_of(say, all);
  if (ranges == 0) {
    return {{label, say("{}; how wrong they may be is not counted",
                        "{}; 입력값의 오차는 위 결과에 반영되지 않음", origins)}};
  }
  if (teller.report.doubt == nullptr) {
    return {{label,
             say("{}; the ranges of {} are not in this result: --input-uncertainty 60",
                 "{}; {}개의 범위는 반영되지 않음: --input-uncertainty 60", origins, ranges),
             Tone::warm}};
  }
  SummaryLines lines;
  const std::vector<std::string> most = weightiest_inputs(teller, all);
  if (teller.services.size() > 1) {
    lines.push_back(
        {label, say("The ranges above are 90 % ranges of the average, as the inputs are uncertain",
                    "위의 범위는 입력값의 불확실성을 반영한 평균의 90% 범위")});
    if (!most.empty()) {
      lines.push_back(
          {label, say("That of {} is wide mainly because of {}", "{} 범위의 주된 원인: {}",
                      teller.services.front()->name, say.names(most))});
    }
  } else if (!most.empty()) {
    lines.push_back({label, say("The range is wide mainly because of {}", "범위의 주된 원인: {}",
                                say.names(most))});
  }
  const auto exact = std::ssize(all) - ranges;
  lines.push_back(
      {label, exact == 0 ? say("{}; all have a range", "{}; 모두 범위 있음", origins)
                         : say("{}; {} without a range, taken as exact",
                               "{}; 범위가 없는 {}개의 오차는 반영되지 않음", origins, exact)});
  return lines;
}

}  // namespace nines::cli
