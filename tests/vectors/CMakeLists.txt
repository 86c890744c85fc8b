# The files of spec/vectors are up to date, and the public classes pass them.
add_test(NAME vectors.are_current CONFIGURATIONS Long
  COMMAND sidestep_write_vectors --check ${PROJECT_SOURCE_DIR}/spec/vectors)

sidestep_optimize_for_tests(0)
add_compile_definitions(VECTORS="${PROJECT_SOURCE_DIR}/spec/vectors/")
set(sources
  input_vectors_test.cpp send_vectors_test.cpp strategy_vectors_test.cpp strict_vectors_test.cpp)
add_executable(sidestep_vectors_test ${sources})
target_link_libraries(sidestep_vectors_test
  PRIVATE sidestep_common GTest::gtest_main sidestep_warnings)
add_test(NAME vectors.public_classes COMMAND sidestep_vectors_test)

# The vectors of each step catch every mutant of that step's source, unless the mutant has a member
# `no_vector` with the reason. proptests/README.md describes the mutants.
add_executable(sidestep_mutant_vectors ${sources})
sidestep_only_for_long_tests(sidestep_mutant_vectors)
add_dependencies(sidestep_mutant_vectors sidestep_mutated_source)
target_include_directories(sidestep_mutant_vectors BEFORE PRIVATE ${PROJECT_BINARY_DIR}/mutants)
target_link_libraries(sidestep_mutant_vectors PRIVATE sidestep_common GTest::gtest_main)
# A wrong queue id makes the public classes read beyond a vector, which must not depend on luck.
target_compile_definitions(sidestep_mutant_vectors PRIVATE _GLIBCXX_ASSERTIONS)
add_test(NAME mutants.vectors.pass_without_one CONFIGURATIONS Long
  COMMAND sidestep_mutant_vectors)

set(list ${PROJECT_SOURCE_DIR}/proptests/mutants/mutants.json)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${list})
file(READ ${list} mutants)
string(JSON count LENGTH "${mutants}")
math(EXPR last "${count} - 1")
foreach(index RANGE ${last})
  string(JSON mutant GET "${mutants}" ${index})
  string(JSON name GET "${mutant}" name)
  string(JSON file GET "${mutant}" file)
  string(JSON no_vector ERROR_VARIABLE absent GET "${mutant}" no_vector)
  if(NOT no_vector AND file MATCHES "^core/strict/(errors|fault_table|rotation|select)")
    set(filter StrictVectors.*)
  elseif(no_vector OR file MATCHES "strict|^protocol/|^producer/")
    continue()
  elseif(file STREQUAL validation.h)
    set(filter InputVectors.Validation)
  elseif(file MATCHES "publish_info|utf16")
    set(filter InputVectors.Route:InputVectors.Keys)
  elseif(file MATCHES "_send")
    set(filter SendVectors.*)
  else()
    set(filter ExactVectors.*:SelectionVectors.*)
  endif()
  # With cmake in between, ctest sees an abort as an exit code.
  add_test(NAME mutants.vectors.${name} CONFIGURATIONS Long
    COMMAND ${CMAKE_COMMAND} -E env SIDESTEP_MUTANT=${name}
    $<TARGET_FILE:sidestep_mutant_vectors> --gtest_filter=${filter} --gtest_fail_fast)
  set_tests_properties(mutants.vectors.${name}
    PROPERTIES PASS_REGULAR_EXPRESSION "FAILED TEST;Assertion .* failed")
endforeach()
