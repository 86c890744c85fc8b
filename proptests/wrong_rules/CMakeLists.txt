# The wrong rules: a changed copy of the library, in which a switch turns on one bug at a time.
add_executable(sidestep_inject inject.cpp)
target_link_libraries(sidestep_inject PRIVATE sidestep_support sidestep_warnings)

# The copies of the headers are outputs, too. Otherwise a change of one needs a second build.
set(changed ${PROJECT_BINARY_DIR}/wrong_rules)
file(GLOB_RECURSE headers RELATIVE ${PROJECT_SOURCE_DIR}/src/sidestep CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/sidestep/*.h)
list(TRANSFORM headers PREPEND ${changed}/ OUTPUT_VARIABLE copies)
list(TRANSFORM headers PREPEND ${PROJECT_SOURCE_DIR}/src/sidestep/)
add_custom_command(OUTPUT ${changed}/injected BYPRODUCTS ${copies}
  COMMAND sidestep_inject ${CMAKE_CURRENT_SOURCE_DIR}/wrong_rules.json ${PROJECT_SOURCE_DIR}/src/sidestep ${changed}
  DEPENDS sidestep_inject wrong_rules.json ${headers} VERBATIM)

# Only the driver includes the rule, so only it is compiled with the copy.
add_library(sidestep_wrong_driver OBJECT ../strict/driver.cpp ${changed}/injected)
target_include_directories(sidestep_wrong_driver BEFORE PRIVATE ${changed} ${PROJECT_SOURCE_DIR})

add_executable(sidestep_wrong_rules verdicts.cpp wrong_rules.cpp)
target_link_libraries(sidestep_wrong_rules PRIVATE sidestep_wrong_driver sidestep_search sidestep_warnings)
target_compile_definitions(sidestep_wrong_rules PRIVATE WRONG_RULES="${CMAKE_CURRENT_SOURCE_DIR}/wrong_rules.json")
add_test(NAME proptests.wrong_rules_are_caught COMMAND sidestep_wrong_rules)
