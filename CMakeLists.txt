cmake_minimum_required(VERSION 4.4)
project(nines VERSION 0.5.0 LANGUAGES CXX)

set(oldest_gcc 16)
if(CMAKE_CROSSCOMPILING)  # conda-forge's cross compilers follow a release behind
  set(oldest_gcc 15)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS oldest_gcc)
  message(FATAL_ERROR "GCC ${CMAKE_CXX_COMPILER_VERSION} is too old; nines needs GCC ${oldest_gcc}")
endif()
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # the scan would turn the unity build off
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()

# A project that takes nines as a library (FetchContent) wants the library alone.
option(NINES_TESTS "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(NINES_BENCHMARKS "Build the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(NINES_GUI "Build the GUI, nines-gui" ${PROJECT_IS_TOP_LEVEL})
option(NINES_MPI "Run studies on MPI ranks, where MPI is installed" ON)
option(NINES_PYTHON "Build the Python module, where pybind11 is installed" ${PROJECT_IS_TOP_LEVEL})
option(NINES_FUZZ "Build the fuzz targets (needs clang)" OFF)
option(NINES_DCHECKS "Run the slow assertions, for tests" OFF)
option(NINES_WERROR "Treat warnings as errors, as all presets do" OFF)
option(NINES_PORTABLE "Link all C++ libraries statically; see scripts/release.sh" OFF)

include(scripts/build_resources.cmake)

# The libraries also go into a shared one, nines.hpp, which shows nothing else.
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_CXX_VISIBILITY_PRESET hidden)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)

include(GNUInstallDirs)
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)  # packages need no tests
set(NINES_DATA_FOLDER ${CMAKE_INSTALL_DATAROOTDIR}/nines)  # below the prefix

# What every target of ours is built with. Contraction of a * b + c into one rounding would make
# the trajectory depend on the instruction set.
add_library(nines_flags INTERFACE)
target_compile_options(nines_flags INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wshadow $<$<BOOL:${NINES_WERROR}>:-Werror> -ffp-contract=off
  -ffile-prefix-map=${PROJECT_SOURCE_DIR}/=
  # Where files are compiled together, clang takes a local name for the shadow of another file's.
  $<$<AND:$<CXX_COMPILER_ID:Clang>,$<BOOL:${CMAKE_UNITY_BUILD}>>:-Wno-shadow>)
target_compile_definitions(nines_flags INTERFACE $<$<BOOL:${NINES_DCHECKS}>:NINES_DCHECKS>)
target_include_directories(nines_flags INTERFACE ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/generated)

include(scripts/optimisation.cmake)
include(scripts/dependencies.cmake)
include(scripts/runtime.cmake)

add_subdirectory(engine)
add_subdirectory(models)
add_subdirectory(topologies)
add_subdirectory(studies)
if(NINES_GUI)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets PrintSupport Test)
  if(QT_FEATURE_opengl)  # Charts then needs this without saying so: libqt6opengl6-dev
    find_package(Qt6 6.4 REQUIRED COMPONENTS OpenGLWidgets)
  endif()
  find_package(Qt6 6.4 REQUIRED COMPONENTS Charts)
  find_package(Qt6 6.4 QUIET OPTIONAL_COMPONENTS LinguistTools)
  add_subdirectory(gui)
endif()
if(NINES_TESTS)
  enable_testing()
  find_package(GTest REQUIRED)
  if(CMAKE_CROSSCOMPILING)
    add_subdirectory(tests/cross)
  else()
    add_subdirectory(tests)
  endif()
endif()
if(NINES_FUZZ)
  add_executable(reader_fuzz tests/fuzz/reader_fuzz.cpp)
  set_target_properties(reader_fuzz PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
  target_link_libraries(reader_fuzz PRIVATE nines_topologies)
  target_link_options(reader_fuzz PRIVATE -fsanitize=fuzzer)
endif()
if(PROJECT_IS_TOP_LEVEL)
  install(FILES LICENSE RENAME copyright DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT nines)
  if(NINES_PORTABLE)  # scripts/release.sh writes this file
    install(FILES ${PROJECT_BINARY_DIR}/THIRD-PARTY-LICENSES DESTINATION nines/nines_data
      COMPONENT python)
  endif()
  include(scripts/package.cmake)
endif()
