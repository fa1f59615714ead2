#include "studies/interfaces/cli/not_markovian.hpp"

#include <map>

#include <fmt/format.h>

#include "studies/interfaces/cli/options.hpp"
#include "studies/report/format/output.hpp"
#include "topologies/document/timer_location.hpp"

namespace nines::cli {

int report_not_markovian(const NotMarkovian& error, const LoadedInput& input) {
  const LoadResult& loaded = input.loaded;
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
    // Omit the parameters: the error quotes the line, which has them as the user wrote them.
    std::string subject = reason.distribution;
    if (const std::size_t open = subject.find('('); open != std::string::npos)
      subject = subject.substr(0, open) + "(…)";
    problem.message = subject + (subject.empty() ? "" : " ") + reason.problem;
    problem.process_names.push_back(reason.source_name);
  }
  Diagnostics diagnostics;
  for (const auto& [key, problem] : by_location) {
    const std::string more_text =
        problem.process_names.size() == 1
            ? ""
            : fmt::format(" and {} more", problem.process_names.size() - 1);
    diagnostics.add_error(problem.span,
                          Message("cannot be solved as a Markov chain: '{}'{}: {}",
                                  problem.process_names.front(), more_text, problem.message));
  }
  report::print_stderr(
      "{}", input.imported
                ? format_imported_topology_diagnostics(diagnostics.sorted(), loaded.source)
                : format_diagnostics(diagnostics.sorted(), loaded.source));
  if (!has_distribution) return kBadInput;
  report::print_stderr(
      "hint: --memoryless replaces each distribution with an exponential one of the same mean;\n"
      "      nines solve --phase-type 10 approximates each with up to 10 exponential phases;\n"
      "      nines run simulates the distributions as written\n");
  return kBadInput;
}

}  // namespace nines::cli
