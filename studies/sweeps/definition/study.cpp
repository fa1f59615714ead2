#include <algorithm>
#include <filesystem>
#include <set>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "models/declarations/title.hpp"
#include "models/measures/service_hours.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/sweeps/definition/bounds.hpp"
#include "studies/sweeps/definition/factor_reading.hpp"
#include "studies/sweeps/definition/read_study.hpp"
#include "studies/sweeps/definition/study_hints.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/language/check.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/language/standard_spellings.hpp"
#include "topologies/loading/types.hpp"

namespace nines {
namespace {

/// Shifts the source positions of YAML from another file, so that none falls in the study file.
void shift_source_spans_past_study_file(YamlValue& node) {
  node.span.begin += kMaxDocumentBytes;
  node.span.end += kMaxDocumentBytes;
  for (YamlValue& item : node.items) shift_source_spans_past_study_file(item);
  for (MapEntry& entry : node.entries) shift_source_spans_past_study_file(entry.value);
}

/// Reads the sections of a study file, in dependency order.
class StudyReader {
 public:
  StudyReader(LoadedStudy& loaded, const YamlValue& root, Diagnostics& diagnostics)
      : loaded_study_(loaded),
        root_(root),
        diagnostics_(diagnostics),
        checker_(diagnostics, always_failing_file_reader()) {}

  std::optional<Study> read() {
    // Factor names are column titles and may contain spaces, so `read_factors` checks them.
    MapSchema schema = study_file_schema();
    for (Parameter& p : schema.parameters) {
      if (p.key != "factors") continue;
      p.type = ValueType::any;
      p.is_required = false;
    }
    settings_ = checker_.check_map(with_part_inheritance_resolved(root_), schema, "a study");
    for (const auto& [offset, range] : checker_.uncertainty_ranges()) {
      if (offset >= kMaxDocumentBytes) continue;  // this range comes from the topology file
      diagnostics_.add_error(range.span,
                             "uncertainty ranges are allowed in the topology, not in a study");
    }
    Study study;
    // The store file is named after the study, so do not use "-" (standard input) as its name.
    const std::string& path = loaded_study_.texts.study_path;
    study.name = path == "-" ? "study" : std::filesystem::path(path).stem().string();
    if (settings_.has("title")) study.title = settings_.text("title");
    read_catalogue_parts();
    if (base_topology() != nullptr) {
      read_factors(study);
      read_measures(study);
      read_simulation_settings(study);
      read_method(study);
      read_plan_settings(settings_, *base_topology(), study, diagnostics_);
    }
    if (!diagnostics_.empty() || base_topology() == nullptr) return std::nullopt;
    make_designs(study);
    if (!diagnostics_.empty()) return std::nullopt;
    return study;
  }

 private:
  /// Returns the base topology, or its draft if it has errors, because designs may still be valid.
  const Topology* base_topology() const {
    if (!loaded_study_.base_topology) return nullptr;
    const LoadResult& base = *loaded_study_.base_topology;
    return base.topology           ? &*base.topology
           : base.partial_topology ? &*base.partial_topology
                                   : nullptr;
  }

  static FileReader always_failing_file_reader() {
    return [](const std::string&, Message& error) -> std::optional<std::string> {
      error = "a study cannot read data files";
      return std::nullopt;
    };
  }

  /// Returns the `types` section of the base topology, or null if it has none.
  const YamlValue* base_types() const {
    return loaded_study_.base_topology ? loaded_study_.base_topology->root.find("types") : nullptr;
  }

  /// Returns `root` with each entry of `parts` merged with the type that its `like` names. If that
  /// type is unknown or invalid, the entry is emptied, and is checked later with its designs.
  YamlValue with_part_inheritance_resolved(YamlValue root) const {
    YamlValue inherited_types;
    if (base_types() != nullptr && loaded_study_.base_topology->topology)
      inherited_types = *base_types();
    shift_source_spans_past_study_file(inherited_types);
    for (MapEntry& section : root.entries) {
      if (section.key.text != "parts") continue;
      for (MapEntry& part : section.value.entries) {
        if (part.value.find("like") == nullptr) continue;
        part.value = flatten_type(part.value, inherited_types);
        if (part.value.find("like") != nullptr) part.value.entries.clear();
      }
    }
    return root;
  }

