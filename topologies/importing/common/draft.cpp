#include "topologies/importing/common/draft.hpp"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"

namespace nines {
namespace {

constexpr std::size_t kDraftLineWidth = 100;

constexpr const char* kHostFailureMode =
    "host:     {effect: silent, mttf: 2y, time_to_repair: lognormal(mean=8h cv=0.8)}";

struct ComponentTypeDefaults {
  DraftComponentType type;
  const char* name;
  const char* component_kind;
  std::vector<const char*> failure_modes;
};

// Values from the library topologies web-shop and postgresql-patroni, which cite their sources.
const std::vector<ComponentTypeDefaults>& all_type_defaults() {
  static const std::vector<ComponentTypeDefaults> defaults{
      {DraftComponentType::balancer,
       "balancer",
       "load_balancer",
       {"software: {mttf: 180d, mttr: 5min}", kHostFailureMode}},
      {DraftComponentType::server,
       "server",
       "node",
       {"software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}",
        "hang:     {effect: hang, mttf: 120d, mttr: 15min}", kHostFailureMode}},
      {DraftComponentType::database,
       "database",
       "node",
       {"software: {mttf: 120d, time_to_repair: lognormal(median=3min p95=20min)}",
        "host:     {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}"}},
      {DraftComponentType::process,
       "process",
       "node",
       {"software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}",
        "hang:     {effect: hang, mttf: 120d, mttr: 15min}"}}};
  return defaults;
}

const ComponentTypeDefaults& defaults_of(DraftComponentType type) {
  return all_type_defaults()[static_cast<std::size_t>(type)];
}

/// Formats a component as YAML. A balancer on a shared host gets only the software failure mode.
std::string format_component(const DraftComponent& component) {
  const ComponentTypeDefaults& type = defaults_of(component.type);
  if (component.failure_domain.empty())
    return fmt::format("{{kind: {}, type: {}}}", type.component_kind, type.name);
  if (component.type == DraftComponentType::balancer) {
    return fmt::format("{{kind: {}, domain: {}, failures: {{{}}}}}", type.component_kind,
                       component.failure_domain, type.failure_modes.front());
  }
  return fmt::format("{{kind: {}, type: {}, domain: {}}}", type.component_kind, type.name,
                     component.failure_domain);
}

/// Returns the offset and value of a name's trailing number; value -1 if none or zero-padded.
std::pair<std::size_t, int> numeric_suffix_offset_and_value(const std::string& name) {
  std::size_t start = name.size();
  while (start > 0 && name[start - 1] >= '0' && name[start - 1] <= '9') --start;
  const std::size_t digits = name.size() - start;
  if (digits == 0 || digits > 6 || (name[start] == '0' && digits > 1)) return {name.size(), -1};
  return {start, std::stoi(name.substr(start))};
}

/// Returns the range that begins with `name_at(begin)`, such as "web[1..3]", and the index after
/// it. The range extends while the numbers are consecutive and `can_join` allows an index.
template <class NameAt, class CanJoin>
std::pair<std::string, std::size_t> longest_name_range(std::size_t begin, std::size_t count,
                                                       NameAt name_at, CanJoin can_join) {
  const auto [suffix_start, first] = numeric_suffix_offset_and_value(name_at(begin));
  const std::string stem = name_at(begin).substr(0, suffix_start);
  std::size_t end = begin + 1;
  int last = first;
  for (; first >= 0 && end < count; ++end, ++last) {
    if (name_at(end) != stem + std::to_string(last + 1) || !can_join(end)) break;
  }
  return {last > first ? fmt::format("{}[{}..{}]", stem, first, last) : name_at(begin), end};
}

/// Formats components as YAML, and merges consecutive equal ones: web1, web2, web3 → web[1..3].
std::string format_components(const std::vector<DraftComponent>& components) {
  std::string out;
  for (std::size_t i = 0; i < components.size();) {
    const std::string yaml = format_component(components[i]);
    const auto [name, end] = longest_name_range(
        i, components.size(), [&](std::size_t c) { return components[c].name; },
        [&](std::size_t c) { return format_component(components[c]) == yaml; });
    out += fmt::format("  {}: {}\n", name, yaml);
    i = end;
  }
  return out;
}

/// Formats a comment of any number of lines, indented for an entry of a section.
std::string format_comment(const std::string& comment) {
  if (comment.empty()) return {};
  std::string out = "  # ";
  for (const char c : comment) out += c == '\n' || c == '\r' ? "\n  # " : std::string(1, c);
  return out + "\n";
}

/// Breaks `text` between words into comment lines, and drops its control characters.
std::string wrap_comment(const std::string& text, const char* first_prefix, const char* prefix) {
  std::string out;
  std::string line = first_prefix;
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    std::erase_if(word, [](unsigned char c) { return c < ' ' || c == 0x7F; });
    if (line.size() + 1 + word.size() > kDraftLineWidth && line != first_prefix)
      out.append(std::exchange(line, prefix)).append("\n");
    line.append(" ").append(word);
  }
  return out + line + "\n";
}

/// A value that starts with a line break is a YAML block.
std::string format_setting(const std::string& key, const std::string& value) {
  return fmt::format("    {}:{}{}", key, value.starts_with('\n') ? "" : " ", value);
}

/// Formats the keys of an entry, each on a line of its own.
std::string format_block_settings(const DraftSettings& settings) {
  std::string out;
  for (const auto& [key, value] : settings) {
    const std::string line = format_setting(key, value);
    const bool is_flow = value.starts_with('{') || value.starts_with('[');
    out += is_flow && !value.contains('\n') ? wrap_flow_line(line, 6) : line;
    out += '\n';
  }
  return out;
}

/// Formats each entry on one line if it fits, and otherwise with one line for each key.
std::string format_entries(const std::vector<DraftEntry>& entries) {
  std::string out;
  for (const DraftEntry& entry : entries) {
    const std::string line = fmt::format("  {}: {}", entry.name, format_flow_map(entry.settings));
    std::istringstream comment(entry.comment);
    for (std::string text; std::getline(comment, text);) out += wrap_comment(text, "  #", "  #");
    out += line.size() <= kDraftLineWidth && !line.contains('\n')
               ? line + "\n"
               : fmt::format("  {}:\n{}", entry.name, format_block_settings(entry.settings));
  }
  return out;
}

/// Formats names as a list. A range is quoted there, because of its brackets, or stands alone.
std::string format_members(std::vector<std::string> members) {
  const auto is_range = [](const std::string& name) { return name.ends_with(']'); };
  if (members.size() == 1 && is_range(members.front())) return members.front();
  for (std::string& member : members) {
    if (is_range(member)) member = fmt::format("\"{}\"", member);
  }
  return fmt::format("[{}]", fmt::join(members, ", "));
}

}  // namespace

