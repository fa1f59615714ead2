#include "topologies/layout/ways.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "engine/base/lists.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

constexpr double kLane = 16.0;    // between arrows that pass rows at the left
constexpr double kBelow = 8.0;    // from a card to a line that goes around it
constexpr double kBeside = 10.0;  // from a link to the stream between the same cards

bool crosses(const Box& box, Point a, Point b) {
  double from = 0.0;
  double to = 1.0;
  const auto within = [&](double at, double way, double low, double high) {
    if (way == 0) {
      if (at <= low || at >= high) to = -1.0;
      return;
    }
    from = std::max(from, std::min((low - at) / way, (high - at) / way));
    to = std::min(to, std::max((low - at) / way, (high - at) / way));
  };
  within(a.x, b.x - a.x, box.x, box.right());
  within(a.y, b.y - a.y, box.y, box.bottom());
  return from < to;
}

/// Arrows between rows. Each pair of rows has one lane.
class Flows {
 public:
  explicit Flows(Table& table) : table_(table) {}

  void from_row(std::size_t from, std::size_t to) {
    if (from == to) return;
    const Box& a = table_.rows[from].box;
    const Box& b = table_.rows[to].box;
    if (to == from + 1) return add({{table_.aisle, a.bottom()}, {table_.aisle, b.y}});
    const double out = a.middle().y + kBelow;
    by_lane({{a.x, out}}, from, to);
  }

  void from_card(std::size_t card, std::size_t to) {
    const Table::Card& from = table_.cards[card];
    const double x = from.box.middle().x;
    const Box& b = table_.rows[to].box;
    if (to + 1 == from.row) return add({{x, from.box.y}, {x, b.bottom()}});
    const double below = table_.rows[from.row].box.bottom() + kBelow;
    const Point start{x, from.box.bottom()};
    if (to != from.row + 1) return by_lane({start, {x, below}}, from.row, to);
    // The heads of columns are passed in the aisle.
    if (b.y - below < kColumnHead || x == table_.aisle) return add({start, {x, b.y}});
    add({start, {x, below}, {table_.aisle, below}, {table_.aisle, b.y}});
  }

 private:
  void add(const Way& way) { add_once(table_.flows, way); }

  void by_lane(Way way, std::size_t from, std::size_t to) {
    // Arrows from one row share their lane.
    const auto number = lanes_.try_emplace(from, lanes_.size()).first->second;
    const double x = -kLane * static_cast<double>(number % 4 + 1);
    const Box& target = table_.rows[to].box;
    const double in = target.middle().y - kBelow;
    append(way, Way{{x, way.back().y}, {x, in}, {target.x, in}});
    add(way);
  }

  Table& table_;
  std::map<std::size_t, std::size_t> lanes_;
};

using Pairs = std::map<std::pair<std::size_t, std::size_t>, std::vector<Table::Line*>>;

/// The links between these and those, if each is linked with each; else none.
std::vector<Table::Line*> full_mesh(const Pairs& links, const std::vector<std::size_t>& these,
                                    const std::vector<std::size_t>& those) {
  std::vector<Table::Line*> found;
  for (const std::size_t a : these) {
    for (const std::size_t b : those) {
      const auto at = links.find(std::minmax(a, b));
      if (at == links.end()) return {};
      append(found, at->second);
    }
  }
  return found.size() > 1 ? found : std::vector<Table::Line*>{};
}

bool imply(const std::vector<Table::Line*>& lines) {
  for (Table::Line* const line : lines) line->implied = true;
  return !lines.empty();
}

/// A device on which all servers of its domain hang needs no lines to them. True: there is one.
bool imply_links_in_domains(const Topology& topology, const Pairs& links) {
  std::map<std::size_t, std::vector<std::size_t>> servers;
  const std::vector<TopologyComponent>& all = topology.components;
  for (std::size_t c = 0; c < all.size(); ++c) {
    if (all[c].in_graph() && !all[c].is(Part::forwarder) && !all[c].domains.empty())
      servers[all[c].domains.front()].push_back(c);
  }
  bool any = false;
  for (std::size_t c = 0; c < all.size(); ++c) {
    if (!all[c].is(Part::forwarder) || all[c].domains.empty()) continue;
    const std::vector<std::size_t>& its = servers[all[c].domains.front()];
    const auto leaves_domain = [&](const auto& link) {
      const auto [a, b] = link.first;
      const TopologyComponent& other = all[a == c ? b : a];
      return (a == c || b == c) && other.is(Part::end_point) && !contains(its, a == c ? b : a);
    };
    if (std::ranges::none_of(links, leaves_domain)) any = imply(full_mesh(links, {c}, its)) || any;
  }
  return any;
}

