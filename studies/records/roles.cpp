#include "studies/records/roles.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <string_view>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/records/outage_dates.hpp"
#include "studies/records/vocabulary.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxDistinctStatusWords = 20;
constexpr std::size_t kMaxDistinctStatusCodes = 3;

/// Returns true if every word of a column name is a time word or a unit: "time", "duration_min".
bool is_generic_time_name(const std::vector<std::string>& words) {
  return std::all_of(words.begin(), words.end(), [](const std::string& word) {
    return seconds_per_unit(word) || name_match_rank(ColumnRole::lifetime, {word}) > 0;
  });
}

std::optional<double> upper_median(std::vector<double> values) {
  if (values.empty()) return std::nullopt;
  std::ranges::sort(values);
  return values[values.size() / 2];
}

/// Returns the median of the sampled periods between two date columns. Each period uses the date
/// order that makes it shortest.
std::optional<double> median_time_between_dates_s(const CsvColumnProfile& begin,
                                                  const CsvColumnProfile& end) {
  std::vector<double> periods_s;
  for (std::size_t row = 0; row < begin.sample_dates.size(); ++row) {
    std::optional<double> shortest_s;
    for (std::size_t order = 0; order < kDateOrderCount; ++order) {
      const auto& begin_s = begin.sample_dates[row].unix_time_by_order_s[order];
      const auto& end_s = end.sample_dates[row].unix_time_by_order_s[order];
      if (begin_s && end_s && *end_s >= *begin_s)
        shortest_s = std::min(*end_s - *begin_s, shortest_s.value_or(*end_s - *begin_s));
    }
    if (shortest_s) periods_s.push_back(*shortest_s);
  }
  return upper_median(std::move(periods_s));
}

/// Returns the options that select `c`: "--time age_days", plus "--unit d" if its name has no unit.
std::string format_time_option_hint(const CsvColumnProfile& c) {
  return fmt::format("--time {}{}", shell_quote(c.name),
                     parse_header_unit(c.name).unit_s ? "" : " --unit d");
}

class ColumnRoleFinder {
 public:
  ColumnRoleFinder(const std::vector<CsvColumnProfile>& columns,
                   const LifetimeTableOptions& options, Diagnostics& diagnostics)
      : columns_(columns), options_(options), diagnostics_(diagnostics) {}

  ColumnIndicesByRole assign_all_roles() {
    roles_.lifetime = find_by_name(options_.time_column);
    roles_.repair_time = find_by_name(options_.repair_column);
    roles_.group = find_by_name(options_.group_column);
    find_delayed_entry_column();
    if (!diagnostics_.empty()) return roles_;
    find_date_columns(looks_like_outage_log());
    pair_time_of_day_columns();
    if (roles_.is_outage_log && !reject_ambiguous_dates(columns_, roles_, options_, diagnostics_))
      warn_of_unused_times(columns_, roles_, diagnostics_);
    find_repair_time_column();
    if (!roles_.lifetime) {
      find_lifetime_column(looks_like_outage_log());
      if (reject_numeric_start_stop_columns()) return roles_;
    }
    if (!roles_.lifetime && roles_.start_date) reject_ambiguous_lifetime_dates();
    check_delayed_entry_column();
    if (roles_.has_lifetimes()) {
      const auto counts = best_matching_columns(
          ColumnRole::count, [](const CsvColumnProfile& c) { return c.is_mostly_durations(); });
      if (!counts.empty()) roles_.count = counts[0];
    }
    if (roles_.has_lifetimes()) find_status_column();
    find_incident_state_column();
    if (!roles_.lifetime && !roles_.repair_time && !roles_.start_date &&
        !(roles_.failure_date && roles_.restore_date)) {
      report_no_time_column();
    }
    return roles_;
  }

 private:
  using ColumnIndex = std::optional<std::size_t>;

