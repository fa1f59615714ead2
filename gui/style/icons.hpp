// Loads the icons that scripts/render_icons.sh has rendered, and tints them in the theme's colours.
#pragma once

#include <QIcon>
#include <QPixmap>
#include <QString>

#include "gui/style/painted_page.hpp"

namespace nines::gui {

/// Returns gui/icons/`name`.png in `color`, at `size` logical pixels, sharp on every screen.
QPixmap icon_pixmap(const QString& name, const QColor& color, int size);
void add_icon(PaintedPage& page, const QString& name, const QRectF& box,
              QColor Theme::*color = &Theme::text);
QIcon themed_icon(const QString& name, const Theme& theme);

}  // namespace nines::gui
