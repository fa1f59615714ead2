#include "gui/forms/short_property_form.hpp"

#include <algorithm>
#include <utility>

#include <QComboBox>
#include <QEvent>
#include <QLineEdit>
#include <QMenu>
#include <QWheelEvent>

#include "engine/base/lists.hpp"
#include "gui/document/problem_text.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/style.hpp"
#include "gui/style/typed_values.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/default_settings.hpp"
#include "topologies/editing/operations/prices.hpp"
#include "topologies/language/names.hpp"

namespace nines::gui {
namespace {

/// A field that shows a summary, such as a distribution's mean, and the YAML text while focused.
class SourceOnFocusLineEdit final : public QLineEdit {
 public:
  SourceOnFocusLineEdit(const QString& source_text, const QString& display_text) {
    set_value(source_text, display_text);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  }

  /// Copies the value of `other`, unless the user is typing in this field.
  void update_from(const SourceOnFocusLineEdit& other) {
    setPlaceholderText(other.placeholderText());
    if (!isModified()) set_value(other.source_text_, other.display_text_);
  }

 protected:
  void focusInEvent(QFocusEvent* event) override {
    if (!isModified()) setText(source_text_);
    QLineEdit::focusInEvent(event);
  }
  void focusOutEvent(QFocusEvent* event) override {
    QLineEdit::focusOutEvent(event);
    if (!isModified()) setText(display_text_);
  }

 private:
  void set_value(const QString& source_text, const QString& display_text) {
    source_text_ = source_text;
    display_text_ = display_text;
    setToolTip(source_text);
    const QString& new_text = hasFocus() ? source_text : display_text;
    if (text() == new_text) return;  // setText would clear the selection
    setText(new_text);
    if (!hasFocus()) setCursorPosition(0);
  }

  QString source_text_;
  QString display_text_;
};

/// Ignores the wheel, so that scrolling the form cannot move a server to another rack or group.
class NoWheelComboBox final : public QComboBox {
 protected:
  void wheelEvent(QWheelEvent* event) override { event->ignore(); }
};

constexpr const char* kPathProperty = "path";
/// Marks a label whose text follows the values, and so is no part of the form's structure.
constexpr const char* kNoteName = "note";

QStringList to_string_list(const KeyPath& path) {
  QStringList keys;
  for (const std::string& key : path) keys << to_qstring(key);
  return keys;
}

/// Returns the widgets of a form, in the order in which they were added.
QList<QWidget*> form_widgets(const QWidget& form) {
  QList<QWidget*> widgets = form.findChildren<QWidget*>();
  // Skip popups, such as the list of a combo box.
  widgets.removeIf([&](const QWidget* widget) { return widget->window() != form.window(); });
  return widgets;
}

/// Returns everything that identifies a form's widgets, except the values in its text fields.
QStringList form_structure_signature(const QWidget& form) {
  QStringList signature;
  for (const QWidget* widget : form_widgets(form)) {
    signature << widget->objectName() << widget->accessibleName()
              << widget->property(kPathProperty).toStringList()
              << widget->property("checked").toString();
    if (const auto* box = qobject_cast<const QComboBox*>(widget)) {
      for (int i = 0; i < box->count(); ++i) signature << box->itemText(i);
      signature << box->currentText();
    } else if (qobject_cast<const QLineEdit*>(widget) == nullptr &&
               widget->objectName() != kNoteName) {
      signature << widget->property("text").toString();
    }
  }
  return signature;
}

}  // namespace

ShortPropertyForm::ShortPropertyForm(Document& document) : document_(document) {
  setObjectName("brief");
  setWidgetResizable(true);
  setFrameShape(QFrame::NoFrame);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  connect(&document_, &Document::changed, this, &ShortPropertyForm::rebuild);
}

void ShortPropertyForm::set_selection(const QStringList& names) {
  if (names == selected_names_ || !pinned_replica_.empty()) return;
  commit_pending_edit();
  selected_names_ = names;
  refused_values_.clear();
  edits_all_in_name_range_ = true;
  rebuild();
}

void ShortPropertyForm::commit_pending_edit() {
  const QList<QLineEdit*> fields = findChildren<QLineEdit*>();
  const auto modified = std::ranges::find_if(fields, &QLineEdit::isModified);
  if (modified != fields.end()) Q_EMIT(*modified)->editingFinished();
}

void ShortPropertyForm::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) rebuild();
  QScrollArea::changeEvent(event);
}