  /// Collects the catalogue entries (`parts`) in the study file and in its catalogue file.
  void read_catalogue_parts() {
    const auto add = [&](const YamlValue& table) {
      for (const MapEntry& entry : table.entries) catalogue_parts_[entry.key.text] = &entry.value;
    };
    if (const YamlValue* study_parts = root_.find("parts");
        study_parts != nullptr && study_parts->kind == YamlValue::Kind::map) {
      add(*study_parts);
    }
    if (!loaded_study_.catalogue) return;
    Diagnostics diagnostics;
    catalogue_ = parse_yaml(*loaded_study_.catalogue, diagnostics);
    MapSchema schema{
        "catalogue", "Parts with their prices.", {*find_parameter(study_file_schema(), "parts")}};
    schema.parameters[0].is_required = true;
    use_standard_spellings(catalogue_, schema);
    if (diagnostics.empty()) {
      SchemaChecker(diagnostics, always_failing_file_reader())
          .check_map(with_part_inheritance_resolved(catalogue_), schema, "a catalogue");
    }
    loaded_study_.catalogue_diagnostics = diagnostics.sorted();
    if (!diagnostics.empty()) {
      diagnostics_.add_error(
          settings_.has("catalogue") ? settings_.at("catalogue").value_span : root_.span,
          "the catalogue has errors");
      has_catalogue_errors_ = true;
      return;
    }
    const YamlValue* table = catalogue_.find("parts");
    for (const MapEntry& entry : table->entries) {
      if (catalogue_parts_.count(entry.key.text) == 0) continue;
      diagnostics_.add_error(
          settings_.at("catalogue").value_span,
          Message("part '{}' is in the study and in its catalogue", entry.key.text));
    }
    add(*table);
  }

  void read_factors(Study& study) {
    const YamlValue* table = root_.find("factors");
    // With no factors, the only design is the base topology.
    if (table == nullptr || table->kind == YamlValue::Kind::null) return;
    if (table->kind != YamlValue::Kind::map || table->entries.empty()) {
      diagnostics_.add_error(
          table->span,
          Message("'factors' is {}; expected a map of named entries",
                  table->kind == YamlValue::Kind::map ? "empty" : table->describe()),
          write_hint("{{{}}}", example_factor_yaml(loaded_study_.base_topology->root)));
    }
    const MapSchema& schema = *find_parameter(study_file_schema(), "factors")->nested_schema;
    for (const MapEntry& entry : table->entries) {
      if (is_reserved_factor_name(entry.key.text)) {
        diagnostics_.add_error(entry.key.span,
                               entry.key.text.empty()
                                   ? Message("a factor has no name")
                                   : Message("a factor cannot be named '{}': the results "
                                             "already have a column with that name",
                                             entry.key.text));
      }
      const Settings factor =
          checker_.check_map(entry.value, schema, Message("factor '{}'", entry.key.text));
      read_factor(study, entry, factor);
    }
    std::map<std::string, std::string> factor_by_path;
    std::set<std::string> resized_ranges;  // name ranges whose size a factor varies
    for (const Factor& factor : study.factors) {
      std::set<std::string> changed_paths;
      for (const FactorLevel& level : factor.levels) {
        for (const DocumentChange& change : level.topology_changes) {
          if (!change.rename_last_key_to.empty() || resizes_range(change))
            resized_ranges.insert(change.path.back());
          changed_paths.insert(join(change.path, "."));
        }
      }
      for (const std::string& path : changed_paths) {
        const auto [it, is_new] = factor_by_path.emplace(path, factor.name);
        if (is_new) continue;
        diagnostics_.add_error(factor.span, Message("factors '{}' and '{}' both change {}",
                                                    it->second, factor.name, path));
      }
    }
    // No factor may change a key inside a value that another factor replaces, whose level label
    // would then be wrong. Keys inside replaced types and resized ranges are allowed.
    for (const auto& [outer, name] : factor_by_path) {
      if (replaced_type_paths_.count(outer) != 0 ||
          resized_ranges.count(outer.substr(outer.find('.') + 1)) != 0) {
        continue;
      }
      for (auto it = factor_by_path.upper_bound(outer + "."); it != factor_by_path.end(); ++it) {
        if (!it->first.starts_with(outer + ".")) break;
        if (it->second == name) continue;
        const auto factor = std::ranges::find_if(
            study.factors, [&](const Factor& f) { return f.name == it->second; });
        diagnostics_.add_error(factor->span,
                               Message("factor '{}' changes {}, but factor '{}' replaces all of {}",
                                       it->second, it->first, name, outer));
      }
    }
  }

