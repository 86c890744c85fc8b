# The mutation score: one program has all mutants of the rule. `./dev slow mutate` builds and runs it.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(changed ${PROJECT_BINARY_DIR}/mutants)
get_target_property(sources sidestep_core SOURCES)
list(TRANSFORM sources PREPEND ${changed}/core/)
file(GLOB_RECURSE core RELATIVE ${PROJECT_SOURCE_DIR}/src CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/core/*)
list(TRANSFORM core PREPEND ${changed}/ OUTPUT_VARIABLE copies)  # also the headers: or else a change of one needs a second build
list(TRANSFORM core PREPEND ${PROJECT_SOURCE_DIR}/src/)
add_custom_command(OUTPUT ${changed}/mutants.tsv BYPRODUCTS ${copies}
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/switches.py ${PROJECT_SOURCE_DIR}/src ${changed}
  DEPENDS switches.py header.py ${core})

# The runner uses the headers of src, the core those of the copy.
add_library(sidestep_mutants_runner OBJECT EXCLUDE_FROM_ALL score/runner.cpp)
target_include_directories(sidestep_mutants_runner PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_mutants_runner PUBLIC sidestep::check PRIVATE sidestep_warnings)
add_executable(sidestep_mutants EXCLUDE_FROM_ALL ${sources} ${changed}/mutants.tsv)
target_include_directories(sidestep_mutants BEFORE PRIVATE ${changed} ${PROJECT_SOURCE_DIR})
target_compile_options(sidestep_mutants PRIVATE -w -Wno-narrowing -O1)  # the switches cause many warnings, and compile slowly with -O3
target_link_libraries(sidestep_mutants PRIVATE sidestep_mutants_runner)
