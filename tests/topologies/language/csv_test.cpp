// Tests CSV parsing, text normalisation, and the duration samples of `empirical(file=…)`.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "topologies/language/csv.hpp"
#include "topologies/language/samples_file.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::test::csv_test {
namespace {

std::string parse_and_join_cells(const std::string& text) {
  const CsvTable table(text);
  std::string out;
  for (std::size_t r = 0; r < table.row_count(); ++r) {
    for (std::size_t c = 0; c < table.column_count(r); ++c) {
      out += fmt::format("{}{}", table.cell(r, c).text, c + 1 < table.column_count(r) ? "|" : "/");
    }
  }
  return out;
}

TEST(CsvTable, DetectsTheDelimiter) {
  for (const char* text : {"a,b\n1,2\n", "a;b\n1;2\n", "a\tb\r\n1\t2\r\n", "sep=;\na;b\n1;2\n",
                           "\"a\",\"b\"\n\"1\", 2\n", "a b\n1   2\n"}) {
    EXPECT_EQ(parse_and_join_cells(text), "a|b/1|2/") << text;
  }
  EXPECT_EQ(parse_and_join_cells("a;b\n1,5;2,5\n"), "a|b/1,5|2,5/");
  EXPECT_EQ(parse_and_join_cells("a,b\n\"x, \"\"y\"\"\nz\",2\n"), "a|b/x, \"y\"\nz|2/");
  EXPECT_EQ(parse_and_join_cells("a\n1,5\n2,5\n"), "a/1,5/2,5/");
}

TEST(TextFolding, IgnoresCaseSeparatorsAndEncoding) {
  for (const char* name :
       {"ageDays", "Age_days", "AGE (days)", "age-days", "\xEF\xBC\xA1ge days"}) {
    EXPECT_EQ(split_folded_words(name), (std::vector<std::string>{"age", "days"})) << name;
  }
  // macOS stores umlauts and Hangul syllables in decomposed form (NFD).
  EXPECT_EQ(fold_text("Sto\xCC\x88rung"), fold_text("St\xC3\xB6rung"));
  EXPECT_EQ(fold_text("\xE1\x84\x89\xE1\x85\xA1\xE1\x86\xBC"), "상");
}

std::string format_samples_in_hours(const std::string& content) {
  const DurationSamples samples = parse_samples(content);
  std::string out =
      samples.error.empty() ? "" : samples.error.english() + "; " + samples.hint.text.english();
  for (const double value_s : samples.values_s) out += fmt::format("{:.6g} ", value_s / 3600);
  return out;
}

TEST(DurationSamples, AreReadFromOneRowOrOneColumn) {
  EXPECT_EQ(format_samples_in_hours("12h,3h,40h,7h,9h\n"), "12 3 40 7 9 ");
  EXPECT_EQ(format_samples_in_hours("12h;3,5h;40h\n"), "12 3.5 40 ");
  EXPECT_EQ(format_samples_in_hours("12h\n3h\n"), "12 3 ");
  EXPECT_EQ(format_samples_in_hours("host,repair_hrs\na,4\nb,5.5\nTotal,9.5\n"), "4 5.5 ");
  EXPECT_EQ(format_samples_in_hours("repair (Std)\n4,5\n5,5\n"), "4.5 5.5 ");
  EXPECT_TRUE(
      format_samples_in_hours("12h,3h\n40h,7h\n").starts_with("line 1 has several durations"));
  EXPECT_TRUE(format_samples_in_hours("hours;host\n1.204;a\n").ends_with("write 1204 or 1.2040"))
      << format_samples_in_hours("hours;host\n1.204;a\n");
}

}  // namespace
}  // namespace nines::test::csv_test
