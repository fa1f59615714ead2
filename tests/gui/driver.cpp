#include "tests/gui/driver.hpp"

#include <QClipboard>
#include <QCompleter>
#include <QDir>
#include <QElapsedTimer>
#include <QFileDialog>
#include <QInputDialog>
#include <QProcess>
#include <QStatusBar>
#include <QToolTip>
#include <QWheelEvent>

#include "gui/charts/study_charts.hpp"
#include "gui/work/export.hpp"
#include "tests/gui/widget_details.hpp"
#include "tests/gui/widget_text.hpp"
#include "tests/gui/window.hpp"

namespace nines::gui::test {

QStringList diff_lines(const QString& before, const QString& after) {
  if (before == after) return {};
  const QTemporaryDir folder;
  write_file_bytes(folder.filePath("before"), before.toUtf8());
  write_file_bytes(folder.filePath("after"), after.toUtf8());
  QProcess diff;
  diff.start("diff", {"-U0", "-F^\\$ ", folder.filePath("before"), folder.filePath("after")});
  EXPECT_TRUE(diff.waitForFinished());
  QStringList lines = to_qstring(diff.readAllStandardOutput().toStdString()).split('\n').mid(2);
  lines.replaceInStrings(QRegularExpression("^@@.*@@ ?"), "");
  return lines.filter(QRegularExpression("^[-+$]"));
}

namespace {

class Driver final : public MainWindowTest {
 public:
  /// Opens the window. Unsaved changes are discarded unless the script line supplies an answer.
  explicit Driver(const DriverFolders& folders)
      : MainWindowTest(folders.output), input_folder_(folders.input) {
    MainWindowTest::SetUp();
    window().ask_about_changes = [this] {
      return answers_.isEmpty() ? MainWindow::SaveChoice::discard : original_save_prompt_();
    };
    window().show_side_tab(MainWindow::SideTab::properties);
    document().now_ms = [this] { return now_ms_; };
    QObject::connect(&dialog_timer_, &QTimer::timeout, &window(),
                     [this] { answer_menu_or_dialog(); });
    dialog_timer_.start(5);
  }

  QString run_line(const QString& line);

 private:
  void TestBody() override {}

  /// Returns the names that a placeholder such as "part%3" or "row%40" indexes, for its `kind`.
  QStringList placeholder_names(const QString& kind) {
    QStringList names;
    const CanvasScene& scene = window().scene();
    for (const auto& [name, item] : scene.components()) {
      if (kind == "part" || kind == item->kind()) names << name;
    }
    for (const auto& [name, item] : scene.edges()) {
      if (kind == "edge" && item->flags().testFlag(QGraphicsItem::ItemIsSelectable)) names << name;
    }
    for (const auto& [name, item] : scene.areas()) {
      if (kind == (item->kind() == AreaItem::Kind::group ? "group" : "domain")) names << name;
    }
    for (QTreeWidgetItemIterator it(window().property_sheet().tree()); *it != nullptr; ++it) {
      const QTreeWidgetItem* row = *it;
      if (kind != "row" && !(kind == "written" && row->font(0).bold()) &&
          !(kind == "adding" && row->text(0).startsWith('+'))) {
        continue;
      }
      names << row->text(0);
      while ((row = row->parent()) != nullptr) names.back().prepend(row->text(0) + "/");
    }
    return names;
  }

  template <class List>
  static auto element_modulo(const List& items, const QString& index) {
    if (items.isEmpty()) throw std::runtime_error("there is none");
    return items[index.toInt() % items.size()];
  }

  void run_command(const QString& command) {
    static const QRegularExpression placeholder("^([a-z_]+)%(\\d+)$");
    args_ = command.section(' ', 1).split(", ");
    const auto handlers = command_handlers();
    const auto handler = handlers.find(command.section(' ', 0, 0));
    if (handler == handlers.end()) qFatal("command not found: %s", qPrintable(command));
    try {
      for (QString& argument : args_) {
        const QRegularExpressionMatch matched = placeholder.match(argument);
        if (matched.hasMatch())
          output_ << "= " + (argument = element_modulo(placeholder_names(matched.captured(1)),
                                                       matched.captured(2)));
      }
      handler->second();
    } catch (const std::runtime_error& error) {
      output_ << "cannot: " + to_qstring(error.what());
    }
  }

