// Break it: plays one run of the open design, in which the user fails and repairs parts.
//
// Start reading this folder here. This class has the run and its clock. canvas_overlay.hpp shows
// the run on the canvas, canvas_input.hpp takes the clicks, time_panel.hpp has the chart, and
// situation_panel.hpp says what is happening. They only display what `Playback` computes.
#pragma once

#include <QElapsedTimer>
#include <QTimer>

#include "gui/document/document.hpp"
#include "studies/simulation/estimate/incident.hpp"
#include "studies/teaching/playback/situation.hpp"

namespace nines::gui {

class BreakIt final : public QObject {
  Q_OBJECT
 public:
  explicit BreakIt(Document& document);

  /// Starts healthy, and plays. Emits `status_message` and returns false if the design has errors.
  bool begin();
  /// Plays a run of the open design from its current time, with the injections that it has
  /// recorded.
  void begin(std::unique_ptr<Playback> playback);
  void play_incident(const Incident& incident);
  void end();
  bool is_active() const { return playback_ != nullptr; }

  void play();
  void pause();
  bool is_playing() const { return frame_timer_.isActive(); }
  /// Moves the clock as if `wall_s` had passed. The timer calls this for each frame.
  void advance(double wall_s);
  /// Moves to the next event, or an hour on if there is none.
  void step_forward();
  void step_back();
  void seek(double t_s);
  void skip_to_end_of_effects();
  /// In simulated seconds per second. With nullopt, the clock slows down and skips by itself.
  void set_speed(std::optional<double> speed) { chosen_speed_ = speed; }
  double speed() const;
  /// Starts again, with or without them.
  void set_random_failures(RandomFailures random_failures);
  RandomFailures random_failures() const { return random_failures_; }
  void select_service(std::size_t service);

  void inject(const std::vector<Cause>& causes);
  void fail(const QString& name);
  void repair(const QString& name);
  void repair_all();
  std::optional<std::size_t> find_component(const QString& name) const;
  bool has_failed(std::size_t component) const;

  // These need an active run.
  const Playback& playback() const { return *playback_; }
  std::size_t service() const { return service_; }
  const ServicePeriod& period() const {
    return playback_->history(service_).at(playback_->now_s());
  }
  const Playback::SystemView& view() const { return view_; }
  const Traffic& traffic() const { return traffic_; }
  const Playback::Forecast& forecast() const { return forecast_; }
  const Situation& situation() const { return situation_; }
  /// Returns null before the first.
  const Playback::Injection* latest_injection() const;
  /// The part of the run that has been shown.
  double origin_s() const { return origin_s_; }
  double furthest_s() const { return furthest_s_; }

  bool reduces_motion = false;

 Q_SIGNALS:
  void status_message(const QString& text);
  void active_changed(bool is_active);
  void state_changed();
  /// Emitted after `state_changed`, and often enough in between for the counters.
  void time_changed();
  /// `wall_s` has passed while playing.
  void frame_passed(double wall_s);
  /// Emitted once after `begin`: when the recorded injections have run their course, or earlier if
  /// the user takes over.
  void scenario_finished();

 private:
  std::unique_ptr<Playback> make_playback(RandomFailures random_failures);
  void after_injection();
  void update_state();
  void begin_segment();
  double segment_wall_time_s() const;
  void finish_scenario();

  Document& document_;
  std::unique_ptr<Playback> playback_;
  RandomFailures random_failures_ = RandomFailures::off;
  std::uint32_t random_run_ = 0;
  std::size_t service_ = 0;
  bool follows_worst_service_ = true;
  Playback::SystemView view_;
  Traffic traffic_;
  Playback::Forecast forecast_;
  Situation situation_;
  double origin_s_ = 0.0;
  double furthest_s_ = 0.0;
  bool has_scenario_ = false;

  std::optional<double> chosen_speed_;
  /// The time from one event that is worth waiting for to the next.
  struct Segment {
    double from_s = 0.0;
    double played_wall_s = 0.0;
    int number = 0;  ///< since the latest injection or quiet period
  } segment_;
  double wall_s_since_counters_ = 0.0;
  QTimer frame_timer_;
  QElapsedTimer wall_clock_;
};

}  // namespace nines::gui