std::string sanitize_name(const std::string& raw) {
  std::string name;
  for (const char c : raw) {
    const bool is_valid_char = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                               (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
    name += is_valid_char ? c : '-';
  }
  const bool is_null = name == "null" || name == "Null" || name == "NULL";
  const bool has_letter = name.find_first_not_of("0123456789.-") != std::string::npos;
  return has_letter && !is_null && name.front() != '-' ? name : "n" + name;
}

std::string format_flow_map(const DraftSettings& settings) {
  const auto format_pair = [](const auto& pair) { return pair.first + ": " + pair.second; };
  return fmt::format("{{{}}}", join(settings, ", ", format_pair));
}

std::string format_flow_names(const std::vector<std::string>& names) {
  std::vector<std::string> items;
  for (std::size_t i = 0; i < names.size();) {
    const auto [range, end] = longest_name_range(
        i, names.size(), [&](std::size_t n) { return names[n]; }, [](std::size_t) { return true; });
    items.push_back(end > i + 1 ? double_quoted(range) : range);
    i = end;
  }
  return items.size() == 1 ? items.front() : fmt::format("[{}]", fmt::join(items, ", "));
}

std::string wrap_flow_line(const std::string& line, std::size_t indent) {
  std::string out;
  std::size_t column = 0;
  std::size_t piece_begin = 0;
  bool is_quoted = false;
  for (std::size_t i = 0; i <= line.size(); ++i) {
    if (i < line.size()) {
      if (line[i] == '"' && (i == 0 || line[i - 1] != '\\')) is_quoted = !is_quoted;
      if (is_quoted || line[i] != ' ' || i == 0 || line[i - 1] != ',') continue;
    }
    if (column > 0 && column + i - piece_begin > kDraftLineWidth) {
      out.append("\n").append(indent, ' ');
      column = indent;
      ++piece_begin;  // the space after the comma
    }
    out.append(line, piece_begin, i - piece_begin);
    column += i - piece_begin;
    piece_begin = i;
  }
  return out;
}

std::string format_header_comment(const std::vector<std::string>& paragraphs) {
  std::string out;
  for (const std::string& paragraph : paragraphs) out += wrap_comment(paragraph, "#", "#  ");
  return out;
}

std::string DraftGroup::to_inline_yaml() const {
  std::string out =
      fmt::format("{}: {{policy: {}, members: [{}]", name, policy, fmt::join(members, ", "));
  for (const auto& [key, value] : settings) out += fmt::format(", {}: {}", key, value);
  return out + "}";
}

std::string TopologyDraft::unique_name(const std::string& preferred) const {
  const std::string name = sanitize_name(preferred);
  const auto is_taken = [&](const std::string& candidate) {
    const auto has_candidate = [&](const auto& list) {
      return std::any_of(list.begin(), list.end(),
                         [&](const auto& it) { return it.name == candidate; });
    };
    return candidate == "users" || has_candidate(components) || has_candidate(groups) ||
           has_candidate(custom_components) || has_candidate(custom_domains) ||
           has_candidate(custom_groups) ||
           std::find(failure_domains.begin(), failure_domains.end(), candidate) !=
               failure_domains.end();
  };
  std::string unique = name;
  for (int i = 2; is_taken(unique); ++i) unique = fmt::format("{}-{}", name, i);
  return unique;
}

void TopologyDraft::add_service(const std::string& name, std::string request_path_yaml,
                                std::string workload) {
  const std::string base_name = sanitize_name(name);
  std::string unique = base_name;
  const auto is_taken = [&] {
    return std::any_of(services.begin(), services.end(),
                       [&](const DraftService& service) { return service.name == unique; });
  };
  for (int i = 2; is_taken(); ++i) unique = fmt::format("{}-{}", base_name, i);
  services.push_back({unique, std::move(request_path_yaml), std::move(workload)});
}

std::string TopologyDraft::to_yaml() const {
  std::string out = comment + "nines: 1\ntitle: " + title + "\n";
  for (const auto& [key, value] : top_level_settings) out += fmt::format("{}: {}\n", key, value);
  if (!components.empty() || !custom_types.empty())
    out += "\ntypes:  # default failure and repair times: replace them with your own\n";
  for (const ComponentTypeDefaults& type : all_type_defaults()) {
    const bool is_used =
        std::any_of(components.begin(), components.end(), [&](const DraftComponent& component) {
          return component.type == type.type &&
                 (component.failure_domain.empty() || type.type != DraftComponentType::balancer);
        });
    if (!is_used) continue;
    out += fmt::format("  {}:\n    failures:\n", type.name);
    for (const char* mode : type.failure_modes) out += fmt::format("      {}\n", mode);
  }
  out += format_entries(custom_types);
  if (!failure_domains.empty() || !custom_domains.empty()) out += "\ndomains:\n";
  out += format_entries(custom_domains);
  for (const std::string& domain : failure_domains) {
    out += fmt::format(
        "  {}: {{failures: {{host: {{mttf: 2y, time_to_repair: lognormal(mean=8h cv=0.8)}}}}}}\n",
        domain);
  }
  out += "\ncomponents:\n  users: {kind: client}\n" + format_components(components) +
         format_entries(custom_components) + "\ngroups:\n";
  for (const DraftGroup& group : groups) {
    out += format_comment(group.comment);
    out += fmt::format("  {}:\n    policy: {}\n    members: {}\n", group.name, group.policy,
                       format_members(group.members));
    for (const auto& [key, value] : group.settings) out += format_setting(key, value) + "\n";
  }
  out += format_entries(custom_groups);
  out += "\nservices:  # default request rates: replace them with your own\n";
  for (const DraftService& service : services) {
    out += format_comment(service.comment);
    // A request path that starts with a line break is a YAML block.
    out += service.request_path_yaml.starts_with('\n')
               ? fmt::format("  {}:\n    from: users\n    through:{}\n    workload: {}\n",
                             service.name, service.request_path_yaml, service.workload_yaml)
               : fmt::format("  {}: {{from: users, through: {}, workload: {}}}\n", service.name,
                             service.request_path_yaml, service.workload_yaml);
    out += format_block_settings(service.settings);
  }
  if (!maintenance.empty()) out += "\nmaintenance:\n" + format_entries(maintenance);
  return out;
}

}  // namespace nines
