#include "gui/results/run_controls.hpp"

#include <algorithm>

#include <QHBoxLayout>

#include "gui/style/flow_layout.hpp"
#include "gui/style/formatting.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::gui {

RunControls::RunControls(SimulationJob& job, const DisplayedSimulationResult& snapshot)
    : job_(job), snapshot_(snapshot) {
  settings_row_ = make_settings_row();
  settings_row_->hide();
  pause_button_ = make_button(ButtonRole::normal, "pause");
  stop_button_ = make_button(ButtonRole::normal, "stop");
  progress_bar_ = new QProgressBar;
  progress_bar_->setRange(0, 1000);
  progress_bar_->setTextVisible(false);
  progress_bar_->setFixedHeight(4);
  progress_label_ = new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::muted_text);
  progress_row_ = new QWidget;
  auto* row = new QHBoxLayout(progress_row_);
  row->setContentsMargins(0, kSpacing, 0, 0);
  progress_label_->setWordWrap(true);  // or large text would widen the window
  row->addWidget(progress_label_, 1);
  row->addWidget(progress_bar_, 1);
  row->addWidget(pause_button_);
  row->addWidget(stop_button_);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(0);
  layout->addWidget(settings_row_);
  layout->addWidget(progress_row_);
  retranslator_.add_text_setter([this] {
    stop_button_->setText(tr("S&top"));
    progress_bar_->setAccessibleName(tr("Progress"));
    refresh_from_job_state();
  });
  connect(pause_button_, &QPushButton::clicked, this,
          [this] { job_.state() == SimulationJob::State::paused ? job_.resume() : job_.pause(); });
  connect(stop_button_, &QPushButton::clicked, &job_, &SimulationJob::stop_with_partial_result);
  connect(&job_, &SimulationJob::state_changed, this, &RunControls::refresh_from_job_state);
  progress_timer_.setInterval(250);
  connect(&progress_timer_, &QTimer::timeout, this, &RunControls::refresh_from_job_state);
}

QWidget* RunControls::make_settings_row() {
  run_count_box_ = new QSpinBox;
  run_count_box_->setRange(0, 2'000'000'000);  // 0: choose the run count automatically
  run_count_box_->setValue(0);
  run_count_box_->setGroupSeparatorShown(true);
  run_count_box_->setObjectName("runs");
  horizon_edit_ = new QLineEdit;
  retranslator_.add_text_setter([this] { horizon_edit_->setPlaceholderText(tr("automatic")); });
  horizon_edit_->setMaximumWidth(120);
  horizon_edit_->setObjectName("horizon");
  seed_box_ = new QSpinBox;
  seed_box_->setRange(0, 2'000'000'000);
  seed_box_->setValue(1);
  failures_only_box_ = new QCheckBox;
  failures_only_box_->setObjectName("untouched");
  retranslator_.add_text_setter([this] {
    run_count_box_->setSpecialValueText(tr("automatic"));
    failures_only_box_->setText(tr("fail&ures only"));
    failures_only_box_->setToolTip(
        tr("Ignore maintenance, human error, traffic surges and growth"));
  });
  start_button_ = make_button(ButtonRole::outline, "start");
  auto* settings = new QWidget;
  auto* flow = new FlowLayout;
  auto* layout = new QVBoxLayout(settings);
  layout->setContentsMargins(0, kSpacing, 0, 0);
  layout->addLayout(flow);
  const auto add_labelled = [&](QWidget* widget, const std::function<QString()>& name) {
    auto* label = new QLabel;
    label->setBuddy(widget);
    retranslator_.add_text_setter([label, widget, name] {
      label->setText(name());
      widget->setAccessibleName(name().remove('&'));
    });
    flow->addWidget(label);
    flow->addWidget(widget);
  };
  add_labelled(run_count_box_, [] { return tr("&Runs"); });
  add_labelled(horizon_edit_, [] { return tr("duration"); });
  add_labelled(seed_box_, [] { return tr("see&d"); });
  flow->addWidget(failures_only_box_);
  flow->addWidget(start_button_);
  retranslator_.add_text_setter([this] { start_button_->setText(tr("&Start")); });
  connect(start_button_, &QPushButton::clicked, this, &RunControls::start_requested);
  connect(failures_only_box_, &QCheckBox::toggled, this, &RunControls::settings_changed);
  connect(horizon_edit_, &QLineEdit::textChanged, this, &RunControls::settings_changed);
  return settings;
}

void RunControls::set_settings_visible(bool visible) { settings_row_->setVisible(visible); }

Campaign RunControls::make_campaign(const Topology& topology) const {
  Campaign campaign = default_campaign_of_window(topology);
  campaign.effort = run_count_box_->value() == 0 ? Effort::standard : Effort::fixed_runs;
  if (run_count_box_->value() != 0)
    campaign.runs = static_cast<std::uint64_t>(run_count_box_->value());
  campaign.seed = static_cast<std::uint64_t>(seed_box_->value());
  if (horizon_edit_->text().trimmed().isEmpty()) return campaign;
  const ParseResult<double> horizon =
      parse_quantity(horizon_edit_->text().toStdString(), Dimension::duration);
  if (!horizon.value || !(*horizon.value > 0)) {
    throw std::runtime_error(tr("\"%1\" is not a valid run duration. Enter e.g. 1y, 90d or 12h.")
                                 .arg(horizon_edit_->text())
                                 .toStdString());
  }
  campaign.horizon_s = *horizon.value;
  if (const auto window_s = campaign.measure_options.objectives.window_s;
      window_s && campaign.horizon_s < *window_s) {
    throw std::runtime_error(
        tr("A run must last at least one SLO window (%1). Enter a longer duration.")
            .arg(format_duration(*window_s))
            .toStdString());
  }
  return campaign;
}

void RunControls::refresh_from_job_state() {
  const SimulationJob::State state = job_.state();
  const bool is_idle = state == SimulationJob::State::idle;
  start_button_->setEnabled(is_idle);
  progress_row_->setVisible(!is_idle);
  is_idle ? progress_timer_.stop() : progress_timer_.start();
  pause_button_->setText(state == SimulationJob::State::paused ? tr("Resu&me") : tr("&Pause"));
  const CampaignResult* const result = snapshot_.result.get();
  const double runs_done =
      result != nullptr ? static_cast<double>(result->outcome.summary.runs) : 0.0;
  const double runs_planned = result != nullptr ? static_cast<double>(result->campaign.runs) : 1.0;
  const bool end_is_unknown = runs_done >= runs_planned;
  progress_bar_->setMaximum(end_is_unknown && !is_idle ? 0 : 1000);
  progress_bar_->setValue(static_cast<int>(1000.0 * std::min(1.0, runs_done / runs_planned)));
  progress_label_->setText(
      runs_done == 0 ? tr("compiling…")
      : state == SimulationJob::State::paused
          ? tr("paused at %1 runs").arg(format_rounded_integer(runs_done))
      : end_is_unknown
          ? tr("provisional: %1 runs; now sampling rare events and checking assumptions")
                .arg(format_rounded_integer(runs_done))
          : tr("provisional: %1 runs, %2 left")
                .arg(format_rounded_integer(runs_done),
                     format_duration(job_.elapsed_s() * (runs_planned - runs_done) / runs_done)));
}

}  // namespace nines::gui
