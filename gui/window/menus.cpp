#include "gui/window/menus.hpp"

#include <QDir>
#include <QHBoxLayout>
#include <QMenuBar>
#include <QToolButton>

#include "gui/compare/what_if_menu.hpp"
#include "gui/document/problem_text.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/icons.hpp"
#include "models/catalogue/catalogue.hpp"

namespace nines::gui {

Menus::Menus(QMainWindow& window, Document& document, Workspace& workspace, const Actions& actions,
             FileController& files)
    : window_(window), document_(document), workspace_(workspace), actions_(actions) {
  QMenu& file = add_menu(nullptr, QT_TR_NOOP("&File"), {"new", "open", "import", "import-folder"});
  add_recent_files_menu(file, files);
  add_menu(&file, QT_TR_NOOP("&Lesson"),
           {"set-exercise", "grade", "-", "pack-lesson", "handout", "notes"});
  add_actions(file, {"save", "save-as", "-", "save-canvas", "save-charts", "save-figures", "print",
                     "start", "-", "quit"});
  add_menu(nullptr, QT_TR_NOOP("&Edit"),
           {"undo", "redo", "-", "cut", "copy", "paste", "duplicate", "delete", "-", "select-all",
            "find", "rename"});
  QMenu& draw = add_menu(nullptr, QT_TR_NOOP("&Draw"), {"twin", "-"});
  relations_menu_ = &add_menu(&draw, QT_TR_NOOP("&Relation"),
                              {"relate-cable", "relate-calls", "relate-needs", "relate-runs-on",
                               "relate-data", "relate-backup", "relate-between"});
  add_actions(draw, {"connect", "link", "stream", "-", "group"});
  QMenu& policies = add_menu(&draw, QT_TR_NOOP("Group &as"), {});
  for (const Policy& policy : all_policies())
    add_actions(policies, {"group-" + to_qstring(policy.schema.name)});
  add_actions(draw, {"domain", "service", "-"});
  add_menu(&draw, QT_TR_NOOP("A&lign"),
           {"align-left", "align-right", "align-top", "align-bottom", "row", "column"});
  add_actions(draw, {"layout", "free"});
  QMenu& view = add_menu(nullptr, QT_TR_NOOP("&View"), {"zoom-in", "zoom-out", "fit", "-"});
  add_actions(view, {"page-design", "page-results", "page-compare", "page-plan", "page-studies",
                     "page-review", "page-lessons", "page-library", "-"});
  add_actions(view, {"tray-problems", "tray-outline", "live", "side-brief", "side-properties",
                     "side-text", "-", "present", "dark", "reduce-motion"});
  add_menu(&view, QT_TR_NOOP("Text si&ze"),
           {"text-size-100", "text-size-125", "text-size-150", "text-size-175", "text-size-200"});
  add_menu(&view, QT_TR_NOOP("Lan&guage"), {"english", "korean"});
  add_menu(nullptr, QT_TR_NOOP("&Run"),
           {"run", "pause", "stop", "-", "solve", "spof", "-", "break-it", "leave-break-it", "play",
            "back", "step", "-", "review"});
  add_menu(nullptr, QT_TR_NOOP("&Help"), {"page-lessons", "page-library", "about"});
  add_toolbar();
  connect(&workspace.design.canvas, &CanvasView::context_menu_requested, this,
          &Menus::show_context_menu);
  connect(&workspace.design.short_form, &ShortPropertyForm::what_if_requested, this,
          [this](const QString& element, QPoint global_pos) {
            make_what_if_menu(element)->popup(global_pos);
          });
}

void Menus::add_actions(QMenu& menu, const QStringList& names) const {
  for (const QString& name : names)
    name == "-" ? void(menu.addSeparator()) : menu.addAction(actions_.by_name().at(name));
}

/// Adds a menu to `parent`, or to the menu bar if that is null.
QMenu& Menus::add_menu(QMenu* parent, const char* title, const QStringList& names) {
  QMenu* const menu =
      parent == nullptr ? window_.menuBar()->addMenu(QString()) : parent->addMenu(QString());
  retranslator_.add_text_setter([menu, title] { menu->setTitle(tr(title)); });
  add_actions(*menu, names);
  return *menu;
}

void Menus::add_recent_files_menu(QMenu& parent, FileController& files) {
  QMenu& menu = add_menu(&parent, QT_TR_NOOP("Open &recent"), {});
  const auto fill = [this, &menu, &files] {
    menu.clear();
    const QStringList paths = files.recent_files();
    workspace_.start.set_recent_files(paths);
    for (const QString& path : paths) {
      menu.addAction(QDir::toNativeSeparators(path), this,
                     [&files, path] { files.confirm_and_open(path); });
    }
    menu.setEnabled(!menu.isEmpty());
  };
  connect(&files, &FileController::recent_files_changed, this, fill);
  retranslator_.add_text_setter(fill);
}

void Menus::add_toolbar() {
  auto* corner = new QWidget;
  corner->setObjectName("tools");
  auto* row = new QHBoxLayout(corner);
  row->setContentsMargins(0, 0, 2 * kSpacing, kSpacing);
  for (const char* name : {"undo", "redo"}) {
    auto* button = new QToolButton;
    button->setAutoRaise(true);
    button->setDefaultAction(actions_.by_name().at(name));
    row->addWidget(button);
    // With large text, the buttons of the plan need their room.
    connect(&workspace_, &Workspace::view_changed, button, [this, button] {
      button->setVisible((workspace_.current_page() != Page::plan || text_scale() <= 1.5) &&
                         !workspace_.design.break_it.is_active());
    });
  }
  QPushButton* const break_it = make_button(ButtonRole::outline, "break-it");
  row->addWidget(break_it);
  connect(break_it, &QPushButton::clicked, actions_.by_name().at("break-it"), &QAction::trigger);
  const auto update_break_it = [this, break_it] {
    const bool is_active = workspace_.design.break_it.is_active();
    break_it->setText(is_active ? tr("Back to editing") : tr("Break it"));
    break_it->setToolTip(is_active ? "Esc"
                                   : tr("Watch requests flow, and click parts to fail them (F9)"));
    break_it->setVisible(workspace_.current_page() == Page::design &&
                         (is_active || text_scale() <= 1.5));
  };
  connect(&workspace_, &Workspace::view_changed, break_it, update_break_it);
  retranslator_.add_text_setter(update_break_it);
  row->addWidget(&workspace_.plan.export_buttons);
  connect(&workspace_, &Workspace::view_changed, this, [this] {
    workspace_.plan.export_buttons.setVisible(workspace_.current_page() == Page::plan);
  });
  workspace_.plan.export_buttons.hide();
  corner->setMinimumHeight(kControlHeight + kSpacing);  // the tabs keep their height
  workspace_.page_tabs.setCornerWidget(corner);
}

void Menus::show_context_menu(const QString& element, QPoint global_pos) {
  if (!workspace_.design.break_it.is_active()) {
    QMenu* const menu = make_what_if_menu(element);
    add_actions(*menu, {"-", "twin", "cut", "copy", "paste", "duplicate", "delete", "-"});
    menu->addMenu(relations_menu_);
    add_actions(*menu, {"link", "group", "domain", "service", "-", "layout"});
    menu->popup(global_pos);
  } else {
    QMenu* const menu = workspace_.design.break_it_input.make_context_menu(element);
    menu->isEmpty() ? delete menu : menu->popup(global_pos);
  }
}

QMenu* Menus::make_what_if_menu(const QString& element) {
  auto* menu = new QMenu(&window_);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  add_what_if_actions(*menu, element);
  return menu;
}

void Menus::add_what_if_actions(QMenu& menu, const QString& element) {
  const auto compare = [this](const TranslatableText& name, const LoadResult& alternative) {
    if (!alternative.topology) {
      const QString error = alternative.errors.empty()
                                ? QString()
                                : problem_message(alternative, alternative.errors.front());
      Q_EMIT status_message(tr("%1: the resulting design is invalid. %2").arg(name(), error));
      return;
    }
    workspace_.compare.compare_with({name, alternative.topology, alternative.source.text()});
    workspace_.show_page(Page::compare);
  };
  gui::add_what_if_actions(menu, document_, element, compare);
}

}  // namespace nines::gui
