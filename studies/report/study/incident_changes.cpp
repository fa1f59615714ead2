#include "studies/report/study/incident_changes.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/format/markdown.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxChangedIncidents = 4;
constexpr std::size_t kMaxComparedSubjects = 6;

struct ChangedRows {
  std::vector<std::string> sides{""};  ///< "was", "now", "new" or "gone"
  std::vector<IncidentCells> cells;    ///< with the headings
};

ChangedRows changed_rows(const IncidentChanges& changes) {
  const Localiser i18n(Language::english);
  ChangedRows rows{.cells = {incident_headings(i18n)}};
  const auto add = [&](const std::optional<Incident>& row, const char* side) {
    if (!row) return;
    rows.sides.emplace_back(side);
    rows.cells.push_back(incident_cells(i18n, *row));
  };
  for (const auto& [before, after] : first_n(changes.rows, kMaxChangedIncidents)) {
    add(before, after ? "was" : "gone");
    add(after, before ? "now" : "new");
  }
  return rows;
}

/// One subject, such as an objective, with the name and the text of each design.
struct ComparedSubject {
  std::string title;
  std::vector<std::pair<std::string, std::string>> texts = {};
};

std::vector<ComparedSubject> permanent_losses_and_objectives(const Comparison& comparison) {
  const Localiser i18n(Language::english);
  std::vector<std::string> services;
  for (const ComparedDesign& design : comparison.designs) {
    for (const IncidentChanges& changes : design.incident_changes) {
      if (changes.permanent_losses) add_unique(services, changes.service);
    }
  }
  services.resize(std::min(services.size(), kMaxComparedSubjects));
  std::vector<ComparedSubject> subjects;
  const auto add = [&](const std::string& title, const ComparedDesign& design, std::string text) {
    auto subject = std::ranges::find(subjects, title, &ComparedSubject::title);
    if (subject == subjects.end()) subject = subjects.insert(subject, {title});
    subject->texts.emplace_back(design.name, std::move(text));
  };
  for (const ComparedDesign& design : comparison.designs) {
    for (const ServiceEstimates& s : design.estimates.services) {
      if (s.permanent_losses_per_year && contains(services, s.name))
        add("Permanent loss of " + s.name, design, permanent_loss_text(i18n, s));
    }
    const std::vector<ObjectiveEstimate>& objectives = design.estimates.objectives;
    for (const ObjectiveEstimate& o : first_n(objectives, kMaxComparedSubjects)) {
      const bool names_service = !o.subject.empty() && o.kind != ObjectiveKind::experiments;
      add(objective_label(i18n, o) + (names_service ? " of " + o.subject : ""), design,
          verdict_text(i18n, design.estimates, o));
    }
    for (const RuleVerdict& rule : design.estimates.rules) {
      add(i18n(rule.name), design,
          rule.is_withheld ? i18n("NOT SHOWN: {}", i18n(rule.finding))
          : rule.is_met    ? i18n("met")
                           : i18n("MISSED: {}", i18n(rule.finding)));
    }
  }
  return subjects;
}

}  // namespace

std::string incident_changes_text(const Comparison& comparison, const AnsiStyle& style) {
  std::string out;
  for (const ComparedDesign& design : comparison.designs) {
    for (const IncidentChanges& changes : first_n(design.incident_changes, kMaxComparedSubjects)) {
      if (changes.rows.empty()) continue;
      out +=
          style.bold(fmt::format("Changed incidents of {} in {}", changes.service, design.name)) +
          "\n";
      const ChangedRows rows = changed_rows(changes);
      const std::vector<std::string> lines = aligned_incident_lines(rows.cells);
      for (std::size_t i = 0; i < lines.size(); ++i)
        out += fmt::format("  {:6}{}\n", rows.sides[i], lines[i]);
      out += style.and_n_more_line(changes.rows.size(), kMaxChangedIncidents) + "\n";
    }
  }
  const std::vector<ComparedSubject> subjects = permanent_losses_and_objectives(comparison);
  for (const auto& [title, texts] : subjects) {
    out += style.bold(title) + "\n";
    for (const auto& [design, text] : texts)
      out += fmt::format("  {}\n", wrap_text(fmt::format("{}: {}", design, text), 96, "    "));
  }
  return subjects.empty() ? out : out + "\n";
}

std::string incident_changes_markdown(const Comparison& comparison) {
  std::string out;
  for (const ComparedDesign& design : comparison.designs) {
    for (const IncidentChanges& changes : first_n(design.incident_changes, kMaxComparedSubjects)) {
      if (changes.rows.empty()) continue;
      out += fmt::format("Changed incidents of {} in {}:\n\n", markdown_code_span(changes.service),
                         markdown_code_span(design.name));
      const ChangedRows rows = changed_rows(changes);
      for (std::size_t i = 0; i < rows.cells.size(); ++i) {
        const auto cell = [](const std::string& text) { return escape_markdown(text); };
        out += fmt::format("| {} | {} |\n{}", rows.sides[i], join(rows.cells[i], " | ", cell),
                           i == 0 ? "|---|---|---|---|---|\n" : "");
      }
      out += "\n";
    }
  }
  for (const auto& [title, texts] : permanent_losses_and_objectives(comparison)) {
    out += fmt::format("**{}**\n\n", escape_markdown(title));
    for (const auto& [design, text] : texts)
      out += fmt::format("- {}: {}\n", markdown_code_span(design), escape_markdown(text));
    out += "\n";
  }
  return out;
}

std::vector<std::string> incident_change_sentences(const Localiser& i18n,
                                                   const ComparedDesign& design,
                                                   const std::string& service) {
  const auto changes =
      std::ranges::find(design.incident_changes, service, &IncidentChanges::service);
  if (changes == design.incident_changes.end()) return {};
  const auto harm = [&](const std::optional<Incident>& row) {
    if (!row) return i18n("no harm");
    const auto [label, frequency, outage, loss] = incident_cells(i18n, *row);
    const std::string text = i18n("{}, down for {}", frequency, outage);
    return row->recovery_point_s.bad + row->permanent_share > 0
               ? i18n("{}, data lost: {}", text, loss)
               : text;
  };
  std::vector<std::string> sentences;
  for (const auto& [before, after] : first_n(changes->rows, 2)) {
    sentences.push_back(fmt::format("{}: {} → {}", incident_label(i18n, after ? *after : *before),
                                    harm(before), harm(after)));
  }
  return sentences;
}

std::string new_permanent_loss_text(const Localiser& i18n, const ComparedDesign& design) {
  for (const IncidentChanges& changes : design.incident_changes) {
    if (!is_worse_in_permanent_loss(changes, 0.0)) continue;
    return changes.newly_permanent
               ? i18n("{} loses its data for good on {}", changes.service,
                      incident_label(i18n, *changes.newly_permanent))
               : i18n("{} loses its data for good more often: {}", changes.service,
                      frequency_text(i18n, {}, changes.permanent_losses->second.value));
  }
  return {};
}

std::string permanent_loss_remark(const ComparedDesign& design, const DesignDifference& d) {
  const auto changes =
      std::ranges::find(design.incident_changes, d.service, &IncidentChanges::service);
  if (changes == design.incident_changes.end() || !d.is_significant()) return {};
  if (d.difference.value > 0) return d.of_new_restores > 0 ? ", for restores from backups" : "";
  return is_worse_in_permanent_loss(*changes, 0.0) ? ", but loses data for good" : "";
}

}  // namespace nines::report
