// Reads a lesson, and checks all that it names before a class sees it.
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/lesson/files.hpp"
#include "studies/lesson/named_parts.hpp"
#include "studies/lesson/record.hpp"
#include "studies/run/compare.hpp"
#include "studies/study/factor.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/library.hpp"
#include "topologies/language/check.hpp"
#include "topologies/language/reader.hpp"

namespace nines {
namespace {

std::string text_at(const Settings& s, const char* key) { return s.has(key) ? s.text(key) : ""; }

NamedAt name_at(const Settings& s, const char* key) { return {s.text(key), s.at(key).place}; }

/// In {…} a comma ends a text, and YAML takes the words behind it for keys without a value.
void join_cut_texts(Node& node, const Source& source, Diagnostics& diagnostics) {
  for (Node& item : node.items) join_cut_texts(item, source, diagnostics);
  const auto is_rest = [&](const MapEntry& entry) {
    const std::size_t next = source.text().find_first_not_of(" \n", entry.key.place.end);
    return entry.value.kind == Node::Kind::null && next != std::string::npos &&
           source.text()[next] != ':';
  };
  for (auto entry = node.entries.begin(); entry != node.entries.end(); ++entry) {
    join_cut_texts(entry->value, source, diagnostics);
    const auto end = std::find_if_not(entry + 1, node.entries.end(), is_rest);
    if (end == entry + 1 || entry->value.kind != Node::Kind::scalar || entry->value.quoted)
      continue;
    const Place whole{entry->value.place.begin, std::prev(end)->key.place.end};
    diagnostics.add(whole, fmt::format("a comma ends the value of '{}'", entry->key.text),
                    "write " + in_quotes(source.at(whole)));
    node.entries.erase(entry + 1, end);
  }
}

void add_keys(const Record& record, std::vector<std::string>& keys) {
  for (const Parameter& p : record.parameters) {
    add_once(keys, p.key);
    if (p.record) add_keys(*p.record, keys);
  }
}

/// The words in braces that are meant as figures: not {n}, and not those in `code`.
std::vector<std::string> words_in_braces(const std::string& text) {
  std::vector<std::string> words;
  bool is_code = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '`') is_code = !is_code;
    if (text[at] != '{') continue;
    const std::size_t end = text.find_first_of("{}:,\n", at + 1);
    if (end == std::string::npos || text[end] != '}' || end == at + 1) continue;
    const std::string word = text.substr(at + 1, end - at - 1);
    const bool looks_like_figure =
        word.size() > 2 &&
        word.find_first_not_of("abcdefghijklmnopqrstuvwxyz_- ") == std::string::npos;
    if ((looks_like_figure && !is_code) || lesson_figure(word) != nullptr) words.push_back(word);
  }
  return words;
}

class StepReader {
 public:
  StepReader(const Settings& settings, LessonFiles& files, Diagnostics& diagnostics)
      : s_(settings), files_(files), diagnostics_(diagnostics) {}

  /// `has_topology`: a step before it has named one.
  LessonStep read(const Node& node, LessonDesignPtr before, bool has_topology) {
    step_.title = text_at(s_, "title");
    step_.text = text_at(s_, "text");
    step_.question = text_at(s_, "question");
    step_.explanation = text_at(s_, "explanation");
    step_.judged_by = text_at(s_, "judged_by");
    step_.design = s_.has("topology") ? files_.design(name_at(s_, "topology")) : std::move(before);
    read_deed();
    if (step_.deed != Deed::none && !has_topology && !s_.says("topology"))
      diagnostics_.add(s_.place, "nothing is on the canvas yet", "write topology: one-server");
    const Place named_at = s_.has("topology") ? s_.at("topology").place : s_.place;
    if (step_.deed != Deed::none && files_.is_good(step_.design, named_at))
      topology_ = step_.design->topology.get();
    if (step_.deed == Deed::fail) read_failures();
    if (step_.deed == Deed::compare) read_comparison();
    if (step_.deed == Deed::design) read_goals(s_.record("design"), *node.find("design"));
    if (step_.deed == Deed::find) read_fault();
    if (step_.deed == Deed::calculate) step_.judged_by = s_.text("calculate");
    if (step_.parts.size() < 2 && (step_.deed != Deed::fail || topology_ != nullptr))
      diagnostics_.no_effect(s_, "apart", "'fail' does not name several parts", "leave it out");
    read_answers();
    if (s_.has("hints")) read_hints(*node.find("hints"));
    for (const char* key : {"text", "question", "explanation"}) {
      if (s_.has(key)) check_text(key, name_at(s_, key));
    }
    return step_;
  }

