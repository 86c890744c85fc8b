# The mutants: a changed copy of the library, in which a switch turns on one bug at a time.
add_executable(sidestep_inject inject.cpp)
target_link_libraries(sidestep_inject PRIVATE sidestep_common sidestep_warnings)

# The copies are outputs, too. Otherwise a change of one needs a second build.
set(changed ${PROJECT_BINARY_DIR}/mutants/sidestep)
file(GLOB_RECURSE sources RELATIVE ${PROJECT_SOURCE_DIR}/src/sidestep CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/src/sidestep/*.h ${PROJECT_SOURCE_DIR}/src/sidestep/*.cpp)
list(TRANSFORM sources PREPEND ${changed}/ OUTPUT_VARIABLE copies)
list(TRANSFORM sources PREPEND ${PROJECT_SOURCE_DIR}/src/sidestep/)
add_custom_command(OUTPUT ${changed}/stale.txt BYPRODUCTS ${copies}
  COMMAND sidestep_inject ${CMAKE_CURRENT_SOURCE_DIR}/mutants.json
  ${PROJECT_SOURCE_DIR}/src/sidestep ${changed}
  DEPENDS sidestep_inject mutants.json ${sources} VERBATIM)
add_custom_target(sidestep_mutated_source DEPENDS ${changed}/stale.txt)
add_test(NAME mutants.match_the_source COMMAND ${CMAKE_COMMAND} -E cat ${changed}/stale.txt)
set_tests_properties(mutants.match_the_source PROPERTIES FAIL_REGULAR_EXPRESSION "mutant")

# Only the driver includes the rule, so only it is compiled with the copy.
add_library(sidestep_mutant_driver OBJECT ../strict/driver.cpp)
add_dependencies(sidestep_mutant_driver sidestep_mutated_source)
target_include_directories(sidestep_mutant_driver BEFORE PRIVATE ${PROJECT_BINARY_DIR}/mutants)

add_executable(sidestep_mutants verdicts.cpp mutants.cpp)
target_link_libraries(sidestep_mutants
  PRIVATE sidestep_mutant_driver sidestep_search sidestep_warnings)
target_compile_definitions(sidestep_mutants
  PRIVATE MUTANTS="${CMAKE_CURRENT_SOURCE_DIR}/mutants.json")
add_test(NAME mutants.strict_scenarios COMMAND sidestep_mutants)

# The short properties once more, with the copy. They fail early, so optimizing would not pay.
sidestep_optimize_for_tests(0)
get_target_property(properties sidestep_core_proptests SOURCES)
list(TRANSFORM properties PREPEND ../)
add_executable(sidestep_mutant_proptests ${properties})
sidestep_only_for_long_tests(sidestep_mutant_proptests)
add_dependencies(sidestep_mutant_proptests sidestep_mutated_source)
target_include_directories(sidestep_mutant_proptests
  BEFORE PRIVATE ${PROJECT_BINARY_DIR}/mutants)
target_link_libraries(sidestep_mutant_proptests PRIVATE rapidcheck GTest::gtest_main)

# One test for the `test` of each mutant, and one for each of its `corpora`.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS mutants.json)
file(READ mutants.json mutants)
string(JSON count LENGTH "${mutants}")
math(EXPR last "${count} - 1")
foreach(index RANGE ${last})
  string(JSON mutant GET "${mutants}" ${index})
  string(JSON name GET "${mutant}" name)
  string(JSON test ERROR_VARIABLE absent GET "${mutant}" test)
  set(program sidestep_mutant_proptests)
  if(test MATCHES "^(Wire|RouteChoice|Histories)\\.")
    set(program sidestep_mutant_producer_proptests)
  endif()
  if(test AND (SIDESTEP_TOOLS OR program STREQUAL sidestep_mutant_proptests))
    add_test(NAME mutants.${name} CONFIGURATIONS Long
      COMMAND ${program} --gtest_filter=${test})
    set_tests_properties(mutants.${name} PROPERTIES PASS_REGULAR_EXPRESSION "Falsifiable"
      ENVIRONMENT "SIDESTEP_MUTANT=${name};RC_PARAMS=seed=1 max_success=10000 noshrink=1")
  endif()
  string(JSON corpora ERROR_VARIABLE absent GET "${mutant}" corpora)
  if(corpora)
    separate_arguments(corpora)
    # These need a whole build of the copy, which ./dev slow mutants makes.
    foreach(corpus IN LISTS corpora)
      add_test(NAME fuzz.${corpus}.${name} CONFIGURATIONS Mutated COMMAND ${CMAKE_CTEST_COMMAND}
        --test-dir ${PROJECT_BINARY_DIR}/fuzz --output-on-failure -R "^fuzz.${corpus}$")
      set_tests_properties(fuzz.${corpus}.${name}
        PROPERTIES PASS_REGULAR_EXPRESSION "found: " ENVIRONMENT SIDESTEP_MUTANT=${name})
    endforeach()
  endif()
endforeach()
