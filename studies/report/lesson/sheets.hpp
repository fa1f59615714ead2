// The sheets of a lesson, as Markdown: a handout, notes for the teacher, and the last page.
#pragma once

#include "studies/report/lesson/words.hpp"

namespace nines::cli {

struct LessonSheet {
  std::string markdown;
  /// Texts of topologies, by the names under which the Markdown has them as pictures.
  std::map<std::string, std::string> drawings = {};
};

/// Texts, drawings, questions and goals; no answer.
LessonSheet handout_of(const Lesson& lesson, Language language);
/// The same with what each step shows, the right answers, hints and solutions. It simulates.
LessonSheet notes_of(const Lesson& lesson, Language language, const std::atomic<bool>& stopped);
/// What was asked, answered and seen, and the score.
LessonSheet last_page_of(const Lesson& lesson, const Homework& homework, const Markings& markings,
                         Language language);

}  // namespace nines::cli
