#include <algorithm>
#include <filesystem>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/measures/service_hours.hpp"
#include "studies/estimate/figures.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/study/bounds.hpp"
#include "studies/study/read_study.hpp"
#include "studies/study/study_hints.hpp"
#include "topologies/language/check.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/reading/types.hpp"

namespace nines {
namespace {

std::string text_of(const Node& node) {
  if (node.kind == Node::Kind::scalar) return node.text;
  if (node.kind == Node::Kind::sequence) return "[" + joined(node.items, ", ", text_of) + "]";
  const auto entry_text = [](const MapEntry& e) { return e.key.text + ": " + text_of(e.value); };
  return "{" + joined(node.entries, ", ", entry_text) + "}";
}

/// Gives what stands in another document places that no study has.
void move_beyond(Node& node) {
  node.place.begin += kMostBytes;
  node.place.end += kMostBytes;
  for (Node& item : node.items) move_beyond(item);
  for (MapEntry& entry : node.entries) move_beyond(entry.value);
}

/// Reads the parts of a study in the order in which they need one another.
class StudyReader {
 public:
  StudyReader(LoadedStudy& loaded, const Node& root, Diagnostics& diagnostics)
      : loaded_(loaded),
        root_(root),
        diagnostics_(diagnostics),
        checker_(diagnostics, no_files()) {}

  std::optional<Study> read() {
    // Factors have names with blanks in them: they are titles of columns, and read apart.
    Record record = study_record();
    for (Parameter& p : record.parameters) {
      if (p.key != "factors") continue;
      p.type = Type::any;
      p.required = false;
    }
    settings_ = checker_.record(with_whole_parts(root_), record, "a study");
    for (const auto& [offset, doubt] : checker_.doubts()) {
      if (offset >= kMostBytes) continue;  // of a type of the topology
      diagnostics_.add(doubt.place, "a range of doubt in a study; expected it in the topology");
    }
    Study study;
    const std::string& path = loaded_.texts.path;  // "-": standard input, a poor name for a store
    study.name = path == "-" ? "study" : std::filesystem::path(path).stem().string();
    if (settings_.has("title")) study.title = settings_.text("title");
    read_parts();
    if (topology() != nullptr) {
      read_factors(study);
      read_measures(study);
      read_campaign(study);
      read_plan(study);
    }
    if (!diagnostics_.empty() || topology() == nullptr) return std::nullopt;
    make_designs(study);
    if (!diagnostics_.empty()) return std::nullopt;
    return study;
  }

 private:
  /// As it is written: designs may work where that does not.
  const Topology* topology() const {
    if (!loaded_.base) return nullptr;
    const Loaded& base = *loaded_.base;
    return base.topology ? &*base.topology : base.draft ? &*base.draft : nullptr;
  }

  static FileReader no_files() {
    return [](const std::string&, std::string& why_not) -> std::optional<std::string> {
      why_not = "a study reads none";
      return std::nullopt;
    };
  }

  /// The types of the topology; null: it has none.
  const Node* types() const { return loaded_.base ? loaded_.base->root.find("types") : nullptr; }

  /// A document in which each part has what it is like. Where that is not known, or wrong itself,
  /// nothing is asked of the part here: designs with it are checked.
  Node with_whole_parts(Node root) const {
    Node known;
    if (types() != nullptr && loaded_.base->topology) known = *types();
    move_beyond(known);
    for (MapEntry& section : root.entries) {
      if (section.key.text != "parts") continue;
      for (MapEntry& part : section.value.entries) {
        if (part.value.find("like") == nullptr) continue;
        part.value = whole_type(part.value, known);
        if (part.value.find("like") != nullptr) part.value.entries.clear();
      }
    }
    return root;
  }

