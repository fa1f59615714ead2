#include "gui/results/structure_panel.hpp"

#include <algorithm>
#include <cmath>

#include <QEvent>
#include <QVBoxLayout>

#include "gui/results/estimates_table.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/summary/headline.hpp"

namespace nines::gui {
namespace {

/// Returns the name to mark on the diagram: for a common-cause failure, that of its domain.
QString diagram_name_of(const StructureElement& element) {
  return to_qstring(element.name.substr(0, element.name.find('/')));
}

}  // namespace

StructurePanel::StructurePanel(Document& document, CanvasScene& scene, QWidget* parent)
    : QWidget(parent), document_(document), scene_(scene) {
  start_button_ = new QPushButton;
  start_button_->setObjectName("find-spofs");
  overlay_box_ = new QComboBox;
  overlay_box_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  service_box_ = new QComboBox;
  note_label_ = new QLabel;
  note_label_->setWordWrap(true);
  table_ = make_table("cuts", 3);
  table_->setSelectionMode(QAbstractItemView::SingleSelection);
  auto* toolbar = new FlowLayout;
  toolbar->addWidget(start_button_);
  toolbar->addWidget(overlay_box_);
  toolbar->addWidget(service_box_);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(2 * kSpacing, kSpacing, kSpacing, 0);
  layout->addLayout(toolbar);
  layout->addWidget(note_label_);
  layout->addWidget(table_, 1);
  layout->addStretch();
  retranslator_.add([this] {
    start_button_->setText(analyses_.empty() ? tr("Find single points of failure") : tr("Clear"));
    const int row = std::max(0, overlay_box_->currentIndex());
    const QSignalBlocker blocker(overlay_box_);
    overlay_box_->clear();
    overlay_box_->addItems({tr("Single points"), tr("Cut sets"), tr("Importance")});
    overlay_box_->setCurrentIndex(row);
    overlay_box_->setAccessibleName(tr("What is shown on the canvas"));
    service_box_->setAccessibleName(tr("Service"));
    table_->setAccessibleName(tr("Single points of failure and cut sets"));
    update_table();
  });
  connect(start_button_, &QPushButton::clicked, this,
          [this] { analyses_.empty() ? start() : clear(); });
  connect(overlay_box_, &QComboBox::currentIndexChanged, this,
          [this](int row) { show_on_canvas(static_cast<StructureOverlay>(std::max(0, row))); });
  connect(service_box_, &QComboBox::currentIndexChanged, this, &StructurePanel::update_table);
  connect(table_, &QTableWidget::currentCellChanged, this, &StructurePanel::update_marks);
  connect(&task_, &BackgroundTask::failed, this, &StructurePanel::status_message);
  connect(&task_, &BackgroundTask::running_changed, this, [this](bool is_running) {
    if (is_running) note_label_->setText(tr("looking…"));
  });
  connect(&document_, &Document::changed, this, [this] {
    task_.cancel();
    if (!analyses_.empty()) clear();
  });
  connect(&scene_, &CanvasScene::rebuilt, this, [this] { update_marks(); });
}

void StructurePanel::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) retranslator_.retranslate();
  QWidget::changeEvent(event);
}

void StructurePanel::start() {
  if (!document_.topology()) {
    Q_EMIT status_message(tr("Something is wrong with the topology: see the problems."));
    return;
  }
  task_.start([this, topology = document_.topology()](const std::atomic<bool>& cancelled) {
    std::vector<StructuralAnalysis> analyses;
    StructureOptions options;
    options.wiring = std::make_shared<const Wiring>(*topology);
    const std::vector<SingleFailures> simulated = simulate_single_failures(*topology, &cancelled);
    for (std::size_t s = 0; s < topology->services.size() && !cancelled; ++s) {
      analyses.push_back(structure_with_spofs(*topology, s, options, simulated[s]));
    }
    return BackgroundTask::Completion([this, analyses = std::move(analyses)] {
      analyses_ = analyses;
      const QSignalBlocker blocker(service_box_);
      service_box_->clear();
      for (const StructuralAnalysis& s : analyses_) service_box_->addItem(to_qstring(s.service));
      service_box_->setVisible(analyses_.size() > 1);
      start_button_->setText(tr("Clear"));
      update_table();
      Q_EMIT finished();
    });
  });
}

void StructurePanel::clear() {
  task_.cancel();
  analyses_.clear();
  start_button_->setText(tr("Find single points of failure"));
  scene_.clear_marks();
  update_table();
}

const StructuralAnalysis* StructurePanel::current_analysis() const {
  const auto s = static_cast<std::size_t>(std::max(0, service_box_->currentIndex()));
  return s < analyses_.size() ? &analyses_[s] : nullptr;
}

void StructurePanel::show_on_canvas(StructureOverlay overlay) {
  overlay_ = overlay;
  {
    const QSignalBlocker blocker(overlay_box_);
    overlay_box_->setCurrentIndex(static_cast<int>(overlay));
  }
  update_table();
}

