// Rows: the common form of machine-readable output in JSON, CSV (RFC 4180) and Python.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/base/json.hpp"

namespace nines {

/// An ordered list of column names and values. Column names may repeat.
struct Row {
  std::vector<std::pair<std::string, Json>> cells;
  static Row of(const Json& object);
  Row& add(std::string column, Json cell);
  Row& add(const Row& other);
  Json to_json() const;
};

/// Formats a CSV table. The first row supplies only the header; the other rows supply the data.
std::string format_csv(const std::vector<Row>& rows);

/// Formats one CSV line. Text that starts with = + - or @ and is not a number gets an apostrophe
/// before it, so that spreadsheets do not run it as a formula. Null gives an empty field.
std::string format_csv_line(const Json::array_t& cells);
/// Formats a number as a CSV field, which is empty for infinity and NaN.
std::string format_csv_number(double value);

}  // namespace nines
