# The command line: one file per subcommand.
add_executable(sidestep
  access_options.cpp
  check_command.cpp
  classic_trace.cpp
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
  terminal.cpp)
sidestep_embed(sidestep cli/built_in.h cli::built_in_check_cases tools/check/cases.json)
sidestep_embed(sidestep cli/built_in.h cli::built_in_pages spec/*.md)
sidestep_embed(sidestep cli/built_in.h cli::built_in_strict_pages spec/strict/*.md)
sidestep_embed(sidestep cli/built_in.h cli::built_in_properties_page docs/properties.md)
target_compile_options(sidestep PRIVATE $<$<CONFIG:Release>:-O1>)  # the libraries do the work
target_compile_definitions(sidestep PRIVATE PROJECT_VERSION="${PROJECT_VERSION}")
target_link_libraries(sidestep PRIVATE
  sidestep_conform sidestep_check sidestep_test_cluster
  CLI11::CLI11 sidestep_warnings)
