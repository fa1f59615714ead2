#include "gui/forms/property_sheet.hpp"

#include <algorithm>

#include <QApplication>
#include <QCoreApplication>
#include <QHeaderView>
#include <QInputDialog>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>
#include <QSplitter>
#include <QVBoxLayout>

#include "gui/charts/figures.hpp"
#include "gui/forms/form.hpp"
#include "gui/forms/value_delegate.hpp"
#include "gui/style/words.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
#include "topologies/language/check.hpp"
#include "topologies/language/law_text.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::gui {
namespace {

constexpr int kNumber = Qt::UserRole + 1;

bool is_law(const Parameter& p) { return p.type == Type::law || p.type == Type::mean; }

/// The law that a text stands for, if it does.
LawPtr law_of(const Parameter& p, const std::string& value) {
  if (p.type == Type::mean) {
    const Parsed<double> mean = parse_quantity(value, Dimension::duration);
    return mean.value && *mean.value > 0 ? exponential(*mean.value) : nullptr;
  }
  return parse_law(value,
                   [](const std::string&, std::string& why) {
                     why = "";
                     return std::optional<std::string>();
                   })
      .law;
}

const Settings* inside(const Settings* settings, const std::string& key) {
  if (settings == nullptr || !settings->has(key)) return nullptr;
  return std::get_if<Settings>(&settings->at(key).value);
}

const Settings* entry_in(const Settings* settings, const std::string& key,
                         const std::string& name) {
  if (settings == nullptr || !settings->has(key)) return nullptr;
  const auto* entries = std::get_if<std::vector<Entry>>(&settings->at(key).value);
  if (entries == nullptr) return nullptr;
  const auto at = std::find_if(entries->begin(), entries->end(),
                               [&](const Entry& e) { return e.name.name == name; });
  return at == entries->end() ? nullptr : &at->settings;
}

QString range_of(const Parameter& p) {
  const auto value = [&](double v) {
    if (p.type == Type::mean || (p.type == Type::quantity && p.dimension == Dimension::duration)) {
      return duration(v);
    }
    return quantity(v, p.type == Type::quantity && p.dimension == Dimension::fraction
                           ? Quantity::share
                           : Quantity::number);
  };
  const bool low = p.low > 0 || p.low_open || p.type == Type::count;
  const bool high = p.high < 1e300;
  if (!low && !high) return {};
  if (low && high) return QStringLiteral("%1 … %2").arg(value(p.low), value(p.high));
  if (high) return QStringLiteral("≤ %1").arg(value(p.high));
  return QStringLiteral("%1 %2").arg(p.low_open ? ">" : "≥", value(p.low));
}

/// An older form of a key is offered only beside another one, and today's form not beside any.
bool is_offered(const Parameter& p, const Record& record, const Settings* settings) {
  const std::string& today = p.today.empty() ? p.key : p.today;
  const bool is_older = std::ranges::any_of(record.parameters, [&](const Parameter& other) {
    return other.today == today && settings != nullptr && settings->given(other.key);
  });
  return is_older != p.today.empty();
}

}  // namespace

