# The judge of the seven guarantees, and its scenarios. The fuzzer and the command use them, too.
add_library(sidestep_guarantees STATIC
  calls.cpp
  evidence.cpp
  fixed_scenarios.cpp
  java_defects.cpp
  java_release.cpp
  judge.cpp
  random_scenario.cpp
  scenario.cpp)
target_include_directories(sidestep_guarantees PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_guarantees PUBLIC sidestep_support PRIVATE sidestep_warnings)

if(NOT (SIDESTEP_TESTS OR SIDESTEP_FUZZING_ENGINE))
  return()
endif()
add_library(sidestep_public_classes STATIC public_classes.cpp)
target_link_libraries(sidestep_public_classes PUBLIC sidestep_guarantees PRIVATE sidestep_warnings)

if(NOT SIDESTEP_TESTS)
  return()
endif()
sidestep_optimize_for_tests(0)
add_executable(sidestep_guarantees_test guarantees_test.cpp)
target_link_libraries(sidestep_guarantees_test
  PRIVATE sidestep_public_classes rapidcheck GTest::gtest_main sidestep_warnings)
sidestep_proptest(guarantees 2000 sidestep_guarantees_test)

if(NOT SIDESTEP_SANITIZE)
  add_executable(sidestep_guarantee_tables write_tables.cpp)
  target_link_libraries(sidestep_guarantee_tables PRIVATE sidestep_guarantees sidestep_warnings)
  add_test(NAME proptests.guarantee_tables_are_current
    COMMAND sidestep_guarantee_tables --check ${PROJECT_SOURCE_DIR}/spec)
endif()
