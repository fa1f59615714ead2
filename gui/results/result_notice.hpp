// The line above a result: that the result is out of date, or what the last remedy has changed.
#pragma once

#include <optional>

#include <QWidget>

#include "gui/results/result_snapshot.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

class ResultNotice final : public QWidget {
  Q_OBJECT
 public:
  ResultNotice();

  /// Remembers that `remedy` is the last undo step, and the result from before it.
  void remember_edit(const report::Remedy& remedy, const DisplayedSimulationResult& before);
  void forget_edit() { last_edit_.reset(); }
  /// Shows the notice for `current`, or hides the widget if there is nothing to say.
  void show_state(const DisplayedSimulationResult& current, bool shows_buttons);

 Q_SIGNALS:
  void run_requested();
  void undo_requested();

 private:
  QString describe_effect(const DisplayedSimulationResult& current) const;

  struct Edit {
    report::Remedy remedy;
    DisplayedSimulationResult before;
  };
  std::optional<Edit> last_edit_;
  ThemedLabel* label_;
  QPushButton* run_button_;
  QPushButton* undo_button_;
};

}  // namespace nines::gui
