// The main window's actions (label, shortcut and handler) and the menus that hold them.
#include <tuple>

#include <QCoreApplication>
#include <QFileDialog>
#include <QMenuBar>
#include <QMessageBox>

#include "gui/main_window.hpp"
#include "gui/review/review_page.hpp"
#include "gui/style/formatting.hpp"
#include "models/catalogue/catalogue.hpp"

namespace nines::gui {
QAction* MainWindow::add_action(const QString& name, const QString& icon_name,
                                const QKeySequence& shortcut, const std::function<QString()>& label,
                                const std::function<void()>& handler) {
  auto* new_action = new QAction(this);
  new_action->setObjectName(name);
  new_action->setShortcut(shortcut);
  if (!icon_name.isEmpty()) action_icons_.emplace_back(new_action, icon_name);
  retranslator_.add_text_setter([new_action, label] {
    new_action->setText(label());
    QString tooltip = label().remove('&');
    if (!new_action->shortcut().isEmpty()) {
      tooltip += " (" + new_action->shortcut().toString(QKeySequence::NativeText) + ")";
    }
    new_action->setToolTip(tooltip);
  });
  connect(new_action, &QAction::triggered, this, handler);
  addAction(new_action);
  actions_[name] = new_action;
  return new_action;
}

void MainWindow::make_actions() {
  using Keys = QKeySequence;
  const auto define_action = [this](const char* name, const char* icon_name, const Keys& shortcut,
                                    const std::function<QString()>& label,
                                    const std::function<void()>& handler) {
    return add_action(name, icon_name, shortcut, label, handler);
  };
  // File actions.
  define_action(
      "new", "new", Keys::New, [] { return tr("&New"); },
      [this] {
        if (confirm_discard_changes()) new_document();
      });
  define_action(
      "open", "open", Keys::Open, [] { return tr("&Open…"); },
      [this] {
        if (!confirm_discard_changes()) return;
        const QString path = QFileDialog::getOpenFileName(
            this, tr("Open a topology, a configuration or a lesson"), {},
            tr("Topologies, configurations and lessons (*.yaml *.yml *.json *.conf *.cfg);;All "
               "files (*)"));
        if (!path.isEmpty()) open(path);
      });
  define_action(
      "save", "save", Keys::Save, [] { return tr("&Save"); }, [this] { save(); });
  define_action(
      "save-as", "", Keys("Ctrl+Shift+S"), [] { return tr("Save &as…"); },
      [this] {
        const QString path = QFileDialog::getSaveFileName(
            this, tr("Save topology"),
            document_.path().isEmpty() ? "topology.yaml" : document_.path(),
            tr("Topologies (*.yaml)"));
        if (!path.isEmpty()) save_as(path);
      });
  define_action(
      "save-canvas", "", Keys("Ctrl+Shift+E"), [] { return tr("Save &diagram…"); },
      [this] {
        const QString path = QFileDialog::getSaveFileName(this, tr("Save diagram"), "topology.svg",
                                                          picture_file_filter());
        if (!path.isEmpty()) export_diagram(path);
      });
  define_action(
      "save-charts", "", Keys("Ctrl+E"), [] { return tr("Save all &charts and their data…"); },
      [this] { results_page_->save_all_charts(this); });
  define_action(
      "save-figures", "", Keys("Ctrl+Shift+C"), [] { return tr("Save all &metrics…"); },
      [this] {
        if (!results_page_->result_without_symmetry_averaging()) {
          show_status_message(tr("No results yet."));
          return;
        }
        const QString path = QFileDialog::getSaveFileName(
            this, tr("Save all metrics"), "figures.csv", tr("Data (*.csv);;JSON (*.json)"));
        if (path.isEmpty()) return;
        QFile file(path);
        const std::string contents =
            path.endsWith(".json")
                ? format_result_json(*results_page_->snapshot().diagram_content.topology,
                                     *results_page_->result_without_symmetry_averaging())
                : format_result_csv(*results_page_->snapshot().diagram_content.topology,
                                    *results_page_->result_without_symmetry_averaging());
        if (!file.open(QIODevice::WriteOnly) ||
            file.write(contents.data(), static_cast<qint64>(contents.size())) < 0) {
          QMessageBox::warning(this, tr("Save all metrics"), path + ": " + file.errorString());
        }
      });
  define_action(
      "print", "", Keys::Print, [] { return tr("&Print…"); }, [this] { print(); });
  define_action(
      "start", "", Keys("Alt+Home"), [] { return tr("S&tart page"); },
      [this] { show_start_page(); });
  define_action(
      "quit", "", Keys("Ctrl+Q"), [] { return tr("&Quit"); }, [this] { close(); });

  // Edit actions.
  QAction* undo = document_.undo_stack().createUndoAction(this);
  QAction* redo = document_.undo_stack().createRedoAction(this);
  const auto register_undo_action = [this](QAction* new_action, const char* name,
                                           Keys::StandardKey key) {
    new_action->setObjectName(name);
    new_action->setShortcut(key);
    action_icons_.emplace_back(new_action, name);
    addAction(new_action);
    actions_[name] = new_action;
  };
  register_undo_action(undo, "undo", Keys::Undo);
  register_undo_action(redo, "redo", Keys::Redo);
  // Replaces Qt's labels with our translated "Undo: <command>" and "Redo: <command>".
  const auto update_undo_labels = [this, undo, redo] {
    const QUndoStack& stack = document_.undo_stack();
    undo->setText(stack.canUndo() ? tr("&Undo: %1").arg(stack.undoText()) : tr("&Undo"));
    redo->setText(stack.canRedo() ? tr("&Redo: %1").arg(stack.redoText()) : tr("&Redo"));
  };
  connect(&document_.undo_stack(), &QUndoStack::indexChanged, this, update_undo_labels);
  // Qt's actions reset their labels on these later signals, so overwrite the labels again.
  connect(&document_.undo_stack(), &QUndoStack::undoTextChanged, this, update_undo_labels);
  connect(&document_.undo_stack(), &QUndoStack::redoTextChanged, this, update_undo_labels);
  retranslator_.add_text_setter(update_undo_labels);
  const auto canvas_handler = [this](void (CanvasView::*handler)()) {
    return [this, handler] {
      // GCC 12 miscompiles `->*` on a captured object with -fsanitize=undefined.
      if (!canvas_view_->is_read_only()) std::invoke(handler, canvas_view_);
    };
  };
  // These shortcuts apply only while the canvas has focus, so that text fields keep their own.
  const auto add_canvas_action = [&](const char* name, const Keys& shortcut,
                                     const std::function<QString()>& label,
                                     void (CanvasView::*handler)()) {
    QAction* new_action = define_action(name, "", shortcut, label, canvas_handler(handler));
    removeAction(new_action);
    new_action->setShortcutContext(Qt::WidgetShortcut);
    canvas_view_->addAction(new_action);
    return new_action;
  };
  add_canvas_action(
      "cut", Keys::Cut, [] { return tr("Cu&t"); }, &CanvasView::cut_selected);
  add_canvas_action(
      "copy", Keys::Copy, [] { return tr("&Copy"); }, &CanvasView::copy_selected);
  add_canvas_action(
      "paste", Keys::Paste, [] { return tr("&Paste"); }, &CanvasView::paste);
  add_canvas_action(
      "duplicate", Keys("Ctrl+D"), [] { return tr("&Duplicate"); },
      &CanvasView::duplicate_selected);
  add_canvas_action(
      "delete", Keys::Delete, [] { return tr("De&lete"); }, &CanvasView::remove_selected);
  add_canvas_action(
      "select-all", Keys::SelectAll, [] { return tr("Select &all"); }, &CanvasView::select_all);
  define_action(
      "rename", "", {}, [] { return tr("&Rename… (F2)"); },
      [this] {
        const QStringList names = scene_->selected_names();
        if (names.size() == 1) prompt_rename(names.front());
      });

  // Drawing actions.
  QAction* link_action = define_action(
      "connect", "connect", Keys("Ctrl+L"), [] { return tr("Draw &links"); },
      [this] {
        canvas_view_->set_tool(actions_["connect"]->isChecked() ? CanvasView::Tool::link
                                                                : CanvasView::Tool::select);
      });
  QAction* stream_action = define_action(
      "stream", "stream", Keys("Ctrl+Shift+L"), [] { return tr("Draw replication &streams"); },
      [this] {
        canvas_view_->set_tool(actions_["stream"]->isChecked() ? CanvasView::Tool::stream
                                                               : CanvasView::Tool::select);
      });
  link_action->setCheckable(true);
  stream_action->setCheckable(true);
  connect(canvas_view_, &CanvasView::tool_changed, this, [this, link_action, stream_action] {
    link_action->setChecked(canvas_view_->tool() == CanvasView::Tool::link);
    stream_action->setChecked(canvas_view_->tool() == CanvasView::Tool::stream);
  });
  define_action(
      "link", "link", Keys("Ctrl+K"), [] { return tr("Lin&k selection"); },
      canvas_handler(&CanvasView::link_selected_to_hub));
  int shortcut_digit = 1;
  for (const Policy& policy : all_policies()) {
    const QString name = to_qstring(policy.schema.name);
    define_action(("group-" + name).toUtf8().constData(), "",
                  Keys(QStringLiteral("Ctrl+%1").arg(shortcut_digit++)),
                  [name, policy_name = policy.schema.name] {
                    return translate_message(policy_name).replace('_', '-');
                  },
                  [this, name] { canvas_view_->group_selected(name); })
        ->setData(name);
  }
  define_action(
      "group", "group", Keys("Ctrl+G"), [] { return tr("&Group selection"); },
      [this] { canvas_view_->group_selected("active_active"); });
  define_action(
      "domain", "domain", Keys("Ctrl+Shift+G"), [] { return tr("Put in a failure &domain"); },
      canvas_handler(&CanvasView::put_selection_in_rack));
  define_action(
      "service", "service", Keys("Ctrl+Shift+V"), [] { return tr("Add a s&ervice"); },
      canvas_handler(&CanvasView::add_service_from_selection));
  const auto add_align_action = [&](const char* name, const char* shortcut,
                                    const std::function<QString()>& label,
                                    CanvasView::Alignment edge) {
    define_action(name, "", Keys(shortcut), label,
                  [this, edge] { canvas_view_->align_selected(edge); });
  };
  add_align_action(
      "align-left", "Alt+Shift+Left", [] { return tr("Align &left"); },
      CanvasView::Alignment::left);
  add_align_action(
      "align-right", "Alt+Shift+Right", [] { return tr("Align &right"); },
      CanvasView::Alignment::right);
  add_align_action(
      "align-top", "Alt+Shift+Up", [] { return tr("Align &top"); }, CanvasView::Alignment::top);
  add_align_action(
      "align-bottom", "Alt+Shift+Down", [] { return tr("Align &bottom"); },
      CanvasView::Alignment::bottom);
  add_align_action(
      "row", "Alt+Shift+R", [] { return tr("Arrange in a ro&w"); }, CanvasView::Alignment::row);
  add_align_action(
      "column", "Alt+Shift+C", [] { return tr("Arrange in a &column"); },
      CanvasView::Alignment::column);
  define_action(
      "layout", "layout", Keys("Ctrl+Shift+A"), [] { return tr("Aut&omatic layout"); },
      canvas_handler(&CanvasView::switch_to_table_layout));

  define_action(
      "free", "", Keys("Ctrl+Shift+M"), [] { return tr("&Manual layout"); },
      canvas_handler(&CanvasView::switch_to_free_layout));
  define_action(
      "twin", "", Keys("Ctrl+T"), [] { return tr("Make red&undant"); },
      canvas_handler(&CanvasView::clone_selected_for_redundancy));

  // View actions.
  define_action(
      "zoom-in", "", Keys::ZoomIn, [] { return tr("Zoom &in"); },
      [this] { canvas_view_->zoom_by(1.25); });
  define_action(
      "zoom-out", "", Keys::ZoomOut, [] { return tr("Zoom &out"); },
      [this] { canvas_view_->zoom_by(0.8); });
  define_action(
      "fit", "fit", Keys("Ctrl+0"), [] { return tr("&Fit to window"); },
      [this] { canvas_view_->zoom_to_whole_diagram(); });
  QAction* dark_action = define_action(
      "dark", "", Keys("Ctrl+Shift+D"), [] { return tr("Dar&k theme"); },
      [this] { set_dark_theme(actions_["dark"]->isChecked()); });
  dark_action->setCheckable(true);
  define_action(
      "present", "", Keys("F11"), [] { return tr("&Presentation"); },
      [this] { set_presentation_mode(actions_["present"]->isChecked()); })
      ->setCheckable(true);
  for (const int percent : {100, 125, 150, 175, 200}) {
    QAction* size_action = define_action(
        QStringLiteral("text-size-%1").arg(percent).toUtf8().constData(), "", {},
        [percent] { return QStringLiteral("%1 %").arg(percent); },
        [this, percent] { set_text_size_percent(percent); });
    size_action->setData(percent);
    size_action->setCheckable(true);
  }
  // Language names are never translated.
  define_action(
      "english", "", {}, [] { return QStringLiteral("English"); }, [this] { set_language("en"); })
      ->setCheckable(true);
  define_action(
      "korean", "", {}, [] { return QStringLiteral("한국어"); }, [this] { set_language("ko"); })
      ->setCheckable(true);
  define_action(
      "page-design", "", Keys("F5"), [] { return tr("&Design"); },
      [this] { show_page(Page::design); });
  define_action(
      "page-results", "", Keys("F6"), [] { return tr("&Results"); },
      [this] { show_page(Page::results); });
  define_action(
      "page-compare", "", Keys("F7"), [] { return tr("&Compare"); },
      [this] { show_page(Page::compare); });
  define_action(
      "page-plan", "", Keys("Shift+F7"), [] { return tr("Pl&an"); },
      [this] { show_page(Page::plan); });
  define_action(
      "page-lessons", "", Keys("F8"), [] { return tr("&Lessons"); },
      [this] { show_page(Page::lessons); });
  define_action(
      "page-library", "", Keys("Shift+F8"), [] { return tr("Li&brary"); },
      [this] { show_page(Page::library); });
  define_action(
      "tray-problems", "", Keys("Alt+1"), [] { return tr("&Problems"); },
      [this] { show_bottom_panel(BottomPanel::problems); });
  define_action(
      "tray-outline", "", Keys("Alt+2"), [] { return tr("&Outline"); },
      [this] { show_bottom_panel(BottomPanel::outline); });
  define_action(
      "tray-playback", "", Keys("Alt+3"), [] { return tr("Play&back"); },
      [this] { show_bottom_panel(BottomPanel::playback); });
  define_action(
      "tray-structure", "", Keys("Alt+4"), [] { return tr("&Structure"); },
      [this] { show_bottom_panel(BottomPanel::structure); });
  define_action(
      "side-brief", "", Keys("Alt+0"), [] { return tr("Bas&ics"); },
      [this] {
        show_side_tab(SideTab::brief);
        short_property_form_->focus_first_field();
      });
  define_action(
      "side-properties", "", Keys("Alt+5"), [] { return tr("P&roperties"); },
      [this] {
        show_side_tab(SideTab::properties);
        property_sheet_->tree()->setFocus();
      });
  define_action(
      "side-text", "", Keys("Alt+6"), [] { return tr("&YAML"); },
      [this] {
        show_side_tab(SideTab::text);
        editor_->setFocus();
      });

  // Simulation and playback actions.
  define_action(
      "run", "run", Keys("Ctrl+R"), [] { return tr("&Run"); }, [this] { run_simulation(); });
  define_action(
      "pause", "pause", Keys("Ctrl+Shift+P"), [] { return tr("&Pause or resume"); },
      [this] {
        SimulationJob& job = results_page_->job();
        job.state() == SimulationJob::State::paused ? job.resume() : job.pause();
      });
  define_action(
      "stop", "stop", Keys("Ctrl+."), [] { return tr("&Stop"); },
      [this] {
        results_page_->job().stop_with_partial_result();
        review_page_->stop();
      });
  define_action(
      "solve", "exact", Keys("Ctrl+Shift+X"), [] { return tr("Solve &exactly"); },
      [this] {
        commit_pending_edits();
        show_page(Page::results);
        results_page_->solve_markov_chain();
      });
  define_action(
      "spof", "spof", Keys("Ctrl+Shift+F"), [] { return tr("Find single points of &failure"); },
      [this] {
        commit_pending_edits();
        show_page(Page::design);
        show_bottom_panel(BottomPanel::structure);
        structure_panel_->start_analysis();
      });
  define_action(
      "playback", "", Keys("F9"), [] { return tr("Start or end pl&ayback"); },
      [this] {
        commit_pending_edits();
        show_page(Page::design);
        show_bottom_panel(BottomPanel::playback);
        playback_panel_->is_in_playback_mode() ? playback_panel_->end_playback()
                                               : void(playback_panel_->begin_playback());
      });
  define_action(
      "play", "", Keys("F10"), [] { return tr("P&lay or pause"); },
      [this] {
        playback_panel_->is_playing() ? playback_panel_->pause() : playback_panel_->play();
      });
  // The playback actions "step" and "back" get their shortcuts in `update_status_bar`.
  define_action(
      "step", "step", {}, [] { return tr("&Next event"); },
      [this] {
        if (!playback_panel_->is_in_playback_mode()) show_bottom_panel(BottomPanel::playback);
        playback_panel_->step_forward();
      });
  define_action(
      "back", "back", {}, [] { return tr("Step &back one event"); },
      [this] { playback_panel_->step_back(); });
  define_action(
      "compare-this", "", Keys("Ctrl+Shift+K"), [] { return tr("Add to the &comparison"); },
      [this] {
        commit_pending_edits();
        compare_page_->add_current_design();
        show_page(Page::compare);
      });
  define_action(
      "about", "", {}, [] { return tr("&About nines"); }, [this] { show_about_dialog(); });
}

void MainWindow::make_menus() {
  const auto add_menu = [this](QMenu* parent, const std::function<QString()>& label,
                               const std::vector<const char*>& names) {
    QMenu* new_menu =
        parent == nullptr ? menuBar()->addMenu(QString()) : parent->addMenu(QString());
    retranslator_.add_text_setter([new_menu, label] { new_menu->setTitle(label()); });
    for (const char* name : names) {
      name == nullptr ? void(new_menu->addSeparator()) : new_menu->addAction(actions_.at(name));
    }
    return new_menu;
  };
  QMenu* file_menu =
      add_menu(nullptr, [] { return tr("&File"); }, {"new", "open", "import", "import-folder"});
  recent_files_menu_ = add_menu(file_menu, [] { return tr("Open &recent"); }, {});
  add_menu(file_menu, [] { return tr("&Lesson"); }, {"pack-lesson", "handout", "notes"});
  for (const char* name : {"save", "save-as", "save-canvas", "save-charts", "save-figures", "print",
                           "start", "quit"}) {
    if (QLatin1String(name) == "save-canvas" || QLatin1String(name) == "quit")
      file_menu->addSeparator();
    file_menu->addAction(actions_.at(name));
  }
  add_menu(nullptr, [] { return tr("&Edit"); },
           {"undo", "redo", nullptr, "cut", "copy", "paste", "duplicate", "delete", nullptr,
            "select-all", "rename"});
  QMenu* draw_menu = add_menu(nullptr, [] { return tr("&Draw"); },
                              {"twin", nullptr, "connect", "link", "stream", nullptr, "group"});
  QMenu* policy_menu = add_menu(draw_menu, [] { return tr("Group &as"); }, {});
  for (const Policy& policy : all_policies()) {
    policy_menu->addAction(actions_.at("group-" + to_qstring(policy.schema.name)));
  }
  for (const char* name : {"domain", "service"}) draw_menu->addAction(actions_.at(name));
  draw_menu->addSeparator();
  add_menu(draw_menu, [] { return tr("A&lign"); },
           {"align-left", "align-right", "align-top", "align-bottom", "row", "column"});
  for (const char* name : {"layout", "free"}) draw_menu->addAction(actions_.at(name));
  QMenu* view_menu =
      add_menu(nullptr, [] { return tr("&View"); }, {"zoom-in",       "zoom-out",
                                                     "fit",           nullptr,
                                                     "page-design",   "page-results",
                                                     "page-compare",  "page-plan",
                                                     "page-review",   "page-lessons",
                                                     "page-library",  nullptr,
                                                     "tray-problems", "tray-outline",
                                                     "tray-playback", "tray-structure",
                                                     "side-brief",    "side-properties",
                                                     "side-text",     nullptr,
                                                     "present",       "dark"});
  add_menu(view_menu, [] { return tr("Text si&ze"); },
           {"text-size-100", "text-size-125", "text-size-150", "text-size-175", "text-size-200"});
  add_menu(view_menu, [] { return tr("Lan&guage"); }, {"english", "korean"});
  add_menu(nullptr, [] { return tr("&Run"); },
           {"run", "pause", "stop", nullptr, "solve", "spof", nullptr, "playback", "play", "back",
            "step", nullptr, "compare-this", "review"});
  add_menu(nullptr, [] { return tr("&Help"); }, {"page-lessons", "page-library", "about"});

  page_tabs_->setCornerWidget(make_tab_bar_corner_toolbar());
}

}  // namespace nines::gui
