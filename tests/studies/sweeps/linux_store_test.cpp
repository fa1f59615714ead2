// Tests stores under the permissions and locks of Linux.
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include "tests/studies/sweeps/store_fixture.hpp"

namespace nines::store_test {
namespace {

/// A colleague's store or an archived one may be in a read-only directory.
TEST_F(StoreInProcess, CanBeReadFromAReadOnlyDirectory) {
  const LoadedStudy loaded = small_study();
  const std::vector<double> expected = run_uninterrupted(loaded);
  EXPECT_FALSE(fs::exists(path_of("whole.db-wal")));
  EXPECT_FALSE(fs::exists(path_of("whole.db.lock")));
  fs::permissions(folder_.path(), fs::perms{0555});
  fs::permissions(path_of("whole.db"), fs::perms{0444});
  constexpr uid_t kNobody = 65534;
  const uid_t original_uid = ::geteuid();
  // Root ignores file permissions, so switch to an unprivileged user.
  ASSERT_EQ(::seteuid(original_uid == 0 ? kNobody : original_uid), 0);
  EXPECT_NE(::access(path_of("new").c_str(), W_OK), 0);
  EXPECT_EQ(all_estimates(loaded, Store::open(path_of("whole.db"), Store::Access::read)), expected);
  ASSERT_EQ(::seteuid(original_uid), 0);
  fs::permissions(folder_.path(), fs::perms::owner_all);
}

/// On NFS, flock(2) locks the whole file and would conflict with SQLite's own locks.
TEST_F(StoreInProcess, DoesNotFlockTheDatabaseFile) {
  const LoadedStudy loaded = small_study();
  const Store writer = Store::create(path_of("x.db"), loaded, {});
  const int file = ::open(path_of("x.db").c_str(), O_RDWR | O_CLOEXEC);
  EXPECT_EQ(flock(file, LOCK_EX | LOCK_NB), 0);
  ::close(file);
}

}  // namespace
}  // namespace nines::store_test
