#include "studies/records/history/outages.hpp"

#include <algorithm>
#include <cmath>
#include <ctime>
#include <stdexcept>

#include <fmt/chrono.h>

#include "engine/base/lists.hpp"
#include "studies/records/dates.hpp"
#include "topologies/language/names.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::history {
namespace {

double parse_period_limit(const char* option, const std::string& text, double if_empty) {
  if (text.empty()) return if_empty;
  if (text == "now") return static_cast<double>(std::time(nullptr));
  if (const auto date = parse_date(text)) return date->unix_s;
  throw std::invalid_argument(fmt::format(
      "{0}: '{1}' is not a valid date\nhint: write {0} 2025-01-01, or 2025-01-01T14:05Z", option,
      text));
}

void ask_for_missing_options(RecordKind kind, const Observation& given) {
  std::vector<std::string> questions, options;
  const auto ask_if = [&](bool is_missing, const char* question, const char* option) {
    if (!is_missing) return;
    questions.emplace_back(question);
    options.emplace_back(option);
  };
  const bool is_list = kind == RecordKind::incidents;
  ask_if(is_list && given.component_count == 0,
         "how many components there are, with those that never failed", "--components N");
  ask_if(is_list && given.since.empty(), "when the observation began", "--since DATE");
  ask_if(is_list && given.until.empty(), "when the observation ended", "--until DATE");
  ask_if(kind == RecordKind::pods && given.until.empty(), "when the pods were listed",
         "--until DATE, or --until now");
  if (!questions.empty()) {
    throw std::invalid_argument(fmt::format("the records do not say {}\nhint: add {}",
                                            join(questions, ", or "), join(options, " ")));
  }
  if (kind == RecordKind::pods && !given.since.empty())
    throw std::invalid_argument("--since: restarts count from the start of each pod; omit it");
}

Period overlap_of(Period a, Period b) {
  return {std::max(a.begin_s, b.begin_s), std::min(a.end_s, b.end_s)};
}

bool matches_component(const std::string& pattern, const std::string& name) {
  const std::string wanted = fold_text(pattern);
  return matches_glob(wanted, fold_text(name)) || matches_glob("*/" + wanted, fold_text(name));
}

class OutageFinder {
 public:
  OutageFinder(Records records, const Observation& given)
      : records_(std::move(records)),
        given_(given),
        limits_{parse_period_limit("--since", given.since, -HUGE_VAL),
                parse_period_limit("--until", given.until, HUGE_VAL)},
        history_{
            .kind = records_.kind.value(), .step_s = records_.step_s, .notes = records_.notes} {}

  OutageHistory find() {
    if (limits_.length_s() <= 0) throw std::invalid_argument("--until must be after --since");
    if (is_list()) observe_all_components();
    for (auto& [name, component] : records_.by_component) {
      if (!given_.name_pattern.empty() && !matches_component(given_.name_pattern, name)) {
        history_.notes["left out by --only"].push_back(name);
      } else if (history_.kind == RecordKind::pods) {
        add_pod(name, component);
      } else {
        add_outages(name, component, is_list() ? all_observed_ : observe_target(name, component));
      }
    }
    check_component_count();
    const std::vector<Period> observed = joined_periods(all_observed_);
    history_.period = {observed.front().begin_s, observed.back().end_s};
    for (const Period& period : observed) history_.any_observed_s += period.length_s();
    std::ranges::stable_sort(history_.outages, {},
                             [](const ObservedOutage& o) { return o.period.begin_s; });
    history_.kind == RecordKind::pods ? find_reboots() : find_common_causes();
    count_failures();
    return std::move(history_);
  }

 private:
  bool is_list() const { return history_.kind == RecordKind::incidents; }

  void add_observed(Period period, std::int64_t components = 1) {
    if (period.length_s() <= 0) return;
    all_observed_.push_back(period);
    history_.observed_s += static_cast<double>(components) * period.length_s();
    up_count_changes_[period.begin_s] += components;
    up_count_changes_[period.end_s] -= components;
  }

  void observe_all_components() {
    const auto count = static_cast<std::int64_t>(given_.component_count);
    double from_s = -HUGE_VAL;
    for (const Period& gap : joined_periods(records_.unobserved)) {
      add_observed(overlap_of({from_s, gap.begin_s}, limits_), count);
      from_s = gap.end_s;
      history_.notes["cut out, gaps in the monitoring"].push_back(format_utc(gap.begin_s));
    }
    add_observed(overlap_of({from_s, HUGE_VAL}, limits_), count);
  }

