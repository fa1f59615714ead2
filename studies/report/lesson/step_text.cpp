#include "studies/report/lesson/step_text.hpp"

#include <algorithm>
#include <cctype>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "studies/teaching/lesson/schema.hpp"
#include "studies/teaching/playback/situation.hpp"

namespace nines::report {
namespace {

std::string component_list(const Localiser& i18n, std::vector<std::string> names) {
  for (std::string& name : names) name = strip_failure_domain_prefix(name);
  return names.empty() ? i18n("none") : i18n.join_names(names, 8);
}

/// Formats an availability in %, with 2 or 3 digits after the leading nines and no trailing zeros.
std::string availability_text(const Localiser& i18n, double share, double half_width) {
  std::string digits =
      share < 1.0 ? format_percent_digits(share, std::max(half_width, 0.05 * (1.0 - share)))
                  : "100";
  if (digits.contains('.')) digits.erase(digits.find_last_not_of('0') + 1);
  if (digits.ends_with('.')) digits.pop_back();
  return i18n("{} %", digits);
}

}  // namespace

Language detect_language(const Lesson& lesson) {
  // In UTF-8, a Hangul syllable starts with a byte from 0xEA to 0xED.
  const auto is_hangul = [](unsigned char c) { return c >= 0xEA && c <= 0xED; };
  return std::ranges::any_of(lesson.title, is_hangul) ? Language::korean : Language::english;
}

std::string escape_all_punctuation(const std::string& text) {
  std::string out;
  for (const char c : text) {
    if (std::ispunct(static_cast<unsigned char>(c)) != 0) out += '\\';
    out += c == '\n' ? ' ' : c;
  }
  return out;
}

std::string LessonStepFormatter::price_text(double amount) const {
  return report::format_money(amount) + " " + step_.design->topology->costs.currency;
}

std::string LessonStepFormatter::metric_text(const std::string& metric,
                                             const LessonStepResult& result) const {
  if (metric == "names") return component_list(i18n_, result.weak_point_names);
  if (!result.metrics.contains(metric)) return "?";
  const double value = result.metrics.at(metric);
  if (metric == "availability") {
    const Estimate availability = result.simulated_availability.value_or(Estimate{0.0, 0.0, 0.0});
    const double half_width = step_.action == StepAction::simulate
                                  ? 0.3 * (1.0 - value)
                                  : (availability.high - availability.low) / 2;
    return availability_text(i18n_, value, half_width);
  }
  if (metric == "downtime_change") {
    return value < 0 ? i18n_("{} less", i18n_.duration(-value))
                     : i18n_.in_context("downtime change")("{} more", i18n_.duration(value));
  }
  if (metric == "lost_change") {
    return value > 0 ? i18n_.in_context("writes")("{} more", format_number(value))
                     : i18n_("{} fewer", format_number(std::abs(value)));
  }
  if (std::isinf(value)) {
    return metric == "outage"            ? i18n_("as long as the repair takes")
           : metric == "failed_requests" ? i18n_("ever more")
                                         : i18n_("infinite");
  }
  if (metric == "price") return price_text(value);
  if (metric == "nines") return fmt::format("{:.2f}", value);
  if (metric == "nines_gained") return fmt::format("{:.1f}", value + 0.0);
  if (metric == "lost_writes" || metric == "failed_requests")
    return format_integer(static_cast<std::uint64_t>(std::llround(value)));
  return find_lesson_metric(metric)->unit == LessonMetric::Unit::duration ? i18n_.duration(value)
                                                                          : format_number(value);
}

std::string LessonStepFormatter::explanation_markdown(const LessonStepResult& result) const {
  // Round the figures of a run as the results beside the explanation do.
  const auto value_text = [&](const std::string& metric) {
    if (metric == "downtime" && result.simulated_downtime_s && result.metrics.at(metric) > 0)
      return mean_downtime_text(i18n_, *result.simulated_downtime_s);
    if (metric == "lost_a_year" && result.metrics.contains(metric) && result.metrics.at(metric) > 0)
      return format_two_significant_digits(result.metrics.at(metric));
    return metric_text(metric, result);
  };
  std::string text = result.no_failure_injected ? "" : step_.explanation;
  for (const LessonMetric& definition : lesson_metrics()) {
    const std::string placeholder = fmt::format("{{{}}}", definition.name);
    for (std::size_t at = 0; (at = text.find(placeholder, at)) != std::string::npos;) {
      const std::string value = value_text(definition.name);
      text.replace(at, placeholder.size(), value);
      at += value.size();
    }
  }
  return text;
}

std::string LessonStepFormatter::result_text(const LessonStepResult& result) const {
  const auto value_of = [&](const char* metric) { return metric_text(metric, result); };
  if (result.no_failure_injected) {
    return i18n_("no failure was injected, because none of these components was up");
  }
  switch (step_.action) {
    case StepAction::show_spofs:
      return i18n_("single points of failure: {}", value_of("names"));
    case StepAction::find_exercise:
      return value_of("names");
    case StepAction::inject_failures:
      return i18n_("after {}: {}", failure_text(),
                   result.metrics.at("outage") == 0 ? i18n_("no outage")
                   : std::isinf(result.metrics.at("outage"))
                       ? i18n_("down until repaired")
                       : i18n_("down for {}", value_of("outage"))) +
             (step_.grading_metric == "serving"
                  ? i18n_("; members serving requests: {}", value_of("serving"))
              : result.metrics.at("lost_writes") > 0
                  ? i18n_("; lost writes: {}", value_of("lost_writes"))
              : result.metrics.at("outage") == 0 && result.metrics.at("failed_requests") >= 0.5
                  ? i18n_("; failed requests: {}", value_of("failed_requests"))
                  : "");
    case StepAction::compare:
      return i18n_("the second design has {} times the downtime and {} times as many outages",
                   value_of("downtime_ratio"), value_of("outages_ratio"));
    case StepAction::none:
      return {};
    default:
      if (!result.metrics.contains("downtime")) return {};
      return i18n_("availability {}, downtime {} per year", value_of("availability"),
                   value_of("downtime")) +
             (step_.grading_metric == "outages"
                  ? i18n_(", outages per year: {}", value_of("outages"))
              : step_.grading_metric == "lost_a_year"
                  ? i18n_(", lost writes per year: {}", value_of("lost_a_year"))
              : step_.grading_metric == "nines" ? i18n_(", {} nines", value_of("nines"))
              : step_.grading_metric.starts_with("mt")
                  ? fmt::format(", MTBF {}, MTTR {}", value_of("mtbf"), value_of("mttr"))
                  : "");
  }
}

std::string LessonStepFormatter::solution_text(const LessonStepResult& result) const {
  if (step_.action == StepAction::find_exercise) return metric_text("names", result);
  if (step_.action == StepAction::calculation_exercise) {
    const double hours = result.metrics.at(step_.grading_metric) / 3600.0;
    return metric_text(step_.grading_metric, result) +
           (hours >= 24 && std::isfinite(hours) ? i18n_(" ({} h)", format_number(hours)) : "");
  }
  std::vector<std::string> correct_answers;
  for (std::size_t i = 0; i < step_.answers.size(); ++i) {
    if (is_correct_answer(step_, i, result)) correct_answers.push_back(step_.answers[i].text);
  }
  return join(correct_answers, " / ");
}

std::string LessonStepFormatter::answer_text(const StudentStepAttempt& attempt,
                                             const Grade& grade) const {
  if (attempt.answer_index) return step_.answers[*attempt.answer_index].text;
  if (attempt.submission_count == 0) return {};
  if (step_.action == StepAction::find_exercise)
    return component_list(i18n_, attempt.selected_names);
  if (step_.action == StepAction::calculation_exercise) return attempt.entered_answer_text;
  if (grade.chosen_fix) return step_.fixes[*grade.chosen_fix].text;
  if (!grade.result.metrics.contains("parts")) return i18n_("a design");
  const auto parts = static_cast<std::uint64_t>(grade.result.metrics.at("parts"));
  return i18n_("a design with {}", format_count(parts, "component"), parts);
}

std::string LessonStepFormatter::checks_and_hints_text(const StudentStepAttempt& attempt) const {
  std::vector<std::string> all;
  if (attempt.submission_count > 0) {
    all.push_back(i18n_.in_context("checks")("{}", format_count(attempt.submission_count, "check"),
                                             attempt.submission_count));
  }
  if (attempt.hints_shown > 0) {
    all.push_back(i18n_.in_context("hints")("{}", format_count(attempt.hints_shown, "hint"),
                                            attempt.hints_shown));
  }
  if (attempt.saw_solution) all.push_back(i18n_("solution viewed"));
  return join(all, ", ");
}

std::string LessonStepFormatter::rule_violation_text(
    const DesignExerciseViolation& violation) const {
  const std::string& name = violation.offending_item_name;
  switch (violation.kind) {
    case DesignExerciseViolation::Kind::unlike_given_component:
      return i18n_("{} matches no original component: duplicate one and keep its settings", name);
    case DesignExerciseViolation::Kind::different_groups:
      return i18n_("{} must be in the same groups as the original component", name);
    case DesignExerciseViolation::Kind::different_dependencies:
      return i18n_("{} must have the same dependencies as the original component", name);
    case DesignExerciseViolation::Kind::fewer_domains:
      return i18n_("{} must be in as many failure domains as the original component", name);
    case DesignExerciseViolation::Kind::missing_link:
      return i18n_("{} must have a link, like the original component", name);
    case DesignExerciseViolation::Kind::unlike_given_link:
      return i18n_("link {} matches no link in the starting design", name);
    case DesignExerciseViolation::Kind::value_out_of_range:
      return i18n_("value outside the allowed range: {}", name);
    case DesignExerciseViolation::Kind::changed_entry:
      break;
  }
  return i18n_("'{}' must be the same as in the starting design", name);
}

std::string LessonStepFormatter::failure_text() const {
  std::vector<std::string> events;
  for (const Cause& cause : step_.failure.causes)
    events.push_back(i18n_(describe_injection({0.0, cause})));
  return component_list(i18n_, events);
}

std::string LessonStepFormatter::failure_limit_text(const std::string& metric, double limit) const {
  const std::string most = metric_text(metric, {{{metric, limit}}});
  if (metric == "serving") return i18n_("At most {} active after the failure", most);
  if (metric == "outage")
    return limit == 0 ? i18n_("No outage in the failure") : i18n_("Down for at most {}", most);
  if (metric == "lost_writes")
    return limit == 0 ? i18n_("No write lost") : i18n_("At most {} writes lost", most);
  return i18n_("At most {} failed requests", most);
}

std::vector<LessonStepFormatter::GoalLine> LessonStepFormatter::design_goal_lines(
    const Grade* grade) const {
  std::vector<GoalLine> lines;
  const DesignGoals& goals = step_.goals;
  const auto add = [&](const char* metric, std::string text, const char* current_metric) {
    if (grade == nullptr || !grade->is_met_by_goal.contains(metric)) return lines.push_back({text});
    const LessonStepResult& result = grade->result;
    const bool is_met = grade->is_met_by_goal.at(metric);
    if (current_metric != nullptr) {
      const bool is_endless =
          std::string_view(metric) == "outage" && std::isinf(result.metrics.at(metric));
      text += i18n_("; now {}", is_endless ? i18n_("down until repaired")
                                           : metric_text(current_metric, result));
    }
    if (result.simulated_availability && std::string_view(metric) == "availability") {
      const double target = goals.min_availability.value_or(0.0);
      text += result.simulated_availability->low < target &&
                      target < result.simulated_availability->high
                  ? i18n_(" (simulated, within the margin of error)")
                  : i18n_(" (simulated)");
    }
    lines.push_back({text, is_met});
  };
  if (goals.min_availability) {
    add("availability",
        i18n_("At least {} available", i18n_.exact_percent(*goals.min_availability)),
        "availability");
  }
  if (goals.max_spofs) {
    const auto max_count = static_cast<std::uint64_t>(*goals.max_spofs);
    add("points",
        max_count == 0
            ? i18n_("No single point of failure")
            : i18n_("At most {} of failure", format_count(max_count, "single point"), max_count),
        grade != nullptr && grade->result.weak_point_names.empty() ? nullptr : "names");
  }
  if (goals.max_components) {
    const auto max_count = static_cast<std::uint64_t>(*goals.max_components);
    add("parts", i18n_("At most {}", format_count(max_count, "component"), max_count), "parts");
  }
  if (goals.budget) add("price", i18n_("Cost at most {}", price_text(*goals.budget)), "price");
  for (const auto& [metric, limit] : goals.failure_limits) {
    const bool is_zero = grade != nullptr && grade->result.metrics.contains(metric) &&
                         grade->result.metrics.at(metric) == 0;
    add(metric.c_str(), failure_limit_text(metric, limit), is_zero ? nullptr : metric.c_str());
  }
  if (grade != nullptr && grade->rule_violation)
    lines.push_back({rule_violation_text(*grade->rule_violation), false});
  if (grade != nullptr && !grade->load_error.empty()) {
    lines.push_back({i18n_("The design is invalid: ") + i18n_(grade->load_error), false});
  }
  return lines;
}

std::string LessonStepFormatter::task_text() const {
  const std::string& metric = step_.grading_metric;
  if (step_.action == StepAction::find_exercise) {
    return metric == kFindSpofs ? i18n_("Select all single points of failure")
           : metric == kFindLargestCause
               ? i18n_("Select the component that causes the most downtime")
               : i18n_("Select the weak points");
  }
  return metric == "availability" ? i18n_("Calculate the availability")
         : metric == "downtime"   ? i18n_("Calculate the downtime per year")
         : metric == "mtbf"       ? i18n_("Calculate the mean uptime between outages (MTBF)")
                                  : i18n_("Calculate the mean outage duration (MTTR)");
}

std::string LessonStepFormatter::wrong_selection_feedback(const Grade& grade) const {
  if (!grade.wrong_selections.empty()) {
    return i18n_("{} should not be selected", component_list(i18n_, grade.wrong_selections));
  }
  return i18n_("{} more to find", grade.missed_selection_count);
}

std::string LessonStepFormatter::wrong_calculation_feedback(const Grade& grade) const {
  if (!grade.entered_value) {
    return step_.grading_metric == "availability"
               ? i18n_("enter a percentage, such as 99.5 %")
               : i18n_("enter a time with a unit, such as 2.5 h");
  }
  const double value = grade.result.metrics.at(step_.grading_metric);
  if (step_.grading_metric == "availability" &&
      std::abs(*grade.entered_value - value) < 0.25 * (1.0 - value))
    return i18n_("close, but more digits are needed");
  return *grade.entered_value > value ? i18n_("too high") : i18n_("too low");
}

std::vector<LessonStepFormatter::GoalLine> LessonStepFormatter::goal_lines(
    const Grade* grade) const {
  if (step_.action == StepAction::design_exercise) return design_goal_lines(grade);
  if (!is_exercise(step_.action)) return {};
  if (grade == nullptr) return {{task_text()}};
  return {{task_text() + ": " +
               (grade->is_correct                           ? solution_text(grade->result)
                : step_.action == StepAction::find_exercise ? wrong_selection_feedback(*grade)
                                                            : wrong_calculation_feedback(*grade)),
           grade->is_correct}};
}

}  // namespace nines::report
