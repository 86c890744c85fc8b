# The producer: the I/O around Java's two rules. It needs no OpenSSL; a program that includes
# signing_hook.h links libcrypto itself.
sidestep_library(producer name_servers.cpp producer.cpp connection.cpp tcp_transport.cpp)
target_link_libraries(sidestep_producer PUBLIC sidestep_protocol Threads::Threads)
sidestep_use_boost(sidestep_producer asio)
sidestep_public_headers(producer message.h producer.h settings.h transport.h)
if(OPENSSL_FOUND)
  sidestep_public_headers(producer signing_hook.h)
  target_link_libraries(sidestep_producer_headers INTERFACE OpenSSL::Crypto)
endif()
if(WIN32)
  target_compile_definitions(sidestep_producer PRIVATE NOMINMAX)
  target_link_libraries(sidestep_producer PUBLIC ws2_32 mswsock)
endif()
# Two units, so that a program with a transport of its own links no sockets.
set_target_properties(sidestep_producer PROPERTIES UNITY_BUILD_BATCH_SIZE 2)
