#include "gui/style/phrases.hpp"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include <QCoreApplication>
#include <QFile>
#include <QRegularExpression>

#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

/// An English pattern in pieces: text, part, text, part … text.
struct Pattern {
  QStringList texts;
  std::vector<bool> said;  ///< by part: a phrase itself, and not written as it is
  QString translation;
  qsizetype length = 0;  ///< of its texts: what says more goes first
};

std::vector<Pattern>& patterns() {
  static std::vector<Pattern> all;
  return all;
}

Pattern parsed(const QString& english, const QString& translation) {
  Pattern pattern;
  pattern.translation = translation;
  qsizetype from = 0;
  for (qsizetype at = 0; (at = english.indexOf('{', at)) >= 0; ++at) {
    const bool said = english.mid(at, 3) == QLatin1String("{~}");
    if (!said && english.mid(at, 2) != QLatin1String("{}")) continue;
    pattern.texts << english.mid(from, at - from);
    pattern.said.push_back(said);
    from = at + (said ? 3 : 2);
  }
  pattern.texts << english.mid(from);
  for (const QString& text : pattern.texts) pattern.length += text.size();
  return pattern;
}

/// A name, a value or a line of the language, and no sentence.
bool is_verbatim(const QString& part) {
  static const QRegularExpression words(
      QStringLiteral("\\b(the|of(?= )|is|are|has|have|with|that|it|its|which)\\b"));
  return !part.isEmpty() && !words.match(part).hasMatch();
}

std::optional<QString> translated(const Pattern& pattern, const QString& english) {
  if (!english.startsWith(pattern.texts.front()) || !english.endsWith(pattern.texts.back())) {
    return std::nullopt;
  }
  QStringList parts;
  qsizetype at = pattern.texts.front().size();
  for (qsizetype i = 1; i < pattern.texts.size(); ++i) {
    const QString& next = pattern.texts[i];
    const bool last = i + 1 == pattern.texts.size();
    const qsizetype end = last ? english.size() - next.size() : english.indexOf(next, at);
    if (end < at) return std::nullopt;
    const QString part = english.mid(at, end - at);
    const QString& before = pattern.texts[i - 1];
    const bool quoted = before.endsWith('\'') || before.endsWith('"');
    if (pattern.said[static_cast<std::size_t>(i - 1)]) {
      const QString declared =
          QCoreApplication::translate("Declarations", part.toUtf8().constData());
      const std::optional<QString> said = declared != part ? declared : phrase(part);
      if (!said) return std::nullopt;
      parts << *said;
    } else if (quoted ? part.contains(before.back()) : !is_verbatim(part)) {
      return std::nullopt;
    } else {
      parts << part;
    }
    at = end + next.size();
  }
  if (at != english.size()) return std::nullopt;
  return with_particles(arranged(pattern.translation, parts));
}

/// Whether a Korean ear hears a final consonant, and whether it is an L: names by their letters.
std::pair<bool, bool> final_sound(const QString& before) {
  constexpr int kSyllables = 0xAC00;
  constexpr int kFinals = 28;
  constexpr int kFinalL = 8;
  qsizetype i = before.size() - 1;
  while (i >= 0 && QStringLiteral("'\")]}").contains(before[i])) --i;
  if (i < 0) return {false, false};
  const QChar c = before[i].toLower();
  if (c.unicode() >= kSyllables && c.unicode() < 0xD7A4) {
    const int sound = (c.unicode() - kSyllables) % kFinals;
    return {sound != 0, sound == kFinalL};
  }
  // Words that are not read as they end: 앱, 인터넷, 컷; and letter by letter: 브이아이피, 티시피.
  static const QRegularExpression closed("(app|net|cut)$",
                                         QRegularExpression::CaseInsensitiveOption);
  static const QRegularExpression spelt("\\b(vip|tcp|udp|isp|ip)$",
                                        QRegularExpression::CaseInsensitiveOption);
  if (before.left(i + 1).contains(closed)) return {true, false};
  if (before.left(i + 1).contains(spelt)) return {false, false};
  if (c.isDigit()) return {QStringLiteral("013678").contains(c), QStringLiteral("178").contains(c)};
  const QChar earlier = i > 0 ? before[i - 1].toLower() : QChar();
  const bool short_end =
      QStringLiteral("pbkc").contains(c) && QStringLiteral("aeiouc").contains(earlier);
  const bool nasal = c == 'm' || c == 'n' || (c == 'g' && earlier == 'n');
  return {short_end || nasal || c == 'l', c == 'l'};
}

}  // namespace

void read_phrases(const QString& path) {
  patterns().clear();
  QFile file(path);
  if (!file.open(QIODevice::ReadOnly)) return;
  QString english;
  for (const QString& line : QString::fromUtf8(file.readAll()).split('\n')) {
    if (line.isEmpty() || line.startsWith(QLatin1String("# "))) continue;
    if (english.isEmpty()) {
      english = line;
    } else {
      patterns().push_back(parsed(std::exchange(english, {}), line));
    }
  }
  std::stable_sort(patterns().begin(), patterns().end(),
                   [](const Pattern& a, const Pattern& b) { return a.length > b.length; });
}

std::optional<QString> phrase(const QString& english) {
  for (const Pattern& pattern : patterns()) {
    if (std::optional<QString> said = translated(pattern, english)) return said;
  }
  return std::nullopt;
}

QString arranged(const QString& pattern, const QStringList& parts) {
  QString out;
  qsizetype next = 0;
  for (qsizetype i = 0; i < pattern.size(); ++i) {
    const qsizetype close = pattern[i] == '{' ? pattern.indexOf('}', i) : -1;
    const QString inside = close < 0 ? QStringLiteral("no") : pattern.mid(i + 1, close - i - 1);
    bool is_number = false;
    const int number = inside.toInt(&is_number);
    if (!is_number && !inside.isEmpty()) {
      out += pattern[i];
      continue;
    }
    out += parts.value(is_number ? number - 1 : next++);
    i = close;
  }
  return out;
}

QString with_particles(const QString& korean) {
  struct Particle {
    const char* open;  ///< as it is written where the sound is not known
    const char* with;  ///< behind a final consonant
    const char* without;
    bool also_after_l = false;  ///< without
  };
  constexpr std::array<Particle, 6> kParticles{{{"이(가)", "이", "가"},
                                                {"은(는)", "은", "는"},
                                                {"을(를)", "을", "를"},
                                                {"와(과)", "과", "와"},
                                                {"(으)로", "으로", "로", true},
                                                {"(이)라", "이라", "라"}}};
  QString out = korean;
  for (const Particle& particle : kParticles) {
    const QString open = QString::fromUtf8(particle.open);
    for (qsizetype at = 0; (at = out.indexOf(open, at)) >= 0; ++at) {
      const auto [closed, l] = final_sound(out.left(at));
      const bool with = closed && !(l && particle.also_after_l);
      out.replace(at, open.size(), QString::fromUtf8(with ? particle.with : particle.without));
    }
  }
  return out;
}

}  // namespace nines::gui
