// Reads a lesson file and validates its keys and names, so that errors show before it is taught.
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <stdexcept>

#include <ranges>
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/simulation/run/compare.hpp"
#include "studies/sweeps/definition/factor.hpp"
#include "studies/teaching/lesson/files.hpp"
#include "studies/teaching/lesson/name_lookup.hpp"
#include "studies/teaching/lesson/schema.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/library.hpp"
#include "topologies/language/check.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/language/standard_spellings.hpp"

namespace nines {
namespace {

std::string text_or_empty(const Settings& s, const char* key) {
  return s.has(key) ? s.text(key) : "";
}

LocatedName located_text(const Settings& s, const char* key) {
  return {s.text(key), s.at(key).value_span};
}

/// Reports unquoted texts that a comma cuts short inside {…}, and removes the remaining fragments,
/// which YAML parses as keys without values.
void report_unquoted_commas(YamlValue& node, const SourceText& source, Diagnostics& diagnostics) {
  for (YamlValue& item : node.items) report_unquoted_commas(item, source, diagnostics);
  const auto is_text_fragment = [&](const MapEntry& entry) {
    const std::size_t next = source.text().find_first_not_of(" \n", entry.key.span.end);
    return entry.value.kind == YamlValue::Kind::null && next != std::string::npos &&
           source.text()[next] != ':';
  };
  for (auto entry = node.entries.begin(); entry != node.entries.end(); ++entry) {
    report_unquoted_commas(entry->value, source, diagnostics);
    const auto end = std::find_if_not(entry + 1, node.entries.end(), is_text_fragment);
    if (end == entry + 1 || entry->value.kind != YamlValue::Kind::scalar || entry->value.is_quoted)
      continue;
    const SourceSpan full_span{entry->value.span.begin, std::prev(end)->key.span.end};
    diagnostics.add_error(full_span,
                          Message("an unquoted comma cuts off the value of '{}'", entry->key.text),
                          write_hint(double_quoted(source.text_at(full_span))));
    node.entries.erase(entry + 1, end);
  }
}

void collect_schema_keys(const MapSchema& schema, std::vector<std::string>& keys) {
  for (const Parameter& p : schema.parameters) {
    add_unique(keys, p.key);
    if (p.nested_schema) collect_schema_keys(*p.nested_schema, keys);
  }
}

/// Returns the {placeholders} in `text`. Skips very short ones such as {n}, and those in code spans
/// unless they name a metric.
std::vector<std::string> find_placeholders(const std::string& text) {
  std::vector<std::string> words;
  bool is_code = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '`') is_code = !is_code;
    if (text[at] != '{') continue;
    const std::size_t end = text.find_first_of("{}:,\n", at + 1);
    if (end == std::string::npos || text[end] != '}' || end == at + 1) continue;
    const std::string word = text.substr(at + 1, end - at - 1);
    const bool looks_like_metric =
        word.size() > 2 &&
        word.find_first_not_of("abcdefghijklmnopqrstuvwxyz_- ") == std::string::npos;
    if ((looks_like_metric && !is_code) || find_lesson_metric(word) != nullptr)
      words.push_back(word);
  }
  return words;
}

class LessonStepReader {
 public:
  LessonStepReader(const Settings& settings, const std::vector<LessonStep>& earlier_steps,
                   LessonAssetLoader& files, Diagnostics& diagnostics)
      : settings_(settings),
        earlier_steps_(earlier_steps),
        files_(files),
        diagnostics_(diagnostics) {}

