// Lessons without a window: what is checked when one opens, what is judged, and homework.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "studies/estimate/equal_blame.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/report/lesson/sheets.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/program.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test::lesson_test {
namespace {

const std::atomic<bool> kNever{false};

constexpr const char* kOffice = R"(nines: 1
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

std::string replaced(std::string text, const std::string& one, const std::string& by) {
  const std::size_t at = text.find(one);
  EXPECT_NE(at, std::string::npos) << one;
  return text.replace(at, one.size(), by);
}

class Lessons : public testing::Test {
 protected:
  std::string write(const std::string& name, const std::string& text) const {
    std::ofstream(folder_ / name, std::ios::binary) << text;
    return folder_ / name;
  }
  /// A lesson beside office.yaml, which its first step shows.
  std::string lesson_with(const std::string& steps) const {
    write("office.yaml", kOffice);
    return write(
        "lesson.yaml",
        "nines-lesson: 1\ntitle: Mail\nsteps:\n- {title: One, topology: office}\n" + steps);
  }
  LessonStep step(const std::string& keys) const {
    return read_lesson(lesson_with("- {title: Two, " + keys + "}\n")).steps.back();
  }
  std::string problems(const std::string& keys) const {
    try {
      step(keys);
    } catch (const std::invalid_argument& error) {
      return error.what();
    }
    return {};
  }
  Folder folder_;
};

#define EXPECT_HAS(text, part) EXPECT_PRED_FORMAT2(testing::IsSubstring, part, text)

TEST_F(Lessons, FailDomainsLinksGroupsAndSeveralParts) {
  const auto outage_s = [&](const char* keys) {
    return seen_in_step(step(keys), kNever).numbers.at("outage");
  };
  for (const char* keys : {"fail: web-1", "fail: cable.web-1", "fail: [web-1, cable.web-1]"})
    EXPECT_EQ(outage_s(keys), 0.0) << keys;
  for (const char* keys :
       {"fail: power", "fail: 'domain:power'", "fail: uplink", "fail: cable", "fail: web",
        "fail: web-*", "fail: 'web-[1..2]'", "fail: [web-1, cable.web-2], apart: 1h"})
    EXPECT_TRUE(std::isinf(outage_s(keys))) << keys;
  const LessonStep in_turn = step("fail: [web-1, web-2], apart: 5s");
  Playback playback(*in_turn.design->topology, 1, 0, kYear_s);
  ASSERT_TRUE(fail_in_turn(in_turn, playback));
  playback.seek(kFailsAt_s + 4.9);
  EXPECT_TRUE(playback.view().services[0].available);
  playback.seek(kFailsAt_s + 5.0);
  EXPECT_FALSE(playback.view().services[0].available);
}

TEST_F(Lessons, JudgeNoStepInWhichNothingFailed) {
  const LessonStep absent = step(
      "topology: aws-auto-scaling, fail: web-8, question: q, answers: [{text: a, right: true}]");
  const Marking marking = marked(absent, {.answer = 0}, kNever);
  EXPECT_TRUE(marking.seen.is_nothing);
  EXPECT_FALSE(marking.is_right);
  EXPECT_FALSE(counts(absent, marking));
}

TEST_F(Lessons, SayWhatIsWrongWithThem) {
  write("bad.yaml", replaced(kOffice, "mttr: 4h", "mttr: 4 apples"));
  for (const auto& [keys, said] : std::vector<std::pair<const char*, const char*>>{
           {"fail: webb-1", "did you mean 'web-1'?"},
           {"fail: [web-1, 'web-[2..3]']", "nothing in 'office' is called 'web-3'"},
           {"fail: staff", "is a client"},
           {"fail: web-1, apart: 1s", "'apart' has no effect"},
           {"find: single_point", "did you mean 'single_points'?"},
           {"topology: ofice", "did you mean 'office'?"},
           {"topology: one-servr", "did you mean 'one-server'?"},
           {"topology: bad, run: true", "bad.yaml:3:"},
           {"compare_with: one-server", "has no service 'mail'"},
           {"run: true, points: true", "a step does one thing"},
           {"run: true, judged_by: outage", "'outage' is known after 'fail'"},
           {"run: true, explanation: '{downtim}'", "did you mean 'downtime'?"},
           {"run: true, explanation: '{points}'", "{points} is known after 'points'"},
           {"run: true, text: '{downtime}'", "not known before the step is done"},
           {"text: '![](plan.png)'", "the picture 'plan.png' is not beside the lesson"},
           {"question: q", "go together"},
           {"question: q, answers: [{text: x}]", "no answer is ever right"},
           {"question: q, answers: [{text: no, not at all, right: true}]",
            R"(write "no, not at all")"},
           {"points: true, question: q, answers: [{text: a, point: swich}]",
            "did you mean 'switch'?"},
           {"hints: [a]", "the step is no exercise"},
           {"design: {most_parts: 3}", "asks for no availability"},
           {"design: {most_points: 0, budget: 9 USD}", "write 9 EUR"},
           {"design: {most_points: 0, may_change: mtttr}", "did you mean 'mttr'?"}}) {
    const std::string all = problems(keys);
    EXPECT_HAS(all, said);
    EXPECT_EQ(all.find("unknown key"), std::string::npos) << all;
  }
  EXPECT_EQ(problems("run: true, explanation: '`{abc}` {n} {mttf: 1y} {availability} "
                     "![](https://example.org/a.png)'"),
            "");
  EXPECT_EQ(step("calculate: mttr, hints: [Which part? Why?, 왜?]").hints,
            (std::vector<std::string>{"Which part? Why?", "왜?"}));
}

TEST_F(Lessons, AreValidatedAsLessons) {
  const std::string path = lesson_with("");
  EXPECT_EQ(nines("validate " + path).out, path + ": good: a lesson of 1 step\n");
  EXPECT_HAS(nines("run " + path).err, "the file is a lesson or homework; expected a topology");
  const Result wrong = nines("validate " + lesson_with("- {title: Two, fail: wbe-1}\n"));
  EXPECT_EQ(wrong.code, 3);
  EXPECT_HAS(wrong.err, "lesson.yaml:5:22: error: nothing in 'office' is called 'wbe-1'");
}

TEST_F(Lessons, PutWhatWasSeenIntoTheExplanation) {
  const LessonStep points = step(
      "points: true, explanation: '{points}: {names}', question: q, "
      "answers: [{text: a, point: web-1}, {text: b, point: power}, {text: c, point: switch}]");
  const Seen seen = seen_in_step(points, kNever);
  EXPECT_EQ(cli::LessonWords(points, cli::Language::english).explanation(seen),
            "2: power and switch");
  EXPECT_FALSE(is_right(points, 0, seen));
  EXPECT_TRUE(is_right(points, 1, seen));
  EXPECT_TRUE(is_right(points, 2, seen));
}

TEST_F(Lessons, AnswersHoldFromOneNumberAndBelowAnother) {
  LessonStep step;
  step.judged_by = "outages";
  step.answers = {{.text = "one", .below = 2.0}, {.text = "two", .from = 2.0, .below = 3.0}};
  const auto right = [&](double outages) { return right_answer(step, {{{"outages", outages}}}); };
  EXPECT_EQ(right(1.9), 0U);
  EXPECT_EQ(right(2.0), 1U);
  EXPECT_EQ(right(3.0), std::nullopt);
  step.answers = {{.text = "a", .right = true},
                  {.text = "b", .right = true},
                  {.text = "c", .from = 1.0},
                  {.text = "else", .right = true}};
  for (std::size_t i = 0; i < 4; ++i)
    EXPECT_EQ(is_right(step, i, {{{"outages", 2.0}}}), i < 3) << i;
}

TEST_F(Lessons, MarkADesignByItsExactAvailability) {
  const LessonStep asked =
      step("design: {availability: 99.885 %, most_parts: 3, most_points: 2, budget: 2000 EUR}");
  const Marking given = marked(asked, {.design = kOffice}, kNever);
  EXPECT_NEAR(given.seen.numbers.at("availability"), 0.9999 * 0.999 * (1 - 0.01 * 0.01), 1e-12);
  EXPECT_FALSE(given.seen.simulated);
  using Met = std::map<std::string, bool>;
  EXPECT_EQ(given.met,
            (Met{{"availability", false}, {"parts", true}, {"points", true}, {"price", true}}));
  const Marking more = marked(asked, {.design = replaced(kOffice, "1..2", "1..3")}, kNever);
  EXPECT_EQ(more.met,
            (Met{{"availability", true}, {"parts", false}, {"points", true}, {"price", false}}));
  EXPECT_FALSE(more.is_right);
  EXPECT_TRUE(marked(step("design: {availability: 99.885 %}"),
                     {.design = replaced(kOffice, "1..2", "1..3")}, kNever)
                  .is_right);
}

TEST_F(Lessons, SimulateADesignThatIsNoMarkovChain) {
  const std::string fixed = replaced(kOffice, "mttr: 8h", "time_to_repair: 8h");
  const Marking marking =
      marked(step("design: {availability: 99.8 %, may_change: [mttr, time_to_repair]}"),
             {.design = fixed}, kNever);
  const Estimate range = marking.seen.simulated.value_or(Estimate{});
  EXPECT_NEAR(range.value, 0.9999 * 0.999 * 0.9999, 2.5 * (range.high - range.value));
  EXPECT_TRUE(marking.is_right);
}

TEST_F(Lessons, LetAKeyChangeWithinItsRange) {
  const LessonStep asked = step("design: {availability: 99 %, may_change: {mttr: 3h..6h}}");
  const auto is_right = [&](const char* mttr) {
    return marked(asked, {.design = replaced(kOffice, "mttr: 8h", mttr)}, kNever).is_right;
  };
  for (const char* mttr : {"mttr: 3h", "mttr: 6h", "mttr: 8h"}) EXPECT_TRUE(is_right(mttr)) << mttr;
  for (const char* mttr : {"mttr: 1s", "mttr: 2h", "mttr: 7h"})
    EXPECT_FALSE(is_right(mttr)) << mttr;
}

TEST_F(Lessons, AcceptOnlyDesignsOfTheGivenParts) {
  using enum Departure::Kind;
  const LessonStep asked = step("design: {availability: 99 %}");
  for (const auto& [one, by, kind, name] :
       std::vector<std::tuple<const char*, const char*, Departure::Kind, const char*>>{
           {"availability: 99.9 %", "availability: 99.999 %", other_part, "switch"},
           {"links:", "  web-3: {kind: node, domain: power}\nlinks:", other_part, "web-3"},
           {"buy: 1000", "buy: 1", other_part, "web-1"},
           {"type: server, domain: power", "type: server", fewer_domains, "web-1"},
           {"links:", "links:\n  short: {between: [staff, web-1]}", other_link, "short"},
           {"members: web-*", "members: [web-*, switch]", other_groups, "switch"},
           {"members: web-*", "members: web-*, need: 2", other_entry, "groups: web"},
           {"  mail:", "  post:", other_entry, "services: mail"}}) {
    const Marking marking = marked(asked, {.design = replaced(kOffice, one, by)}, kNever);
    const Departure found = marking.departure.value_or(Departure{});
    EXPECT_EQ(std::pair(found.kind, found.name), std::pair(kind, std::string(name)))
        << by << marking.problem;
    EXPECT_FALSE(marking.is_right);
  }
  std::string no_network = kOffice;
  no_network.erase(no_network.find("links:"),
                   no_network.find("groups:") - no_network.find("links:"));
  no_network = replaced(no_network, "  switch:", "  # switch:");
  EXPECT_EQ(marked(asked, {.design = no_network}, kNever).departure.value_or(Departure{}).kind,
            unlinked);
  const std::string same = replaced(replaced(kOffice, "mttr: 4h", "mttr: 240min"), "members: web-*",
                                    "need: 1, members: [web-2, web-1]");
  EXPECT_TRUE(marked(asked, {.design = same}, kNever).is_right);
  EXPECT_HAS(marked(asked, {.design = "nines: 1"}, kNever).problem, "has no 'services'");
}

TEST_F(Lessons, MarkTheFaultThatWasFound) {
  const auto found = [&](const char* keys, std::vector<std::string> names) {
    const Marking marking = marked(step(keys), {.found = std::move(names)}, kNever);
    return fmt::format("{} [{}] {}", marking.is_right, joined(marking.wrong, " "), marking.missing);
  };
  EXPECT_EQ(found("find: single_points", {"domain:power", "switch"}), "true [] 0");
  EXPECT_EQ(found("find: single_points", {"web-1", "switch"}), "false [web-1] 1");
  EXPECT_EQ(found("find: largest_cause", {"switch"}), "true [] 0");
  EXPECT_EQ(found("find: largest_cause", {}), "false [] 1");
  EXPECT_EQ(found("find: [web, power]", {"domain:power", "web"}), "true [] 0");
}

TEST_F(Lessons, ReadAFigureAsPeopleTypeIt) {
  const auto is_right = [&](const char* keys, const char* typed) {
    return marked(step(keys), {.typed = typed}, kNever).is_right;
  };
  for (const char* typed : {"99.88 %", "99,880%", "99.88", "0.9988"})
    EXPECT_TRUE(is_right("calculate: availability", typed)) << typed;
  for (const char* typed : {"99.9 %", "", "%", "99.88 h"})
    EXPECT_FALSE(is_right("calculate: availability", typed)) << typed;
  for (const char* typed :
       {"10.5h", "10,5 hours", "0,438 d", "10 h 30 min", "10시간 30분", "37,800 s"})
    EXPECT_TRUE(is_right("calculate: downtime", typed)) << typed;
  for (const char* typed : {"10.5", "11 h", "10 apples"})
    EXPECT_FALSE(is_right("calculate: downtime", typed)) << typed;
}

TEST_F(Lessons, ArePackedIntoOneFile) {
  write("plan.png", "foob");
  const Lesson lesson = read_lesson(
      lesson_with("- {title: Two, text: '![plan](plan.png)', compare_with: office.yaml}"));
  EXPECT_EQ(lesson.pictures.at("plan.png"), "data:image/png;base64,Zm9vYg==");  // RFC 4648, 10
  const Folder elsewhere;
  const std::string json =
      R"({"nines-lesson": 1, "title": "t", "steps": [{"title": "s", "topology": "office"}]})";
  for (const Lesson& one : {lesson, read_lesson(write("lesson.json", json))}) {
    std::ofstream(elsewhere / "one.yaml") << packed(one);
    ASSERT_TRUE(is_lesson(elsewhere / "one.yaml"));
    const Lesson again = read_lesson(elsewhere / "one.yaml");
    EXPECT_EQ(again.steps[0].design->text, kOffice);
    EXPECT_EQ(again.pictures, one.pictures);
    EXPECT_EQ(packed(again), packed(one));
  }
}

TEST_F(Lessons, MarkHomeworkInBatch) {
  const std::string path = lesson_with(
      "- {title: Two, fail: power, judged_by: outage, question: q, answers: [{text: a, below: 1s}, "
      "{text: b, from: 1s}]}\n"
      "- {title: Three, design: {availability: 99.885 %}}\n- {title: Four, find: largest_cause}\n");
  const Lesson lesson = read_lesson(path);
  const std::string three = replaced(kOffice, "1..2", "1..3");
  const Homework kim{"=Kim",
                     {{},
                      {.answer = 1},
                      {.design = three, .checks = 2, .hints = 1},
                      {.found = {"switch"}, .checks = 1, .saw_solution = true}}};
  const std::string files =
      write("kim.yaml", homework_text(lesson, kim)) + " " + write("lee.yaml", kOffice);
  const Result marks = nines("lesson check " + path + " " + files);
  EXPECT_EQ(marks.code, 1);
  EXPECT_HAS(marks.out,
             "kim.yaml (=Kim): 2 of 3\n  ✓ 2. Two: b\n  ✓ 3. Three: a design of 4 parts (2 checks, "
             "1 hint)\n");
  EXPECT_HAS(marks.out,
             "lee.yaml: 0 of 1\n  ✗ 3. Three: a design of 3 parts\n      ✗ At least 99.885 % "
             "available; now 99.88 %\n");
  EXPECT_HAS(nines("lesson check --csv " + path + " " + files).out,
             "kim.yaml,'=Kim,2,3,4,0,switch,1,0,1,,,,,\r\n");
  EXPECT_EQ(nines("lesson check " + path + " " + write("park.yaml", three)).code, 0);
  const Result other = nines("lesson check 12 " + (folder_ / "kim.yaml"));
  EXPECT_EQ(other.code, 3);
  EXPECT_HAS(other.err, "homework for a lesson with other steps");
}

TEST_F(Lessons, AreTriedBeforeAClassSeesThem) {
  const Result tried =
      nines("lesson check " + lesson_with("- {title: Two, fail: web-1, judged_by: outage, "
                                          "question: q, answers: [{text: a, from: 1s}]}\n"
                                          "- {title: Three, design: {availability: 99 %}}\n"
                                          "- {title: Four, design: {most_points: 0, solution: "
                                          "office}}\n- {title: Five, calculate: mttr}\n"));
  EXPECT_EQ(tried.code, 1);
  EXPECT_HAS(tried.out, "to mend: step 2, 3, 4\n");
}

TEST_F(Lessons, KeepTheirAnswersOutOfTheHandout) {
  const Lesson lesson = read_lesson(lesson_with(
      "- {title: '*Two*', calculate: availability, hints: Multiply., explanation: Hence.}\n"));
  const std::string handout = cli::handout_of(lesson, cli::Language::english).markdown;
  const std::string notes = cli::notes_of(lesson, cli::Language::english, kNever).markdown;
  EXPECT_HAS(handout, "\\*Two\\*");
  for (const char* secret : {"99\\.88", "Multiply.", "Hence."}) {
    EXPECT_HAS(notes, secret);
    EXPECT_EQ(handout.find(secret), std::string::npos) << secret;
  }
}

/// Only the words differ.
TEST_F(Lessons, ThatComeWithNinesAreTheSameInBothLanguages) {
  const auto all_but_words = [](const LessonStep& s) {
    const auto bounds = [](const LessonStep::Answer& a) {
      return fmt::format("{} {} {}", a.point, a.from, a.below);
    };
    return std::tuple(s.deed, s.design->text, s.other ? s.other->text : "", s.parts, s.judged_by,
                      joined(s.answers, ";", bounds), s.hints.size(), s.goals.availability,
                      s.goals.most_parts, s.goals.most_points, s.goals.budget);
  };
  ASSERT_EQ(lesson_paths("en").size(), lesson_paths("ko").size());
  for (const std::string& path : lesson_paths("en")) {
    const Lesson english = read_lesson(path);
    const Lesson korean = read_lesson(replaced(path, "/lessons/en/", "/lessons/ko/"));
    EXPECT_EQ(cli::language_of(korean), cli::Language::korean);
    ASSERT_EQ(english.steps.size(), korean.steps.size());
    for (std::size_t s = 0; s < english.steps.size(); ++s)
      EXPECT_EQ(all_but_words(english.steps[s]), all_but_words(korean.steps[s])) << path;
  }
}

TEST_F(Lessons, WithExercisesCanBeSolved) {
  for (const char* number : {"12", "13", "14"}) {
    const Result tried = nines(std::string("lesson check ") + number);
    EXPECT_EQ(tried.code, 0) << tried.out << tried.err;
    EXPECT_EQ(tried.out.find("simulated"), std::string::npos) << tried.out;
  }
}

TEST_F(Lessons, ShowEqualPartsWithEqualBlame) {
  const auto shares = [](const std::string& text) {
    const PreparedPtr topology = load_topology("t", text, {}).topology;
    Campaign campaign;
    campaign.runs = 640;
    Estimates estimates =
        estimate(topology->system(), campaign, run_campaign(topology->system(), campaign));
    share_blame_among_equals(*topology, topology->system(), estimates);
    return estimates.services[0];
  };
  const std::string two_of_three =
      content(source_path("studies/lessons/designs/two-of-three.yaml"));
  const ServiceEstimates equal = shares(two_of_three);
  for (const auto& all : {equal.by_set, equal.by_cause}) {
    ASSERT_EQ(all.size(), 3U);
    for (const BlameShare& one : all) EXPECT_NEAR(one.share.value, 1.0 / 3.0, 1e-9);
  }
  const ServiceEstimates unequal = shares(
      replaced(two_of_three, "  web-[1..3]",
               "  web-3: {kind: node, failures: {any: {availability: 98 %}}}\n  web-[1..2]"));
  EXPECT_EQ(unequal.by_set[0].share.value, unequal.by_set[1].share.value);
  EXPECT_LT(unequal.by_set[2].share.high, 0.25);
}

}  // namespace
}  // namespace nines::test::lesson_test
