#include "studies/report/review/review_page.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <sstream>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/review/fixes.hpp"
#include "studies/report/review/import_summary.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/reliability.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxEntriesInSentence = 3;
constexpr std::size_t kMaxChangesInNote = 6;
constexpr std::size_t kMaxObjectsOfAdvice = 12;
constexpr std::size_t kMaxPlacesOfAdvice = 12;
constexpr std::size_t kMaxLengthOfObjectsInTitle = 64;

/// Returns the template that rendered this place, or "". `helm template` names it in the first line
/// of each YAML document.
std::string helm_template_at(const ConfigLocation& location,
                             const std::vector<SourceText>& sources) {
  const auto source = std::ranges::find(sources, location.path, &SourceText::path);
  if (source == sources.end()) return {};
  constexpr std::string_view kPrefix = "# Source: ";
  std::istringstream lines(source->text());
  std::string line, path;
  for (std::size_t number = 1; number < location.line && std::getline(lines, line); ++number) {
    if (line.starts_with("---")) path.clear();
    if (line.starts_with(kPrefix)) path = line.substr(kPrefix.size());
  }
  const auto is_path_character = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '/' || c == '.' || c == '-' || c == '_';
  };
  const bool is_template =
      path.contains("/templates/") && std::ranges::all_of(path, is_path_character);
  return is_template ? path : "";
}

class ReviewWriter {
 public:
  ReviewWriter(const Review& review, const ImportResult& imported, Language language)
      : review_(review), imported_(imported), i18n_(language) {}

  void write(Page& page) const {
    if (is_mission_) page.add(Text(reliability_sentence(i18n_, review_.original), Tone::strong));
    page.add(Text(headline(), is_mission_ ? Tone::plain : Tone::strong));
    if (review_.entries.empty()) return;
    if (!review_.is_complete) {
      page.add(Text(i18n_("Stopped early: the figures are rough, and two changes may have the same "
                          "effect"),
                    Tone::warning));
    }
    for (const ReviewedChange* change : changes_with(ChangeVerdict::advised))
      page.add(advice(*change));
    if (review_.is_complete)
      page.add(unfixed_cause_lines(i18n_, rank_fixes(review_, imported_, page.language)));
    page.add(Section{.title = i18n_("The bad day")}.add(missed_incidents()));
    page.add(Section{.title = i18n_("Data safety")}.add(data_lines()));
    page.add(Section{.title = i18n_("Other changes that were tried")}.add(other_changes()));
    page.add(Section{.title = i18n_("Method and limits")}.add(limits()));
  }

 private:
  std::vector<const ReviewedChange*> changes_with(ChangeVerdict verdict) const {
    std::vector<const ReviewedChange*> changes;
    for (const ReviewedChange& change : review_.changes) {
      if (change.verdict == verdict) changes.push_back(&change);
    }
    return changes;
  }

  /// Returns the last digit that the confidence interval supports, in minutes: 1, 10, 100 and so
  /// on.
  static double step_min(const Estimate& e) {
    const double half_width_min = std::min(0.5 * (e.high - e.low), 0.1 * std::fabs(e.value)) / 60.0;
    return std::pow(10.0, std::floor(std::log10(std::max(1.0, half_width_min))));
  }

  /// Formats the magnitude of a yearly downtime, for `period_`.
  std::string minutes(const Estimate& e) const {
    const double time_s = std::fabs(e.value);
    if (is_mission_) return i18n_.rough_duration(time_s * period_.period_years());
    if (time_s < 60.0) return i18n_("under 1 min");
    return i18n_("{} min", format_number(std::round(time_s / 60.0 / step_min(e)) * step_min(e)));
  }

  /// Formats a confidence interval in minutes, rounded outwards: "112 to 124 min".
  std::string interval(const Estimate& yearly) const {
    const Estimate e = scaled(yearly, period_.period_years());
    if (is_mission_ && e.low >= 0) return i18n_.duration_range(e.low, e.high);
    const double step = e.high - e.low < 180.0 && e.high < 6000.0 ? 0.1 : step_min(e);
    const auto limit = [&](double steps) {
      const double amount = std::fabs(steps) * step;
      return (steps < 0 ? "−" : "") +
             (step < 1.0 ? fmt::format("{:.1f}", amount) : format_number(amount));
    };
    const std::string low = limit(std::floor(e.low / 60.0 / step));
    const std::string high = limit(std::ceil(e.high / 60.0 / step));
    return low == high ? i18n_("{} min", low) : i18n_("{} to {} min", low, high);
  }

