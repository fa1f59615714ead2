// Visits every screen of the GUI and lists its appearances (language, theme, sizes). Used for
// screenshots, and by the test that no text is clipped.
#pragma once

#include <functional>
#include <vector>

#include "gui/window/main_window.hpp"

namespace nines::gui::test {

struct WindowAppearance {
  QString language = "en";
  bool dark = false;
  QSize size{1366, 768};
  int text_scale_percent = 100;
  QString name() const;  ///< for example "en-light-1366-100"
  void apply_to(MainWindow& window) const;
};
/// Returns all 16 combinations of language, light or dark theme, window size and text size.
std::vector<WindowAppearance> all_appearances();

/// Shows each screen in turn and calls `on_screen` with its name. The callback may change the
/// appearance. Scratch files are written to `folder`.
void visit_screens(MainWindow& window, const QString& folder,
                   const std::function<void(const QString& name)>& on_screen);

}  // namespace nines::gui::test