  /// Returns the scene position of coordinates ("40 -20"), a component, an edge or an area's title.
  QPointF scene_position(const QString& name) {
    const CanvasScene& scene = window().scene();
    if (name.contains(' '))
      return {name.section(' ', 0, 0).toDouble(), name.section(' ', 1).toDouble()};
    if (const ComponentItem* component = scene.component(name)) return component->pos();
    if (scene.edges().contains(name))
      return scene.edges().find(name)->second->boundingRect().center();
    if (scene.areas().contains(name)) return scene.areas().at(name)->title_box().center();
    throw std::runtime_error("there is no " + to_utf8(name));
  }

  /// Returns a point just inside a component's right border, where dragging starts a new link.
  QPointF link_start_position(const QString& name) {
    const ComponentItem* const component = window().scene().component(name);
    return scene_position(name) +
           QPointF(component == nullptr ? 0.0 : component->box().right() - 4, 0);
  }

  /// Finds a widget by object name, accessible name, class, button text or menu title. Prefers a
  /// visible widget to a hidden one.
  template <class Widget>
  Widget& find_widget(const QString& name) {
    auto* found = name == "main" ? qobject_cast<Widget*>(&window()) : nullptr;
    for (Widget* candidate : window().findChildren<Widget*>()) {
      const auto* button = qobject_cast<const QAbstractButton*>(candidate);
      const auto* menu = qobject_cast<const QMenu*>(candidate);
      const bool matches = candidate->objectName() == name || candidate->accessibleName() == name ||
                           candidate->metaObject()->className() == "nines::gui::" + name ||
                           (button != nullptr && button->text().remove('&') == name) ||
                           (menu != nullptr && menu->title().remove('&') == name);
      if (matches && (found == nullptr || (candidate->isVisible() && !found->isVisible())))
        found = candidate;
    }
    if (found == nullptr) throw std::runtime_error("there is no " + to_utf8(name));
    return *found;
  }

  /// Prints a widget's new detail lines, and a checksum that also detects removed or moved lines.
  void print_detailed_changes(const QString& name) {
    const QWidget& widget = find_widget<QWidget>(name);
    QStringList lines = describe_widget(widget);
    append_widget_details(lines, widget);
    const QString full_text = without_paths(lines.join('\n'));
    const QStringList before = std::exchange(last_printed_["all of " + name], lines);
    lines.removeIf([&](const QString& line) { return before.contains(line); });
    output_ << lines << QStringLiteral("sum %1").arg(qChecksum(full_text.toUtf8()));
  }

  /// Prints the lines added since the widget was last printed, and the prefixes of removed lines.
  void print_changes(const QWidget& widget) {
    const QStringList before = std::exchange(last_printed_[args_[0]], describe_widget(widget));
    const QStringList& current = last_printed_[args_[0]];
    static const QRegularExpression after_prefix(" *[:|{].*");
    constexpr qsizetype kMaxPrefixLength = 50;
    const auto prefix_of = [](QString line) {
      return line.remove(after_prefix).trimmed().left(kMaxPrefixLength);
    };
    QStringList prefixes;
    for (const QString& line : current) {
      prefixes << prefix_of(line);
      if (!before.contains(line)) output_ << line;
    }
    QStringList removed;
    for (const QString& line : before) {
      if (!prefixes.contains(prefix_of(line))) removed << prefix_of(line);
    }
    removed.removeDuplicates();
    if (!removed.isEmpty()) append_list(output_, "gone:", removed, 12);
  }

  QTreeWidgetItem* property_row() {
    QTreeWidgetItem* const found = window().property_sheet().find_row(args_[0].split('/'));
    if (found == nullptr) throw std::runtime_error("there is no row " + to_utf8(args_[0]));
    return found;
  }

  void open_row_context_menu() {
    QTreeWidget& tree = *window().property_sheet().tree();
    tree.scrollToItem(property_row());
    Q_EMIT tree.customContextMenuRequested(tree.visualItemRect(property_row()).center());
  }

