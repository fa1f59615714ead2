#include "gui/playback/playback_panel.hpp"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QMenu>
#include <QSplitter>
#include <QVBoxLayout>

#include "engine/base/lists.hpp"
#include "gui/playback/network_cuts.hpp"
#include "gui/playback/trace_text.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/icons.hpp"
#include "studies/report/format/korean.hpp"
#include "studies/teaching/playback/incident_replay.hpp"

namespace nines::gui {
namespace {

constexpr int kFrame_ms = 33;
constexpr int kFrameBudget_ms = 20;
constexpr int kMaxEventRows = 2000;
constexpr double kHorizon_s = 10 * kYear_s;
constexpr double kMinSpeed = 1.0;
constexpr double kMaxSpeed = kYear_s;
// Limits on the wall-clock time in which `play_injected_failures` plays the gap between two events.
constexpr double kMinSegmentWallTime_s = 1.2;
constexpr double kMaxSegmentWallTime_s = 4.0;

/// Sizes `row` for its text, wrapped to the width of `list`, so that it is measured only once.
void wrap_event_row(QListWidgetItem& row, const QListWidget& list) {
  const int width = list.viewport()->width();
  const QRect text = list.fontMetrics().boundingRect(0, 0, std::max(1, width - 2 * kSpacing), 0,
                                                     Qt::TextWordWrap, row.text());
  row.setSizeHint({width, text.height() + 2});
}

/// A run starts without writes, so a failure in its first moments would lose too few.
void skip_until_replicas_lag(Playback& playback) {
  for (const ReplicatedGroup& group : list_replicated_groups(playback.topology())) {
    for (const ReplicationStream& stream : list_streams(playback.topology(), group, 0)) {
      if (playback.now_s() < stream.label.lag_s) playback.seek(stream.label.lag_s);
    }
  }
}

}  // namespace

PlaybackPanel::PlaybackPanel(Document& document, CanvasScene& scene, CanvasView& view,
                             QWidget* parent)
    : QWidget(parent), document_(document), scene_(scene), view_(view) {
  status_label_->setTextFormat(Qt::RichText);
  status_label_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  status_label_->setWordWrap(true);
  event_list_->setObjectName("events");
  event_list_->setFrameShape(QFrame::NoFrame);
  event_list_->setTextElideMode(Qt::ElideNone);
  event_list_->setWordWrap(true);
  event_list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  event_list_->viewport()->installEventFilter(this);

  auto* splitter = new QSplitter(Qt::Horizontal);
  splitter->addWidget(timeline_);
  splitter->addWidget(event_list_);
  splitter->setMinimumHeight(1);  // in a short panel, the splitter shrinks, not the toolbar
  splitter->setStretchFactor(0, 1);
  splitter->setStretchFactor(1, 1);
  splitter->setSizes({400, 400});
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(2 * kSpacing, kSpacing, kSpacing, 0);
  layout->setSpacing(4);
  layout->addLayout(make_toolbar());
  layout->addWidget(status_label_);
  layout->addWidget(splitter, 1);

  retranslate();
  connect(timeline_, &Timeline::seek_requested, this, &PlaybackPanel::seek);
  connect(event_list_, &QListWidget::itemActivated, this,
          [this](QListWidgetItem* item) { seek(item->data(Qt::UserRole).toDouble()); });
  connect(&outage_search_task_, &BackgroundTask::failed, this, &PlaybackPanel::status_message);
  update_icons();
  frame_timer_.setInterval(kFrame_ms);
  connect(&frame_timer_, &QTimer::timeout, this, &PlaybackPanel::on_frame);
  connect(&document_, &Document::changed, this, [this] {
    outage_search_task_.cancel();
    if (is_in_playback_mode()) end_playback();
  });
  connect(&scene_, &CanvasScene::rebuilt, this, [this] { update_marks_and_status(); });
}

QLayout* PlaybackPanel::make_toolbar() {
  toggle_playback_mode_button_->setCheckable(true);
  toggle_playback_mode_button_->setObjectName("begin");
  play_button_->setObjectName("play");
  back_button_->setObjectName("back");
  step_button_->setObjectName("step");
  speed_slider_->setRange(0, 1000);
  speed_slider_->setValue(620);
  speed_slider_->setMaximumWidth(150);
  speed_label_->setMinimumWidth(104);
  skip_idle_time_box_->setChecked(true);
  run_number_box_->setRange(0, 999'999'999);
  QFont font;
  font.setBold(true);
  clock_label_->setFont(font);
  run_number_label_->setBuddy(run_number_box_);
  auto* toolbar = new FlowLayout;
  for (QWidget* widget : std::initializer_list<QWidget*>{
           toggle_playback_mode_button_, run_number_label_, run_number_box_, find_outage_button_,
           back_button_, play_button_, step_button_, speed_slider_, speed_label_,
           skip_idle_time_box_, clock_label_}) {
    toolbar->addWidget(widget);
  }
  connect(toggle_playback_mode_button_, &QPushButton::clicked, this,
          [this] { is_in_playback_mode() ? end_playback() : void(begin_playback()); });
  connect(play_button_, &QToolButton::clicked, this, [this] { is_playing() ? pause() : play(); });
  connect(step_button_, &QToolButton::clicked, this, &PlaybackPanel::step_forward);
  connect(back_button_, &QToolButton::clicked, this, &PlaybackPanel::step_back);
  connect(find_outage_button_, &QPushButton::clicked, this,
          &PlaybackPanel::find_next_run_with_outage);
  connect(speed_slider_, &QSlider::valueChanged, this, [this] {
    update_speed_label(speed());
    end_scenario();
  });
  connect(skip_idle_time_box_, &QCheckBox::toggled, this, &PlaybackPanel::end_scenario);
  connect(run_number_box_, &QSpinBox::valueChanged, this, [this] {
    if (is_in_playback_mode()) begin_playback();
  });
  return toolbar;
}

void PlaybackPanel::retranslate() {
  toggle_playback_mode_button_->setText(is_in_playback_mode() ? tr("End playback")
                                                              : tr("Start playback"));
  find_outage_button_->setText(tr("Find an outage"));
  find_outage_button_->setToolTip(tr("Jump to the next run in which a service goes down"));
  run_number_label_->setText(tr("run"));
  run_number_box_->setAccessibleName(tr("Run number"));
  skip_idle_time_box_->setText(tr("skip idle time"));
  play_button_->setToolTip(tr("Play or pause (F10)"));
  play_button_->setAccessibleName(tr("Play or pause"));
  back_button_->setToolTip(tr("Previous event (,)"));
  back_button_->setAccessibleName(tr("Previous event"));
  step_button_->setToolTip(tr("Next event (.)"));
  step_button_->setAccessibleName(tr("Next event"));
  speed_slider_->setAccessibleName(tr("Speed"));
  timeline_->setAccessibleName(tr("Timeline"));
  event_list_->setAccessibleName(tr("Event log"));
  update_speed_label(speed());
  next_trace_line_index_ = 0;
  event_list_->clear();
  update_view();
}

void PlaybackPanel::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) retranslate();
  if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange ||
      event->type() == QEvent::FontChange) {
    update_icons();
    next_trace_line_index_ = 0;
    event_list_->clear();
    update_view();
  }
  QWidget::changeEvent(event);
}

