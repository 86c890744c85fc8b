# The mutants: a changed copy of the library, in which a switch turns on one bug at a time.
add_executable(sidestep_inject inject.cpp)
target_link_libraries(sidestep_inject PRIVATE sidestep_common sidestep_warnings)

# sidestep_mutate(TARGET TEST SOURCE COPY): TARGET copies the folder SOURCE, with the mutants of the
# file mutants.json of the caller's folder. TEST fails if one of them does not match the source.
function(sidestep_mutate target test source changed)
  # The copies are outputs, too. Otherwise a change of one needs a second build.
  file(GLOB_RECURSE sources RELATIVE ${source} CONFIGURE_DEPENDS ${source}/*.h ${source}/*.cpp)
  list(TRANSFORM sources PREPEND ${changed}/ OUTPUT_VARIABLE copies)
  list(TRANSFORM sources PREPEND ${source}/)
  add_custom_command(OUTPUT ${changed}/stale.txt BYPRODUCTS ${copies}
    COMMAND sidestep_inject ${CMAKE_CURRENT_SOURCE_DIR}/mutants.json ${source} ${changed}
    DEPENDS sidestep_inject mutants.json ${sources} VERBATIM)
  add_custom_target(${target} ALL DEPENDS ${changed}/stale.txt)
  add_test(NAME ${test} COMMAND ${CMAKE_COMMAND} -E cat ${changed}/stale.txt)
  set_tests_properties(${test} PROPERTIES FAIL_REGULAR_EXPRESSION "mutant")
endfunction()

sidestep_mutate(sidestep_mutated_source mutants.match_the_source
  ${PROJECT_SOURCE_DIR}/src/sidestep ${PROJECT_BINARY_DIR}/mutants/sidestep)

# Only the driver includes the rule, so only it is compiled with the copy.
add_library(sidestep_mutant_driver OBJECT ../strict/driver.cpp)
add_dependencies(sidestep_mutant_driver sidestep_mutated_source)
target_include_directories(sidestep_mutant_driver BEFORE PRIVATE ${PROJECT_BINARY_DIR}/mutants)

add_executable(sidestep_mutants verdicts.cpp mutants.cpp)
target_link_libraries(sidestep_mutants
  PRIVATE sidestep_mutant_driver sidestep_search sidestep_strict_model sidestep_warnings)
target_compile_definitions(sidestep_mutants
  PRIVATE MUTANTS="${CMAKE_CURRENT_SOURCE_DIR}/mutants.json")
add_test(NAME mutants.strict_scenarios COMMAND sidestep_mutants)

# The short properties and the state machine of Java's rules once more, with the copy. They fail
# early, so optimizing would not pay.
sidestep_optimize_for_tests(0)
get_target_property(properties sidestep_core_proptests SOURCES)
list(TRANSFORM properties PREPEND ../)
set(state_machine ../model/model_producer.cpp ../model/state_machine_test.cpp)
# In one file with the properties, the names of `strict` would hide those of the public classes.
set_source_files_properties(${state_machine} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
add_executable(sidestep_mutant_proptests ${properties} ${state_machine})
sidestep_only_for_long_tests(sidestep_mutant_proptests)
add_dependencies(sidestep_mutant_proptests sidestep_mutated_source)
target_include_directories(sidestep_mutant_proptests
  BEFORE PRIVATE ${PROJECT_BINARY_DIR}/mutants)
target_link_libraries(sidestep_mutant_proptests PRIVATE rapidcheck GTest::gtest_main)

# sidestep_test_mutants(PROGRAM FUZZERS): one test for the `test` of each mutant of the caller's
# folder, which PROGRAM has, and one for each of its `corpora`, which the build folder FUZZERS has.
# The producer's properties have a program of their own.
function(sidestep_test_mutants program fuzzers)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS mutants.json)
  file(READ mutants.json mutants)
  string(JSON count LENGTH "${mutants}")
  math(EXPR last "${count} - 1")
  foreach(index RANGE ${last})
    string(JSON mutant GET "${mutants}" ${index})
    string(JSON name GET "${mutant}" name)
    string(JSON test ERROR_VARIABLE absent GET "${mutant}" test)
    set(runner ${program})
    if(test MATCHES "^Producer\\.")
      set(runner sidestep_mutant_producer_proptests)
      if(NOT SIDESTEP_PRODUCER)
        continue()
      endif()
    endif()
    if(test)
      add_test(NAME mutants.${name} CONFIGURATIONS Long
        COMMAND ${runner} --gtest_filter=${test})
      set_tests_properties(mutants.${name} PROPERTIES
        PASS_REGULAR_EXPRESSION "Falsifiable; is broken"
        ENVIRONMENT "SIDESTEP_MUTANT=${name};RC_PARAMS=seed=1 max_success=10000 noshrink=1")
    endif()
    string(JSON corpora ERROR_VARIABLE absent GET "${mutant}" corpora)
    if(corpora)
      separate_arguments(corpora)
      # These need a whole build of the copy, which ./dev slow mutants makes.
      foreach(corpus IN LISTS corpora)
        add_test(NAME fuzz.${corpus}.${name} CONFIGURATIONS Mutated COMMAND ${CMAKE_CTEST_COMMAND}
          --test-dir ${fuzzers} --output-on-failure -R "^fuzz.${corpus}$")
        set_tests_properties(fuzz.${corpus}.${name}
          PROPERTIES PASS_REGULAR_EXPRESSION "found: " ENVIRONMENT SIDESTEP_MUTANT=${name})
      endforeach()
    endif()
  endforeach()
endfunction()

sidestep_test_mutants(sidestep_mutant_proptests ${PROJECT_BINARY_DIR}/fuzz)
