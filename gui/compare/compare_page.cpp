#include "gui/compare/compare_page.hpp"

#include <algorithm>
#include <cmath>

#include <QElapsedTimer>
#include <QFileDialog>
#include <QInputDialog>
#include <QMenu>
#include <QVBoxLayout>

#include "engine/base/cores.hpp"
#include "gui/compare/compare_poster.hpp"
#include "gui/results/figures_table.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/words.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines::gui {
namespace {

QString shown(Compared measure, double value) {
  return measure == Compared::unavailability ? duration(value * kYear_s) : number(value);
}

}  // namespace

ComparePage::ComparePage(Document& document, QWidget* parent)
    : QWidget(parent), document_(document) {
  poster_ = new PosterView("comparison");
  list_ = make_table("designs", 3);
  list_->setSelectionMode(QAbstractItemView::SingleSelection);
  table_ = make_table("differences", 7);
  charts_ = new ChartGrid;
  auto* figures = new QWidget;
  auto* tables = new QVBoxLayout(figures);
  tables->setContentsMargins(4 * kSpace, 0, 0, 0);
  tables->addWidget(list_, 1);
  tables->addWidget(table_, 3);
  stack_ = new QStackedWidget;
  for (QWidget* view : std::initializer_list<QWidget*>{poster_, charts_, figures})
    stack_->addWidget(view);
  bar_ = make_bar();
  auto* head = new QVBoxLayout;
  head->setContentsMargins(4 * kSpace, 2 * kSpace, 4 * kSpace, 0);
  head->addWidget(bar_);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->addLayout(head);
  layout->addWidget(stack_, 1);
  texts_.set([this] {
    poster_->setAccessibleName(tr("Comparison"));
    list_->setAccessibleName(tr("Designs; the first is compared with the others"));
    list_->setHorizontalHeaderLabels({tr("design"), tr("nines"), tr("cost a year")});
    table_->setAccessibleName(tr("Differences"));
    table_->setHorizontalHeaderLabels({tr("design"), tr("measure"), tr("service"), tr("first"),
                                       tr("this"), tr("difference"), tr("what that means")});
    show_designs();
    show_details();
  });
  connect(list_, &QTableWidget::cellChanged, this, [this](int row, int column) {
    if (column == 0) rename(row, list_->item(row, column)->text().trimmed());
  });
  connect(&task_, &Task::running_changed, this, [this](bool running) {
    progress_ = running ? tr("running…") : QString();
    show_designs();
  });
  connect(&task_, &Task::failed, this, &ComparePage::say);
}

QWidget* ComparePage::make_bar() {
  auto* bar = new QWidget;
  auto* row = new FlowLayout(kSpace / 2);
  bar->setLayout(row);
  for (int view = 0; view < stack_->count(); ++view) {
    views_.addButton(make_button(ButtonRole::toggle), view);
    row->addWidget(views_.button(view));
  }
  views_.button(0)->setChecked(true);
  row->add_stretch();
  constexpr int kFewestCompared = 640;
  runs_ = new QSpinBox;
  runs_->setRange(kFewestCompared - 1, 100'000'000);  // the lowest value: as many as it takes
  runs_->setGroupSeparatorShown(true);
  auto* runs_label = new QLabel;
  runs_label->setBuddy(runs_);
  QPushButton* const add_one = make_button(ButtonRole::usual, "add-design");
  QPushButton* const remove_one = make_button(ButtonRole::usual, "remove-design");
  start_ = make_button(ButtonRole::outline, "compare");
  for (QWidget* widget :
       std::initializer_list<QWidget*>{runs_label, runs_, add_one, remove_one, start_})
    row->addWidget(widget);
  texts_.set([=, this] {
    views_.button(0)->setText(tr("Summary"));
    views_.button(1)->setText(tr("Charts"));
    views_.button(2)->setText(tr("All figures"));
    add_one->setText(tr("Add a design"));
    remove_one->setText(tr("Remove"));
    runs_label->setText(tr("Years") + " ");
    runs_->setSpecialValueText(tr("as needed"));
    runs_->setAccessibleName(tr("Number of runs"));
  });
  const auto menu_below = [this](const QPushButton* button,
                                 const std::function<void(QMenu&)>& fill) {
    connect(button, &QPushButton::clicked, this, [this, button, fill] {
      auto* menu = new QMenu(this);
      menu->setAttribute(Qt::WA_DeleteOnClose);
      fill(*menu);
      menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
    });
  };
  menu_below(add_one, [this](QMenu& menu) {
    menu.addAction(tr("Add the open one"), this, &ComparePage::add_current);
    menu.addAction(tr("Add a file…"), this, [this] {
      add_and_start(QFileDialog::getOpenFileNames(this, tr("Add files"), {},
                                                  tr("Topologies (*.yaml *.yml *.json)")));
    });
    menu.addAction(tr("Add from the library…"), this, [this] {
      QStringList names;
      for (const std::string& name : library_names()) names << text(name);
      bool yes = false;
      const QString name = QInputDialog::getItem(this, tr("Add from the library"), tr("Topology:"),
                                                 names, 0, false, &yes);
      if (yes) add_and_start({text(library_path(name.toStdString()))});
    });
  });
  menu_below(remove_one, [this](QMenu& menu) {
    for (std::size_t i = 0; i < designs_.size(); ++i)
      menu.addAction(QString(designs_[i].name).replace("&", "&&"), this, [this, i] { remove(i); });
    menu.addAction(tr("All designs"), this, &ComparePage::clear);
  });
  connect(&views_, &QButtonGroup::idClicked, this, [this](int view) {
    stack_->setCurrentIndex(view);
    show_details();
  });
  connect(start_, &QPushButton::clicked, this, [this] { running() ? task_.cancel() : start(); });
  return bar;
}

