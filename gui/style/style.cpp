#include "gui/style/style.hpp"

#include <algorithm>

#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QLineEdit>
#include <QPainter>
#include <QPointer>
#include <QProxyStyle>
#include <QStyleOption>

#include "gui/style/signs.hpp"

namespace nines::gui {
namespace {

constexpr const char* kRoleProperty = "role";
constexpr int kTabHeight = 44;

ButtonRole role_of(const QWidget* widget) {
  return static_cast<ButtonRole>(widget == nullptr ? 0 : widget->property(kRoleProperty).toInt());
}

bool has(const QStyleOption& option, QStyle::StateFlag flag) { return option.state.testFlag(flag); }

bool has_keyboard(const QStyleOption& option) {
  return has(option, QStyle::State_HasFocus) && has(option, QStyle::State_KeyboardFocusChange);
}

/// An invalid colour is left out.
void paint_box(QPainter& painter, const QRectF& box, const QColor& ground, const QColor& frame,
               double width = 1.0) {
  painter.save();
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(frame.isValid() ? QPen(frame, width) : QPen(Qt::NoPen));
  painter.setBrush(ground.isValid() ? QBrush(ground) : QBrush());
  const double in = width / 2;
  painter.drawRoundedRect(box.adjusted(in, in, -in, -in), scaled(kCorner), scaled(kCorner));
  painter.restore();
}

void paint_field(QPainter& painter, const QStyleOption& option) {
  const Theme& t = theme_of(option.palette);
  const bool focus = has(option, QStyle::State_HasFocus);
  const QColor frame = focus ? t.accent : has(option, QStyle::State_Enabled) ? t.edge : t.line;
  paint_box(painter, option.rect, t.surface, frame, focus ? 2.0 : 1.0);
}

void paint_small_sign(QPainter& painter, Sign sign, QPointF middle, const QColor& color) {
  painter.save();
  painter.setRenderHint(QPainter::Antialiasing);
  QRectF box(0, 0, scaled(12), scaled(12));
  box.moveCenter(middle);
  paint_sign(painter, sign, box, color);
  painter.restore();
}

void paint_button(QPainter& painter, const QStyleOption& option, ButtonRole role) {
  const Theme& t = theme_of(option.palette);
  const bool enabled = has(option, QStyle::State_Enabled);
  const bool on = has(option, QStyle::State_On) || has(option, QStyle::State_Sunken);
  const bool over = enabled && has(option, QStyle::State_MouseOver);
  const QColor touched = on ? t.accent_ground : over ? t.place : QColor();
  if (role == ButtonRole::main && enabled) {
    paint_box(painter, option.rect, over || on ? t.accent.darker(115) : t.accent, {});
  } else if (role >= ButtonRole::link) {
    paint_box(painter, option.rect, touched, {});
  } else {
    const QColor frame = !enabled ? t.line : role == ButtonRole::outline ? t.accent : t.edge;
    paint_box(painter, option.rect, touched.isValid() ? touched : t.surface, frame);
  }
  const QRect& r = option.rect;
  if (role == ButtonRole::toggle && has(option, QStyle::State_On))
    painter.fillRect(r.left(), r.bottom() - 1, r.width(), 2, t.accent);
  if (has_keyboard(option))
    paint_box(painter, r, {}, role == ButtonRole::main ? t.text : t.accent, 2.0);
}

void paint_choice(QPainter& painter, const QStyleOption& option, bool round) {
  const Theme& t = theme_of(option.palette);
  const bool on = has(option, QStyle::State_On);
  const QColor color = !has(option, QStyle::State_Enabled) ? t.disabled() : on ? t.accent : t.edge;
  const QRectF box = QRectF(option.rect).adjusted(1, 1, -1, -1);
  if (!round) {
    paint_box(painter, box, on ? color : t.surface, color, 1.5);
    if (on) paint_small_sign(painter, Sign::met, box.center(), t.on_accent);
    return;
  }
  painter.save();
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(QPen(color, 1.5));
  painter.setBrush(t.surface);
  painter.drawEllipse(box);
  painter.setBrush(color);
  if (on) painter.drawEllipse(box.center(), box.width() / 5, box.width() / 5);
  painter.restore();
}

void paint_tab(QPainter& painter, const QStyleOptionTab& tab) {
  const Theme& t = theme_of(tab.palette);
  const bool chosen = has(tab, QStyle::State_Selected);
  painter.save();
  QFont font = painter.font();
  font.setBold(chosen);
  painter.setFont(font);
  painter.setPen(chosen || has(tab, QStyle::State_MouseOver) ? t.text : t.faint);
  painter.drawText(tab.rect, Qt::AlignCenter | Qt::TextShowMnemonic, tab.text);
  const QRect under = tab.rect.adjusted(scaled(kSpace), 0, -scaled(kSpace), 0);
  if (chosen) painter.fillRect(under.left(), under.bottom() - 1, under.width(), 2, t.accent);
  if (chosen && has_keyboard(tab))
    paint_box(painter, tab.rect.adjusted(2, 4, -2, -4), {}, t.accent, 2.0);
  painter.restore();
}

class FlatStyle final : public QProxyStyle {
 public:
  FlatStyle() : QProxyStyle("Fusion") {}

