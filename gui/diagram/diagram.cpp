// `Diagram`: creates the graphics items, laid out as a table or at the positions in the file.
#include "gui/diagram/diagram.hpp"

#include <algorithm>

#include <QRegularExpression>

#include "engine/base/lists.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/diagram/diagram_state.hpp"
#include "studies/report/diagram/diagram_text.hpp"
#include "topologies/layout/relation_routing.hpp"

namespace nines::gui {
namespace {

constexpr int kGroupMargin = 10;
constexpr int kDomainMargin = 22;
constexpr int kDomainNestingMargin = 14;

bool domain_can_fail(const Topology& topology, std::size_t domain) {
  const TopologyComponent& component = topology.components[domain];
  return !component.source || !component.failure_modes().empty() ||
         !component.dependencies.empty() || !component.failure_domains.empty() ||
         std::ranges::any_of(topology.scripted_faults,
                             [&](const auto& f) { return f.component == domain; });
}

}  // namespace

QString describe_redundancy(const TopologyGroup& group) {
  return to_qstring(report::describe_redundancy(group, diagram_localiser()));
}

QString component_icon_name(const Topology& topology, std::size_t component) {
  const TopologyComponent& c = topology.components[component];
  if (c.kind == nullptr) return QStringLiteral("problem");
  // No kind says that a component supplies power or stores files, so go by its name.
  static const QRegularExpression kPower(
      "^(mains|grid|utility|generator|ups|pdu|psu|power|battery)([^a-z]|$)");
  static const QRegularExpression kStorage("^(db|(san|nas|disk|storage|tape|backups?)([^a-z]|$))");
  const auto is_fenced_by_it = [&](const TopologyGroup& group) {
    return std::ranges::any_of(group.fencing_levels, [&](const auto& levels) {
      return std::ranges::any_of(levels, [&](const auto& devices) {
        return contains(devices, ComponentOrGroupRef{false, component});
      });
    });
  };
  if (std::ranges::any_of(topology.groups, is_fenced_by_it)) return QStringLiteral("fence");
  if (kPower.match(to_qstring(c.name)).hasMatch()) return QStringLiteral("power");
  const bool stores_data = kStorage.match(to_qstring(c.name)).hasMatch() ||
                           std::ranges::any_of(topology.groups, [&](const auto& group) {
                             return group.policy != nullptr &&
                                    group.policy->uses_replication_streams &&
                                    contains(group.members, ComponentOrGroupRef{false, component});
                           });
  return stores_data && c.kind->schema.name == "node" ? QStringLiteral("storage")
                                                      : to_qstring(c.kind->schema.name);
}

Diagram::Diagram(GroupColorMode group_colors, QObject* parent)
    : QGraphicsScene(parent), group_color_mode_(group_colors) {
  connect(this, &QGraphicsScene::selectionChanged, this, [this] {
    if (!suppresses_selection_signal_) Q_EMIT selection_changed(selected_names());
  });
}

Diagram::~Diagram() {
  // ~QGraphicsScene emits selectionChanged, by which time this subclass is destroyed.
  disconnect(this, &QGraphicsScene::selectionChanged, this, nullptr);
}

void Diagram::set_content(DiagramContent content) {
  content_ = std::move(content);
  starting_state_ = report::starting_diagram_state(topology());
  std::erase_if(color_index_by_group_, [&](const auto& entry) {
    return std::ranges::none_of(topology().groups, [&](const auto& g) {
      return to_qstring(g.declared_name()) == entry.first;
    });
  });
  for (const TopologyGroup& group : topology().groups) {
    if (color_index_by_group_.contains(to_qstring(group.declared_name()))) continue;
    std::vector<int> use_counts(theme_->group_colors.size());
    for (const auto& [name, color_index] : color_index_by_group_) ++use_counts[color_index];
    color_index_by_group_[to_qstring(group.declared_name())] =
        static_cast<std::size_t>(std::ranges::min_element(use_counts) - use_counts.begin());
  }
  rebuild();
}

void Diagram::set_theme(const Theme& theme) {
  theme_ = theme.is_dark ? &dark_theme() : &light_theme();
  rebuild();
}

void Diagram::set_look(GroupColorMode group_colors, RequestArrows request_arrows) {
  group_color_mode_ = group_colors;
  request_arrows_ = request_arrows;
  rebuild();
}

void Diagram::rebuild() {
  suppresses_selection_signal_ = true;
  const QStringList selected = selected_names();
  component_items_by_name_.clear();
  edges_.clear();
  stream_items_.clear();
  area_items_.clear();
  area_name_by_shard_or_domain_.clear();
  shard_and_domain_marks_by_area_.clear();
  overlays_.clear();
  clear();
  items_by_component_.assign(topology().components.size(), nullptr);
  is_table_layout() ? build_table_layout() : build_free_layout();
  add_key();
  update_items_from_state();
  const double margin = is_table_layout() ? 16.0 : 1500.0;
  setSceneRect(content_rect().adjusted(-margin, -margin, margin, margin));
  select_items_by_name(selected);
  suppresses_selection_signal_ = false;
  if (selected_names() != selected) Q_EMIT selection_changed(selected_names());
  Q_EMIT rebuilt();
}

ComponentItem* Diagram::add_component_item(std::size_t component, const Box& box) {
  const TopologyComponent& c = topology().components[component];
  auto* item = new ComponentItem(to_qstring(c.name),
                                 c.kind == nullptr ? QString() : to_qstring(c.kind->schema.name),
                                 component_icon_name(topology(), component), box.width, theme_);
  item->setPos(to_qrect(box).center());
  addItem(item);
  return items_by_component_[component] = component_items_by_name_[item->name()] = item;
}

/// Adds an item for each component on a card, and for each guest that is drawn inside a card.
void Diagram::add_cards() {
  for (const TableLayout::ComponentCard& card : table_layout_.cards) {
    std::vector<ComponentItem*> items;
    for (const std::size_t c : card.components) {
      items.push_back(add_component_item(c, card.box));
      items.back()->set_card_height(card.box.height, card.chip_space.lines > 0);
    }
    if (items.size() > 1) items.front()->collapse_into_stack(to_qstring(card.name), items);
  }
  for (std::size_t c = 0; c < items_by_component_.size(); ++c) {
    if (table_layout_.is_embedded[c]) add_component_item(c, {});
  }
}

void Diagram::add_edge(EdgeItem* edge) {
  addItem(edge);
  edges_.emplace(edge->name(), edge);
}

GroupOrDomainItem* Diagram::add_group_area(std::size_t g) {
  const TopologyGroup& group = topology().groups[g];
  const QString name = to_qstring(group.declared_name());
  const QColor color = group_color_mode_ == GroupColorMode::distinct
                           ? theme_->group_color(color_index_by_group_[name])
                           : QColor();
  auto* area = new GroupOrDomainItem(name, {name, describe_redundancy(group)},
                                     GroupOrDomainItem::Kind::group, color, theme_);
  std::set<std::size_t> visited;
  for (const ComponentOrGroupRef member : group.members_across_shards()) {
    for (const std::size_t c : topology().leaf_components(member)) {
      if (items_by_component_[c] != nullptr && visited.insert(c).second)
        area->members.push_back(items_by_component_[c]);
    }
  }
  for (std::size_t shard = 0; group.shard && shard < group.shard->shard_count; ++shard)
    area_name_by_shard_or_domain_[to_qstring(topology().groups[g + shard].name)] = name;
  return area_items_[name] = area;
}

GroupOrDomainItem* Diagram::add_domain_area(std::size_t domain, const QString& title,
                                            const std::vector<std::size_t>& members) {
  const QString note = domain_can_fail(topology(), domain) ? QString() : tr("never fails");
  auto* area = new GroupOrDomainItem(to_qstring(topology().components[domain].name), {title, note},
                                     GroupOrDomainItem::Kind::domain, {}, theme_);
  for (const std::size_t c : members) {
    if (items_by_component_[c] != nullptr) area->members.push_back(items_by_component_[c]);
  }
  return area_items_[area->name()] = area;
}

void Diagram::build_table_layout() {
  table_layout_ = compute_table_layout(topology(), expanded_row_and_column_keys_, starting_state_,
                                       network_place_);
  add_cards();
  auto members = topology().members_by_domain();
  for (const TableLayout::Column& column : table_layout_.columns) {
    const bool is_collapsed = column.domains.size() > 1;
    const QString count_suffix =
        is_collapsed ? QStringLiteral(" × %1").arg(column.domains.size()) : QString();
    GroupOrDomainItem* const area =
        add_domain_area(column.domains.front(), to_qstring(column.name) + count_suffix,
                        members[column.domains.front()]);
    area->set_table_layout_geometry(to_qrect(column.box), 0.0, column.nesting_depth);
    if (!column.collapse_key.empty()) {
      area->set_collapse_key(to_qstring(column.collapse_key),
                             is_collapsed ? Glyph::chevron_right : Glyph::chevron_down);
    }
    for (const std::size_t d : column.domains)
      area_name_by_shard_or_domain_[to_qstring(topology().components[d].name)] = area->name();
    addItem(area);
  }
  for (const TableLayout::Row& row : table_layout_.rows) {
    if (!row.group) continue;
    GroupOrDomainItem* const area = add_group_area(*row.group);
    area->set_table_layout_geometry(to_qrect(row.box),
                                    row.is_box ? row.box.width : table_layout_.row_title_width, 0);
    if (row.is_collapsible) {
      area->set_collapse_key(to_qstring(row.collapse_key),
                             expanded_row_and_column_keys_.contains(row.collapse_key)
                                 ? Glyph::chevron_down
                                 : Glyph::chevron_right);
    }
    addItem(area);
    if (row.has_cards || row.is_box) continue;
    const QString label = to_qstring(
        report::describe_row_without_cards(topology(), table_layout_, row, diagram_localiser()));
    const QRectF box = area->box().adjusted(table_layout_.row_title_width, 0, -kSpacing, 0);
    addItem(new CallbackPaintedItem(box, [this, box, label](QPainter& painter) {
      const double zoom = painter_zoom(painter);
      painter.setFont(font_readable_at_zoom(FontSize::body, FontWeight::normal, zoom, 22));
      painter.setPen(theme_->muted_text);
      if (zoom >= kMinZoomForText) paint_elided_text(painter, box, label);
    }));
  }
  for (const TableLayout::NestedGroupFrame& nested : table_layout_.nested_groups) {
    GroupOrDomainItem* const area = add_group_area(nested.group);
    area->set_table_layout_geometry(to_qrect(nested.box), 0.0, 1);
    addItem(area);
  }
  add_table_edges();
}

void Diagram::add_table_edges() {
  for (const TableLayout::Edge& table_edge : table_layout_.edges) {
    auto* edge = new EdgeItem(to_qstring(table_edge.connection.name), table_edge.connection.kind,
                              table_edge.route, theme_);
    if (table_edge.is_hidden) edge->hide_as_duplicate();
    add_edge(edge);
  }
  for (const Polyline& route : table_layout_.request_arrows) {
    if (request_arrows_ == RequestArrows::shown)
      addItem(new EdgeItem({}, EdgeItem::Kind::request, route, theme_));
  }
  for (const TableLayout::RelationArrow& arrow : table_layout_.relation_arrows) {
    if (arrow.relation.kind == DrawnRelation::Kind::calls) {
      addItem(new EdgeItem({}, EdgeItem::Kind::request, arrow.route, theme_));
      continue;
    }
    add_edge(new EdgeItem(to_qstring("needs:" + topology().name_of(arrow.relation.from)),
                          EdgeItem::Kind::dependency, arrow.route, theme_));
    if (arrow.label.width == 0) continue;
    const QRectF box = to_qrect(arrow.label);
    const QString label = translate_text(relation_label(arrow.relation.kind), "relation");
    const auto grown = [box](double factor) {
      QRectF larger({}, factor * box.size());
      larger.moveCenter(box.center());
      return larger;
    };
    const auto paint = [this, grown, label](QPainter& painter) {
      const double growth = text_growth(painter);
      if (painter_zoom(painter) < kMinZoomForText || growth > kMaxTextGrowth) return;
      painter.fillRect(grown(growth), theme_->panel_background);
      painter.setFont(unscaled_font(FontSize::caption));
      painter.setPen(theme_->text);
      paint_elided_text(painter, grown(growth), label, Qt::AlignHCenter);
    };
    auto* const item = new CallbackPaintedItem(grown(kMaxTextGrowth), paint);
    item->setZValue(7);
    addItem(item);
  }
}

void Diagram::build_free_layout() {
  std::map<std::string, Point> positions;
  for (const auto& [name, position] : content_.positions)
    positions[name] = {position.x, position.y};
  table_layout_ = compute_free_layout(topology(), positions, starting_state_);
  add_cards();
  for (std::size_t card = 0; card < table_layout_.cards.size(); ++card) {
    ComponentItem* const item = items_by_component_[table_layout_.cards[card].components.front()];
    item->on_moved = [this, card, item] { follow_moved_card(card, *item); };
  }
  std::vector<DiagramConnection> connections = list_connections(topology());
  // A topology without links shows the request paths of its services instead.
  if (!topology().has_links() && request_arrows_ == RequestArrows::shown)
    append(connections, list_request_connections(topology()));
  for (const DiagramConnection& c : connections) {
    if (items_by_component_[c.from_component] == nullptr ||
        items_by_component_[c.to_component] == nullptr)
      continue;
    add_edge(new EdgeItem(to_qstring(c.name), c.kind, items_by_component_[c.from_component],
                          items_by_component_[c.to_component], theme_));
  }
  const auto add_around_members = [&](GroupOrDomainItem* area, int margin) {
    if (area->members.empty()) {
      area_items_.erase(area->name());
      delete area;
      return;
    }
    addItem(area);
    area->use_frame_around_members(margin);
  };
  // A domain that contains other domains gets a wider margin, so that the frames nest.
  for (const auto& [domain, members] : topology().members_by_domain()) {
    const auto depth = std::ranges::count_if(members, [&](std::size_t c) {
      return topology().components[c].has_network_role(NetworkRole::domain);
    });
    add_around_members(
        add_domain_area(domain, to_qstring(topology().components[domain].declared_name()), members),
        kDomainMargin + kDomainNestingMargin * std::min(static_cast<int>(depth), 3));
  }
  for (std::size_t g = 0; g < topology().groups.size(); ++g) {
    const TopologyGroup& group = topology().groups[g];
    if (group.shard && group.shard->index > 0) continue;
    const bool has_nested_groups =
        std::ranges::any_of(group.members, &ComponentOrGroupRef::is_group);
    add_around_members(add_group_area(g), kGroupMargin + (has_nested_groups ? 8 : 0));
  }
}

void Diagram::toggle_expanded(const QString& key) {
  const std::string utf8_key = to_utf8(key);
  if (expanded_row_and_column_keys_.erase(utf8_key) == 0) {
    const bool is_row_key = !utf8_key.ends_with('*');
    std::erase_if(expanded_row_and_column_keys_,
                  [&](const std::string& other) { return is_row_key && !other.ends_with('*'); });
    expanded_row_and_column_keys_.insert(utf8_key);
  }
  rebuild();
}

void Diagram::expand_stack_containing(const QString& name) {
  const ComponentItem* const item = find_component_item(name);
  if (item == nullptr || item->visible_item_of_stack()->stacked_items().size() == 1) return;
  const auto at = std::ranges::find(items_by_component_, item);
  const std::size_t card =
      table_layout_.card_by_component[static_cast<std::size_t>(at - items_by_component_.begin())]
          .value_or(0);
  // Guests may share a chip even though their host is not in a stack.
  if (table_layout_.cards[card].components.size() > 1)
    toggle_expanded(to_qstring(table_layout_.rows[table_layout_.cards[card].row].collapse_key));
}

void Diagram::drawBackground(QPainter* painter, const QRectF& rect) {
  painter->fillRect(rect, theme_->panel_background);
}

}  // namespace nines::gui
