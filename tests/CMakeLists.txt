# Tests mirror the layers. Each has the label of its suite, as in `ctest -L models`. The quick tests
# are those without one of the labels slow, clock, package, software, release, systems and long; see README.md.
include(GoogleTest)
# The compiler collects its garbage less often: 5 % less time for 250 MB more.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1000000>)

# The one file that knows where the build lies, so that the compiler cache serves other clones.
add_library(nines_test_paths STATIC support/paths.cpp)
target_link_libraries(nines_test_paths PUBLIC nines_flags PRIVATE nines_cold)
set_source_files_properties(support/paths.cpp PROPERTIES COMPILE_DEFINITIONS
  "NINES_SOURCE_DIRECTORY=\"${PROJECT_SOURCE_DIR}\";NINES_BUILD_DIRECTORY=\"${PROJECT_BINARY_DIR}\"")

# The slow, obvious simulator that the fast one is held to.
add_library(nines_reference STATIC engine/run/reference_simulator.cpp)
target_link_libraries(nines_reference PUBLIC nines_engine PRIVATE nines_hot)

# Every test file must be taken by a test program or by a test; the end of this file checks that.
file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}
  *_test.cpp *_test.py *_test.sh)
set_property(DIRECTORY PROPERTY untaken_tests ${files})
# Sets `result` to the test files below these paths, without "_test.cpp", that are not yet taken.
function(take_tests result)
  list(JOIN ARGN "|" paths)
  set(pattern "^(${paths})(/.*)?_test\\.cpp$")
  get_property(taken DIRECTORY PROPERTY untaken_tests)
  set(left ${taken})
  list(FILTER taken INCLUDE REGEX "${pattern}")
  list(FILTER left EXCLUDE REGEX "${pattern}")
  set_property(DIRECTORY PROPERTY untaken_tests ${left})
  set(${result} ${taken} PARENT_SCOPE)
endfunction()
function(script_test name script)
  add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
  get_property(left DIRECTORY PROPERTY untaken_tests)
  list(REMOVE_ITEM left ${script})
  set_property(DIRECTORY PROPERTY untaken_tests ${left})
endfunction()
function(add_label label)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS ${label})
endfunction()

# What scripts/test.sh builds: for the quick tests, for --full, for --long, and with sanitizers.
add_custom_target(quick_tests)
add_custom_target(extra_tests)
add_dependencies(extra_tests quick_tests nines_library nines_generated_files)
add_custom_target(long_tests)
add_dependencies(long_tests extra_tests)
add_custom_target(sanitized_tests)

# TESTS: paths for `take_tests`. SOURCES: other files.
# A test whose name begins with SLOW_, CLOCK_ or SOFTWARE_ also gets that label.
# COST: long ones begin first, so that no core waits for them at the end, and those that wait for
# servers run beside the longest.
# AT_ONCE: all tests in one process, where each takes no longer than to start one.
# OPTIMISED: the tests' own code takes most of their time.
function(nines_test name)
  cmake_parse_arguments(ARG "AT_ONCE;OPTIMISED" "LABEL" "TESTS;SOURCES;LIBRARIES" ${ARGN})
  take_tests(tests ${ARG_TESTS})
  add_executable(${name} ${tests} ${ARG_SOURCES})
  if(ARG_LABEL MATCHES "engine|topologies")
    add_dependencies(sanitized_tests ${name})
  endif()
  if(ARG_LABEL STREQUAL long)
    add_dependencies(long_tests ${name})
  else()
    add_dependencies(quick_tests ${name})
  endif()
  target_link_libraries(${name} PRIVATE ${ARG_LIBRARIES} nines_test_paths
    $<IF:$<BOOL:${ARG_OPTIMISED}>,nines_warm,nines_cold> GTest::gtest GTest::gtest_main)
  if(ARG_AT_ONCE)
    add_test(NAME ${name} COMMAND ${name} --gtest_brief=1)
    set_tests_properties(${name} PROPERTIES LABELS "${ARG_LABEL}" COST 50)
  else()
    gtest_discover_tests(${name} DISCOVERY_TIMEOUT 600 TEST_FILTER "-*.SLOW_*:*.CLOCK_*:*.SOFTWARE_*"
      PROPERTIES LABELS ${ARG_LABEL})
    foreach(label slow clock software)
      string(TOUPPER ${label} prefix)
      # These properties cannot hold a list, but `ctest -L` finds a part of a label.
      gtest_discover_tests(${name} DISCOVERY_TIMEOUT 600 TEST_FILTER "*.${prefix}_*"
        PROPERTIES LABELS ${ARG_LABEL}-${label})
    endforeach()
  endif()
