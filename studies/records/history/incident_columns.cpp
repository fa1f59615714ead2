#include "studies/records/history/incident_columns.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/records/outage_dates.hpp"
#include "studies/records/vocabulary.hpp"

namespace nines::history {
namespace {

/// Headers without spaces and punctuation, the most specific first. "name" or "id" may follow.
constexpr std::array kComponentHeaders{"host",     "server",    "node",       "instance",
                                       "device",   "machine",   "rechner",    "geraet",
                                       "호스트",   "호스트명",  "서버",       "서버명",
                                       "장비",     "장비명",    "cmdbci",     "configurationitem",
                                       "ci",       "component", "components", "komponente",
                                       "구성요소", "asset",     "target",     "monitor",
                                       "system",   "service",   "dienst",     "서비스"};

class IncidentTimeFinder {
 public:
  IncidentTimeFinder(const std::vector<CsvColumnProfile>& columns,
                     const LifetimeTableOptions& options, Diagnostics& diagnostics)
      : columns_(columns), options_(options), diagnostics_(diagnostics) {}

  ColumnIndicesByRole find() {
    Diagnostics of_lifetimes;
    roles_ = assign_roles(columns_, {.date_range_meaning = "outages"}, of_lifetimes);
    const ColumnIndex start = named(options_.start_column);
    const ColumnIndex end = named(options_.end_column);
    const ColumnIndex duration = named(options_.repair_column);
    if (!diagnostics_.empty()) return roles_;
    find_unnamed_times(start, end);
    roles_.repair_time = duration ? duration : find_duration();
    if (!end && roles_.repair_time && (duration || !has_time_of_day(roles_.restore_date)))
      roles_.restore_date.reset();
    if (!roles_.failure_date || !(roles_.restore_date || roles_.repair_time)) {
      ask_for_columns();
    } else if ((!start || !(end || duration)) &&
               !reject_ambiguous_dates(columns_, roles_, options_, diagnostics_)) {
      warn_of_unused_times(columns_, roles_, diagnostics_);
    }
    return roles_;
  }

 private:
  using ColumnIndex = std::optional<std::size_t>;

  /// "Start time" stands for the "Start date" that it is paired with.
  ColumnIndex named(const std::string& name) {
    const ColumnIndex column = find_column_by_name(columns_, name, diagnostics_);
    for (const auto& [date, time] : roles_.time_of_day_column_by_date_column) {
      if (time == column) return date;
    }
    return column;
  }

  template <class Predicate>
  std::vector<std::size_t> unused_columns(Predicate accepts) const {
    std::vector<std::size_t> found;
    for (std::size_t c = 0; c < columns_.size(); ++c) {
      const auto is_time_of = [&](const auto& pair) { return pair.second == c; };
      if (c != roles_.failure_date && c != roles_.restore_date && c != roles_.shared_date &&
          accepts(columns_[c]) &&
          std::ranges::none_of(roles_.time_of_day_column_by_date_column, is_time_of))
        found.push_back(c);
    }
    return found;
  }

  template <class Predicate>
  ColumnIndex first_unused_column(Predicate accepts) const {
    const std::vector<std::size_t> found = unused_columns(accepts);
    return found.empty() ? ColumnIndex() : found.front();
  }

  bool has_time_of_day(ColumnIndex c) const {
    return c && (!columns_[*c].is_mostly_dates() || columns_[*c].datetime_count > 0 ||
                 roles_.time_of_day_column_by_date_column.contains(*c));
  }

  /// A column of unreadable dates is taken by its name, so that its first cell is quoted.
  void find_unnamed_times(ColumnIndex start, ColumnIndex end) {
    if (start || roles_.failure_date == end) roles_.failure_date = start;
    if (end || roles_.restore_date == start) roles_.restore_date = end;
    const auto look_for = [&](ColumnIndex& role, bool (*is_name)(const std::vector<std::string>&)) {
      if (role) return;
      role = first_unused_column([&](const CsvColumnProfile& c) {
        return is_name(c.name_words) && may_hold_points_in_time(c);
      });
    };
    look_for(roles_.restore_date, is_outage_end_name);
    look_for(roles_.failure_date, is_outage_start_name);
    const auto dates = unused_columns(std::mem_fn(&CsvColumnProfile::is_mostly_dates));
    if (!roles_.failure_date && dates.size() == 1 && (roles_.restore_date || find_duration()))
      roles_.failure_date = dates.front();
    const auto is_time_of_day = [&](ColumnIndex c) {
      return c && columns_[*c].is_mostly_times_of_day();
    };
    if (is_time_of_day(roles_.failure_date) && !dates.empty()) {
      roles_.shared_date = dates.front();
    } else if (is_time_of_day(roles_.restore_date) && !is_time_of_day(roles_.failure_date)) {
      roles_.shared_date = roles_.failure_date;
    }
  }

