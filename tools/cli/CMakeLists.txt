# The command line: one file per subcommand.
add_executable(sidestep
  conform_command.cpp
  demo_command.cpp
  help_formatter.cpp
  list_file.cpp
  main.cpp
  options.cpp
  terminal.cpp)
target_compile_options(sidestep PRIVATE $<$<CONFIG:Release>:-O1>)  # the libraries do the work
target_compile_definitions(sidestep
  PRIVATE PROJECT_VERSION="${PROJECT_VERSION}" WITH_PRODUCER=$<BOOL:${SIDESTEP_PRODUCER}>)
target_link_libraries(sidestep
  PRIVATE sidestep_classic_trace sidestep_conform CLI11::CLI11 sidestep_warnings)
if(NOT SIDESTEP_PRODUCER)
  return()
endif()

# The subcommands that need the producer or the test servers.
target_sources(sidestep PRIVATE
  check_command.cpp
  send_command.cpp
  serve_command.cpp)
sidestep_embed(sidestep tools/cli/built_in.h cli::built_in_check_cases tools/check/cases.json)
sidestep_embed(sidestep tools/cli/built_in.h cli::built_in_pages spec/*.md)
sidestep_embed(sidestep tools/cli/built_in.h cli::built_in_strict_pages spec/strict/*.md)
target_link_libraries(sidestep
  PRIVATE sidestep_check sidestep::producer sidestep_test_cluster OpenSSL::Crypto)