PropertySheet::PropertySheet(Document& document, QWidget* parent)
    : QWidget(parent), document_(document) {
  title_ = new QLabel;
  title_->setTextFormat(Qt::RichText);
  title_->setMargin(kSpace);
  title_->setWordWrap(true);
  tree_ = new QTreeWidget;
  tree_->setColumnCount(2);
  tree_->setObjectName("properties");
  tree_->setRootIsDecorated(true);
  tree_->setIndentation(12);
  tree_->setUniformRowHeights(true);
  tree_->setAlternatingRowColors(true);
  tree_->setFrameShape(QFrame::NoFrame);
  tree_->setEditTriggers(QAbstractItemView::DoubleClicked | QAbstractItemView::EditKeyPressed |
                         QAbstractItemView::AnyKeyPressed);
  tree_->setSelectionBehavior(QAbstractItemView::SelectItems);
  tree_->installEventFilter(this);
  tree_->setItemDelegate(new ValueDelegate(*this));
  tree_->setContextMenuPolicy(Qt::CustomContextMenu);
  help_ = new QTextBrowser;
  help_->setFrameShape(QFrame::NoFrame);
  help_->setObjectName("help");
  law_ = new ChartView;
  law_->setMinimumSize(180, 150);
  law_->hide();
  auto* below = new QSplitter(Qt::Vertical);
  below->addWidget(help_);
  below->addWidget(law_);
  auto* split = new QSplitter(Qt::Vertical);
  split->addWidget(tree_);
  split->addWidget(below);
  // A text browser asks for all the room that it can get.
  for (QWidget* widget : std::initializer_list<QWidget*>{tree_, below})
    widget->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
  split->setStretchFactor(0, 3);
  split->setStretchFactor(1, 1);
  split->setSizes({3000, 1000});
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(0);
  layout->addWidget(title_);
  layout->addWidget(split);
  connect(&document_, &Document::changed, this, &PropertySheet::rebuild);
  connect(tree_, &QTreeWidget::currentItemChanged, this,
          [this](QTreeWidgetItem* row, QTreeWidgetItem*) { explain(row); });
  connect(tree_, &QTreeWidget::itemActivated, this, [this](QTreeWidgetItem* row, int) {
    if (at(row).adds_to != nullptr) add_entry(row);
  });
  connect(tree_, &QTreeWidget::itemClicked, this, [this](QTreeWidgetItem* row, int column) {
    if (at(row).adds_to != nullptr) {
      add_entry(row);
    } else if (column == 1) {
      tree_->editItem(row, 1);
    }
  });
  connect(tree_, &QTreeWidget::customContextMenuRequested, this, [this](QPoint where) {
    QTreeWidgetItem* row = tree_->itemAt(where);
    if (row == nullptr || (written(at(row).path).isEmpty() && !differs(at(row).path))) return;
    QMenu menu(this);
    menu.addAction(tr("Take out"), this,
                   [this, path = at(row).path, name = row->text(0)] { take_out(path, name); });
    menu.exec(tree_->viewport()->mapToGlobal(where));
  });
  connect(title_, &QLabel::linkActivated, this, [this] { Q_EMIT rename_asked(thing_); });
  retranslate();
}

void PropertySheet::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) retranslate();
  if (event->type() == QEvent::PaletteChange) rebuild();
  QWidget::changeEvent(event);
}

/// By keyboard the value of a row is edited, whichever of its two cells is current.
bool PropertySheet::eventFilter(QObject* watched, QEvent* event) {
  QTreeWidgetItem* const row = tree_->currentItem();
  if (watched != tree_ || event->type() != QEvent::KeyPress || row == nullptr ||
      (row->flags() & Qt::ItemIsEditable) == 0) {
    return QWidget::eventFilter(watched, event);
  }
  const auto& press = *static_cast<QKeyEvent*>(event);
  const bool opens =
      press.key() == Qt::Key_F2 || press.key() == Qt::Key_Return || press.key() == Qt::Key_Enter;
  const bool types = !press.text().isEmpty() && press.text().front().isPrint();
  if (opens || types) tree_->setCurrentItem(row, 1);
  // Keys that an open editor ignores arrive here too.
  if (opens && tree_->indexWidget(tree_->currentIndex()) == nullptr) tree_->editItem(row, 1);
  return opens;
}

void PropertySheet::edit_adjacent(Direction direction) {
  if (tree_->currentItem() == nullptr) return;
  const bool forward = direction == Direction::next;
  QTreeWidgetItemIterator row(tree_->currentItem());
  do {
    forward ? ++row : --row;
  } while (*row != nullptr && ((*row)->flags() & Qt::ItemIsEditable) == 0);
  if (*row == nullptr) {
    tree_->setFocus();
    focusNextPrevChild(forward);
    return;
  }
  tree_->setCurrentItem(*row, 1);
  tree_->scrollToItem(*row);
  tree_->editItem(*row, 1);
}

void PropertySheet::commit() {
  // Asked itself: a window that is not the active one has no focus that its editor could lose.
  if (QWidget* editor = tree_->indexWidget(tree_->currentIndex()); editor != nullptr) {
    Q_EMIT tree_->itemDelegate()->commitData(editor);
    Q_EMIT tree_->itemDelegate()->closeEditor(editor);
  }
  QCoreApplication::sendPostedEvents(this, QEvent::MetaCall);
}

void PropertySheet::retranslate() {
  tree_->setHeaderLabels({tr("Key"), tr("Value")});
  tree_->setAccessibleName(tr("Properties"));
  help_->setAccessibleName(tr("What the key means"));
  rebuild();
}

const PropertySheet::At& PropertySheet::at(const QTreeWidgetItem* row) const {
  return rows_[static_cast<std::size_t>(row->data(0, kNumber).toInt())];
}

