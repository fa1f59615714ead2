#include "gui/playback/trace_text.hpp"

#include <array>

#include <QCoreApplication>

#include "gui/style/formatting.hpp"
#include "gui/style/phrases.hpp"

namespace nines::gui {
namespace {

// All format strings of the trace, listed so that lupdate extracts them. A test checks the list.
[[maybe_unused]] constexpr std::array kTraceFormatStrings{
    QT_TRANSLATE_NOOP("Story", "{} has restarted"),
    QT_TRANSLATE_NOOP("Story", "{} acknowledged writes of {} are lost"),
    QT_TRANSLATE_NOOP("Story", "{} sessions of {} are lost"),
    QT_TRANSLATE_NOOP("Story", "service {} is down"),
    QT_TRANSLATE_NOOP("Story", "service {} is available again, after {}"),
    QT_TRANSLATE_NOOP("Story", "{}: one is active again"),
    QT_TRANSLATE_NOOP("Story", "{}: two are active, split brain"),
    QT_TRANSLATE_NOOP("Story", "{} fails: {}, made to fail"),
    QT_TRANSLATE_NOOP("Story", "{} fails: {}"),
    QT_TRANSLATE_NOOP("Story", "{} is repaired ({}) and restarts"),
    QT_TRANSLATE_NOOP("Story", "{} is repaired ({})"),
    QT_TRANSLATE_NOOP("Story", "{} leads {}"),
    QT_TRANSLATE_NOOP("Story", "{} is active in {}"),
    QT_TRANSLATE_NOOP("Story", "{} leads {}, {} after {} failed"),
    QT_TRANSLATE_NOOP("Story", "{} is active in {}, {} after {} failed"),
    QT_TRANSLATE_NOOP("Story", "{} no longer leads {}"),
    QT_TRANSLATE_NOOP("Story", "{} gives up its role in {}"),
    QT_TRANSLATE_NOOP("Story", "{} is switched off by {}"),
    QT_TRANSLATE_NOOP("Story", "{} misses {}, {} after it failed"),
    QT_TRANSLATE_NOOP("Story", "{} takes {} in again"),
    QT_TRANSLATE_NOOP("Story", "{} takes {} in again, after {}"),
    QT_TRANSLATE_NOOP("Story", "{} takes {} out, though it is up"),
    QT_TRANSLATE_NOOP("Story", "{} takes {} out for planned work"),
    QT_TRANSLATE_NOOP("Story", "{} hands its role in {} over"),
    QT_TRANSLATE_NOOP("Story", "{} takes {} out, {} after it failed"),
};

// Terms that occur as arguments of trace lines and as phase names.
[[maybe_unused]] constexpr std::array kTraceTerms{
    QT_TRANSLATE_NOOP("Story", "by hand"),     QT_TRANSLATE_NOOP("Story", "takeover"),
    QT_TRANSLATE_NOOP("Story", "election"),    QT_TRANSLATE_NOOP("Story", "majority"),
    QT_TRANSLATE_NOOP("Story", "restore"),     QT_TRANSLATE_NOOP("Story", "rebuild"),
    QT_TRANSLATE_NOOP("Story", "recovery"),    QT_TRANSLATE_NOOP("Story", "resync"),
    QT_TRANSLATE_NOOP("Story", "newest copy"), QT_TRANSLATE_NOOP("Story", "full"),
    QT_TRANSLATE_NOOP("Story", "start"),       QT_TRANSLATE_NOOP("Story", "failback"),
    QT_TRANSLATE_NOOP("Story", "detection"),   QT_TRANSLATE_NOOP("Story", "paused"),
};

}  // namespace

QString format_trace_line(const TraceLine& line) {
  QStringList arguments;
  for (const TraceLine::Argument& a : line.arguments) {
    const QString translated = QCoreApplication::translate("Story", a.text.c_str());
    // An argument with spaces is a phrase to translate; one without is a name.
    arguments << (a.duration_s ? format_duration(*a.duration_s)
                  : a.count    ? format_rounded_integer(*a.count)
                  : translated.contains(' ')
                      ? translate_by_template(translated).value_or(translated)
                      : translated);
  }
  const QString pattern = QCoreApplication::translate("Story", line.format_string.c_str());
  return resolve_korean_particles(substitute_arguments(pattern, arguments))
      .remove(QStringLiteral("domain:"));
}

QString status_name(ComponentStatus status) {
  switch (status) {
    case ComponentStatus::up:
      return QCoreApplication::translate("Story", "up");
    case ComponentStatus::not_provisioned:
      return QCoreApplication::translate("Story", "not there");
    case ComponentStatus::degraded:
      return QCoreApplication::translate("Story", "degraded");
    case ComponentStatus::dependency_down:
      return QCoreApplication::translate("Story", "waiting");
    case ComponentStatus::restarting:
      return QCoreApplication::translate("Story", "restarting");
    case ComponentStatus::host_or_domain_down:
      return QCoreApplication::translate("Story", "masked");
    case ComponentStatus::failed:
      return QCoreApplication::translate("Story", "failed");
  }
  return {};
}

}  // namespace nines::gui
