#include "gui/compare/comparison_view.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "gui/live/design_changes.hpp"
#include "gui/live/figure_text.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/format/korean.hpp"
#include "studies/report/study/comparison_page.hpp"
#include "studies/report/study/incident_changes.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "studies/report/summary/verdict_output.hpp"
#include "studies/simulation/estimate/data_loss.hpp"

namespace nines::gui {
namespace {

using Alignment = report::Table::Align;

const ServiceEstimates* service_called(const Estimates& estimates, const std::string& name) {
  const auto found = std::ranges::find(estimates.services, name, &ServiceEstimates::name);
  return found == estimates.services.end() ? nullptr : &*found;
}

std::vector<std::string> spofs_of_all_services(const Estimates& estimates) {
  std::vector<std::string> names;
  for (const ServiceEstimates& service : estimates.services) {
    for (const std::string& name : spof_names(service)) add_unique(names, name);
  }
  return names;
}

QStringList describe_spof_changes(const Estimates& before, const Estimates& after) {
  const auto only_in = [](const Estimates& one, const Estimates& other) {
    std::vector<std::string> names = spofs_of_all_services(one);
    std::erase_if(names, [others = spofs_of_all_services(other)](const std::string& name) {
      return contains(others, name);
    });
    return names;
  };
  QStringList lines;
  if (const auto names = only_in(after, before); !names.empty())
    lines << Comparing::tr("Now a single point of failure: %1.").arg(format_element_names(names));
  if (const auto names = only_in(before, after); !names.empty()) {
    lines << Comparing::tr("No longer a single point of failure: %1.")
                 .arg(format_element_names(names));
  }
  return lines;
}

/// Words the figures of one service, for which `downtime` is the difference.
class ComparisonWriter {
 public:
  ComparisonWriter(const Comparison& comparison, const DesignDifference& downtime)
      : design_(comparison.designs[1]),
        before_(comparison.designs[0].estimates),
        after_(design_.estimates),
        downtime_(downtime) {}

  QString headline(bool names_service) const {
    const QString from = value_text(before_, downtime_.measure, downtime_.baseline);
    const QString to = value_text(after_, downtime_.measure, downtime_.alternative);
    const QString subject =
        names_service ? Comparing::tr("The downtime of %1").arg(to_qstring(downtime_.service))
                      : Comparing::tr("The downtime");
    const QString period =
        after_.rate_basis.is_per_run ? Comparing::tr("a run") : Comparing::tr("a year");
    if (difference_text(after_, downtime_).tone == report::Tone::faint)
      return Comparing::tr("%1 shows no clear change: %2 %3.").arg(subject, to, period);
    return (downtime_.difference.value < 0 ? Comparing::tr("%1 falls from %2 to %3 %4.")
                                           : Comparing::tr("%1 rises from %2 to %3 %4."))
        .arg(subject, from, to, period);
  }

  QStringList consequences() const {
    QStringList sentences;
    if (const std::string loss = report::new_permanent_loss_text(i18n_, design_); !loss.empty())
      sentences << to_qstring(loss) + ".";
    for (const auto measure :
         {ComparedMeasure::lost_writes_per_year, ComparedMeasure::cost_per_year}) {
      const DesignDifference* const d = difference_in(measure);
      if (d == nullptr || difference_text(after_, *d).tone == report::Tone::faint) continue;
      sentences << measure_title(measure, after_.rate_basis) + ": " +
                       to_qstring(difference_text(after_, *d).words) + ".";
    }
    return sentences;
  }