  std::vector<DocumentPath> resolve_paths(
      const std::vector<LocatedName>& names,
      UndeclaredNamePolicy new_names = UndeclaredNamePolicy::reject) {
    std::vector<DocumentPath> paths;
    for (const LocatedName& name : names) {
      const KeyPathMatches found =
          find_document_paths(loaded_study_.base_topology->root, name.name, new_names);
      paths.insert(paths.end(), found.paths.begin(), found.paths.end());
      if (found.paths.empty())
        diagnostics_.add_error(name.span, found.error.message, found.error.hint);
    }
    return paths;
  }

  std::vector<DocumentChange> read_changes(const std::vector<DocumentPath>& paths,
                                           const YamlValue& value) {
    const YamlValue& topology = loaded_study_.base_topology->root;
    std::vector<DocumentChange> changes = make_document_changes(paths, value, topology);
    for (const DocumentChange& change : changes) {
      if (const std::optional<Diagnostic> error = find_range_edit_error(change, topology))
        diagnostics_.add_error(error->span, error->message, error->hint);
    }
    return changes;
  }

  void read_factor(Study& study, const MapEntry& entry, const Settings& s) {
    Factor factor;
    factor.name = without_control_characters(entry.key.text);
    factor.span = entry.key.span;
    if (!s.invalid_values.empty()) return;
    factor.title = read_title(entry.value, diagnostics_);
    int kind_count = 0;
    for (const char* key : {"path", "count", "part", "choices"}) kind_count += s.has(key) ? 1 : 0;
    if (kind_count != 1) return;  // the schema check has reported this error
    if (s.has("path") || s.has("count")) {
      if (!s.has("values") && !s.has("range")) {
        diagnostics_.add_error(factor.span,
                               Message("factor '{}' has neither 'values' nor 'range'", factor.name),
                               example_values_hint(s));
        return;
      }
      if (s.has("values") && s.has("range")) {
        diagnostics_.add_error(
            factor.span,
            Message("factor '{}' has both values and range; expected only one", factor.name));
        return;
      }
    }
    for (const char* key : {"values", "range"}) {
      if (!s.has(key) || s.has("path") || s.has("count")) continue;
      diagnostics_.add_error(s.at(key).key_span,
                             Message("'{}' has no effect with 'part' or 'choices'", key));
      return;
    }
    if (s.has("count") || s.has("part"))
      diagnostics_.add_ineffective_key_error(s, "unit", "the levels are not quantities");
    if (s.has("of") != s.has("part")) {
      diagnostics_.add_error(
          factor.span,
          s.has("of") ? "'of' has no effect without 'part'"
                      : Message("factor '{}' has no 'of'; expected a list of parts to choose from",
                                factor.name));
      return;
    }
    const std::size_t errors_before = diagnostics_.size();
    if (s.has("count")) read_component_count_factor(factor, entry.value, s);
    if (s.has("path")) read_path_factor(factor, entry.value, s);
    if (s.has("part")) read_catalogue_part_factor(factor, s);
    if (s.has("choices")) read_choices_factor(factor, *entry.value.find("choices"));
    if (diagnostics_.size() != errors_before) return;
    std::set<std::string> labels;
    for (FactorLevel& level : factor.levels) {
      level.label = without_control_characters(level.label);
      if (labels.insert(level.label).second) continue;
      diagnostics_.add_error(
          factor.span, Message("factor '{}' has the level {} twice", factor.name, level.label));
      return;
    }
    study.factors.push_back(std::move(factor));
  }

  Hint example_values_hint(const Settings& factor) const {
    const Parameter* parameter = nullptr;
    if (factor.has("path")) {
      const KeyPathMatches found =
          find_document_paths(loaded_study_.base_topology->root, factor.name("path").name);
      if (!found.paths.empty()) parameter = found.paths.front().parameter;
      if (parameter == nullptr) return {};
    }
    const std::string values = example_factor_values_yaml(parameter);
    return values.empty() ? Message() : write_hint(values);
  }