 private:
  void read_deed() {
    for (const Deed deed : {Deed::run, Deed::points, Deed::fail, Deed::compare, Deed::design,
                            Deed::find, Deed::calculate}) {
      const char* const key = key_of(deed);
      if (!s_.has(key) || ((deed == Deed::run || deed == Deed::points) && !s_.truth(key))) continue;
      if (step_.deed != Deed::none) {
        diagnostics_.add(
            s_.at(key).key_place,
            fmt::format("a step does one thing; expected '{}' or '{}'", key_of(step_.deed), key),
            "write two steps");
      }
      step_.deed = deed;
    }
  }

  void read_failures() {
    step_.apart_s = s_.number_or("apart", 0.0);
    if (topology_ != nullptr)
      step_.parts = parts_that_fail(*topology_, s_.names("fail"), diagnostics_);
  }

  void read_comparison() {
    const NamedAt name = name_at(s_, "compare_with");
    step_.other = files_.design(name);
    if (!files_.is_good(step_.other, name.place) || topology_ == nullptr) return;
    if (missing_services(*topology_, *step_.other->topology).size() < topology_->services.size())
      return;
    diagnostics_.add(name.place, fmt::format("'{}' has no service '{}', so nothing can be compared",
                                             name.name, topology_->services.front().name));
  }

  void read_fault() {
    const std::vector<NamedAt>& names = s_.names("find");
    if (names.size() == 1 && (names[0].name == kFindPoints || names[0].name == kFindCause)) {
      step_.judged_by = names[0].name;
    } else if (topology_ != nullptr) {
      step_.parts = parts_to_find(*topology_, names, diagnostics_);
    }
  }

  void read_free_keys(const Node& node) {
    std::vector<std::string> keys;
    for (const Record* record : {&component_record(), &group_record(), &service_record()})
      add_keys(*record, keys);
    const auto add = [&](const Node& key) -> FreeKey& {
      if (!contains(keys, key.text)) {
        diagnostics_.add(key.place,
                         fmt::format("no part, group or service has a key '{}'", key.text),
                         nearest(key.text, keys).empty() ? "" : suggest(key.text, keys));
      }
      return step_.goals.may_change.emplace_back(FreeKey{key.text});
    };
    if (node.kind == Node::Kind::scalar) add(node);
    for (const Node& key : node.items) add(key);
    for (const auto& [key, range] : node.entries) {
      const std::size_t dots = std::min(range.text.find(".."), range.text.size());
      const auto low = number_of(range.text.substr(0, dots));
      const auto high = number_of(range.text.substr(std::min(dots + 2, range.text.size())));
      add(key) = {key.text, range.text, low.value_or(0.0), high.value_or(0.0)};
      if (low && high && *low <= *high) continue;
      diagnostics_.add(
          range.place,
          fmt::format("'{}' is {}; expected its least and its largest value, like 4h..24h or 1..3",
                      key.text, range.described()));
    }
  }

