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

add_executable(sidestep_classic_proptests classic_test.cpp)
target_include_directories(sidestep_classic_proptests PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_classic_proptests
  PRIVATE rapidcheck GTest::gtest_main sidestep_warnings)
sidestep_proptest(classic 10000 sidestep_classic_proptests)

if(NOT SIDESTEP_SANITIZE)
  add_subdirectory(vectors)
  add_subdirectory(mutants)
endif()
