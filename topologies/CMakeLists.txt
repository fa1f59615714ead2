# The language: YAML to a checked topology, and a topology to a model.
# The catalogue of parts is compiled in: a file that names a part loads wherever the program runs.
file(READ parts.yaml parts)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS parts.yaml)
configure_file(nines_parts.hpp.in ${PROJECT_BINARY_DIR}/generated/nines_parts.hpp @ONLY)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
list(FILTER sources EXCLUDE REGEX "/topologies/(layout|importing|editing/(text|operations|changes))/")
add_library(nines_topologies STATIC ${sources})
target_link_libraries(nines_topologies PUBLIC nines_models nines_solver
  PRIVATE external::yaml nines_warm)
nines_compile_in_units(nines_topologies 300)
nines_link_first(nines_topologies)
# The one file that knows where the source and the installed data lie, so that the compiler cache
# serves other clones.
set(source_folder ${PROJECT_SOURCE_DIR})
set(data_folder ${CMAKE_INSTALL_FULL_DATAROOTDIR}/nines)
if(NINES_PORTABLE)  # the folders of the build mean nothing on other machines
  set(source_folder /usr/local/share/nines)
  set(data_folder /usr/local/share/nines)
endif()
set_source_files_properties(document/library.cpp PROPERTIES COMPILE_DEFINITIONS
  "NINES_SOURCE_DIRECTORY=\"${source_folder}\";NINES_DATA_FOLDER=\"${NINES_DATA_FOLDER}\";\
NINES_DATA_DIRECTORY=\"${data_folder}\"")

# Topologies from the configuration files of other products.
# The table of data stores takes its defaults from examples, which are therefore compiled in.
file(READ importing/common/data_stores.cpp table)
string(REGEX MATCHALL "example\\(\"[a-z0-9-]+" names "${table}")
list(TRANSFORM names REPLACE ".*\"" "")
list(REMOVE_DUPLICATES names)
foreach(name ${names})
  file(READ library/${name}.yaml text)
  string(APPEND examples "    {\"${name}\", R\"yaml(${text})yaml\"},\n")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS library/${name}.yaml)
endforeach()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS importing/common/data_stores.cpp)
configure_file(importing/common/nines_store_examples.hpp.in
  ${PROJECT_BINARY_DIR}/generated/nines_store_examples.hpp @ONLY)
# Only a cluster's manifests are large enough for the speed of their importer to matter.
file(GLOB_RECURSE kubernetes CONFIGURE_DEPENDS importing/kubernetes/*.cpp)
add_library(nines_import_kubernetes OBJECT ${kubernetes})
target_link_libraries(nines_import_kubernetes PRIVATE nines_topologies nines_warm)
nines_compile_in_units(nines_import_kubernetes 300)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS importing/*.cpp)
list(REMOVE_ITEM sources ${kubernetes})
add_library(nines_import STATIC ${sources} $<TARGET_OBJECTS:nines_import_kubernetes>)
target_link_libraries(nines_import PUBLIC nines_topologies PRIVATE external::sqlite nines_cold)
nines_compile_in_units(nines_import 300)

# Where a drawing has its parts: for the front end and for reports.
file(GLOB sources CONFIGURE_DEPENDS layout/*.cpp)
add_library(nines_layout STATIC ${sources})
target_link_libraries(nines_layout PUBLIC nines_topologies PRIVATE nines_warm)
nines_compile_in_units(nines_layout 300)
nines_link_first(nines_layout)

# The edits of the GUI, the search and `review`, and the splice that writes them.
file(GLOB sources CONFIGURE_DEPENDS editing/text/*.cpp editing/operations/*.cpp editing/changes/*.cpp)
add_library(nines_editing STATIC ${sources})
target_link_libraries(nines_editing PUBLIC nines_layout PRIVATE nines_cold)
nines_compile_in_units(nines_editing 300)

install(DIRECTORY library DESTINATION ${NINES_DATA_FOLDER}/topologies COMPONENT nines)
