#include "studies/records/outage_columns.hpp"

#include <algorithm>
#include <functional>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"

namespace nines {
namespace {

/// Returns the only one of `candidates`, or null. `verb` is "starts" or "ends".
const RecordColumn* only_bound(RecordTable& table, const RecordColumns& candidates,
                               const char* verb) {
  if (candidates.size() > 1) {
    table.diagnostics.add_error(
        candidates[1]->span,
        fmt::format("cannot tell whether an outage {} at {}", verb,
                    quoted_names(candidates, " or at ")),
        "add --start-column and --end-column, or --start-column and --duration-column");
  }
  return candidates.size() == 1 ? candidates.front() : nullptr;
}

/// Prefers "downtime" to "duration". Beside an exact end, a duration is only a check.
const RecordColumn* find_outage_duration(RecordTable& table, const RecordColumn* end) {
  RecordColumns candidates = table.columns_with({ColumnRole::repair_time});
  if (candidates.empty()) candidates = table.columns_with({ColumnRole::duration});
  const auto has_unit = [](const RecordColumn* column) { return column->unit_s.has_value(); };
  if (std::ranges::count_if(candidates, has_unit) == 1)
    std::erase_if(candidates, std::not_fn(has_unit));
  if (candidates.size() > 1 && (end == nullptr || !end->has_time_of_day)) {
    table.diagnostics.add_error(candidates[1]->span,
                                fmt::format("cannot tell whether {} holds the length of an outage",
                                            quoted_names(candidates, " or ")),
                                "name it with --duration-column");
  }
  return candidates.size() == 1 ? candidates.front() : nullptr;
}

void warn_of_other_dates(RecordTable& table, const OutageColumns& used) {
  RecordColumns others = table.columns_other_than({used.start, used.end, used.duration});
  std::erase_if(others, [](const RecordColumn* column) {
    return column->kind != CellKind::dates && column->kind != CellKind::times_of_day;
  });
  if (others.empty()) return;
  const RecordColumn& length = used.end != nullptr ? *used.end : *used.duration;
  table.diagnostics.add_warning(
      others.front()->span,
      fmt::format("outages are read from '{}' and '{}', but there are also times in {}",
                  used.start->name, length.name, quoted_names(others, ", ")),
      fmt::format("--start-column {} --{}-column {} confirms this; or name the others",
                  platform::shell_quote(used.start->name), used.end != nullptr ? "end" : "duration",
                  platform::shell_quote(length.name)));
}

}  // namespace

OutageColumns find_outage_columns(RecordTable& table) {
  using enum ColumnRole;
  OutageColumns found{.start = table.find_column(table.options.start_column),
                      .end = table.find_column(table.options.end_column),
                      .duration = table.find_column(table.options.repair_column)};
  if (table.diagnostics.has_errors()) return found;
  const bool is_length_named = found.end != nullptr || found.duration != nullptr;
  const bool are_all_named = found.start != nullptr && is_length_named;
  if (found.start == nullptr) {
    const RecordColumns starts = table.columns_with({start, failed});
    found.start = only_bound(table, starts.empty() ? table.columns_with({date}) : starts, "starts");
  }
  if (!is_length_named) found.end = only_bound(table, table.columns_with({end, restored}), "ends");
  if (found.duration == nullptr) found.duration = find_outage_duration(table, found.end);
  if (!are_all_named && found.start != nullptr &&
      (found.end != nullptr || found.duration != nullptr))
    warn_of_other_dates(table, found);
  return found;
}

}  // namespace nines