  /// Those of the study and of its catalogue.
  void read_parts() {
    const auto add = [&](const Node& table) {
      for (const MapEntry& entry : table.entries) parts_[entry.key.text] = &entry.value;
    };
    if (const Node* own = root_.find("parts"); own != nullptr && own->kind == Node::Kind::map) {
      add(*own);
    }
    if (!loaded_.catalogue) return;
    Diagnostics diagnostics;
    catalogue_ = read_document(*loaded_.catalogue, diagnostics);
    Record record{
        "catalogue", "Parts with their prices.", {*find_parameter(study_record(), "parts")}};
    record.parameters[0].required = true;
    if (diagnostics.empty()) {
      Checker(diagnostics, no_files()).record(with_whole_parts(catalogue_), record, "a catalogue");
    }
    loaded_.catalogue_diagnostics = diagnostics.sorted();
    if (!diagnostics.empty()) {
      diagnostics_.add(settings_.has("catalogue") ? settings_.at("catalogue").place : root_.place,
                       "the catalogue has errors");
      parts_are_missing_ = true;
      return;
    }
    const Node* table = catalogue_.find("parts");
    for (const MapEntry& entry : table->entries) {
      if (parts_.count(entry.key.text) == 0) continue;
      diagnostics_.add(
          settings_.at("catalogue").place,
          fmt::format("part '{}' is in the study and in its catalogue", entry.key.text));
    }
    add(*table);
  }

  void read_factors(Study& study) {
    const Node* table = root_.find("factors");
    // Without any there is one design: the topology as it is.
    if (table == nullptr || table->kind == Node::Kind::null) return;
    if (table->kind != Node::Kind::map || table->entries.empty()) {
      diagnostics_.add(table->place,
                       fmt::format("'factors' is {}; expected a map of names",
                                   table->kind == Node::Kind::map ? "empty" : table->described()),
                       fmt::format("write {{{}}}", example_of_factor(loaded_.base->root)));
    }
    // A name may have blanks here: it is a title of a column, beside those that tables have anyway.
    static const std::set<std::string> columns{
        "",     "design",  "runs",   "subject",  "measure",       "value",         "low",
        "high", "verdict", "chosen", "on_front", "cost_per_year", "unavailability"};
    const Record& record = *find_parameter(study_record(), "factors")->record;
    for (const MapEntry& entry : table->entries) {
      if (columns.count(entry.key.text) != 0) {
        diagnostics_.add(entry.key.place,
                         entry.key.text.empty()
                             ? std::string("a factor has no name")
                             : fmt::format("a factor is called '{}', as a column of all results is",
                                           entry.key.text));
      }
      const Settings factor =
          checker_.record(entry.value, record, fmt::format("factor '{}'", entry.key.text));
      read_factor(study, entry, factor);
    }
    std::map<std::string, std::string> taken;
    std::set<std::string> renamed;  // ranges of components whose number is varied
    for (const Factor& factor : study.factors) {
      std::set<std::string> own;
      for (const Level& level : factor.levels) {
        for (const Change& change : level.changes) {
          if (!change.renamed.empty()) renamed.insert(change.path.back());
          own.insert(joined(change.path, "."));
        }
      }
      for (const std::string& path : own) {
        const auto [at, fresh] = taken.emplace(path, factor.name);
        if (fresh) continue;
        diagnostics_.add(factor.place, fmt::format("factors '{}' and '{}' both change {}",
                                                   at->second, factor.name, path));
      }
    }
    // A part is varied further by what lies in it, and so are as many as there are of a range; a
    // value would no longer be what its label says.
    for (const auto& [outer, name] : taken) {
      if (of_parts_.count(outer) != 0 || renamed.count(outer.substr(outer.find('.') + 1)) != 0) {
        continue;
      }
      for (auto at = taken.upper_bound(outer + "."); at != taken.end(); ++at) {
        if (!at->first.starts_with(outer + ".")) break;
        if (at->second == name) continue;
        const auto factor = std::ranges::find_if(
            study.factors, [&](const Factor& f) { return f.name == at->second; });
        diagnostics_.add(factor->place,
                         fmt::format("factor '{}' changes {}, but factor '{}' replaces all of {}",
                                     at->second, at->first, name, outer));
      }
    }
  }

  std::vector<DocumentPath> paths_of(const std::vector<NamedAt>& names,
                                     NewName new_name = NewName::refused) {
    std::vector<DocumentPath> paths;
    for (const NamedAt& name : names) {
      const FoundPaths found = find_paths(loaded_.base->root, name.name, new_name);
      paths.insert(paths.end(), found.paths.begin(), found.paths.end());
      if (found.paths.empty())
        diagnostics_.add(name.place, found.problem.message, found.problem.hint);
    }
    return paths;
  }