endfunction()

nines_test(exact_tests LABEL exact TESTS reference/exact reference/structure
  LIBRARIES nines_studies)
nines_test(agreement_tests LABEL agreement TESTS agreement LIBRARIES nines_studies)
nines_test(lesson_tests AT_ONCE LABEL reference TESTS studies/teaching/lesson reference/textbook
  LIBRARIES nines_cli)
nines_test(reference_tests LABEL reference TESTS reference
  LIBRARIES nines_studies)

# Every figure of the library and of generated topologies, and what whole commands print, beside what was
# recorded.
script_test(snapshots.results snapshots/results.py $<TARGET_FILE:nines> --part sample)
script_test(snapshots.results_rest snapshots/results.py $<TARGET_FILE:nines> --part rest)
script_test(snapshots.commands snapshots/commands.py $<TARGET_FILE:nines>)
script_test(equivalent_inputs snapshots/equivalent_inputs.py $<TARGET_FILE:nines>)
script_test(reserved_words studies/report/reserved_words_test.py $<TARGET_FILE:nines>)
set_tests_properties(snapshots.results snapshots.results_rest snapshots.commands equivalent_inputs
  PROPERTIES LABELS reference COST 90)
set_tests_properties(snapshots.results snapshots.results_rest equivalent_inputs
  PROPERTIES PROCESSORS 2)
add_label(slow snapshots.results_rest snapshots.commands equivalent_inputs reserved_words)
if(NINES_GUI)  # some of its scripts drive the window
  script_test(generated_inputs snapshots/generated_inputs.py $<TARGET_FILE:nines>)
  set_tests_properties(generated_inputs PROPERTIES LABELS "reference;slow" COST 300 PROCESSORS 2)
