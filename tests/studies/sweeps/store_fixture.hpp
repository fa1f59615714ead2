// A small study, and a temporary folder for its stores.
#pragma once

#include <filesystem>
#include <regex>

#include <gtest/gtest.h>

#include "studies/sweeps/study_estimates.hpp"
#include "studies/sweeps/study_scheduler.hpp"
#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"

namespace nines::store_test {

namespace fs = std::filesystem;

inline const fs::path kTestFileDir = test::source_path("tests/studies/files");

/// Returns a study whose designs each end in a partial block of fewer than 64 runs.
inline LoadedStudy small_study() {
  StudySourceTexts texts = load_study_file((kTestFileDir / "precise.yaml").string()).texts;
  texts.study_text = std::regex_replace(texts.study_text, std::regex("\n(precision|runs):.*"), "") +
                     "runs: 2555\n";
  LoadedStudy loaded = load_study(std::move(texts));
  EXPECT_TRUE(loaded.study) << format_study_errors(loaded);
  return loaded;
}

/// Returns the value and lower bound of every estimate of every design, for exact comparison.
inline std::vector<double> all_estimates(const LoadedStudy& loaded, const Store& store) {
  DesignCache designs(loaded);
  std::vector<double> values;
  for (const EstimatedDesign& design : estimate_study(designs, store).designs) {
    EXPECT_TRUE(design.is_complete);
    for (const NamedEstimate& f : flatten_estimates(design.estimates)) {
      values.insert(values.end(), {f.estimate.value, f.estimate.low});
    }
  }
  return values;
}

class StoreInProcess : public testing::Test {
 protected:
  std::string path_of(const std::string& name) const { return folder_ / name; }
  std::vector<double> run_uninterrupted(const LoadedStudy& loaded) {
    Store store = Store::create(path_of("whole.db"), loaded, {});
    DesignCache designs(loaded);
    StudyScheduler scheduler(designs, &store, {}, {});
    EXPECT_TRUE(run_scheduler(scheduler, {2}));
    return all_estimates(loaded, store);
  }
  test::TempDir folder_;
};

}  // namespace nines::store_test
