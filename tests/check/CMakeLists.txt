# `sidestep check` accepts our producer, and finds each injected bug in the right case.
add_executable(check_producer producer.cpp)
target_link_libraries(check_producer PRIVATE sidestep_producer sidestep_warnings)
add_test(NAME check.cases
  COMMAND ${RUN_MODULE} tests.check.check_test $<TARGET_FILE:sidestep>
  $<TARGET_FILE:check_producer>)
# The longest test starts first.
set_tests_properties(check.cases PROPERTIES LABELS check COST 300 TIMEOUT 1800)
