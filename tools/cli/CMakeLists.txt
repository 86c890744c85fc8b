# The command line: one file a command.
include(${PROJECT_SOURCE_DIR}/scripts/cmake/embed.cmake)

add_executable(sidestep
  access_options.cpp
  check_command.cpp
  conform_command.cpp
  demo_command.cpp
  explain_command.cpp
  list_command.cpp
  main.cpp
  options.cpp
  plain_text.cpp
  send_command.cpp
  send_tally.cpp
  serve_command.cpp
  serve_control.cpp
  simulate_command.cpp
  terminal.cpp)
embed(sidestep built_in_guarantees_corpus ${PROJECT_SOURCE_DIR}/fuzz/corpus/guarantees/*)
embed(sidestep built_in_scenarios ${PROJECT_SOURCE_DIR}/tools/simulator/scenarios/*.json)
embed(sidestep built_in_check_cases ${PROJECT_SOURCE_DIR}/tools/check/cases.json)
embed(sidestep built_in_pages ${PROJECT_SOURCE_DIR}/spec/*.md ${PROJECT_SOURCE_DIR}/spec/*/*.md)
embed(sidestep built_in_properties_page ${PROJECT_SOURCE_DIR}/docs/properties.md)
target_compile_options(sidestep PRIVATE $<$<CONFIG:Release>:-O1>)  # the libraries do the work
target_compile_definitions(sidestep PRIVATE SIDESTEP_VERSION="${PROJECT_VERSION}")
target_link_libraries(sidestep PRIVATE
  sidestep_conform sidestep_properties sidestep_check sidestep_simulator sidestep_test_cluster
  CLI11::CLI11 sidestep_warnings)
