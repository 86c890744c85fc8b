# Property tests: the properties on random stories, and the core against the model on random sequences.
sidestep_optimize_for_tests(1)

# The properties, their observer and the stories. The fuzzers and the command use them, too, so they
# need no RapidCheck.
add_library(sidestep_properties STATIC
  findings.cpp
  generators/edge_cases.cpp
  generators/generate.cpp
  generators/generate_events.cpp
  generators/generate_route.cpp
  generators/generate_sends.cpp
  narrator.cpp
  observer.cpp
  properties.cpp
  story.cpp)
# The fuzzers compile these with options of their own.
set_source_files_properties(observer.cpp properties.cpp generators/edge_cases.cpp story.cpp
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_link_libraries(sidestep_properties PUBLIC sidestep_format PRIVATE sidestep_warnings)

add_subdirectory(guarantees)

if(NOT TARGET sidestep_model)
  return()
endif()

add_library(sidestep_differential STATIC differential.cpp)
add_library(sidestep::differential ALIAS sidestep_differential)
target_link_libraries(sidestep_differential PUBLIC sidestep_properties sidestep::model PRIVATE sidestep_warnings)

add_library(sidestep_class_calls STATIC classes/expect.cpp classes/fault_strategy_calls.cpp classes/strict_calls.cpp)
target_link_libraries(sidestep_class_calls PUBLIC sidestep_properties PRIVATE sidestep::model sidestep_warnings)

if(NOT SIDESTEP_TESTS)
  return()
endif()

add_library(sidestep_stories STATIC stories.cpp)
target_link_libraries(sidestep_stories PUBLIC sidestep_properties rapidcheck PRIVATE sidestep_warnings)

add_executable(sidestep_proptests
  counter_slot_test.cpp
  pause_test.cpp
  properties_test.cpp
  resend_test.cpp
  sequences_test.cpp)
target_link_libraries(sidestep_proptests PRIVATE sidestep::differential sidestep_stories GTest::gtest_main sidestep_warnings)
add_test(NAME proptests.properties COMMAND sidestep_proptests --gtest_filter=Property.*)
add_test(NAME proptests.model COMMAND sidestep_proptests --gtest_filter=-Property.*)
# Of two values in RC_PARAMS, RapidCheck takes the last. So the caller's value counts.
set_tests_properties(proptests.model PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_prepend:max_success=2000 ")
# A failing test writes its story into this folder.
file(MAKE_DIRECTORY ${SIDESTEP_REPORT})
set_tests_properties(proptests.properties proptests.model PROPERTIES WORKING_DIRECTORY ${SIDESTEP_REPORT})

add_executable(sidestep_classic_proptests classic_test.cpp)
target_include_directories(sidestep_classic_proptests PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_classic_proptests PRIVATE sidestep::model rapidcheck GTest::gtest_main sidestep_warnings)
add_test(NAME proptests.classic COMMAND sidestep_classic_proptests --gtest_filter=Classic.*)
set_tests_properties(proptests.classic PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_prepend:max_success=10000 ")

# The public headers against the model, the executor and the row of 5.2.0.
add_executable(sidestep_header_proptests classes/calls_test.cpp modern_row_test.cpp)
target_link_libraries(sidestep_header_proptests PRIVATE sidestep_class_calls sidestep_stories GTest::gtest_main sidestep_warnings)
add_test(NAME proptests.fault_strategy COMMAND sidestep_header_proptests --gtest_filter=FaultStrategy.*:StrictHeader.*)
add_test(NAME proptests.modern_row COMMAND sidestep_header_proptests --gtest_filter=ModernRow.*)
set_tests_properties(proptests.fault_strategy PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_prepend:max_success=300 ")
set_tests_properties(proptests.modern_row PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_prepend:max_success=5000 ")

if(NOT SIDESTEP_SANITIZE)
  add_subdirectory(wrong_rules)
endif()
