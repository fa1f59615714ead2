// What the main window is made of, and how its parts tell each other of changes.
#include <QHBoxLayout>
#include <QHeaderView>
#include <QMenu>
#include <QStatusBar>
#include <QTabBar>
#include <QToolButton>

#include "gui/main_window.hpp"
#include "gui/results/figures_table.hpp"
#include "gui/style/icons.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

constexpr int kNarrowWindow = 950;

}  // namespace

QWidget* MainWindow::make_design_page() {
  view_ = new CanvasView(document_, *scene_);
  editor_ = new YamlEditor(document_);
  sheet_ = new PropertySheet(document_);
  brief_ = new BriefForm(document_);
  playback_ = new PlaybackPanel(document_, *scene_, *view_);
  structure_ = new StructurePanel(document_, *scene_);
  palette_ = new Palette;
  next_step_ = new NextStepBar(document_, found_);
  problems_ = make_table("problems", 3);
  outline_ = make_table("outline", 4);
  for (QTableWidget* table : {problems_, outline_}) {
    table->setSelectionMode(QAbstractItemView::SingleSelection);
    table->setEditTriggers(QAbstractItemView::NoEditTriggers);
  }
  outline_->horizontalHeader()->setStretchLastSection(true);
  problems_->horizontalHeader()->setSectionResizeMode(1, QHeaderView::Stretch);
  side_ = new QTabWidget;
  side_->setDocumentMode(true);
  side_->setTabPosition(QTabWidget::South);
  for (QWidget* side : std::initializer_list<QWidget*>{brief_, sheet_, editor_})
    side_->addTab(side, {});
  tray_ = new QStackedWidget;
  for (QWidget* tray : std::initializer_list<QWidget*>{problems_, outline_, playback_, structure_})
    tray_->addWidget(tray);
  auto* middle = new QWidget;
  auto* column = new QVBoxLayout(middle);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(next_step_);
  column->addWidget(view_, 1);
  down_ = new QSplitter(Qt::Vertical);
  down_->addWidget(middle);
  down_->addWidget(tray_);
  down_->setStretchFactor(0, 1);
  tray_->setMinimumHeight(kControlHeight);  // or large text leaves no room for the drawing
  tray_->hide();
  across_ = new QSplitter(Qt::Horizontal);
  across_->addWidget(palette_);
  across_->addWidget(down_);
  across_->addWidget(side_);
  across_->setStretchFactor(1, 1);
  return across_;
}

/// Where the window is narrow for its text, the palette shows icons alone, and an open tray takes
/// the room of the properties.
void MainWindow::size_panels() {
  is_narrow_ = width() < scaled(kNarrowWindow);
  side_->setVisible((!presenting_ || changes_figures()) && (!is_narrow_ || tray_->isHidden()));
  const int left = scaled(is_narrow_ ? Palette::kNarrow : 176);
  const int right = scaled(is_narrow_ ? 264 : 288);
  palette_->setMinimumWidth(scaled(Palette::kNarrow));
  across_->setSizes(
      {left, std::max(right, width() - left - (side_->isHidden() ? 0 : right)), right});
  const int tray = std::min(scaled(200), down_->height() / 2);
  down_->setSizes({down_->height() - tray, tray});
  outer_->setSizes({2 * width() / 5, 3 * width() / 5});
}

void MainWindow::resizeEvent(QResizeEvent* event) {
  QMainWindow::resizeEvent(event);
  if (is_narrow_ != (width() < scaled(kNarrowWindow))) size_panels();
}

QWidget* MainWindow::make_corner() {
  auto* corner = new QWidget;
  corner->setObjectName("tools");
  auto* row = new QHBoxLayout(corner);
  row->setContentsMargins(0, 0, 2 * kSpace, kSpace);
  for (const char* name : {"undo", "redo"}) {
    auto* button = new QToolButton;
    button->setAutoRaise(true);
    button->setDefaultAction(actions_.at(name));
    row->addWidget(button);
  }
  run_ = make_button(ButtonRole::main, "run");
  row->addSpacing(kSpace);
  row->addWidget(run_);
  texts_.set([this] { run_->setText(tr("Run")); });
  connect(run_, &QPushButton::clicked, this, &MainWindow::run);
  return corner;
}

