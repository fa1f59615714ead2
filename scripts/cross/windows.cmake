# Toolchain file for 64-bit Windows. dependencies.sh provides the compiler and the libraries.
set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_SYSTEM_PROCESSOR x86_64)
set(triple x86_64-w64-mingw32)
set(CMAKE_CROSSCOMPILING_EMULATOR wine)
# GCC cannot align the stack of Windows for AVX (GCC bug 54412).
set(CMAKE_C_FLAGS_INIT "-Wa,-muse-unaligned-vector-move")
set(CMAKE_CXX_FLAGS_INIT
  "${CMAKE_C_FLAGS_INIT} -Wa,-mbig-obj -DSLEEF_STATIC_LIBS -DUTF8PROC_STATIC -DYAML_CPP_STATIC_DEFINE")
set(CMAKE_EXE_LINKER_FLAGS_INIT -static)
# Debian's own Qt supplies the tools that run during a build, such as moc.
set(QT_HOST_PATH /usr CACHE PATH "")
set(QT_HOST_PATH_CMAKE_DIR /usr/lib/x86_64-linux-gnu/cmake CACHE PATH "")
include(${CMAKE_CURRENT_LIST_DIR}/folders.cmake)
set(CMAKE_RC_COMPILER ${tools}-windres)
