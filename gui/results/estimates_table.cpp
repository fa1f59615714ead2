#include "gui/results/estimates_table.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include <QCoreApplication>
#include <QEvent>
#include <QHeaderView>
#include <QRegularExpression>

#include "gui/style/formatting.hpp"
#include "gui/style/theme.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/format/text.hpp"

namespace nines::gui {
namespace {

struct Measures {
  Q_DECLARE_TR_FUNCTIONS(Measures)
};

/// The untranslated labels, by measure key without its period and unit suffixes.
const std::map<QString, const char*> kMeasureLabels{
    {"unavailability", QT_TRANSLATE_NOOP("Measures", "unavailability")},
    {"availability", QT_TRANSLATE_NOOP("Measures", "availability")},
    {"nines", QT_TRANSLATE_NOOP("Measures", "nines")},
    {"downtime", QT_TRANSLATE_NOOP("Measures", "downtime")},
    {"outages", QT_TRANSLATE_NOOP("Measures", "outages")},
    {"outage_duration", QT_TRANSLATE_NOOP("Measures", "outage duration")},
    {"time_between_outages", QT_TRANSLATE_NOOP("Measures", "time between outages")},
    {"no_outage_probability", QT_TRANSLATE_NOOP("Measures", "runs with no outage")},
    {"time_to_first_outage", QT_TRANSLATE_NOOP("Measures", "time to the first outage")},
    {"degraded", QT_TRANSLATE_NOOP("Measures", "time in partial outage")},
    {"request_availability", QT_TRANSLATE_NOOP("Measures", "request success rate")},
    {"saturated", QT_TRANSLATE_NOOP("Measures", "time with a full queue")},
    {"response_time", QT_TRANSLATE_NOOP("Measures", "response time")},
    {"failed_requests", QT_TRANSLATE_NOOP("Measures", "failed requests")},
    {"stale_reads", QT_TRANSLATE_NOOP("Measures", "stale reads")},
    {"lost_sessions", QT_TRANSLATE_NOOP("Measures", "lost sessions")},
    {"session_lost_probability", QT_TRANSLATE_NOOP("Measures", "share of sessions lost")},
    {"failovers", QT_TRANSLATE_NOOP("Measures", "failovers")},
    {"failed_failovers", QT_TRANSLATE_NOOP("Measures", "failovers failed or not needed")},
    {"fail_opens", QT_TRANSLATE_NOOP("Measures", "fail-open periods")},
    {"failbacks", QT_TRANSLATE_NOOP("Measures", "failbacks")},
    {"split_brain", QT_TRANSLATE_NOOP("Measures", "time in split brain")},
    {"unfounded_failovers", QT_TRANSLATE_NOOP("Measures", "false failovers")},
    {"false_alarms", QT_TRANSLATE_NOOP("Measures", "false alarms")},
    {"detection", QT_TRANSLATE_NOOP("Measures", "detection time")},
    {"takeover", QT_TRANSLATE_NOOP("Measures", "failover time")},
    {"recovery", QT_TRANSLATE_NOOP("Measures", "recovery time")},
    {"unknown_commits", QT_TRANSLATE_NOOP("Measures", "commits with unknown outcome")},
    {"waiting_writes", QT_TRANSLATE_NOOP("Measures", "queued writes")},
    {"wait", QT_TRANSLATE_NOOP("Measures", "write queueing delay")},
    {"lost_writes", QT_TRANSLATE_NOOP("Measures", "lost writes")},
    {"lost_writes_of_a_loss", QT_TRANSLATE_NOOP("Measures", "writes lost per incident")},
    {"losses", QT_TRANSLATE_NOOP("Measures", "incidents with lost writes")},
    {"recovery_point", QT_TRANSLATE_NOOP("Measures", "recovery point")},
    {"data_losses", QT_TRANSLATE_NOOP("Measures", "total data losses")},
    {"permanent_losses", QT_TRANSLATE_NOOP("Measures", "permanent data losses")},
    {"durability_nines", QT_TRANSLATE_NOOP("Measures", "nines of durability")},
    {"cost", QT_TRANSLATE_NOOP("Measures", "cost")},
    {"capital_cost", QT_TRANSLATE_NOOP("Measures", "capital cost")},
    {"running_cost", QT_TRANSLATE_NOOP("Measures", "running cost")},
    {"repair_cost", QT_TRANSLATE_NOOP("Measures", "cost of repairs")},
    {"repair_visits", QT_TRANSLATE_NOOP("Measures", "paid repairs")},
    {"downtime_cost", QT_TRANSLATE_NOOP("Measures", "cost of downtime")},
    {"lost_writes_cost", QT_TRANSLATE_NOOP("Measures", "cost of lost writes")},
    {"data_loss_cost", QT_TRANSLATE_NOOP("Measures", "cost of data losses")},
    {"availability_in_service_hours",
     QT_TRANSLATE_NOOP("Measures", "availability in service hours")},
    {"experiments_failed", QT_TRANSLATE_NOOP("Measures", "failed chaos experiments")},
    {"experiments", QT_TRANSLATE_NOOP("Measures", "chaos experiments")},
    {"members", QT_TRANSLATE_NOOP("Measures", "mean member count")},
    {"pauses", QT_TRANSLATE_NOOP("Measures", "member pauses")},
    {"unrecoverable_losses", QT_TRANSLATE_NOOP("Measures", "losses of all data and backups")},
    {"releases_undone", QT_TRANSLATE_NOOP("Measures", "deployments rolled back")},
    {"switchovers", QT_TRANSLATE_NOOP("Measures", "planned switchovers")},
    {"time_at_risk", QT_TRANSLATE_NOOP("Measures", "time one failure away from an outage")},
    {"time_at_scaling_limit", QT_TRANSLATE_NOOP("Measures", "time at the autoscaling limit")},
    {"time_in_work", QT_TRANSLATE_NOOP("Measures", "time in maintenance")},
    {"utilisation", QT_TRANSLATE_NOOP("Measures", "utilisation")},
    {"utilisation_in_busiest_hour",
     QT_TRANSLATE_NOOP("Measures", "utilisation in the busiest hour")},
    {"utilisation_with_one_lost", QT_TRANSLATE_NOOP("Measures", "utilisation after one failure")},
    {"victims", QT_TRANSLATE_NOOP("Measures", "members failed by experiments")},
    {"work_left_over", QT_TRANSLATE_NOOP("Measures", "rollout overruns")},
    {"blame", QT_TRANSLATE_NOOP("Measures", "share of the downtime")},
    {"seldom_seen", QT_TRANSLATE_NOOP("Measures", "share due to a rarely sampled cause")},
    {"objective_availability_met",
     QT_TRANSLATE_NOOP("Measures", "runs meeting the availability SLO")},
    {"objective_requests_met", QT_TRANSLATE_NOOP("Measures", "runs meeting the request SLO")},
    {"objective_rto_s_met", QT_TRANSLATE_NOOP("Measures", "runs meeting the RTO")},
    {"objective_rpo_writes_met", QT_TRANSLATE_NOOP("Measures", "runs meeting the RPO (writes)")},
    {"objective_rpo_s_met", QT_TRANSLATE_NOOP("Measures", "runs meeting the RPO (time)")},
    {"objective_durability_met", QT_TRANSLATE_NOOP("Measures", "runs with no permanent loss")},
    {"objective_experiments_met",
     QT_TRANSLATE_NOOP("Measures", "runs with all experiments passed")},
};

/// A table that resizes its rows and columns when the text scale changes.
class AutoSizingTable final : public QTableWidget {
 public:
  using QTableWidget::QTableWidget;

