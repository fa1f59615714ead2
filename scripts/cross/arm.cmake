# Toolchain file for 64-bit Arm Linux. dependencies.sh provides the compiler and the libraries.
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(triple aarch64-conda-linux-gnu)
set(CMAKE_EXE_LINKER_FLAGS_INIT "-static-libstdc++ -static-libgcc")
include(${CMAKE_CURRENT_LIST_DIR}/folders.cmake)
set(CMAKE_CROSSCOMPILING_EMULATOR qemu-aarch64 -L ${cross}/toolchain/${triple}/sysroot)
