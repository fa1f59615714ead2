#include "gui/break_it/time_panel.hpp"

#include <array>

#include <QBoxLayout>
#include <QMenu>

#include "gui/charts/chart_view.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/icons.hpp"

namespace nines::gui {
namespace {

/// In simulated seconds per second. The choice before these is the automatic speed.
constexpr std::array kFixedSpeeds{1.0, 10.0, 60.0, 3600.0, 86400.0};

}  // namespace

TimePanel::TimePanel(BreakIt& run) : run_(run) {
  auto* const charts = new QHBoxLayout;
  charts->addWidget(chart_before_fix_, 1);
  charts->addWidget(chart_, 1);
  chart_before_fix_->hide();
  chart_->setCursor(Qt::PointingHandCursor);
  auto* const layout = new QVBoxLayout(this);
  layout->setContentsMargins(2 * kSpacing, kSpacing / 2, kSpacing, kSpacing / 2);
  layout->setSpacing(kSpacing / 2);
  layout->addLayout(make_toolbar());
  layout->addLayout(charts, 1);
  connect(chart_, &TrafficChart::seek_requested, this, [this](double t_s) {
    run_.seek(t_s);
    run_.pause();
  });
  connect(&run, &BreakIt::time_changed, this, &TimePanel::update_display);
  connect(&run, &BreakIt::active_changed, this, [this] {
    chart_before_fix_->hide();
    chart_->set_min_axis_length(0.0);
    retranslator_.retranslate();
  });
  retranslator_.add_text_setter([this] {
    for (const auto& [button, name, key] : {std::tuple(back_button_, tr("Previous event"), ","),
                                            std::tuple(play_button_, tr("Play or pause"), "F10"),
                                            std::tuple(step_button_, tr("Next event"), ".")}) {
      button->setAccessibleName(name);
      button->setToolTip(name + " (" + key + ")");
    }
    random_failures_box_->setText(tr("Random failures"));
    random_failures_box_->setToolTip(tr("Starts again, with parts that also fail by themselves"));
    speed_box_->setAccessibleName(tr("Speed"));
    speed_box_->setItemText(0, tr("Auto speed"));
    for (int i = 0; const double speed : kFixedSpeeds) {
      speed_box_->setItemText(
          ++i, speed == 1 ? tr("Real time") : tr("%1 per second").arg(format_duration(speed)));
    }
    save_button_->setText(tr("Save…"));
    chart_before_fix_->set_title(tr("Before your fix"));
    chart_before_fix_->setAccessibleName(tr("Before your fix"));
    chart_->set_title(chart_before_fix_->isHidden() ? QString() : tr("After your fix"));
    chart_->setAccessibleName(tr("Requests served and failed"));
    update_display();
  });
  update_icons();
}

QLayout* TimePanel::make_toolbar() {
  back_button_->setObjectName("back");
  play_button_->setObjectName("play");
  step_button_->setObjectName("step");
  random_failures_box_->setObjectName("random-failures");
  clock_label_->setObjectName("clock");
  clock_label_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  speed_box_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  for (std::size_t i = 0; i <= kFixedSpeeds.size(); ++i) speed_box_->addItem({});
  auto* const row = new QHBoxLayout;
  row->setSpacing(kSpacing);
  for (QWidget* widget :
       std::initializer_list<QWidget*>{back_button_, play_button_, step_button_, clock_label_,
                                       random_failures_box_, speed_box_, save_button_}) {
    row->addWidget(widget, widget == clock_label_ ? 1 : 0);
    // After a click, Space must still pause.
    if (widget != clock_label_) widget->setFocusPolicy(Qt::TabFocus);
  }
  connect(back_button_, &QToolButton::clicked, &run_, &BreakIt::step_back);
  connect(step_button_, &QToolButton::clicked, &run_, &BreakIt::step_forward);
  connect(play_button_, &QToolButton::clicked, this,
          [this] { run_.is_playing() ? run_.pause() : run_.play(); });
  connect(random_failures_box_, &QCheckBox::clicked, this, [this](bool is_on) {
    run_.set_random_failures(is_on ? RandomFailures::on : RandomFailures::off);
  });
  connect(speed_box_, &QComboBox::currentIndexChanged, this, [this](int index) {
    run_.set_speed(index > 0 ? std::optional(kFixedSpeeds.at(static_cast<std::size_t>(index - 1)))
                             : std::nullopt);
  });
  connect(save_button_, &QPushButton::clicked, this, [this] {
    auto* const menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Save the drawing…"), this,
                    [this] { Q_EMIT action_requested("save-canvas"); });
    menu->addAction(tr("Save the chart…"), this,
                    [this] { Q_EMIT action_requested("save-charts"); });
    run_.pause();
    menu->popup(save_button_->mapToGlobal(save_button_->rect().bottomLeft()));
  });
  return row;
}

