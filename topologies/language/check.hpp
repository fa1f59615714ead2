// Checks located values against their declaration and types them.
#pragma once

#include <map>
#include <string>

#include "models/declarations/declaration.hpp"
#include "topologies/language/diagnostic.hpp"
#include "topologies/language/law_text.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {

/// A range that a document gives around a value: where the value stands, as written.
struct Doubt {
  Place place;
  std::string text;  ///< of the value alone: "90d"
  Dimension dimension = Dimension::duration;
  double value = 0.0;  ///< in SI units, as the next two
  double low = 0.0;
  double high = 0.0;
  std::string before = {};  ///< of a law: what stands around the value
  std::string after = {};
};

class Checker {
 public:
  Checker(Diagnostics& diagnostics, FileReader files)
      : diagnostics_(diagnostics), files_(std::move(files)) {}

  /// The settings of a map. `what` names it in messages: "component 'web-1'". Absent keys get
  /// their defaults; what is wrong is reported and left out.
  Settings record(const Node& node, const Record& record, const std::string& what);
  /// The entries of a map from names of the user's.
  std::vector<Entry> table(const Node& node, const Record& record, const std::string& what);
  /// A name that a user gives: no blanks, and none of / : * ? [ ] { } , # quotes.
  bool name(const Node& node);
  /// All that were met, by place.
  const std::map<std::uint32_t, Doubt>& doubts() const { return doubts_; }

 private:
  /// A law without the range of doubt behind one of its times: weibull(shape=1.4 mean=800d
  /// (700d..900d)).
  std::string law_without_doubt(const Node& node);
  /// The value of a quantity, with its range of doubt, if it has one.
  Parsed<double> doubtful(const Node& node, Dimension dimension);
  // Each sets the value; false, and told, if it is not what the parameter takes.
  bool value(const Node& node, const Parameter& parameter, Setting& setting);
  bool take(const Node& node, const Parameter& parameter, const Parsed<double>& parsed,
            Setting& setting);
  bool quantity(const Node& node, const Parameter& parameter, Setting& setting);
  bool word(const Node& node, const Parameter& parameter, Setting& setting);
  bool numbers(const Node& node, const Parameter& parameter, Setting& setting);
  bool law(const Node& node, const Parameter& parameter, Setting& setting);
  bool names(const Node& node, const Parameter& parameter, Setting& setting);
  bool bundles(const Node& node, const Parameter& parameter, Setting& setting);
  bool choice(const Node& node, const Parameter& parameter, Setting& setting);
  bool list(const Node& node, const Parameter& parameter, Setting& setting);
  bool positions(const Node& node, Setting& setting);
  /// The key `source`, which every map may have and no setting holds.
  void source(const Node& node);
  /// What stands under one key.
  void entry(const Node& key, const Node& child, const Parameter& parameter, Settings& settings);
  void missing(const Record& record, const std::vector<std::string>& given, Place place,
               const std::string& what, Settings& settings);
  /// False.
  bool refuse(const Node& node, const Parameter& parameter, const std::string& hint);
  bool bundle(const Node& node, const Parameter& parameter, std::vector<Bundle>& bundles);
  bool refuse(const Node& node, const std::string& key, const std::string& expected,
              const std::string& hint);
  std::optional<Setting> of_default(const Parameter& parameter);
  bool in_range(const Node& node, const Parameter& parameter, double value);

  Diagnostics& diagnostics_;
  FileReader files_;
  std::map<std::uint32_t, Doubt> doubts_;
  /// Equal laws are one object, so that their draws can be made together.
  std::map<std::string, LawResult> laws_;
  std::map<double, LawPtr> exponentials_;
};

/// "a duration or a distribution", "one of crash, hang": what a parameter takes.
std::string expected_of(const Parameter& parameter);

}  // namespace nines
