# Debian packages: `cpack` in the build directory writes nines_….deb and nines-gui_….deb.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "The nines maintainers <maintainers@nines.invalid>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Monte Carlo simulator for high-availability systems")
set(CPACK_STRIP_FILES ON)
set(CPACK_COMPONENTS_ALL nines)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_DEBIAN_NINES_PACKAGE_NAME nines)
# dpkg-shlibdeps does not see what nines looks for at run time.
set(CPACK_DEBIAN_NINES_PACKAGE_DEPENDS graphviz)
set(CPACK_DEBIAN_NINES_PACKAGE_RECOMMENDS "openmpi-bin | mpich")
set(CPACK_DEBIAN_NINES_DESCRIPTION
  "nines estimates the availability, downtime and lost writes of an architecture,
checks SLO, RTO and RPO targets, and finds single points of failure.")
if(CMAKE_CROSSCOMPILING)  # for Arm, where all libraries but glibc are static
  set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE arm64)
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS OFF)
  string(APPEND CPACK_DEBIAN_NINES_PACKAGE_DEPENDS ", libc6 (>= 2.34)")
  install(DIRECTORY ${CMAKE_FIND_ROOT_PATH}/licences/
    DESTINATION ${CMAKE_INSTALL_DOCDIR}/THIRD-PARTY-LICENSES COMPONENT nines)
endif()
if(NINES_GUI)
  list(APPEND CPACK_COMPONENTS_ALL gui)
  set(CPACK_DEBIAN_GUI_PACKAGE_NAME nines-gui)
  set(CPACK_DEBIAN_GUI_PACKAGE_DEPENDS "nines (= ${PROJECT_VERSION})")
  set(CPACK_DEBIAN_GUI_DESCRIPTION
    "The GUI of nines: draw a topology, simulate it and break it.")
endif()
if(TARGET nines_python)
  list(APPEND CPACK_COMPONENTS_ALL python)
  set(CPACK_DEBIAN_PYTHON_PACKAGE_NAME python3-nines)
  set(CPACK_DEBIAN_PYTHON_PACKAGE_DEPENDS "nines (= ${PROJECT_VERSION}), python3, python3-numpy")
  set(CPACK_DEBIAN_PYTHON_DESCRIPTION
    "The Python package of nines: simulate, solve, compare and plan topologies, and
run studies from data frames.")
endif()
include(CPack)