  /// A gap that is shorter than the downtime on its two sides is taken to be part of one outage.
  std::vector<Period> observe_target(const std::string& name, ComponentRecords& target) {
    const std::vector<Period> down = joined_periods(target.down, history_.step_s / 100);
    std::vector<Period> observed;
    for (const Period& next : joined_periods(target.observed)) {
      const Period gap{observed.empty() ? -HUGE_VAL : observed.back().end_s, next.begin_s};
      const auto after = std::ranges::lower_bound(down, gap.end_s, {}, &Period::begin_s);
      const bool is_within_outage = after != down.begin() && after != down.end() &&
                                    gap == Period{after[-1].end_s, after->begin_s} &&
                                    gap.length_s() < after[-1].length_s() + after->length_s();
      if (is_within_outage) {
        target.down.push_back(gap);
        history_.notes["joined, down before and after a short gap"].push_back(name);
      } else if (gap.length_s() > history_.step_s / 2) {
        if (!observed.empty()) history_.notes["cut out, gaps in the monitoring"].push_back(name);
        observed.push_back(next);
      }
      observed.back().end_s = next.end_s;
    }
    for (Period& period : observed) add_observed(period = overlap_of(period, limits_));
    std::erase_if(observed, [](const Period& period) { return period.length_s() <= 0; });
    return observed;
  }

  void add_outages(const std::string& name, const ComponentRecords& component,
                   const std::vector<Period>& observed) {
    const std::vector<Period> down = joined_periods(component.down, history_.step_s / 100);
    for (std::size_t i = down.size(); is_list() && i < component.down.size(); ++i)
      history_.notes["joined, overlapping records"].push_back(name);
    const std::size_t count_before = history_.outages.size();
    for (const Period& outage : down) {
      auto seen = std::ranges::upper_bound(observed, outage.begin_s, {}, &Period::end_s);
      const auto is_seen = [&] { return seen != observed.end() && seen->begin_s <= outage.end_s; };
      if (!is_seen()) history_.notes["left out, not in the observed period"].push_back(name);
      for (; is_seen(); ++seen) {
        // A first sample does not tell when the outage began; the record of an incident does.
        const Period part = overlap_of(outage, *seen);
        history_.outages.push_back(
            {part, name,
             is_list() ? outage.begin_s >= seen->begin_s : outage.begin_s > seen->begin_s,
             is_list() ? outage.end_s <= seen->end_s : outage.end_s < seen->end_s});
        history_.down_s += part.length_s();
        --up_count_changes_[part.begin_s];
        ++up_count_changes_[part.end_s];
      }
    }
    if (component.is_unnamed) {
      history_.notes["no component, so never joined; see --component-column"].push_back(name);
    } else if (is_list() ? history_.outages.size() > count_before : !observed.empty()) {
      ++history_.component_count;
    }
  }

  void add_pod(const std::string& name, const ComponentRecords& pod) {
    if (pod.observed.front().end_s > limits_.end_s) {
      throw std::invalid_argument(
          fmt::format("--until: {} last started later, at {}\nhint: give the time of the listing",
                      name, format_utc(pod.observed.front().end_s)));
    }
    add_observed({pod.observed.front().begin_s, limits_.end_s});
    failures_by_component_[name] = pod.restarts;
    PodsOfNode& node = pods_by_node_[pod.owner];
    ++node.pod_count;
    node.first_start_s = std::min(node.first_start_s, pod.observed.front().begin_s);
    for (const Period& restart : pod.down) node.last_restarts.emplace(restart.begin_s, name);
    ++history_.component_count;
  }

  void check_component_count() {
    const std::uint64_t named = history_.component_count;
    const std::uint64_t given = given_.component_count;
    if (all_observed_.empty()) {
      std::string text = "nothing was observed";
      for (const auto& [what, subjects] : history_.notes) text += "; " + what + ": " + subjects[0];
      throw std::invalid_argument(text + "\nhint: check the query, --since, --until and --only");
    }
    // A mistyped pattern would otherwise look like components that never failed.
    if (named == 0 && !given_.name_pattern.empty() && !records_.by_component.empty()) {
      throw std::invalid_argument(
          fmt::format("--only '{}' matches no record\nhint: the records have names such as '{}'",
                      given_.name_pattern, records_.by_component.begin()->first));
    }
    if (is_list() ? named > given : given != 0 && named != given) {
      throw std::invalid_argument(
          fmt::format("--components is {}, but the records name {}\nhint: {}, or choose some with "
                      "--only 'web-*'",
                      given, named, is_list() ? "count all" : "omit it"));
    }
    history_.component_count = std::max(named, given);
  }

