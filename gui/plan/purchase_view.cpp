#include "gui/plan/purchase_view.hpp"

#include <utility>

#include <QEvent>
#include <QTimer>

#include "gui/plan/design_chart.hpp"
#include "gui/plan/planning_text.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {

PurchaseView::PurchaseView()
    : summary_view_(new PaintedPageView("plan")),
      designs_area_(new QWidget),
      chart_and_table_(new QBoxLayout(QBoxLayout::TopToBottom, designs_area_)),
      chart_view_(new PaintedPageView("plan-chart")),
      table_caption_(new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::muted_text)),
      table_(new DesignTable),
      details_view_(new PaintedPageView("plan-details")),
      open_button_(make_button(ButtonRole::normal, "draw-design")) {
  setFrameShape(QFrame::NoFrame);
  setWidgetResizable(true);
  for (PaintedPageView* const view : {summary_view_, chart_view_, details_view_}) {
    view->remove_margins();
    view->setFocusPolicy(Qt::NoFocus);
    view->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    if (view != chart_view_) view->fit_height_to_page();
  }
  table_caption_->setWordWrap(true);
  table_caption_->setContentsMargins(0, kSpacing, 0, 0);
  auto* details_row = new QHBoxLayout;
  details_row->addWidget(details_view_, 1);
  details_row->addWidget(open_button_);
  auto* table_column = new QVBoxLayout;
  table_column->setSpacing(kSpacing / 2);
  table_column->addWidget(table_caption_);
  table_column->addWidget(table_, 1);
  table_column->addLayout(details_row);
  // The table comes first, so that it is on top when there is room for one column only.
  chart_and_table_->setContentsMargins(0, 0, 0, 0);
  chart_and_table_->addLayout(table_column, 3);
  chart_and_table_->addWidget(chart_view_, 2);
  auto* content = new QWidget;
  auto* column = new QVBoxLayout(content);
  column->setContentsMargins(4 * kSpacing, 0, 4 * kSpacing, kSpacing);
  column->setSpacing(0);
  column->addWidget(summary_view_, 0, Qt::AlignTop);
  column->addWidget(designs_area_, 1);
  setWidget(content);
  setTabOrder(table_, open_button_);
  connect(table_, &DesignTable::design_selected, this, [this](std::size_t index) {
    design_selected_by_user_ = index;
    show_selection();
  });
  connect(table_, &DesignTable::design_activated, this, &PurchaseView::open_design_requested);
  connect(open_button_, &QPushButton::clicked, this,
          [this] { Q_EMIT open_design_requested(selected_design()); });
}

void PurchaseView::show_message(const QString& text, QColor Theme::*color) {
  analysis_.reset();
  design_selected_by_user_.reset();
  designs_area_->hide();
  table_->setAccessibleName(DesignTable::accessible_name());
  open_button_->setText(Planning::tr("Open design"));
  summary_view_->setAccessibleName(Planning::tr("Recommendation"));
  summary_view_->set_layout_callback([text, color](PaintedPage& page) {
    page.add_text(Planning::tr("What should we buy?"), {FontSize::headline}, {}, page.width());
    for (const QString& line : text.split('\n', Qt::SkipEmptyParts)) {
      page.add_text(line, {FontSize::large, color}, {0, page.height() + kSpacing / 2.0},
                    page.width());
    }
  });
}

void PurchaseView::show_analysis(std::shared_ptr<const PurchaseAnalysis> analysis,
                                 SearchState state, const QString& note) {
  summary_view_->set_layout_callback([analysis, state, note](PaintedPage& page) {
    lay_out_recommendation(page, *analysis, state, note);
  });
  if (analysis == analysis_) return;
  analysis_ = std::move(analysis);
  designs_area_->show();
  show_table();
}

std::size_t PurchaseView::selected_design() const {
  return design_selected_by_user_.value_or(analysis_->chosen_or_closest_design_index.value_or(0));
}

void PurchaseView::show_table() {
  if (!analysis_) return;
  const report::purchase::PurchaseReportFormatter formatter(*analysis_, ui_language());
  table_caption_->setText(
      (formatter.counts_service_hours()
           ? Planning::tr("Costs are over %1; other figures are per year. Downtime counts service "
                          "hours only.")
           : Planning::tr("Costs are over %1; other figures are per year."))
          .arg(strip_html(formatter.lifetime_text())));
  open_button_->setText(Planning::tr("Open design"));
  summary_view_->setAccessibleName(Planning::tr("Recommendation"));
  chart_view_->setAccessibleName(Planning::tr("Chart of cost and downtime"));
  details_view_->setAccessibleName(Planning::tr("Selected design"));
  table_->show_designs(*analysis_, selected_design());
  show_selection();
}

void PurchaseView::show_selection() {
  if (!analysis_) return;
  const std::size_t selected = selected_design();
  open_button_->setEnabled(analysis_->designs[selected].assessment.invalid_reason.empty());
  details_view_->set_layout_callback([analysis = analysis_, selected](PaintedPage& page) {
    lay_out_design_details(page, *analysis, selected);
  });
  chart_view_->set_layout_callback([this, analysis = analysis_, selected](PaintedPage& page) {
    lay_out_design_chart(page, (chart_view_->height() - 3 * kSpacing) / text_scale(), *analysis,
                         selected, [this](std::size_t index) { table_->select_design(index); });
  });
}

void PurchaseView::arrange_chart_and_table() {
  constexpr int kMinWidthForTwoColumns = 1100;
  const bool is_row = width() >= scaled_px(kMinWidthForTwoColumns);
  chart_and_table_->setDirection(is_row ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
  chart_and_table_->setSpacing(is_row ? 4 * kSpacing : kSpacing);
  table_->setMinimumHeight(scaled_px(200));
  chart_view_->setMinimumHeight(scaled_px(280));
}

void PurchaseView::resizeEvent(QResizeEvent* event) {
  arrange_chart_and_table();
  QScrollArea::resizeEvent(event);
}

void PurchaseView::changeEvent(QEvent* event) {
  const QEvent::Type type = event->type();
  if (type == QEvent::LanguageChange || type == QEvent::FontChange ||
      type == QEvent::PaletteChange) {
    arrange_chart_and_table();
    // The table gets its new font and palette after this widget.
    QTimer::singleShot(0, this, &PurchaseView::show_table);
  }
  QScrollArea::changeEvent(event);
}

}  // namespace nines::gui
