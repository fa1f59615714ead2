// The main window: owns the document and the parts of the window. Start reading the GUI here and in
// document/document.hpp.
#pragma once

#include "gui/window/menus.hpp"

namespace nines::gui {

class MainWindow final : public QMainWindow {
  Q_OBJECT
 public:
  /// `settings_folder` holds the settings and recovery files; empty: the user's standard folders.
  explicit MainWindow(const QString& settings_folder = {});
  ~MainWindow() override;

  Document& document() { return document_; }
  Workspace& workspace() { return workspace_; }
  Appearance& appearance() { return appearance_; }
  FileController& files() { return files_; }
  LessonController& lessons() { return lessons_; }
  Menus& menus() { return menus_; }
  const std::map<QString, QAction*>& actions() const { return actions_.by_name(); }
  QAction* action(const QString& name) const { return actions().at(name); }
  /// Returns true while any page or panel has a background task running.
  bool is_busy() const { return workspace_.is_busy() || lessons_.is_busy(); }

  // Shorthands for what scripts and tests use most.
  bool open(const QString& path) { return files_.open(path); }
  bool open_library_topology(const QString& name) { return files_.open_library_topology(name); }
  void set_language(const QString& language) { appearance_.set_language(language); }
  void show_page(Page page) { workspace_.show_page(page); }
  CanvasScene& scene() { return workspace_.design.scene; }
  CanvasView& canvas() { return workspace_.design.canvas; }
  YamlEditor& editor() { return workspace_.design.editor; }
  PropertySheet& property_sheet() { return workspace_.design.property_sheet; }
  BreakIt& break_it() { return workspace_.design.break_it; }
  NextStepBar& next_step_bar() { return workspace_.design.next_step_bar; }
  ResultsPage& results_page() { return workspace_.results; }
  ComparePage& compare_page() { return workspace_.compare; }
  PlanPage& plan_page() { return workspace_.plan; }
  LessonPanel& lesson_panel() { return workspace_.lesson_panel; }
  SlideView& slide_view() { return workspace_.slides; }

 protected:
  void closeEvent(QCloseEvent* event) override;
  void changeEvent(QEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void dragEnterEvent(QDragEnterEvent* event) override;
  void dropEvent(QDropEvent* event) override;

 private:
  void fit_to_screen();
  void update_title();

  /// Installs the style, which widgets read while they are constructed.
  struct StyleInstaller {
    StyleInstaller();
  } style_installer_;
  // Each part calls only those before it, and reaches later ones through signals and callbacks.
  QSettings settings_;
  Document document_;
  Workspace workspace_;
  StatusBar status_bar_{*statusBar(), workspace_};
  Appearance appearance_{*this, settings_, workspace_, status_bar_};
  FileController files_;
  LessonController lessons_{*this, document_, workspace_, files_};
  Actions actions_{*this, document_, workspace_, files_, lessons_, appearance_};
  Menus menus_{*this, document_, workspace_, actions_, files_};
};

}  // namespace nines::gui
