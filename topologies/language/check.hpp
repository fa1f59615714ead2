// Validates YAML values against their declared keys and converts them to typed `Settings`.
#pragma once

#include <map>
#include <string>

#include "models/declarations/declaration.hpp"
#include "topologies/language/diagnostic.hpp"
#include "topologies/language/distribution_parser.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {

/// The uncertainty range of an input value, as in "90d (60d..150d)".
struct InputRange {
  SourceSpan span;
  std::string value_text;  ///< the value without its range, e.g. "90d"
  Dimension dimension = Dimension::duration;
  double value = 0.0;  ///< in SI units, like `low` and `high`
  double low = 0.0;
  double high = 0.0;
  std::string prefix = {};  ///< inside a distribution: the text before the value
  std::string suffix = {};
};

class SchemaChecker {
 public:
  SchemaChecker(Diagnostics& diagnostics, FileReader read_file)
      : diagnostics_(diagnostics), read_file_(std::move(read_file)) {}

  /// Converts a map to settings and fills in defaults. Invalid values are reported and left out.
  /// `label` names the map in messages, e.g. "component 'web-1'".
  Settings check_map(const YamlValue& node, const MapSchema& schema, const std::string& label);
  /// Converts a map whose keys are user-chosen names, and whose values each follow `schema`.
  std::vector<TableEntry> check_table(const YamlValue& node, const MapSchema& schema,
                                      const std::string& label);
  /// Returns true if `node` is a valid name, e.g. without spaces or slashes. Otherwise reports it.
  bool check_name(const YamlValue& node);
  /// Returns the uncertainty ranges found so far, by source offset.
  const std::map<std::uint32_t, InputRange>& input_ranges() const { return input_ranges_; }

 private:
  /// Records the uncertainty range in a distribution such as "weibull(shape=1.4 mean=800d
  /// (700d..900d))", and returns the text without that range.
  std::string extract_input_range(const YamlValue& node);
  /// Parses a quantity, and records its uncertainty range if it has one.
  ParseResult<double> parse_with_range(const YamlValue& node, Dimension dimension);
  // Each of these stores the value in `out`, or reports an error and returns false.
  bool check_value(const YamlValue& node, const Parameter& parameter, Setting& out);
  bool store_number(const YamlValue& node, const Parameter& parameter,
                    const ParseResult<double>& parsed, Setting& out);
  bool check_quantity(const YamlValue& node, const Parameter& parameter, Setting& out);
  bool check_keyword(const YamlValue& node, const Parameter& parameter, Setting& out);
  bool check_numbers(const YamlValue& node, const Parameter& parameter, Setting& out);
  bool check_distribution(const YamlValue& node, const Parameter& parameter, Setting& out);
  bool check_names(const YamlValue& node, const Parameter& parameter, Setting& out);
  bool check_tagged_list(const YamlValue& node, const Parameter& parameter, Setting& out);
  bool check_choice(const YamlValue& node, const Parameter& parameter, Setting& out);
  bool check_list(const YamlValue& node, const Parameter& parameter, Setting& out);
  bool check_positions(const YamlValue& node, Setting& out);
  /// Checks the `source` key, which any map may have but which is not stored as a setting.
  void check_source(const YamlValue& node);
  /// Checks the value `child` of one key, and adds it to `settings` as valid or invalid.
  void check_entry(const YamlValue& key, const YamlValue& child, const Parameter& parameter,
                   Settings& settings);
  void check_missing_keys(const MapSchema& schema, const std::vector<std::string>& given_keys,
                          SourceSpan span, const std::string& label, Settings& settings);
  /// Reports that `node` is not a valid value for `parameter`. Always returns false.
  bool fail(const YamlValue& node, const Parameter& parameter, const std::string& hint);
  bool check_tagged_names(const YamlValue& node, const Parameter& parameter,
                          std::vector<TaggedNames>& found);
  bool fail(const YamlValue& node, const std::string& key, const std::string& expected,
            const std::string& hint);
  std::optional<Setting> default_setting(const Parameter& parameter);
  bool check_range(const YamlValue& node, const Parameter& parameter, double value);

  Diagnostics& diagnostics_;
  FileReader read_file_;
  std::map<std::uint32_t, InputRange> input_ranges_;
  /// Equal distributions share one object, so that their samples can be drawn in batches.
  std::map<std::string, ParsedDistribution> distribution_cache_;
  std::map<double, DistributionPtr> exponential_by_mean_;
};

/// Describes the values that `parameter` accepts, e.g. "a duration" or "a list of numbers".
std::string describe_expected(const Parameter& parameter);

}  // namespace nines
