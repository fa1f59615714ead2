# How much each library is optimised. Only the engine gets the full optimisation of a release build;
# the rest builds faster with less.

# nines_hot: code that runs at every event.
add_library(nines_hot INTERFACE)
target_compile_options(nines_hot INTERFACE $<$<CONFIG:Release>:-O2>)

# nines_warm: code that runs once per topology or per block of runs. Only small functions are inlined.
add_library(nines_warm INTERFACE)
target_compile_options(nines_warm INTERFACE $<$<CONFIG:Release>:-O1> $<$<CONFIG:Debug>:-O0>)

# nines_cold: code that runs once per command, the GUI and the tests.
add_library(nines_cold INTERFACE)
target_compile_options(nines_cold INTERFACE $<$<CONFIG:Debug>:-O0>)

if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  target_compile_options(nines_warm INTERFACE
    -fno-inline-functions-called-once --param=max-inline-insns-single=10)
  target_compile_options(nines_cold INTERFACE $<$<CONFIG:Release>:-Og>)  # -O0 builds no faster
endif()

# Links `library` ahead of the code that uses it. Of several copies of a template or an inline
# function, the linker keeps the first, so hot code would otherwise call the copies of cold code.
# Call it for the hottest library first.
function(nines_link_first library)
  set_property(GLOBAL APPEND PROPERTY nines_linked_first
    "SHELL:-Wl,--whole-archive \"$<TARGET_FILE:${library}>\" -Wl,--no-whole-archive")
  get_property(options GLOBAL PROPERTY nines_linked_first)
  target_link_options(${library} INTERFACE ${options})
endfunction()