bool PlaybackPanel::eventFilter(QObject* watched, QEvent* event) {
  if (watched == event_list_->viewport() && event->type() == QEvent::Resize) {
    for (int row = 0; row < event_list_->count(); ++row)
      wrap_event_row(*event_list_->item(row), *event_list_);
    event_list_->scrollToBottom();
  }
  return QWidget::eventFilter(watched, event);
}

void PlaybackPanel::update_icons() {
  const Theme theme = theme_of(palette());
  back_button_->setIcon(themed_icon("back", theme));
  step_button_->setIcon(themed_icon("step", theme));
  play_button_->setIcon(themed_icon(is_playing() ? "pause" : "run", theme));
}

bool PlaybackPanel::begin_playback() {
  if (!document_.validated_topology()) {
    toggle_playback_mode_button_->setChecked(false);
    Q_EMIT status_message(tr("The topology has errors. See the Problems panel."));
    return false;
  }
  pause();
  topology_ = document_.validated_topology();
  try {
    playback_ = std::make_unique<Playback>(
        *topology_, 1, static_cast<std::uint32_t>(run_number_box_->value()), kHorizon_s);
  } catch (const std::exception& error) {
    toggle_playback_mode_button_->setChecked(false);
    Q_EMIT status_message(translate_message(message_of(error)));
    return false;
  }
  next_trace_line_index_ = 0;
  diagram_status_marks_.clear_recovery_phase_cache();
  event_list_->clear();
  timeline_->set_playback(playback_.get());
  toggle_playback_mode_button_->setChecked(true);
  toggle_playback_mode_button_->setText(tr("End playback"));
  view_.set_read_only(true);
  update_view();
  Q_EMIT active_changed(true);
  return true;
}

