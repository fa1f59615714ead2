# Time, chance, events, statistics. Knows nothing of high availability.
add_subdirectory(platform)
add_library(nines_engine STATIC
  base/check.cpp base/deadline.cpp
  base/message.cpp
  base/text.cpp base/utf8.cpp
  random/arithmetic.cpp
  random/composed.cpp random/derived.cpp random/distribution.cpp random/empirical.cpp
  random/simd_kernels.cpp
  random/random.cpp
  random/response.cpp
  random/conditional.cpp
  contract/builder.cpp contract/what_if_state.cpp
  contract/state.cpp
  statistics/confidence_interval.cpp
  statistics/quantile_sketch.cpp
  statistics/censored_times.cpp
  run/draw_addresses.cpp
  run/duration_buffers.cpp
  run/fluids.cpp
  run/parallel_tasks.cpp
  run/signal_function_cache.cpp
  run/signal_function_state.cpp
  run/simulator.cpp
  run/simulator_actions.cpp
  run/simulator_fast_path.cpp
  run/simulator_guards.cpp
  run/simulator_invariants.cpp
  run/simulator_periodic.cpp
  run/simulator_setup.cpp
  run/simulator_transitions.cpp
  run/transition_cache.cpp
  run/transition_recorder.cpp)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
  target_sources(nines_engine PRIVATE random/simd_avx2.cpp random/simd_avx512.cpp random/simd_x86.cpp)
  set_source_files_properties(random/simd_avx2.cpp PROPERTIES COMPILE_OPTIONS "-mavx2")
  set_source_files_properties(random/simd_avx512.cpp PROPERTIES
    COMPILE_OPTIONS "-mavx512f;-mavx512dq")
else()
  target_sources(nines_engine PRIVATE random/simd_none.cpp)
endif()
target_link_libraries(nines_engine PUBLIC nines_platform ${NINES_FMT} external::boost Threads::Threads
  nlohmann_json::nlohmann_json PRIVATE external::sleef external::utf8proc)
# The event loop is one unit, so that its calls can be inlined.
file(GLOB event_loop run/*.cpp contract/*.cpp random/arithmetic.cpp random/random.cpp)
set_source_files_properties(${event_loop} PROPERTIES UNITY_GROUP event_loop)
nines_compile_in_units(nines_engine 600)
nines_link_first(nines_engine)

# The same models as Markov chains. By itself: what only simulates is built without it.
add_library(nines_solver STATIC
  solve/chain.cpp
  solve/combine.cpp
  solve/explore.cpp
  solve/explorer_events.cpp
  solve/explorer_state.cpp
  solve/importance.cpp
  solve/interval_distributions.cpp
  solve/fluid_levels.cpp
  solve/loss_cut_sets.cpp
  solve/loss_diagram.cpp
  solve/loss_probability.cpp
  solve/modules.cpp
  solve/phase_type.cpp
  solve/poisson.cpp
  solve/minimal_sets.cpp
  solve/steady_state.cpp
  solve/transient.cpp)
target_link_libraries(nines_solver PUBLIC nines_engine PRIVATE Eigen3::Eigen nines_hot)
nines_compile_in_units(nines_solver 250)
nines_link_first(nines_solver)
