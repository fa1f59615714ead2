#include "studies/cli/not_markovian.hpp"

#include <map>

#include <fmt/format.h>

#include "studies/cli/options.hpp"
#include "studies/report/output.hpp"
#include "topologies/document/timer_location.hpp"

namespace nines::cli {

int report_not_markovian(const NotMarkovian& error, const LoadResult& loaded) {
  // Components declared at one location (by a type or a name range) share one error message.
  struct NonMarkovianDeclaration {
    SourceSpan span;
    std::string message;
    std::vector<std::string> process_names;
  };
  bool has_distribution = false;
  std::map<std::pair<std::uint32_t, std::string>, NonMarkovianDeclaration> by_location;
  for (const NotMarkovian::Reason& reason : error.reasons()) {
    const SourceSpan span =
        locate_timer_distribution(*loaded.topology, reason.source_name, reason.distribution);
    has_distribution = has_distribution || !reason.distribution.empty();
    NonMarkovianDeclaration& problem = by_location[{span.begin, reason.distribution}];
    problem.span = span;
    problem.message =
        reason.distribution + (reason.distribution.empty() ? "" : " ") + reason.problem;
    problem.process_names.push_back(reason.source_name);
  }
  Diagnostics diagnostics;
  for (const auto& [key, problem] : by_location) {
    const std::string more_text =
        problem.process_names.size() == 1
            ? ""
            : fmt::format(" and {} more", problem.process_names.size() - 1);
    diagnostics.add_error(problem.span,
                          fmt::format("not applicable: '{}'{}: {}", problem.process_names.front(),
                                      more_text, problem.message));
  }
  report::print_stderr("{}", format_diagnostics(diagnostics.sorted(), loaded.source));
  if (!has_distribution) return kBadInput;
  report::print_stderr(
      "hint: --memoryless puts exponential laws of equal means in their place; nines solve\n"
      "      --phase-type 10 laws of up to ten phases; nines run simulates them as they "
      "are\n");
  return kBadInput;
}

}  // namespace nines::cli
