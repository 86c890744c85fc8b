# The simulator: each of its parts alone, then whole runs; and the command line.
find_package(GTest REQUIRED)
find_package(Python3 REQUIRED COMPONENTS Interpreter)
include(GoogleTest)

add_executable(simulate_test broker_test.cpp comparison_test.cpp rivals_test.cpp scenario_test.cpp simulate_test.cpp statistics_test.cpp)
target_compile_definitions(simulate_test PRIVATE SCENARIOS="${PROJECT_SOURCE_DIR}/src/simulate/scenarios")
target_link_libraries(simulate_test PRIVATE sidestep::simulate GTest::gtest_main $<BUILD_INTERFACE:sidestep_warnings>)
gtest_discover_tests(simulate_test PROPERTIES LABELS simulate)

add_test(NAME simulate.cli COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/cli_test.py $<TARGET_FILE:sidestep>)
add_test(NAME simulate.load COMMAND Python3::Interpreter -B ${PROJECT_SOURCE_DIR}/tools/simulate/load.py $<TARGET_FILE:sidestep>)
add_test(NAME simulate.page COMMAND Python3::Interpreter -B ${PROJECT_SOURCE_DIR}/tests/house/readme.py ${PROJECT_SOURCE_DIR}
  --page docs/simulator.md --bin $<TARGET_FILE_DIR:sidestep>)
set_tests_properties(simulate.cli simulate.load simulate.page PROPERTIES LABELS simulate)
