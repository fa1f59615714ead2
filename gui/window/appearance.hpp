// The user's choices of language, theme, motion and text size, which are kept between sessions.
#pragma once

#include <array>

#include <QSettings>
#include <QTranslator>

#include "gui/window/status_bar.hpp"

namespace nines::gui {

class Appearance final : public QObject {
  Q_OBJECT
 public:
  Appearance(QWidget& window, QSettings& settings, Workspace& workspace, StatusBar& status_bar);
  /// Applies the saved choices. Without a saved language, uses the system's.
  void restore();

  void set_language(const QString& language);  ///< "en" or "ko"
  const QString& language() const { return language_; }
  void set_dark_theme(bool dark);
  bool is_dark() const { return is_dark_; }
  void set_reduces_motion(bool reduces);
  bool reduces_motion() const { return workspace_.design.break_it.reduces_motion; }
  void set_text_size_percent(int percent);
  int text_size_percent() const { return text_size_percent_; }

 Q_SIGNALS:
  void changed();
  void theme_changed(const nines::gui::Theme& theme);

 private:
  void install_translators(const QString& language);

  QWidget& window_;
  QSettings& settings_;
  Workspace& workspace_;
  StatusBar& status_bar_;
  std::array<QTranslator, 2> translators_;  ///< each uninstalls itself when it is destroyed
  QString language_ = "en";
  bool is_dark_ = false;
  int text_size_percent_ = 100;
};

}  // namespace nines::gui
