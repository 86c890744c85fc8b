# `sidestep check` accepts our producer, and finds each planted bug in the right case.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_executable(delivery_producer producer.cpp)
target_link_libraries(delivery_producer PRIVATE sidestep_net sidestep_warnings)
add_test(NAME check.delivery
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/delivery_test.py $<TARGET_FILE:sidestep> $<TARGET_FILE:delivery_producer>)
set_tests_properties(check.delivery PROPERTIES LABELS check COST 300 TIMEOUT 900)  # the longest test starts first
