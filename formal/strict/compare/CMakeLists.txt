# The core once more, printing its calls of the rule. `./dev prove` repeats these calls with the translated code.
sidestep_optimize_for_tests(1)
get_target_property(sources sidestep_core SOURCES_IN_CORE)
list(TRANSFORM sources PREPEND ${PROJECT_SOURCE_DIR}/src/core/)
add_library(sidestep_recording_core OBJECT EXCLUDE_FROM_ALL ${sources})
target_link_libraries(sidestep_recording_core PRIVATE sidestep_properties)
target_compile_options(sidestep_recording_core PRIVATE -include ${CMAKE_CURRENT_SOURCE_DIR}/record.h)
add_executable(sidestep_calls EXCLUDE_FROM_ALL calls.cpp)
target_link_libraries(sidestep_calls PRIVATE sidestep_recording_core sidestep_properties sidestep_warnings)
