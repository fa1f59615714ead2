#include "gui/forms/brief_form.hpp"

#include <algorithm>
#include <utility>

#include <QComboBox>
#include <QEvent>
#include <QLineEdit>
#include <QWheelEvent>

#include "engine/base/lists.hpp"
#include "gui/diagram/diagram.hpp"
#include "gui/editing/building.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/style.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

/// Shows the mean of a law, and while it is edited the law as it is written.
class Field final : public QLineEdit {
 public:
  Field(const QString& written, const QString& shown) {
    set_value(written, shown);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  }

  /// Takes the value of another field, unless the user is typing in this one.
  void update_from(const Field& other) {
    setPlaceholderText(other.placeholderText());
    if (!isModified()) set_value(other.written_, other.shown_);
  }

 protected:
  void focusInEvent(QFocusEvent* event) override {
    if (!isModified()) setText(written_);
    QLineEdit::focusInEvent(event);
  }
  void focusOutEvent(QFocusEvent* event) override {
    QLineEdit::focusOutEvent(event);
    if (!isModified()) setText(shown_);
  }

 private:
  void set_value(const QString& written, const QString& shown) {
    written_ = written;
    shown_ = shown;
    setToolTip(written);
    const QString& wanted = hasFocus() ? written : shown;
    if (text() == wanted) return;  // keeps the selection
    setText(wanted);
    if (!hasFocus()) setCursorPosition(0);
  }

  QString written_;
  QString shown_;
};

/// The wheel scrolls the form, and moves no server.
class Choice final : public QComboBox {
 protected:
  void wheelEvent(QWheelEvent* event) override { event->ignore(); }
};

constexpr const char* kPathProperty = "path";

/// Returns the widgets of a form, in the order in which they were added.
QList<QWidget*> widgets_of(const QWidget& form) {
  QList<QWidget*> all = form.findChildren<QWidget*>();
  all.removeIf([&](const QWidget* widget) { return widget->window() != form.window(); });  // popups
  return all;
}

/// Returns all that distinguishes the widgets of two forms, except the values in their fields.
QStringList structure_of(const QWidget& form) {
  QStringList structure;
  for (const QWidget* widget : widgets_of(form)) {
    structure << widget->objectName() << widget->accessibleName()
              << widget->property(kPathProperty).toStringList()
              << widget->property("checked").toString();
    if (const auto* box = qobject_cast<const QComboBox*>(widget)) {
      for (int i = 0; i < box->count(); ++i) structure << box->itemText(i);
      structure << box->currentText();
    } else if (qobject_cast<const QLineEdit*>(widget) == nullptr) {
      structure << widget->property("text").toString();
    }
  }
  return structure;
}

/// The first of these keys that a failure mode has.
std::string key_among(const Settings& mode, std::initializer_list<const char*> keys) {
  const auto at = std::ranges::find_if(keys, [&](const char* key) { return mode.given(key); });
  return at == keys.end() ? *keys.begin() : *at;
}

QString mean_of(const Settings& mode, const std::string& key) {
  if (!mode.given(key)) return {};
  const Setting& setting = mode.at(key);
  const auto* const law = std::get_if<LawPtr>(&setting.value);
  if (law == nullptr || !*law)
    return key.starts_with("mtt") ? text(setting.text) : text(key + " " + setting.text);
  return duration((*law)->mean()).section(QChar(0x00A0), 0, speaks_korean() ? 0 : 1);
}

}  // namespace

BriefForm::BriefForm(Document& document) : document_(document) {
  setObjectName("brief");
  setWidgetResizable(true);
  setFrameShape(QFrame::NoFrame);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  connect(&document_, &Document::changed, this, &BriefForm::rebuild);
}

void BriefForm::show_things(const QStringList& names) {
  if (names == things_) return;
  commit();
  things_ = names;
  applies_to_all_ = true;
  rebuild();
}

void BriefForm::commit() {
  const QList<QLineEdit*> fields = findChildren<QLineEdit*>();
  const auto open = std::ranges::find_if(fields, &QLineEdit::isModified);
  if (open != fields.end()) Q_EMIT(*open)->editingFinished();
}

void BriefForm::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) rebuild();
  QScrollArea::changeEvent(event);
}

void BriefForm::showEvent(QShowEvent* event) {
  if (is_old_) rebuild();
  QScrollArea::showEvent(event);
}