void StructurePanel::update_table() {
  const QSignalBlocker blocker(table_);
  table_->setRowCount(0);
  const StructuralAnalysis* s = current_analysis();
  service_box_->setVisible(analyses_.size() > 1);
  table_->setVisible(s != nullptr);
  if (s == nullptr) {
    note_label_->setText(
        tr("What fails alone or together and takes the service down, from the drawing "
           "alone."));
    return;
  }
  const auto add_row = [&](const QString& a, const QString& b, const QString& c, qulonglong index) {
    const int row = table_->rowCount();
    table_->setRowCount(row + 1);
    const QStringList cells{a, b, c};
    for (int i = 0; i < 3; ++i) {
      auto* item = new QTableWidgetItem(cells[i]);
      item->setFlags(Qt::ItemIsSelectable | Qt::ItemIsEnabled);
      item->setData(Qt::UserRole, index);
      table_->setItem(row, i, item);
    }
  };
  const bool has_probabilities = s->no_probability_reasons.empty();
  if (overlay_ == StructureOverlay::importance) {
    table_->setHorizontalHeaderLabels(
        {tr("component"), tr("share of downtime with it"), tr("nines gained if doubled")});
    std::vector<std::size_t> order(s->importance.size());
    for (std::size_t i = 0; i < order.size(); ++i) order[i] = i;
    std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
      return s->importance[a].criticality > s->importance[b].criticality;
    });
    for (const std::size_t i : order) {
      add_row(display_name(s->elements[i].name),
              format_value(s->importance[i].criticality, DisplayUnit::percent),
              format_number(s->importance[i].nines_gained_if_duplicated),
              static_cast<qulonglong>(i));
    }
  } else if (overlay_ == StructureOverlay::spofs) {
    table_->setHorizontalHeaderLabels(
        {tr("single point of failure"), tr("unavailable"), tr("why")});
    for (const Spof& spof : s->spofs) {
      add_row(display_name(s->elements[spof.element].name),
              has_probabilities && spof.element < s->failing_element_count
                  ? format_number(s->elements[spof.element].down_probability)
                  : QString(),
              tr("without it %1").arg(translate_message(spof.reason)),
              static_cast<qulonglong>(spof.element));
    }
  } else {
    table_->setHorizontalHeaderLabels({tr("cut set"), tr("probability"), tr("how many")});
    std::vector<std::size_t> order(s->cut_sets.sets.size());
    for (std::size_t i = 0; i < order.size(); ++i) order[i] = i;
    if (has_probabilities) {
      std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
        return s->cut_probability[a] > s->cut_probability[b];
      });
    }
    for (const std::size_t i : order) {
      QStringList names;
      for (const std::uint32_t e : s->cut_sets.sets[i]) names << display_name(s->elements[e].name);
      add_row(names.join(" + "),
              has_probabilities ? format_number(s->cut_probability[i]) : QString(),
              QString::number(s->cut_sets.sets[i].size()), static_cast<qulonglong>(i));
    }
  }
  table_->resizeColumnsToContents();
  QString note = s->spofs.empty() ? tr("No single point of failure.")
                                  : tr("Single points of failure: %1.").arg(s->spofs.size());
  if (has_probabilities && s->is_exact() && s->unavailability_low > 0) {
    note += "  " + tr("%1 nines, if failovers took no time.")
                       .arg(to_qstring(report::format_nines(-std::log10(s->unavailability_low))));
  }
  if (!s->ignored_causes.empty())
    note += "  " + tr("Not looked at: %1.").arg(translate_message(s->ignored_causes.front()));
  if (overlay_ == StructureOverlay::importance && s->importance.empty() && !has_probabilities) {
    note +=
        "  " + tr("No importance: %1.").arg(translate_message(s->no_probability_reasons.front()));
  }
  note_label_->setText(note);
  if (table_->rowCount() > 0 && overlay_ == StructureOverlay::cut_sets)
    table_->setCurrentCell(0, 0);
  update_marks();
}

void StructurePanel::update_marks() {
  const StructuralAnalysis* s = current_analysis();
  if (s == nullptr || is_marking_) return;
  is_marking_ = true;
  scene_.clear_marks();
  const auto mark_element = [&](std::size_t e, const Mark& mark) {
    scene_.set_mark(diagram_name_of(s->elements[e]), mark);
  };
  if (overlay_ == StructureOverlay::importance) {
    for (std::size_t e = 0; e < s->importance.size(); ++e) {
      const double share = s->importance[e].criticality;
      mark_element(e,
                   {style_for_share_level(report::share_colour_level(share)), format_share(share)});
    }
  } else if (overlay_ == StructureOverlay::spofs) {
    for (const Spof& spof : s->spofs) {
      mark_element(spof.element, {Mark::Style::down, tr("SPOF")});
    }
  }
  const int row = table_->currentRow();
  if (overlay_ == StructureOverlay::cut_sets && row >= 0) {
    const auto i = table_->item(row, 0)->data(Qt::UserRole).toULongLong();
    for (const std::uint32_t e : s->cut_sets.sets[i]) {
      mark_element(e, {Mark::Style::down});
    }
  }
  is_marking_ = false;
}

}  // namespace nines::gui
