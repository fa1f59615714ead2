// Formats trace lines and component statuses in the current UI language.
#pragma once

#include <QString>

#include "studies/teaching/playback/playback.hpp"

namespace nines::gui {

QString format_trace_line(const TraceLine& line);
QString status_name(ComponentStatus status);

}  // namespace nines::gui