  void drawPrimitive(PrimitiveElement what, const QStyleOption* option, QPainter* painter,
                     const QWidget* widget) const override {
    const Theme& t = theme_of(option->palette);
    const QRect& r = option->rect;
    switch (what) {
      case PE_PanelButtonCommand:
        return paint_button(*painter, *option, role_of(widget));
      case PE_PanelButtonTool:
        return paint_button(*painter, *option, ButtonRole::link);
      case PE_IndicatorRadioButton:
      case PE_IndicatorCheckBox:
        return paint_choice(*painter, *option, what == PE_IndicatorRadioButton);
      case PE_FrameLineEdit:
        return paint_field(*painter, *option);
      case PE_Frame:
        return paint_box(*painter, r, {}, t.line);
      case PE_FrameTabBarBase:
        return painter->fillRect(r.left(), r.bottom(), r.width(), 1, t.line);
      case PE_PanelStatusBar:
        return painter->fillRect(r.left(), r.top(), r.width(), 1, t.line);
      case PE_FrameFocusRect:
        if (qobject_cast<const QPushButton*>(widget) != nullptr) return;  // it has a ring
        break;
      default:
        break;
    }
    QProxyStyle::drawPrimitive(what, option, painter, widget);
  }

  void drawControl(ControlElement what, const QStyleOption* option, QPainter* painter,
                   const QWidget* widget) const override {
    const Theme& t = theme_of(option->palette);
    const QRect& r = option->rect;
    switch (what) {
      case CE_PushButtonLabel:
        return paint_label(*qstyleoption_cast<const QStyleOptionButton*>(option), *painter, widget);
      case CE_TabBarTab:
        return paint_tab(*painter, *qstyleoption_cast<const QStyleOptionTab*>(option));
      case CE_HeaderSection:
      case CE_HeaderEmptyArea:
        painter->fillRect(r, t.surface);
        return painter->fillRect(r.left(), r.bottom(), r.width(), 1, t.line);
      case CE_Splitter:
        return painter->fillRect(r, t.line);
      case CE_MenuBarEmptyArea:
        return painter->fillRect(r, t.surface);
      case CE_MenuBarItem: {
        const bool chosen = has(*option, State_Selected);
        painter->fillRect(r, chosen ? t.accent_ground : t.surface);
        return drawItemText(painter, r, Qt::AlignCenter | Qt::TextShowMnemonic, option->palette,
                            true, qstyleoption_cast<const QStyleOptionMenuItem*>(option)->text,
                            QPalette::Text);
      }
      case CE_ProgressBarGroove:
        return painter->fillRect(r, t.line);
      case CE_ProgressBarContents: {
        const auto& bar = *qstyleoption_cast<const QStyleOptionProgressBar*>(option);
        const int done = r.width() * std::max(0, bar.progress) / std::max(1, bar.maximum);
        return painter->fillRect(r.left(), r.top(), done, r.height(), t.accent);
      }
      default:
        QProxyStyle::drawControl(what, option, painter, widget);
    }
  }

