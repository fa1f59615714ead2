// A short form for the selected element: its most often edited properties and its failure modes.
#pragma once

#include <QGridLayout>
#include <QScrollArea>

#include "gui/document/document.hpp"

namespace nines::gui {

class BriefForm final : public QScrollArea {
  Q_OBJECT
 public:
  explicit BriefForm(Document& document);
  /// Shows the form of the selection. An empty selection shows the first service's load and SLO.
  /// Several elements get one form only if they are a whole range, such as `web-[1..4]`.
  void set_selection(const QStringList& names);
  /// Writes the value of the field that is being edited to the document.
  void commit_pending_edit();
  void focus_first_field();

 Q_SIGNALS:
  void clone_requested();
  void what_if_requested(const QString& element, QPoint global_pos);

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  void rebuild();
  void update_or_replace_form(QWidget* form);
  void replace_form(QWidget* form);
  void add_title(const QString& title, const QString& note);
  void add_full_width_widget(QWidget* widget, int top_margin);
  void add_labelled_row(const QString& label, QWidget* field);
  /// The field shows `source_text` while it has focus, and otherwise `display_text`, if given.
  QWidget* make_value_line_edit(const KeyPath& path, const QString& name,
                                const QString& source_text, const QString& display_text = {});
  void add_value_row(const QString& label, const KeyPath& path, const Settings* settings,
                     const QString& placeholder);
  void add_combo_box_row(const QString& label, const QStringList& names, const QString& current,
                         bool (*move_to)(EditableYamlText&, const std::string&,
                                         const std::string&));
  void add_service_rows();
  void add_group_rows(const TopologyGroup& group, const KeyPath& path);
  void add_component_rows(std::size_t component, const YamlEntryLocation& location);
  void add_failure_rows(const TopologyComponent& component, const KeyPath& path);
  void write_value(KeyPath path, const QString& value);

  Document& document_;
  QStringList selected_names_;
  bool edits_all_in_name_range_ = true;  ///< false: edit only web-2 of `web-[1..4]`
  bool needs_rebuild_ = true;
  QGridLayout* grid_ = nullptr;
};

}  // namespace nines::gui
