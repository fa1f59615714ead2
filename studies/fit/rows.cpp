#include "studies/fit/rows.hpp"

#include <cmath>

#include "studies/fit/dates.hpp"
#include "studies/fit/vocabulary.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostBelow = 12;  // rows of statistics at the end of a table

class RowFilter {
 public:
  RowFilter(const CellTable& cells, const std::vector<TableColumn>& columns,
            const TableBounds& bounds)
      : cells_(cells),
        columns_(columns),
        heading_(bounds.heading),
        first_(bounds.first),
        end_(bounds.end),
        time_(bounds.time) {}

  /// The others, with what was left out.
  std::vector<std::size_t> rows(const Source& source, TableMessages& messages) {
    const std::size_t statistics = first_statistic();
    std::vector<std::size_t> rows;
    for (std::size_t r = first_; r < end_; ++r) {
      const TableCell first = cells_.cell(r, 0);
      const TableCell label = first.text.empty() ? cells_.cell(r, 1) : first;
      if (repeats(cells_, heading_, r)) continue;
      if (names_a_sum(label.text) || (r >= statistics && names_a_statistic(label.text)) ||
          r == unnamed_sum()) {
        sums_.add(label.place, source);
      } else if (is_remark_at(r)) {
        remarks_.add(label.place, source);
      } else if (const std::optional<Place> extra = beyond_columns(r)) {
        wide_.add(*extra, source);
      } else {
        rows.push_back(r);
      }
    }
    messages.warn(sums_, "a sum or average is no lifetime and is left out");
    messages.warn(remarks_, "a remark is left out");
    messages.error(wide_, "has no column: the row has more cells than there are names",
                   "put cells that have a comma in quotes");
    return rows;
  }

 private:
  bool has_time(std::size_t row) const {
    const std::string_view text = cells_.cell(row, time_).text;
    return time_of_cell(text, DecimalMark::point, 0.0) ||
           time_of_cell(text, DecimalMark::comma, 0.0) || instants_of(text).any();
  }

  bool is_remark_at(std::size_t row) const {
    const std::string_view first = cells_.cell(row, 0).text;
    std::size_t filled = 0;
    for (std::size_t c = 0; c < cells_.width(row) && filled < 2; ++c) {
      filled += cells_.cell(row, c).text.empty() ? 0 : 1;
    }
    if (columns_.size() > 1 && filled == 1 && !has_time(row)) return true;
    if (!is_remark(first)) return false;
    const bool by_sign = first[0] == '#' || first[0] == '*';
    return !by_sign || !has_time(row);
  }

  std::optional<Place> beyond_columns(std::size_t row) const {
    for (std::size_t c = columns_.back().at + 1; c < cells_.width(row); ++c) {
      if (!cells_.cell(row, c).text.empty()) return cells_.cell(row, c).place;
    }
    return std::nullopt;
  }

  /// "Mean", "Max": only rows at the end of the table; a host may be called so.
  std::size_t first_statistic() const {
    std::size_t first = end_;
    for (std::size_t r = end_; r-- > first_ && end_ - r <= kMostBelow;) {
      const std::string_view text = cells_.cell(r, 0).text;
      if (names_a_statistic(text)) {
        first = r;
      } else if (!names_a_sum(text) && !is_remark_at(r)) {
        break;
      }
    }
    return first;
  }

  /// The last row, if it has no name, the others do, and it is their sum or mean.
  std::size_t unnamed_sum() {
    if (unnamed_sum_) return *unnamed_sum_;
    unnamed_sum_ = end_;
    const std::size_t last = end_ - 1;
    if (time_ == 0 || last < first_ + 2 || !cells_.cell(last, 0).text.empty() ||
        cells_.cell(last - 1, 0).text.empty()) {
      return end_;
    }
    for (const DecimalMark mark : {DecimalMark::point, DecimalMark::comma}) {
      double sum = 0.0;
      double count = 0.0;
      const auto number = [&](std::size_t row) {
        const auto time = time_of_cell(cells_.cell(row, time_).text, mark, 0.0);
        return time ? time->amount : 0.0;
      };
      for (std::size_t r = first_; r < last; ++r) {
        sum += number(r);
        count += number(r) > 0 ? 1 : 0;
      }
      const double told = number(last);
      if (told > 0 &&
          (std::fabs(told / sum - 1) < 1e-3 || std::fabs(told / sum * count - 1) < 1e-3)) {
        unnamed_sum_ = last;
      }
    }
    return *unnamed_sum_;
  }

  const CellTable& cells_;
  const std::vector<TableColumn>& columns_;
  std::size_t heading_;
  std::size_t first_;
  std::size_t end_;
  std::size_t time_;
  std::optional<std::size_t> unnamed_sum_;
  CellsToTell sums_, remarks_, wide_;
};

}  // namespace

std::vector<std::size_t> rows_of_lives(const CellTable& cells,
                                       const std::vector<TableColumn>& columns,
                                       const TableBounds& bounds, const Source& source,
                                       TableMessages& messages) {
  return RowFilter(cells, columns, bounds).rows(source, messages);
}

}  // namespace nines
