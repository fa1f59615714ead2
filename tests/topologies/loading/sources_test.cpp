// Tests the `source` citations of input values, and the catalogue of parts.
#include <fstream>
#include <map>
#include <regex>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"
#include "topologies/document/parts.hpp"
#include "topologies/document/write.hpp"
#include "topologies/editing/what_if.hpp"

namespace nines::test::sources_test {
namespace {

using CitationsByInput = std::map<std::string, std::string>;

LoadResult load_topology_with_sections(const std::string& yaml_sections) {
  return load_topology(
      "test.yaml",
      "nines: 1\n" + yaml_sections +
          "\n  users: {kind: client}\ngroups: {g: {policy: active_active, members: [a, b]}}\n"
          "services: {app: {from: users, through: g}}\nobjectives: {availability: 99 %}\n",
      "");
}

CitationsByInput citations_of(const LoadResult& loaded) {
  CitationsByInput all;
  EXPECT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
  if (!loaded.topology) return all;
  for (const NumericModelInput& input : loaded.topology->resolved_document->inputs_in_use())
    all[input.display_name()] = input.citation;
  return all;
}

const char* const kTypedYaml = R"(source: round
types:
  server:
    capacity: 10/s
    failures:
      disk: {mttf: 6y, mttr: 12h, source: "Tickets, 2025"}
      fan: {mttf: 9y, mttr: 1h, source: {mttf: "Data sheet: 1.000h (1..2) a"}}
components:
  a: {kind: node, type: server, capacity: none}
  b: {kind: node, type: server, capacity: none, failures: {disk: {mttf: 3y}}})";

TEST(Citation, AppliesToSiblingAndNestedValues) {
  const LoadResult loaded = load_topology_with_sections(kTypedYaml);
  EXPECT_EQ(citations_of(loaded),
            (CitationsByInput{{"server disk mttf", "Tickets, 2025"},
                              {"server disk mttr", "Tickets, 2025"},
                              {"server fan mttf", "Data sheet: 1.000h (1..2) a"},
                              {"server fan mttr", "round"},
                              {"b disk mttf", "round"}}));
  EXPECT_TRUE(loaded.warnings.empty());
}

TEST(Citation, SurvivesAYamlRoundTripAndDoesNotAffectTheHash) {
  const LoadResult loaded = load_topology_with_sections(kTypedYaml);
  const LoadResult reloaded =
      load_topology("test.yaml", to_expanded_yaml_text(*loaded.topology, {}), "");
  CitationsByInput written = citations_of(reloaded);
  EXPECT_EQ(written["a disk mttf"], "Tickets, 2025");
  EXPECT_EQ(written["b disk mttf"], "round");
  EXPECT_EQ(written["b disk mttr"], "Tickets, 2025");
  EXPECT_EQ(written["b fan mttf"], "Data sheet: 1.000h (1..2) a");
  const LoadResult other =
      load_topology_with_sections(std::regex_replace(kTypedYaml, std::regex("Tickets"), "Logs"));
  EXPECT_EQ(other.topology->input_hash, loaded.topology->input_hash);
  EXPECT_EQ(reloaded.topology->input_hash, loaded.topology->input_hash);
}

TEST(Citation, IsDroppedWhenTheValueIsOverridden) {
  for (const auto& [path, name] :
       CitationsByInput{{"types.server.failures.disk.mttr=1h", "server disk mttr"},
                        {"a.failures.disk.mttr=1h", "a disk mttr"}}) {
    const CitationsByInput sources =
        citations_of(apply_what_if(load_topology_with_sections(kTypedYaml), {{path}, {}}).loaded);
    ASSERT_TRUE(sources.contains(name)) << path;
    EXPECT_EQ(sources.at(name), "");
  }
}

TEST(Citation, SurvivesTheRemovalOfAnotherComponent) {
  const CitationsByInput sources =
      citations_of(apply_what_if(load_topology_with_sections(kTypedYaml), {{}, {"a"}}).loaded);
  EXPECT_EQ(sources.size(), 4U);
  EXPECT_EQ(sources.at("b disk mttr"), "Tickets, 2025");
}

TEST(Citation, ForAMissingKeyGivesAWarning) {
  const LoadResult loaded = load_topology_with_sections(
      "components:\n  a: {kind: node}\n  b: {kind: node, failures: {f: {mttf: 1y, mttr: 1h, "
      "source: {mtff: x}}}}");
  ASSERT_EQ(loaded.warnings.size(), 1U);
  EXPECT_EQ(loaded.warnings[0].message,
            "'source' refers to 'mtff', which is not a key in the same map");
  EXPECT_EQ(loaded.warnings[0].hint.text, "did you mean 'mttf'?");
}

TEST(Citation, FailureModeNamedSourceIsNotACitation) {
  const LoadResult loaded = load_topology_with_sections(
      "components:\n  a: {kind: node}\n  b: {kind: node, failures: {source: {mttf: 1y, mttr: "
      "1h}}}");
  EXPECT_EQ(citations_of(loaded), (CitationsByInput{{"b source mttf", ""}, {"b source mttr", ""}}));
}

TEST(CataloguePart, IsOverriddenByTypeAndComponent) {
  const LoadResult loaded = load_topology_with_sections(
      "types: {t: {part: server-x86, failures: {hardware: {mttr: 2h}}}}\ncomponents:\n"
      "  a: {kind: node, part: server-x86}\n  b: {kind: node, type: t, failures: {hardware: "
      "{effect: hang}}}");
  const CitationsByInput sources = citations_of(loaded);
  ASSERT_EQ(sources.size(), 3U);
  EXPECT_EQ(sources.at("t hardware mttr"), "");
  EXPECT_TRUE(sources.at("server-x86 hardware mttf").starts_with("measured: Birke"));
  const FailureSpec& mode = loaded.topology->components[1].failure_modes()[0];
  EXPECT_DOUBLE_EQ(mode.mttf->mean(), 3.8 * kYear_s);
  EXPECT_EQ(mode.mttr->mean(), 7200.0);
  EXPECT_EQ(*mode.effect, FailureEffectKind::hang);
  EXPECT_EQ(loaded.topology->uncertainty_ranges.size(), 2U);  // a and b share one uncertain MTTF
  const LoadResult reloaded =
      load_topology("test.yaml", to_expanded_yaml_text(*loaded.topology, {}), "");
  EXPECT_EQ(citations_of(reloaded).at("a hardware mttf"), sources.at("server-x86 hardware mttf"));
  EXPECT_EQ(reloaded.topology->input_hash, loaded.topology->input_hash);
}

TEST(CataloguePart, ValuesCanBeOverriddenByTheSetOption) {
  const LoadResult loaded = load_topology_with_sections(
      "types: {t: {part: ssd}}\ncomponents:\n  a: {kind: node, type: t}\n  b: {kind: node, type: "
      "t}");
  const LoadResult other = apply_what_if(loaded, {{"types.t.failures.disk.mttf=10d"}, {}}).loaded;
  ASSERT_TRUE(other.topology) << format_diagnostics(other.errors, other.source);
  EXPECT_EQ(other.topology->components[1].failure_modes()[0].mttf->mean(), 864000.0);
  // `part` cannot be set through a glob: the component would keep the old part's failure modes.
  EXPECT_FALSE(apply_what_if(loaded, {{"a*.part=rack"}, {}}).loaded.topology);
}

TEST(CataloguePart, ErrorsPointIntoTheUsersFile) {
  const LoadResult loaded = load_topology_with_sections(
      "components:\n  a: {kind: node}\n  b: {kind: node, part: ssd, failures: {disk: {strike: "
      "{mode: x}}}}\n"
      "  c: {kind: node, part: server-x68}");
  ASSERT_FALSE(loaded.errors.empty());
  for (const Diagnostic& error : loaded.errors)
    EXPECT_LT(error.span.end, loaded.source.text().size()) << error.message.english();
  EXPECT_NE(format_diagnostics(loaded.errors, loaded.source).find("did you mean 'server-x86'?"),
            std::string::npos);
}

TEST(Catalogue, EveryValueHasACitationAndAnUncertaintyRange) {
  EXPECT_GE(catalogue_entries().size(), 30U);
  const std::regex citation_pattern(
      "(measured|stated by the maker|surveyed|derived): .*\\b(19|20)[0-9]{2}\\b.*");
  const std::set<std::string> has_guessed_rate{
      "cloud-region",          "us-east-1",    "container", "internet-line",
      "managed-load-balancer", "managed-queue"};
  for (const PartsCatalogueEntry& entry : catalogue_entries()) {
    const LoadResult loaded = load_topology_with_sections(
        fmt::format("domains: {{d: {{part: {0}}}}}\nlinks: {{l: {{between: [users, a], part: "
                    "{0}}}, m: {{between: [users, b]}}}}\ncomponents:\n"
                    "  a: {{kind: node, part: {0}}}\n  b: {{kind: node, domain: d}}",
                    entry.name));
    ASSERT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
    EXPECT_EQ(loaded.topology->uncertainty_ranges.size(), entry.inputs.size()) << entry.name;
    for (const NumericModelInput& input : entry.inputs) {
      const bool is_repair =
          input.key_path.ends_with("mttr") || input.key_path.ends_with("time_to_repair");
      EXPECT_TRUE(std::regex_match(input.citation, citation_pattern) ||
                  ((is_repair || has_guessed_rate.contains(entry.name)) && input.is_guess()))
          << input.key_path;
    }
  }
}

/// To regenerate the page: NINES_ACCEPT=1 topologies_tests --gtest_filter=Docs.*
TEST(Docs, PartsPageIsUpToDate) {
  std::string list =
      "# Parts catalogue\n\n"
      "To use the failure and repair times of a row, set `part: NAME` on a component, link or\n"
      "domain. Each value is followed by its uncertainty range in brackets. A value marked\n"
      "\"assumed\" has no published source. `nines sources --parts` prints the\n"
      "[sources](../guides/sensitivity.md#how-far-to-trust-the-catalogue) of the other values.\n\n"
      "| name | part and what counts as a failure | failure | repair |\n|---|---|---|---|\n";
  for (const PartsCatalogueEntry& entry : catalogue_entries()) {
    list += fmt::format("| `{}` | {} |", entry.name, entry.description);
    for (const NumericModelInput& input : entry.inputs) {
      list += fmt::format(" `{}: {}`{} |", input.parameter->key, input.text_as_written,
                          input.is_guess() ? " (assumed)" : "");
    }
    list += "\n";
  }
  const std::string page = source_path("docs/reference/parts.md");
  if (std::getenv("NINES_ACCEPT") != nullptr) std::ofstream(page) << list;
  EXPECT_EQ(file_contents(page), list);
}

TEST(BundledTopologyCitations, EveryValueHasACitationOrIsMarkedAsAGuess) {
  std::size_t cited_count = 0;
  for (const std::string& name : library_topology_names()) {
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    ASSERT_TRUE(loaded.topology &&
                loaded.topology->resolved_document->unused_citation_warnings.empty())
        << name;
    const std::vector<NumericModelInput> inputs =
        loaded.topology->resolved_document->inputs_in_use();
    EXPECT_FALSE(inputs.empty()) << name;
    for (const NumericModelInput& input : inputs) {
      EXPECT_FALSE(input.citation.empty()) << name << ": " << input.key_path;
      cited_count += input.cites_evidence() ? 1 : 0;
    }
  }
  EXPECT_GE(cited_count, 90U);
}

}  // namespace
}  // namespace nines::test::sources_test
