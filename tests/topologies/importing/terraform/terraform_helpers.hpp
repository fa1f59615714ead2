// Test helpers that inspect the import of a Terraform plan.
#pragma once

#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "tests/topologies/importing/terraform/terraform_plans.hpp"
#include "topologies/loading/load.hpp"

namespace nines::terraform_test {

/// Returns a topology on one line and without comments. Expects that it loads without a warning.
inline std::string flattened(const std::string& yaml) {
  const LoadResult loaded = load_topology("imported.yaml", yaml, {});
  EXPECT_TRUE(loaded.topology && loaded.errors.empty() && loaded.warnings.empty())
      << format_diagnostics(loaded.errors, loaded.source)
      << format_diagnostics(loaded.warnings, loaded.source) << yaml;
  std::istringstream lines(yaml);
  std::string out;
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line.substr(0, line.find('#')));
    for (std::string word; words >> word;) out.append(word).append(" ");
  }
  return out;
}

inline std::string topology_of(const Json& document, const ImportOptions& options = {}) {
  const ImportResult result = import_json(document, options);
  EXPECT_FALSE(result.topology_yaml.empty()) << format_diagnostics(result);
  return flattened(result.topology_yaml);
}

/// Returns the diagnostics and the English summary.
inline std::string messages_of(const ImportResult& result) {
  std::string out = format_diagnostics(result) + result.summary.read.english();
  for (const Message& line : result.summary.assumed)
    out.append("\nAssumed ").append(line.english());
  for (const Message& item : result.summary.not_read)
    out.append("\nNot read ").append(item.english());
  return out;
}

inline std::string messages_of(const Json& document, const ImportOptions& options = {}) {
  return messages_of(import_json(document, options));
}

inline ::testing::AssertionResult has(const std::string& text, const std::string& part) {
  if (text.find(part) != std::string::npos) return ::testing::AssertionSuccess() << text;
  return ::testing::AssertionFailure() << "no '" << part << "' in:\n" << text;
}

}  // namespace nines::terraform_test