  void add_figure_rows(report::Table& table) const {
    const ServiceEstimates& a = *service_called(before_, downtime_.service);
    const ServiceEstimates& b = *service_called(after_, downtime_.service);
    table.rows.push_back({{to_utf8(Comparing::tr("Nines")), to_utf8(format_nines(a.nines)),
                           to_utf8(format_nines(b.nines))}});
    table.rows.push_back(
        {{i18n_("Availability"), report::format_availability_digits(a.unavailability) + " %",
          report::format_availability_digits(b.unavailability) + " %"}});
    for (const ComparedMeasure measure :
         {ComparedMeasure::unavailability, ComparedMeasure::outages_per_year,
          ComparedMeasure::failed_requests_per_year, ComparedMeasure::lost_writes_per_year,
          ComparedMeasure::cost_per_year}) {
      const DesignDifference* const d = difference_in(measure);
      if (d == nullptr || d->baseline.value + d->alternative.value <= 0 ||
          (measure == ComparedMeasure::failed_requests_per_year &&
           !failed_requests_exceed_downtime(a) && !failed_requests_exceed_downtime(b)))
        continue;
      table.rows.push_back(
          {{to_utf8(measure_title(measure, after_.rate_basis)),
            to_utf8(value_text(before_, measure, d->baseline)),
            to_utf8(value_text(after_, measure, d->alternative)), difference_text(after_, *d)}});
    }
    // Synchronous replication saves writes at the price of their latency.
    const std::optional<Estimate> was_s = write_latency_s(before_, downtime_.service);
    const std::optional<Estimate> is_s = write_latency_s(after_, downtime_.service);
    if (was_s && is_s && format_duration(was_s->value) != format_duration(is_s->value)) {
      table.rows.push_back(
          {{to_utf8(Comparing::tr("Write latency")), to_utf8(format_duration(was_s->value)),
            to_utf8(format_duration(is_s->value))}});
    }
  }

  QStringList effects() const {
    QStringList lines = describe_spof_changes(before_, after_);
    for (const std::string& line :
         report::incident_change_sentences(i18n_, design_, downtime_.service))
      lines << to_qstring(line);
    const ServiceEstimates& a = *service_called(before_, downtime_.service);
    const ServiceEstimates& b = *service_called(after_, downtime_.service);
    if (a.permanent_losses_per_year && b.permanent_losses_per_year &&
        a.permanent_losses_per_year->value + b.permanent_losses_per_year->value > 0) {
      lines << Comparing::tr("Data lost for good. Before: %1. After: %2.")
                   .arg(to_qstring(report::permanent_loss_text(i18n_, a)),
                        to_qstring(report::permanent_loss_text(i18n_, b)));
    }
    for (const DesignDifference& d : design_.differences) {
      if (d.measure == downtime_.measure && d.is_of_whole_service() && &d != &downtime_ &&
          d.is_significant() && lines.size() < 10) {
        lines << Comparing::tr("The downtime of %1").arg(to_qstring(d.service)) + ": " +
                     to_qstring(difference_text(after_, d).words) + ".";
      }
    }
    return lines;
  }

 private:
  static QString value_text(const Estimates& estimates, ComparedMeasure measure,
                            const Estimate& e) {
    const bool is_bound = measure == ComparedMeasure::unavailability && e.value == 0 && e.high > 0;
    return (is_bound ? "<" : "") + format_measure(estimates, measure, is_bound ? e.high : e.value);
  }

  const DesignDifference* difference_in(ComparedMeasure measure) const {
    if (measure == ComparedMeasure::cost_per_year &&
        (!before_.costs || !after_.costs || before_.costs->currency != after_.costs->currency))
      return nullptr;
    const auto found = std::ranges::find_if(design_.differences, [&](const DesignDifference& d) {
      return d.measure == measure && (d.service.empty() || d.service == downtime_.service);
    });
    return found == design_.differences.end() ? nullptr : &*found;
  }

