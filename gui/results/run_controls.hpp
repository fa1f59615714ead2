// The settings of a run, and while it goes on: how far it is, pause and stop.
#pragma once

#include <QCheckBox>
#include <QLineEdit>
#include <QProgressBar>
#include <QSpinBox>
#include <QTimer>

#include "gui/results/answer.hpp"
#include "gui/style/style.hpp"
#include "gui/style/texts.hpp"

namespace nines::gui {

class RunControls final : public QWidget {
  Q_OBJECT
 public:
  RunControls(RunJob& job, const Answer& answer);

  /// Throws std::runtime_error if a setting cannot be read.
  Campaign campaign(const Topology& topology) const;
  Trim trim() const { return {.untouched = untouched_->isChecked()}; }
  /// The settings that change what a result means, as a text.
  QString question() const {
    return horizon_->text() + (untouched_->isChecked() ? " untouched" : "");
  }
  void set(std::uint64_t runs, const QString& horizon, std::uint64_t seed);
  void show_settings(bool shown);
  void show_state();

 Q_SIGNALS:
  void start_asked();
  void question_changed();

 protected:
  void changeEvent(QEvent* event) override;

 private:
  QWidget* make_settings();

  RunJob& job_;
  const Answer& answer_;
  Texts texts_;
  QTimer clock_;
  QWidget* settings_;
  QWidget* running_;
  QSpinBox* runs_ = nullptr;
  QLineEdit* horizon_ = nullptr;
  QSpinBox* seed_ = nullptr;
  QCheckBox* untouched_ = nullptr;
  QPushButton* start_ = nullptr;
  QPushButton* pause_;
  QPushButton* stop_;
  QProgressBar* progress_;
  Caption* left_;
};

}  // namespace nines::gui
