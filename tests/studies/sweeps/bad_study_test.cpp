// Tests the diagnostics for invalid studies. Each YAML file in bad/ has a .txt file with the exact
// expected message, and each hint must work when applied verbatim.
// To accept new messages after reviewing them: NINES_ACCEPT=1 ctest -R BadStudy
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <random>

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "studies/sweeps/definition/study.hpp"
#include "tests/support/apply_hint.hpp"
#include "tests/support/doc_pages.hpp"
#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/test_size.hpp"

namespace nines::test::bad_study_test {
namespace {

namespace fs = std::filesystem;

const fs::path kBadStudyDir = source_path("tests/studies/bad");

class BadStudy : public testing::TestWithParam<std::string> {};

TEST_P(BadStudy, ProducesTheExpectedMessage) {
  const fs::path original_dir = fs::current_path();
  fs::current_path(kBadStudyDir);  // keeps absolute paths out of the messages
  LoadedStudy loaded = load_study_file(GetParam() + ".yaml");
  const std::string message = loaded.study ? validate_designs(loaded) : format_study_errors(loaded);
  fs::current_path(original_dir);
  EXPECT_NE(message, "") << "refused without a word";
  const fs::path expected_path = kBadStudyDir / (GetParam() + ".txt");
  if (std::getenv("NINES_ACCEPT") != nullptr)
    std::ofstream(expected_path, std::ios::binary) << message;
  EXPECT_EQ(message, file_contents(expected_path));
}

INSTANTIATE_TEST_SUITE_P(Files, BadStudy, testing::ValuesIn(yaml_file_stems(kBadStudyDir)),
                         sanitized_test_param_name);

/// The corrected study is saved in a copy of bad/, beside the topologies that it refers to.
TEST(StudyHints, SuggestedFixesWorkWhenAppliedVerbatim) {
  const TempDir folder;
  fs::copy(kBadStudyDir, folder.path());
  const Validator load_diagnostics = [&](const std::string& text) {
    std::ofstream(folder / "typed.yaml", std::ios::binary) << text;
    return load_study_file(folder / "typed.yaml").diagnostics;
  };
  std::size_t hint_count = 0;
  for (const std::string& name : yaml_file_stems(kBadStudyDir)) {
    const LoadedStudy loaded = load_study_file(folder / (name + ".yaml"));
    for (const Diagnostic& diagnostic : loaded.diagnostics) {
      // Two hints are advice, not a literal edit: only the user knows the keys, or the time.
      const std::string hint = diagnostic.hint.text.english();
      if (hint.empty() || hint.starts_with("copy the keys ") ||
          hint.starts_with("add a repair time, "))
        continue;
      ++hint_count;
      EXPECT_EQ(explain_hint_failure(loaded.source, diagnostic, load_diagnostics), "")
          << name << ": " << diagnostic.message.english() << "\nhint: " << hint;
    }
  }
  EXPECT_GT(hint_count, 15U);
}

TEST(Docs, ExampleStudiesAreValid) {
  std::size_t study_count = 0;
  for (const fs::path& page : doc_pages()) {
    const TempDir folder;
    std::vector<std::string> blocks = code_blocks(page, "csv");
    append(blocks, code_blocks(page, "yaml"));
    for (const std::string& text : blocks) {
      // A block that begins with "# NAME.yaml" is a file that later studies may refer to.
      const std::string first_line = text.substr(0, text.find('\n'));
      if (first_line.starts_with("# ") &&
          (first_line.ends_with(".yaml") || first_line.ends_with(".csv")))
        std::ofstream(folder / first_line.substr(2)) << text;
      if (!is_study_yaml(text)) continue;
      const fs::path path = folder / ("shown-" + page.stem().string() + ".yaml");
      std::ofstream(path) << text;
      LoadedStudy loaded = load_study_file(path.string());
      ASSERT_TRUE(loaded.study) << format_study_errors(loaded);
      EXPECT_EQ(validate_designs(loaded), "");
      ++study_count;
    }
  }
  EXPECT_GE(study_count, 1u);
}

/// A randomly mutated study file is either loaded or rejected, and never crashes the loader.
TEST(StudyFile, RandomMutationsDoNotCrashTheLoader) {
  const fs::path original_dir = fs::current_path();
  fs::current_path(kBadStudyDir);
  std::mt19937 random(7);
  std::vector<std::string> texts;
  for (const std::string& name : yaml_file_stems(kBadStudyDir))
    texts.push_back(file_contents(kBadStudyDir / (name + ".yaml")));
  std::size_t loaded_count = 0;
  for (int i = 0; i < quick_or_long(8'000, 50'000); ++i) {
    StudySourceTexts study;
    study.study_path = "x.yaml";
    study.topology_path = "_shop.yaml";
    study.topology_text = file_contents("_shop.yaml");
    study.study_text = texts[random() % texts.size()];
    for (std::size_t k = random() % 4; k-- > 0 && !study.study_text.empty();) {
      const std::size_t position = random() % study.study_text.size();
      const std::size_t length =
          std::min<std::size_t>(random() % 12, study.study_text.size() - position);
      const std::string& donor = texts[random() % texts.size()];
      const std::size_t from = donor.empty() ? 0 : random() % donor.size();
      study.study_text.replace(position, length, donor.substr(from, random() % 20));
    }
    loaded_count += load_study(std::move(study)).study ? 1 : 0;
  }
  EXPECT_GT(loaded_count, 10u);
  fs::current_path(original_dir);
}

TEST(StudyFile, MissingFileThrows) {
  EXPECT_THROW(load_study_file("there/is/none.yaml"), std::runtime_error);
}

}  // namespace
}  // namespace nines::test::bad_study_test
