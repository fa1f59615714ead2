// Playback: one run on the canvas, with its story and a timeline.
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
#include "gui/style/texts.hpp"
#include "gui/work/task.hpp"

namespace nines::gui {

class PlaybackPanel final : public QWidget {
  Q_OBJECT
 public:
  PlaybackPanel(Document& document, CanvasScene& scene, CanvasView& view,
                QWidget* parent = nullptr);

  /// Begins a run of the topology as it is; false, with a word about why, if something is wrong.
  bool begin();
  void end();
  bool active() const { return playback_ != nullptr; }
  bool is_seeking() const { return seeker_.running(); }
  Playback* playback() { return playback_.get(); }
  std::uint32_t run() const { return static_cast<std::uint32_t>(run_->value()); }

  void play();
  void pause();
  bool playing() const { return frames_.isActive(); }
  void step();
  void back();
  void seek(double t_s);
  /// Simulated seconds per second.
  double speed() const;
  void set_speed(double per_s);

  void fail(const QString& name);
  void fail(const QString& name, std::size_t mode);
  void mend(const QString& name);
  /// Cuts the fewest links that part two domains; of one, those that leave it.
  void part(const QString& domain, const QString& from);
  /// Begins the first run anew, lets `fail` make parts of it fail, and shows all that follows step
  /// by step, each long enough to be seen; then it pauses.
  void watch(const std::function<void(Playback&)>& fail);
  /// Which run it is, and what else matters to one who looks for something.
  void show_controls(bool all);
  QMenu* menu_for(const QString& name);

  QListWidget* events() const { return events_; }
  Timeline* timeline() const { return timeline_; }

 Q_SIGNALS:
  void say(const QString& text);
  void active_changed(bool active);
  /// What `watch` shows is over, or somebody has paused it.
  void watched();

 protected:
  void changeEvent(QEvent* event) override;

 private:
  void frame();
  void play_on();
  void show_beat();
  bool next_beat();
  void end_beats();
  void slow_down();
  void show_speed(double per_s);
  void show_icons();
  void show_now();
  void show_marks();
  void show_story();
  void find_outage();
  std::optional<std::size_t> component(const QString& name) const;

  Document& document_;
  CanvasScene& scene_;
  CanvasView& view_;
  Texts texts_;
  std::unique_ptr<Playback> playback_;
  std::shared_ptr<const Topology> topology_;
  QTimer frames_;
  QElapsedTimer since_;
  Task seeker_;
  std::size_t shown_lines_ = 0;
  /// From one thing that is told to the next, while somebody watches what follows a failure.
  struct Beat {
    double from_s = 0.0;
    double to_s = 0.0;
    double lasts_s = 0.0;  ///< for the one who looks
  };
  std::optional<Beat> beat_;
  PlaybackMarks marks_;

  QPushButton* begin_;
  QToolButton* play_;
  QToolButton* back_;
  QToolButton* step_;
  QSlider* speed_;
  QLabel* speed_text_;
  QCheckBox* skip_;
  QLabel* run_label_;
  QSpinBox* run_;
  QPushButton* outage_;
  QLabel* clock_;
  QLabel* state_;
  Timeline* timeline_;
  QListWidget* events_;
};

}  // namespace nines::gui
