// Translates English messages that the lower layers compose, by matching them against patterns.
#pragma once

#include <optional>

#include <QString>
#include <QStringList>

namespace nines::gui {

/// Loads the patterns from a file of line pairs: an English pattern, then its translation. If the
/// file cannot be opened, no patterns remain and messages stay in English.
void load_phrases(const QString& path);
/// Returns the translation of `english`, or nullopt if it or a nested phrase matches no pattern.
std::optional<QString> translate_phrase(const QString& english);
/// Fills the placeholders of `pattern`: {} takes the next argument, {2} the second.
QString substitute_arguments(const QString& pattern, const QStringList& arguments);
/// Picks the form of each Korean particle from the preceding sound: "db-1은(는)" becomes "db-1은".
QString resolve_particles(const QString& korean);

}  // namespace nines::gui
