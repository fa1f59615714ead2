#include "topologies/language/samples_file.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "topologies/language/csv.hpp"
#include "topologies/language/csv_times.hpp"

namespace nines {
namespace {

class DurationSampleReader {
 public:
  explicit DurationSampleReader(std::string content) : text_(std::move(content)), table_(text_) {}

  DurationSamples read() {
    if (const std::string other_format = detect_non_csv_format(text_); !other_format.empty()) {
      return {{}, Message("the file is {}; expected plain text", other_format), "save it as CSV"};
    }
    if (table_.unclosed_quote()) {
      fail(*table_.unclosed_quote(), "a cell without a closing quote", "close the quote");
      return samples_;
    }
    std::size_t first_row = 0;
    while (first_row < table_.row_count() && is_comment(first_row)) ++first_row;
    if (first_row == table_.row_count()) return samples_;
    const bool has_header =
        !starts_with_number(table_.cell(first_row, 0).text) ||
        (table_.cell(first_row, 0).text.empty() && table_.column_count(first_row) > 1);
    if (!has_header && table_.column_count(first_row) > 1 && is_last_data_row(first_row)) {
      for (std::size_t i = 0; i < table_.column_count(first_row); ++i)
        cells_.push_back(table_.cell(first_row, i));
    } else if (!has_header && has_duration(first_row, 0, {}) && has_duration(first_row, 1, {})) {
      fail(table_.cell(first_row, 0).span, "several durations",
           "put one duration on each line, such as 4.5h");
    } else {
      collect_column(first_row, has_header);
    }
    if (samples_.error.empty()) parse_cells();
    return samples_;
  }

 private:
  static bool starts_with_number(std::string_view text) {
    const std::size_t pos = text.find_first_not_of("+- ");
    return pos != std::string_view::npos && text[pos] >= '0' && text[pos] <= '9';
  }

  bool is_comment(std::size_t row) const { return table_.cell(row, 0).text.starts_with('#'); }

  bool is_last_data_row(std::size_t row) const {
    for (std::size_t r = row + 1; r < table_.row_count(); ++r) {
      if (!is_comment(r)) return false;
    }
    return true;
  }

  bool has_duration(std::size_t row, std::size_t column, std::optional<double> unit_s) const {
    const std::string_view text = table_.cell(row, column).text;
    auto time = parse_cell_duration(text, DecimalMark::point, 0.0);
    if (!time) time = parse_cell_duration(text, DecimalMark::comma, 0.0);
    return time && (time->has_unit || unit_s);
  }

  /// Collects column 0. With a header, falls back to the only column that has durations.
  void collect_column(std::size_t first_row, bool has_header) {
    std::size_t column = 0;
    if (has_header && first_row + 1 < table_.row_count()) {
      std::vector<std::size_t> duration_columns;
      for (std::size_t c = 0; c < table_.column_count(first_row); ++c) {
        const auto unit = parse_header_unit_s(table_.cell(first_row, c).text);
        if (has_duration(first_row + 1, c, unit)) duration_columns.push_back(c);
      }
      const bool is_in_first = std::count(duration_columns.begin(), duration_columns.end(), 0U) > 0;
      if (!is_in_first && duration_columns.size() == 1) column = duration_columns[0];
    }
    if (has_header) column_unit_s_ = parse_header_unit_s(table_.cell(first_row, column).text);
    for (std::size_t r = first_row + (has_header ? 1 : 0); r < table_.row_count(); ++r) {
      const CsvCell cell = table_.cell(r, column);
      if (cell.text.empty() || is_comment(r)) continue;
      if (column > 0 && is_totals_row_label(table_.cell(r, 0).text)) continue;
      cells_.push_back(cell);
    }
  }

  void parse_cells() {
    DecimalMarkDetector detector;
    for (const CsvCell& cell : cells_) detector.add_cell(cell.text);
    // The language uses a decimal point, but a table separated by semicolons or tabs may come from
    // a locale with a decimal comma.
    const bool is_spreadsheet = table_.separator() == ';' || table_.separator() == '\t';
    const DecimalMark mark = detector.detected_mark().value_or(DecimalMark::point);
    for (const CsvCell& cell : cells_) {
      if (!detector.detected_mark() && cell.text == detector.ambiguous_cell() &&
          (is_spreadsheet || cell.text.contains(','))) {
        std::string_view rest = cell.text;
        const double as_thousands =
            consume_number(rest, !rest.contains(',') ? DecimalMark::comma : DecimalMark::point)
                .value_or(0.0);
        return fail(cell.span, "",
                    Message("write {0}{1} or {2}0{1}", as_thousands, rest,
                            with_decimal_point(cell.text, rest.size())));
      }
      const auto time = parse_cell_duration(cell.text, mark, column_unit_s_.value_or(0.0));
      const bool is_valid = time && time->seconds_or_bare_number >= 0 && !time->is_censored;
      if (is_valid && (time->has_unit || column_unit_s_)) {
        samples_.values_s.push_back(time->seconds_or_bare_number *
                                    (time->has_unit ? 1.0 : *column_unit_s_));
        continue;
      }
      return fail(cell.span, "",
                  is_valid ? Message("write {}h, or the unit in a heading: hours",
                                     with_decimal_point(cell.text, 0))
                           : "put one duration on each line, such as 4.5h");
    }
  }

  /// Returns `text` without its last `suffix_length` bytes, and with commas replaced by points.
  static std::string with_decimal_point(std::string_view text, std::size_t suffix_length) {
    std::string number(text.substr(0, text.size() - suffix_length));
    std::replace(number.begin(), number.end(), ',', '.');
    return number;
  }

  void fail(SourceSpan span, const Message& problem, Hint hint) {
    const auto line = 1 + std::count(text_.begin(), text_.begin() + span.begin, '\n');
    const std::size_t begin = text_.rfind('\n', span.begin == 0 ? 0 : span.begin - 1);
    std::string line_text =
        text_.substr(begin == std::string::npos || span.begin == 0 ? 0 : begin + 1);
    line_text = line_text.substr(0, std::min<std::size_t>(line_text.find_first_of("\r\n"), 40));
    samples_.values_s.clear();
    samples_.error = problem.empty() ? Message("line {} is \"{}\"; expected a duration with a unit",
                                               line, line_text)
                                     : Message("line {} has {}", line, problem);
    samples_.hint = std::move(hint);
  }

  std::string text_;
  CsvTable table_;
  std::vector<CsvCell> cells_;
  std::optional<double> column_unit_s_;
  DurationSamples samples_;
};

}  // namespace

DurationSamples parse_samples(const std::string& content) {
  return DurationSampleReader(content).read();
}

}  // namespace nines
