// The main window: draw it, run it, watch it fail, compare, learn.
#pragma once

#include <functional>
#include <map>

#include <QActionGroup>
#include <QLabel>
#include <QMainWindow>
#include <QSettings>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>
#include <QTableWidget>
#include <QTranslator>

#include "gui/canvas/canvas.hpp"
#include "gui/canvas/next_step_bar.hpp"
#include "gui/canvas/palette.hpp"
#include "gui/compare/compare_page.hpp"
#include "gui/document/document.hpp"
#include "gui/document/editor.hpp"
#include "gui/document/file_watcher.hpp"
#include "gui/document/recovery.hpp"
#include "gui/forms/brief_form.hpp"
#include "gui/forms/property_sheet.hpp"
#include "gui/lessons/last_page.hpp"
#include "gui/lessons/lesson_flow.hpp"
#include "gui/lessons/lessons_page.hpp"
#include "gui/plan/plan_page.hpp"
#include "gui/playback/playback_panel.hpp"
#include "gui/results/results_page.hpp"
#include "gui/results/room_view.hpp"
#include "gui/results/structure_panel.hpp"
#include "gui/start/start_page.hpp"
#include "gui/style/texts.hpp"

namespace nines::gui {

class MainWindow final : public QMainWindow {
  Q_OBJECT
 public:
  /// `settings_folder`: where settings and recoveries are kept; empty: where they always are.
  explicit MainWindow(const QString& settings_folder = {});
  ~MainWindow() override;

  /// False, and a message on the screen, if it cannot be read.
  bool open(const QString& path);
  /// A topology from the configuration of another program; what to look at in it is listed.
  bool import_from(const QString& path);
  bool open_library(const QString& name);
  /// A copy of a file that stays as it is.
  bool open_copy(const QString& path);
  bool save();
  bool save_as(const QString& path);
  void start_new();
  /// Ways to begin, in place of the pages, until one of those is asked for.
  void show_start();
  /// True if something was taken back.
  bool offer_recoveries();

  void set_language(const QString& language);  ///< "en", "ko"
  void set_dark(bool dark);
  bool dark() const { return dark_; }
  void set_text_size(int percent);  ///< of the usual one
  /// What is looked at, large, without what is drawn with.
  void present(bool on);
  bool presenting() const { return presenting_; }

  enum class Page : unsigned char { design, results, compare, plan, lessons };
  void show_page(Page page);
  enum class Tray : unsigned char { problems, outline, playback, structure };
  void show_tray(Tray tray);
  void close_tray();
  enum class Side : unsigned char { brief, properties, text };
  void show_side(Side side);

  void run();
  void begin_lesson(const QString& path);
  void save_canvas(const QString& path);
  /// The entries "what if" for a thing of the drawing.
  void add_what_ifs(QMenu& menu, const QString& thing);

  Document& document() { return document_; }
  CanvasScene& scene() { return *scene_; }
  CanvasView& canvas() { return *view_; }
  YamlEditor& editor() { return *editor_; }
  PropertySheet& sheet() { return *sheet_; }
  ResultsPage& results() { return *results_; }
  ComparePage& compare_page() { return *compare_; }
  PlanPage& plan_page() { return *plan_; }
  PlaybackPanel& playback() { return *playback_; }
  StructurePanel& structure() { return *structure_; }
  LessonsPage& lessons_page() { return *lessons_; }
  LastPage& last_page() { return *last_page_; }
  LessonPanel& lesson() { return *lesson_; }
  StartPage& start_page() { return *start_; }
  NextStepBar& next_step_bar() { return *next_step_; }
  RoomView& room() { return *room_; }
  QTableWidget& problems() { return *problems_; }
  /// Something is being worked out in the background.
  bool is_busy() const;
  QTableWidget& outline() { return *outline_; }
  QListWidget& palette_list() { return *palette_; }
  QAction* action(const QString& name) const { return actions_.at(name); }
  const std::map<QString, QAction*>& actions() const { return actions_; }

