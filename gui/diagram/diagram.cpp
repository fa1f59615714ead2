// Makes the items of a diagram.
#include "gui/diagram/diagram.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "gui/style/words.hpp"
#include "topologies/layout/rows.hpp"

namespace nines::gui {
namespace {

constexpr int kGroupMargin = 10;
constexpr int kDomainMargin = 22;
constexpr int kDomainStep = 14;

bool can_fail(const Topology& topology, std::size_t domain) {
  const TopologyComponent& its = topology.components[domain];
  return !its.settings || !its.failures().empty() || !its.needs.empty() || !its.domains.empty() ||
         std::ranges::any_of(topology.faults, [&](const auto& f) { return f.component == domain; });
}

}  // namespace

QString note_on(const TopologyGroup& group) {
  const auto members = static_cast<int>(group.all_members().size());
  const Policy* const policy = group.policy;
  if (policy == nullptr) return {};
  const std::string& name = policy->record.name;
  if (group.shard) return Diagram::tr("%1 shards").arg(group.shard->of);
  if (members == 1) return Diagram::tr("single");
  if (name == "primary_replica") {
    return members == 2 ? Diagram::tr("primary and copy")
                        : Diagram::tr("primary, %1 copies").arg(members - 1);
  }
  if (name == "active_standby") {
    const int active = std::min(members, static_cast<int>(group.settings.number_or("active", 1.0)));
    return Diagram::tr("%1 active, %2 standby").arg(active).arg(members - active);
  }
  if (policy->beside || policy->buffers || group.settings.has("votes"))
    return told(name).replace('_', ' ');
  // A draft has no structure.
  const bool is_written = name == "active_active" && group.settings.has("need");
  const QString need =
      is_written ? text(group.settings.at("need").text) : QString::number(group.structure.need);
  if (need == "all") return Diagram::tr("all %1 needed").arg(members);
  return Diagram::tr("%1 of %2 needed")
      .arg(need.isEmpty() ? QStringLiteral("1") : need)
      .arg(members);
}

QString icon_of(const Topology& topology, std::size_t component) {
  const TopologyComponent& c = topology.components[component];
  if (c.kind == nullptr) return QStringLiteral("problem");
  const bool stores =
      c.name.starts_with("db") || std::ranges::any_of(topology.groups, [&](const auto& group) {
        return group.policy != nullptr && group.policy->fed_by_streams &&
               contains(group.members, Ref{false, component});
      });
  return stores && c.kind->record.name == "node" ? QStringLiteral("storage")
                                                 : text(c.kind->record.name);
}

Diagram::Diagram(Hues hues, QObject* parent) : QGraphicsScene(parent), hues_(hues) {
  connect(this, &QGraphicsScene::selectionChanged, this, [this] {
    if (!rebuilding_) Q_EMIT names_selected(selected_names());
  });
}

Diagram::~Diagram() {
  // The base class tells of changes when this one is gone already.
  disconnect(this, &QGraphicsScene::selectionChanged, this, nullptr);
}

void Diagram::draw(Drawn drawn) {
  drawn_ = std::move(drawn);
  std::erase_if(hue_of_, [&](const auto& known) {
    return std::ranges::none_of(topology().groups,
                                [&](const auto& g) { return text(g.whole_name()) == known.first; });
  });
  for (const TopologyGroup& group : topology().groups) {
    if (hue_of_.contains(text(group.whole_name()))) continue;
    std::vector<int> uses(theme_->groups.size());
    for (const auto& [name, hue] : hue_of_) ++uses[hue];
    hue_of_[text(group.whole_name())] =
        static_cast<std::size_t>(std::ranges::min_element(uses) - uses.begin());
  }
  rebuild();
}

void Diagram::set_theme(const Theme& theme) {
  theme_ = theme.dark ? &dark_theme() : &light_theme();
  rebuild();
}

void Diagram::rebuild() {
  rebuilding_ = true;
  const QStringList selected = selected_names();
  components_.clear();
  edges_.clear();
  areas_.clear();
  stands_for_.clear();
  of_many_.clear();
  markings_.clear();
  clear();
  by_index_.assign(topology().components.size(), nullptr);
  table_ = is_table() ? table_of(topology(), open_) : Table{};
  is_table() ? draw_table() : draw_free();
  const double around = is_table() ? 16.0 : 1500.0;
  setSceneRect(drawn().adjusted(-around, -around, around, around));
  set_selected(selected);
  rebuilding_ = false;
  if (selected_names() != selected) Q_EMIT names_selected(selected_names());
  Q_EMIT drawn_anew();
}

ComponentItem* Diagram::add_component(std::size_t component, double width, QPointF at) {
  const TopologyComponent& c = topology().components[component];
  auto* item =
      new ComponentItem(text(c.name), c.kind == nullptr ? QString() : text(c.kind->record.name),
                        icon_of(topology(), component), width, theme_);
  item->setPos(at);
  addItem(item);
  return by_index_[component] = components_[item->name()] = item;
}

void Diagram::add_edge(EdgeItem* edge, const Connection& connection) {
  if (connection.kind == Connection::Kind::stream && contains(drawn_.never_reached, connection.to))
    edge->set_broken(tr("no write gets through: nothing joins the two"));
  addItem(edge);
  edges_.emplace(edge->name(), edge);
}

AreaItem* Diagram::add_group(std::size_t g) {
  const TopologyGroup& group = topology().groups[g];
  const QString name = text(group.whole_name());
  const QColor hue = hues_ == Hues::shown ? theme_->group(hue_of_[name]) : QColor();
  auto* area = new AreaItem(name, {name, note_on(group)}, AreaItem::Kind::group, hue, theme_);
  std::set<std::size_t> known;
  for (const Ref member : group.all_members()) {
    for (const std::size_t c : topology().leaves_of(member)) {
      if (by_index_[c] != nullptr && known.insert(c).second) area->members.push_back(by_index_[c]);
    }
  }
  for (std::size_t shard = 0; group.shard && shard < group.shard->of; ++shard)
    stands_for_[text(topology().groups[g + shard].name)] = name;
  return areas_[name] = area;
}

AreaItem* Diagram::add_domain(std::size_t domain, const QString& title,
                              const std::vector<std::size_t>& parts) {
  const QString note = can_fail(topology(), domain) ? QString() : tr("never fails");
  auto* area = new AreaItem(text(topology().components[domain].name), {title, note},
                            AreaItem::Kind::domain, {}, theme_);
  for (const std::size_t c : parts) {
    if (by_index_[c] != nullptr) area->members.push_back(by_index_[c]);
  }
  return areas_[area->name()] = area;
}

void Diagram::draw_table() {
  for (const Table::Card& card : table_.cards) {
    std::vector<ComponentItem*> parts;
    for (const std::size_t c : card.parts)
      parts.push_back(add_component(c, card.box.width, rect_of(card.box).center()));
    if (parts.size() > 1) parts.front()->set_stack(text(card.name), parts);
  }
  auto members = topology().members_by_domain();
  for (const Table::Column& column : table_.columns) {
    const bool many = column.domains.size() > 1;
    const QString count = many ? QStringLiteral(" × %1").arg(column.domains.size()) : QString();
    AreaItem* const area = add_domain(column.domains.front(), text(column.name) + count,
                                      members[column.domains.front()]);
    area->set_box(rect_of(column.box), 0.0, column.depth);
    if (!column.key.empty()) area->set_fold(text(column.key), many ? Sign::closed : Sign::open);
    for (const std::size_t d : column.domains)
      stands_for_[text(topology().components[d].name)] = area->name();
    addItem(area);
  }
  for (const Table::Row& row : table_.rows) {
    if (!row.group) continue;
    AreaItem* const area = add_group(*row.group);
    area->set_box(rect_of(row.box), table_.title_width, 0);
    if (row.folds)
      area->set_fold(text(row.key), open_.contains(row.key) ? Sign::open : Sign::closed);
    addItem(area);
    if (!row.parts.empty()) continue;
    QStringList names;
    for (const ComponentItem* const member : first_of(area->members, 6)) names << member->name();
    const QString words =
        tr("on %1").arg(names.join(", ") + (area->members.size() > 6 ? ", …" : ""));
    const QRectF box = area->box().adjusted(table_.title_width, 0, -kSpace, 0);
    addItem(new NoteItem(box, [this, box, words](QPainter& painter) {
      painter.setFont(font_of(TypeSize::text));
      painter.setPen(theme_->faint);
      if (zoom_of(painter) >= kNamesAlone) paint_text(painter, box, words);
    }));
  }
  for (const Table::Inner& inner : table_.inners) {
    AreaItem* const area = add_group(inner.group);
    area->set_box(rect_of(inner.box), 0.0, 1);
    addItem(area);
  }
  for (const Table::Line& line : table_.lines) {
    auto* edge = new EdgeItem(text(line.connection.name), line.connection.kind, line.way, theme_);
    if (line.implied) edge->set_implied();
    add_edge(edge, line.connection);
  }
  for (const Way& way : table_.flows) addItem(new EdgeItem({}, EdgeItem::Kind::chain, way, theme_));
}

void Diagram::draw_free() {
  for (std::size_t c = 0; c < topology().components.size(); ++c) {
    const auto at = drawn_.positions.find(topology().components[c].name);
    if (at != drawn_.positions.end()) add_component(c, kCardWidth, {at->second.x, at->second.y});
  }
  std::vector<Connection> connections = connections_of(topology());
  // Without links the services say who talks to whom.
  if (!topology().networked()) append(connections, chains_of(topology()));
  for (const Connection& c : connections) {
    if (by_index_[c.from] == nullptr || by_index_[c.to] == nullptr) continue;
    add_edge(new EdgeItem(text(c.name), c.kind, by_index_[c.from], by_index_[c.to], theme_), c);
  }
  const auto surround = [&](AreaItem* area, int margin) {
    if (area->members.empty()) {
      areas_.erase(area->name());
      delete area;
      return;
    }
    addItem(area);
    area->set_margin(margin);
  };
  // A domain around others has a wider margin than they.
  for (const auto& [domain, inside] : topology().members_by_domain()) {
    const auto depth = std::ranges::count_if(
        inside, [&](std::size_t c) { return topology().components[c].is(Part::domain); });
    surround(add_domain(domain, text(topology().components[domain].own_name()), inside),
             kDomainMargin + kDomainStep * std::min(static_cast<int>(depth), 3));
  }
  for (std::size_t g = 0; g < topology().groups.size(); ++g) {
    const TopologyGroup& group = topology().groups[g];
    if (group.shard && group.shard->number > 0) continue;
    const bool of_groups = std::ranges::any_of(group.members, &Ref::group);
    surround(add_group(g), kGroupMargin + (of_groups ? 8 : 0));
  }
}

void Diagram::toggle(const QString& key) {
  const std::string own = utf8(key);
  if (open_.erase(own) == 0) {
    const bool of_row = !own.ends_with('*');
    std::erase_if(open_, [&](const std::string& other) { return of_row && !other.ends_with('*'); });
    open_.insert(own);
  }
  rebuild();
}

void Diagram::reveal(const QString& name) {
  const ComponentItem* const item = component(name);
  if (item == nullptr || item->shown_by()->parts().size() == 1) return;
  const auto at = std::ranges::find(by_index_, item);
  const std::size_t card =
      table_.card_of[static_cast<std::size_t>(at - by_index_.begin())].value_or(0);
  toggle(text(table_.rows[table_.cards[card].row].key));
}

void Diagram::drawBackground(QPainter* painter, const QRectF& rect) {
  painter->fillRect(rect, theme_->surface);
}

}  // namespace nines::gui
