// The playback panel: plays one run on the canvas, with a list of events and a timeline.
//
// playback_marks.hpp marks the diagram, timeline.hpp draws the timeline, and trace_text.hpp
// translates the events.
#pragma once

#include <QCheckBox>
#include <QElapsedTimer>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QSlider>
#include <QSpinBox>
#include <QTimer>
#include <QToolButton>

#include "gui/canvas/canvas.hpp"
#include "gui/playback/playback_marks.hpp"
#include "gui/playback/timeline.hpp"
#include "gui/work/task.hpp"
#include "studies/simulation/estimate/incident.hpp"

namespace nines::gui {

class PlaybackPanel final : public QWidget {
  Q_OBJECT
 public:
  PlaybackPanel(Document& document, CanvasScene& scene, CanvasView& view,
                QWidget* parent = nullptr);

  /// Starts playing back the current topology. Emits `status_message` and returns false on error.
  bool begin_playback();
  void end_playback();
  bool is_in_playback_mode() const { return playback_ != nullptr; }
  bool is_searching_for_outage() const { return outage_search_task_.is_running(); }
  Playback* playback() { return playback_.get(); }
  std::uint32_t run_number() const { return static_cast<std::uint32_t>(run_number_box_->value()); }

  void play();
  void pause();
  bool is_playing() const { return frame_timer_.isActive(); }
  void step_forward();
  void step_back();
  void seek(double t_s);
  /// Returns the playback speed in simulated seconds per wall-clock second.
  double speed() const;
  void set_speed(double speed);

  void inject_failure(const QString& name);
  void inject_failure(const QString& name, std::size_t mode);
  void repair(const QString& name);
  /// Cuts the fewest links between two domains. With no `other_domain`, isolates `domain`.
  void partition_network(const QString& domain, const QString& other_domain);
  /// Restarts run 0, calls `inject_failures`, and plays the consequences slowly enough to follow
  /// each event. Pauses when nothing more happens.
  void play_injected_failures(const std::function<void(Playback&)>& inject_failures);
  /// Plays a row of the table of incidents in the same way, until the services have recovered.
  void play_incident(const Incident& incident);
  /// Shows or hides the controls that presentation mode omits, such as run number and speed.
  void set_advanced_controls_visible(bool visible);
  QMenu* make_context_menu(const QString& name);

  QListWidget* event_list() const { return event_list_; }
  Timeline* timeline() const { return timeline_; }

 Q_SIGNALS:
  void status_message(const QString& text);
  void active_changed(bool is_active);
  /// Emitted when the playback started by `play_injected_failures` ends, or the user takes over.
  void scenario_finished();

 protected:
  void changeEvent(QEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  QLayout* make_toolbar();
  void retranslate();
  void on_frame();
  void advance_at_selected_speed();
  void advance_scenario_segment();
  bool start_next_scenario_segment();
  void end_scenario();
  void slow_to_real_time_speed();
  void update_speed_label(double speed);
  void update_icons();
  void update_view();
  void update_marks_and_status();
  void update_event_list();
  void find_next_run_with_outage();
  std::optional<std::size_t> find_component(const QString& name) const;

  Document& document_;
  CanvasScene& scene_;
  CanvasView& view_;
  std::unique_ptr<Playback> playback_;
  std::shared_ptr<const Topology> topology_;
  QTimer frame_timer_;
  QElapsedTimer wall_clock_timer_;
  BackgroundTask outage_search_task_;
  std::size_t next_trace_line_index_ = 0;
  /// The stretch of simulated time between two events shown to the user, during
  /// `play_injected_failures`.
  struct IntervalBetweenShownEvents {
    double from_s = 0.0;
    double to_s = 0.0;
    double wall_time_s = 0.0;  ///< how long the segment takes to play
  };
  std::optional<IntervalBetweenShownEvents> current_scenario_segment_;
  bool scenario_awaits_recovery_ = false;
  PlaybackStatusMarker diagram_status_marks_;

  QPushButton* toggle_playback_mode_button_ = new QPushButton;
  QToolButton* play_button_ = new QToolButton;
  QToolButton* back_button_ = new QToolButton;
  QToolButton* step_button_ = new QToolButton;
  QSlider* speed_slider_ = new QSlider(Qt::Horizontal);
  QLabel* speed_label_ = new QLabel;
  QCheckBox* skip_idle_time_box_ = new QCheckBox;
  QLabel* run_number_label_ = new QLabel;
  QSpinBox* run_number_box_ = new QSpinBox;
  QPushButton* find_outage_button_ = new QPushButton;
  QLabel* clock_label_ = new QLabel;
  QLabel* status_label_ = new QLabel;
  Timeline* timeline_ = new Timeline;
  QListWidget* event_list_ = new QListWidget;
};

}  // namespace nines::gui
