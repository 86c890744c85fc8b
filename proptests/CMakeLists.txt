# Property tests: the properties on random stories, and the core against the model on random sequences.
# These two libraries are shared with the fuzz harnesses, so they need no RapidCheck.
add_library(sidestep_findings STATIC findings.cpp)
target_include_directories(sidestep_findings PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_findings PUBLIC sidestep::conform PRIVATE sidestep_warnings)
add_library(sidestep_differential STATIC differential.cpp)
add_library(sidestep::differential ALIAS sidestep_differential)
target_link_libraries(sidestep_differential PUBLIC sidestep_findings sidestep::model PRIVATE sidestep_warnings)

if(NOT SIDESTEP_TESTS)
  return()
endif()

add_library(sidestep_stories STATIC stories.cpp)
target_link_libraries(sidestep_stories PUBLIC sidestep_findings rapidcheck PRIVATE sidestep_warnings)

add_executable(sidestep_proptests
  counter_slot_test.cpp
  pause_test.cpp
  properties_test.cpp
  resend_test.cpp
  sequences_test.cpp)
target_link_libraries(sidestep_proptests PRIVATE sidestep::differential sidestep_stories GTest::gtest_main sidestep_warnings)
add_test(NAME proptests.properties COMMAND sidestep_proptests --gtest_filter=Property.*)
add_test(NAME proptests.model COMMAND sidestep_proptests --gtest_filter=-Property.*)

# These two need none of the tools.
add_executable(sidestep_classic_proptests classic_test.cpp fault_strategy_test.cpp)
target_include_directories(sidestep_classic_proptests PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_classic_proptests PRIVATE sidestep::model rapidcheck GTest::gtest_main sidestep_warnings)
add_test(NAME proptests.classic COMMAND sidestep_classic_proptests --gtest_filter=Classic.*)
add_test(NAME proptests.fault_strategy COMMAND sidestep_classic_proptests --gtest_filter=FaultStrategy.*)
# Of two values in RC_PARAMS, RapidCheck takes the last. So the caller's value counts.
set_tests_properties(proptests.classic PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_prepend:max_success=10000 ")
set_tests_properties(proptests.fault_strategy PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_prepend:max_success=500 ")

add_executable(sidestep_property_table property_table.cpp)
target_link_libraries(sidestep_property_table PRIVATE sidestep_stories sidestep_warnings)
if(NOT SIDESTEP_SANITIZE)
  add_test(NAME proptests.table_is_current COMMAND sidestep_property_table --check ${PROJECT_SOURCE_DIR})
endif()
