// The style of the controls: Fusion, flat, with the tokens of the theme.
#pragma once

#include <QLabel>
#include <QPushButton>

#include "gui/style/theme.hpp"

namespace nines::gui {

/// Gives the application this style, unless it has it.
void use_style();

enum class ButtonRole : unsigned char {
  usual,
  main,     ///< the one filled button of a screen
  outline,  ///< in the accent: the next step
  link,     ///< words in the accent, without a frame
  toggle,   ///< one of a switch; it has a ground while it is checked
  quiet,    ///< small and without a frame: in the status bar
};
QPushButton* make_button(ButtonRole role, const QString& name = {});
void set_role(QPushButton& button, ButtonRole role);

/// A label whose type and colour follow the size of text and the theme. Its text is plain.
class Caption final : public QLabel {
 public:
  explicit Caption(TypeSize size, Weight weight = Weight::usual,
                   QColor Theme::*color = &Theme::text);
  void set_color(QColor Theme::*color);

 protected:
  bool event(QEvent* event) override;

 private:
  TypeSize size_;
  Weight weight_;
  QColor Theme::*color_;
};

/// Tells each widget that the size of text or the theme is another: by a FontChange.
void tell_of_new_look(QWidget& window);

}  // namespace nines::gui