  void read_factor(Study& study, const MapEntry& entry, const Settings& s) {
    Factor factor;
    factor.name = entry.key.text;
    factor.place = entry.key.place;
    if (!s.refused.empty()) return;
    int kinds = 0;
    for (const char* key : {"path", "count", "part", "choices"}) kinds += s.has(key) ? 1 : 0;
    if (kinds != 1) return;  // that has its message
    if (s.has("path") || s.has("count")) {
      if (!s.has("values") && !s.has("range")) {
        diagnostics_.add(factor.place,
                         fmt::format("factor '{}' has neither 'values' nor 'range'", factor.name),
                         hint_of_values(s));
        return;
      }
      if (s.has("values") && s.has("range")) {
        diagnostics_.add(factor.place, fmt::format("factor '{}' has values and range; expected one "
                                                   "of them",
                                                   factor.name));
        return;
      }
    }
    for (const char* key : {"values", "range"}) {
      if (!s.has(key) || s.has("path") || s.has("count")) continue;
      diagnostics_.add(s.at(key).key_place,
                       fmt::format("'{}' has no effect beside 'part' or 'choices'", key));
      return;
    }
    if (s.has("of") != s.has("part")) {
      diagnostics_.add(factor.place,
                       s.has("of") ? "'of' has no effect without 'part'"
                                   : fmt::format("factor '{}' has no 'of'; expected names of parts",
                                                 factor.name));
      return;
    }
    const std::size_t before = diagnostics_.size();
    if (s.has("count")) read_count(factor, entry.value, s);
    if (s.has("path")) read_values(factor, entry.value, s);
    if (s.has("part")) read_part(factor, s);
    if (s.has("choices")) read_choices(factor, *entry.value.find("choices"));
    if (diagnostics_.size() != before) return;
    std::set<std::string> labels;
    for (const Level& level : factor.levels) {
      if (labels.insert(level.label).second) continue;
      diagnostics_.add(factor.place,
                       fmt::format("factor '{}' has the level {} twice", factor.name, level.label));
      return;
    }
    study.factors.push_back(std::move(factor));
  }

  std::string hint_of_values(const Settings& factor) const {
    const Parameter* parameter = nullptr;
    if (factor.has("path")) {
      const FoundPaths found = find_paths(loaded_.base->root, factor.name("path").name);
      if (!found.paths.empty()) parameter = found.paths.front().parameter;
      if (parameter == nullptr) return {};
    }
    const std::string values = example_of_values(parameter);
    return values.empty() ? values : "write " + values;
  }

  /// The items of `values`, each with its text; or those of `range`.
  std::vector<Node> values_given(const Node& node, const Settings& s, bool whole) {
    std::vector<Node> values;
    if (s.has("values")) {
      const Node& list = *node.find("values");
      if (list.kind != Node::Kind::sequence || list.items.empty()) {
        diagnostics_.add(
            list.place,
            fmt::format("'values' is {}; expected a list of values",
                        list.kind == Node::Kind::sequence ? "an empty list" : list.described()),
            hint_of_values(s));
        return {};
      }
      return list.items;
    }
    const Settings& range = s.record("range");
    for (const char* key : {"from", "to", "steps", "scale"}) {
      if (!range.has(key)) return {};  // that has its message
    }
    RangeText text{range.text("from"), range.text("to"),
                   static_cast<std::size_t>(range.number("steps")),
                   range.text("scale") == "logarithmic", whole};
    std::string problem;
    std::string hint;
    std::vector<std::string> texts = values_of(text, problem, hint);
    if (!problem.empty()) {
      diagnostics_.add(s.at("range").place, problem, hint);
      return {};
    }
    if (!latin_hypercube() && texts.size() < text.steps) {
      diagnostics_.add(s.at("range").place,
                       fmt::format("a range of {} steps from {} to {}, with only {} values in it",
                                   text.steps, text.from, text.to, texts.size()));
      return {};
    }
    if (latin_hypercube()) {
      // Each design has a value of its own: the middle of its stratum.
      texts.clear();
      const std::size_t designs = latin_designs();
      for (std::size_t i = 0; i < designs; ++i) {
        const std::string value =
            value_at(text, (static_cast<double>(i) + 0.5) / static_cast<double>(designs));
        if (texts.empty() || texts.back() != value) texts.push_back(value);
      }
    }
    for (const std::string& each : texts) {
      values.emplace_back(Node{Node::Kind::scalar, each}).place = s.at("range").place;
    }
    return values;
  }

