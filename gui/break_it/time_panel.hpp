// The panel below the canvas during Break it: the controls of the clock, and the chart.
#pragma once

#include <QCheckBox>
#include <QComboBox>
#include <QToolButton>

#include "gui/break_it/break_it.hpp"
#include "gui/break_it/traffic_chart.hpp"
#include "gui/style/retranslator.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

class TimePanel final : public QWidget {
  Q_OBJECT
 public:
  explicit TimePanel(BreakIt& run);

  /// A lesson decides the speed and the failures itself.
  void set_settings_visible(bool is_visible);
  /// Shows a run that has ended beside the live one, until Break it ends.
  void show_run_before_fix(const Playback& before);
  /// Saves the charts as PNG, SVG or PDF, by the extension of `path`. Throws std::runtime_error.
  void save_charts(const QString& path) const;

 Q_SIGNALS:
  void action_requested(const QString& name);

 protected:
  void changeEvent(QEvent* event) override;

 private:
  QLayout* make_toolbar();
  void update_display();
  void update_icons();

  BreakIt& run_;
  Retranslator retranslator_{*this};
  bool shows_pause_icon_ = false;
  QToolButton* back_button_ = new QToolButton;
  QToolButton* play_button_ = new QToolButton;
  QToolButton* step_button_ = new QToolButton;
  ThemedLabel* clock_label_ = new ThemedLabel(FontSize::body, FontWeight::bold);
  QCheckBox* random_failures_box_ = new QCheckBox;
  QComboBox* speed_box_ = new QComboBox;
  QPushButton* save_button_ = make_button(ButtonRole::link, "save-break-it");
  TrafficChart* chart_before_fix_ = new TrafficChart("chart-before-fix");
  TrafficChart* chart_ = new TrafficChart("traffic-chart");
};

}  // namespace nines::gui
