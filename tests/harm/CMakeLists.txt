# Two grids of small clusters: `strict` against the Java client, and the producer with its defaults.
# ./dev test runs samples, and ./dev test --long the whole grids.

sidestep_optimize_for_tests(2)  # CMake would drop a second -O1, and leave the -O0 of tests

add_executable(harm_test grid_test.cpp run.cpp)
target_link_libraries(harm_test PRIVATE sidestep::core GTest::gtest_main sidestep_warnings)
add_test(NAME harm.subset COMMAND harm_test --gtest_filter=-*.WholeGrid)
add_test(NAME harm.whole_grid CONFIGURATIONS Long COMMAND harm_test --gtest_filter=*.WholeGrid)
set_tests_properties(harm.whole_grid PROPERTIES COST 100 TIMEOUT 1800)

add_executable(producer_grid producer_grid.cpp)
target_compile_definitions(producer_grid
  PRIVATE KNOWN_FAILURES="${CMAKE_CURRENT_SOURCE_DIR}/known_failures.txt")
target_link_libraries(producer_grid PRIVATE sidestep_sim sidestep_warnings)
add_test(NAME harm.producer_sample COMMAND producer_grid --sample)
add_test(NAME harm.producer_whole_grid CONFIGURATIONS Long COMMAND producer_grid)
set_tests_properties(harm.producer_whole_grid PROPERTIES COST 200 TIMEOUT 1800)
