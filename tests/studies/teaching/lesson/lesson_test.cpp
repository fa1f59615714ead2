// Tests lessons without the GUI: validation, grading and homework.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "studies/report/lesson/sheets.hpp"
#include "studies/simulation/estimate/symmetric_shares.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/teaching/lesson/submissions.hpp"
#include "tests/support/program.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test::lesson_test {
namespace {

const std::atomic<bool> kNotCancelled{false};

constexpr const char* kOfficeYaml = R"(nines: 1
types:
  server: {failures: {any: {availability: 99 %, mttr: 4h}}, cost: {buy: 1000 EUR}}
domains:
  power: {failures: {cut: {availability: 99.99 %, mttr: 2h}}}
components:
  staff: {kind: client}
  switch: {kind: switch, domain: power, failures: {any: {availability: 99.9 %, mttr: 8h}}}
  web-[1..2]: {kind: node, type: server, domain: power}
links:
  uplink: {between: [staff, switch]}
  cable: {between: [switch, web-*]}
groups:
  web: {policy: active_active, members: web-*}
services:
  mail: {from: staff, through: web}
)";

std::string replace_first(std::string text, const std::string& from, const std::string& to) {
  const std::size_t at = text.find(from);
  EXPECT_NE(at, std::string::npos) << from;
  return text.replace(at, from.size(), to);
}

class Lessons : public testing::Test {
 protected:
  std::string write_file(const std::string& name, const std::string& text) const {
    std::ofstream(folder_ / name, std::ios::binary) << text;
    return folder_ / name;
  }
  /// Writes office.yaml and a lesson whose first step shows it. Returns the path of the lesson.
  std::string write_lesson(const std::string& steps_yaml) const {
    write_file("office.yaml", kOfficeYaml);
    return write_file(
        "lesson.yaml",
        "nines-lesson: 1\ntitle: Mail\nsteps:\n- {title: One, topology: office}\n" + steps_yaml);
  }
  LessonStep parse_step(const std::string& step_yaml) const {
    return read_lesson(write_lesson("- {title: Two, " + step_yaml + "}\n")).steps.back();
  }
  std::string step_errors(const std::string& step_yaml) const {
    try {
      parse_step(step_yaml);
    } catch (const std::invalid_argument& error) {
      return error.what();
    }
    return {};
  }
  TempDir folder_;
};

#define EXPECT_HAS(text, part) EXPECT_PRED_FORMAT2(testing::IsSubstring, part, text)

TEST_F(Lessons, StepCanInjectFailuresIntoDomainsLinksGroupsAndComponents) {
  const auto outage_s = [&](const char* keys) {
    return compute_step_result(parse_step(keys), kNotCancelled).metrics.at("outage");
  };
  for (const char* keys : {"fail: web-1", "fail: cable.web-1", "fail: [web-1, cable.web-1]"})
    EXPECT_EQ(outage_s(keys), 0.0) << keys;
  for (const char* keys :
       {"fail: power", "fail: 'domain:power'", "fail: uplink", "fail: cable", "fail: web",
        "fail: web-*", "fail: 'web-[1..2]'", "fail: [web-1, cable.web-2], apart: 1h"})
    EXPECT_TRUE(std::isinf(outage_s(keys))) << keys;
  const LessonStep staggered = parse_step("fail: [web-1, web-2], apart: 5s");
  const auto playback = play_script(*staggered.design->topology, staggered.failure);
  EXPECT_TRUE(playback->history(0).at(staggered.failure.start_s + 4.9).is_available);
  EXPECT_FALSE(playback->history(0).at(staggered.failure.start_s + 5.0).is_available);
}

