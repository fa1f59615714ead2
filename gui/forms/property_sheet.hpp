// The property sheet: a tree of all keys of the selected element, generated from its schema. Start
// here. value_delegate.hpp has its editors, and short_property_form.hpp is the alternative.
#pragma once

#include <functional>

#include <QLabel>
#include <QTextBrowser>
#include <QTreeWidget>
#include <QWidget>

#include "gui/charts/chart_view.hpp"
#include "gui/document/document.hpp"
#include "gui/forms/vary_dialog.hpp"

namespace nines::gui {

class PropertySheet final : public QWidget {
  Q_OBJECT
 public:
  explicit PropertySheet(Document& document, QWidget* parent = nullptr);

  /// Shows the form of an element: a component, link, stream, group, service, crew or domain
  /// ("domain:rack-a"). An empty name shows the form of the whole topology.
  void show_element(const QString& name) { set_selection({name}); }
  /// Shows one form for several elements of a section. An edit then applies to all of them.
  void set_selection(const QStringList& names);
  const QString& shown_element_name() const { return shown_element_name_; }
  /// Returns the row at a path of keys, such as {"failures", "disk", "mttf"}, or null.
  QTreeWidgetItem* find_row(const QStringList& keys) const;
  /// Focuses the row of the value at `path` in the document, or else the row that contains it.
  void focus_row_of(const KeyPath& path);
  /// Sets a value as if the user had typed it. Empty text removes the key, restoring its default.
  void set_value(QTreeWidgetItem* row, const QString& text);
  /// Writes the value of an open editor to the document. Call before saving, running or closing.
  void commit_pending_edit();
  QTreeWidget* tree() const { return tree_; }
  ChartView* distribution_chart_view() const { return distribution_chart_view_; }

 Q_SIGNALS:
  void vary_requested(const nines::gui::VariedValue& value);
  void rename_requested(const QString& name);

 protected:
  void changeEvent(QEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  struct RowInfo {
    KeyPath path;
    const Parameter* parameter = nullptr;  ///< null if the row is an entry of a table or list
    /// Set only on the "+ add" row of a table or list.
    const MapSchema* new_entry_schema = nullptr;
  };
  friend class ValueDelegate;

  enum class Direction : unsigned char { next, previous };
  /// Opens the editor of the next or previous editable row. If there is none, leaves the tree.
  void edit_adjacent_row(Direction direction);
  void make_tree();
  void rebuild();
  void show_topology_form();
  void show_element_form(const YamlEntryLocation& location);
  void mark_errors();
  void retranslate();
  void add_rows(QTreeWidgetItem* parent, const MapSchema& schema, const KeyPath& path,
                const Settings* settings);
  void show_value(QTreeWidgetItem& row, const Parameter& p, const KeyPath& path,
                  const Setting* setting) const;
  void add_choice_rows(QTreeWidgetItem& row, const Parameter& p, const KeyPath& path,
                       const Settings* chosen);
  void add_entry_rows(QTreeWidgetItem& row, const Parameter& p, const KeyPath& path,
                      const Setting* setting);
  QTreeWidgetItem* add_row(QTreeWidgetItem* parent, const QString& key, const RowInfo& info);
  QTreeWidgetItem* deepest_row_on(const KeyPath& path) const;
  void show_help(QTreeWidgetItem* row);
  void add_table_or_list_entry(QTreeWidgetItem* row);
  void remove_key(const KeyPath& path, const QString& name);
  void write_value(const KeyPath& path, ValueType type, const QString& value);
  /// Calls `edit_path` with `path` in each selected element, as one undo command.
  bool apply_to_selection(const QString& description, const KeyPath& path,
                          const std::function<bool(EditableDocument&, const KeyPath&)>& edit_path);
  /// Returns `path`, which is in the first selected element, and the same path in each other one.
  std::vector<KeyPath> path_in_each_selected_element(const KeyPath& path) const;
  bool has_mixed_values(const KeyPath& path) const;
  void narrow_selection_to_one_section();
  QString source_text(const KeyPath& path) const;
  QString editor_text(const KeyPath& path) const;
  const RowInfo& row_info(const QTreeWidgetItem* row) const;

  Document& document_;
  QString shown_element_name_;
  QStringList selected_names_;  ///< the element that is shown comes first
  std::vector<KeyPath> other_selected_element_paths_;
  QLabel* title_label_;
  QTreeWidget* tree_;
  QTextBrowser* help_browser_;
  ChartView* distribution_chart_view_;
  std::vector<RowInfo> row_infos_;
  std::vector<std::shared_ptr<const MapSchema>> schemas_;  ///< keeps the `RowInfo` pointers valid
  bool is_rebuilding_ = false;
};

/// Returns the key or name of a row, as the file spells it.
QString key_of_row(const QTreeWidgetItem& row);

}  // namespace nines::gui
