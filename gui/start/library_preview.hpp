// Previews of the topologies in the library: title, description and thumbnail.
#pragma once

#include <QPixmap>
#include <QString>

#include "gui/style/theme.hpp"

namespace nines::gui {

/// A library topology's title, and the description from the comments at the top of its file.
struct LibraryTopologyDescription {
  QString title;
  QString description;
};
LibraryTopologyDescription read_library_description(const QString& name);

inline constexpr QSize kThumbnailSize{248, 152};
/// `size` is in pixels at a text scale of 100 %.
QPixmap render_library_thumbnail(const QString& name, const Theme& theme,
                                 QSize size = kThumbnailSize);

}  // namespace nines::gui