void PlaybackPanel::end_playback() {
  pause();
  timeline_->set_playback(nullptr);
  playback_.reset();
  event_list_->clear();
  next_trace_line_index_ = 0;
  toggle_playback_mode_button_->setChecked(false);
  toggle_playback_mode_button_->setText(tr("Start playback"));
  view_.set_read_only(false);
  scene_.clear_marks();
  update_view();
  Q_EMIT active_changed(false);
}

double PlaybackPanel::speed() const {
  return kMinSpeed * std::pow(kMaxSpeed / kMinSpeed, speed_slider_->value() / 1000.0);
}

void PlaybackPanel::set_speed(double speed) {
  speed_slider_->setValue(static_cast<int>(
      std::lround(1000.0 * std::log(speed / kMinSpeed) / std::log(kMaxSpeed / kMinSpeed))));
}

void PlaybackPanel::play() {
  if (!is_in_playback_mode() && !begin_playback()) return;
  wall_clock_timer_.start();
  frame_timer_.start();
  play_button_->setIcon(themed_icon("pause", theme_of(palette())));
}

void PlaybackPanel::pause() {
  frame_timer_.stop();
  play_button_->setIcon(themed_icon("run", theme_of(palette())));
  end_scenario();
}

/// Ends the automatic pacing of `play_injected_failures`, for example when the user operates a
/// control.
void PlaybackPanel::end_scenario() {
  if (!current_scenario_segment_) return;
  current_scenario_segment_.reset();
  update_speed_label(speed());
  Q_EMIT scenario_finished();
}

void PlaybackPanel::update_speed_label(double speed) {
  speed_label_->setText(speed == 1.0 ? tr("real time")
                                     : tr("%1 per second").arg(format_duration(speed)));
}

void PlaybackPanel::on_frame() {
  current_scenario_segment_ ? advance_scenario_segment() : advance_at_selected_speed();
  update_view();
  if (playback_->now_s() >= playback_->horizon_s()) pause();
}

void PlaybackPanel::advance_at_selected_speed() {
  const double elapsed_s = 1e-3 * static_cast<double>(wall_clock_timer_.restart()) * speed();
  QElapsedTimer frame_stopwatch;
  frame_stopwatch.start();
  double to_s = playback_->now_s() + std::min(elapsed_s, speed());
  if (skip_idle_time_box_->isChecked() &&
      playback_->next_event_s() - playback_->now_s() > speed()) {
    // Nothing would happen for over a second of wall-clock time, so skip to the next event.
    to_s = playback_->next_event_s();
  }
  while (playback_->next_event_s() <= to_s && playback_->next_event_s() < playback_->horizon_s() &&
         frame_stopwatch.elapsed() < kFrameBudget_ms) {
    playback_->step();
  }
  if (playback_->next_event_s() > to_s || playback_->next_event_s() >= playback_->horizon_s()) {
    playback_->seek(to_s);
  }
}

void PlaybackPanel::play_injected_failures(const std::function<void(Playback&)>& inject_failures) {
  end_playback();
  run_number_box_->setValue(0);
  if (!begin_playback()) return;
  scenario_awaits_recovery_ = false;
  inject_failures(*playback_);
  slow_to_real_time_speed();
  update_view();
  current_scenario_segment_ = IntervalBetweenShownEvents{};
  if (start_next_scenario_segment()) {
    play();
  } else {
    pause();
  }
}

void PlaybackPanel::play_incident(const Incident& incident) {
  play_injected_failures([&](Playback& playback) {
    scenario_awaits_recovery_ = start_incident(incident, playback);
    if (!scenario_awaits_recovery_) Q_EMIT status_message(tr("This incident cannot be played."));
  });
}

/// Starts playing up to the next event that is shown to the user. Returns false if there is none.
bool PlaybackPanel::start_next_scenario_segment() {
  const double from_s = playback_->now_s();
  const bool waits =
      scenario_awaits_recovery_ &&
      !std::ranges::all_of(playback_->view().services, &Playback::ServiceView::available);
  const std::optional<double> to_s = playback_->next_notable_event_s(
      from_s + (waits ? kYear_s : Playback::kQuietPeriodAfterFailure_s));
  if (!to_s) return false;
  const double wall_time_s =
      std::clamp(*to_s - from_s, kMinSegmentWallTime_s, kMaxSegmentWallTime_s);
  current_scenario_segment_ = {from_s, *to_s, wall_time_s};
  update_speed_label((*to_s - from_s) / wall_time_s);
  wall_clock_timer_.start();
  return true;
}

