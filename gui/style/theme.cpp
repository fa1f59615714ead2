#include "gui/style/theme.hpp"

#include <cmath>

#include <QApplication>

namespace nines::gui {
namespace {

struct FontSizeSpec {
  int pixel_size;
  int line_height;
};
constexpr std::array<FontSizeSpec, 6> kFontSizes{
    // {pixel size, line height}, indexed by `FontSize`
    {{48, 56}, {28, 36}, {20, 28}, {16, 24}, {14, 20}, {12, 16}}};

double& current_text_scale() {
  static double scale = 1.0;
  return scale;
}

Theme make_theme(bool dark) {
  const auto pick = [dark](QRgb light_rgb, QRgb dark_rgb) {
    return QColor(dark ? dark_rgb : light_rgb);
  };
  Theme t;
  t.is_dark = dark;
  t.background = pick(0xF3F5F7, 0x12171D);
  t.panel_background = pick(0xFFFFFF, 0x1B222A);
  t.failure_domain_fill = pick(0xE6EAEE, 0x27303A);
  t.divider = pick(0xCDD5DC, 0x3A4653);
  t.border = pick(0x76838F, 0x8494A3);
  t.text = pick(0x17212B, 0xE9EEF3);
  t.muted_text = pick(0x53606D, 0xA9B5C1);
  t.accent = pick(0x0B5FC0, 0x7DB8FF);
  t.text_on_accent = pick(0xFFFFFF, 0x0E1A28);
  t.accent_fill = pick(0xE3EEFB, 0x1C3350);
  t.good = pick(0x00695C, 0x5CCBB8);
  t.warning = pick(0x6E4A00, 0xFFC95C);
  t.warning_fill = pick(0xFFE08F, 0x6B5010);
  t.bad = pick(0xB3202A, 0xFF9C94);
  t.text_on_bad = pick(0xFFFFFF, 0x33080A);
  t.maintenance_fill = pick(0xC6CFD7, 0x495765);
  t.failover_border = pick(0x5A3293, 0xD3BAFF);
  t.failover_fill = pick(0xCDB8F5, 0x6A48A8);
  t.heat_scale = {t.panel_background, pick(0xFFE3D1, 0x4A2A1C), pick(0xF9A877, 0xA34A1E),
                  pick(0xB23A0A, 0xFFB38A)};
  t.text_on_heat_scale = {t.text, t.text, pick(0x17212B, 0xFFFFFF), pick(0xFFFFFF, 0x2A0F04)};
  t.group_colors = {pick(0x0F6784, 0x86CDE8), pick(0x6B2562, 0xD58BCB), pick(0x62610C, 0xDAD67A),
                    pick(0x44525F, 0xB9C6D2)};
  return t;
}

}  // namespace

QFont unscaled_font(FontSize size, FontWeight weight) {
  QFont font;
  // Noto Sans has digits of equal width, so columns of numbers align.
  // Windows has the last two.
  font.setFamilies({"Noto Sans", "Noto Sans CJK KR", "Segoe UI", "Malgun Gothic"});
  font.setPixelSize(kFontSizes.at(static_cast<std::size_t>(size)).pixel_size);
  font.setBold(weight == FontWeight::bold || size <= FontSize::heading);
  // Disable hinting, so that text width scales linearly with zoom.
  font.setHintingPreference(QFont::PreferNoHinting);
  return font;
}

QFont scaled_font(FontSize size, FontWeight weight) {
  QFont font = unscaled_font(size, weight);
  font.setPixelSize(scaled_px(font.pixelSize()));
  return font;
}

int line_height(FontSize size) { return kFontSizes.at(static_cast<std::size_t>(size)).line_height; }

void set_text_scale(double scale) {
  current_text_scale() = scale;
  QApplication::setFont(scaled_font(FontSize::body));
}

int scaled_px(int pixels) { return static_cast<int>(std::lround(pixels * current_text_scale())); }

const Theme& light_theme() {
  static const Theme theme = make_theme(false);
  return theme;
}

const Theme& dark_theme() {
  static const Theme theme = make_theme(true);
  return theme;
}

QColor Theme::disabled_color() const { return is_dark ? border.darker(115) : border.lighter(122); }

QColor Theme::color_of(SeriesColor color) const {
  switch (color) {
    case SeriesColor::first:
    case SeriesColor::high_share:
      return heat_scale[3];
    case SeriesColor::second:
      return group_colors[0];
    case SeriesColor::third:
      return good;
    case SeriesColor::fourth:
      return failover_border;
    case SeriesColor::good:
      return good;
    case SeriesColor::bad:
    case SeriesColor::medium_share:
      return heat_scale[2];
    case SeriesColor::low_share:
      return heat_scale[1];
    case SeriesColor::neutral:
    case SeriesColor::minor_share:
      return border;
    case SeriesColor::muted:
      return muted_text;
  }
  return text;
}

const Theme& theme_of(const QPalette& palette) {
  return palette.color(QPalette::Base).lightness() < 128 ? dark_theme() : light_theme();
}

QPalette palette_of(const Theme& t) {
  QPalette p;
  const auto set = [&p](const QColor& color, std::initializer_list<QPalette::ColorRole> roles) {
    for (const QPalette::ColorRole role : roles) p.setColor(role, color);
  };
  set(t.panel_background,
      {QPalette::Window, QPalette::Base, QPalette::Button, QPalette::ToolTipBase, QPalette::Light});
  set(t.text, {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::ToolTipText});
  set(t.background, {QPalette::AlternateBase});
  set(t.bad, {QPalette::BrightText});
  set(t.muted_text, {QPalette::PlaceholderText});
  set(t.accent, {QPalette::Highlight, QPalette::Link, QPalette::LinkVisited});
  set(t.text_on_accent, {QPalette::HighlightedText});
  set(t.failure_domain_fill, {QPalette::Midlight});
  set(t.divider, {QPalette::Mid, QPalette::Dark});
  set(t.border, {QPalette::Shadow});
  for (const auto color : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText}) {
    p.setColor(QPalette::Disabled, color, t.disabled_color());
  }
  return p;
}

}  // namespace nines::gui
