# Tests mirror the layers. Each suite has a label: `ctest -L models`. scripts/test.sh says which run
# optimised and which with sanitizers.
include(GoogleTest)

# The one file that knows where the build lies, so that the compiler cache serves other clones.
add_library(nines_test_paths STATIC paths.cpp)
target_link_libraries(nines_test_paths PUBLIC nines_flags)
set_source_files_properties(paths.cpp PROPERTIES COMPILE_DEFINITIONS
  "NINES_SOURCE_DIRECTORY=\"${PROJECT_SOURCE_DIR}\";NINES_BUILD_DIRECTORY=\"${PROJECT_BINARY_DIR}\"")

# The slow, obvious simulator that the fast one is held to.
add_library(nines_reference STATIC engine/run/reference_simulator.cpp)
target_link_libraries(nines_reference PUBLIC nines_engine)

# COST: long ones begin first, so that no core waits for them at the end, and those that wait for
# servers run beside the longest.
# AT_ONCE: all tests in one process, where each takes no longer than to start one.
function(nines_test name)
  cmake_parse_arguments(ARG "AT_ONCE" "LABEL" "SOURCES;LIBRARIES" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  target_link_libraries(${name} PRIVATE ${ARG_LIBRARIES} nines_test_paths nines_quick GTest::gtest
    GTest::gtest_main)
  if(ARG_AT_ONCE)
    add_test(NAME ${name} COMMAND ${name} --gtest_brief=1)
    set_tests_properties(${name} PROPERTIES LABELS "${ARG_LABEL}" TIMEOUT 900 COST 50)
  else()
    gtest_discover_tests(${name} DISCOVERY_TIMEOUT 60 PROPERTIES LABELS "${ARG_LABEL}" TIMEOUT 900)
  endif()
endfunction()

nines_test(exact_tests LABEL exact SOURCES reference/exact_test.cpp reference/structure_test.cpp
  LIBRARIES nines_studies nlohmann_json::nlohmann_json)
nines_test(agreement_tests LABEL agreement SOURCES agreement/agreement_test.cpp
  LIBRARIES nines_studies)
nines_test(reference_tests LABEL reference SOURCES reference/cases_test.cpp
    reference/failover_test.cpp
  reference/measured_test.cpp
  LIBRARIES nines_studies nlohmann_json::nlohmann_json)

# Every figure of the library and of generated topologies, and what whole commands print, beside what was
# recorded.
add_test(NAME snapshots.results COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/snapshots/results.py $<TARGET_FILE:nines>)
add_test(NAME snapshots.commands COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/snapshots/commands.py $<TARGET_FILE:nines>)
add_test(NAME equivalent_inputs COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/snapshots/equivalent_inputs.py $<TARGET_FILE:nines>)
set_tests_properties(snapshots.results snapshots.commands equivalent_inputs
  PROPERTIES LABELS reference TIMEOUT 600 COST 90)
set_tests_properties(snapshots.results equivalent_inputs PROPERTIES PROCESSORS 2)
if(NINES_GUI)  # some of its scripts drive the window
  add_test(NAME snapshots.generated_inputs COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/snapshots/generated_inputs.py $<TARGET_FILE:nines>)
  set_tests_properties(snapshots.generated_inputs
    PROPERTIES LABELS reference TIMEOUT 900 COST 300 PROCESSORS 2)
endif()
add_test(NAME snapshots.failure_report
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/snapshots/failure_report_test.py $<TARGET_FILE:nines>)
add_test(NAME mutation.patches_apply
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/mutation/mutation_test.py --check)
set_tests_properties(snapshots.failure_report mutation.patches_apply
  PROPERTIES LABELS reference TIMEOUT 120)
# Confidence intervals of generated topologies, against the exact solver.
foreach(grammar mechanisms combinations)
  add_test(NAME coverage.${grammar} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/coverage/coverage.py
    $<TARGET_FILE:nines> ${CMAKE_CURRENT_SOURCE_DIR}/coverage/${grammar}.rules)
  set_tests_properties(coverage.${grammar} PROPERTIES LABELS reference TIMEOUT 3600 COST 90
    PROCESSORS 2)
endforeach()
# Chooses the recorded topologies.
add_executable(nines_choose snapshots/choose.cpp)
target_link_libraries(nines_choose PRIVATE nines_studies nines_quick)

add_executable(nines_agreement agreement/agreement_table.cpp)
target_link_libraries(nines_agreement PRIVATE nines_studies nines_quick)

add_executable(nines_measured reference/measured_table.cpp)
target_link_libraries(nines_measured PRIVATE nines_studies nines_test_paths nines_quick)

if(NINES_BENCHMARKS)
  find_package(benchmark REQUIRED)
  add_executable(nines_bench bench/bench.cpp bench/growth_bench.cpp bench/harness.cpp
    bench/peers_bench.cpp bench/rare_bench.cpp)
  target_link_libraries(nines_bench PRIVATE nines_studies nines_test_paths benchmark::benchmark)
  add_executable(nines_study_bench bench/study_bench.cpp)
  target_link_libraries(nines_study_bench PRIVATE nines_studies nines_test_paths)
  # Short, so that it cannot rot.
  add_test(NAME bench_runs COMMAND nines_bench --benchmark_min_time=0.001
    "--benchmark_filter=small_1_year|simpy|pair_loop|kind/quorum|/12$|/30$")
  set_tests_properties(bench_runs PROPERTIES LABELS bench)
endif()

nines_test(engine_tests LABEL engine
  SOURCES engine/run/event_queue_test.cpp engine/random/random_test.cpp
    engine/contract/builder_test.cpp engine/contract/signal_functions_test.cpp
    engine/contract/failure_modes_test.cpp engine/contract/fluid_levels_test.cpp
    engine/contract/full_model_test.cpp engine/contract/reactions_test.cpp
    engine/base/cores_test.cpp engine/run/fluids_test.cpp engine/run/transition_cache_test.cpp
    engine/base/stable_sort_test.cpp engine/run/guarded_gates_test.cpp
    engine/statistics/statistics_test.cpp
  LIBRARIES nines_solver nines_reference)
# Long in an optimised build, and far too long with sanitizers, which see `nines solve`.
nines_test(solver_tests LABEL solver SOURCES engine/solve/explore_test.cpp
    engine/solve/published_chains_test.cpp engine/solve/solve_test.cpp
  LIBRARIES nines_solver)
# The first block of C++ of a page of the manual, as a file of that name.
function(code_of_page page file)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/${page})
  file(READ ${PROJECT_SOURCE_DIR}/docs/${page} text)
  string(REGEX MATCH "```cpp\n(//[^`]*)```" block "${text}")
  file(CONFIGURE OUTPUT ${file} CONTENT "${CMAKE_MATCH_1}" @ONLY)
