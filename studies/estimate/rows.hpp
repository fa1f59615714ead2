// Rows: what all outputs for programs print, as JSON, as CSV (RFC 4180) and as columns in Python.
#pragma once

#include <string>
#include <vector>

#include "engine/base/json.hpp"

namespace nines {

/// Cells by the name of their column, in order. Two columns may have one name.
struct Row {
  Json::Object cells;
  Row& add(std::string column, Json cell);
  Row& add(const Row& more);
  Json json() const;
};

/// The columns of the first row as a head; then the others. Numbers are as `csv_cell` has them.
std::string csv_of(const std::vector<Row>& rows);

/// A text that a user wrote, or one that holds such a text. A spreadsheet takes a cell that begins
/// with = + - or @ for a formula: an apostrophe before it says that it is text. Numbers have none.
std::string csv_text(const std::string& text);
/// A figure; an infinite or unknown one is empty.
std::string csv_cell(double value);

}  // namespace nines
