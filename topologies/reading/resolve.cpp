#include "topologies/reading/resolve.hpp"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/names.hpp"
#include "topologies/language/typos.hpp"
#include "topologies/reading/types.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostSamplesBytes = 64U << 20U;

FileReader reader_of(NamedFiles& files) {
  return [&files](const std::string& name, std::string& why_not) -> std::optional<std::string> {
    const auto known = files.contents.find(name);
    if (known != files.contents.end()) return *known->second;
    if (files.directory.empty()) {
      why_not = "files are not read here";
      return std::nullopt;
    }
    const std::string path = (std::filesystem::path(files.directory) / name).string();
    std::string content;
    try {
      TextFile file = read_text_file(path, kMostSamplesBytes);
      if (file.bytes > kMostSamplesBytes) {
        why_not = fmt::format("it has {} bytes, the limit is {}", file.bytes, kMostSamplesBytes);
        return std::nullopt;
      }
      content = std::move(file.text);
    } catch (const std::runtime_error& error) {
      why_not = std::string(error.what()).substr(path.size() + 2);  // the name is said already
      return std::nullopt;
    }
    files.contents.emplace(name, std::make_shared<const std::string>(content));
    return content;
  };
}

/// "[web-1, web-2]": the names in a list or by themselves; of anything else those that are known.
std::string names_in(const Node& node, const std::vector<std::string>& known) {
  std::vector<std::string> names;
  if (node.kind == Node::Kind::scalar && std::ranges::find(known, node.text) != known.end()) {
    names.push_back(node.text);
  }
  for (const Node& item : node.items) names.push_back(item.text);
  if (names.empty()) names = known;
  return fmt::format("[{}]", fmt::join(names, ", "));
}

/// What to write in place of a component, link, domain or stream that is no map.
std::string hint_of_map(const std::string& section, const Node& value) {
  if (const std::string meant = map_without_spaces(value.text); !meant.empty())
    return "write " + meant;
  if (section == "components") return "write {kind: node}";
  if (section == "domains") return "write {}; it does not fail";
  if (section == "links" && value.items.size() == 2) {
    return fmt::format("write {{between: {}}}", names_in(value, {}));
  }
  const bool stream = section == "streams" && value.kind == Node::Kind::scalar;
  return stream ? fmt::format("write {{to: {}}}", value.text) : "";
}

/// The first kind that stands in a section; null: it has no components.
const Kind* kind_in(const std::string& section) {
  const auto at = std::ranges::find(all_kinds(), section, section_of);
  return at == all_kinds().end() ? nullptr : &*at;
}

/// The keys of an entry depend on its type, kind or policy.
bool is_read_apart(const std::string& section) {
  return section == "types" || section == "groups" || kind_in(section) != nullptr;
}

class Resolver {
 public:
  Resolver(const Node& root, Diagnostics& diagnostics, NamedFiles& files)
      : root_(root),
        diagnostics_(diagnostics),
        checker_(diagnostics, reader_of(files)),
        types_(root.find("types"), checker_, diagnostics) {}

  Resolved resolve() {
    Settings top = top_level();
    for (const Parameter& p : document_record().parameters) {
      // Types are merged; the title and the layout change no result.
      if (!p.record || p.key == "types") continue;
      std::vector<ResolvedMap>& maps = resolved_.sections.emplace_back(ResolvedSection{&p}).maps;
      if (const Node* const node = root_.find(p.key); node != nullptr && is_read_apart(p.key)) {
        p.key == "groups" ? read_groups(*node, maps) : read_components(p.key, *node, maps);
      } else if (p.type != Type::record) {
        for (const Entry& entry : top.table(p.key)) {
          maps.push_back({entry.name, std::make_shared<Settings>(entry.settings)});
        }
      } else if (top.has(p.key) && !top.record(p.key).values.empty()) {
        maps.push_back({{}, std::make_shared<Settings>(top.record(p.key))});
      }
    }
    types_.check_unused();
    if (top.has("title")) read_title(top.at("title"));
    if (const Node* const layout = root_.find("layout")) {
      for (const auto& [key, at] : layout->entries)
        resolved_.placed.push_back({key.text, key.place});
    }
    for (const auto& [offset, doubt] : checker_.doubts()) resolved_.doubts.push_back(doubt);
    read_inputs();
    return std::move(resolved_);
  }

 private:
  void read_inputs() {
    Diagnostics idle;
    resolved_.inputs = inputs_in(root_, document_record(), "", idle);
    resolved_.idle_sources = idle.sorted();
    if (const Node* const source = root_.find(kSourceKey)) resolved_.source = source->text;
    for (const auto& [part, place] : types_.parts()) {
      append(resolved_.inputs, part->inputs);
      resolved_.parts.emplace(part->keys.place.begin, place);
    }
  }

