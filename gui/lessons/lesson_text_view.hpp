// Renders a lesson's Markdown with its images and diagrams: on screen, to a file or on paper.
#pragma once

#include <QTextBrowser>

#include "studies/report/format/output_file.hpp"
#include "studies/report/lesson/sheets.hpp"

class QPagedPaintDevice;

namespace nines::gui {

/// Shows a lesson's Markdown. It never loads local files, and opens only http and https links.
class LessonTextView final : public QTextBrowser {
  Q_OBJECT
 public:
  explicit LessonTextView(const QString& object_name);
  void show_sheet(const Lesson& lesson, report::LessonSheet sheet);
  /// Shows as much as fits of the text that follows `opening_markdown`, from its first line.
  void scroll_past(const std::string& opening_markdown);

 protected:
  void resizeEvent(QResizeEvent* event) override;

 private:
  void rebuild_document();

  report::LessonSheet sheet_;
  std::map<std::string, std::string> data_url_by_image_name_;
  int width_at_last_layout_ = 0;  ///< widget width for which the images were last scaled
};

void print_lesson_sheet(const Lesson& lesson, const report::LessonSheet& sheet,
                        QPagedPaintDevice& device);
/// Saves `sheet` as a single HTML file if `path` ends in .html, else as PDF. Throws on failure.
void save_lesson_sheet(const Lesson& lesson, const report::LessonSheet& sheet, const QString& path,
                       report::OutputKind kind);
report::OutputKind with_format_of_sheet(report::OutputKind kind, const QString& path);

}  // namespace nines::gui
