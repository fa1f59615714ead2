// The main window's commands, each with its name, label, shortcut and handler.
#pragma once

#include <map>

#include <QAction>

#include "gui/window/appearance.hpp"
#include "gui/window/lesson_controller.hpp"

namespace nines::gui {

/// The actions follow the state of the other parts of the window, which know nothing of them.
class Actions final : public QObject {
  Q_OBJECT
 public:
  Actions(QWidget& window, Document& document, Workspace& workspace, FileController& files,
          LessonController& lessons, Appearance& appearance);
  const std::map<QString, QAction*>& by_name() const { return actions_; }
  void retranslate() const { retranslator_.retranslate(); }

 Q_SIGNALS:
  void status_message(const QString& text);

 private:
  struct Definition {
    QString name;
    const char* label;  ///< untranslated
    QKeySequence shortcut = {};
    const char* icon = nullptr;
  };
  QAction* add(const Definition& definition, const std::function<void()>& handler,
               TranslatableText label = {});
  void add_file_actions(FileController& files);
  void add_undo_actions();
  void add_edit_actions();
  void add_drawing_actions();
  void add_layout_actions();
  void add_appearance_actions(Appearance& appearance);
  void add_navigation_actions();
  void add_analysis_actions();
  void add_break_it_actions();
  void add_import_actions(FileController& files);
  void add_lesson_actions(LessonController& lessons);
  std::function<void()> unless_read_only(void (CanvasView::*edit)());

  void save_diagram_picture();
  void save_charts();
  void save_metrics();
  void print();
  void show_about_dialog();

  QWidget& window_;
  Document& document_;
  Workspace& workspace_;
  DesignViews& design_ = workspace_.design;
  std::map<QString, QAction*> actions_;
  std::vector<std::pair<QAction*, QString>> icon_names_;
  Retranslator retranslator_;
};

}  // namespace nines::gui
