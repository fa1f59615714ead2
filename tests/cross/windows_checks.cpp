// Tests the parts of the platform layer that only Windows has.
#include <fstream>

#include <gtest/gtest.h>

#include "engine/platform/arguments.hpp"
#include "engine/platform/process.hpp"
#include "engine/platform/terminal.hpp"
#include "tests/support/files.hpp"

namespace nines::platform {
namespace {

TEST(ShellQuote, SuitsBothShellsWhereItCan) {
  EXPECT_EQ(shell_quote(R"(C:\자료\shop.yaml)"), R"(C:\자료\shop.yaml)");
  EXPECT_EQ(shell_quote("R&D plan.db"), R"("R&D plan.db")");
}

TEST(ShellQuote, LetsPowerShellExpandNothing) {
  EXPECT_EQ(shell_quote("$(it's)"), "'$(it''s)'");
  EXPECT_EQ(shell_quote("it’s"), "'it’’s'");
  EXPECT_EQ(shell_quote(""), "''");
}

TEST(FileArguments, HaveTheirWildcardsExpanded) {
  const test::TempDir folder;
  for (const char* name : {"학생 2.yaml", "학생 1.YAML", "notes.txt"})
    std::ofstream(folder / name) << "";
  const std::string base = folder.path().generic_string();
  EXPECT_EQ(files_of_argument(folder / "*.yaml"),
            (std::vector{base + "/학생 1.YAML", base + "/학생 2.yaml"}));
  EXPECT_EQ(files_of_argument(folder / "*.db"), std::vector{base + "/*.db"});
}

TEST(OtherPrograms, GetTheirInputAndGiveTheirOutput) {
  const std::string shell = find_program_on_path("cmd").value();
  EXPECT_EQ(read_program_output(shell, "/v:on /c set /p word=& echo !word!", "nines\r\n"),
            "nines\r\n");
  EXPECT_FALSE(read_program_output(shell, "/c exit 1"));
  EXPECT_FALSE(find_program_on_path("no-such-program"));
}

}  // namespace
}  // namespace nines::platform
