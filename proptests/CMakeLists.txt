# Property tests, and the comparisons of the public classes with their models.
sidestep_optimize_for_tests(1)

# sidestep_proptest(NAME CASES COMMAND…): a test with CASES random cases for each property.
function(sidestep_proptest name cases)
  add_test(NAME proptests.${name} COMMAND ${ARGN})
  # Of two values in RC_PARAMS, RapidCheck takes the last. So the caller's value counts.
  set_tests_properties(proptests.${name}
    PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_prepend:max_success=${cases} ")
endfunction()

add_subdirectory(strict)
add_subdirectory(guarantees)
add_subdirectory(model)
if(NOT SIDESTEP_TESTS)
  return()
endif()

# The properties of the pure functions. Each is a test of its own, such as proptests.Modern.NAME.
add_executable(sidestep_core_proptests fault_table_test.cpp route_test.cpp selection_test.cpp
  send_test.cpp strict_test.cpp validation_test.cpp)
target_compile_definitions(sidestep_core_proptests PRIVATE _GLIBCXX_ASSERTIONS)
target_link_libraries(sidestep_core_proptests
  PRIVATE rapidcheck GTest::gtest_main sidestep_warnings)
gtest_discover_tests(sidestep_core_proptests TEST_PREFIX proptests. DISCOVERY_MODE PRE_TEST
  PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_prepend:max_success=10000 ")

if(NOT SIDESTEP_SANITIZE)
  add_subdirectory(mutants)
endif()
