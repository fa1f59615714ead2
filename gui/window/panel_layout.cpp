#include "gui/window/panel_layout.hpp"

#include <algorithm>
#include <utility>

#include <QVBoxLayout>

namespace nines::gui {

PanelLayout::PanelLayout(const QWidget& window, DesignViews& views, LiveStrip& strip,
                         LessonPanel& lesson_panel, QWidget& pages)
    : design_page(*new QSplitter(Qt::Horizontal)),
      lesson_and_pages(*new QSplitter(Qt::Horizontal)),
      window_(window),
      views_(views),
      strip_(strip),
      lesson_panel_(lesson_panel) {
  side_tabs_->setDocumentMode(true);
  side_tabs_->setTabPosition(QTabWidget::South);
  for (QWidget* tab :
       std::initializer_list<QWidget*>{&views.short_form, &views.property_sheet, &views.editor})
    side_tabs_->addTab(tab, {});
  for (QWidget* panel :
       std::initializer_list<QWidget*>{&views.problems_table.table, &views.outline.table})
    bottom_panels_->addWidget(panel);
  auto* canvas_area = new QWidget;
  auto* row = new QHBoxLayout(canvas_area);
  row->setContentsMargins(0, 0, 0, 0);
  row->setSpacing(0);
  auto* column = new QVBoxLayout;
  auto* banner_row = new QHBoxLayout;
  banner_row->addSpacing(2 * kSpacing);
  banner_row->addWidget(&views.break_it_banner);
  column->addWidget(&views.next_step_bar);
  column->addLayout(banner_row);
  column->addWidget(&views.canvas, 1);
  column->addWidget(&strip);
  column->addWidget(&views.time_panel);
  row->addLayout(column, 1);
  row->addWidget(&views.situation_panel);
  update_break_it_panels();
  canvas_and_bottom_panel_->addWidget(canvas_area);
  canvas_and_bottom_panel_->addWidget(bottom_panels_);
  canvas_and_bottom_panel_->setStretchFactor(0, 1);
  bottom_panels_->setMinimumHeight(kControlHeight);  // otherwise large text squeezes the canvas
  bottom_panels_->hide();
  design_page.addWidget(&views.palette);
  design_page.addWidget(canvas_and_bottom_panel_);
  design_page.addWidget(side_tabs_);
  design_page.setStretchFactor(1, 1);
  lesson_panel.hide();
  lesson_and_pages.addWidget(&lesson_panel);
  lesson_and_pages.addWidget(&pages);
  lesson_and_pages.setStretchFactor(1, 1);
  views.canvas.keeps_group_settings = [this] { return lesson_panel_.isVisible(); };
  connect(side_tabs_, &QTabWidget::currentChanged, this, [this] {
    if (!widths_before_text_view_.isEmpty())
      design_page.setSizes(std::exchange(widths_before_text_view_, {}));
    widen_text_view_if_shown();
  });
}

void PanelLayout::retranslate() {
  side_tabs_->setTabText(0, tr("Basics"));
  side_tabs_->setTabText(1, tr("All properties"));
  side_tabs_->setTabText(2, tr("YAML"));
}

void PanelLayout::show_side_tab(SideTab tab) {
  if (!lesson_panel_.is_active()) views_.break_it.end();
  if (side_tabs_->isHidden() && !is_presenting) close_bottom_panel();
  side_tabs_->setCurrentIndex(static_cast<int>(tab));
}

void PanelLayout::show_bottom_panel(BottomPanel panel) {
  bottom_panels_->setCurrentIndex(static_cast<int>(panel));
  if (bottom_panels_->isHidden()) {
    bottom_panels_->show();
    resize_panels();
  }
  views_.outline.update_if_stale();
  Q_EMIT bottom_panel_changed();
}

void PanelLayout::close_bottom_panel() {
  bottom_panels_->hide();
  if (is_narrow_) resize_panels();
  Q_EMIT bottom_panel_changed();
}

bool PanelLayout::is_open(BottomPanel panel) const {
  return !bottom_panels_->isHidden() && bottom_panels_->currentIndex() == static_cast<int>(panel);
}

bool PanelLayout::is_window_narrow() const {
  constexpr int kNarrowWindowWidth = 950;
  return window_.width() < scaled_px(kNarrowWindowWidth);
}

void PanelLayout::on_window_resized() {
  if (is_narrow_ != is_window_narrow()) resize_panels();
  update_break_it_panels();
  update_strip();
}

void PanelLayout::update_strip() {
  constexpr int kMinHeightForCards = 700;
  strip_.setVisible(wants_strip && !is_presenting && !views_.break_it.is_active());
  strip_.set_cards_visible(window_.height() >= scaled_px(kMinHeightForCards) &&
                           bottom_panels_->isHidden());
}

void PanelLayout::update_break_it_panels() {
  const bool is_active = views_.break_it.is_active();
  const bool has_side_panel = !lesson_panel_.is_active() && window_.width() >= scaled_px(800);
  views_.situation_panel.setVisible(is_active && has_side_panel);
  views_.situation_panel.setFixedWidth(std::max(288, scaled_px(256)));
  views_.break_it_banner.setVisible(is_active);
  views_.break_it_banner.setFixedHeight(std::min(scaled_px(64), window_.height() / 8));
  views_.break_it_banner.set_tells_situation(!has_side_panel);
  views_.time_panel.setVisible(is_active);
  views_.time_panel.setFixedHeight(std::min(scaled_px(184), window_.height() * 36 / 100));
  views_.time_panel.set_settings_visible(has_side_panel);
}

void PanelLayout::resize_panels() {
  is_narrow_ = is_window_narrow();
  update_strip();
  update_break_it_panels();
  views_.palette.setVisible(!is_presenting && !views_.break_it.is_active());
  const bool exercise_edits_properties =
      lesson_panel_.is_active() && !lesson_panel_.step().goals.editable_keys.empty();
  side_tabs_->setVisible((!is_presenting || exercise_edits_properties) &&
                         (!is_narrow_ || bottom_panels_->isHidden()) &&
                         !views_.break_it.is_active());
  const int width = window_.width();
  const int palette_width = scaled_px(is_narrow_ ? Palette::kIconOnlyWidth : 176);
  const int side_width = scaled_px(is_narrow_ ? 264 : 288);
  const int canvas_width = width - palette_width - (side_tabs_->isHidden() ? 0 : side_width);
  views_.palette.setMinimumWidth(scaled_px(Palette::kIconOnlyWidth));
  design_page.setSizes({palette_width, std::max(side_width, canvas_width), side_width});
  const int height = canvas_and_bottom_panel_->height();
  const int panel_height = std::min(scaled_px(200), height / 2);
  canvas_and_bottom_panel_->setSizes({height - panel_height, panel_height});
  lesson_and_pages.setSizes({2 * width / 5, 3 * width / 5});
  widen_text_view_if_shown();
  views_.palette.doItemsLayout();  // the heights of its rows depend on its width
}

/// Gives the text view the width of its lines, and reduces the palette to its icons to make room.
void PanelLayout::widen_text_view_if_shown() {
  widths_before_text_view_.clear();
  if (side_tabs_->currentWidget() != &views_.editor || side_tabs_->isHidden()) return;
  widths_before_text_view_ = design_page.sizes();
  const int page_width = window_.width() - (lesson_panel_.isHidden() ? 0 : lesson_panel_.width());
  const int text_width = std::max(widths_before_text_view_.back(),
                                  std::min(views_.editor.preferred_width(), page_width * 55 / 100));
  const int palette_width = scaled_px(Palette::kIconOnlyWidth);
  design_page.setSizes({palette_width, page_width - palette_width - text_width, text_width});
}

}  // namespace nines::gui
