// What a lesson says of goals, figures and attempts, in English and in Korean. All is plain text
// but the explanation.
#pragma once

#include "studies/lesson/marking.hpp"
#include "studies/report/summary/wording.hpp"

namespace nines::cli {

/// Korean, if the title is.
Language language_of(const Lesson& lesson);

class LessonWords {
 public:
  /// The step must outlive it.
  LessonWords(const LessonStep& step, Language language) : step_(step), say_(language) {}

  struct Line {
    std::string text;
    std::optional<bool> met = {};  ///< none: not checked
  };
  /// The goals of an exercise; after a check, with what the attempt has. Nothing tells the
  /// solution.
  std::vector<Line> goals(const Marking* marking) const;
  /// "not at all", "3 parts", "router and switch"; empty: nothing was done.
  std::string answered(const Attempt& attempt, const Marking& marking) const;
  /// "2 checks, 1 hint, solution shown"; empty for a question.
  std::string effort(const Attempt& attempt) const;
  /// "down 3 h a year, 3.47 nines"; empty: the step shows nothing.
  std::string shown(const Seen& seen) const;
  /// The right answer, figure or parts; empty for a design, and where no answer is right.
  std::string solution(const Seen& seen) const;
  /// Markdown, with the figures in place of their names.
  std::string explanation(const Seen& seen) const;

 private:
  std::string figure(const std::string& word, const Seen& seen) const;
  std::string money(double amount) const;
  std::string task() const;
  std::string departure(const Departure& departure) const;
  std::vector<Line> design_goals(const Marking* marking) const;
  std::string fault_verdict(const Marking& marking) const;
  std::string figure_verdict(const Marking& marking) const;

  const LessonStep& step_;
  Wording say_;
};

/// A text of a user that Markdown shows as it is, in one line.
std::string in_markdown(const std::string& text);

}  // namespace nines::cli
