#include "studies/records/rows.hpp"

#include <cmath>

#include "studies/records/dates.hpp"
#include "studies/records/vocabulary.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxSummaryRows = 12;

class DataRowSelector {
 public:
  DataRowSelector(const CsvTable& csv, const std::vector<CsvColumnProfile>& columns,
                  const TableBounds& bounds)
      : csv_(csv),
        columns_(columns),
        header_row_(bounds.header_row),
        first_data_row_(bounds.first_data_row),
        end_row_(bounds.end_row),
        time_column_index_(bounds.time_column_index) {}

  std::vector<std::size_t> select_rows(const SourceText& source, TableDiagnostics& diagnostics) {
    const std::size_t first_summary_row = find_first_summary_row();
    std::vector<std::size_t> rows;
    for (std::size_t r = first_data_row_; r < end_row_; ++r) {
      const CsvCell first_cell = csv_.cell(r, 0);
      const CsvCell label = first_cell.text.empty() ? csv_.cell(r, 1) : first_cell;
      if (repeats_header(csv_, header_row_, r)) continue;
      if (is_totals_row_label(label.text) ||
          (r >= first_summary_row && is_summary_row_label(label.text)) ||
          r == find_unlabelled_total_row()) {
        summary_rows_.add(label.span, source);
      } else if (is_comment_row(r)) {
        comment_rows_.add(label.span, source);
      } else if (const std::optional<SourceSpan> extra = find_cell_beyond_header(r)) {
        extra_cells_.add(*extra, source);
      } else {
        rows.push_back(r);
      }
    }
    diagnostics.add_warning(summary_rows_, "skipped summary rows (totals or averages)");
    diagnostics.add_warning(comment_rows_, "skipped comments");
    diagnostics.add_error(extra_cells_, "has no column: the row has more cells than the header",
                          "put quotes around cells that contain a comma");
    return rows;
  }

 private:
  bool has_duration_or_date(std::size_t row) const {
    const std::string_view text = csv_.cell(row, time_column_index_).text;
    return parse_cell_duration(text, DecimalMark::point, 0.0) ||
           parse_cell_duration(text, DecimalMark::comma, 0.0) || parse_date(text).is_valid();
  }

  bool is_comment_row(std::size_t row) const {
    const std::string_view first_text = csv_.cell(row, 0).text;
    std::size_t filled = 0;
    for (std::size_t c = 0; c < csv_.column_count(row) && filled < 2; ++c) {
      filled += csv_.cell(row, c).text.empty() ? 0 : 1;
    }
    if (columns_.size() > 1 && filled == 1 && !has_duration_or_date(row)) return true;
    if (!is_comment_or_footnote(first_text)) return false;
    const bool starts_with_marker = first_text[0] == '#' || first_text[0] == '*';
    return !starts_with_marker || !has_duration_or_date(row);
  }

  std::optional<SourceSpan> find_cell_beyond_header(std::size_t row) const {
    for (std::size_t c = columns_.back().csv_column_index + 1; c < csv_.column_count(row); ++c) {
      if (!csv_.cell(row, c).text.empty()) return csv_.cell(row, c).span;
    }
    return std::nullopt;
  }

  /// Returns the first of the trailing rows labelled "Mean", "Max" and the like, or `end_row_`.
  /// Only trailing rows count, because a data row may describe a host that is named "max".
  std::size_t find_first_summary_row() const {
    std::size_t first = end_row_;
    for (std::size_t r = end_row_; r-- > first_data_row_ && end_row_ - r <= kMaxSummaryRows;) {
      const std::string_view text = csv_.cell(r, 0).text;
      if (is_summary_row_label(text)) {
        first = r;
      } else if (!is_totals_row_label(text) && !is_comment_row(r)) {
        break;
      }
    }
    return first;
  }

  /// Returns the last row if it lacks a label and holds the column's sum or mean; else `end_row_`.
  std::size_t find_unlabelled_total_row() {
    if (unlabelled_total_row_) return *unlabelled_total_row_;
    unlabelled_total_row_ = end_row_;
    const std::size_t last = end_row_ - 1;
    if (time_column_index_ == 0 || last < first_data_row_ + 2 || !csv_.cell(last, 0).text.empty() ||
        csv_.cell(last - 1, 0).text.empty()) {
      return end_row_;
    }
    for (const DecimalMark mark : {DecimalMark::point, DecimalMark::comma}) {
      double sum = 0.0;
      double count = 0.0;
      const auto number = [&](std::size_t row) {
        const auto time = parse_cell_duration(csv_.cell(row, time_column_index_).text, mark, 0.0);
        return time ? time->seconds_or_bare_number : 0.0;
      };
      for (std::size_t r = first_data_row_; r < last; ++r) {
        sum += number(r);
        count += number(r) > 0 ? 1 : 0;
      }
      const double last_value = number(last);
      if (last_value > 0 && (std::fabs(last_value / sum - 1) < 1e-3 ||
                             std::fabs(last_value / sum * count - 1) < 1e-3)) {
        unlabelled_total_row_ = last;
      }
    }
    return *unlabelled_total_row_;
  }

  const CsvTable& csv_;
  const std::vector<CsvColumnProfile>& columns_;
  std::size_t header_row_;
  std::size_t first_data_row_;
  std::size_t end_row_;
  std::size_t time_column_index_;
  std::optional<std::size_t> unlabelled_total_row_;
  ProblemCellTally summary_rows_, comment_rows_, extra_cells_;
};

}  // namespace

std::vector<std::size_t> select_data_rows(const CsvTable& csv,
                                          const std::vector<CsvColumnProfile>& columns,
                                          const TableBounds& bounds, const SourceText& source,
                                          TableDiagnostics& diagnostics) {
  return DataRowSelector(csv, columns, bounds).select_rows(source, diagnostics);
}

}  // namespace nines
