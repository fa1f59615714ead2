// Drives the real main window with text commands, and reports its output and dialogs as text.
#pragma once

#include <functional>

#include <QStringList>

namespace nines::gui::test {

struct DriverFolders {
  QString input;   ///< holds the files that commands open; must end in a slash
  QString output;  ///< receives settings and saved files; empty: a temporary folder
};

/// Opens a window, and returns a function that runs a script line and returns its indented output.
/// A line such as "select web-1, part%3 && do rename ? front" has commands, which all run before
/// the window handles any event, then answers to dialogs and menus. "part%3" is the component at
/// index 3, modulo the number of components; the answer "%3" is the menu entry at index 3.
std::function<QString(const QString&)> make_window_driver(const DriverFolders& folders);

/// Returns the lines that differ ("-" or "+"), each hunk headed by the "$ command" it belongs to.
QStringList diff_lines(const QString& before, const QString& after);

}  // namespace nines::gui::test
