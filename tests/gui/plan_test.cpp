// A purchase is asked for in the form, looked at, drawn and written down.
#include <cmath>

#include <QProcess>

#include "gui/style/words.hpp"
#include "tests/gui/window.hpp"
#include "tests/places.hpp"

namespace nines::gui::test::plan_test {
namespace {

// A server is down 1 % of the time, so n of them are all down 0.01^n of the time.
constexpr const char* kHead = R"(nines: 1
types:
  server:
    failures: {hardware: {mttf: 990h, mttr: 10h}}
    cost: {buy: 1000 USD}
costs: {lifetime: 1y}
groups:
  web: {policy: active_active, members: web-*}
services:
  shop: {from: users, through: web}
components:
  users: {kind: client}
)";
constexpr const char* kRange = "  web-[1..2]: {kind: node, type: server}\n";
constexpr const char* kOneByOne =
    "  web-1: {kind: node, type: server}\n  web-2: {kind: node, type: server}\n";

class Planning : public Window {
 protected:
  PlanPage& page() { return window().plan_page(); }
  void open(const char* servers) {
    write(file("shop.yaml"), QByteArray(kHead) + servers);
    ASSERT_TRUE(window().open(file("shop.yaml")));
    window().show_page(MainWindow::Page::plan);
    settle();
  }
  void type(const char* field, const char* words) {
    auto* const edit = page().findChildren<QLineEdit*>(field).back();
    edit->selectAll();
    QTest::keyClicks(edit, words);
  }
  void press(const char* button) {
    QTest::mouseClick(page().findChild<QPushButton*>(button), Qt::LeftButton);
    settle();
  }
  void plan_for(const char* availability) {
    type("availability", availability);
    press("start-plan");
  }
  /// The design that is chosen, by its labels.
  std::string choice() {
    const Purchase* const found = page().purchase();
    if (found == nullptr || !found->chosen) return utf8(page().poster().words().join('\n'));
    std::string labels;
    for (const DesignOption& option : found->designs[*found->chosen].options)
      labels += option.label + ";";
    return labels;
  }
};

TEST_F(Planning, BuysAsManyAsTheClosedFormNeedsHoweverTheMembersAreWritten) {
  for (const char* servers : {kRange, kOneByOne}) {
    open(servers);
    plan_for("99.9 %");
    ASSERT_EQ(choice(), "2;");
    for (const Candidate& design : page().purchase()->designs)
      EXPECT_EQ(design.costs.now, 1000 * std::stod(design.options[0].label));
    EXPECT_NEAR(page().purchase()->designs[1].down_s.value / kYear_s, 1e-4, 1e-5);
    type("values of web", " 1,2 , 3, 4,");
    EXPECT_TRUE(says(page(), "has changed since"));
    plan_for("99.999 %");
    EXPECT_EQ(choice(), "3;");
    EXPECT_FALSE(says(page(), "has changed since"));
  }
}

TEST_F(Planning, VariesAnInput) {
  open(kRange);
  press("remove web");
  auto* const adding = page().findChild<QComboBox*>("add-factor");
  adding->setCurrentIndex(adding->findText("server hardware mttr"));
  Q_EMIT adding->activated(adding->currentIndex());
  type("values of server hardware mttr", "100h, 10h");
  plan_for("99.9 %");
  EXPECT_EQ(choice(), "10h;");
}

TEST_F(Planning, ShowsAndDrawsTheDesignThatIsClicked) {
  open(kOneByOne);
  plan_for("99.9 %");
  EXPECT_TRUE(says(page(), "Recommended"));
  auto* const view = page().findChild<PosterView*>();
  const auto click = [&](std::size_t design) {
    const QPointF at = view->placing().map(page().poster().tips().at(design).box.center());
    QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, at.toPoint());
  };
  click(0);
  EXPECT_TRUE(says(page(), "Misses"));
  click(2);
  EXPECT_TRUE(says(page(), "Meets the objectives"));
  press("draw-design");
  ASSERT_TRUE(document().topology());
  EXPECT_EQ(document().topology()->groups.front().all_members().size(), 3U);
  EXPECT_TRUE(document().path().isEmpty());
}

TEST_F(Planning, SavesAStudyThatTheCommandLineAnswersAlike) {
  open(kOneByOne);
  plan_for("99.9 %");
  page().save_report(file("window.html"));
  page().save_study(file("buy.yaml"));
  EXPECT_THROW(page().save_study(file("shop.yaml")), std::runtime_error);
  QProcess nines;
  nines.start(
      text(nines::test::nines_program()),
      {"plan", file("buy.yaml"), "--quiet", "--language", "en", "--report", file("command.html")});
  ASSERT_TRUE(nines.waitForFinished(300'000));
  ASSERT_EQ(nines.exitCode(), 0);
  const auto first_page = [&](const char* name) {
    return QString::fromUtf8(bytes(file(name))).section("</section>", 0, 0);
  };
  EXPECT_TRUE(first_page("window.html").contains("Signature"));
  EXPECT_EQ(utf8(first_page("window.html")), utf8(first_page("command.html")));
  window().start_new();
  page().use_study(file("buy.yaml"));
  settle();
  EXPECT_EQ(choice(), "2;");
}

TEST_F(Planning, SaysWhatIsWrongWithTheQuestion) {
  open(kOneByOne);
  press("start-plan");
  EXPECT_TRUE(says(page(), "objective")) << choice();
  plan_for("much");
  EXPECT_TRUE(says(page(), "much")) << choice();
  type("values of web", "2, many");
  plan_for("99 %");
  EXPECT_TRUE(says(page(), "expected a whole number from 1 to 34")) << choice();
  EXPECT_EQ(page().purchase(), nullptr);
}

TEST_F(Planning, StopsAndKeepsWhatIsKnown) {
  open(kRange);
  type("availability", "99.9 %");
  page().start();
  press("start-plan");
  ASSERT_NE(page().purchase(), nullptr) << choice();
  page().save_report(file("page.html"));
  EXPECT_TRUE(bytes(file("page.html")).endsWith("</html>\n"));
}

TEST_F(Planning, WritesTheReportOfARun) {
  open(kRange);
  window().results().start(640, "1y", 1);
  settle();
  window().results().save_report(file("run.html"));
  settle();
  const QByteArray html = bytes(file("run.html"));
  EXPECT_TRUE(html.contains("One design, no alternative compared"));
  EXPECT_TRUE(html.contains("<figure"));
}

}  // namespace
}  // namespace nines::gui::test::plan_test
