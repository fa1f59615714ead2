#include "gui/window/tables.hpp"

#include <QHeaderView>
#include <QPushButton>
#include <QScopedValueRollback>

#include "gui/document/problem_text.hpp"
#include "gui/results/estimates_table.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {
namespace {

QTableWidget& make_read_only_table(const QString& object_name, int columns) {
  QTableWidget* const table = make_table(object_name, columns);
  table->setSelectionMode(QAbstractItemView::SingleSelection);
  table->setEditTriggers(QAbstractItemView::NoEditTriggers);
  return *table;
}

}  // namespace

ProblemsTable::ProblemsTable(const Document& document, Problems& problems)
    : table(make_read_only_table("problems", 3)), document_(document), problems_(problems) {
  table.horizontalHeader()->setSectionResizeMode(1, QHeaderView::Stretch);
  connect(&problems_, &Problems::changed, this, &ProblemsTable::update);
}

void ProblemsTable::retranslate() {
  table.setHorizontalHeaderLabels({tr("line"), tr("problem"), QString()});
  table.setAccessibleName(tr("Problems"));
  update();
}

void ProblemsTable::update() {
  const std::vector<Diagnostic>& diagnostics = problems_.diagnostics();
  table.setRowCount(static_cast<int>(diagnostics.size()));
  for (std::size_t i = 0; i < diagnostics.size(); ++i) {
    const int row = static_cast<int>(i);
    const auto position = document_.load_result().source.position(diagnostics[i].span.begin);
    table.setItem(row, 0, make_cell(QString::number(position.line)));
    const QString hint = problems_.hint(i);
    table.setItem(row, 1, make_cell(problems_.message(i) + (hint.isEmpty() ? "" : "\n" + hint)));
    constexpr std::size_t kMaxFixButtons = 50;
    if (problems_.is_searching_for_fixes() || i >= kMaxFixButtons) {
      table.removeCellWidget(row, 2);
      continue;
    }
    QPushButton* const button = make_button(ButtonRole::link);
    button->setText(problems_.fix_button_label(i).replace("&", "&&"));
    connect(button, &QPushButton::clicked, this,
            [this, i, button] { problems_.apply_fix(i, *button); });
    table.setCellWidget(row, 2, button);
  }
  table.resizeColumnToContents(0);
  table.resizeColumnToContents(2);
  table.verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
  Q_EMIT updated();
}

Outline::Outline(const Document& document)
    : table(make_read_only_table("outline", 4)), document_(document) {
  table.horizontalHeader()->setStretchLastSection(true);
  connect(&document_, &Document::changed, this, &Outline::update);
  connect(&table, &QTableWidget::currentCellChanged, this, [this](int row) {
    if (is_syncing_selection_ || row < 0 || table.item(row, 1) == nullptr) return;
    const QScopedValueRollback syncing(is_syncing_selection_, true);
    Q_EMIT element_selected(element_in(row));
  });
  connect(&table, &QTableWidget::cellActivated, this,
          [this](int row) { Q_EMIT element_activated(element_in(row)); });
}

void Outline::retranslate() {
  table.setHorizontalHeaderLabels({tr("kind"), tr("name"), tr("related to"), tr("problems")});
  table.setAccessibleName(tr("Outline: a table of all elements"));
  update();
}

QString Outline::element_in(int row) const {
  return table.item(row, 1)->data(Qt::UserRole).toString();
}

void Outline::show_element(const QString& name) {
  if (is_syncing_selection_) return;
  const QScopedValueRollback syncing(is_syncing_selection_, true);
  for (int row = 0; row < table.rowCount(); ++row) {
    if (element_in(row) == name) table.setCurrentCell(row, 1);
  }
}

std::vector<Outline::Row> Outline::list_rows() const {
  const Topology& topology = document_.displayed_topology();
  std::vector<Row> rows;
  for (const TopologyComponent& c : topology.components) {
    QStringList related;
    for (const std::size_t d : c.failure_domains)
      related << display_name(topology.components[d].name);
    for (const std::size_t end : c.link_end_components)
      related << to_qstring(topology.components[end].name);
    rows.push_back({c.kind == nullptr ? tr("component")
                                      : translate_text(c.kind->schema.name).replace('_', ' '),
                    display_name(c.name), related.join(", "), to_qstring(c.name)});
  }
  for (const TopologyGroup& g : topology.groups) {
    QStringList related;
    for (const ComponentOrGroupRef ref : g.members) related << to_qstring(topology.name_of(ref));
    rows.push_back({tr("group"), to_qstring(g.name), related.join(", "), to_qstring(g.name)});
  }
  for (const TopologyService& s : topology.services) {
    QStringList related;
    for (const RequestPath& path : s.paths) {
      for (const std::size_t g : path.groups()) related << to_qstring(topology.groups[g].name);
    }
    related.removeDuplicates();
    rows.push_back({tr("service"), to_qstring(s.name), related.join(" → "), to_qstring(s.name)});
  }
  for (const PlannedWork& w : topology.planned_work)
    rows.push_back({tr("maintenance"), to_qstring(w.name), to_qstring(w.target_names), {}});
  for (const TopologyAlert& a : topology.alerts) {
    QStringList related;
    for (const LocatedName& watched : a.spec.watches) related << to_qstring(watched.name);
    rows.push_back({tr("alert"), to_qstring(a.name), related.join(", "), {}});
  }
  for (const TopologyCrew& c : topology.crews)
    rows.push_back({tr("crew"), to_qstring(c.name), {}, to_qstring(c.name)});
  return rows;
}

void Outline::update_if_stale() {
  if (is_stale_) update();
}

void Outline::update() {
  is_stale_ = !table.isVisible() && document_.displayed_topology().components.size() > 200;
  if (is_stale_) return;
  const QSignalBlocker blocker(table);
  const YamlValue& root = document_.load_result().root;
  std::map<std::string, QStringList> problems_by_key;
  for (const Diagnostic& d : document_.load_result().errors_or_warnings()) {
    const KeyPath path = key_path_at(root, d.span.begin);
    if (path.size() > 1) problems_by_key[path[1]] << problem_message(document_.load_result(), d);
  }
  const std::vector<Row> rows = list_rows();
  table.setRowCount(static_cast<int>(rows.size()));
  for (std::size_t i = 0; i < rows.size(); ++i) {
    QString problem_text;
    if (!problems_by_key.empty()) {
      const auto location = locate_entry(root, rows[i].element_name.toStdString());
      if (location) problem_text = problems_by_key[location->key].join("; ");
    }
    const QStringList cells{rows[i].kind, rows[i].name, rows[i].related, problem_text};
    for (int c = 0; c < 4; ++c) {
      auto* item = new QTableWidgetItem(cells[c]);
      item->setData(Qt::UserRole, rows[i].element_name);
      if (c == 3) item->setForeground(theme_of(table.window()->palette()).bad);
      table.setItem(static_cast<int>(i), c, item);
    }
  }
  table.setColumnWidth(0, scaled_px(110));
  table.setColumnWidth(1, scaled_px(150));
  table.setColumnWidth(2, scaled_px(330));
}

}  // namespace nines::gui
