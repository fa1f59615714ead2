// Offers the remedies of a result's findings as buttons, and applies those that edit the design.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <QObject>

#include "gui/document/document.hpp"
#include "gui/style/painted_page.hpp"
#include "studies/report/summary/remedy.hpp"

namespace nines::gui {

class Remedies final : public QObject {
  Q_OBJECT
 public:
  Remedies(Document& document, QWidget& dialog_parent)
      : document_(document), dialog_parent_(dialog_parent) {}

  /// While disabled, no remedy has a button.
  void set_enabled(bool enabled) { is_enabled_ = enabled; }
  bool is_enabled() const { return is_enabled_; }

  /// Returns nullopt while disabled.
  std::optional<PaintedPage::Button> button_for(const report::Remedy& remedy);
  /// Returns the buttons for the remedies of one finding.
  std::vector<PaintedPage::Button> buttons_for(const std::vector<report::Remedy>& remedies);

 Q_SIGNALS:
  /// Emitted for a remedy that is no edit, such as running longer.
  void requested(const nines::report::Remedy& remedy);

 private:
  void apply(const report::Remedy& remedy);

  Document& document_;
  QWidget& dialog_parent_;
  bool is_enabled_ = true;
};

/// Adds `buttons` in a row from `start`, wrapping at the edge of the page. Returns the bottom y.
double add_button_row(PaintedPage& page, QPointF start, std::vector<PaintedPage::Button> buttons);

}  // namespace nines::gui