 protected:
  int sizeHintForColumn(int column) const override {
    return QTableWidget::sizeHintForColumn(column) + scaled_px(2 * kSpacing);
  }
  void changeEvent(QEvent* event) override {
    QTableWidget::changeEvent(event);
    if (event->type() != QEvent::FontChange) return;
    verticalHeader()->setDefaultSectionSize(scaled_px(28));
    resizeColumnsToContents();
  }
};

/// Splits a metric's key into captures 1: name, 2: year or run, 3: `_s`, 4: percentile, 5: element.
QRegularExpressionMatch parse_measure_key(const std::string& measure) {
  static const QRegularExpression pattern(
      "^(.*?)(?:_per_(year|run))?(_s)?(?:_p(\\d\\d))?(?::(.*))?$");
  return pattern.match(to_qstring(measure));
}

QString format_measure_value(const std::string& measure, double value) {
  if (!std::isfinite(value)) return {};
  const QRegularExpressionMatch match = parse_measure_key(measure);
  const QString stem = match.captured(1);
  if (match.hasCaptured(3)) return format_duration(value);
  if (stem == "nines") return to_qstring(report::format_nines(value));
  const Measure* const declared = match.hasCaptured(2) ? nullptr : find_measure(to_utf8(stem));
  const bool is_share =
      declared != nullptr ? declared->kind == Measure::Kind::share : !match.hasCaptured(2);
  if (is_share) {
    return value > 0.99 && value < 1.0 ? to_qstring(report::format_percent(ui_localiser(), value))
                                       : format_value(value, DisplayUnit::percent);
  }
  return value > 0 && value < 1e-4
             ? Measures::tr("1 in %1").arg(format_rounded_integer(1.0 / value))
             : format_number(value);
}

}  // namespace

bool has_measure_label(const std::string& measure) {
  return kMeasureLabels.contains(parse_measure_key(measure).captured(1));
}

QString measure_label(const std::string& measure, const CausesByMeasureKey& causes) {
  const QRegularExpressionMatch match = parse_measure_key(measure);
  const QString stem = match.captured(1);
  QString label = has_measure_label(measure) ? Measures::tr(kMeasureLabels.at(stem))
                                             : QString(stem).replace('_', ' ');
  if (match.hasCaptured(2)) {
    label = (match.captured(2) == "year" ? Measures::tr("%1 per year") : Measures::tr("%1 per run"))
                .arg(label);
  }
  if (match.hasCaptured(4))
    label = Measures::tr("%1, %2th percentile").arg(label, match.captured(4));
  if (!match.hasCaptured(5)) return label;
  const auto named = causes.find(measure);
  if (named == causes.end()) return label + ": " + display_name(to_utf8(match.captured(5)));
  const auto translate = [](const char* term) { return ui_localiser()(term); };
  return label + ": " + to_qstring(report::format_outage_cause(named->second, translate));
}

QTableWidgetItem* make_cell(const QString& text, Qt::AlignmentFlag align) {
  auto* item = new QTableWidgetItem(text);
  item->setFlags(Qt::ItemIsSelectable | Qt::ItemIsEnabled);
  item->setTextAlignment(align | Qt::AlignVCenter);
  return item;
}

QTableWidget* make_table(const QString& object_name, int columns) {
  auto* table = new AutoSizingTable(0, columns);
  table->setObjectName(object_name);
  table->verticalHeader()->hide();
  table->setAlternatingRowColors(true);
  table->setShowGrid(false);
  table->setFrameShape(QFrame::NoFrame);
  table->setTabKeyNavigation(false);
  table->setSelectionBehavior(QAbstractItemView::SelectRows);
  table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
  table->horizontalHeader()->setHighlightSections(false);
  table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
  return table;
}

void populate_estimates_table(QTableWidget& table, const Estimates& results) {
  const std::vector<NamedEstimate> estimates = flatten_estimates(results);
  const CausesByMeasureKey causes = causes_by_measure_key(results);
  table.setHorizontalHeaderLabels({Measures::tr("subject"), Measures::tr("metric"),
                                   Measures::tr("value"), Measures::tr("low"),
                                   Measures::tr("high")});
  table.setRowCount(static_cast<int>(estimates.size()));
  for (int row = 0; row < table.rowCount(); ++row) {
    const auto& [subject, measure, e] = estimates[static_cast<std::size_t>(row)];
    table.setItem(row, 0, make_cell(to_qstring(subject)));
    table.setItem(row, 1, make_cell(measure_label(measure, causes)));
    table.item(row, 1)->setToolTip(to_qstring(measure));
    int column = 2;
    for (const double value : {e.value, e.low, e.high}) {
      table.setItem(row, column, make_cell(format_measure_value(measure, value)));
      table.item(row, column++)->setToolTip(to_qstring(format_csv_number(value)));
    }
  }
  table.resizeColumnsToContents();
}

}  // namespace nines::gui