  void read_values(Factor& factor, const Node& node, const Settings& s) {
    const std::size_t before = diagnostics_.size();
    const std::vector<DocumentPath> paths = paths_of(s.names("path"));
    if (diagnostics_.size() != before) return;
    const Type type = paths[0].parameter != nullptr ? paths[0].parameter->type : Type::any;
    const bool of_shares = s.has("range") && s.record("range").has("from") &&
                           s.record("range").text("from").ends_with('%');
    const bool whole = type == Type::count || (type == Type::how_many && !of_shares);
    for (const Node& value : values_given(node, s, whole)) {
      if (value.kind == Node::Kind::null) {
        diagnostics_.add(value.place, "a level has no value; `none` removes a key of a type");
        continue;
      }
      factor.levels.push_back(
          {text_of(value), changes_at(paths, value),
           value.kind == Node::Kind::scalar ? number_of(value.text) : std::nullopt});
    }
  }

  /// How many components a range stands for.
  void read_count(Factor& factor, const Node& node, const Settings& s) {
    const NamedAt& name = s.name("count");
    std::vector<std::string> ranges;
    std::string found_in;
    for (const char* section : {"components", "domains", "links"}) {
      const Node* table = loaded_.base->root.find(section);
      if (table == nullptr) continue;
      for (const MapEntry& entry : table->entries) {
        if (entry.key.text.find("[1..") == std::string::npos) continue;
        ranges.push_back(entry.key.text);
        if (entry.key.text == name.name) found_in = section;
      }
    }
    if (found_in.empty()) {
      diagnostics_.add(
          name.place, fmt::format("no range of components is called '{}'", name.name),
          ranges.empty() ? "a range is written web-[1..4]" : suggest(name.name, ranges));
      return;
    }
    for (const Node& value : values_given(node, s, true)) {
      const auto number =
          value.kind == Node::Kind::scalar ? parse_count(value.text) : Parsed<double>{};
      if (!number.value || *number.value < 1) {
        diagnostics_.add(value.place, fmt::format("a number of components is {}; expected a whole "
                                                  "number, 1 or more",
                                                  value.described()));
        continue;
      }
      factor.levels.push_back(level_of_count({found_in, name.name}, value.text, *number.value));
    }
  }

  bool is_type(const std::string& name) const {
    return types() != nullptr && types()->find(name) != nullptr;
  }

  void read_part(Factor& factor, const Settings& s) {
    const std::size_t before = diagnostics_.size();
    const std::vector<DocumentPath> paths = paths_of(s.names("part"));
    if (diagnostics_.size() != before) return;
    for (std::size_t i = 0; i < paths.size(); ++i) {
      if (paths[i].keys.size() == 2 && paths[i].keys[0] == "types") continue;
      const NamedAt& name = s.names("part")[std::min(i, s.names("part").size() - 1)];
      std::vector<std::string> types;
      const Node* const table = loaded_.base->root.find("types");
      for (const MapEntry& type : table == nullptr ? std::vector<MapEntry>{} : table->entries) {
        types.push_back("types." + type.key.text);
      }
      diagnostics_.add(
          name.place,
          fmt::format("'{}' is no type; a part takes the place of a whole type", name.name),
          suggest(name.name, types));
      return;
    }
    std::vector<std::string> known;
    for (const auto& [name, node] : parts_) {
      if (std::ranges::count(s.names("of"), name, &NamedAt::name) == 0) known.push_back(name);
    }
    for (const NamedAt& name : s.names("of")) {
      const auto at = parts_.find(name.name);
      if (at == parts_.end() && parts_are_missing_) continue;
      if (at == parts_.end()) {
        diagnostics_.add(name.place, fmt::format("no part is called '{}'", name.name),
                         parts_.empty()
                             ? fmt::format("write parts: {{{}: {{}}}} in the study", name.name)
                             : suggest(name.name, known));
        continue;
      }
      if (const Node* like = at->second->find("like");
          like != nullptr && parts_.count(like->text) != 0 && !is_type(like->text)) {
        diagnostics_.add(name.place,
                         fmt::format("part '{}' is like part '{}'; parts may be like types of the "
                                     "topology only",
                                     name.name, like->text),
                         "copy the keys of the other part into this one");
        continue;
      }
      for (const NamedAt& part : s.names("part")) of_parts_.insert(part.name);
      Level level{name.name, {}, std::nullopt};
      const Node* const like = at->second->find("like");
      for (const DocumentPath& path : paths) {
        const bool is_over = like != nullptr && like->text == path.keys.back();
        level.changes.push_back({path.keys, *at->second, {}, is_over});
      }
      factor.levels.push_back(std::move(level));
    }
  }