  /// Drags a component, and prints the canvas changes before releasing the mouse button.
  void move_component() {
    const QPointF from = scene_position(args_[0]);
    const QPointF to(args_[1].toInt(), args_[2].toInt());
    ComponentItem* const component = window().scene().component(args_[0]);
    args_ = QStringList{"canvas"};
    drag_on_canvas(from, to, [&] {
      // Set the exact position: pixel rounding makes it vary by one with the window size.
      if (component->pos() != from) component->setPos(to);
      print_changes(window().canvas());
    });
  }

  /// Types continuously until a crash recovery snapshot appears, and prints the snapshot. Gives up
  /// after a timeout that is longer than the delay within which a snapshot is due.
  void type_until_recovery_snapshot() {
    constexpr int kTimeout_ms = 3500;
    const QDir folder(file("recovery"));
    QString snapshot = "nothing was kept";
    const auto find_snapshot = [&] {
      for (const QString& name : folder.entryList({"*.json"})) {
        const QString contents =
            to_qstring(read_file_bytes(folder.filePath(name)).toStdString()).simplified();
        if (contents.contains(document().path())) snapshot = contents;
      }
      return snapshot.startsWith('{');
    };
    QElapsedTimer clock;
    for (clock.start(); clock.elapsed() < kTimeout_ms && !find_snapshot(); QTest::qWait(50)) {
      QTest::keyClicks(&window().editor(), "x");
    }
    // Remove the paths before collapsing the typed "x"s, because a folder name may contain "x" too.
    output_ << without_paths(snapshot).replace(QRegularExpression("x+"), "x");
    while (document().undo_stack().canUndo()) document().undo_stack().undo();
  }

  /// Opens the context menu of a canvas item, or of the background.
  void open_canvas_context_menu() {
    send_context_menu_event(window().canvas().viewport(),
                            window().canvas().mapFromScene(scene_position(args_[0])));
  }

  static void send_context_menu_event(QWidget* viewport, QPoint at) {
    QContextMenuEvent event(QContextMenuEvent::Mouse, at, viewport->mapToGlobal(at));
    QApplication::sendEvent(viewport, &event);
  }

  static void send_wheel_event(QWidget* viewport, QPointF at, int angle_delta,
                               Qt::KeyboardModifiers modifiers) {
    QWheelEvent event(at, viewport->mapToGlobal(at), {}, {0, angle_delta}, Qt::NoButton, modifiers,
                      Qt::NoScrollPhase, false);
    QApplication::sendEvent(viewport, &event);
  }

  /// Parses an optional trailing argument ("Ctrl", "Alt" or "Shift") as keyboard modifiers.
  Qt::KeyboardModifiers modifiers_argument(qsizetype index) const {
    return args_.size() > index ? QKeySequence(args_[index] + "+A")[0].keyboardModifiers()
                                : Qt::NoModifier;
  }

  /// Returns a visible, enabled `Widget`. Argument 0 names its ancestor, argument 1 is its index.
  template <class Widget>
  Widget& visible_descendant() {
    QList<Widget*> widgets = find_widget<QWidget>(args_[0]).findChildren<Widget*>();
    widgets.removeIf(
        [](const Widget* widget) { return !widget->isVisible() || !widget->isEnabled(); });
    return *element_modulo(widgets, args_[1]);
  }

  /// Prints the YAML editor's tooltips for the cursor position: in the margin, then in the text.
  void print_editor_tooltips() {
    YamlEditor& editor = window().editor();
    const QPoint at = editor.cursorRect().center();
    for (QWidget* target : {editor.childAt(1, 1), static_cast<QWidget*>(&editor)}) {
      QToolTip::showText({}, "no tip");
      QHelpEvent event(QEvent::ToolTip, at + QPoint(editor.margin_width(), 0), {});
      QApplication::sendEvent(target, &event);
      output_ << QToolTip::text();
    }
  }

