// Tests that a replicated design can be built and corrected on the Design page without YAML.
#include <set>
#include <stdexcept>

#include <QComboBox>
#include <QDialog>
#include <QDir>
#include <QLineEdit>
#include <QRegularExpression>
#include <QTextBlock>

#include "gui/document/problem_text.hpp"
#include "gui/results/remedies.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/typed_values.hpp"
#include "tests/gui/plan/user_input.hpp"
#include "tests/gui/run_settings.hpp"
#include "tests/support/paths.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::gui::test::design_page_test {
namespace {

class DesignPage : public UserInputTest {
 protected:
  void add(const QString& kind) {
    ASSERT_FALSE(window().canvas().add_palette_entry_to_design(kind).isEmpty()) << to_utf8(kind);
    expect_no_problems();
  }
  void add_and_answer(const QString& kind, const QString& answer) {
    ASSERT_FALSE(window().canvas().add_palette_entry_to_design(kind).isEmpty()) << to_utf8(kind);
    wait_until_idle();
    click("next-step");
    click_menu_item(answer);
    expect_no_problems();
  }
  void expect_no_problems() {
    wait_until_idle();
    EXPECT_EQ(window().workspace().design.problems_table.table.rowCount(), 0)
        << to_utf8(window().next_step_bar().message()) << "\n"
        << document().text();
  }
  QWidget& form() { return *window().findChild<ShortPropertyForm*>()->widget(); }
  template <class Control>
  Control& control(const QString& name) {
    for (Control* const candidate : form().findChildren<Control*>()) {
      if (candidate->accessibleName() == name || candidate->objectName() == name) return *candidate;
    }
    throw std::runtime_error("the form has no " + to_utf8(name));
  }
  void type(const QString& field_name, const QString& value) {
    auto& field = control<QLineEdit>(field_name);
    field.selectAll();
    QTest::keyClicks(&field, value);
    QTest::keyClick(&field, Qt::Key_Return);
  }
  void choose(const QString& box_name, const QString& label) {
    auto& box = control<QComboBox>(box_name);
    ASSERT_GE(box.findText(label), 0) << to_utf8(label);
    box.setCurrentText(label);
    expect_no_problems();
  }
  std::string yaml_at(const KeyPath& path) {
    const YamlValue* const node = find_node(document().load_result().root, path);
    return node == nullptr ? "absent" : to_flow_yaml(*node);
  }
};

TEST_F(DesignPage, DatabasePairIsDownForHalfAMinuteAtEachFailureOfItsPrimary) {
  add("part:database-pair");
  EXPECT_TRUE(contains_text(form(), "takes over after 30"));
  start_runs(window().results_page(), 640);
  wait_until_idle();
  // The primary fails every 120 d and every 3.8 y: 3.3 failovers of 30 s a year. Repairs of 38.5 h
  // leave both servers down for another 45 s a year. That is 5.34 nines.
  EXPECT_NEAR(window().results_page().snapshot().service_estimates().nines.value, 5.34, 0.1);
}

TEST_F(DesignPage, ReadyMadePartsCiteEveryValueAndHaveShortLines) {
  add("part:load-balancer-pair");
  add("part:web-servers");
  add_and_answer("part:kubernetes-deployment", "Let web send requests to app");
  add("part:database-pair");
  add_and_answer("part:database-pair", "Let app send requests to db-5");
  for (const char* kind : {"rack", "rack", "data_centre"}) add(kind);
  ASSERT_TRUE(document().validated_topology());
  const Topology& topology = *document().validated_topology();
  for (const TopologyGroup& group : topology.groups)
    EXPECT_NE(group.spec.detection->method.text, "perfect") << group.name;
  for (const NumericModelInput& input : topology.resolved_document->inputs_in_use())
    EXPECT_NE(input.citation, "") << input.key_path;
  for (const QString& line : to_qstring(document().text()).split('\n'))
    EXPECT_LE(line.size(), 100) << to_utf8(line);
  std::set<std::size_t> initial_hosts;
  for (const TopologyComponent& c : topology.components) {
    if (!c.candidate_hosts.empty()) initial_hosts.insert(c.initial_host_index);
  }
  EXPECT_EQ(initial_hosts.size(), 3U);
  EXPECT_EQ(yaml_at({"domains", "rack-2", "in"}), "dc-1");
}

TEST_F(DesignPage, GroupFormEditsReplicationDetectionAndPrimary) {
  add("part:database-pair");
  type("Writes", "20/s");
  type("Lag", "2s");
  EXPECT_EQ(yaml_at({"groups", "db", "replication"}), "{mode: asynchronous, lag: 2s}");
  type("Detection time", "10s");
  EXPECT_EQ(yaml_at({"groups", "db", "detection"}), "{delay: {down: 10s}}")
      << "Patroni is no longer its source";
  choose("Mode", "Synchronous");
  EXPECT_EQ(yaml_at({"groups", "db", "replication"}), "{mode: synchronous}");
  EXPECT_TRUE(window().next_step_bar().message().startsWith("db needs 2 of its 2 members"));
  type("Wait limit", "5s");
  for (const char* method : {"Instant", "Health checks", "Timeout", "Heartbeats"})
    choose("Detection", method);
  type("Missed beats", "5");
  type("Failover", "1min");
  EXPECT_TRUE(contains_text(form(), "takes over after 1"));
  choose("Mode", "Asynchronous");
  choose("Primary", "db-2");
  EXPECT_EQ(yaml_at({"groups", "db", "members"}), "[db-2, db-1]");
  EXPECT_EQ(yaml_at({"groups", "db", "detection", "heartbeat", "misses"}), "5");
  EXPECT_EQ(yaml_at({"services", "site", "workload", "writes"}), "20/s");
  window().scene().select({"db-1"});
  control<QPushButton>("make-primary").click();
  EXPECT_EQ(yaml_at({"groups", "db", "members"}), "[db-1, db-2]");
}

TEST_F(DesignPage, SelectedArrowEditsOneReplicaAndStaysSelected) {
  window().open_library_topology("postgresql-patroni");
  const std::string before = document().text();
  QTest::qWait(1);
  const auto arrow = window().scene().edges().find("pg→pg-3");
  ASSERT_NE(arrow, window().scene().edges().end());
  QTest::mouseClick(
      window().canvas().viewport(), Qt::LeftButton, {},
      window().canvas().mapFromScene(to_qrect(arrow->second->stream_arrow().label).center()));
  control<QComboBox>("Mode").setCurrentText("Asynchronous");
  wait_until_idle();
  EXPECT_EQ(window().workspace().design.problems_table.table.rowCount(),
            1);  // pg-3 is never promoted, until set below
  EXPECT_EQ(window().scene().selected_names(), QStringList{"to-pg-3"});
  type("Lag", "2s");
  choose("Promote", "At once");
  EXPECT_EQ(yaml_at({"streams"}), "{to-pg-3: {to: pg-3, mode: asynchronous, lag: 2s}}");
  EXPECT_EQ(yaml_at({"groups", "pg", "stale_promotion"}), "at_once");
  control<QPushButton>("select pg").click();
  EXPECT_EQ(control<QComboBox>("Mode").currentText(), "Mixed");
  EXPECT_TRUE(contains_text(form(), "pg-2: in-sync set"));
  for (int i = 0; i < 3; ++i) document().undo_stack().undo();
  EXPECT_EQ(document().text(), before);
}

TEST_F(DesignPage, ComponentFormHasAPriceAndARunningCost) {
  add("part:database-pair");
  window().scene().select({"db-1"});
  type("Price", "4,000");
  type("Running cost", "50");
  EXPECT_EQ(yaml_at({"components", "db-1", "cost"}), "{buy: 4000 USD, run: 50 USD/month}");
  type("Price", "cheap");
  EXPECT_TRUE(contains_text(window(), "is not a price"));
  EXPECT_EQ(yaml_at({"components", "db-1", "cost", "buy"}), "4000 USD");
  expect_no_problems();
}

TEST_F(DesignPage, DeletingTheSpareServerShowsAWarningWithTwoRemedies) {
  add("part:web-servers");
  NextStepBar& bar = window().next_step_bar();
  window().scene().select({"web-2"});
  window().canvas().remove_selected();
  EXPECT_EQ(to_utf8(bar.message()),
            "web needs 2 of its 2 members, so each is a single point of failure.");
  bar.button()->click();
  EXPECT_EQ(yaml_at({"groups", "web", "members"}), "[web-1, web-3, web-2]");
  document().undo_stack().undo();
  bar.findChild<QPushButton*>("other-next-step")->click();
  EXPECT_EQ(yaml_at({"groups", "web", "min_healthy"}), "1");
  EXPECT_TRUE(bar.message().startsWith("Next:"));
}

TEST_F(DesignPage, DoublingAndReplacingTheDesignAreOneUndoStepEach) {
  window().open_library_topology("one-server");
  const std::string before = document().text();
  const QString server = to_qstring(document().displayed_topology().name_of(
      document().displayed_topology().groups.front().members.front()));
  window().scene().select({server});
  window().action("twin")->trigger();
  EXPECT_EQ(document().displayed_topology().groups.front().members.size(), 2U);
  const std::string doubled = document().text();
  document().replace_text("Keep", "nines: 1\n");
  document().undo_stack().undo();
  EXPECT_EQ(document().text(), doubled);
  document().undo_stack().undo();
  EXPECT_EQ(document().text(), before);
}

TEST_F(DesignPage, DoublingTheRackOfADrawnDesignLeavesNoSinglePointOfFailure) {
  for (const char* kind :
       {"part:load-balancer-pair", "part:web-servers", "part:database-pair", "rack"})
    add(kind);
  window().scene().select({"domain:rack-1"});
  window().action("twin")->trigger();
  expect_no_problems();
  EXPECT_TRUE(analyse_structure(*document().validated_topology(), 0,
                                {.max_cut_order = 1, .compute_probabilities = false})
                  .spofs.empty());
}

TEST_F(DesignPage, ProblemsNameTheFieldByItsLabelAndLeadToIt) {
  add("part:web-servers");
  type("Min healthy", "5");
  wait_until_idle();
  EXPECT_EQ(to_utf8(window().next_step_bar().message()),
            "'Min healthy' is 5; group 'web' has 3 members");
  EXPECT_EQ(to_utf8(window().next_step_bar().button()->text()), "Set Min healthy to 3");
  window().next_step_bar().button()->click();
  expect_no_problems();
  for (const auto& [key, focused] :
       {std::pair("failover", "Failover"), {"gives_up_after", "Properties"}}) {
    window().scene().clearSelection();
    document().apply_edit("Slip", [path = KeyPath{"groups", "web", key}](EditableDocument& edit) {
      return edit.set(path, "soon");
    });
    wait_until_idle();
    EXPECT_EQ(to_utf8(window().next_step_bar().button()->text()), "Show the field");
    window().next_step_bar().button()->click();
    EXPECT_EQ(to_utf8(window().focusWidget()->accessibleName()), focused);
    document().undo_stack().undo();
  }
}

TEST_F(DesignPage, HintsOutsideTheTextViewContainNoYaml) {
  const QDir folder(to_qstring(nines::test::source_path("tests/topologies/bad")));
  int hint_count = 0;
  for (const QFileInfo& file : folder.entryInfoList({"*.yaml"})) {
    if (file.size() > 2000) continue;
    const LoadResult loaded = load_topology_file(to_utf8(file.filePath()), ComputeHash::no);
    if (loaded.root.kind != YamlValue::Kind::map) continue;
    for (const Diagnostic& problem : loaded.errors_or_warnings()) {
      const QString hint = problem_hint(loaded, problem);
      hint_count += hint.isEmpty() ? 0 : 1;
      EXPECT_FALSE(hint.contains('{') || hint.contains(QRegularExpression("write \\w+: ")))
          << to_utf8(hint);
    }
  }
  EXPECT_GT(hint_count, 100);
}

TEST_F(DesignPage, FileWithAMissingBraceOpensAtTheErrorInAWideTextView) {
  window().resize(1366, 768);
  write_file_bytes(path_in_home("slip.yaml"),
                   "nines: 1\ncomponents:\n  users: {kind: client}\n  web: {kind: node\n"
                   "groups:\n  g: {policy: active_active, members: web}\n"
                   "services:\n  s: {from: users, through: g}\n");
  ASSERT_TRUE(window().open(path_in_home("slip.yaml")));
  wait_until_idle();
  YamlEditor& editor = window().editor();
  ASSERT_TRUE(editor.isVisible());
  EXPECT_EQ(editor.error_lines(), std::vector<int>{4});
  EXPECT_EQ(editor.textCursor().blockNumber(), 3);
  EXPECT_TRUE(editor.findChild<QLabel*>("yaml-problem")->text().startsWith("Line 4: "));
  EXPECT_TRUE(window().next_step_bar().message().startsWith("Line 4: "));
  EXPECT_GE(editor.viewport()->width() / editor.fontMetrics().horizontalAdvance('0'), 90);
  editor.moveCursor(QTextCursor::End);
  editor.insertPlainText("# " + QString("word ").repeated(50));
  QTest::qWait(1);
  EXPECT_GT(editor.document()->lastBlock().lineCount(), 1);
  wait_until_idle();
  window().next_step_bar().button()->click();
  EXPECT_TRUE(document().validated_topology()) << "the button adds the brace";
  window().workspace().show_side_tab(SideTab::brief);
  EXPECT_LT(window().findChild<ShortPropertyForm*>()->width(), 400);
}

constexpr const char* kReplicatedDatabase = R"(nines: 1
components: {users: {kind: client}, "db-[1..3]": {kind: node}}
groups:
  db:
    policy: primary_replica
    members: db-*
    replication: {mode: asynchronous, lag: 1s}
    detection: {health_check: {interval: 2s}}
streams: {far: {to: db-3, lag: 9s}}
services: {shop: {from: users, through: db}}
)";