  /// Returns true if `--periods` or a column name implies outages. Ignores the repair column.
  bool looks_like_outage_log() const {
    if (!options_.date_range_meaning.empty()) return options_.date_range_meaning == "outages";
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      if (i != roles_.repair_time && is_outage_log_column_name(columns_[i].name_words)) return true;
    }
    return false;
  }

  ColumnIndex find_by_name(const std::string& name) {
    return find_column_by_name(columns_, name, diagnostics_);
  }

  bool is_paired_time_of_day(std::size_t i) const {
    return std::any_of(roles_.time_of_day_column_by_date_column.begin(),
                       roles_.time_of_day_column_by_date_column.end(),
                       [&](const auto& pair) { return pair.second == i; });
  }

  bool has_assigned_role(std::size_t i) const {
    return i == roles_.lifetime || i == roles_.repair_time || i == roles_.group ||
           i == roles_.count || i == roles_.delayed_entry || is_paired_time_of_day(i);
  }

  /// Returns the columns without a role that `accepts` allows and whose names match `role` best.
  template <class Predicate>
  std::vector<std::size_t> best_matching_columns(ColumnRole role, Predicate accepts,
                                                 int max_rank = 99) const {
    std::vector<std::size_t> found;
    int best_rank = max_rank;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const int rank = name_match_rank(role, columns_[i].name_words);
      if (rank == 0 || rank > best_rank || has_assigned_role(i) || !accepts(columns_[i])) continue;
      if (rank < best_rank) found.clear();
      best_rank = rank;
      found.push_back(i);
    }
    return found;
  }

  // ---- Date columns ----

  void find_date_columns(bool is_outage_log) {
    const auto has_dates = [](const CsvColumnProfile& c) { return c.is_mostly_dates(); };
    const auto best_date_column = [&](ColumnRole role, int max_rank = 99) -> ColumnIndex {
      const auto found = best_matching_columns(role, has_dates, max_rank);
      return found.empty() ? std::nullopt : ColumnIndex(found[0]);
    };
    const auto specific_date_column = [&](ColumnRole role) {
      return best_date_column(role, kGenericNameRank - 1);
    };
    roles_.start_date = specific_date_column(ColumnRole::start_date);
    roles_.failure_date = specific_date_column(ColumnRole::failure_date);
    roles_.removal_date = specific_date_column(ColumnRole::removal_date);
    roles_.restore_date = specific_date_column(ColumnRole::restore_date);
    if (roles_.restore_date && roles_.restore_date == roles_.failure_date)
      roles_.failure_date.reset();
    if (options_.date_range_meaning == "outages") {
      if (!roles_.failure_date) roles_.failure_date = roles_.start_date;
      roles_.start_date.reset();
    } else if (options_.date_range_meaning.empty() && !is_outage_log && !has_lifetime_column() &&
               !roles_.repair_time && !roles_.start_date && !roles_.removal_date &&
               !roles_.restore_date) {
      // Columns "failed" and "end" imply outages; "from" and "to" may mean outages or lifetimes.
      is_outage_log =
          roles_.failure_date
              ? !best_date_column(ColumnRole::start_date) ||
                    best_date_column(ColumnRole::start_date) == roles_.failure_date
              : guess_if_periods_are_outages(best_date_column(ColumnRole::start_date),
                                             best_date_column(ColumnRole::removal_date));
    }
    if (!roles_.start_date && (is_outage_log || roles_.restore_date) &&
        options_.date_range_meaning != "lifetimes") {
      // In an outage log, a "start" column is the failure date and "end" the restore date.
      if (!roles_.failure_date) roles_.failure_date = best_date_column(ColumnRole::start_date);
      if (!roles_.failure_date && roles_.restore_date)
        roles_.failure_date = find_generic_date_column();
      if (!roles_.restore_date) roles_.restore_date = best_date_column(ColumnRole::removal_date);
      if (roles_.failure_date == roles_.restore_date) roles_.restore_date.reset();
      roles_.is_outage_log = roles_.failure_date && roles_.restore_date;
      if (roles_.is_outage_log) return;
    }
    if (!roles_.start_date) roles_.start_date = best_date_column(ColumnRole::start_date);
    if (!roles_.failure_date && !roles_.removal_date)
      roles_.removal_date = best_date_column(ColumnRole::removal_date);
    if (roles_.removal_date == roles_.start_date) roles_.removal_date.reset();
    if (roles_.start_date && !roles_.failure_date && !roles_.removal_date)
      roles_.start_date.reset();
  }

  void reject_ambiguous_lifetime_dates() {
    for (const ColumnRole role : {ColumnRole::start_date, ColumnRole::removal_date}) {
      const auto found =
          best_matching_columns(role, std::mem_fn(&CsvColumnProfile::is_mostly_dates));
      const ColumnIndex used =
          role == ColumnRole::start_date ? roles_.start_date : roles_.removal_date;
      if (found.size() < 2 || found[0] != used) continue;
      const CsvColumnProfile& other = columns_[found[1]];
      diagnostics_.add_error(other.header_cell.span,
                             Message("cannot tell whether a lifetime {} at '{}' or at '{}'",
                                     role == ColumnRole::start_date ? "starts" : "ends",
                                     columns_[found[0]].name, other.name),
                             "delete the other column, or rename it to 'other'");
    }
  }

  bool has_lifetime_column() const {
    return roles_.lifetime ||
           !best_matching_columns(ColumnRole::lifetime, may_be_durations, kGenericNameRank - 1)
                .empty();
  }

  /// Returns a date column with a name like "Time", which Zabbix exports next to "Recovery time".
  ColumnIndex find_generic_date_column() const {
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      if (columns_[i].is_mostly_dates() && strip_date_time_words(columns_[i].name_words).empty())
        return i;
    }
    return std::nullopt;
  }

  bool guess_if_periods_are_outages(ColumnIndex begin, ColumnIndex end) {
    if (!begin || !end || begin == end) return false;
    // Two pairs of "start" and "end" mark a list of changes or incidents. The caller asks which.
    ColumnIndicesByRole as_outages;
    as_outages.failure_date = begin;
    as_outages.restore_date = end;
    if (Diagnostics unused; reject_ambiguous_dates(columns_, as_outages, options_, unused))
      return true;
    return guess_if_outages(
        median_time_between_dates_s(columns_[*begin], columns_[*end]), columns_[*begin],
        fmt::format("the periods from '{}' to '{}'", columns_[*begin].name, columns_[*end].name));
  }

  /// A table of events, each with one date and a "duration", lists outages or lifetimes.
  bool guess_if_durations_are_outages(const CsvColumnProfile& column) {
    if (!options_.date_range_meaning.empty() || roles_.repair_time || roles_.start_date ||
        std::ranges::none_of(columns_, &CsvColumnProfile::is_mostly_dates))
      return false;
    const double unit_s = parse_header_unit(column.name)
                              .unit_s.value_or(seconds_per_unit(options_.time_unit).value_or(0.0));
    std::vector<double> times_s;
    for (const CellDuration& time : column.sample_durations) {
      if (time.has_unit || unit_s > 0)
        times_s.push_back(time.seconds_or_bare_number * (time.has_unit ? 1.0 : unit_s));
    }
    return guess_if_outages(upper_median(times_s), column,
                            fmt::format("the times in '{}'", column.name));
  }

  /// Guesses from their median length whether generically named periods are outages. Warns of the
  /// guess unless the periods are long enough to be lifetimes for certain.
  bool guess_if_outages(std::optional<double> median_s, const CsvColumnProfile& column,
                        const std::string& periods) {
    constexpr double kMaxOutageMedian_s = 2 * 86400.0;
    constexpr double kCertainLifetimeMedian_s = 30 * 86400.0;
    const auto is_censoring_status = [](const CsvColumnProfile& c) {
      return c.distinct_value_count > 1 &&
             c.status_word_count + c.boolean_cell_count == c.non_empty_count &&
             name_match_rank(ColumnRole::status, c.name_words) > 0 &&
             !parse_incident_closed({}, c.name_words.back());
    };
    if (!median_s || *median_s >= kCertainLifetimeMedian_s) return false;
    const bool are_outages = *median_s < kMaxOutageMedian_s && !roles_.delayed_entry &&
                             std::ranges::none_of(columns_, is_censoring_status);
    diagnostics_.add_warning(
        column.header_cell.span,
        Message("{} are read as {}", periods,
                are_outages ? "outages, because they are short" : "lifetimes"),
        are_outages ? "add --periods lifetimes if the units were running in these periods"
                    : "add --periods outages if they are times to repair");
    return are_outages;
  }

  /// Pairs each date column with the time-of-day column of the same subject ("start date", "start
  /// time"), or else with the next column. Unused dates are paired too, so that their times of day
  /// are not mistaken for durations.
  void pair_time_of_day_columns() {
    const auto may_be_time_of_day = [&](std::size_t i) {
      return i < columns_.size() && columns_[i].is_mostly_times_of_day() && !has_assigned_role(i);
    };
    std::vector<std::size_t> dates;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const CsvColumnProfile& c = columns_[i];
      if (c.is_mostly_dates() && 2 * c.datetime_count <= c.non_empty_count) dates.push_back(i);
    }
    for (const std::size_t date : dates) {
      for (std::size_t i = 0; i < columns_.size(); ++i) {
        const bool has_same_subject = strip_date_time_words(columns_[i].name_words) ==
                                      strip_date_time_words(columns_[date].name_words);
        if (has_same_subject && may_be_time_of_day(i))
          roles_.time_of_day_column_by_date_column.emplace(date, i);
      }
    }
    for (const std::size_t date : dates) {
      const std::size_t next = date + 1;
      if (!may_be_time_of_day(next)) continue;
      const std::vector<std::string>& words = columns_[next].name_words;
      const bool is_duration =
          is_duration_column_name(words) || name_match_rank(ColumnRole::repair_time, words) > 0;
      // In "date, start time, end time", both times share the date, so neither is paired with it.
      const bool has_shared_date =
          is_point_in_time_name(words) && !is_point_in_time_name(columns_[date].name_words);
      if (!is_duration && !has_shared_date)
        roles_.time_of_day_column_by_date_column.emplace(date, next);
    }
  }

  // ---- Delayed entry (left truncation) ----

  /// Returns true if `option` is "none" and the table has no column of that name.
  bool is_option_set_to_none(const std::string& option) const {
    return fold_text(option) == "none" && std::ranges::none_of(columns_, [](const auto& c) {
             return fold_text(c.name) == "none";
           });
  }

  void find_delayed_entry_column() {
    if (is_option_set_to_none(options_.delayed_entry_column)) return;
    const auto found =
        best_matching_columns(ColumnRole::delayed_entry, [](const CsvColumnProfile& c) {
          return (may_be_durations(c) && !c.is_row_number) || c.is_mostly_dates();
        });
    roles_.delayed_entry = !options_.delayed_entry_column.empty()
                               ? find_by_name(options_.delayed_entry_column)
                           : found.empty() ? ColumnIndex()
                                           : found[0];
    if (!roles_.delayed_entry) return;
    const CsvColumnProfile& entry = columns_[*roles_.delayed_entry];
    const bool has_start_date =
        !best_matching_columns(ColumnRole::start_date,
                               std::mem_fn(&CsvColumnProfile::is_mostly_dates))
             .empty();
    // A number like 45000 may be a spreadsheet date, but with no start dates it must be an age.
    roles_.delayed_entry_is_date =
        entry.is_mostly_dates() &&
        (has_start_date || entry.duration_cell_count < entry.date_cell_count);
    // Without another start date column, an "entry" date starts the lifetime: no left truncation.
    if (roles_.delayed_entry_is_date && !has_start_date && options_.delayed_entry_column.empty())
      roles_.delayed_entry.reset();
  }

  /// Drops an unusable left-truncation column, and warns of unused columns that look like one.
  void check_delayed_entry_column() {
    if (roles_.delayed_entry) {
      const CsvColumnProfile& c = columns_[*roles_.delayed_entry];
      if (roles_.has_lifetimes() && (!roles_.delayed_entry_is_date || roles_.start_date)) return;
      roles_.delayed_entry.reset();
      if (options_.delayed_entry_column.empty()) return;
      diagnostics_.add_error(
          c.header_cell.span,
          Message("column '{}' cannot be used as the start of observation", c.name),
          "the table needs lifetimes, and also installation dates if this column holds dates");
      return;
    }
    if (!roles_.lifetime || is_option_set_to_none(options_.delayed_entry_column)) return;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const CsvColumnProfile& c = columns_[i];
      const bool is_number = may_be_durations(c) && !c.is_row_number && !c.is_mostly_times_of_day();
      const bool may_be_entry =
          name_match_rank(ColumnRole::delayed_entry, c.name_words) > 0
              ? !c.is_row_number
              : is_number &&
                    name_match_rank(ColumnRole::start_date, c.name_words) >= kGenericNameRank;
      if (has_assigned_role(i) || !may_be_entry) continue;
      diagnostics_.add_warning(
          c.header_cell.span,
          Message("column '{}' is not used, but may show when observation began", c.name),
          is_number
              ? Message(
                    "add --entry {} if it is the age at the start of observation, or --entry none",
                    shell_quote(c.name))
              : "add a column named entry with the age at the start of observation, or add --entry "
                "none");
    }
  }

  // ---- Duration columns ----

  static bool may_be_durations(const CsvColumnProfile& c) {
    return c.is_mostly_durations() && !(c.is_boolean() && c.has_yes_and_no);
  }

  void find_repair_time_column() {
    if (roles_.repair_time) return;
    // Skip names that clearly mean a lifetime, such as "age since repair".
    const auto repairs =
        best_matching_columns(ColumnRole::repair_time, [](const CsvColumnProfile& c) {
          const int lifetime_rank = name_match_rank(ColumnRole::lifetime, c.name_words);
          return may_be_durations(c) && !c.is_row_number &&
                 (lifetime_rank == 0 || lifetime_rank >= 3);
        });
    if (repairs.empty()) return;
    // In an outage log with dates, a column such as "outage" without a unit holds incident numbers.
    if (roles_.is_outage_log && !parse_header_unit(columns_[repairs[0]].name).unit_s) return;
    roles_.repair_time = repairs[0];
  }

  void find_lifetime_column(bool is_outage_log) {
    std::vector<std::size_t> candidates;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const CsvColumnProfile& c = columns_[i];
      const int rank = name_match_rank(ColumnRole::lifetime, c.name_words);
      if (rank > 0 && !has_assigned_role(i) && may_be_durations(c) && !c.is_row_number &&
          (rank < kGenericNameRank || is_generic_time_name(c.name_words)) &&
          (rank <= kGenericNameRank ||
           !c.is_mostly_times_of_day())) {  // "time" may hold times of day
        candidates.push_back(i);
      }
    }
    if (candidates.empty()) {
      candidates = best_matching_columns(ColumnRole::lifetime, [](const CsvColumnProfile& c) {
        const bool is_time_of_day =
            c.is_mostly_times_of_day() &&
            name_match_rank(ColumnRole::lifetime, c.name_words) > kGenericNameRank;
        return may_be_durations(c) && !(is_time_of_day && is_point_in_time_name(c.name_words));
      });
    }
    if (candidates.empty() && !roles_.repair_time && !roles_.start_date && !roles_.is_outage_log) {
      // No column has readable durations, so pick the lifetime column by its name alone.
      candidates = best_matching_columns(
          ColumnRole::lifetime,
          [](const CsvColumnProfile& c) { return c.non_empty_count > 0 && !c.is_mostly_dates(); },
          kGenericNameRank - 1);
    }
    if (candidates.empty()) return;
    const auto rank = [&](std::size_t i) {
      return name_match_rank(ColumnRole::lifetime, columns_[i].name_words);
    };
    std::ranges::stable_sort(candidates,
                             [&](std::size_t a, std::size_t b) { return rank(a) < rank(b); });
    const std::size_t best = candidates[0];
    const bool is_vague = rank(best) >= kGenericNameRank;
    if (is_vague &&
        (is_outage_log || roles_.is_outage_log || guess_if_durations_are_outages(columns_[best]))) {
      const bool dates_are_exact =
          roles_.is_outage_log && columns_[*roles_.restore_date].datetime_count > 0;
      const bool has_unit = parse_header_unit(columns_[best].name).unit_s.has_value();
      if (!roles_.repair_time && (has_unit || !dates_are_exact)) roles_.repair_time = best;
      return;
    }
    const bool has_specific_dates =
        roles_.start_date && (roles_.failure_date || roles_.removal_date) &&
        name_match_rank(ColumnRole::start_date, columns_[*roles_.start_date].name_words) <
            kGenericNameRank;
    if (has_specific_dates && (is_vague || !parse_header_unit(columns_[best].name).unit_s)) return;
    roles_.lifetime = best;
    if (candidates.size() > 1)
      report_ambiguous_lifetime_column(columns_[best], columns_[candidates[1]]);
  }

  /// Reports an error and returns true if the table has "start" and "stop" columns that are not
  /// dates. The lifetime is then their difference, so a column without a unit must not be used.
  bool reject_numeric_start_stop_columns() {
    if (roles_.start_date ||
        (roles_.lifetime && parse_header_unit(columns_[*roles_.lifetime].name).unit_s)) {
      return false;
    }
    const auto is_numeric = [](const CsvColumnProfile& c) {
      return may_be_durations(c) && !c.is_mostly_dates();
    };
    const auto start_columns = best_matching_columns(ColumnRole::start_date, is_numeric);
    const auto end_columns = best_matching_columns(ColumnRole::removal_date, is_numeric);
    if (start_columns.empty() || end_columns.empty() || start_columns[0] == end_columns[0])
      return false;
    const CsvColumnProfile& start_column = columns_[start_columns[0]];
    const CsvColumnProfile& end_column = columns_[end_columns[0]];
    const bool is_time_of_day =
        start_column.is_mostly_times_of_day() && end_column.is_mostly_times_of_day();
    diagnostics_.add_error(
        start_column.header_cell.span,
        Message(
            "columns '{}' and '{}' {}", start_column.name, end_column.name,
            is_time_of_day ? "contain times of day without dates" : "contain numbers, not dates"),
        is_time_of_day
            ? "write each time with its date, such as 2024-03-01 23:30"
            : Message("add --entry {} {} if they are ages; otherwise add a column with their "
                      "difference, such as age_days",
                      shell_quote(start_column.name), format_time_option_hint(end_column)));
    return true;
  }

  void report_ambiguous_lifetime_column(const CsvColumnProfile& a, const CsvColumnProfile& b) {
    if (fold_text(a.name) == fold_text(b.name)) {
      diagnostics_.add_error(b.header_cell.span, Message("two columns are named '{}'", b.name),
                             "save each table in a separate file");
    } else {
      diagnostics_.add_error(
          b.header_cell.span,
          Message("cannot tell whether column '{}' or '{}' holds the lifetimes", a.name, b.name),
          Message("add {} or {}", format_time_option_hint(a), format_time_option_hint(b)));
    }
  }

  void report_no_time_column() {
    std::vector<const CsvColumnProfile*> candidates;
    for (const CsvColumnProfile& c : columns_) {
      const bool is_period_bound = name_match_rank(ColumnRole::start_date, c.name_words) > 0 ||
                                   name_match_rank(ColumnRole::removal_date, c.name_words) > 0;
      if (may_be_durations(c) && !c.is_row_number && !c.name.empty() && !is_period_bound &&
          (name_match_rank(ColumnRole::lifetime, c.name_words) > 0 ||
           !is_non_time_column_name(c.name_words))) {
        candidates.push_back(&c);
      }
    }
    std::ranges::stable_sort(candidates, [](const auto* a, const auto* b) {
      return parse_header_unit(a->name).unit_s.has_value() >
             parse_header_unit(b->name).unit_s.has_value();
    });
    std::string hint;
    for (std::size_t i = 0; i < std::min<std::size_t>(candidates.size(), 3); ++i) {
      hint += fmt::format("{} {}", i == 0 ? "add" : " or", format_time_option_hint(*candidates[i]));
    }
    diagnostics_.add_error(
        columns_[0].header_cell.span, "found no column with lifetimes or repair times",
        hint.empty()
            ? "the table needs a column such as age_days, or installation and removal dates"
            : verbatim(hint));
  }

  // ---- Status columns ----

  static bool holds_status_words(const CsvColumnProfile& c) {
    return c.status_word_count > 0 &&
           c.status_word_count + c.boolean_cell_count == c.non_empty_count;
  }

  static bool may_be_status(const CsvColumnProfile& c) {
    const int rank = name_match_rank(ColumnRole::status, c.name_words);
    if (c.is_mostly_dates() || c.non_empty_count == 0) return false;
    if (c.boolean_cell_count + c.status_word_count == c.non_empty_count || c.status_word_count > 0)
      return true;
    // Accept a column of a few unknown words, unless it is named "state" (rank 3): e.g. US states.
    const std::size_t max_distinct =
        c.is_mostly_durations() ? kMaxDistinctStatusCodes : kMaxDistinctStatusWords;
    return c.distinct_value_count <= max_distinct && rank != 3 && rank < kGenericNameRank &&
           name_match_rank(ColumnRole::lifetime, c.name_words) == 0 && !c.is_row_number;
  }

  void find_status_column() {
    if (is_option_set_to_none(options_.status_column)) return;
    if (!options_.status_column.empty()) {
      roles_.status = find_by_name(options_.status_column);
      return;
    }
    const auto named = best_matching_columns(ColumnRole::status, may_be_status);
    if (!named.empty()) roles_.status = named[0];
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const CsvColumnProfile& c = columns_[i];
      if (has_assigned_role(i) || i == roles_.status || c.non_empty_count == 0 ||
          c.is_mostly_dates())
        continue;
      if (roles_.status ? warn_if_second_status_column(c) : report_if_possible_status_column(c))
        return;
    }
  }

  /// Finds the column that says whether incidents are closed. In a table with lifetimes, "status"
  /// refers to failures, so only a name such as "repaired" qualifies.
  void find_incident_state_column() {
    if (!roles_.repair_time && !(roles_.failure_date && roles_.restore_date)) return;
    if (!roles_.has_lifetimes() && !options_.status_column.empty()) {
      if (!is_option_set_to_none(options_.status_column))
        roles_.incident_state = find_by_name(options_.status_column);
      return;
    }
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const CsvColumnProfile& c = columns_[i];
      if (has_assigned_role(i) || i == roles_.status || c.non_empty_count == 0 ||
          c.is_mostly_dates())
        continue;
      if (!is_incident_state_name(c.name_words) || c.distinct_value_count > kMaxDistinctStatusWords)
        continue;
      if (roles_.has_lifetimes() && name_match_rank(ColumnRole::restore_date, c.name_words) == 0)
        continue;
      // A column called "event" (rank 2) may hold descriptions, so it must be boolean to qualify.
      if (!c.is_boolean() && name_match_rank(ColumnRole::status, c.name_words) == 2) continue;
      roles_.incident_state = i;
      return;
    }
  }

  /// Warns if `c` looks like a second status column. Always returns false, so the scan continues.
  bool warn_if_second_status_column(const CsvColumnProfile& c) {
    const int rank = name_match_rank(ColumnRole::status, c.name_words);
    if ((c.status_word_count > 0 || (rank > 0 && rank < kGenericNameRank)) &&
        c.status_word_count + c.boolean_cell_count == c.non_empty_count) {
      const std::string& used = columns_[*roles_.status].name;
      diagnostics_.add_warning(
          c.header_cell.span,
          Message("column '{}' looks like a second status column and is not used", c.name),
          Message("add --status {} to use it instead of {}", shell_quote(c.name),
                  shell_quote(used)));
    }
    return false;
  }

  /// Reports `c` if it may be a status column. Returns true after an error, which ends the scan.
  bool report_if_possible_status_column(const CsvColumnProfile& c) {
    const bool has_end_date = roles_.failure_date || roles_.removal_date;
    const int rank = name_match_rank(ColumnRole::status, c.name_words);
    const std::string name = shell_quote(c.name);
    if (rank > 0 && rank < kGenericNameRank && c.is_mostly_durations() && !c.is_boolean() &&
        !c.is_row_number && name_match_rank(ColumnRole::lifetime, c.name_words) == 0) {
      diagnostics_.add_error(
          c.header_cell.span,
          Message("column '{}' contains numbers instead of a status, so a row may not be a "
                  "single lifetime",
                  c.name),
          "add --status none if each row is one failed unit; otherwise use one row per unit");
      return true;
    }
    if (holds_status_words(c) || (!has_end_date && c.is_boolean() && c.has_yes_and_no)) {
      report_ambiguous_status_columns();
      return true;
    }
    if (rank >= kGenericNameRank && !c.is_mostly_durations() &&
        c.distinct_value_count <= kMaxDistinctStatusWords) {
      diagnostics_.add_warning(
          c.header_cell.span,
          Message("column '{}' is not used, but may show which units failed", c.name),
          Message("add --status {} --failed {} if only that value means a failure", name,
                  shell_quote(c.first_non_status_cell_text)));
    }
    return false;
  }

  /// Reports an error that asks which column, if any, is the status.
  void report_ambiguous_status_columns() {
    constexpr std::size_t kMaxSuggestions = 4;
    std::vector<const CsvColumnProfile*> candidates;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const CsvColumnProfile& c = columns_[i];
      if (!has_assigned_role(i) && (holds_status_words(c) || (c.is_boolean() && c.has_yes_and_no)))
        candidates.push_back(&c);
    }
    std::string hint;
    for (std::size_t i = 0; i < std::min(candidates.size(), kMaxSuggestions); ++i) {
      hint +=
          fmt::format("{} --status {}", i == 0 ? "add" : " or", shell_quote(candidates[i]->name));
    }
    diagnostics_.add_error(
        candidates[0]->header_cell.span,
        candidates.size() == 1 ? Message("cannot tell whether column '{}' shows which units failed",
                                         candidates[0]->name)
                               : "cannot tell which column shows which units failed",
        Message("{} to use that column, or --status none if all units failed", hint));
  }

  const std::vector<CsvColumnProfile>& columns_;
  const LifetimeTableOptions& options_;
  Diagnostics& diagnostics_;
  ColumnIndicesByRole roles_;
};

}  // namespace

std::optional<std::size_t> find_column_by_name(const std::vector<CsvColumnProfile>& columns,
                                               const std::string& name, Diagnostics& diagnostics) {
  if (name.empty()) return std::nullopt;
  std::vector<std::string> names;
  std::optional<std::size_t> with_same_words;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (fold_text(columns[i].name) == fold_text(name)) return i;
    if (!with_same_words && join(columns[i].name_words, "") == join(split_folded_words(name), ""))
      with_same_words = i;
    names.push_back(columns[i].name);
  }
  if (!with_same_words) {
    diagnostics.add_error(columns[0].header_cell.span, Message("no column named '{}'", name),
                          suggestion_for(name, names));
  }
  return with_same_words;
}

ColumnIndicesByRole assign_roles(const std::vector<CsvColumnProfile>& columns,
                                 const LifetimeTableOptions& options, Diagnostics& diagnostics) {
  return ColumnRoleFinder(columns, options, diagnostics).assign_all_roles();
}

}  // namespace nines
