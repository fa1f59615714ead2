// Takes pictures of the real program.
//   nines_shots DIR [APPEARANCE…]   each screen, as DIR/results-en-light-1366-100.png and so on;
//                                   without an appearance, in all sixteen
//   nines_shots DIR film LANGUAGE [LESSON…]   lessons, step by step; without a file, all
#include <cstdio>

#include <QApplication>
#include <QDialog>
#include <QTemporaryDir>
#include <QTest>

#include "tests/gui/screens.hpp"

namespace {

using namespace nines;
using namespace nines::gui;

/// With a dialog that is open in front of it.
void take(MainWindow& window, const QString& path) {
  QPixmap picture = window.grab();
  if (auto* dialog = window.findChild<QDialog*>()) {
    QPainter painter(&picture);
    painter.fillRect(picture.rect(), QColor(0, 0, 0, 64));
    painter.drawPixmap(picture.rect().center() - dialog->rect().center(), dialog->grab());
  }
  if (!picture.save(path)) std::fprintf(stderr, "cannot write %s\n", qPrintable(path));
}

/// Lessons from the first step to the last page, a frame every half second. The class takes the
/// first answer; in an exercise it doubles the first part, checks, and asks for all the help that
/// there is.
void film(MainWindow& window, const QString& folder, const std::vector<QString>& lessons) {
  int frame = 0;
  const auto keep = [&] {
    QTest::qWait(100);
    take(window, QStringLiteral("%1/%2.png").arg(folder).arg(frame++, 4, 10, QChar('0')));
  };
  const auto button = [&](const char* name) { return window.findChild<QPushButton*>(name); };
  const auto press = [&](const char* name) {
    if (!button(name)->isVisible()) return;
    button(name)->click();
    while (window.is_busy() || !button("next")->isEnabled()) {
      QTest::qWait(400);
      if (window.playback().playing()) keep();
    }
    keep();
  };
  for (const QString& path : lessons) {
    window.begin_lesson(path);
    while (button("next")->isVisible()) {
      const LessonStep& step = window.lesson().step();
      keep();
      if (!step.answers.empty()) window.lesson().answer(0);
      press("deed");
      if (is_exercise(step.deed))
        window.scene().select({window.scene().components().begin()->first});
      press("exercise-twin");
      press("check");
      for (std::size_t i = 0; i < step.hints.size(); ++i) press("hint");
      press("solution");
      button("next")->click();
    }
    keep();
    window.lesson().end();
  }
}

}  // namespace

int main(int argc, char** argv) {
  if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication app(argc, argv);
  const QStringList arguments = QApplication::arguments().mid(1);
  const QString folder = arguments.value(0, ".");
  const QTemporaryDir settings;
  qputenv("HOME", settings.path().toUtf8());  // no picture shows a folder of this machine
  MainWindow window(settings.path());
  window.ask_about_changes = [] { return MainWindow::Answer::discard; };
  window.show();
  if (arguments.value(1) == "film") {
    gui::test::Appearance{arguments.value(2, "en")}.apply_to(window);
    film(window, folder,
         arguments.size() > 3 ? std::vector(arguments.begin() + 3, arguments.end())
                              : lesson_paths());
    return 0;
  }
  gui::test::visit_screens(window, settings.path(), [&](const QString& screen) {
    for (const gui::test::Appearance& appearance : gui::test::all_appearances()) {
      if (arguments.size() > 1 && !arguments.contains(appearance.name())) continue;
      appearance.apply_to(window);
      if (screen == "dialog") {  // a dialog keeps the language in which it was opened
        delete window.findChild<QDialog*>();
        window.import_from(settings.filePath("haproxy.cfg"));
        QTest::qWait(1);
      }
      if (screen == "gallery") QTest::qWait(1000);  // its pictures are drawn anew
      take(window, folder + "/" + screen + "-" + appearance.name() + ".png");
    }
  });
  return 0;
}
