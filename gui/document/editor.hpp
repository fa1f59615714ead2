// The YAML text editor, with syntax highlighting, line numbers and problems shown at their line.
#pragma once

#include <QLabel>
#include <QPlainTextEdit>
#include <QSyntaxHighlighter>

#include "gui/document/document.hpp"
#include "gui/style/theme.hpp"

namespace nines::gui {

class YamlHighlighter;

class YamlEditor final : public QPlainTextEdit {
  Q_OBJECT
 public:
  explicit YamlEditor(Document& document, QWidget* parent = nullptr);

  /// Returns the 1-based numbers of the lines that have an error marker in the margin.
  std::vector<int> error_lines() const;
  /// Selects `span` and scrolls it into view.
  void select_span(SourceSpan span);
  /// Lets the user search the lines of the text, and selects the chosen one.
  void prompt_find();
  /// Moves the cursor to the problem that the strip below the text describes.
  void go_to_described_problem();
  /// Returns the width that shows the longest generated line without wrapping it.
  int preferred_width() const;
  void paint_margin(QPaintEvent* event);
  int margin_width() const;
  void show_margin_tooltip(QPoint position, QPoint global_pos);

 protected:
  bool event(QEvent* event) override;
  void paintEvent(QPaintEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  /// Rejects dropped files, so that the main window opens them instead.
  bool canInsertFromMimeData(const QMimeData* source) const override;

 private:
  struct ErrorMarker {
    int line = 0;  ///< 0-based
    int begin = 0;
    int end = 0;
    QString message;
    bool is_warning = false;
  };

  const ErrorMarker* marker_in_line(int line) const;
  /// Returns the problem in the cursor's line, or else the first one; null if there is none.
  const ErrorMarker* described_marker() const;
  void update_problem_strip_and_margins();
  QString raw_text() const;
  void sync_from_document();
  void underline_problems();
  int to_char_index(std::uint32_t byte_offset) const;
  void retranslate();

  Document& document_;
  QWidget* line_number_margin_;
  YamlHighlighter* highlighter_ = nullptr;
  QLabel* problem_strip_;
  std::vector<ErrorMarker> error_markers_;
  bool is_syncing_with_document_ = false;
};

}  // namespace nines::gui