  /// `has_topology` is true if an earlier step has named a topology, even an invalid one.
  LessonStep read(const YamlValue& node, bool has_topology) {
    step_.title = text_or_empty(settings_, "title");
    step_.text = text_or_empty(settings_, "text");
    step_.question = text_or_empty(settings_, "question");
    step_.explanation = text_or_empty(settings_, "explanation");
    step_.grading_metric = text_or_empty(settings_, "judged_by");
    step_.design = settings_.has("topology")
                       ? files_.load_design(located_text(settings_, "topology"))
                   : earlier_steps_.empty() ? nullptr
                                            : earlier_steps_.back().design;
    read_action();
    if (settings_.boolean("again")) read_repetition();
    if (step_.action != StepAction::none && !has_topology &&
        !settings_.has_or_invalid("topology")) {
      diagnostics_.add_error(settings_.span, "neither this step nor an earlier one has a topology",
                             write_hint("topology: one-server"));
    }
    const SourceSpan reference_span =
        settings_.has("topology") ? settings_.at("topology").value_span : settings_.span;
    if (step_.action != StepAction::none && files_.check_design(step_.design, reference_span))
      topology_ = step_.design->topology.get();
    read_injected_failures();
    if (step_.action == StepAction::compare) read_comparison();
    if (step_.action == StepAction::design_exercise)
      read_goals(settings_.map("design"), *node.find("design"));
    if (step_.action == StepAction::find_exercise) read_find_exercise_targets();
    if (step_.action == StepAction::calculation_exercise)
      step_.grading_metric = settings_.text("calculate");
    read_shown_result_blocks();
    read_answers();
    if (settings_.has("hints")) read_hints(*node.find("hints"));
    for (const char* key : {"text", "question", "explanation"}) {
      if (settings_.has(key)) check_images_and_placeholders(key, located_text(settings_, key));
    }
    return step_;
  }

 private:
  void read_action() {
    for (const StepAction action :
         {StepAction::simulate, StepAction::show_spofs, StepAction::inject_failures,
          StepAction::compare, StepAction::design_exercise, StepAction::find_exercise,
          StepAction::calculation_exercise}) {
      const char* const key = action_yaml_key(action);
      if (!settings_.has(key) ||
          ((action == StepAction::simulate || action == StepAction::show_spofs) &&
           !settings_.boolean(key)))
        continue;
      if (step_.action != StepAction::none) {
        diagnostics_.add_error(
            settings_.at(key).key_span,
            Message("a step can have only one action; expected '{}' or '{}', not both",
                    action_yaml_key(step_.action), key),
            "write two steps");
      }
      step_.action = action;
    }
  }

  void read_shown_result_blocks() {
    if (step_.action != StepAction::simulate && !may_have_invalid_action_key()) {
      diagnostics_.add_ineffective_key_error(settings_, "show",
                                             "the step does not have 'run: true'", "leave it out");
      return;
    }
    for (const LocatedName& block : settings_.names("show")) {
      add_unique(step_.shown_result_blocks, block.name);
      if (contains(result_block_names(), block.name)) continue;
      diagnostics_.add_error(block.span, Message("the results have no block '{}'", block.name),
                             suggestion_for(block.name, result_block_names()));
    }
  }

  void read_injected_failures() {
    if (!settings_.has_or_invalid("fail")) {
      diagnostics_.add_ineffective_key_error(settings_, "at", "the step does not have 'fail'",
                                             "leave it out");
    } else if (topology_ == nullptr) {
      return;
    } else {
      step_.failure = {resolve_failure_targets(*topology_, settings_.names("fail"), diagnostics_),
                       settings_.number_or("at", step_.failure.start_s),
                       settings_.number_or("apart", 0.0)};
    }
    if (step_.failure.causes.size() < 2 || step_.design_before_fix) {
      diagnostics_.add_ineffective_key_error(
          settings_, "apart", "'fail' names fewer than two components", "leave it out");
    }
  }

  /// Returns the latest earlier step with `fail`. Reports an error at `span` if there is none.
  const LessonStep* latest_failure(SourceSpan span) {
    const auto found = std::ranges::find_last_if(earlier_steps_, [](const LessonStep& step) {
      return step.action == StepAction::inject_failures && !step.design_before_fix;
    });
    if (found.empty()) diagnostics_.add_error(span, "no earlier step has 'fail'");
    return found.empty() ? nullptr : &found.front();
  }

