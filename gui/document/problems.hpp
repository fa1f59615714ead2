// The document's errors or warnings, and the quick fixes that a background task finds for them.
#pragma once

#include "gui/document/document.hpp"
#include "gui/editing/quick_fixes.hpp"
#include "gui/work/task.hpp"

namespace nines::gui {

class Problems final : public QObject {
  Q_OBJECT
 public:
  explicit Problems(Document& document);

  /// Returns the errors or warnings, omitting "missing section" while the design is still partial.
  const std::vector<Diagnostic>& diagnostics() const { return diagnostics_; }
  bool is_searching_for_fixes() const { return fix_search_task_.is_running(); }
  /// Returns the label of a problem's fix button; empty while the search for fixes is running.
  QString fix_button_label(std::size_t problem_index) const;
  /// Applies the quick fix as one undo command. Without a fix, emits `show_in_text_requested`.
  void apply_fix(std::size_t problem_index);

 Q_SIGNALS:
  void changed();
  void show_in_text_requested(std::size_t problem_index);

 private:
  void refresh();

  Document& document_;
  BackgroundTask fix_search_task_;
  std::vector<Diagnostic> diagnostics_;
  std::vector<std::optional<QuickFix>> fixes_;
};

}  // namespace nines::gui
