#include "topologies/language/csv.hpp"

#include <algorithm>
#include <map>

#include "topologies/language/csv_times.hpp"

namespace nines {
namespace {

constexpr std::size_t kHeadBytes = 65536;  // enough to choose the separator by
constexpr char kBlanks = ' ';              // any number of them
constexpr char kWideBlanks = '\v';         // two or more: one is text

bool is_padding(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\0'; }
bool is_of_blanks(char separator) { return separator == kBlanks || separator == kWideBlanks; }
bool is_digit_of_cell(char c) { return c >= '0' && c <= '9'; }

/// No line that is drawn: "---", "+-----+", ";;;".
bool says_something(std::string_view text) {
  return text.find_first_not_of("-=_+:|;,. \t") != std::string_view::npos;
}

/// "12" of "12,5" and "5", "5d" behind the comma.
bool is_whole(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), is_digit_of_cell);
}
bool begins_with_digit(std::string_view text) {
  return !text.empty() && is_digit_of_cell(text.front());
}

}  // namespace

CellTable::CellTable(std::string_view text, CommaIn comma) : text_(text) {
  // Excel's own line: "sep=;".
  const std::string_view first = text.substr(0, text.find('\n'));
  if (first.size() >= 5 && first.size() <= 8 && (first.starts_with("sep=") || first[0] == '"')) {
    const std::size_t at = first.find("sep=");
    if (at <= 1) {
      separator_ = first[at + 4];
      begin_ = std::min(first.size() + 1, text.size());
    }
  }
  if (separator_ == 0) choose_separator(comma);
  read(separator_, text_.size());
}

void CellTable::choose_separator(CommaIn comma) {
  std::size_t head = std::min(text_.size(), kHeadBytes);
  if (head < text_.size()) {
    const std::size_t line = text_.rfind('\n', head);
    head = line == std::string_view::npos ? text_.size() : line;
  }
  std::size_t most = 0;
  char best = 0;
  const auto consider = [&](char separator) {
    read(separator, head);
    std::map<std::size_t, std::size_t> widths;
    for (const Row& row : rows_) {
      if (row.width > 1) ++widths[row.width];
    }
    for (const auto& [width, count] : widths) {
      if (count <= most) continue;
      most = count;
      best = separator;
    }
  };
  for (const char separator : {'\t', ';', '|', ','}) consider(separator);
  if (best == ',') {
    read(',', head);
    if (has_decimal_commas(comma)) best = 0;
  } else if (best == 0) {
    // Columns with blanks between them, as R and gnuplot have them; "3 h 20 min" is one cell.
    consider(kBlanks);
    consider(kWideBlanks);
    if (best != 0) read(best, head);
    std::size_t times = 0;
    for (const Row& row : rows_) {
      const Cell& first = cells_[row.first];
      const Cell& last = cells_[row.first + row.width - 1U];
      const std::string_view line =
          text_.substr(first.begin, last.begin + last.length - first.begin);
      times += time_of_cell(line, DecimalMark::point, 0.0) ? 1 : 0;
    }
    // R has no name above those of the rows.
    const bool most_rows = most > 0 && 5 * (most + 1) >= 4 * rows_.size();
    if (!most_rows || 2 * times >= rows_.size()) best = 0;
  }
  separator_ = best;
}

/// One column of numbers with decimal commas, below its name or without one.
bool CellTable::has_decimal_commas(CommaIn comma) {
  const auto text = [&](const Row& row, std::size_t i) {
    const Cell& cell = cells_[row.first + i];
    return cell.quoted != 0 ? std::string_view("\"") : text_.substr(cell.begin, cell.length);
  };
  std::size_t pairs = 0;
  bool flags = true;  // all behind the comma is 0 or 1: whether it has ended
  bool named = false;
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    const Row& row = rows_[r];
    const std::string_view whole = text(row, 0);
    if (r == 0 && row.width == 1 && !begins_with_digit(whole)) {
      named = true;
      continue;
    }
    if (row.width > 2 || !is_whole(whole)) return false;
    if (row.width == 1) continue;
    const std::string_view part = text(row, 1);
    if (!begins_with_digit(part)) return false;
    flags = flags && (part == "0" || part == "1");
    ++pairs;
  }
  if (pairs == 0 || comma == CommaIn::row) return false;
  if (named || comma == CommaIn::number) return true;
  // With a unit behind the figures it is a number: "4,5h".
  doubtful_ = !flags && is_whole(text(rows_.front(), rows_.front().width - 1U));
  return !flags;
}

void CellTable::read(char separator, std::size_t end) {
  cells_.clear();
  rows_.clear();
  plain_.clear();
  unclosed_.reset();
  const std::string_view whole = text_;
  text_ = whole.substr(0, end);
  bool gap = false;
  for (std::size_t at = begin_; at < text_.size() && !unclosed_;) {
    const auto first = static_cast<std::uint32_t>(cells_.size());
    bool some = false;
    while (true) {
      at = read_cell(separator, at);
      const Cell& cell = cells_.back();
      some = some || cell.quoted != 0 || says_something(text_.substr(cell.begin, cell.length));
      if (at >= text_.size() || text_[at] == '\n') break;
      if (!is_of_blanks(separator)) ++at;
    }
    ++at;
    if (some) {
      rows_.push_back(
          {first, static_cast<std::uint32_t>(cells_.size() - first) & 0x7FFFFFFFU, gap ? 1U : 0U});
    } else {
      cells_.resize(first);
    }
    gap = !some;
  }
  text_ = whole;
}