  /// The step gets the exercise's solution. The GUI replaces it with the student's design.
  void read_repetition() {
    const SourceSpan span = settings_.at("again").key_span;
    if (step_.action != StepAction::none || settings_.has("topology") ||
        settings_.has("question")) {
      return diagnostics_.add_error(
          span, "a step with 'again' has no other action, topology or question", "write two steps");
    }
    if (earlier_steps_.empty() || earlier_steps_.back().action != StepAction::design_exercise)
      return diagnostics_.add_error(span, "a step with 'again' must follow one with 'design'");
    const LessonStep* const broken = latest_failure(span);
    if (broken == nullptr) return;
    step_.action = StepAction::inject_failures;
    step_.failure = broken->failure;
    step_.design_before_fix = broken->design;
    if (const LessonTopologyPtr& solution = earlier_steps_.back().comparison_or_solution_design)
      step_.design = solution;
  }

  void read_comparison() {
    const LocatedName name = located_text(settings_, "compare_with");
    step_.comparison_or_solution_design = files_.load_design(name);
    if (!files_.check_design(step_.comparison_or_solution_design, name.span) ||
        topology_ == nullptr)
      return;
    if (services_missing_from_alternative(*topology_,
                                          *step_.comparison_or_solution_design->topology)
            .size() < topology_->services.size())
      return;
    diagnostics_.add_error(name.span,
                           Message("'{}' has no service '{}', so the topologies cannot be compared",
                                   name.name, topology_->services.front().name));
  }

  void read_find_exercise_targets() {
    const std::vector<LocatedName>& names = settings_.names("find");
    if (names.size() == 1 && (names[0].name == kFindSpofs || names[0].name == kFindLargestCause)) {
      step_.grading_metric = names[0].name;
    } else if (topology_ != nullptr) {
      step_.components_to_find = resolve_find_exercise_targets(*topology_, names, diagnostics_);
    }
  }

  void read_editable_keys(const YamlValue& node) {
    std::vector<std::string> keys;
    for (const MapSchema* schema : {&component_schema(), &group_schema(), &service_schema()})
      collect_schema_keys(*schema, keys);
    const auto add = [&](const YamlValue& key) -> EditableKey& {
      const std::string name =
          contains(keys, key.text) ? key.text : standard_key_anywhere(key.text);
      if (!contains(keys, name)) {
        diagnostics_.add_error(
            key.span, Message("no component, group or service has a key '{}'", key.text),
            closest_name(key.text, keys).empty() ? "" : suggestion_for(key.text, keys));
      }
      return step_.goals.editable_keys.emplace_back(EditableKey{name});
    };
    if (node.kind == YamlValue::Kind::scalar) add(node);
    for (const YamlValue& key : node.items) add(key);
    for (const auto& [key, range] : node.entries) {
      const std::size_t dots = std::min(range.text.find(".."), range.text.size());
      const auto low = parse_si_value(range.text.substr(0, dots));
      const auto high = parse_si_value(range.text.substr(std::min(dots + 2, range.text.size())));
      EditableKey& editable = add(key);
      editable.range_text = range.text;
      editable.min_value = low.value_or(0.0);
      editable.max_value = high.value_or(0.0);
      if (low && high && *low <= *high) continue;
      diagnostics_.add_error(
          range.span, Message("'{}' is {}; expected a range such as 4h..24h or 1..3", key.text,
                              range.describe()));
    }
  }

  void read_failure_limits(const Settings& goals) {
    if (const LessonStep* const broken = latest_failure(goals.at("when_broken").key_span))
      step_.failure = broken->failure;
    const Settings& limits = goals.map("when_broken");
    for (const LessonMetric& metric : lesson_metrics()) {
      if (metric.producing_actions.front() == StepAction::inject_failures &&
          limits.has(metric.name))
        step_.goals.failure_limits[metric.name] = limits.number(metric.name);
    }
  }

