#include "topologies/reading/loader.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/reading/facts.hpp"
#include "topologies/reading/validate.hpp"

namespace nines {
namespace {

bool is_price(const std::string& key) {
  static const std::set<std::string> prices{"buy",          "run",        "repair",
                                            "repair_cost",  "lost_write", "downtime_cost",
                                            "request_cost", "spare"};
  return prices.count(key) != 0;
}

}  // namespace

Topology Loader::load() {
  link();
  check_schedules();
  check_budgets();
  check_mistakes();
  check_repairs();
  check_layout();
  const std::vector<GroupFacts> facts = facts_of(topology_);
  validate(topology_, facts, diagnostics_);
  return finish(diagnostics_.empty() ? facts : std::vector<GroupFacts>{});
}

Topology Loader::load_unchecked() {
  link();
  return finish(facts_of(topology_));
}

Topology Loader::finish(const std::vector<GroupFacts>& facts) {
  for (std::size_t g = 0; g < facts.size(); ++g) {
    TopologyGroup& group = topology_.groups[g];
    if (group.policy->structure) group.structure = group.policy->structure(facts[g]);
  }
  name_shards();
  return std::move(topology_);
}

void Loader::link() {
  for (const char* section : {"domains", "components", "links", "streams"}) add_components(section);
  read_sections();
  add_groups();
  place_components();
  join_links();
  find_needs();
  find_members();
  find_first_hosts();
  find_streams();
  read_services();
  read_faults();
  read_work();
  read_experiments();
  read_alerts();
  find_currency();
  drop_idle_keys(topology_);
}

void Loader::add_components(const std::string& section) {
  const std::string prefix = section == "domains" ? "domain:" : "";
  for (const ResolvedMap& map : resolved_.maps(section)) {
    TopologyComponent component;
    component.name = prefix + map.name.name;
    component.kind = map.kind;
    component.settings = map.settings;
    component.place = map.name.place;
    component.number_in_range = map.number_in_range;
    component.forwards = component.is(Part::forwarder) || map.settings->truth("forwards");
    const auto [known, fresh] = component_of_.emplace(component.name, topology_.components.size());
    if (fresh) {
      topology_.components.push_back(std::move(component));
      continue;
    }
    const std::string noun = noun_of(component.kind);
    const std::string theirs = noun_of(topology_.components[known->second].kind);
    diagnostics_.add(
        map.name.place,
        theirs == noun ? fmt::format("two {}s are called '{}'", noun, map.name.name)
                       : fmt::format("a {} and a {} are called '{}'", theirs, noun, map.name.name));
  }
}

void Loader::read_sections() {
  topology_.title = resolved_.title;
  topology_.doubts = resolved_.doubts;
  for (const ResolvedMap& crew : resolved_.maps("crews")) {
    topology_.crews.push_back({crew.name.name, *crew.settings, crew.name.place});
  }
  for (const ResolvedMap& map : resolved_.maps("objectives")) {
    const Settings& s = *map.settings;
    const auto number = [&](const char* key) {
      return s.has(key) ? std::optional(s.number(key)) : std::nullopt;
    };
    topology_.objectives = {number("availability"), number("rto"),      number("rpo"),
                            number("rpo_time"),     number("requests"), s};
  }
  const Parameter& lifetime =
      *find_parameter(*find_parameter(document_record(), "costs")->record, "lifetime");
  Costs& costs = topology_.costs;
  for (const ResolvedMap& map : resolved_.maps("costs")) costs.settings = *map.settings;
  costs.lifetime_s = costs.settings.number_or(
      "lifetime", *parse_quantity(lifetime.default_text, lifetime.dimension).value);
  costs.lost_write = costs.settings.number_or("lost_write", 0.0);
}

/// The currency of the first price; all others must be in it.
void Loader::find_currency() {
  std::string& first = topology_.costs.currency;
  resolved_.each([&](const std::string& key, const Setting& setting) {
    if (!is_price(key) || !std::holds_alternative<double>(setting.value)) return;
    const std::size_t begin = std::min(setting.text.find_first_not_of(' '), setting.text.size());
    const std::size_t number = number_length(std::string_view(setting.text).substr(begin));
    const std::size_t at = setting.text.find_first_not_of(' ', begin + number);
    const std::string currency = setting.text.substr(std::min(at, setting.text.size()), 3);
    if (first.empty()) first = currency;
    if (first == currency) return;
    diagnostics_.add(
        setting.place,
        fmt::format("'{}' is in {}, and prices before it are in {}; expected one currency", key,
                    currency, first));
  });
}

void Loader::check_layout() {
  for (const NamedAt& name : resolved_.placed) {
    if (resolved_.lacks_components || component_of_.count(name.name) != 0) continue;
    diagnostics_.add(name.place, fmt::format("no component is called '{}'", name.name),
                     suggest(name.name, component_names()));
  }
}

void Loader::add_groups() {
  for (const ResolvedMap& map : resolved_.maps("groups")) {
    TopologyGroup group;
    group.name = map.name.name;
    group.place = map.name.place;
    group.settings = *map.settings;
    group.policy = find_policy(group.settings.text("policy"));
    group_of_.emplace(group.name, topology_.groups.size());
    // Shards are called alike until all is checked, so that what is wrong with one is told once.
    const auto shards = static_cast<std::size_t>(group.settings.number_or("shards", 1.0));
    for (std::size_t i = 0; i < shards; ++i) {
      if (group.settings.has("shards")) group.shard = {i, shards, group.name, {}};
      topology_.groups.push_back(group);
    }
  }
}

}  // namespace nines