  /// Returns the items of `values`, or the expanded `range`. Returns none after an error.
  std::vector<YamlValue> read_level_values(const YamlValue& node, const Settings& s,
                                           bool is_integer) {
    std::vector<YamlValue> values;
    if (s.has("values")) {
      const YamlValue& list = *node.find("values");
      if (list.kind != YamlValue::Kind::sequence || list.items.empty()) {
        diagnostics_.add_error(
            list.span,
            Message("'values' is {}; expected a list of values",
                    list.kind == YamlValue::Kind::sequence ? "an empty list" : list.describe()),
            example_values_hint(s));
        return {};
      }
      return list.items;
    }
    const Settings& range = s.map("range");
    if (!range.has_or_invalid("steps") && !is_latin_hypercube()) {
      diagnostics_.add_error({range.span.begin, range.span.begin + 1},
                             "'range' has no 'steps'; expected a whole number");
      return {};
    }
    if (range.is_invalid("steps")) return {};
    for (const char* key : {"from", "to", "scale"}) {
      if (!range.has(key)) return {};  // the schema check has reported this error
    }
    LevelRange level_range{range.text("from"), range.text("to"),
                           static_cast<std::size_t>(range.number_or("steps", 2)),
                           range.text("scale") == "logarithmic", is_integer};
    std::string problem;
    std::string hint;
    std::vector<std::string> texts = expand_range(level_range, problem, hint);
    if (!problem.empty()) {
      diagnostics_.add_error(s.at("range").value_span, verbatim(problem), verbatim(hint));
      return {};
    }
    if (!is_latin_hypercube() && texts.size() < level_range.value_count) {
      diagnostics_.add_error(
          s.at("range").value_span,
          Message("the range from {} to {} has {} steps, but rounding to {} leaves only {} of them",
                  level_range.from, level_range.to, level_range.value_count,
                  is_integer ? "whole numbers" : "six digits", texts.size()));
      return {};
    }
    if (is_latin_hypercube()) {
      // Split the range into one stratum per design, and use the midpoints as the levels.
      texts.clear();
      const std::size_t designs = latin_hypercube_size();
      for (std::size_t i = 0; i < designs; ++i) {
        const std::string value = interpolate_value(
            level_range, (static_cast<double>(i) + 0.5) / static_cast<double>(designs));
        if (texts.empty() || texts.back() != value) texts.push_back(value);
      }
    }
    for (const std::string& value_text : texts) {
      values.emplace_back(YamlValue{YamlValue::Kind::scalar, value_text}).span =
          s.at("range").value_span;
    }
    return values;
  }

  void read_path_factor(Factor& factor, const YamlValue& node, const Settings& s) {
    const std::size_t errors_before = diagnostics_.size();
    const std::vector<DocumentPath> paths = resolve_paths(s.names("path"));
    if (diagnostics_.size() != errors_before) return;
    const ValueType type =
        paths[0].parameter != nullptr ? paths[0].parameter->type : ValueType::any;
    const bool is_percentage =
        s.has("range") && s.map("range").has("from") && s.map("range").text("from").ends_with('%');
    const bool is_integer =
        type == ValueType::count || (type == ValueType::member_count_or_share && !is_percentage);
    for (const YamlValue& value : read_level_values(node, s, is_integer)) {
      if (value.kind == YamlValue::Kind::null) {
        diagnostics_.add_error(
            value.span, "a level has no value; use `none` to remove a key inherited from a type");
        continue;
      }
      factor.levels.push_back(
          {format_inline_yaml(value), read_changes(paths, value),
           value.kind == YamlValue::Kind::scalar ? parse_si_value(value.text) : std::nullopt});
    }
  }

