// Loads the project's SVG icons and tints them with the theme's colours.
#pragma once

#include <QIcon>
#include <QPixmap>
#include <QString>

#include "gui/style/painted_page.hpp"

namespace nines::gui {

/// Renders gui/icons/`name`.svg in `color`, at `size` logical pixels and a pixel ratio of 2.
QPixmap icon_pixmap(const QString& name, const QColor& color, int size);
void add_icon(PaintedPage& page, const QString& name, const QRectF& box,
              QColor Theme::*color = &Theme::text);
QIcon themed_icon(const QString& name, const Theme& theme);

}  // namespace nines::gui
