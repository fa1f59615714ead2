// The course of a lesson: begins the deed of each step, waits for it, and tells the lesson's panel
// what it has shown.
#pragma once

#include <functional>

#include <QObject>

#include "gui/compare/compare_page.hpp"
#include "gui/lessons/lesson_panel.hpp"
#include "gui/playback/playback_panel.hpp"
#include "gui/results/results_page.hpp"
#include "gui/work/structure_panel.hpp"

namespace nines::gui {

class LessonFlow final : public QObject {
  Q_OBJECT
 public:
  enum class Drawing : unsigned char { anew, may_stay };
  /// What a lesson plays on.
  struct Stage {
    LessonPanel& lesson;
    ResultsPage& results;
    ComparePage& compare;
    StructurePanel& structure;
    PlaybackPanel& playback;
    /// Puts a topology on the canvas; false: it cannot be opened.
    std::function<bool(const QString& topology, Drawing)> open;
  };
  LessonFlow(Stage stage, QObject* parent);

 Q_SIGNALS:
  /// The page of this deed is to be in front.
  void shows(nines::gui::Deed deed);

 private:
  void begin(const LessonStep& step);
  void done(const Seen& seen);

  Stage stage_;
  Deed waiting_ = Deed::none;  ///< until it is over
};

}  // namespace nines::gui
