# Time, chance, events, statistics. Knows nothing of high availability.
add_library(nines_engine STATIC
  base/check.cpp base/cores.cpp base/deadline.cpp
  base/json.cpp
  base/text.cpp
  random/arithmetic.cpp
  random/composed.cpp random/distribution.cpp random/empirical.cpp
  random/lanes.cpp
  random/random.cpp
  random/response.cpp
  random/within.cpp
  contract/builder.cpp contract/held_still.cpp
  contract/state.cpp
  statistics/interval.cpp
  statistics/sketch.cpp
  statistics/spans.cpp
  run/addresses.cpp
  run/blocks.cpp
  run/fluids.cpp
  run/memo.cpp
  run/simulate.cpp
  run/simulate_acts.cpp)
# The loop of all events: else up to 3 % of speed hang on how long the functions before it are.
set_source_files_properties(run/simulate.cpp PROPERTIES COMPILE_OPTIONS "-falign-functions=64")
if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
  target_sources(nines_engine PRIVATE random/lanes_avx2.cpp random/lanes_avx512.cpp)
  set_source_files_properties(random/lanes_avx2.cpp PROPERTIES COMPILE_OPTIONS "-mavx2")
  set_source_files_properties(random/lanes_avx512.cpp PROPERTIES  # GCC bug 105593
    COMPILE_OPTIONS "-mavx512f;-mavx512dq;$<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>")
  set_source_files_properties(random/lanes.cpp PROPERTIES COMPILE_DEFINITIONS NINES_X86_64)
endif()
target_link_libraries(nines_engine PUBLIC nines_flags fmt::fmt Threads::Threads
  PRIVATE ${SLEEF_LIBRARY} TBB::tbb)
target_link_libraries(nines_engine PRIVATE nlohmann_json::nlohmann_json)
target_include_directories(nines_engine SYSTEM PRIVATE ${RANDOM123_INCLUDE})

# The same models as Markov chains. By itself: what only simulates is built without it.
add_library(nines_solver STATIC
  solve/chain.cpp
  solve/combine.cpp
  solve/explore.cpp
  solve/explorer_acts.cpp
  solve/explorer_state.cpp
  solve/interval_laws.cpp
  solve/levels.cpp
  solve/modules.cpp
  solve/phase_type.cpp
  solve/poisson.cpp
  solve/sets.cpp
  solve/steady.cpp
  solve/transient.cpp)
target_link_libraries(nines_solver PUBLIC nines_engine PRIVATE Eigen3::Eigen)
