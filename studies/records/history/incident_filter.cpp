#include "studies/records/history/incident_filter.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/records/event_kinds.hpp"
#include "studies/records/statuses.hpp"

namespace nines::history {
namespace {

/// A team named "Hardware Maintenance" says nothing about the incident.
bool names_people(const RecordColumn* column) {
  return has_any_word(
      column->words,
      {"team", "group", "assignee", "assigned", "owner", "by", "vendor", "department", "queue",
       "gruppe", "abteilung", "bearbeiter", "담당", "담당자", "담당팀", "담당부서", "부서"});
}

/// Returns the note under which the row is left out, or "".
std::string reason_to_leave_out(const RecordTable& table, std::size_t row,
                                const RecordColumns& categories, const RecordOptions& options) {
  for (const RecordColumn* column : categories) {
    const std::string_view text = table.cell(row, *column).text;
    const bool is_planned = !options.keeps_planned_work && marks_planned_work(*column, text);
    if (!is_planned && !marks_void_ticket(*column, text)) continue;
    return without_control_characters(fmt::format("left out, {} (--where {} keeps it)",
                                                  is_planned ? "planned work" : "no outage",
                                                  platform::shell_quote(column->name + "=*")));
  }
  return "";
}

void warn_of_mentions(RecordTable& table, const RecordColumn& column,
                      const RecordOptions& options) {
  for (const std::size_t row : table.rows) {
    const auto [text, span, is_quoted] = table.cell(row, column);
    if (!mentions_test(text) && (options.keeps_planned_work || !mentions_maintenance(text)))
      continue;
    const std::string filter = fmt::format("{}!={}{}", column.name, text.substr(0, text.find('\n')),
                                           text.contains('\n') ? "*" : "");
    table.diagnostics.add_row_warning(
        span, "counted as failures, but may be planned work or tests",
        fmt::format("--where {} leaves out the first; * matches any text",
                    without_control_characters(platform::shell_quote(filter))));
  }
}

/// Only the user knows whether a "Warning" or a host in "staging" is an outage.
void warn_of_categories(RecordTable& table, const RecordColumns& categories,
                        const RecordColumn* state) {
  constexpr std::size_t kMaxValues = 6;
  std::vector<std::string> kinds;
  SourceSpan first;
  for (const RecordColumn* column : categories) {
    std::set<std::string_view> values;
    for (const std::size_t row : table.rows) {
      const std::string_view text = table.cell(row, *column).text;
      const bool is_state = column == state && is_incident_closed(table, row, state).has_value();
      const bool is_quantity = column->kind == CellKind::numbers && text != "0" && text != "1";
      if (values.size() <= kMaxValues && !text.empty() && !is_state && !is_quantity)
        values.insert(text);
    }
    if (values.size() < 2 || values.size() > std::min(kMaxValues, table.rows.size() - 1)) continue;
    if (kinds.empty()) first = column->span;
    kinds.push_back(fmt::format("'{}' ({})", column->name, join(values, ", ")));
  }
  if (kinds.empty()) return;
  table.diagnostics.add_warning(
      first,
      "rows count as failures whatever their " + without_control_characters(join(kinds, ", ")),
      "choose rows with --where COLUMN=VALUE or --where 'COLUMN!=VALUE'");
}

}  // namespace

std::map<std::size_t, std::string> leave_out_other_events(RecordTable& table,
                                                          const IncidentDetails& details,
                                                          const RecordOptions& options) {
  RecordColumns categories = details.columns;
  std::erase_if(categories, names_people);
  std::map<std::string, const RecordColumn*> filtered;
  for (const RecordFilter& filter : options.filters) {
    filtered[filter.column] = table.find_column(filter.column);
    if (!filter.is_negated) std::erase(categories, filtered[filter.column]);
  }
  std::map<std::size_t, std::string> reason_by_row;
  if (table.diagnostics.has_errors()) return reason_by_row;
  for (const std::size_t row : table.rows) {
    const auto value = [&](const std::string& name) {
      return table.cell(row, *filtered.at(name)).text;
    };
    const std::string reason = passes_filters(options.filters, value)
                                   ? reason_to_leave_out(table, row, categories, options)
                                   : "left out by --where";
    if (!reason.empty()) reason_by_row.emplace(row, reason);
  }
  std::erase_if(table.rows, [&](std::size_t row) { return reason_by_row.contains(row); });
  for (const RecordColumn* column : categories) warn_of_mentions(table, *column, options);
  if (options.filters.empty()) warn_of_categories(table, categories, details.state);
  return reason_by_row;
}

}  // namespace nines::history