  void drawComplexControl(ComplexControl what, const QStyleOptionComplex* option, QPainter* painter,
                          const QWidget* widget) const override {
    const Theme& t = theme_of(option->palette);
    if (what == CC_ComboBox) {
      paint_field(*painter, *option);
      const QRectF arrow = subControlRect(what, option, SC_ComboBoxArrow, widget);
      return paint_small_sign(*painter, Sign::open, arrow.center() - QPointF(scaled(4), 0),
                              t.faint);
    }
    if (what == CC_Slider) {
      const QRect& r = option->rect;
      painter->fillRect(r.left(), r.center().y(), r.width(), 2, t.edge);
      return paint_box(*painter, subControlRect(what, option, SC_SliderHandle, widget), t.accent,
                       has_keyboard(*option) ? t.text : QColor(), 2.0);
    }
    if (what == CC_SpinBox) return paint_field(*painter, *option);
    if (what != CC_ScrollBar) return QProxyStyle::drawComplexControl(what, option, painter, widget);
    painter->fillRect(option->rect, t.surface);
    paint_box(*painter,
              subControlRect(what, option, SC_ScrollBarSlider, widget).adjusted(3, 3, -3, -3),
              has(*option, State_MouseOver) ? t.edge : t.away_ground, {});
  }

  QSize sizeFromContents(ContentsType what, const QStyleOption* option, const QSize& contents,
                         const QWidget* widget) const override {
    const QSize usual = QProxyStyle::sizeFromContents(what, option, contents, widget);
    const int height = std::max(contents.height(), scaled(kControlHeight));
    switch (what) {
      case CT_PushButton: {
        const ButtonRole role = role_of(widget);
        const int bolder =
            role == ButtonRole::link || role == ButtonRole::usual ? 0 : contents.width() / 12;
        if (role == ButtonRole::quiet) return {contents.width() + scaled(kSpace), scaled(24)};
        return {contents.width() + bolder + scaled(role == ButtonRole::link ? 16 : 24), height};
      }
      case CT_LineEdit:
      case CT_ComboBox:
      case CT_SpinBox:
        return {usual.width() + scaled(kSpace), height};
      case CT_TabBarTab: {  // as wide as its bold text, so that nothing jumps
        QFont bold = widget->font();
        bold.setBold(true);
        const QString& words = qstyleoption_cast<const QStyleOptionTab*>(option)->text;
        return {QFontMetrics(bold).horizontalAdvance(words) + 4 * kSpace,
                std::max(contents.height(), scaled(kControlHeight) + kTabHeight - kControlHeight)};
      }
      default:
        return usual;
    }
  }

  int pixelMetric(PixelMetric what, const QStyleOption* option,
                  const QWidget* widget) const override {
    switch (what) {
      case PM_SplitterWidth:
        return 1;
      case PM_ButtonShiftHorizontal:
      case PM_ButtonShiftVertical:
      case PM_MenuButtonIndicator:
        return 0;
      case PM_ButtonIconSize:
      case PM_SmallIconSize:
      case PM_ExclusiveIndicatorWidth:
      case PM_ExclusiveIndicatorHeight:
      case PM_IndicatorWidth:
      case PM_IndicatorHeight:
        return scaled(18);
      case PM_MenuBarHMargin:
        return kSpace;
      default:
        return QProxyStyle::pixelMetric(what, option, widget);
    }
  }

  int styleHint(StyleHint what, const QStyleOption* option, const QWidget* widget,
                QStyleHintReturn* more) const override {
    if (what == SH_DialogButtonBox_ButtonsHaveIcons || what == SH_EtchDisabledText) return 0;
    return QProxyStyle::styleHint(what, option, widget, more);
  }