  std::string interval_label() const {
    return i18n_("{} CI", i18n_.exact_percent(review_.options.confidence));
  }

  std::string headline() const {
    if (review_.entries.empty()) return i18n_("Stopped before anything was measured");
    std::string text;
    for (const ReviewedEntry& entry : first_n(review_.entries, kMaxEntriesInSentence)) {
      const std::string failed = minutes(entry.failed_s);
      text += text.empty()
                  ? i18n_("{} is down for {}", entry.name, per_period_text(i18n_, period_, failed))
                  : i18n_(", {} for {}", entry.name, failed);
    }
    if (review_.entries.size() > kMaxEntriesInSentence) {
      text += i18n_(" (the worst {} of {} entries)", kMaxEntriesInSentence, review_.entries.size());
    }
    const std::string outcome = headline_outcome();
    return outcome.empty() ? text : i18n_.in_context("sentences")("{}; {}", text, outcome);
  }

  std::string headline_outcome() const {
    if (!review_.is_complete) return {};
    const std::size_t count = changes_with(ChangeVerdict::advised).size();
    if (review_.changes.empty()) return i18n_("nines has no change to suggest");
    if (count == 0 && std::ranges::any_of(review_.missed_incidents,
                                          [](const auto& missed) { return !missed.fixes.empty(); }))
      return i18n_("no change saves much of that, but see the bad day below");
    if (count == 0) {
      const bool is_certain = changes_with(ChangeVerdict::unclear).empty() &&
                              changes_with(ChangeVerdict::not_measured).empty();
      return is_certain ? i18n_("no change that nines tried is worth making")
                        : i18n_("no change was shown to be worth making");
    }
    std::vector<std::string> figures;
    for (const ReviewedEntry& entry : first_n(review_.entries, kMaxEntriesInSentence))
      figures.push_back(minutes(*entry.failed_with_changes_s));
    constexpr std::array<const char*, kMaxAdvisedChanges> kChanges{
        "this change", "these two changes", "these three changes", "these four changes",
        "these five changes"};
    return i18n_("with {0}, {2}", kChanges.at(count - 1), count, i18n_.join_names(figures));
  }

  std::string place(const ConfigLocation& location) const {
    const std::string helm_template = helm_template_at(location, imported_.sources);
    return helm_template.empty() ? format_location(location) : helm_template;
  }

  /// Returns "shop.yaml:22, :29 and db.yaml:4".
  std::string where(const std::vector<ConfigLocation>& locations) const {
    std::vector<std::string> places;
    for (const ConfigLocation& location : locations) add_unique(places, place(location));
    std::string previous_file;
    for (std::string& text : places) {
      const std::string file = text.substr(0, text.find_last_not_of("0123456789") + 1);
      if (std::exchange(previous_file, file) == file && file.ends_with(':'))
        text.erase(0, file.size() - 1);
    }
    return i18n_.join_names(places, kMaxPlacesOfAdvice);
  }

  static std::vector<std::string> object_names(const CandidateChange& change) {
    std::vector<std::string> names;
    for (const ConfigLocation& location : change.locations) {
      if (!location.name.empty()) add_unique(names, location.name);
    }
    return names;
  }

  /// Options of the command line become a command, which is never wrapped.
  LabelledLine edit_line(const CandidateChange& change) const {
    const std::string edit = i18n_(change.edit);
    if (edit.starts_with("--")) return {i18n_("try with"), {}, {{.command = edit}}};
    return {i18n_("write"), edit};
  }

