// The Lessons page: the list of lessons, and a gallery of the library's topologies.
#pragma once

#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QTextBrowser>
#include <QTimer>

#include "gui/lessons/recent_lessons.hpp"
#include "gui/style/retranslator.hpp"
#include "gui/style/theme.hpp"

namespace nines::gui {

class LessonsPage final : public QWidget {
  Q_OBJECT
 public:
  explicit LessonsPage(RecentLessons recent_lessons);
  /// Adds a lesson that was opened from a file to the list, also for later sessions.
  void remember_lesson(const Lesson& lesson);
  QListWidget* topology_gallery() const { return topology_gallery_; }
  QListWidget* lesson_list() const { return lesson_list_; }

 Q_SIGNALS:
  void open_topology_requested(const QString& name);
  void compare_topology_requested(const QString& name);
  void lesson_requested(const QString& path);
  void open_file_requested();

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  void update_sizes();
  void populate_lesson_list();
  void populate();
  void draw_next_thumbnail();
  void update_description();

  RecentLessons recent_lessons_;
  Retranslator retranslator_;
  QListWidget* lesson_list_;
  QListWidget* topology_gallery_;
  QLabel* lessons_title_;
  QLabel* gallery_title_;
  QTextBrowser* description_view_;
  QPushButton* open_button_;
  QPushButton* compare_button_;
  QTimer thumbnail_timer_;
  int next_thumbnail_index_ = 0;
};

}  // namespace nines::gui
