// Remembers a student's answers to each lesson, and which lessons are finished, between sessions.
#pragma once

#include <QDir>

#include "gui/lessons/progress.hpp"

namespace nines::gui {

/// Its functions need only the path, title and author of a lesson, unless they take more.
class SavedProgress {
 public:
  explicit SavedProgress(const QString& folder) : folder_(folder) {}

  /// Returns the homework file with the answers so far. It need not exist.
  QString homework_path(const Lesson& lesson) const { return path_of(lesson, ".yaml"); }
  /// Returns false if the file cannot be written.
  bool save(const LessonProgress& progress) const;
  void forget_answers(const Lesson& lesson) const { QFile::remove(homework_path(lesson)); }
  void mark_finished(const Lesson& lesson) const;
  bool is_finished(const Lesson& lesson) const { return QFile::exists(path_of(lesson, ".done")); }

 private:
  QString path_of(const Lesson& lesson, const char* extension) const;

  QDir folder_;
};

/// Returns the position of a bundled lesson, in any language, among the others.
std::optional<std::size_t> bundled_lesson_index(const Lesson& lesson);

}  // namespace nines::gui
