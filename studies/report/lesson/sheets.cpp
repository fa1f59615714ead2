#include "studies/report/lesson/sheets.hpp"

namespace nines::cli {
namespace {

class SheetWriter {
 public:
  SheetWriter(const Lesson& lesson, Language in) : say(in), language(in), lesson_(lesson) {
    add("# " + in_markdown(lesson.title));
  }

  void add(const std::string& paragraph) {
    if (!paragraph.empty()) sheet.markdown += paragraph + "\n\n";
  }
  void add_labelled(const std::string& label, const std::string& text) {
    if (!text.empty()) add(fmt::format("**{}:** {}", label, in_markdown(text)));
  }
  void add_drawing(const std::string& topology) {
    const std::string name = fmt::format("drawing:{}", sheet.drawings.size());
    sheet.drawings[name] = topology;
    add(fmt::format("![{}]({})", say("The design", "구성도"), name));
  }
  void add_goals(const LessonStep& step, const Marking* marking) {
    std::string list;
    for (const auto& [text, met] : LessonWords(step, language).goals(marking))
      list += fmt::format("{} {}  \n", !met ? "–" : *met ? "✓" : "✗", in_markdown(text));
    add(list);
  }
  void add_about() {
    add(in_markdown(lesson_.about));
    add_labelled(say("Author", "작성자"), lesson_.author);
  }
  /// All that the class has before it answers.
  void add_task(std::size_t number) {
    const LessonStep& step = lesson_.steps[number];
    add(fmt::format("## {}\\. {}", number + 1, in_markdown(step.title)));
    add(step.text);
    if (step.design && (number == 0 || step.design != lesson_.steps[number - 1].design))
      add_drawing(step.design->text);
    if (step.deed == Deed::compare) {
      add(say("It is compared with:", "비교할 설계:"));
      add_drawing(step.other->text);
    }
    if (!step.question.empty()) add("**" + in_markdown(step.question) + "**");
    std::string answers;
    for (const LessonStep::Answer& answer : step.answers)
      answers += "□ " + in_markdown(answer.text) + "  \n";
    add(answers);
    add_goals(step, nullptr);
  }

  Wording say;
  Language language;
  LessonSheet sheet;

 private:
  const Lesson& lesson_;
};

}  // namespace

LessonSheet handout_of(const Lesson& lesson, Language language) {
  SheetWriter out(lesson, language);
  const std::string blank(48, '_');
  out.add_about();
  out.add_labelled(out.say("Name", "이름"), blank);
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    out.add_task(i);
    const Deed deed = lesson.steps[i].deed;
    if (deed == Deed::none) continue;
    out.add_labelled(is_exercise(deed) ? out.say("Answer", "답") : out.say("Seen", "결과"), blank);
  }
  return out.sheet;
}

LessonSheet notes_of(const Lesson& lesson, Language language, const std::atomic<bool>& stopped) {
  SheetWriter out(lesson, language);
  const Wording& say = out.say;
  out.add(say("**Notes for the teacher**", "**교사용 해설**"));
  out.add_about();
  for (std::size_t i = 0; i < lesson.steps.size() && !stopped; ++i) {
    const LessonStep& step = lesson.steps[i];
    const LessonWords words(step, language);
    out.add_task(i);
    for (std::size_t h = 0; h < step.hints.size(); ++h)
      out.add(say("**Hint {}:** {}", "**힌트 {}:** {}", h + 1, step.hints[h]));
    const Marking solved = marked_solution(step, stopped);
    if (step.deed == Deed::design) {
      out.add(step.other ? say("**A solution:**", "**정답 예:**")
                         : say("**The design as it is given:**", "**주어진 설계:**"));
      if (step.other) out.add_drawing(step.other->text);
      out.add_goals(step, &solved);
    } else if (step.is_scored()) {
      out.add_labelled(say("Right", "정답"),
                       solved.is_right ? words.solution(solved.seen) : say("no answer", "없음"));
    }
    if (step.deed != Deed::find) out.add_labelled(say("Seen", "결과"), words.shown(solved.seen));
    out.add(words.explanation(solved.seen));
  }
  return out.sheet;
}

LessonSheet last_page_of(const Lesson& lesson, const Homework& homework, const Markings& markings,
                         Language language) {
  SheetWriter out(lesson, language);
  const Wording& say = out.say;
  const Score score = score_of(lesson, homework, markings);
  out.add("## " + (homework.name.empty() ? "" : in_markdown(homework.name) + ": ") +
          say("{} of {} right", "{1}문제 중 {0}문제 정답", score.points, score.of));
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    const LessonStep& step = lesson.steps[i];
    const Attempt& attempt = homework.attempts[i];
    const std::optional<Marking>& marking = markings[i];
    if (!step.is_scored()) continue;
    const LessonWords words(step, language);
    const char* const sign = earns_point(attempt, marking)      ? "✓"
                             : counts(step, marking) && marking ? "✗"
                                                                : "–";
    out.add(fmt::format("### {} {}\\. {}", sign, i + 1, in_markdown(step.title)));
    out.add_labelled(say("Asked", "문제"), step.question);
    out.add_goals(step, marking ? &*marking : nullptr);
    const std::string answer = marking ? words.answered(attempt, *marking) : "";
    const std::string effort = words.effort(attempt);
    out.add_labelled(say("Answered", "답"), (answer.empty() ? say("nothing", "없음") : answer) +
                                                (effort.empty() ? "" : " (" + effort + ")"));
    if (!attempt.design.empty()) out.add_drawing(attempt.design);
    // An exercise that is not solved keeps its solution to itself.
    if (!marking || (is_exercise(step.deed) && !marking->is_right)) continue;
    if (!marking->is_right) out.add_labelled(say("Right", "정답"), words.solution(marking->seen));
    if (step.deed != Deed::find) out.add_labelled(say("Seen", "결과"), words.shown(marking->seen));
    out.add(words.explanation(marking->seen));
  }
  return out.sheet;
}

}  // namespace nines::cli