  /// Reads a `count` factor, whose levels are sizes of a component range.
  void read_component_count_factor(Factor& factor, const YamlValue& node, const Settings& s) {
    const LocatedName& name = s.name("count");
    std::vector<std::string> ranges;
    std::string range_section;
    for (const char* section : {"components", "domains", "links"}) {
      const YamlValue* table = loaded_study_.base_topology->root.find(section);
      if (table == nullptr) continue;
      for (const MapEntry& entry : table->entries) {
        if (!entry.key.text.contains("[1..")) continue;
        ranges.push_back(entry.key.text);
        if (entry.key.text == name.name) range_section = section;
      }
    }
    const std::optional<Tier> tier =
        range_section.empty() ? tier_named(*loaded_study_.base_topology, name.name) : std::nullopt;
    factor.counts_members = tier.has_value();
    if (range_section.empty() && !tier) {
      diagnostics_.add_error(
          name.span, Message("no component range is named '{}'", name.name),
          ranges.empty() ? "a range is written web-[1..4]" : suggestion_for(name.name, ranges));
      return;
    }
    for (const YamlValue& value : read_level_values(node, s, true)) {
      const auto number =
          value.kind == YamlValue::Kind::scalar ? parse_count(value.text) : ParseResult<double>{};
      if (!number.value || *number.value < 1) {
        diagnostics_.add_error(
            value.span, Message("the component count is {}; expected a whole number, 1 or more",
                                value.describe()));
        continue;
      }
      factor.levels.push_back(
          tier ? spread_level(*tier, value, *number.value)
               : make_component_count_level({range_section, name.name}, value.text, *number.value));
    }
  }

  FactorLevel spread_level(const Tier& tier, const YamlValue& value, double size) {
    FactorLevel level{value.text, {}, size};
    for (const auto& [path, yaml] :
         values_for_size(*loaded_study_.base_topology, tier, size, value.span, diagnostics_)) {
      append(level.topology_changes,
             read_changes(resolve_paths({{path, value.span}}, UndeclaredNamePolicy::allow),
                          parse_yaml(SourceText("", yaml), diagnostics_)));
    }
    return level;
  }

  bool is_type_of_base_topology(const std::string& name) const {
    return base_types() != nullptr && base_types()->find(name) != nullptr;
  }

  void read_catalogue_part_factor(Factor& factor, const Settings& s) {
    const std::size_t errors_before = diagnostics_.size();
    const std::vector<DocumentPath> paths = resolve_paths(s.names("part"));
    if (diagnostics_.size() != errors_before) return;
    for (std::size_t i = 0; i < paths.size(); ++i) {
      if (paths[i].keys.size() == 2 && paths[i].keys[0] == "types") continue;
      const LocatedName& name = s.names("part")[std::min(i, s.names("part").size() - 1)];
      std::vector<std::string> type_paths;
      const YamlValue* const table = loaded_study_.base_topology->root.find("types");
      for (const MapEntry& type : table == nullptr ? std::vector<MapEntry>{} : table->entries) {
        type_paths.push_back("types." + type.key.text);
      }
      diagnostics_.add_error(
          name.span, Message("'{}' is not a type; a part can only replace a whole type", name.name),
          suggestion_for(name.name, type_paths));
      return;
    }
    std::vector<std::string> unused_parts;
    for (const auto& [name, node] : catalogue_parts_) {
      if (std::ranges::count(s.names("of"), name, &LocatedName::name) == 0)
        unused_parts.push_back(name);
    }
    for (const LocatedName& name : s.names("of")) {
      const auto it = catalogue_parts_.find(name.name);
      if (it == catalogue_parts_.end() && has_catalogue_errors_) continue;
      if (it == catalogue_parts_.end()) {
        diagnostics_.add_error(name.span, Message("no part is named '{}'", name.name),
                               catalogue_parts_.empty()
                                   ? Message("write parts: {{{}: {{}}}} in the study", name.name)
                                   : suggestion_for(name.name, unused_parts));
        continue;
      }
      if (const YamlValue* like = it->second->find("like");
          like != nullptr && catalogue_parts_.count(like->text) != 0 &&
          !is_type_of_base_topology(like->text)) {
        diagnostics_.add_error(name.span,
                               Message("part '{}' inherits from part '{}'; 'like' in a part "
                                       "can only name a type in the topology",
                                       name.name, like->text),
                               "copy the keys of the other part into this one");
        continue;
      }
      for (const LocatedName& part : s.names("part")) replaced_type_paths_.insert(part.name);
      FactorLevel level{name.name, {}, std::nullopt};
      if (const YamlValue* const title = it->second->find(kTitleKey)) level.title = title->text;
      const YamlValue* const like = it->second->find("like");
      for (const DocumentPath& path : paths) {
        const bool extends_type = like != nullptr && like->text == path.keys.back();
        level.topology_changes.push_back({path.keys, *it->second, {}, extends_type});
      }
      factor.levels.push_back(std::move(level));
    }
  }

