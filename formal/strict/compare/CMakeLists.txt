# The test driver once more, printing its calls of the rule. `./dev prove` repeats these calls with
# the translated code.
sidestep_optimize_for_tests(1)
set(CMAKE_UNITY_BUILD OFF)
set(driver ${PROJECT_SOURCE_DIR}/proptests/strict/driver.cpp)
set_source_files_properties(${driver}
  PROPERTIES COMPILE_OPTIONS "-include;${CMAKE_CURRENT_SOURCE_DIR}/record.h")
add_executable(sidestep_calls EXCLUDE_FROM_ALL calls.cpp ${driver})
target_link_libraries(sidestep_calls
  PRIVATE sidestep_strict_comparison sidestep_search sidestep_warnings)
