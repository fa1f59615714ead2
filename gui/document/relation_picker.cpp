#include "gui/document/relation_picker.hpp"

#include <set>

#include "gui/style/formatting.hpp"
#include "gui/style/searchable_list.hpp"

namespace nines::gui {
namespace {

/// Returns the names, with "host-1…3" for a run of three or more.
QString short_list(const ElementNames& names) {
  constexpr qsizetype kMaxItems = 6;
  const auto stem_of = [&](std::size_t i) { return display_name(names[i]).section('-', 0, -2); };
  const auto number_of = [&](std::size_t i) {
    return display_name(names[i]).section('-', -1).toInt();
  };
  QStringList items;
  for (std::size_t first = 0, last = 0; first < names.size(); first = ++last) {
    while (last + 1 < names.size() && stem_of(last + 1) == stem_of(last) && number_of(last) > 0 &&
           number_of(last + 1) == number_of(last) + 1)
      ++last;
    if (last < first + 2) last = first;
    items << display_name(names[first]) +
                 (last > first ? "…" + QString::number(number_of(last)) : "");
  }
  if (items.size() <= kMaxItems) return items.join(", ");
  return RelationPicker::tr("%1 and %2 more")
      .arg(items.mid(0, kMaxItems - 1).join(", "), QString::number(items.size() - kMaxItems + 1));
}

}  // namespace

QString RelationPicker::describe(const RelationEdit& relation) {
  const QString from = short_list(relation.from);
  const QString to = short_list(relation.to);
  switch (relation.kind) {
    case RelationEdit::Kind::cable:
      return tr("Cable %1 to %2").arg(from, to);
    case RelationEdit::Kind::calls:
      return tr("Let %1 send requests to %2").arg(from, to);
    case RelationEdit::Kind::serves:
      return tr("Add a separate service, in which %1 call %2").arg(from, to);
    case RelationEdit::Kind::precedes:
      return tr("Send requests through %1 before %2").arg(from, to);
    case RelationEdit::Kind::needs:
      return tr("Let %1 fail whenever %2 is down").arg(from, to);
    case RelationEdit::Kind::runs_on:
      return tr("Run %1 on %2").arg(from, to);
    case RelationEdit::Kind::keeps_data_on:
      return tr("Keep the data of %1 on %2").arg(from, to);
    case RelationEdit::Kind::backs_up_to:
      return tr("Back up %1 to %2").arg(from, to);
    case RelationEdit::Kind::replicates_to:
      return tr("Replicate %1 to %2").arg(from, to);
    case RelationEdit::Kind::between:
      return tr("Put %1 between %2 and %3").arg(short_list(relation.devices), from, to);
    case RelationEdit::Kind::beside:
      return tr("Put %1 beside %2, as a spare").arg(from, to);
    case RelationEdit::Kind::joins:
      return tr("Add %1 to the group %2").arg(from, to);
    case RelationEdit::Kind::is_in:
      break;
  }
  return tr("Put %1 on %2").arg(from, to);
}

QMenu* RelationPicker::make_menu(const RelationChoices& choices, QWidget& parent) {
  // A trial loads the design several times, which would keep the user of a large one waiting.
  constexpr std::size_t kMaxTrialsTimesComponents = 3000;
  const bool tries_each = choices.size() * document_.displayed_topology().components.size() <=
                          kMaxTrialsTimesComponents;
  auto* const menu = new QMenu(&parent);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  constexpr qsizetype kLikelyChoices = 6;
  QMenu* target = menu;
  std::set<std::string> outcomes;
  Message first_refusal;
  for (const RelationEdit& choice : choices) {
    if (tries_each) {
      const RelationTrial trial = try_relation(document_.load_result(), choice);
      if (first_refusal.empty()) first_refusal = trial.reason;
      if (!trial.text || !outcomes.insert(*trial.text).second) continue;
    }
    if (target == menu && menu->actions().size() == kLikelyChoices)
      target = menu->addMenu(tr("More"));
    target->addAction(describe(choice).replace("&", "&&"), this, [this, choice] { add(choice); });
  }
  if (menu->isEmpty()) report_refusal(first_refusal);
  return menu;
}

void RelationPicker::offer(const RelationChoices& choices, QWidget& parent, QPoint global_pos) {
  QMenu* const menu = make_menu(choices, parent);
  if (menu->actions().size() > 1) return menu->popup(global_pos);
  if (!menu->isEmpty()) menu->actions().front()->trigger();
  delete menu;
}

void RelationPicker::offer_in_list(const RelationChoices& choices, QWidget& anchor) {
  if (choices.empty()) return report_refusal({});
  QStringList labels;
  for (const RelationEdit& choice : choices) labels << describe(choice);
  show_searchable_list(anchor, tr("Choose a relation"), labels,
                       [this, choices](std::size_t chosen) { add(choices[chosen]); });
}

void RelationPicker::add(const RelationEdit& relation) {
  const RelationTrial trial = try_relation(document_.load_result(), relation);
  if (!trial.text) return report_refusal(trial.reason);
  document_.replace_text(describe(relation), *trial.text);
}

void RelationPicker::report_refusal(const Message& reason) {
  Q_EMIT status_message(reason.empty()
                            ? tr("No such relation can be added here.")
                            : tr("Cannot add this relation: %1.").arg(translate_message(reason)));
}

}  // namespace nines::gui