  void select_view_row() {
    auto& items = find_widget<QAbstractItemView>(args_[0]);
    const int rows = items.model()->rowCount();
    if (rows == 0) throw std::runtime_error("there is no row");
    items.setCurrentIndex(items.model()->index(args_[1].toInt() % rows, 0));
    if (!items.currentIndex().isValid()) throw std::runtime_error("the row is a heading");
    if (args_.value(2) == "activate") Q_EMIT items.activated(items.currentIndex());
    if (args_.value(2) == "write") items.model()->setData(items.currentIndex(), args_[3]);
  }

  /// Clicks at a fraction of the timeline's width. With a second argument, zooms there instead.
  void click_or_zoom_timeline() {
    constexpr int kNamesWidth_px = 130;  // the column of names, left of the time axis
    constexpr int kRightMargin_px = 8;
    QWidget* viewport = find_widget<Timeline>("timeline").viewport();
    const int left = scaled_px(kNamesWidth_px);
    const QPointF at(left + args_[0].toDouble() * (viewport->width() - left - kRightMargin_px), 30);
    if (args_.size() > 1)
      return send_wheel_event(viewport, at, args_[1].toInt(), Qt::ControlModifier);
    QMouseEvent press(QEvent::MouseButtonPress, at, viewport->mapToGlobal(at), Qt::LeftButton,
                      Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(viewport, &press);
  }

  /// Stops a simulation at its first result. Omits the estimates, because the run count varies.
  void interrupt_simulation() {
    ResultsPage& page = window().results_page();
    page.start(args_[0].toULongLong(), "1y", 1);
    EXPECT_TRUE(wait_for([&] { return page.raw_result() != nullptr; }));
    window().action("stop")->trigger();
    EXPECT_TRUE(wait_for([&] { return page.job().state() == SimulationJob::State::idle; }));
    output_ += page.summary_page().texts().filter("Interrupted").mid(0, 1);
  }

  void print_undo_history() {
    QStringList steps;
    const QUndoStack& stack = document().undo_stack();
    for (int i = 0; i < stack.count(); ++i) steps << stack.text(i);
    append_list(output_, "to undo:", steps.mid(0, stack.index()));
    if (stack.canRedo()) append_list(output_, "to do again:", steps.mid(stack.index()));
  }

  void export_and_print_charts() {
    export_charts(input_folder_ + args_[0], file("charts"), light_theme());
    const QString svg = read_file_bytes(file("charts/topology.svg"));
    output_ << QString(svg).remove(QRegularExpression("<[^>]*>")).simplified();
    const QDir charts(file("charts"));
    append_list(output_, "files:", charts.entryList(QDir::Files));
    for (const QString& name : charts.entryList({"*.csv"})) {
      const QString data = read_file_bytes(charts.filePath(name));
      append_list(output_, name + ":", data.split("\r\n", Qt::SkipEmptyParts).mid(1), 4);
    }
  }

  /// Opens a property row's editor. Returns it as a combo box or a line edit; the other is null.
  std::pair<QComboBox*, QLineEdit*> open_property_editor() {
    QTreeWidget& tree = *window().property_sheet().tree();
    window().property_sheet().commit();
    tree.setCurrentItem(property_row(), 1);
    if (property_row()->flags().testFlag(Qt::ItemIsEditable)) tree.editItem(property_row(), 1);
    QWidget* const field = tree.indexWidget(tree.currentIndex());
    if (field == nullptr) throw std::runtime_error("the row has no field");
    return {qobject_cast<QComboBox*>(field), qobject_cast<QLineEdit*>(field)};
  }

  void print_property_suggestions() {
    const auto [combo_box, line_edit] = open_property_editor();
    if (combo_box != nullptr) output_ << describe_widget(*combo_box->view()).join(" | ");
    if (line_edit != nullptr && line_edit->completer() != nullptr)
      output_ << describe_widget(*line_edit->completer()->popup()).join(" | ");
    window().property_sheet().commit();
  }

  /// Sends a key sequence to the widget named by the second argument, by default the canvas.
  void press_key() {
    QWidget& target = args_.size() > 1 ? find_widget<QWidget>(args_[1]) : window().canvas();
    QTest::keySequence(&target, QKeySequence(args_[0]));
  }

  /// Writes the remaining arguments to the file named by the first, creating its folder if needed.
  void write_file_from_arguments() {
    const QString path = file(args_[0]);
    QDir().mkpath(QFileInfo(path).path());
    write_file_bytes(path, args_.mid(1).join(", ").toUtf8());
  }

  /// Enters text in a property editor without committing it. In a combo box, selects the entry
  /// whose index is the text's length, modulo the number of entries.
  void edit_without_commit() {
    const auto [combo_box, line_edit] = open_property_editor();
    const QString value = args_.mid(1).join(", ");
    if (line_edit != nullptr) return line_edit->setText(value), line_edit->setModified(true);
    output_ << "was " + combo_box->currentText();
    combo_box->setCurrentIndex(static_cast<int>(value.size()) % combo_box->count());
    Q_EMIT combo_box->activated(combo_box->currentIndex());
  }

  std::map<QString, std::function<void()>> command_handlers() {
    MainWindow& w = window();
    return {
        {"open", [&] { w.open_copy(input_folder_ + args_[0]); }},
        {"start", [&] { w.open(input_folder_ + args_[0]); }},
        {"do", [&] { w.action(args_[0])->trigger(); }},
        {"select", [&] { w.scene().select(args_); }},
        {"add", [&] { drop_from_palette(args_[0], QPointF(args_[1].toInt(), args_[2].toInt())); }},
        {"link", [&] { drag_on_canvas(link_start_position(args_[0]), scene_position(args_[1])); }},
        {"key", [&] { press_key(); }},
        {"find", [&] { w.editor().moveCursor(QTextCursor::Start), w.editor().find(args_[0]); }},
        {"type", [&] { QTest::keyClicks(&w.editor(), args_.join(", ")); }},
        {"fill", [&] { w.property_sheet().set_value(property_row(), args_.mid(1).join(", ")); }},
        {"begin", [&] { edit_without_commit(); }},
        {"explain", [&] { w.property_sheet().tree()->setCurrentItem(property_row(), 1); }},
        {"offer", [&] { print_property_suggestions(); }},
        {"write", [&] { write_file_from_arguments(); }},
        {"save", [&] { std::ranges::for_each(args_, [&](auto& name) { w.save_as(file(name)); }); }},
        {"import", [&] { w.import_config(input_folder_ + args_[0]); }},
        {"recover", [&] { w.offer_recoveries(); }},
        {"beside",
         [&] {
           other_document_.set_typed_text(to_utf8(args_[0])), other_recovery_.save_snapshot();
         }},
        {"see", [&] { print_changes(find_widget<QWidget>(args_[0])); }},
        {"press", [&] { find_widget<QAbstractButton>(args_[0]).click(); }},
        {"enter",
         [&] {
           auto& field = find_widget<QWidget>(args_[0]);
           field.metaObject()->userProperty().write(&field, args_[1]);
         }},
        {"pick", [&] { select_view_row(); }},
        {"look",
         [&] {
           for (const QString& name : args_) print_detailed_changes(name);
         }},
        {"push", [&] { visible_descendant<QAbstractButton>().click(); }},
        {"choose",
         [&] {
           auto& box = visible_descendant<QComboBox>();
           box.setCurrentIndex(args_[2].toInt() % std::max(1, box.count()));
         }},
        {"chart",
         [&] {
           send_context_menu_event(visible_descendant<ChartView>().viewport(), {9, 9});
         }},
        {"drag",
         [&] {
           drag_on_canvas(
               scene_position(args_[0]), scene_position(args_[1]),
               [&] { print_detailed_changes("canvas"); }, modifiers_argument(2));
         }},
        {"twice", [&] { QTest::mouseDClick(w.canvas().viewport(), Qt::LeftButton); }},
        {"wheel",
         [&] {
           send_wheel_event(w.canvas().viewport(), {9, 9}, args_[0].toInt(), modifiers_argument(1));
         }},
        {"size",
         [&] { find_widget<QWidget>(args_[0]).setFixedSize(args_[1].toInt(), args_[2].toInt()); }},
        {"tap",
         [&] { Q_EMIT w.property_sheet().tree()->itemClicked(property_row(), args_[1].toInt()); }},
        {"unpainted", [&] { w.setUpdatesEnabled(false); }},  // faster; "look" still paints
        {"commit", [&] { w.property_sheet().commit(); }},
        {"tips", [&] { print_editor_tooltips(); }},
        {"wait", [&] { now_ms_ += args_[0].toInt(); }},
        {"clip",
         [&] { QApplication::clipboard()->setText(read_file_bytes(input_folder_ + args_[0])); }},
        {"clipboard", [&] { output_ += QApplication::clipboard()->text().split('\n'); }},
        {"point", [&] { click_or_zoom_timeline(); }},
        {"interrupt", [&] { interrupt_simulation(); }},
        {"seek", [&] { w.playback_panel().seek(args_[0].toDouble()); }},
        {"fail", [&] { w.playback_panel().inject_failure(args_[0]); }},
        {"mend", [&] { w.playback_panel().repair(args_[0]); }},
        {"part", [&] { w.playback_panel().partition(args_[0], args_.value(1)); }},
        {"menu",
         [&] { output_ += describe_widget(*w.playback_panel().make_context_menu(args_[0])); }},
        {"studies", [&] { print_sample_study_charts(); }},
        {"export", [&] { export_and_print_charts(); }},
        {"move", [&] { move_component(); }},
        {"click", [&] { drag_on_canvas(scene_position(args_[0]), scene_position(args_[0])); }},
        {"ask", [&] { open_row_context_menu(); }},
        {"hurry", [&] { type_until_recovery_snapshot(); }},
        {"steps", [&] { print_undo_history(); }},
        {"text", [&] { output_ += to_qstring(document().text()).split('\n', Qt::SkipEmptyParts); }},
        {"ask-about", [&] { open_canvas_context_menu(); }},
        {"lesson", [&] { w.begin_lesson(input_folder_ + args_[0]); }},
        {"activate", [&] { Q_EMIT w.property_sheet().tree()->itemActivated(property_row(), 0); }},
    };
  }

  void print_sample_study_charts() {
    ChartView view;
    const auto estimate_around = [](double x) { return Estimate{x, 0.8 * x, 1.3 * x}; };
    view.show_chart(make_pareto_chart({{900, estimate_around(7200)},
                                       {1500, estimate_around(600), true},
                                       {2600, estimate_around(0), true, true}},
                                      "EUR", {}));
    output_ += describe_widget(view);
    view.show_chart(make_tornado_chart(
        {{"repair", {"1h", estimate_around(-2e-5)}, {"16h", estimate_around(9e-5)}},
         {"price", {"low", estimate_around(0)}, {"high", estimate_around(1e-6)}}},
        {}));
    output_ += describe_widget(view);
  }

  void answer_menu_or_dialog() {
    if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
      output_ << "menu: " + describe_widget(*menu).join(" | ");
      const QString reply = answers_.isEmpty() ? QString() : answers_.takeFirst();
      menu->close();
      // The entry may open a dialog, and a timer cannot fire in its own slot unless restarted.
      dialog_timer_.start();
      for (QAction* action : menu->actions()) {
        if (action->text().remove('&') == reply) action->trigger();
      }
      if (reply.startsWith('%')) element_modulo(menu->actions(), reply.mid(1))->trigger();
      return;
    }
    auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
    if (dialog == nullptr) return;
    QString reply = answers_.isEmpty() ? QString() : answers_.takeFirst();
    if (auto* file_dialog = qobject_cast<QFileDialog*>(dialog)) {
      output_ << "asked for a file: " + file_dialog->windowTitle();
      if (reply.isEmpty()) return file_dialog->reject();
      file_dialog->selectFile(file(reply));
      QMetaObject::invokeMethod(file_dialog, "accept", Qt::QueuedConnection);  // may open a dialog
      return;
    }
    output_ << "asked: " + describe_widget(*dialog).join(" ");
    auto* input_dialog = qobject_cast<QInputDialog*>(dialog);
    if (input_dialog != nullptr) input_dialog->setTextValue(std::exchange(reply, "OK"));
    for (QAbstractButton* button : dialog->findChildren<QAbstractButton*>()) {
      if (button->text().remove('&') == reply) return button->click();
    }
    dialog->reject();
  }