void ShortPropertyForm::showEvent(QShowEvent* event) {
  if (needs_rebuild_) rebuild();
  QScrollArea::showEvent(event);
}

bool ShortPropertyForm::write_typed_value(EditableDocument& edit, const KeyPath& path,
                                          const std::string& value) {
  if (value.empty()) return erase_value_and_citation(edit, path);
  return set_uncited_value(edit, path, value.starts_with('{') ? value : yaml_scalar(value, true));
}

void ShortPropertyForm::add_full_width_widget(QWidget* widget, int top_margin) {
  widget->setContentsMargins(0, top_margin, 0, 0);
  grid_->addWidget(widget, grid_->rowCount(), 0, 1, 3);
}

void ShortPropertyForm::add_title(const QString& title, const QString& note) {
  for (ThemedLabel* const caption :
       {new ThemedLabel(FontSize::large, FontWeight::bold),
        new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::muted_text)}) {
    caption->setText(grid_->count() == 0 ? title : note);
    caption->setWordWrap(true);
    add_full_width_widget(caption, 0);
  }
}

void ShortPropertyForm::add_labelled_row(const QString& label, QWidget* field) {
  auto* caption = new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::muted_text);
  caption->setText(label);
  const int row = grid_->rowCount();
  grid_->addWidget(caption, row, 0);
  grid_->addWidget(field, row, 1, 1, 2);
  if (qobject_cast<QLineEdit*>(field) != nullptr) add_problem_note();
}

void ShortPropertyForm::add_section_title(const QString& title) {
  auto* label = new ThemedLabel(FontSize::body, FontWeight::bold);
  label->setText(title);
  add_full_width_widget(label, kSpacing);
}

QLabel* ShortPropertyForm::add_note(const QString& text, QColor Theme::*color) {
  auto* label = new ThemedLabel(FontSize::caption, FontWeight::normal, color);
  label->setObjectName(kNoteName);
  label->setText(text);
  label->setWordWrap(true);
  add_full_width_widget(label, 0);
  if (text.isEmpty()) label->hide();
  return label;
}

QPushButton* ShortPropertyForm::add_button(const QString& text, const QString& object_name) {
  QPushButton* const button = make_button(ButtonRole::normal, object_name);
  button->setText(text);
  buttons_->addWidget(button);
  return button;
}

void ShortPropertyForm::add_selection_link(const QString& text, const QString& element) {
  QPushButton* const link = make_button(ButtonRole::link, "select " + element);
  const int max_width = viewport()->width() - scaled_px(6 * kSpacing);
  link->setText(
      link->fontMetrics().elidedText(text, Qt::ElideMiddle, max_width).replace("&", "&&"));
  link->setAccessibleName(text);
  link->setFixedHeight(scaled_px(20));
  grid_->addWidget(link, grid_->rowCount(), 0, 1, 3, Qt::AlignLeft);
  connect(link, &QPushButton::clicked, this, [this, element] {
    Q_EMIT selection_requested(element);
    focus_first_field();
  });
}

QLineEdit* ShortPropertyForm::make_line_edit(const KeyPath& path, const QString& name,
                                             const QString& source_text,
                                             const QString& display_text,
                                             const ValueWriter& write) {
  const std::optional<WrongValue> wrong = wrong_value_at(path);
  if (wrong) problems_of_row_ << wrong->problem;
  auto* field = wrong ? new SourceOnFocusLineEdit(wrong->typed, wrong->typed)
                      : new SourceOnFocusLineEdit(
                            source_text, display_text.isEmpty() ? source_text : display_text);
  field->setAccessibleName(name);
  field->setProperty(kPathProperty, to_string_list(path));
  field->setContextMenuPolicy(Qt::CustomContextMenu);
  connect(field, &QWidget::customContextMenuRequested, this, [this, field, path, name](QPoint at) {
    field->setFocus();  // shows the value as it is written
    QMenu* const menu = field->createStandardContextMenu();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    add_vary_action(*menu, {name, paths_of_field(path), field->text()},
                    [this](const VariedValue& value) { Q_EMIT vary_requested(value); });
    menu->popup(field->mapToGlobal(at));
  });
  connect(field, &QLineEdit::editingFinished, this,
          [this, field, path, write] { commit_field(*field, path, write); });
  return field;
}