  /// Marks the outages that begin together and leave no component up.
  void find_common_causes() {
    const double window_s = is_list() ? kSameEventWindow_s : 2 * history_.step_s;
    std::vector<ObservedOutage>& outages = history_.outages;
    std::int64_t up_count = 0;
    for (const auto& [time_s, change] : up_count_changes_) {
      up_count += change;
      if (up_count > 0 || up_count - change <= 0) continue;
      std::vector<ObservedOutage*> together;
      for (auto o = std::ranges::lower_bound(outages, time_s - window_s, {},
                                             [](const auto& one) { return one.period.begin_s; });
           o != outages.end() && o->period.begin_s <= time_s; ++o) {
        if (o->period.end_s > time_s && o->is_begin_seen && !o->has_common_cause)
          together.push_back(&*o);
      }
      if (together.size() < 2) continue;
      Period& common = history_.common_outages.emplace_back(together.front()->period);
      for (ObservedOutage* const outage : together) {
        outage->has_common_cause = true;
        common = overlap_of(common, outage->period);
      }
    }
  }

  /// Takes restarts out of the count that hit most pods of a node at once.
  void find_reboots() {
    history_.any_observed_s = 0.0;
    for (const auto& [name, node] : pods_by_node_) {
      history_.any_observed_s += limits_.end_s - node.first_start_s;
      for (auto first = node.last_restarts.begin(); first != node.last_restarts.end();) {
        const auto end = node.last_restarts.upper_bound(first->first + kSameEventWindow_s);
        const std::ptrdiff_t count = std::distance(first, end);
        if ((count > 1 && 2 * count >= node.pod_count) ||
            records_.by_component[first->second].was_rebooted) {
          history_.common_outages.push_back({first->first, first->first});
          for (auto restart = first; restart != end; ++restart)
            --failures_by_component_[restart->second];
        }
        first = end;
      }
    }
  }

  void count_failures() {
    std::map<std::string, double> last_end_s;
    for (const ObservedOutage& outage : history_.outages) {
      if (!outage.is_begin_seen || outage.has_common_cause) continue;
      ++failures_by_component_[outage.component];
      double& end_s = last_end_s.try_emplace(outage.component, -HUGE_VAL).first->second;
      if (outage.period.begin_s < end_s + kSameEventWindow_s)
        history_.notes["counted, but within 5 min of the last outage"].push_back(outage.component);
      end_s = outage.period.end_s;
    }
    for (const auto& [name, count] : failures_by_component_) history_.failure_count += count;
    const double mean =
        static_cast<double>(history_.failure_count) / static_cast<double>(history_.component_count);
    for (const auto& [name, count] : failures_by_component_) {
      // The square root of a Poisson count has a standard deviation of 1/2.
      if (std::sqrt(static_cast<double>(count)) > std::sqrt(mean) + 2) {
        history_.notes["fails far more often than the rest; fit it apart with --only"].push_back(
            name);
      }
    }
  }

  struct PodsOfNode {
    std::ptrdiff_t pod_count = 0;
    double first_start_s = HUGE_VAL;
    std::multimap<double, std::string> last_restarts;  ///< the pods, by time
  };

  Records records_;
  std::map<std::string, PodsOfNode> pods_by_node_;
  const Observation& given_;
  Period limits_;
  OutageHistory history_;
  std::vector<Period> all_observed_;
  std::map<double, std::int64_t> up_count_changes_;  ///< by time
  std::map<std::string, std::uint64_t> failures_by_component_;
};

}  // namespace

OutageHistory find_outages(Records records, const Observation& observation) {
  ask_for_missing_options(records.kind.value(), observation);
  if (records.kind == RecordKind::incidents && observation.component_count == 1 &&
      std::ranges::all_of(records.by_component,
                          [](const auto& c) { return c.second.is_unnamed; })) {
    ComponentRecords only;
    for (const auto& [line, incident] : records.by_component) append(only.down, incident.down);
    records.by_component = {{"all", only}};
  }
  return OutageFinder(std::move(records), observation).find();
}

OutageHistory find_service_outages(Records records, Observation observation,
                                   const std::string& service) {
  auto& components = records.by_component;
  const auto is_other = [&](const auto& entry) { return !matches_component(service, entry.first); };
  if (!std::ranges::all_of(components, is_other)) std::erase_if(components, is_other);
  if (records.kind == RecordKind::pods ||
      (records.kind == RecordKind::samples && components.size() > 1)) {
    throw std::invalid_argument(
        "--history: these are records of components, not of a service\n"
        "hint: pass a list of its outages, or one series such as its probe_success");
  }
  for (auto& [name, component] : components) {
    if (records.kind != RecordKind::incidents || components.size() == 1) break;
    if (!std::exchange(component.is_unnamed, true))
      records.notes["counted as outages of " + service].push_back(name);
  }
  observation.component_count = 1;
  return find_outages(std::move(records), observation);
}

std::string format_utc(double unix_s) {
  return fmt::format("{:%Y-%m-%dT%H:%M:%S}Z", fmt::gmtime(static_cast<std::time_t>(unix_s)));
}

}  // namespace nines::history
