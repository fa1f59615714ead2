// Converts what a user types into a field, such as "5 minutes" or "5분", to the file's notation.
#pragma once

#include <optional>
#include <string>

#include <QString>

#include "models/declarations/units.hpp"

namespace nines::gui {

/// A value in the notation of the file format, or else the message that says why there is none.
struct TypedValue {
  std::string text = {};
  QString error = {};
};

/// A bare number gets `default_unit`. Returns nullopt unless the text is a non-negative quantity of
/// `dimension`.
std::optional<std::string> read_typed_quantity(const QString& typed, Dimension dimension,
                                               const std::string& default_unit = {});
/// Returns a duration or a rate in the notation of the file, and any other text as it is.
std::string in_file_notation(const QString& typed);
/// Returns why a value such as "9.500 EUR" must be typed again, or "".
QString ambiguity_of(const std::string& value);
/// Reads an availability objective. A bare number is a percentage.
TypedValue read_typed_availability(const QString& typed);
/// Reads a duration above zero.
TypedValue read_typed_duration(const QString& typed, const std::string& default_unit = {});
/// Reads a recovery point objective: a duration, or a number of writes.
TypedValue read_typed_rpo(const QString& typed);

}  // namespace nines::gui