void BriefForm::write(KeyPath path, const QString& value) {
  const std::string thing = utf8(things_.value(0));
  document_.change(tr("Set %1").arg(text(path.back())), [&](DocumentEdit& edit) {
    if (!applies_to_all_ && set_apart(edit, thing)) path[1] = utf8(plain_name(thing));
    return value.isEmpty()
               ? edit.find(path) == nullptr || edit.erase(path)
               : edit.set(path, value.startsWith('{') ? utf8(value) : yaml_text(utf8(value), true));
  });
}

void BriefForm::add_wide(QWidget* widget, int above) {
  widget->setContentsMargins(0, above, 0, 0);
  grid_->addWidget(widget, grid_->rowCount(), 0, 1, 3);
}

void BriefForm::add_title(const QString& title, const QString& note) {
  for (Caption* const caption : {new Caption(TypeSize::room, Weight::bold),
                                 new Caption(TypeSize::note, Weight::usual, &Theme::faint)}) {
    caption->setText(grid_->count() == 0 ? title : note);
    caption->setWordWrap(true);
    add_wide(caption, 0);
  }
}

void BriefForm::add_labelled(const QString& label, QWidget* field) {
  auto* caption = new Caption(TypeSize::text, Weight::usual, &Theme::faint);
  caption->setText(label);
  const int row = grid_->rowCount();
  grid_->addWidget(caption, row, 0);
  grid_->addWidget(field, row, 1, 1, 2);
}

QWidget* BriefForm::make_field(const KeyPath& path, const QString& name, const QString& written,
                               const QString& shown) {
  auto* field = new Field(written, shown.isEmpty() ? written : shown);
  field->setAccessibleName(name);
  QStringList keys;
  for (const std::string& key : path) keys << text(key);
  field->setProperty(kPathProperty, keys);
  connect(field, &QLineEdit::editingFinished, this, [this, field, path] {
    if (!field->isModified()) return;
    field->setModified(false);
    write(path, field->text().trimmed());
  });
  return field;
}

void BriefForm::add_value(const QString& label, const KeyPath& path, const Settings* settings,
                          const QString& example) {
  const bool is_given = settings != nullptr && settings->given(path.back());
  const Node* const written = find_node(document_.loaded().root, path);
  auto* field = static_cast<QLineEdit*>(make_field(path, label,
                                                   text(written != nullptr ? written->text
                                                        : is_given ? settings->at(path.back()).text
                                                                   : "")));
  field->setPlaceholderText(example);
  add_labelled(label, field);
}

void BriefForm::add_choice(const QString& label, const QStringList& names, const QString& chosen,
                           bool (*put)(DocumentEdit&, const std::string&, const std::string&)) {
  if (names.isEmpty()) return;
  auto* box = new Choice;
  box->setAccessibleName(label);
  box->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  box->addItem(tr("none"));
  box->addItems(names);
  box->setCurrentIndex(static_cast<int>(names.indexOf(chosen)) + 1);
  connect(box, &QComboBox::currentIndexChanged, this, [this, names, put](int row) {
    const std::string thing = utf8(things_.front());
    document_.change(tr("Move"), [&](DocumentEdit& edit) {
      return put(edit, thing, utf8(names.value(row - 1)));
    });
  });
  add_labelled(label, box);
}

void BriefForm::add_service() {
  const Topology& topology = document_.shown();
  if (topology.services.empty())
    return add_title(tr("Nothing is selected"), tr("Click a part to see what breaks in it."));
  const TopologyService& service = topology.services.front();
  add_title(text(service.name), tr("service"));
  const Settings* const workload =
      service.settings.has("workload") ? &service.settings.record("workload") : nullptr;
  add_value(tr("Reads"), {"services", service.name, "workload", "reads"}, workload,
            tr("such as 400/s"));
  add_value(tr("Writes"), {"services", service.name, "workload", "writes"}, workload,
            tr("such as 20/s"));
  add_value(tr("Objective"),
            service.objectives().availability
                ? KeyPath{"services", service.name, "objectives", "availability"}
                : KeyPath{"objectives", "availability"},
            nullptr, tr("such as 99.9 %"));
}

void BriefForm::add_group(const TopologyGroup& group, const KeyPath& path) {
  add_title(text(group.whole_name()), note_on(group));
  const bool has_need =
      group.policy != nullptr &&
      std::ranges::count(group.policy->record.parameters, "need", &Parameter::key) > 0;
  if (has_need) add_value(tr("Needed"), {path[0], path[1], "need"}, &group.settings, "1");
  if (group.settings.has("takeover")) {
    add_value(tr("Takeover"), {path[0], path[1], "takeover"}, &group.settings,
              text(group.settings.at("takeover").text));
  }
}

