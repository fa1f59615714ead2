#include "studies/records/lifetime_columns.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/records/outage_columns.hpp"
#include "studies/records/period_kind.hpp"
#include "studies/records/statuses.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

/// Returns the options that select `column`: "--time age", and "--unit d" if it has no unit.
std::string time_option_for(const RecordColumn* column) {
  return fmt::format("--time {}{}", platform::shell_quote(column->name),
                     column->unit_s ? "" : " --unit d");
}

/// Returns "--status a or --status b".
std::string option_for_each(const char* option, const RecordColumns& columns) {
  return join(columns, " or ", [&](const RecordColumn* column) {
    return fmt::format("{} {}", option, platform::shell_quote(column->name));
  });
}

bool names_unit_or_place(const RecordColumn& column) {
  return column.words.size() == 1 &&
         has_any_word(column.words, {"host", "server", "node", "disk", "device", "serial", "name",
                                     "model", "vendor", "rack", "site", "modell", "hersteller",
                                     "standort", "모델", "제조사"});
}

class LifetimeColumnFinder {
 public:
  explicit LifetimeColumnFinder(RecordTable& table) : table_(table), options_(table.options) {}

  LifetimeColumns find() {
    found_.lifetime = table_.find_column(options_.time_column);
    found_.repair_time = table_.find_column(options_.repair_column);
    found_.group = table_.find_column(options_.group_column);
    if (table_.diagnostics.has_errors()) return found_;
    found_.are_outages = found_.lifetime == nullptr && lists_outages(table_);
    found_.are_outages ? find_outages() : find_times();
    if (table_.diagnostics.has_errors()) return found_;
    if (found_.has_lifetimes()) {
      find_entry();
      found_.count = only({count}, "the number of units", nullptr);
      find_status();
    } else if (found_.repair_time == nullptr && !found_.has_repair_dates()) {
      ask_for_times();
    }
    find_state();
    return found_;
  }

 private:
  using enum ColumnRole;

  /// True if `option` is "none", and no column has that name.
  bool is_none(const std::string& option) const {
    return fold_text(option) == "none" &&
           !std::ranges::contains(table_.columns(), option, &RecordColumn::name);
  }

  RecordColumns candidates(std::initializer_list<ColumnRole> roles) const {
    RecordColumns columns = table_.columns_with(roles);
    std::erase(columns, found_.group);
    return columns;
  }

  void ask_which(const RecordColumns& columns, const char* what, const std::string& hint) {
    table_.diagnostics.add_error(
        columns[1]->span,
        fmt::format("cannot tell whether column {} holds {}", quoted_names(columns, " or "), what),
        hint);
  }

  /// Returns the column with one of `roles`, or null. Of several, `option` chooses, if there is
  /// one.
  const RecordColumn* only(std::initializer_list<ColumnRole> roles, const char* what,
                           const char* option) {
    const RecordColumns columns = candidates(roles);
    if (columns.size() > 1) {
      ask_which(columns, what,
                option != nullptr ? "add " + option_for_each(option, columns)
                                  : "delete the other column, or rename it to 'other'");
    }
    return columns.empty() ? nullptr : columns.front();
  }

  void find_outages() {
    const OutageColumns outages = find_outage_columns(table_);
    found_.failed = outages.start;
    found_.restored = outages.end;
    // Times of day alone cannot show an outage of over a day.
    const bool are_dates_exact =
        found_.has_repair_dates() && outages.end->has_time_of_day && outages.end->day == nullptr;
    if (outages.duration != nullptr && (outages.duration->unit_s || !are_dates_exact))
      found_.repair_time = outages.duration;
  }

  void find_times() {
    if (found_.repair_time == nullptr)
      found_.repair_time = only({repair_time}, "the repair times", "--repair");
    found_.failed = only({failed}, "the dates of failure", nullptr);
    found_.removed = only({removed}, "the dates of removal", nullptr);
    found_.restored = only({restored}, "the dates of repair", nullptr);
    if (found_.failed == nullptr && found_.removed == nullptr)
      found_.removed = only({end}, "the end dates", nullptr);
    const bool has_end = found_.failed != nullptr || found_.removed != nullptr;
    if (found_.lifetime == nullptr) {
      RecordColumns columns = candidates({lifetime, duration});
      // Dates need no unit, so they are preferred to a column that lacks one, or a clear name.
      if (has_end && !candidates({installed}).empty())
        std::erase_if(columns, [](const auto* c) { return c->role == duration || !c->unit_s; });
      if (columns.size() > 1)
        ask_which(columns, "the lifetimes", "add " + join(columns, " or ", time_option_for));
      if (!columns.empty()) found_.lifetime = columns.front();
      reject_ages_as_bounds();
    }
    if (found_.lifetime == nullptr && has_end) found_.installed = find_installed();
  }

  const RecordColumn* find_installed() {
    return only({candidates({installed}).empty() ? start : installed}, "the start dates", nullptr);
  }

