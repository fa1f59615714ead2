// Asks which of several relations the user means, and adds it to the design.
#pragma once

#include <QMenu>

#include "gui/document/document.hpp"
#include "topologies/editing/operations/relation_choices.hpp"

namespace nines::gui {

class RelationPicker final : public QObject {
  Q_OBJECT
 public:
  explicit RelationPicker(Document& document) : document_(document) {}

  /// Returns a command such as "Run web on host-1, host-2".
  static QString describe(const RelationEdit& relation);

  /// Returns a menu of the choices that the design accepts. It deletes itself when it closes.
  QMenu* make_menu(const RelationChoices& choices, QWidget& parent);
  /// Adds the only possible choice at once, or asks at `global_pos` if there are several.
  void offer(const RelationChoices& choices, QWidget& parent, QPoint global_pos);
  /// Asks in a list that can be searched. It is not checked in advance, since it can be long.
  void offer_in_list(const RelationChoices& choices, QWidget& anchor);

 Q_SIGNALS:
  void status_message(const QString& text);

 private:
  void add(const RelationEdit& relation);
  void report_refusal(const Message& reason);

  Document& document_;
};

}  // namespace nines::gui