void BriefForm::add_failures(const TopologyComponent& component, const KeyPath& path) {
  auto* title = new Caption(TypeSize::text, Weight::bold);
  title->setText(component.failures().empty() ? tr("It never fails") : tr("What breaks"));
  add_wide(title, kSpace);
  const int head = grid_->rowCount();
  for (int column = 1; column <= 2 && !component.failures().empty(); ++column) {
    auto* caption = new Caption(TypeSize::note, Weight::usual, &Theme::faint);
    caption->setText(column == 1 ? tr("once in") : tr("repaired in"));
    grid_->addWidget(caption, head, column);
  }
  for (const Entry& mode : component.failures()) {
    const int row = grid_->rowCount();
    auto* name = new Caption(TypeSize::text);
    name->setText(text(mode.name.name));
    grid_->addWidget(name, row, 0);
    int column = 1;
    for (const std::string& key :
         {key_among(mode.settings, {"mttf", "time_to_failure", "afr", "fit", "availability"}),
          key_among(mode.settings, {"mttr", "time_to_repair"})}) {
      const QString written =
          mode.settings.given(key) ? text(mode.settings.at(key).text) : QString();
      grid_->addWidget(
          make_field({path[0], path[1], "failures", mode.name.name, key},
                     text(mode.name.name + " " + key), written, mean_of(mode.settings, key)),
          row, column++);
    }
  }
  QPushButton* const add = make_button(ButtonRole::link, "add-failure");
  add->setText(tr("Add a failure"));
  grid_->addWidget(add, grid_->rowCount(), 0, 1, 3, Qt::AlignLeft);
  std::string name = component.is(Part::domain) ? "power" : "hardware";
  const auto is_taken = [&](const Entry& mode) { return mode.name.name == name; };
  for (int number = 2; std::ranges::any_of(component.failures(), is_taken); ++number)
    name = "failure-" + std::to_string(number);
  connect(add, &QPushButton::clicked, this,
          [this, own = KeyPath{path[0], path[1], "failures", name}] {
            write(own, "{mttf: 3y, mttr: 4h}");
          });
}

void BriefForm::add_component(std::size_t c, const WrittenAt& at) {
  const Topology& topology = document_.shown();
  const TopologyComponent& component = topology.components[c];
  add_title(
      things_.size() > 1 ? text(at.key) : text(component.own_name()),
      component.kind == nullptr ? QString() : told(component.kind->record.name).replace('_', ' '));
  if (component.is(Part::client) || !component.settings) return;
  if (component.in_graph() && things_.size() == 1) {
    QStringList domains;
    for (const TopologyComponent& other : topology.components) {
      if (other.is(Part::domain)) domains << text(other.own_name());
    }
    add_choice(tr("Rack"), domains,
               component.domains.empty()
                   ? QString()
                   : text(topology.components[component.domains[0]].own_name()),
               move_to_domain);
    QStringList groups;
    QStringList own;
    bool is_alone = false;
    for (const TopologyGroup& group : topology.groups) {
      groups << text(group.whole_name());
      if (contains(group.members, Ref{false, c})) own << groups.back();
      is_alone = is_alone || group.all_members() == std::vector{Ref{false, c}};
    }
    groups.removeDuplicates();
    own.removeDuplicates();
    if (own.size() < 2 && !is_alone && !component.is(Part::forwarder))
      add_choice(tr("Group"), groups, own.value(0), move_to_group);
  }
  if (component.is(Part::end_point)) {
    add_value(tr("Serves"), {at.section, at.key, "capacity"}, component.settings.get(),
              tr("such as 250/s"));
  }
  add_failures(component, {at.section, at.key});
  if (at.of == 1 || things_.size() > 1) return;
  auto* title = new Caption(TypeSize::text, Weight::usual, &Theme::faint);
  title->setText(tr("A change applies to"));
  add_wide(title, kSpace);
  auto* both = new QWidget;
  both->setLayout(new FlowLayout(0));
  for (const bool to_all : {true, false}) {
    QPushButton* const button = make_button(ButtonRole::toggle, to_all ? "to-all" : "to-one");
    button->setText(to_all ? tr("all %1 alike").arg(at.of) : tr("this one only"));
    button->setAutoExclusive(true);
    button->setChecked(to_all == applies_to_all_);
    both->layout()->addWidget(button);
    connect(button, &QPushButton::clicked, this, [this, to_all] { applies_to_all_ = to_all; });
  }
  add_wide(both, 0);
}

