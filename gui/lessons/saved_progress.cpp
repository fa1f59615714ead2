#include "gui/lessons/saved_progress.hpp"

#include <algorithm>

#include <QSaveFile>

#include "engine/base/hash.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {

std::optional<std::size_t> bundled_lesson_index(const Lesson& lesson) {
  for (const char* language : {"en", "ko"}) {
    const std::vector<std::string> paths = bundled_lesson_paths(language);
    const auto found = std::ranges::find(paths, lesson.path);
    if (found != paths.end()) return found - paths.begin();
  }
  return std::nullopt;
}

/// The translations of a bundled lesson share their progress.
QString SavedProgress::path_of(const Lesson& lesson, const char* extension) const {
  const QString name = bundled_lesson_index(lesson)
                           ? QFileInfo(to_qstring(lesson.path)).completeBaseName()
                           : QString::number(stable_hash(lesson.title + '\n' + lesson.author), 16);
  return folder_.filePath(name + extension);
}

bool SavedProgress::save(const LessonProgress& progress) const {
  const HomeworkSubmission homework = progress.homework_with_drafts();
  if (std::ranges::all_of(homework.attempts, &StudentStepAttempt::is_empty)) return true;
  QSaveFile file(homework_path(progress.lesson));
  return folder_.mkpath(".") && file.open(QIODevice::WriteOnly) &&
         file.write(QByteArray::fromStdString(format_homework(progress.lesson, homework))) >= 0 &&
         file.commit();
}

void SavedProgress::mark_finished(const Lesson& lesson) const {
  if (folder_.mkpath(".")) QFile(path_of(lesson, ".done")).open(QIODevice::WriteOnly);
}

}  // namespace nines::gui
