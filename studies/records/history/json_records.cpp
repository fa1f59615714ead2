// Reads the answer of Prometheus' `query_range` ("HTTP API", "Range vectors"), with or without its
// envelope, and the output of `kubectl get pods -o json`.
#include <algorithm>
#include <cmath>
#include <set>
#include <stdexcept>

#include <fmt/format.h>
#include <boost/algorithm/string.hpp>
#include <nlohmann/json.hpp>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/records/dates.hpp"
#include "studies/records/history/records.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::history {
namespace {

using JsonNode = nlohmann::json;

/// Returns "" if there is no string at the JSON pointer.
std::string string_at(const JsonNode& node, const char* pointer) {
  const JsonNode::json_pointer path(pointer);
  return node.contains(path) && node.at(path).is_string()
             ? without_control_characters(node.at(path).get<std::string>())
             : "";
}

using Labels = std::map<std::string, std::string>;

/// Leaves out the labels that only tell the two servers of a Prometheus pair apart.
Labels labels_of(const JsonNode& metric) {
  Labels labels;
  for (const auto& [label, value] : metric.items()) {
    const bool is_of_pair = label == "prometheus_replica" || label == "__replica__" ||
                            (label == "replica" && metric.contains("instance"));
    if (label != "__name__" && !is_of_pair)
      labels[without_control_characters(label)] = string_at(value, "");
  }
  return labels;
}

std::string target_name(Labels labels) {
  std::vector<std::string> parts{labels["job"], labels["instance"], labels["target"]};
  if (parts[1].empty()) {  // an aggregate, such as max by (pod) (up)
    for (const auto& [label, value] : labels) add_unique(parts, value);
  }
  std::erase(parts, "");
  return parts.empty() ? "series" : join(parts, "/");
}

/// Returns no label if the series overlap by no more than Prometheus's lookback period.
std::set<std::string> labels_that_tell_apart(std::vector<ComponentRecords>& series, double step_s) {
  constexpr double kLookback_s = 300.0;  // Prometheus, `--query.lookback-delta`
  std::vector<Period> observed;
  std::set<std::string> differing;
  double overlap_s = 0.0;
  for (ComponentRecords& one : series) {
    for (const Period& period : joined_periods(one.observed)) {
      observed.push_back(period);
      overlap_s += period.length_s();
    }
    for (const ComponentRecords* side : {&one, &series.front()}) {
      for (const auto& [label, value] : Labels(side->labels)) {
        if (one.labels[label] != series.front().labels[label]) differing.insert(label);
      }
    }
  }
  const double total_s = overlap_s;
  for (const Period& period : joined_periods(observed)) overlap_s -= period.length_s();
  const double handovers_s = static_cast<double>(series.size() - 1) * (step_s + kLookback_s);
  const bool follow_each_other = overlap_s <= handovers_s && 2 * overlap_s < total_s - overlap_s;
  return !follow_each_other ? differing : std::set<std::string>();
}

void extend_or_add(std::vector<Period>& periods, Period next) {
  if (!periods.empty() && periods.back().end_s == next.begin_s) {
    periods.back().end_s = next.end_s;
  } else {
    periods.push_back(next);
  }
}

class JsonRecordReader {
 public:
  JsonRecordReader(const std::string& path, const RecordOptions& options, Records& records)
      : path_(path), options_(options), records_(records) {}

  RecordKind read(const std::string& text) {
    constexpr std::array kTelltaleKeys{"\"metric\"", "\"resultType\"", "\"errorType\"", "\"kind\""};
    if (std::ranges::none_of(kTelltaleKeys, [&](const char* key) { return text.contains(key); }))
      refuse_format();
    JsonNode rest;
    try {
      // Each series and pod is dropped once it is read, so that only one is in memory.
      rest = JsonNode::parse(text, [this](int, JsonNode::parse_event_t event, JsonNode& node) {
        return event != JsonNode::parse_event_t::object_end || !consume(node);
      });
    } catch (const JsonNode::exception& error) {
      const std::string reason = error.what();
      fail(without_control_characters(reason.substr(reason.find("] ") + 2, 200)),
           "save each answer whole and unedited, in a file of its own");
    }
    if (!string_at(rest, "/errorType").empty())
      fail("Prometheus answered: " + string_at(rest, "/error"), "correct the query");
    if (kind_) return *kind_;
    if (string_at(rest, "/data/resultType") != "matrix") refuse_format();
    records_.notes["files without any series"].push_back(path_);
    return RecordKind::samples;
  }

