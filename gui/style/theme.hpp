// Design tokens: the colours of the light and dark themes, font sizes and spacing.
//
// This folder holds what all pages share. Start here, then read style.hpp (the widget style),
// painted_page.hpp (pages of text and bars) and formatting.hpp (numbers as text).
#pragma once

#include <array>

#include <QColor>
#include <QFont>
#include <QPalette>

#include "studies/report/page/chart.hpp"

namespace nines::gui {

using report::SeriesColor;

struct Theme {
  bool is_dark = false;
  QColor background;           ///< fills the start page and alternating table rows
  QColor panel_background;     ///< background of panels, the canvas and healthy components
  QColor failure_domain_fill;  ///< racks, zones and sites; also grid lines and hovered buttons
  QColor divider;              ///< decorative lines, such as those between rows
  QColor border;               ///< frames, arrows and neutral bars
  QColor text;
  QColor muted_text;
  QColor accent;
  QColor text_on_accent;
  QColor accent_fill;
  QColor good;
  QColor warning;
  QColor warning_fill;
  QColor bad;
  QColor text_on_bad;
  QColor maintenance_fill;
  QColor failover_border;
  QColor failover_fill;
  /// Colours for a share of the downtime: below 1 %, up to 10 %, up to 50 %, and above 50 %.
  std::array<QColor, 4> heat_scale;
  std::array<QColor, 4> text_on_heat_scale;
  std::array<QColor, 4> group_colors;

  QColor disabled_color() const;
  QColor color_of(SeriesColor color) const;
  QColor group_color(std::size_t index) const { return group_colors[index % group_colors.size()]; }
};

const Theme& light_theme();
const Theme& dark_theme();
/// Returns the light or the dark theme, whichever `palette` was made from.
const Theme& theme_of(const QPalette& palette);
QPalette palette_of(const Theme& theme);

enum class FontSize : unsigned char {
  display,   ///< the key figures of a result
  headline,  ///< the sentence at the top of a page
  heading,
  large,  ///< body text that is readable on a projector
  body,
  caption,  ///< the smallest size, for units and confidence intervals
};
enum class FontWeight : unsigned char { normal, bold };

/// Returns the font at a text scale of 100 %. `display`, `headline` and `heading` are always bold.
QFont unscaled_font(FontSize size, FontWeight weight = FontWeight::normal);
/// Returns the font at the user's text scale, for use in widgets.
QFont scaled_font(FontSize size, FontWeight weight = FontWeight::normal);
int line_height(FontSize size);

inline constexpr int kSpacing = 8;  ///< pixels; margins and gaps are multiples of half this value
inline constexpr int kCornerRadius = 4;
inline constexpr int kGroupCornerRadius = 8;
inline constexpr int kControlHeight = 32;

/// Sets the factor by which all fonts and lengths are scaled (1 is the normal size).
void set_text_scale(double scale);
/// Returns `pixels` multiplied by the user's text scale.
int scaled_px(int pixels);
inline double text_scale() { return scaled_px(100) / 100.0; }

}  // namespace nines::gui
