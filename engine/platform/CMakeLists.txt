# Everything that depends on the operating system: one folder for each, behind the same headers.
string(TOLOWER ${CMAKE_SYSTEM_NAME} system)
file(GLOB sources CONFIGURE_DEPENDS ${system}/*.cpp)
if(NOT sources)
  message(FATAL_ERROR "nines runs on Linux and Windows, not on ${CMAKE_SYSTEM_NAME}")
endif()
add_library(nines_platform STATIC ${sources})
target_link_libraries(nines_platform PUBLIC nines_flags PRIVATE nines_cold)
if(WIN32)
  enable_language(RC)
  # An object, because the linker takes nothing from a static library that no code refers to.
  add_library(nines_manifest OBJECT windows/manifest.rc)
  target_link_libraries(nines_platform INTERFACE $<TARGET_OBJECTS:nines_manifest>)
  add_dependencies(nines_platform nines_manifest)
  target_link_options(nines_platform INTERFACE LINKER:--stack,8388608)  # as on Linux, not 2 MB
  target_link_options(nines_platform INTERFACE LINKER:--wrap=__gthr_win32_create)  # threads.cpp
else()
  target_link_libraries(nines_platform PUBLIC ${CMAKE_DL_LIBS} rt)  # the timers, before glibc 2.34
endif()
