// A short form for the selected element: its most often edited properties and its failure modes.
// short_property_form_groups.cpp has the rows of groups and replication streams.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>

#include "gui/document/document.hpp"
#include "gui/forms/vary_dialog.hpp"
#include "gui/style/theme.hpp"
#include "topologies/editing/operations/replication_edits.hpp"

namespace nines::gui {

class ShortPropertyForm final : public QScrollArea {
  Q_OBJECT
 public:
  /// An entry of a combo box.
  struct Choice {
    QString label;
    std::string value;
  };
  using Choices = std::vector<Choice>;

  explicit ShortPropertyForm(Document& document);
  /// Shows the form of the selection. An empty selection shows the first service's load and SLO.
  /// Several elements get one form if they are a whole range, such as `web-[1..4]`, or one group.
  void set_selection(const QStringList& names);
  /// Writes the value of the field that is being edited to the document.
  void commit_pending_edit();
  void focus_first_field();
  /// Focuses the field that edits the value at `path`. Returns false if the form has none.
  bool focus_field(const KeyPath& path);

 Q_SIGNALS:
  void vary_requested(const nines::gui::VariedValue& value);
  void clone_requested();
  void what_if_requested(const QString& element, QPoint global_pos);
  void selection_requested(const QString& element);

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  /// Writes what the user typed or chose to the document.
  using ValueWriter = std::function<bool(EditableDocument&, const std::string& value)>;
  /// Sets the key at `path` to text that the user typed. Empty text erases the key.
  static bool write_typed_value(EditableDocument& edit, const KeyPath& path,
                                const std::string& value);

  void rebuild();
  /// Adds the rows of the selection. Returns the element that the form's buttons apply to.
  std::optional<QString> add_rows_of_selection();
  const TopologyGroup* selected_group() const;
  std::optional<ReplicaFeed> selected_feed() const;
  void update_or_replace_form(QWidget* form);
  void replace_form(QWidget* form);

  void add_title(const QString& title, const QString& note);
  void add_section_title(const QString& title);
  /// An empty note is hidden, so that its text can come and go without changing the form's
  /// structure.
  QLabel* add_note(const QString& text, QColor Theme::*color = &Theme::muted_text);
  /// Adds a note with what is wrong in the fields that were made since the last such note.
  void add_problem_note();
  void add_full_width_widget(QWidget* widget, int top_margin);
  void add_labelled_row(const QString& label, QWidget* field);
  QPushButton* add_button(const QString& text, const QString& object_name);
  void add_selection_link(const QString& text, const QString& element);
  /// The field shows `source_text` while it has focus, and otherwise `display_text`, if given.
  /// Without `write`, it sets the key at `path`.
  QLineEdit* make_line_edit(const KeyPath& path, const QString& name, const QString& source_text,
                            const QString& display_text = {}, const ValueWriter& write = {});
  /// Without `label`, the row has the usual label of its key.
  void add_value_row(const KeyPath& path, const Settings* settings, const QString& placeholder,
                     const QString& label = {}, const ValueWriter& write = {});
  void add_choice_row(const QString& label, const QString& object_name, const Choices& choices,
                      const std::string& current, const ValueWriter& write);

  void add_service_rows();
  void add_workload_row(const TopologyService& service, const char* key, const QString& example);
  void add_group_rows(const TopologyGroup& group, const KeyPath& path);
  void add_group_capacity_row(const TopologyGroup& group);
  void add_replication_rows(const TopologyGroup& group, const KeyPath& path);
  void add_lag_row(const ReplicaFeed& feed, const ValueWriter& write);
  void add_write_rate_row(const TopologyGroup& group);
  void add_failover_rows(const TopologyGroup& group, const KeyPath& path);
  void add_stream_rows(const ReplicaFeed& feed);
  void add_component_rows(std::size_t component, const YamlEntryLocation& location);
  void add_location_row(const TopologyComponent& component);
  void add_membership_row(std::size_t component);
  void add_availability_row(const TopologyComponent& component, const KeyPath& path);
  /// Makes `typed` the only way in which the components at `path` fail without losing data.
  bool write_availability(EditableDocument& edit, const KeyPath& path, const std::string& component,
                          const std::string& typed);
  void add_heading_of_failure_modes();
  void add_button_for_new_mode(const TopologyComponent& component, const KeyPath& path);
  void add_failure_rows(const TopologyComponent& component, const KeyPath& path);
  void add_group_failure_rows(const TopologyGroup& group);
  /// Returns the members of a group if `path` is a key of theirs in the group's form; else none.
  std::vector<std::string> members_sharing(const KeyPath& path) const;
  std::vector<KeyPath> paths_of_field(const KeyPath& path) const;
  void add_price_rows(const TopologyComponent& component, const YamlEntryLocation& location);
  void add_name_range_scope_row(const YamlEntryLocation& location);
  void add_component_buttons(std::size_t component);

  /// What the user typed into a field, and why it is wrong.
  struct WrongValue {
    QString typed;
    QString problem;
  };
  std::optional<WrongValue> wrong_value_at(const KeyPath& path) const;
  /// Called by a `ValueWriter` that leaves the design as it is, because of `problem`.
  bool refuse(const QString& problem);
  void commit_field(QLineEdit& field, const KeyPath& path, const ValueWriter& write);
  /// Calls `write` with `path` in the entry of each component that the form stands for.
  bool edit_selected_entries(EditableDocument& edit, KeyPath path,
                             const std::function<bool(const KeyPath&)>& write);
  void write_value(const KeyPath& path, const QString& name, const std::string& value);
  void apply_form_edit(const QString& description,
                       const std::function<bool(EditableDocument&)>& edit);

  Document& document_;
  QStringList selected_names_;
  std::string pinned_replica_;           ///< set while this replica's stream is being edited
  bool edits_all_in_name_range_ = true;  ///< false: edit only web-2 of `web-[1..4]`
  bool needs_rebuild_ = true;
  QString refusal_;                               ///< by the writer that ran last
  std::map<KeyPath, WrongValue> refused_values_;  ///< until they are corrected or deselected
  QStringList problems_of_row_;
  QGridLayout* grid_ = nullptr;
  QLayout* buttons_ = nullptr;
};

}  // namespace nines::gui
