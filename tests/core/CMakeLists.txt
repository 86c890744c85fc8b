# Route, index, fault table, detector and selection, in the order of the specification; and the vectors against the core.

add_executable(core_tests
  constants_test.cpp
  detector_test.cpp
  fault_table_test.cpp
  index_test.cpp
  pick_test.cpp
  route_test.cpp
  select_java_test.cpp
  select_strict_test.cpp)
target_compile_definitions(core_tests PRIVATE SPEC_PAGES="${PROJECT_SOURCE_DIR}/spec")
target_link_libraries(core_tests PRIVATE sidestep::core GTest::gtest_main sidestep_warnings)
gtest_discover_tests(core_tests)

add_executable(vectors_test vectors_test.cpp)
gtest_discover_tests(vectors_test)

# The same with the core's files compiled for coverage: ./dev test --coverage. Exceptions are off since they add branches, and the core throws none.
get_target_property(core_files sidestep_core SOURCES)
list(TRANSFORM core_files PREPEND ${PROJECT_SOURCE_DIR}/src/core/)
add_executable(vectors_cover EXCLUDE_FROM_ALL ${core_files} vectors_test.cpp)
set_source_files_properties(${core_files} PROPERTIES COMPILE_OPTIONS "-O0;--coverage;-fprofile-abs-path;-fprofile-update=atomic;-fno-exceptions")
set_target_properties(vectors_cover PROPERTIES UNITY_BUILD OFF LINK_OPTIONS --coverage)

foreach(test vectors_test vectors_cover)
  target_compile_definitions(${test} PRIVATE
    SIDESTEP_VECTORS="${PROJECT_SOURCE_DIR}/spec/vectors"
    SIDESTEP_COUNTEREXAMPLES="${PROJECT_SOURCE_DIR}/formal/counterexamples")
  target_link_libraries(${test} PRIVATE sidestep::conform sidestep_model GTest::gtest_main sidestep_warnings)
endforeach()
