#include "gui/style/theme.hpp"

#include <cmath>

#include <QApplication>

#include "studies/playback/playback.hpp"

namespace nines::gui {
namespace {

struct TypeToken {
  int pixels;
  int line;
};
constexpr std::array<TypeToken, 6> kTypeTokens{
    // by TypeSize
    {{72, 80}, {28, 36}, {20, 28}, {16, 24}, {14, 20}, {12, 16}}};

double& chosen_scale() {
  static double scale = 1.0;
  return scale;
}

Theme made_theme(bool dark) {
  const auto pick = [dark](QRgb in_light, QRgb in_dark) {
    return QColor(dark ? in_dark : in_light);
  };
  Theme t;
  t.dark = dark;
  t.ground = pick(0xF3F5F7, 0x12171D);
  t.surface = pick(0xFFFFFF, 0x1B222A);
  t.place = pick(0xE6EAEE, 0x27303A);
  t.line = pick(0xCDD5DC, 0x3A4653);
  t.edge = pick(0x76838F, 0x8494A3);
  t.text = pick(0x17212B, 0xE9EEF3);
  t.faint = pick(0x53606D, 0xA9B5C1);
  t.accent = pick(0x0B5FC0, 0x7DB8FF);
  t.on_accent = pick(0xFFFFFF, 0x0E1A28);
  t.accent_ground = pick(0xE3EEFB, 0x1C3350);
  t.good = pick(0x00695C, 0x5CCBB8);
  t.warm = pick(0x6E4A00, 0xFFC95C);
  t.warm_ground = pick(0xFFE08F, 0x6B5010);
  t.bad = pick(0xB3202A, 0xFF9C94);
  t.on_bad = pick(0xFFFFFF, 0x33080A);
  t.away_ground = pick(0xC6CFD7, 0x495765);
  t.take = pick(0x5A3293, 0xD3BAFF);
  t.take_ground = pick(0xCDB8F5, 0x6A48A8);
  t.shares = {t.surface, pick(0xFFE3D1, 0x4A2A1C), pick(0xF9A877, 0xA34A1E),
              pick(0xB23A0A, 0xFFB38A)};
  t.on_shares = {t.text, t.text, pick(0x17212B, 0xFFFFFF), pick(0xFFFFFF, 0x2A0F04)};
  t.groups = {pick(0x0F6784, 0x86CDE8), pick(0x6B2562, 0xD58BCB), pick(0x62610C, 0xDAD67A),
              pick(0x44525F, 0xB9C6D2)};
  return t;
}

}  // namespace

QFont font_of(TypeSize size, Weight weight) {
  QFont font;
  // The digits of Noto Sans are equally wide, so that columns align.
  font.setFamilies({"Noto Sans", "Noto Sans CJK KR"});
  font.setPixelSize(kTypeTokens.at(static_cast<std::size_t>(size)).pixels);
  font.setBold(weight == Weight::bold || size <= TypeSize::heading);
  font.setHintingPreference(QFont::PreferNoHinting);  // a text grows evenly with the zoom
  return font;
}

QFont scaled_font(TypeSize size, Weight weight) {
  QFont font = font_of(size, weight);
  font.setPixelSize(scaled(font.pixelSize()));
  return font;
}

int line_height(TypeSize size) { return kTypeTokens.at(static_cast<std::size_t>(size)).line; }

void set_text_scale(double scale) {
  chosen_scale() = scale;
  QApplication::setFont(scaled_font(TypeSize::text));
}

int scaled(int pixels) { return static_cast<int>(std::lround(pixels * chosen_scale())); }

const Theme& light_theme() {
  static const Theme theme = made_theme(false);
  return theme;
}

const Theme& dark_theme() {
  static const Theme theme = made_theme(true);
  return theme;
}

QColor Theme::disabled() const { return dark ? edge.darker(115) : edge.lighter(122); }

QColor Theme::of(Role role) const {
  switch (role) {
    case Role::first:
      return accent;
    case Role::second:
      return shares[3];
    case Role::third:
      return good;
    case Role::fourth:
      return take;
    case Role::good:
      return good;
    case Role::bad:
      return bad;
    case Role::muted:
      return faint;
  }
  return text;
}

QColor Theme::of(Standing standing) const {
  switch (standing) {
    case Standing::up:
      return good;
    case Standing::absent:
      return line;
    case Standing::degraded:
      return shares[2];
    case Standing::waiting:
      return edge;
    case Standing::restarting:
      return accent;
    case Standing::masked:
      return take;
    case Standing::failed:
      return bad;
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
  set(t.surface,
      {QPalette::Window, QPalette::Base, QPalette::Button, QPalette::ToolTipBase, QPalette::Light});
  set(t.text, {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::ToolTipText});
  set(t.ground, {QPalette::AlternateBase});
  set(t.bad, {QPalette::BrightText});
  set(t.faint, {QPalette::PlaceholderText});
  set(t.accent, {QPalette::Highlight, QPalette::Link, QPalette::LinkVisited});
  set(t.on_accent, {QPalette::HighlightedText});
  set(t.place, {QPalette::Midlight});
  set(t.line, {QPalette::Mid, QPalette::Dark});
  set(t.edge, {QPalette::Shadow});
  for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText}) {
    p.setColor(QPalette::Disabled, role, t.disabled());
  }
  return p;
}

}  // namespace nines::gui
