#include "gui/lessons/shelf.hpp"

#include <QSaveFile>

#include "engine/base/hash.hpp"
#include "gui/style/words.hpp"
#include "topologies/language/reader.hpp"

namespace nines::gui {
namespace {

constexpr QLatin1String kCameFrom("# from ");

}  // namespace

std::vector<LessonShelf::Kept> LessonShelf::all() const {
  std::vector<Kept> all;
  for (const QString& name : QDir(folder_.path()).entryList({"*.yaml"}, QDir::Files, QDir::Time)) {
    QFile file(folder_.filePath(name));
    if (std::cmp_greater(file.size(), kMostBytes) || !file.open(QIODevice::ReadOnly)) continue;
    const QString origin = QString::fromUtf8(file.readLine().trimmed()).mid(kCameFrom.size());
    all.push_back({file.fileName(), is_lesson(utf8(origin)) ? origin : file.fileName()});
  }
  return all;
}

void LessonShelf::keep(const Lesson& lesson) const {
  const QFileInfo origin(text(lesson.path));
  if (origin.absolutePath() == folder_.absolutePath() || !folder_.mkpath(".")) return;
  for (const Kept& kept : all()) {
    if (kept.path == origin.absoluteFilePath()) QFile::remove(kept.copy);
  }
  const QString name = QString::number(stable_hash(lesson.title + '\n' + lesson.author), 16);
  QString copy;
  try {
    copy = text(packed(lesson));
  } catch (const std::invalid_argument&) {
    copy = text(
        lesson.text);  // too large with its pictures: it stands in the list, and needs its file
  }
  QSaveFile file(folder_.filePath(name + ".yaml"));
  if (!file.open(QIODevice::WriteOnly)) return;
  file.write((kCameFrom + origin.absoluteFilePath().remove('\n') + "\n" + copy).toUtf8());
  file.commit();
}

}  // namespace nines::gui
