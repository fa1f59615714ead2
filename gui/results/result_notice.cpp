#include "gui/results/result_notice.hpp"

#include <array>

#include <QHBoxLayout>

#include "gui/results/remedies.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {

ResultNotice::ResultNotice() {
  setObjectName("result-notice");
  label_ = new ThemedLabel(FontSize::body, FontWeight::bold);
  label_->setWordWrap(true);
  run_button_ = make_button(ButtonRole::outline, "run-stale-again");
  undo_button_ = make_button(ButtonRole::normal, "undo-remedy");
  auto* const row = new QHBoxLayout(this);
  row->setContentsMargins(0, 12, 0, 0);
  row->addWidget(run_button_);
  row->addWidget(undo_button_);
  row->addSpacing(kSpacing / 2);
  row->addWidget(label_, 1);
  connect(run_button_, &QPushButton::clicked, this, &ResultNotice::run_requested);
  connect(undo_button_, &QPushButton::clicked, this, &ResultNotice::undo_requested);
}

void ResultNotice::remember_edit(const report::Remedy& remedy,
                                 const DisplayedSimulationResult& before) {
  // The other remedies enter a value, whose effect is in the panel in which it was entered.
  if (adds_redundancy(remedy)) last_edit_ = Edit{remedy, before};
}

QString ResultNotice::describe_effect(const DisplayedSimulationResult& current) const {
  const DisplayedSimulationResult& before = last_edit_->before;
  QString message = redundancy_added_message(last_edit_->remedy);
  if (!before.has_estimates() || !current.has_estimates() || !current.summaries ||
      before.service_estimates().name != current.service_estimates().name)
    return message;
  const std::array old_figures = before.key_figures();
  const std::array new_figures = current.key_figures();
  const auto amount = [](const report::KeyFigure& figure) {
    return to_qstring(figure.value + " " + figure.unit).trimmed();
  };
  for (std::size_t i = 0; i < new_figures.size(); ++i) {
    if (!old_figures[i].is_number && !new_figures[i].is_number) continue;
    message += ' ' + tr("%1: from %2 to %3.")
                         .arg(to_qstring(new_figures[i].title), amount(old_figures[i]),
                              amount(new_figures[i]));
  }
  return message;
}

void ResultNotice::show_state(const DisplayedSimulationResult& current, bool shows_buttons) {
  const bool is_stale = !current.stale_reason.isEmpty();
  label_->setText(is_stale     ? current.stale_reason
                  : last_edit_ ? describe_effect(current)
                               : QString());
  label_->set_color(is_stale ? &Theme::warning : &Theme::text);
  run_button_->setText(tr("Run again"));
  run_button_->setVisible(shows_buttons && is_stale);
  undo_button_->setText(tr("Undo"));
  undo_button_->setVisible(shows_buttons && !is_stale);
  setVisible(!label_->text().isEmpty());
}

}  // namespace nines::gui
