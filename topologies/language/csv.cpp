#include "topologies/language/csv.hpp"

#include <algorithm>
#include <map>

#include "engine/base/utf8.hpp"
#include "topologies/language/csv_times.hpp"

namespace nines {
namespace {

constexpr std::size_t kSeparatorDetectionBytes = 65536;  // length of the prefix that is examined
constexpr char kSpaceSeparator = ' ';                    // stands for one or more spaces
constexpr char kMultiSpaceSeparator = '\v';              // stands for two or more spaces

bool is_cell_padding(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\0'; }
bool is_space_separator(char separator) {
  return separator == kSpaceSeparator || separator == kMultiSpaceSeparator;
}
bool is_ascii_digit(char c) { return c >= '0' && c <= '9'; }

/// Returns false for empty text and for table borders such as "---", "+-----+" or ";;;".
bool has_cell_content(std::string_view text) {
  return text.find_first_not_of("-=_+:|;,. \t") != std::string_view::npos;
}

bool is_all_digits(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), is_ascii_digit);
}
bool begins_with_digit(std::string_view text) {
  return !text.empty() && is_ascii_digit(text.front());
}

}  // namespace

CsvTable::CsvTable(std::string_view text, CommaRole comma) : text_(text) {
  // Excel may declare the separator in the first line: "sep=;".
  const std::string_view first_line = text.substr(0, text.find('\n'));
  if (first_line.size() >= 5 && first_line.size() <= 8 &&
      (first_line.starts_with("sep=") || first_line[0] == '"')) {
    const std::size_t pos = first_line.find("sep=");
    if (pos <= 1) {
      separator_ = first_line[pos + 4];
      data_offset_ = std::min(first_line.size() + 1, text.size());
    }
  }
  if (separator_ == 0) choose_separator(comma);
  parse_rows(separator_, text_.size());
}

void CsvTable::choose_separator(CommaRole comma) {
  std::size_t sniff_end = std::min(text_.size(), kSeparatorDetectionBytes);
  if (sniff_end < text_.size()) {
    const std::size_t line_end = text_.rfind('\n', sniff_end);
    sniff_end = line_end == std::string_view::npos ? text_.size() : line_end;
  }
  std::size_t best_count = 0;
  char best = 0;
  const auto consider = [&](char separator) {
    parse_rows(separator, sniff_end);
    std::map<std::size_t, std::size_t> widths;
    for (const RowExtent& row : rows_) {
      if (row.cell_count > 1) ++widths[row.cell_count];
    }
    for (const auto& [width, count] : widths) {
      if (count <= best_count) continue;
      best_count = count;
      best = separator;
    }
  };
  for (const char separator : {'\t', ';', '|', ','}) consider(separator);
  if (best == ',') {
    parse_rows(',', sniff_end);
    if (has_decimal_commas(comma)) best = 0;
  } else if (best == 0) {
    // Try space-separated columns, as in R and gnuplot, but keep "3 h 20 min" as one cell.
    consider(kSpaceSeparator);
    consider(kMultiSpaceSeparator);
    if (best != 0) parse_rows(best, sniff_end);
    std::size_t duration_rows = 0;
    for (const RowExtent& row : rows_) {
      const RawCell& first = cells_[row.first_cell];
      const RawCell& last = cells_[row.first_cell + row.cell_count - 1U];
      const std::string_view line =
          text_.substr(first.begin, last.begin + last.length - first.begin);
      duration_rows += parse_cell_duration(line, DecimalMark::point, 0.0) ? 1 : 0;
    }
    // The +1 tolerates one short row: in tables written by R, the header lacks its first cell.
    const bool fits_most_rows = best_count > 0 && 5 * (best_count + 1) >= 4 * rows_.size();
    const bool is_name_and_unit =
        best != 0 && rows_.front().cell_count == 2 &&
        std::string_view("([").find(text_[cells_[rows_.front().first_cell + 1].begin]) !=
            std::string_view::npos;
    if (!fits_most_rows || is_name_and_unit || 2 * duration_rows >= rows_.size()) best = 0;
  }
  separator_ = best;
}

