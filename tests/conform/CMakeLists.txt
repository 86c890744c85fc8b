# Tests of tools/conform. Each check must fail on a planted fault.

add_executable(conform_test
  adapter_test.cpp
  compare_test.cpp
  describe_test.cpp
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
target_compile_definitions(conform_test PRIVATE
  TEST_ADAPTERS="${CMAKE_CURRENT_SOURCE_DIR}/adapters"
  TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/data"
  TEST_PYTHON="${Python3_EXECUTABLE}"
  SPEC_VECTORS="${PROJECT_SOURCE_DIR}/spec/vectors"
  SCHEMA_FILE="${PROJECT_SOURCE_DIR}/spec/vectors/schema.json")
target_link_libraries(conform_test PRIVATE sidestep_conform pugixml GTest::gtest_main sidestep_warnings)
gtest_discover_tests(conform_test PROPERTIES LABELS conform)

add_executable(core_adapter adapters/core_adapter.cpp)
target_link_libraries(core_adapter PRIVATE sidestep_conform sidestep_warnings)
