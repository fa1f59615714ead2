#include "gui/live/version_cards.hpp"

#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

#include "gui/live/figure_text.hpp"
#include "gui/pages/page_layout.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

constexpr QSize kVersionCardSize(184, 72);
constexpr int kVersionCardGap = 8;

enum VersionCardRole : int {
  kVersionId = Qt::UserRole,
  kVersionDowntime,
  kVersionGain,
  kVersionGainTone,
  kVersionCost,
  kVersionMiss,
};

void lay_out_version_card(PaintedPage& page, const QModelIndex& card) {
  constexpr double kInset = 10.0;
  const double width = page.width() - 2 * kInset;
  // The left text has what room the right one leaves.
  const auto add_line = [&](double y, const QString& left, const PaintedPage::TextStyle& left_style,
                            const QString& right, PaintedPage::TextStyle right_style) {
    right_style.align = Qt::AlignRight;
    const QString shown = PaintedPage::elided(right, right_style, 0.62 * width);
    const double used = page.add_text(shown, right_style, {kInset, y}, width).width();
    page.add_text(PaintedPage::elided(left, left_style, width - used), left_style, {kInset, y},
                  width);
  };
  const bool is_last = card.row() + 1 == card.model()->rowCount();
  add_line(6, QStringLiteral("%1  %2").arg(card.row() + 1).arg(card.data().toString()),
           {.weight = is_last ? FontWeight::bold : FontWeight::normal}, {}, {});
  add_line(28, card.data(kVersionDowntime).toString(), {.weight = FontWeight::bold},
           card.data(kVersionGain).toString(),
           {.color = tone_color(static_cast<report::Tone>(card.data(kVersionGainTone).toInt()))});
  add_line(50, card.data(kVersionCost).toString(), {FontSize::caption, &Theme::muted_text},
           card.data(kVersionMiss).toString(), {FontSize::caption, &Theme::bad, FontWeight::bold});
}

class VersionCardDelegate final : public QStyledItemDelegate {
 public:
  using QStyledItemDelegate::QStyledItemDelegate;

  void paint(QPainter* painter, const QStyleOptionViewItem& option,
             const QModelIndex& card) const override {
    const Theme& theme = theme_of(option.palette);
    const bool is_last = card.row() + 1 == card.model()->rowCount();
    const bool has_focus = option.state.testFlag(QStyle::State_HasFocus);
    PaintedPage page(theme, kVersionCardSize.width());
    lay_out_version_card(page, card);
    painter->save();
    painter->translate(option.rect.topLeft());
    painter->scale(text_scale(), text_scale());
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(is_last || has_focus ? theme.accent : theme.divider, has_focus ? 2 : 1));
    painter->setBrush(is_last ? theme.accent_fill : theme.panel_background);
    painter->drawRoundedRect(QRectF({}, kVersionCardSize).adjusted(1, 1, -1, -1), kCornerRadius,
                             kCornerRadius);
    page.paint(*painter);
    painter->restore();
  }
  QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
    return (kVersionCardSize + QSize(kVersionCardGap, 0)) * text_scale();
  }
};

}  // namespace

VersionCards::VersionCards(History& history, const Estimator& estimator)
    : history_(history), estimator_(estimator) {
  setObjectName("versions");
  setFlow(LeftToRight);
  setFrameShape(NoFrame);
  setHorizontalScrollMode(ScrollPerPixel);
  setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setEditTriggers(EditKeyPressed);
  setItemDelegate(new VersionCardDelegate(this));
  viewport()->setAutoFillBackground(false);
  const auto choose = [this](const QListWidgetItem* card) {
    Q_EMIT version_chosen(card->data(kVersionId).toInt());
  };
  connect(this, &QListWidget::itemClicked, this, choose);
  connect(this, &QListWidget::itemActivated, this, choose);
  connect(this, &QListWidget::itemChanged, this, [this](const QListWidgetItem* card) {
    history_.rename(card->data(kVersionId).toInt(), card->text());
  });
}

void VersionCards::update_cards() {
  const QSignalBlocker blocker(this);
  const std::vector<DesignVersion>& versions = history_.versions();
  const bool has_grown = std::ssize(versions) > count();
  while (count() > std::ssize(versions)) delete takeItem(count() - 1);
  DesignFiguresPtr before;
  for (const auto& [row, version] : std::views::enumerate(versions)) {
    QListWidgetItem& card =
        row < count() ? *item(static_cast<int>(row)) : *new QListWidgetItem(this);
    const DesignFiguresPtr figures = estimator_.find(version.topology);
    const StepFigures step(std::exchange(before, figures), figures);
    const QString cost = row == 0 ? cost_text(figures) : step.cost;
    const QString miss =
        step.now_missed.empty() ? "" : tr("misses %1").arg(to_qstring(step.now_missed.front()));
    const QStringList texts{version.name(),
                            downtime_text(figures),
                            to_qstring(step.downtime.words),
                            to_qstring(step.downtime.note),
                            cost,
                            miss};
    if (isPersistentEditorOpen(&card)) continue;  // new data would replace what is being typed
    card.setFlags(card.flags() | Qt::ItemIsEditable);
    card.setText(version.name());
    card.setData(kVersionId, version.id);
    card.setData(kVersionDowntime, downtime_text(figures));
    card.setData(kVersionGain, to_qstring(step.downtime.words));
    card.setData(kVersionGainTone, static_cast<int>(step.downtime.tone));
    card.setData(kVersionCost, cost);
    // A card has no room for the target of an SLO, RTO or RPO.
    static const QRegularExpression kTarget("(?<=^[A-Z]{3}) .*");
    card.setData(kVersionMiss,
                 miss.isEmpty()
                     ? miss
                     : tr("misses %1").arg(to_qstring(step.now_missed.front()).remove(kTarget)));
    const QString summary = texts.filter(QRegularExpression(".")).join("; ");
    card.setData(Qt::AccessibleTextRole, summary);
    card.setToolTip("<p>" + summary.toHtmlEscaped());
  }
  setFixedHeight(scaled_px(kVersionCardSize.height()) + horizontalScrollBar()->sizeHint().height());
  if (has_grown) scrollToItem(item(count() - 1));
}

}  // namespace nines::gui
