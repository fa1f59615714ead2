// Tests that no edit depends on the wording of a diagnostic. The linker sends every call of
// `Message::english` through this file, which can replace the text.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/base/hash.hpp"
#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"
#include "topologies/editing/operations/quick_fixes.hpp"
#include "topologies/editing/what_if.hpp"

namespace nines::test::reworded_test {

bool is_reworded = false;

std::string real_english(const Message& message) asm("__real__ZNK5nines7Message7englishB5cxx11Ev");
std::string test_english(const Message& message) asm("__wrap__ZNK5nines7Message7englishB5cxx11Ev");

std::string test_english(const Message& message) {
  const std::string text = real_english(message);
  return is_reworded && !text.empty() ? std::to_string(stable_hash(text)) : text;
}

namespace {

template <class Outcome>
void expect_same_when_reworded(const Outcome& outcome) {
  const auto as_worded = outcome();
  is_reworded = true;
  const auto reworded = outcome();
  is_reworded = false;
  EXPECT_EQ(reworded, as_worded);
}

TEST(RewordedDiagnostics, DifferFromTheOriginals) {
  const LoadResult loaded = load_topology("a.yaml", "nines: 1\nno-such-key: 1\n", {});
  const std::string as_worded = format_diagnostics(loaded.errors, loaded.source);
  is_reworded = true;
  const std::string reworded = format_diagnostics(loaded.errors, loaded.source);
  is_reworded = false;
  EXPECT_NE(as_worded.find("unknown key"), std::string::npos);
  EXPECT_EQ(reworded.find("unknown key"), std::string::npos);
}

TEST(RewordedDiagnostics, GetTheSameQuickFixes) {
  const std::filesystem::path folder = source_path("tests/topologies/bad");
  int fixed_count = 0;
  for (const std::string& name : yaml_file_stems(folder)) {
    SCOPED_TRACE(name);
    expect_same_when_reworded([&] {
      const LoadResult loaded = load_topology_file((folder / (name + ".yaml")).string());
      const std::optional<QuickFix> fix = find_quick_fix(loaded, loaded.errors.front());
      fixed_count += fix && is_reworded ? 1 : 0;
      return fix ? fix->fixed_document_text : "";
    });
  }
  EXPECT_GT(fixed_count, 200);
}

TEST(RewordedDiagnostics, LeaveSetAndWithoutAsTheyAre) {
  int follow_up_count = 0;
  for (const std::string& name : library_topology_names()) {
    const LoadResult design = load_topology_file(library_topology_path(name));
    const TopologyGroup& group = design.topology->groups.back();
    const std::string member = design.topology->name_of(group.members.back());
    const std::string members = "groups." + group.declared_name() + ".members=" + member;
    for (const WhatIf& what_if : {WhatIf{{}, {member}}, WhatIf{{members}, {}}}) {
      SCOPED_TRACE(name);
      expect_same_when_reworded([&] {
        const WhatIfResult result = apply_what_if(design, what_if);
        std::vector<std::string> outcome = result.removed_labels;
        follow_up_count += is_reworded && outcome.size() > 1 ? 1 : 0;
        outcome.push_back(result.loaded.topology ? result.loaded.topology->input_hash : "invalid");
        return outcome;
      });
    }
  }
  EXPECT_GT(follow_up_count, 10);
}

}  // namespace
}  // namespace nines::test::reworded_test
