// The document's errors or warnings, and the quick fixes that a background task finds for them.
#pragma once

#include "gui/document/relation_picker.hpp"
#include "gui/work/task.hpp"
#include "topologies/editing/operations/quick_fixes.hpp"

namespace nines::gui {

class Problems final : public QObject {
  Q_OBJECT
 public:
  Problems(Document& document, RelationPicker& picker);

  /// Returns the errors or warnings, omitting "missing section" while the design is still partial.
  const std::vector<Diagnostic>& diagnostics() const { return diagnostics_; }
  /// Returns the problem in words for the forms. The hint is "" if the fix button says it all.
  QString message(std::size_t problem_index) const;
  QString hint(std::size_t problem_index) const;
  bool is_searching_for_fixes() const { return fix_search_task_.is_running(); }
  /// Returns the label of a problem's fix button; empty while the search for fixes is running.
  QString fix_button_label(std::size_t problem_index) const;
  /// Asks where a part belongs, in a menu below `button`, or applies the quick fix as one undo
  /// command. Without either, asks to show the problem.
  void apply_fix(std::size_t problem_index, QWidget& button);

 Q_SIGNALS:
  void changed();
  void show_in_text_requested(std::size_t problem_index);
  void show_field_requested(const KeyPath& path);

 private:
  void refresh();
  const QuickFix* fix_of(std::size_t problem_index) const;
  /// Returns the relations that would solve the problem, unless its fix is evident.
  RelationChoices answers_to(std::size_t problem_index) const;
  QString label_of(const QuickFix& fix) const;
  void apply(const QuickFix& fix);
  /// Returns the path of the problem's value if a form can edit it, and otherwise an empty path.
  KeyPath field_path_of(std::size_t problem_index) const;

  Document& document_;
  RelationPicker& picker_;
  BackgroundTask fix_search_task_;
  std::vector<Diagnostic> diagnostics_;
  std::vector<std::optional<QuickFix>> fixes_;
  std::vector<RelationChoices> answers_;  ///< like `fixes_`, for the first problems only
};

}  // namespace nines::gui
