# The program that writes spec/vectors/*.json, and the test that these files are up to date.
sidestep_optimize_for_tests(0)

add_executable(sidestep_vectors
  bug_health_cases.cpp
  bug_selection_cases.cpp
  bug_send_cases.cpp
  build.cpp
  fault_table_cases.cpp
  files.cpp
  index_cases.cpp
  main.cpp
  pick_cases.cpp
  ranges.cpp
  refresh_edge_cases.cpp
  report_cases.cpp
  report_fault_table_cases.cpp
  report_index_cases.cpp
  report_route_query_cases.cpp
  report_retry_cases.cpp
  report_route_cases.cpp
  report_selection_cases.cpp
  route_cases.cpp
  route_edge_cases.cpp
  selection_cases.cpp
  selection_edge_cases.cpp
  send_async_cases.cpp
  send_begin_cases.cpp
  send_cases.cpp
  send_edge_cases.cpp
  send_loop_cases.cpp
  send_words.cpp
  steps.cpp
  strict_fault_table_cases.cpp
  strict_open_attempt_cases.cpp
  strict_selection_cases.cpp
  strict_send_cases.cpp
  validation_cases.cpp)
target_link_libraries(sidestep_vectors PRIVATE sidestep_format sidestep_warnings)
add_test(NAME vectors_are_current COMMAND sidestep_vectors --check ${PROJECT_SOURCE_DIR}/spec/vectors)
