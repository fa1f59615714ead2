#include "studies/report/study/comparison_page.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <tuple>

#include "engine/base/lists.hpp"
#include "studies/report/format/markdown.hpp"
#include "studies/report/study/design_table.hpp"
#include "studies/report/study/incident_changes.hpp"
#include "studies/report/study/regression_check.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/fill_output.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/rule_output.hpp"

namespace nines::report {
namespace {

// GitHub limits a comment to 65,536 characters.
constexpr std::size_t kMaxComparedServices = 20;
constexpr std::size_t kMaxCheckSentences = 60;

class ComparisonPageBuilder {
 public:
  ComparisonPageBuilder(const ComparisonContent& content, Language language)
      : content_(content), designs_(content.comparison.designs), i18n_(language), page_(language) {}

  Page build() && {
    if (designs_.empty()) {
      add_unsimulated_designs();
      return std::move(page_);
    }
    page_.title = i18n_("{} against {}",
                        join(designs_ | std::views::drop(1), ", ",
                             [](const auto& design) { return markdown_code_span(design.name); }),
                        markdown_code_span(designs_.front().name));
    if (content_.stands_alone) page_.title.insert(0, "nines: ");
    for (std::size_t i = 1; i < designs_.size(); ++i) add_answer(i);
    for (const ComparedDesign& design : designs_) {
      if (const std::string stage = worse_stage_text(i18n_, design.estimates); !stage.empty()) {
        page_.add(Text(i18n_("That is once all orders have arrived. Before, {0} is {1}.",
                             markdown_code_span(design.name), stage),
                       Tone::bad));
      }
    }
    add_check();
    add_tables();
    add_incident_changes(page_, content_.comparison);
    page_.add(caveats()).add(method());
    return std::move(page_);
  }

 private:
  void add_unsimulated_designs() {
    for (const DesignOrigin& origin : content_.origins) {
      if (!origin.difference) continue;
      page_.add(Text(same_topology_sentence(i18n_, content_.origins.front(), origin)));
      page_.add(config_difference_lines(i18n_, *origin.difference));
    }
    if (!content_.stands_alone) return;
    LabelledLines findings;
    for (const auto& [harm, label] :
         {std::pair(CheckFinding::Harm::destroys_data, i18n_("Destroys data")),
          {CheckFinding::Harm::possible, i18n_("Needs a decision")}}) {
      const std::vector<std::string> sentences = finding_sentences(i18n_, content_.origins, harm);
      for (const std::string& sentence : first_n(sentences, kMaxCheckSentences))
        findings.push_back({label, sentence});
    }
    page_.add(findings);
  }

  void add_answer(std::size_t design) {
    const std::optional<ConfigDifference>& changes = content_.origins[design].difference;
    Section answer{.title = designs_.size() > 2 ? designs_[design].name : ""};
    // With two pods of everything there is hardly any downtime, so an import leads with requests.
    const DesignDifference* leading =
        changes ? leading_difference(designs_[design].differences,
                                     ComparedMeasure::failed_requests_per_year)
                : nullptr;
    if (leading == nullptr)
      leading = leading_difference(designs_[design].differences, ComparedMeasure::unavailability);
    if (leading != nullptr) answer.add(headline(designs_[design], *leading));
    if (changes) answer.add(config_difference_lines(i18n_, *changes));
    page_.add(answer);
  }

  Text headline(const ComparedDesign& design, const DesignDifference& d) const {
    const bool is_downtime = d.measure == ComparedMeasure::unavailability;
    const auto share_lost = [&](const ComparedDesign& side) {
      const ServiceEstimates& s =
          *std::ranges::find(side.estimates.services, d.service, &ServiceEstimates::name);
      return is_downtime ? s.unavailability
                         : scaled(failed_request_time_per_year_s(s), 1 / kYear_s);
    };
    const auto nines = [&](const Estimate& lost) {
      return lost.value > 0 ? format_nines(-std::log10(lost.value)) : i18n_("no outage seen");
    };
    const Estimate before = share_lost(designs_.front());
    const Estimate after = share_lost(design);
    const std::string change =
        per_period_text(i18n_, design.estimates.rate_basis,
                        formatter().value(ComparedMeasure::unavailability, before) + " → " +
                            formatter().value(ComparedMeasure::unavailability, after));
    return {i18n_(is_downtime ? "Downtime of {}: {}" : "Failed requests of {}, as downtime: {}",
                  markdown_code_span(d.service), change) +
                (d.is_significant() ? permanent_loss_remark(i18n_, design, d)
                                    : i18n_("; no significant difference")),
            Tone::strong, i18n_("{} → {} nines", nines(before), nines(after))};
  }