/// Returns true if the text is one column of numbers with decimal commas, with optional header.
bool CsvTable::has_decimal_commas(CommaRole comma) {
  const auto text = [&](const RowExtent& row, std::size_t i) {
    const RawCell& cell = cells_[row.first_cell + i];
    return cell.is_quoted != 0 ? std::string_view("\"") : text_.substr(cell.begin, cell.length);
  };
  std::size_t pairs = 0;
  bool all_flags = true;  // only 0 or 1 follows the comma, which suggests a status column
  bool has_header = false;
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    const RowExtent& row = rows_[r];
    const std::string_view integer_part = text(row, 0);
    if (r == 0 && row.cell_count == 1 && !begins_with_digit(integer_part)) {
      has_header = true;
      continue;
    }
    if (row.cell_count > 2 || !is_all_digits(integer_part)) return false;
    if (row.cell_count == 1) continue;
    const std::string_view fraction_part = text(row, 1);
    if (!begins_with_digit(fraction_part)) return false;
    all_flags = all_flags && (fraction_part == "0" || fraction_part == "1");
    ++pairs;
  }
  if (pairs == 0 || comma == CommaRole::separator) return false;
  if (has_header || comma == CommaRole::decimal_mark) return true;
  // A trailing unit, as in "4,5h", shows that the comma is a decimal mark.
  is_comma_ambiguous_ =
      !all_flags && is_all_digits(text(rows_.front(), rows_.front().cell_count - 1U));
  return !all_flags;
}

void CsvTable::parse_rows(char separator, std::size_t end) {
  cells_.clear();
  rows_.clear();
  unescaped_text_by_offset_.clear();
  unclosed_quote_.reset();
  const std::string_view full_text = text_;
  text_ = full_text.substr(0, end);
  bool after_empty_line = false;
  for (std::size_t pos = data_offset_; pos < text_.size() && !unclosed_quote_;) {
    const auto first = static_cast<std::uint32_t>(cells_.size());
    bool has_content = false;
    while (true) {
      pos = parse_cell(separator, pos);
      const RawCell& cell = cells_.back();
      has_content = has_content || cell.is_quoted != 0 ||
                    has_cell_content(text_.substr(cell.begin, cell.length));
      if (pos >= text_.size() || text_[pos] == '\n') break;
      if (!is_space_separator(separator)) ++pos;
    }
    ++pos;
    if (has_content) {
      rows_.push_back({first, static_cast<std::uint32_t>(cells_.size() - first) & 0x7FFFFFFFU,
                       after_empty_line ? 1U : 0U});
    } else {
      cells_.resize(first);
    }
    after_empty_line = !has_content;
  }
  text_ = full_text;
}

bool CsvTable::is_cell_end(char separator, std::size_t pos) const {
  return pos >= text_.size() || text_[pos] == '\n' || text_[pos] == separator ||
         (separator == kSpaceSeparator && is_cell_padding(text_[pos])) ||
         (separator == kMultiSpaceSeparator && is_cell_padding(text_[pos]) &&
          (pos + 1 == text_.size() || is_cell_padding(text_[pos + 1]) || text_[pos + 1] == '\n'));
}

std::size_t CsvTable::parse_cell(char separator, std::size_t pos) {
  while (pos < text_.size() && text_[pos] != separator && is_cell_padding(text_[pos])) ++pos;
  while (is_space_separator(separator) && pos < text_.size() && is_cell_padding(text_[pos])) ++pos;
  if (pos < text_.size() && text_[pos] == '"') {
    if (const auto next = parse_quoted_cell(separator, pos)) return *next;
  }
  const std::size_t begin = pos;
  while (!is_cell_end(separator, pos)) ++pos;
  std::size_t end = pos;
  while (end > begin && is_cell_padding(text_[end - 1])) --end;
  cells_.push_back({static_cast<std::uint32_t>(begin),
                    static_cast<std::uint32_t>(end - begin) & 0x3FFFFFFFU, 0, 0});
  while (is_space_separator(separator) && pos < text_.size() && is_cell_padding(text_[pos])) ++pos;
  return pos;
}