  void read_fixes(const Settings& goals, const YamlValue& list) {
    for (const auto& [entry, node] : std::views::zip(goals.table("choices"), list.items)) {
      if (!entry.settings.has("set")) continue;
      const OfferedFix& fix =
          step_.fixes.emplace_back(text_or_empty(entry.settings, "text"),
                                   files_.change_design(*step_.design, *node.find("set")));
      if (!entry.settings.boolean("right")) continue;
      if (std::exchange(step_.comparison_or_solution_design, fix.design)) {
        diagnostics_.add_error(entry.settings.at("right").key_span,
                               "only one choice can be the solution",
                               "leave it out; any choice that meets the goals earns the point");
      }
    }
  }

  void read_goals(const Settings& s, const YamlValue& node) {
    const auto goal = [&](const char* key) {
      return s.has(key) ? std::optional(s.number(key)) : std::nullopt;
    };
    step_.goals = {
        goal("availability"), goal("most_parts"), goal("most_points"), goal("budget"), {}};
    if (s.has("when_broken")) read_failure_limits(s);
    if (s.has("choices") && topology_ != nullptr) read_fixes(s, *node.find("choices"));
    if (!s.has_or_invalid("availability") && !s.has_or_invalid("most_points") &&
        step_.goals.failure_limits.empty()) {
      diagnostics_.add_error(
          settings_.at("design").key_span,
          "the exercise needs an 'availability', 'most_points' or 'when_broken' goal",
          "write availability: 99.9 % or most_points: 0");
    }
    if (s.has("budget") && topology_ != nullptr) {
      const std::string& currency = topology_->costs.currency;
      if (currency.empty()) {
        diagnostics_.add_ineffective_key_error(s, "budget", "the topology has no prices",
                                               "leave it out");
      } else if (s.at("budget").source_text.find(currency) == std::string::npos) {
        diagnostics_.add_error(
            s.at("budget").value_span,
            Message("the budget must be in the topology's currency, {}", currency),
            write_hint("{:.0f} {}", s.number("budget"), currency));
      }
    }
    if (s.has("may_change")) read_editable_keys(*node.find("may_change"));
    if (!s.has("solution")) return;
    step_.comparison_or_solution_design = files_.load_design(located_text(s, "solution"));
    files_.check_design(step_.comparison_or_solution_design, s.at("solution").value_span);
  }

  void read_answer_bound(const Settings& answer, const char* key, double& value) {
    if (!answer.has(key)) return;
    const LessonMetric* const metric = find_lesson_metric(step_.grading_metric);
    if (metric == nullptr) {
      if (settings_.has_or_invalid("judged_by")) return;
      diagnostics_.add_error(answer.at(key).key_span,
                             Message("'{}' has no effect without 'judged_by'", key),
                             write_hint("judged_by: {}, or right: true",
                                        settings_.has("fail") ? "outage" : "downtime"));
      return;
    }
    const std::string& text = answer.text(key);
    const ParseResult<double> parsed =
        metric->unit == LessonMetric::Unit::number && !text.ends_with('%') ? parse_number(text)
        : metric->unit == LessonMetric::Unit::duration ? parse_quantity(text, Dimension::duration)
                                                       : parse_quantity(text, Dimension::fraction);
    value = parsed.value.value_or(value);
    if (parsed.value) return;
    diagnostics_.add_error(
        answer.at(key).value_span,
        Message("'{}' is \"{}\"; expected {}", key, text, parsed.expected_description),
        parsed.hint);
  }

