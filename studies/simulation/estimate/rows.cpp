#include "studies/simulation/estimate/rows.hpp"

#include <cmath>
#include <string_view>

#include <fmt/format.h>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

/// True if a spreadsheet reads `text` as a number, such as "-5", "+1.5e3" or "-5 %".
bool is_spreadsheet_number(std::string_view text) {
  if (text.ends_with('%')) text.remove_suffix(1);
  while (text.ends_with(' ')) text.remove_suffix(1);
  if (text.starts_with('+') || text.starts_with('-')) text.remove_prefix(1);
  const std::size_t exponent = text.find_first_of("eE");
  const auto are_digits = [](std::string_view chars, std::string_view allowed) {
    return chars.find_first_of("0123456789") != std::string_view::npos &&
           chars.find_first_not_of(allowed) == std::string_view::npos;
  };
  if (exponent != std::string_view::npos) {
    std::string_view power = text.substr(exponent + 1);
    if (power.starts_with('+') || power.starts_with('-')) power.remove_prefix(1);
    if (!are_digits(power, "0123456789")) return false;
  }
  const std::string_view number = text.substr(0, exponent);
  return are_digits(number, "0123456789.") && number.find('.') == number.rfind('.');
}

/// True if a spreadsheet may run `text` as a formula. Leading blanks and apostrophes are ignored.
bool looks_like_formula(std::string_view text) {
  if (text.starts_with('\t') || text.starts_with('\r')) return true;
  const std::size_t first = text.find_first_not_of(" '\t\r\n");
  return first != std::string_view::npos &&
         std::string_view("=+-@").find(text[first]) != std::string_view::npos &&
         !is_spreadsheet_number(text);
}

std::string escape_csv_text(const std::string& text) {
  std::string guarded = looks_like_formula(text) ? "'" + text : text;
  if (guarded.find_first_of(",\"\r\n") == std::string::npos) return guarded;
  std::string out = "\"";
  for (const char c : guarded) out += c == '"' ? std::string("\"\"") : std::string(1, c);
  return out + "\"";
}

}  // namespace

std::string format_csv_number(double value) {
  return std::isfinite(value) ? fmt::format("{}", value) : std::string();
}

Row Row::of(const Json& object) {
  Row row;
  for (const auto& [column, cell] : object.items()) row.add(column, cell);
  return row;
}

Row& Row::add(std::string column, Json cell) {
  cells.emplace_back(std::move(column), std::move(cell));
  return *this;
}

Row& Row::add(const Row& other) {
  cells.insert(cells.end(), other.cells.begin(), other.cells.end());
  return *this;
}

Json Row::to_json() const {
  Json object = Json::object();
  for (const auto& [column, cell] : cells) object[column] = cell;
  return object;
}

std::string format_csv_line(const Json::array_t& cells) {
  const auto format_field = [](const Json& cell) {
    return cell.is_string()   ? escape_csv_text(cell.get<std::string>())
           : cell.is_number() ? format_csv_number(cell.get<double>())
           : cell.is_null()   ? ""
                              : cell.dump();
  };
  return join(cells, ",", format_field) + "\r\n";
}

std::string format_csv(const std::vector<Row>& rows) {
  std::string out;
  for (const Row& row : rows) {
    Json::array_t line;
    for (const auto& [column, cell] : row.cells)
      line.push_back(&row == &rows.front() ? Json(column) : cell);
    if (!line.empty()) out += format_csv_line(line);
  }
  return out;
}

}  // namespace nines
