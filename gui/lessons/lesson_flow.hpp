// The course of a lesson: begins the deed of each step, waits for it, and tells the lesson's panel
// what it has shown.
#pragma once

#include <functional>

#include <QObject>

#include "gui/compare/compare_page.hpp"
#include "gui/lessons/lesson_panel.hpp"
#include "gui/playback/playback_panel.hpp"
#include "gui/results/results_page.hpp"
#include "gui/results/structure_panel.hpp"

namespace nines::gui {

class LessonFlow final : public QObject {
  Q_OBJECT
 public:
  /// What a lesson plays on.
  struct Stage {
    LessonPanel& lesson;
    ResultsPage& results;
    ComparePage& compare;
    StructurePanel& structure;
    PlaybackPanel& playback;
    Document& document;
    CanvasScene& scene;
    /// Puts the text of a topology on the canvas, under a name.
    std::function<void(const QString& text, const QString& name)> open;
  };
  LessonFlow(Stage stage, QObject* parent);
  bool is_checking() const { return checking_.running(); }

 Q_SIGNALS:
  /// The page of this deed is to be in front.
  void shows(nines::Deed deed);
  void say(const QString& text);

 private:
  void open(const std::string& design);
  void begin_step();
  void begin_deed();
  void check();
  void solve();
  void design_changed();
  void done(const Seen& seen);

  Stage stage_;
  Task checking_;
  bool is_opening_ = false;    ///< a design of the lesson
  bool is_other_ = false;      ///< any document is being opened
  Deed waiting_ = Deed::none;  ///< until it is over
};

}  // namespace nines::gui
