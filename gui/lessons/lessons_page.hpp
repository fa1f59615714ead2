// The Lessons page: a card for each bundled lesson, and for each one opened from a file.
#pragma once

#include <QListWidget>

#include "gui/lessons/recent_lessons.hpp"
#include "gui/lessons/saved_progress.hpp"
#include "gui/start/card_list.hpp"
#include "gui/start/thumbnails.hpp"
#include "gui/style/retranslator.hpp"

namespace nines::gui {

class LessonsPage final : public QWidget {
  Q_OBJECT
 public:
  explicit LessonsPage(RecentLessons recent_lessons);
  /// Adds a lesson that was opened from a file to the list, also for later sessions.
  void remember_lesson(const Lesson& lesson);
  void populate_lesson_list();
  /// Returns the remembered lessons, then the bundled ones in all languages and editions.
  QStringList lesson_paths() const;
  QListWidget* lesson_list() const { return lesson_list_; }
  const SavedProgress& saved_progress() const { return saved_progress_; }

 Q_SIGNALS:
  void lesson_requested(const QString& path);
  void open_file_requested();
  void action_requested(const QString& name);

 private:
  void lay_out_card(PaintedPage& page, const QModelIndex& card, CardList::Pass pass);
  void show_context_menu(QPoint position);

  RecentLessons recent_lessons_;
  SavedProgress saved_progress_{recent_lessons_.folder().filePath("progress")};
  Retranslator retranslator_{*this};
  CardList* lesson_list_;
  ThumbnailCache* thumbnails_;
};

}  // namespace nines::gui