TEST_F(Lessons, OfferedFixIsJudgedInTheEarlierFailureWhichThenStrikesAgain) {
  const Lesson lesson = read_lesson(write_lesson(R"(- {title: Break, fail: [web-1, web-2]}
- title: Fix
  design:
    when_broken: {outage: 1s}
    choices:
      - {text: Faster, set: {types.server.failures.any.mttr: 1h}}
      - {text: More, set: {components.web-3: {kind: node, type: server}}, right: true}
- {title: Again, again: true}
)"));
  const LessonStep& fix = lesson.steps[2];
  for (std::size_t i = 0; i < 2; ++i) {
    const Grade grade =
        grade_attempt(fix, {.design_yaml = fix.fixes[i].design->yaml}, kNotCancelled);
    EXPECT_EQ(grade.chosen_fix, i);
    EXPECT_EQ(grade.is_correct, i == 1);
  }
  EXPECT_EQ(lesson.steps[3].failure, lesson.steps[1].failure);
  EXPECT_EQ(compute_step_result(lesson.steps[3], kNotCancelled).metrics.at("outage"), 0.0);
}

TEST_F(Lessons, StepIsNotGradedIfNoFailureWasInjected) {
  const LessonStep absent_target = parse_step(
      "topology: aws-auto-scaling, fail: web-8, question: q, answers: [{text: a, right: true}]");
  const Grade grade = grade_attempt(absent_target, {.answer_index = 0}, kNotCancelled);
  EXPECT_TRUE(grade.result.no_failure_injected);
  EXPECT_FALSE(grade.is_correct);
  EXPECT_FALSE(counts_towards_score(absent_target, grade));
}

TEST_F(Lessons, InvalidStepsGetHelpfulErrors) {
  write_file("bad.yaml", replace_first(kOfficeYaml, "mttr: 4h", "mttr: 4 apples"));
  for (const auto& [keys, expected] : std::vector<std::pair<const char*, const char*>>{
           {"fail: webb-1", "did you mean 'web-1'?"},
           {"fail: [web-1, 'web-[2..3]']", "topology 'office' has nothing named 'web-3'"},
           {"fail: staff", "is a client"},
           {"fail: web-1, apart: 1s", "'apart' has no effect"},
           {"find: single_point", "did you mean 'single_points'?"},
           {"topology: ofice", "did you mean 'office'?"},
           {"topology: one-servr", "did you mean 'one-server'?"},
           {"topology: bad, run: true", "bad.yaml:3:"},
           {"compare_with: one-server", "has no service 'mail'"},
           {"run: true, points: true", "a step can have only one action"},
           {"run: true, judged_by: outage", "'outage' is only available in a step with 'fail'"},
           {"run: true, explanation: '{downtim}'", "did you mean 'downtime'?"},
           {"run: true, explanation: '{points}'",
            "{points} is only available in a step with 'points'"},
           {"run: true, text: '{downtime}'", "has no value until the step has run"},
           {"text: '![](plan.png)'", "image 'plan.png' was not found in the lesson's folder"},
           {"run: true, show: [causes, yearly_downtim]", "did you mean 'yearly_downtime'?"},
           {"points: true, show: causes", "'show' has no effect"},
           {"question: q", "both 'question' and 'answers'"},
           {"question: q, answers: [{text: x}]", "none of the answers can be correct"},
           {"question: q, answers: [{text: no, not at all, right: true}]",
            R"(write "no, not at all")"},
           {"points: true, question: q, answers: [{text: a, point: swich}]",
            "did you mean 'switch'?"},
           {"design: {most_points: 0, choices: [{text: a, set: {web.need: 1}, right: true}, "
            "{text: b, set: {web.need: 2}, right: true}]}",
            "only one choice can be the solution"},
           {"hints: [a]", "the step is not an exercise"},
           {"design: {most_parts: 3}",
            "needs an 'availability', 'most_points' or 'when_broken' goal"},
           {"design: {most_points: 0, budget: 9 USD}", "write 9 EUR"},
           {"design: {most_points: 0, may_change: mtttr}", "did you mean 'mttr'?"}}) {
    const std::string errors = step_errors(keys);
    EXPECT_HAS(errors, expected);
    EXPECT_EQ(errors.find("unknown key"), std::string::npos) << errors;
  }
  EXPECT_EQ(step_errors("run: true, explanation: '`{abc}` {n} {mttf: 1y} {availability} "
                        "![](https://example.org/a.png)'"),
            "");
  EXPECT_EQ(parse_step("calculate: mttr, hints: [Which part? Why?, 왜?]").hints,
            (std::vector<std::string>{"Which part? Why?", "왜?"}));
}

TEST_F(Lessons, ValidateCommandRecognisesLessonFiles) {
  const std::string path = write_lesson("");
  EXPECT_EQ(run_nines_cli("validate " + path).stdout_text, path + ": valid lesson with 1 step\n");
  EXPECT_HAS(run_nines_cli("run " + path).stderr_text,
             "the file is a lesson or homework, not a topology");
  const CommandResult invalid =
      run_nines_cli("validate " + write_lesson("- {title: Two, fail: wbe-1}\n"));
  EXPECT_EQ(invalid.exit_code, 3);
  EXPECT_HAS(invalid.stderr_text,
             "lesson.yaml:5:22: error: topology 'office' has nothing named 'wbe-1'");
}

TEST_F(Lessons, ExplanationIncludesTheStepResult) {
  const LessonStep spof_step = parse_step(
      "points: true, explanation: '{points}: {names}', question: q, "
      "answers: [{text: a, point: web-1}, {text: b, point: power}, {text: c, point: switch}]");
  const LessonStepResult result = compute_step_result(spof_step, kNotCancelled);
  EXPECT_EQ(report::LessonStepFormatter(spof_step, report::Language::english)
                .explanation_markdown(result),
            "2: power and switch");
  EXPECT_FALSE(is_correct_answer(spof_step, 0, result));
  EXPECT_TRUE(is_correct_answer(spof_step, 1, result));
  EXPECT_TRUE(is_correct_answer(spof_step, 2, result));
}

TEST_F(Lessons, ExplanationRoundsTheFiguresOfARunAsTheResultsDo) {
  const LessonStep step = parse_step("run: true, explanation: '{downtime}; {lost_a_year}'");
  LessonStepResult result{{{"downtime", 10'200.0}, {"lost_a_year", 12'636'160.0}}};
  result.simulated_downtime_s = Estimate{.value = 10'200.0, .low = 9'780.0, .high = 10'560.0};
  EXPECT_EQ(
      report::LessonStepFormatter(step, report::Language::english).explanation_markdown(result),
      "2.8 h; 13,000,000");
}

TEST_F(Lessons, AnswerRangesAreHalfOpen) {
  LessonStep step;
  step.grading_metric = "outages";
  step.answers = {{.text = "one", .upper_bound = 2.0},
                  {.text = "two", .lower_bound = 2.0, .upper_bound = 3.0}};
  const auto correct_answer = [&](double outages) {
    return first_correct_answer(step, {{{"outages", outages}}});
  };
  EXPECT_EQ(correct_answer(1.9), 0U);
  EXPECT_EQ(correct_answer(2.0), 1U);
  EXPECT_EQ(correct_answer(3.0), std::nullopt);
  step.answers = {{.text = "a", .is_declared_correct = true},
                  {.text = "b", .is_declared_correct = true},
                  {.text = "c", .lower_bound = 1.0},
                  {.text = "else", .is_declared_correct = true}};
  for (std::size_t i = 0; i < 4; ++i)
    EXPECT_EQ(is_correct_answer(step, i, {{{"outages", 2.0}}}), i < 3) << i;
}

TEST_F(Lessons, DesignIsGradedByItsExactAvailability) {
  const LessonStep exercise = parse_step(
      "design: {availability: 99.885 %, most_parts: 3, most_points: 2, budget: 2000 EUR}");
  const Grade original = grade_attempt(exercise, {.design_yaml = kOfficeYaml}, kNotCancelled);
  EXPECT_NEAR(original.result.metrics.at("availability"), 0.9999 * 0.999 * (1 - 0.01 * 0.01),
              1e-12);
  EXPECT_FALSE(original.result.simulated_availability);
  using GoalsMet = std::map<std::string, bool>;
  EXPECT_EQ(
      original.is_met_by_goal,
      (GoalsMet{{"availability", false}, {"parts", true}, {"points", true}, {"price", true}}));
  const Grade three_servers = grade_attempt(
      exercise, {.design_yaml = replace_first(kOfficeYaml, "1..2", "1..3")}, kNotCancelled);
  EXPECT_EQ(
      three_servers.is_met_by_goal,
      (GoalsMet{{"availability", true}, {"parts", false}, {"points", true}, {"price", false}}));
  EXPECT_FALSE(three_servers.is_correct);
  EXPECT_TRUE(grade_attempt(parse_step("design: {availability: 99.885 %}"),
                            {.design_yaml = replace_first(kOfficeYaml, "1..2", "1..3")},
                            kNotCancelled)
                  .is_correct);
}

TEST_F(Lessons, NonMarkovDesignIsGradedBySimulation) {
  const std::string fixed_repair = replace_first(kOfficeYaml, "mttr: 8h", "time_to_repair: 8h");
  const Grade grade = grade_attempt(
      parse_step("design: {availability: 99.8 %, may_change: [mttr, time_to_repair]}"),
      {.design_yaml = fixed_repair}, kNotCancelled);
  const Estimate availability = grade.result.simulated_availability.value_or(Estimate{});
  EXPECT_NEAR(availability.value, 0.9999 * 0.999 * 0.9999,
              2.5 * (availability.high - availability.value));
  EXPECT_TRUE(grade.is_correct);
}

TEST_F(Lessons, StudentMayChangeASettingOnlyWithinItsAllowedRange) {
  const LessonStep exercise =
      parse_step("design: {availability: 99 %, may_change: {mttr: 3h..6h}}");
  const auto is_accepted = [&](const char* mttr) {
    return grade_attempt(exercise, {.design_yaml = replace_first(kOfficeYaml, "mttr: 8h", mttr)},
                         kNotCancelled)
        .is_correct;
  };
  for (const char* mttr : {"mttr: 3h", "mttr: 6h", "mttr: 8h"})
    EXPECT_TRUE(is_accepted(mttr)) << mttr;
  for (const char* mttr : {"mttr: 1s", "mttr: 2h", "mttr: 7h"})
    EXPECT_FALSE(is_accepted(mttr)) << mttr;
}

TEST_F(Lessons, EditableKeysMayUseEitherSpelling) {
  const auto grade_with = [&](const std::string& may_change, const std::string& setting) {
    return grade_attempt(
        parse_step("design: {availability: 90 %, may_change: " + may_change + "}"),
        {.design_yaml = replace_first(kOfficeYaml, "members: web-*", "members: web-*, " + setting)},
        kNotCancelled);
  };
  for (const char* setting : {"need: 2", "min_healthy: 2"}) {
    for (const char* allowed :
         {"need", "[need]", "{need: 1..2}", "min_healthy", "{min_healthy: 1..2}"})
      EXPECT_TRUE(grade_with(allowed, setting).is_correct) << allowed << ", " << setting;
    for (const char* forbidden : {"{need: 1..1}", "{min_healthy: 1..1}", "mttr"})
      EXPECT_TRUE(grade_with(forbidden, setting).rule_violation) << forbidden << ", " << setting;
  }
}

TEST_F(Lessons, DesignMayUseOnlyTheGivenComponents) {
  using enum DesignExerciseViolation::Kind;
  const LessonStep exercise = parse_step("design: {availability: 99 %}");
  for (const auto& [from, to, kind, name] : std::vector<
           std::tuple<const char*, const char*, DesignExerciseViolation::Kind, const char*>>{
           {"availability: 99.9 %", "availability: 99.999 %", unlike_given_component, "switch"},
           {"links:", "  web-3: {kind: node, domain: power}\nlinks:", unlike_given_component,
            "web-3"},
           {"buy: 1000", "buy: 1", unlike_given_component, "web-1"},
           {"type: server, domain: power", "type: server", fewer_domains, "web-1"},
           {"links:", "links:\n  short: {between: [staff, web-1]}", unlike_given_link, "short"},
           {"members: web-*", "members: [web-*, switch]", different_groups, "switch"},
           {"members: web-*", "members: web-*, min_healthy: 2", changed_entry, "groups: web"},
           {"  mail:", "  post:", changed_entry, "services: mail"}}) {
    const Grade grade = grade_attempt(
        exercise, {.design_yaml = replace_first(kOfficeYaml, from, to)}, kNotCancelled);
    const DesignExerciseViolation violation =
        grade.rule_violation.value_or(DesignExerciseViolation{});
    EXPECT_EQ(std::pair(violation.kind, violation.offending_item_name),
              std::pair(kind, std::string(name)))
        << to << grade.load_error.english();
    EXPECT_FALSE(grade.is_correct);
  }
  std::string no_network = kOfficeYaml;
  no_network.erase(no_network.find("links:"),
                   no_network.find("groups:") - no_network.find("links:"));
  no_network = replace_first(no_network, "  switch:", "  # switch:");
  EXPECT_EQ(grade_attempt(exercise, {.design_yaml = no_network}, kNotCancelled)
                .rule_violation.value_or(DesignExerciseViolation{})
                .kind,
            missing_link);
  const std::string equivalent =
      replace_first(replace_first(kOfficeYaml, "mttr: 4h", "mttr: 240min"), "members: web-*",
                    "min_healthy: 1, members: [web-2, web-1]");
  EXPECT_TRUE(grade_attempt(exercise, {.design_yaml = equivalent}, kNotCancelled).is_correct);
  EXPECT_HAS(
      grade_attempt(exercise, {.design_yaml = "nines: 1"}, kNotCancelled).load_error.english(),
      "has no 'services'");
}

TEST_F(Lessons, StudentsSelectionOfComponentsIsGraded) {
  const auto grade_selection = [&](const char* keys, std::vector<std::string> names) {
    const Grade grade =
        grade_attempt(parse_step(keys), {.selected_names = std::move(names)}, kNotCancelled);
    return fmt::format("{} [{}] {}", grade.is_correct, join(grade.wrong_selections, " "),
                       grade.missed_selection_count);
  };
  EXPECT_EQ(grade_selection("find: single_points", {"domain:power", "switch"}), "true [] 0");
  EXPECT_EQ(grade_selection("find: single_points", {"web-1", "switch"}), "false [web-1] 1");
  EXPECT_EQ(grade_selection("find: largest_cause", {"switch"}), "true [] 0");
  EXPECT_EQ(grade_selection("find: largest_cause", {}), "false [] 1");
  EXPECT_EQ(grade_selection("find: [web, power]", {"domain:power", "web"}), "true [] 0");
}

TEST_F(Lessons, TypedAnswersAcceptCommonFormats) {
  const auto is_accepted = [&](const char* keys, const char* typed) {
    return grade_attempt(parse_step(keys), {.entered_answer_text = typed}, kNotCancelled)
        .is_correct;
  };
  for (const char* typed : {"99.88 %", "99,880%", "99.88", "0.9988", "about 99.88 percent",
                            "A = 99.88%", "It is 99.88 % available.", "약 99.88퍼센트"})
    EXPECT_TRUE(is_accepted("calculate: availability", typed)) << typed;
  for (const char* typed : {"99.9 %", "", "%", "99.88 h"})
    EXPECT_FALSE(is_accepted("calculate: availability", typed)) << typed;
  for (const char* typed : {"10.5h", "10,5 hours", "0,438 d", "10 h 30 min", "10시간 30분",
                            "37,800 s", "10.5 hours per year", "about 10.5 hours a year.",
                            "10.5 h/yr", "10h30m", "ten hours and 30 minutes",
                            "52.5 minutes a month", "연간 10.5시간", "1년에 약 10시간 30분"})
    EXPECT_TRUE(is_accepted("calculate: downtime", typed)) << typed;
  for (const char* typed : {"10.5", "11 h", "10 apples", "10.5 hours per month", "per year"})
    EXPECT_FALSE(is_accepted("calculate: downtime", typed)) << typed;
}

TEST_F(Lessons, PackedLessonIsSelfContained) {
  write_file("plan.png", "foob");
  const Lesson lesson = read_lesson(
      write_lesson("- {title: Two, text: '![plan](plan.png)', compare_with: office.yaml}"));
  // The base64 test vector is from RFC 4648, section 10.
  EXPECT_EQ(lesson.image_data_urls.at("plan.png"), "data:image/png;base64,Zm9vYg==");
  const TempDir elsewhere;
  const std::string json =
      R"({"nines-lesson": 1, "title": "t", "steps": [{"title": "s", "topology": "office"}]})";
  for (const Lesson& original : {lesson, read_lesson(write_file("lesson.json", json))}) {
    std::ofstream(elsewhere / "one.yaml") << to_self_contained_yaml(original);
    ASSERT_TRUE(is_lesson_file(elsewhere / "one.yaml"));
    const Lesson unpacked = read_lesson(elsewhere / "one.yaml");
    EXPECT_EQ(unpacked.steps[0].design->yaml, kOfficeYaml);
    EXPECT_EQ(unpacked.image_data_urls, original.image_data_urls);
    EXPECT_EQ(to_self_contained_yaml(unpacked), to_self_contained_yaml(original));
  }
}

TEST_F(Lessons, HomeworkIsGradedInBatch) {
  const std::string path = write_lesson(
      "- {title: Two, fail: power, judged_by: outage, question: q, answers: [{text: a, below: 1s}, "
      "{text: b, from: 1s}]}\n"
      "- {title: Three, design: {availability: 99.885 %}}\n- {title: Four, find: largest_cause}\n");
  const Lesson lesson = read_lesson(path);
  const std::string three_servers = replace_first(kOfficeYaml, "1..2", "1..3");
  const HomeworkSubmission kim{
      "=Kim",
      {{},
       {.answer_index = 1},
       {.design_yaml = three_servers, .submission_count = 2, .hints_shown = 1},
       {.selected_names = {"switch"}, .submission_count = 1, .saw_solution = true}}};
  const std::string files = write_file("kim.yaml", format_homework(lesson, kim)) + " " +
                            write_file("lee.yaml", kOfficeYaml);
  const CommandResult grades = run_nines_cli("lesson check " + path + " " + files);
  EXPECT_EQ(grades.exit_code, 1);
  EXPECT_HAS(
      grades.stdout_text,
      "kim.yaml (=Kim): 2 of 3\n  ✓ 2. Two: b\n  ✓ 3. Three: a design with 4 components (2 checks, "
      "1 hint)\n");
  EXPECT_HAS(
      grades.stdout_text,
      "lee.yaml: 0 of 1\n  ✗ 3. Three: a design with 3 components\n      ✗ At least 99.885 % "
      "available; now 99.88 %\n");
  EXPECT_HAS(run_nines_cli("lesson check --csv " + path + " " + files).stdout_text,
             "kim.yaml,'=Kim,2,3,4,0,switch,1,0,1,,,,,\r\n");
  EXPECT_EQ(run_nines_cli("lesson check " + path + " " + write_file("park.yaml", three_servers))
                .exit_code,
            0);
  const CommandResult mismatched = run_nines_cli("lesson check 12 " + (folder_ / "kim.yaml"));
  EXPECT_EQ(mismatched.exit_code, 3);
  EXPECT_HAS(mismatched.stderr_text, "homework does not match the steps or answers");
}

TEST_F(Lessons, CheckCommandFindsBrokenSteps) {
  const CommandResult checked = run_nines_cli(
      "lesson check " + write_lesson("- {title: Two, fail: web-1, judged_by: outage, "
                                     "question: q, answers: [{text: a, from: 1s}]}\n"
                                     "- {title: Three, design: {availability: 99 %}}\n"
                                     "- {title: Four, design: {most_points: 0, solution: "
                                     "office}}\n- {title: Five, calculate: mttr}\n"));
  EXPECT_EQ(checked.exit_code, 1);
  EXPECT_HAS(checked.stdout_text, "steps to fix: 2, 3, 4\n");
}

TEST_F(Lessons, HandoutOmitsTheAnswers) {
  const Lesson lesson = read_lesson(write_lesson(
      "- {title: '*Two*', calculate: availability, hints: Multiply., explanation: Hence.}\n"));
  const std::string handout = report::make_handout(lesson, report::Language::english).markdown;
  const std::string notes =
      report::make_teacher_notes(lesson, report::Language::english, kNotCancelled).markdown;
  EXPECT_HAS(handout, "\\*Two\\*");
  for (const char* secret : {"99\\.88", "Multiply.", "Hence."}) {
    EXPECT_HAS(notes, secret);
    EXPECT_EQ(handout.find(secret), std::string::npos) << secret;
  }
}

TEST_F(Lessons, BundledLessonsDifferBetweenLanguagesOnlyInText) {
  const auto fields_without_text = [](const LessonStep& s) {
    const auto bounds = [](const LessonStep::Answer& a) {
      return fmt::format("{} {} {}", a.spof_name, a.lower_bound, a.upper_bound);
    };
    return std::tuple(s.action, s.design->yaml,
                      s.comparison_or_solution_design ? s.comparison_or_solution_design->yaml : "",
                      s.components_to_find, s.failure, s.goals.failure_limits, s.fixes.size(),
                      s.grading_metric, join(s.answers, ";", bounds), s.hints.size(),
                      s.goals.min_availability, s.goals.max_components, s.goals.max_spofs,
                      s.goals.budget, s.shown_result_blocks);
  };
  ASSERT_EQ(bundled_lesson_paths("en").size(), bundled_lesson_paths("ko").size());
  for (const std::string& path : bundled_lesson_paths("en")) {
    const Lesson english = read_lesson(path);
    const Lesson korean = read_lesson(replace_first(path, "/lessons/en/", "/lessons/ko/"));
    EXPECT_EQ(report::detect_language(korean), report::Language::korean);
    ASSERT_EQ(english.steps.size(), korean.steps.size());
    for (std::size_t s = 0; s < english.steps.size(); ++s) {
      EXPECT_EQ(fields_without_text(english.steps[s]), fields_without_text(korean.steps[s]))
          << path;
      // Without `show`, some of the key figures are below the fold.
      EXPECT_EQ(english.steps[s].shown_result_blocks.empty(),
                english.steps[s].action != StepAction::simulate)
          << path;
    }
  }
}

TEST_F(Lessons, BundledLessonsAreSolvableAndEachBreaksFixesAndBreaksAgain) {
  for (const std::string& path : bundled_lesson_paths("en")) {
    const CommandResult checked = run_nines_cli("lesson check " + path);
    EXPECT_EQ(checked.exit_code, 0) << checked.stdout_text << checked.stderr_text;
    const std::vector<LessonStep> steps = read_lesson(path).steps;
    const auto fix = std::ranges::find(steps, StepAction::design_exercise, &LessonStep::action);
    // What students calculate must be graded against an exact value.
    if (std::ranges::contains(steps, StepAction::calculation_exercise, &LessonStep::action)) {
      EXPECT_EQ(checked.stdout_text.find("simulated"), std::string::npos) << checked.stdout_text;
    }
    EXPECT_TRUE(steps.front().is_scored()) << path;
    EXPECT_TRUE(fix != steps.end() && std::prev(fix)->action == StepAction::inject_failures)
        << path;
    EXPECT_TRUE(steps.back().design_before_fix) << path;
  }
}

/// The window cancels the grading of a design at each edit, and discards any grade or error.
TEST_F(Lessons, GradingCanBeCancelled) {
  for (const std::string& path : bundled_lesson_paths("en")) {
    for (const LessonStep& step : read_lesson(path).steps) {
      try {
        EXPECT_FALSE(grade_attempt(step, {.design_yaml = step.design->yaml}, true).rule_violation);
      } catch (const std::exception& error) {
        EXPECT_HAS(error.what(), "interrupted") << path << ": " << step.title;
      }
    }
  }
}

TEST_F(Lessons, HomeworkIsGradedAgainstTheEditionForWhichItWasWritten) {
  for (const std::string& path : bundled_lesson_paths("en")) {
    for (const std::string& earlier_path : earlier_edition_paths(path)) {
      const Lesson earlier = read_lesson(earlier_path);
      const HomeworkSubmission kim{"Kim", std::vector<StudentStepAttempt>(earlier.steps.size())};
      const std::string file = write_file("kim.yaml", format_homework(earlier, kim));
      const GradedSubmission graded =
          SubmissionGrader(read_lesson(path), kNotCancelled).grade_homework(file);
      EXPECT_EQ(graded.lesson->path, earlier_path);
    }
    EXPECT_FALSE(earlier_edition_paths(path).empty()) << path;
  }
}

/// The answers are those that 0.4.0 counted as correct; -1: the step has no question.
TEST_F(Lessons, EarlierEditionsKeepTheirCorrectAnswers) {
  const std::vector<std::vector<int>> correct_answers{{-1, 2, 0}, {1, 2},    {1, 1, 2},   {1, 2},
                                                      {0, 1},     {1, 2, 1}, {1, 1},      {1, 0, 2},
                                                      {2, 2},     {1, 1},    {2, 1, 2, 2}};
  for (const auto& [path, answers] : std::views::zip(bundled_lesson_paths("en"), correct_answers)) {
    const Lesson lesson = read_lesson(earlier_edition_paths(path).front());
    ASSERT_EQ(lesson.steps.size(), answers.size()) << path;
    for (const auto& [step, answer] : std::views::zip(lesson.steps, answers)) {
      const auto correct = first_correct_answer(step, compute_step_result(step, kNotCancelled));
      EXPECT_EQ(correct ? static_cast<int>(*correct) : -1, answer) << path << ": " << step.title;
    }
  }
}

TEST_F(Lessons, SymmetricComponentsGetEqualDowntimeShares) {
  const auto averaged_shares = [](const std::string& text) {
    const LazilyCompiledTopologyPtr topology = load_topology("t", text, {}).topology;
    Campaign campaign;
    campaign.runs = 640;
    Estimates estimates =
        estimate(topology->system(), campaign, run_campaign(topology->system(), campaign));
    average_symmetric_shares(*topology, topology->system(), estimates);
    return estimates.services[0];
  };
  const std::string two_of_three =
      file_contents(source_path("studies/lessons/designs/two-of-three.yaml"));
  const ServiceEstimates symmetric = averaged_shares(two_of_three);
  for (const auto& cause_shares : {symmetric.downtime_by_cut_set, symmetric.downtime_by_cause}) {
    ASSERT_EQ(cause_shares.size(), 3U);
    for (const CauseShare& cause : cause_shares) EXPECT_NEAR(cause.share.value, 1.0 / 3.0, 1e-9);
  }
  const ServiceEstimates asymmetric = averaged_shares(
      replace_first(two_of_three, "  web-[1..3]",
                    "  web-3: {kind: node, failures: {any: {availability: 98 %}}}\n  web-[1..2]"));
  EXPECT_EQ(asymmetric.downtime_by_cut_set[0].share.value,
            asymmetric.downtime_by_cut_set[1].share.value);
  EXPECT_LT(asymmetric.downtime_by_cut_set[2].share.high, 0.25);
}

}  // namespace
}  // namespace nines::test::lesson_test
