// Tests that encodings, line endings and YAML spellings do not change the meaning of a file.
#include "engine/base/text.hpp"

#include <fstream>

#include <gtest/gtest.h>

#include "tests/support/files.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test::text_test {
namespace {

std::string to_utf16(const std::string& ascii, bool little_endian, bool with_bom) {
  std::string out = !with_bom ? "" : little_endian ? "\xFF\xFE" : "\xFE\xFF";
  for (const char c : ascii) out += little_endian ? std::string{c, '\0'} : std::string{'\0', c};
  return out;
}

TEST(NormalizeText, HandlesEncodingsAndLineEndings) {
  const std::string clean = "nines: 1\ntitle: x\n";
  EXPECT_EQ(normalize_text(clean), clean);
  EXPECT_EQ(normalize_text("\xEF\xBB\xBF" + clean), clean);
  for (const bool little_endian : {true, false}) {
    EXPECT_EQ(normalize_text(to_utf16(clean, little_endian, true)), clean) << little_endian;
    const std::string unmarked = to_utf16(clean, little_endian, false);
    EXPECT_EQ(normalize_text(unmarked), unmarked);
  }
  EXPECT_EQ(normalize_text("nines: 1\rtitle: x\r"), clean);  // classic Mac OS line endings
  for (const std::string space : {"\xC2\xA0", "\xE2\x80\xAF"}) {
    // non-breaking spaces, as pasted from a web page
    EXPECT_EQ(normalize_text("nines:" + space + "1\ntitle: x\n"), clean);
  }
  // a surrogate pair, as Python's JSON writer escapes it
  EXPECT_EQ(normalize_text("\"\\ud83d\\uDE00 \\u00e4\""), "\"\xF0\x9F\x98\x80 \\u00e4\"");
  const std::string binary{'a', '\0', 'b'};
  EXPECT_EQ(normalize_text(binary), binary);  // binary data is left for the parser to reject
}

/// Provides a temporary folder for the data file of an `empirical(file=…)` distribution.
class SampleFiles : public testing::Test {
 protected:
  /// Returns the mean of the samples in hours, or the error message and its hint.
  std::string mean_hours_or_error(const std::string& samples) {
    std::ofstream(folder_ / "d.csv", std::ios::binary) << samples;
    const LoadResult loaded = load_topology(
        "t.yaml",
        "nines: 1\ncomponents:\n  users: {kind: client}\n"
        "  n: {kind: node, failures: {f: {mttf: 60d, time_to_repair: empirical(file=d.csv)}}}\n"
        "groups: {g: {policy: active_active, members: n}}\nservices: {s: {from: users, through: "
        "g}}\n",
        folder_.path().string());
    if (!loaded.topology) {
      return loaded.errors.front().message.english() + "; " +
             loaded.errors.front().hint.text.english();
    }
    const ComponentSpec& node = *loaded.topology->components[1].spec;
    const double mean_s = node.failures[0].time_to_repair->mean();
    return std::to_string(mean_s / 3600.0).substr(0, 4);
  }
  TempDir folder_;
};

TEST_F(SampleFiles, AreReadFromCsvTables) {
  for (const char* text :
       {"4.5h\n7.5h\n",
        "\xEF\xBB\xBF"
        "4.5h\r\n7.5h\r\n",
        "repair,host\n4.5h,a\n7.5h,b\n", "hours;host\n4.5;a\n7.5;b\n", "repair (min)\n270\n450\n",
        "\"repair_h\"\n\"4.5\"\n\"7.5\"\n", "hours,crew\n4.5,1\n7.5,2\n;;;\n"}) {
    EXPECT_EQ(mean_hours_or_error(text), "6.00") << text;
  }
}

TEST_F(SampleFiles, WithAmbiguousValuesAreRejected) {
  EXPECT_NE(mean_hours_or_error("4,5\n7,5\n").find("write 4.5"), std::string::npos)
      << mean_hours_or_error("4,5\n7,5\n");
  EXPECT_NE(mean_hours_or_error("4.5\n7.5\n").find("write 4.5h"), std::string::npos);
  EXPECT_NE(mean_hours_or_error("4.5h\nunknown\n").find("line 2 is \"unknown\""),
            std::string::npos);
}

const std::string kBaselineSpellingYaml =
    "nines: 1\n"
    "components:\n"
    "  users: {kind: client}\n"
    "  web-1: {kind: node, capacity: 9/s, failures: {f: {mttf: 60d, time_to_repair: sum(1h 2h)}}}\n"
    "  web-2: {kind: node, capacity: 9/s, failures: {f: {mttf: 60d, time_to_repair: sum(1h 2h)}}}\n"
    "groups: {g: {policy: active_active, members: web-*}}\n"
    "services: {s: {from: users, through: g}}\n";

/// Returns `kBaselineSpellingYaml` with each (original, replacement) pair applied once.
std::string baseline_yaml_with_replacements(
    const std::vector<std::pair<std::string, std::string>>& changes) {
  std::string text = kBaselineSpellingYaml;
  for (const auto& [original, replacement] : changes) {
    EXPECT_NE(text.find(original), std::string::npos) << original;
    text.replace(text.find(original), original.size(), replacement);
  }
  return text;
}

std::string topology_hash_or_errors(const std::string& text) {
  const LoadResult loaded = load_topology("t.yaml", text, "");
  return loaded.topology ? loaded.topology->input_hash
                         : format_diagnostics(loaded.errors, loaded.source);
}

TEST(YamlSyntax, EquivalentSpellingsGiveTheSameTopology) {
  const std::string node_keys =
      "{kind: node, capacity: 9/s, failures: {f: {mttf: 60d, time_to_repair: sum(1h 2h)}}}";
  const std::string folded =
      "\n    kind: node\n    capacity: >\n      9/s\n\n    failures:\n      f:\n        mttf: 60d\n"
      "        time_to_repair: >\n          sum(1h\n            2h)";
  const std::vector<std::string> texts{
      "---\n" + kBaselineSpellingYaml,
      kBaselineSpellingYaml + "---\n",
      kBaselineSpellingYaml + "...\n",
      kBaselineSpellingYaml + "---\n# end\n---\n",
      baseline_yaml_with_replacements({{node_keys, folded}}),
      baseline_yaml_with_replacements({{"members: web-*", "members: web-*, needs: null, need: ~"}}),
      baseline_yaml_with_replacements({{"kind: client", "kind: client, type: null"}}),
      baseline_yaml_with_replacements(
          {{"web-1: ", "web-1: &web "}, {"web-2: " + node_keys, "web-2: {<<: *web}"}}),
      baseline_yaml_with_replacements(
          {{"web-1: " + node_keys, "web-1: &web " + node_keys},
           {"web-2: " + node_keys, "web-2: {<<: [*web, *web], kind: node}"}}),
      baseline_yaml_with_replacements(
          {{"web-1: ", "web-1: &one "},
           {"web-2: " + node_keys, "web-2:\n    <<: *one\n    capacity: 9/s"}})};
  for (const std::string& text : texts) {
    EXPECT_EQ(topology_hash_or_errors(text), topology_hash_or_errors(kBaselineSpellingYaml))
        << text;
  }
}

TEST(YamlSyntax, ExplicitKeysOverrideMergedKeys) {
  const std::string text = baseline_yaml_with_replacements(
      {{"web-1: ", "web-1: &web "},
       {"web-2: {kind: node, capacity: 9/s", "web-2: {<<: *web, capacity: 5/s"}});
  const LoadResult loaded = load_topology("t.yaml", text, "");
  ASSERT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
  EXPECT_EQ(*loaded.topology->components[2].spec->capacity_per_s, 5);
}

/// `null` leaves a key unset, so the type's value applies; `none` removes that value.
TEST(YamlSyntax, NullKeepsTheInheritedValue) {
  const auto capacity = [](const std::string& word) {
    const LoadResult loaded = load_topology(
        "t.yaml",
        "types: {web: {capacity: 7/s}}\n" +
            baseline_yaml_with_replacements({{"web-1: {kind: node, capacity: 9/s",
                                              "web-1: {kind: node, type: web, capacity: " + word}}),
        "");
    EXPECT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
    return loaded.topology ? loaded.topology->components[1].spec->capacity_per_s.value_or(0) : -1;
  };
  EXPECT_EQ(capacity("null"), 7);
  EXPECT_EQ(capacity("none"), 0);
}

/// yaml-cpp makes no progress past a comma outside braces, so the reader must stop there.
TEST(YamlSyntax, StrayCommaIsAnError) {
  for (const auto& [text, offset] : {std::pair(",", 0U), std::pair("{a: 1}, {b: 2}", 6U)}) {
    const LoadResult loaded = load_topology("test.yaml", text, "");
    ASSERT_FALSE(loaded.errors.empty());
    EXPECT_EQ(loaded.errors.front().message, "unexpected character; expected a key");
    EXPECT_EQ(loaded.errors.front().span.begin, offset);
  }
}

}  // namespace
}  // namespace nines::test::text_test