  void read_choices(Factor& factor, const Node& choices) {
    if (choices.kind != Node::Kind::map || choices.entries.empty()) {
      diagnostics_.add(choices.place,
                       fmt::format("'choices' is {}; expected a map from names to changes",
                                   choices.kind == Node::Kind::map ? "empty" : choices.described()),
                       "write {as it is: {}}");
      return;
    }
    for (const MapEntry& choice : choices.entries) {
      Level level{choice.key.text, {}, std::nullopt};
      if (choice.value.kind != Node::Kind::map) {
        diagnostics_.add(choice.value.place,
                         fmt::format("choice '{}' is {}; expected a map from paths to values",
                                     choice.key.text, choice.value.described()),
                         "write {}; it leaves the topology as it is");
        continue;
      }
      for (const MapEntry& change : choice.value.entries) {
        const std::vector<DocumentPath> paths =
            paths_of({{change.key.text, change.key.place}},
                     change.value.kind == Node::Kind::map ? NewName::allowed : NewName::refused);
        append(level.changes, changes_at(paths, change.value));
      }
      factor.levels.push_back(std::move(level));
    }
  }

  void read_measures(Study& study) {
    for (const NamedAt& name : settings_.names("measures")) {
      if (!contains(known_measures(), name.name)) {
        diagnostics_.add(name.place, fmt::format("there is no measure '{}'", name.name),
                         suggest(name.name, known_measures()));
      } else if (contains(study.measures, name.name)) {
        diagnostics_.add(name.place, fmt::format("measure '{}' is listed twice", name.name));
      }
      study.measures.push_back(name.name);
    }
  }

  void read_campaign(Study& study) {
    Campaign& e = study.campaign;
    e = campaign_for(*topology());
    e.ends_in_doubt = loaded_.texts.ends_in_doubt;
    const Settings& s = settings_;
    if (!loaded_.texts.plain && !s.has("runs") && !s.has("experiment")) {
      e.sampling = Sampling::with_rare_events;
    }
    if (s.has("runs")) e.runs = static_cast<std::uint64_t>(s.number("runs"));
    if (s.has("precision")) {
      e.precision = s.number("precision");
      if (!s.has("runs")) e.runs = kMostRunsOfDesign;
      if (s.has("precision_of")) e.precision_of = measure_called(s.text("precision_of"));
    } else if (s.has("precision_of")) {
      diagnostics_.add(s.at("precision_of").key_place,
                       "'precision_of' has no effect without 'precision'", "write precision: 5 %");
    }
    // Whole blocks, so that each weighs as much as another in differences.
    e.runs = (e.runs + kRunsPerBlock - 1) / kRunsPerBlock * kRunsPerBlock;
    if (s.has("horizon")) e.horizon_s = s.number("horizon");
    read_trim(study);
    if (s.has("seed")) e.seed = static_cast<std::uint64_t>(s.number("seed"));
    if (s.has("confidence")) e.confidence = s.number("confidence");
    e.steady_state = s.truth("steady_state");
  }

  void read_trim(Study& study) {
    study.trim.untouched = settings_.truth("untouched");
    if (!settings_.has("experiment")) return;
    const NamedAt& name = settings_.name("experiment");
    try {
      study.campaign.horizon_s =
          horizon_of_experiment_s(*topology(), study.trim.experiment = name.name);
    } catch (const std::invalid_argument& unknown) {
      const std::string told = unknown.what();
      const std::size_t hint = told.find("\nhint: ");
      diagnostics_.add(name.place, told.substr(0, hint),
                       hint == std::string::npos ? "" : told.substr(hint + 7));
    }
    diagnostics_.no_effect(settings_, "horizon", "the experiment says how long a run is");
  }

