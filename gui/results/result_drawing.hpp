// The result on the drawing: who takes the service down, who alone, and who is loaded how much.
#pragma once

#include <QWidget>

#include "gui/diagram/diagram_view.hpp"
#include "gui/results/answer.hpp"
#include "gui/style/poster.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

// Each marks a diagram of the answer's topology, and returns what that shows in a sentence.
QString mark_shares(Diagram& diagram, const Answer& answer);
QString mark_single_points(Diagram& diagram, const Structure& structure);
QString mark_load(Diagram& diagram, const Answer& answer);

class ResultDrawing final : public QWidget {
  Q_OBJECT
 public:
  enum class Shows : unsigned char { shares, single_points, load, plain };
  ResultDrawing();

  /// Without a result the drawing is not tinted.
  void show_answer(const Answer& answer, Shows shows);
  bool is_busy() const { return task_.running(); }
  Diagram& diagram() { return diagram_; }

 protected:
  void changeEvent(QEvent* event) override;

 private:
  void mark();
  void compose_legend(Poster& poster) const;

  Diagram diagram_{Diagram::Hues::resting};
  Task task_;
  Answer answer_;
  Shows shows_ = Shows::plain;
  std::optional<Structure> structure_;
  Caption* sentence_;
  DiagramView* view_;
  PosterView* legend_;
};

}  // namespace nines::gui
