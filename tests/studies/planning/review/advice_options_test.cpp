// Tests that the options which `nines review` prints give the design that it has evaluated.
#include <iostream>

#include "engine/base/text.hpp"
#include "studies/planning/review/topology_changes.hpp"
#include "tests/models/generated/topology_generator.hpp"
#include "tests/support/program.hpp"
#include "tests/support/test_size.hpp"

namespace nines::test::advice_options_test {
namespace {

/// Returns each scalar with its path, so that the order of keys, citations and labels do
/// not count.
void flatten(const YamlValue& value, const std::string& path, std::set<std::string>& lines) {
  if (value.items.empty() && value.entries.empty()) lines.insert(path + "=" + value.text);
  for (std::size_t i = 0; i < value.items.size(); ++i)
    flatten(value.items[i], fmt::format("{}.{}", path, i), lines);
  for (const auto& [key, inner] : value.entries) {
    if (key.text != "source" && key.text != "layout" && key.text != "title")
      flatten(inner, path + "." + key.text, lines);
  }
}

std::set<std::string> expanded_keys(const std::string& yaml, const std::string& options = "") {
  const std::filesystem::path path = write_temp_file("advice.yaml", yaml);
  const CommandResult result =
      run_nines_cli(fmt::format("validate {} --write {}", path.string(), options));
  std::filesystem::remove(path);
  EXPECT_EQ(result.exit_code, 0) << result.stderr_text;
  std::set<std::string> lines;
  flatten(load_topology("", result.stdout_text, {}).root, "", lines);
  return lines;
}

TEST(AdviceOptions, GiveTheDesignThatWasEvaluated) {
  const std::vector<Policy>& policies = all_policies();
  int with_options = 0;
  int without = 0;
  for (std::uint64_t seed = 0; seed < quick_or_long(16U, 200U); ++seed) {
    const GeneratedTopology generated(seed, policies[seed % policies.size()]);
    ImportResult review = changes_to_review(load_topology("t.yaml", generated.text(), {}));
    append(review.candidate_changes, review.data_changes);
    for (const CandidateChange& change : review.candidate_changes) {
      const std::string options = change.edit.english();
      ++(options.starts_with("--") ? with_options : without);
      if (!options.starts_with("--")) continue;
      std::vector<std::string> differing;
      std::ranges::set_symmetric_difference(expanded_keys(generated.text(), options),
                                            expanded_keys(review.topology_yaml_with({change.id})),
                                            std::back_inserter(differing));
      EXPECT_EQ(join(differing, " "), "") << "seed " << seed << ": " << options << "\n"
                                          << generated.text();
    }
  }
  std::cout << with_options << " changes with options, " << without << " without\n";
  EXPECT_GT(with_options, without);
}

}  // namespace
}  // namespace nines::test::advice_options_test
