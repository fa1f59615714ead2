// Tests that whatever a bundled lesson cites is on the screen at that step. A lesson cites a title,
// label or button by writing it in italics.
#include <QPaintEngine>
#include <QRegularExpression>

#include "engine/base/lists.hpp"
#include "gui/style/formatting.hpp"
#include "tests/gui/window.hpp"

namespace nines::gui::test::citations_test {
namespace {

/// A paint device that collects the texts that a widget paints wholly within its visible part.
class VisibleTextRecorder final : public QPaintDevice, public QPaintEngine {
 public:
  explicit VisibleTextRecorder(const QWidget& widget)
      : QPaintEngine(AllFeatures), size_(widget.size()), visible_(widget.visibleRegion()) {}
  QPaintEngine* paintEngine() const override { return const_cast<VisibleTextRecorder*>(this); }
  int metric(PaintDeviceMetric what) const override {
    if (what == PdmWidth || what == PdmHeight)
      return what == PdmWidth ? size_.width() : size_.height();
    return what == PdmDevicePixelRatio ? 1 : what == PdmDevicePixelRatioScaled ? 0x10000 : 96;
  }
  bool begin(QPaintDevice*) override { return true; }
  bool end() override { return true; }
  Type type() const override { return User; }
  void updateState(const QPaintEngineState&) override {}
  void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
  void drawPath(const QPainterPath&) override {}
  void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
  void drawTextItem(const QPointF& baseline, const QTextItem& item) override {
    const QRectF letters(baseline - QPointF(0, item.ascent() / 2),
                         QSizeF(item.width(), item.ascent() / 2));
    const QRect box = state->transform().mapRect(letters).toRect().adjusted(1, 0, -1, 0);
    text += (QRegion(box) - visible_).isEmpty() ? item.text() : "|";
  }
  QString text;

 private:
  QSize size_;
  QRegion visible_;
};

/// Text is painted in pieces, one per line and font, so comparisons ignore the spaces.
QString without_spaces(const QString& text) { return text.simplified().remove(' '); }

QStringList citations_in(const std::string& markdown) {
  static const QRegularExpression kItalics(R"((?<!\*)\*([^*\s][^*]*)\*(?!\*))");
  QStringList citations;
  const QString text = to_qstring(markdown).remove("**");
  for (const QRegularExpressionMatch& match : kItalics.globalMatch(text))
    citations << match.captured(1);
  return citations;
}

class LessonCitations : public MainWindowTest {
 protected:
  void SetUp() override {
    MainWindowTest::SetUp();
    window().resize(1366, 768);
  }
  void TearDown() override { window().set_language("en"); }
  LessonPanel& panel() { return window().lesson_panel(); }

  /// Returns the citations in `markdown` that nothing but the lesson's own text shows.
  std::string missing_citations(const std::string& markdown) {
    QTest::qWait(1);
    QString visible;
    for (QWidget* widget : window().findChildren<QWidget*>()) {
      if (!widget->isVisible() || qobject_cast<LessonTextView*>(widget->parent()) != nullptr)
        continue;
      VisibleTextRecorder recorder(*widget);
      widget->render(&recorder, {}, {}, {});
      visible += without_spaces(recorder.text) + '|';
    }
    QStringList missing = citations_in(markdown);
    missing.removeIf([&](const QString& cited) { return visible.contains(without_spaces(cited)); });
    return to_utf8(missing.join("; "));
  }

  /// Takes the current step to where its explanation shows, with as little simulation as possible.
  void finish_step() {
    const StepAction action = panel().step().action;
    if (is_exercise(action)) {
      Q_EMIT panel().exercise_box().solution_requested();
      return wait_until_idle();
    }

    if (!panel().step().answers.empty()) panel().select_answer(0);
    panel().findChild<QPushButton*>("deed")->click();
    while (panel().failure_stage() != LessonPanel::FailureStage::none)
      panel().findChild<QPushButton*>("deed")->click();
    if (action == StepAction::simulate) {
      ResultsPage& results = window().results_page();
      EXPECT_TRUE(wait_for([&] {
        return results.snapshot().has_estimates() &&
               !results.snapshot().service_estimates().no_downtime_seen;
      }));
      results.job().stop_with_partial_result();
    }
    wait_until_idle();
  }
};

TEST_F(LessonCitations, EverythingThatABundledLessonCitesIsVisibleAtItsStep) {
  qsizetype citation_count = 0;
  for (const char* language : {"en", "ko"}) {
    window().set_language(language);
    for (const QString& path : lesson_paths_for_ui_language()) {
      const Lesson lesson = read_lesson(to_utf8(path));
      for (std::size_t s = 0; s < lesson.steps.size(); ++s) {
        const LessonStep& step = lesson.steps[s];
        const std::string introduction = step.text + "\n" + join(step.hints, "\n");
        if (citations_in(introduction + step.explanation).empty()) continue;
        SCOPED_TRACE(lesson.title + ": " + step.title);
        citation_count += citations_in(introduction + step.explanation).size();
        window().lessons().begin_lesson(path);
        wait_until_idle();
        while (panel().progress().step_index > s) panel().previous_step();
        while (panel().progress().step_index < s) panel().next_step();
        EXPECT_EQ(missing_citations(introduction), "");
        if (citations_in(step.explanation).empty()) continue;
        finish_step();
        EXPECT_EQ(missing_citations(step.explanation), "");
      }
    }
  }
  EXPECT_GE(citation_count, 20);
}

TEST_F(LessonCitations, ShowBringsBlocksIntoViewOnlyForItsOwnStep) {
  write_file_bytes(path_in_home("own.yaml"),
                   "nines-lesson: 1\ntitle: t\nsteps:\n"
                   "- {title: a, topology: one-server, run: true, show: outage_duration}\n"
                   "- {title: b, run: true}\n"
                   "- {title: c, run: true, show: outage_duration}\n");
  ASSERT_TRUE(window().open(path_in_home("own.yaml")));
  const auto summary_has_causes = [&] {
    return window().results_page().painted_summary().screen_reader_texts().contains(
        "Causes of downtime");
  };
  finish_step();
  EXPECT_EQ(missing_citations("*Outage duration*"), "");
  EXPECT_FALSE(summary_has_causes());
  panel().next_step();
  finish_step();
  EXPECT_TRUE(summary_has_causes());
  EXPECT_EQ(missing_citations("*Outage duration*"), "Outage duration");  // it is below the fold
  panel().next_step();
  finish_step();
  panel().end_lesson();
  window().show_page(Page::results);
  EXPECT_TRUE(summary_has_causes());
}

}  // namespace
}  // namespace nines::gui::test::citations_test