void ComparePage::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) {
    for (Listed& design : designs_) {
      if (design.words) design.name = design.words();
      if (ComparedDesign* const known = compared(design)) known->name = utf8(design.name);
    }
    texts_.again();
  }
  if (event->type() == QEvent::PaletteChange) show_details();
  QWidget::changeEvent(event);
}

void ComparePage::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  show_poster();
}

void ComparePage::add_and_start(const QStringList& paths) {
  if (paths.size() == 1 && designs_.empty() && document_.topology()) add_current();
  for (const QString& path : paths) add_file(path);
  if (!paths.isEmpty() && designs_.size() > 1) start();
}

void ComparePage::what_if(const Words& name, PreparedPtr alternative) {
  if (designs_.empty() ||
      designs_.front().topology->input_hash != document_.topology()->input_hash) {
    // Alternatives to an earlier drawing go; what the user has added stays.
    std::erase_if(designs_, [](const Listed& design) { return design.is_what_if; });
    comparison_.reset();
    add_current();
    std::rotate(designs_.begin(), designs_.end() - 1, designs_.end());
    designs_.front().is_what_if = true;
  }
  add(name(), std::move(alternative));
  designs_.back().is_what_if = true;
  if (designs_.back().name == name()) designs_.back().words = name;
  start();
}

void ComparePage::remove(std::size_t design) {
  designs_.erase(designs_.begin() + static_cast<std::ptrdiff_t>(design));
  if (design == 0) {  // all differences were from it
    comparison_.reset();
    task_.cancel();
  }
  show_designs();
  show_details();
}

void ComparePage::put_aside() {
  aside_ = designs_;
  clear();
}

void ComparePage::take_back() {
  clear();
  designs_ = std::exchange(aside_, {});
  show_designs();
}

void ComparePage::show_poster() {
  std::vector<ShownDesign> designs;
  for (const Listed& design : designs_)
    designs.push_back({design.name, {design.topology}, compared(design)});
  if (designs.empty() && document_.topology())
    designs.push_back({document_.name(), {document_.topology()}});
  const bool is_known = !designs.empty() && std::ranges::all_of(designs, &ShownDesign::figures);
  const QString words = running()            ? progress_
                        : is_known           ? note()
                        : designs.size() > 1 ? tr("Press Compare.")
                                             : QString();
  // The comparison is kept for as long as its figures are shown.
  poster_->show_poster([designs, words, kept = comparison_](Poster& poster) {
    compose_comparison(poster, designs, words);
  });
}

void ComparePage::add(const QString& name, PreparedPtr topology) {
  QString own = name;
  for (int n = 2; std::any_of(designs_.begin(), designs_.end(),
                              [&](const Listed& d) { return d.name == own; });
       ++n) {
    own = QStringLiteral("%1 (%2)").arg(name).arg(n);
  }
  designs_.push_back({own, std::move(topology), next_++});
  show_designs();
}

