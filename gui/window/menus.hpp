// The places that offer the actions: the menu bar, the buttons beside the tabs, and context menus.
#pragma once

#include <QMenu>

#include "gui/window/actions.hpp"

namespace nines::gui {

class Menus final : public QObject {
  Q_OBJECT
 public:
  Menus(QMainWindow& window, Document& document, Workspace& workspace, const Actions& actions,
        FileController& files);
  /// Adds the "what if" actions for the diagram element named `element` to `menu`.
  void add_what_if_actions(QMenu& menu, const QString& element);
  void retranslate() const { retranslator_.retranslate(); }

 Q_SIGNALS:
  void status_message(const QString& text);

 private:
  /// Adds the actions with these names; "-" is a separator.
  void add_actions(QMenu& menu, const QStringList& names) const;
  QMenu& add_menu(QMenu* parent, const char* title, const QStringList& names);
  void add_recent_files_menu(QMenu& parent, FileController& files);
  void add_toolbar();
  QMenu* make_what_if_menu(const QString& element);
  void show_context_menu(const QString& element, QPoint global_pos);

  QMainWindow& window_;
  Document& document_;
  Workspace& workspace_;
  const Actions& actions_;
  QMenu* relations_menu_ = nullptr;
  Retranslator retranslator_;
};

}  // namespace nines::gui
