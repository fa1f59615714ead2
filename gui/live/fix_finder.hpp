// Reviews the open design in the background, as `nines review` does, and applies its fixes.
#pragma once

#include <QObject>
#include <memory>

#include "gui/document/document.hpp"
#include "gui/work/task.hpp"
#include "studies/report/review/fixes.hpp"

namespace nines::gui {

struct ReviewedDesign {
  ImportResult changes;
  Review review = {};
  report::RankedFixes english = {};
  report::RankedFixes korean = {};

  /// Returns those in the UI language.
  const report::RankedFixes& fixes() const;
};

class FixFinder final : public QObject {
  Q_OBJECT

 public:
  explicit FixFinder(Document& document);

  /// Does nothing if the design has errors, or has been or is being reviewed.
  void start();
  bool is_running() const { return task_.is_running(); }
  /// Returns the review of the design as it is now, or null. Any edit discards it.
  const std::shared_ptr<const ReviewedDesign>& result() const { return result_; }
  const QString& error() const { return error_; }

  /// Leaves the fixes to the Review page, until another document is opened: an imported pod may
  /// hold data, which the configuration tells and the topology does not.
  void leave_to_import_review() { is_imported_ = true; }
  bool is_left_to_import_review() const { return is_imported_; }

  /// `fix` must be one of `result`.
  std::string yaml_with(const report::Fix& fix) const;
  void apply(const report::Fix& fix);

 Q_SIGNALS:
  void changed();

 private:
  Document& document_;
  std::shared_ptr<const ReviewedDesign> result_;
  QString error_;
  bool is_imported_ = false;
  BackgroundTask task_;
};

/// Returns "Add web-4 in rack-b".
QString title_of(const report::Fix& fix);

}  // namespace nines::gui