void ComparePage::add_current() {
  if (!document_.topology()) {
    Q_EMIT say(tr("Something is wrong with the topology: see the problems."));
    return;
  }
  QString name = document_.name();
  if (name.endsWith(".yaml")) name.chop(5);
  add(name, document_.topology());
}

void ComparePage::add_file(const QString& path) {
  try {
    Loaded loaded = load_topology_file(path.toStdString());
    if (!loaded.topology) {
      Q_EMIT say(tr("%1 has problems: open it to see them.").arg(path));
      return;
    }
    const QString name = text(loaded.topology->name);
    add(name, loaded.topology);
  } catch (const std::exception& error) {
    Q_EMIT say(told(error.what()));
  }
}

void ComparePage::clear() {
  task_.cancel();
  designs_.clear();
  compared_.clear();
  comparison_.reset();
  show_designs();
  show_details();
}

void ComparePage::rename(int row, const QString& name) {
  Listed& design = designs_[static_cast<std::size_t>(row)];
  const bool taken = std::any_of(designs_.begin(), designs_.end(),
                                 [&](const Listed& d) { return d.name == name; });
  if (!name.isEmpty() && !taken) {
    if (ComparedDesign* const known = compared(design)) known->name = name.toStdString();
    design.name = name;
    design.words = {};
    show_details();
  }
  show_designs();
}

ComparedDesign* ComparePage::compared(const Listed& design) const {
  const auto at = std::find_if(compared_.begin(), compared_.end(),
                               [&](const Listed& d) { return d.number == design.number; });
  if (!comparison_ || at == compared_.end()) return nullptr;
  return &comparison_->designs[static_cast<std::size_t>(at - compared_.begin())];
}

void ComparePage::show_designs() {
  const QSignalBlocker quiet(list_);
  list_->setRowCount(static_cast<int>(designs_.size()));
  for (int i = 0; i < list_->rowCount(); ++i) {
    const Listed& design = designs_[static_cast<std::size_t>(i)];
    const ComparedDesign* const known = compared(design);
    QStringList nines;
    QString cost;
    if (known != nullptr) {
      const bool several = design.topology->services.size() > 1;
      for (const ServiceEstimates& s : known->estimates.services) {
        if (s.part_of) continue;
        nines << (several ? text(s.name) + " " : QString()) + nines_text(s.nines);
      }
      if (const auto& costs = known->estimates.costs) {
        cost = number(costs->all.value) + " " + text(costs->currency);
      }
    }
    const QStringList cells{design.name, nines.join(", "), cost};
    for (int c = 0; c < cells.size(); ++c) {
      auto* item = new QTableWidgetItem(cells[c]);
      if (c > 0) item->setFlags(Qt::ItemIsSelectable | Qt::ItemIsEnabled);
      item->setToolTip(c > 0    ? cells[c]
                       : i == 0 ? tr("The others are compared with this one.")
                                : tr("Double-click to give it another name."));
      list_->setItem(i, c, item);
    }
  }
  list_->resizeColumnsToContents();
  start_->setText(running() ? tr("Stop") : tr("Compare"));
  start_->setEnabled(designs_.size() > 1 || running());
  show_poster();
}

QString ComparePage::note() const {
  QStringList notes;
  const Listed& first = compared_.front();
  for (const Listed& other : compared_) {
    const auto missing = missing_services(*first.topology, *other.topology);
    QStringList names;
    for (const std::string& name : missing) names << text(name);
    if (missing.size() == first.topology->services.size()) {
      notes << tr("%1 has no service called %2, so nothing of the two can be compared: give their "
                  "services the same name.")
                   .arg(other.name, names.join(", "));
    } else if (!missing.empty()) {
      notes << tr("%1 has no service called %2.").arg(other.name, names.join(", "));
    }
  }
  if (notes.isEmpty()) {
    notes << tr(
        "All designs had the same luck: whatever is called alike failed at the same times.");
  }
  return notes.join(" ");
}