void ShortPropertyForm::add_value_row(const KeyPath& path, const Settings* settings,
                                      const QString& placeholder, const QString& label,
                                      const ValueWriter& write) {
  const std::string& key = path.back();
  const bool is_explicit = settings != nullptr && settings->is_explicit(key);
  const YamlValue* const value_node = find_node(document_.load_result().root, path);
  const std::string text = value_node != nullptr ? value_node->text
                           : is_explicit         ? settings->at(key).source_text
                                                 : "";
  const bool is_formula = is_explicit && text.contains('(') &&
                          std::holds_alternative<DistributionPtr>(settings->at(key).value);
  const QString name = label.isEmpty() ? field_label(key) : label;
  QLineEdit* const field = make_line_edit(
      path, name, to_qstring(text),
      is_formula ? tr("about %1").arg(format_duration(settings->distribution(key)->mean()))
                 : QString(),
      write);
  field->setPlaceholderText(placeholder);
  add_labelled_row(name, field);
}

void ShortPropertyForm::add_choice_row(const QString& label, const QString& object_name,
                                       const Choices& choices, const std::string& current,
                                       const ValueWriter& write) {
  auto* box = new NoWheelComboBox;
  box->setObjectName(object_name);
  box->setAccessibleName(label);
  box->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  for (const Choice& choice : choices) {
    box->addItem(choice.label);
    if (choice.value == current) box->setCurrentIndex(box->count() - 1);
  }
  connect(box, &QComboBox::currentIndexChanged, this, [this, label, choices, write](int row) {
    const std::string old_text = document_.text();
    apply_form_edit(tr("Set %1").arg(label), [&](EditableDocument& edit) {
      return write(edit, choices[static_cast<std::size_t>(row)].value);
    });
    // The choice was refused: show the design's value again, once this signal has returned.
    if (document_.text() == old_text)
      QMetaObject::invokeMethod(this, &ShortPropertyForm::rebuild, Qt::QueuedConnection);
  });
  add_labelled_row(label, box);
}

void ShortPropertyForm::add_workload_row(const TopologyService& service, const char* key,
                                         const QString& example) {
  add_value_row({"services", service.name, "workload", key},
                service.source->has("workload") ? &service.source->map("workload") : nullptr,
                example);
}

void ShortPropertyForm::add_service_rows() {
  const Topology& topology = document_.displayed_topology();
  if (topology.services.empty())
    return add_title(tr("Nothing is selected"), tr("Click a component to see its failure modes."));
  const auto selected = std::ranges::find(topology.services, to_utf8(selected_names_.value(0)),
                                          &TopologyService::name);
  const TopologyService& service =
      selected == topology.services.end() ? topology.services.front() : *selected;
  add_title(to_qstring(service.name), tr("service"));
  add_workload_row(service, "reads", tr("e.g. 400/s"));
  add_workload_row(service, "writes", tr("e.g. 20/s"));
  const KeyPath path = topology.objectives.overrides_of(service.name).availability
                           ? KeyPath{"services", service.name, "objectives", "availability"}
                           : KeyPath{"objectives", "availability"};
  add_value_row(path, nullptr, tr("e.g. 99.9 %"), tr("Objective"),
                [this, path](EditableDocument& edit, const std::string& typed) {
                  const TypedValue value =
                      typed.empty() ? TypedValue{} : read_typed_availability(to_qstring(typed));
                  return value.error.isEmpty() ? write_typed_value(edit, path, value.text)
                                               : refuse(value.error);
                });
}

void ShortPropertyForm::add_price_rows(const TopologyComponent& component,
                                       const YamlEntryLocation& location) {
  const Topology& topology = document_.displayed_topology();
  const std::string currency = design_currency(topology);
  add_section_title(tr("Cost"));
  for (const bool is_purchase : {true, false}) {
    const std::string key = is_purchase ? "buy" : "run";
    const QString label = is_purchase ? tr("Price") : tr("Running cost");
    const auto write = [this, name = component.name, location, key, is_purchase](
                           EditableDocument& edit, const std::string& typed) {
      const std::optional<std::string> price =
          typed.empty() ? typed
                        : parse_price(typed, design_currency(document_.displayed_topology()),
                                      is_purchase ? "" : "month");
      if (!price) {
        return refuse(
            tr("“%1” is not a price. Type an amount, such as 4000.").arg(to_qstring(typed)));
      }
      if (const QString problem = ambiguity_of(*price); !problem.isEmpty()) return refuse(problem);
      std::vector<std::string> names{name};
      if (edits_all_in_name_range_ && location.name_range_size > 1 &&
          !is_one_to_many_link(location)) {
        Message range_error;
        names = expand_name_range((location.section == "domains" ? "domain:" : "") + location.key,
                                  range_error);
      }
      return set_price(edit, names, key, *price);
    };
    QLineEdit* const field =
        make_line_edit({location.section, location.key, "cost", key}, label,
                       to_qstring(price_of(topology, component.name, key)), {}, write);
    field->setPlaceholderText(
        (is_purchase ? tr("%1, paid once") : tr("%1 per month")).arg(to_qstring(currency)));
    add_labelled_row(label, field);
  }
}

