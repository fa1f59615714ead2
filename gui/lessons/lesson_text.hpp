// The Markdown of a lesson with its pictures and drawings: on the screen, in a file, on paper.
#pragma once

#include <QTextBrowser>

#include "studies/report/lesson/sheets.hpp"

class QPagedPaintDevice;

namespace nines::gui {

/// It loads no file, and follows no link but those to the web.
class LessonText final : public QTextBrowser {
  Q_OBJECT
 public:
  explicit LessonText(const QString& name);
  void show_sheet(const Lesson& lesson, cli::LessonSheet sheet);

 protected:
  void resizeEvent(QResizeEvent* event) override;

 private:
  void fill();

  cli::LessonSheet sheet_;
  std::map<std::string, std::string> pictures_;
  int width_ = 0;  ///< that the pictures fit into
};

void print_sheet(const Lesson& lesson, const cli::LessonSheet& sheet, QPagedPaintDevice& paper);
/// As one HTML file if the name ends so, else as PDF. Throws std::runtime_error.
void save_sheet(const Lesson& lesson, const cli::LessonSheet& sheet, const QString& path);

}  // namespace nines::gui
