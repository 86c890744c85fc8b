# The mutants: a changed copy of the library, in which a switch turns on one bug at a time.
add_executable(sidestep_inject inject.cpp)
target_link_libraries(sidestep_inject PRIVATE sidestep_util sidestep_warnings)

# The copies of the headers are outputs, too. Otherwise a change of one needs a second build.
set(changed ${PROJECT_BINARY_DIR}/mutants)
file(GLOB_RECURSE headers RELATIVE ${PROJECT_SOURCE_DIR}/src/sidestep
  CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/sidestep/*.h)
list(TRANSFORM headers PREPEND ${changed}/ OUTPUT_VARIABLE copies)
list(TRANSFORM headers PREPEND ${PROJECT_SOURCE_DIR}/src/sidestep/)
add_custom_command(OUTPUT ${changed}/injected BYPRODUCTS ${copies}
  COMMAND sidestep_inject ${CMAKE_CURRENT_SOURCE_DIR}/mutants.json
  ${PROJECT_SOURCE_DIR}/src/sidestep ${changed}
  DEPENDS sidestep_inject mutants.json ${headers} VERBATIM)

# Only the driver includes the rule, so only it is compiled with the copy.
add_library(sidestep_mutant_driver OBJECT ../strict/driver.cpp ${changed}/injected)
target_include_directories(sidestep_mutant_driver BEFORE PRIVATE ${changed} ${PROJECT_SOURCE_DIR})

add_executable(sidestep_mutants verdicts.cpp mutants.cpp)
target_link_libraries(sidestep_mutants
  PRIVATE sidestep_mutant_driver sidestep_search sidestep_warnings)
target_compile_definitions(sidestep_mutants
  PRIVATE MUTANTS="${CMAKE_CURRENT_SOURCE_DIR}/mutants.json")
add_test(NAME proptests.mutants_are_caught COMMAND sidestep_mutants)
