// Takes pictures of the real program.
//   nines_shots DIR [APPEARANCE…]   each screen, as DIR/results-en-light-1366-100.png and so on;
//                                   without an appearance, in all sixteen
//   nines_shots DIR film LANGUAGE   all lessons, step by step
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

/// All lessons from the first to the last step, a frame every half second: as a class sees them.
void film(MainWindow& window, const QString& folder) {
  auto* next = window.lesson().findChild<QPushButton*>("next");
  auto* deed = window.lesson().findChild<QPushButton*>("deed");
  int frame = 0;
  const auto keep = [&] {
    take(window, QStringLiteral("%1/%2.png").arg(folder).arg(frame++, 4, 10, QChar('0')));
  };
  for (const QString& path : lesson_paths()) {
    window.begin_lesson(path);
    while (window.lesson().active()) {
      const LessonStep& step = window.lesson().step();
      QTest::qWait(100);
      keep();
      if (!step.answers.empty()) window.lesson().answer(0);
      if (step.deed != Deed::none) deed->click();
      while (!next->isEnabled()) {
        keep();
        QTest::qWait(500);
      }
      keep();
      next->click();
    }
  }
}

}  // namespace

int main(int argc, char** argv) {
  if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication app(argc, argv);
  const QStringList arguments = QApplication::arguments().mid(1);
  const QString folder = arguments.value(0, ".");
  const QTemporaryDir settings;
  MainWindow window(settings.path());
  window.ask_about_changes = [] { return MainWindow::Answer::discard; };
  window.show();
  if (arguments.value(1) == "film") {
    gui::test::Appearance{arguments.value(2, "en")}.apply_to(window);
    film(window, folder);
    return 0;
  }
  gui::test::visit_screens(window, settings.path(), [&](const QString& screen) {
    for (const gui::test::Appearance& appearance : gui::test::all_appearances()) {
      if (arguments.size() > 1 && !arguments.contains(appearance.name())) continue;
      appearance.apply_to(window);
      if (screen == "gallery") QTest::qWait(300);  // its pictures are drawn anew
      take(window, folder + "/" + screen + "-" + appearance.name() + ".png");
    }
  });
  return 0;
}
