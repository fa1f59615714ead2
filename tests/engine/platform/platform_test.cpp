// Tests what the platform layer promises on every system.
#include <filesystem>
#include <fstream>
#include <future>
#include <optional>

#include <gtest/gtest.h>

#include "engine/base/text.hpp"
#include "engine/platform/files.hpp"
#include "engine/platform/process.hpp"
#include "tests/support/files.hpp"

namespace nines::platform {
namespace {

namespace fs = std::filesystem;

TEST(LockFile, ExcludesASecondHolderAndIsRemovedInTheEnd) {
  const test::TempDir folder;
  const std::string path = folder / "결과 1.db.lock";
  {
    const LockFile first(path);
    EXPECT_THROW(LockFile{path}, AlreadyLocked);
    EXPECT_TRUE(fs::exists(path));
  }
  EXPECT_FALSE(fs::exists(path));
  EXPECT_NO_THROW(LockFile{path});
  EXPECT_THROW(LockFile{folder / "absent/x.lock"}, std::system_error);
}

TEST(LockFile, LeavesAFileOfTheUserAsItIs) {
  const test::TempDir folder;
  std::ofstream(folder / "notes.lock") << "mine";
  EXPECT_NO_THROW(LockFile{folder / "notes.lock"});
  EXPECT_EQ(test::file_contents(folder / "notes.lock"), "mine");
}

TEST(FileLock, FollowsARenamedFileAndLetsItBeReadAndWritten) {
  const test::TempDir folder;
  std::ofstream(folder / "old") << "a";
  std::optional<FileLock> lock(folder / "old");
  fs::rename(folder / "old", folder / "new");
  EXPECT_THROW(FileLock{folder / "new"}, AlreadyLocked);
  std::ofstream(folder / "new", std::ios::app) << "b";
  EXPECT_EQ(test::file_contents(folder / "new"), "ab");
  lock.reset();
  EXPECT_NO_THROW(FileLock{folder / "new"});
}

TEST(WriteAccess, IsDeniedForAFolderThatDoesNotExist) {
  const test::TempDir folder;
  EXPECT_FALSE(write_access_error(folder.path().string()));
  EXPECT_EQ(write_access_error(folder / "absent"), std::errc::no_such_file_or_directory);
}

TEST(PipedText, CanBeReadTwice) {
  const std::string path = keep_piped_text("가\n");
  EXPECT_TRUE(is_pipe_path(path));
  EXPECT_EQ(read_text_file(path, 10).text, "가\n");
  EXPECT_EQ(read_text_file(path, 10).text, "가\n");
}

TEST(Threads, ComputeWithTheSamePrecision) {
  const auto third = [] {
    const volatile long double three = 3;
    return 1 / three;
  };
  EXPECT_EQ(std::async(std::launch::async, third).get(), third());
}

TEST(ThisProgram, KnowsItsPath) { EXPECT_TRUE(fs::is_regular_file(path_of_this_program())); }

}  // namespace
}  // namespace nines::platform