void PropertySheet::show_things(const QStringList& names) {
  if (names == things_) return;
  things_ = names;
  thing_ = names.value(0);
  rebuild();
}

/// Of a mixed selection the components; and where all but the first are written, each entry once.
void PropertySheet::find_others() {
  const Node& root = document_.loaded().root;
  std::vector<KeyPath> paths;
  for (const QString& name : things_) {
    const auto at = written_at(root, name.toStdString());
    paths.push_back(at ? KeyPath{at->section, at->key} : KeyPath{"", ""});
  }
  const bool components = std::any_of(paths.begin(), paths.end(),
                                      [](const KeyPath& path) { return path[0] == "components"; });
  const std::string section = components ? "components" : paths.empty() ? "" : paths.front()[0];
  others_.clear();
  QStringList things;
  for (std::size_t i = 0; i < paths.size(); ++i) {
    if (paths[i][0] != section) continue;
    things << things_[static_cast<qsizetype>(i)];
    if (std::find(others_.begin(), others_.end(), paths[i]) == others_.end()) {
      others_.push_back(paths[i]);
    }
  }
  if (!others_.empty()) others_.erase(others_.begin());
  things_ = things;
  thing_ = things.value(0);
}

std::vector<KeyPath> PropertySheet::everywhere(const KeyPath& path) const {
  std::vector<KeyPath> all{path};
  for (const KeyPath& other : others_) {
    all.push_back(path);
    std::copy(other.begin(), other.end(), all.back().begin());
  }
  return all;
}

bool PropertySheet::differs(const KeyPath& path) const {
  const std::vector<KeyPath> all = everywhere(path);
  return std::any_of(all.begin(), all.end(),
                     [&](const KeyPath& own) { return written(own) != written(path); });
}

bool PropertySheet::change(const QString& what, const KeyPath& path,
                           const std::function<bool(DocumentEdit&, const KeyPath&)>& each) {
  const std::vector<KeyPath> all = everywhere(path);
  return document_.change(what, [&](DocumentEdit& edit) {
    return std::all_of(all.begin(), all.end(), [&](const KeyPath& own) { return each(edit, own); });
  });
}

/// The value as it stands in the text; of a plain one without quotes.
QString PropertySheet::written(const KeyPath& path) const {
  const Node* node = find_node(document_.loaded().root, path);
  if (node == nullptr || node->kind == Node::Kind::null) return {};
  if (node->kind == Node::Kind::scalar) return text(node->text);
  const std::string_view all = document_.text();
  return QString::fromUtf8(all.data() + node->place.begin,
                           static_cast<int>(node->place.end - node->place.begin));
}

/// The same to be edited: a list of words in one line, parted by commas.
QString PropertySheet::in_field(const KeyPath& path) const {
  if (differs(path)) return {};
  const Node* node = find_node(document_.loaded().root, path);
  if (node == nullptr || node->kind != Node::Kind::sequence) return written(path);
  QStringList words;
  for (const Node& item : node->items) {
    if (item.kind != Node::Kind::scalar) return written(path);
    words << text(item.text);
  }
  return words.join(", ");
}

QTreeWidgetItem* PropertySheet::add_row(QTreeWidgetItem* parent, const QString& key,
                                        const At& where) {
  auto* row = parent == nullptr ? new QTreeWidgetItem(tree_) : new QTreeWidgetItem(parent);
  row->setText(0, key);
  row->setData(0, kNumber, static_cast<int>(rows_.size()));
  rows_.push_back(where);
  return row;
}

