// Tests the loading of libraries on demand.

#include <stdexcept>
#include <string>

#include <gtest/gtest.h>

#include "engine/platform/linux/shared_library.hpp"

namespace nines {
namespace {

template <class Action>
std::string load_error_of(Action action) {
  try {
    action();
  } catch (const std::runtime_error& error) {
    return error.what();
  }
  return "no error";
}

TEST(SharedLibrary, IsFoundByItsFileNameIfItsFolderHasChanged) {
  const platform::SharedLibrary library({"/no/such/folder/libm.so.6"}, "libm", "install it");
  double (*const cube_root)(double) = library.find("cbrt");
  EXPECT_DOUBLE_EQ(cube_root(8.0), 2.0);
}

TEST(SharedLibrary, ReportsTheCauseAndTheRemedyIfItIsMissing) {
  const std::string error = load_error_of([] {
    const platform::SharedLibrary library({"/no/such/libabsent.so.1"}, "Absent", "install it");
  });
  EXPECT_TRUE(error.starts_with("cannot load Absent: libabsent.so.1: ")) << error;
  EXPECT_TRUE(error.ends_with("\nhint: install it")) << error;
}

TEST(SharedLibrary, ReportsAMissingSymbol) {
  const platform::SharedLibrary library({"libabsent.so.1", "libabsent.so.2", "libm.so.6"}, "libm",
                                        "install it");
  EXPECT_EQ(load_error_of([&] { library.find("no_such_function"); }),
            "cannot load libm: its library has no symbol no_such_function\nhint: install it");
}

}  // namespace
}  // namespace nines
