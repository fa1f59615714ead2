#include "studies/report/run/history_page.hpp"

#include <set>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/arguments.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/records/format.hpp"
#include "studies/report/summary/exact_figures.hpp"

namespace nines::report {
namespace {

using YamlPairs = std::vector<std::pair<std::string, std::string>>;

std::string first_distinct_names(const Localiser& i18n, const std::vector<std::string>& names) {
  const std::set<std::string> distinct(names.begin(), names.end());
  return without_control_characters(i18n.join_names({distinct.begin(), distinct.end()}));
}

/// The YAML goes into a topology, so it is the same in each language.
YamlPairs with_source_key(const std::vector<history::MeasuredKey>& keys,
                          const std::vector<std::string>& file_names) {
  const std::string files = first_distinct_names(Localiser(Language::english), file_names);
  YamlPairs pairs;
  std::vector<std::string> citations;
  for (const auto& [key, value, evidence] : keys) {
    pairs.emplace_back(key, value);
    citations.push_back(key + ": " + double_quoted(fmt::format("own: {}, {}", files, evidence)));
  }
  pairs.emplace_back("source", "{" + join(citations, ", ") + "}");
  return pairs;
}

Listing yaml_listing(const YamlPairs& pairs) {
  return {join(pairs, "\n", [](const auto& p) { return p.first + ": " + p.second; })};
}

std::string limit_of_records(const Localiser& i18n, const history::OutageHistory& seen) {
  if (seen.kind == history::RecordKind::pods)
    return i18n("restart counts give no repair time, and miss the pods that were replaced");
  if (seen.kind == history::RecordKind::samples) {
    return i18n("outages shorter than the step of {} can be missed",
                format_fitted_time(seen.step_s));
  }
  return i18n("the time until an incident was opened is not part of the repair time");
}

Section observed_outages_section(const Localiser& i18n, const history::OutageHistory& seen) {
  constexpr std::size_t kMaxListed = 8;
  Table table{{{i18n("Start"), Table::Align::left},
               {i18n("Duration")},
               {i18n("Component"), Table::Align::left}}};
  for (const history::ObservedOutage& o : first_n(seen.outages, kMaxListed)) {
    table.rows.push_back(
        {{history::format_utc(o.period.begin_s), i18n.duration(o.period.length_s()),
          Text(o.component, Tone::plain, outage_remark(i18n, o))}});
  }
  Section section{i18n("Observed outages")};
  section.add(std::move(table));
  if (seen.outages.size() <= kMaxListed) return section;
  return section.add(
      Text(i18n("and {} more; `--outages FILE` lists all", seen.outages.size() - kMaxListed),
           Tone::faint));
}

}  // namespace

BulletList record_notes_list(const Localiser& i18n, const history::Notes& notes) {
  BulletList list;
  for (const auto& [what, subjects] : notes) {
    list.items.emplace_back(
        fmt::format("{}{}: {}", i18n(what.c_str()),
                    subjects.size() > 1 ? fmt::format(" ({})", subjects.size()) : "",
                    first_distinct_names(i18n, subjects)));
  }
  return list;
}

std::string outage_remark(const Localiser& i18n, const history::ObservedOutage& outage) {
  return outage.has_common_cause ? i18n("common cause")
         : !outage.is_begin_seen ? i18n("start not seen")
         : !outage.is_end_seen   ? i18n("end not seen")
                                 : "";
}

Page outage_history_page(const OutageHistoryFit& fit, Language language) {
  const Localiser i18n(language);
  const history::OutageHistory& seen = fit.seen;
  const bool is_of_pods = seen.kind == history::RecordKind::pods;
  Page page(language, first_distinct_names(i18n, fit.file_names),
            i18n(is_of_pods ? "pods: {}, from {} to {}" : "components: {}, from {} to {}",
                 seen.component_count, history::format_utc(seen.period.begin_s),
                 history::format_utc(seen.period.end_s)));
  BulletList notes = record_notes_list(i18n, seen.notes);
  notes.items.emplace_back(limit_of_records(i18n, seen));
  if (const std::optional<double> down = seen.unavailability()) {
    page.add(LabelledLines{{i18n("Observed"), i18n("availability {}; each was down for {} a year",
                                                   percent_of_complement(i18n, *down),
                                                   i18n.duration(*down * kYear_s))}});
  }
  page.add(std::move(notes)).add(observed_outages_section(i18n, seen));
  const YamlPairs mode = with_source_key(fit.failure_mode, fit.file_names);
  page.add(Section{i18n("Failure mode of each")}.add(yaml_listing(mode)));
  if (!fit.common_cause.empty()) {
    Section common{
        i18n(is_of_pods ? "Restarted with their node" : "All down at once"),
        i18n(is_of_pods
                 ? "not counted above; pods show only their last restart, so give each node "
                   "at least this"
                 : "not counted above; unless the monitoring failed, give their domain this")};
    page.add(common.add(yaml_listing(with_source_key(fit.common_cause, fit.file_names))));
  }
  const Listing options{
      join(mode, fmt::format(" {}\n", platform::line_continuation()), [&](const auto& p) {
        return "--set " + platform::shell_quote(
                              fmt::format("{}.{}={}", fit.failure_mode_path, p.first, p.second));
      })};
  page.add(
      Section{i18n("As options of `nines run`"), i18n("`--mode` changes the path")}.add(options));
  return page;
}

}  // namespace nines::report
