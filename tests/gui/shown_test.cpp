// What the window shows and does, command by command, beside what was recorded in shown/.
// To accept new texts after reading them: NINES_ACCEPT=1 ctest -R gui.Shown
#include "gui/style/words.hpp"
#include "tests/gui/driver.hpp"
#include "tests/gui/window.hpp"
#include "tests/places.hpp"

namespace nines::gui::test::shown_test {
namespace {

const QString kFolder = text(nines::test::source_path("tests/gui/shown/"));

class Shown : public testing::TestWithParam<const char*> {};

TEST_P(Shown, IsWhatWasRecorded) {
  const QString path = kFolder + GetParam() + ".txt";
  const QString recorded = QString::fromUtf8(bytes(path));
  const auto said = driven_window({.read = kFolder, .written = {}});
  QString now;
  for (const QString& line : recorded.split('\n')) {
    if (line.startsWith('#')) now += line + "\n";  // what follows is about
    if (line.startsWith("$ ")) now += line + said(line.mid(2)) + "\n";
  }
  if (qEnvironmentVariableIsSet("NINES_ACCEPT")) return write(path, now.toUtf8());
  EXPECT_TRUE(now == recorded) << utf8(difference(recorded, now).join('\n'));
}

INSTANTIATE_TEST_SUITE_P(, Shown,
                         testing::Values("draw", "edits", "parts", "files", "forms", "results",
                                         "compare", "playback", "lesson"),
                         [](const auto& test) { return std::string(test.param); });

}  // namespace
}  // namespace nines::gui::test::shown_test
