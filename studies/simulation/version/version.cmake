# Writes nines_version.hpp at each build. Takes SOURCE, VERSION and OUTPUT.
set(COMMIT "")
if(EXISTS ${SOURCE}/.git)  # not the repository of a project that contains a copy of nines
  execute_process(COMMAND git describe --always --abbrev=8 --dirty=-modified --exclude=*
    WORKING_DIRECTORY ${SOURCE} OUTPUT_VARIABLE COMMIT OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
configure_file(${CMAKE_CURRENT_LIST_DIR}/nines_version.hpp.in ${OUTPUT})
