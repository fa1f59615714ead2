// The texts of Break it: a panel beside the canvas that says what is happening and counts the harm,
// and a banner above it that says what to do.
#pragma once

#include <QComboBox>

#include "gui/break_it/break_it.hpp"
#include "gui/style/painted_page.hpp"
#include "gui/style/retranslator.hpp"

namespace nines::gui {

class SituationPanel final : public QWidget {
  Q_OBJECT
 public:
  explicit SituationPanel(BreakIt& run);

  /// Returns the notable rows of the table of incidents, as far as they have been estimated.
  std::function<std::vector<Incident>()> known_incidents = [] { return std::vector<Incident>(); };

 private:
  void on_active_changed(bool is_active);
  void on_state_changed();
  void lay_out_situation(PaintedPage& page);
  double add_counters(PaintedPage& page, double y) const;
  void add_events(PaintedPage& page, double y);
  void lay_out_suggestions(PaintedPage& page);

  BreakIt& run_;
  Retranslator retranslator_{*this};
  std::vector<Incident> incidents_;
  QComboBox* service_box_ = new QComboBox;
  PaintedPageView* situation_view_ = new PaintedPageView("situation");
  PaintedPageView* suggestions_view_ = new PaintedPageView("try-next");
  QPushButton* repair_button_ = make_button(ButtonRole::primary, "repair-all");
  QPushButton* restart_button_ = make_button(ButtonRole::normal, "start-again");
};

class BreakItBanner final : public PaintedPageView {
  Q_OBJECT
 public:
  explicit BreakItBanner(const BreakIt& run);
  /// A lesson has no `SituationPanel`, so the banner takes its headline and sentences.
  void set_tells_situation(bool tells_situation);
  /// Shows `prompt` in place of all else, until it is set to null or Break it ends.
  void set_prompt(TranslatableText prompt);

 private:
  void refresh();
  void lay_out(PaintedPage& page) const;

  const BreakIt& run_;
  bool tells_situation_ = false;
  TranslatableText prompt_;
};

}  // namespace nines::gui
