// Phrases: sentences that the floors below put together, said in the language of the program.
#pragma once

#include <optional>

#include <QString>
#include <QStringList>

namespace nines::gui {

/// Takes the phrases of a file: two lines each, an English pattern and its translation. None: the
/// program speaks English.
void read_phrases(const QString& path);
/// The sentence in the language of the program, if all of it is known.
std::optional<QString> phrase(const QString& english);
/// A pattern with its parts: {} is the next one, {2} the second.
QString arranged(const QString& pattern, const QStringList& parts);
/// In Korean the form of a particle hangs on the sound before it: "db-1은(는)" becomes "db-1은".
QString with_particles(const QString& korean);

}  // namespace nines::gui