  /// Prefers "downtime" to "time to resolve" to "duration".
  ColumnIndex find_duration() {
    const auto rank = [&](const CsvColumnProfile& c) {
      if (!c.is_mostly_durations() || c.is_row_number || c.is_boolean()) return 0;
      const int repair_rank = name_match_rank(ColumnRole::repair_time, c.name_words);
      if (repair_rank > 0) return is_outage_log_column_name(c.name_words) ? 1 : 2;
      // "minutes" and "time (h)" qualify, but not "time to ack (ms)". Beside an end, they may be
      // labour.
      const bool is_only_unit = !roles_.restore_date && parse_header_unit(c.name).unit_s &&
                                strip_date_time_words(c.name_words).size() == 1;
      return name_match_rank(ColumnRole::lifetime, c.name_words) == kGenericNameRank || is_only_unit
                 ? 3
                 : 0;
    };
    std::vector<std::size_t> found = unused_columns([&](const auto& c) { return rank(c) > 0; });
    if (found.empty()) return std::nullopt;
    const std::size_t best =
        std::ranges::min(found, {}, [&](std::size_t c) { return rank(columns_[c]); });
    std::erase(found, best);
    if (!found.empty() && roles_.failure_date && !has_time_of_day(roles_.restore_date)) {
      const CsvColumnProfile& other = columns_[found.front()];
      diagnostics_.add_warning(other.header_cell.span,
                               verbatim(fmt::format("the length of outages is read from '{}', not "
                                                    "from '{}'",
                                                    columns_[best].name, other.name)),
                               verbatim("add --duration-column with the right one"));
    }
    return best;
  }

  void ask_for_columns() {
    std::vector<std::size_t> times = unused_columns(may_hold_points_in_time);
    // In "day, first time, second time", the two times are the bounds.
    const auto is_date = [&](std::size_t c) { return !columns_[c].is_mostly_times_of_day(); };
    if (times.size() > 2 && std::ranges::count_if(times, is_date) == 1)
      std::erase_if(times, is_date);
    const auto numbers = unused_columns([](const CsvColumnProfile& c) {
      return c.is_mostly_durations() && !c.is_row_number && !is_non_time_column_name(c.name_words);
    });
    std::string options;
    const auto suggest = [&](const char* role, const std::vector<std::size_t>& from) {
      options += fmt::format(" --{}-column {}", role,
                             from.empty() ? "NAME" : shell_quote(columns_[from.front()].name));
    };
    if (!roles_.failure_date) suggest("start", times);
    if (!roles_.failure_date && !times.empty()) times.erase(times.begin());
    const bool lacks_end = !roles_.restore_date && !roles_.repair_time;
    if (lacks_end)
      times.empty() && !numbers.empty() ? suggest("duration", numbers) : suggest("end", times);
    diagnostics_.add_error(
        columns_[0].header_cell.span,
        verbatim(fmt::format("cannot tell which column has the {} of an outage",
                             roles_.failure_date ? "end or the duration" : "start")),
        verbatim(fmt::format("add{}, or name others of: {}\nif there are none, {}", options,
                             join(columns_, ", ", &CsvColumnProfile::name), kIncidentCsvHint)));
  }

  const std::vector<CsvColumnProfile>& columns_;
  const LifetimeTableOptions& options_;
  Diagnostics& diagnostics_;
  ColumnIndicesByRole roles_;
};

}  // namespace

ColumnIndicesByRole find_incident_times(const std::vector<CsvColumnProfile>& columns,
                                        const LifetimeTableOptions& options,
                                        Diagnostics& diagnostics) {
  return IncidentTimeFinder(columns, options, diagnostics).find();
}

std::optional<std::size_t> find_component_column(const std::vector<CsvColumnProfile>& columns,
                                                 const RecordOptions& options,
                                                 Diagnostics& diagnostics) {
  if (!options.component_column.empty())
    return find_column_by_name(columns, options.component_column, diagnostics);
  // A plural such as "affected servers" may be a count, so it comes last.
  for (const std::string plural : {"", "s"}) {
    for (const std::string header : kComponentHeaders) {
      for (const std::string& name :
           {header, header + "name", "affected" + header, header + "id"}) {
        for (std::size_t c = 0; c < columns.size(); ++c) {
          if (join(columns[c].name_words, "") == name + plural &&
              (plural.empty() || !columns[c].is_mostly_durations()))
            return c;
        }
      }
    }
  }
  return std::nullopt;
}

}  // namespace nines::history
