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

#include "gui/charts/study_figures.hpp"
#include "gui/work/export.hpp"
#include "tests/gui/details.hpp"
#include "tests/gui/seen.hpp"
#include "tests/gui/window.hpp"

namespace nines::gui::test {

QStringList difference(const QString& before, const QString& after) {
  if (before == after) return {};
  const QTemporaryDir folder;
  write(folder.filePath("before"), before.toUtf8());
  write(folder.filePath("after"), after.toUtf8());
  QProcess diff;
  diff.start("diff", {"-U0", "-F^\\$ ", folder.filePath("before"), folder.filePath("after")});
  EXPECT_TRUE(diff.waitForFinished());
  QStringList lines = text(diff.readAllStandardOutput().toStdString()).split('\n').mid(2);
  lines.replaceInStrings(QRegularExpression("^@@.*@@ ?"), "");
  return lines.filter(QRegularExpression("^[-+$]"));
}

namespace {

class Driver final : public Window {
 public:
  /// Changes are lost without a question, unless the command has an answer to it.
  explicit Driver(const Folders& folders) : Window(folders.written), read_(folders.read) {
    Window::SetUp();
    window().ask_about_changes = [this] {
      return answers_.isEmpty() ? MainWindow::Answer::discard : asks_about_changes_();
    };
    window().show_side(MainWindow::Side::properties);
    document().now_ms = [this] { return now_ms_; };
    QObject::connect(&dialogs_, &QTimer::timeout, &window(), [this] { answer(); });
    dialogs_.start(5);
  }

  QString said(const QString& line);

 private:
  void TestBody() override {}

