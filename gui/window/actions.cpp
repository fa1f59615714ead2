#include "gui/window/actions.hpp"

#include <QApplication>
#include <QFileInfo>
#include <QMessageBox>
#include <QPainter>
#include <QPrintDialog>
#include <QPrinter>

#include "gui/style/formatting.hpp"
#include "gui/style/icons.hpp"
#include "gui/style/saved_file.hpp"
#include "gui/work/export.hpp"
#include "models/catalogue/catalogue.hpp"
#include "studies/simulation/version/version.hpp"

namespace nines::gui {

using Keys = QKeySequence;

Actions::Actions(QWidget& window, Document& document, Workspace& workspace, FileController& files,
                 LessonController& lessons, Appearance& appearance)
    : window_(window), document_(document), workspace_(workspace) {
  add_file_actions(files);
  add_undo_actions();
  add_edit_actions();
  add_drawing_actions();
  add_layout_actions();
  add_appearance_actions(appearance);
  add_navigation_actions();
  add_analysis_actions();
  add_break_it_actions();
  add({"about", QT_TR_NOOP("&About nines")}, [this] { show_about_dialog(); });
  add_import_actions(files);
  add_lesson_actions(lessons);
  const auto trigger = [this](const QString& name) { actions_.at(name)->trigger(); };
  connect(&workspace.start, &StartPage::action_requested, this, trigger);
  connect(&lessons, &LessonController::action_requested, this, trigger);
  connect(&design_.time_panel, &TimePanel::action_requested, this, trigger);
  connect(&appearance, &Appearance::theme_changed, this, [this](const Theme& theme) {
    for (const auto& [action, name] : icon_names_) action->setIcon(themed_icon(name, theme));
  });
}

/// Adds an action to the window. `label`, if given, replaces the label of `definition`.
QAction* Actions::add(const Definition& definition, const std::function<void()>& handler,
                      TranslatableText label) {
  auto* action = new QAction(&window_);
  action->setObjectName(definition.name);
  action->setShortcut(definition.shortcut);
  if (definition.icon != nullptr) icon_names_.emplace_back(action, definition.icon);
  if (!label) label = [text = definition.label] { return tr(text); };
  retranslator_.add_text_setter([action, label] {
    action->setText(label());
    const QString keys = action->shortcut().toString(QKeySequence::NativeText);
    action->setToolTip(label().remove('&') + (keys.isEmpty() ? "" : " (" + keys + ")"));
  });
  connect(action, &QAction::triggered, this, handler);
  window_.addAction(action);
  return actions_[definition.name] = action;
}

void Actions::add_file_actions(FileController& files) {
  add({"new", QT_TR_NOOP("&New"), Keys::New, "new"}, [&files] {
    if (files.confirm_discard_changes()) files.new_document();
  });
  add({"open", QT_TR_NOOP("&Open…"), Keys::Open, "open"}, [&files] { files.prompt_open(); });
  add({"save", QT_TR_NOOP("&Save"), Keys::Save, "save"}, [&files] { files.save(); });
  add({"save-as", QT_TR_NOOP("Save &as…"), Keys("Ctrl+Shift+S")},
      [&files] { files.prompt_save_as(); });
  add({"save-canvas", QT_TR_NOOP("Save &diagram…"), Keys("Ctrl+Shift+E")},
      [this] { save_diagram_picture(); });
  add({"save-charts", QT_TR_NOOP("Save all &charts and their data…"), Keys("Ctrl+E")},
      [this] { save_charts(); });
  add({"save-figures", QT_TR_NOOP("Save all &metrics…"), Keys("Ctrl+Shift+C")},
      [this] { save_metrics(); });
  add({"print", QT_TR_NOOP("&Print…"), Keys::Print}, [this] { print(); });
  add({"start", QT_TR_NOOP("S&tart page"), Keys("Alt+Home")},
      [this] { workspace_.show_start_page(); });
  add({"quit", QT_TR_NOOP("&Quit"), Keys("Ctrl+Q")}, [this] { window_.close(); });
}

void Actions::add_undo_actions() {
  const QUndoStack& stack = document_.undo_stack();
  const auto adopt = [this](QAction* action, const char* name, Keys::StandardKey key) {
    action->setObjectName(name);
    action->setShortcut(key);
    icon_names_.emplace_back(action, name);
    window_.addAction(action);
    return actions_[name] = action;
  };
  QAction* const undo = adopt(stack.createUndoAction(&window_), "undo", Keys::Undo);
  QAction* const redo = adopt(stack.createRedoAction(&window_), "redo", Keys::Redo);
  // Replaces Qt's labels with our translated "Undo: <command>" and "Redo: <command>".
  const auto update_labels = [&stack, undo, redo] {
    undo->setText(stack.canUndo() ? tr("&Undo: %1").arg(stack.undoText()) : tr("&Undo"));
    redo->setText(stack.canRedo() ? tr("&Redo: %1").arg(stack.redoText()) : tr("&Redo"));
  };
  connect(&stack, &QUndoStack::indexChanged, this, update_labels);
  // Qt's actions reset their labels on these later signals, so overwrite the labels again.
  connect(&stack, &QUndoStack::undoTextChanged, this, update_labels);
  connect(&stack, &QUndoStack::redoTextChanged, this, update_labels);
  retranslator_.add_text_setter(update_labels);
}

std::function<void()> Actions::unless_read_only(void (CanvasView::*edit)()) {
  return [canvas = &design_.canvas, edit] {
    if (!canvas->is_read_only()) std::invoke(edit, canvas);
  };
}

void Actions::add_edit_actions() {
  // These shortcuts apply only while the canvas has focus, so that text fields keep their own.
  const auto add_to_canvas = [this](const Definition& definition, void (CanvasView::*edit)()) {
    QAction* const action = add(definition, unless_read_only(edit));
    window_.removeAction(action);
    action->setShortcutContext(Qt::WidgetShortcut);
    design_.canvas.addAction(action);
  };
  add_to_canvas({"cut", QT_TR_NOOP("Cu&t"), Keys::Cut}, &CanvasView::cut_selected);
  add_to_canvas({"copy", QT_TR_NOOP("&Copy"), Keys::Copy}, &CanvasView::copy_selected);
  add_to_canvas({"paste", QT_TR_NOOP("&Paste"), Keys::Paste}, &CanvasView::paste);
  add_to_canvas({"duplicate", QT_TR_NOOP("&Duplicate"), Keys("Ctrl+D")},
                &CanvasView::duplicate_selected);
  add_to_canvas({"delete", QT_TR_NOOP("De&lete"), Keys::Delete}, &CanvasView::remove_selected);
  add_to_canvas({"select-all", QT_TR_NOOP("Select &all"), Keys::SelectAll},
                &CanvasView::select_all);
  add({"rename", QT_TR_NOOP("&Rename… (F2)")}, [this] {
    const QStringList names = design_.scene.selected_names();
    if (names.size() == 1) design_.prompt_rename(names.front());
  });
}

void Actions::add_drawing_actions() {
  using Tool = CanvasView::Tool;
  CanvasView& canvas = design_.canvas;
  const auto add_tool = [&](const Definition& definition, Tool tool) {
    QAction* const action = add(definition, [this, &canvas, tool, name = definition.name] {
      canvas.set_tool(actions_.at(name)->isChecked() ? tool : Tool::select);
    });
    action->setCheckable(true);
    connect(&canvas, &CanvasView::tool_changed, this,
            [&canvas, action, tool] { action->setChecked(canvas.tool() == tool); });
  };
  add_tool({"connect", QT_TR_NOOP("Draw &links"), Keys("Ctrl+L"), "connect"}, Tool::link);
  add_tool({"stream", QT_TR_NOOP("Draw replication &streams"), Keys("Ctrl+Shift+L"), "stream"},
           Tool::stream);
  add({"link", QT_TR_NOOP("Lin&k selection"), Keys("Ctrl+K"), "link"},
      unless_read_only(&CanvasView::link_selected_to_hub));
  const auto add_relation = [&](const Definition& definition, RelationEdit::Kind kind) {
    add(definition, [&canvas, kind] { canvas.relate_selected(kind); });
  };
  using enum RelationEdit::Kind;
  add_relation({"relate-cable", QT_TR_NOOP("Ca&ble to…"), Keys("Ctrl+J, L")}, cable);
  add_relation({"relate-calls", QT_TR_NOOP("&Calls…"), Keys("Ctrl+J, C")}, calls);
  add_relation({"relate-needs", QT_TR_NOOP("&Needs…"), Keys("Ctrl+J, N")}, needs);
  add_relation({"relate-runs-on", QT_TR_NOOP("&Runs on…"), Keys("Ctrl+J, R")}, runs_on);
  add_relation({"relate-data", QT_TR_NOOP("Keeps its &data on…"), Keys("Ctrl+J, D")},
               keeps_data_on);
  add_relation({"relate-backup", QT_TR_NOOP("Backs &up to…"), Keys("Ctrl+J, B")}, backs_up_to);
  add_relation({"relate-between", QT_TR_NOOP("&Put in the path…"), Keys("Ctrl+J, P")}, between);
  int number = 1;
  for (const Policy& policy : all_policies()) {
    const QString name = to_qstring(policy.schema.name);
    const QString keys = QString(number < 10 ? "Ctrl+%1" : "Ctrl+Alt+%1").arg(number % 10);
    ++number;
    add(
        {"group-" + name, "", keys}, [&canvas, name] { canvas.group_selected(name); },
        [&policy] { return translate_text(policy.schema.name).replace('_', '-'); });
  }
  add({"group", QT_TR_NOOP("&Group selection"), Keys("Ctrl+G"), "group"},
      [&canvas] { canvas.group_selected("active_active"); });
  add({"domain", QT_TR_NOOP("Put in a failure &domain"), Keys("Ctrl+Shift+G"), "domain"},
      unless_read_only(&CanvasView::put_selection_in_rack));
  add({"service", QT_TR_NOOP("Add a s&ervice"), Keys("Ctrl+Shift+V"), "service"},
      unless_read_only(&CanvasView::add_service_from_selection));
}

void Actions::add_layout_actions() {
  using Alignment = CanvasView::Alignment;
  CanvasView& canvas = design_.canvas;
  const auto align = [&canvas](Alignment edge) {
    return [&canvas, edge] { canvas.align_selected(edge); };
  };
  add({"align-left", QT_TR_NOOP("Align &left"), Keys("Alt+Shift+Left")}, align(Alignment::left));
  add({"align-right", QT_TR_NOOP("Align &right"), Keys("Alt+Shift+Right")},
      align(Alignment::right));
  add({"align-top", QT_TR_NOOP("Align &top"), Keys("Alt+Shift+Up")}, align(Alignment::top));
  add({"align-bottom", QT_TR_NOOP("Align &bottom"), Keys("Alt+Shift+Down")},
      align(Alignment::bottom));
  add({"row", QT_TR_NOOP("Arrange in a ro&w"), Keys("Alt+Shift+R")}, align(Alignment::row));
  add({"column", QT_TR_NOOP("Arrange in a &column"), Keys("Alt+Shift+C")},
      align(Alignment::column));
  add({"layout", QT_TR_NOOP("Aut&omatic layout"), Keys("Ctrl+Shift+A"), "layout"},
      unless_read_only(&CanvasView::switch_to_table_layout));
  add({"free", QT_TR_NOOP("&Manual layout"), Keys("Ctrl+Shift+M")},
      unless_read_only(&CanvasView::switch_to_free_layout));
  add({"twin", QT_TR_NOOP("Make red&undant"), Keys("Ctrl+T")},
      unless_read_only(&CanvasView::clone_selected_for_redundancy));
  add({"zoom-in", QT_TR_NOOP("Zoom &in"), Keys::ZoomIn}, [&canvas] { canvas.zoom_by(1.25); });
  add({"zoom-out", QT_TR_NOOP("Zoom &out"), Keys::ZoomOut}, [&canvas] { canvas.zoom_by(0.8); });
  add({"fit", QT_TR_NOOP("&Fit to window"), Keys("Ctrl+0"), "fit"},
      [&canvas] { canvas.zoom_to_whole_diagram(); });
}

void Actions::add_appearance_actions(Appearance& appearance) {
  const auto check_if = [&](QAction* action, const std::function<bool()>& is_chosen) {
    action->setCheckable(true);
    connect(&appearance, &Appearance::changed, this,
            [action, is_chosen] { action->setChecked(is_chosen()); });
  };
  check_if(add({"dark", QT_TR_NOOP("Dar&k theme"), Keys("Ctrl+Shift+D")},
               [&appearance] { appearance.set_dark_theme(!appearance.is_dark()); }),
           [&appearance] { return appearance.is_dark(); });
  check_if(add({"reduce-motion", QT_TR_NOOP("Reduce &motion"), Keys("Ctrl+M")},
               [&appearance] { appearance.set_reduces_motion(!appearance.reduces_motion()); }),
           [&appearance] { return appearance.reduces_motion(); });
  QAction* const present = add({"present", QT_TR_NOOP("&Presentation"), Keys("F11")}, [this] {
    workspace_.set_presentation_mode(actions_.at("present")->isChecked());
  });
  present->setCheckable(true);
  connect(&workspace_, &Workspace::presentation_toggled, present, &QAction::setChecked);
  for (const int percent : {100, 125, 150, 175, 200}) {
    check_if(add(
                 {QStringLiteral("text-size-%1").arg(percent), ""},
                 [&appearance, percent] { appearance.set_text_size_percent(percent); },
                 [percent] { return QStringLiteral("%1 %").arg(percent); }),
             [&appearance, percent] { return appearance.text_size_percent() == percent; });
  }
  const auto add_language = [&](const Definition& definition, const char* code) {
    check_if(add(definition, [&appearance, code] { appearance.set_language(code); }),
             [&appearance, code] { return appearance.language() == code; });
  };
  // The names of languages have no translation.
  add_language({"english", "English"}, "en");
  add_language({"korean", "한국어"}, "ko");
}

void Actions::add_navigation_actions() {
  const auto page = [this](Page shown) { return [this, shown] { workspace_.show_page(shown); }; };
  add({"page-design", QT_TR_NOOP("&Design"), Keys("F5")}, page(Page::design));
  add({"page-results", QT_TR_NOOP("&Results"), Keys("F6")}, page(Page::results));
  add({"page-compare", QT_TR_NOOP("&Compare"), Keys("F7")}, page(Page::compare));
  add({"page-plan", QT_TR_NOOP("Pl&an"), Keys("Shift+F7")}, page(Page::plan));
  add({"page-studies", QT_TR_NOOP("St&udies"), Keys("Shift+F5")}, page(Page::studies));
  add({"find", QT_TR_NOOP("&Find…"), Keys::Find}, [this] {
    if (design_.editor.hasFocus()) return design_.editor.prompt_find();
    auto* const overlay = workspace_.results.result_diagram().findChild<DiagramView*>();
    if (overlay->isVisible()) return overlay->prompt_find();
    workspace_.show_page(Page::design);
    design_.canvas.prompt_find();
  });
  add({"page-lessons", QT_TR_NOOP("&Lessons"), Keys("F8")}, page(Page::lessons));
  add({"page-library", QT_TR_NOOP("Li&brary"), Keys("Shift+F8")}, page(Page::library));
  const auto panel = [this](BottomPanel shown) {
    return [this, shown] { workspace_.show_bottom_panel(shown); };
  };
  add({"tray-problems", QT_TR_NOOP("&Problems"), Keys("Alt+1")}, panel(BottomPanel::problems));
  add({"tray-outline", QT_TR_NOOP("&Outline"), Keys("Alt+2")}, panel(BottomPanel::outline));
  QAction* const live = add({"live", QT_TR_NOOP("Live fi&gures"), Keys("Alt+4")}, [this] {
    workspace_.panels.wants_strip = !workspace_.panels.wants_strip;
    workspace_.panels.update_strip();
  });
  live->setCheckable(true);
  live->setChecked(true);
  add({"side-brief", QT_TR_NOOP("Bas&ics"), Keys("Alt+0")}, [this] {
    workspace_.show_side_tab(SideTab::brief);
    design_.short_form.focus_first_field();
  });
  add({"side-properties", QT_TR_NOOP("P&roperties"), Keys("Alt+5")}, [this] {
    workspace_.show_side_tab(SideTab::properties);
    design_.property_sheet.tree()->setFocus();
  });
  add({"side-text", QT_TR_NOOP("&YAML"), Keys("Alt+6")}, [this] {
    workspace_.show_side_tab(SideTab::text);
    design_.editor.setFocus();
  });
}

void Actions::add_analysis_actions() {
  add({"run", QT_TR_NOOP("&Run"), Keys("Ctrl+R"), "run"}, [this] { workspace_.run_simulation(); });
  add({"pause", QT_TR_NOOP("&Pause or resume"), Keys("Ctrl+Shift+P"), "pause"}, [this] {
    SimulationJob& job = workspace_.results.job();
    job.state() == SimulationJob::State::paused ? job.resume() : job.pause();
  });
  add({"stop", QT_TR_NOOP("&Stop"), Keys("Ctrl+."), "stop"}, [this] {
    workspace_.results.job().stop_with_partial_result();
    workspace_.review.stop();
  });
  add({"solve", QT_TR_NOOP("Solve &exactly"), Keys("Ctrl+Shift+X"), "exact"}, [this] {
    workspace_.commit_pending_edits();
    workspace_.show_page(Page::results);
    workspace_.results.solve_markov_chain();
  });
  add({"spof", QT_TR_NOOP("Find single points of &failure"), Keys("Ctrl+Shift+F"), "spof"}, [this] {
    workspace_.commit_pending_edits();
    workspace_.results.show_view(ResultsPage::View::spofs);
    workspace_.show_page(Page::results);
  });
}

void Actions::add_break_it_actions() {
  BreakIt& run = design_.break_it;
  add({"break-it", QT_TR_NOOP("Bre&ak it"), Keys("F9")}, [this, &run] {
    workspace_.commit_pending_edits();
    run.is_active() && workspace_.is_on_design_page() ? run.end()
    : run.is_active()                                 ? workspace_.show_page(Page::design)
                                                      : void(run.begin());
  });
  add({"leave-break-it", QT_TR_NOOP("Back to e&diting")}, [&run] {
    QWidget* const popup = QApplication::activePopupWidget();
    popup != nullptr ? void(popup->close()) : run.end();  // Esc closes an open list first
  });
  add({"play", QT_TR_NOOP("P&lay or pause"), Keys("F10")},
      [&run] { run.is_playing() ? run.pause() : run.play(); });
  add({"step", QT_TR_NOOP("&Next event"), {}, "step"}, [&run] { run.step_forward(); });
  add({"back", QT_TR_NOOP("Step &back one event"), {}, "back"}, [&run] { run.step_back(); });
  // These shortcuts would swallow keys that other views need, so bind them only during Break it.
  const auto update = [this, &run] {
    const bool is_bound = workspace_.is_on_design_page() && run.is_active();
    const bool is_in_lesson = workspace_.lesson_panel.is_active();
    actions_.at("step")->setShortcut(Keys(is_bound ? "." : ""));
    actions_.at("back")->setShortcut(Keys(is_bound ? "," : ""));
    actions_.at("leave-break-it")->setShortcut(Keys(is_bound && !is_in_lesson ? "Esc" : ""));
    for (const char* name : {"leave-break-it", "play", "step", "back"})
      actions_.at(name)->setEnabled(is_bound);
  };
  connect(&workspace_, &Workspace::view_changed, this, update);
  update();
}

void Actions::add_import_actions(FileController& files) {
  add({"import", QT_TR_NOOP("&Import…"), Keys("Ctrl+I"), "open"},
      [&files] { files.prompt_import_files(); });
  add({"import-folder", QT_TR_NOOP("Import a &folder…"), Keys("Ctrl+Shift+I")},
      [&files] { files.prompt_import_folder(); });
  add({"page-review", QT_TR_NOOP("Re&view"), Keys("Shift+F6")},
      [this] { workspace_.show_page(Page::review); });
  add({"review", QT_TR_NOOP("Re&view the imported files"), Keys("Ctrl+Shift+R")}, [this] {
    workspace_.show_page(Page::review);
    workspace_.review.start_review();
  });
  const auto update_enabled = [this] {
    for (const char* name : {"page-review", "review"})
      actions_.at(name)->setEnabled(!workspace_.review.is_empty());
  };
  connect(&workspace_.review, &ReviewPage::state_changed, this, update_enabled);
  update_enabled();
}

void Actions::add_lesson_actions(LessonController& lessons) {
  add({"pack-lesson", QT_TR_NOOP("Save as &one file…"), Keys("Ctrl+Alt+S")},
      [&lessons] { lessons.save_as_one_file(); });
  add({"handout", QT_TR_NOOP("Save the &handout…"), Keys("Ctrl+Alt+H")},
      [&lessons] { lessons.save_handout(); });
  add({"notes", QT_TR_NOOP("Save teacher's &notes…"), Keys("Ctrl+Alt+N")},
      [&lessons] { lessons.save_teacher_notes(); });
  add({"set-exercise", QT_TR_NOOP("Set an &exercise…"), Keys("Ctrl+Alt+E")},
      [&lessons] { lessons.set_exercise(); });
  add({"grade", QT_TR_NOOP("&Grade a folder…"), Keys("Ctrl+Alt+G")},
      [&lessons] { lessons.grade_folder(); });
  for (const char* name : {"pack-lesson", "handout", "notes"}) {
    actions_.at(name)->setEnabled(false);
    connect(&lessons, &LessonController::active_changed, actions_.at(name), &QAction::setEnabled);
  }
}

void Actions::save_diagram_picture() {
  design_.break_it.pause();
  const auto write = [this](const QString& path) {
    auto& result = workspace_.results.result_diagram();
    const bool shows_result = workspace_.current_page() == Page::results && result.isVisible();
    save_diagram(shows_result ? result.diagram() : design_.scene, path, document_.name());
    Q_EMIT status_message(tr("Exported the diagram to %1.").arg(QFileInfo(path).fileName()));
  };
  ask_and_save(&window_, tr("Save diagram"), "topology.svg", picture_file_filter(), write);
}

void Actions::save_charts() {
  if (!workspace_.is_on_design_page() || !design_.break_it.is_active())
    return workspace_.results.save_all_charts(&window_);
  design_.break_it.pause();
  ask_and_save(&window_, tr("Save chart"), "requests.png", picture_file_filter(),
               std::bind_front(&TimePanel::save_charts, &design_.time_panel));
}

void Actions::save_metrics() {
  const ResultsPage& results = workspace_.results;
  if (!results.result_without_symmetry_averaging()) {
    Q_EMIT status_message(tr("No results yet."));
    return;
  }
  const auto write = [&](const QString& path) {
    const Topology& topology = *results.snapshot().diagram_content.topology;
    const CampaignResult& result = *results.result_without_symmetry_averaging();
    if (path.endsWith(".json", Qt::CaseInsensitive)) {
      confirmed_output(path, report::kResultsAsJson).write(format_result_json(topology, result));
    } else {
      confirmed_output(path, report::kResultsAsCsv).write(format_result_csv(topology, result));
    }
  };
  ask_and_save(&window_, tr("Save all metrics"), "figures.csv", tr("Data (*.csv);;JSON (*.json)"),
               write);
}

/// Prints the results if the results page is showing, and the diagram otherwise.
void Actions::print() {
  QPrinter printer(QPrinter::HighResolution);
  printer.setPageOrientation(QPageLayout::Landscape);
  QPrintDialog dialog(&printer, &window_);
  if (dialog.exec() != QDialog::Accepted) return;
  if (workspace_.current_page() == Page::results) return workspace_.slides.print(printer);
  Diagram light_diagram;
  light_diagram.set_content(document_.diagram_content());
  QPainter painter(&printer);
  light_diagram.paint_into(painter, QRectF(0, 0, printer.width(), printer.height()),
                           printer.resolution() / 72.0);
}

void Actions::show_about_dialog() {
  QMessageBox::about(
      &window_, tr("About nines"),
      QStringLiteral("<h3>nines %1</h3><p>%2</p><p>Qt %3</p><p>%4</p>")
          .arg(QString::fromStdString(version_with_commit()),
               tr("How many nines will it have? A simulator of high-availability topologies."),
               qVersion(), tr("The GUI is licensed under GPL 3 because it uses Qt Charts.")));
}

}  // namespace nines::gui
