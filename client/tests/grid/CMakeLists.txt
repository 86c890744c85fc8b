# The client with its defaults in a grid of small clusters. ./dev test runs a sample, and ./dev test
# --long the whole grid.
sidestep_optimize_for_tests(2)  # CMake would drop a second -O1, and leave the -O0 of tests

add_executable(client_grid grid.cpp)
target_compile_definitions(client_grid
  PRIVATE KNOWN_FAILURES="${CMAKE_CURRENT_SOURCE_DIR}/known_failures.txt")
target_link_libraries(client_grid PRIVATE sidestep_sim sidestep_warnings)
add_test(NAME client.grid_sample COMMAND client_grid --sample)  # ./dev slow recovery runs all