/// Returns nullopt if the quotes are part of an unquoted cell, as in: "3.5" disk.
std::optional<std::size_t> CsvTable::parse_quoted_cell(char separator, std::size_t pos) {
  const std::size_t begin = pos + 1;
  bool has_escapes = false;
  std::size_t end = begin;
  while (true) {
    end = text_.find('"', end);
    if (end == std::string_view::npos) break;
    if (end + 1 < text_.size() && text_[end + 1] == '"') {
      has_escapes = true;
      end += 2;
    } else if (end > begin && text_[end - 1] == '\\' && !is_cell_end(separator, end + 1)) {
      has_escapes = true;  // MySQL escapes a quote with a backslash
      ++end;
    } else {
      break;
    }
  }
  std::size_t next = end == std::string_view::npos ? text_.size() : end + 1;
  while (next < text_.size() && !is_cell_end(separator, next) && is_cell_padding(text_[next])) {
    ++next;
  }
  if (end == std::string_view::npos || !is_cell_end(separator, next)) {
    const std::size_t line_end = std::min(text_.find('\n', pos), text_.size());
    if (end != std::string_view::npos && end < line_end) return std::nullopt;
    unclosed_quote_ =
        SourceSpan{static_cast<std::uint32_t>(pos), static_cast<std::uint32_t>(line_end)};
    cells_.push_back({static_cast<std::uint32_t>(pos), 1, 1, 0});
    return text_.size();
  }
  cells_.push_back({static_cast<std::uint32_t>(begin),
                    static_cast<std::uint32_t>(end - begin) & 0x3FFFFFFFU, 1,
                    has_escapes ? 1U : 0U});
  if (has_escapes) {
    std::string unescaped;
    for (std::size_t i = begin; i < end; ++i) {
      if ((text_[i] == '"' || text_[i] == '\\') && i + 1 < end && text_[i + 1] == '"') ++i;
      unescaped += text_[i];
    }
    unescaped_text_by_offset_.emplace(static_cast<std::uint32_t>(begin), std::move(unescaped));
  }
  return next;
}

CsvCell CsvTable::cell(std::size_t row, std::size_t column) const {
  const RowExtent& extent = rows_[row];
  if (column >= extent.cell_count) {
    const RawCell& last = cells_[extent.first_cell + extent.cell_count - 1U];
    const std::uint32_t end = last.begin + last.length;
    return {{}, {end, end}, false};
  }
  const RawCell& cell = cells_[extent.first_cell + column];
  std::string_view text = cell.has_escapes != 0
                              ? std::string_view(unescaped_text_by_offset_.find(cell.begin)->second)
                              : text_.substr(cell.begin, cell.length);
  if (cell.is_quoted != 0) {
    while (!text.empty() && (is_cell_padding(text.front()) || text.front() == '\n'))
      text.remove_prefix(1);
    while (!text.empty() && (is_cell_padding(text.back()) || text.back() == '\n'))
      text.remove_suffix(1);
  }
  if (text.size() > 1 && text.front() == '\'' && text.back() == '\'') {
    text = text.substr(1, text.size() - 2);
  }
  return {text, {cell.begin, cell.begin + cell.length}, cell.is_quoted != 0};
}

std::optional<SourceSpan> find_foreign_encoding(std::string_view text) {
  // UTF-16 without its byte order mark has null bytes. Some exports end with them, as padding.
  text = text.substr(0, text.find_last_not_of('\0') + 1);
  const auto at = static_cast<std::uint32_t>(std::min(find_invalid_utf8(text), text.find('\0')));
  return at < text.size() ? std::optional(SourceSpan{at, at + 1}) : std::nullopt;
}

std::string detect_non_csv_format(std::string_view text) {
  if (text.starts_with("PK\x03\x04")) {
    const std::string_view prefix = text.substr(0, 4000);
    if (prefix.contains("opendocument")) return "an OpenDocument file";
    const bool is_office = prefix.contains("[Content_Types]") || prefix.contains("xl/");
    return is_office ? "an Excel workbook" : "a ZIP archive";
  }
  if (text.starts_with("\xD0\xCF\x11\xE0")) return "an old Excel workbook";
  if (text.starts_with("%PDF")) return "a PDF";
  if (text.starts_with("PAR1")) return "a Parquet file";
  if (text.starts_with("\x1F\x8B")) return "a compressed file";
  const std::size_t begin = text.find_first_not_of(" \t\r\n");
  if (begin == std::string_view::npos) return {};
  const std::string_view rest = text.substr(begin);
  if (rest.starts_with("<")) return "HTML or XML";
  if (rest.starts_with("{") || rest.starts_with("[{") || rest.starts_with("[[")) return "JSON";
  return {};
}

}  // namespace nines
