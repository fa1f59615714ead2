#include "tests/gui/driver.hpp"

#include <QClipboard>
#include <QCompleter>
#include <QDir>
#include <QFileDialog>
#include <QInputDialog>
#include <QProcess>
#include <QStatusBar>
#include <QToolTip>
#include <QWheelEvent>

#include "gui/work/export.hpp"
#include "studies/report/charts/study_charts.hpp"
#include "tests/gui/run_settings.hpp"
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
  EXPECT_TRUE(diff.waitForFinished(kHangTimeout_ms));
  QStringList lines = to_qstring(diff.readAllStandardOutput().toStdString()).split('\n').mid(2);
  lines.replaceInStrings(QRegularExpression("^@@.*@@ ?"), "");
  return lines.filter(QRegularExpression("^[-+$]"));
}

namespace {

class ScriptedWindowDriver final : public MainWindowTest {
 public:
  /// Opens the window. Unsaved changes are discarded unless the script line supplies an answer.
  explicit ScriptedWindowDriver(const DriverFolders& folders)
      : MainWindowTest(folders.output), input_folder_(folders.input) {
    MainWindowTest::SetUp();
    window().files().ask_about_changes = [this] {
      return queued_dialog_answers_.isEmpty() ? SaveChoice::discard : original_save_prompt_();
    };
    window().workspace().show_side_tab(SideTab::properties);
    // On a busy machine, figures would stay rough and give other verdicts.
    window().workspace().estimator.set_time_limit(std::chrono::milliseconds(kHangTimeout_ms));
    window().break_it().set_speed(0.0);  // only commands move its clock
    document().now_ms = [this] { return fake_clock_ms_; };
    QObject::connect(&dialog_poll_timer_, &QTimer::timeout, &window(),
                     [this] { answer_menu_or_dialog(); });
    dialog_poll_timer_.start(5);
  }

  QString run_script_line(const QString& line);

 private:
  void TestBody() override {}

  /// Returns the names that a placeholder such as "part%3" or "row%40" indexes, for its `kind`.
  QStringList names_for_placeholder(const QString& kind) {
    QStringList names;
    const CanvasScene& scene = window().scene();
    for (const auto& [name, item] : scene.component_items()) {
      if (kind == "part" || kind == item->kind()) names << name;
    }
    for (const auto& [name, item] : scene.edges()) {
      if (kind == "edge" && item->flags().testFlag(QGraphicsItem::ItemIsSelectable)) names << name;
    }
    for (const auto& [name, item] : scene.area_items()) {
      if (kind == (item->kind() == GroupOrDomainItem::Kind::group ? "group" : "domain"))
        names << name;
    }
    for (QTreeWidgetItemIterator it(window().property_sheet().tree()); *it != nullptr; ++it) {
      const QTreeWidgetItem* row = *it;
      if (kind != "row" && !(kind == "written" && row->font(0).bold()) &&
          !(kind == "adding" && row->text(0).startsWith('+'))) {
        continue;
      }
      names << key_of_row(*row);
      while ((row = row->parent()) != nullptr) names.back().prepend(key_of_row(*row) + "/");
    }
    return names;
  }

  template <class List>
  static auto element_at_index_modulo_size(const List& items, const QString& index) {
    if (items.isEmpty()) throw std::runtime_error("there is none");
    return items[index.toInt() % items.size()];
  }

  void run_command(const QString& command) {
    static const QRegularExpression placeholder("^([a-z_]+)%(\\d+)$");
    command_args_ = command.section(' ', 1).split(", ");
    const auto handlers = command_handlers();
    const auto handler = handlers.find(command.section(' ', 0, 0));
    if (handler == handlers.end()) qFatal("command not found: %s", qPrintable(command));
    try {
      for (QString& argument : command_args_) {
        const QRegularExpressionMatch matched = placeholder.match(argument);
        if (matched.hasMatch()) {
          output_lines_ << "= " + (argument = element_at_index_modulo_size(
                                       names_for_placeholder(matched.captured(1)),
                                       matched.captured(2)));
        }
      }
      handler->second();
      window().break_it().pause();
    } catch (const std::runtime_error& error) {
      output_lines_ << "cannot: " + to_qstring(error.what());
    }
  }

