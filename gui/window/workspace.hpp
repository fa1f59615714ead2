// The main window's central widget: creates the pages, and decides which of them is shown.
#pragma once

#include <QMainWindow>

#include "gui/compare/compare_page.hpp"
#include "gui/lessons/lesson_score_page.hpp"
#include "gui/lessons/lessons_page.hpp"
#include "gui/plan/plan_page.hpp"
#include "gui/results/results_page.hpp"
#include "gui/results/slide_view.hpp"
#include "gui/review/review_page.hpp"
#include "gui/start/library_page.hpp"
#include "gui/start/start_page.hpp"
#include "gui/studies/studies_page.hpp"
#include "gui/window/panel_layout.hpp"

namespace nines::gui {

enum class Page : unsigned char {
  design,
  results,
  compare,
  plan,
  studies,
  review,
  lessons,
  library
};

class Workspace final : public QObject {
  Q_OBJECT
 public:
  Workspace(QMainWindow& window, Document& document, RecentLessons recent_lessons,
            std::function<bool()> confirm_discard_changes);
  ~Workspace() override;

  void show_page(Page page);
  void show_start_page();
  void show_score_page();
  void show_bottom_panel(BottomPanel panel);
  void show_side_tab(SideTab tab);
  /// Returns the current tab, which the start page or another whole screen may cover.
  Page current_page() const { return static_cast<Page>(page_tabs.currentIndex()); }
  bool is_on_design_page() const;
  /// Presentation mode enlarges the text and hides the editing tools; results go full screen.
  void set_presentation_mode(bool enabled);

  /// Writes the values that are still being typed to the document.
  void commit_pending_edits();
  void run_simulation();
  bool is_busy() const;
  void retranslate();

  DesignViews design;
  History history;
  Estimator estimator;
  FixFinder fix_finder;
  LiveStrip& live_strip;
  ResultsPage& results;
  ComparePage& compare;
  PlanPage& plan;
  StudiesPage& studies = *new StudiesPage;
  ReviewPage& review;
  LessonsPage& lessons;
  LibraryPage& library = *new LibraryPage;
  StartPage& start = *new StartPage;
  SlideView& slides = *new SlideView;
  LessonScorePage& score = *new LessonScorePage;
  LessonPanel& lesson_panel = *new LessonPanel;
  QTabWidget& page_tabs = *new QTabWidget;
  PanelLayout panels;

 Q_SIGNALS:
  void status_message(const QString& text);
  /// Emitted after a switch of page or bottom panel, and when Break it begins or ends.
  void view_changed();
  void presentation_toggled(bool enabled);
  /// Emitted when `panels.is_presenting` has been set, on which the text size depends.
  void text_scale_changed();

 private:
  void connect_pages();
  void connect_break_it();
  void connect_comparisons();
  void connect_studies();
  void set_slides_full_screen(bool enabled);
  void update_review_tab();

  QMainWindow& window_;
  const Document& document_;
  QStackedWidget* screens_ = new QStackedWidget;
  Qt::WindowStates state_before_full_screen_;
};

}  // namespace nines::gui