/// One arrow stands for the links from each part of a row, or from one card, to each of a group.
void bundle_links(Table& table, const Pairs& links, Flows& flows) {
  for (std::size_t to = 0; to < table.rows.size(); ++to) {
    const Table::Row& target = table.rows[to];
    if (!target.group) continue;
    for (std::size_t from = 0; from < to; ++from) {
      if (table.rows[from].group && imply(full_mesh(links, table.rows[from].parts, target.parts)))
        flows.from_row(from, to);
    }
    for (std::size_t card = 0; card < table.cards.size(); ++card) {
      const Table::Card& from = table.cards[card];
      if (!table.rows[from.row].group && imply(full_mesh(links, from.parts, target.parts)))
        flows.from_card(card, to);
    }
  }
}

enum class Hops : unsigned char { all, between_groups };

void add_hops(const Table& table, const Topology& topology, Hops which, Flows& flows) {
  std::map<std::size_t, std::size_t> rows;  // by group
  for (std::size_t r = 0; r < table.rows.size(); ++r) {
    if (const auto group = table.rows[r].group) rows[*group] = r;
  }
  for (const Hop& hop : hops_of(topology)) {
    const std::size_t to = rows.at(outermost(topology, hop.to));
    if (hop.from.group) {
      flows.from_row(rows.at(outermost(topology, hop.from.index)), to);
    } else if (const auto card = table.card_of[hop.from.index]; card && which == Hops::all) {
      flows.from_card(*card, to);
    }
  }
}

}  // namespace

Way way_between(const Table& table, std::size_t card, std::size_t other) {
  if (card == other) return {};
  const Box& a = table.cards[card].box;
  const Box& b = table.cards[other].box;
  const auto is_free = [&](const Way& way) {
    for (std::size_t c = 0; c < table.cards.size(); ++c) {
      if (c != card && c != other && crosses(table.cards[c].box, way[0], way[1])) return false;
    }
    return true;
  };
  if (a.y > b.y || (a.y == b.y && a.x > b.x)) {
    Way way = way_between(table, other, card);
    std::ranges::reverse(way);
    return way;
  }
  const double below = a.bottom() + kBelow;
  const Point start{a.middle().x, a.bottom()};
  if (b.y < a.bottom()) {
    const bool rightwards = a.x < b.x;
    Way level{{rightwards ? a.right() : a.x, a.middle().y},
              {rightwards ? b.x : b.right(), b.middle().y}};
    if (is_free(level)) return level;
    return {start, {start.x, below}, {b.middle().x, below}, {b.middle().x, b.bottom()}};
  }
  // The names of columns stand at their left: a line from above passes them at the right.
  const double heads = table.columns.empty() ? 0.0 : table.columns.front().box.y;
  const bool passes_heads = a.bottom() < heads && heads < b.y;
  const double right = b.right() - 2 * kBelow;
  if (passes_heads && b.y - heads < 4 * kColumnHead && is_free({{right, heads}, {right, b.y}}))
    return {start, {right, heads}, {right, b.y}};
  Way straight{start, {b.middle().x, b.y}};
  if (is_free(straight)) return straight;
  const double beside = b.right() + kBelow;
  return {
      start, {start.x, below}, {beside, below}, {beside, b.middle().y}, {b.right(), b.middle().y}};
}

void add_ways(Table& table, const Topology& topology, std::vector<Connection> connections) {
  for (Connection& connection : connections) table.lines.push_back({std::move(connection), {}});
  Pairs links;
  for (Table::Line& line : table.lines) {
    if (line.connection.kind == Connection::Kind::link)
      links[std::minmax(line.connection.from, line.connection.to)].push_back(&line);
  }
  Flows flows(table);
  if (links.empty()) add_hops(table, topology, Hops::all, flows);
  if (imply_links_in_domains(topology, links))
    add_hops(table, topology, Hops::between_groups, flows);
  bundle_links(table, links, flows);
  std::map<std::pair<std::size_t, std::size_t>, Way> ways;
  std::set<std::tuple<Connection::Kind, std::size_t, std::size_t>> drawn;
  for (Table::Line& line : table.lines) {
    const std::size_t from = table.card_of[line.connection.from].value_or(0);
    const std::size_t to = table.card_of[line.connection.to].value_or(0);
    const auto [at, is_new] = ways.try_emplace({from, to});
    if (is_new) at->second = way_between(table, from, to);
    line.way = at->second;
    const bool is_level = line.way.size() == 2 && line.way[0].y == line.way[1].y;
    const bool is_stream = line.connection.kind == Connection::Kind::stream;
    if (is_stream && is_level &&
        links.contains(std::minmax(line.connection.from, line.connection.to))) {
      for (Point& point : line.way) point.y -= kBeside;
    }
    // The streams of shards would join each member with each.
    const bool of_shard = is_stream && table.rows[table.cards[to].row].group &&
                          topology.groups[*table.rows[table.cards[to].row].group].shard;
    line.implied =
        line.implied || of_shard || !drawn.emplace(line.connection.kind, from, to).second;
  }
}

}  // namespace nines
