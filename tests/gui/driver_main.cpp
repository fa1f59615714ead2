// nines_driven: runs script lines from standard input against a window (see driver.hpp) and prints
// the output. Files and settings are read from and written to the current folder.
#include <iostream>

#include <QApplication>
#include <QDir>

#include "tests/gui/driver.hpp"

int main(int argc, char** argv) {
  qputenv("QT_QPA_PLATFORM", "offscreen");
  qputenv("QT_LOGGING_RULES", "*.warning=false");
  QApplication app(argc, argv);
  const QString current_folder = QDir::currentPath();
  qputenv("HOME", current_folder.toUtf8());  // Qt's file dialogs also store settings
  const auto run_line = nines::gui::test::make_window_driver(
      {.input = current_folder + "/", .output = current_folder});
  for (std::string line; std::getline(std::cin, line);) {
    if (line.empty()) continue;
    std::cout << "$ " << line << std::flush;
    std::cout << run_line(QString::fromStdString(line)).toStdString() << '\n';
  }
}
