// What a topology of the library shows of itself before it is opened: title, purpose and a picture.
#pragma once

#include <QPixmap>
#include <QString>

#include "gui/style/theme.hpp"

namespace nines::gui {

/// What the comments at its head say, and its title.
struct LibraryText {
  QString title;
  QString about;
};
LibraryText library_text(const QString& name);

inline constexpr QSize kLibraryPicture{248, 152};
/// `size`: at a text size of 100 %.
QPixmap library_picture(const QString& name, const Theme& theme, QSize size = kLibraryPicture);

}  // namespace nines::gui
