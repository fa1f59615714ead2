// Lessons in the real window: a class that watches, and a pupil who works alone.
#include <QDialog>
#include <QPlainTextEdit>

#include "gui/style/words.hpp"
#include "tests/effort.hpp"
#include "tests/gui/window.hpp"
#include "tests/places.hpp"

namespace nines::gui::test::lesson_test {
namespace {

constexpr const char* kSchool = R"(nines: 1
components:
  class: {kind: client}
  router: {kind: router, failures: {any: {afr: 6 %, mttr: 1d}}}
  switch: {kind: switch, failures: {any: {afr: 3 %, mttr: 1d}}}
  server-[1..2]: {kind: node, failures: {any: {mttf: 90d, mttr: 4h}}}
links:
  uplink: {between: [class, router]}
  trunk: {between: [router, switch]}
  cable: {between: [switch, server-*]}
groups: {servers: {policy: active_active, members: server-*}}
services: {homework: {from: class, through: servers}}
objectives: {availability: 99.99 %}
)";

class Teaching : public Window {
 protected:
  void press(const char* name) {
    auto* button = window().findChild<QPushButton*>(name);
    ASSERT_TRUE(button != nullptr && button->isVisible() && button->isEnabled()) << name;
    button->click();
    settle();
  }
  void press_on(const QString& part, const char* tool) {
    window().scene().select({part});
    press(tool);
  }
  std::string goals() {
    return utf8(window().findChild<PosterView*>("goals")->poster().words().join("; ").replace(
        QChar(0x00A0), ' '));
  }
  QString text_of(const char* name) {
    return window().findChild<QTextBrowser*>(name)->toPlainText();
  }
};

/// The class always takes the first answer; what is shown decides which one was right.
TEST_F(Teaching, LessonsRunFromTheFirstToTheLastStep) {
  const std::vector<std::vector<int>> right{{-1, 2, 0}, {1, 2},    {1, 1, 2}, {1, 2},
                                            {0, 1},     {1, 2, 1}, {1, 1},    {1, 0, 2},
                                            {2, 2},     {1, 1},    {2, 1}};
  MainWindow& w = window();
  w.compare_page().set_runs(1'280);  // the designs of a lesson differ by far
  LessonPanel& panel = w.lesson();
  const std::vector<QString> paths = lesson_paths();
  for (std::size_t l = 0; l < right.size(); ++l) {
    const bool takes_long = l == 7 || l == 9;  // the canary and the night: as all others together
    if (nines::test::effort(takes_long, false)) continue;
    w.begin_lesson(paths[l]);
    ASSERT_TRUE(panel.active()) << paths[l].toStdString();
    EXPECT_TRUE(w.presenting());
    ASSERT_EQ(panel.lesson().steps.size(), right[l].size());
    for (std::size_t s = 0; s < right[l].size(); ++s) {
      const LessonStep step = panel.step();
      const std::string where = step.title;
      auto* next = panel.findChild<QPushButton*>("next");
      auto* deed = panel.findChild<QPushButton*>("deed");
      if (!step.answers.empty()) {
        EXPECT_FALSE(deed->isEnabled()) << where << ": shown before the class has chosen";
        panel.answer(0);
      }
      if (step.deed != Deed::none) deed->click();
      if (step.deed == Deed::fail) w.playback().pause();  // a class in a hurry
      ASSERT_TRUE(wait_for([&] { return next->isEnabled(); })) << where;
      // Behind those of the step before, which may not have gone yet.
      const auto chosen =
          panel.findChildren<QRadioButton*>().last(static_cast<qsizetype>(step.answers.size()));
      for (int i = 0; i < chosen.size(); ++i) {
        EXPECT_EQ(chosen[i]->text().startsWith(QStringLiteral("✓")), i == right[l][s]) << where;
      }
      const QString text = panel.findChild<QTextBrowser*>("lesson")->toPlainText();
      EXPECT_FALSE(text.contains('{')) << text.toStdString();
      next->click();
    }
    press("close-lesson");
    EXPECT_FALSE(panel.active());
    EXPECT_FALSE(w.presenting());
  }
}

TEST_F(Teaching, AFailoverOfALessonIsWatchedAgain) {
  MainWindow& w = window();
  w.begin_lesson(lesson_paths()[3]);
  LessonPanel& panel = w.lesson();
  panel.answer(1);
  auto* deed = panel.findChild<QPushButton*>("deed");
  for (int time = 0; time < 2; ++time) {
    deed->click();
    EXPECT_FALSE(deed->isEnabled());
    w.playback().pause();  // a class in a hurry
    ASSERT_TRUE(wait_for([&] { return deed->isEnabled(); }));
    EXPECT_EQ(panel.findChild<QLabel*>("verdict")->text(), "That is right.");
  }
}

TEST_F(Teaching, ALessonLeavesWhatWasOpenAsItWas) {
  MainWindow& w = window();
  w.open_library("web-shop");
  const QString path = file("own.yaml");
  ASSERT_TRUE(w.save_as(path));
  int asked = 0;
  w.ask_about_changes = [&] {
    ++asked;
    return MainWindow::Answer::cancel;
  };
  w.begin_lesson(lesson_paths()[0]);
  // The class draws in the lesson, and goes on.
  w.canvas().add("node");
  w.lesson().next();
  EXPECT_EQ(w.scene().component("node-1"), nullptr);
  w.lesson().end();
  EXPECT_EQ(asked, 0);
  EXPECT_EQ(document().path(), path);
  EXPECT_FALSE(document().is_changed());
}

TEST_F(Teaching, APupilWorksAloneAndHandsIn) {
  MainWindow& w = window();
  w.resize(1366, 744);
  w.begin_lesson(lesson_paths()[13]);
  auto* figure = w.findChild<QLineEdit*>("figure");
  figure->setText("3 h");
  press("check");
  EXPECT_EQ(goals(), "Calculate the downtime of a year: too low");
  press("hint");
  EXPECT_TRUE(text_of("lesson").contains("Hint 1: Work out the hours"));
  figure->setText("27 h");
  press("check");
  press("next");
  press_on("server-1", "exercise-twin");
  press("check");
  EXPECT_EQ(goals(),
            "At least 99.9 % available; now 99.9446 %; At most 15,000 EUR; now 14,000 EUR");
  press("next");
  w.lesson().answer(0);
  press("deed");
  press("next");
  press_on("server-1", "check");
  EXPECT_EQ(goals(), "Select the part that causes the most downtime: it is not server-1");
  press("hint");
  press("solution");
  EXPECT_EQ(w.scene().selected_names(), QStringList{"domain:site-1"});
  press("next");
  press_on("domain:site-1", "exercise-twin");
  press("check");
  EXPECT_TRUE(goals().ends_with("At most 22,000 EUR; now 28,000 EUR")) << goals();
  press("previous");
  press("next");  // the drawing is as it was left
  press_on("server-2", "exercise-delete");
  EXPECT_EQ(goals(), "At least 99.99 % available; No single point of failure; At most 22,000 EUR");
  press_on("server-4", "exercise-delete");
  press("check");
  EXPECT_EQ(w.size(), QSize(1366, 744));
  press("next");
  w.findChild<QLineEdit*>("pupil")->setText("Kim <b>");
  w.last_page().hand_in(file("kim.yaml"));
  w.last_page().save(file("kim.html"));
  w.last_page().save(file("kim.pdf"));
  EXPECT_TRUE(text_of("last-page").contains("3 of 5 right"));
  EXPECT_TRUE(bytes(file("kim.html")).contains("Kim &lt;b&gt;: 3 of 5 right"));
  EXPECT_EQ(bytes(file("kim.html")).count("src=\"data:image/png"), 2);
  EXPECT_TRUE(bytes(file("kim.pdf")).startsWith("%PDF"));
  const Lesson& lesson = w.lesson().lesson();
  const Homework handed_in = read_homework(lesson, utf8(file("kim.yaml")));
  EXPECT_EQ(handed_in.name, "Kim <b>");
  EXPECT_TRUE(marked(lesson.steps[4], handed_in.attempts[4], false).is_right);
  EXPECT_TRUE(handed_in.attempts[3].saw_solution);
}

TEST_F(Teaching, AFaultIsFoundAndMendedWithTheMouse) {
  MainWindow& w = window();
  w.begin_lesson(lesson_paths()[12]);
  for (int step = 1; step < 4; ++step) w.lesson().next();
  settle();
  const auto click = [&](QPointF at, Qt::KeyboardModifiers keys) {
    QTest::mouseClick(w.canvas().viewport(), Qt::LeftButton, keys, w.canvas().mapFromScene(at));
  };
  const auto rack = [&](const char* name) { return w.scene().areas().at(name)->box(); };
  click(place_of("files-1"), {});
  click(rack("domain:rack-2").topLeft() + QPointF(30, 16), Qt::ControlModifier);
  press("check");
  EXPECT_EQ(goals(), "Select all single points of failure: rack-2 and files-1");
  press("next");
  for (const auto& [part, to] :
       {std::pair("web-2", "domain:rack-2"), std::pair("db-1", "domain:rack-1")})
    drag(place_of(part), {rack(to).center().x(), place_of(part).y()});
  press("check");
  EXPECT_TRUE(w.lesson().progress().marking().value_or(Marking{}).is_right) << goals();
}

TEST_F(Teaching, TheFirstAnswerCountsAndNoExerciseIsLostUnasked) {
  MainWindow& w = window();
  w.begin_lesson(lesson_paths()[12]);
  w.lesson().answer(0);
  w.findChild<QPushButton*>("deed")->click();
  w.lesson().next();
  w.lesson().back();
  w.lesson().answer(1);
  EXPECT_EQ(w.lesson().progress().attempt().answer, 0U);
  w.lesson().next();
  press("check");
  QTimer::singleShot(0, [&] { w.findChild<QDialog*>()->reject(); });
  press("end-lesson");
  EXPECT_TRUE(w.lesson().active());
}

TEST_F(Teaching, ALessonOfATeacherStaysInTheList) {
  MainWindow& w = window();
  write(file("school.yaml"), kSchool);
  QImage picture(2000, 1000, QImage::Format_RGB32);
  picture.fill(Qt::red);
  ASSERT_TRUE(picture.save(file("our room.png")));
  write(file("own.yaml"),
        "nines-lesson: 1\ntitle: Our school\nauthor: Lee\nsteps:\n"
        "- {title: a, topology: school, text: '![](our room.png) **(DB)**를', question: q, "
        "answers: [{text: x, "
        "right: true}]}\n");
  ASSERT_TRUE(w.open(file("own.yaml")));
  w.lesson().end();
  for (const char* name : {"own.yaml", "school.yaml", "our room.png"}) QFile::remove(file(name));
  SetUp();  // another day
  QListWidgetItem* const first = window().lessons_page().lesson_list()->item(0);
  EXPECT_EQ(first->text(), "Our school");
  Q_EMIT window().lessons_page().lesson_list()->itemClicked(first);
  settle();
  EXPECT_EQ(document().text(), kSchool);
  auto* text = window().findChild<QTextBrowser*>("lesson");
  const QImage shown = text->grab().toImage();
  EXPECT_EQ(shown.pixelColor(shown.width() / 2, 150), QColor(Qt::red));
  EXPECT_FALSE(text->toPlainText().contains('*'));
  EXPECT_LE(text->document()->size().width(), text->width());
  window().lesson().answer(0);
  press("deed");
  EXPECT_EQ(window().findChild<QLabel*>("verdict")->text(), "That is right.");
}

TEST_F(Teaching, ManyProblemsOfALessonFitTheWindow) {
  write(file("wrong.yaml"),
        "nines-lesson: 1\ntitle: t\nsteps:\n" + QByteArray("- {title: one, two}\n").repeated(40));
  QTimer::singleShot(0, [&] {
    auto* dialog = window().findChild<QDialog*>();
    EXPECT_LT(dialog->height(), window().height());
    EXPECT_EQ(dialog->findChild<QPlainTextEdit*>()->toPlainText().count("write \"one, two\""), 40);
    dialog->reject();
  });
  EXPECT_FALSE(window().open(file("wrong.yaml")));
}

TEST_F(Teaching, ADoubledSwitchLeavesTheDrawingInPlace) {
  document().copy(kSchool, "school.yaml");
  const auto rows = [&] {
    std::vector<double> all;
    for (const char* name : {"class", "router", "switch", "server-1", "server-2"})
      all.push_back(place_of(name).y());
    return all;
  };
  const std::vector<double> before = rows();
  press_on("switch", "double");
  EXPECT_EQ(rows(), before);
  EXPECT_EQ(place_of("switch-2").y(), place_of("switch").y());
  EXPECT_EQ(place_of("server-1").y(), place_of("server-2").y());
  EXPECT_EQ(single_points_of(*document().topology(), false).names,
            std::vector<std::string>{"router"});
}

TEST_F(Teaching, AnObjectiveThatMostYearsMeetIsMissedOnAverage) {
  document().copy(kSchool, "school.yaml");
  window().run();
  settle();
  const QString all = window().results().poster().words().join("\n");
  EXPECT_TRUE(all.contains("missed on average", Qt::CaseInsensitive)) << utf8(all);
}

TEST_F(Teaching, ExactHasTheAvailabilityAndAThirdForEachPair) {
  window().open_copy(text(nines::test::source_path("studies/lessons/designs/two-of-three.yaml")));
  window().results().solve_exactly();
  const auto* table = window().findChild<QTableWidget*>("exact");
  ASSERT_TRUE(wait_for([&] { return table->rowCount() > 0; }));
  EXPECT_EQ(table->findItems("99.9702 %", Qt::MatchExactly).size(), 1);
  EXPECT_EQ(table->findItems("0.000298", Qt::MatchExactly).size(), 1);
  EXPECT_EQ(table->findItems("33.33 %", Qt::MatchExactly).size(), 3);
}

}  // namespace
}  // namespace nines::gui::test::lesson_test