  void read_goals(const Settings& s, const Node& node) {
    const auto goal = [&](const char* key) {
      return s.has(key) ? std::optional(s.number(key)) : std::nullopt;
    };
    step_.goals = {
        goal("availability"), goal("most_parts"), goal("most_points"), goal("budget"), {}};
    if (!s.says("availability") && !s.says("most_points")) {
      diagnostics_.add(s_.at("design").key_place, "the exercise asks for no availability",
                       "write availability: 99.9 % or most_points: 0");
    }
    if (s.has("budget") && topology_ != nullptr) {
      const std::string& currency = topology_->costs.currency;
      if (currency.empty()) {
        diagnostics_.no_effect(s, "budget", "the topology has no prices", "leave it out");
      } else if (s.at("budget").text.find(currency) == std::string::npos) {
        diagnostics_.add(s.at("budget").place, "the prices of the topology are in " + currency,
                         fmt::format("write {:.0f} {}", s.number("budget"), currency));
      }
    }
    if (s.has("may_change")) read_free_keys(*node.find("may_change"));
    if (!s.has("solution")) return;
    step_.other = files_.design(name_at(s, "solution"));
    files_.is_good(step_.other, s.at("solution").place);
  }

  void read_bound(const Settings& answer, const char* key, double& value) {
    if (!answer.has(key)) return;
    const LessonFigure* const judge = lesson_figure(step_.judged_by);
    if (judge == nullptr) {
      if (s_.says("judged_by")) return;
      diagnostics_.add(answer.at(key).key_place,
                       fmt::format("'{}' has no effect without 'judged_by'", key),
                       "write judged_by: downtime, or right: true");
      return;
    }
    const std::string& text = answer.text(key);
    const Parsed<double> parsed =
        judge->unit == LessonFigure::Unit::number && !text.ends_with('%') ? parse_number(text)
        : judge->unit == LessonFigure::Unit::time ? parse_quantity(text, Dimension::duration)
                                                  : parse_quantity(text, Dimension::fraction);
    value = parsed.value.value_or(value);
    if (parsed.value) return;
    diagnostics_.add(answer.at(key).place,
                     fmt::format("'{}' is \"{}\"; expected {}", key, text, parsed.expected),
                     parsed.hint);
  }

  void read_answers() {
    if (is_exercise(step_.deed)) {
      for (const char* key : {"answers", "judged_by"})
        diagnostics_.no_effect(s_, key, "the step is an exercise", "leave it out");
      return;
    }
    const LessonFigure* const judge = lesson_figure(step_.judged_by);
    if (judge != nullptr && !contains(judge->of, step_.deed) && !has_refused_deed()) {
      diagnostics_.add(s_.at("judged_by").place,
                       fmt::format("'{}' is known after '{}', which the step does not have",
                                   step_.judged_by, key_of(judge->of.front())));
    }
    bool may_be_right = false;
    for (const Entry& entry : s_.table("answers")) {
      const Settings& a = entry.settings;
      LessonStep::Answer answer{text_at(a, "text"), a.truth("right")};
      if (step_.deed != Deed::points) {
        diagnostics_.no_effect(a, "point", "the step does not have 'points: true'");
      } else if (a.has("point") && topology_ != nullptr) {
        answer.point = part_called(*topology_, name_at(a, "point"), diagnostics_);
      }
      read_bound(a, "from", answer.from);
      read_bound(a, "below", answer.below);
      may_be_right =
          may_be_right || answer.right || a.has("point") || a.has("from") || a.has("below");
      step_.answers.push_back(std::move(answer));
    }
    if (step_.question.empty() != step_.answers.empty()) {
      diagnostics_.add(s_.place, "a question and its answers go together");
    } else if (!step_.answers.empty() && !may_be_right) {
      diagnostics_.add(s_.at("answers").place, "no answer is ever right",
                       "write right: true at one of them");
    }
  }

  bool has_refused_deed() const { return step_.deed == Deed::none && !s_.refused.empty(); }

  void read_hints(const Node& hints) {
    if (!is_exercise(step_.deed) && !has_refused_deed())
      diagnostics_.no_effect(s_, "hints", "the step is no exercise", "leave it out");
    for (const Node& hint : hints.kind == Node::Kind::sequence ? hints.items : std::vector{hints}) {
      if (hint.kind == Node::Kind::scalar) {
        step_.hints.push_back(hint.text);
        check_text("hints", {hint.text, hint.place});
      } else {
        diagnostics_.add(hint.place, fmt::format("a hint is {}; expected a text", hint.described()),
                         "put it in quotes; without them a colon begins a map");
      }
    }
  }

