# The vectors against the core, and what vectors can't show. Expectations about the send loops of Java
# are derived by hand here, because no published client runs those vectors.

sidestep_optimize_for_tests(0)

add_executable(core_tests
  constants_test.cpp
  fault_strategy_test.cpp
  java_selection_test.cpp
  java_send_test.cpp
  publish_info_test.cpp
  rule_names_test.cpp
  select_strict_test.cpp
  strict/fault_table_test.cpp
  strict/hedging_test.cpp
  strict/selection_test.cpp
  strict/send_test.cpp
  strict_test.cpp
  validation_test.cpp)
target_compile_definitions(core_tests PRIVATE SPEC_PAGES="${PROJECT_SOURCE_DIR}/spec")
target_link_libraries(core_tests PRIVATE sidestep::core GTest::gtest_main sidestep_warnings)
gtest_discover_tests(core_tests)

add_executable(core_threads_test threads_test.cpp)
target_link_libraries(core_threads_test PRIVATE sidestep::core GTest::gtest_main sidestep_warnings)
gtest_discover_tests(core_threads_test)

add_executable(send_test
  send_async_test.cpp
  send_begin_test.cpp
  send_exhaustive_test.cpp
  send_loop_test.cpp
  updates_test.cpp)
target_link_libraries(send_test PRIVATE sidestep::core sidestep_warnings GTest::gtest_main)
gtest_discover_tests(send_test)

add_executable(vectors_test header_vectors_test.cpp vectors_test.cpp)
gtest_discover_tests(vectors_test)

# The same with the core's files compiled for coverage: ./dev test --coverage. Exceptions are off since they add branches, and the core throws none.
get_target_property(core_files sidestep_core SOURCES_IN_CORE)
list(TRANSFORM core_files PREPEND ${PROJECT_SOURCE_DIR}/src/core/)
add_executable(vectors_cover EXCLUDE_FROM_ALL ${core_files} vectors_test.cpp)
set_source_files_properties(${core_files} PROPERTIES COMPILE_OPTIONS "-O0;--coverage;-fprofile-abs-path;-fprofile-update=atomic;-fno-exceptions")
set_target_properties(vectors_cover PROPERTIES UNITY_BUILD OFF LINK_OPTIONS --coverage)

foreach(test vectors_test vectors_cover)
  target_compile_definitions(${test} PRIVATE
    SIDESTEP_VECTORS="${PROJECT_SOURCE_DIR}/spec/vectors")
  target_link_libraries(${test} PRIVATE sidestep_format sidestep_model GTest::gtest_main sidestep_warnings)
endforeach()
