# Fits the build to the machine: the size of each compiler process, and how many run at once.

# Each file would compile the templates of its headers anew, so the files of a target are compiled
# together, in a third of the time. Names that a file keeps to itself must therefore be unique within
# the target. The preset `develop` compiles each file by itself: one that has changed is there sooner.
option(CMAKE_UNITY_BUILD "Compile the files of a target together" ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 40 CACHE STRING "How many files of a test program at most")

# Sets `result` to the machine's memory in MB, or to a lower limit of a container or a batch job.
function(nines_usable_memory result)
  cmake_host_system_information(RESULT usable_mb QUERY TOTAL_PHYSICAL_MEMORY)
  if(EXISTS /proc/self/cgroup)
    file(STRINGS /proc/self/cgroup cgroups REGEX "^[0-9]+:(memory)?:/")
  endif()
  foreach(cgroup ${cgroups})
    string(REGEX REPLACE "^[0-9]+:(memory)?:" /sys/fs/cgroup/ folder ${cgroup})
    if(cgroup MATCHES "^[0-9]+:memory:")  # cgroup v1
      string(REPLACE /sys/fs/cgroup/ /sys/fs/cgroup/memory folder ${folder})
    endif()
    while(folder MATCHES ^/sys/fs/cgroup)  # the limit of each ancestor applies too
      foreach(file ${folder}/memory.max ${folder}/memory.limit_in_bytes)
        if(EXISTS ${file})
          file(STRINGS ${file} bytes)
          if(bytes LESS ${usable_mb}000000)  # false for "max"
            math(EXPR usable_mb "${bytes} / 1000000")
          endif()
        endif()
      endforeach()
      cmake_path(GET folder PARENT_PATH folder)
    endwhile()
  endforeach()
  set(${result} ${usable_mb} PARENT_SCOPE)
endfunction()

nines_usable_memory(memory_mb)
math(EXPR build_mb "${memory_mb} * 8 / 10")  # leaves a fifth to other programs

# Sets `result` to the memory in MB that one compiler needs for units of this scale.
function(nines_compiler_memory result scale)
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    math(EXPR needed_mb "1000 + 200 * ${scale}")
  else()
    math(EXPR needed_mb "600 + 600 * ${scale}")
  endif()
  set(${result} ${needed_mb} PARENT_SCOPE)
endfunction()

# Sets `result` to the largest scale at which every core has a unit and the memory for it. At
# scale 1, nines has about 30 units; at 5, each library is one.
function(nines_fitting_scale result)
  include(ProcessorCount)
  ProcessorCount(cores)
  set(${result} 1 PARENT_SCOPE)
  if(memory_mb LESS 5000)
    return()
  endif()
  foreach(scale RANGE 2 5)
    nines_compiler_memory(job_mb ${scale})
    math(EXPR needed_mb "${job_mb} * ${cores}")
    math(EXPR most_cores "20 / ${scale}")
    if(needed_mb LESS_EQUAL build_mb AND cores LESS_EQUAL most_cores)
      set(${result} ${scale} PARENT_SCOPE)
    endif()
  endforeach()
endfunction()

nines_fitting_scale(scale)
set(NINES_UNIT_SCALE ${scale} CACHE STRING
  "Compile so many times as much at once: less time, more memory")

# Divides the sources of `target` into equal units of at most `unit_kb` of source text. The callers'
# sizes keep GCC 12 below 1.2 GB at scale 1; tests/bench/build_cost.py measures that.
function(nines_compile_in_units target unit_kb)
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  set(total 0)
  set(midpoints)
  foreach(source ${sources})
    cmake_path(ABSOLUTE_PATH source)
    file(SIZE ${source} size)
    file(STRINGS ${source} heavy REGEX "^#include <(Eigen|CLI|nlohmann|boost/math|boost/graph)/")
    if(heavy)  # these libraries cost as much as so much of our source
      math(EXPR size "${size} + 50000")
    endif()
    math(EXPR midpoint "${total} + ${size} / 2")
    list(APPEND midpoints ${midpoint})
    math(EXPR total "${total} + ${size}")
  endforeach()
  math(EXPR count "${total} / (${unit_kb} * 1000 * ${NINES_UNIT_SCALE}) + 1")
  foreach(source midpoint IN ZIP_LISTS sources midpoints)
    math(EXPR unit "${midpoint} * ${count} / ${total}")
    get_source_file_property(chosen ${source} UNITY_GROUP)
    if(NOT chosen)
      set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
    endif()
  endforeach()
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND NINES_UNIT_SCALE EQUAL 1)
    # By default, GCC lets its heap double between two garbage collections.
    target_compile_options(${target} PRIVATE
      --param=ggc-min-heapsize=600000 --param=ggc-min-expand=25)
  endif()
endfunction()

# Ninja also keeps to its own limit, which follows the number of cores.
if(NOT CMAKE_JOB_POOL_COMPILE)
  nines_compiler_memory(job_mb ${NINES_UNIT_SCALE})
  if(NINES_TESTS AND CMAKE_CXX_COMPILER_ID STREQUAL GNU AND job_mb LESS 3000)
    set(job_mb 3000)
  endif()
  math(EXPR jobs "${build_mb} / ${job_mb}")
  if(jobs LESS 1)
    set(jobs 1)
  endif()
  message(STATUS "${memory_mb} MB of memory: units of scale ${NINES_UNIT_SCALE}, "
    "at most ${jobs} compilers at once")
  set_property(GLOBAL APPEND PROPERTY JOB_POOLS nines_compilers=${jobs})
  set(CMAKE_JOB_POOL_COMPILE nines_compilers)
endif()

if(NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # With huge pages for its heap (glibc 2.35), a compiler takes about a tenth less time.
  set(CMAKE_CXX_COMPILER_LAUNCHER env GLIBC_TUNABLES=glibc.malloc.hugetlb=1)
  # The compiler cache, where it is installed. What it keeps serves every clone: paths count from
  # the root of the source, or of the project that takes nines as a library. Its depend mode
  # would miss in another folder, because unity files hold absolute paths.
  if(NOT DEFINED CCACHE)  # finding it later would compile everything again
    find_program(CCACHE ccache)
  endif()
  if(CCACHE)
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER
      CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 ${CCACHE})
  endif()
endif()
