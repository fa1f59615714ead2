// The bar above the canvas: shows the first problem or the next design step, with a fix button.
#pragma once

#include <set>

#include "gui/document/document.hpp"
#include "gui/document/problems.hpp"
#include "gui/style/style.hpp"
#include "topologies/editing/operations/next_step.hpp"

namespace nines::gui {

class NextStepBar final : public QWidget {
  Q_OBJECT
 public:
  NextStepBar(Document& document, Problems& problems, RelationPicker& relation_picker);

  /// Warns that an imported configuration has no failure rates, so that defaults were used.
  void show_default_failure_rates_notice();
  /// Hides the bar, as Break it and presentation mode require.
  void set_suppressed(bool suppressed);
  QString message() const { return message_label_->text(); }
  QPushButton* button() const { return action_button_; }

 Q_SIGNALS:
  void review_failure_rates_requested();

 protected:
  void paintEvent(QPaintEvent* event) override;
  void changeEvent(QEvent* event) override;

 private:
  enum class MessageKind : unsigned char { none, problem, suggestion, import_notice };
  void refresh();
  bool is_warning() const;
  void on_button_clicked();

  Document& document_;
  Problems& problems_;
  RelationPicker& relation_picker_;
  MessageKind message_kind_ = MessageKind::none;
  SuggestedDesignStep suggested_step_ = SuggestedDesignStep::none;
  std::set<SuggestedDesignStep> dismissed_steps_;
  bool has_default_failure_rates_notice_ = false;
  bool is_suppressed_ = false;
  ThemedLabel* message_label_;
  QPushButton* action_button_;
  QPushButton* alternative_button_;
  QPushButton* close_button_;
};

}  // namespace nines::gui