void TimePanel::set_settings_visible(bool is_visible) {
  random_failures_box_->setVisible(is_visible);
  speed_box_->setVisible(is_visible);
  if (!is_visible) speed_box_->setCurrentIndex(0);
}

void TimePanel::show_run_before_fix(const Playback& before) {
  if (before.injections().empty()) return;
  const bool has_recovered = before.history(0).at(before.now_s()).is_calm();
  chart_before_fix_->show_run(before, 0, std::max(0.0, before.injections().front().t_s - 6.0),
                              before.now_s() + (has_recovered ? 6.0 : 20.0), std::nullopt);
  chart_before_fix_->show();
  chart_->set_min_axis_length(chart_before_fix_->axis_length());
  retranslator_.retranslate();
}

void TimePanel::update_display() {
  if (!run_.is_active()) return;
  const double now_s = run_.playback().now_s();
  QString text = format_short_simulation_time(now_s);
  if (const Playback::Injection* const latest = run_.latest_injection()) {
    const double elapsed_s = now_s - latest->t_s;
    text = tr("%1 after %2")
               .arg(format_duration(elapsed_s < 2 ? std::floor(10 * elapsed_s) / 10
                                                  : std::floor(elapsed_s)),
                    translate_message(describe_injection(*latest)).remove("domain:"));
  }
  if (!run_.is_playing()) {
    text = tr("%1 · paused").arg(text);
  } else if (std::abs(run_.speed() - 1) > 0.05) {
    text = tr("%1 · %2 × real time")
               .arg(text, to_qstring(report::format_two_significant_digits(run_.speed())));
  }
  clock_label_->setText(text);
  random_failures_box_->setChecked(run_.random_failures() == RandomFailures::on);
  if (std::exchange(shows_pause_icon_, run_.is_playing()) != run_.is_playing()) update_icons();
  chart_->show_run(run_.playback(), run_.service(), run_.origin_s(), run_.furthest_s(), now_s);
  if (chart_before_fix_->isHidden()) return;
  chart_before_fix_->set_min_axis_length(chart_->axis_length());
  chart_before_fix_->update();
}

void TimePanel::update_icons() {
  const Theme& theme = theme_of(palette());
  back_button_->setIcon(themed_icon("back", theme));
  step_button_->setIcon(themed_icon("step", theme));
  play_button_->setIcon(themed_icon(shows_pause_icon_ ? "pause" : "run", theme));
}

void TimePanel::changeEvent(QEvent* event) {
  if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) update_icons();
  QWidget::changeEvent(event);
}

void TimePanel::save_charts(const QString& path) const {
  const QSize size(chart_before_fix_->isHidden() ? 960 : 560, 260);
  const int left = chart_before_fix_->isHidden() ? 0 : size.width();
  save_picture(path, size + QSize(left, 0), chart_->accessibleName(), [&](QPainter& painter) {
    if (left > 0) chart_before_fix_->paint(painter, size, theme_of(palette()));
    painter.translate(left, 0);
    chart_->paint(painter, size, theme_of(palette()));
  });
}

}  // namespace nines::gui