 private:
  [[noreturn]] void fail(const std::string& cause, const std::string& hint) const {
    throw std::invalid_argument(fmt::format("{}: {}\nhint: {}", path_, cause, hint));
  }
  [[noreturn]] void refuse_format() const {
    fail("this JSON is neither a Prometheus range query nor a list of pods", kIncidentCsvHint);
  }

  bool consume(const JsonNode& node) {
    if (node.contains("metric") && node.contains("value"))
      fail("an instant query has no history", "use /api/v1/query_range with start, end and step");
    if (node.contains("metric") && node.contains("values")) {
      add_series(node.at("metric"), node.at("values"));
      return true;
    }
    // The items of the API's PodList have no kind.
    const bool is_item = !node.contains("kind") && !string_at(node, "/status/phase").empty();
    if (!node.contains("metadata") || !(is_item || node.contains("kind"))) return false;
    if (is_item || string_at(node, "/kind") == "Pod") add_pod(node);
    return true;
  }

  /// Returns the times in order, each with true for down.
  std::vector<std::pair<double, bool>> read_samples(const JsonNode& values,
                                                    const std::string& name) const {
    constexpr double kLatestTime_s = 1e10;
    std::vector<std::pair<double, bool>> samples;
    for (const JsonNode& point : values) {
      const auto time_s = point.at(0).get<double>();
      const JsonNode& written = point.at(1);
      const std::string value = written.is_string() ? written.get<std::string>()
                                                    : fmt::format("{}", written.get<double>());
      if (value == "NaN") continue;
      if (value != "0" && value != "1") {
        fail(fmt::format("{} has the value {:.20}; expected 0 or 1", name, double_quoted(value)),
             "query up or probe_success, or a comparison such as `… > bool 0`");
      }
      if (time_s < 0 || time_s > kLatestTime_s)
        fail(fmt::format("{} has the time {}", name, time_s), "give times in Unix seconds");
      samples.emplace_back(time_s, value == "0");
    }
    std::ranges::sort(samples);
    return samples;
  }

  /// Returns the labels that `--component-column` names, or else all.
  Labels identifying_labels(const Labels& labels) const {
    if (options_.component_column.empty()) return labels;
    std::vector<std::string> names;
    Labels chosen;
    for (const std::string& name :
         boost::split(names, options_.component_column, boost::is_any_of(","))) {
      if (!labels.contains(name)) {
        fail(fmt::format("{} has no label '{}'", target_name(labels), name),
             "one of: " + join(labels, ", ", &Labels::value_type::first));
      }
      chosen[name] = labels.at(name);
    }
    return chosen;
  }

  void add_series(const JsonNode& written_labels, const JsonNode& values) {
    kind_ = RecordKind::samples;
    const std::string metric = fold_text(string_at(written_labels, "/__name__"));
    const Labels labels = identifying_labels(labels_of(written_labels));
    const std::string name = target_name(labels);
    Labels all = labels_of(written_labels);
    all["__name__"] = metric;
    if (!passes_filters(options_.filters,
                        [&](const std::string& label) { return std::string_view(all[label]); }))
      return records_.notes["left out by --where"].push_back(name);
    const bool is_probe = metric == "probe_success";
    if (!metric.empty() && !is_probe && metric != "up" && !metric.ends_with("_up"))
      return records_.notes["left out, neither up nor probe_success"].push_back(metric);
    ComponentRecords& target = records_.by_component[JsonNode(labels).dump()];
    if (target.is_probed != is_probe && !target.observed.empty()) {
      records_.notes["left out, the `up` of a probe's exporter"].push_back(name);
      if (!is_probe) return;
      target = {};
    }
    target.is_probed = is_probe;
    target.owner = name;
    target.labels = labels;
    const auto samples = read_samples(values, name);
    std::vector<double> steps_s;
    for (std::size_t i = 1; i < samples.size(); ++i)
      steps_s.push_back(samples[i].first - samples[i - 1].first);
    std::erase(steps_s, 0.0);
    if (steps_s.empty() && records_.step_s > 0) steps_s.push_back(records_.step_s);
    if (steps_s.empty()) return records_.notes["left out, a single sample"].push_back(name);
    std::ranges::sort(steps_s);
    const double step_s = steps_s[steps_s.size() / 4];  // neither jitter nor a gap
    records_.step_s = std::max(records_.step_s, step_s);
    for (std::size_t i = 0; i < samples.size(); ++i) {
      const auto [time_s, is_down] = samples[i];
      const bool has_next = i + 1 < samples.size() && samples[i + 1].first < time_s + 1.5 * step_s;
      const Period held{time_s, has_next ? samples[i + 1].first : time_s + step_s};
      extend_or_add(target.observed, held);
      if (is_down) extend_or_add(target.down, held);
    }
  }

