// Every screen of the front end, and the ways it can look: for pictures, and for the test that
// nothing is cut off.
#pragma once

#include <functional>
#include <vector>

#include "gui/main_window.hpp"

namespace nines::gui::test {

struct Appearance {
  QString language = "en";
  bool dark = false;
  QSize size{1366, 768};
  int text_percent = 100;
  QString name() const;  ///< "en-light-1366-100"
  void apply_to(MainWindow& window) const;
};
/// Two languages, light and dark, two sizes of the window and two of the text.
std::vector<Appearance> all_appearances();

/// Brings one screen after the other into the window, and calls `look` with its name. `look` may
/// change the appearance. `folder`: for files.
void visit_screens(MainWindow& window, const QString& folder,
                   const std::function<void(const QString& name)>& look);

}  // namespace nines::gui::test