  report::Localiser i18n_ = ui_localiser();
  const ComparedDesign& design_;
  const Assessment& before_;
  const Assessment& after_;
  const DesignDifference& downtime_;
};

/// Returns the labels of what `after` misses.
std::vector<std::string> add_verdict_rows(const DesignFigures& before, const DesignFigures& after,
                                          report::Table& table) {
  const std::array sides{verdicts_by_label(before), verdicts_by_label(after)};
  std::vector<std::string> labels, missed;
  for (const LabelledVerdict& v : sides | std::views::reverse | std::views::join)
    add_unique(labels, v.label);
  for (const std::string& label : labels) {
    report::Table::Row& row = table.rows.emplace_back(report::Table::Row{{label}});
    for (const std::vector<LabelledVerdict>& side : sides) {
      const auto found = std::ranges::find(side, label, &LabelledVerdict::label);
      const QStringList words{Comparing::tr("met"), Comparing::tr("not sure"),
                              Comparing::tr("missed")};
      row.cells.push_back(found == side.end()
                              ? report::Text("–")
                              : report::Text(to_utf8(words[std::to_underlying(found->verdict)]),
                                             report::tone_of(found->verdict)));
    }
    const report::Tone tone = row.cells[2].tone;
    if (tone == report::Tone::bad) missed.push_back(label);
    if (tone == row.cells[1].tone || row.cells[1].tone == report::Tone::plain ||
        (tone != report::Tone::bad && tone != report::Tone::good))
      continue;
    row.cells.emplace_back(
        to_utf8(tone == report::Tone::bad ? Comparing::tr("now missed") : Comparing::tr("now met")),
        tone);
  }
  return missed;
}

report::LabelledLines comparison_caveats(const Topology& before, const Topology& after,
                                         const Comparison& comparison) {
  const report::Localiser i18n = ui_localiser();
  report::LabelledLines lines;
  const auto warn = [&](const QString& label, const std::string& text) {
    if (!text.empty()) lines.push_back({to_utf8(label), {text, report::Tone::warning}});
  };
  if (const auto missing = services_missing_from_alternative(before, after); !missing.empty()) {
    warn(Comparing::tr("After"),
         to_utf8(Comparing::tr("It has no service named %1. Services are matched by name.")
                     .arg(format_element_names(missing))));
  }
  const std::string& currency = before.costs.currency;
  if (!currency.empty() && !after.costs.currency.empty() && currency != after.costs.currency) {
    warn(Comparing::tr("After"),
         to_utf8(Comparing::tr("It is priced in %1, not in %2, so the costs are not compared.")
                     .arg(to_qstring(after.costs.currency), to_qstring(currency))));
  }
  for (const auto& [design, side] : std::views::zip(
           comparison.designs, std::array{Comparing::tr("Before"), Comparing::tr("After")})) {
    warn(side, report::worse_stage_text(i18n, design.estimates));
    if (const std::string assumed = report::assumed_text(i18n, design.estimates); !assumed.empty())
      warn(side, i18n("Assumed: {}.", assumed));
  }
  return lines;
}

report::Text remark_on_version(const StepFigures& step, const DesignFiguresPtr& before,
                               const DesignFiguresPtr& after) {
  if (!after || !after->is_settled()) return {};
  if (!step.now_missed.empty()) {
    return {to_utf8(Comparing::tr("Misses %1.").arg(format_element_names(step.now_missed))),
            report::Tone::bad};
  }
  if (!step.now_met.empty()) {
    return {to_utf8(Comparing::tr("Meets %1.").arg(format_element_names(step.now_met))),
            report::Tone::good};
  }
  // A design that was stopped early has not been searched for them.
  const auto is_complete = [](const DesignFiguresPtr& figures) {
    return figures && figures->state == DesignFigures::State::complete;
  };
  if (!is_complete(after)) return {};
  const Estimates& estimates = after->result->estimates;
  if (is_complete(before)) {
    const QStringList changes = describe_spof_changes(before->result->estimates, estimates);
    if (!changes.isEmpty()) return to_utf8(changes.front());
  }
  const std::vector<std::string> spofs = spofs_of_all_services(estimates);
  return to_utf8(
      spofs.empty()
          ? Comparing::tr("No single point of failure.")
          : Comparing::tr("Single points of failure: %1.").arg(format_element_names(spofs)));
}

}  // namespace

ComparisonText describe_comparison(const Topology& before, const Topology& after,
                                   const DesignFiguresPtr& of_before,
                                   const DesignFiguresPtr& of_after, const Comparison* comparison) {
  constexpr std::size_t kMaxChanges = 4;
  ComparisonText text{Comparing::tr("Simulating both designs…")};
  QStringList changes = describe_setting_changes(before, after, kMaxChanges);
  for (const DesignFiguresPtr& figures : {of_before, of_after}) {
    if (figures && figures->state == DesignFigures::State::failed) text.headline = figures->error;
  }
  if (comparison != nullptr) {
    text.caveats = comparison_caveats(before, after, *comparison);
    text.headline = Comparing::tr("The designs have no service in common.");
    text.figures = {.columns = {{"", Alignment::left},
                                {to_utf8(Comparing::tr("Before")), Alignment::right, true},
                                {to_utf8(Comparing::tr("After")), Alignment::right, true},
                                {to_utf8(Comparing::tr("Difference"))}},
                    .fills_width = true};
    QStringList sentences;
    if (const DesignDifference* const downtime = report::leading_difference(
            comparison->designs[1].differences, ComparedMeasure::unavailability)) {
      const ComparisonWriter writer(*comparison, *downtime);
      text.headline = to_qstring(
          report::resolve_korean_particles(to_utf8(writer.headline(after.services.size() > 1))));
      writer.add_figure_rows(text.figures);
      sentences = writer.consequences();
      changes << writer.effects();
    }
    if (const auto missed = add_verdict_rows(*of_before, *of_after, text.figures); !missed.empty())
      sentences << Comparing::tr("Misses %1.").arg(format_element_names(missed));
    if (of_before->state != DesignFigures::State::complete ||
        of_after->state != DesignFigures::State::complete)
      sentences.prepend(Comparing::tr("Rough figures, still being refined."));
    text.subtitle = sentences.join(' ');
  }
  for (const QString& line : changes) text.changes.items.emplace_back(to_utf8(line));
  return text;
}

report::Table history_table(const std::vector<DesignVersion>& versions,
                            const Estimator& estimator) {
  const auto unavailability_of = [](const DesignFiguresPtr& figures) {
    if (!figures || !figures->result) return 0.0;
    const Estimates& estimates = figures->result->estimates;
    return estimates.services[least_available_service(estimates)].unavailability.value;
  };
  double most = std::numeric_limits<double>::min();
  for (const DesignVersion& version : versions)
    most = std::max(most, unavailability_of(estimator.find(version.topology)));
  report::Table table{.columns = {{to_utf8(Comparing::tr("Version")), Alignment::left},
                                  {to_utf8(Comparing::tr("Also")), Alignment::left, true},
                                  {to_utf8(Comparing::tr("Cost"))},
                                  {to_utf8(Comparing::tr("Gain"))},
                                  {to_utf8(Comparing::tr("Downtime"))}},
                      .fills_width = true};
  DesignFiguresPtr before;
  for (const auto& [index, version] : std::views::enumerate(versions)) {
    const DesignFiguresPtr figures = estimator.find(version.topology);
    const StepFigures step(before, figures);
    report::Table::Row& row = table.rows.emplace_back(report::Table::Row{
        .cells = {{fmt::format("{}  {}", index + 1, to_utf8(version.name())), report::Tone::strong},
                  remark_on_version(step, before, figures),
                  to_utf8(index == 0 ? cost_text(figures) : step.cost),
                  step.downtime,
                  {to_utf8(downtime_text(figures)), report::Tone::strong}},
        .share = unavailability_of(figures) / most,
        .former_share =
            step.downtime.tone == report::Tone::good ? unavailability_of(before) / most : 0.0});
    if (&version != &versions.back()) {
      row.actions.push_back({.button = to_utf8(Comparing::tr("Restore")),
                             .request = version.id,
                             .look = report::Action::Look::link,
                             .name = "restore"});
    }
    before = figures;
  }
  return table;
}

std::shared_ptr<Diagram> make_marked_diagram(const LazilyCompiledTopologyPtr& design,
                                             const Topology& other, const QString& mark,
                                             const Theme& theme) {
  auto diagram = std::make_shared<Diagram>();
  diagram->set_theme(theme);
  diagram->set_content({design});
  QStringList changed;
  for (const DesignChange& change : diff_designs(other, *design)) {
    if (change.kind == DesignChange::Kind::removed) continue;
    for (const std::string& name : change.element_names) {
      changed << to_qstring(name);
      if (change.kind == DesignChange::Kind::added)
        diagram->set_status_mark(changed.back(), {StatusMark::Style::normal, mark});
    }
  }
  diagram->select(changed);
  return diagram;
}

}  // namespace nines::gui
