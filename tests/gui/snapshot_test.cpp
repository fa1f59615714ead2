// Tests the window's response to each scripted command against the snapshots in snapshots/.
// Each command, such as "$ select web-1, web-2", is followed by its changes to the window and the
// document. driver.hpp describes the commands; `nines_driven` reads them from standard input.
// To accept new output after reviewing it: NINES_ACCEPT=1 ctest -R gui.WindowSnapshot
#include "gui/style/formatting.hpp"
#include "tests/gui/driver.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/paths.hpp"

namespace nines::gui::test::snapshot_test {
namespace {

const QString kSnapshotFolder = to_qstring(nines::test::source_path("tests/gui/snapshots/"));

class WindowSnapshot : public testing::TestWithParam<const char*> {};

TEST_P(WindowSnapshot, MatchesTheRecordedOutput) {
  const QString path = kSnapshotFolder + GetParam() + ".txt";
  const QString expected_output = QString::fromUtf8(read_file_bytes(path));
  const auto run_line = make_window_driver({.input = kSnapshotFolder, .output = {}});
  QString actual_output;
  for (const QString& line : expected_output.split('\n')) {
    if (line.startsWith('#')) actual_output += line + "\n";  // keep the script's comments
    if (line.startsWith("$ ")) actual_output += line + run_line(line.mid(2)) + "\n";
  }
  if (qEnvironmentVariableIsSet("NINES_ACCEPT"))
    return write_file_bytes(path, actual_output.toUtf8());
  EXPECT_TRUE(actual_output == expected_output)
      << to_utf8(diff_lines(expected_output, actual_output).join('\n'));
}

INSTANTIATE_TEST_SUITE_P(, WindowSnapshot,
                         testing::Values("draw", "edits", "parts", "files", "forms", "results",
                                         "compare", "playback", "lesson"),
                         [](const auto& test) { return std::string(test.param); });

}  // namespace
}  // namespace nines::gui::test::snapshot_test
