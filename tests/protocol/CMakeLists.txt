# Tests of src/sidestep/protocol, including frames recorded from real clients and servers.
sidestep_optimize_for_tests(0)

add_library(sidestep_recorded_frames STATIC recorded.cpp)
target_compile_definitions(sidestep_recorded_frames
  PUBLIC TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/data")
target_link_libraries(sidestep_recorded_frames
  PUBLIC sidestep_protocol Boost::json PRIVATE sidestep_warnings)

add_executable(protocol_test
  address_test.cpp
  responses_test.cpp
  decoder_test.cpp
  header_test.cpp
  largest_allocation.cpp
  message_test.cpp
  recorded_test.cpp
  request_decoder_test.cpp
  requests_test.cpp
  route_document_test.cpp
  signature_test.cpp)
# Replaces operator new: nothing else may see its definition.
set_source_files_properties(largest_allocation.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_link_libraries(protocol_test
  PRIVATE sidestep_server_protocol sidestep_recorded_frames GTest::gtest_main sidestep_warnings)
gtest_discover_tests(protocol_test PROPERTIES LABELS protocol)
