// Records painting as SVG, for the diagram. Qt's own module for this is not available everywhere.
#pragma once

#include <functional>
#include <string>

#include <QPainter>

namespace nines::gui {

/// Returns an SVG document of what `paint` draws. Texts stay texts. Clipping is ignored, and a
/// gradient or a pattern becomes a plain colour.
std::string painted_svg(QSize size, const QString& title,
                        const std::function<void(QPainter&)>& paint);

}  // namespace nines::gui