/// Offers the racks and sites to a component, and the sites to a rack.
void ShortPropertyForm::add_location_row(const TopologyComponent& component) {
  const Topology& topology = document_.displayed_topology();
  const std::string current =
      component.failure_domains.empty()
          ? ""
          : topology.components[component.failure_domains[0]].declared_name();
  Choices choices{{tr("none"), ""}};
  bool has_only_racks = true;
  for (const TopologyComponent& domain : topology.components) {
    if (!domain.has_network_role(NetworkRole::domain)) continue;
    const std::string name = domain.declared_name();
    if (is_rack(component) && is_rack(domain) && name != current) continue;
    choices.push_back({to_qstring(name), name});
    has_only_racks = has_only_racks && is_rack(domain);
  }
  if (choices.size() == 1) return;
  add_choice_row(has_only_racks ? tr("Rack") : tr("Location"), "location", choices, current,
                 [name = component.name](EditableDocument& edit, const std::string& domain) {
                   return move_to_domain(edit, name, domain);
                 });
}

void ShortPropertyForm::add_membership_row(std::size_t c) {
  const Topology& topology = document_.displayed_topology();
  if (topology.components[c].has_network_role(NetworkRole::forwarder)) return;
  Choices choices{{tr("none"), ""}};
  std::vector<std::string> current_groups;
  for (const TopologyGroup& group : topology.groups) {
    const std::string& name = group.declared_name();
    if (choices.back().value != name) choices.push_back({to_qstring(name), name});
    if (contains(group.members, ComponentOrGroupRef{false, c})) add_unique(current_groups, name);
    if (group.members_across_shards() == std::vector{ComponentOrGroupRef{false, c}}) return;
  }
  if (choices.size() == 1 || current_groups.size() > 1) return;
  add_choice_row(
      tr("Group"), "group", choices, current_groups.empty() ? "" : current_groups.front(),
      [name = topology.components[c].name](EditableDocument& edit, const std::string& group) {
        return move_to_group(edit, name, group);
      });
}

void ShortPropertyForm::add_name_range_scope_row(const YamlEntryLocation& location) {
  auto* title = new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::muted_text);
  title->setText(tr("Apply changes to"));
  add_full_width_widget(title, kSpacing);
  auto* scope_buttons = new QWidget;
  scope_buttons->setLayout(new FlowLayout(0));
  for (const bool whole_range : {true, false}) {
    QPushButton* const button = make_button(ButtonRole::toggle, whole_range ? "to-all" : "to-one");
    button->setText(whole_range ? tr("all %1 instances").arg(location.name_range_size)
                                : tr("this one only"));
    button->setAutoExclusive(true);
    button->setChecked(whole_range == edits_all_in_name_range_);
    scope_buttons->layout()->addWidget(button);
    connect(button, &QPushButton::clicked, this,
            [this, whole_range] { edits_all_in_name_range_ = whole_range; });
  }
  add_full_width_widget(scope_buttons, 0);
}

void ShortPropertyForm::add_component_buttons(std::size_t c) {
  const Topology& topology = document_.displayed_topology();
  if (can_be_cloned(topology.components[c])) {
    connect(add_button(tr("Make redundant"), "double"), &QPushButton::clicked, this,
            &ShortPropertyForm::clone_requested);
  }
  const ComponentOrGroupRef member{false, c};
  const auto group = std::ranges::find_if(topology.groups, [&](const TopologyGroup& g) {
    return can_choose_primary(g) && g.members.front() != member && contains(g.members, member);
  });
  if (group == topology.groups.end()) return;
  const QString label =
      group->policy->uses_replication_streams ? tr("Make primary") : tr("Make active");
  connect(add_button(label, "make-primary"), &QPushButton::clicked, this,
          [this, label, group_name = group->name, name = topology.components[c].name] {
            apply_form_edit(label, [&](EditableDocument& edit) {
              return make_primary(edit, group_name, name);
            });
          });
}

