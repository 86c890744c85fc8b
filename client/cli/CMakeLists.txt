# The program sidestep-client. It shares the layout of its help and its output with `sidestep`.
add_executable(sidestep-client
  access_options.cpp
  main.cpp
  send_tally.cpp
  ${PROJECT_SOURCE_DIR}/tools/cli/help_formatter.cpp
  ${PROJECT_SOURCE_DIR}/tools/cli/list_file.cpp
  ${PROJECT_SOURCE_DIR}/tools/cli/options.cpp
  ${PROJECT_SOURCE_DIR}/tools/cli/terminal.cpp)
target_compile_options(sidestep-client PRIVATE $<$<CONFIG:Release>:-O1>)
target_compile_definitions(sidestep-client PRIVATE PROJECT_VERSION="${PROJECT_VERSION}")
target_link_libraries(sidestep-client
  PRIVATE sidestep::client sidestep_harness CLI11::CLI11 sidestep_warnings)
if(SIDESTEP_INSTALL)
  sidestep_install_program(sidestep-client)
endif()
