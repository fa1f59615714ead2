// `Diagram`: the items that follow the state of a run (streams, roles and chips), and the key.
#include <algorithm>
#include <utility>

#include "gui/diagram/diagram.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/diagram/diagram_text.hpp"

namespace nines::gui {

void Diagram::show_state(DiagramState state) {
  if (state == table_layout_.state) return;
  nines::show_state(table_layout_, topology(), std::move(state));
  update_items_from_state();
}

void Diagram::update_items_from_state() {
  update_stream_items();
  update_chips();
  const std::map<ComponentOrGroupRef, MemberRole> roles =
      member_roles(topology(), table_layout_.replicated_groups, table_layout_.state);
  const std::map<std::size_t, std::size_t> groups = first_group_by_component(topology());
  const report::Localiser i18n = diagram_localiser();
  for (const auto& [member, role] : roles) {
    const auto group = groups.find(member.index);
    const QColor color =
        member.is_group
            ? color_of_group(member.index)
            : color_of_group(group == groups.end() ? std::nullopt : std::optional(group->second));
    const RoleBadge badge{to_qstring(report::role_name(role, i18n)), is_leading_role(role), color};
    if (!member.is_group) {
      if (ComponentItem* const item = items_by_component_[member.index]) item->set_role(badge);
    } else if (const auto area = area_items_.find(to_qstring(topology().name_of(member)));
               area != area_items_.end()) {
      area->second->set_role(badge);
    }
  }
  for (std::size_t c = 0; c < items_by_component_.size(); ++c) {
    if (items_by_component_[c] != nullptr)
      items_by_component_[c]->set_absent(table_layout_.state.is_absent[c]);
  }
}

/// Moves, adds and removes stream items, so that there is one for each arrow of the layout.
void Diagram::update_stream_items() {
  const report::Localiser i18n = diagram_localiser();
  std::map<QString, EdgeItem*> previous = std::exchange(stream_items_, {});
  for (const StreamArrow& arrow : table_layout_.streams) {
    const QString name = to_qstring(arrow.stream.name);
    if (stream_items_.contains(name)) continue;  // a member that a group with errors lists twice
    EdgeItem*& item = stream_items_[name];
    if (const auto existing = previous.extract(name)) {
      item = existing.mapped();
    } else {
      item = new EdgeItem(name, EdgeItem::Kind::replication, {}, theme_);
      const ComponentOrGroupRef target =
          topology().groups[arrow.stream.group].members[arrow.stream.to];
      if (!target.is_group && std::ranges::count(content_.unreachable_replicas, target.index) > 0)
        item->set_unreachable(tr("cannot replicate: no network path between them"));
      add_edge(item);
    }
    item->set_stream(arrow, to_qstring(report::stream_label_text(arrow.stream.label, i18n)),
                     to_qstring(report::stream_note(arrow.stream, i18n)));
  }
  for (const auto& entry : previous) {
    const auto [begin, end] = edges_.equal_range(entry.first);
    edges_.erase(std::find_if(begin, end, [&](const auto& e) { return e.second == entry.second; }));
    delete entry.second;
  }
}

/// Moves each embedded guest to its chip, and has each card paint its other chips.
void Diagram::update_chips() {
  std::map<std::size_t, std::vector<PaintedChip>> painted_by_card;
  std::map<std::size_t, std::vector<ComponentItem*>> guests_by_card;
  for (const Chip& chip : table_layout_.chips) {
    PaintedChip painted = painted_chip(chip);
    if (chip.kind != Chip::Kind::guest && chip.kind != Chip::Kind::unplaced_guest) {
      painted.box.translate(-to_qrect(table_layout_.cards[chip.card.value_or(0)].box).center());
      painted_by_card[chip.card.value_or(0)].push_back(std::move(painted));
      continue;
    }
    std::vector<ComponentItem*> items;
    for (const std::size_t c : chip.guests) items.push_back(items_by_component_[c]);
    for (ComponentItem* const item : items) item->show_as_chip(painted);
    items.front()->collapse_into_stack(painted.text, items);
    if (chip.card) guests_by_card[*chip.card].push_back(items.front());
  }
  for (std::size_t card = 0; card < table_layout_.cards.size(); ++card) {
    if (table_layout_.cards[card].chip_space.lines == 0) continue;
    items_by_component_[table_layout_.cards[card].components.front()]->set_chips(
        std::move(painted_by_card[card]), std::move(guests_by_card[card]));
  }
}

PaintedChip Diagram::painted_chip(const Chip& chip) const {
  return {to_qrect(chip.box), to_qstring(chip.text), chip.kind, color_of_group(chip.group),
          chip.gauge_share};
}

QColor Diagram::color_of_group(std::optional<std::size_t> group) const {
  if (!group || group_color_mode_ == GroupColorMode::neutral) return theme_->muted_text;
  return theme_->group_color(
      color_index_by_group_.at(to_qstring(topology().groups[*group].declared_name())));
}

/// Makes the streams of a free layout follow `item`, which the user is moving.
void Diagram::follow_moved_card(std::size_t card, const ComponentItem& item) {
  if (table_layout_.streams.empty()) return;
  Box& box = table_layout_.cards[card].box;
  box = box_around({item.x(), item.y()}, box.width, box.height);
  nines::show_state(table_layout_, topology(), table_layout_.state);
  update_stream_items();
}

void Diagram::add_key() {
  for (const KeyEntry& entry : table_layout_.key) {
    QStringList lines;
    for (const std::string& line : report::key_lines(topology(), entry, diagram_localiser()))
      lines << to_qstring(line);
    std::vector<PaintedChip> chips;
    for (const Chip& chip : entry.chips) chips.push_back(painted_chip(chip));
    const auto paint = [this, entry, lines, chips](QPainter& painter) {
      const double growth = text_growth(painter);
      if (painter_zoom(painter) < kMinZoomForText || growth > kMaxTextGrowth) return;
      for (const PaintedChip& chip : chips) paint_chip(painter, chip, {}, *theme_);
      if (!entry.line.empty() && !entry.stream) {
        paint_stream_sample(
            painter,
            {entry.line.front().x, entry.line.front().y, entry.line.back().x, entry.line.back().y},
            entry.label, *theme_);
      }
      painter.setPen(theme_->muted_text);
      QRectF box = to_qrect(entry.text_box);
      box.setSize({growth * box.width(), kKeyLineHeight});
      for (const QString& line : lines) {
        painter.setFont(unscaled_font(FontSize::caption));
        paint_elided_text(painter, box, line);
        box.translate(0, kKeyLineHeight);
      }
    };
    const double spare_width = (kMaxTextGrowth - 1) * entry.text_box.width;
    addItem(new CallbackPaintedItem(to_qrect(entry.box).adjusted(-2, -2, spare_width, 2), paint));
  }
}

}  // namespace nines::gui