  void read_choices_factor(Factor& factor, const YamlValue& choices) {
    if (choices.kind != YamlValue::Kind::map || choices.entries.empty()) {
      diagnostics_.add_error(
          choices.span,
          Message("'choices' is {}; expected a map from names to changes",
                  choices.kind == YamlValue::Kind::map ? "empty" : choices.describe()),
          write_hint("{as it is: {}}"));
      return;
    }
    for (const MapEntry& choice : choices.entries) {
      FactorLevel level{choice.key.text, {}, std::nullopt};
      if (choice.value.kind != YamlValue::Kind::map) {
        diagnostics_.add_error(choice.value.span,
                               Message("choice '{}' is {}; expected a map from paths to values",
                                       choice.key.text, choice.value.describe()),
                               "write {}; it leaves the topology unchanged");
        continue;
      }
      level.title = read_title(choice.value, diagnostics_);
      for (const MapEntry& change : choice.value.entries) {
        if (change.key.text == kTitleKey) continue;
        const std::vector<DocumentPath> paths =
            resolve_paths({{change.key.text, change.key.span}},
                          change.value.kind == YamlValue::Kind::map ? UndeclaredNamePolicy::allow
                                                                    : UndeclaredNamePolicy::reject);
        append(level.topology_changes, read_changes(paths, change.value));
      }
      factor.levels.push_back(std::move(level));
    }
  }

  void read_measures(Study& study) {
    for (const LocatedName& name : settings_.names("measures")) {
      if (!contains(known_measure_keys(), name.name)) {
        diagnostics_.add_error(name.span, Message("there is no measure '{}'", name.name),
                               suggestion_for(name.name, known_measure_keys()));
      } else if (contains(study.reported_measures, name.name)) {
        diagnostics_.add_error(name.span, Message("measure '{}' is listed twice", name.name));
      }
      study.reported_measures.push_back(name.name);
    }
  }

  void read_simulation_settings(Study& study) {
    Campaign& campaign = study.campaign;
    if (const auto& topology = loaded_study_.base_topology->topology)
      campaign = default_campaign(*topology);
    const Settings& s = settings_;
    const StudyPeriod period = loaded_study_.texts.period;
    if (s.boolean("steady_state") || period == StudyPeriod::steady_state)
      use_steady_state(campaign);
    if (period == StudyPeriod::first_year) {
      campaign.judges_each_year = false;
      campaign.horizon_s = kYear_s;
    }
    study.has_default_horizon = period == StudyPeriod::lifetime && !campaign.steady_state &&
                                !s.is_explicit("horizon") && !s.has("experiment");
    if (s.has("precision")) {
      campaign.precision = s.number("precision");
      if (s.has("precision_of"))
        campaign.precision_measure = resolve_measure_key(s.text("precision_of"));
    } else if (s.has("precision_of")) {
      diagnostics_.add_error(s.at("precision_of").key_span,
                             "'precision_of' has no effect without 'precision'",
                             write_hint("precision: 5 %"));
    }
    const bool is_plain = loaded_study_.texts.rare_event_sampling_disabled || s.has("experiment");
    choose_effort(
        campaign,
        s.has("runs") ? std::optional(static_cast<std::uint64_t>(s.number("runs"))) : std::nullopt,
        is_plain ? RareEvents::off : RareEvents::sampled);
    // Shards can share the blocks of a fixed number of runs, and paired blocks have equal weights.
    if (campaign.effort == Effort::plain_runs) campaign.effort = Effort::fixed_runs;
    if (campaign.effort == Effort::fixed_runs)
      campaign.runs = (campaign.runs + kRunsPerBlock - 1) / kRunsPerBlock * kRunsPerBlock;
    if (s.is_explicit("horizon")) campaign.horizon_s = s.number("horizon");
    read_event_selection(study);
    if (s.has("seed")) campaign.seed = static_cast<std::uint64_t>(s.number("seed"));
    if (s.has("confidence")) campaign.confidence = s.number("confidence");
  }

