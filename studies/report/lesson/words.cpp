#include "studies/report/lesson/words.hpp"

#include <algorithm>
#include <cctype>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/lesson/record.hpp"
#include "studies/report/text.hpp"

namespace nines::cli {
namespace {

std::string part_names(const Wording& say, std::vector<std::string> names) {
  for (std::string& name : names) name = without_domain(name);
  return names.empty() ? say("none", "없음") : say.names(names, 8);
}

/// With three digits of the unavailability, and no zeros at the end.
std::string availability_text(const Wording& say, double share, double half_width) {
  std::string digits =
      share < 1.0 ? percent(share, std::max(half_width, 0.05 * (1.0 - share))) : "100";
  if (digits.find('.') != std::string::npos) digits.erase(digits.find_last_not_of('0') + 1);
  if (digits.ends_with('.')) digits.pop_back();
  return say("{} %", "{}%", digits);
}

}  // namespace

Language language_of(const Lesson& lesson) {
  // The syllables of Hangul begin with these bytes in UTF-8.
  const auto is_hangul = [](unsigned char c) { return c >= 0xEA && c <= 0xED; };
  return std::ranges::any_of(lesson.title, is_hangul) ? Language::korean : Language::english;
}

std::string in_markdown(const std::string& text) {
  std::string out;
  for (const char c : text) {
    if (std::ispunct(static_cast<unsigned char>(c)) != 0) out += '\\';
    out += c == '\n' ? ' ' : c;
  }
  return out;
}

std::string LessonWords::money(double amount) const {
  return cli::money(amount) + " " + step_.design->topology->costs.currency;
}

std::string LessonWords::figure(const std::string& word, const Seen& seen) const {
  if (word == "names") return part_names(say_, seen.names);
  if (!seen.numbers.contains(word)) return "?";
  const double value = seen.numbers.at(word);
  if (word == "availability") {
    const Estimate range = seen.simulated.value_or(Estimate{0.0, 0.0, 0.0});
    const double noise =
        step_.deed == Deed::run ? 0.3 * (1.0 - value) : (range.high - range.low) / 2;
    return availability_text(say_, value, noise);
  }
  if (word == "downtime_change") {
    return value < 0 ? say_("{} less", "{} 줄어듭니다", say_.time(-value))
                     : say_("{} more", "{} 늘어납니다", say_.time(value));
  }
  if (word == "lost_change") {
    return value > 0 ? say_("{} more", "{}건 늘어납니다", number(value))
                     : say_("{} fewer", "{}건 줄어듭니다", number(std::abs(value)));
  }
  if (std::isinf(value)) {
    return word == "outage" ? say_("as long as the repair", "수리가 끝날 때까지")
                            : say_("no bound", "무한대");
  }
  if (word == "price") return money(value);
  if (word == "nines") return fmt::format("{:.2f}", value);
  if (word == "nines_gained") return fmt::format("{:.1f}", value + 0.0);
  if (word == "lost_writes") return grouped(static_cast<std::uint64_t>(std::llround(value)));
  return lesson_figure(word)->unit == LessonFigure::Unit::time ? say_.time(value) : number(value);
}

std::string LessonWords::explanation(const Seen& seen) const {
  std::string text = seen.is_nothing ? "" : step_.explanation;
  for (const LessonFigure& one : lesson_figures()) {
    const std::string name = fmt::format("{{{}}}", one.word);
    for (std::size_t at = 0; (at = text.find(name, at)) != std::string::npos;) {
      const std::string value = figure(one.word, seen);
      text.replace(at, name.size(), value);
      at += value.size();
    }
  }
  return text;
}

std::string LessonWords::shown(const Seen& seen) const {
  const auto of = [&](const char* word) { return figure(word, seen); };
  if (seen.is_nothing) {
    return say_("none of these parts was up, so nothing has failed",
                "동작 중인 구성 요소가 없어 고장이 나지 않았음");
  }
  switch (step_.deed) {
    case Deed::points:
      return say_("single points of failure: {}", "단일 장애점: {}", of("names"));
    case Deed::find:
      return of("names");
    case Deed::fail:
      return say_("after the failure of {}: {}", "{} 고장: {}", part_names(say_, step_.parts),
                  seen.numbers.at("outage") == 0 ? say_("no outage", "중단 없음")
                  : std::isinf(seen.numbers.at("outage"))
                      ? say_("down until a repair", "수리할 때까지 중단")
                      : say_("down for {}", "{} 동안 중단", of("outage"))) +
             (step_.judged_by == "serving"
                  ? say_("; members that serve: {}", ", 서비스 중인 구성원 {}개", of("serving"))
              : seen.numbers.at("lost_writes") > 0
                  ? say_("; {} writes lost", ", 쓰기 {}건 유실", of("lost_writes"))
                  : "");
    case Deed::compare:
      return say_("the second design has {} times the downtime, and {} times the outages",
                  "두 번째 설계의 중단 시간은 {}배, 장애 횟수는 {}배", of("downtime_ratio"),
                  of("outages_ratio"));
    case Deed::none:
      return {};
    default:
      if (!seen.numbers.contains("downtime")) return {};
      return say_("availability {}, down {} a year", "가용성 {}, 연간 중단 시간 {}",
                  of("availability"), of("downtime")) +
             (step_.judged_by == "outages" ? say_(", {} outages", ", 장애 {}회", of("outages"))
              : step_.judged_by == "lost_a_year"
                  ? say_(", {} writes lost", ", 쓰기 {}건 유실", of("lost_a_year"))
              : step_.judged_by == "nines" ? say_(", {} nines", ", {} 나인", of("nines"))
              : step_.judged_by.starts_with("mt")
                  ? fmt::format(", MTBF {}, MTTR {}", of("mtbf"), of("mttr"))
                  : "");
  }
}

std::string LessonWords::solution(const Seen& seen) const {
  if (step_.deed == Deed::find) return figure("names", seen);
  if (step_.deed == Deed::calculate) {
    const double hours = seen.numbers.at(step_.judged_by) / 3600.0;
    return figure(step_.judged_by, seen) +
           (hours >= 24 && std::isfinite(hours) ? say_(" ({} h)", " ({}시간)", number(hours)) : "");
  }
  std::vector<std::string> right;
  for (std::size_t i = 0; i < step_.answers.size(); ++i) {
    if (is_right(step_, i, seen)) right.push_back(step_.answers[i].text);
  }
  return joined(right, " / ");
}

std::string LessonWords::answered(const Attempt& attempt, const Marking& marking) const {
  if (attempt.answer) return step_.answers[*attempt.answer].text;
  if (attempt.checks == 0) return {};
  if (step_.deed == Deed::find) return part_names(say_, attempt.found);
  if (step_.deed == Deed::calculate) return attempt.typed;
  if (!marking.seen.numbers.contains("parts")) return say_("a design", "설계");
  const auto parts = static_cast<std::uint64_t>(marking.seen.numbers.at("parts"));
  return say_("a design of {}", "구성 요소 {1}개의 설계", counted(parts, "part"), parts);
}

std::string LessonWords::effort(const Attempt& attempt) const {
  std::vector<std::string> all;
  if (attempt.checks > 0)
    all.push_back(say_("{}", "채점 {1}회", counted(attempt.checks, "check"), attempt.checks));
  if (attempt.hints > 0)
    all.push_back(say_("{}", "힌트 {1}개", counted(attempt.hints, "hint"), attempt.hints));
  if (attempt.saw_solution) all.push_back(say_("solution shown", "정답을 봄"));
  return joined(all, ", ");
}

std::string LessonWords::departure(const Departure& departure) const {
  const std::string& name = departure.name;
  switch (departure.kind) {
    case Departure::Kind::other_part:
      return say_("{} is unlike each given part: double a given one, and keep its figures",
                  "{}: 주어진 구성 요소와 다름. 주어진 것을 이중화하고 수치는 그대로 두세요.",
                  name);
    case Departure::Kind::other_groups:
      return say_("{} must be in the same groups as the given part",
                  "{}: 주어진 구성 요소와 같은 그룹에 있어야 함", name);
    case Departure::Kind::other_needs:
      return say_("{} must need what the given part needs",
                  "{}: 주어진 구성 요소와 의존 대상이 같아야 함", name);
    case Departure::Kind::fewer_domains:
      return say_("{} must be in a failure domain, as the given part is",
                  "{}: 주어진 구성 요소처럼 장애 도메인 안에 있어야 함", name);
    case Departure::Kind::unlinked:
      return say_("{} needs a link, as the given part has one",
                  "{}: 주어진 구성 요소처럼 링크가 있어야 함", name);
    case Departure::Kind::other_link:
      return say_("the link {} is unlike each given link", "{}: 주어진 링크와 다름", name);
    case Departure::Kind::beyond_limit:
      return say_("the limits are {}", "허용 범위: {}", name);
    case Departure::Kind::other_entry:
      break;
  }
  return say_("'{}' must be as in the given design", "'{}' 항목은 주어진 설계와 같아야 함", name);
}

std::vector<LessonWords::Line> LessonWords::design_goals(const Marking* marking) const {
  std::vector<Line> lines;
  const DesignGoals& goals = step_.goals;
  const auto add = [&](const char* word, std::string text, const char* has) {
    if (marking == nullptr || !marking->met.contains(word)) return lines.push_back({text});
    const Seen& seen = marking->seen;
    const bool is_met = marking->met.at(word);
    if (has != nullptr) text += say_("; now {}", ", 현재 {}", figure(has, seen));
    if (seen.simulated && std::string_view(word) == "availability") {
      const double target = goals.availability.value_or(0.0);
      text += seen.simulated->low < target && target < seen.simulated->high
                  ? say_(" (simulated, too close to be sure)", " (시뮬레이션, 오차 범위 안)")
                  : say_(" (simulated)", " (시뮬레이션)");
    }
    lines.push_back({text, is_met});
  };
  if (goals.availability) {
    add("availability",
        say_("At least {} available", "가용성 {} 이상", say_.target(*goals.availability)),
        "availability");
  }
  if (goals.most_points) {
    const auto most = static_cast<std::uint64_t>(*goals.most_points);
    add("points",
        most == 0 ? say_("No single point of failure", "단일 장애점 없음")
                  : say_("At most {} of failure", "단일 장애점 {1}개 이하",
                         counted(most, "single point"), most),
        marking != nullptr && marking->seen.names.empty() ? nullptr : "names");
  }
  if (goals.most_parts) {
    const auto most = static_cast<std::uint64_t>(*goals.most_parts);
    add("parts", say_("At most {}", "구성 요소 {1}개 이하", counted(most, "part"), most), "parts");
  }
  if (goals.budget) add("price", say_("At most {}", "비용 {} 이하", money(*goals.budget)), "price");
  if (marking != nullptr && marking->departure)
    lines.push_back({departure(*marking->departure), false});
  if (marking != nullptr && !marking->problem.empty()) {
    lines.push_back(
        {say_("The design does not work: ", "설계가 동작하지 않음: ") + marking->problem, false});
  }
  return lines;
}

std::string LessonWords::task() const {
  const std::string& asked = step_.judged_by;
  if (step_.deed == Deed::find) {
    return asked == kFindPoints
               ? say_("Select all single points of failure", "단일 장애점 모두 선택하기")
           : asked == kFindCause ? say_("Select the part that causes the most downtime",
                                        "중단 시간의 가장 큰 원인 선택하기")
                                 : say_("Select the fault", "잘못된 곳 선택하기");
  }
  return asked == "availability" ? say_("Calculate the availability", "가용성 계산하기")
         : asked == "downtime" ? say_("Calculate the downtime of a year", "연간 중단 시간 계산하기")
         : asked == "mtbf" ? say_("Calculate the mean time up between two outages (MTBF)",
                                  "평균 장애 간격(MTBF) 계산하기")
                           : say_("Calculate the mean length of an outage (MTTR)",
                                  "평균 장애 지속 시간(MTTR) 계산하기");
}

std::string LessonWords::fault_verdict(const Marking& marking) const {
  if (!marking.wrong.empty())
    return say_("it is not {}", "{} 아님", part_names(say_, marking.wrong));
  return say_("{} more to find", "{}개 더 있음", marking.missing);
}

std::string LessonWords::figure_verdict(const Marking& marking) const {
  if (!marking.typed) {
    return step_.judged_by == "availability"
               ? say_("write it like 99.5 %", "99.5%처럼 쓰세요.")
               : say_("write it with a unit, like 2.5 h", "2.5시간처럼 단위와 함께 쓰세요.");
  }
  const double value = marking.seen.numbers.at(step_.judged_by);
  if (step_.judged_by == "availability" && std::abs(*marking.typed - value) < 0.25 * (1.0 - value))
    return say_("close, but more digits are needed", "비슷하지만 자릿수가 더 필요함");
  return *marking.typed > value ? say_("too high", "너무 큼") : say_("too low", "너무 작음");
}

std::vector<LessonWords::Line> LessonWords::goals(const Marking* marking) const {
  if (step_.deed == Deed::design) return design_goals(marking);
  if (!is_exercise(step_.deed)) return {};
  if (marking == nullptr) return {{task()}};
  return {{task() + ": " +
               (marking->is_right          ? solution(marking->seen)
                : step_.deed == Deed::find ? fault_verdict(*marking)
                                           : figure_verdict(*marking)),
           marking->is_right}};
}

}  // namespace nines::cli
