#include "studies/report/lesson/new_exercise.hpp"

#include <map>
#include <sstream>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/report/lesson/step_text.hpp"
#include "studies/teaching/lesson/files.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/language/reader.hpp"

namespace nines::report {
namespace {

std::string price_list_markdown(const Topology& topology) {
  std::map<double, std::vector<std::string>> names_by_price;
  for (const TopologyComponent& component : topology.components) {
    if (component.spec->cost && component.spec->cost->buy)
      names_by_price[*component.spec->cost->buy].push_back(component.declared_name());
  }
  std::string list;
  for (const auto& [price, names] : names_by_price) {
    list += "- " +
            escape_all_punctuation(
                fmt::format("{}: {:.12g} {}", join(names, ", "), price, topology.costs.currency)) +
            "\n";
  }
  return list;
}

}  // namespace

std::string format_exercise(const ExerciseDraft& draft, const LoadResult& design,
                            const Localiser& i18n) {
  const std::string yaml = design.data_files.contents.empty()
                               ? design.source.text()
                               : expanded_text_of_variant(design, design);
  std::string text;
  std::istringstream lines(draft.question);
  for (std::string line; std::getline(lines, line);) text += escape_all_punctuation(line) + "\n\n";
  if (!draft.budget.empty()) text += price_list_markdown(*design.topology);
  std::vector<std::string> goals;
  if (!draft.availability.empty()) goals.push_back("availability: " + draft.availability);
  if (draft.forbids_spofs) goals.emplace_back("most_points: 0");
  if (!draft.budget.empty()) goals.push_back("budget: " + draft.budget);
  if (!draft.max_components.empty()) goals.push_back("most_parts: " + draft.max_components);
  // Homework is matched to its lesson by this name, so two exercises must differ in it.
  const std::string file =
      fmt::format("design-{:06x}.yaml", stable_hash(draft.title + yaml) >> 40U);
  std::string steps =
      fmt::format("  - title: {}\n    topology: {}\n    text: {}\n    design: {{{}}}\n",
                  double_quoted(draft.title), file, double_quoted(text), join(goals, ", "));
  if (!draft.failure.empty()) {
    steps =
        fmt::format("  - {{title: {}, topology: {}, fail: {}}}\n{}  - {{title: {}, again: true}}\n",
                    double_quoted(i18n("Break")), file, double_quoted(draft.failure), steps,
                    double_quoted(i18n("Break again")));
  }
  return fmt::format("nines-lesson: 1\ntitle: {}\nsteps:\n{}files:\n  {}: {}",
                     double_quoted(draft.title), steps, file, format_yaml_block(yaml, 2));
}

}  // namespace nines::report
