#include "gui/lessons/recent_lessons.hpp"

#include <QSaveFile>

#include "engine/base/hash.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/language/reader.hpp"

namespace nines::gui {
namespace {

constexpr QLatin1String kOriginalPathCommentPrefix("# from ");

}  // namespace

std::vector<RecentLessons::Entry> RecentLessons::entries() const {
  std::vector<Entry> result;
  for (const QString& name : QDir(folder_.path()).entryList({"*.yaml"}, QDir::Files, QDir::Time)) {
    QFile file(folder_.filePath(name));
    if (std::cmp_greater(file.size(), kMaxDocumentBytes) || !file.open(QIODevice::ReadOnly))
      continue;
    const QString origin =
        QString::fromUtf8(file.readLine().trimmed()).mid(kOriginalPathCommentPrefix.size());
    result.push_back({file.fileName(), is_lesson_file(to_utf8(origin)) ? origin : file.fileName()});
  }
  return result;
}

void RecentLessons::add(const Lesson& lesson) const {
  const QFileInfo origin(to_qstring(lesson.path));
  if (origin.absolutePath() == folder_.absolutePath() || !folder_.mkpath(".")) return;
  for (const Entry& entry : entries()) {
    if (entry.path == origin.absoluteFilePath()) QFile::remove(entry.copy_path);
  }
  const QString name = QString::number(stable_hash(lesson.title + '\n' + lesson.author), 16);
  QString contents;
  try {
    contents = to_qstring(to_self_contained_yaml(lesson));
  } catch (const std::invalid_argument&) {
    contents = to_qstring(lesson.source_text);  // too large with images embedded, so omit them
  }
  QSaveFile file(folder_.filePath(name + ".yaml"));
  if (!file.open(QIODevice::WriteOnly)) return;
  file.write((kOriginalPathCommentPrefix + origin.absoluteFilePath().remove('\n') + "\n" + contents)
                 .toUtf8());
  file.commit();
}

}  // namespace nines::gui