void ShortPropertyForm::add_component_rows(std::size_t c, const YamlEntryLocation& location) {
  const TopologyComponent& component = document_.displayed_topology().components[c];
  const bool is_single = selected_names_.size() == 1;
  add_title(to_qstring(is_single ? component.declared_name() : location.key),
            component.kind == nullptr ? QString()
            : component.has_network_role(NetworkRole::domain)
                ? tr("failure domain")
                : translate_text(component.kind->schema.name).replace('_', ' '));
  if (component.has_network_role(NetworkRole::client) || !component.source) return;
  if (is_single && (component.is_network_node() || is_rack(component))) add_location_row(component);
  if (is_single && component.is_network_node()) add_membership_row(c);
  if (component.has_network_role(NetworkRole::end_point)) {
    add_value_row({location.section, location.key, "capacity"}, component.source.get(),
                  tr("e.g. 250/s"));
  }
  if (component.source->is_explicit("ride_through"))
    add_value_row({location.section, location.key, "ride_through"}, component.source.get(), {});
  add_failure_rows(component, {location.section, location.key});
  add_price_rows(component, location);
  if (!is_single) return;
  if (location.name_range_size > 1) add_name_range_scope_row(location);
  add_component_buttons(c);
}

/// Returns the group that is selected by name, or the only one whose members are all selected.
const TopologyGroup* ShortPropertyForm::selected_group() const {
  const Topology& topology = document_.displayed_topology();
  // An arrow that stands for all the replication in a group is named "group→…".
  const QString single_name = selected_names_.size() == 1
                                  ? selected_names_.front().section(QChar(0x2192), 0, 0)
                                  : QString();
  const TopologyGroup* found = nullptr;
  for (const TopologyGroup& group : topology.groups) {
    if (single_name == to_qstring(group.declared_name())) return &group;
    const std::vector<ComponentOrGroupRef>& members = group.members_across_shards();
    const auto is_selected = [&](ComponentOrGroupRef member) {
      return selected_names_.contains(to_qstring(topology.name_of(member)));
    };
    if (members.size() < 2 || !std::ranges::all_of(members, is_selected)) continue;
    if (found != nullptr) return nullptr;
    found = &group;
  }
  return found;
}

std::optional<QString> ShortPropertyForm::add_rows_of_selection() {
  const Topology& topology = document_.displayed_topology();
  const YamlValue& root = document_.load_result().root;
  if (!document_.is_valid_yaml()) {
    add_title(tr("The text has a syntax error"),
              tr("Correct it in the YAML tab to edit the design here."));
    return std::nullopt;
  }
  if (const std::optional<ReplicaFeed> feed = selected_feed()) {
    add_stream_rows(*feed);
    return to_qstring(feed->group->declared_name());
  }
  const std::string name = to_utf8(selected_names_.value(0));
  const auto location = selected_names_.isEmpty() ? std::nullopt : locate_entry(root, name);
  const auto component = std::ranges::find(topology.components, name, &TopologyComponent::name);
  const auto is_in_same_entry = [&](const QString& other) {
    return locate_entry(root, to_utf8(other)).value_or(YamlEntryLocation{}).key == location->key;
  };
  const bool is_one_entry =
      location && (selected_names_.size() == 1 ||
                   (is_in_same_entry(selected_names_.back()) &&
                    std::cmp_equal(selected_names_.size(), location->name_range_size)));
  if (is_one_entry && component != topology.components.end()) {
    add_component_rows(static_cast<std::size_t>(component - topology.components.begin()),
                       *location);
    return selected_names_.back();
  }
  const TopologyGroup* const group = selected_group();
  if (const auto entry =
          group != nullptr ? locate_entry(root, group->declared_name()) : std::nullopt) {
    add_group_rows(*group, {entry->section, entry->key});
    return to_qstring(group->declared_name());
  }
  if (location && !is_one_entry) {
    add_title(tr("%1 selected").arg(selected_names_.size()),
              tr("Use All properties to edit them together."));
    return selected_names_.back();
  }
  add_service_rows();
  if (std::ranges::none_of(topology.services, &TopologyService::has_workload)) return std::nullopt;
  return QString();
}

