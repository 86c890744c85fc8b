# The library. A send passes the `pipeline`, where it waits, and then the `sender`, which carries
# out the rule's steps. `sockets` is the real network.

sidestep_library(client
  sender/attempts.cpp
  sender/sender.cpp
  sender/connection.cpp
  sender/connector.cpp
  sender/name_servers.cpp
  sender/old_brokers.cpp
  sender/outcome.cpp
  sender/pool.cpp
  sender/request.cpp
  sender/route_choice.cpp
  sender/routes.cpp
  sender/send_head.cpp
  pipeline/batching.cpp
  pipeline/capacity.cpp
  pipeline/dispatcher.cpp
  pipeline/lane.cpp
  pipeline/pipeline.cpp
  pipeline/send_queue.cpp
  message.cpp
  producer.cpp
  result.cpp
  settings.cpp
  sockets/resolver.cpp)
if(WIN32)
  target_sources(sidestep_client PRIVATE sockets/windows.cpp)
  target_compile_definitions(sidestep_client PRIVATE NOMINMAX)
  target_link_libraries(sidestep_client PUBLIC ws2_32 mswsock)
else()
  target_sources(sidestep_client PRIVATE sockets/posix.cpp)
endif()
if(SIDESTEP_TLS)
  target_sources(sidestep_client PRIVATE sockets/hmac.cpp sockets/tls.cpp)
  # A test replaces these two files when it links.
  set_source_files_properties(sockets/hmac.cpp sockets/tls.cpp
    PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_link_libraries(sidestep_client PRIVATE OpenSSL::SSL OpenSSL::Crypto)
else()
  target_sources(sidestep_client PRIVATE sockets/without_openssl.cpp)
endif()
target_link_libraries(sidestep_client
  PUBLIC sidestep_protocol Threads::Threads PRIVATE ZLIB::ZLIB)
target_include_directories(sidestep_client PUBLIC $<BUILD_INTERFACE:${SIDESTEP_INCLUDE}>)
sidestep_use_boost(sidestep_client algorithm asio container intrusive)
sidestep_public_headers(client
  call.h completion.h counters.h credentials.h durations.h log.h message.h message_ref.h producer.h
  result.h settings.h tls.h)

if(SIDESTEP_TESTS)
  # The unity build would hide a missing include, so all_verify_interface_header_sets also compiles
  # each private header alone.
  file(GLOB private_headers CONFIGURE_DEPENDS sender/*.h pipeline/*.h sockets/*.h)
  target_sources(sidestep_client_headers INTERFACE FILE_SET HEADERS
    BASE_DIRS ${SIDESTEP_INCLUDE} FILES address.h assertion.h intrusive_list.h ${private_headers})
endif()

# Lets GCC inline the small steps of a send into each other, although the code is
# position-independent.
target_compile_options(sidestep_client
  PRIVATE $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
# One unit, for the same reason.
set_target_properties(sidestep_client PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