  void read_answers() {
    if (is_exercise(step_.action)) {
      for (const char* key : {"answers", "judged_by"}) {
        diagnostics_.add_ineffective_key_error(settings_, key, "the step is an exercise",
                                               "leave it out");
      }
      return;
    }
    const LessonMetric* const metric = find_lesson_metric(step_.grading_metric);
    if (metric != nullptr && !contains(metric->producing_actions, step_.action) &&
        !may_have_invalid_action_key()) {
      diagnostics_.add_error(
          settings_.at("judged_by").value_span,
          Message("'{}' is only available in a step with '{}'", step_.grading_metric,
                  action_yaml_key(metric->producing_actions.front())));
    }
    bool has_correct_answer = false;
    for (const TableEntry& entry : settings_.table("answers")) {
      const Settings& a = entry.settings;
      LessonStep::Answer answer{text_or_empty(a, "text"), a.boolean("right")};
      if (step_.action != StepAction::show_spofs) {
        diagnostics_.add_ineffective_key_error(a, "point", "the step does not have 'points: true'");
      } else if (a.has("point") && topology_ != nullptr) {
        answer.spof_name =
            resolve_single_component(*topology_, located_text(a, "point"), diagnostics_);
      }
      read_answer_bound(a, "from", answer.lower_bound);
      read_answer_bound(a, "below", answer.upper_bound);
      has_correct_answer = has_correct_answer || answer.is_declared_correct || a.has("point") ||
                           a.has("from") || a.has("below");
      step_.answers.push_back(std::move(answer));
    }
    if (step_.question.empty() != step_.answers.empty()) {
      diagnostics_.add_error(settings_.span,
                             "a step must have both 'question' and 'answers', or neither");
    } else if (!step_.answers.empty() && !has_correct_answer) {
      diagnostics_.add_error(settings_.at("answers").value_span,
                             "none of the answers can be correct",
                             write_hint("right: true for the correct answer"));
    }
  }

  bool may_have_invalid_action_key() const {
    return step_.action == StepAction::none && !settings_.invalid_values.empty();
  }

  void read_hints(const YamlValue& hints) {
    if (!is_exercise(step_.action) && !may_have_invalid_action_key()) {
      diagnostics_.add_ineffective_key_error(settings_, "hints", "the step is not an exercise",
                                             "leave it out");
    }
    for (const YamlValue& hint :
         hints.kind == YamlValue::Kind::sequence ? hints.items : std::vector{hints}) {
      if (hint.kind == YamlValue::Kind::scalar) {
        step_.hints.push_back(hint.text);
        check_images_and_placeholders("hints", {hint.text, hint.span});
      } else {
        diagnostics_.add_error(hint.span,
                               Message("a hint is {}; expected a string", hint.describe()),
                               "put it in quotes; an unquoted colon starts a map");
      }
    }
  }

  void check_images_and_placeholders(const std::string& key, const LocatedName& text) {
    files_.load_images(text.name, text.span);
    std::vector<std::string> available_metrics;
    for (const LessonMetric& metric : lesson_metrics()) {
      if (contains(metric.producing_actions, step_.action))
        available_metrics.emplace_back(metric.name);
    }
    for (const std::string& word : find_placeholders(text.name)) {
      const LessonMetric* const metric = find_lesson_metric(word);
      if (key != "explanation") {
        if (metric == nullptr) continue;
        diagnostics_.add_error(text.span,
                               Message("{{{}}} has no value until the step has run", word),
                               "write it in the explanation");
      } else if (!contains(available_metrics, word) && !may_have_invalid_action_key()) {
        diagnostics_.add_error(
            text.span,
            metric == nullptr ? Message("{{{}}} is not a known metric", word)
                              : Message("{{{}}} is only available in a step with '{}'", word,
                                        action_yaml_key(metric->producing_actions.front())),
            available_metrics.empty() ? "" : suggestion_for(word, available_metrics));
      }
    }
  }

  const Settings& settings_;
  const std::vector<LessonStep>& earlier_steps_;
  LessonAssetLoader& files_;
  Diagnostics& diagnostics_;
  LessonStep step_;
  const Topology* topology_ = nullptr;  ///< null if the step has no action or no valid topology
};

