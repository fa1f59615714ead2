#include "gui/results/figures_table.hpp"

#include <cmath>
#include <map>

#include <QCoreApplication>
#include <QEvent>
#include <QHeaderView>
#include <QRegularExpression>

#include "gui/style/theme.hpp"
#include "gui/style/words.hpp"
#include "studies/estimate/measures.hpp"

namespace nines::gui {
namespace {

struct Measures {
  Q_DECLARE_TR_FUNCTIONS(Measures)
};

/// By key, without its unit and its period.
const std::map<QString, const char*>& words_of_measures() {
  static const std::map<QString, const char*> all{
      {"unavailability", QT_TRANSLATE_NOOP("Measures", "unavailability")},
      {"availability", QT_TRANSLATE_NOOP("Measures", "availability")},
      {"nines", QT_TRANSLATE_NOOP("Measures", "nines")},
      {"downtime", QT_TRANSLATE_NOOP("Measures", "downtime")},
      {"outages", QT_TRANSLATE_NOOP("Measures", "outages")},
      {"outage_duration", QT_TRANSLATE_NOOP("Measures", "length of an outage")},
      {"time_between_outages", QT_TRANSLATE_NOOP("Measures", "time between outages")},
      {"no_outage_probability", QT_TRANSLATE_NOOP("Measures", "runs without an outage")},
      {"time_to_first_outage", QT_TRANSLATE_NOOP("Measures", "time to the first outage")},
      {"degraded", QT_TRANSLATE_NOOP("Measures", "time with load shed")},
      {"request_availability", QT_TRANSLATE_NOOP("Measures", "requests served")},
      {"saturated", QT_TRANSLATE_NOOP("Measures", "time with a full queue")},
      {"response_time", QT_TRANSLATE_NOOP("Measures", "response time")},
      {"failed_requests", QT_TRANSLATE_NOOP("Measures", "failed requests")},
      {"stale_reads", QT_TRANSLATE_NOOP("Measures", "stale reads")},
      {"lost_sessions", QT_TRANSLATE_NOOP("Measures", "lost sessions")},
      {"session_lost_probability", QT_TRANSLATE_NOOP("Measures", "share of sessions lost")},
      {"failovers", QT_TRANSLATE_NOOP("Measures", "failovers")},
      {"failed_failovers", QT_TRANSLATE_NOOP("Measures", "failovers that failed")},
      {"failbacks", QT_TRANSLATE_NOOP("Measures", "failbacks")},
      {"split_brain", QT_TRANSLATE_NOOP("Measures", "time in split brain")},
      {"unfounded_failovers", QT_TRANSLATE_NOOP("Measures", "failovers without a failure")},
      {"false_alarms", QT_TRANSLATE_NOOP("Measures", "false alarms")},
      {"detection", QT_TRANSLATE_NOOP("Measures", "time to notice a failure")},
      {"takeover", QT_TRANSLATE_NOOP("Measures", "time to take over")},
      {"recovery", QT_TRANSLATE_NOOP("Measures", "time to recover")},
      {"unknown_commits", QT_TRANSLATE_NOOP("Measures", "commits of unknown outcome")},
      {"waiting_writes", QT_TRANSLATE_NOOP("Measures", "writes that wait")},
      {"wait", QT_TRANSLATE_NOOP("Measures", "wait of a write")},
      {"lost_writes", QT_TRANSLATE_NOOP("Measures", "lost writes")},
      {"lost_writes_of_a_loss", QT_TRANSLATE_NOOP("Measures", "writes lost at once")},
      {"losses", QT_TRANSLATE_NOOP("Measures", "losses of writes")},
      {"recovery_point", QT_TRANSLATE_NOOP("Measures", "recovery point")},
      {"data_losses", QT_TRANSLATE_NOOP("Measures", "losses of all data")},
      {"cost", QT_TRANSLATE_NOOP("Measures", "cost")},
      {"capital_cost", QT_TRANSLATE_NOOP("Measures", "cost of purchases")},
      {"running_cost", QT_TRANSLATE_NOOP("Measures", "running cost")},
      {"repair_cost", QT_TRANSLATE_NOOP("Measures", "cost of repairs")},
      {"repair_visits", QT_TRANSLATE_NOOP("Measures", "paid repairs")},
      {"downtime_cost", QT_TRANSLATE_NOOP("Measures", "cost of downtime")},
      {"lost_writes_cost", QT_TRANSLATE_NOOP("Measures", "cost of lost writes")},
      {"availability_in_service_hours",
       QT_TRANSLATE_NOOP("Measures", "availability in service hours")},
      {"experiments_failed", QT_TRANSLATE_NOOP("Measures", "experiments that failed")},
      {"experiments", QT_TRANSLATE_NOOP("Measures", "experiments")},
      {"members", QT_TRANSLATE_NOOP("Measures", "members, on average")},
      {"pauses", QT_TRANSLATE_NOOP("Measures", "pauses of members")},
      {"releases_undone", QT_TRANSLATE_NOOP("Measures", "releases undone")},
      {"switchovers", QT_TRANSLATE_NOOP("Measures", "planned switchovers")},
      {"time_at_risk", QT_TRANSLATE_NOOP("Measures", "time one failure from an outage")},
      {"time_at_scaling_limit", QT_TRANSLATE_NOOP("Measures", "time at the limit of scaling")},
      {"time_in_work", QT_TRANSLATE_NOOP("Measures", "time in planned work")},
      {"utilisation", QT_TRANSLATE_NOOP("Measures", "utilisation")},
      {"utilisation_in_busiest_hour",
       QT_TRANSLATE_NOOP("Measures", "utilisation in the busiest hour")},
      {"utilisation_with_one_lost", QT_TRANSLATE_NOOP("Measures", "utilisation after one failure")},
      {"victims", QT_TRANSLATE_NOOP("Measures", "members that experiments take down")},
      {"work_left_over", QT_TRANSLATE_NOOP("Measures", "work left over")},
      {"blame", QT_TRANSLATE_NOOP("Measures", "share of the downtime")},
      {"seldom_seen", QT_TRANSLATE_NOOP("Measures", "rare cause, share of the figure")},
      {"objective_availability_met",
       QT_TRANSLATE_NOOP("Measures", "runs that meet the availability")},
      {"objective_requests_met", QT_TRANSLATE_NOOP("Measures", "runs that serve enough requests")},
      {"objective_rto_s_met", QT_TRANSLATE_NOOP("Measures", "runs without too long an outage")},
      {"objective_rpo_writes_met", QT_TRANSLATE_NOOP("Measures", "runs without too large a loss")},
      {"objective_rpo_s_met", QT_TRANSLATE_NOOP("Measures", "runs that meet the recovery point")},
      {"objective_experiments_met", QT_TRANSLATE_NOOP("Measures", "runs whose experiments hold")},
  };
  return all;
}

/// Its columns follow the size of text.
class FittingTable final : public QTableWidget {
 public:
  using QTableWidget::QTableWidget;