void MainWindow::make_status_bar() {
  statusBar()->setSizeGripEnabled(false);
  statusBar()->setContentsMargins(kSpace, 0, kSpace, 0);
  said_ = new Caption(TypeSize::note);
  said_->setObjectName("said");
  said_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  zoom_ = new Caption(TypeSize::note, Weight::usual, &Theme::faint);
  for (const Tray tray : {Tray::problems, Tray::outline, Tray::playback, Tray::structure}) {
    QPushButton* const button = make_button(ButtonRole::quiet);
    button->setCheckable(true);
    tray_buttons_.push_back(button);
    statusBar()->addWidget(button);
    connect(button, &QPushButton::clicked, this,
            [this, tray](bool on) { on ? show_tray(tray) : close_tray(); });
  }
  statusBar()->addWidget(said_, 1);
  statusBar()->addPermanentWidget(zoom_);
}

void MainWindow::show_status() {
  const bool is_drawing = front_->currentWidget() == outer_ && pages_->currentIndex() == 0;
  // These keys have no modifier, and must not fire while a number is typed elsewhere.
  for (const auto& [name, key] : {std::pair("step", "."), {"back", ","}}) {
    const auto action = actions_.find(name);
    if (action == actions_.end()) continue;
    action->second->setShortcut(QKeySequence(is_drawing && playback_->active() ? key : ""));
  }
  const auto count = static_cast<int>(found_.all().size());
  const QStringList words{count == 0 ? tr("No problems") : tr("Problems (%1)").arg(count),
                          tr("Outline"), tr("Playback"), tr("Structure")};
  for (int i = 0; i < words.size(); ++i) {
    QPushButton* const button = tray_buttons_[static_cast<std::size_t>(i)];
    button->setText(words[i]);
    button->setChecked(!tray_->isHidden() && tray_->currentIndex() == i);
    button->setVisible(is_drawing);
  }
  const auto stacked = std::ranges::count_if(
      scene_->components(), [](const auto& c) { return c.second->shown_by()->parts().size() > 1; });
  const QString parts =
      stacked == 0
          ? QString()
          : tr("%1 parts, %2 of them in stacks").arg(scene_->components().size()).arg(stacked) +
                "    ";
  const cli::RunSummary* const summary =
      pages_->currentWidget() == results_ ? results_->answer().summary() : nullptr;
  zoom_->setText(is_drawing ? parts + share_text(view_->zoom())
                 : summary != nullptr && outer_->isVisible()
                     ? tr("%1; ranges are 95 % sure").arg(text(summary->runs))
                     : QString());
}

void MainWindow::make_pages() {
  results_ = new ResultsPage(document_);
  compare_ = new ComparePage(document_);
  plan_ = new PlanPage(document_);
  lessons_ =
      new LessonsPage(LessonShelf(QFileInfo(settings_.fileName()).dir().filePath("lessons")));
  last_page_ = new LastPage;
  lesson_ = new LessonPanel;
  lesson_->hide();
  pages_ = new QTabWidget;
  pages_->setObjectName("pages");
  pages_->setDocumentMode(true);
  for (QWidget* page :
       std::initializer_list<QWidget*>{make_design_page(), results_, compare_, plan_, lessons_})
    pages_->addTab(page, {});
  outer_ = new QSplitter(Qt::Horizontal);
  outer_->addWidget(lesson_);
  outer_->addWidget(pages_);
  outer_->setStretchFactor(1, 1);
  start_ = new StartPage;
  room_ = new RoomView;
  front_ = new QStackedWidget;
  for (QWidget* front : std::initializer_list<QWidget*>{outer_, start_, room_, last_page_})
    front_->addWidget(front);
  setCentralWidget(front_);
  make_status_bar();
  texts_.set([this] {
    pages_->setTabText(0, tr("Design"));
    pages_->setTabText(1, tr("Results"));
    pages_->setTabText(2, tr("Compare"));
    pages_->setTabText(3, tr("Plan"));
    pages_->setTabText(4, tr("Lessons"));
    side_->setTabText(0, tr("Brief"));
    side_->setTabText(1, tr("All properties"));
    side_->setTabText(2, tr("Text"));
    problems_->setHorizontalHeaderLabels({tr("line"), tr("problem"), QString()});
    problems_->setAccessibleName(tr("Problems"));
    outline_->setHorizontalHeaderLabels({tr("kind"), tr("name"), tr("in or with"), tr("state")});
    outline_->setAccessibleName(tr("Outline: everything there is, as a table"));
    view_->setAccessibleName(tr("Canvas; the outline has the same as a table"));
    show_problems();
    show_outline();
    show_title();
  });
  connect_pages();
}

