// Shows a `report::Page` on screen. Start here.
#pragma once

#include <map>

#include "gui/pages/page_layout.hpp"

namespace nines::gui {

class ChartView;

/// Its context menu copies and saves the page.
class PageView final : public PaintedPageView {
  Q_OBJECT
 public:
  /// `on_request` receives the `Action::request` of a button that was clicked.
  explicit PageView(const QString& object_name,
                    std::function<void(const std::any&)> on_request = {});

  /// A page is already translated, so the owner shows a new one when the language changes. Folded
  /// sections stay open if their titles stay.
  void show_page(report::Page page);
  const report::Page& shown_page() const { return shown_; }
  /// Asks for a file, and saves the page there as PDF or HTML.
  void save_as();

  std::vector<std::string> input_paths;  ///< files that saving must not replace

 Q_SIGNALS:
  void status_message(const QString& text);

 protected:
  void contextMenuEvent(QContextMenuEvent* event) override;
  void scrollContentsBy(int dx, int dy) override;

 private:
  struct PlacedChart {
    ChartView* view = nullptr;
    QRectF box;  ///< empty while its section is folded
  };

  void lay_out_again();
  void place_chart_views();
  void copy_text(const QString& text);

  report::Page shown_{report::Language::english};
  PageControls controls_;
  std::map<const report::Chart*, PlacedChart> charts_;  ///< those of `shown_`
};

}  // namespace nines::gui
