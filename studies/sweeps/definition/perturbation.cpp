#include "studies/sweeps/definition/perturbation.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "studies/simulation/uncertainty/perturbed_inputs.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/regex.hpp"

namespace nines {
namespace {

std::string scale_leading_number(const std::string& text, double multiplier) {
  const std::size_t number_length = number_prefix_length(text);
  const double value = parse_number(text.substr(0, number_length)).value.value_or(0.0);
  return fmt::format("{:.12g}{}", value * multiplier, text.substr(number_length));
}

/// Replaces scalars by path, since all values of a catalogue entry share one source position.
void replace_scalars_by_path(YamlValue& node, const std::string& path,
                             const std::map<std::string, std::string>& texts) {
  if (const auto it = texts.find(path); it != texts.end() && node.kind == YamlValue::Kind::scalar) {
    node.text = it->second;
  }
  for (YamlValue& item : node.items) replace_scalars_by_path(item, path, texts);
  for (auto& [key, value] : node.entries) {
    replace_scalars_by_path(value, (path.empty() ? "" : path + ".") + key.text, texts);
  }
}

}  // namespace

std::string path_with_range_wildcard(const std::string& path) {
  const std::size_t open = path.find('[');
  const std::size_t close = path.find(']', open);
  return close == std::string::npos ? path : path.substr(0, open) + "*" + path.substr(close + 1);
}

std::string scale_durations(const std::string& text, double multiplier) {
  static const std::regex duration_pattern =
      make_regex("(^|[ =(])([0-9.]+(e[-+]?[0-9]+)? ?[a-zµ]+)(?=$|[ )])");
  std::string out;
  std::size_t copied = 0;
  for (std::sregex_iterator it(text.begin(), text.end(), duration_pattern), end; it != end; ++it) {
    if (!parse_quantity(it->str(2), Dimension::duration).value) continue;
    const auto begin = static_cast<std::size_t>(it->position(2));
    out += text.substr(copied, begin - copied) + scale_leading_number(it->str(2), multiplier);
    copied = begin + static_cast<std::size_t>(it->length(2));
  }
  return out + text.substr(copied);
}

std::string path_of_series(const std::string& path) {
  static const std::regex kNumbered = make_regex(R"(^(components\.[^.\[]*-)([0-9]+|\[[^\]]*\])\.)");
  return std::regex_replace(path, kNumbered, "$1*.");
}

std::string path_of_series(const std::string& path, const Topology& topology) {
  std::string series = path_of_series(path);
  if (series == path) return series;
  const std::string unnumbered = std::string(series).erase(series.find("-*."), 2);
  const auto& inputs = topology.resolved_document->inputs;
  return std::ranges::count(inputs, unnumbered, &NumericModelInput::key_path) > 0 ? unnumbered
                                                                                  : series;
}

const UncertaintyRange* find_uncertainty_range(const Topology& topology,
                                               const NumericModelInput& input) {
  const auto it = std::ranges::find(topology.uncertainty_ranges, input.span.begin,
                                    [](const UncertaintyRange& d) { return d.span.begin; });
  return it == topology.uncertainty_ranges.end() ? nullptr : &*it;
}

std::string perturbed_input_text(const Topology& topology, const NumericModelInput& input,
                                 double multiplier, double share_of_way) {
  const UncertaintyRange* const range = find_uncertainty_range(topology, input);
  if (range != nullptr) {
    return range->text_before_value +
           scale_leading_number(
               range->nominal_text,
               std::pow((multiplier < 1 ? range->low : range->high) / range->nominal,
                        share_of_way)) +
           range->text_after_value;
  }
  const Parameter& p = *input.parameter;
  const double factor = std::pow(multiplier, share_of_way);
  if (p.type == ValueType::distribution) return scale_durations(input.text_as_written, factor);
  const bool is_share = p.type == ValueType::quantity && p.dimension == Dimension::fraction &&
                        p.max <= 1.0 && (multiplier <= 0.5 || multiplier >= 2.0);
  const double share =
      is_share ? parse_quantity(input.text_as_written, p.dimension).value.value_or(0.0) : 0.0;
  return scale_leading_number(input.text_as_written, factor / (1.0 + (factor - 1.0) * share));
}

LoadResult apply_perturbation(LoadResult loaded, const InputPerturbation& perturbation) {
  const Topology* const topology = loaded.topology           ? loaded.topology.get()
                                   : loaded.partial_topology ? &*loaded.partial_topology
                                                             : nullptr;
  if (topology == nullptr || !topology->resolved_document) return loaded;
  std::map<std::string, std::string> by_path;
  std::map<std::uint32_t, std::string> by_offset;
  for (const NumericModelInput& input : topology->resolved_document->inputs) {
    const std::string path =
        perturbation.covers_series ? path_of_series(input.key_path, *topology) : input.key_path;
    if (path_with_range_wildcard(path) != perturbation.input_path) continue;
    by_offset[input.span.begin] = by_path[input.key_path] =
        perturbed_input_text(*topology, input, perturbation.multiplier, perturbation.share_of_way);
  }
  if (by_path.empty()) return loaded;
  if (perturbation.input_path.starts_with("parts."))
    return loaded.topology ? with_input_values(loaded, by_offset) : loaded;
  replace_scalars_by_path(loaded.root, "", by_path);
  return load_topology(loaded.source, std::move(loaded.root), loaded.data_files);
}

}  // namespace nines
