#include "gui/document/problem_text.hpp"

#include <map>

#include <QCoreApplication>
#include <QRegularExpression>

#include "gui/style/formatting.hpp"
#include "gui/style/phrases.hpp"
#include "topologies/editing/text/element_entries.hpp"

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

}  // namespace

QString field_label(const std::string& key) {
  const auto label = field_labels_by_key().find(key);
  return label == field_labels_by_key().end() ? to_qstring(key).replace('_', ' ')
                                              : ProblemText::tr(label->second);
}

QString problem_message(const LoadResult& design, const Diagnostic& problem) {
  QString message = translate_message(problem.message);
  if (problem.message.starts_with("unknown ")) return message;  // it must quote what was typed
  static const QRegularExpression kQuotedWord("'([a-z_]+)'");
  for (auto words = kQuotedWord.globalMatch(to_qstring(problem.message)); words.hasNext();) {
    const std::string key = to_utf8(words.next().captured(1));
    const QString quoted_key = "'" + to_qstring(key) + "'";
    if (field_label(key) == to_qstring(key) || locate_entry(design.root, key)) continue;
    message = replace_word_and_particle(message, quoted_key, "'" + field_label(key) + "'");
  }
  return message;
}

QString problem_hint(const LoadResult& design, const Diagnostic& problem) {
  static const QRegularExpression kSetsOneKey(R"(^write (\w+): ([^{}\[\]:;,]+?)(?:[;,] [^:]*)?$)");
  static const QRegularExpression kHasYamlOrCommand(
      R"([{\[]|write .*\w: |\bnines [a-z]|\s--[a-z])");
  const QString hint = to_qstring(problem.hint);
  const bool is_syntax_error = design.root.kind != YamlValue::Kind::map;
  if (is_syntax_error || !hint.contains(kHasYamlOrCommand)) return translate_message(problem.hint);
  const QRegularExpressionMatch match = kSetsOneKey.match(hint);
  if (!match.hasMatch() || match.captured(2).contains(" in ")) return {};
  return ProblemText::tr("For example, set '%1' to %2.")
      .arg(field_label(to_utf8(match.captured(1))), match.captured(2));
}

}  // namespace nines::gui