  void check_text(const std::string& key, const NamedAt& text) {
    files_.read_pictures(text.name, text.place);
    std::vector<std::string> shown;
    for (const LessonFigure& figure : lesson_figures()) {
      if (contains(figure.of, step_.deed)) shown.emplace_back(figure.word);
    }
    for (const std::string& word : words_in_braces(text.name)) {
      const LessonFigure* const figure = lesson_figure(word);
      if (key != "explanation") {
        if (figure == nullptr) continue;
        diagnostics_.add(text.place,
                         fmt::format("{{{}}} is not known before the step is done", word),
                         "write it in the explanation");
      } else if (!contains(shown, word) && !has_refused_deed()) {
        diagnostics_.add(
            text.place,
            figure == nullptr
                ? fmt::format("{{{}}} is no figure", word)
                : fmt::format("{{{}}} is known after '{}', which the step does not have", word,
                              key_of(figure->of.front())),
            shown.empty() ? "" : suggest(word, shown));
      }
    }
  }

  const Settings& s_;
  LessonFiles& files_;
  Diagnostics& diagnostics_;
  LessonStep step_;
  const Topology* topology_ = nullptr;  ///< null: the step does nothing, or it has errors
};

Lesson head_of(const Source& source, const Node& root) {
  const auto text = [&](const char* key) {
    const Node* const node = root.find(key);
    return node == nullptr ? "" : node->text;
  };
  return {source.path(), source.text(), text("title"), text("about"), text("author"), {}, {}, {}};
}

}  // namespace

Lesson read_lesson(const std::string& path) {
  const Source source = source_of_file(path);
  Diagnostics diagnostics;
  Node root = read_document(source, diagnostics);
  if (diagnostics.empty() && root.find("nines") != nullptr)
    diagnostics.add(root.entries.front().key.place, "the file is a topology; expected a lesson");
  if (!diagnostics.empty()) throw std::invalid_argument(render(diagnostics.sorted(), source));
  join_cut_texts(root, source, diagnostics);
  Checker checker(diagnostics, {});
  const Settings settings = checker.record(root, lesson_record(), "a lesson");
  Lesson lesson = head_of(source, root);
  LessonFiles files(source, settings.has("files") ? root.find("files") : nullptr, diagnostics);
  bool has_topology = false;
  for (const Entry& entry : settings.table("steps")) {
    const Node& node = root.find("steps")->items[lesson.steps.size()];
    lesson.steps.push_back(
        StepReader(entry.settings, files, diagnostics)
            .read(node, lesson.steps.empty() ? nullptr : lesson.steps.back().design, has_topology));
    has_topology = has_topology || entry.settings.says("topology");
  }
  if (lesson.steps.empty() && diagnostics.empty())
    diagnostics.add(root.place, "a lesson without steps", "write steps: [{title: …}]");
  if (!diagnostics.empty())
    throw std::invalid_argument(render(diagnostics.sorted(), source) + files.errors());
  files.hand_to(lesson);
  return lesson;
}

Lesson read_lesson_head(const std::string& path) {
  const Source source = source_of_file(path);
  Diagnostics ignored;
  return head_of(source, read_document(source, ignored));
}

bool is_lesson(const std::string& path) { return has_first_key(path, "nines-lesson"); }

std::vector<std::string> lesson_paths(const std::string& language) {
  const std::filesystem::path folder = folder_of("NINES_LESSONS", "studies/lessons") / language;
  std::vector<std::string> names = names_in(folder);
  // 10 comes after 9.
  std::ranges::stable_sort(
      names, {}, [](const std::string& name) { return std::strtol(name.c_str(), nullptr, 10); });
  for (std::string& name : names) name = path_in(folder, name);
  return names;
}

}  // namespace nines
