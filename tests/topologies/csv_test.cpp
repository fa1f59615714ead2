// Tables of text, and the durations that `empirical(file=…)` reads from them.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "topologies/language/csv.hpp"
#include "topologies/language/law_samples.hpp"
#include "topologies/language/words.hpp"

namespace nines::test::table_test {
namespace {

std::string cells_of(const std::string& text) {
  const CellTable table(text);
  std::string out;
  for (std::size_t r = 0; r < table.rows(); ++r) {
    for (std::size_t c = 0; c < table.width(r); ++c) {
      out += fmt::format("{}{}", table.cell(r, c).text, c + 1 < table.width(r) ? "|" : "/");
    }
  }
  return out;
}

TEST(CellTable, IsReadWhateverPartsItsCells) {
  for (const char* text : {"a,b\n1,2\n", "a;b\n1;2\n", "a\tb\r\n1\t2\r\n", "sep=;\na;b\n1;2\n",
                           "\"a\",\"b\"\n\"1\", 2\n", "a b\n1   2\n"}) {
    EXPECT_EQ(cells_of(text), "a|b/1|2/") << text;
  }
  EXPECT_EQ(cells_of("a;b\n1,5;2,5\n"), "a|b/1,5|2,5/");
  EXPECT_EQ(cells_of("a,b\n\"x, \"\"y\"\"\nz\",2\n"), "a|b/x, \"y\"\nz|2/");
  EXPECT_EQ(cells_of("a\n1,5\n2,5\n"), "a/1,5/2,5/");
}

TEST(Words, AreTheSameHoweverTheyAreTyped) {
  for (const char* name :
       {"ageDays", "Age_days", "AGE (days)", "age-days", "\xEF\xBC\xA1ge days"}) {
    EXPECT_EQ(words_of(name), (std::vector<std::string>{"age", "days"})) << name;
  }
  // macOS parts umlauts and syllables.
  EXPECT_EQ(folded("Sto\xCC\x88rung"), folded("St\xC3\xB6rung"));
  EXPECT_EQ(folded("\xE1\x84\x89\xE1\x85\xA1\xE1\x86\xBC"), "상");
  EXPECT_EQ(as_utf8("St\xF6rung"), "St\xC3\xB6rung");
  EXPECT_EQ(as_utf8("\xBB\xF3\xC5\xC2"), "상태");
}

std::string hours_in(const std::string& content) {
  const Samples samples = samples_in(content);
  std::string out = samples.wrong.empty() ? "" : samples.wrong + "; " + samples.hint;
  for (const double value_s : samples.values_s) out += fmt::format("{:.6g} ", value_s / 3600);
  return out;
}

TEST(LawSamples, StandInOneLineOrInAColumn) {
  EXPECT_EQ(hours_in("12h,3h,40h,7h,9h\n"), "12 3 40 7 9 ");
  EXPECT_EQ(hours_in("12h;3,5h;40h\n"), "12 3.5 40 ");
  EXPECT_EQ(hours_in("12h\n3h\n"), "12 3 ");
  EXPECT_EQ(hours_in("host,repair_hrs\na,4\nb,5.5\nTotal,9.5\n"), "4 5.5 ");
  EXPECT_EQ(hours_in("repair (Std)\n4,5\n5,5\n"), "4.5 5.5 ");
  EXPECT_TRUE(hours_in("12h,3h\n40h,7h\n").starts_with("line 1, has several durations"));
  EXPECT_TRUE(hours_in("hours;host\n1.204;a\n").ends_with("write 1204 or 1.2040"))
      << hours_in("hours;host\n1.204;a\n");
}

}  // namespace
}  // namespace nines::test::table_test