  Section advice(const ReviewedChange& reviewed) const {
    const CandidateChange& change = reviewed.change;
    const Estimate& saved_s = reviewed.saved_s[reviewed.main_entry];
    Section section{.title = i18n_("Save {}: {}", per_period_text(i18n_, period_, minutes(saved_s)),
                                   i18n_(change.finding)),
                    .note = interval_label() + " " + interval(saved_s)};
    LabelledLines lines{{i18n_("where"), where(change.locations)}};
    const auto add = [&](std::string label, std::string text) {
      lines.push_back({std::move(label), std::move(text)});
    };
    if (review_.entries.size() > 1) add(i18n_("for"), beneficiaries(reviewed));
    for (const CandidateChange& earlier : reviewed.prerequisites) {
      if (reviewed.includes_prerequisites) {
        add(i18n_("first write"),
            fmt::format("{} ({})", i18n_(earlier.edit), where(earlier.locations)));
      } else {
        add(i18n_("on top of"), i18n_(earlier.title));
      }
    }
    if (imported_.topology_folder) add(i18n_.in_context("review")("change"), i18n_(change.title));
    add(i18n_.in_context("review")("price"), i18n_(change.price));
    if (reviewed.lost_writes &&
        reviewed.lost_writes->value + review_.lost_writes.value_or(Estimate{}).value > 0) {
      add(i18n_.in_context("review")("loses"),
          i18n_("{} writes a year", writes(*reviewed.lost_writes)));
    }
    const std::size_t edit_index = lines.size();
    lines.push_back(edit_line(change));
    if (const std::vector<std::string> names = object_names(change); names.size() > 1)
      add(i18n_("in"), i18n_.join_names(names, kMaxObjectsOfAdvice));
    add(i18n_("rests on"), basis(change));
    add(i18n_("not counted"), i18n_(change.not_counted));
    if (const std::string& edit = lines[edit_index].text.words; !edit.empty()) {
      lines[edit_index].actions.push_back(
          {.button = i18n_("Copy"), .request = CopyAdvice{edit, Section(section).add(lines)}});
    }
    return section.add(lines);
  }

  static std::string writes(const Estimate& lost) {
    return format_two_significant_digits(lost.value);
  }

  /// Returns "" if the interval has no upper limit.
  std::string writes_interval(const char* pattern, const Estimate& e) const {
    if (std::isinf(e.high)) return {};
    const bool needs_more_digits =
        format_two_significant_digits(e.low) == format_two_significant_digits(e.high);
    const auto limit = [&](double x) {
      return needs_more_digits ? format_number(x) : format_two_significant_digits(x);
    };
    return i18n_(pattern, interval_label(), limit(e.low), limit(e.high));
  }

  LabelledLines missed_incidents() const {
    constexpr std::size_t kMaxIncidents = 4;
    constexpr std::size_t kMaxFixes = 2;
    LabelledLines notes;
    std::vector<std::string> written;
    for (const auto& [verdict, fixes] : first_n(review_.missed_incidents, kMaxIncidents)) {
      notes.push_back({i18n_("incident"),
                       verdict.objective.kind == ObjectiveKind::durability
                           ? i18n_("{} loses data for good", incident_label(i18n_, *verdict.worst))
                           : objective_label(i18n_, verdict.objective) + " " +
                                 event_verdict_text(i18n_, verdict)});
      if (fixes.empty())
        notes.push_back({i18n_("fix"), i18n_("no single change that nines tried")});
      for (const auto& [change, fixed_count, effect] : first_n(fixes, kMaxFixes)) {
        notes.push_back(
            {i18n_("fix"), i18n_(change.title) + i18n_(". Price: {}", i18n_(change.price))});
        if (!contains(written, change.id)) notes.push_back(edit_line(change));
        written.push_back(change.id);
      }
    }
    if (const std::size_t count = review_.missed_incidents.size(); count > kMaxIncidents)
      notes.push_back({i18n_("incident"), i18n_("and {} more", count - kMaxIncidents)});
    return notes;
  }

  LabelledLines data_lines() const {
    LabelledLines lines;
    if (const std::optional<Estimate>& lost = review_.lost_writes) {
      lines.push_back({i18n_("Lost writes"), i18n_("{} a year", writes(*lost)) +
                                                 writes_interval(" ({}: {} to {})", *lost)});
    }
    for (const ReviewedDataChange& change : review_.data_changes) {
      lines.push_back({i18n_("Data"), data_advice(change)});
      if (imported_.topology_folder) lines.push_back(edit_line(change.change));
    }
    return lines;
  }

