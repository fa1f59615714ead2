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
  void commit();
  void focus_first_field();

 Q_SIGNALS:
  void clone_requested();
  void what_if_requested(const QString& element, QPoint global_pos);

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  void rebuild();
  void show_form(QWidget* form);
  void replace_form(QWidget* form);
  void add_title(const QString& title, const QString& note);
  void add_full_width(QWidget* widget, int top_margin);
  void add_labelled_row(const QString& label, QWidget* field);
  /// The field shows `source_text` while it has focus, and otherwise `display_text`, if given.
  QWidget* make_field(const KeyPath& path, const QString& name, const QString& source_text,
                      const QString& display_text = {});
  void add_value_row(const QString& label, const KeyPath& path, const Settings* settings,
                     const QString& placeholder);
  void add_choice_row(const QString& label, const QStringList& names, const QString& current,
                      bool (*move_to)(DocumentEdit&, const std::string&, const std::string&));
  void add_service_rows();
  void add_group_rows(const TopologyGroup& group, const KeyPath& path);
  void add_component_rows(std::size_t component, const EntryLocation& location);
  void add_failure_rows(const TopologyComponent& component, const KeyPath& path);
  void write_value(KeyPath path, const QString& value);

  Document& document_;
  QStringList selection_;
  bool edits_whole_range_ = true;  ///< false: split the component off its range before editing
  bool is_stale_ = true;
  QGridLayout* grid_ = nullptr;
};

}  // namespace nines::gui
