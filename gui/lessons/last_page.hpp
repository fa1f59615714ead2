// The last page of a lesson: what was asked, answered and seen, to save, hand in or print.
#pragma once

#include <QLabel>
#include <QLineEdit>

#include "gui/lessons/lesson_text.hpp"
#include "gui/lessons/progress.hpp"
#include "gui/style/texts.hpp"

namespace nines::gui {

class LastPage final : public QWidget {
  Q_OBJECT
 public:
  LastPage();
  /// It writes the name of the pupil into `progress`. Null: the lesson has ended.
  void show_progress(LessonProgress* progress);
  /// Each throws std::runtime_error.
  void save(const QString& path) const;
  void hand_in(const QString& path) const;

 Q_SIGNALS:
  void back_asked();
  void end_asked();

 protected:
  void changeEvent(QEvent* event) override;

 private:
  cli::LessonSheet sheet() const;
  void renew();
  void ask_for_file(const QString& title, const QString& ending, const QString& filter,
                    void (LastPage::*write)(const QString&) const);
  void print();

  LessonProgress* progress_ = nullptr;
  Texts texts_;
  LessonText* text_;
  QLineEdit* name_;
  QLabel* said_;
};

}  // namespace nines::gui
