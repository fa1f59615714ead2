// The status bar: the buttons of the bottom panels, the last message, and a note on the view.
#pragma once

#include "gui/window/workspace.hpp"

namespace nines::gui {

class StatusBar final : public QObject {
  Q_OBJECT
 public:
  StatusBar(QStatusBar& bar, Workspace& workspace);
  void show_message(const QString& message);
  void clear_message() { message_label_->clear(); }
  void apply_text_scale();

 private:
  void update();
  QString note_on_view() const;

  const Workspace& workspace_;
  std::vector<QPushButton*> panel_buttons_;  ///< by `BottomPanel`
  QLabel* message_label_ = new ThemedLabel(FontSize::caption);
  QLabel* note_label_ = new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::muted_text);
};

}  // namespace nines::gui
