# The front end: Qt 6 Widgets and Qt Charts. It shows and edits; it computes nothing.
set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTORCC ON)
if(NINES_PORTABLE)  # Qt needs the shared C++ runtime, and a process should have only one
  set_directory_properties(PROPERTIES LINK_OPTIONS "")
endif()

# The charts, which the GUI and nines-figures share.
add_library(nines_charts STATIC
  charts/chart_view.cpp
  charts/chart_view.hpp
  style/theme.cpp
  style/formatting.cpp)
target_link_libraries(nines_charts PUBLIC nines_report Qt6::Widgets Qt6::Charts Qt6::Svg
  Qt6::PrintSupport PRIVATE nines_cold)
# The words signals and slots belong to the floors below.
target_compile_definitions(nines_charts PUBLIC QT_NO_KEYWORDS)

# Headers are listed for the sake of moc.
file(GLOB sources CONFIGURE_DEPENDS canvas/*.?pp charts/chart_grid.cpp compare/*.?pp
  diagram/*.?pp document/*.?pp forms/*.?pp lessons/*.?pp style/*.?pp plan/*.?pp playback/*.?pp
  results/*.?pp review/*.?pp start/*.?pp studies/*.?pp window/*.?pp work/*.?pp)
list(FILTER sources EXCLUDE REGEX "/style/(theme|formatting)\\.")  # of the charts
add_library(nines_gui STATIC ${sources} charts/painted_plot.cpp icons.qrc)
target_link_libraries(nines_gui PUBLIC nines_charts nines_report nines_editing PRIVATE nines_cold)
nines_compile_in_units(nines_gui 150)

# Translations, where Qt's tools for them are installed; else the program speaks English.
if(Qt6LinguistTools_FOUND)
  set(qm ${CMAKE_CURRENT_BINARY_DIR}/nines_ko.qm)
  add_custom_command(OUTPUT ${qm}
    COMMAND Qt6::lrelease -silent ${CMAKE_CURRENT_SOURCE_DIR}/translations/nines_ko.ts -qm ${qm}
    DEPENDS translations/nines_ko.ts)
  qt_add_resources(nines_gui translations PREFIX /translations BASE ${CMAKE_CURRENT_BINARY_DIR}
    FILES ${qm})
else()
  message(STATUS "qt6-tools-dev or qt6-l10n-tools is missing: nines-gui will be in English only")
endif()

# Draws the figures of reports for nines, which links no Qt.
add_executable(nines-figures figures_main.cpp)
target_link_libraries(nines-figures PRIVATE nines_charts nines_cold)

add_executable(nines-gui main.cpp)
target_link_libraries(nines-gui PRIVATE nines_gui nines_cold)
install(TARGETS nines-gui nines-figures COMPONENT gui)
install(FILES nines-gui.desktop DESTINATION ${CMAKE_INSTALL_DATAROOTDIR}/applications
  COMPONENT gui)
install(FILES icons/nines.svg DESTINATION ${CMAKE_INSTALL_DATAROOTDIR}/icons/hicolor/scalable/apps
  COMPONENT gui)