  /// Prints any violated invariant: the YAML editor must match the document, the canvas must match
  /// a freshly built one, and the file on disk must match an unmodified document.
  void check_invariants(bool text_changed) {
    const QString document_text = to_qstring(document().text());
    QString editor_text = window().editor().document()->toRawText();
    editor_text.replace(QChar::ParagraphSeparator, '\n');
    if (editor_text != document_text)
      output_ << "the text beside the drawing is another:"
              << diff_lines(document_text, editor_text);
    if (text_changed) {
      const CanvasScene fresh_scene(document());
      const QStringList drawn_items = describe_scene_items(window().scene());
      // A fresh scene does not know which stacks the window has expanded, so skip scenes with any.
      const bool has_stacks =
          std::ranges::any_of(fresh_scene.table_layout().rows, &TableLayout::Row::is_collapsible);
      for (const QString& item : describe_scene_items(fresh_scene)) {
        if (!has_stacks && !drawn_items.contains(item)) output_ << "not drawn: " + item;
      }
    }
    if (document().path().isEmpty() || document().is_modified()) return;
    if (document().is_modified_on_disk()) return;
    QString file_text = QString::fromUtf8(read_file_bytes(document().path()));
    const QString line_ending = file_text.contains("\r\n") ? "\\r\\n" : "\\n";
    if (line_ending != std::exchange(line_ending_, line_ending))
      output_ << "lines of the file end in " + line_ending;
    if (file_text.remove('\r') != document_text)
      output_ << "the file is another:" << diff_lines(document_text, file_text);
  }

