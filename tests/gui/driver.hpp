// Drives the real window by lines of commands, and tells what the window shows, says and asks.
#pragma once

#include <functional>

#include <QStringList>

namespace nines::gui::test {

struct Folders {
  QString read;     ///< of the files that commands open; ends in a slash
  QString written;  ///< of settings and saved files; empty: a temporary folder
};

/// Opens a window. The function takes a line, and returns indented lines about what followed.
/// A line is "select web-1, part%3 && do rename ? front": commands with their arguments, which run
/// before the window handles any event, then the answers to dialogs and menus. "part%3" is the
/// fourth part, modulo the number of parts; "%3" as an answer is the fourth entry of a menu.
std::function<QString(const QString&)> driven_window(const Folders& folders);

/// Lines that only one of two texts has, below the command that they belong to.
QStringList difference(const QString& before, const QString& after);

}  // namespace nines::gui::test
