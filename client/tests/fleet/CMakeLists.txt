sidestep_optimize_for_tests(2)

add_library(sidestep_fleet STATIC fleet.cpp rare_scenarios.cpp scenarios.cpp)
target_link_libraries(sidestep_fleet PUBLIC sidestep_sim PRIVATE sidestep_warnings)

add_executable(fleet_test fleet_test.cpp outage_test.cpp)
target_link_libraries(fleet_test PRIVATE sidestep_fleet sidestep_warnings GTest::gtest_main)
gtest_discover_tests(fleet_test TEST_PREFIX client. NO_PRETTY_VALUES)

add_executable(fleet_recovery recovery.cpp)
target_link_libraries(fleet_recovery PRIVATE sidestep_fleet sidestep_warnings)
sidestep_only_for_long_tests(fleet_recovery)  # ./dev slow recovery runs it
