// Lays out a `report::Page` on a painted page. page_view.hpp shows the result on screen, and
// page_file.hpp saves it. Like the other renderers, this folder knows none of the product's
// subjects.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "gui/style/painted_page.hpp"
#include "studies/report/page/page.hpp"

namespace nines::gui {

/// What a screen has, and paper lacks.
struct PageControls {
  std::set<std::string> open_folds = {};
  std::function<void(const std::string& fold)> toggle_fold = {};
  std::function<void(const std::any& request)> send_request = {};
  std::function<void(const QString& command)> copy_command = {};
  std::function<void(const report::Chart&, const QRectF& box)> place_chart = {};
};

/// `controls` is null for paper, where all sections are open and below one another, and commands
/// take the place of buttons. `page` and `controls` must outlive `painted`. The buttons of actions
/// are named "action-1", "action-2" and so on.
void lay_out_blocks(PaintedPage& painted, const report::Page& page, const PageControls* controls,
                    double top = 0.0);
/// The top left corner and the width of an area on a `PaintedPage`.
struct PageColumn {
  double x = 0.0;
  double y = 0.0;
  double width = 0.0;
};

/// Adds one block, without charts or folds, to a page that is laid out otherwise. Its actions get
/// buttons if there is an `on_request`. Returns the y of the next block.
double lay_out_block(PaintedPage& painted, const report::Block& block, PageColumn column,
                     const std::function<void(const std::any&)>& on_request = {});
/// An `on_request` for requests that are a `std::function<void()>`.
void call_request(const std::any& request);

/// The room that a sign takes beside a line of body text.
inline constexpr double kSignWidth = 26.0;
/// Adds the sign of a good, warning or bad tone. Any other is a dashed ring: not known yet.
void add_sign(PaintedPage& painted, report::Tone tone, QPointF top_left);

QColor Theme::*tone_color(report::Tone tone);

}  // namespace nines::gui
