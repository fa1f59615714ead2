#include "topologies/language/law_samples.hpp"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "topologies/language/csv.hpp"
#include "topologies/language/csv_times.hpp"
#include "topologies/language/words.hpp"

namespace nines {
namespace {

class SampleReader {
 public:
  explicit SampleReader(const std::string& content) : text_(as_utf8(content)), table_(text_) {}

  Samples read() {
    if (const std::string other = what_else(text_); !other.empty()) {
      return {{}, fmt::format("line 1 is {}; expected text", other), "save it as CSV"};
    }
    if (table_.unclosed_quote()) {
      fail(*table_.unclosed_quote(), "a cell whose quote is not closed", "close the quote");
      return samples_;
    }
    std::size_t first = 0;
    while (first < table_.rows() && is_comment(first)) ++first;
    if (first == table_.rows()) return samples_;
    const bool named = !begins_with_figure(table_.cell(first, 0).text) ||
                       (table_.cell(first, 0).text.empty() && table_.width(first) > 1);
    if (!named && table_.width(first) > 1 && only_row(first)) {
      for (std::size_t i = 0; i < table_.width(first); ++i) cells_.push_back(table_.cell(first, i));
    } else if (!named && has_time(first, 0, {}) && has_time(first, 1, {})) {
      fail(table_.cell(first, 0).place, "several durations", "one duration a line: 4.5h");
    } else {
      take_column(first, named);
    }
    if (samples_.wrong.empty()) read_cells();
    return samples_;
  }

 private:
  static bool begins_with_figure(std::string_view text) {
    const std::size_t at = text.find_first_not_of("+- ");
    return at != std::string_view::npos && text[at] >= '0' && text[at] <= '9';
  }

  bool is_comment(std::size_t row) const { return table_.cell(row, 0).text.starts_with('#'); }

  bool only_row(std::size_t row) const {
    for (std::size_t r = row + 1; r < table_.rows(); ++r) {
      if (!is_comment(r)) return false;
    }
    return true;
  }

  bool has_time(std::size_t row, std::size_t column, std::optional<double> unit_s) const {
    const std::string_view text = table_.cell(row, column).text;
    auto time = time_of_cell(text, DecimalMark::point, 0.0);
    if (!time) time = time_of_cell(text, DecimalMark::comma, 0.0);
    return time && (time->has_unit || unit_s);
  }

  /// The first column; below names the only one with durations if the first has none.
  void take_column(std::size_t first, bool named) {
    std::size_t column = 0;
    if (named && first + 1 < table_.rows()) {
      std::vector<std::size_t> with_times;
      for (std::size_t c = 0; c < table_.width(first); ++c) {
        const auto unit = unit_in_name(table_.cell(first, c).text).size_s;
        if (has_time(first + 1, c, unit)) with_times.push_back(c);
      }
      const bool in_first = std::count(with_times.begin(), with_times.end(), 0U) > 0;
      if (!in_first && with_times.size() == 1) column = with_times[0];
    }
    if (named) unit_s_ = unit_in_name(table_.cell(first, column).text).size_s;
    for (std::size_t r = first + (named ? 1 : 0); r < table_.rows(); ++r) {
      const TableCell cell = table_.cell(r, column);
      if (cell.text.empty() || is_comment(r)) continue;
      if (column > 0 && names_a_sum(table_.cell(r, 0).text)) continue;
      cells_.push_back(cell);
    }
  }

  void read_cells() {
    DecimalMarks marks;
    for (const TableCell& cell : cells_) marks.see(cell.text);
    // The language itself has a decimal point; a table with semicolons may come from where it is
    // a comma.
    const bool of_table = table_.separator() == ';' || table_.separator() == '\t';
    const DecimalMark mark = marks.mark().value_or(DecimalMark::point);
    for (const TableCell& cell : cells_) {
      if (!marks.mark() && cell.text == marks.doubtful() &&
          (of_table || cell.text.find(',') != std::string_view::npos)) {
        std::string_view rest = cell.text;
        const double whole =
            take_number(rest, rest.find(',') == std::string_view::npos ? DecimalMark::comma
                                                                       : DecimalMark::point)
                .value_or(0.0);
        return fail(cell.place, "",
                    fmt::format("write {0}{1} or {2}0{1}", whole, rest,
                                with_point(cell.text, rest.size())));
      }
      const auto time = time_of_cell(cell.text, mark, unit_s_.value_or(0.0));
      const bool readable = time && time->amount >= 0 && !time->and_more;
      if (readable && (time->has_unit || unit_s_)) {
        samples_.values_s.push_back(time->amount * (time->has_unit ? 1.0 : *unit_s_));
        continue;
      }
      return fail(cell.place, "",
                  readable ? fmt::format("write {}h, or the unit in a heading: hours",
                                         with_point(cell.text, 0))
                           : "one duration a line: 4.5h");
    }
  }

  /// The number without what is behind it, with a decimal point.
  static std::string with_point(std::string_view text, std::size_t behind) {
    std::string number(text.substr(0, text.size() - behind));
    std::replace(number.begin(), number.end(), ',', '.');
    return number;
  }

  void fail(Place place, const std::string& what, std::string hint) {
    const auto line = 1 + std::count(text_.begin(), text_.begin() + place.begin, '\n');
    const std::size_t begin = text_.rfind('\n', place.begin == 0 ? 0 : place.begin - 1);
    std::string whole =
        text_.substr(begin == std::string::npos || place.begin == 0 ? 0 : begin + 1);
    whole = whole.substr(0, std::min<std::size_t>(whole.find_first_of("\r\n"), 40));
    samples_.values_s.clear();
    samples_.wrong =
        what.empty()
            ? fmt::format("line {}, is \"{}\"; expected a duration with a unit", line, whole)
            : fmt::format("line {}, has {}", line, what);
    samples_.hint = std::move(hint);
  }

  std::string text_;
  CellTable table_;
  std::vector<TableCell> cells_;
  std::optional<double> unit_s_;
  Samples samples_;
};

}  // namespace

Samples samples_in(const std::string& content) { return SampleReader(content).read(); }

}  // namespace nines
