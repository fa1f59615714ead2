// Arranges the panels around the canvas and the lesson beside the pages, and sizes them to suit the
// window's width and text size.
#pragma once

#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>

#include "gui/lessons/lesson_panel.hpp"
#include "gui/live/live_strip.hpp"
#include "gui/window/design_views.hpp"

namespace nines::gui {

enum class BottomPanel : unsigned char { problems, outline };

class PanelLayout final : public QObject {
  Q_OBJECT
 public:
  PanelLayout(const QWidget& window, DesignViews& views, LiveStrip& strip,
              LessonPanel& lesson_panel, QWidget& pages);

  void show_side_tab(SideTab tab);
  void show_bottom_panel(BottomPanel panel);
  void close_bottom_panel();
  bool is_open(BottomPanel panel) const;
  /// Sets the splitter sizes. If the window is narrow for its text size, the palette shows only
  /// icons, and opening a bottom panel hides the side tabs. Break it has panels in place of both.
  void resize_panels();
  void on_window_resized();
  /// The strip gives way to presentations and Break it, and its cards to a low window or a panel.
  void update_strip();
  void retranslate();

  QSplitter& design_page;
  QSplitter& lesson_and_pages;
  /// Hides the side tabs, unless an exercise needs them. Takes effect in `resize_panels`.
  bool is_presenting = false;
  bool wants_strip = true;  ///< takes effect in `update_strip`

 Q_SIGNALS:
  void bottom_panel_changed();

 private:
  bool is_window_narrow() const;
  void update_break_it_panels();
  void widen_text_view_if_shown();

  const QWidget& window_;
  DesignViews& views_;
  LiveStrip& strip_;
  const LessonPanel& lesson_panel_;
  QTabWidget* side_tabs_ = new QTabWidget;
  QStackedWidget* bottom_panels_ = new QStackedWidget;
  QSplitter* canvas_and_bottom_panel_ = new QSplitter(Qt::Vertical);
  bool is_narrow_ = false;
  QList<int> widths_before_text_view_;  ///< empty unless the text view is widened
};

}  // namespace nines::gui