void PlaybackPanel::advance_scenario_segment() {
  const IntervalBetweenShownEvents segment = *current_scenario_segment_;
  const double fraction =
      1e-3 * static_cast<double>(wall_clock_timer_.elapsed()) / segment.wall_time_s;
  playback_->seek(fraction < 1 ? segment.from_s + fraction * (segment.to_s - segment.from_s)
                               : segment.to_s);
  if (fraction >= 1 && !start_next_scenario_segment()) pause();
}

void PlaybackPanel::set_advanced_controls_visible(bool visible) {
  for (QWidget* widget : std::initializer_list<QWidget*>{
           toggle_playback_mode_button_, run_number_label_, run_number_box_, find_outage_button_,
           speed_slider_, skip_idle_time_box_}) {
    widget->setVisible(visible);
  }
}

void PlaybackPanel::step_forward() {
  if (!is_in_playback_mode() && !begin_playback()) return;
  pause();
  playback_->step_to_notable_event();
  update_view();
}

void PlaybackPanel::step_back() {
  if (!is_in_playback_mode()) return;
  pause();
  playback_->step_back_to_notable_event();
  update_view();
}

void PlaybackPanel::seek(double t_s) {
  if (!is_in_playback_mode()) return;
  end_scenario();
  playback_->seek(t_s);
  update_view();
}

std::optional<std::size_t> PlaybackPanel::find_component(const QString& name) const {
  if (!is_in_playback_mode()) return std::nullopt;
  const auto& components = playback_->topology().components;
  for (std::size_t c = 0; c < components.size(); ++c) {
    if (to_qstring(components[c].name) == name) return c;
  }
  return std::nullopt;
}

/// Switches to real time after an injected failure, so that the user can follow its effects.
void PlaybackPanel::slow_to_real_time_speed() {
  skip_idle_time_box_->setChecked(false);
  set_speed(kMinSpeed);
  diagram_status_marks_
      .clear_recovery_phase_cache();  // the failure changes the predicted end times
  timeline_->set_view_start(playback_->now_s() - 1.0);
}

void PlaybackPanel::inject_failure(const QString& name) {
  const auto c = find_component(name);
  if (c) skip_until_replicas_lag(*playback_);
  if (!c || !playback_->fail_component(*c)) {
    Q_EMIT status_message(tr("Cannot inject a fault into %1.").arg(name));
    return;
  }
  slow_to_real_time_speed();
  update_view();
  if (const ComponentItem* const item = scene_.find_component_item(name))
    view_.ensureVisible(item, 8, 8);
}

void PlaybackPanel::inject_failure(const QString& name, std::size_t mode) {
  const auto c = find_component(name);
  if (c) skip_until_replicas_lag(*playback_);
  if (!c || !playback_->inject_failure(*c, mode)) return;
  slow_to_real_time_speed();
  update_view();
}

void PlaybackPanel::repair(const QString& name) {
  const auto c = find_component(name);
  if (!c) return;
  if (!playback_->repair_component(*c)) {
    Q_EMIT status_message(
        tr("Cannot repair %1: it has not failed, or is waiting for a repair crew.").arg(name));
  }
  diagram_status_marks_.clear_recovery_phase_cache();
  update_view();
}

void PlaybackPanel::partition_network(const QString& domain, const QString& other_domain) {
  const auto a = find_component(domain);
  const auto b = find_component(other_domain);
  if (!a) return;
  const std::vector<std::size_t> links =
      b ? min_cut_links(playback_->topology(), *a, *b)
        : links_crossing_domain_boundary(playback_->topology(), *a);
  if (links.empty()) {
    Q_EMIT status_message(tr("There is no link to cut."));
    return;
  }
  for (const std::size_t link : links) playback_->fail_component(link);
  slow_to_real_time_speed();
  update_view();
}

