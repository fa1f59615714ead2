// Lessons and the gallery: a picture of each topology of the library, and what it teaches.
#pragma once

#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QTextBrowser>
#include <QTimer>

#include "gui/lessons/shelf.hpp"
#include "gui/style/texts.hpp"
#include "gui/style/theme.hpp"

namespace nines::gui {

class LessonsPage final : public QWidget {
  Q_OBJECT
 public:
  explicit LessonsPage(LessonShelf shelf);
  /// A lesson of a teacher stands in the list from now on.
  void keep(const Lesson& lesson);
  QListWidget* gallery() const { return gallery_; }
  QListWidget* lesson_list() const { return lessons_; }

 Q_SIGNALS:
  void open_topology(const QString& name);
  void compare_topology(const QString& name);
  void begin_lesson(const QString& path);
  void file_asked();

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  void set_sizes();
  void list_lessons();
  void fill();
  void draw_next();
  void show_about();

  LessonShelf shelf_;
  Texts texts_;
  QListWidget* lessons_;
  QListWidget* gallery_;
  QLabel* lessons_title_;
  QLabel* gallery_title_;
  QTextBrowser* about_;
  QPushButton* open_;
  QPushButton* compare_;
  QTimer drawing_;
  int next_ = 0;
};

}  // namespace nines::gui
