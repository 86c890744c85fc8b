# Tests of what several tools share: child processes, and text for terminals and JUnit.
add_executable(common_test printable_test.cpp process_test.cpp)
target_link_libraries(common_test
  PRIVATE sidestep_harness pugixml GTest::gtest_main sidestep_warnings)
gtest_discover_tests(common_test)
