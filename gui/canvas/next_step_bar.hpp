// The bar above the canvas: the gravest problem or lack of a design, and the button that mends it.
#pragma once

#include <set>

#include "gui/document/document.hpp"
#include "gui/document/problems.hpp"
#include "gui/editing/next_step.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

class NextStepBar final : public QWidget {
  Q_OBJECT
 public:
  NextStepBar(Document& document, Problems& problems);

  /// The document came from a configuration, which says nothing of failures.
  void tell_of_import();
  /// It stays away from a playback and from a class.
  void set_resting(bool resting);
  QString words() const { return words_->text(); }
  QPushButton* button() const { return button_; }

 Q_SIGNALS:
  void rates_asked();

 protected:
  void paintEvent(QPaintEvent* event) override;
  void changeEvent(QEvent* event) override;

 private:
  enum class About : unsigned char { nothing, problem, step, rates };
  void renew();
  void act();

  Document& document_;
  Problems& problems_;
  About about_ = About::nothing;
  NextStep step_ = NextStep::none;
  std::set<NextStep> declined_;
  bool is_imported_ = false;
  bool is_resting_ = false;
  Caption* words_;
  QPushButton* button_;
  QPushButton* close_;
};

}  // namespace nines::gui
