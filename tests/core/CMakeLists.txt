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

foreach(test vectors_test)
  target_compile_definitions(${test} PRIVATE
    SIDESTEP_VECTORS="${PROJECT_SOURCE_DIR}/spec/vectors")
  target_link_libraries(${test} PRIVATE sidestep_format GTest::gtest_main sidestep_warnings)
endforeach()
