#include "gui/style/formatting.hpp"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>
#include <QLocale>

#include "gui/style/phrases.hpp"
#include "studies/report/format/localiser.hpp"

namespace nines::gui {
namespace {

struct DurationUnit {
  double seconds;
  const char* name;
};
constexpr DurationUnit kDurationUnits[] = {
    {365 * 86400.0, QT_TRANSLATE_NOOP("Units", "y")}, {86400.0, QT_TRANSLATE_NOOP("Units", "d")},
    {3600.0, QT_TRANSLATE_NOOP("Units", "h")},        {60.0, QT_TRANSLATE_NOOP("Units", "min")},
    {1.0, QT_TRANSLATE_NOOP("Units", "s")},
};

QString append_unit(const QString& value, const char* unit) {
  //: a number and its unit
  return QCoreApplication::translate("Units", "%1 %2")
      .arg(value, QCoreApplication::translate("Units", unit))
      .replace(' ', QChar(0x00A0));
}

QString append_percent_sign(const QString& value) {
  return QCoreApplication::translate("Units", "%1 %").arg(value);
}

QLocale number_locale() {
  QLocale locale(QLocale::C);
  locale.setNumberOptions(QLocale::DefaultNumberOptions);
  return locale;
}

QString format_three_significant_digits(double value) {
  if (value == 0) return QStringLiteral("0");
  const int decimals =
      std::clamp(2 - static_cast<int>(std::floor(std::log10(std::abs(value)))), 0, 12);
  QString text = QString::number(value, 'f', decimals);
  if (text.contains('.')) {
    while (text.endsWith('0')) text.chop(1);
    if (text.endsWith('.')) text.chop(1);
  }
  return text;
}

}  // namespace

QString format_duration(double seconds) {
  if (std::isinf(seconds)) return QCoreApplication::translate("Units", "never");
  if (seconds < 0) return QStringLiteral("−") + format_duration(-seconds);
  if (seconds == 0) return append_unit(QStringLiteral("0"), kDurationUnits[4].name);
  if (seconds < 1e-9)
    return append_unit(QStringLiteral("<0.001"), QT_TRANSLATE_NOOP("Units", "µs"));
  if (seconds < 0.9995e-3) {
    return append_unit(format_three_significant_digits(seconds * 1e6),
                       QT_TRANSLATE_NOOP("Units", "µs"));
  }
  if (seconds < 0.9995) {
    return append_unit(format_three_significant_digits(seconds * 1e3),
                       QT_TRANSLATE_NOOP("Units", "ms"));
  }
  if (seconds < 59.95)
    return append_unit(format_three_significant_digits(seconds), kDurationUnits[4].name);
  std::size_t i = 0;
  while (i < 3 && seconds < kDurationUnits[i].seconds) ++i;
  // Round to the minor unit first, because the rounding may carry into the major unit.
  const double minor_unit_s = kDurationUnits[i + 1].seconds;
  const double minor_total = std::round(seconds / minor_unit_s);
  if (i > 0 && minor_total * minor_unit_s >= kDurationUnits[i - 1].seconds)
    return format_duration(minor_total * minor_unit_s);
  const double minor_per_major = kDurationUnits[i].seconds / minor_unit_s;
  const double major_count = std::floor(minor_total / minor_per_major);
  const double minor_count = minor_total - major_count * minor_per_major;
  QString major_text =
      append_unit(number_locale().toString(major_count, 'f', 0), kDurationUnits[i].name);
  if (minor_count < 0.5 || major_count >= 100) return major_text;
  return major_text + QChar(0x00A0) +
         append_unit(QString::number(minor_count, 'f', 0), kDurationUnits[i + 1].name);
}

QString format_number(double value) {
  if (std::isinf(value)) return value > 0 ? QStringLiteral("∞") : QStringLiteral("−∞");
  if (std::isnan(value)) return QStringLiteral("–");
  if (value != 0 && std::abs(value) < 1e-9) return QStringLiteral("<0.000000001");
  if (std::abs(value) >= 1000) {
    return number_locale().toString(std::round(value), 'f', 0).replace('-', QChar(0x2212));
  }
  return format_three_significant_digits(value).replace('-', QChar(0x2212));
}

QString format_rounded_integer(double value) {
  return number_locale().toString(std::round(value), 'f', 0);
}

QString format_percent(double fraction) {
  const double distance_to_limit = std::min(fraction, 1.0 - fraction);
  const int decimals =
      distance_to_limit <= 0
          ? 0
          : std::clamp(static_cast<int>(std::ceil(-std::log10(distance_to_limit))) + 1, 1, 10);
  return append_percent_sign(QString::number(100.0 * fraction, 'f', decimals));
}

QString format_percent(const Estimate& fraction) {
  const double half_width = 100.0 * 0.5 * (fraction.high - fraction.low);
  if (!std::isfinite(half_width) || half_width <= 0) return format_percent(fraction.value);
  const int decimals = std::clamp(static_cast<int>(std::ceil(-std::log10(half_width))) + 1, 1, 10);
  const auto format_digits = [&](double value) {
    return QString::number(100.0 * std::min(1.0, value), 'f', decimals);
  };
  // A confidence interval that reaches 100 % is asymmetric, so print both bounds instead of ±.
  if (100.0 * fraction.value + half_width >= 100.0) {
    return QStringLiteral("%1 (%2)").arg(
        append_percent_sign(format_digits(fraction.value)),
        format_range(format_digits(fraction.low), format_digits(fraction.high)));
  }
  return append_percent_sign(format_digits(fraction.value)) + " ± " +
         QString::number(half_width, 'f', decimals);
}

QString format_whole_percent(double fraction) {
  const double rounded_percent = std::round(100.0 * fraction);
  return append_percent_sign(fraction > 0 && fraction < 0.01 ? QStringLiteral("<1")
                             : fraction < 1 && rounded_percent == 100
                                 ? QStringLiteral(">99")
                                 : QString::number(rounded_percent));
}

QString format_range(const QString& low, const QString& high) {
  return low == high ? low : QCoreApplication::translate("Units", "%1 to %2").arg(low, high);
}

bool is_korean_ui() {
  //: the code of this language
  return QCoreApplication::translate("Units", "en") == QLatin1String("ko");
}

report::Language ui_language() {
  return is_korean_ui() ? report::Language::korean : report::Language::english;
}

QString format_nines(const Estimate& nines) {
  const double displayed = std::isfinite(nines.value) ? nines.value : nines.low;
  if (std::isfinite(displayed) && displayed > 9.0) return QStringLiteral("> 9");
  return std::isfinite(nines.value) ? QString::number(nines.value, 'f', 2)
         : std::isfinite(nines.low) ? QStringLiteral("> %1").arg(nines.low, 0, 'f', 2)
                                    : QStringLiteral("–");
}

QString format_value(double value, DisplayUnit unit) {
  switch (unit) {
    case DisplayUnit::duration:
      return format_duration(value);
    case DisplayUnit::percent:
      return append_percent_sign(format_three_significant_digits(100.0 * value));
    case DisplayUnit::number:
      break;
  }
  return format_number(value);
}

QString format_tick(double value, DisplayUnit unit) {
  if (unit != DisplayUnit::duration) return format_value(value, unit);
  if (value == 0) return QStringLiteral("0");
  if (value < 0) return QStringLiteral("−") + format_tick(-value, unit);
  for (const DurationUnit& candidate : kDurationUnits) {
    const double halves = 2.0 * value / candidate.seconds;
    if (halves > 1.99 && std::abs(halves - std::round(halves)) < 1e-6)
      return append_unit(format_number(0.5 * halves), candidate.name);
  }
  return format_duration(value);
}

QString display_name(const std::string& name) {
  QString out = QString::fromStdString(name);
  out.replace(QStringLiteral("domain:"), QString());
  out.replace('/', ' ');
  return out;
}

QString format_short_simulation_time(double t_s) {
  const double day = std::floor(t_s / 86400.0);
  const int time_of_day_s = static_cast<int>(t_s - day * 86400.0);
  const double seconds =
      std::floor((t_s - day * 86400.0 - (time_of_day_s - time_of_day_s % 60)) * 10.0) / 10.0;
  return QCoreApplication::translate("Units", "d%1 %2:%3:%4")
      .arg(static_cast<qlonglong>(day) + 1)
      .arg(time_of_day_s / 3600, 2, 10, QChar('0'))
      .arg(time_of_day_s / 60 % 60, 2, 10, QChar('0'))
      .arg(seconds, 4, 'f', 1, QChar('0'));
}

QString format_simulation_time(double t_s) {
  const double day = std::floor(t_s / 86400.0);
  const double time_of_day_s = t_s - day * 86400.0;
  const int hours = static_cast<int>(time_of_day_s / 3600.0);
  const int minutes = static_cast<int>((time_of_day_s - hours * 3600.0) / 60.0);
  const double seconds =
      std::floor((time_of_day_s - hours * 3600.0 - minutes * 60.0) * 1000.0) / 1000.0;
  return QCoreApplication::translate("Units", "day %1  %2:%3:%4")
      .arg(static_cast<qlonglong>(day) + 1)
      .arg(hours, 2, 10, QChar('0'))
      .arg(minutes, 2, 10, QChar('0'))
      .arg(seconds, 6, 'f', 3, QChar('0'));
}

QString translate_message(const std::string& english) {
  const QString translated = QCoreApplication::translate("Declarations", english.c_str());
  return translated == to_qstring(english) ? translate_by_template(translated).value_or(translated)
                                           : translated;
}

}  // namespace nines::gui
