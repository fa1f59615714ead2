#include "gui/break_it/trace_text.hpp"

#include <QCoreApplication>

#include "gui/style/formatting.hpp"

namespace nines::gui {

QString format_trace_line(const TraceLine& line) {
  return translate_message(line.sentence).remove(QStringLiteral("domain:"));
}

QString status_name(ComponentStatus status) {
  switch (status) {
    case ComponentStatus::up:
      return QCoreApplication::translate("Story", "up");
    case ComponentStatus::not_provisioned:
      return QCoreApplication::translate("Story", "not provisioned");
    case ComponentStatus::degraded:
      return QCoreApplication::translate("Story", "degraded");
    case ComponentStatus::dependency_down:
      return QCoreApplication::translate("Story", "unavailable");
    case ComponentStatus::restarting:
      return QCoreApplication::translate("Story", "restarting");
    case ComponentStatus::host_or_domain_down:
      return QCoreApplication::translate("Story", "host down");
    case ComponentStatus::failed:
      return QCoreApplication::translate("Story", "failed");
  }
  return {};
}

}  // namespace nines::gui
