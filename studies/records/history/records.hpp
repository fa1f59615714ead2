// Reads operating records: incident lists, Prometheus series and pod lists. Start here; then
// outages.hpp turns the records into outages, and rates.hpp turns those into a failure mode.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "studies/records/record_table.hpp"

namespace nines::history {

inline constexpr const char* kIncidentCsvHint =
    "make a CSV with a row for each outage, and no end if it still lasts:\n"
    "  component,start,end\n  web-1,2025-03-01 14:05,2025-03-01 14:47";

/// In Unix time. The end of an open incident is infinite.
struct Period {
  double begin_s = 0.0;
  double end_s = 0.0;
  double length_s() const { return end_s - begin_s; }
  auto operator<=>(const Period&) const = default;
};

struct ComponentRecords {
  std::vector<Period> down;      ///< in any order, and may overlap; of a pod, its last restarts
  std::vector<Period> observed;  ///< likewise; empty in an incident list, which cannot tell
  std::uint64_t restarts = 0;    ///< of a pod
  bool is_unnamed = false;       ///< one incident of an unknown component
  std::string owner = {};        ///< the node of a pod, or the target that a series is scraped from
  std::map<std::string, std::string> labels = {};  ///< of a series
  bool was_rebooted = false;  ///< the last restart of a pod is known to be that of its node
  bool is_probed = false;     ///< from `probe_success`, which takes precedence over `up`
};

enum class RecordKind : std::uint8_t { incidents, samples, pods };

/// What was joined or left out, and to which components or lines that applies.
using Notes = std::map<std::string, std::vector<std::string>>;

struct Records {
  std::optional<RecordKind> kind;
  std::map<std::string, ComponentRecords> by_component;
  std::vector<Period> unobserved;  ///< for all components
  double step_s = 0.0;             ///< the longest step between samples
  Notes notes;
  std::string warnings;  ///< formatted, with file and line
};

/// Alerts for one event are taken to arrive within this time.
inline constexpr double kSameEventWindow_s = 300.0;

/// Sorts the periods, and joins those that are at most `slack_s` apart.
std::vector<Period> joined_periods(std::vector<Period> periods, double slack_s = 0.0);

/// Chooses rows by a column, or series by a label.
struct RecordFilter {
  std::string column;
  std::string pattern;  ///< folded; `*` matches any text
  bool is_negated = false;
};
/// Parses "COLUMN=PATTERN" or "COLUMN!=PATTERN". Throws std::invalid_argument.
RecordFilter parse_record_filter(const std::string& text);
/// A record must match no negated filter, and in each column one of the others.
bool passes_filters(const std::vector<RecordFilter>& filters,
                    const std::function<std::string_view(const std::string&)>& value_of);

struct RecordOptions {
  LifetimeTableOptions table = {};
  std::string component_column = {};  ///< or label; empty: detected
  std::vector<RecordFilter> filters = {};
  bool keeps_planned_work = false;
};

bool is_json_text(std::string_view text);

/// These add one file to `records`, and return its kind. They throw std::invalid_argument.
RecordKind add_json_records(const std::string& path, const std::string& text,
                            const RecordOptions& options, Records& records);
RecordKind add_incident_table(const std::string& path, std::string text,
                              const RecordOptions& options, Records& records);
/// Recognises the kind by content, and throws if it differs from that of earlier files.
void add_records(const std::string& path, std::string text, const RecordOptions& options,
                 Records& records);

/// Call after the last file. The series of one target are one component if they follow each other,
/// as when a label changes; otherwise the labels in which they differ become part of their names.
void name_series(Records& records);

/// Reads a file of records or lifetimes; "-" is standard input. Throws above 100 MB.
std::string read_record_file(const std::string& path);

}  // namespace nines::history
