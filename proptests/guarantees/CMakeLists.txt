# The seven guarantees on the public classes, and the tests of sidestep::testing.
add_library(sidestep_public_classes STATIC public_classes.cpp)
target_link_libraries(sidestep_public_classes
  PUBLIC sidestep_testing PRIVATE sidestep_warnings)

if(NOT SIDESTEP_TESTS)
  return()
endif()
sidestep_optimize_for_tests(1)  # shrinking runs each faulty selector thousands of times
add_executable(sidestep_guarantees_test checker_test.cpp guarantees_test.cpp)
target_link_libraries(sidestep_guarantees_test
  PRIVATE sidestep_public_classes rapidcheck GTest::gtest_main sidestep_warnings)
sidestep_proptest(guarantees 2000 sidestep_guarantees_test)
set_tests_properties(proptests.guarantees PROPERTIES LABELS partly_long)
