# `sidestep check` accepts good clients, and finds each injected bug in the right case.
add_test(NAME check.cases
  COMMAND ${RUN_MODULE} tests.check.check_test $<TARGET_FILE:sidestep>)
# The longest test starts first.
set_tests_properties(check.cases PROPERTIES LABELS "check;partly_long" COST 300 TIMEOUT 1800
  ENVIRONMENT SIDESTEP_GRPC=$<BOOL:${SIDESTEP_GRPC}>)

add_test(NAME check.servers COMMAND ${RUN_MODULE} tests.check.servers_test $<TARGET_FILE:sidestep>)
set_tests_properties(check.servers PROPERTIES LABELS "check;partly_long" TIMEOUT 1800
  ENVIRONMENT SIDESTEP_GRPC=$<BOOL:${SIDESTEP_GRPC}>)

# The command without gRPC, whether this build has it or not. The linker takes this file instead of
# the one in the library.
add_executable(sidestep_without_grpc
  $<TARGET_OBJECTS:sidestep> ${PROJECT_SOURCE_DIR}/tools/check/servers/without_grpc.cpp)
target_link_libraries(sidestep_without_grpc
  PRIVATE sidestep_check sidestep_conform sidestep::producer sidestep_test_cluster CLI11::CLI11
  OpenSSL::Crypto sidestep_classic_trace sidestep_warnings)
add_dependencies(sidestep_without_grpc sidestep)
add_test(NAME check.without_grpc
  COMMAND ${RUN_MODULE} tests.check.without_grpc_test $<TARGET_FILE:sidestep_without_grpc>)

# The producer's program for the scorecard: ./dev slow clients.
add_executable(producer_check_program producer.cpp)
target_link_libraries(producer_check_program PRIVATE sidestep::producer sidestep_warnings)
