# The networked producer. The core decides, this library does the networking with Boost.Asio.

sidestep_library(producer
  client_instance.cpp
  io/address.cpp
  io/asio_environment.cpp
  io/asio_streams.cpp
  io/connection.cpp
  io/connection_probes.cpp
  io/connections.cpp
  io/host_resolver.cpp
  io/request.cpp
  message.cpp
  monitor/failure_tracker.cpp
  monitor/health_tracker.cpp
  monitor/server_monitor.cpp
  producer.cpp
  result.cpp
  routes/brokers.cpp
  routes/name_servers.cpp
  routes/route_log.cpp
  routes/routes.cpp
  rule.cpp
  secure/signer.cpp
  sends/accumulator.cpp
  sends/attempt.cpp
  sends/batch.cpp
  sends/deadline_queue.cpp
  sends/dispatcher.cpp
  sends/outcome.cpp
  sends/pending_send.cpp
  sends/prepare.cpp
  sends/router.cpp
  sends/send_queue.cpp
  sends/sender.cpp
  sends/window.cpp
  settings.cpp)
if(WIN32)
  target_sources(sidestep_producer PRIVATE platform/windows.cpp)
  target_compile_definitions(sidestep_producer PRIVATE NOMINMAX)
  target_link_libraries(sidestep_producer PUBLIC ws2_32 mswsock PRIVATE iphlpapi)
else()
  target_sources(sidestep_producer PRIVATE platform/posix.cpp)
endif()
if(SIDESTEP_TLS)
  target_sources(sidestep_producer PRIVATE secure/hmac.cpp secure/tls.cpp)
  set_source_files_properties(secure/hmac.cpp secure/tls.cpp
    PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_link_libraries(sidestep_producer PRIVATE OpenSSL::SSL OpenSSL::Crypto)
else()
  target_sources(sidestep_producer PRIVATE secure/without_openssl.cpp)
endif()
target_link_libraries(sidestep_producer
  PUBLIC sidestep_core sidestep_protocol Threads::Threads)
sidestep_use_boost(sidestep_producer algorithm asio intrusive)
sidestep_public_headers(producer
  call.h completion.h counters.h durations.h message.h message_ref.h producer.h result.h settings.h
  io/address.h io/asio_environment.h io/environment.h io/log.h secure/credentials.h secure/tls.h)

# Lets GCC inline the small steps of a send into each other, although the code is
# position-independent.
target_compile_options(sidestep_producer
  PRIVATE $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
# One unit, for the same reason.
set_target_properties(sidestep_producer PROPERTIES UNITY_BUILD_BATCH_SIZE 0)

if(SIDESTEP_ASSERTIONS OR SIDESTEP_SANITIZE OR SIDESTEP_FUZZING_ENGINE)
  target_compile_options(sidestep_producer PRIVATE -UNDEBUG)  # turns the assertions on
endif()