  /// Returns the first unused column that has the name of `role`, but cells of `kind`.
  const RecordColumn* find_misfit(ColumnRole role, CellKind kind) const {
    for (const RecordColumn* column : table_.columns_other_than(found_.used())) {
      if (column->kind == kind && role_of_name(column->name) == role) return column;
    }
    return nullptr;
  }

  /// In R's survival tables, "start" and "stop" are ages, and an "age" is that of a patient.
  void reject_ages_as_bounds() {
    const RecordColumn* const first = find_misfit(start, CellKind::numbers);
    const RecordColumn* const last = find_misfit(end, CellKind::numbers);
    if (first == nullptr || last == nullptr ||
        (found_.lifetime != nullptr && found_.lifetime->unit_s))
      return;
    table_.diagnostics.add_error(
        first->span,
        fmt::format("columns '{}' and '{}' contain numbers, not dates", first->name, last->name),
        fmt::format("add --entry {} {} if they are ages; otherwise add a column with their "
                    "difference, such as age_days",
                    platform::shell_quote(first->name), time_option_for(last)));
  }

  void ask_for_times() {
    constexpr std::size_t kMaxSuggestions = 3;
    RecordColumns numeric = table_.columns_other_than({});
    std::erase_if(numeric,
                  [](const auto* c) { return c->kind != CellKind::numbers || c->name.empty(); });
    table_.diagnostics.add_error(
        table_.columns().front().span, "found no column with lifetimes or repair times",
        numeric.empty()
            ? "the table needs a column such as age_days, or dates in columns such as installed "
              "and removed; for outages, add --start-column and --end-column"
            : fmt::format("add {} for lifetimes, or --repair {} --unit min for outages",
                          join(first_n(numeric, kMaxSuggestions), " or ", time_option_for),
                          platform::shell_quote(numeric.back()->name)));
  }

  void find_entry() {
    const std::string& option = options_.delayed_entry_column;
    if (is_none(option)) return;
    const RecordColumn* entry =
        option.empty() ? only({entry_age, observed_since}, "the start of observation", "--entry")
                       : table_.find_column(option);
    if (entry != nullptr && entry->kind != CellKind::dates) {
      found_.entry_age = entry;
      return;
    }
    if (entry != nullptr && found_.installed == nullptr) found_.installed = find_installed();
    if (entry != nullptr && found_.installed != nullptr) {
      found_.entry_date = entry;
      return;
    }
    if (entry != nullptr && !option.empty()) {
      return table_.diagnostics.add_error(
          entry->span,
          fmt::format("column '{}' cannot be used as the start of observation", entry->name),
          "it holds dates, so the table also needs the dates of installation");
    }
    if (entry == nullptr) entry = find_misfit(start, CellKind::numbers);
    if (entry == nullptr) return;
    table_.diagnostics.add_warning(
        entry->span,
        fmt::format("column '{}' is not used, but may show when observation began", entry->name),
        "name a column of ages at the start of observation with --entry, or add --entry none");
  }

  void find_status() {
    if (is_none(options_.status_column)) return;
    found_.status = table_.find_column(options_.status_column);
    if (!options_.status_column.empty()) return;
    found_.status = only({candidates({status}).empty() ? cause : status}, "the status", "--status");
    if (found_.status != nullptr) return;
    RecordColumns unnamed = table_.columns_other_than(found_.used());
    std::erase_if(unnamed, [&](const RecordColumn* column) { return !may_be_status(*column); });
    if (!unnamed.empty()) {
      table_.diagnostics.add_error(
          unnamed.front()->span,
          fmt::format("cannot tell whether column {} shows which units failed",
                      quoted_names(unnamed, " or ")),
          fmt::format("add {} to use it, or --status none to ignore it",
                      option_for_each("--status", unnamed)));
    } else if (!options_.failed_status_words.empty()) {
      table_.diagnostics.add_error(table_.columns().front().span, "--failed needs a status column",
                                   "name it with --status");
    } else {
      ask_before_counting_all_as_failed();
    }
  }

  /// To overlook a status column would count every running unit as failed.
  bool may_be_status(const RecordColumn& column) const {
    using enum StatusCellMeaning;
    // End dates tell the failures, unless a whole column contradicts them.
    const bool has_end_dates = found_.failed != nullptr || found_.removed != nullptr;
    std::set<StatusCellMeaning> meanings;
    std::set<std::string> letters;
    for (const std::size_t row : table_.rows) {
      const std::string_view text = table_.cell(row, column).text;
      const StatusCellMeaning meaning = classify_status_cell(text);
      if (text.size() == 1 && meaning != missing) letters.insert(fold_text(text));
      // An "F" or an "S" alone may as well be a rack or a size.
      const bool is_letter = text.size() == 1 && meaning != yes && meaning != no;
      meanings.insert(is_letter && meaning != missing ? unknown : meaning);
      if (has_end_dates && meanings.contains(unknown)) return false;
    }
    const bool has_word =
        meanings.contains(running) || meanings.contains(StatusCellMeaning::failed);
    if (has_end_dates) return has_word;
    const std::set<std::string> pairs{"fs", "ft", "ox"};  // as in failed and suspended
    return has_word || pairs.contains(join(letters, "")) ||
           (meanings.contains(yes) && meanings.contains(no) && !meanings.contains(unknown));
  }

