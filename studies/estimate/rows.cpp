#include "studies/estimate/rows.hpp"

#include <cmath>
#include <string_view>

#include <fmt/format.h>

namespace nines {
namespace {

/// "-5", "+1.5e3", "-5 %": a spreadsheet reads it as a number, as it does "5".
bool is_number(std::string_view text) {
  if (text.ends_with('%')) text.remove_suffix(1);
  while (text.ends_with(' ')) text.remove_suffix(1);
  if (text.starts_with('+') || text.starts_with('-')) text.remove_prefix(1);
  const std::size_t exponent = text.find_first_of("eE");
  const auto are_digits = [](std::string_view some, std::string_view more) {
    return some.find_first_of("0123456789") != std::string_view::npos &&
           some.find_first_not_of(more) == std::string_view::npos;
  };
  if (exponent != std::string_view::npos) {
    std::string_view power = text.substr(exponent + 1);
    if (power.starts_with('+') || power.starts_with('-')) power.remove_prefix(1);
    if (!are_digits(power, "0123456789")) return false;
  }
  const std::string_view number = text.substr(0, exponent);
  return are_digits(number, "0123456789.") && number.find('.') == number.rfind('.');
}

/// Blanks and apostrophes before the sign change nothing: those that stand there are kept, and one
/// is put before them.
bool is_taken_for_formula(std::string_view text) {
  if (text.starts_with('\t') || text.starts_with('\r')) return true;
  const std::size_t first = text.find_first_not_of(" '\t\r\n");
  return first != std::string_view::npos &&
         std::string_view("=+-@").find(text[first]) != std::string_view::npos && !is_number(text);
}

}  // namespace

std::string csv_text(const std::string& text) {
  const std::string marked = is_taken_for_formula(text) ? "'" + text : text;
  if (marked.find_first_of(",\"\r\n") == std::string::npos) return marked;
  std::string out = "\"";
  for (const char c : marked) out += c == '"' ? std::string("\"\"") : std::string(1, c);
  return out + "\"";
}

std::string csv_cell(double value) {
  return std::isfinite(value) ? fmt::format("{}", value) : std::string();
}

Row& Row::add(std::string column, Json cell) {
  cells.emplace_back(std::move(column), std::move(cell));
  return *this;
}

Row& Row::add(const Row& more) {
  cells.insert(cells.end(), more.cells.begin(), more.cells.end());
  return *this;
}

Json Row::json() const {
  Json object = Json::object();
  object.members() = cells;
  return object;
}

std::string csv_of(const std::vector<Row>& rows) {
  std::string out;
  for (const Row& row : rows) {
    for (const auto& [column, cell] : row.cells) {
      out += &row == &rows.front() ? csv_text(column)
             : cell.is_text()      ? csv_text(cell.text())
             : cell.is_number()    ? csv_cell(cell.number())
             : cell.is_null()      ? ""
                                   : cell.dump();
      out += &cell == &row.cells.back().second ? "\r\n" : ",";
    }
  }
  return out;
}

}  // namespace nines