  LabelledLines limits() const {
    LabelledLines notes;
    if (const std::optional<RateReversal>& reversal = review_.rate_reversal) {
      notes.push_back(
          {i18n_("Order"), i18n_("The first advice rests on a guess. If {} is {} instead of {}, "
                                 "this probably saves more: {}",
                                 reversal->input_name, reversal->value_text, reversal->nominal_text,
                                 i18n_(reversal->better_change.title))});
    }
    for (const Message& risk : imported_.remaining_risks)
      notes.push_back({i18n_("Remains"), i18n_(risk)});
    if (!review_.options.what_if.assignments.empty() && !review_.changes.empty()) {
      notes.push_back(
          {i18n_("Caution"),
           i18n_("`--set` overrides a change that alters the same value, which then saves less")});
    }
    if (may_lack_rare_causes(review_.original) ||
        std::ranges::any_of(changes_with(ChangeVerdict::advised),
                            &ReviewedChange::may_lack_rare_causes) ||
        std::ranges::any_of(review_.data_changes, &ReviewedDataChange::may_lack_rare_causes)) {
      notes.push_back({i18n_("Caution"), i18n_("Rare causes may be missing from these figures; "
                                               "`nines compare` samples them for longer")});
    }
    if (is_mission_) {
      notes.push_back({i18n_("Order"), i18n_("The changes are ranked by downtime; `nines compare` "
                                             "gives the reliability with a change")});
    }
    const std::string assumed = assumed_text(i18n_, review_.original);
    if (imported_.topology_folder && !assumed.empty()) notes.push_back({i18n_("Assumed"), assumed});
    notes.push_back({i18n_("Figures"), explanation()});
    return notes;
  }

  std::string data_advice(const ReviewedDataChange& reviewed) const {
    const CandidateChange& change = reviewed.change;
    const Estimate& saved_s = reviewed.saved_s;
    if (!change.effect.empty()) {
      return i18n_("{}: {}. With {}, {}", where(change.locations), i18n_(change.finding),
                   i18n_(change.title), i18n_(change.effect)) +
             i18n_(". Write {}", i18n_(change.edit));
    }
    std::string text =
        i18n_(imported_.topology_folder ? "{}: {}. If you {}, {} writes a year are lost, not {}"
                                        : "{}: {}. With {}, {} writes a year are lost, not {}",
              change.locations.empty() ? change.subject : where(change.locations),
              i18n_(change.finding), i18n_(change.title), writes(reviewed.lost_writes_after),
              writes(reviewed.lost_writes_before));
    text += writes_interval(" ({}: {} to {} fewer)", reviewed.saved_writes);
    text += saved_s.high < 0 ? i18n_(", and {} more downtime", minutes(saved_s))
                             : i18n_(", and no measurable rise in downtime");
    text += imported_.topology_folder
                ? i18n_(". Price: {}", i18n_(change.price))
                : i18n_(". Write {}. Rests on {}", i18n_(change.edit), basis(change));
    if (!change.not_counted.empty()) text += i18n_(". Not counted: {}", i18n_(change.not_counted));
    return text;
  }

  std::string basis(const CandidateChange& change) const {
    if (change.rests_on.empty() || review_.options.what_if.assignments.empty())
      return i18n_(change.rests_on);
    return i18n_("inputs that `--set` may have changed. Without it, {}", i18n_(change.rests_on));
  }

  /// Says whose minutes a change saves, and which other entries gain or lose a minute or more.
  std::string beneficiaries(const ReviewedChange& change) const {
    std::vector<std::size_t> others;
    for (std::size_t entry = 0; entry < change.saved_s.size(); ++entry) {
      const Estimate& saved_s = change.saved_s[entry];
      if (entry != change.main_entry && (saved_s.low > 0 || saved_s.high < 0) &&
          std::fabs(saved_s.value) >= kMinWorthwhileSaving_s) {
        others.push_back(entry);
      }
    }
    std::ranges::stable_sort(others, std::greater<>(), [&](std::size_t entry) {
      return std::fabs(change.saved_s[entry].value);
    });
    std::vector<std::string> parts;
    for (const std::size_t entry : others) {
      const Estimate& saved_s = change.saved_s[entry];
      const std::string& name = review_.entries[entry].name;
      parts.push_back(saved_s.value > 0 ? i18n_("{} gains {}", name, minutes(saved_s))
                                        : i18n_("{} loses {}", name, minutes(saved_s)));
    }
    const ReviewedEntry& own = review_.entries[change.main_entry];
    return i18n_("{}, of its {}", own.name, minutes(own.failed_s)) +
           (parts.empty() ? "" : "; " + i18n_.join_names(parts, kMaxEntriesInSentence));
  }

  /// Returns the title of a change, with its objects if they are few, or if another change has the
  /// same title or writes the same thing for other objects.
  std::string title_with_objects(const CandidateChange& change) const {
    const auto fits_title = [&](const ReviewedChange& other) {
      return other.change.title == change.title ||
             other.change.edit.english().contains(change.title.english());
    };
    const std::vector<std::string> names = object_names(change);
    const std::string objects = i18n_.join_names(names, 1);
    const bool is_brief = names.size() <= 2 && objects.size() <= kMaxLengthOfObjectsInTitle;
    const bool is_ambiguous = std::ranges::count_if(review_.changes, fits_title) > 1;
    if (names.empty() || !(is_brief || is_ambiguous)) return i18n_(change.title);
    return i18n_("{} ({})", i18n_(change.title), objects);
  }