  /// Runs the event loop a few times, because layout, deletion and focus changes are deferred.
  void process_deferred_events() {
    if (window().isVisible() && !window().isActiveWindow()) window().activateWindow();
    constexpr int kRounds = 4;
    for (int round = 0; round < kRounds; ++round) {
      QApplication::processEvents();
      QApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
  }

  QString without_paths(QString text) const {
    return text.replace(home_, "~").remove(input_folder_);
  }

  QString input_folder_;  ///< holds the files that commands open
  QTimer dialog_timer_;
  qint64 now_ms_ = 0;  ///< the document's clock; only the "wait" command advances it
  QStringList args_;   ///< arguments of the current command
  QStringList output_;
  QStringList answers_;
  std::map<QString, QStringList> last_printed_;
  QString line_ending_ = "\\n";  ///< of the file last checked on disk
  Document other_document_;      ///< simulates a second window
  Recovery other_recovery_{other_document_, file("recovery")};
};

QString Driver::run_line(const QString& line) {
  MainWindow& w = window();
  auto* status = w.statusBar()->findChild<QLabel*>("said");
  const auto title = [&] { return w.windowTitle().remove(w.isWindowModified() ? "?" : "[*]"); };
  const QString title_before = title();
  const QString before = to_qstring(document().text());
  answers_ = line.section(" ? ", 1).split(" ? ", Qt::SkipEmptyParts);
  output_.clear();
  status->clear();
  for (const QString& command : line.section(" ? ", 0, 0).split(" && ")) run_command(command);
  EXPECT_TRUE(wait_for([&] {
    QTest::qWait(1);
    return !w.is_busy() && QApplication::activePopupWidget() == nullptr &&
           QApplication::activeModalWidget() == nullptr &&
           !(status->text() + w.results_page().exact_note()).endsWith("…");
  }));
  process_deferred_events();
  if (title() != title_before) output_ << title();
  if (!status->text().isEmpty()) output_ << "said: " + status->text();
  if (document().undo_stack().count() > 0)
    output_ += diff_lines(before, to_qstring(document().text()));
  check_invariants(before != to_qstring(document().text()));
  QString report = "\n  " + output_.join("\n  ");
  static const QRegularExpression snapshot_time(", of [^?]*(?=\\. Take)");
  report = without_paths(report.remove(snapshot_time)).replace(QChar(0xA0), ' ');
  report.remove(QChar(0x200B));
  return output_.isEmpty() ? QString() : report;
}

}  // namespace

std::function<QString(const QString&)> make_window_driver(const DriverFolders& folders) {
  return [driver = std::make_shared<Driver>(folders)](const QString& line) {
    return driver->run_line(line);
  };
}

}  // namespace nines::gui::test
