# Everything that it takes to build nines without root. docs/install.md has the commands.
name: nines
channels: [conda-forge, nodefaults]
dependencies:
  - gxx_linux-64>=16
  - sysroot_linux-64=2.28  # otherwise the programs could need a newer glibc than the system has
  - cmake>=4.4
  - ninja
  - cli11
  - eigen
  - fmt
  - libboost-headers
  - libsqlite
  - libutf8proc
  - nlohmann_json
  - sleef
  - yaml-cpp
  # For `nines spof --svg`
  - graphviz
  # For the GUI
  - libgl-devel
  - libvulkan-headers  # otherwise Qt would add the headers of the system
  - qt6-charts
  - qt6-main
  # For the Python module
  - numpy
  - pybind11
  - python