void PropertySheet::add_rows(QTreeWidgetItem* parent, const Record& record, const KeyPath& path,
                             const Settings* settings) {
  const Theme theme = theme_of(palette());
  for (const Parameter& p : record.parameters) {
    if (!p.later.empty() || p.type == Type::positions) continue;
    KeyPath own = path;
    own.push_back(p.key);
    const QString value = written(own);
    if (value.isEmpty() && !is_offered(p, record, settings)) continue;
    QTreeWidgetItem* row = add_row(parent, text(p.key), {own, &p, nullptr});
    const Setting* setting =
        settings != nullptr && settings->has(p.key) ? &settings->at(p.key) : nullptr;
    const bool is_nested = nests(p);
    if (!is_nested && differs(own)) {
      row->setText(1, tr("several values"));
      row->setForeground(1, theme.warm);
      row->setFlags(row->flags() | Qt::ItemIsEditable);
    } else if (!value.isEmpty() && !is_nested) {
      row->setText(1, in_field(own).simplified());
      row->setFlags(row->flags() | Qt::ItemIsEditable);
    } else if (!is_nested) {
      // What it is without being said: by its type, or by default.
      const bool by_type = setting != nullptr && !setting->is_default && !setting->text.empty();
      row->setText(1, by_type ? text(setting->text) : text(p.default_text));
      row->setForeground(1, by_type ? theme.accent : theme.faint);
      QFont font = row->font(1);
      font.setItalic(true);
      row->setFont(1, font);
      row->setFlags(row->flags() | Qt::ItemIsEditable);
    }
    if (!value.isEmpty()) {
      QFont font = row->font(0);
      font.setBold(true);
      row->setFont(0, font);
    }
    if (p.required && value.isEmpty() && setting == nullptr) {
      row->setText(1, tr("needed"));
      row->setForeground(1, theme.bad);
    }
    if (p.type == Type::record) {
      add_rows(row, *p.record, own, inside(settings, p.key));
    } else if (p.type == Type::choice) {
      row->setFlags(row->flags() | Qt::ItemIsEditable);
      const Settings* chosen = inside(settings, p.key);
      for (const Parameter& choice : p.record->parameters) {
        KeyPath of = own;
        of.push_back(choice.key);
        const bool given = chosen != nullptr && chosen->has(choice.key);
        if (!given && written(of).isEmpty()) continue;
        row->setText(1, text(choice.key));
        if (choice.record) add_rows(row, *choice.record, of, inside(chosen, choice.key));
      }
    } else if (p.type == Type::table || p.type == Type::list) {
      std::vector<std::string> names;
      if (settings != nullptr && settings->has(p.key)) {
        if (const auto* entries = std::get_if<std::vector<Entry>>(&settings->at(p.key).value)) {
          for (std::size_t i = 0; i < entries->size(); ++i) {
            names.push_back(p.type == Type::list ? std::to_string(i) : (*entries)[i].name.name);
          }
        }
      }
      if (const Node* node = find_node(document_.loaded().root, own)) {
        for (const auto& [key, entry] : node->entries) {
          if (std::find(names.begin(), names.end(), key.text) == names.end()) {
            names.push_back(key.text);
          }
        }
        for (std::size_t i = names.size(); i < node->items.size(); ++i) {
          names.push_back(std::to_string(i));
        }
      }
      for (const std::string& name : names) {
        KeyPath of = own;
        of.push_back(name);
        QTreeWidgetItem* entry = add_row(row, text(name), {of, nullptr, nullptr});
        bool is_number = false;
        const int number = text(name).toInt(&is_number);
        if (p.type == Type::list && is_number) entry->setText(0, QString::number(number + 1));
        add_rows(entry, *p.record, of, entry_in(settings, p.key, name));
        entry->setExpanded(true);
      }
      QTreeWidgetItem* add =
          add_row(row, tr("+ add %1").arg(told(p.record->name)), {own, &p, p.record.get()});
      add->setForeground(0, theme.accent);
      row->setText(1, names.empty() ? QString() : QString::number(names.size()));
      row->setExpanded(!names.empty());
    }
  }
}

