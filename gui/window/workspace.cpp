#include "gui/window/workspace.hpp"

#include <QMenuBar>
#include <QStatusBar>
#include <QTabBar>

#include "gui/style/formatting.hpp"
#include "studies/report/summary/incident_text.hpp"

namespace nines::gui {

Workspace::Workspace(QMainWindow& window, Document& document, RecentLessons recent_lessons,
                     std::function<bool()> confirm_discard_changes)
    : design(document),
      history(document),
      fix_finder(document),
      live_strip(*new LiveStrip(document, history, estimator, fix_finder)),
      results(*new ResultsPage(document, fix_finder, estimator)),
      compare(*new ComparePage(document, history, estimator)),
      plan(*new PlanPage(document)),
      review(*new ReviewPage(document, std::move(confirm_discard_changes))),
      lessons(*new LessonsPage(std::move(recent_lessons))),
      panels(window, design, live_strip, lesson_panel, page_tabs),
      window_(window),
      document_(document) {
  page_tabs.setObjectName("pages");
  page_tabs.setDocumentMode(true);
  for (QWidget* page : std::initializer_list<QWidget*>{
           &panels.design_page, &results, &compare, &plan, &studies, &review, &lessons, &library})
    page_tabs.addTab(page, {});
  for (QWidget* screen :
       std::initializer_list<QWidget*>{&panels.lesson_and_pages, &start, &slides, &score})
    screens_->addWidget(screen);
  window.setCentralWidget(screens_);
  connect_pages();
  connect_break_it();
  connect_comparisons();
  connect_studies();
  retranslate();
  update_review_tab();
}

Workspace::~Workspace() {
  delete screens_;  // the pages refer to the members of this class, so they must be destroyed first
}

void Workspace::connect_pages() {
  connect(&page_tabs, &QTabWidget::currentChanged, this, &Workspace::view_changed);
  connect(this, &Workspace::view_changed, &panels, &PanelLayout::update_strip);
  connect(&panels, &PanelLayout::bottom_panel_changed, this, &Workspace::view_changed);
  connect(&design, &DesignViews::side_tab_requested, this, &Workspace::show_side_tab);
  connect(&results, &ResultsPage::snapshot_changed, this,
          [this] { slides.show_snapshot(results.snapshot()); });
  connect(&results, &ResultsPage::edit_element_requested, this,
          [this](const QString& name, bool in_all_properties) {
            show_page(Page::design);
            design.canvas.select_and_show(name);
            show_side_tab(in_all_properties ? SideTab::properties : SideTab::brief);
          });
  connect(&results.fixes(), &FixSection::import_review_requested, this, [this] {
    show_page(Page::review);
    review.start_review();
  });
  connect(&live_strip, &LiveStrip::results_requested, this, [this] {
    results.show_view(ResultsPage::View::summary);
    show_page(Page::results);
  });
  connect(&live_strip, &LiveStrip::plan_requested, this, [this] { show_page(Page::plan); });
  connect(&slides, &SlideView::exit_requested, this, [this] { set_presentation_mode(false); });
  connect(&review, &ReviewPage::state_changed, this, &Workspace::update_review_tab);
}

void Workspace::connect_break_it() {
  connect(&design.break_it, &BreakIt::active_changed, this, [this](bool is_active) {
    design.next_step_bar.set_suppressed(is_active || panels.is_presenting);
    if (is_active) show_page(Page::design);
    if (is_active) panels.close_bottom_panel();
    panels.resize_panels();
    design.canvas.zoom_to_fit_legibly();
    if (is_on_design_page() && !lesson_panel.is_active()) design.canvas.setFocus();
    Q_EMIT view_changed();
  });
  connect(&results, &ResultsPage::incident_selected, this, [this](const Incident& incident) {
    design.break_it.play_incident(incident);
    if (design.break_it.is_active()) show_page(Page::design);
  });
  // Nothing should happen unseen.
  connect(this, &Workspace::view_changed, this, [this] {
    if (!is_on_design_page() && design.break_it.is_playing()) design.break_it.pause();
  });
  design.situation_panel.known_incidents = [this] {
    std::vector<Incident> incidents;
    const DesignFiguresPtr figures = estimator.find(document_.validated_topology());
    if (!figures || !figures->result) return incidents;
    for (const auto& row : report::notable_incidents(ui_localiser(), figures->result->estimates, 2))
      incidents.push_back(*row.incident);
    return incidents;
  };
}

void Workspace::connect_comparisons() {
  connect(&live_strip, &LiveStrip::comparison_requested, this, [this](std::optional<int> version) {
    compare.compare_with_version(version);
    show_page(Page::compare);
  });
  connect(&results.fixes(), &FixSection::comparison_requested, this,
          [this](const DesignChoice& fixed) {
            compare.compare_with(fixed);
            show_page(Page::compare);
          });
  connect(&library, &LibraryPage::compare_topology_requested, this, [this](const QString& name) {
    compare.compare_with_file(to_qstring(library_topology_path(to_utf8(name))));
    show_page(Page::compare);
  });
}

void Workspace::connect_studies() {
  const auto has_design = [this] {
    commit_pending_edits();
    if (!document_.validated_topology()) {
      Q_EMIT status_message(
          tr("A study varies the open design. Draw or open one without errors first."));
    }
    return document_.validated_topology() != nullptr;
  };
  const auto vary = [=, this](const VariedValue& value) {
    if (!has_design()) return;
    ask_for_sweep(window_, document_.load_result(), value,
                  [this, value](LoadedStudy sweep, const LevelRange& range) {
                    VariedValue varied = value;
                    varied.range = range;
                    studies.run_sweep(std::move(sweep), varied);
                    show_page(Page::studies);
                  });
  };
  connect(&studies, &StudiesPage::rerun_requested, this, vary);
  connect(&document_, &Document::changed, &studies,
          [this] { studies.set_open_design(document_.validated_topology()); });
  // Queued, because a pending edit rebuilds the form whose menu sends the signal.
  connect(&design.short_form, &ShortPropertyForm::vary_requested, this, vary, Qt::QueuedConnection);
  connect(&design.property_sheet, &PropertySheet::vary_requested, this, vary, Qt::QueuedConnection);
  connect(&studies, &StudiesPage::new_study_requested, this, [=, this](QWidget* anchor) {
    if (has_design()) ask_for_input_to_vary(*anchor, document_.load_result(), vary);
  });
  connect(&studies, &StudiesPage::status_message, this, &Workspace::status_message);
  connect(&plan, &PlanPage::sweep_opened, this, [this](const QString& path) {
    studies.open(path);
    show_page(Page::studies);
  });
}

void Workspace::retranslate() {
  const QStringList titles{tr("Design"),  tr("Results"), tr("Compare"), tr("Plan"),
                           tr("Studies"), tr("Review"),  tr("Lessons"), tr("Library")};
  for (int i = 0; i < titles.size(); ++i) page_tabs.setTabText(i, titles[i]);
  panels.retranslate();
  design.retranslate();
}

/// The Review tab exists only while there is an import.
void Workspace::update_review_tab() {
  if (review.is_empty() && current_page() == Page::review)
    page_tabs.setCurrentIndex(static_cast<int>(Page::design));
  page_tabs.setTabVisible(static_cast<int>(Page::review), !review.is_empty());
}

void Workspace::show_page(Page page) {
  if (screens_->currentWidget() == &slides) set_presentation_mode(false);
  screens_->setCurrentWidget(&panels.lesson_and_pages);
  page_tabs.setCurrentIndex(static_cast<int>(page));
  Q_EMIT view_changed();
}

void Workspace::show_start_page() {
  if (screens_->currentWidget() == &slides) set_presentation_mode(false);
  screens_->setCurrentWidget(&start);
  Q_EMIT view_changed();
}

void Workspace::show_score_page() {
  screens_->setCurrentWidget(&score);
  score.setFocus();
  Q_EMIT view_changed();
}

void Workspace::show_bottom_panel(BottomPanel panel) {
  show_page(Page::design);
  panels.show_bottom_panel(panel);
}

void Workspace::show_side_tab(SideTab tab) {
  show_page(Page::design);
  panels.show_side_tab(tab);
}

bool Workspace::is_on_design_page() const {
  return screens_->currentWidget() == &panels.lesson_and_pages && current_page() == Page::design;
}

void Workspace::set_presentation_mode(bool enabled) {
  Q_EMIT presentation_toggled(enabled);
  // The results page has its own full-screen view; other pages only hide their controls.
  if (enabled ? !panels.is_presenting && current_page() == Page::results
              : screens_->currentWidget() == &slides)
    return set_slides_full_screen(enabled);
  panels.is_presenting = enabled;
  for (QWidget* widget : std::initializer_list<QWidget*>{page_tabs.cornerWidget(),
                                                         page_tabs.tabBar(), window_.statusBar()}) {
    widget->setVisible(!enabled);
  }
  design.next_step_bar.set_suppressed(enabled || design.break_it.is_active());
  results.set_controls_visible(!enabled);
  compare.set_controls_visible(!enabled);
  design.scene.clearSelection();
  Q_EMIT text_scale_changed();
  panels.close_bottom_panel();
  design.canvas.zoom_to_fit_legibly();
}

void Workspace::set_slides_full_screen(bool enabled) {
  if (screens_->currentWidget() != &slides) state_before_full_screen_ = window_.windowState();
  screens_->setCurrentWidget(enabled ? static_cast<QWidget*>(&slides) : &panels.lesson_and_pages);
  window_.menuBar()->setVisible(!enabled);
  window_.statusBar()->setVisible(!enabled);
  window_.setWindowState(enabled ? state_before_full_screen_ | Qt::WindowFullScreen
                                 : state_before_full_screen_);
  slides.go_to_slide(0);
  if (enabled) slides.setFocus();
}

void Workspace::commit_pending_edits() {
  design.property_sheet.commit_pending_edit();
  design.short_form.commit_pending_edit();
  plan.commit_pending_edit();
}

void Workspace::run_simulation() {
  commit_pending_edits();
  if (!document_.validated_topology()) {
    show_page(Page::design);
    Q_EMIT status_message(design.problems.diagnostics().empty()
                              ? design.next_step_bar.message()
                              : tr("The topology has errors. See the Problems panel."));
    if (design.problems.diagnostics().size() > 1) show_bottom_panel(BottomPanel::problems);
    return;
  }
  results.start_simulation();
  show_page(Page::results);
}

bool Workspace::is_busy() const {
  return results.job().state() != SimulationJob::State::idle ||
         results.result_diagram().is_busy() || results.is_writing_report() ||
         estimator.is_running() || fix_finder.is_running() ||
         live_strip.is_waiting_for_more_edits() || plan.is_running() ||
         studies.job().is_running() || review.is_running() || results.cut_sets().is_running() ||
         design.problems.is_searching_for_fixes() || start.is_simulating_examples();
}

}  // namespace nines::gui
