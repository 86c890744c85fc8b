# A grid of small clusters: `strict` against the Java client. ./dev test runs a sample, and ./dev
# test --long the whole grid.

sidestep_optimize_for_tests(2)  # CMake would drop a second -O1, and leave the -O0 of tests

add_executable(harm_test grid_test.cpp run.cpp)
target_link_libraries(harm_test PRIVATE sidestep::core GTest::gtest_main sidestep_warnings)
add_test(NAME harm.subset COMMAND harm_test --gtest_filter=-*.WholeGrid)
add_test(NAME harm.whole_grid CONFIGURATIONS Long COMMAND harm_test --gtest_filter=*.WholeGrid)
set_tests_properties(harm.whole_grid PROPERTIES COST 100 TIMEOUT 1800)
