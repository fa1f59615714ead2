#include "gui/results/remedies.hpp"

#include <algorithm>
#include <utility>

#include "gui/results/summary_sections.hpp"
#include "gui/results/value_dialog.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/editing/operations/default_settings.hpp"

namespace nines::gui {
namespace {

using RemedyKind = report::Remedy::Kind;

PaintedPage::Button describe_remedy_button(const report::Remedy& remedy) {
  switch (remedy.kind) {
    case RemedyKind::set_slo:
      return {Results::tr("Set an SLO…"), "set-slo", ButtonRole::link};
    case RemedyKind::set_rto:
      return {Results::tr("Set an RTO…"), "set-rto", ButtonRole::link};
    case RemedyKind::set_rpo:
      return {Results::tr("Set an RPO…"), "set-rpo", ButtonRole::link};
    case RemedyKind::set_write_rate:
      return {Results::tr("Enter a write rate…"), "set-write-rate"};
    case RemedyKind::enter_typical_values:
      return {Results::tr("Enter typical values"), "enter-typical-values"};
    case RemedyKind::set_placement:
      return {Results::tr("Set the placement"), "set-placement"};
    case RemedyKind::show_spofs:
      return {Results::tr("Show on the diagram"), "show-spofs", ButtonRole::link};
    case RemedyKind::run_longer:
      return {Results::tr("Run longer"), "run-longer"};
    case RemedyKind::run_again:
      break;
  }
  return {Results::tr("Run again"), "run-again"};
}

/// Passes on text that is not a plain rate, for the loader to accept or reject.
TypedValue read_write_rate_answer(const QString& typed) {
  return {.text = read_typed_quantity(typed, Dimension::rate, "/s").value_or(to_utf8(typed))};
}

/// Returns the question that a remedy asks before it edits the design, if it asks one.
std::optional<ValueQuestion> question_for(const report::Remedy& remedy) {
  switch (remedy.kind) {
    case RemedyKind::set_slo:
      return ValueQuestion{Results::tr("Set an SLO"),
                           Results::tr("Share of the time that the service must be up:"),
                           "99.9 %",
                           read_typed_availability,
                           {"objectives", "availability"}};
    case RemedyKind::set_rto:
      return ValueQuestion{Results::tr("Set an RTO"),
                           Results::tr("Longest outage that you can accept:"),
                           "15min",
                           [](const QString& typed) { return read_typed_duration(typed, "min"); },
                           {"objectives", "rto"}};
    case RemedyKind::set_rpo:
      return ValueQuestion{Results::tr("Set an RPO"),
                           Results::tr("Most that one incident may lose, in writes or as a time:"),
                           "0 writes",
                           read_typed_rpo,
                           {"objectives", "rpo"}};
    case RemedyKind::set_write_rate:
      return ValueQuestion{Results::tr("Enter a write rate"),
                           Results::tr("Writes that %1 receives:").arg(to_qstring(remedy.subject)),
                           "20/s",
                           read_write_rate_answer,
                           {"services", remedy.subject, "workload", "writes"}};
    default:
      return std::nullopt;
  }
}

}  // namespace

std::optional<PaintedPage::Button> Remedies::button_for(const report::Remedy& remedy) {
  if (!is_enabled_) return std::nullopt;
  PaintedPage::Button button = describe_remedy_button(remedy);
  button.on_click = [this, remedy] { apply(remedy); };
  return button;
}

std::vector<PaintedPage::Button> Remedies::buttons_for(
    const std::vector<report::Remedy>& remedies) {
  std::vector<PaintedPage::Button> buttons;
  for (const report::Remedy& remedy : remedies) {
    if (std::optional<PaintedPage::Button> button = button_for(remedy))
      buttons.push_back(std::move(*button));
  }
  return buttons;
}

void Remedies::apply(const report::Remedy& remedy) {
  if (const std::optional<ValueQuestion> question = question_for(remedy)) {
    (new ValueDialog(document_, *question, dialog_parent_))->open();
  } else if (remedy.kind != RemedyKind::enter_typical_values) {
    Q_EMIT requested(remedy);
  } else if (document_.validated_topology()) {
    document_.apply_edit(Results::tr("Enter typical values"), [&](EditableDocument& edit) {
      return enter_typical_values(edit, remedy.idealisations);
    });
  }
}

double add_button_row(PaintedPage& page, QPointF start, std::vector<PaintedPage::Button> buttons) {
  QPointF position = start;
  for (PaintedPage::Button& button : buttons) {
    const double right = position.x() + PaintedPage::button_width(button.text, button.role);
    if (position.x() > start.x() && right > page.width() + 1)
      position = {start.x(), position.y() + kControlHeight + 4};
    position.setX(page.add_button(std::move(button), position).right() + kSpacing);
  }
  return position.y() + kControlHeight;
}

}  // namespace nines::gui
