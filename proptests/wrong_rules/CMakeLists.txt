# Programs with a changed copy of the core, in which a switch turns on one change at a time.

# sidestep_changed_core(NAME RUNNER OUTPUT SCRIPT INPUT…): the program sidestep_NAME. SCRIPT makes the copy, and writes the file OUTPUT.
function(sidestep_changed_core name runner output script)
  file(GLOB_RECURSE core RELATIVE ${PROJECT_SOURCE_DIR}/src CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/core/*)
  set(changed ${PROJECT_BINARY_DIR}/${name})
  get_target_property(sources sidestep_core SOURCES_IN_CORE)
  list(TRANSFORM sources PREPEND ${changed}/core/)
  list(TRANSFORM core PREPEND ${changed}/ OUTPUT_VARIABLE copies)  # also the headers: or else a change of one needs a second build
  list(TRANSFORM core PREPEND ${PROJECT_SOURCE_DIR}/src/)
  add_custom_command(OUTPUT ${changed}/${output} BYPRODUCTS ${copies}
    COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${PROJECT_SOURCE_DIR}/src ${changed}
    DEPENDS ${script} ${ARGN} ${core})

  # The runner uses the headers of src, the core those of the copy.
  add_library(sidestep_${name}_runner OBJECT EXCLUDE_FROM_ALL ${runner})
  target_link_libraries(sidestep_${name}_runner PUBLIC sidestep_stories PRIVATE sidestep_warnings)
  add_executable(sidestep_${name} ${sources} ${changed}/${output})
  target_include_directories(sidestep_${name} BEFORE PRIVATE ${changed} ${PROJECT_SOURCE_DIR})
  target_compile_options(sidestep_${name} PRIVATE -w -Wno-narrowing -O1)  # the switches cause many warnings, and compile slowly with -O3
  target_link_libraries(sidestep_${name} PRIVATE sidestep_${name}_runner)
endfunction()

sidestep_changed_core(wrong_rules "wrong_rules.cpp;verdicts.cpp" planted wrong_rules.py wrong_rules.json)
add_test(NAME proptests.wrong_rules_are_caught COMMAND sidestep_wrong_rules --check ${PROJECT_SOURCE_DIR})
