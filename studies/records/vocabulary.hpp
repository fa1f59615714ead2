// Recognises the column names and status words of lifetime tables, in English, German and Korean.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nines {

enum class ColumnRole : unsigned char {
  lifetime,       ///< time to failure, or to censoring
  repair_time,    ///< duration of a repair or an outage
  delayed_entry,  ///< age or date at which observation began (left truncation)
  start_date,
  failure_date,
  removal_date,  ///< withdrawal from service, or the end of a period
  restore_date,
  status,  ///< failed or censored
  count    ///< number of identical lifetimes that the row represents
};

/// Returns how well a column name matches `role`: 1 is best, higher is weaker, 0 is no match.
int name_match_rank(ColumnRole role, const std::vector<std::string>& name_words);
/// A `name_match_rank` of this or more means a generic column name, such as "time" or "start".
constexpr int kGenericNameRank = 6;

/// Returns true for a name that must be a duration ("age"); "failure time" could be a date.
bool is_duration_column_name(const std::vector<std::string>& name_words);

/// Returns the subject of a column name: "start" for "start date", "start time" or "Startzeit".
std::vector<std::string> strip_date_time_words(const std::vector<std::string>& words);
bool is_outage_start_name(const std::vector<std::string>& name_words);
bool is_outage_end_name(const std::vector<std::string>& name_words);
/// Returns true for a column name such as "start time" or "failed at".
bool is_point_in_time_name(const std::vector<std::string>& name_words);

/// Returns true for a column name, such as "cost" or "serial", that rules out an observed time.
bool is_non_time_column_name(const std::vector<std::string>& name_words);
/// Returns true for a column name, such as "incident" or "severity", that implies an outage log.
bool is_outage_log_column_name(const std::vector<std::string>& name_words);
/// Returns true for a column name, such as "running" or "censored", whose "yes" cells are censored.
bool is_censoring_flag_name(const std::vector<std::string>& name_words);

/// Returns true for a column name, such as "cens", whose 1s may mean either censored or failed.
bool is_ambiguous_censoring_name(const std::vector<std::string>& name_words);

/// The meaning of a cell in a status column.
enum class StatusCellMeaning : unsigned char { missing, failed, running, yes, no, unknown };
StatusCellMeaning classify_status_cell(std::string_view cell);
/// Returns the form in which status cells are compared: case-folded, and "1.00" as "1".
std::string normalize_status(std::string_view cell);

/// Returns true if the column may say which incidents are closed: "status", "resolved", "ongoing".
bool is_incident_state_name(const std::vector<std::string>& name_words);
/// Returns true if a cell of an incident state column means closed, false if open, else nullopt.
std::optional<bool> parse_incident_closed(const std::vector<std::string>& name_words,
                                          std::string_view cell);
/// Returns true if a cell mentions planned maintenance, such as "scheduled reboot".
bool mentions_maintenance(std::string_view cell);
/// Returns true for a category such as "Planned maintenance window". A description may only
/// mention such work, as the cause of a failure.
bool is_planned_work_label(std::string_view cell);
/// Returns true for "yes" in a column such as "planned", and for "no" in "unplanned".
bool is_planned_work_flag(std::vector<std::string> name_words, std::string_view cell);
/// Returns true for the status of a ticket without an outage, such as "False positive".
bool is_void_incident(const std::vector<std::string>& name_words, std::string_view cell);
/// Returns true if a cell mentions a test, a drill or a false alarm.
bool may_be_no_failure(std::string_view cell);
/// Returns true for a column of people or teams, whose names say nothing about the incident.
bool is_party_column_name(const std::vector<std::string>& name_words);

/// Returns true for a comment or footnote, such as "Source: …" or "* estimated".
bool is_comment_or_footnote(std::string_view text);
/// Returns true for the label of a summary row, such as "average" or "max".
bool is_summary_row_label(std::string_view text);

}  // namespace nines
