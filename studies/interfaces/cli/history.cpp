#include "studies/interfaces/cli/history.hpp"

#include <filesystem>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/records/format.hpp"
#include "studies/records/history/rates.hpp"
#include "studies/report/format/json_fields.hpp"
#include "studies/report/format/localiser.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/format/text.hpp"
#include "studies/simulation/estimate/rows.hpp"
#include "studies/simulation/version/version.hpp"

namespace nines::cli {
namespace {

history::Records read_all_records(const HistoryOptions& options, std::string first_text) {
  history::RecordOptions reading = options.records;
  for (const std::string& filter : options.filters)
    reading.filters.push_back(history::parse_record_filter(filter));
  history::Records records;
  history::add_records(options.files.front(), std::move(first_text), reading, records);
  for (std::size_t i = 1; i < options.files.size(); ++i) {
    const std::string& path = options.files[i];
    history::add_records(path, history::read_record_file(path), reading, records);
  }
  history::name_series(records);
  report::print_stderr("{}", records.warnings);
  return records;
}

std::string first_distinct_names(const std::vector<std::string>& names) {
  const std::set<std::string> distinct(names.begin(), names.end());
  return without_control_characters(
      report::Localiser(report::Language::english).join_names({distinct.begin(), distinct.end()}));
}

std::string record_notes_text(const history::Notes& notes) {
  std::string text;
  for (const auto& [what, subjects] : notes) {
    text += fmt::format("  {}{}: {}\n", what,
                        subjects.size() > 1 ? fmt::format(" ({})", subjects.size()) : "",
                        first_distinct_names(subjects));
  }
  return text;
}

std::string outage_remark(const history::ObservedOutage& outage) {
  return outage.has_common_cause ? "common cause"
         : !outage.is_begin_seen ? "start not seen"
         : !outage.is_end_seen   ? "end not seen"
                                 : "";
}

std::string observed_outages_csv(const history::OutageHistory& seen) {
  std::string csv = format_csv_line({"component", "start", "end", "remark"});
  for (const history::ObservedOutage& o : seen.outages) {
    csv += format_csv_line({o.component, history::format_utc(o.period.begin_s),
                            history::format_utc(o.period.end_s), outage_remark(o)});
  }
  return csv;
}

std::string observed_outages_text(const history::OutageHistory& seen) {
  constexpr std::size_t kMaxListed = 8;
  std::string text = seen.outages.empty() ? "" : "\n";
  for (const history::ObservedOutage& o : first_n(seen.outages, kMaxListed)) {
    const std::string remark = outage_remark(o);
    text += fmt::format("  {}  {}  {}{}\n", history::format_utc(o.period.begin_s),
                        report::pad_right(report::format_duration(o.period.length_s()), 12),
                        o.component, remark.empty() ? "" : " (" + remark + ")");
  }
  if (seen.outages.size() > kMaxListed) {
    text +=
        fmt::format("  and {} more; --outages FILE lists all\n", seen.outages.size() - kMaxListed);
  }
  return text;
}

using YamlPairs = std::vector<std::pair<std::string, std::string>>;

YamlPairs with_source_key(const std::vector<history::MeasuredKey>& keys, const std::string& files) {
  YamlPairs pairs;
  std::vector<std::string> citations;
  for (const auto& [key, value, evidence] : keys) {
    pairs.emplace_back(key, value);
    citations.push_back(key + ": " + double_quoted(fmt::format("own: {}, {}", files, evidence)));
  }
  pairs.emplace_back("source", "{" + join(citations, ", ") + "}");
  return pairs;
}

std::string indented_yaml(const YamlPairs& pairs) {
  return join(pairs, "",
              [](const auto& p) { return fmt::format("  {}: {}\n", p.first, p.second); });
}

std::string limit_of_records(const history::OutageHistory& seen) {
  if (seen.kind == history::RecordKind::pods)
    return "restart counts give no repair time, and miss the pods that were replaced";
  if (seen.kind == history::RecordKind::samples)
    return "outages shorter than the step of " + format_fitted_time(seen.step_s) + " can be missed";
  return "the time until an incident was opened is not part of the repair time";
}

void warn_of_burst(const history::OutageHistory& seen) {
  const std::optional<history::Burst> burst = history::find_burst(seen);
  if (!burst) return;
  report::print_stderr(
      "warning: {} components were down at once at {}, where independent failures explain {}\n"
      "hint: a model with only these rates needs too few spares; give the components a failure "
      "domain, and check it with nines run --history\n",
      burst->down_count, history::format_utc(burst->time_s), burst->independent_limit);
}

/// Adds the options that say how to read an incident list or a series.
std::vector<OptionHandle> add_record_options(Command& command, HistoryOptions& options) {
  LifetimeTableOptions& table = options.records.table;
  return {
      command.add_option("--component-column,--component-label", options.records.component_column,
                         "Column, or Prometheus labels, that name what failed. Default: detected"),
      command.add_option("--start-column", table.start_column,
                         "Column with the start of each outage. Default: detected from the header"),
      command.add_option("--end-column", table.end_column, "Column with the end of each outage"),
      command.add_option("--duration-column", table.repair_column,
                         "Column with the length of each outage, instead of its end"),
      command
          .add_option("--where", options.filters,
                      "Use only the rows or series with COLUMN=TEXT, or COLUMN!=TEXT; * matches "
                      "any text. Repeatable")
          .one_value_per_occurrence(),
      command.add_option(
          "--unit", table.time_unit,
          "Unit for times written without one, e.g. h, d or min. For one column: repair=h"),
      command
          .add_option("--decimal", table.decimal_mark,
                      "Decimal separator. Default: detected from the data")
          .one_of({".", ","}),
      command
          .add_option("--dates", table.date_order,
                      "Order of day, month and year in ambiguous dates such as 3/4/2024")
          .one_of({"dmy", "mdy", "ymd"})};
}

}  // namespace

void add_history_fit_options(Command& command, HistoryOptions& options) {
  command
      .add_option("--components", options.observation.component_count,
                  "Number of components that an incident list covers, with those that never failed")
      .in_range(std::uint64_t{1}, std::uint64_t{1'000'000'000});
  command.add_option("--since", options.observation.since, "Date on which the records begin");
  command.add_option("--only", options.observation.name_pattern,
                     "Use only the records of components that match this pattern, e.g. 'web-*'");
  add_record_options(command, options);
  command.add_option("--mode", options.failure_mode_path,
                     "Failure mode that the printed --set options change. Default: "
                     "types.pod.failures.crash for pods, otherwise types.server.failures.crash");
  command.add_option("--outages", options.outages_path,
                     "Write the outages found in the records to this CSV file");
}

bool asks_for_history_fit(const HistoryOptions& options) {
  const history::Observation& given = options.observation;
  return options.files.size() > 1 || given.component_count > 0 || !options.filters.empty() ||
         !(given.since + given.name_pattern + options.records.component_column +
           options.failure_mode_path + options.outages_path)
              .empty();
}

void print_fit(const report::OutputOptions& output, const std::string& text, const Json& figures) {
  Json json = {
      {"schema_version", report::kJsonSchemaVersion}, {"command", "fit"}, {"version", version()}};
  json.update(figures);
  json["text"] = text;
  report::print_stdout(output.json ? json.dump(2) + "\n" : text);
}

void print_history_fit(const HistoryOptions& options, std::string first_text, double confidence,
                       const report::OutputOptions& output) {
  const report::OutputFile outages =
      checked_output(options.outages_path, report::kObservedOutages, output, options.files);
  const history::OutageHistory seen =
      history::find_outages(read_all_records(options, std::move(first_text)), options.observation);
  std::vector<std::string> names = options.files;
  for (std::string& name : names)
    name = name == "-" ? "standard input" : std::filesystem::path(name).filename().string();
  const std::string files = first_distinct_names(names);
  const bool is_of_pods = seen.kind == history::RecordKind::pods;
  const std::vector<history::MeasuredKey> keys = history::measure_failure_mode(seen, confidence);
  const YamlPairs mode = with_source_key(keys, files);
  std::string text =
      fmt::format("{}   {} from {} to {}\n{}  {}\n{}\nFailure mode of each, from {}:\n{}", files,
                  report::format_count(seen.component_count, is_of_pods ? "pod" : "component"),
                  history::format_utc(seen.period.begin_s), history::format_utc(seen.period.end_s),
                  record_notes_text(seen.notes), limit_of_records(seen),
                  observed_outages_text(seen), keys.front().evidence, indented_yaml(mode));
  Json figures = {{"components", seen.component_count}};
  for (const history::MeasuredKey& measured : keys)
    figures["failure_mode"][measured.key] = measured.value;
  if (const auto common = history::measure_common_cause(seen, confidence); !common.empty()) {
    for (const history::MeasuredKey& measured : common)
      figures["common_cause"][measured.key] = measured.value;
    text += is_of_pods
                ? "\nRestarted with their node, not counted above. Pods show only their last "
                  "restart, so give each node at least:\n"
                : "\nAll down at once, not counted above. Unless the monitoring failed, give their "
                  "domain:\n";
    text += indented_yaml(with_source_key(common, files));
  }
  const std::string path = !options.failure_mode_path.empty() ? options.failure_mode_path
                           : is_of_pods                       ? "types.pod.failures.crash"
                                                              : "types.server.failures.crash";
  text += "\nAs options of nines run (--mode changes the path):\n" +
          join(mode, " \\\n", [&](const auto& p) {
            return "  --set " + shell_quote(fmt::format("{}.{}={}", path, p.first, p.second));
          });
  warn_of_burst(seen);
  if (!options.outages_path.empty()) outages.write(observed_outages_csv(seen));
  if (options.outages_path != "-") print_fit(output, text + "\n", figures);
}

void add_backtest_options(Command& command, HistoryOptions& options) {
  command
      .add_option("--history", options.files,
                  "Check the forecast against the service's outages in this incident CSV or "
                  "Prometheus JSON. Repeatable")
      .one_value_per_occurrence()
      .excludes("--experiment");
  command.add_option("--since", options.observation.since, "Date on which the history begins")
      .requires_option("--history");
  command
      .add_option("--history-of", options.service,
                  "Service that the history is of, if the topology has several")
      .requires_option("--history");
  for (OptionHandle& option : add_record_options(command, options))
    option.requires_option("--history");
}

Backtest read_service_history(const HistoryOptions& options, const Topology& topology) {
  const auto& services = topology.services;
  const std::string service =
      options.service.empty() && services.size() == 1 ? services.front().name : options.service;
  if (std::ranges::count(services, service, &TopologyService::name) == 0) {
    throw report::UsageError("--history-of must name the service of the history\nhint: one of: " +
                             join(services, ", ", &TopologyService::name));
  }
  history::Records records =
      read_all_records(options, history::read_record_file(options.files.front()));
  for (const TopologyService& other : services) {
    if (other.name != service) records.by_component.erase(other.name);
  }
  history::OutageHistory seen =
      history::find_service_outages(std::move(records), options.observation, service);
  seen.notes.erase("columns");
  if (!seen.notes.empty()) report::print_stderr("--history:\n{}", record_notes_text(seen.notes));
  return {service, seen.observed_s, {static_cast<double>(seen.failure_count)}, {seen.down_s}};
}

}  // namespace nines::cli