  /// The names that "part%3", "row%40" and the like count through.
  QStringList all_of(const QString& kind) {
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
    for (QTreeWidgetItemIterator at(window().sheet().tree()); *at != nullptr; ++at) {
      const QTreeWidgetItem* row = *at;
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
  static auto counted(const List& all, const QString& number) {
    if (all.isEmpty()) throw std::runtime_error("there is none");
    return all[number.toInt() % all.size()];
  }

  void perform(const QString& command) {
    static const QRegularExpression nth("^([a-z_]+)%(\\d+)$");
    a_ = command.section(' ', 1).split(", ");
    const auto known = commands();
    const auto deed = known.find(command.section(' ', 0, 0));
    if (deed == known.end()) qFatal("command not found: %s", qPrintable(command));
    try {
      for (QString& word : a_) {
        const QRegularExpressionMatch is = nth.match(word);
        if (is.hasMatch()) out_ << "= " + (word = counted(all_of(is.captured(1)), is.captured(2)));
      }
      deed->second();
    } catch (const std::runtime_error& error) {
      out_ << "cannot: " + text(error.what());
    }
  }

  /// "40 -20" on the canvas, a part, the middle of a link, or the border of an area.
  QPointF spot(const QString& name) {
    const CanvasScene& scene = window().scene();
    if (name.contains(' '))
      return {name.section(' ', 0, 0).toDouble(), name.section(' ', 1).toDouble()};
    if (const ComponentItem* part = scene.component(name)) return part->pos();
    if (scene.edges().contains(name))
      return scene.edges().find(name)->second->boundingRect().center();
    if (scene.areas().contains(name)) return scene.areas().at(name)->title_box().center();
    throw std::runtime_error("there is no " + utf8(name));
  }

  /// Where a link is drawn from.
  QPointF border(const QString& name) {
    const ComponentItem* const part = window().scene().component(name);
    return spot(name) + QPointF(part == nullptr ? 0.0 : part->box().right() - 4, 0);
  }

  /// Finds a widget by its name, its class or its words, and a menu by its title. A visible widget
  /// goes before a hidden one.
  template <class Widget>
  Widget& named(const QString& name) {
    auto* found = name == "main" ? qobject_cast<Widget*>(&window()) : nullptr;
    for (Widget* one : window().findChildren<Widget*>()) {
      const auto* button = qobject_cast<const QAbstractButton*>(one);
      const auto* menu = qobject_cast<const QMenu*>(one);
      const bool is = one->objectName() == name || one->accessibleName() == name ||
                      one->metaObject()->className() == "nines::gui::" + name ||
                      (button != nullptr && button->text().remove('&') == name) ||
                      (menu != nullptr && menu->title().remove('&') == name);
      if (is && (found == nullptr || (one->isVisible() && !found->isVisible()))) found = one;
    }
    if (found == nullptr) throw std::runtime_error("there is no " + utf8(name));
    return *found;
  }

  /// With all details, and a sum of all lines: that sees what has gone or changed places, too.
  void look(const QString& name) {
    const QWidget& widget = named<QWidget>(name);
    QStringList now = seen(widget);
    add_details(now, widget);
    const QString all = without_paths(now.join('\n'));
    const QStringList before = std::exchange(seen_["all of " + name], now);
    now.removeIf([&](const QString& line) { return before.contains(line); });
    out_ << now << QStringLiteral("sum %1").arg(qChecksum(all.toUtf8()));
  }

  /// What is new since it was last looked at, and the beginnings of what has gone.
  void see(const QWidget& widget) {
    const QStringList before = std::exchange(seen_[a_[0]], seen(widget));
    const QStringList& now = seen_[a_[0]];
    static const QRegularExpression behind(" *[:|{].*");
    constexpr qsizetype kEnough = 50;
    const auto begin = [](QString line) { return line.remove(behind).trimmed().left(kEnough); };
    QStringList there;
    for (const QString& line : now) {
      there << begin(line);
      if (!before.contains(line)) out_ << line;
    }
    QStringList gone;
    for (const QString& line : before) {
      if (!there.contains(begin(line))) gone << begin(line);
    }
    gone.removeDuplicates();
    if (!gone.isEmpty()) add_list(out_, "gone:", gone, 12);
  }

  QTreeWidgetItem* row() {
    QTreeWidgetItem* const found = window().sheet().row(a_[0].split('/'));
    if (found == nullptr) throw std::runtime_error("there is no row " + utf8(a_[0]));
    return found;
  }

  void ask_about_row() {
    QTreeWidget& tree = *window().sheet().tree();
    tree.scrollToItem(row());
    Q_EMIT tree.customContextMenuRequested(tree.visualItemRect(row()).center());
  }

  /// Moves a part, and looks before it is let go.
  void move_part() {
    const QPointF from = spot(a_[0]);
    const QPointF to(a_[1].toInt(), a_[2].toInt());
    ComponentItem* const part = window().scene().component(a_[0]);
    a_ = QStringList{"canvas"};
    drag(from, to, [&] {
      // In a window of another size it would stand a point beside.
      if (part->pos() != from) part->setPos(to);
      see(window().canvas());
    });
  }

  /// Types without a pause until something is kept for the case of a crash, which it says; or for
  /// longer than the moment after which it should have been.
  void hurry() {
    constexpr int kLonger_ms = 3500;
    const QDir folder(file("recovery"));
    QString kept = "nothing was kept";
    const auto look = [&] {
      for (const QString& name : folder.entryList({"*.json"})) {
        const QString one = text(bytes(folder.filePath(name)).toStdString()).simplified();
        if (one.contains(document().path())) kept = one;
      }
      return kept.startsWith('{');
    };
    QElapsedTimer clock;
    for (clock.start(); clock.elapsed() < kLonger_ms && !look(); QTest::qWait(50)) {
      QTest::keyClicks(&window().editor(), "x");
    }
    // The name of the folder may have some, too.
    out_ << without_paths(kept).replace(QRegularExpression("x+"), "x");
    while (document().undo_stack().canUndo()) document().undo_stack().undo();
  }

  /// The menu of a thing on the canvas, or of the ground.
  void ask_on_canvas() {
    ask_at(window().canvas().viewport(), window().canvas().mapFromScene(spot(a_[0])));
  }

  static void ask_at(QWidget* port, QPoint at) {
    QContextMenuEvent asks(QContextMenuEvent::Mouse, at, port->mapToGlobal(at));
    QApplication::sendEvent(port, &asks);
  }

  static void turn_wheel(QWidget* port, QPointF at, int by, Qt::KeyboardModifiers keys) {
    QWheelEvent turns(at, port->mapToGlobal(at), {}, {0, by}, Qt::NoButton, keys, Qt::NoScrollPhase,
                      false);
    QApplication::sendEvent(port, &turns);
  }

  /// "Ctrl", "Alt" or "Shift", as an argument behind the others.
  Qt::KeyboardModifiers held(qsizetype argument) const {
    return a_.size() > argument ? QKeySequence(a_[argument] + "+A")[0].keyboardModifiers()
                                : Qt::NoModifier;
  }

  /// Of the visible widgets in the one that is named.
  template <class Widget>
  Widget& visible() {
    QList<Widget*> all = named<QWidget>(a_[0]).findChildren<Widget*>();
    all.removeIf([](const Widget* one) { return !one->isVisible() || !one->isEnabled(); });
    return *counted(all, a_[1]);
  }

  /// The tool tips at a place of the text, and in the margin beside it.
  void show_tips() {
    YamlEditor& editor = window().editor();
    const QPoint at = editor.cursorRect().center();
    for (QWidget* over : {editor.childAt(1, 1), static_cast<QWidget*>(&editor)}) {
      QToolTip::showText({}, "no tip");
      QHelpEvent asks(QEvent::ToolTip, at + QPoint(editor.margin_width(), 0), {});
      QApplication::sendEvent(over, &asks);
      out_ << QToolTip::text();
    }
  }

  void pick_row() {
    auto& items = named<QAbstractItemView>(a_[0]);
    const int rows = items.model()->rowCount();
    if (rows == 0) throw std::runtime_error("there is no row");
    items.setCurrentIndex(items.model()->index(a_[1].toInt() % rows, 0));
    if (!items.currentIndex().isValid()) throw std::runtime_error("the row is a heading");
    if (a_.value(2) == "activate") Q_EMIT items.activated(items.currentIndex());
    if (a_.value(2) == "write") items.model()->setData(items.currentIndex(), a_[3]);
  }

  /// Clicks on the timeline, at a share of what it shows; or turns the wheel there to look closer.
  void point_at_timeline() {
    constexpr int kNames = 130;  // to the left of it
    constexpr int kBehind = 8;
    QWidget* port = named<Timeline>("timeline").viewport();
    const int left = scaled(kNames);
    const QPointF at(left + a_[0].toDouble() * (port->width() - left - kBehind), 30);
    if (a_.size() > 1) return turn_wheel(port, at, a_[1].toInt(), Qt::ControlModifier);
    QMouseEvent press(QEvent::MouseButtonPress, at, port->mapToGlobal(at), Qt::LeftButton,
                      Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(port, &press);
  }

  /// Stops a simulation at its first figures: how many runs it had by then is luck.
  void interrupt() {
    ResultsPage& page = window().results();
    page.start(a_[0].toULongLong(), "1y", 1);
    EXPECT_TRUE(wait_for([&] { return page.result() != nullptr; }));
    window().action("stop")->trigger();
    EXPECT_TRUE(wait_for([&] { return page.job().state() == RunJob::State::idle; }));
    out_ += page.poster().words().filter("Interrupted").mid(0, 1);
  }

  /// What can be undone, and done again.
  void show_steps() {
    QStringList steps;
    const QUndoStack& stack = document().undo_stack();
    for (int i = 0; i < stack.count(); ++i) steps << stack.text(i);
    add_list(out_, "to undo:", steps.mid(0, stack.index()));
    if (stack.canRedo()) add_list(out_, "to do again:", steps.mid(stack.index()));
  }

  void export_all() {
    export_charts(read_ + a_[0], file("charts"), light_theme());
    const QString svg = bytes(file("charts/topology.svg"));
    out_ << QString(svg).remove(QRegularExpression("<[^>]*>")).simplified();
    const QDir charts(file("charts"));
    add_list(out_, "files:", charts.entryList(QDir::Files));
    for (const QString& name : charts.entryList({"*.csv"})) {
      const QString data = bytes(charts.filePath(name));
      add_list(out_, name + ":", data.split("\r\n", Qt::SkipEmptyParts).mid(1), 4);
    }
  }

  /// Opens the field of a row: a list of words, or else a line.
  std::pair<QComboBox*, QLineEdit*> open_field() {
    QTreeWidget& tree = *window().sheet().tree();
    window().sheet().commit();
    tree.setCurrentItem(row(), 1);
    if (row()->flags().testFlag(Qt::ItemIsEditable)) tree.editItem(row(), 1);
    QWidget* const field = tree.indexWidget(tree.currentIndex());
    if (field == nullptr) throw std::runtime_error("the row has no field");
    return {qobject_cast<QComboBox*>(field), qobject_cast<QLineEdit*>(field)};
  }

  void offer() {
    const auto [words, line] = open_field();
    if (words != nullptr) out_ << seen(*words->view()).join(" | ");
    if (line != nullptr && line->completer() != nullptr)
      out_ << seen(*line->completer()->popup()).join(" | ");
    window().sheet().commit();
  }

  /// On the canvas, or in what is named behind it.
  void press_key() {
    QWidget& in = a_.size() > 1 ? named<QWidget>(a_[1]) : window().canvas();
    QTest::keySequence(&in, QKeySequence(a_[0]));
  }

  /// Into a folder that may be new.
  void write_file() {
    const QString path = file(a_[0]);
    QDir().mkpath(QFileInfo(path).path());
    write(path, a_.mid(1).join(", ").toUtf8());
  }

  /// Types into a field of the form, and leaves it open. Of a list of words it chooses one, by the
  /// length of the text.
  void begin_to_fill() {
    const auto [words, line] = open_field();
    const QString value = a_.mid(1).join(", ");
    if (line != nullptr) return line->setText(value), line->setModified(true);
    out_ << "was " + words->currentText();
    words->setCurrentIndex(static_cast<int>(value.size()) % words->count());
    Q_EMIT words->activated(words->currentIndex());
  }

  std::map<QString, std::function<void()>> commands() {
    MainWindow& w = window();
    return {
        {"open", [&] { w.open_copy(read_ + a_[0]); }},
        {"start", [&] { w.open(read_ + a_[0]); }},
        {"do", [&] { w.action(a_[0])->trigger(); }},
        {"select", [&] { w.scene().select(a_); }},
        {"add", [&] { drop(a_[0], QPointF(a_[1].toInt(), a_[2].toInt())); }},
        {"link", [&] { drag(border(a_[0]), spot(a_[1])); }},
        {"key", [&] { press_key(); }},
        {"find", [&] { w.editor().moveCursor(QTextCursor::Start), w.editor().find(a_[0]); }},
        {"type", [&] { QTest::keyClicks(&w.editor(), a_.join(", ")); }},
        {"fill", [&] { w.sheet().set_value(row(), a_.mid(1).join(", ")); }},
        {"begin", [&] { begin_to_fill(); }},
        {"explain", [&] { w.sheet().tree()->setCurrentItem(row(), 1); }},
        {"offer", [&] { offer(); }},
        {"write", [&] { write_file(); }},
        {"save", [&] { std::ranges::for_each(a_, [&](auto& name) { w.save_as(file(name)); }); }},
        {"import", [&] { w.import_from(read_ + a_[0]); }},
        {"recover", [&] { w.offer_recoveries(); }},
        {"beside", [&] { other_.type(utf8(a_[0])), other_kept_.keep_now(); }},
        {"see", [&] { see(named<QWidget>(a_[0])); }},
        {"press", [&] { named<QAbstractButton>(a_[0]).click(); }},
        {"enter",
         [&] {
           auto& field = named<QWidget>(a_[0]);
           field.metaObject()->userProperty().write(&field, a_[1]);
         }},
        {"pick", [&] { pick_row(); }},
        {"look",
         [&] {
           for (const QString& name : a_) look(name);
         }},
        {"push", [&] { visible<QAbstractButton>().click(); }},
        {"choose",
         [&] {
           auto& box = visible<QComboBox>();
           box.setCurrentIndex(a_[2].toInt() % std::max(1, box.count()));
         }},
        {"chart",
         [&] {
           ask_at(visible<ChartView>().viewport(), {9, 9});
         }},
        {"drag",
         [&] {
           drag(
               spot(a_[0]), spot(a_[1]), [&] { look("canvas"); }, held(2));
         }},
        {"twice", [&] { QTest::mouseDClick(w.canvas().viewport(), Qt::LeftButton); }},
        {"wheel",
         [&] {
           turn_wheel(w.canvas().viewport(), {9, 9}, a_[0].toInt(), held(1));
         }},
        {"size", [&] { named<QWidget>(a_[0]).setFixedSize(a_[1].toInt(), a_[2].toInt()); }},
        {"tap", [&] { Q_EMIT w.sheet().tree()->itemClicked(row(), a_[1].toInt()); }},
        {"unpainted", [&] { w.setUpdatesEnabled(false); }},  // saves time; "look" paints for itself
        {"commit", [&] { w.sheet().commit(); }},
        {"tips", [&] { show_tips(); }},
        {"wait", [&] { now_ms_ += a_[0].toInt(); }},
        {"clip", [&] { QApplication::clipboard()->setText(bytes(read_ + a_[0])); }},
        {"clipboard", [&] { out_ += QApplication::clipboard()->text().split('\n'); }},
        {"point", [&] { point_at_timeline(); }},
        {"interrupt", [&] { interrupt(); }},
        {"seek", [&] { w.playback().seek(a_[0].toDouble()); }},
        {"fail", [&] { w.playback().fail(a_[0]); }},
        {"mend", [&] { w.playback().mend(a_[0]); }},
        {"part", [&] { w.playback().part(a_[0], a_.value(1)); }},
        {"menu", [&] { out_ += seen(*w.playback().menu_for(a_[0])); }},
        {"studies", [&] { show_studies(); }},
        {"export", [&] { export_all(); }},
        {"move", [&] { move_part(); }},
        {"click", [&] { drag(spot(a_[0]), spot(a_[0])); }},
        {"ask", [&] { ask_about_row(); }},
        {"hurry", [&] { hurry(); }},
        {"steps", [&] { show_steps(); }},
        {"text", [&] { out_ += text(document().text()).split('\n', Qt::SkipEmptyParts); }},
        {"ask-about", [&] { ask_on_canvas(); }},
        {"lesson", [&] { w.begin_lesson(read_ + a_[0]); }},
        {"activate", [&] { Q_EMIT w.sheet().tree()->itemActivated(row(), 0); }},
    };
  }

  void show_studies() {
    ChartView view;
    const auto near = [](double x) { return Estimate{x, 0.8 * x, 1.3 * x}; };
    view.show_chart(pareto_chart(
        {{900, near(7200)}, {1500, near(600), true}, {2600, near(0), true, true}}, "EUR", {}));
    out_ += seen(view);
    view.show_chart(tornado_chart({{"repair", {"1h", near(-2e-5)}, {"16h", near(9e-5)}},
                                   {"price", {"low", near(0)}, {"high", near(1e-6)}}},
                                  {}));
    out_ += seen(view);
  }

  void answer() {
    if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
      out_ << "menu: " + seen(*menu).join(" | ");
      const QString by = answers_.isEmpty() ? QString() : answers_.takeFirst();
      menu->close();
      dialogs_.start();  // a timer is silent within its own call, and the entry may open a dialog
      for (QAction* action : menu->actions()) {
        if (action->text().remove('&') == by) action->trigger();
      }
      if (by.startsWith('%')) counted(menu->actions(), by.mid(1))->trigger();
      return;
    }
    auto* asks = qobject_cast<QDialog*>(QApplication::activeModalWidget());
    if (asks == nullptr) return;
    QString by = answers_.isEmpty() ? QString() : answers_.takeFirst();
    if (auto* files = qobject_cast<QFileDialog*>(asks)) {
      out_ << "asked for a file: " + files->windowTitle();
      if (by.isEmpty()) return files->reject();
      files->selectFile(file(by));
      QMetaObject::invokeMethod(files, "accept", Qt::QueuedConnection);  // it may ask, too
      return;
    }
    out_ << "asked: " + seen(*asks).join(" ");
    auto* field = qobject_cast<QInputDialog*>(asks);
    if (field != nullptr) field->setTextValue(std::exchange(by, "OK"));
    for (QAbstractButton* button : asks->findChildren<QAbstractButton*>()) {
      if (button->text().remove('&') == by) return button->click();
    }
    asks->reject();
  }

  /// What must hold after each command: the text beside the drawing is that of the document, the
  /// drawing is as if it were made anew, and an unchanged file says what the document says.
  void compare(bool changed) {
    const QString now = text(document().text());
    QString beside = window().editor().document()->toRawText();
    beside.replace(QChar::ParagraphSeparator, '\n');
    if (beside != now) out_ << "the text beside the drawing is another:" << difference(now, beside);
    if (changed) {
      const CanvasScene anew(document());
      const QStringList places = places_in(window().scene());
      // Which stacks are open is the window's own.
      const bool folds = std::ranges::any_of(anew.table().rows, &Table::Row::folds);
      for (const QString& thing : places_in(anew)) {
        if (!folds && !places.contains(thing)) out_ << "not drawn: " + thing;
      }
    }
    if (document().path().isEmpty() || document().is_changed()) return;
    if (document().is_changed_outside()) return;
    QString there = QString::fromUtf8(bytes(document().path()));
    const QString ends = there.contains("\r\n") ? "\\r\\n" : "\\n";
    if (ends != std::exchange(ends_, ends)) out_ << "lines of the file end in " + ends;
    if (there.remove('\r') != now) out_ << "the file is another:" << difference(now, there);
  }

  /// Layouts, deletions and the focus after a dialog come in later rounds of the event loop.
  void take_rounds() {
    if (window().isVisible() && !window().isActiveWindow()) window().activateWindow();
    constexpr int kRounds = 4;
    for (int round = 0; round < kRounds; ++round) {
      QApplication::processEvents();
      QApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
  }

  QString without_paths(QString words) const { return words.replace(home_, "~").remove(read_); }

  QString read_;  ///< the folder of the topologies
  QTimer dialogs_;
  qint64 now_ms_ = 0;  ///< the document's clock moves by the command "wait" alone
  QStringList a_;      ///< of the command
  QStringList out_;
  QStringList answers_;
  std::map<QString, QStringList> seen_;
  QString ends_ = "\\n";  ///< of the lines of the file that was open last
  Document other_;        ///< of another window
  Recovery other_kept_{other_, file("recovery")};
};

QString Driver::said(const QString& line) {
  MainWindow& w = window();
  auto* status = w.statusBar()->findChild<QLabel*>("said");
  const auto title = [&] { return w.windowTitle().remove(w.isWindowModified() ? "?" : "[*]"); };
  const QString title_before = title();
  const QString before = text(document().text());
  answers_ = line.section(" ? ", 1).split(" ? ", Qt::SkipEmptyParts);
  out_.clear();
  status->clear();
  for (const QString& command : line.section(" ? ", 0, 0).split(" && ")) perform(command);
  EXPECT_TRUE(wait_for([&] {
    QTest::qWait(1);
    return !w.is_busy() && QApplication::activePopupWidget() == nullptr &&
           QApplication::activeModalWidget() == nullptr &&
           !(status->text() + w.results().exact_note()).endsWith("…");
  }));
  take_rounds();
  if (title() != title_before) out_ << title();
  if (!status->text().isEmpty()) out_ << "said: " + status->text();
  if (document().undo_stack().count() > 0) out_ += difference(before, text(document().text()));
  compare(before != text(document().text()));
  QString all = "\n  " + out_.join("\n  ");
  static const QRegularExpression when(", of [^?]*(?=\\. Take)");
  all = without_paths(all.remove(when)).replace(QChar(0xA0), ' ');
  all.remove(QChar(0x200B));
  return out_.isEmpty() ? QString() : all;
}

}  // namespace

std::function<QString(const QString&)> driven_window(const Folders& folders) {
  return [driver = std::make_shared<Driver>(folders)](const QString& line) {
    return driver->said(line);
  };
}

}  // namespace nines::gui::test
