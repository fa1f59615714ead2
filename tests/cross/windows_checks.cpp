// Tests the parts of the platform layer that only Windows has.
#include <gtest/gtest.h>

#include "engine/platform/process.hpp"
#include "engine/platform/terminal.hpp"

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

TEST(OtherPrograms, GetTheirInputAndGiveTheirOutput) {
  const std::string shell = find_program_on_path("cmd").value();
  EXPECT_EQ(read_program_output(shell, "/v:on /c set /p word=& echo !word!", "nines\r\n"),
            "nines\r\n");
  EXPECT_FALSE(read_program_output(shell, "/c exit 1"));
  EXPECT_FALSE(find_program_on_path("no-such-program"));
}

}  // namespace
}  // namespace nines::platform
