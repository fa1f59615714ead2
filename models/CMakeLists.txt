# The kinds of component and how they behave. Above the engine, below the language.
# What declares and checks keys, and builds a model from them.
file(GLOB sources CONFIGURE_DEPENDS catalogue/*.cpp components/*.cpp declarations/*.cpp specs/*.cpp
  policies/*.cpp)
add_library(nines_policies OBJECT ${sources})
target_link_libraries(nines_policies PRIVATE nines_engine nines_warm)
nines_compile_in_units(nines_policies 400)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS compiled/*.cpp measures/*.cpp mechanisms/*.cpp
  services/*.cpp serving/*.cpp)
add_library(nines_models STATIC ${sources} $<TARGET_OBJECTS:nines_policies>)
target_link_libraries(nines_models PUBLIC nines_engine PRIVATE nines_hot)
nines_compile_in_units(nines_models 400)
nines_link_first(nines_models)
# A false alarm when a small_vector is moved.
foreach(name nines_models nines_policies)
  target_compile_options(${name} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overread>)
endforeach()