QMenu* PlaybackPanel::make_context_menu(const QString& name) {
  auto* menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  const auto c = find_component(name);
  if (!c) return menu;
  const CompiledComponent& compiled = playback_->system().components[*c];
  const Topology& topology = playback_->topology();
  const bool is_link = topology.components[*c].has_network_role(NetworkRole::link);
  const bool is_domain = topology.components[*c].has_network_role(NetworkRole::domain);
  for (std::size_t m = 0; m < compiled.failure_modes.size(); ++m) {
    const bool is_manual_mode = m + 1 == compiled.failure_modes.size();
    const QString label =
        is_manual_mode
            ? is_link ? tr("Cut until manually repaired") : tr("Fail until manually repaired")
            : tr("Fail: %1").arg(to_qstring(compiled.failure_modes[m].name));
    menu->addAction(label, this, [this, name, m] { inject_failure(name, m); })
        ->setEnabled(playback_->state()
                         .mode_failed[static_cast<std::size_t>(compiled.failure_modes[m].id)] == 0);
  }
  if (!compiled.failure_modes.empty()) {
    menu->addSeparator();
    menu->addAction(tr("Repair now"), this, [this, name] { repair(name); });
  }
  // The table layout does not draw every link, so offer this component's links in the menu.
  for (const TopologyComponent& link : topology.components) {
    constexpr qsizetype kMaxMenuActions = 16;
    if (!scene_.is_table_layout() || !contains(link.link_end_components, *c) ||
        menu->actions().size() >= kMaxMenuActions)
      continue;
    const QString other = to_qstring(
        topology.components[link.link_end_components[link.link_end_components[0] == *c ? 1 : 0]]
            .name);
    menu->addAction(tr("Cut the link to %1").arg(other), this,
                    [this, link_name = to_qstring(link.name)] { inject_failure(link_name); });
  }
  if (is_domain && !links_crossing_domain_boundary(topology, *c).empty()) {
    menu->addSeparator();
    menu->addAction(tr("Isolate: cut all external links"), this,
                    [this, name] { partition_network(name, {}); });
    for (std::size_t d = 0; d < topology.components.size(); ++d) {
      const std::string& other = topology.components[d].name;
      if (!topology.components[d].has_network_role(NetworkRole::domain) ||
          min_cut_links(topology, *c, d).empty()) {
        continue;
      }
      menu->addAction(to_qstring(report::resolve_korean_particles(
                          to_utf8(tr("Partition from %1").arg(display_name(other))))),
                      this, [this, name, other_domain = to_qstring(other)] {
                        partition_network(name, other_domain);
                      });
    }
  }
  return menu;
}

/// Searches in the background for the next run with an outage, like `nines trace --with-outage`.
void PlaybackPanel::find_next_run_with_outage() {
  if (!document_.validated_topology()) {
    Q_EMIT status_message(tr("The topology has errors. See the Problems panel."));
    return;
  }
  const auto first_run =
      static_cast<std::uint32_t>(run_number_box_->value()) + (is_in_playback_mode() ? 1 : 0);
  Q_EMIT status_message(tr("Looking for an outage…"));
  outage_search_task_.start([this, first_run, topology = document_.validated_topology()](
                                const std::atomic<bool>& cancelled) {
    const System& system = topology->system();
    const auto run = find_run_with_outage(system, 1, first_run, kYear_s, 100'000, cancelled);
    return BackgroundTask::Completion([this, run] {
      if (!run) {
        Q_EMIT status_message(tr("No outage found in 100,000 simulated years."));
        return;
      }
      {
        const QSignalBlocker blocker(run_number_box_);
        run_number_box_->setValue(static_cast<int>(*run));
      }
      if (!begin_playback()) return;
      // Advance to the start of the outage.
      const auto service_is_down = [this] {
        const auto& changes = playback_->status_changes();
        return !changes.empty() && changes.back().is_service;
      };
      while (!service_is_down() && playback_->now_s() < kYear_s && playback_->step()) {
      }
      if (!service_is_down()) return;
      Q_EMIT status_message(tr("Run %1: a service goes down after %2.")
                                .arg(*run)
                                .arg(format_duration(playback_->now_s())));
      update_view();
    });
  });
}

void PlaybackPanel::update_view() {
  const bool has_playback = is_in_playback_mode();
  play_button_->setEnabled(true);
  back_button_->setEnabled(has_playback);
  const Theme theme = theme_of(palette());
  if (!has_playback) {
    clock_label_->setText({});
    status_label_->setText(
        QStringLiteral("<span style=\"color:%1\">%2</span>")
            .arg(theme.muted_text.name(),
                 tr("Play back one run. Click a component to fail, repair or disconnect it.")));
    return;
  }
  clock_label_->setText(format_simulation_time(playback_->now_s()));
  update_marks_and_status();
  update_event_list();
  timeline_->refresh();
}

void PlaybackPanel::update_marks_and_status() {
  // An edit rebuilds the scene before it ends the playback, whose indices then no longer apply.
  if (!is_in_playback_mode() || topology_ != document_.validated_topology()) return;
  const Theme& theme = scene_.theme();
  const Playback::SystemView snapshot = playback_->view();
  const Topology& topology = playback_->topology();
  diagram_status_marks_.mark_diagram(scene_, *playback_, snapshot);
  double lost_writes = 0.0;
  bool tracks_writes = false;
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const CompiledGroup& group = playback_->system().groups[g];
    if (!group.replication_measures || !group.replication_measures->has_workload()) continue;
    tracks_writes = true;
    lost_writes += snapshot.groups[g].lost_writes;
  }
  QStringList status_items;
  const auto& services = playback_->system().services;
  for (std::size_t s = 0; s < services.size(); ++s) {
    if (services[s].parent_service_index) continue;
    const Playback::ServiceView& service = snapshot.services[s];
    QString line = QStringLiteral("<span style=\"color:%1\"><b>%2 %3</b></span>")
                       .arg((service.available ? theme.good : theme.bad).name(),
                            service.available ? QStringLiteral("●") : QStringLiteral("✕"),
                            to_qstring(services[s].name).toHtmlEscaped());
    line += " " + (service.available ? tr("available") : tr("down"));
    if (service.has_load) {
      line += tr(", serving %1 of %2 requests/s")
                  .arg(format_number(service.served_per_s), format_number(service.offered_per_s));
    }
    status_items << line;
  }
  if (tracks_writes) {
    status_items << QStringLiteral("<span style=\"color:%1\">%2</span>")
                        .arg((lost_writes > 0 ? theme.bad : theme.muted_text).name(),
                             tr("lost writes: <b>%1</b>").arg(format_rounded_integer(lost_writes)));
  }
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    if (!playback_->system().groups[g].queue_measures) continue;
    status_items << tr("%1 queued in %2")
                        .arg(format_rounded_integer(snapshot.groups[g].queued_writes),
                             to_qstring(topology.groups[g].name));
  }
  status_label_->setText(status_items.join(" &nbsp; "));
}

