// Tests editing a topology on the canvas and in the property sheet, with undo, save and recovery.
#include <QClipboard>
#include <QLineEdit>
#include <QMessageBox>

#include "tests/gui/window.hpp"

namespace nines::gui::test::draw_test {
namespace {

using CanvasEditing = MainWindowTest;

TEST_F(CanvasEditing, DrawsSavesAndReopensATopologyOfTenComponents) {
  MainWindow& w = window();
  CanvasView& view = w.canvas();
  ASSERT_TRUE(document().text().empty());
  drop_from_palette("client", {0, 0});
  w.action("free")->trigger();
  drag_on_canvas(component_position("users"), {-300, 0});
  drop_from_palette("load_balancer", {-150, -60});
  drop_from_palette("load_balancer", {-150, 60});
  for (int i = 0; i < 4; ++i) drop_from_palette("node", {20, -150.0 + 100 * i});
  drop_from_palette("switch", {-220, 160});
  drop_from_palette("storage", {200, -50});
  // Add a component by pressing Enter in the palette.
  auto& palette = w.workspace().design.palette;
  palette.setCurrentItem(palette.findItems("Server", Qt::MatchExactly).front());
  palette.setFocus();
  QTest::keyClick(&palette, Qt::Key_Return);
  EXPECT_EQ(w.scene().component_items().size(), 10u);
  EXPECT_NE(w.scene().find_component_item("users"), nullptr);
  EXPECT_NE(w.scene().find_component_item("lb-2"), nullptr);
  EXPECT_NE(w.scene().find_component_item("node-5"), nullptr);

  // Move a component with the mouse, then with an arrow key.
  const QPointF before = component_position("storage-1");
  drag_on_canvas(before, before + QPointF(60, 40));
  EXPECT_EQ(component_position("storage-1"), before + QPointF(60, 40));
  w.scene().select({"storage-1"});
  view.setFocus();
  QTest::keyClick(&view, Qt::Key_Right);
  EXPECT_EQ(component_position("storage-1"), before + QPointF(70, 40));

  w.action("connect")->trigger();
  drag_on_canvas(component_position("switch-1"), component_position("users"));
  for (const char* end :
       {"lb-1", "lb-2", "node-1", "node-2", "node-3", "node-4", "node-5", "storage-1"}) {
    drag_on_canvas(component_position("switch-1"), component_position(end));
  }
  EXPECT_EQ(w.scene().edges().size(), 9u);
  QTest::keyClick(&view, Qt::Key_Escape);
  EXPECT_EQ(view.tool(), CanvasView::Tool::select);

  // Create two groups and a failure domain from selected components, then add a service.
  w.scene().select({"lb-1", "lb-2"});
  view.group_selected("active_standby");
  w.scene().select({"node-1", "node-2", "node-3", "node-4", "node-5"});
  w.action("group")->trigger();
  w.scene().select({"node-1", "node-2"});
  w.action("domain")->trigger();
  w.scene().clearSelection();
  w.action("service")->trigger();
  EXPECT_EQ(w.scene().area_items().size(), 3u);

  // Add a failure mode to a node and edit it in the property sheet.
  w.property_sheet().show_element("node-1");
  ASSERT_TRUE(document().apply_edit("failures", [](EditableDocument& edit) {
    return edit.set({"components", "node-1", "failures", "crash"}, "{mttf: 60d, mttr: 5min}");
  }));
  QTreeWidgetItem* row = w.property_sheet().find_row({"failures", "crash", "mttr"});
  ASSERT_NE(row, nullptr);
  w.property_sheet().set_value(row, "10min");
  EXPECT_NE(document().text().find("mttr: 10min"), std::string::npos);
  w.property_sheet().set_value(w.property_sheet().find_row({"depends_on"}), "storage-1");

  ASSERT_TRUE(document().validated_topology())
      << format_diagnostics(document().load_result().errors, document().load_result().source);
  const QString path = path_in_home("drawn.yaml");
  ASSERT_TRUE(w.files().save_as(path));
  EXPECT_FALSE(document().is_modified());
  const std::string text = document().text();
  const std::string hash = document().validated_topology()->input_hash;

  // Reopening the saved file gives the same text, topology and positions.
  ASSERT_TRUE(w.open(path));
  EXPECT_EQ(document().text(), text);
  EXPECT_EQ(document().validated_topology()->input_hash, hash);
  EXPECT_EQ(w.scene().component_items().size(), 10u);
  EXPECT_EQ(component_position("storage-1"), before + QPointF(70, 40));
  EXPECT_EQ(read_file_bytes(path), QByteArray::fromStdString(text));
}

TEST_F(CanvasEditing, LinkingOneReplicaAddsNoReplicaLinkIfTheDesignHasASwitch) {
  MainWindow& w = window();
  drop_from_palette("client", {-300, 0});
  drop_from_palette("switch", {-150, 150});
  drop_from_palette("part:database-pair", {0, 0});
  drag_on_canvas(component_position("users") + QPointF(kMinCardWidth / 2.0 - 4, 0),
                 component_position("db-1"));
  EXPECT_EQ(w.scene().edges().count("users--db-1"), 1U);
  EXPECT_EQ(w.scene().edges().count("db-1--db-2"), 0U);
}

TEST_F(CanvasEditing, NextStepButtonBuildsAValidTopologyWithFailureModes) {
  MainWindow& w = window();
  drop_from_palette("node", {0, 0});
  for (int i = 0; i < 5; ++i) w.next_step_bar().button()->click();
  EXPECT_FALSE(w.next_step_bar().isVisible());
  ASSERT_TRUE(document().validated_topology()) << document().text();
  EXPECT_EQ(document().validated_topology()->components[0].failure_modes().size(), 1U)
      << document().text();
}

TEST_F(CanvasEditing, RenamesAComponentInline) {
  MainWindow& w = window();
  drop_from_palette("node", {0, 0});
  w.canvas().edit_name_inline("node-1");
  auto* field = w.canvas().findChild<QLineEdit*>("name");
  ASSERT_NE(field, nullptr);
  QTest::keyClicks(field, "shop");
  QTest::keyClick(field, Qt::Key_Return);
  EXPECT_NE(w.scene().find_component_item("shop"), nullptr);
  EXPECT_EQ(w.scene().find_component_item("node-1"), nullptr);
}

TEST_F(CanvasEditing, UndoAndRedoRestoreTheTextByteForByte) {
  MainWindow& w = window();
  drop_from_palette("client", {-200, 0});
  w.action("free")->trigger();
  drop_from_palette("node", {0, 0});
  drop_from_palette("node", {0, 120});
  drag_on_canvas(component_position("node-1"), component_position("node-1") + QPointF(50, 10));
  w.scene().select({"node-1", "node-2"});
  w.action("group")->trigger();
  w.scene().select({"node-2"});
  w.canvas().duplicate_selected();
  w.scene().select({"node-1", "node-2", "node-3"});
  w.canvas().align_selected(CanvasView::Alignment::left);
  w.action("domain")->trigger();
  w.action("service")->trigger();
  w.scene().select({"node-3"});
  w.canvas().remove_selected();
  w.workspace().design.ask_name = [](const QString&, const QString&) { return QString("web-1"); };
  w.scene().select({"node-1"});
  w.action("rename")->trigger();
  w.editor().selectAll();
  w.editor().moveCursor(QTextCursor::End);
  QTest::keyClicks(&w.editor(), "# the end");
  const std::string final_text = document().text();
  EXPECT_NE(final_text.find("web-1"), std::string::npos) << final_text;
  EXPECT_NE(final_text.find("# the end"), std::string::npos);

  int steps = 0;
  std::vector<std::string> states;
  while (document().undo_stack().canUndo()) {
    states.push_back(document().text());
    w.action("undo")->trigger();
    ASSERT_LT(++steps, 200);
  }
  EXPECT_GE(steps, 11);
  EXPECT_EQ(document().text(), "");
  EXPECT_TRUE(w.scene().component_items().empty());
  while (document().undo_stack().canRedo()) {
    w.action("redo")->trigger();
    EXPECT_EQ(document().text(), states.back());
    states.pop_back();
  }
  EXPECT_EQ(document().text(), final_text);
  EXPECT_EQ(w.editor().toPlainText().toStdString(), final_text);
}

TEST_F(CanvasEditing, PasteIncludesTheLinksBetweenCopiedComponents) {
  MainWindow& w = window();
  drop_from_palette("node", {0, 0});
  drop_from_palette("switch", {150, 0});
  w.scene().select({"node-1", "switch-1"});
  w.canvas().link_selected_to_hub();
  EXPECT_EQ(w.scene().edges().size(), 1u);
  w.canvas().select_all();
  w.canvas().copy_selected();
  w.canvas().paste();
  EXPECT_EQ(w.scene().component_items().size(), 4u);
  EXPECT_EQ(w.scene().edges().size(), 2u);
  w.canvas().cut_selected();
  EXPECT_EQ(w.scene().component_items().size(), 2u);
}

TEST_F(CanvasEditing, DeletesOneComponentOfANameRangeAndKeepsTheOthers) {
  MainWindow& w = window();
  w.open_library_topology("web-shop");
  w.scene().select({"web-2"});
  w.canvas().remove_selected();
  EXPECT_EQ(w.scene().find_component_item("web-2"), nullptr);
  EXPECT_NE(w.scene().find_component_item("web-3"), nullptr);
  EXPECT_NE(document().text().find("# A web shop: two load balancers"), std::string::npos);
  w.action("undo")->trigger();
  EXPECT_NE(w.scene().find_component_item("web-2"), nullptr);
}

TEST_F(CanvasEditing, MarksAnErrorAtItsLineInTheTextEditor) {
  MainWindow& w = window();
  w.open_library_topology("web-shop");
  w.workspace().show_side_tab(SideTab::text);
  EXPECT_TRUE(w.editor().error_lines().empty());
  // Make the first `mttr` value invalid by typing into it.
  const QString text = w.editor().toPlainText();
  const qsizetype at = text.indexOf("mttr:");
  ASSERT_GT(at, 0);
  const int line = static_cast<int>(text.left(at).count('\n')) + 1;
  QTextCursor cursor = w.editor().textCursor();
  cursor.setPosition(static_cast<int>(at) + 6);
  w.editor().setTextCursor(cursor);
  QTest::keyClicks(&w.editor(), "apples");
  ASSERT_EQ(w.editor().error_lines(), std::vector<int>{line});
  EXPECT_EQ(w.workspace().design.problems_table.table.rowCount(), 1);
  EXPECT_EQ(w.workspace().design.problems_table.table.item(0, 0)->text(), QString::number(line));
  // The canvas keeps the diagram. Activating the problem's row moves the cursor to its line.
  EXPECT_NE(w.scene().find_component_item("web-1"), nullptr);
  w.editor().moveCursor(QTextCursor::Start);
  Q_EMIT w.workspace().design.problems_table.table.cellActivated(0, 0);
  EXPECT_EQ(w.editor().textCursor().blockNumber() + 1, line);
  // Undoing the typing clears the error and restores the text.
  while (document().undo_stack().canUndo()) w.action("undo")->trigger();
  EXPECT_TRUE(w.editor().error_lines().empty());
  EXPECT_EQ(w.editor().toPlainText(), text);
}

TEST_F(CanvasEditing, InvalidYamlKeepsTheLastValidDiagram) {
  MainWindow& w = window();
  w.open_library_topology("web-shop");
  const std::size_t count = w.scene().component_items().size();
  w.editor().moveCursor(QTextCursor::End);
  QTest::keyClicks(&w.editor(), "x: {a: [");
  EXPECT_FALSE(document().is_valid_yaml());
  EXPECT_EQ(w.scene().component_items().size(), count);
  EXPECT_FALSE(w.editor().error_lines().empty());
  // The canvas refuses to add a component while the text is not valid YAML.
  EXPECT_TRUE(w.canvas().add_palette_entry_to_design("node").isEmpty());
}

TEST_F(CanvasEditing, ReplicationArrowToAnUnreachableReplicaIsMarkedBroken) {
  MainWindow& w = window();
  const auto is_broken = [&](const QString& extra_links) {
    w.editor().selectAll();
    w.editor().insertPlainText(
        "nines: 1\ncomponents:\n  users: {kind: client}\n  app: {kind: node}\n"
        "  db-[1..2]: {kind: node}\n"
        "links:\n  a: {between: [users, app]}\n  b: {between: [app, db-*]}\n" +
        extra_links +
        "groups:\n  web: {policy: active_active, members: app}\n"
        "  db: {policy: primary_replica, members: db-*, replication: {mode: asynchronous}}\n"
        "services: {shop: {from: users, through: [web, db]}}\n");
    const auto arrow = w.scene().edges().find(QString("db") + QChar(0x2192) + "db-2");
    EXPECT_TRUE(arrow != w.scene().edges().end());
    return arrow != w.scene().edges().end() && arrow->second->is_unreachable();
  };
  EXPECT_TRUE(is_broken(""));
  EXPECT_FALSE(is_broken("  c: {between: [db-1, db-2]}\n"));
}

TEST_F(CanvasEditing, PropertySheetShowsInheritedValuesAndErrors) {
  MainWindow& w = window();
  w.open_library_topology("web-shop");
  w.property_sheet().show_element("web");
  QTreeWidgetItem* policy = w.property_sheet().find_row({"policy"});
  ASSERT_NE(policy, nullptr);
  EXPECT_EQ(policy->text(1).toStdString(), "active_active");
  w.property_sheet().set_value(w.property_sheet().find_row({"min_healthy"}), "four apples");
  EXPECT_EQ(w.workspace().design.problems_table.table.rowCount(), 1);
  EXPECT_FALSE(w.property_sheet().find_row({"min_healthy"})->toolTip(1).isEmpty());
  w.property_sheet().set_value(w.property_sheet().find_row({"min_healthy"}), "3");
  EXPECT_EQ(w.workspace().design.problems_table.table.rowCount(), 0)
      << format_diagnostics(document().load_result().errors, document().load_result().source);
  w.property_sheet().set_value(w.property_sheet().find_row({"min_healthy"}), "");
  EXPECT_EQ(document().text().find("min_healthy"), std::string::npos);
  // A value inherited from the component's type is shown, with a plot of its distribution.
  w.property_sheet().show_element("web-1");
  QTreeWidgetItem* distribution_row =
      w.property_sheet().find_row({"failures", "hardware", "time_to_failure"});
  ASSERT_NE(distribution_row, nullptr);
  EXPECT_EQ(distribution_row->text(1), "weibull(shape=1.2 mean=4y)");
  w.property_sheet().tree()->setCurrentItem(distribution_row, 0);
  EXPECT_FALSE(w.property_sheet().distribution_chart_view()->chart_data().empty());
}

TEST_F(CanvasEditing, PropertySheetEditsAllSelectedComponentsAtOnce) {
  MainWindow& w = window();
  document().open_text_as_modified(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  a-1: {kind: node, capacity: 100/s, failures: {crash: {mttf: 90d, mttr: 1h}}}\n"
      "  a-2: {kind: node, capacity: 200/s, failures: {crash: {mttf: 30d, mttr: 1h}}}\n"
      "  sw: {kind: switch, failures: {crash: {mttf: 30d, mttr: 1h}}}\n",
      {}, "several.yaml");
  const std::string before = document().text();
  w.scene().select({"a-1", "a-2"});
  PropertySheet& sheet = w.property_sheet();
  EXPECT_EQ(sheet.find_row({"capacity"})->text(1).toStdString(), "mixed values");
  EXPECT_EQ(sheet.find_row({"failures", "crash", "mttr"})->text(1).toStdString(), "1h");
  sheet.set_value(sheet.find_row({"failures", "crash", "mttf"}), "60d");
  sheet.set_value(sheet.find_row({"capacity"}), "150/s");
  const auto settings = [&](std::size_t c) -> const Settings& {
    return *document().displayed_topology().components[c].source;
  };
  for (const std::size_t c : {1U, 2U}) EXPECT_EQ(settings(c).number("capacity"), 150.0);
  EXPECT_EQ(document().text().find("mttf: 30d"), document().text().rfind("mttf: 30d"))
      << "only the unselected switch should still have mttf: 30d";
  document().undo_stack().undo();
  document().undo_stack().undo();
  EXPECT_EQ(document().text(), before) << "each change should be one undo step";
  // For components of different kinds, the sheet shows only the properties that they share.
  w.scene().select({"a-1", "sw"});
  EXPECT_EQ(sheet.find_row({"capacity"}), nullptr);
  ASSERT_NE(sheet.find_row({"failures", "crash"}), nullptr);
}

TEST_F(CanvasEditing, StartPageOffersExamplesRecentFilesLessonsAndANewDesign) {
  MainWindow& w = window();
  const QString path = path_in_home("mine.yaml");
  w.open_library_topology("web-shop");
  ASSERT_TRUE(w.files().save_as(path));
  w.workspace().show_start_page();
  StartPage& start = w.workspace().start;
  EXPECT_TRUE(start.isVisible());
  // Each of the three example buttons shows its simulated availability in nines.
  std::vector<double> nines;
  for (const char* name : {"one-server", "active-standby", "online-shop"}) {
    auto* button = start.findChild<QAbstractButton*>(QStringLiteral("example-") + name);
    ASSERT_TRUE(wait_for([&] { return !button->text().contains(QStringLiteral("…")); }));
    nines.push_back(button->text().section(' ', 0, 0).toDouble());
  }
  EXPECT_NEAR(nines[0], 3.5, 0.1);
  EXPECT_TRUE(nines[0] < nines[1] && nines[0] < nines[2]);
  auto* recent = start.findChild<QListWidget*>("recent");
  ASSERT_EQ(recent->count(), 1);
  Q_EMIT recent->itemClicked(recent->item(0));
  EXPECT_EQ(document().path(), path);
  EXPECT_FALSE(start.isVisible());
  for (const auto& [button_name, page] :
       {std::pair("begin-page-lessons", 6), std::pair("begin-new", 0)}) {
    w.workspace().show_start_page();
    start.findChild<QAbstractButton*>(button_name)->click();
    EXPECT_FALSE(start.isVisible()) << button_name;
    EXPECT_EQ(w.findChild<QTabWidget*>("pages")->currentIndex(), page);
  }
  EXPECT_TRUE(document().text().empty());
}

TEST_F(CanvasEditing, OpeningAFieldWithoutTypingLeavesTheDocumentUnchanged) {
  MainWindow& w = window();
  w.open_library_topology("active-standby");
  const std::string before = document().text();
  w.property_sheet().show_element("web");
  for (const char* key : {"detection", "sessions", "failback", "quorum", "members", "failover"}) {
    QTreeWidgetItem* row = w.property_sheet().find_row({key});
    ASSERT_NE(row, nullptr) << key;
    w.property_sheet().tree()->setCurrentItem(row, 1);
    w.property_sheet().tree()->editItem(row, 1);
    // Changing the selection while the field is being edited rebuilds the property sheet.
    w.scene().select({"web-1"});
    QTest::qWait(20);
    w.scene().select({"web"});
    QTest::qWait(20);
    EXPECT_EQ(document().text(), before) << key;
  }
}

TEST_F(CanvasEditing, SaveIncludesTheFieldBeingEdited) {
  MainWindow& w = window();
  ASSERT_TRUE(w.open(QString::fromStdString(library_topology_path("web-shop"))));
  ASSERT_TRUE(w.files().save_as(path_in_home("a.yaml")));
  w.property_sheet().show_element("web");
  w.property_sheet().tree()->setCurrentItem(w.property_sheet().find_row({"min_healthy"}), 1);
  w.workspace().show_side_tab(SideTab::properties);
  w.property_sheet().tree()->setFocus();
  QTest::keyClick(w.property_sheet().tree(), Qt::Key_F2);
  auto* field = w.property_sheet().tree()->findChild<QLineEdit*>();
  ASSERT_NE(field, nullptr);
  field->selectAll();
  QTest::keyClicks(field, "3");
  w.action("save")->trigger();
  EXPECT_NE(read_file_bytes(path_in_home("a.yaml")).indexOf("min_healthy: 3"), -1);
  EXPECT_FALSE(document().is_modified());
}

TEST_F(CanvasEditing, SaveIncludesTheFieldBeingEditedInAnInactiveWindow) {
  MainWindow& w = window();
  ASSERT_TRUE(w.open(QString::fromStdString(library_topology_path("web-shop"))));
  ASSERT_TRUE(w.files().save_as(path_in_home("a.yaml")));
  w.property_sheet().show_element("web");
  QWidget other;
  other.show();
  other.activateWindow();
  ASSERT_TRUE(QTest::qWaitForWindowActive(&other));
  w.property_sheet().tree()->setCurrentItem(w.property_sheet().find_row({"min_healthy"}), 1);
  w.property_sheet().tree()->editItem(w.property_sheet().find_row({"min_healthy"}), 1);
  auto* field = w.property_sheet().tree()->findChild<QLineEdit*>();
  ASSERT_NE(field, nullptr);
  field->setText("3");
  w.action("save")->trigger();
  EXPECT_NE(read_file_bytes(path_in_home("a.yaml")).indexOf("min_healthy: 3"), -1);
  EXPECT_FALSE(document().is_modified());
}

TEST_F(CanvasEditing, ListsAreEditedAsCommaSeparatedText) {
  MainWindow& w = window();
  document().open_text_as_modified(
      "nines: 1\ncomponents:\n  a: {kind: node}\n  b: {kind: node}\n  u: {kind: client}\n"
      "groups:\n  g:\n    policy: active_active\n    members:\n      - a\n"
      "services:\n  s: {from: u, through: g}\n",
      {}, "x.yaml");
  w.property_sheet().show_element("g");
  ASSERT_NE(w.property_sheet().find_row({"members"}), nullptr);
  EXPECT_EQ(w.property_sheet().find_row({"members"})->text(1).toStdString(), "a");
  w.property_sheet().set_value(w.property_sheet().find_row({"members"}), "a, b");
  EXPECT_NE(document().text().find("members:\n      - a\n      - b\n"), std::string::npos)
      << document().text();
  EXPECT_TRUE(document().validated_topology());
}

TEST_F(CanvasEditing, SavePreservesCrlfLineEndings) {
  write_file_bytes(path_in_home("windows.yaml"),
                   "nines: 1\r\ncomponents:\r\n  a: {kind: node}\r\n");
  ASSERT_TRUE(window().open(path_in_home("windows.yaml")));
  ASSERT_FALSE(window().canvas().add_palette_entry_to_design("node").isEmpty());
  ASSERT_TRUE(window().files().save());
  const QByteArray saved = read_file_bytes(path_in_home("windows.yaml"));
  EXPECT_EQ(saved.count('\n'), saved.count("\r\n"));
  EXPECT_TRUE(saved.contains("  a: {kind: node}\r\n"));
}

TEST_F(CanvasEditing, EscapeCancelsTheLinkBeingDrawn) {
  MainWindow& w = window();
  drop_from_palette("node", {0, 0});
  drop_from_palette("node", {200, 0});
  w.action("stream")->trigger();
  QWidget* viewport = w.canvas().viewport();
  QTest::mousePress(viewport, Qt::LeftButton, Qt::NoModifier,
                    w.canvas().mapFromScene(component_position("node-1")));
  QTest::keyClick(&w.canvas(), Qt::Key_Escape);
  QTest::mouseRelease(viewport, Qt::LeftButton, Qt::NoModifier,
                      w.canvas().mapFromScene(component_position("node-2")));
  EXPECT_EQ(document().text().find("links"), std::string::npos) << document().text();
}

TEST_F(CanvasEditing, SelectingAnOutlineRowSelectsTheComponentOnTheCanvas) {
  MainWindow& w = window();
  w.open_library_topology("web-shop-two-racks");
  EXPECT_GT(w.workspace().design.outline.table.rowCount(), 10);
  int row = -1;
  for (int i = 0; i < w.workspace().design.outline.table.rowCount(); ++i) {
    if (w.workspace().design.outline.table.item(i, 1)->text() == "web-3") row = i;
  }
  ASSERT_GE(row, 0);
  w.workspace().design.outline.table.setCurrentCell(row, 1);
  EXPECT_EQ(w.scene().selected_names(), QStringList{"web-3"});
  EXPECT_EQ(w.property_sheet().shown_element_name(), "web-3");
}

TEST_F(CanvasEditing, UnsavedChangesAreRecoverableAfterACrash) {
  const QString folder = path_in_home("settings");
  {
    Document document;
    auto crashed = std::make_unique<Recovery>(document, folder + "/recovery");
    document.set_text_from_editor("nines: 1\n");
    crashed->save_snapshot();
    // Simulate a crash, which leaves the snapshot file behind without its lock.
    const QStringList snapshot_files = QDir(folder + "/recovery").entryList({"*.json"});
    ASSERT_EQ(snapshot_files.size(), 1);
    const QByteArray content = read_file_bytes(folder + "/recovery/" + snapshot_files.front());
    document.undo_stack().setClean();
    crashed->save_snapshot();
    EXPECT_TRUE(QDir(folder + "/recovery").entryList({"*.json"}).isEmpty())
        << "a saved document needs no snapshot";
    crashed.reset();
    write_file_bytes(folder + "/recovery/" + snapshot_files.front(), content);
  }
  Document document;
  const Recovery recovery(document, folder + "/recovery");
  const auto orphans = recovery.orphaned_snapshots();
  ASSERT_EQ(orphans.size(), 1u);
  EXPECT_EQ(orphans[0].text, "nines: 1\n");
  Recovery::discard(orphans[0]);
  EXPECT_TRUE(recovery.orphaned_snapshots().empty());
}

TEST_F(CanvasEditing, PromptsBeforeDiscardingUnsavedChanges) {
  MainWindow& w = window();
  drop_from_palette("node", {0, 0});
  int prompts = 0;
  w.files().ask_about_changes = [&] {
    ++prompts;
    return SaveChoice::cancel;
  };
  w.action("new")->trigger();
  EXPECT_EQ(prompts, 1);
  EXPECT_EQ(w.scene().component_items().size(), 1u);
  EXPECT_FALSE(w.close());
  EXPECT_EQ(prompts, 2);
  w.files().ask_about_changes = [&] { return SaveChoice::discard; };
  w.action("new")->trigger();
  EXPECT_TRUE(w.scene().component_items().empty());
  // A library topology is closed without a prompt unless the user has edited it.
  prompts = 0;
  w.files().ask_about_changes = [&] {
    ++prompts;
    return SaveChoice::cancel;
  };
  w.open_library_topology("web-shop");
  EXPECT_TRUE(w.open_library_topology("one-server"));
  EXPECT_EQ(prompts, 0);
  drop_from_palette("node", {0, 0});
  EXPECT_FALSE(w.open_library_topology("web-shop"));
  EXPECT_EQ(prompts, 1);
}

TEST_F(CanvasEditing, ZoomToFitCentersTheDiagramRegardlessOfTheMousePosition) {
  CanvasView& view = window().canvas();
  window().open_library_topology("one-server");
  QTest::mouseMove(view.viewport(), {5, 5});
  window().action("fit")->trigger();
  const QPointF view_center = view.mapToScene(view.viewport()->rect().center());
  const QPointF content_center = window().scene().content_rect().center();
  EXPECT_NEAR(view_center.x(), content_center.x(), 2.0);
  EXPECT_NEAR(view_center.y(), content_center.y(), 2.0);
}

}  // namespace
}  // namespace nines::gui::test::draw_test