  /// Such a column may mark the failures in words that nines does not know, or by its empty cells.
  bool divides_units_into_states(const RecordColumn& column) const {
    // A third state, such as "removed", is a word. Three numbers are more likely sizes or racks.
    const std::size_t max_states = column.kind == CellKind::numbers ? 2 : 3;
    std::set<std::string_view> states;
    for (const std::size_t row : table_.rows) {
      const std::string_view text = table_.cell(row, column).text;
      states.insert(column.kind == CellKind::dates && !text.empty() ? "date" : text);
      if (states.size() > max_states) return false;
    }
    return states.size() > 1 && table_.rows.size() > states.size();
  }

  void ask_before_counting_all_as_failed() {
    if (found_.failed != nullptr || found_.removed != nullptr) return;
    for (const RecordColumn* column : table_.columns_other_than(found_.used())) {
      if (names_unit_or_place(*column) || !divides_units_into_states(*column)) continue;
      return table_.diagnostics.add_error(
          column->span,
          fmt::format("cannot tell whether column '{}' shows which units failed", column->name),
          column->kind == CellKind::dates
              ? "rename it to 'failed' if it does, or add --status none if all units failed"
              : fmt::format("add --status {} to use it, or --status none if all units failed",
                            platform::shell_quote(column->name)));
    }
  }

  /// Beside lifetimes, a "status" is that of the unit, so only a flag such as "repaired" counts.
  void find_state() {
    if (found_.repair_time == nullptr && !found_.has_repair_dates()) return;
    if (found_.has_lifetimes()) {
      found_.incident_state = find_incident_state(table_, candidates({closed_flag}));
    } else if (options_.status_column.empty()) {
      found_.incident_state = find_incident_state(table_, candidates({status, closed_flag}));
    } else if (!is_none(options_.status_column)) {
      found_.incident_state = table_.find_column(options_.status_column);
    }
  }

  RecordTable& table_;
  const LifetimeTableOptions& options_;
  LifetimeColumns found_;
};

std::string name_with_time(const RecordColumn* column) {
  return column->time_of_day != nullptr ? column->name + " and " + column->time_of_day->name
                                        : column->name;
}

}  // namespace

RecordColumns LifetimeColumns::used() const {
  const bool dates_end_lifetimes = has_lifetimes() && (lifetime == nullptr || status == nullptr);
  return {lifetime,
          installed,
          status,
          entry_age,
          entry_date,
          count,
          repair_time,
          restored,
          incident_state,
          group,
          dates_end_lifetimes || restored != nullptr ? failed : nullptr,
          dates_end_lifetimes && (lifetime == nullptr || failed == nullptr) ? removed : nullptr};
}

LifetimeColumns find_lifetime_columns(RecordTable& table) {
  return LifetimeColumnFinder(table).find();
}

Message describe_columns(const LifetimeColumns& c) {
  std::vector<Message> phrases;
  // Adds the phrase if the table has all of the columns.
  const auto add = [&]<class... Columns>(Message::Pattern<Columns...> pattern, Columns... columns) {
    if (((columns != nullptr) && ...)) phrases.emplace_back(pattern, name_with_time(columns)...);
  };
  const RecordColumn* const end = c.failed != nullptr ? c.failed : c.removed;
  if (c.lifetime != nullptr) {
    add("lifetimes: {}", c.lifetime);
    if (c.status == nullptr) add("failed: rows with a date in {}", end);
    if (c.status == nullptr && end == nullptr) phrases.emplace_back("all counted as failures");
  } else if (c.installed != nullptr) {
    add("lifetimes: from {} to {}", c.installed, end);
    if (c.removed != nullptr && c.removed != end)
      phrases.back() = Message("{} or {}", phrases.back(), name_with_time(c.removed));
    if (c.status == nullptr) phrases.emplace_back("no end date means still running");
  }
  add("failure status: {}", c.status);
  add("age at entry: {}", c.entry_age);
  add("age at entry: from {} to {}", c.installed, c.entry_date);
  add("units per row: {}", c.count);
  if (c.repair_time != nullptr) {
    add("repair times: {}", c.repair_time);
    add("open incidents: timed from {} if {} is empty", c.failed, c.restored);
    if (c.failed == nullptr) add("open incidents: no date in {}", c.restored);
  } else {
    add("repair times: from {} to {}", c.failed, c.restored);
  }
  add("incident status: {}", c.incident_state);
  add("grouped by: {}", c.group);
  return join_messages(phrases, "; ");
}

}  // namespace nines