TEST_F(DesignPage, AMistypedTimerOrLagStaysInTheFormAndCanBeCorrected) {
  document().open_text_as_unmodified(kReplicatedDatabase, "db");
  const auto mistype_and_correct = [&](const QString& element, const QString& field) {
    window().findChild<ShortPropertyForm*>()->set_selection({element});
    type(field, "abc");
    EXPECT_FALSE(document().validated_topology());
    EXPECT_EQ(to_utf8(control<QLineEdit>(field).text()), "abc") << document().text();
    type(field, "3s");
    EXPECT_TRUE(document().validated_topology()) << document().text();
  };
  mistype_and_correct("db", field_label("interval"));
  mistype_and_correct("far", field_label("lag"));
  document().apply_edit("", [](EditableDocument& edit) { return edit.erase({"streams"}); });
  mistype_and_correct("db", field_label("lag"));
}

TEST_F(DesignPage, ARefusedChoiceDoesNotStaySelected) {
  const QString text =
      QString(kReplicatedDatabase)
          .replace("detection: {", "detection: &checks {")
          .replace("streams:",
                   "  other: {policy: active_active, members: db-1, detection: *checks}\nstreams:");
  document().open_text_as_unmodified(text, "db");
  window().findChild<ShortPropertyForm*>()->set_selection({"db"});
  control<QComboBox>("detection").setCurrentText("Timeout");
  QTest::qWait(1);
  ASSERT_EQ(document().text(), to_utf8(text));
  EXPECT_EQ(to_utf8(control<QComboBox>("detection").currentText()), "Health checks");
}

