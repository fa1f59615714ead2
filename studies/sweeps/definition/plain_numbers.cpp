#include "studies/sweeps/definition/plain_numbers.hpp"

#include <algorithm>
#include <cmath>
#include <span>

#include <fmt/format.h>

#include "models/declarations/units.hpp"
#include "models/mechanisms/failures/failure_modes.hpp"
#include "studies/sweeps/definition/factor.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

/// A failure mode may state its times through other keys, such as `afr`.
std::optional<double> mean_of_failure_key(const Settings& mode, const std::string& key) {
  const auto spec = read_spec<FailureSpec>(mode);
  const double mttf_s = time_to_failure_of(spec)->mean();
  const double mttr_s = time_to_repair_of(spec)->mean();
  if (key == "mttf" || key == "time_to_failure") return mttf_s;
  if (key == "mttr" || key == "time_to_repair") return mttr_s;
  if (key == "failure_rate") return 1.0 / mttf_s;
  if (key == "repair_rate") return 1.0 / mttr_s;
  if (key == "afr") return -std::expm1(-kYear_s / mttf_s);
  return std::nullopt;
}

/// Returns the number, or the mean of the distribution, at `keys` below `map`.
std::optional<double> mean_below(const Settings& map, std::span<const std::string> keys) {
  if (keys.empty()) return std::nullopt;
  if (keys.size() == 1 && find_parameter(short_failure_schema(), keys[0]) != nullptr &&
      map.table("failures").size() == 1) {
    const KeyPath long_form{"failures", map.table("failures").front().name.name, keys[0]};
    return mean_below(map, long_form);
  }
  if (!map.has(keys[0])) return std::nullopt;
  const Setting& setting = map.at(keys[0]);
  if (const auto* const inner = std::get_if<Settings>(&setting.value))
    return mean_below(*inner, keys.subspan(1));
  if (const auto* const table = std::get_if<std::vector<TableEntry>>(&setting.value)) {
    for (const TableEntry& entry : *table) {
      if (keys.size() < 3 || entry.name.name != keys[1]) continue;
      const std::optional<double> time_s =
          keys[0] == "failures" ? mean_of_failure_key(entry.settings, keys[2]) : std::nullopt;
      return time_s ? time_s : mean_below(entry.settings, keys.subspan(2));
    }
  }
  if (setting.is_default) return std::nullopt;
  if (const auto* const number = std::get_if<double>(&setting.value)) return *number;
  const auto* const distribution = std::get_if<DistributionPtr>(&setting.value);
  return distribution != nullptr && *distribution ? std::optional((*distribution)->mean())
                                                  : std::nullopt;
}

bool is_of_type(const TopologyComponent& component, const std::string& wanted,
                const YamlValue& root) {
  std::string type = component.spec->type ? component.spec->type->name : "";
  while (!type.empty() && type != wanted) {
    const YamlValue* const like = find_node(root, {"types", type, "like"});
    type = like != nullptr ? like->text : "";
  }
  return type == wanted;
}

/// Returns the value in SI units, also if it comes from a type or a part.
std::optional<double> stated_value_at(const KeyPath& path, const LoadResult& loaded) {
  if (const YamlValue* const written = find_node(loaded.root, path)) {
    if (const std::optional<double> value = parse_si_value(written->text)) return value;
  }
  if (!loaded.topology || path.size() < 2) return std::nullopt;
  const std::span<const std::string> keys(path);
  for (const TopologyComponent& component : loaded.topology->components) {
    if (path[0] == "types" && component.source && is_of_type(component, path[1], loaded.root))
      return mean_below(*component.source, keys.subspan(2));
  }
  const std::vector<std::string> names = members_of(path[1]);
  for (const ResolvedSection& section : loaded.topology->resolved_document->sections) {
    if (section.schema_parameter->key != path[0]) continue;
    for (const ResolvedEntry& entry : section.entries) {
      if (entry.name.name.empty()) return mean_below(*entry.settings, keys.subspan(1));
      if (!names.empty() && strip_domain_prefix(entry.name.name) == names.front())
        return mean_below(*entry.settings, keys.subspan(2));
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<ScaleMismatch> find_scale_mismatch(std::vector<double> numbers,
                                                 const DocumentPath& path,
                                                 const LoadResult& topology) {
  std::erase_if(numbers, [](double number) { return !(number > 0); });
  if (numbers.empty() || with_unit("1", kSiUnit, path.parameter) == "1") return std::nullopt;
  const double stated = stated_value_at(path.keys, topology).value_or(0.0);
  if (!(stated > 0) || !std::isfinite(stated)) return std::nullopt;
  std::ranges::sort(numbers);
  const double median = (numbers[(numbers.size() - 1) / 2] + numbers[numbers.size() / 2]) / 2;
  const auto ratio_in = [&](double si_factor) {
    return std::max(median * si_factor / stated, stated / (median * si_factor));
  };
  if (ratio_in(1.0) <= kMaxRatioToStatedValue) return std::nullopt;
  const Dimension dimension =
      path.parameter->type == ValueType::quantity ? path.parameter->dimension : Dimension::duration;
  const std::string likely_unit(
      std::ranges::min(units_of(dimension), {}, [&](const UnitDefinition& unit) {
        return ratio_in(unit.si_factor);
      }).symbol);
  const std::string number = fmt::format("{:.6g}", median);
  const std::string in_si_unit = with_unit(number, kSiUnit, path.parameter);
  return ScaleMismatch{
      ratio_in(1.0),
      Message("{} has no unit, so it would mean {}, which is {:.0f} times off the topology's value",
              number, in_si_unit, ratio_in(1.0)),
      likely_unit, number + likely_unit, in_si_unit};
}

}  // namespace nines