endfunction()
code_of_page(internals/add-a-measure.md all_up.cpp)
code_of_page(internals/add-a-mechanism.md all_of.cpp)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS models/*_test.cpp)
nines_test(models_tests LABEL models
  SOURCES ${sources} manual/code_test.cpp ${CMAKE_CURRENT_BINARY_DIR}/all_up.cpp
    ${CMAKE_CURRENT_BINARY_DIR}/all_of.cpp
  LIBRARIES nines_studies nines_reference)
# A false alarm of g++ 12 inside fmt's buffers (GCC bug 105329).
foreach(name models_tests agreement_tests)
  target_compile_options(${name} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow>)
endforeach()
nines_test(blocks_tests LABEL engine SOURCES engine/run/blocks_test.cpp LIBRARIES nines_engine)
file(GLOB sources CONFIGURE_DEPENDS topologies/importing/*_test.cpp topologies/language/*_test.cpp
  topologies/loading/*_test.cpp topologies/reading/*_test.cpp topologies/structure/*_test.cpp)
nines_test(topologies_tests AT_ONCE LABEL topologies SOURCES ${sources} apply_hint.cpp
  LIBRARIES nines_import)
# Imported configurations that are simulated, and the commands that take them.
file(GLOB sources CONFIGURE_DEPENDS studies/review/*_test.cpp)
nines_test(review_tests LABEL reference SOURCES ${sources} LIBRARIES nines_report)
add_dependencies(review_tests nines)
nines_test(source_layout_tests LABEL tidy SOURCES source_layout_test.cpp)
nines_test(estimate_tests LABEL experiments SOURCES studies/estimate/rate_basis_test.cpp
    studies/run/compare_test.cpp studies/rare_events/designs_test.cpp
    studies/rare_events/mechanisms_test.cpp studies/rare_events/rare_events_test.cpp
    studies/estimate/campaign_test.cpp studies/fit/table_test.cpp studies/fit/fit_test.cpp
    studies/estimate/robustness_test.cpp studies/run/shared_blocks_test.cpp
    studies/uncertainty/input_sampler_test.cpp studies/rare_events/many_shards_test.cpp
    studies/rare_events/random_sources_test.cpp studies/rare_events/rare_causes_test.cpp
    studies/estimate/undersampled_test.cpp studies/run/stopping_test.cpp
    studies/estimate/decision_support_test.cpp studies/estimate/cost_estimates_test.cpp
  LIBRARIES nines_cli nines_library nines_reference)
add_dependencies(estimate_tests nines)
nines_test(study_tests LABEL studies
  SOURCES studies/study/bad_study_test.cpp studies/plan/plan_load_test.cpp
    studies/plan/plan_test.cpp
    studies/playback/playback_test.cpp studies/study/store_test.cpp apply_hint.cpp
  LIBRARIES nines_studies SQLite::SQLite3)
# MPI is optional, so also compile the code that a build without it uses.
add_library(nines_without_mpi OBJECT ../studies/study/runner_mpi.cpp)
target_link_libraries(nines_without_mpi PRIVATE nines_studies)
add_dependencies(study_tests nines_without_mpi)
file(GLOB sources CONFIGURE_DEPENDS studies/purchase/*_test.cpp)
nines_test(purchase_tests LABEL reference
  SOURCES ${sources} studies/plan/plan_command_test.cpp LIBRARIES nines_cli)
nines_test(lesson_tests AT_ONCE LABEL reference
  SOURCES studies/lesson/lesson_test.cpp reference/textbook_test.cpp LIBRARIES nines_cli)
nines_test(verdict_tests LABEL reference SOURCES studies/report/consistency_test.cpp
    studies/report/verdicts_test.cpp
  LIBRARIES nines_cli nlohmann_json::nlohmann_json)
add_dependencies(verdict_tests nines)
add_dependencies(lesson_tests nines)
add_dependencies(purchase_tests nines)
# Whole programs, killed and started again: with sanitizers they are killed before they begin.
nines_test(survival_tests LABEL survival
  SOURCES studies/study/resume_test.cpp studies/study/end_to_end_test.cpp
  LIBRARIES nines_studies SQLite::SQLite3)
add_dependencies(survival_tests nines)
# A Slurm of one machine, where its daemons are installed and may run.
add_test(NAME slurm COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/slurm/slurm_test.sh $<TARGET_FILE:nines>
  ${PROJECT_SOURCE_DIR}/docs/guides/slurm ${CMAKE_CURRENT_SOURCE_DIR}/studies/files/kill.yaml)
set_tests_properties(slurm PROPERTIES LABELS slurm SKIP_RETURN_CODE 77 TIMEOUT 300 COST 200)
# A HAProxy of its own, beside what `nines import` makes of the same files.
add_test(NAME haproxy COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/reference/haproxy_test.py
  $<TARGET_FILE:nines>)
set_tests_properties(haproxy PROPERTIES LABELS reference TIMEOUT 300 COST 200)
# What the scripts do on a machine that installs updates.
add_test(NAME packages COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install/packages_test.sh
  ${PROJECT_SOURCE_DIR})
set_tests_properties(packages PROPERTIES LABELS install TIMEOUT 60)
# What is installed, without its source.
add_test(NAME install COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install/install_test.sh
  ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR})
set_tests_properties(install PROPERTIES LABELS install TIMEOUT 900 COST 100)
# The page about notebooks, with pandas and R, and the Python module.
if(TARGET nines_python)
  add_test(NAME notebooks COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/manual/notebooks_test.py
    ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR})
  set_tests_properties(notebooks PROPERTIES LABELS install TIMEOUT 600 COST 50)
endif()

add_test(NAME fit_against_r COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/reference/fit_test.py
  $<TARGET_FILE:nines>)
set_tests_properties(fit_against_r PROPERTIES LABELS install TIMEOUT 300)

# Every command that the manual shows.
add_test(NAME manual COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/manual/commands_test.py
  ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/studies ${PROJECT_BINARY_DIR}/gui)
set_tests_properties(manual PROPERTIES LABELS install TIMEOUT 900 COST 100)
add_test(NAME workflow COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/manual/workflow_test.py
  ${PROJECT_SOURCE_DIR} $<TARGET_FILE:nines>)
set_tests_properties(workflow PROPERTIES LABELS install TIMEOUT 120)
nines_test(cli_tests LABEL cli SOURCES studies/cli/cli_test.cpp studies/cli/partial_results_test.cpp
  studies/cli/library_test.cpp
  LIBRARIES fmt::fmt nlohmann_json::nlohmann_json)
add_dependencies(cli_tests nines)
nines_test(coverage_tests LABEL long SOURCES studies/estimate/coverage_test.cpp LIBRARIES
    nines_studies)

if(NINES_GUI)
  file(GLOB sources CONFIGURE_DEPENDS gui/editing/*_test.cpp topologies/layout/*_test.cpp)
  nines_test(editing_tests AT_ONCE LABEL gui SOURCES ${sources} LIBRARIES nines_editing)
  add_library(nines_driver STATIC gui/driver.cpp gui/screens.cpp)
  target_link_libraries(nines_driver PUBLIC nines_gui nines_quick Qt6::Test GTest::gtest)
  # The window for the scripts of snapshots/generated_inputs.py.
  add_executable(nines_driven gui/driver_main.cpp)
  target_link_libraries(nines_driven PRIVATE nines_driver)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS gui/*_test.cpp)
  list(FILTER sources EXCLUDE REGEX "/gui/(editing/[^/]*|charts/report_test\\.cpp)$")
  add_executable(gui_tests gui/main.cpp ${sources})
  target_link_libraries(gui_tests PRIVATE nines_driver nines_test_paths nlohmann_json::nlohmann_json)
  add_dependencies(gui_tests nines nines-gui nines-figures)
  # One process for each file of tests: a window takes longer to start than most of them to run.
  foreach(name CanvasEditing SimulationRun InteractivePlayback LessonUi Robustness Formatting
      ChartOutput GuiCommandLine Korean ClassroomDisplay WindowSnapshot Rendering
      DesignReview PurchasePlanning Keyboard FileOnDisk DesignPage FindingRemedies KeyFigures
      LessonCitations LibraryUi PurchaseOptions PurchaseWalkthrough ReplicationDrawing ResultCharts
      PropertyEditing ConfigurationImport ConfigurationReview)
    add_test(NAME gui.${name} COMMAND gui_tests --gtest_filter=${name}.*)
    set_tests_properties(gui.${name} PROPERTIES LABELS gui TIMEOUT 900 COST 50
      ENVIRONMENT "QT_QPA_PLATFORM=offscreen" FAIL_REGULAR_EXPRESSION "Running 0 tests")
  endforeach()
  add_test(NAME gui.UnderX COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/gui/under_x.sh $<TARGET_FILE:gui_tests>
    --gtest_filter=CanvasEditing.*:InteractivePlayback.*:Robustness.SwitchesToTheDarkThemeAndBack
    --gtest_brief=1)
  set_tests_properties(gui.UnderX PROPERTIES LABELS "gui;clock" TIMEOUT 900 COST 200)
  # These play in true time or simulate much, so not with sanitizers.
  set_tests_properties(gui.SimulationRun gui.Rendering gui.DesignReview gui.PurchasePlanning
    gui.LessonUi gui.LessonCitations gui.PurchaseWalkthrough gui.KeyFigures gui.FindingRemedies
    gui.ConfigurationReview
    PROPERTIES LABELS "gui;clock" COST 100)

  nines_test(report_tests LABEL reports SOURCES gui/charts/report_test.cpp)
  add_dependencies(report_tests nines nines-figures)

  if(NINES_BENCHMARKS)
    add_executable(nines_gui_bench bench/gui_bench.cpp)
    target_link_libraries(nines_gui_bench PRIVATE nines_gui Qt6::Test)
    add_test(NAME gui_bench_runs COMMAND nines_gui_bench 5)
    set_tests_properties(gui_bench_runs PROPERTIES LABELS bench
      ENVIRONMENT "QT_QPA_PLATFORM=offscreen")
  endif()
  # Takes the pictures of the documentation: see docs/pictures/shots.sh.
  add_executable(nines_screenshots gui/screenshots.cpp)
  target_link_libraries(nines_screenshots PRIVATE nines_driver)
endif()
