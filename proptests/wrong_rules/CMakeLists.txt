# The wrong rules: a changed copy of the core, in which a switch turns on one change at a time.

# sidestep_changed_core(NAME RUNNER… OUTPUT FILE COMMAND WORD… DEPENDS INPUT…): the program
# sidestep_NAME. The command gets the folder src and the folder of the copy, and writes FILE there.
function(sidestep_changed_core name)
  cmake_parse_arguments(PARSE_ARGV 1 its "" OUTPUT "COMMAND;DEPENDS")
  set(changed ${PROJECT_BINARY_DIR}/${name})
  get_target_property(sources sidestep_core SOURCES_IN_CORE)
  list(TRANSFORM sources PREPEND ${changed}/core/)
  # The copies of the headers are outputs, too. Otherwise a change of one needs a second build.
  file(GLOB_RECURSE core RELATIVE ${PROJECT_SOURCE_DIR}/src CONFIGURE_DEPENDS
    ${PROJECT_SOURCE_DIR}/src/core/*)
  list(TRANSFORM core PREPEND ${changed}/ OUTPUT_VARIABLE copies)
  list(TRANSFORM core PREPEND ${PROJECT_SOURCE_DIR}/src/)
  add_custom_command(OUTPUT ${changed}/${its_OUTPUT} BYPRODUCTS ${copies}
    COMMAND ${its_COMMAND} ${PROJECT_SOURCE_DIR}/src ${changed}
    DEPENDS ${its_DEPENDS} ${core} VERBATIM)

  # The runner uses the headers of src, the core those of the copy.
  add_library(sidestep_${name}_runner OBJECT EXCLUDE_FROM_ALL ${its_UNPARSED_ARGUMENTS})
  target_link_libraries(sidestep_${name}_runner PUBLIC sidestep_stories PRIVATE sidestep_warnings)
  add_executable(sidestep_${name} ${sources} ${changed}/${its_OUTPUT})
  target_include_directories(sidestep_${name} BEFORE PRIVATE ${changed} ${PROJECT_SOURCE_DIR})
  if(NOT MSVC)  # the switches cause many warnings, and compile slowly with -O3
    target_compile_options(sidestep_${name} PRIVATE -w -Wno-narrowing -O1)
  endif()
  target_link_libraries(sidestep_${name} PRIVATE sidestep_${name}_runner)
endfunction()

add_executable(sidestep_plant plant.cpp)
target_link_libraries(sidestep_plant PRIVATE sidestep_support sidestep_warnings)

sidestep_changed_core(wrong_rules wrong_rules.cpp verdicts.cpp OUTPUT planted
  COMMAND sidestep_plant ${CMAKE_CURRENT_SOURCE_DIR}/wrong_rules.json
  DEPENDS sidestep_plant wrong_rules.json)
add_test(NAME proptests.wrong_rules_are_caught
  COMMAND sidestep_wrong_rules --check ${PROJECT_SOURCE_DIR})