void ShortPropertyForm::rebuild() {
  needs_rebuild_ = !isVisible();
  if (needs_rebuild_) return;
  auto* form = new QWidget;
  grid_ = new QGridLayout(form);
  grid_->setContentsMargins(2 * kSpacing, 2 * kSpacing, 2 * kSpacing, kSpacing);
  grid_->setSpacing(kSpacing);
  grid_->setColumnStretch(1, 1);
  grid_->setColumnStretch(2, 1);
  auto* button_row = new QWidget;
  buttons_ = new FlowLayout(kSpacing);
  button_row->setLayout(buttons_);
  const std::optional<QString> element = add_rows_of_selection();
  if (element && document_.validated_topology()) {
    QPushButton* const button = add_button(tr("What if…"), "what-if");
    button->setProperty(kPathProperty, QStringList{*element});
    connect(button, &QPushButton::clicked, this, [this, button, name = *element] {
      Q_EMIT what_if_requested(name, button->mapToGlobal(button->rect().bottomLeft()));
    });
  }
  grid_->setRowMinimumHeight(grid_->rowCount(), kSpacing / 2);
  add_full_width_widget(button_row, 0);
  grid_->setRowStretch(grid_->rowCount(), 1);
  update_or_replace_form(form);
}

/// Shows `form`, but keeps the existing widgets if only values differ: leaving a field rebuilds the
/// form, and that must not destroy the next field or button that the user is already using.
void ShortPropertyForm::update_or_replace_form(QWidget* form) {
  if (widget() == nullptr ||
      form_structure_signature(*widget()) != form_structure_signature(*form)) {
    return replace_form(form);
  }
  const QList<QLineEdit*> fields = widget()->findChildren<QLineEdit*>();
  const QList<QLineEdit*> new_fields = form->findChildren<QLineEdit*>();
  for (qsizetype i = 0; i < fields.size(); ++i) {
    static_cast<SourceOnFocusLineEdit*>(fields[i])->update_from(
        *static_cast<SourceOnFocusLineEdit*>(new_fields[i]));
  }
  const QList<QLabel*> notes = widget()->findChildren<QLabel*>(kNoteName);
  const QList<QLabel*> new_notes = form->findChildren<QLabel*>(kNoteName);
  for (qsizetype i = 0; i < notes.size(); ++i) {
    notes[i]->setText(new_notes[i]->text());
    notes[i]->setToolTip(new_notes[i]->toolTip());
    notes[i]->setVisible(!notes[i]->text().isEmpty());
  }
  delete form;
}

/// Installs `form`. If the old form had focus, focuses the new widget with the same name.
void ShortPropertyForm::replace_form(QWidget* form) {
  const auto focus_key = [](const QWidget* w) { return w->objectName() + w->accessibleName(); };
  const QWidget* const focused = window()->focusWidget();
  const bool had_focus = widget() != nullptr && widget()->isAncestorOf(focused);
  const QString focused_name = had_focus ? focus_key(focused) : QString();
  if (had_focus) setFocus();
  // Delete the old form later: one of its fields may be emitting a signal right now.
  if (QWidget* const old_form = takeWidget()) old_form->deleteLater();
  setWidget(form);
  QWidget* previous = this;
  for (QWidget* const control : form_widgets(*form)) {
    if ((control->focusPolicy() & Qt::TabFocus) == 0) continue;
    setTabOrder(previous, control);
    previous = control;
    if (had_focus && focus_key(control) == focused_name) control->setFocus(Qt::TabFocusReason);
  }
}

bool ShortPropertyForm::focus_field(const KeyPath& path) {
  if (widget() == nullptr) return false;
  for (QLineEdit* const field : widget()->findChildren<QLineEdit*>()) {
    if (field->property(kPathProperty).toStringList() != to_string_list(path)) continue;
    field->setFocus(Qt::TabFocusReason);
    ensureWidgetVisible(field);
    return true;
  }
  return false;
}

void ShortPropertyForm::focus_first_field() {
  setFocus();
  if (widget() == nullptr) return;
  const QList<QWidget*> widgets = form_widgets(*widget());
  const auto first = std::ranges::find_if(
      widgets, [](const QWidget* w) { return (w->focusPolicy() & Qt::TabFocus) != 0; });
  if (first != widgets.end()) (*first)->setFocus(Qt::TabFocusReason);
}

}  // namespace nines::gui