void ComparePage::start() {
  if (designs_.size() < 2) {
    Q_EMIT say(tr("Two designs or more are compared."));
    return;
  }
  for (const Listed& design : designs_) {
    const std::string& its = design.topology->costs.currency;
    const std::string& first = designs_.front().topology->costs.currency;
    if (its.empty() || first.empty() || its == first) continue;
    Q_EMIT say(tr("%1 has prices in %2, %3 in %4: write all in one currency.")
                   .arg(design.name, text(its), designs_.front().name, text(first)));
    return;
  }
  comparison_.reset();
  show_designs();
  Campaign campaign = campaign_for(*designs_.front().topology);
  if (runs_->value() == runs_->minimum()) campaign.sampling = Sampling::with_rare_events;
  if (campaign.sampling == Sampling::fixed)
    campaign.runs = static_cast<std::uint64_t>(runs_->value());
  campaign.threads = std::max(1U, usable_cores() - 1);
  task_.start([this, designs = designs_, campaign](const std::atomic<bool>& cancelled) {
    std::vector<Design> asked;
    for (const Listed& design : designs) {
      asked.push_back(
          {design.name.toStdString(), &design.topology->system(), design.topology.get()});
    }
    Campaign own = campaign;
    own.interrupted = &cancelled;
    QElapsedTimer since;
    since.start();
    qint64 last_ms = -1000;
    auto comparison = std::make_shared<Comparison>(compare(asked, own, [&](double share) {
      if (since.elapsed() - last_ms < 250) return;
      last_ms = since.elapsed();
      QMetaObject::invokeMethod(
          this,
          [this, share] {
            progress_ = tr("%1 % done").arg(100 * share, 0, 'f', 0);
            if (running()) show_poster();
          },
          Qt::QueuedConnection);
    }));
    for (std::size_t d = 0; d < comparison->designs.size(); ++d)
      add_single_failures(*designs[d].topology, comparison->designs[d].estimates, &cancelled);
    return Task::Done([this, comparison, designs] {
      comparison_ = comparison;
      compared_ = designs;
      for (const Listed& design : designs_) {  // some may have got other names meanwhile
        if (ComparedDesign* const known = compared(design)) known->name = utf8(design.name);
      }
      show_designs();
      show_details();
      Q_EMIT finished();
    });
  });
}

std::vector<Chart> ComparePage::charts() const {
  std::vector<Chart> charts;
  if (!comparison_) return charts;
  charts.push_back(designs_chart(*comparison_, 0));
  for (const Compared measure :
       {Compared::unavailability, Compared::outages_per_year, Compared::lost_writes_per_year}) {
    Chart chart = differences_chart(*comparison_, measure);
    chart.key += std::to_string(charts.size());
    const bool any = !chart.dots.front().dots.empty();
    if (any) charts.push_back(std::move(chart));
  }
  if (charts.size() < 4) {
    Chart chart = differences_chart(*comparison_, Compared::failed_requests_per_year);
    if (!chart.dots.front().dots.empty()) charts.push_back(std::move(chart));
  }
  return charts;
}

void ComparePage::show_details() {
  if (stack_->currentWidget() == charts_) charts_->show_charts(charts());
  table_->setRowCount(0);
  if (!comparison_) return;
  const Theme theme = theme_of(palette());
  for (std::size_t i = 1; i < comparison_->designs.size(); ++i) {
    for (const Difference& d : comparison_->designs[i].differences) {
      const int row = table_->rowCount();
      table_->setRowCount(row + 1);
      QString meaning;
      const bool none = is_none(d);
      if (none) {
        meaning = tr("no difference");
      } else if (!d.sure()) {
        meaning = d.from_both ? tr("too few runs differ to tell") : tr("may be chance");
      } else {
        meaning = d.difference.value < 0 ? tr("significantly less") : tr("significantly more");
      }
      if (d.variance_saved && std::isfinite(*d.variance_saved) && *d.variance_saved > 1.5) {
        meaning += tr("; common random numbers stand for %1 times the runs")
                       .arg(number(*d.variance_saved));
      }
      const QStringList cells{
          text(comparison_->designs[i].name),
          title_of(d.measure, comparison_->designs.front().estimates.per),
          text(d.service),
          shown(d.measure, d.first.value),
          shown(d.measure, d.other.value),
          QStringLiteral("%1  (%2 … %3)")
              .arg(shown(d.measure, d.difference.value), shown(d.measure, d.difference.low),
                   shown(d.measure, d.difference.high)),
          meaning};
      for (int c = 0; c < cells.size(); ++c) {
        QTableWidgetItem* const item = make_cell(cells[c]);
        if (c == 6 && d.sure() && !none) {
          item->setForeground(d.difference.value < 0 ? theme.good : theme.bad);
        }
        table_->setItem(row, c, item);
      }
    }
  }
  table_->resizeColumnsToContents();
}

}  // namespace nines::gui
