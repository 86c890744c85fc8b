# The networked producer. `centre` carries out the rule's steps, `layers` has the features around
# it, and `sockets` is the real network.

sidestep_library(producer
  centre/attempts.cpp
  centre/client.cpp
  centre/connection.cpp
  centre/connector.cpp
  centre/name_servers.cpp
  centre/outcome.cpp
  centre/pool.cpp
  centre/request.cpp
  centre/route_choice.cpp
  centre/routes.cpp
  layers/batching.cpp
  layers/capacity.cpp
  layers/dispatcher.cpp
  layers/lane.cpp
  layers/pipeline.cpp
  layers/send_queue.cpp
  message.cpp
  producer.cpp
  result.cpp
  settings.cpp
  sockets/resolver.cpp)
if(WIN32)
  target_sources(sidestep_producer PRIVATE sockets/windows.cpp)
  target_compile_definitions(sidestep_producer PRIVATE NOMINMAX)
  target_link_libraries(sidestep_producer PUBLIC ws2_32 mswsock)
else()
  target_sources(sidestep_producer PRIVATE sockets/posix.cpp)
endif()
if(SIDESTEP_TLS)
  target_sources(sidestep_producer PRIVATE sockets/hmac.cpp sockets/tls.cpp)
  # A test replaces these two files when it links.
  set_source_files_properties(sockets/hmac.cpp sockets/tls.cpp
    PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_link_libraries(sidestep_producer PRIVATE OpenSSL::SSL OpenSSL::Crypto)
else()
  target_sources(sidestep_producer PRIVATE sockets/without_openssl.cpp)
endif()
target_link_libraries(sidestep_producer
  PUBLIC sidestep_protocol Threads::Threads)
sidestep_use_boost(sidestep_producer algorithm asio container intrusive)
sidestep_public_headers(producer
  call.h completion.h counters.h credentials.h durations.h log.h message.h message_ref.h producer.h
  result.h settings.h tls.h)

if(SIDESTEP_TESTS)
  # The unity build would hide a missing include, so all_verify_interface_header_sets also compiles
  # each private header alone.
  file(GLOB private_headers CONFIGURE_DEPENDS centre/*.h layers/*.h sockets/*.h)
  target_sources(sidestep_producer_headers INTERFACE FILE_SET HEADERS
    FILES address.h assertion.h intrusive_list.h ${private_headers})
endif()

# Lets GCC inline the small steps of a send into each other, although the code is
# position-independent.
target_compile_options(sidestep_producer
  PRIVATE $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
# One unit, for the same reason.
set_target_properties(sidestep_producer PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
