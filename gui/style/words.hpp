// Figures as people write them, in the language of the program.
#pragma once

#include <string>

#include <QString>

#include "engine/statistics/interval.hpp"
#include "gui/style/value_kinds.hpp"

namespace nines::gui {

/// Texts to and from the floors below, which know no Qt.
inline QString text(const std::string& utf8) { return QString::fromStdString(utf8); }
inline std::string utf8(const QString& text) { return text.toStdString(); }
/// Translates a sentence of a declaration, or a message that the lower floors have put together.
QString told(const std::string& sentence);

/// "2 h 31 min", "41 s", "3.2 ms": two units at most.
QString duration(double seconds);
/// To three significant digits, with thousands parted.
QString number(double value);
/// A count, all of its digits, thousands parted.
QString whole(double value);
/// "99.9712 %", with as many decimals as tell it from 100 %.
QString percent(double share);
/// "99.9712 % ± 0.0021"; a bound where there is no more.
QString percent(const Estimate& share);
/// "35 %", "<1 %": never "0 %" or "100 %" of what is not.
QString share_text(double share);
/// "3.69 to 3.71"
QString range_text(const QString& low, const QString& high);
bool speaks_korean();
/// "3.48"; "> 5.2" where no downtime was seen.
QString nines_text(const Estimate& nines);
/// For a tick or a tooltip.
QString quantity(double value, Quantity quantity);
/// "rack-a power" of "domain:rack-a/power".
QString plain_name(const std::string& name);
/// Day and time of day since the start, which is a Monday, 00:00.
QString clock(double t_s);
/// The same to a tenth of a second, for lists.
QString short_clock(double t_s);

}  // namespace nines::gui
