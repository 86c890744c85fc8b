# The comparison with the published Java clients: ./dev releases.
add_executable(sidestep_compare_jars EXCLUDE_FROM_ALL compare.cpp)
target_compile_definitions(sidestep_compare_jars
  PRIVATE RUN_ADAPTER="${CMAKE_CURRENT_SOURCE_DIR}/run.sh")
target_link_libraries(sidestep_compare_jars
  PRIVATE sidestep_harness sidestep_testing CLI11::CLI11 sidestep_warnings)

# Their transports, over sockets: ./dev slow java.
add_executable(sidestep_jar_transport EXCLUDE_FROM_ALL transport.cpp)
target_compile_definitions(sidestep_jar_transport
  PRIVATE RUN_ADAPTER="${CMAKE_CURRENT_SOURCE_DIR}/run.sh")
target_link_libraries(sidestep_jar_transport
  PRIVATE sidestep_harness sidestep_test_cluster GTest::gtest_main sidestep_warnings)

# The producer against the client 5.5.1, on the same servers: ./dev slow java.
add_executable(sidestep_jar_producer EXCLUDE_FROM_ALL producer.cpp producer_faults.cpp)
target_compile_definitions(sidestep_jar_producer
  PRIVATE RUN_ADAPTER="${CMAKE_CURRENT_SOURCE_DIR}/run.sh")
target_compile_options(sidestep_jar_producer PRIVATE -O0)  # it mostly waits
target_link_libraries(sidestep_jar_producer
  PRIVATE sidestep::producer sidestep_harness sidestep_test_cluster GTest::gtest_main
  sidestep_warnings)
