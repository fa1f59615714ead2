#include "gui/window/status_bar.hpp"

#include <algorithm>

#include <QStatusBar>

#include "gui/style/formatting.hpp"

namespace nines::gui {

StatusBar::StatusBar(QStatusBar& bar, Workspace& workspace) : workspace_(workspace) {
  bar.setSizeGripEnabled(false);
  bar.setContentsMargins(kSpacing, 0, kSpacing, 0);
  message_label_->setObjectName("said");
  message_label_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  for (const BottomPanel panel : {BottomPanel::problems, BottomPanel::outline}) {
    QPushButton* const button = make_button(ButtonRole::compact);
    button->setCheckable(true);
    panel_buttons_.push_back(button);
    bar.addWidget(button);
    connect(button, &QPushButton::clicked, this, [&workspace, panel](bool checked) {
      checked ? workspace.show_bottom_panel(panel) : workspace.panels.close_bottom_panel();
    });
  }
  bar.addWidget(message_label_, 1);
  bar.addPermanentWidget(note_label_);

  const DesignViews& design = workspace.design;
  const auto show_messages_of = [this]<class... Sender>(const Sender&... sender) {
    (connect(&sender, &Sender::status_message, this, &StatusBar::show_message), ...);
  };
  show_messages_of(workspace, workspace.results, workspace.compare, workspace.plan,
                   workspace.review, design, design.canvas, design.break_it);
  connect(&workspace, &Workspace::view_changed, this, &StatusBar::update);
  connect(&workspace.results, &ResultsPage::snapshot_changed, this, &StatusBar::update);
  connect(&design.canvas, &DiagramView::zoom_changed, this, &StatusBar::update);
  // The table is also updated after a change of the language.
  connect(&design.problems_table, &ProblemsTable::updated, this, &StatusBar::update);
  update();
}

void StatusBar::show_message(const QString& message) {
  message_label_->setText(message);
  message_label_->setToolTip(message);
}

void StatusBar::apply_text_scale() {
  for (QPushButton* const button : panel_buttons_) button->setFont(scaled_font(FontSize::caption));
}

void StatusBar::update() {
  const auto problem_count = static_cast<int>(workspace_.design.problems.diagnostics().size());
  const QStringList labels{
      problem_count == 0 ? tr("No problems") : tr("Problems (%1)").arg(problem_count),
      tr("Outline")};
  for (int i = 0; i < labels.size(); ++i) {
    QPushButton* const button = panel_buttons_[static_cast<std::size_t>(i)];
    button->setText(labels[i]);
    button->setChecked(workspace_.panels.is_open(static_cast<BottomPanel>(i)));
    button->setVisible(workspace_.is_on_design_page());
  }
  note_label_->setText(note_on_view());
}

QString StatusBar::note_on_view() const {
  if (workspace_.is_on_design_page()) {
    const auto& items = workspace_.design.scene.component_items();
    const auto stacked_count = std::ranges::count_if(items, [](const auto& c) {
      return c.second->visible_item_of_stack()->stacked_items().size() > 1;
    });
    QString zoom = format_whole_percent(workspace_.design.canvas.zoom());
    if (stacked_count == 0) return zoom;
    return tr("%1 components, %2 collapsed").arg(items.size()).arg(stacked_count) + "    " + zoom;
  }
  if (workspace_.current_page() != Page::results || !workspace_.panels.lesson_and_pages.isVisible())
    return {};
  const report::RunSummaryText* const summary = workspace_.results.snapshot().summary();
  if (summary == nullptr) return {};
  return tr("%1; 95 % confidence intervals").arg(to_qstring(summary->run_count_text));
}

}  // namespace nines::gui
