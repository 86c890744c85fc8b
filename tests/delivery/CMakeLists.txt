# The profile `delivery` accepts clients of any correct design, and finds the bugs that published clients had.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME check.delivery COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/delivery_test.py $<TARGET_FILE:sidestep>)
set_tests_properties(check.delivery PROPERTIES LABELS check COST 300)  # the longest test starts first
