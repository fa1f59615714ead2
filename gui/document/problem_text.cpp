#include "gui/document/problem_text.hpp"

#include <algorithm>
#include <map>

#include <QCoreApplication>

#include "gui/style/formatting.hpp"
#include "topologies/editing/operations/element_entries.hpp"

namespace nines::gui {
namespace {

struct ProblemText {
  Q_DECLARE_TR_FUNCTIONS(ProblemText)
};

const std::map<std::string, const char*>& field_labels_by_key() {
  static const std::map<std::string, const char*> kLabels{
      {"advertisement", QT_TRANSLATE_NOOP("ProblemText", "Advert interval")},
      {"afr", "AFR"},
      {"capacity", QT_TRANSLATE_NOOP("ProblemText", "Capacity")},
      {"degrade_after", QT_TRANSLATE_NOOP("ProblemText", "Wait limit")},
      {"detection", QT_TRANSLATE_NOOP("ProblemText", "Detection")},
      {"down", QT_TRANSLATE_NOOP("ProblemText", "Detection time")},
      {"errors", QT_TRANSLATE_NOOP("ProblemText", "Errors")},
      {"failover", QT_TRANSLATE_NOOP("ProblemText", "Failover")},
      {"fall", QT_TRANSLATE_NOOP("ProblemText", "Failed checks")},
      {"fit", "FIT"},
      {"interval", QT_TRANSLATE_NOOP("ProblemText", "Interval")},
      {"lag", QT_TRANSLATE_NOOP("ProblemText", "Lag")},
      {"min_healthy", QT_TRANSLATE_NOOP("ProblemText", "Min healthy")},
      {"misses", QT_TRANSLATE_NOOP("ProblemText", "Missed beats")},
      {"mttf", "MTTF"},
      {"mttr", "MTTR"},
      {"read_quorum", QT_TRANSLATE_NOOP("ProblemText", "Read quorum")},
      {"reads", QT_TRANSLATE_NOOP("ProblemText", "Reads")},
      {"ttl", "TTL"},
      {"write_quorum", QT_TRANSLATE_NOOP("ProblemText", "Write quorum")},
      {"writes", QT_TRANSLATE_NOOP("ProblemText", "Writes")}};
  return kLabels;
}

bool is_key(const QString& word) {
  const auto is_key_letter = [](QChar c) { return (c >= 'a' && c <= 'z') || c == '_'; };
  return !word.isEmpty() && std::ranges::all_of(word, is_key_letter);
}

bool has_any_of(const QString& text, const QString& characters) {
  return std::ranges::any_of(characters, [&](QChar c) { return text.contains(c); });
}

/// Returns true for YAML, a command or a flag, which are of no use in a form.
bool has_syntax(const QString& text) { return has_any_of(text, "{[`") || text.contains(" --"); }

}  // namespace

QString field_label(const std::string& key) {
  const auto label = field_labels_by_key().find(key);
  return label == field_labels_by_key().end() ? to_qstring(key).replace('_', ' ')
                                              : ProblemText::tr(label->second);
}

QString problem_message(const LoadResult& design, const Diagnostic& problem) {
  QString message = translate_message(problem.message);
  if (problem.kind == DiagnosticKind::unknown_key) return message;  // it must quote what was typed
  for (const QString& word : message.split('\'')) {
    const std::string key = to_utf8(word);
    if (!is_key(word) || field_label(key) == word || locate_entry(design.root, key)) continue;
    message = replace_word_and_particle(message, "'" + word + "'", "'" + field_label(key) + "'");
  }
  return message;
}

QString problem_hint(const LoadResult& design, const Diagnostic& problem) {
  const bool is_syntax_error = design.root.kind != YamlValue::Kind::map;
  const std::optional<Fix>& fix = problem.hint.fix;
  QString text = translate_message(problem.hint.text);
  if (is_syntax_error) return text;
  if (!fix || fix->kind != Fix::Kind::set_key)
    return has_syntax(text) || (fix && fix->kind == Fix::Kind::manual) ? QString() : text;
  const QString value = to_qstring(fix->value());
  if (!fix->map_path.empty() || has_any_of(value, "{}[]:;,")) return {};
  return ProblemText::tr("For example, set '%1' to %2.").arg(field_label(fix->key()), value);
}

}  // namespace nines::gui