void PropertySheet::rebuild() {
  if (rebuilding_) return;
  rebuilding_ = true;
  QStringList current;
  for (const QTreeWidgetItem* row = tree_->currentItem(); row != nullptr; row = row->parent()) {
    current.prepend(row->text(0));
  }
  const QSignalBlocker quiet(tree_);
  tree_->clear();
  rows_.clear();
  records_.clear();
  const Node& root = document_.loaded().root;
  const Topology& topology = document_.shown();
  find_others();
  const auto at = thing_.isEmpty() ? std::nullopt : written_at(root, thing_.toStdString());
  if (!at) {
    thing_.clear();
    things_.clear();
    Record record = document_record();
    std::erase_if(record.parameters, [](const Parameter& p) {
      return p.key != "title" && p.key != "objectives" && p.key != "crews" && p.key != "faults" &&
             p.key != "work" && p.key != "services" && p.key != "alerts" && p.key != "experiments";
    });
    title_->setText(QStringLiteral("<b>%1</b>").arg(tr("Topology")));
    records_.push_back(std::make_shared<const Record>(std::move(record)));
    add_rows(nullptr, *records_.back(), {}, nullptr);
  } else {
    const KeyPath path{at->section, at->key};
    const Form form = form_of(topology, at->section, things_);
    records_.push_back(form.record);
    QString title =
        QStringLiteral("<b>%1</b> &nbsp;%2 &nbsp;<a href=\"rename\" style=\"color:%4\">%3</a>")
            .arg(thing_.toHtmlEscaped().remove("domain:"), form.noun.toHtmlEscaped(), tr("rename"),
                 theme_of(palette()).accent.name());
    if (at->of > 1) {
      title += QStringLiteral("<br/><small>%1</small>")
                   .arg(tr("written as %1, for %n alike", nullptr, static_cast<int>(at->of))
                            .arg(text(at->key).toHtmlEscaped()));
    }
    if (!others_.empty()) {
      QStringList names = things_;
      for (QString& name : names) name = name.remove("domain:").toHtmlEscaped();
      title = QStringLiteral("<b>%1</b><br/><small>%2</small>")
                  .arg(names.join(", "), tr("what is written here is written to all of them"));
    }
    title_->setText(title);
    add_rows(nullptr, *form.record, path, form.settings);
  }
  // What is wrong with it, at its place.
  const Theme theme = theme_of(palette());
  for (const Diagnostic& d : document_.loaded().diagnostics) {
    const KeyPath path = path_at(root, d.place.begin);
    QTreeWidgetItem* best = nullptr;
    std::size_t length = 0;
    for (QTreeWidgetItemIterator it(tree_); *it != nullptr; ++it) {
      const At& where = this->at(*it);
      if (where.adds_to != nullptr || where.path.size() > path.size() ||
          where.path.size() <= length ||
          !std::equal(where.path.begin(), where.path.end(), path.begin())) {
        continue;
      }
      best = *it;
      length = where.path.size();
    }
    if (best == nullptr) continue;
    const QString message = told(d.message) + (d.hint.empty() ? "" : "\n" + told(d.hint));
    for (int column : {0, 1}) {
      best->setForeground(column, theme.bad);
      best->setToolTip(column, message);
    }
    if (best->text(1).isEmpty()) best->setText(1, told(d.message));
  }
  tree_->resizeColumnToContents(0);
  tree_->setColumnWidth(0, std::clamp(tree_->columnWidth(0), scaled(110), scaled(150)));
  QTreeWidgetItem* back = nullptr;
  for (int i = 0; i < current.size(); ++i) {
    QTreeWidgetItem* next = nullptr;
    const int count = back == nullptr ? tree_->topLevelItemCount() : back->childCount();
    for (int k = 0; k < count && next == nullptr; ++k) {
      QTreeWidgetItem* row = back == nullptr ? tree_->topLevelItem(k) : back->child(k);
      if (row->text(0) == current[i]) next = row;
    }
    if (next == nullptr) break;
    back = next;
  }
  if (back != nullptr) tree_->setCurrentItem(back, 1, QItemSelectionModel::NoUpdate);
  explain(back);
  rebuilding_ = false;
}

QTreeWidgetItem* PropertySheet::row(const QStringList& keys) const {
  QTreeWidgetItem* row = nullptr;
  for (const QString& key : keys) {
    QTreeWidgetItem* next = nullptr;
    const int count = row == nullptr ? tree_->topLevelItemCount() : row->childCount();
    for (int k = 0; k < count && next == nullptr; ++k) {
      QTreeWidgetItem* child = row == nullptr ? tree_->topLevelItem(k) : row->child(k);
      if (child->text(0) == key) next = child;
    }
    if (next == nullptr) return nullptr;
    row = next;
  }
  return row;
}

void PropertySheet::set_value(QTreeWidgetItem* row, const QString& value) {
  const At where = at(row);
  if (where.parameter != nullptr) write(where.path, where.parameter->type, value);
}

void PropertySheet::write(const KeyPath& path, Type type, const QString& value) {
  if (value == in_field(path) && !differs(path)) return;
  std::string by = value.toStdString();
  const QString key = text(path.back());
  const bool many = type == Type::names || type == Type::bundles || type == Type::numbers;
  if (by.empty()) {
    take_out(path, key);
    return;
  }
  // What is chosen already keeps its settings.
  const auto keeps = [type, chosen = by](const Node* now) {
    return type == Type::choice && now != nullptr &&
           (now->text == chosen || now->find(chosen) != nullptr);
  };
  if (type == Type::choice) {
    by = "{" + by + ": {}}";
  } else if (many && (by.front() == '[' || by.front() == '{')) {
    // As it is: a list in YAML.
  } else if (many && by.find(',') != std::string::npos) {
    std::vector<std::string> items;
    for (const QString& item : value.split(',', Qt::SkipEmptyParts)) {
      items.push_back(item.trimmed().toStdString());
    }
    by = yaml_list(items);
  } else {
    by = yaml_text(by, true);
  }
  change(tr("Set %1").arg(key), path, [&](DocumentEdit& edit, const KeyPath& own) {
    return keeps(edit.find(own)) || edit.set(own, by);
  });
}