  QIcon standardIcon(StandardPixmap what, const QStyleOption* option,
                     const QWidget* widget) const override {
    const bool is_of_message = what >= SP_MessageBoxInformation && what <= SP_MessageBoxQuestion;
    return is_of_message ? QIcon() : QProxyStyle::standardIcon(what, option, widget);
  }

  using QProxyStyle::polish;
  void polish(QWidget* widget) override {
    QProxyStyle::polish(widget);
    if (auto* number = qobject_cast<QAbstractSpinBox*>(widget))
      number->setButtonSymbols(QAbstractSpinBox::NoButtons);
    auto* const line = qobject_cast<QLineEdit*>(widget);
    if (line != nullptr) line->setTextMargins(kSpace / 2, 0, 0, 0);
  }

 private:
  void paint_label(QStyleOptionButton button, QPainter& painter, const QWidget* widget) const {
    const Theme& t = theme_of(button.palette);
    const ButtonRole role = role_of(widget);
    const bool accented = role == ButtonRole::outline || role == ButtonRole::link;
    if (has(button, State_Enabled)) {
      button.palette.setColor(QPalette::ButtonText, role == ButtonRole::main    ? t.on_accent
                                                    : accented                  ? t.accent
                                                    : role == ButtonRole::quiet ? t.faint
                                                                                : t.text);
    }
    painter.save();
    QFont font = painter.font();
    font.setBold(role == ButtonRole::main || role == ButtonRole::outline ||
                 (role == ButtonRole::toggle && has(button, State_On)));
    painter.setFont(font);
    button.fontMetrics = QFontMetrics(font);
    button.features &= ~QStyleOptionButton::HasMenu;
    QProxyStyle::drawControl(CE_PushButtonLabel, &button, &painter, widget);
    painter.restore();
  }
};

}  // namespace

void use_style() {
  if (dynamic_cast<FlatStyle*>(QApplication::style()) == nullptr)
    QApplication::setStyle(new FlatStyle);
}

QPushButton* make_button(ButtonRole role, const QString& name) {
  auto* button = new QPushButton;
  button->setObjectName(name);
  button->setCheckable(role == ButtonRole::toggle);
  set_role(*button, role);
  return button;
}

void set_role(QPushButton& button, ButtonRole role) {
  button.setProperty(kRoleProperty, static_cast<int>(role));
  button.setText(button.text() + " ");  // a button keeps its size until its text changes
  button.setText(button.text().chopped(1));
}

Caption::Caption(TypeSize size, Weight weight, QColor Theme::*color)
    : size_(size), weight_(weight), color_(color) {
  setTextFormat(Qt::PlainText);
  set_color(color);
}

void Caption::set_color(QColor Theme::*color) {
  color_ = color;
  const QFont wanted = scaled_font(size_, weight_);
  if (font().pixelSize() != wanted.pixelSize() || font().bold() != wanted.bold()) setFont(wanted);
  QPalette colors;
  colors.setColor(QPalette::WindowText, theme_of(QApplication::palette()).*color_);
  setPalette(colors);
}

bool Caption::event(QEvent* event) {
  if (event->type() == QEvent::FontChange) set_color(color_);
  return QLabel::event(event);
}

void tell_of_new_look(QWidget& window) {
  QList<QPointer<QWidget>> all{&window};  // a widget may make its children anew
  for (QWidget* const widget : window.findChildren<QWidget*>()) all << widget;
  for (const QPointer<QWidget>& widget : all) {
    QEvent change(QEvent::FontChange);
    if (widget) QApplication::sendEvent(widget, &change);
    QEvent restyle(QEvent::StyleChange);  // else it keeps its least size
    if (qobject_cast<QComboBox*>(widget) != nullptr) QApplication::sendEvent(widget, &restyle);
  }
}

}  // namespace nines::gui
