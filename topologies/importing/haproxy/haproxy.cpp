#include "topologies/importing/haproxy/haproxy.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "topologies/importing/haproxy/draft.hpp"
#include "topologies/importing/haproxy/keywords.hpp"
#include "topologies/importing/haproxy/review.hpp"

namespace nines {
namespace {

/// True if the line at `span` may be printed. The name of a section or a server is no secret, even
/// if it is `auth` or `users`.
bool is_quotable_line(const SourceText& source, SourceSpan span) {
  constexpr std::size_t kMaxCheckedBytes = 1000;
  std::string_view line = source.line(source.position(span.begin).line);
  if (line.size() > kMaxCheckedBytes) return false;
  const auto take_word = [&] {
    const std::size_t begin = std::min(line.find_first_not_of(" \t"), line.size());
    const std::size_t end = std::min(line.find_first_of(" \t#", begin), line.size());
    return std::exchange(line, line.substr(end)).substr(begin, end - begin);
  };
  const std::string_view whole_line = line;
  const bool has_name = contains(
      std::initializer_list<std::string_view>{"frontend", "backend", "listen", "server",
                                              "server-template", "use_backend", "default_backend"},
      take_word());
  take_word();
  return !may_hold_secret(has_name ? line : whole_line);
}

ImportDiagnostic placeholder_error(const SourceText& source, std::size_t file, SourceSpan span) {
  ImportDiagnostic error{{span, "the file is an unrendered template", ""}, file};
  error.quotes_line = is_quotable_line(source, span);
  if (error.quotes_line) {
    error.message = Message("the file is an unrendered template: found the placeholder '{}'",
                            source.text_at(span));
  }
  return error;
}

std::string haproxy_topology_yaml(const HaproxyConfig& config, ImportedBackends& backends) {
  TopologyDraft draft;
  GroupedWarnings ignored;
  backends = add_haproxy_to_draft(config, draft, ignored);
  const std::vector<std::string>& groups = backends.service_groups;
  draft.title = groups.size() > 3 ? fmt::format("{} services behind one HAProxy", groups.size())
                                  : fmt::format("{} behind one HAProxy", fmt::join(groups, ", "));
  draft.comment =
      "# Imported from a haproxy.cfg, which provides the servers and health checks.\n"
      "# Failure rates, repair times and request rates are defaults: replace them with your own.\n";
  return draft.to_yaml();
}

}  // namespace

std::optional<HaproxyConfig> read_haproxy(const SourceText& source, std::size_t file,
                                          std::vector<ImportDiagnostic>& diagnostics) {
  Diagnostics found;
  GroupedWarnings warnings;
  HaproxyConfig config = parse_haproxy(source, found, warnings);
  if (config.template_placeholder) {
    diagnostics.push_back(placeholder_error(source, file, *config.template_placeholder));
    return std::nullopt;
  }
  const bool has_syntax_errors = !std::ranges::all_of(found.sorted(), &Diagnostic::is_warning);
  TopologyDraft draft;
  const bool has_servers =
      !has_syntax_errors && !add_haproxy_to_draft(config, draft, warnings).sections.empty();
  if (!has_syntax_errors && !has_servers) {  // the warnings may explain this error, so they stay
    found.add_error({0, 0},
                    "nothing to import: no server receives requests; expected a 'frontend' or "
                    "'listen' section that routes to servers");
  }
  warnings.report_to(found);
  for (const Diagnostic& diagnostic : found.sorted()) {
    if (has_syntax_errors && diagnostic.is_warning) continue;
    diagnostics.push_back({diagnostic, file});
    diagnostics.back().quotes_line = is_quotable_line(source, diagnostic.span);
  }
  if (!has_servers) return std::nullopt;
  return config;
}

ImportResult import_haproxy(SourceText source) {
  ImportResult result{.sources = {std::move(source)}};
  std::optional<HaproxyConfig> config = read_haproxy(result.sources.front(), 0, result.diagnostics);
  if (!config) return result;
  ImportedBackends backends;
  result.topology_yaml = haproxy_topology_yaml(*config, backends);
  describe_haproxy(*config, backends, result);
  auto edits = haproxy_edits(*config, backends, result.sources.front());
  const auto to_yaml = [](const HaproxyConfig& edited) {
    ImportedBackends ignored;
    return haproxy_topology_yaml(edited, ignored);
  };
  offer_edits(std::move(*config), std::move(edits), to_yaml, result);
  return result;
}

}  // namespace nines
