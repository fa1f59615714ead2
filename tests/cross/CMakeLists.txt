# The tests of the engine and the stores, as one program for another system. The other tests need a
# POSIX shell or Python beside the program. systems_test.py runs this one in an emulator.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS ../engine/*.cpp)
list(APPEND sources ../studies/sweeps/store_test.cpp)
if(WIN32)
  list(FILTER sources EXCLUDE REGEX "/linux_test\\.cpp$")
  list(APPEND sources windows_checks.cpp)
else()
  list(APPEND sources ../studies/sweeps/linux_store_test.cpp)
endif()
add_executable(cross_tests EXCLUDE_FROM_ALL ${sources} ../support/paths.cpp)
set_source_files_properties(../support/paths.cpp PROPERTIES COMPILE_DEFINITIONS
  "NINES_SOURCE_DIRECTORY=\"${PROJECT_SOURCE_DIR}\";NINES_BUILD_DIRECTORY=\"${PROJECT_BINARY_DIR}\"")
target_link_libraries(cross_tests PRIVATE nines_studies external::sqlite nines_warm GTest::gtest
  GTest::gtest_main)
