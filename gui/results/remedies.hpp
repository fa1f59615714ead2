// Offers the remedies of a result's findings as buttons, and applies those that edit the design.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <QObject>

#include "gui/document/document.hpp"
#include "gui/results/redundancy_fix.hpp"
#include "gui/style/painted_page.hpp"
#include "studies/report/summary/remedy.hpp"

namespace nines::gui {

class Remedies final : public QObject {
  Q_OBJECT
 public:
  Remedies(Document& document, QWidget& dialog_parent);

  /// While disabled, no remedy has a button.
  void set_enabled(bool enabled) { is_enabled_ = enabled; }
  bool is_enabled() const { return is_enabled_; }
  /// Until another document is opened, offers no second copy of a component that runs on a host.
  /// An imported pod may hold data, which the review knows and the topology does not.
  void stop_doubling_guests() { doubles_guests_ = false; }

  /// Returns nullopt if the remedy cannot be applied to the design.
  std::optional<PaintedPage::Button> button_for(const report::Remedy& remedy);
  /// Whether a button says "Double lb" even if "Double it" would be clear.
  enum class Naming : unsigned char { if_several, always };
  /// Returns the buttons for the remedies of one finding.
  std::vector<PaintedPage::Button> buttons_for(const std::vector<report::Remedy>& remedies,
                                               Naming naming = Naming::if_several);

 Q_SIGNALS:
  /// Emitted after a remedy has changed the design, in one undo step.
  void design_edited(const nines::report::Remedy& remedy);
  /// Emitted for a remedy that is no edit, such as running longer.
  void requested(const nines::report::Remedy& remedy);
  void status_message(const QString& text);

 private:
  void apply(const report::Remedy& remedy);
  std::optional<RedundancyFix> fix_for(const report::Remedy& remedy);

  Document& document_;
  QWidget& dialog_parent_;
  bool is_enabled_ = true;
  bool doubles_guests_ = true;
  std::map<std::string, std::optional<RedundancyFix>> fix_by_name_;  ///< finding one tries edits
};

/// Returns "Double lb", or "Double it" if `name` is empty.
QString double_button_text(const std::string& name);
inline bool adds_redundancy(const report::Remedy& remedy) {
  return remedy.kind == report::Remedy::Kind::double_element ||
         remedy.kind == report::Remedy::Kind::add_member;
}
/// Returns "Doubled lb.", "dc-1 is no longer a single point of failure." or "Added another web-1."
QString redundancy_added_message(const report::Remedy& remedy);

/// Adds `buttons` in a row from `start`, wrapping at the edge of the page. Returns the bottom y.
double add_button_row(PaintedPage& page, QPointF start, std::vector<PaintedPage::Button> buttons);

}  // namespace nines::gui
