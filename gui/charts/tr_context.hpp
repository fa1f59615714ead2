// The Qt translation context for the texts of charts: `Charts::tr`.
#pragma once

#include <QCoreApplication>

namespace nines::gui {

struct Charts {
  Q_DECLARE_TR_FUNCTIONS(Charts)
};

}  // namespace nines::gui
