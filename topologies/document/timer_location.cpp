#include "topologies/document/timer_location.hpp"

#include <optional>
#include <string_view>

namespace nines {
namespace {

/// Returns the span of the first value, at any depth, whose text equals `distribution`.
std::optional<SourceSpan> find_distribution(const Settings& settings,
                                            const std::string& distribution) {
  for (const auto& [key, setting] : settings.values) {
    if (const auto* value = std::get_if<DistributionPtr>(&setting.value)) {
      if ((*value)->to_string() == distribution && setting.value_span.end > 0)
        return setting.value_span;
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

/// Returns the length of `name` if `timer_name` is `name` or continues it with '/' or '#', else 0.
std::size_t matching_owner_name_length(const std::string& timer_name, const std::string& name) {
  if (timer_name.compare(0, name.size(), name) != 0) return 0;
  return timer_name.size() == name.size() || timer_name[name.size()] == '/' ||
                 timer_name[name.size()] == '#'
             ? name.size()
             : 0;
}

SourceSpan locate_distribution_or_related_key(const Settings& settings, SourceSpan fallback,
                                              const std::string& distribution) {
  if (const auto span = find_distribution(settings, distribution)) return *span;
  if (distribution.empty() && settings.has("replication")) {  // replication backlog timer
    const Settings& replication = settings.map("replication");
    if (replication.has("bandwidth")) return replication.at("bandwidth").value_span;
  }
  if (distribution.empty() && settings.has("backups")) return settings.at("backups").key_span;
  if (settings.has("detection") && settings.at("detection").value_span.end > 0) {
    return settings.at("detection").value_span;
  }
  return fallback;
}

}  // namespace

SourceSpan locate_timer_distribution(const Topology& topology, const std::string& timer_name,
                                     const std::string& distribution) {
  std::size_t longest = 0;
  SourceSpan span;
  const auto consider = [&](const std::string& name, const Settings& settings,
                            SourceSpan name_span) {
    const std::size_t length = matching_owner_name_length(timer_name, name);
    if (length <= longest) return;
    longest = length;
    const std::string_view rest = std::string_view(timer_name).substr(length);
    if (settings.has("failures") && rest.starts_with("/")) {
      for (const TableEntry& mode : settings.table("failures")) {
        if (rest.substr(1) == mode.name.name) {
          span = locate_distribution_or_related_key(mode.settings, mode.name.span, distribution);
          return;
        }
      }
    }
    span = locate_distribution_or_related_key(settings, name_span, distribution);
  };
  for (const TopologyComponent& c : topology.components) consider(c.name, *c.source, c.span);
  for (const TopologyGroup& g : topology.groups) consider(g.name, *g.source, g.span);
  for (const TopologyService& s : topology.services) consider(s.name, *s.source, s.span);
  return span;
}

}  // namespace nines
