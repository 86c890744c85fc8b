# sidestep_interop sends messages to real servers. ./dev slow interop runs it and checks what the
# servers have stored.

add_executable(sidestep_interop EXCLUDE_FROM_ALL
  ${PROJECT_SOURCE_DIR}/client/cli/access_options.cpp
  batches.cpp
  contents.cpp
  loads.cpp
  main.cpp
  result_log.cpp
  ways.cpp)
target_link_libraries(sidestep_interop
  PRIVATE sidestep::client Boost::json CLI11::CLI11 sidestep_warnings)

# The service of client/README.md, which ./dev slow interop runs with access control and TLS.
add_executable(sidestep_service EXCLUDE_FROM_ALL
  ${PROJECT_SOURCE_DIR}/client/examples/service.cpp)
target_link_libraries(sidestep_service PRIVATE sidestep::client sidestep_warnings)