  void add_check() {
    if (!content_.stands_alone) return;
    const auto [regressions, doubts, accepted] =
        judge_comparison(i18n_, content_.comparison, content_.skipped, content_.origins,
                         content_.tolerance.value_or(kNever));
    std::vector<std::string> sentences = regressions.empty() ? doubts : regressions;
    append(sentences, finding_sentences(i18n_, content_.origins, CheckFinding::Harm::possible));
    if (content_.tolerance) {
      const std::string margin = i18n_.exact_percent(*content_.tolerance);
      const bool has_floor = std::ranges::any_of(designs_.back().differences, [](const auto& d) {
        return d.measure == ComparedMeasure::unavailability && d.negligible_growth > 0;
      });
      page_.add(Text(sentences.empty()     ? i18n_("Check passed")
                     : regressions.empty() ? i18n_("Check needs a decision")
                                           : i18n_("Check failed"),
                     regressions.empty() ? Tone::strong : Tone::bad,
                     has_floor ? i18n_("allowed: {} worse, or a minute a year", margin)
                               : i18n_("allowed: {} worse", margin)));
    }
    page_.add(
        BulletList{first_n(sentences, kMaxCheckSentences) | std::ranges::to<std::vector<Text>>()});
    LabelledLines lines;
    for (const CheckFinding& finding : first_n(accepted, kMaxCheckSentences))
      lines.push_back({i18n_("Accepted"), i18n_(finding.text)});
    page_.add(lines);
  }

  /// Returns the names of all top-level services, or of those that changed first if there are many.
  std::vector<std::string> services_by_interest() const {
    std::vector<std::string> all;
    std::vector<std::string> changed;
    for (const ComparedDesign& design : designs_) {
      for (const ServiceEstimates& s : design.estimates.services) {
        if (!s.parent_service_index) add_unique(all, s.name);
      }
      for (const DesignDifference& d : design.differences) {
        if (d.is_significant()) add_unique(changed, d.service);
      }
    }
    std::ranges::stable_partition(all, [&](const auto& name) { return contains(changed, name); });
    return all;
  }

  void add_tables() {
    const std::vector<std::string> services = services_by_interest();
    const auto is_shown = [shown = first_n(services, kMaxComparedServices)](const auto& name) {
      return name.empty() || contains(shown, name);
    };
    const auto if_several = [](const auto& list, std::size_t one, const std::string& name) {
      return list.size() > one ? name : "";
    };
    const Table::Column design_column{i18n_("design"), Table::Align::left};
    const Table::Column service_column{i18n_("service"), Table::Align::left};
    const DesignColumns columns(i18n_, estimates_of(designs_));
    Table figures{{design_column, service_column}};
    append(figures.columns, columns.titles());
    Table reliabilities{
        {design_column,
         service_column,
         {i18n_("reliability over {}", period_text(i18n_, content_.campaign.horizon_s))},
         {i18n_("mean time to first outage")}}};
    Table differences{{design_column,
                       service_column,
                       {i18n_("measure"), Table::Align::left},
                       {i18n_("difference")},
                       {"", Table::Align::left}}};
    for (const ComparedDesign& design : designs_) {
      for (const ServiceEstimates& s : design.estimates.services) {
        if (s.parent_service_index || !is_shown(s.name)) continue;
        const Table::Row names{{design.name, if_several(services, 1, s.name)}};
        append(figures.rows.emplace_back(names).cells, columns.cells(design.estimates, s));
        if (s.is_never_repaired)
          append(reliabilities.rows.emplace_back(names).cells, reliability_cells(s));
      }
      for (const DesignDifference& d : design.differences) {
        if (d.is_of_request_class || !is_shown(d.service)) continue;
        Text significance = formatter().significance(d);
        significance.words += permanent_loss_remark(i18n_, design, d);
        differences.rows.push_back(
            {{if_several(designs_, 2, design.name), if_several(services, 1, d.service),
              formatter().measure_name(d.measure), formatter().difference(d.measure, d.difference),
              significance}});
      }
    }
    page_.add(reliabilities).add(figures);
    page_.add(
        Section{.title = i18n_("Differences from {}", designs_.front().name)}.add(differences));
    if (services.size() <= kMaxComparedServices) return;
    page_.add(Text(i18n_("Services not shown: {}; --json lists all.",
                         services.size() - kMaxComparedServices)));
  }

