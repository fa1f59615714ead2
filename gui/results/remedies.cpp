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
    case RemedyKind::double_element:
      return {.text = double_button_text(remedy.subject),
              .object_name = "double-it",
              .tooltip = Results::tr("Add a second %1 to the design and run again")
                             .arg(display_name(remedy.subject))};
    case RemedyKind::add_member:
      return {Results::tr("Add another %1").arg(display_name(remedy.subject)), "add-member"};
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

Remedies::Remedies(Document& document, QWidget& dialog_parent)
    : document_(document), dialog_parent_(dialog_parent) {
  connect(&document_, &Document::changed, this, [this] { fix_by_name_.clear(); });
  connect(&document_, &Document::opened, this, [this] { doubles_guests_ = true; });
}

std::optional<RedundancyFix> Remedies::fix_for(const report::Remedy& remedy) {
  const std::string& name = remedy.subject;
  const auto is_named_guest = [&](const TopologyComponent& component) {
    return component.name == name && !component.candidate_hosts.empty();
  };
  if (!doubles_guests_ &&
      std::ranges::any_of(document_.displayed_topology().components, is_named_guest))
    return std::nullopt;
  const auto [entry, is_new] = fix_by_name_.try_emplace(name);
  if (is_new) entry->second = find_redundancy_fix(document_, remedy);
  return entry->second;
}

std::optional<PaintedPage::Button> Remedies::button_for(const report::Remedy& remedy) {
  if (!is_enabled_ || (adds_redundancy(remedy) && !fix_for(remedy))) return std::nullopt;
  PaintedPage::Button button = describe_remedy_button(remedy);
  if (const std::optional<RedundancyFix> fix =
          adds_redundancy(remedy) ? fix_for(remedy) : std::nullopt) {
    button.text = fix->button_text(button.text);
    if (!fix->is_plain_copy) button.tooltip = translate_message(fix->steps).toHtmlEscaped();
  }
  button.on_click = [this, remedy] { apply(remedy); };
  return button;
}

std::vector<PaintedPage::Button> Remedies::buttons_for(const std::vector<report::Remedy>& remedies,
                                                       Naming naming) {
  const bool is_unambiguous =
      naming == Naming::if_several &&
      std::ranges::count(remedies, RemedyKind::double_element, &report::Remedy::kind) == 1;
  std::vector<PaintedPage::Button> buttons;
  for (const report::Remedy& remedy : remedies) {
    std::optional<PaintedPage::Button> button = button_for(remedy);
    if (!button) continue;
    if (is_unambiguous && remedy.kind == RemedyKind::double_element)
      button->text = fix_for(remedy)->button_text(double_button_text(""));
    buttons.push_back(std::move(*button));
  }
  return buttons;
}

void Remedies::apply(const report::Remedy& remedy) {
  if (const std::optional<ValueQuestion> question = question_for(remedy)) {
    auto* const dialog = new ValueDialog(document_, *question, dialog_parent_);
    connect(dialog, &QDialog::accepted, this, [this, remedy] { Q_EMIT design_edited(remedy); });
    dialog->open();
  } else if (remedy.kind == RemedyKind::enter_typical_values) {
    const auto enter = [&](EditableDocument& edit) {
      return enter_typical_values(edit, remedy.idealisations);
    };
    if (document_.validated_topology() &&
        document_.apply_edit(Results::tr("Enter typical values"), enter))
      Q_EMIT design_edited(remedy);
  } else if (!adds_redundancy(remedy)) {
    Q_EMIT requested(remedy);
  } else if (const std::optional<RedundancyFix> fix = fix_for(remedy); !fix) {
    Q_EMIT status_message(Results::tr("Cannot double %1.").arg(display_name(remedy.subject)));
  } else {
    fix->apply(document_);
    Q_EMIT design_edited(remedy);
  }
}

QString double_button_text(const std::string& name) {
  return name.empty() ? Results::tr("Double it") : Results::tr("Double %1").arg(display_name(name));
}

QString redundancy_added_message(const report::Remedy& remedy) {
  return (remedy.kind == RemedyKind::add_member ? Results::tr("Added another %1.")
          : remedy.subject.starts_with("domain:")
              ? Results::tr("%1 is no longer a single point of failure.")
              : Results::tr("Doubled %1."))
      .arg(display_name(remedy.subject));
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
