// The Compare page: one design before and one after, and what each version gained and cost.
//
// Start here. comparison_view.hpp words the differences; what_if_menu.hpp offers alternatives.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "gui/compare/comparison_view.hpp"
#include "gui/style/painted_page.hpp"
#include "gui/style/retranslator.hpp"

namespace nines::gui {

/// A version of the open design, or an alternative to it.
struct DesignChoice {
  TranslatableText name;
  LazilyCompiledTopologyPtr topology;
  std::string yaml = {};  ///< empty if the user cannot keep it in place of the open design
  int id = 0;             ///< that of the version, or negative
  bool is_from_file = false;
};

class ComparePage final : public PaintedPageView {
  Q_OBJECT

 public:
  ComparePage(Document& document, History& history, Estimator& estimator);

  /// Compares a version with the current one; nullopt stands for the first.
  void compare_with_version(std::optional<int> version_id);
  /// Shows `alternative` as After, and the open design as Before. An edit discards it, because to
  /// keep it would undo that edit.
  void compare_with(DesignChoice alternative);
  void compare_with_file(const QString& path);
  /// Compares two designs that are not the open one, as a lesson does.
  void compare_pair(DesignChoice before, DesignChoice after);

  void set_controls_visible(bool visible);
  /// Returns null until both designs have figures.
  const Comparison* comparison() const { return comparison_ ? &*comparison_ : nullptr; }
  report::Page report_page() const;

 Q_SIGNALS:
  void status_message(const QString& text);
  /// Emitted when the figures of both designs are complete.
  void finished();

 protected:
  void showEvent(QShowEvent* event) override;
  void hideEvent(QHideEvent* event) override;
  void changeEvent(QEvent* event) override;

 private:
  struct Side {
    std::optional<int> chosen_id = {};  ///< nullopt: the first design, or the current one
    DesignChoice design = {};           ///< without a topology if there are no designs
    DesignFiguresPtr figures = {};
    std::shared_ptr<Diagram> diagram = {};
  };

  std::vector<DesignChoice> list_designs() const;
  int add_alternative(DesignChoice alternative);
  void update_designs();
  void update_figures();
  void update_text();
  void lay_out(PaintedPage& page);
  double add_heading(PaintedPage& page);
  double add_side(PaintedPage& page, Side& side, const QRectF& box);
  void show_menu_below(const char* button_name, QMenu* menu);
  void offer_designs(Side& side, const char* button_name);
  void offer_additions();
  void keep(const DesignChoice& design);

  Document& document_;
  History& history_;
  Estimator& estimator_;
  std::vector<DesignChoice> alternatives_;
  Side before_;
  Side after_;
  std::optional<Comparison> comparison_;
  ComparisonText text_;
  report::Table history_table_;
  bool has_controls_ = true;
};

}  // namespace nines::gui
