#include "gui/style/typed_values.hpp"

#include <utility>

#include <QCoreApplication>

#include "gui/style/formatting.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/unit_spelling.hpp"

namespace nines::gui {
namespace {

struct TypedValues {
  Q_DECLARE_TR_FUNCTIONS(TypedValues)
};

}  // namespace

std::optional<std::string> read_typed_quantity(const QString& typed, Dimension dimension,
                                               const std::string& default_unit) {
  QString spelled = typed;
  for (const auto& [korean, unit] : {std::pair("년", "y"),
                                     {"개월", "month"},
                                     {"일", "d"},
                                     {"시간", "h"},
                                     {"분", "min"},
                                     {"초", "s"},
                                     {"건", ""}})
    spelled.replace(korean, unit);
  if (spelled.startsWith('-')) return std::nullopt;
  for (std::string text : {to_utf8(spelled), to_utf8(spelled) + default_unit}) {
    if (!parse_quantity(text, dimension).value) text = respell_quantity(text, dimension);
    if (!text.empty()) return text;
  }
  return std::nullopt;
}

TypedValue read_typed_availability(const QString& typed) {
  const std::string text = read_typed_quantity(typed, Dimension::fraction, " %").value_or("");
  const double share = parse_quantity(text, Dimension::fraction).value.value_or(0.0);
  // Reject 0.999, which is meant as a fraction but would be read as 0.999 %.
  if (share > 0.01 && share < 1.0) return {.text = text};
  return {.error = TypedValues::tr(
                       "“%1” is not an availability. Enter a percentage below 100, such as 99.9.")
                       .arg(typed)};
}

TypedValue read_typed_duration(const QString& typed, const std::string& default_unit) {
  const std::string text =
      read_typed_quantity(typed, Dimension::duration, default_unit).value_or("");
  if (parse_quantity(text, Dimension::duration).value.value_or(0.0) > 0) return {.text = text};
  return {.error = TypedValues::tr(
                       "“%1” is not a duration. Enter a number with a unit, such as 30s or 15min.")
                       .arg(typed)};
}

TypedValue read_typed_rpo(const QString& typed) {
  if (TypedValue duration = read_typed_duration(typed); duration.error.isEmpty()) return duration;
  if (const auto writes = read_typed_quantity(typed, Dimension::writes, " writes"))
    return {.text = *writes};
  if (const auto zero = read_typed_quantity(typed, Dimension::duration)) return {.text = *zero};
  return {.error =
              TypedValues::tr("Enter a number of writes, such as 0, or a time, such as 5min.")};
}

}  // namespace nines::gui
