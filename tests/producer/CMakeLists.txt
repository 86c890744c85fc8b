find_package(GTest REQUIRED)
include(GoogleTest)

add_library(sidestep_sim STATIC
  sim_cluster.cpp
  sim_environment.cpp
  sim_stream.cpp)
target_include_directories(sidestep_sim PUBLIC ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(sidestep_sim PUBLIC sidestep_embedded GTest::gtest PRIVATE sidestep_warnings)

add_executable(net_test
  addresses_test.cpp
  backlog_test.cpp
  between_attempts_test.cpp
  cancellation_test.cpp
  cluster_events_test.cpp
  connection_failures_test.cpp
  connections_test.cpp
  dead_connections_test.cpp
  embedded_test.cpp
  every_step_test.cpp
  failing_steps.cpp
  inconsistent_name_servers_test.cpp
  java_rule_test.cpp
  java_troubles_test.cpp
  late_timers_test.cpp
  limits_test.cpp
  linger_test.cpp
  metrics_and_log_test.cpp
  name_servers_test.cpp
  name_space_test.cpp
  overload_test.cpp
  producer_test.cpp
  refused_messages_test.cpp
  retries_test.cpp
  route_updates_test.cpp
  routes_test.cpp
  send_kinds_test.cpp
  shutdown_test.cpp
  troubles_test.cpp)
if(SIDESTEP_TLS)
  target_sources(net_test PRIVATE access_test.cpp)
endif()
target_link_libraries(net_test PRIVATE sidestep_sim sidestep_warnings GTest::gtest_main)
gtest_discover_tests(net_test)

# Links the replacement of the files that need OpenSSL, whether this build has OpenSSL or not.
add_executable(net_without_openssl_test without_openssl_test.cpp ${PROJECT_SOURCE_DIR}/src/net/secure/without_openssl.cpp)
target_link_libraries(net_without_openssl_test PRIVATE sidestep::net sidestep_warnings GTest::gtest_main)
gtest_discover_tests(net_without_openssl_test)

if(NOT SIDESTEP_SANITIZE)  # sanitizers have their own operator new
  add_executable(net_memory_test memory_test.cpp)
  target_link_libraries(net_memory_test PRIVATE sidestep_sim sidestep_warnings GTest::gtest_main)
  gtest_discover_tests(net_memory_test)
endif()

add_executable(net_vectors_test vector_play.cpp vectors_test.cpp)
target_compile_definitions(net_vectors_test PRIVATE SPEC_VECTORS="${PROJECT_SOURCE_DIR}/spec/vectors")
target_link_libraries(net_vectors_test PRIVATE sidestep_sim sidestep::check sidestep_warnings GTest::gtest_main)
gtest_discover_tests(net_vectors_test)

# The tests with threads and real sockets, which ./dev test --tsan runs too.
add_executable(net_threads_test
  hooks_test.cpp
  host_resolver_test.cpp
  lifetime_test.cpp
  real_sockets_test.cpp
  teardown_test.cpp
  threads_test.cpp
  waiting_for_room_test.cpp)
if(SIDESTEP_SANITIZE)
  target_compile_definitions(net_threads_test PRIVATE SIDESTEP_SANITIZED)
endif()
if(SIDESTEP_TLS)
  target_sources(net_threads_test PRIVATE tls_test.cpp)
  target_compile_definitions(net_threads_test PRIVATE CERTIFICATES="${PROJECT_SOURCE_DIR}/tests/certificates.sh")
  target_link_libraries(net_threads_test PRIVATE OpenSSL::SSL)
  add_executable(global_producer global_producer.cpp)
  target_link_libraries(global_producer PRIVATE sidestep::net sidestep_warnings)
  target_compile_definitions(net_threads_test PRIVATE GLOBAL_PRODUCER="$<TARGET_FILE:global_producer>")
  add_dependencies(net_threads_test global_producer)
endif()
target_link_libraries(net_threads_test PRIVATE sidestep_sim sidestep_warnings GTest::gtest_main)
gtest_discover_tests(net_threads_test)
