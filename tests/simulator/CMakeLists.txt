# The simulator: each of its parts alone, then whole runs.

add_executable(simulator_test broker_test.cpp comparison_test.cpp balancers_test.cpp
  scenario_test.cpp simulate_test.cpp statistics_test.cpp)
target_compile_definitions(simulator_test
  PRIVATE SCENARIOS="${PROJECT_SOURCE_DIR}/tools/simulator/scenarios")
target_link_libraries(simulator_test
  PRIVATE sidestep::simulator GTest::gtest_main sidestep_warnings)
gtest_discover_tests(simulator_test PROPERTIES LABELS simulator)

add_test(NAME simulator.load COMMAND ${RUN_MODULE} scripts.simulator.load $<TARGET_FILE:sidestep>)
add_test(NAME simulator.page COMMAND ${RUN_MODULE} scripts.lint.readme ${PROJECT_SOURCE_DIR}
  --page docs/simulator.md --bin $<TARGET_FILE_DIR:sidestep>)
add_test(NAME simulator.guide COMMAND ${RUN_MODULE} scripts.lint.readme ${PROJECT_SOURCE_DIR}
  --page docs/run-a-simulation.md --bin $<TARGET_FILE_DIR:sidestep>)
set_tests_properties(simulator.load simulator.page simulator.guide PROPERTIES LABELS simulator)