TEST_F(DesignPage, TheObjectiveIsAPercentageAndAFractionIsNotMistakenForOne) {
  document().open_text_as_unmodified(kReplicatedDatabase, "db");
  type("Objective", "0.9999");
  EXPECT_EQ(document().text(), kReplicatedDatabase);
  type("Objective", "99.95");
  EXPECT_NE(document().text().find("availability: 99.95 %"), std::string::npos);
}

TEST_F(DesignPage, TheObjectiveDialogReadsWordsAndRejectsAFraction) {
  document().open_text_as_unmodified(kReplicatedDatabase, "db");
  Remedies remedies(document(), window());
  const auto answer = [&](report::Remedy::Kind kind, const char* typed, const char* key) {
    remedies.button_for({.kind = kind})->on_click();
    auto* const dialog = window().findChild<QDialog*>("value-dialog");
    dialog->findChild<QLineEdit*>()->setText(typed);
    dialog->accept();
    delete dialog;
    const YamlValue* const value = find_node(document().load_result().root, {"objectives", key});
    return value == nullptr ? std::string() : value->text;
  };
  using enum report::Remedy::Kind;
  EXPECT_EQ(answer(set_slo, "0.9999", "availability"), "");
  EXPECT_EQ(answer(set_slo, "99.99", "availability"), "99.99 %");
  EXPECT_EQ(answer(set_rto, "5 minutes", "rto"), "5min");
  EXPECT_EQ(answer(set_rto, "7", "rto"), "7min");
  EXPECT_EQ(answer(set_rpo, "10초", "rpo"), "10s");
  EXPECT_EQ(read_typed_rpo("0").text, "0 writes");
}

TEST_F(DesignPage, ReplacingTheTextOfACrlfFileSavesOneCarriageReturnPerLine) {
  const QString path = path_in_home("windows.yaml");
  write_file_bytes(path, "nines: 1\r\n");
  document().open(path);
  document().replace_text("Keep", "nines: 1\r\ntitle: kept\r\n");
  document().save(path);
  EXPECT_EQ(read_file_bytes(path).toStdString(), "nines: 1\r\ntitle: kept\r\n");
}

}  // namespace
}  // namespace nines::gui::test::design_page_test
