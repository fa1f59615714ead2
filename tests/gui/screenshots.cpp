// Takes screenshots of the real GUI.
//   nines_screenshots DIR [APPEARANCE…]: each screen, e.g. DIR/results-en-light-1366-100.png, by
//     default in all 16 appearances
//   nines_screenshots DIR film LANGUAGE [LESSON…]: each step of the lesson files, by default of all
//   nines_screenshots DIR animation: the frames of a failover in Break it
#include <cstdio>

#include <QApplication>
#include <QDialog>
#include <QTemporaryDir>
#include <QTest>

#include "tests/gui/live/shop.hpp"
#include "tests/gui/screens.hpp"

namespace {

using namespace nines;
using namespace nines::gui;

/// Saves a screenshot of the window, with any open dialog drawn on top of it.
void save_screenshot(MainWindow& window, const QString& path) {
  QPixmap picture = window.grab();
  if (auto* dialog = window.findChild<QDialog*>()) {
    QPainter painter(&picture);
    painter.fillRect(picture.rect(), QColor(0, 0, 0, 64));
    painter.drawPixmap(picture.rect().center() - dialog->rect().center(), dialog->grab());
  }
  if (!picture.save(path)) std::fprintf(stderr, "cannot write %s\n", qPrintable(path));
}

/// Saves numbered frames of each lesson from its first step to its last page, every half second
/// during playback. Picks the first answer to each question. In an exercise, duplicates the first
/// component, checks the design, and opens every hint and the solution.
void save_lesson_frames(MainWindow& window, const QString& folder,
                        const std::vector<QString>& lessons) {
  int frame = 0;
  const auto save_frame = [&] {
    QTest::qWait(100);
    save_screenshot(window,
                    QStringLiteral("%1/%2.png").arg(folder).arg(frame++, 4, 10, QChar('0')));
  };
  const auto button = [&](const char* name) { return window.findChild<QPushButton*>(name); };
  const auto press = [&](const char* name) {
    using enum LessonPanel::FailureStage;
    if (!button(name)->isVisible() && window.lesson_panel().failure_stage() != awaits_click) return;
    button(name)->click();
    while (window.is_busy() || window.lesson_panel().failure_stage() == playing) {
      QTest::qWait(400);
      if (window.break_it().is_playing()) save_frame();
    }
    save_frame();
  };
  for (const QString& path : lessons) {
    window.lessons().begin_lesson(path);
    while (button("next")->isVisible()) {
      const LessonStep& step = window.lesson_panel().step();
      save_frame();
      if (!step.answers.empty()) window.lesson_panel().select_answer(0);
      press("deed");
      if (window.lesson_panel().failure_stage() != LessonPanel::FailureStage::none) press("deed");
      if (!step.fixes.empty()) Q_EMIT window.lesson_panel().exercise_box().fix_chosen(0);
      if (is_exercise(step.action))
        window.scene().select({window.scene().component_items().begin()->first});
      press("exercise-twin");
      press("check");
      for (std::size_t i = 0; i < step.hints.size(); ++i) press("hint");
      press("solution");
      button("next")->click();
    }
    save_frame();
    window.lesson_panel().end_lesson();
  }
}

/// The primary of the shop fails, and its replica takes over.
void save_animation_frames(MainWindow& window, const QString& folder) {
  constexpr double kFrame_s = 0.04;  // with longer steps, the dots would seem to move backwards
  window.resize(1060, 790);
  window.document().open_text_as_unmodified(gui::test::kShopVersions.back(), "shop.yaml");
  window.show_page(Page::design);
  BreakIt& run = window.break_it();
  run.begin();
  run.pause();
  QTest::qWait(200);
  int frame = 0;
  const auto film = [&](int frame_count, double simulated_s) {
    run.set_speed(simulated_s / (frame_count * kFrame_s));
    for (const int end = frame + frame_count; frame < end; ++frame) {
      run.play();
      run.advance(kFrame_s);
      save_screenshot(window,
                      QStringLiteral("%1/%2.png").arg(folder).arg(frame, 4, 10, QChar('0')));
    }
  };
  film(12, 1.5);
  run.fail("db-1");
  film(45, 30.0);
  film(18, 3.0);
}

}  // namespace

int main(int argc, char** argv) {
  if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication app(argc, argv);
  const QStringList arguments = QApplication::arguments().mid(1);
  const QString folder = arguments.value(0, ".");
  const QTemporaryDir settings;
  qputenv("HOME", settings.path().toUtf8());  // keeps local paths out of screenshots
  MainWindow window(settings.path());
  window.files().ask_about_changes = [] { return SaveChoice::discard; };
  window.show();
  if (arguments.value(1) == "animation") {
    gui::test::WindowAppearance{"en"}.apply_to(window);
    save_animation_frames(window, folder);
    return 0;
  }
  if (arguments.value(1) == "film") {
    gui::test::WindowAppearance{arguments.value(2, "en")}.apply_to(window);
    save_lesson_frames(window, folder,
                       arguments.size() > 3 ? std::vector(arguments.begin() + 3, arguments.end())
                                            : lesson_paths_for_ui_language());
    return 0;
  }
  gui::test::visit_screens(window, settings.path(), [&](const QString& screen) {
    for (const gui::test::WindowAppearance& appearance : gui::test::all_appearances()) {
      if (arguments.size() > 1 && !arguments.contains(appearance.name())) continue;
      appearance.apply_to(window);
      if (screen == "gallery") QTest::qWait(1000);  // wait for the thumbnails to be redrawn
      save_screenshot(window, folder + "/" + screen + "-" + appearance.name() + ".png");
    }
  });
  return 0;
}