  /// All keys and sections, but for the entries of those that are read apart.
  Settings top_level() {
    Record record = document_record();
    for (Parameter& p : record.parameters) p.required = p.required && !is_read_apart(p.key);
    Node shallow{.kind = root_.kind, .place = root_.place};
    for (const auto& [key, value] : root_.entries) {
      const bool apart = is_read_apart(key.text) && value.kind == Node::Kind::map;
      shallow.entries.push_back(
          {key, apart ? Node{.kind = value.kind, .place = value.place} : value});
    }
    Settings top = checker_.record(shallow, record, "a topology");
    for (const char* key : {"components", "groups", "services"}) {
      const Node* section = root_.find(key);
      if (section == nullptr && std::string_view(key) != "services") {  // that one was checked
        diagnostics_.lack({root_.place.begin, root_.place.begin + 1},
                          fmt::format("a topology has no '{}'; expected a map of names", key));
      } else if (section != nullptr && section->entries.empty() &&
                 (section->kind == Node::Kind::null || section->kind == Node::Kind::map)) {
        diagnostics_.add(section->place,
                         fmt::format("'{}' is empty; expected a map of names", key));
      }
    }
    return top;
  }

  void read_title(const Setting& title) {
    resolved_.title = title.text;
    const auto is_control = [](unsigned char c) { return c < 0x20 || c == 0x7F; };
    if (std::ranges::none_of(title.text, is_control)) return;
    diagnostics_.add(title.place, "a title is one line, without control characters");
  }

  void read_components(const std::string& section, const Node& node,
                       std::vector<ResolvedMap>& maps) {
    const Kind* const kind = section == "components" ? nullptr : kind_in(section);
    bool& lacks = resolved_.lacks_components;
    lacks = lacks || (node.kind != Node::Kind::map && kind == nullptr);
    for (const auto& [key, value] : node.entries) {
      std::string problem;
      const std::vector<std::string> names = expanded(key.text, problem);
      if (names.empty()) {
        lacks = true;
        diagnostics_.add(key.place, fmt::format("'{}' is no name: {}", key.text, problem));
        continue;
      }
      lacks = !checker_.name({Node::Kind::scalar, names.front(), false, key.place}) ||
              value.kind != Node::Kind::map || lacks;
      if (names.front().empty()) continue;
      if (value.kind != Node::Kind::map) {
        diagnostics_.add(value.kind == Node::Kind::null ? key.place : value.place,
                         fmt::format("{} '{}' is {}; expected a map", noun_of(kind), key.text,
                                     value.described()),
                         hint_of_map(section, value));
        continue;
      }
      if (components_ + names.size() > kMostComponents) {
        diagnostics_.add(key.place, fmt::format("more than {} components", kMostComponents));
        return;
      }
      components_ += names.size();
      ResolvedMap map = types_.component(key, value, kind);
      for (const std::string& name : names) {
        map.name.name = name;
        maps.push_back(map);
        ++map.number_in_range;
      }
    }
  }

  void read_groups(const Node& node, std::vector<ResolvedMap>& maps) {
    for (const auto& [key, value] : node.entries) {
      checker_.name(key);
      resolved_.group_names.push_back(key.text);
      if (value.kind != Node::Kind::map) {
        diagnostics_.add(
            value.kind == Node::Kind::null ? key.place : value.place,
            fmt::format("group '{}' is {}; expected a map", key.text, value.described()),
            hint_of_group(value));
        continue;
      }
      const Node* const word = value.find("policy");
      const Policy* const policy = word != nullptr ? find_policy(word->text) : nullptr;
      Settings settings =
          checker_.record(value, policy != nullptr ? policy->record : group_record(),
                          fmt::format("group '{}'", key.text));
      if (policy == nullptr) continue;
      maps.push_back({{key.text, key.place}, std::make_shared<Settings>(std::move(settings))});
    }
  }

  std::string hint_of_group(const Node& value) const {
    if (const std::string meant = map_without_spaces(value.text); !meant.empty())
      return "write " + meant;
    std::vector<std::string> members;
    for (const ResolvedMap& map : resolved_.maps("components")) {
      if (map.kind == nullptr || map.kind->part != Part::client) members.push_back(map.name.name);
    }
    return fmt::format("write {{policy: active_active, members: {}}}", names_in(value, members));
  }

  const Node& root_;
  Diagnostics& diagnostics_;
  Checker checker_;
  Types types_;
  Resolved resolved_;
  std::size_t components_ = 0;
};

}  // namespace

Resolved resolve(const Node& root, Diagnostics& diagnostics, NamedFiles& files) {
  return Resolver(root, diagnostics, files).resolve();
}

}  // namespace nines