  std::vector<Text> reliability_cells(const ServiceEstimates& s) const {
    const std::string reliability = format_percent(i18n_, s.no_outage_probability);
    const std::optional<Estimate>& life_s = s.time_to_first_outage_s;
    if (!life_s) return {reliability, i18n_("not estimated")};
    const auto hours = [&](double time_s) { return i18n_("{} h", format_number(time_s / 3600.0)); };
    return {reliability,
            {hours(life_s->value), Tone::plain,
             format_range(i18n_, hours(life_s->low), hours(life_s->high))}};
  }

  LabelledLines caveats() const {
    LabelledLines lines = undersampling_lines(i18n_, estimates_of(designs_));
    const auto warn = [&](const std::string& label, const std::string& text) {
      lines.push_back({label, {text, Tone::warning}});
    };
    if (was_stopped_early(content_.comparison))
      warn(i18n_("Warning"), i18n_("interrupted: this is a partial result"));
    if (content_.campaign.precision && std::ranges::any_of(designs_, [](const auto& design) {
          return design.outcome.stop_reason != StopReason::precision;
        }))
      warn(i18n_("Warning"), i18n_("--precision was not reached"));
    for (const SkippedInvalidDesign& design : content_.skipped)
      warn(i18n_("Warning"), i18n_("{} is invalid: {}", design.name, design.reason));
    for (const ComparedDesign& design : designs_) {
      if (const std::string text = assumed_text(i18n_, design.estimates); !text.empty())
        warn(i18n_("Assumed"), design.name + ": " + text);
    }
    for (const ComparedDesign& design : designs_) {
      for (const SummaryLine& line : fill_lines(i18n_, design.estimates.fill))
        lines.push_back({line.label, {design.name + ": " + line.text, line.tone}});
    }
    return lines;
  }

  Section method() const {
    const Campaign& campaign = content_.campaign;
    Section section{.title = i18n_("How it was simulated"),
                    .placement = Section::Placement::folded};
    std::vector<const DesignDifference*> differences;
    for (const ComparedDesign& design : designs_) {
      for (const DesignDifference& d : design.differences) differences.push_back(&d);
    }
    // An interval that was widened for unseen outages gains nothing from the pairing.
    if (!undersampling_lines(i18n_, estimates_of(designs_)).empty()) differences.clear();
    section.add(Text(
        i18n_("{} runs of {} for each design, seed {}. Ranges are {} confidence intervals; they "
              "take all inputs as exact. ",
              format_integer(designs_.front().outcome.summary.runs),
              period_text(i18n_, campaign.horizon_s), campaign.seed,
              i18n_.exact_percent(campaign.confidence)) +
        variance_reduction_text(i18n_, differences)));
    if (const ImportSummary* const summary = latest_import_summary(content_.origins))
      section.add(to_labelled_lines(import_summary_lines(*summary, page_.language)));
    return section;
  }

  DifferenceFormatter formatter() const { return {i18n_, designs_.front().estimates.rate_basis}; }

  const ComparisonContent& content_;
  const std::vector<ComparedDesign>& designs_;
  Localiser i18n_;
  Page page_;
};

}  // namespace

const DesignDifference* leading_difference(const std::vector<DesignDifference>& differences,
                                           ComparedMeasure measure) {
  const auto rank = [](const DesignDifference& d) {
    return std::tuple(d.difference.low > 0, d.is_significant(), std::fabs(d.difference.value));
  };
  const DesignDifference* leading = nullptr;
  for (const DesignDifference& d : differences) {
    if (d.measure == measure && d.is_of_whole_service() &&
        (leading == nullptr || rank(d) > rank(*leading)))
      leading = &d;
  }
  return leading;
}

Page comparison_page(const ComparisonContent& content, Language language) {
  return ComparisonPageBuilder(content, language).build();
}

}  // namespace nines::report