Lesson read_metadata(const SourceText& source, const YamlValue& root) {
  const auto text = [&](const char* key) {
    const YamlValue* const node = root.find(key);
    return node == nullptr ? "" : node->text;
  };
  return {source.path(), source.text(), text("title"), text("about"), text("author"), {}, {}, {}};
}

}  // namespace

Lesson read_lesson(const std::string& path) {
  const SourceText source = read_source_file(path);
  Diagnostics diagnostics;
  YamlValue root = parse_yaml(source, diagnostics);
  if (diagnostics.empty() && root.find("nines") != nullptr) {
    diagnostics.add_error(root.entries.front().key.span,
                          "the file is a topology; expected a lesson");
  }
  if (!diagnostics.empty())
    throw std::invalid_argument(format_diagnostics(diagnostics.sorted(), source));
  report_unquoted_commas(root, source, diagnostics);
  SchemaChecker checker(diagnostics, {});
  const Settings settings = checker.check_map(root, lesson_schema(), "a lesson");
  Lesson lesson = read_metadata(source, root);
  LessonAssetLoader files(source, settings.has("files") ? root.find("files") : nullptr,
                          diagnostics);
  bool has_topology = false;
  for (const TableEntry& entry : settings.table("steps")) {
    const YamlValue& node = root.find("steps")->items[lesson.steps.size()];
    lesson.steps.push_back(LessonStepReader(entry.settings, lesson.steps, files, diagnostics)
                               .read(node, has_topology));
    has_topology = has_topology || entry.settings.has_or_invalid("topology");
  }
  if (lesson.steps.empty() && diagnostics.empty())
    diagnostics.add_error(root.span, "the lesson has no steps", write_hint("steps: [{title: …}]"));
  if (!diagnostics.empty()) {
    throw std::invalid_argument(format_diagnostics(diagnostics.sorted(), source) +
                                files.design_errors());
  }
  files.copy_loaded_files_to(lesson);
  return lesson;
}

Lesson read_lesson_metadata(const std::string& path) {
  const SourceText source = read_source_file(path);
  Diagnostics ignored;
  return read_metadata(source, parse_yaml(source, ignored));
}

std::vector<std::string> input_paths_of(const Lesson& lesson) {
  std::vector<std::string> paths{lesson.path};
  for (const auto& [name, content] : lesson.file_contents_by_name)
    paths.push_back(std::filesystem::path(lesson.path).replace_filename(name).string());
  return paths;
}

bool is_lesson_file(const std::string& path) { return has_top_level_key(path, "nines-lesson"); }

std::vector<std::string> earlier_edition_paths(const std::string& lesson_path) {
  namespace fs = std::filesystem;
  const fs::path folder = find_data_folder("NINES_LESSONS", "studies/lessons");
  const fs::path language = fs::path(lesson_path).parent_path();
  std::vector<std::string> paths;
  std::error_code ignored;
  if (!fs::equivalent(folder, fs::absolute(language / ".."), ignored)) return paths;
  for (const fs::path& edition : fs::directory_iterator(folder)) {  // such as "en-0.4"
    const fs::path path = edition / fs::path(lesson_path).filename();
    if (edition.filename().string().starts_with(language.filename().string() + "-") &&
        fs::exists(path))
      paths.push_back(path.string());
  }
  return paths;
}

std::vector<std::string> bundled_lesson_paths(const std::string& language) {
  const std::filesystem::path folder =
      find_data_folder("NINES_LESSONS", "studies/lessons") / language;
  std::vector<std::string> names = list_yaml_file_stems(folder);
  // Sort by leading number, so that lesson 10 follows lesson 9.
  std::ranges::stable_sort(
      names, {}, [](const std::string& name) { return std::strtol(name.c_str(), nullptr, 10); });
  for (std::string& name : names) name = find_yaml_file(folder, name);
  return names;
}

}  // namespace nines