  void read_plan(Study& study) {
    PlanQuestion& plan = study.plan;
    const Topology& base = *topology();
    const Settings p = settings_.has("plan") ? settings_.record("plan") : Settings{};
    const double tolerance = p.number_or("tolerance", 0.05);
    const auto bound = [&](const std::string& measure, double limit, bool at_least = false) {
      plan.bounds.push_back({measure, limit, tolerance * limit, at_least});
    };
    // What is left to 100 % is what differs between designs.
    const auto least_share = [&](const std::string& measure, double limit) {
      plan.bounds.push_back({measure, limit, tolerance * (1.0 - limit), true});
    };
    for (const Measure* const measure : all_measures()) {
      const std::string key(measure->key);
      if (!settings_.has("objectives") || !settings_.record("objectives").has(key)) continue;
      const double value = settings_.record("objectives").number(key);
      if (key == "availability") {
        bound("unavailability", 1.0 - value);
      } else if (measure->more_is_better && measure->kind == Measure::Kind::share) {
        least_share(key, value);
      } else {
        bound(key, value, measure->more_is_better);
      }
    }
    add_bounds_of(base, tolerance, plan.bounds);
    if (settings_.given("horizon")) plan.horizon_s = settings_.number("horizon");
    if (!study.trim.experiment.empty()) plan.horizon_s = study.campaign.horizon_s;
    plan.tolerance = tolerance;
    plan.lifetimes_without_violation =
        p.number_or("lifetimes_without_violation", plan.lifetimes_without_violation);
    plan.confidence = p.number_or("confidence", plan.confidence);
    plan.runs_at_most = static_cast<std::uint64_t>(p.number_or("runs_at_most", 1e7));
    if (!p.has("cost_tolerance")) return;
    plan.cost_tolerance = p.number("cost_tolerance") * kYear_s;
    plan.cost_tolerance_text = p.at("cost_tolerance").text;
    if (plan.cost_tolerance_text.find(base.costs.currency) != std::string::npos) return;
    diagnostics_.add(p.at("cost_tolerance").place,
                     fmt::format("'cost_tolerance' is \"{}\", and prices of the topology are in "
                                 "{}; expected one currency",
                                 plan.cost_tolerance_text, base.costs.currency));
  }

  bool latin_hypercube() const {
    return settings_.has("sweep") && settings_.chosen("sweep") == "latin_hypercube";
  }
  std::size_t latin_designs() const {
    const Settings& sweep = settings_.record("sweep").record("latin_hypercube");
    return static_cast<std::size_t>(sweep.number_or("designs", 2.0));
  }

  void make_designs(Study& study) {
    const std::size_t factors = study.factors.size();
    const auto too_many = [&](double designs) {
      if (designs <= static_cast<double>(kMostDesigns)) return false;
      diagnostics_.add(
          root_.find("factors")->place,
          fmt::format("the factors make {:.0f} designs, the limit is {}", designs, kMostDesigns),
          "write sweep: {latin_hypercube: {designs: 200}} in the study");
      return true;
    };
    if (settings_.has("sweep") && settings_.chosen("sweep") != "full" && factors == 0) {
      diagnostics_.add(
          settings_.at("sweep").place,
          fmt::format("there are no factors to go through by '{}'", settings_.chosen("sweep")),
          fmt::format("write factors: {{{}}} in the study", example_of_factor(loaded_.base->root)));
      return;
    }
    if (latin_hypercube()) {
      study.sweep = Sweep::latin_hypercube;
      add_latin_hypercube(study, latin_designs());
      return;
    }
    if (settings_.has("sweep") && settings_.chosen("sweep") == "one_at_a_time") {
      study.sweep = Sweep::one_at_a_time;
      std::size_t levels = 1;
      for (const Factor& factor : study.factors) levels += factor.levels.size();
      if (!too_many(static_cast<double>(levels))) add_one_at_a_time(study);
      return;
    }
    double designs = 1.0;
    for (const Factor& factor : study.factors) designs *= static_cast<double>(factor.levels.size());
    if (!too_many(designs)) add_all_combinations(study, static_cast<std::size_t>(designs));
  }

  LoadedStudy& loaded_;
  const Node& root_;
  Diagnostics& diagnostics_;
  Checker checker_;
  Settings settings_;
  Node catalogue_;
  std::map<std::string, const Node*> parts_;
  std::set<std::string> of_parts_;  ///< types that parts take the place of
  bool parts_are_missing_ = false;
};

}  // namespace

std::optional<Study> read_study(LoadedStudy& loaded, const Node& root, Diagnostics& diagnostics) {
  return StudyReader(loaded, root, diagnostics).read();
}

}  // namespace nines
