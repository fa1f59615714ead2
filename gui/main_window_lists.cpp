// What the main window tells as tables: problems, and the outline of all there is.
#include <algorithm>

#include "gui/main_window.hpp"
#include "gui/results/figures_table.hpp"
#include "gui/style/words.hpp"
#include "topologies/document/document.hpp"

#include <QHeaderView>

namespace nines::gui {

void MainWindow::show_problems() {
  const std::vector<Diagnostic>& all = found_.all();
  problems_->setRowCount(static_cast<int>(all.size()));
  for (std::size_t i = 0; i < all.size(); ++i) {
    const int row = static_cast<int>(i);
    const auto at = document_.loaded().source.position(all[i].place.begin);
    problems_->setItem(row, 0, make_cell(QString::number(at.line)));
    problems_->setItem(
        row, 1,
        make_cell(told(all[i].message) + (all[i].hint.empty() ? "" : "\n" + told(all[i].hint))));
    constexpr std::size_t kMostButtons = 50;
    if (found_.is_busy() || i >= kMostButtons) {
      problems_->removeCellWidget(row, 2);
      continue;
    }
    QPushButton* const button = make_button(ButtonRole::link);
    button->setText(found_.button_of(i).replace("&", "&&"));
    connect(button, &QPushButton::clicked, this, [this, i] { found_.mend(i); });
    problems_->setCellWidget(row, 2, button);
  }
  problems_->resizeColumnToContents(0);
  problems_->resizeColumnToContents(2);
  problems_->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
  show_status();
}

void MainWindow::show_problem(std::size_t problem) {
  if (problem >= found_.all().size()) return;
  const Place place = found_.all()[problem].place;
  show_side(Side::text);
  editor_->go_to(place);
  const KeyPath path = path_at(document_.loaded().root, place.begin);
  if (path.size() > 1) {
    const QString name = (path[0] == "domains" ? "domain:" : "") + text(path[1]);
    scene_->select({name});
    sheet_->show_thing(name);
  }
  editor_->setFocus();
}

void MainWindow::show_outline() {
  // Of a large topology it takes its time: when somebody looks.
  outline_is_old_ = !outline_->isVisible() && document_.shown().components.size() > 200;
  if (outline_is_old_) return;
  const Topology& topology = document_.shown();
  const QSignalBlocker quiet(outline_);
  const Node& root = document_.loaded().root;
  struct Row {
    QString kind, name, with, key;
  };
  std::vector<Row> rows;
  for (const TopologyComponent& c : topology.components) {
    QStringList with;
    for (const std::size_t d : c.domains) with << plain_name(topology.components[d].name);
    for (const std::size_t end : c.between) with << text(topology.components[end].name);
    rows.push_back(
        {c.kind == nullptr ? tr("component") : told(c.kind->record.name).replace('_', ' '),
         plain_name(c.name), with.join(", "), text(c.name)});
  }
  for (const TopologyGroup& g : topology.groups) {
    QStringList with;
    for (const Ref ref : g.members) {
      with << text(ref.group ? topology.groups[ref.index].name
                             : topology.components[ref.index].name);
    }
    rows.push_back({tr("group"), text(g.name), with.join(", "), text(g.name)});
  }
  for (const TopologyService& s : topology.services) {
    QStringList with;
    for (const TopologyPath& path : s.paths) {
      for (const std::size_t g : path.groups()) {
        const QString name = text(topology.groups[g].name);
        if (!with.contains(name)) with << name;
      }
    }
    rows.push_back({tr("service"), text(s.name), with.join(" → "), text(s.name)});
  }
  for (const TopologyWork& w : topology.work) {
    // Its form is part of the topology's.
    rows.push_back({tr("planned work"), text(w.name), text(w.subject()), {}});
  }
  for (const TopologyAlert& a : topology.alerts) {
    QStringList with;
    for (const NamedAt& watched : a.settings.names("watches")) with << text(watched.name);
    rows.push_back({tr("alert"), text(a.name), with.join(", "), {}});
  }
  for (const TopologyCrew& c : topology.crews) {
    rows.push_back({tr("crew"), text(c.name), {}, text(c.name)});
  }
  outline_->setRowCount(static_cast<int>(rows.size()));
  std::map<std::string, QStringList> problems;
  for (const Diagnostic& d : document_.loaded().problems()) {
    const KeyPath path = path_at(root, d.place.begin);
    if (path.size() > 1) problems[path[1]] << told(d.message);
  }
  for (std::size_t i = 0; i < rows.size(); ++i) {
    QString state;
    if (!problems.empty()) {
      const auto at = written_at(root, rows[i].key.toStdString());
      if (at && problems.count(at->key) != 0) state = problems[at->key].join("; ");
    }
    const QStringList cells{rows[i].kind, rows[i].name, rows[i].with, state};
    for (int c = 0; c < 4; ++c) {
      auto* item = new QTableWidgetItem(cells[c]);
      item->setData(Qt::UserRole, rows[i].key);
      if (c == 3) item->setForeground(theme_of(palette()).bad);
      outline_->setItem(static_cast<int>(i), c, item);
    }
  }
  outline_->setColumnWidth(0, scaled(110));
  outline_->setColumnWidth(1, scaled(150));
  outline_->setColumnWidth(2, scaled(330));
}

}  // namespace nines::gui
