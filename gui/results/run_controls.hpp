// The controls of a simulation: its settings, a progress bar, and buttons to pause and stop it.
#pragma once

#include <QCheckBox>
#include <QLineEdit>
#include <QProgressBar>
#include <QSpinBox>
#include <QTimer>

#include "gui/results/result_snapshot.hpp"
#include "gui/style/retranslator.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

class RunControls final : public QWidget {
  Q_OBJECT
 public:
  RunControls(SimulationJob& job, const DisplayedSimulationResult& snapshot);

  /// Returns the run count, horizon and seed as set. Throws std::runtime_error on a bad horizon.
  Campaign make_campaign(const Topology& topology) const;
  SimulatedEventFilter trim_options() const {
    return {.failures_only = failures_only_box_->isChecked()};
  }
  /// Returns a string that changes whenever a setting changes that makes a result stale.
  QString settings_fingerprint() const {
    return horizon_edit_->text() + (failures_only_box_->isChecked() ? " failures only" : "");
  }
  void set_settings_visible(bool visible);
  void refresh_from_job_state();

 Q_SIGNALS:
  void start_requested();
  void settings_changed();

 private:
  QWidget* make_settings_row();

  SimulationJob& job_;
  const DisplayedSimulationResult& snapshot_;
  Retranslator retranslator_{*this};
  QTimer progress_timer_;
  QWidget* settings_row_;
  QWidget* progress_row_;
  QSpinBox* run_count_box_ = nullptr;
  QLineEdit* horizon_edit_ = nullptr;
  QSpinBox* seed_box_ = nullptr;
  QCheckBox* failures_only_box_ = nullptr;
  QPushButton* start_button_ = nullptr;
  QPushButton* pause_button_;
  QPushButton* stop_button_;
  QProgressBar* progress_bar_;
  ThemedLabel* progress_label_;
};

}  // namespace nines::gui
