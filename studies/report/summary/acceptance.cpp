// Finds what a user must write to accept a design that misses an objective, or is not shown to meet
// it: a lower target, an exempt event or an ideal value.
#include <algorithm>
#include <cmath>
#include <map>

#include "engine/base/lists.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/similar_components.hpp"
#include "studies/report/summary/verdict_output.hpp"
#include "topologies/features/objectives/covered_events.hpp"

namespace nines::report {
namespace {

/// Returns a percentage whose distance from 100 % is a little above `missed`, or "" if none is.
std::string target_that_allows(double missed) {
  // A new simulation needs some room to show the target.
  constexpr double kRoom = 1.1;
  if (!(missed > 0 && kRoom * missed < 0.99)) return {};
  const int digits = 1 - static_cast<int>(std::floor(std::log10(kRoom * missed)));
  const double unit = std::pow(10.0, -digits);
  std::string text = fmt::format("{:.{}f}", 100.0 * (1.0 - unit * std::ceil(kRoom * missed / unit)),
                                 std::max(1, digits - 2));
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text + " %";
}

/// Returns the names under which `covers` knows the event of a row.
std::vector<std::string> names_in_covers(const Incident& row) {
  const IncidentEvent& event = row.events.front();
  const auto with_mode = [&](const std::string& subject) {
    const std::string name = strip_failure_domain_prefix(subject);
    const std::string mode = mode_name_in_covers(event.cause);
    return mode.empty() ? name : name + "/" + mode;
  };
  if (event.components.size() < 2) return {with_mode(event.cause.subject)};
  std::map<std::string, std::vector<std::string>> by_pattern;
  for (const std::string& name : event.components)
    by_pattern[replace_numbers_with_wildcard(name)].push_back(name);
  std::vector<std::string> names;
  for (const auto& [pattern, members] : by_pattern) {
    // A pattern may also exempt components that meet the objective.
    constexpr std::size_t kMaxNamedMembers = 6;
    for (const std::string& name :
         members.size() > kMaxNamedMembers ? std::vector{pattern} : members)
      names.push_back(with_mode(name));
  }
  return names;
}

/// The keys and values to write, by the entry of the file that gets them.
class Acceptance {
 public:
  explicit Acceptance(const Assessment& assessment) : assessment_(assessment) {
    for (const ObjectiveEstimate* const objective : unmet_objectives(assessment))
      add_objective(*objective);
    for (const RuleVerdict& rule : assessment.rules)
      add("objectives", key_of(rule.rule), rule.value_that_is_met);
    add_shared_targets();
    add_required_share();
    if (covers_.except.empty()) return;
    const std::string except = fmt::format("{{except: [{}]}}", join(covers_.except, ", "));
    add("objectives", "covers",
        covers_.only.empty() ? except : fmt::format("[{}, {}]", join(covers_.only, ", "), except));
  }

  std::string text(const Localiser& i18n) const {
    constexpr std::size_t kMaxEntries = 4;
    const std::string listed = join(first_n(entries_, kMaxEntries), "; ", [&](const auto& entry) {
      return i18n("`{}` in {}", join(entry.second, ", "), entry.first);
    });
    return entries_.size() > kMaxEntries
               ? listed + i18n("; and {} more", entries_.size() - kMaxEntries)
               : listed;
  }

 private:
  using Entry = std::pair<std::string, std::vector<std::string>>;

  void add(const std::string& entry, const std::string& key, const std::string& value) {
    if (value.empty()) return;
    auto found = std::ranges::find(entries_, entry, &Entry::first);
    if (found == entries_.end()) found = entries_.insert(found, {entry, {}});
    add_unique(found->second, key + ": " + value);
  }

  void add_objective(const ObjectiveEstimate& o) {
    using enum VerdictReason;
    const VerdictReason reason = judge(o);
    if (reason == mean || reason == mean_undecided) {
      const double missed = o.share_used->high * (1.0 - o.target);
      if (may_lower_shared_target(o)) {
        missed_by_kind_[o.kind] = std::max(missed_by_kind_[o.kind], missed);
      } else {
        add(fmt::format("services.{}.objectives", o.subject), key_of(o.kind),
            target_that_allows(missed));
      }
    } else if (reason == event || reason == event_undecided) {
      exempt_events(o);
    }
    for (const Assumption* const assumption : assumptions_behind(assessment_, o)) {
      for (const OmittedKey& key : assumption->keys) {
        const std::string path =
            fmt::format("{}.{}.{}", key.path[0], key.path[1], key_within_entry(key));
        const std::size_t last_dot = path.rfind('.');
        add(path.substr(0, last_dot), path.substr(last_dot + 1), key.spelling);
      }
    }
  }

  /// True if `o` is the top-level objective, or stands for it in services that all fail it.
  bool may_lower_shared_target(const ObjectiveEstimate& o) const {
    bool is_shared = false;
    for (const ObjectiveEstimate& other : assessment_.objectives) {
      if (other.kind != o.kind || other.target != o.target) continue;
      if (verdict_of(other) == Verdict::met) return o.subject.empty();
      is_shared |= other.subject.empty();
    }
    return is_shared;
  }

  void add_shared_targets() {
    for (const auto& [kind, missed] : missed_by_kind_)
      add("objectives", key_of(kind), target_that_allows(missed));
  }

  /// `met_in` applies to every objective. A lower target can only raise the share that meets it.
  void add_required_share() {
    bool is_needed = false;
    double most_missed = 0.0;
    for (const ObjectiveEstimate& o : assessment_.objectives) {
      // The share that an exempt event leaves is not known.
      if (o.kind == ObjectiveKind::durability || judge(o) == VerdictReason::event) continue;
      is_needed |= verdict_on_limit(o.share_missed(), 1.0 - o.required_share) != Verdict::met &&
                   o.met_probability.high - o.met_probability.low < 1.0;
      most_missed = std::max(most_missed, o.share_missed().high);
    }
    if (is_needed) add("objectives", "met_in", target_that_allows(most_missed));
  }

  void exempt_events(const ObjectiveEstimate& o) {
    if (covers_.is_all()) covers_ = o.covers;
    const auto exempt = [&](const Incident& row) {
      for (const std::string& name : names_in_covers(row)) add_unique(covers_.except, name);
    };
    exempt(*o.event_verdict->worst);
    for (const ServiceEstimates& service : assessment_.services) {
      if (!service.incidents || (!o.subject.empty() && o.subject != service.name)) continue;
      for (const Incident& row : service.incidents->rows) {
        if (row.is_covered && row.miss_shares.contains(o.kind) &&
            row.misses_of(o.kind).verdict() != Verdict::met)
          exempt(row);
      }
    }
  }

  const Assessment& assessment_;
  std::vector<Entry> entries_;
  EventNames covers_;
  std::map<ObjectiveKind, double> missed_by_kind_;
};

}  // namespace

SummaryLines acceptance_lines(const Localiser& i18n, const Assessment& assessment) {
  const std::string text = Acceptance(assessment).text(i18n);
  if (text.empty()) return {};
  return {{i18n("To accept"), i18n("the design as it is, with its risks, write {}", text)}};
}

}  // namespace nines::report
