#include "studies/fit/outage_dates.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/fit/vocabulary.hpp"

namespace nines {
namespace {

using Words = std::initializer_list<std::string_view>;

bool has_any_part(const std::string& text, Words parts) {
  return std::ranges::any_of(parts, [&](auto part) { return text.find(part) != text.npos; });
}

/// Returns "impact" for "Impact end", or nullopt if the name has none of `bounds`.
std::optional<std::string> subject_of(const CsvColumnProfile& column, Words bounds) {
  std::string name = join(strip_date_time_words(column.name_words), "");
  for (const std::string_view bound : bounds) {
    if (const std::size_t at = name.rfind(bound); at != std::string::npos)
      return name.erase(at, bound.size());
  }
  return std::nullopt;
}

int pair_score(const CsvColumnProfile& start, const CsvColumnProfile& end, bool is_first_start) {
  const auto is_forecast = [](const CsvColumnProfile& column) {
    return has_any_part(join(column.name_words, " "), {"plan", "scheduled", "estimated", "expected",
                                                       "target", "due", "soll", "예정", "계획"});
  };
  const auto subject = subject_of(start, {"started", "start", "beginn", "begin", "시작"});
  const bool is_pair =
      subject && subject == subject_of(end, {"ended", "ende", "end", "stop", "finish", "종료"});
  const bool is_of_outage =
      is_pair && (subject->empty() || subject == "at" ||
                  has_any_part(*subject, {"impact", "actual", "outage", "down"}));
  const bool is_plain_start = subject == "" || subject == "at";  // better than "created"
  const int fit = is_of_outage ? 2 : (is_pair && is_first_start) || is_plain_start ? 1 : 0;
  return fit - (is_forecast(start) ? 3 : 0) - (is_forecast(end) ? 3 : 0);
}

}  // namespace

void choose_outage_dates(const std::vector<CsvColumnProfile>& columns, ColumnIndicesByRole& roles) {
  const std::size_t first_start = *roles.failure_date;
  int best = pair_score(columns[first_start], columns[*roles.restore_date], true);
  for (std::size_t s = 0; s < columns.size(); ++s) {
    if (!columns[s].is_mostly_dates() || !is_outage_start_name(columns[s].name_words)) continue;
    for (std::size_t e = 0; e < columns.size(); ++e) {
      if (e == s || !columns[e].is_mostly_dates() || !is_outage_end_name(columns[e].name_words))
        continue;
      const int score = pair_score(columns[s], columns[e], s == first_start);
      if (score <= best) continue;
      best = score;
      roles.failure_date = s;
      roles.restore_date = e;
    }
  }
}

bool may_hold_points_in_time(const CsvColumnProfile& column) {
  if (contains(column.name_words, "id")) return false;
  if (column.is_mostly_dates()) return true;
  if (is_duration_column_name(column.name_words)) return false;
  if (column.is_mostly_times_of_day())
    return name_match_rank(ColumnRole::repair_time, column.name_words) == 0;
  const std::string& cell = column.first_non_status_cell_text;
  const auto digits = std::ranges::count_if(cell, [](char c) { return c >= '0' && c <= '9'; });
  return digits >= 6 && cell.size() < 64 && !column.is_mostly_durations() &&
         !is_non_time_column_name(column.name_words) &&
         (is_point_in_time_name(column.name_words) ||
          (std::ranges::count(cell, ':') > 0 && contains(cell, ' ')));
}

void warn_of_unused_times(const std::vector<CsvColumnProfile>& columns,
                          const ColumnIndicesByRole& roles, Diagnostics& diagnostics) {
  std::vector<std::optional<std::size_t>> used{roles.failure_date, roles.restore_date,
                                               roles.repair_time, roles.shared_date};
  for (const auto& [date, time] : roles.time_of_day_column_by_date_column) used.emplace_back(time);
  std::vector<const CsvColumnProfile*> others;
  for (std::size_t c = 0; c < columns.size(); ++c) {
    if (!contains(used, c) && may_hold_points_in_time(columns[c])) others.push_back(&columns[c]);
  }
  if (others.empty()) return;
  const CsvColumnProfile& start = columns[*roles.failure_date];
  const CsvColumnProfile& end =
      columns[roles.restore_date ? *roles.restore_date : *roles.repair_time];
  diagnostics.add_warning(
      others.front()->header_cell.span,
      verbatim(fmt::format("outages are read from '{}' and '{}', but there are also times in {}",
                           start.name, end.name,
                           join(others, ", ", [](const auto* c) { return "'" + c->name + "'"; }))),
      verbatim(fmt::format("--start-column {} --{}-column {} confirms this; or name the others",
                           shell_quote(start.name), roles.restore_date ? "end" : "duration",
                           shell_quote(end.name))));
}

}  // namespace nines