void BriefForm::rebuild() {
  is_old_ = !isVisible();
  if (is_old_) return;
  auto* form = new QWidget;
  grid_ = new QGridLayout(form);
  grid_->setContentsMargins(2 * kSpace, 2 * kSpace, 2 * kSpace, kSpace);
  grid_->setSpacing(kSpace);
  grid_->setColumnStretch(1, 1);
  grid_->setColumnStretch(2, 1);
  const Topology& topology = document_.shown();
  const std::string name = utf8(things_.value(0));
  const auto at = things_.isEmpty() ? std::nullopt : written_at(document_.loaded().root, name);
  const auto component = std::ranges::find(topology.components, name, &TopologyComponent::name);
  const auto group = std::ranges::find(topology.groups, name, &TopologyGroup::whole_name);
  const auto is_alike = [&](const QString& other) {
    return written_at(document_.loaded().root, utf8(other)).value_or(WrittenAt{}).key == at->key;
  };
  if (at && things_.size() > 1 &&
      !(is_alike(things_.back()) && std::cmp_equal(things_.size(), at->of))) {
    add_title(tr("%1 things").arg(things_.size()),
              tr("Under All properties a value is written to all of them."));
  } else if (at && component != topology.components.end()) {
    add_component(static_cast<std::size_t>(component - topology.components.begin()), *at);
  } else if (at && group != topology.groups.end()) {
    add_group(*group, {at->section, at->key});
  } else {
    add_service();
  }
  grid_->setRowMinimumHeight(grid_->rowCount(), kSpace);
  if (at && things_.size() == 1 && component != topology.components.end() &&
      can_be_doubled(*component)) {
    QPushButton* const twin = make_button(ButtonRole::usual, "double");
    twin->setText(tr("Double this part"));
    grid_->addWidget(twin, grid_->rowCount(), 0, 1, 3, Qt::AlignLeft);
    connect(twin, &QPushButton::clicked, this, &BriefForm::twin_asked);
  }
  if (document_.topology() &&
      (at || std::ranges::any_of(topology.services, &TopologyService::has_workload))) {
    QPushButton* const what_if = make_button(ButtonRole::usual, "what-if");
    what_if->setText(tr("What if…"));
    grid_->addWidget(what_if, grid_->rowCount(), 0, 1, 3, Qt::AlignLeft);
    connect(what_if, &QPushButton::clicked, this, [this, what_if] {
      Q_EMIT what_if_asked(things_.value(things_.size() - 1),
                           what_if->mapToGlobal(what_if->rect().bottomLeft()));
    });
  }
  grid_->setRowStretch(grid_->rowCount(), 1);
  show_form(form);
}

/// Keeps the present widgets if only values differ. A change is written when its field loses the
/// focus, so the user is by then typing in the next field, or pressing a button.
void BriefForm::show_form(QWidget* form) {
  if (widget() == nullptr || structure_of(*widget()) != structure_of(*form)) {
    return replace_form(form);
  }
  const QList<QLineEdit*> fields = widget()->findChildren<QLineEdit*>();
  const QList<QLineEdit*> newer = form->findChildren<QLineEdit*>();
  for (qsizetype i = 0; i < fields.size(); ++i) {
    static_cast<Field*>(fields[i])->update_from(*static_cast<Field*>(newer[i]));
  }
  delete form;
}

/// Moves the focus to the new form's widget of the same name, if the old form had it.
void BriefForm::replace_form(QWidget* form) {
  const auto name_of = [](const QWidget* w) { return w->objectName() + w->accessibleName(); };
  const QWidget* const focused = window()->focusWidget();
  const bool had_focus = widget() != nullptr && widget()->isAncestorOf(focused);
  const QString focused_name = had_focus ? name_of(focused) : QString();
  if (had_focus) setFocus();
  // One of its fields may be emitting its change just now.
  if (QWidget* const before = takeWidget()) before->deleteLater();
  setWidget(form);
  QWidget* previous = this;
  for (QWidget* const control : widgets_of(*form)) {
    if ((control->focusPolicy() & Qt::TabFocus) == 0) continue;
    setTabOrder(previous, control);
    previous = control;
    if (had_focus && name_of(control) == focused_name) control->setFocus(Qt::TabFocusReason);
  }
}

void BriefForm::focus_first_field() {
  setFocus();
  if (widget() == nullptr) return;
  const QList<QWidget*> all = widgets_of(*widget());
  const auto first = std::ranges::find_if(
      all, [](const QWidget* w) { return (w->focusPolicy() & Qt::TabFocus) != 0; });
  if (first != all.end()) (*first)->setFocus(Qt::TabFocusReason);
}

}  // namespace nines::gui
