# Estimates, studies, reports, the command line and the public APIs.
set(version_header ${PROJECT_BINARY_DIR}/generated/nines_version.hpp)
set(write_version ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DVERSION=${PROJECT_VERSION}
  -DOUTPUT=${version_header} -P ${CMAKE_CURRENT_SOURCE_DIR}/simulation/version/version.cmake)
execute_process(COMMAND ${write_version})  # for tools that read the sources before a build
add_custom_target(nines_version COMMAND ${write_version} BYPRODUCTS ${version_header} VERBATIM)
set_source_files_properties(simulation/version/version.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS simulation/*.cpp sweeps/*.cpp planning/*.cpp
  records/*.cpp)
if(NOT NINES_MPI)
  list(FILTER sources EXCLUDE REGEX "/mpi_api\\.cpp$")
endif()
# Rare-event sampling spends its time here.
file(GLOB_RECURSE rare_events CONFIGURE_DEPENDS simulation/rare_events/*.cpp)
list(REMOVE_ITEM sources ${rare_events})
add_library(nines_rare_events OBJECT ${rare_events})
target_link_libraries(nines_rare_events PRIVATE nines_topologies nines_hot)
nines_compile_in_units(nines_rare_events 400)
file(GLOB playback CONFIGURE_DEPENDS teaching/playback/*.cpp)
add_library(nines_playback OBJECT ${playback})
target_link_libraries(nines_playback PRIVATE nines_topologies nines_warm)
add_library(nines_studies STATIC ${sources} $<TARGET_OBJECTS:nines_rare_events>
  $<TARGET_OBJECTS:nines_playback>)
target_link_libraries(nines_studies PUBLIC nines_import nines_editing PRIVATE external::sqlite nines_warm)
nines_compile_in_units(nines_studies 270)
nines_link_first(nines_studies)
add_dependencies(nines_studies nines_version)
target_link_options(nines_studies INTERFACE LINKER:--build-id)  # see simulation/version/version.hpp
target_compile_definitions(nines_studies PRIVATE $<$<BOOL:${NINES_MPI}>:NINES_WITH_MPI>)

# For programs of others: one header, and nothing that it needs besides.
add_library(nines_library SHARED nines.cpp)
add_library(nines::nines ALIAS nines_library)
set_target_properties(nines_library PROPERTIES OUTPUT_NAME nines EXPORT_NAME nines
  VERSION ${PROJECT_VERSION} SOVERSION 0)
target_link_libraries(nines_library PRIVATE nines_studies nines_cold)
target_include_directories(nines_library INTERFACE
  $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
if(NOT NINES_PORTABLE)  # C++ objects cannot pass between two copies of the runtime
  install(TARGETS nines_library EXPORT nines COMPONENT nines)
  install(FILES nines.hpp DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT nines)
  set(config ${CMAKE_INSTALL_LIBDIR}/cmake/nines)
  install(EXPORT nines NAMESPACE nines:: FILE ninesTargets.cmake DESTINATION ${config}
    COMPONENT nines)
  include(CMakePackageConfigHelpers)
  configure_package_config_file(ninesConfig.cmake.in ninesConfig.cmake
    INSTALL_DESTINATION ${config})
  write_basic_package_version_file(ninesConfigVersion.cmake COMPATIBILITY SameMajorVersion)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/ninesConfig.cmake
    ${CMAKE_CURRENT_BINARY_DIR}/ninesConfigVersion.cmake DESTINATION ${config} COMPONENT nines)
endif()

file(GLOB sources CONFIGURE_DEPENDS teaching/lesson/*.cpp)
add_library(nines_lesson STATIC ${sources})
target_link_libraries(nines_lesson PUBLIC nines_studies PRIVATE nines_cold)
nines_compile_in_units(nines_lesson 300)

# Text, JSON, CSV, HTML and SVG, for the command line and the GUI.
file(READ report/format/korean.po korean)
set(literals "((\"[^\n]*\n)+)")  # a text may continue on further lines
string(REGEX REPLACE "\n#[^\n]*" "" korean "\n${korean}")
string(REGEX REPLACE "msgctxt ${literals}msgid " "{\\1, " korean "${korean}")
string(REPLACE "\nmsgid " "\n{\"\", " korean "${korean}")
string(REGEX REPLACE "\nmsgstr ${literals}" ", \\1},\n" korean "${korean}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS report/format/korean.po)
configure_file(report/format/nines_korean.hpp.in ${PROJECT_BINARY_DIR}/generated/nines_korean.hpp
  @ONLY)
# A file of its own, so that a new translation recompiles little.
set_source_files_properties(report/format/korean.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS report/*.cpp)
add_library(nines_report STATIC ${sources})
target_link_libraries(nines_report PUBLIC nines_lesson nines_layout PRIVATE nines_cold)
nines_compile_in_units(nines_report 300)

file(GLOB sources CONFIGURE_DEPENDS interfaces/cli/*.cpp)
list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
add_library(nines_cli STATIC ${sources})
target_link_libraries(nines_cli PUBLIC nines_report PRIVATE CLI11::CLI11 nines_cold)
nines_compile_in_units(nines_cli 200)

add_executable(nines interfaces/cli/main.cpp)
target_link_libraries(nines PRIVATE nines_cli nines_cold)
install(TARGETS nines COMPONENT nines)
install(DIRECTORY library lessons DESTINATION ${NINES_DATA_FOLDER}/studies COMPONENT nines)
# The first line of each bundled file points editors to its JSON Schema.
add_custom_command(TARGET nines POST_BUILD
  COMMAND nines schema > topology.schema.json COMMAND nines schema --study > study.schema.json)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/topology.schema.json
  DESTINATION ${NINES_DATA_FOLDER}/topologies COMPONENT nines)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/study.schema.json
  DESTINATION ${NINES_DATA_FOLDER}/studies COMPONENT nines)

# `import nines`, for the Python that is installed with pybind11. It runs the program for some calls.
if(pybind11_FOUND)
  set(package ${CMAKE_CURRENT_BINARY_DIR}/python/nines)
  pybind11_add_module(nines_python MODULE NO_EXTRAS interfaces/python/module.cpp)
  set_target_properties(nines_python PROPERTIES OUTPUT_NAME _core UNITY_BUILD OFF
    LIBRARY_OUTPUT_DIRECTORY ${package})
  target_link_libraries(nines_python PRIVATE nines_report nines_cold)
  target_link_options(nines_python PRIVATE ${NINES_MODULE_LINK_OPTIONS})
  add_dependencies(nines_python nines)
  file(GLOB python_files CONFIGURE_DEPENDS interfaces/python/nines/*.py
    interfaces/python/nines/*.pyi interfaces/python/nines/*.typed)
  foreach(file ${python_files})
    cmake_path(GET file FILENAME name)
    configure_file(${file} ${package}/${name} COPYONLY)
  endforeach()
  file(CREATE_LINK ../../nines ${package}/nines SYMBOLIC)
  install(TARGETS nines_python DESTINATION ${NINES_PYTHON_FOLDER}/nines COMPONENT python)
  install(FILES ${python_files} DESTINATION ${NINES_PYTHON_FOLDER}/nines COMPONENT python)
  if(SKBUILD)  # a wheel has no bin or share folder; see topologies/document/library.cpp
    install(TARGETS nines DESTINATION nines COMPONENT python)
    install(DIRECTORY ../topologies/library DESTINATION nines/nines_data/topologies COMPONENT python)
    install(DIRECTORY library lessons DESTINATION nines/nines_data/studies COMPONENT python)
  endif()
endif()

# What the program says of itself, where shells and man look for it.
set(generated_files)
function(nines_generate file folder)
  set(path ${CMAKE_CURRENT_BINARY_DIR}/generated/${file})
  add_custom_command(OUTPUT ${path} COMMAND nines ${ARGN} > ${path} DEPENDS nines VERBATIM)
  install(FILES ${path} DESTINATION ${folder} COMPONENT nines)
  set(generated_files ${generated_files} ${path} PARENT_SCOPE)
endfunction()
file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/generated)
nines_generate(nines.1 ${CMAKE_INSTALL_MANDIR}/man1 schema --manual)
nines_generate(nines ${CMAKE_INSTALL_DATAROOTDIR}/bash-completion/completions completion bash)
nines_generate(_nines ${CMAKE_INSTALL_DATAROOTDIR}/zsh/site-functions completion zsh)
nines_generate(nines.fish ${CMAKE_INSTALL_DATAROOTDIR}/fish/vendor_completions.d completion fish)
add_custom_target(nines_generated_files ALL DEPENDS ${generated_files})