void PropertySheet::add_entry(QTreeWidgetItem* row) {
  const At where = at(row);
  if (where.parameter->type == Type::list) {
    change(tr("Add %1").arg(told(where.adds_to->name)), where.path,
           [](DocumentEdit& edit, const KeyPath& own) { return edit.append(own, "{}"); });
    return;
  }
  bool yes = false;
  const QString name = QInputDialog::getText(this, tr("Add %1").arg(told(where.adds_to->name)),
                                             tr("Its name:"), QLineEdit::Normal, {}, &yes)
                           .trimmed();
  if (!yes || name.isEmpty()) return;
  if (const std::string why = why_no_name({}, name.toStdString()); !why.empty()) {
    help_->setHtml(told(why).toHtmlEscaped());
    return;
  }
  KeyPath path = where.path;
  path.push_back(name.toStdString());
  const std::vector<KeyPath> all = everywhere(path);
  const auto is_there = [&](const KeyPath& own) {
    return find_node(document_.loaded().root, own) != nullptr;
  };
  if (std::all_of(all.begin(), all.end(), is_there)) {
    help_->setHtml(tr("There is a %1 already.").arg(name.toHtmlEscaped()));
    return;
  }
  // A failure mode needs two figures: ones to begin with.
  const bool failure = where.adds_to->name == "failure mode";
  change(tr("Add %1").arg(name), path, [&](DocumentEdit& edit, const KeyPath& own) {
    return edit.find(own) != nullptr || edit.set(own, failure ? "{mttf: 1y, mttr: 4h}" : "{}");
  });
}

void PropertySheet::take_out(const KeyPath& path, const QString& name) {
  const Node& root = document_.loaded().root;
  change(tr("Take out %1").arg(name), path, [&](DocumentEdit& edit, const KeyPath& own) {
    return find_node(root, own) == nullptr || edit.erase(own);
  });
}

void PropertySheet::explain(QTreeWidgetItem* row) {
  const At* where = row == nullptr ? nullptr : &at(row);
  const Parameter* p = where == nullptr ? nullptr : where->parameter;
  if (p == nullptr) {
    help_->setHtml(row == nullptr ? tr("Select a row to read what it means.") : QString());
    law_->hide();
    return;
  }
  QString html = QStringLiteral("<p><b>%1</b></p><p>%2</p><p>")
                     .arg(text(p->key), told(p->help).toHtmlEscaped());
  if (!nests(*p)) html += told(expected_of(*p)).toHtmlEscaped();
  if (p->type == Type::quantity || p->type == Type::mean || p->type == Type::law) {
    const Dimension dimension = p->type == Type::quantity ? p->dimension : Dimension::duration;
    const std::string_view examples = examples_of(dimension);
    html += ": " + QString::fromUtf8(examples.data(), static_cast<int>(examples.size()));
  }
  const QString range = range_of(*p);
  if (!range.isEmpty()) html += "<br/>" + range.toHtmlEscaped();
  if (!p->default_text.empty()) {
    html += "<br/>" + tr("by default %1: %2")
                          .arg(text(p->default_text).toHtmlEscaped(),
                               told(p->default_source).toHtmlEscaped());
  }
  if (!row->toolTip(1).isEmpty()) {
    html += QStringLiteral("</p><p style=\"color:%1\">%2")
                .arg(theme_of(palette()).bad.name(), row->toolTip(1).toHtmlEscaped());
  }
  help_->setHtml(html + "</p>");
  const LawPtr law =
      is_law(*p) && !row->text(1).isEmpty() ? law_of(*p, row->text(1).toStdString()) : nullptr;
  law_->setVisible(law != nullptr);
  if (!law) return;
  Chart chart = law_chart(*law);
  chart.title = row->text(1).toStdString();
  law_->show_chart(chart);
}

}  // namespace nines::gui
