#include "studies/report/study/incident_changes.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/summary/incident_text.hpp"

namespace nines::report {

std::string incident_changes_text(const Comparison& comparison, const AnsiStyle& style) {
  constexpr std::size_t kMaxChanges = 4;
  const Localiser i18n(Language::english);
  std::string out;
  std::vector<std::string> services_with_losses;
  for (const ComparedDesign& design : comparison.designs) {
    for (const IncidentChanges& changes : design.incident_changes) {
      if (changes.permanent_losses) add_unique(services_with_losses, changes.service);
      if (changes.rows.empty()) continue;
      std::vector<Incident> rows;
      std::vector<const char*> sides{""};
      for (const auto& [before, after] : first_n(changes.rows, kMaxChanges)) {
        if (before) rows.push_back(*before);
        if (after) rows.push_back(*after);
        if (before) sides.push_back(after ? "was" : "gone");
        if (after) sides.push_back(before ? "now" : "new");
      }
      out +=
          style.bold(fmt::format("Changed incidents of {} in {}", changes.service, design.name)) +
          "\n";
      const std::vector<std::string> lines = incident_table_lines(i18n, rows);
      for (std::size_t i = 0; i < lines.size(); ++i)
        out += fmt::format("  {:6}{}\n", sides[i], lines[i]);
      out += style.and_n_more_line(changes.rows.size(), kMaxChanges) + "\n";
    }
  }
  for (const std::string& name : services_with_losses) {
    out += style.bold("Permanent loss of " + name) + "\n";
    for (const ComparedDesign& design : comparison.designs) {
      for (const ServiceEstimates& s : design.estimates.services) {
        if (s.name == name && s.permanent_losses_per_year) {
          out += "  " + wrap_text(design.name + ": " + permanent_loss_text(i18n, s), 96, "    ") +
                 "\n";
        }
      }
    }
    out += "\n";
  }
  return out;
}

}  // namespace nines::report
