add_executable(send_test
  updates_test.cpp
  send_async_test.cpp
  send_begin_test.cpp
  send_exhaustive_test.cpp
  send_loop_test.cpp
  send_reports_test.cpp
  send_rows_test.cpp
  validation_test.cpp)
target_link_libraries(send_test PRIVATE sidestep::core sidestep_warnings GTest::gtest_main)
target_compile_definitions(send_test PRIVATE SIDESTEP_PLAYED="${PROJECT_SOURCE_DIR}/tests/external/conversation/play.sh")
gtest_discover_tests(send_test)
