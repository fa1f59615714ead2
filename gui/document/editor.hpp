// The YAML text editor, with syntax highlighting, line numbers and underlined errors.
#pragma once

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
  void paint_margin(QPaintEvent* event);
  int margin_width() const;
  void show_margin_tooltip(QPoint position, QPoint global_pos);

 protected:
  bool event(QEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  /// Rejects dropped files, so that the main window opens them instead.
  bool canInsertFromMimeData(const QMimeData* source) const override;

 private:
  QString raw_text() const;
  void sync_from_document();
  void underline_problems();
  int to_char_index(std::uint32_t byte_offset) const;
  void retranslate();

  Document& document_;
  QWidget* line_number_margin_;
  YamlHighlighter* highlighter_;
  struct ErrorMarker {
    int line = 0;  ///< 0-based
    int begin = 0;
    int end = 0;
    QString message;
  };
  std::vector<ErrorMarker> error_markers_;
  bool is_syncing_with_document_ = false;
};

}  // namespace nines::gui