void MainWindow::connect_pages() {
  connect(&document_, &Document::refused, this, [this](const QString& what) {
    say(tr("%1: the text as it is written does not allow it. Change it there.").arg(what));
  });
  // What was selected was another document's.
  connect(&document_, &Document::opened, this, [this] {
    scene_->clearSelection();
    thing_selected({});
  });
  connect(scene_, &CanvasScene::names_selected, this, &MainWindow::thing_selected);
  connect(view_, &CanvasView::clicked_to_look, this, &MainWindow::context_menu);
  connect(view_, &CanvasView::rename_asked, this, &MainWindow::rename);
  connect(view_, &CanvasView::renamed, this, &MainWindow::rename_to);
  connect(sheet_, &PropertySheet::rename_asked, this, &MainWindow::rename);
  connect(view_, &CanvasView::say, this, &MainWindow::say);
  connect(results_, &ResultsPage::say, this, &MainWindow::say);
  connect(compare_, &ComparePage::say, this, &MainWindow::say);
  connect(plan_, &PlanPage::say, this, &MainWindow::say);
  connect(plan_, &PlanPage::design_asked, this, [this](const QString& yaml, const QString& name) {
    if (may_lose_changes()) show_copy(yaml, name);
  });
  connect(playback_, &PlaybackPanel::say, this, &MainWindow::say);
  connect(structure_, &StructurePanel::say, this, &MainWindow::say);
  connect(palette_, &Palette::asked, this, [this](const QString& kind) { view_->add(kind); });
  connect(problems_, &QTableWidget::cellActivated, this,
          [this](int row) { show_problem(static_cast<std::size_t>(row)); });
  connect(brief_, &BriefForm::twin_asked, view_, &CanvasView::add_twin_of_selected);
  connect(brief_, &BriefForm::what_if_asked, this, [this](const QString& thing, QPoint global) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    add_what_ifs(*menu, thing);
    menu->popup(global);
  });
  connect(next_step_, &NextStepBar::rates_asked, this, [this] {
    const auto& all = document_.shown().components;
    const auto server = std::ranges::find_if(
        all, [](const auto& c) { return c.in_graph() && !c.failures().empty(); });
    if (server != all.end()) view_->show_thing(text(server->name));
    show_side(Side::brief);
  });
  connect(results_, &ResultsPage::answer_changed, this, [this] {
    room_->show_answer(results_->answer());
    show_status();
  });
  connect(room_, &RoomView::left, this, [this] { present(false); });
  connect(pages_, &QTabWidget::currentChanged, this, &MainWindow::show_status);
  connect(view_, &DiagramView::zoomed, this, &MainWindow::show_status);
  connect(
      start_, &StartPage::forget_file, this,
      [this](const QString& path) {
        QStringList recent = settings_.value("recent").toStringList();
        recent.removeAll(path);
        settings_.setValue("recent", recent);
        show_recent();
      },
      Qt::QueuedConnection);
  connect(outline_, &QTableWidget::currentCellChanged, this, [this](int row) {
    if (selecting_ || row < 0 || outline_->item(row, 1) == nullptr) return;
    const QString name = outline_->item(row, 1)->data(Qt::UserRole).toString();
    selecting_ = true;
    view_->show_thing(name);
    sheet_->show_thing(name);
    brief_->show_things({name});
    selecting_ = false;
  });
  connect(outline_, &QTableWidget::cellActivated, this,
          [this](int row) { rename(outline_->item(row, 1)->data(Qt::UserRole).toString()); });
  connect(lessons_, &LessonsPage::open_topology, this, &MainWindow::open_library);
  connect(lessons_, &LessonsPage::compare_topology, this, [this](const QString& name) {
    compare_->add_file(text(library_path(name.toStdString())));
    show_page(Page::compare);
  });
  connect(playback_, &PlaybackPanel::active_changed, this, [this](bool active) {
    show_outline();
    show_status();
    next_step_->set_resting(active || presenting_);
    if (presenting_) active ? show_tray(Tray::playback) : close_tray();
  });
  connect(start_, &StartPage::asked, this,
          [this](const QString& name) { actions_.at(name)->trigger(); });
  connect(start_, &StartPage::open_topology, this, &MainWindow::open_library);
  connect(start_, &StartPage::open_file, this, [this](const QString& path) {
    if (may_lose_changes()) open(path);
  });
  connect_lessons();
}

}  // namespace nines::gui
