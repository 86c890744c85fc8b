# Tests the promises of client/spec.md through the public class.
add_library(sidestep_sim STATIC
  sim_cluster.cpp
  sim_environment.cpp
  sim_proxy.cpp)
target_link_libraries(sidestep_sim PUBLIC sidestep::client sidestep_test_cluster GTest::gtest
  PRIVATE sidestep_warnings)

add_executable(situations_test situations_test.cpp)
target_link_libraries(situations_test PRIVATE sidestep_sim sidestep_warnings GTest::gtest_main)
gtest_discover_tests(situations_test TEST_PREFIX client. NO_PRETTY_VALUES)

# The tests in virtual time.
add_executable(client_test
  backpressure_test.cpp
  connection_phases_test.cpp
  connections_test.cpp
  encoding_test.cpp
  keys_test.cpp
  linger_test.cpp
  messages_test.cpp
  monitoring_test.cpp
  old_brokers_test.cpp
  proxy_test.cpp
  routes_test.cpp
  send_queue_test.cpp
  sends_test.cpp
  settings_test.cpp
  shutdown_test.cpp
  silence_test.cpp
  test_cluster_test.cpp)
if(SIDESTEP_TLS)
  target_sources(client_test PRIVATE access_test.cpp)
endif()
include(CheckCXXSymbolExists)
check_cxx_symbol_exists(mallinfo2 malloc.h SIDESTEP_HAS_MALLINFO2)
if(SIDESTEP_HAS_MALLINFO2 AND NOT SIDESTEP_SANITIZE)  # sanitizers have their own allocator
  target_sources(client_test PRIVATE memory_test.cpp)
endif()
target_link_libraries(client_test
  PRIVATE sidestep_sim sidestep_recorded_frames sidestep_warnings GTest::gtest_main)
target_compile_options(client_test PRIVATE $<$<CONFIG:Release>:-O0>)  # the library does the work
gtest_discover_tests(client_test TEST_PREFIX client. NO_PRETTY_VALUES)

# Links the replacement of the files that need OpenSSL, whether this build has OpenSSL or not.
add_executable(client_without_openssl_test without_openssl_test.cpp
  ${SIDESTEP_INCLUDE}/sidestep/client/sockets/without_openssl.cpp)
target_link_libraries(client_without_openssl_test
  PRIVATE sidestep::client sidestep_warnings GTest::gtest_main)
gtest_discover_tests(client_without_openssl_test TEST_PREFIX client.)

# The tests with threads and real sockets, which ./dev test --tsan runs too.
add_executable(client_threads_test
  handlers_test.cpp
  host_names_test.cpp
  lifetime_test.cpp
  resolver_test.cpp
  sockets_test.cpp
  threads_test.cpp
  ${PROJECT_SOURCE_DIR}/tests/producer/scripted_dns.cpp)
target_compile_options(client_threads_test PRIVATE $<$<CONFIG:Release>:-O0>)
if(SIDESTEP_SANITIZE)
  target_compile_definitions(client_threads_test PRIVATE SIDESTEP_SANITIZED)
endif()
if(SIDESTEP_TLS)
  target_sources(client_threads_test PRIVATE tls_test.cpp)
  target_compile_definitions(client_threads_test
    PRIVATE CERTIFICATES="${PROJECT_SOURCE_DIR}/tests/certificates.sh")
  target_link_libraries(client_threads_test PRIVATE OpenSSL::SSL)
  add_executable(global_producer global_producer.cpp)
  target_link_libraries(global_producer PRIVATE sidestep::client sidestep_warnings)
  target_compile_definitions(client_threads_test
    PRIVATE GLOBAL_PRODUCER="$<TARGET_FILE:global_producer>")
  add_dependencies(client_threads_test global_producer)
endif()
target_link_libraries(client_threads_test
  PRIVATE sidestep_sim sidestep_warnings GTest::gtest_main ${CMAKE_DL_LIBS})
gtest_discover_tests(client_threads_test TEST_PREFIX client. NO_PRETTY_VALUES)