  /// Returns the scene position of coordinates ("40 -20"), a component, an edge or an area's title.
  QPointF scene_position(const QString& name) {
    const CanvasScene& scene = window().scene();
    if (name.contains(' '))
      return {name.section(' ', 0, 0).toDouble(), name.section(' ', 1).toDouble()};
    if (const ComponentItem* component = scene.find_component_item(name)) return component->pos();
    if (scene.edges().contains(name))
      return scene.edges().find(name)->second->boundingRect().center();
    if (scene.area_items().contains(name)) return scene.area_items().at(name)->title_box().center();
    throw std::runtime_error("there is no " + to_utf8(name));
  }

  /// Returns a point just inside a component's right border, where dragging starts a new link.
  QPointF link_drag_start_position(const QString& name) {
    const ComponentItem* const component = window().scene().find_component_item(name);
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
  void print_changed_widget_details(const QString& name) {
    const QWidget& widget = find_widget<QWidget>(name);
    QStringList lines = describe_widget(widget);
    append_widget_details(lines, widget);
    const QString full_text = mask_folder_paths(lines.join('\n'));
    const QStringList before =
        std::exchange(last_description_by_widget_name_["all of " + name], lines);
    lines.removeIf([&](const QString& line) { return before.contains(line); });
    output_lines_ << lines << QStringLiteral("sum %1").arg(qChecksum(full_text.toUtf8()));
  }

  /// Prints the lines added since the widget was last printed, and the prefixes of removed lines.
  void print_widget_changes(const QWidget& widget) {
    const QStringList before =
        std::exchange(last_description_by_widget_name_[command_args_[0]], describe_widget(widget));
    const QStringList& current = last_description_by_widget_name_[command_args_[0]];
    static const QRegularExpression after_prefix(" *[:|{].*");
    constexpr qsizetype kMaxPrefixLength = 50;
    const auto prefix_of = [](QString line) {
      return line.remove(after_prefix).trimmed().left(kMaxPrefixLength);
    };
    QStringList prefixes;
    for (const QString& line : current) {
      prefixes << prefix_of(line);
      if (!before.contains(line)) output_lines_ << line;
    }
    QStringList removed;
    for (const QString& line : before) {
      if (!prefixes.contains(prefix_of(line))) removed << prefix_of(line);
    }
    removed.removeDuplicates();
    if (!removed.isEmpty()) append_wrapped_list(output_lines_, "gone:", removed, 12);
  }

  QTreeWidgetItem* property_row_from_arguments() {
    QTreeWidgetItem* const found = window().property_sheet().find_row(command_args_[0].split('/'));
    if (found == nullptr) throw std::runtime_error("there is no row " + to_utf8(command_args_[0]));
    return found;
  }

  void open_row_context_menu() {
    QTreeWidget& tree = *window().property_sheet().tree();
    tree.scrollToItem(property_row_from_arguments());
    Q_EMIT tree.customContextMenuRequested(
        tree.visualItemRect(property_row_from_arguments()).center());
  }

  /// Drags a component, and prints the canvas changes before releasing the mouse button.
  void move_component() {
    const QPointF from = scene_position(command_args_[0]);
    const QPointF to(command_args_[1].toInt(), command_args_[2].toInt());
    ComponentItem* const component = window().scene().find_component_item(command_args_[0]);
    command_args_ = QStringList{"canvas"};
    drag_on_canvas(from, to, [&] {
      // Snap to the target: pixel rounding shifts a drag by one unit at some window sizes.
      if (component->pos() != from) component->setPos(to);
      print_widget_changes(window().canvas());
    });
  }

  /// Types continuously until a crash recovery snapshot appears, and prints the snapshot. Gives up
  /// after typing for longer than the delay within which a snapshot is due.
  void type_until_recovery_snapshot() {
    constexpr int kMaxKeystrokes = 70;
    const QDir folder(path_in_home("recovery"));
    QString snapshot = "nothing was kept";
    const auto find_snapshot = [&] {
      for (const QString& name : folder.entryList({"*.json"})) {
        const QString contents =
            to_qstring(read_file_bytes(folder.filePath(name)).toStdString()).simplified();
        if (contents.contains(document().path())) snapshot = contents;
      }
      return snapshot.startsWith('{');
    };
    for (int count = 0; count < kMaxKeystrokes && !find_snapshot(); ++count) {
      QTest::keyClicks(&window().editor(), "x");
      QTest::qWait(50);
    }
    // Remove the paths before collapsing the typed "x"s, because a folder name may contain "x" too.
    output_lines_ << mask_folder_paths(snapshot).replace(QRegularExpression("x+"), "x");
    while (document().undo_stack().canUndo()) document().undo_stack().undo();
  }

  /// Opens the context menu of a canvas item, or of the background.
  void open_canvas_context_menu() {
    send_context_menu_event(window().canvas().viewport(),
                            window().canvas().mapFromScene(scene_position(command_args_[0])));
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
    return command_args_.size() > index
               ? QKeySequence(command_args_[index] + "+A")[0].keyboardModifiers()
               : Qt::NoModifier;
  }

  /// Returns a visible, enabled `Widget`. Argument 0 names its ancestor, argument 1 is its index.
  template <class Widget>
  Widget& visible_widget_from_arguments() {
    QList<Widget*> widgets = find_widget<QWidget>(command_args_[0]).findChildren<Widget*>();
    widgets.removeIf(
        [](const Widget* widget) { return !widget->isVisible() || !widget->isEnabled(); });
    return *element_at_index_modulo_size(widgets, command_args_[1]);
  }

  /// Prints the YAML editor's tooltips for the cursor position: in the margin, then in the text.
  void print_editor_tooltips() {
    YamlEditor& editor = window().editor();
    const QPoint at = editor.cursorRect().center();
    for (QWidget* target : {editor.childAt(1, 1), static_cast<QWidget*>(&editor)}) {
      QToolTip::showText({}, "no tip");
      QHelpEvent event(QEvent::ToolTip, at + QPoint(editor.margin_width(), 0), {});
      QApplication::sendEvent(target, &event);
      output_lines_ << QToolTip::text();
    }
  }

  void select_view_row() {
    auto& items = find_widget<QAbstractItemView>(command_args_[0]);
    const int rows = items.model()->rowCount();
    if (rows == 0) throw std::runtime_error("there is no row");
    items.setCurrentIndex(items.model()->index(command_args_[1].toInt() % rows, 0));
    if (!items.currentIndex().isValid()) throw std::runtime_error("the row is a heading");
    if (command_args_.value(2) == "activate") Q_EMIT items.activated(items.currentIndex());
    if (command_args_.value(2) == "click") Q_EMIT items.clicked(items.currentIndex());
    if (command_args_.value(2) == "write")
      items.model()->setData(items.currentIndex(), command_args_[3]);
  }

  /// Clicks at a fraction of the width of Break it's chart.
  void click_in_traffic_chart() {
    auto& chart = find_widget<TrafficChart>("traffic-chart");
    QTest::mouseClick(&chart, Qt::LeftButton, {},
                      {qRound(command_args_[0].toDouble() * chart.width()), chart.height() / 2});
  }

  /// Stops a simulation at its first result. Omits the estimates, because the run count varies.
  void interrupt_simulation() {
    ResultsPage& page = window().results_page();
    start_runs(page, command_args_[0].toULongLong());
    EXPECT_TRUE(wait_for([&] { return page.result_without_symmetry_averaging() != nullptr; }));
    window().action("stop")->trigger();
    EXPECT_TRUE(wait_for([&] { return page.job().state() == SimulationJob::State::idle; }));
    output_lines_ += page.painted_summary().screen_reader_texts().filter("Interrupted").mid(0, 1);
  }

  void print_undo_history() {
    QStringList steps;
    const QUndoStack& stack = document().undo_stack();
    for (int i = 0; i < stack.count(); ++i) steps << stack.text(i);
    append_wrapped_list(output_lines_, "to undo:", steps.mid(0, stack.index()));
    if (stack.canRedo())
      append_wrapped_list(output_lines_, "to do again:", steps.mid(stack.index()));
  }

  void export_and_print_charts() {
    simulate_and_export_charts(input_folder_ + command_args_[0], path_in_home("charts"),
                               light_theme(), report::Overwrite::forced);
    const QString svg = read_file_bytes(path_in_home("charts/topology.svg"));
    output_lines_ << QString(svg).remove(QRegularExpression("<[^>]*>")).simplified();
    const QDir charts(path_in_home("charts"));
    append_wrapped_list(output_lines_, "files:", charts.entryList(QDir::Files));
    for (const QString& name : charts.entryList({"*.csv"})) {
      const QString data = read_file_bytes(charts.filePath(name));
      append_wrapped_list(output_lines_, name + ":", data.split("\r\n", Qt::SkipEmptyParts).mid(1),
                          4);
    }
  }

  /// Opens a property row's editor. Returns it as a combo box or a line edit; the other is null.
  std::pair<QComboBox*, QLineEdit*> open_property_editor() {
    QTreeWidget& tree = *window().property_sheet().tree();
    window().property_sheet().commit_pending_edit();
    tree.setCurrentItem(property_row_from_arguments(), 1);
    if (property_row_from_arguments()->flags().testFlag(Qt::ItemIsEditable))
      tree.editItem(property_row_from_arguments(), 1);
    QWidget* const field = tree.indexWidget(tree.currentIndex());
    if (field == nullptr) throw std::runtime_error("the row has no field");
    return {qobject_cast<QComboBox*>(field), qobject_cast<QLineEdit*>(field)};
  }

  void print_property_suggestions() {
    const auto [combo_box, line_edit] = open_property_editor();
    if (combo_box != nullptr) output_lines_ << describe_widget(*combo_box->view()).join(" | ");
    if (line_edit != nullptr && line_edit->completer() != nullptr)
      output_lines_ << describe_widget(*line_edit->completer()->popup()).join(" | ");
    window().property_sheet().commit_pending_edit();
  }

  /// Sends a key sequence to the widget named by the second argument, by default the canvas.
  void press_key() {
    QWidget& target =
        command_args_.size() > 1 ? find_widget<QWidget>(command_args_[1]) : window().canvas();
    QTest::keySequence(&target, QKeySequence(command_args_[0]));
  }

  /// Writes the remaining arguments to the file named by the first, creating its folder if needed.
  void write_file_from_arguments() {
    const QString path = path_in_home(command_args_[0]);
    QDir().mkpath(QFileInfo(path).path());
    write_file_bytes(path, command_args_.mid(1).join(", ").toUtf8());
  }

  /// Enters text in a property editor without committing it. In a combo box, selects the entry
  /// whose index is the text's length, modulo the number of entries.
  void edit_without_commit() {
    const auto [combo_box, line_edit] = open_property_editor();
    const QString value = command_args_.mid(1).join(", ");
    if (line_edit != nullptr) return line_edit->setText(value), line_edit->setModified(true);
    output_lines_ << "was " + combo_box->currentText();
    combo_box->setCurrentIndex(static_cast<int>(value.size()) % combo_box->count());
    Q_EMIT combo_box->activated(combo_box->currentIndex());
  }

  std::map<QString, std::function<void()>> command_handlers() {
    MainWindow& w = window();
    return {
        {"open", [&] { w.files().open_as_unsaved_copy(input_folder_ + command_args_[0]); }},
        {"start", [&] { w.open(input_folder_ + command_args_[0]); }},
        {"do", [&] { w.action(command_args_[0])->trigger(); }},
        {"select", [&] { w.scene().select(command_args_); }},
        {"add",
         [&] {
           drop_from_palette(command_args_[0],
                             QPointF(command_args_[1].toInt(), command_args_[2].toInt()));
         }},
        {"link",
         [&] {
           drag_on_canvas(link_drag_start_position(command_args_[0]),
                          scene_position(command_args_[1]));
         }},
        {"key", [&] { press_key(); }},
        {"find",
         [&] { w.editor().moveCursor(QTextCursor::Start), w.editor().find(command_args_[0]); }},
        {"type", [&] { QTest::keyClicks(&w.editor(), command_args_.join(", ")); }},
        {"fill",
         [&] {
           w.property_sheet().set_value(property_row_from_arguments(),
                                        command_args_.mid(1).join(", "));
         }},
        {"begin", [&] { edit_without_commit(); }},
        {"explain",
         [&] { w.property_sheet().tree()->setCurrentItem(property_row_from_arguments(), 1); }},
        {"offer", [&] { print_property_suggestions(); }},
        {"write", [&] { write_file_from_arguments(); }},
        {"save",
         [&] {
           std::ranges::for_each(command_args_,
                                 [&](auto& name) { w.files().save_as(path_in_home(name)); });
         }},
        {"import",
         [&] {
           for (QString& name : command_args_) name.prepend(input_folder_);
           w.files().import_configuration(command_args_);
         }},
        {"picture", [&] { w.grab().save(path_in_home(command_args_[0])); }},
        {"recover", [&] { w.files().offer_crash_recovery(); }},
        {"beside",
         [&] {
           second_window_document_.set_text_from_editor(to_utf8(command_args_[0])),
               second_window_recovery_.save_snapshot();
         }},
        {"see", [&] { print_widget_changes(find_widget<QWidget>(command_args_[0])); }},
        {"press", [&] { find_widget<QAbstractButton>(command_args_[0]).click(); }},
        {"enter",
         [&] {
           auto& field = find_widget<QWidget>(command_args_[0]);
           field.metaObject()->userProperty().write(&field, command_args_[1]);
         }},
        {"pick", [&] { select_view_row(); }},
        {"look",
         [&] {
           for (const QString& name : command_args_) print_changed_widget_details(name);
         }},
        {"push", [&] { visible_widget_from_arguments<QAbstractButton>().click(); }},
        {"choose",
         [&] {
           auto& box = visible_widget_from_arguments<QComboBox>();
           box.setCurrentIndex(command_args_[2].toInt() % std::max(1, box.count()));
         }},
        {"chart",
         [&] {
           send_context_menu_event(visible_widget_from_arguments<ChartView>().viewport(), {9, 9});
         }},
        {"drag",
         [&] {
           drag_on_canvas(
               scene_position(command_args_[0]), scene_position(command_args_[1]),
               [&] { print_changed_widget_details("canvas"); }, modifiers_argument(2));
         }},
        {"twice", [&] { QTest::mouseDClick(w.canvas().viewport(), Qt::LeftButton); }},
        {"wheel",
         [&] {
           send_wheel_event(w.canvas().viewport(), {9, 9}, command_args_[0].toInt(),
                            modifiers_argument(1));
         }},
        {"size",
         [&] {
           find_widget<QWidget>(command_args_[0])
               .setFixedSize(command_args_[1].toInt(), command_args_[2].toInt());
         }},
        {"tap",
         [&] {
           Q_EMIT w.property_sheet().tree()->itemClicked(property_row_from_arguments(),
                                                         command_args_[1].toInt());
         }},
        {"unpainted", [&] { w.setUpdatesEnabled(false); }},  // for speed; the "look" command paints
        {"commit", [&] { w.property_sheet().commit_pending_edit(); }},
        {"tips", [&] { print_editor_tooltips(); }},
        {"wait", [&] { fake_clock_ms_ += command_args_[0].toInt(); }},
        {"clip",
         [&] {
           QApplication::clipboard()->setText(read_file_bytes(input_folder_ + command_args_[0]));
         }},
        {"clipboard", [&] { output_lines_ += QApplication::clipboard()->text().split('\n'); }},
        {"point", [&] { click_in_traffic_chart(); }},
        {"interrupt", [&] { interrupt_simulation(); }},
        {"seek",  // from the start of what Break it shows
         [&] { w.break_it().seek(w.break_it().origin_s() + command_args_[0].toDouble()); }},
        {"fail", [&] { w.break_it().fail(command_args_[0]); }},
        {"mend", [&] { w.break_it().repair(command_args_[0]); }},
        {"part",
         [&] {
           w.workspace().design.break_it_input.partition_network(command_args_[0],
                                                                 command_args_.value(1));
         }},
        {"menu",
         [&] {
           output_lines_ += describe_widget(
               *w.workspace().design.break_it_input.make_context_menu(command_args_[0]));
         }},
        {"studies", [&] { print_sample_study_charts(); }},
        {"export", [&] { export_and_print_charts(); }},
        {"move", [&] { move_component(); }},
        {"click",
         [&] {
           drag_on_canvas(scene_position(command_args_[0]), scene_position(command_args_[0]));
         }},
        {"ask", [&] { open_row_context_menu(); }},
        {"hurry", [&] { type_until_recovery_snapshot(); }},
        {"steps", [&] { print_undo_history(); }},
        {"text",
         [&] { output_lines_ += to_qstring(document().text()).split('\n', Qt::SkipEmptyParts); }},
        {"ask-about", [&] { open_canvas_context_menu(); }},
        {"lesson", [&] { w.lessons().begin_lesson(input_folder_ + command_args_[0]); }},
        {"activate",
         [&] {
           Q_EMIT w.property_sheet().tree()->itemActivated(property_row_from_arguments(), 0);
         }},
    };
  }

  void print_sample_study_charts() {
    ChartView view;
    const auto estimate_around = [](double x) { return Estimate{x, 0.8 * x, 1.3 * x}; };
    StudyEstimates study;
    for (const auto& [cost, downtime_s] : {std::pair(900, 7200), {1500, 600}, {2600, 0}}) {
      EstimatedDesign& design = study.designs.emplace_back();
      design.runs = 1;
      design.estimates.services.emplace_back().downtime_per_year_s = estimate_around(downtime_s);
      design.estimates.costs.emplace().total = estimate_around(cost);
      design.estimates.costs->currency = "EUR";
    }
    view.show_chart(report::make_pareto_chart(study, ui_language()));
    output_lines_ += describe_widget(view);
    view.show_chart(report::make_tornado_chart(
        {{"repair", {"1h", estimate_around(-2e-5)}, {"16h", estimate_around(9e-5)}},
         {"price", {"low", estimate_around(0)}, {"high", estimate_around(1e-6)}}},
        {}, ui_language()));
    output_lines_ += describe_widget(view);
  }

  void answer_menu_or_dialog() {
    if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
      output_lines_ << "menu: " + describe_widget(*menu).join(" | ");
      const QString reply =
          queued_dialog_answers_.isEmpty() ? QString() : queued_dialog_answers_.takeFirst();
      menu->close();
      // The menu entry may open a modal dialog, which this timer must answer. Qt does not fire a
      // timer again while its slot is running, unless the timer is restarted.
      dialog_poll_timer_.start();
      for (QAction* action : menu->actions()) {
        if (action->text().remove('&') == reply) action->trigger();
      }
      if (reply.startsWith('%'))
        element_at_index_modulo_size(menu->actions(), reply.mid(1))->trigger();
      return;
    }
    auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
    if (dialog == nullptr) return;
    QString reply =
        queued_dialog_answers_.isEmpty() ? QString() : queued_dialog_answers_.takeFirst();
    if (auto* file_dialog = qobject_cast<QFileDialog*>(dialog)) {
      output_lines_ << "asked for a file: " + file_dialog->windowTitle();
      if (reply.isEmpty()) return file_dialog->reject();
      file_dialog->selectFile(path_in_home(reply));
      QMetaObject::invokeMethod(file_dialog, "accept", Qt::QueuedConnection);  // may open a dialog
      return;
    }
    output_lines_ << "asked: " + describe_widget(*dialog).join(" ");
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
    if (editor_text != document_text) {
      output_lines_ << "the text beside the drawing is another:"
                    << diff_lines(document_text, editor_text);
    }
    if (text_changed && !window().break_it().is_active()) {
      const CanvasScene fresh_scene(document());
      const QStringList drawn_items = describe_scene_items(window().scene());
      // A fresh scene does not know which collapsed rows are expanded, so skip scenes with any.
      const bool has_stacks =
          std::ranges::any_of(fresh_scene.table_layout().rows, &TableLayout::Row::is_collapsible);
      for (const QString& item : describe_scene_items(fresh_scene)) {
        if (!has_stacks && !drawn_items.contains(item)) output_lines_ << "not drawn: " + item;
      }
    }
    if (document().path().isEmpty() || document().is_modified()) return;
    if (document().is_modified_on_disk()) return;
    QString file_text = QString::fromUtf8(read_file_bytes(document().path()));
    const QString line_ending = file_text.contains("\r\n") ? "\\r\\n" : "\\n";
    if (line_ending != std::exchange(last_file_line_ending_, line_ending))
      output_lines_ << "lines of the file end in " + line_ending;
    if (file_text.remove('\r') != document_text)
      output_lines_ << "the file is another:" << diff_lines(document_text, file_text);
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

  QString mask_folder_paths(QString text) const {
    return text.replace(home_folder_, "~").remove(input_folder_);
  }

  QString input_folder_;  ///< holds the files that commands open
  QTimer dialog_poll_timer_;
  qint64 fake_clock_ms_ = 0;  ///< the document's clock; only the "wait" command advances it
  QStringList command_args_;  ///< arguments of the current command
  QStringList output_lines_;
  QStringList queued_dialog_answers_;
  std::map<QString, QStringList> last_description_by_widget_name_;
  QString last_file_line_ending_ = "\\n";
  Document second_window_document_;
  Recovery second_window_recovery_{second_window_document_, path_in_home("recovery")};
};

QString ScriptedWindowDriver::run_script_line(const QString& line) {
  MainWindow& w = window();
  auto* status = w.statusBar()->findChild<QLabel*>("said");
  const auto title = [&] { return w.windowTitle().remove(w.isWindowModified() ? "?" : "[*]"); };
  const QString title_before = title();
  const QString before = to_qstring(document().text());
  queued_dialog_answers_ = line.section(" ? ", 1).split(" ? ", Qt::SkipEmptyParts);
  output_lines_.clear();
  status->clear();
  for (const QString& command : line.section(" ? ", 0, 0).split(" && ")) run_command(command);
  EXPECT_TRUE(wait_for([&] {
    QTest::qWait(1);
    return !w.is_busy() && QApplication::activePopupWidget() == nullptr &&
           QApplication::activeModalWidget() == nullptr &&
           !(status->text() + w.results_page().markov_solver_note()).endsWith("…");
  }));
  process_deferred_events();
  if (title() != title_before) output_lines_ << title();
  if (!status->text().isEmpty()) output_lines_ << "said: " + status->text();
  if (document().undo_stack().count() > 0)
    output_lines_ += diff_lines(before, to_qstring(document().text()));
  check_invariants(before != to_qstring(document().text()));
  QString report = "\n  " + output_lines_.join("\n  ");
  static const QRegularExpression snapshot_time(" \\(autosaved [^?]*(?=\\. Restore)");
  report = mask_folder_paths(report.remove(snapshot_time)).replace(QChar(0xA0), ' ');
  report.remove(QChar(0x200B));
  return output_lines_.isEmpty() ? QString() : report;
}

}  // namespace

std::function<QString(const QString&)> make_window_driver(const DriverFolders& folders) {
  return [driver = std::make_shared<ScriptedWindowDriver>(folders)](const QString& line) {
    return driver->run_script_line(line);
  };
}

}  // namespace nines::gui::test
