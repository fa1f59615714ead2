#include "studies/study/shift.hpp"

#include <algorithm>
#include <map>
#include <regex>

#include <fmt/format.h>

#include "studies/uncertainty/other_inputs.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

const Doubt* doubt_of_input(const Topology& topology, const Input& input) {
  const auto at = std::ranges::find(topology.doubts, input.place.begin,
                                    [](const Doubt& d) { return d.place.begin; });
  return at == topology.doubts.end() ? nullptr : &*at;
}

/// Of a text that begins with a number.
std::string multiplied_text(const std::string& text, double factor) {
  const std::size_t digits = number_length(text);
  const double value = parse_number(text.substr(0, digits)).value.value_or(0.0);
  return fmt::format("{:.12g}{}", value * factor, text.substr(digits));
}

/// Each duration in a law; its shape stays.
std::string stretched_law(const std::string& text, double factor) {
  static const std::regex duration("(^|[ =(])([0-9.]+(e[-+]?[0-9]+)? ?[a-zµ]+)(?=$|[ )])");
  std::string out;
  std::size_t done = 0;
  for (std::sregex_iterator at(text.begin(), text.end(), duration), end; at != end; ++at) {
    if (!parse_quantity(at->str(2), Dimension::duration).value) continue;
    const auto begin = static_cast<std::size_t>(at->position(2));
    out += text.substr(done, begin - done) + multiplied_text(at->str(2), factor);
    done = begin + static_cast<std::size_t>(at->length(2));
  }
  return out + text.substr(done);
}

/// By paths, not by places: all values of a part have the place of the type that the part replaces.
void replace_by_path(Node& node, const std::string& path,
                     const std::map<std::string, std::string>& texts) {
  if (const auto at = texts.find(path); at != texts.end() && node.kind == Node::Kind::scalar) {
    node.text = at->second;
  }
  for (Node& item : node.items) replace_by_path(item, path, texts);
  for (auto& [key, value] : node.entries) {
    replace_by_path(value, path.empty() ? key.text : path + "." + key.text, texts);
  }
}

}  // namespace

std::string shared_path(const std::string& path) {
  const std::size_t open = path.find('[');
  const std::size_t close = path.find(']', open);
  return close == std::string::npos ? path : path.substr(0, open) + "*" + path.substr(close + 1);
}

std::string shifted_text(const Topology& topology, const Input& input, double factor) {
  const Doubt* const doubt = doubt_of_input(topology, input);
  if (doubt != nullptr) {
    return doubt->before +
           multiplied_text(doubt->text, (factor < 1 ? doubt->low : doubt->high) / doubt->value) +
           doubt->after;
  }
  const Parameter& p = *input.parameter;
  if (p.type == Type::law) return stretched_law(input.text, factor);
  const bool is_share = p.type == Type::quantity && p.dimension == Dimension::fraction &&
                        p.high <= 1.0 && (factor <= 0.5 || factor >= 2.0);
  const double share = is_share ? parse_quantity(input.text, p.dimension).value.value_or(0.0) : 0.0;
  return multiplied_text(input.text, factor / (1.0 + (factor - 1.0) * share));
}

Loaded shifted(Loaded loaded, const Shift& shift) {
  const Topology* const topology = loaded.topology ? loaded.topology.get()
                                   : loaded.draft  ? &*loaded.draft
                                                   : nullptr;
  if (topology == nullptr || !topology->resolved) return loaded;
  std::map<std::string, std::string> by_path;
  std::map<std::uint32_t, std::string> by_place;
  for (const Input& input : topology->resolved->inputs) {
    if (shared_path(input.path) != shift.path) continue;
    by_place[input.place.begin] = by_path[input.path] =
        shifted_text(*topology, input, shift.factor);
  }
  if (by_path.empty()) return loaded;
  if (shift.path.starts_with("parts."))
    return loaded.topology ? with_inputs(loaded, by_place) : loaded;
  replace_by_path(loaded.root, "", by_path);
  return load_topology(loaded.source, std::move(loaded.root), loaded.files);
}

}  // namespace nines