  /// Asked before unsaved changes are lost. Tests answer in its place.
  enum class Answer : unsigned char { save, discard, cancel };
  std::function<Answer()> ask_about_changes;
  /// Asked when both the design and its file have changed. Tests answer in its place.
  enum class Conflict : unsigned char { reload, save_as, overwrite, cancel };
  std::function<Conflict()> ask_about_conflict;
  /// Asked for a name. Tests answer in its place.
  std::function<QString(const QString& title, const QString& before)> ask_name;

 protected:
  void closeEvent(QCloseEvent* event) override;
  void changeEvent(QEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void dragEnterEvent(QDragEnterEvent* event) override;
  void dropEvent(QDropEvent* event) override;

 private:
  QAction* add_action(const QString& name, const QString& icon_name, const QKeySequence& keys,
                      const std::function<QString()>& text, const std::function<void()>& act);
  void make_actions();
  void make_menus();
  void make_pages();
  QWidget* make_design_page();
  QWidget* make_corner();
  void make_status_bar();
  void connect_pages();
  void speak(const QString& language);
  void fit_to_screen();
  void size_panels();
  void commit();
  void show_status();
  void show_problem(std::size_t problem);
  void connect_lessons();
  void make_lesson_actions();
  void save_of_lesson(const QString& title, const QString& ending, const QString& filter,
                      const std::function<void(const Lesson&, const QString& path)>& write);
  bool may_lose_homework();
  bool teach(const QString& path);
  void tell_of_lesson(const QString& path, const QString& problems);
  bool changes_figures() const;
  void show_problems();
  void show_outline();
  void show_title();
  void show_recent();
  void note_recent(const QString& path);
  void refresh_theme();
  bool may_lose_changes();
  void check_file();
  bool resolve_conflict();
  Conflict show_conflict_dialog();
  void reload();
  void show_copy(const QString& yaml, const QString& name);
  void rename(const QString& name);
  void rename_to(const QString& name, const QString& by);
  void thing_selected(const QStringList& names);
  void context_menu(const QString& name, QPoint global);
  void about();
  void say(const QString& text);
  void print();

  QSettings settings_;
  Document document_;
  Problems found_{document_};
  FileWatcher file_watcher_{document_};
  QByteArray asked_about_;  ///< fingerprint of the file when the user was last asked about it
  std::unique_ptr<Recovery> recovery_;
  Texts texts_;
  QTranslator translator_;
  QTranslator library_translator_;
  QTranslator qt_translator_;
  QString language_ = "en";
  bool dark_ = false;
  bool selecting_ = false;
  bool outline_is_old_ = false;

  CanvasScene* scene_ = nullptr;
  CanvasView* view_ = nullptr;
  YamlEditor* editor_ = nullptr;
  PropertySheet* sheet_ = nullptr;
  ResultsPage* results_ = nullptr;
  ComparePage* compare_ = nullptr;
  PlanPage* plan_ = nullptr;
  PlaybackPanel* playback_ = nullptr;
  StructurePanel* structure_ = nullptr;
  LessonsPage* lessons_ = nullptr;
  LessonPanel* lesson_ = nullptr;
  LastPage* last_page_ = nullptr;
  Task notes_;
  LessonFlow* flow_ = nullptr;
  Palette* palette_ = nullptr;
  NextStepBar* next_step_ = nullptr;
  BriefForm* brief_ = nullptr;
  RoomView* room_ = nullptr;
  QTableWidget* problems_ = nullptr;
  QTableWidget* outline_ = nullptr;
  QTabWidget* pages_ = nullptr;
  QStackedWidget* tray_ = nullptr;
  std::vector<QPushButton*> tray_buttons_;
  QTabWidget* side_ = nullptr;
  QSplitter* across_ = nullptr;
  QSplitter* down_ = nullptr;
  QSplitter* outer_ = nullptr;
  StartPage* start_ = nullptr;
  QStackedWidget* front_ = nullptr;
  QPushButton* run_ = nullptr;
  QLabel* zoom_ = nullptr;
  QMenu* recent_ = nullptr;
  QLabel* said_ = nullptr;
  std::map<QString, QAction*> actions_;
  std::vector<std::pair<QAction*, QString>> icons_;
  QString before_lesson_;  ///< the file that was open
  bool presenting_ = false;
  bool is_narrow_ = false;
  Qt::WindowStates before_room_;
  int text_size_ = 100;
};

}  // namespace nines::gui