 protected:
  int sizeHintForColumn(int column) const override {
    return QTableWidget::sizeHintForColumn(column) + scaled(2 * kSpace);
  }
  void changeEvent(QEvent* event) override {
    QTableWidget::changeEvent(event);
    if (event->type() != QEvent::FontChange) return;
    verticalHeader()->setDefaultSectionSize(scaled(28));
    resizeColumnsToContents();
  }
};

/// Stem, period, seconds, quantile, and of whom.
QRegularExpressionMatch parts_of(const std::string& measure) {
  static const QRegularExpression parts(
      "^(.*?)(?:_per_(year|run))?(_s)?(?:_p(\\d\\d))?(?::(.*))?$");
  return parts.match(text(measure));
}

QString value_in_words(const std::string& measure, double value) {
  if (!std::isfinite(value)) return {};
  const QRegularExpressionMatch parts = parts_of(measure);
  const QString stem = parts.captured(1);
  if (parts.hasCaptured(3)) return duration(value);
  if (stem == "nines") return QString::number(value, 'f', 2);
  const Measure* const declared = parts.hasCaptured(2) ? nullptr : find_measure(utf8(stem));
  const bool is_share =
      declared != nullptr ? declared->kind == Measure::Kind::share : !parts.hasCaptured(2);
  if (is_share)
    return value > 0.99 && value < 1.0 ? percent(value) : quantity(value, Quantity::share);
  return value > 0 && value < 1e-4 ? Measures::tr("1 in %1").arg(whole(1.0 / value))
                                   : number(value);
}

}  // namespace

bool has_words(const std::string& measure) {
  return words_of_measures().contains(parts_of(measure).captured(1));
}

QString measure_in_words(const std::string& measure) {
  const QRegularExpressionMatch parts = parts_of(measure);
  const QString stem = parts.captured(1);
  QString words = has_words(measure) ? Measures::tr(words_of_measures().at(stem))
                                     : QString(stem).replace('_', ' ');
  if (parts.hasCaptured(2)) {
    words = (parts.captured(2) == "year" ? Measures::tr("%1 a year") : Measures::tr("%1 a run"))
                .arg(words);
  }
  if (parts.hasCaptured(4))
    words = Measures::tr("%1, %2th percentile").arg(words, parts.captured(4));
  return parts.hasCaptured(5) ? words + ": " + plain_name(utf8(parts.captured(5))) : words;
}

QTableWidgetItem* make_cell(const QString& words, Qt::AlignmentFlag align) {
  auto* item = new QTableWidgetItem(words);
  item->setFlags(Qt::ItemIsSelectable | Qt::ItemIsEnabled);
  item->setTextAlignment(align | Qt::AlignVCenter);
  return item;
}

QTableWidget* make_table(const QString& name, int columns) {
  auto* table = new FittingTable(0, columns);
  table->setObjectName(name);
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

void show_figures(QTableWidget& table, const std::vector<Figure>& figures) {
  table.setHorizontalHeaderLabels({Measures::tr("of"), Measures::tr("measure"),
                                   Measures::tr("value"), Measures::tr("low"),
                                   Measures::tr("high")});
  table.setRowCount(static_cast<int>(figures.size()));
  for (int row = 0; row < table.rowCount(); ++row) {
    const auto& [subject, measure, e] = figures[static_cast<std::size_t>(row)];
    table.setItem(row, 0, make_cell(text(subject)));
    table.setItem(row, 1, make_cell(measure_in_words(measure)));
    table.item(row, 1)->setToolTip(text(measure));
    int column = 2;
    for (const double value : {e.value, e.low, e.high}) {
      table.setItem(row, column, make_cell(value_in_words(measure, value)));
      table.item(row, column++)->setToolTip(text(csv_cell(value)));
    }
  }
  table.resizeColumnsToContents();
}

}  // namespace nines::gui
