// Tests the window's response to each scripted command against the snapshots in snapshots/.
// To accept new output after reviewing it: NINES_ACCEPT=1 ctest -R gui.WindowSnapshot
#include "gui/style/formatting.hpp"
#include "tests/gui/driver.hpp"
#include "tests/gui/window.hpp"
#include "tests/paths.hpp"

namespace nines::gui::test::snapshot_test {
namespace {

const QString kSnapshotFolder = to_qstring(nines::test::source_path("tests/gui/snapshots/"));

class WindowSnapshot : public testing::TestWithParam<const char*> {};

TEST_P(WindowSnapshot, MatchesTheRecordedOutput) {
  const QString path = kSnapshotFolder + GetParam() + ".txt";
  const QString recorded = QString::fromUtf8(read_file_bytes(path));
  const auto run_line = make_window_driver({.input = kSnapshotFolder, .output = {}});
  QString actual;
  for (const QString& line : recorded.split('\n')) {
    if (line.startsWith('#')) actual += line + "\n";  // keep the script's comments
    if (line.startsWith("$ ")) actual += line + run_line(line.mid(2)) + "\n";
  }
  if (qEnvironmentVariableIsSet("NINES_ACCEPT")) return write_file_bytes(path, actual.toUtf8());
  EXPECT_TRUE(actual == recorded) << to_utf8(diff_lines(recorded, actual).join('\n'));
}

INSTANTIATE_TEST_SUITE_P(, WindowSnapshot,
                         testing::Values("draw", "edits", "parts", "files", "forms", "results",
                                         "compare", "playback", "lesson"),
                         [](const auto& test) { return std::string(test.param); });

}  // namespace
}  // namespace nines::gui::test::snapshot_test
