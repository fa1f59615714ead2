// The form in which a teacher turns the open design into an exercise, and saves it as a lesson.
#pragma once

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QPlainTextEdit>

#include "gui/style/style.hpp"
#include "gui/work/task.hpp"
#include "studies/report/lesson/new_exercise.hpp"

namespace nines::gui {

/// Deletes itself when it closes.
class ExerciseDialog final : public QDialog {
  Q_OBJECT
 public:
  /// `design` must be valid.
  ExerciseDialog(LoadResult design, QWidget& parent);
  /// Saves the exercise, after checking that the design does not already solve it.
  void accept() override;

 Q_SIGNALS:
  void saved(const QString& path);

 private:
  /// Returns nullopt after showing what is wrong.
  std::optional<report::ExerciseDraft> read_draft();
  void show_error(const QString& text);
  void save(const std::string& lesson);

  LoadResult design_;
  QLineEdit* title_ = new QLineEdit;
  QPlainTextEdit* question_ = new QPlainTextEdit;
  QLineEdit* availability_ = new QLineEdit;
  QCheckBox* no_spof_ = new QCheckBox;
  QLineEdit* budget_ = new QLineEdit;
  QLineEdit* max_components_ = new QLineEdit;
  QComboBox* failure_ = new QComboBox;
  ThemedLabel* error_ = new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::bad);
  QPushButton* save_button_ = make_button(ButtonRole::primary, "save-exercise");
  BackgroundTask check_task_;
};

}  // namespace nines::gui
