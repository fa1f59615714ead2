# The C++ runtime of GCC 16 is newer than that of most systems.

set(gcc ${CMAKE_CXX_COMPILER})
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  set(gcc g++)
endif()
execute_process(COMMAND ${gcc} -print-file-name=libstdc++.so
  OUTPUT_VARIABLE runtime OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(REAL_PATH ${runtime} runtime)

if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)  # for the linter and the fuzzer
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  cmake_path(GET runtime PARENT_PATH runtime_folder)
  add_compile_options(--gcc-install-dir=${gcc_folder})
  add_link_options(-L${runtime_folder} LINKER:-rpath,${runtime_folder})
endif()

if(NOT NINES_PORTABLE AND NOT runtime MATCHES "^(/usr)?/lib")
  # What is installed brings a copy, so that it runs where the compiler is not.
  install(FILES ${runtime} DESTINATION lib/nines RENAME libstdc++.so.6 COMPONENT nines)
  set(CMAKE_INSTALL_RPATH $ORIGIN/../lib/nines)
  # Python may have loaded the system's runtime already, for NumPy or pandas.
  set(NINES_MODULE_LINK_OPTIONS -static-libstdc++ LINKER:--exclude-libs,libstdc++.a)
endif()