bool CellTable::ends_cell(char separator, std::size_t at) const {
  return at >= text_.size() || text_[at] == '\n' || text_[at] == separator ||
         (separator == kBlanks && is_padding(text_[at])) ||
         (separator == kWideBlanks && is_padding(text_[at]) &&
          (at + 1 == text_.size() || is_padding(text_[at + 1]) || text_[at + 1] == '\n'));
}

std::size_t CellTable::read_cell(char separator, std::size_t at) {
  while (at < text_.size() && text_[at] != separator && is_padding(text_[at])) ++at;
  while (is_of_blanks(separator) && at < text_.size() && is_padding(text_[at])) ++at;
  if (at < text_.size() && text_[at] == '"') {
    if (const auto behind = read_quoted(separator, at)) return *behind;
  }
  const std::size_t begin = at;
  while (!ends_cell(separator, at)) ++at;
  std::size_t end = at;
  while (end > begin && is_padding(text_[end - 1])) --end;
  cells_.push_back({static_cast<std::uint32_t>(begin),
                    static_cast<std::uint32_t>(end - begin) & 0x3FFFFFFFU, 0, 0});
  while (is_of_blanks(separator) && at < text_.size() && is_padding(text_[at])) ++at;
  return at;
}

/// Nothing if the quote is text: "3.5" disk.
std::optional<std::size_t> CellTable::read_quoted(char separator, std::size_t at) {
  const std::size_t begin = at + 1;
  bool doubled = false;
  std::size_t end = begin;
  while (true) {
    end = text_.find('"', end);
    if (end == std::string_view::npos) break;
    if (end + 1 < text_.size() && text_[end + 1] == '"') {
      doubled = true;
      end += 2;
    } else if (end > begin && text_[end - 1] == '\\' && !ends_cell(separator, end + 1)) {
      doubled = true;  // as MySQL writes it
      ++end;
    } else {
      break;
    }
  }
  std::size_t behind = end == std::string_view::npos ? text_.size() : end + 1;
  while (behind < text_.size() && !ends_cell(separator, behind) && is_padding(text_[behind])) {
    ++behind;
  }
  if (end == std::string_view::npos || !ends_cell(separator, behind)) {
    const std::size_t line = std::min(text_.find('\n', at), text_.size());
    if (end != std::string_view::npos && end < line) return std::nullopt;
    unclosed_ = Place{static_cast<std::uint32_t>(at), static_cast<std::uint32_t>(line)};
    cells_.push_back({static_cast<std::uint32_t>(at), 1, 1, 0});
    return text_.size();
  }
  cells_.push_back({static_cast<std::uint32_t>(begin),
                    static_cast<std::uint32_t>(end - begin) & 0x3FFFFFFFU, 1, doubled ? 1U : 0U});
  if (doubled) {
    std::string plain;
    for (std::size_t i = begin; i < end; ++i) {
      if ((text_[i] == '"' || text_[i] == '\\') && i + 1 < end && text_[i + 1] == '"') ++i;
      plain += text_[i];
    }
    plain_.emplace(static_cast<std::uint32_t>(begin), std::move(plain));
  }
  return behind;
}

TableCell CellTable::cell(std::size_t row, std::size_t column) const {
  const Row& of = rows_[row];
  if (column >= of.width) {
    const Cell& last = cells_[of.first + of.width - 1U];
    const std::uint32_t end = last.begin + last.length;
    return {{}, {end, end}, false};
  }
  const Cell& cell = cells_[of.first + column];
  std::string_view text = cell.doubled != 0 ? std::string_view(plain_.find(cell.begin)->second)
                                            : text_.substr(cell.begin, cell.length);
  if (cell.quoted != 0) {
    while (!text.empty() && (is_padding(text.front()) || text.front() == '\n'))
      text.remove_prefix(1);
    while (!text.empty() && (is_padding(text.back()) || text.back() == '\n')) text.remove_suffix(1);
  }
  if (text.size() > 1 && text.front() == '\'' && text.back() == '\'') {
    text = text.substr(1, text.size() - 2);
  }
  return {text, {cell.begin, cell.begin + cell.length}, cell.quoted != 0};
}

std::string what_else(std::string_view text) {
  if (text.starts_with("PK\x03\x04")) {
    const std::string_view head = text.substr(0, 4000);
    if (head.find("opendocument") != head.npos) return "an OpenDocument file";
    const bool office = head.find("[Content_Types]") != head.npos || head.find("xl/") != head.npos;
    return office ? "an Excel workbook" : "a packed file";
  }
  if (text.starts_with("\xD0\xCF\x11\xE0")) return "an old Excel workbook";
  if (text.starts_with("%PDF")) return "a PDF";
  if (text.starts_with("PAR1")) return "a Parquet file";
  if (text.starts_with("\x1F\x8B")) return "a compressed file";
  const std::size_t begin = text.find_first_not_of(" \t\r\n");
  if (begin == std::string_view::npos) return {};
  const std::string_view rest = text.substr(begin);
  if (rest.starts_with("<")) return "a page of HTML or XML";
  if (rest.starts_with("{") || rest.starts_with("[{") || rest.starts_with("[[")) return "JSON";
  return {};
}

}  // namespace nines
