// The problems of a document, and their mends as these are found.
#pragma once

#include "gui/document/document.hpp"
#include "gui/editing/mends.hpp"
#include "gui/work/task.hpp"

namespace nines::gui {

class Problems final : public QObject {
  Q_OBJECT
 public:
  explicit Problems(Document& document);

  /// Without those that only say what has not been drawn yet.
  const std::vector<Diagnostic>& all() const { return all_; }
  bool is_busy() const { return task_.running(); }
  /// The words of its button; empty while its mend is looked for.
  QString button_of(std::size_t problem) const;
  /// One step of undo. A problem without a mend is shown in the text.
  void mend(std::size_t problem);

 Q_SIGNALS:
  void changed();
  void show_in_text(std::size_t problem);

 private:
  void find();

  Document& document_;
  Task task_;
  std::vector<Diagnostic> all_;
  std::vector<std::optional<Mend>> mends_;
};

}  // namespace nines::gui
