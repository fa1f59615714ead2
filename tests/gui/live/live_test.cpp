// Tests the figures that follow each edit, and the history of versions.
#include <QListWidget>
#include <QProcess>
#include <random>

#include <nlohmann/json.hpp>

#include "tests/gui/plan/user_input.hpp"
#include "tests/support/paths.hpp"

namespace nines::gui::test::live_test {
namespace {

QString server_yaml(int mttf_d) {
  return QStringLiteral(R"(nines: 1
components:
  web: {failures: {crash: {mttf: %1d, mttr: 1h}}, cost: {run: 100 EUR/y}}
groups: {app: {policy: active_active, members: web*}}
services: {shop: {through: app}}
objectives: {availability: 99 %}
)")
      .arg(mttf_d);
}

class LiveFigures : public UserInputTest {
 protected:
  void SetUp() override {
    UserInputTest::SetUp();
    window().action("live")->trigger();
    document().now_ms = [this] { return now_ms_; };
    document().open_text_as_unmodified(server_yaml(365), "shop.yaml");
    window().show_page(Page::design);
  }
  LiveStrip& strip() { return window().workspace().live_strip; }
  const std::vector<DesignVersion>& versions() { return window().workspace().history.versions(); }
  std::string strip_text() {
    return to_utf8(strip().painted_figures().screen_reader_texts().join('|'));
  }
  std::string card_text(int row) {
    const QListWidgetItem& card = *visible<QListWidget>("versions").item(row);
    return to_utf8(card.data(Qt::AccessibleTextRole).toString().replace(QChar(0xA0), ' '));
  }
  void set(const char* key, const std::string& value) {
    document().apply_edit("Edit", [&](EditableDocument& edit) {
      return edit.set({"components", "web", "failures", "crash", key}, value);
    });
  }

  /// Figures that are not those of the open design must say so, and have no verdict.
  void expect_nothing_outdated() {
    const DesignFiguresPtr figures = strip().current_figures();
    const LazilyCompiledTopologyPtr& design = document().validated_topology();
    if (figures) ASSERT_TRUE(design && figures->topology->input_hash == design->input_hash);
    if (figures && figures->is_settled()) return;
    ASSERT_TRUE(strip_text().contains(design ? "updating…" : "No figures")) << strip_text();
    ASSERT_FALSE(strip_text().contains("All met")) << strip_text();
  }

  qint64 now_ms_ = 0;
};

TEST_F(LiveFigures, EachEditIsAVersionWithItsGainAndCost) {
  wait_until_idle();
  EXPECT_TRUE(strip_text().contains("All met.")) << strip_text();
  set("mttr", "3h");
  EXPECT_FALSE(strip_text().contains("All met.")) << strip_text();
  set("mttr", "4h");  // at once, so the same version
  wait_until_idle();
  ASSERT_EQ(versions().size(), 2U);
  EXPECT_TRUE(card_text(1).contains("; 3 h more")) << card_text(1);
  click("apply-best-fix");
  wait_until_idle();
  ASSERT_EQ(versions().size(), 3U);
  EXPECT_TRUE(card_text(2).contains("h less") && card_text(2).contains("+100 EUR")) << card_text(2);
  click("compare-versions");
  wait_until_idle();
  EXPECT_TRUE(contains_text(window(), "The downtime falls from"));
  click("restore");
  EXPECT_EQ(document().text(), to_utf8(server_yaml(365)));
  document().undo_stack().setIndex(2);
  EXPECT_EQ(versions().size(), 2U);
}

TEST_F(LiveFigures, QuickEditsNeverShowOldFiguresAsCurrentAndEndAsTheCommandLine) {
  std::mt19937 random(1);
  std::vector<std::string> repair_times{"1h"};  // after each edit that can be undone
  for (int edit = 0; edit < 500 && !HasFatalFailure(); ++edit) {
    now_ms_ += 20'000;
    const auto choice = random() % 20;
    if (choice == 0) {
      write_file_bytes(path_in_home("other.yaml"), server_yaml(20 + edit).toUtf8());
      window().open(path_in_home("other.yaml"));
      repair_times = {"1h"};
    } else if (choice < 5 && repair_times.size() > 1) {
      document().undo_stack().undo();
      repair_times.pop_back();
    } else if (choice == 5) {
      set("mttr", "soon");
      expect_nothing_outdated();
      document().undo_stack().undo();
    } else {
      window().scene().select({"web"});
      type("crash mttr", to_qstring(repair_times.emplace_back(fmt::format("{}min", 2 + edit))));
    }
    expect_nothing_outdated();
    QTest::qWait(random() % 16 == 0 ? static_cast<int>(random() % 400) : 0);
    expect_nothing_outdated();
    ASSERT_TRUE(document().text().contains("mttr: " + repair_times.back() + "}"))
        << edit << document().text();
  }
  wait_until_idle();
  ASSERT_TRUE(window().files().save_as(path_in_home("last.yaml")));
  QProcess nines;
  nines.start(to_qstring(nines::test::nines_executable_path()),
              {"run", path_in_home("last.yaml"), "--json"});
  ASSERT_TRUE(nines.waitForFinished(kHangTimeout_ms));
  const nlohmann::json printed = nlohmann::json::parse(nines.readAllStandardOutput().toStdString());
  wait_until_idle();
  const DesignFigures& figures = *strip().current_figures();
  const nlohmann::json shown =
      nlohmann::json::parse(format_result_json(*figures.topology, *figures.result));
  EXPECT_EQ(shown.at("services"), printed.at("services"));
}

}  // namespace
}  // namespace nines::gui::test::live_test
