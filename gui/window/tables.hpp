// The two tables below the canvas: the problems, and the outline of all elements.
#pragma once

#include <QTableWidget>

#include "gui/document/problems.hpp"

namespace nines::gui {

/// Lists the document's errors or warnings, each with a button for its quick fix.
class ProblemsTable final : public QObject {
  Q_OBJECT
 public:
  ProblemsTable(const Document& document, Problems& problems);
  void update();
  void retranslate();

  QTableWidget& table;

 Q_SIGNALS:
  void updated();

 private:
  const Document& document_;
  Problems& problems_;
};

/// Lists the elements of the diagram, also for screen readers.
class Outline final : public QObject {
  Q_OBJECT
 public:
  explicit Outline(const Document& document);
  /// Fills the table. That is slow for a large topology, so it then waits until it is visible.
  void update();
  void update_if_stale();
  void retranslate();
  /// Makes the element's row current, without emitting `element_selected`.
  void show_element(const QString& name);

  QTableWidget& table;

 Q_SIGNALS:
  void element_selected(const QString& name);
  void element_activated(const QString& name);

 private:
  struct Row {
    QString kind, name, related;
    QString element_name;  ///< empty: the row opens the form of the whole topology
  };
  std::vector<Row> list_rows() const;
  QString element_in(int row) const;

  const Document& document_;
  bool is_stale_ = false;
  bool is_syncing_selection_ = false;
};

}  // namespace nines::gui
