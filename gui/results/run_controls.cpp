#include "gui/results/run_controls.hpp"

#include <algorithm>

#include <QEvent>
#include <QHBoxLayout>

#include "engine/base/cores.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/words.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::gui {

RunControls::RunControls(RunJob& job, const Answer& answer) : job_(job), answer_(answer) {
  settings_ = make_settings();
  settings_->hide();
  pause_ = make_button(ButtonRole::usual, "pause");
  stop_ = make_button(ButtonRole::usual, "stop");
  progress_ = new QProgressBar;
  progress_->setRange(0, 1000);
  progress_->setTextVisible(false);
  progress_->setFixedHeight(4);
  left_ = new Caption(TypeSize::text, Weight::usual, &Theme::faint);
  running_ = new QWidget;
  auto* row = new QHBoxLayout(running_);
  row->setContentsMargins(0, kSpace, 0, 0);
  row->addWidget(left_);
  row->addWidget(progress_, 1);
  row->addWidget(pause_);
  row->addWidget(stop_);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(0);
  layout->addWidget(settings_);
  layout->addWidget(running_);
  texts_.set([this] {
    stop_->setText(tr("S&top"));
    progress_->setAccessibleName(tr("Progress"));
    show_state();
  });
  connect(pause_, &QPushButton::clicked, this,
          [this] { job_.state() == RunJob::State::paused ? job_.go_on() : job_.pause(); });
  connect(stop_, &QPushButton::clicked, &job_, &RunJob::stop);
  connect(&job_, &RunJob::state_changed, this, &RunControls::show_state);
  clock_.setInterval(250);
  connect(&clock_, &QTimer::timeout, this, &RunControls::show_state);
}

QWidget* RunControls::make_settings() {
  runs_ = new QSpinBox;
  runs_->setRange(0, 2'000'000'000);  // 0: as many as it takes
  runs_->setValue(0);
  runs_->setGroupSeparatorShown(true);
  runs_->setObjectName("runs");
  horizon_ = new QLineEdit("1y");
  horizon_->setMaximumWidth(120);
  horizon_->setObjectName("horizon");
  seed_ = new QSpinBox;
  seed_->setRange(0, 2'000'000'000);
  seed_->setValue(1);
  untouched_ = new QCheckBox;
  untouched_->setObjectName("untouched");
  texts_.set([this] {
    runs_->setSpecialValueText(tr("as needed"));
    untouched_->setText(tr("as if nobody to&uched it"));
    untouched_->setToolTip(tr("Without planned work, mistakes, surges and growth: failures alone"));
  });
  start_ = make_button(ButtonRole::outline, "start");
  auto* settings = new QWidget;
  auto* bar = new FlowLayout;
  auto* around = new QVBoxLayout(settings);
  around->setContentsMargins(0, kSpace, 0, 0);
  around->addLayout(bar);
  const auto labelled = [&](QWidget* widget, const std::function<QString()>& name) {
    auto* label = new QLabel;
    label->setBuddy(widget);
    texts_.set([label, widget, name] {
      label->setText(name());
      widget->setAccessibleName(name().remove('&'));
    });
    bar->addWidget(label);
    bar->addWidget(widget);
  };
  labelled(runs_, [] { return tr("&Runs"); });
  labelled(horizon_, [] { return tr("of"); });
  labelled(seed_, [] { return tr("see&d"); });
  bar->addWidget(untouched_);
  bar->addWidget(start_);
  texts_.set([this] { start_->setText(tr("&Start")); });
  connect(start_, &QPushButton::clicked, this, &RunControls::start_asked);
  connect(untouched_, &QCheckBox::toggled, this, &RunControls::question_changed);
  connect(horizon_, &QLineEdit::textChanged, this, &RunControls::question_changed);
  return settings;
}

void RunControls::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) texts_.again();
  QWidget::changeEvent(event);
}

void RunControls::show_settings(bool shown) { settings_->setVisible(shown); }

Campaign RunControls::campaign(const Topology& topology) const {
  Campaign campaign = campaign_for(topology);
  campaign.sampling = runs_->value() == 0 ? Sampling::as_needed : Sampling::fixed;
  if (runs_->value() != 0) campaign.runs = static_cast<std::uint64_t>(runs_->value());
  campaign.seed = static_cast<std::uint64_t>(seed_->value());
  const Parsed<double> horizon =
      parse_quantity(horizon_->text().toStdString(), Dimension::duration);
  if (!horizon.value || !(*horizon.value > 0)) {
    throw std::runtime_error(
        tr("\"%1\" is no horizon: write 1y, 90d or 12h").arg(horizon_->text()).toStdString());
  }
  campaign.horizon_s = *horizon.value;
  // One core is left for the window.
  campaign.threads = std::max(1U, usable_cores() - 1);
  return campaign;
}

void RunControls::set(std::uint64_t runs, const QString& horizon, std::uint64_t seed) {
  runs_->setValue(static_cast<int>(runs));
  horizon_->setText(horizon);
  seed_->setValue(static_cast<int>(seed));
}

void RunControls::show_state() {
  const RunJob::State state = job_.state();
  const bool idle = state == RunJob::State::idle;
  start_->setEnabled(idle);
  running_->setVisible(!idle);
  idle ? clock_.stop() : clock_.start();
  pause_->setText(state == RunJob::State::paused ? tr("Go o&n") : tr("&Pause"));
  const RunResult* const result = answer_.result.get();
  const double done = result != nullptr ? static_cast<double>(result->outcome.summary.runs) : 0.0;
  const double all = result != nullptr ? static_cast<double>(result->campaign.runs) : 1.0;
  progress_->setValue(static_cast<int>(1000.0 * std::min(1.0, done / all)));
  const bool goes_on = done >= all;  // nobody knows how long
  left_->setText(done == 0                        ? tr("compiling…")
                 : state == RunJob::State::paused ? tr("paused at %1 runs").arg(whole(done))
                 : goes_on                        ? tr("%1 runs").arg(whole(done))
                                                  : tr("%1 runs, %2 left")
                                 .arg(whole(done), duration(job_.spent_s() * (all - done) / done)));
}

}  // namespace nines::gui
