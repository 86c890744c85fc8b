# The driver, the properties and the scenarios. The fuzzers use them, too, so they need no
# RapidCheck.
add_library(sidestep_properties
  STATIC describe.cpp driver.cpp observer.cpp properties.cpp scenario.cpp)
# A program with its own variant of driver.cpp must be able to link the rest, and the fuzzers
# leave out scenario.cpp by its name.
set_source_files_properties(driver.cpp scenario.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_link_libraries(sidestep_properties PUBLIC sidestep_common PRIVATE sidestep_warnings)

add_library(sidestep_strict_comparison STATIC comparison.cpp random_events.cpp)
target_link_libraries(sidestep_strict_comparison
  PUBLIC sidestep_properties sidestep_strict_model PRIVATE sidestep_warnings)

if(NOT SIDESTEP_TESTS)
  return()
endif()
add_library(sidestep_search STATIC search.cpp)
target_link_libraries(sidestep_search
  PUBLIC sidestep_properties rapidcheck PRIVATE sidestep_warnings)

add_executable(sidestep_strict_proptests model_test.cpp properties_test.cpp)
target_link_libraries(sidestep_strict_proptests
  PRIVATE sidestep_strict_comparison sidestep_search GTest::gtest_main sidestep_warnings)
sidestep_proptest(properties 10000 sidestep_strict_proptests --gtest_filter=-StrictModel.*)
sidestep_proptest(strict_model 1000 sidestep_strict_proptests --gtest_filter=StrictModel.*)