  /// The pod is observed from its start to the last time that it mentions, or longer.
  void add_pod(const JsonNode& pod) {
    kind_ = RecordKind::pods;
    const auto time_at = [](const JsonNode& node, const char* pointer) {
      return parse_date(string_at(node, pointer)).transform([](Timestamp t) { return t.unix_s; });
    };
    const std::string space = string_at(pod, "/metadata/namespace");
    const std::string name = (space.empty() ? "" : space + "/") + string_at(pod, "/metadata/name");
    if (string_at(pod, "/status/phase") != "Running" ||
        string_at(pod, "/metadata/ownerReferences/0/kind") == "Job" ||
        !pod.at("status").contains("containerStatuses"))
      return records_.notes["left out, not running or part of a Job"].push_back(name);
    std::optional<double> start_s = time_at(pod, "/status/startTime");
    if (!start_s) start_s = time_at(pod, "/metadata/creationTimestamp");
    if (!start_s) fail(name + " has no start time", "save the output of kubectl unedited");
    ComponentRecords counted{{}, {{*start_s, *start_s}}};
    for (const JsonNode& container : pod.at("status").at("containerStatuses")) {
      if (string_at(container, "/state/waiting/reason") == "CrashLoopBackOff")
        return records_.notes["left out, in a crash loop"].push_back(name);
      const auto restarts = container.at("restartCount").get<double>();
      if (restarts < 0 || restarts > INT32_MAX)
        fail(name + " has an invalid restartCount", "save the output of kubectl unedited");
      counted.restarts += static_cast<std::uint64_t>(restarts);
      double& latest_s = counted.observed.front().end_s;
      latest_s = std::max(latest_s, time_at(container, "/state/running/startedAt").value_or(0.0));
      const auto stopped_s = time_at(container, "/lastState/terminated/finishedAt");
      const std::string reason = string_at(container, "/lastState/terminated/reason");
      if (restarts == 0 || !stopped_s || reason == "OOMKilled") continue;
      counted.down.push_back({*stopped_s, *stopped_s});
      // What containerd reports of a container that it finds dead after a reboot.
      counted.was_rebooted = counted.was_rebooted || reason == "Unknown";
    }
    counted.restarts -= counted.down.size();
    counted.down = joined_periods(counted.down, kSameEventWindow_s);  // with its sidecars
    counted.restarts += counted.down.size();
    counted.owner = string_at(pod, "/spec/nodeName");
    ComponentRecords& known = records_.by_component[name];
    if (!known.observed.empty()) records_.notes["listed twice, counted once"].push_back(name);
    if (known.observed < counted.observed) known = std::move(counted);
  }

  const std::string& path_;
  const RecordOptions& options_;
  Records& records_;
  std::optional<RecordKind> kind_;
};

}  // namespace

RecordKind add_json_records(const std::string& path, const std::string& text,
                            const RecordOptions& options, Records& records) {
  return JsonRecordReader(path, options, records).read(text);
}

void name_series(Records& records) {
  if (records.kind != RecordKind::samples) return;
  std::map<std::string, std::vector<ComponentRecords>> by_target;
  for (auto& [labels, series] : std::exchange(records.by_component, {})) {
    const std::string target = series.owner;
    by_target[target].push_back(std::move(series));
  }
  for (auto& [target, all] : by_target) {
    if (std::ranges::any_of(all, &ComponentRecords::is_probed) &&
        std::erase_if(all, [](const ComponentRecords& series) { return !series.is_probed; }) > 0)
      records.notes["left out, the `up` of a probe's exporter"].push_back(target);
    const std::set<std::string> differing = labels_that_tell_apart(all, records.step_s);
    if (!differing.empty()) {
      records.notes["kept apart by " + join(differing, ", ") + " (--component-label decides)"]
          .push_back(target);
    }
    for (ComponentRecords& series : all) {
      std::string name = target;
      for (const std::string& label : differing) name += "/" + series.labels[label];
      append(records.by_component[name].down, series.down);
      append(records.by_component[name].observed, series.observed);
    }
  }
}

}  // namespace nines::history
