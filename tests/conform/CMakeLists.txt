# Tests of the conformance kit. Each check must fail on a planted fault.
find_package(GTest REQUIRED)
find_package(Python3 REQUIRED COMPONENTS Interpreter)
include(GoogleTest)

add_executable(check_test
  adapter_test.cpp
  compare_test.cpp
  describe_test.cpp
  failures_test.cpp
  fixtures.cpp
  explain_test.cpp
  generate_test.cpp
  json_form_test.cpp
  plan_test.cpp
  printable_test.cpp
  runner_test.cpp
  schema_test.cpp
  shrink_test.cpp
  trace_test.cpp)
target_compile_definitions(check_test PRIVATE
  TEST_ADAPTERS="${CMAKE_CURRENT_SOURCE_DIR}/adapters"
  TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/data"
  TEST_PYTHON="${Python3_EXECUTABLE}"
  SPEC_VECTORS="${PROJECT_SOURCE_DIR}/spec/vectors"
  SCHEMA_FILE="${PROJECT_SOURCE_DIR}/spec/vectors/schema.json")
find_package(pugixml REQUIRED)
target_link_libraries(check_test PRIVATE sidestep_check pugixml GTest::gtest_main $<BUILD_INTERFACE:sidestep_warnings>)
gtest_discover_tests(check_test PROPERTIES LABELS check)

add_executable(core_adapter adapters/core_adapter.cpp)
target_link_libraries(core_adapter PRIVATE sidestep_check sidestep_warnings)

add_test(NAME check.cli COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/cli_test.py $<TARGET_FILE:sidestep>)
add_test(NAME check.diff COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/diff_cli_test.py $<TARGET_FILE:sidestep>)
add_test(NAME check.send COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/send_cli_test.py $<TARGET_FILE:sidestep>)
set_tests_properties(check.cli check.diff check.send PROPERTIES LABELS check)
if(NOT SIDESTEP_SANITIZE)
  add_test(NAME check.example COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/example_test.py $<TARGET_FILE:sidestep>)
endif()