  void read_method(Study& study) {
    if (!settings_.has("method") || settings_.text("method") != "solve") {
      return diagnostics_.add_ineffective_key_error(
          settings_, "memoryless", "the designs are simulated", write_hint("method: solve"));
    }
    study.solved_form = settings_.boolean("memoryless") ? DistributionForm::memoryless
                                                        : DistributionForm::as_written;
    study.campaign.effort = Effort::fixed_runs;
    study.campaign.steady_state = true;
    for (const char* key :
         {"runs", "precision", "horizon", "confidence", "steady_state", "experiment"})
      diagnostics_.add_ineffective_key_error(settings_, key, "the steady state is solved exactly");
  }

  void read_event_selection(Study& study) {
    study.event_selection.failures_only = settings_.boolean("failures_only");
    if (!settings_.has("experiment")) return;
    const LocatedName& name = settings_.name("experiment");
    try {
      study.campaign.horizon_s = experiment_horizon_s(
          *base_topology(), study.event_selection.only_experiment_name = name.name);
    } catch (const Error<std::invalid_argument>& error) {
      diagnostics_.add_error(name.span, error.message, error.hint);
    }
    diagnostics_.add_ineffective_key_error(settings_, "horizon",
                                           "the experiment sets the length of a run");
  }

  bool is_latin_hypercube() const {
    return settings_.has("sweep") && settings_.chosen_alternative("sweep") == "latin_hypercube";
  }
  std::size_t latin_hypercube_size() const {
    const Settings& sweep = settings_.map("sweep").map("latin_hypercube");
    return static_cast<std::size_t>(sweep.number_or("designs", 2.0));
  }

  void make_designs(Study& study) {
    if (settings_.has("sweep") && settings_.chosen_alternative("sweep") == "table") return;
    const std::size_t factor_count = study.factors.size();
    const auto reject_if_too_many = [&](double designs) {
      if (designs <= static_cast<double>(kMaxDesigns)) return false;
      diagnostics_.add_error(
          root_.find("factors")->span,
          Message("the factors produce {:.0f} designs; the limit is {}", designs, kMaxDesigns),
          "write sweep: {latin_hypercube: {designs: 200}} in the study");
      return true;
    };
    if (settings_.has("sweep") && settings_.chosen_alternative("sweep") != "full" &&
        factor_count == 0) {
      diagnostics_.add_error(
          settings_.at("sweep").value_span,
          Message("sweep '{}' needs at least one factor", settings_.chosen_alternative("sweep")),
          Message("write factors: {{{}}} in the study",
                  example_factor_yaml(loaded_study_.base_topology->root)));
      return;
    }
    if (is_latin_hypercube()) {
      study.sweep = SweepKind::latin_hypercube;
      add_latin_hypercube_designs(study, latin_hypercube_size());
      return;
    }
    if (settings_.has("sweep") && settings_.chosen_alternative("sweep") == "one_at_a_time") {
      study.sweep = SweepKind::one_at_a_time;
      std::size_t levels = 1;
      for (const Factor& factor : study.factors) levels += factor.levels.size();
      if (!reject_if_too_many(static_cast<double>(levels))) add_one_at_a_time_designs(study);
      return;
    }
    double designs = 1.0;
    for (const Factor& factor : study.factors) designs *= static_cast<double>(factor.levels.size());
    if (!reject_if_too_many(designs))
      add_full_factorial_designs(study, static_cast<std::size_t>(designs));
  }

  LoadedStudy& loaded_study_;
  const YamlValue& root_;
  Diagnostics& diagnostics_;
  SchemaChecker checker_;
  Settings settings_;
  YamlValue catalogue_;
  std::map<std::string, const YamlValue*> catalogue_parts_;
  std::set<std::string> replaced_type_paths_;  ///< paths of the types that a `part` factor replaces
  bool has_catalogue_errors_ = false;
};

}  // namespace

std::optional<Study> read_study(LoadedStudy& loaded, const YamlValue& root,
                                Diagnostics& diagnostics) {
  return StudyReader(loaded, root, diagnostics).read();
}

}  // namespace nines