endif()
script_test(snapshots.failure_report snapshots/failure_report_test.py $<TARGET_FILE:nines>)
script_test(korean_catalogue studies/report/format/korean_catalogue_test.py)
set_tests_properties(snapshots.failure_report korean_catalogue PROPERTIES LABELS reference)
# Confidence intervals of generated topologies, against the exact solver.
file(GLOB grammars CONFIGURE_DEPENDS coverage/*.rules)
foreach(grammar ${grammars})
  cmake_path(GET grammar STEM name)
  script_test(coverage.${name} coverage/coverage.py $<TARGET_FILE:nines> ${grammar})
  set_tests_properties(coverage.${name} PROPERTIES LABELS "coverage;slow" COST 90
    PROCESSORS 2)
endforeach()
script_test(coverage.regression_check coverage/regression_check_test.py $<TARGET_FILE:nines>)
script_test(coverage.large_models coverage/large_models_test.py $<TARGET_FILE:nines>)
script_test(coverage.coupled_models coverage/coupled_models_test.py $<TARGET_FILE:nines>)
script_test(coverage.library_precision coverage/library_precision_test.py $<TARGET_FILE:nines>)
script_test(coverage.incidents coverage/incidents_test.py $<TARGET_FILE:nines>)
script_test(coverage.last_copy coverage/last_copy_test.py $<TARGET_FILE:nines>)
set_tests_properties(coverage.regression_check coverage.library_precision coverage.large_models
  coverage.coupled_models coverage.incidents coverage.last_copy
  PROPERTIES LABELS "coverage;slow" COST 90 PROCESSORS 2)
# Chooses the recorded topologies.
add_executable(nines_choose snapshots/choose.cpp)
target_link_libraries(nines_choose PRIVATE nines_studies nines_cold)

# The default run of topologies that use the whole language.
add_executable(nines_generate models/generated/generate.cpp)
target_link_libraries(nines_generate PRIVATE nines_studies nines_test_paths nines_cold GTest::gtest)
add_dependencies(long_tests nines_generate)
script_test(default_runs models/generated/default_run_test.py $<TARGET_FILE:nines>
  $<TARGET_FILE:nines_generate>)
set_tests_properties(default_runs PROPERTIES LABELS slow COST 90 PROCESSORS 2)

add_executable(nines_agreement agreement/agreement_table.cpp)
target_link_libraries(nines_agreement PRIVATE nines_studies nines_cold)

add_executable(nines_measured reference/measured_table.cpp)
target_link_libraries(nines_measured PRIVATE nines_studies nines_test_paths nines_cold)

if(NINES_BENCHMARKS)
  find_package(benchmark REQUIRED)
  add_executable(nines_bench bench/bench.cpp bench/growth_bench.cpp bench/harness.cpp
    bench/peers_bench.cpp bench/rare_bench.cpp)
  target_link_libraries(nines_bench PRIVATE nines_studies nines_test_paths benchmark::benchmark)
  add_executable(nines_study_bench bench/study_bench.cpp)
  target_link_libraries(nines_study_bench PRIVATE nines_studies nines_test_paths)
  execute_process(COMMAND /usr/bin/python3 -c "import simpy" RESULT_VARIABLE no_simpy ERROR_QUIET)
  if(no_simpy)  # Debian 13 has only SimPy 2
    message(STATUS "SimPy 3 is not installed: the tests leave out the benchmarks beside it")
  else()
    set(beside_simpy "beside/.*simpy|")
  endif()
  # Short, so that it cannot rot.
  add_test(NAME bench_runs COMMAND nines_bench --benchmark_min_time=0.001
    "--benchmark_filter=small_1_year|${beside_simpy}pair_loop|kind/quorum|/12$|/30$")
  add_dependencies(long_tests nines_bench)
  set_tests_properties(bench_runs PROPERTIES LABELS software)
endif()

# Long in an optimised build, and far too long with sanitizers, which see `nines solve`.
nines_test(solver_tests OPTIMISED LABEL solver TESTS engine/solve LIBRARIES nines_solver)
nines_test(thread_tests LABEL engine TESTS engine/run/parallel_tasks LIBRARIES nines_engine)
nines_test(engine_tests LABEL engine TESTS engine LIBRARIES nines_solver nines_reference)
nines_test(pool_tests OPTIMISED LABEL models TESTS models/policies/generated_pools
  LIBRARIES nines_studies)
nines_test(models_tests LABEL models TESTS models manual
  SOURCES manual/all_up.cpp manual/all_of.cpp
  LIBRARIES nines_studies nines_reference)
nines_test(editing_tests AT_ONCE LABEL gui
  TESTS topologies/editing/text topologies/editing/operations topologies/layout
  LIBRARIES nines_editing)
# Lets reworded_test.cpp replace the English text of every message.
target_link_options(editing_tests PRIVATE LINKER:--wrap=_ZNK5nines7Message7englishB5cxx11Ev)
nines_test(topologies_tests AT_ONCE LABEL topologies TESTS topologies SOURCES support/apply_hint.cpp
  LIBRARIES nines_import)
# Imported configurations that are simulated, and the commands that take them.
nines_test(review_tests LABEL reference TESTS studies/planning/review LIBRARIES nines_report)
add_dependencies(review_tests nines)
nines_test(source_layout_tests LABEL tidy TESTS source_layout)
nines_test(coverage_tests LABEL long TESTS studies/simulation/estimate/coverage
  studies/simulation/run/large_model_coverage LIBRARIES nines_studies)
nines_test(estimate_tests LABEL experiments TESTS studies/simulation/estimate studies/records
  studies/simulation/rare_events studies/simulation/run studies/simulation/uncertainty
  LIBRARIES nines_cli nines_library nines_reference)
add_dependencies(estimate_tests nines)
nines_test(purchase_tests LABEL reference TESTS studies/planning/purchase
  studies/planning/plan/plan_command studies/report/purchase studies/report/run/run_report
  LIBRARIES nines_cli)
# Whole programs, killed and started again: with sanitizers they are killed before they begin.
nines_test(survival_tests LABEL survival TESTS studies/sweeps/resume studies/sweeps/end_to_end
  studies/sweeps/store_identity
  LIBRARIES nines_studies external::sqlite)
nines_test(study_tests LABEL studies TESTS studies/sweeps studies/planning/plan
  studies/teaching/playback SOURCES support/apply_hint.cpp LIBRARIES nines_studies external::sqlite)
script_test(lesson_figures studies/teaching/lesson/figures_test.py $<TARGET_FILE:nines>)
set_tests_properties(lesson_figures PROPERTIES LABELS reference)
script_test(design_table studies/sweeps/design_table_test.py $<TARGET_FILE:nines>)
script_test(released_stores studies/sweeps/released_stores_test.py $<TARGET_FILE:nines>
  ${CMAKE_CURRENT_SOURCE_DIR}/studies/files/released)
set_tests_properties(design_table released_stores PROPERTIES LABELS survival)
script_test(output_files studies/interfaces/cli/output_files_test.py $<TARGET_FILE:nines>)
set_tests_properties(output_files PROPERTIES LABELS cli)
foreach(suite Plan Outputs Steps Optimum Review)
  script_test(search.${suite} studies/planning/search/search_test.py $<TARGET_FILE:nines> ${suite})
  set_tests_properties(search.${suite} PROPERTIES LABELS search COST 50)
endforeach()
foreach(suite Rules Orders)
  script_test(search.${suite} studies/planning/search/sizing_test.py $<TARGET_FILE:nines> ${suite})
  set_tests_properties(search.${suite} PROPERTIES LABELS search COST 50)
endforeach()
foreach(suite Stages Margins)
  script_test(search.${suite} studies/planning/search/stages_test.py $<TARGET_FILE:nines> ${suite})
  set_tests_properties(search.${suite} PROPERTIES LABELS search COST 50)
endforeach()
foreach(suite Run Losses Compare Plan Examples)
  script_test(check.${suite} studies/simulation/assessment/check_test.py $<TARGET_FILE:nines> ${suite})
  set_tests_properties(check.${suite} PROPERTIES LABELS cli)
endforeach()
script_test(downtime.felt studies/simulation/estimate/felt_downtime_test.py $<TARGET_FILE:nines>)
script_test(storage studies/simulation/estimate/storage_test.py $<TARGET_FILE:nines>)
script_test(downtime.even_load studies/simulation/estimate/even_load_test.py $<TARGET_FILE:nines> 200)
script_test(downtime.lifetime studies/simulation/estimate/lifetime_test.py $<TARGET_FILE:nines> 100)
script_test(downtime.causes studies/simulation/estimate/cause_minutes_test.py $<TARGET_FILE:nines> 100)
script_test(one_driver studies/simulation/run/same_figures_test.py $<TARGET_FILE:nines>)
add_label(slow one_driver downtime.even_load downtime.lifetime downtime.causes)
add_label(slow check.Examples search.Plan search.Outputs search.Steps search.Optimum)
# MPI is optional, so also compile the code that a build without it uses.
add_library(nines_without_mpi OBJECT ../studies/sweeps/mpi_session.cpp)
target_link_libraries(nines_without_mpi PRIVATE nines_studies nines_cold)
add_dependencies(study_tests nines_without_mpi)
nines_test(report_tests LABEL reports TESTS studies/report/study/study_report)
add_dependencies(report_tests nines)
nines_test(verdict_tests LABEL reference TESTS studies/report studies/simulation/assessment
  LIBRARIES nines_cli)
add_dependencies(verdict_tests nines)
add_dependencies(lesson_tests nines)
add_dependencies(purchase_tests nines)
add_dependencies(survival_tests nines)
# A Slurm of one machine, where its daemons are installed and may run.
script_test(slurm slurm/slurm_test.sh $<TARGET_FILE:nines>
  ${PROJECT_SOURCE_DIR}/docs/guides/slurm ${CMAKE_CURRENT_SOURCE_DIR}/studies/files/kill.yaml)
set_tests_properties(slurm PROPERTIES LABELS software SKIP_RETURN_CODE 77 COST 200)
# A HAProxy of its own, beside what `nines import` makes of the same files.
script_test(haproxy reference/haproxy_test.py
  $<TARGET_FILE:nines>)
set_tests_properties(haproxy PROPERTIES LABELS software COST 200)
# Lost writes, against a program that follows each write, and against Redis and PostgreSQL.
script_test(every_write reference/every_write_test.py $<TARGET_FILE:nines>)
set_tests_properties(every_write PROPERTIES LABELS "reference;slow")
script_test(real_servers reference/real_data_loss_test.py $<TARGET_FILE:nines>)
set_tests_properties(real_servers PROPERTIES LABELS "software;long")
script_test(real_patroni reference/real_patroni_test.py $<TARGET_FILE:nines>)
set_tests_properties(real_patroni PROPERTIES LABELS "software;long")
script_test(real_ceph_placement reference/ceph_placement_test.py $<TARGET_FILE:nines>)
set_tests_properties(real_ceph_placement PROPERTIES LABELS "software;long")
script_test(real_storage reference/real_storage_test.py $<TARGET_FILE:nines>)
set_tests_properties(real_storage PROPERTIES LABELS "software;long")
script_test(real_prometheus reference/real_prometheus_test.py $<TARGET_FILE:nines>)
set_tests_properties(real_prometheus PROPERTIES LABELS "software;long")
script_test(block_diagrams reference/block_diagrams_test.py $<TARGET_FILE:nines>)
script_test(everyday_questions studies/report/everyday_questions_test.py $<TARGET_FILE:nines>)
set_tests_properties(block_diagrams everyday_questions PROPERTIES LABELS reference)
script_test(history studies/records/history_test.py $<TARGET_FILE:nines>)
set_tests_properties(history PROPERTIES LABELS experiments)
# What the scripts do on a machine that installs updates.
script_test(packages install/packages_test.sh
  ${PROJECT_SOURCE_DIR})
script_test(run_script install/run_script_test.sh ${PROJECT_SOURCE_DIR})
script_test(manual_pages manual/pages_test.py)
set_tests_properties(packages run_script manual_pages PROPERTIES LABELS install)
# The files that scripts/release.sh has built.
script_test(release install/release_test.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE:nines>)
set_tests_properties(release PROPERTIES LABELS release)
script_test(systems cross/systems_test.py ${PROJECT_SOURCE_DIR} $<TARGET_FILE:nines>)
script_test(wine cross/wine_test.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE:nines>)
set_tests_properties(systems wine PROPERTIES LABELS systems)
# What is installed, without its source.
script_test(install install/install_test.sh
  ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR})
set_tests_properties(install PROPERTIES LABELS "install;package" COST 100)
# The page about notebooks, with pandas and R, and the Python module.
if(TARGET nines_python)
  script_test(notebooks manual/notebooks_test.py
    ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR})
  script_test(python_module manual/python_module_test.py ${PROJECT_BINARY_DIR})
  set_tests_properties(notebooks PROPERTIES LABELS software COST 50)
  set_tests_properties(python_module PROPERTIES LABELS install COST 50)
  script_test(sobol manual/sobol_test.py ${PROJECT_BINARY_DIR})
  set_tests_properties(sobol PROPERTIES LABELS "software;long")
  add_dependencies(quick_tests nines_python)
endif()

script_test(fit_against_r reference/fit_test.py
  $<TARGET_FILE:nines>)
set_tests_properties(fit_against_r PROPERTIES LABELS software)

# Every command that the manual shows.
script_test(manual manual/commands_test.py
  ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/studies ${PROJECT_BINARY_DIR}/gui)
set_tests_properties(manual PROPERTIES LABELS "install;slow" COST 100)
script_test(workflow manual/workflow_test.py
  ${PROJECT_SOURCE_DIR} $<TARGET_FILE:nines>)
set_tests_properties(workflow PROPERTIES LABELS "install;slow")
nines_test(cli_tests LABEL cli TESTS studies/interfaces/cli LIBRARIES fmt::fmt nlohmann_json::nlohmann_json)
add_dependencies(cli_tests nines)

if(NINES_GUI)
  add_library(nines_driver STATIC gui/driver.cpp gui/screens.cpp)
  target_link_libraries(nines_driver PUBLIC nines_gui nines_cold nines_test_paths Qt6::Test
    GTest::gtest)
  # The window for the scripts of snapshots/generated_inputs.py.
  add_executable(nines_driven gui/driver_main.cpp)
  target_link_libraries(nines_driven PRIVATE nines_driver)
  add_executable(nines_gui_models gui/models_main.cpp)
  target_link_libraries(nines_gui_models PRIVATE nines_driver)
  add_dependencies(long_tests nines_gui_models)
  if(TARGET nines_python)
    script_test(commands_agree coverage/commands_agree_test.py ${PROJECT_BINARY_DIR})
    set_tests_properties(commands_agree PROPERTIES LABELS "coverage;slow" COST 90)
    foreach(suite Right Equal)
      script_test(verdicts.${suite} coverage/verdicts_test.py ${PROJECT_BINARY_DIR} ${suite})
      set_tests_properties(verdicts.${suite} PROPERTIES LABELS "coverage;slow" COST 90)
    endforeach()
  endif()
  take_tests(sources gui)
  add_executable(gui_tests gui/main.cpp ${sources})
  target_link_libraries(gui_tests PRIVATE nines_driver nines_test_paths)
  add_dependencies(gui_tests nines nines-gui)
  add_dependencies(quick_tests gui_tests)
  add_dependencies(long_tests nines_driven)
  # One process for each suite: a window takes longer to start than most tests to run.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources})
  foreach(source ${sources})
    file(READ ${source} text)
    string(REGEX MATCHALL "\nTEST(_F|_P)?\\([A-Za-z0-9]+" found "${text}")
    list(APPEND suites ${found})
  endforeach()
  list(TRANSFORM suites REPLACE ".*\\(" "")
  list(REMOVE_DUPLICATES suites)
  foreach(name ${suites})
    add_test(NAME gui.${name} COMMAND gui_tests --gtest_filter=${name}.*)
    set_tests_properties(gui.${name} PROPERTIES LABELS gui COST 50
      ENVIRONMENT "QT_QPA_PLATFORM=offscreen" FAIL_REGULAR_EXPRESSION "Running 0 tests")
  endforeach()
  script_test(gui.UnderX gui/under_x.sh $<TARGET_FILE:gui_tests>
    --gtest_filter=CanvasEditing.*:BreakingThings.*:Robustness.SwitchesToTheDarkThemeAndBack
    --gtest_brief=1)
  set_tests_properties(gui.UnderX PROPERTIES LABELS "gui;unsanitized" COST 200)
  # These play in true time or simulate much, so not with sanitizers.
  set_tests_properties(gui.SimulationRun gui.Rendering gui.DesignReview gui.PurchasePlanning
    gui.LessonUi gui.LessonWalkthrough gui.LessonCitations gui.PurchaseWalkthrough gui.KeyFigures gui.FindingRemedies
    gui.ConfigurationReview gui.LiveFigures gui.Comparing
    PROPERTIES LABELS "gui;unsanitized" COST 100)
  add_label(slow gui.DesignReview gui.Keyboard gui.LessonCitations gui.PurchasePlanning
    gui.PurchaseWalkthrough gui.Rendering gui.UnderX)

  if(NINES_BENCHMARKS)
    add_executable(nines_gui_bench bench/gui_bench.cpp)
    target_link_libraries(nines_gui_bench PRIVATE nines_gui nines_cold Qt6::Test)
    add_dependencies(long_tests nines_gui_bench)
    add_test(NAME gui_bench_runs COMMAND nines_gui_bench 5)
    set_tests_properties(gui_bench_runs PROPERTIES LABELS software
      ENVIRONMENT "QT_QPA_PLATFORM=offscreen")
  endif()
  # Takes the pictures of the documentation: see docs/pictures/shots.sh.
  add_executable(nines_screenshots gui/screenshots.cpp)
  target_link_libraries(nines_screenshots PRIVATE nines_driver)
endif()

get_property(left DIRECTORY PROPERTY untaken_tests)
if(NOT NINES_GUI)
  list(FILTER left EXCLUDE REGEX "^gui/")
endif()
if(NOT TARGET nines_python)
  list(REMOVE_ITEM left manual/notebooks_test.py manual/python_module_test.py manual/sobol_test.py)
endif()
if(NOT TARGET nines_python OR NOT NINES_GUI)
  list(REMOVE_ITEM left coverage/commands_agree_test.py coverage/verdicts_test.py)
endif()
if(left)
  message(FATAL_ERROR "These tests would never run; add them to tests/CMakeLists.txt: ${left}")
endif()