void PlaybackPanel::update_event_list() {
  const std::vector<TraceLine>& trace = playback_->trace();
  const Theme theme = theme_of(palette());
  // After a step back, remove the rows whose trace lines no longer exist.
  while (event_list_->count() > 0 &&
         event_list_->item(event_list_->count() - 1)->data(Qt::UserRole + 1).toULongLong() >=
             trace.size()) {
    delete event_list_->takeItem(event_list_->count() - 1);
  }
  next_trace_line_index_ = std::min(next_trace_line_index_, trace.size());
  if (trace.size() - next_trace_line_index_ > kMaxEventRows) {
    event_list_->clear();
    next_trace_line_index_ = trace.size() - kMaxEventRows;
  }
  bool has_new_rows = false;
  for (; next_trace_line_index_ < trace.size(); ++next_trace_line_index_) {
    const TraceLine& line = trace[next_trace_line_index_];
    if (line.sentence.empty()) continue;
    // Skip the event of a request class if it duplicates an event of the service.
    if (!line.whole_service.empty() &&
        std::any_of(trace.begin(), trace.end(), [&](const TraceLine& other) {
          return other.t_s == line.t_s && other.event_type == line.event_type &&
                 other.subject == line.whole_service;
        })) {
      continue;
    }
    auto* item = new QListWidgetItem(format_short_simulation_time(line.t_s) + "   " +
                                     (line.is_effect_of_previous_event ? "   " : "") +
                                     format_trace_line(line));
    wrap_event_row(*item, *event_list_);
    item->setData(Qt::UserRole, line.t_s);
    item->setData(Qt::UserRole + 1, static_cast<qulonglong>(next_trace_line_index_));
    switch (line.tone) {
      case TraceLine::Tone::good:
        item->setForeground(theme.good);
        break;
      case TraceLine::Tone::warning:
        item->setForeground(theme.warning);
        break;
      case TraceLine::Tone::bad:
        item->setForeground(theme.bad);
        break;
      case TraceLine::Tone::plain:
        break;
    }
    event_list_->addItem(item);
    has_new_rows = true;
  }
  while (event_list_->count() > kMaxEventRows) delete event_list_->takeItem(0);
  if (has_new_rows) event_list_->scrollToBottom();
}

}  // namespace nines::gui
