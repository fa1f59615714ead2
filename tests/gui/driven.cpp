// nines_driven: gives the lines of standard input to a window (see driver.hpp), and prints what the
// window shows. Files and settings are those of the current folder.
#include <iostream>

#include <QApplication>
#include <QDir>

#include "tests/gui/driver.hpp"

int main(int argc, char** argv) {
  qputenv("QT_QPA_PLATFORM", "offscreen");
  qputenv("QT_LOGGING_RULES", "*.warning=false");
  QApplication app(argc, argv);
  const QString here = QDir::currentPath();
  qputenv("HOME", here.toUtf8());  // file dialogs keep settings, too
  const auto said = nines::gui::test::driven_window({.read = here + "/", .written = here});
  for (std::string line; std::getline(std::cin, line);) {
    if (line.empty()) continue;
    std::cout << "$ " << line << std::flush;
    std::cout << said(QString::fromStdString(line)).toStdString() << '\n';
  }
}
