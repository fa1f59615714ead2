# The front end: Qt 6 Widgets and Qt Charts. It shows and edits; it computes nothing.
set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTORCC ON)
if(NINES_PORTABLE)  # Qt needs the shared C++ runtime, and a process should have only one
  set_directory_properties(PROPERTIES LINK_OPTIONS "")
endif()

# Headers are listed for the sake of moc.
file(GLOB sources CONFIGURE_DEPENDS */*.?pp)
add_library(nines_gui STATIC ${sources} icons.qrc)
target_link_libraries(nines_gui PUBLIC nines_report nines_editing Qt6::Widgets Qt6::Charts
  Qt6::PrintSupport PRIVATE nines_cold)
# The words signals and slots belong to the floors below.
target_compile_definitions(nines_gui PUBLIC QT_NO_KEYWORDS)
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

add_executable(nines-gui WIN32 main.cpp)
target_link_libraries(nines-gui PRIVATE nines_gui nines_cold)
install(TARGETS nines-gui COMPONENT gui)
install(FILES nines-gui.desktop DESTINATION ${CMAKE_INSTALL_DATAROOTDIR}/applications
  COMPONENT gui)
install(FILES icons/nines.svg DESTINATION ${CMAKE_INSTALL_DATAROOTDIR}/icons/hicolor/scalable/apps
  COMPONENT gui)
