// Remembers the lesson files that were opened, with a copy of each in case the original goes away.
#pragma once

#include <QDir>

#include "studies/teaching/lesson/lesson.hpp"

namespace nines::gui {

class RecentLessons {
 public:
  explicit RecentLessons(const QString& folder) : folder_(folder) {}

  const QDir& folder() const { return folder_; }

  struct Entry {
    QString copy_path;
    QString path;  ///< file to open: the original if it is still a lesson, else the copy
  };
  /// Returns the remembered lessons, most recently opened first.
  std::vector<Entry> entries() const;
  /// Saves a copy of `lesson`, replacing any from the same file or with the same title and author.
  /// Does nothing if the folder is not writable.
  void add(const Lesson& lesson) const;

 private:
  QDir folder_;
};

}  // namespace nines::gui
