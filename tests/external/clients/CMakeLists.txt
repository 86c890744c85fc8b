# The judge of `sidestep check`, for the runs on real servers of ./dev slow clients.
add_executable(judge_record judge_record.cpp)
target_link_libraries(judge_record PRIVATE sidestep_check sidestep_warnings)

add_test(NAME check.scorecard
  COMMAND ${RUN_MODULE} tests.external.clients.scorecard_test $<TARGET_FILE:judge_record>)
set_tests_properties(check.scorecard PROPERTIES LABELS check)