  /// Says what a change that is not advised would do.
  std::string effect(const ReviewedChange& change) const {
    if (change.verdict == ChangeVerdict::not_measured) {
      return change.error.empty() ? i18n_("stopped")
                                  : i18n_("the changed topology is invalid ({})", change.error);
    }
    const Estimate& saved_s = change.saved_s[change.main_entry];
    if (change.verdict == ChangeVerdict::little_gain && saved_s.low <= 0) {
      return saved_s.high < 0 ? i18n_("none, even a slight loss") : i18n_("none measurable");
    }
    std::string amount = change.verdict == ChangeVerdict::unclear ? interval(saved_s)
                         : change.verdict == ChangeVerdict::worse
                             ? i18n_("{} more", minutes(saved_s))
                             : minutes(saved_s);
    if (review_.entries.size() == 1) return amount;
    return i18n_("{} for {}", amount, review_.entries[change.main_entry].name);
  }

  LabelledLines other_changes() const {
    LabelledLines notes;
    const auto add = [&](ChangeVerdict verdict, std::string label, const std::string& comment) {
      const std::vector<const ReviewedChange*> changes = changes_with(verdict);
      if (changes.empty()) return;
      std::string text = join(first_n(changes, kMaxChangesInNote), "; ", [&](const auto* change) {
        return fmt::format("{}: {}", title_with_objects(change->change), effect(*change));
      });
      if (changes.size() > kMaxChangesInNote)
        text += i18n_("; and {} more", changes.size() - kMaxChangesInNote);
      notes.push_back({std::move(label), comment.empty() ? text : text + ". " + comment});
    };
    add(ChangeVerdict::over_limit, i18n_("Also"), i18n_("Review again after the changes above"));
    add(ChangeVerdict::overlaps, i18n_("Not needed"),
        i18n_("That is if made alone; after the changes above, it saves little"));
    add(ChangeVerdict::little_gain, i18n_("Little gain"), "");
    add(ChangeVerdict::unclear, i18n_("Unclear"), i18n_("The runs cannot tell this from no gain"));
    add(ChangeVerdict::worse, i18n_("Worse"), "");
    add(ChangeVerdict::not_measured, i18n_("Not measured"), "");
    return notes;
  }

  std::string explanation() const {
    const ReviewedEntry& worst = review_.entries.front();
    std::string intervals = interval(worst.failed_s);
    if (worst.failed_with_changes_s) {
      intervals = i18n_("{} now, {} after", intervals, interval(*worst.failed_with_changes_s));
    }
    if (review_.entries.size() > 1) intervals = fmt::format("{} {}", worst.name, intervals);
    const bool has_several_savings = changes_with(ChangeVerdict::advised).size() > 1;
    return i18n_(
        imported_.topology_folder
            ? "A partial outage counts by its share of the requests ({}: {}; simulation error "
              "only).{} "
              "The file is taken as written; `nines run` shows what it leaves out"
            : "A partial outage counts by its share of the requests ({}: {}; simulation error "
              "only).{} "
              "Failure rates are nines' defaults{}, not measured on your system",
        interval_label(), intervals,
        has_several_savings ? i18n_(" Each saving is that of one change, so they need not add up.")
                            : "",
        review_.options.what_if.assignments.empty() ? "" : i18n_(" unless `--set` changed them"));
  }

  const Review& review_;
  const ImportResult& imported_;
  Localiser i18n_;
  bool is_mission_ = is_mission(review_.original);
  RateReportingPeriod period_{is_mission_, review_.original.rate_basis.run_length_years};
};

}  // namespace

std::string format_location(const ConfigLocation& location) {
  if (location.path.empty()) return location.name;
  const std::string path = location.path == "-" ? "stdin" : location.path;
  return location.line == 0 ? path : fmt::format("{}:{}", path, location.line);
}

Page review_page(const Review& review, const ImportResult& imported, Language language) {
  Page page(language, "nines review");
  ReviewWriter(review, imported, language).write(page);
  if (!imported.topology_folder) page.add(import_section(imported.summary, language));
  return page;
}

}  // namespace nines::report
