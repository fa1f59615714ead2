#include "topologies/document/slot_location.hpp"

#include <optional>
#include <string_view>

namespace nines {
namespace {

/// Returns the span of the first value, at any depth, whose text equals `distribution`.
std::optional<SourceSpan> find_distribution(const Settings& settings,
                                            const std::string& distribution) {
  for (const auto& [key, setting] : settings.values) {
    if (const auto* value = std::get_if<DistributionPtr>(&setting.value)) {
      if ((*value)->to_string() == distribution && setting.span.end > 0) return setting.span;
    } else if (const auto* nested = std::get_if<Settings>(&setting.value)) {
      if (const auto span = find_distribution(*nested, distribution)) return span;
    } else if (const auto* entries = std::get_if<std::vector<TableEntry>>(&setting.value)) {
      for (const TableEntry& entry : *entries) {
        if (const auto span = find_distribution(entry.settings, distribution)) return span;
      }
    }
  }
  return std::nullopt;
}

/// Returns the length of `name` if `slot_name` is `name` or continues it with '/' or '#', else 0.
std::size_t owner_prefix_length(const std::string& slot_name, const std::string& name) {
  if (slot_name.compare(0, name.size(), name) != 0) return 0;
  return slot_name.size() == name.size() || slot_name[name.size()] == '/' ||
                 slot_name[name.size()] == '#'
             ? name.size()
             : 0;
}

SourceSpan locate_in_settings(const Settings& settings, SourceSpan fallback,
                              const std::string& distribution) {
  if (const auto span = find_distribution(settings, distribution)) return *span;
  if (distribution.empty() && settings.has("replication")) {  // a replication backlog
    const Settings& replication = settings.map("replication");
    if (replication.has("bandwidth")) return replication.at("bandwidth").span;
  }
  if (settings.has("detection") && settings.at("detection").span.end > 0) {
    return settings.at("detection").span;
  }
  return fallback;
}

}  // namespace

SourceSpan locate_slot(const Topology& topology, const std::string& slot_name,
                       const std::string& distribution) {
  std::size_t longest = 0;
  SourceSpan span;
  const auto consider = [&](const std::string& name, const Settings& settings,
                            SourceSpan owner_span) {
    const std::size_t length = owner_prefix_length(slot_name, name);
    if (length <= longest) return;
    longest = length;
    const std::string_view rest = std::string_view(slot_name).substr(length);
    if (settings.has("failures") && rest.starts_with("/")) {
      for (const TableEntry& mode : settings.table("failures")) {
        if (rest.substr(1) == mode.name.name) {
          span = locate_in_settings(mode.settings, mode.name.span, distribution);
          return;
        }
      }
    }
    span = locate_in_settings(settings, owner_span, distribution);
  };
  for (const TopologyComponent& c : topology.components) consider(c.name, *c.settings, c.span);
  for (const TopologyGroup& g : topology.groups) consider(g.name, g.settings, g.span);
  for (const TopologyService& s : topology.services) consider(s.name, s.settings, s.span);
  return span;
}

}  // namespace nines
