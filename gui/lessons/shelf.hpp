// The lessons of teachers that were opened here. Each is kept whole, in case its file is gone
// later.
#pragma once

#include <QDir>

#include "studies/lesson/lesson.hpp"

namespace nines::gui {

class LessonShelf {
 public:
  explicit LessonShelf(const QString& folder) : folder_(folder) {}

  struct Kept {
    QString copy;  ///< its path on the shelf
    QString path;  ///< to open: the file that it came from while that is a lesson, else the copy
  };
  /// The most recently opened lesson comes first.
  std::vector<Kept> all() const;
  /// Replaces a lesson from the same file, or of the same title and author. A shelf that cannot be
  /// written keeps nothing.
  void keep(const Lesson& lesson) const;

 private:
  QDir folder_;
};

}  // namespace nines::gui
