#include "gui/style/formatting.hpp"

#include <cmath>

#include <QCoreApplication>

#include "studies/report/charts/result_charts.hpp"
#include "studies/report/format/korean.hpp"
#include "studies/report/format/text.hpp"

namespace nines::gui {

QString format_value(double value, DisplayUnit unit) {
  return to_qstring(report::format_value(ui_localiser(), value, unit));
}

QString format_duration(double seconds) {
  return std::isinf(seconds) ? QCoreApplication::translate("Units", "never")
                             : format_value(seconds, DisplayUnit::duration);
}

QString format_whole_percent(double fraction) {
  return to_qstring(ui_localiser().rounded_percent(fraction));
}

QString format_range(const QString& low, const QString& high) {
  return to_qstring(report::format_range(ui_localiser(), to_utf8(low), to_utf8(high)));
}

bool is_korean_ui() {
  //: the code of this language
  return QCoreApplication::translate("Units", "en") == QLatin1String("ko");
}

report::Language ui_language() {
  return is_korean_ui() ? report::Language::korean : report::Language::english;
}

QString format_nines(const Estimate& nines) {
  if (std::isfinite(nines.value)) return to_qstring(report::format_nines(nines.value));
  if (!std::isfinite(nines.low)) return QStringLiteral("–");
  return (nines.low > kMaxNines ? "" : "> ") + to_qstring(report::format_nines(nines.low));
}

QString measure_title(ComparedMeasure measure, const RateReportingPeriod& basis) {
  return to_qstring(report::measure_title(ui_localiser(), measure, basis));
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

QString translate_message(const Message& message) {
  return to_qstring(ui_localiser()(message, [](Message::Figure figure) {
    const bool is_duration = figure.unit == Message::Figure::Unit::seconds;
    return to_utf8(is_duration ? format_duration(figure.value)
                               : format_rounded_integer(figure.value));
  }));
}

QString replace_word_and_particle(const QString& text, const QString& word,
                                  const QString& replacement) {
  QString result = text;
  for (const QString particles : {"은(는)", "이(가)", "을(를)", "와(과)"}) {
    for (const QChar particle : {particles[0], particles[2]})
      result.replace(word + particle + " ", word + particles + " ");
  }
  return to_qstring(report::resolve_korean_particles(to_utf8(result.replace(word, replacement))));
}

}  // namespace nines::gui
