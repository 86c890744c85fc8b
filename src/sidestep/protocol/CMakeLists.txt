# Reads and writes RocketMQ's wire format: frames, headers, requests, responses, route documents. No
# sockets, no clock.

sidestep_library(protocol
  address.cpp
  responses.cpp
  batch.cpp
  binary_header.cpp
  decoder.cpp
  error.cpp
  frame.cpp
  integer_keys.cpp
  json_header.cpp
  message_id.cpp
  names.cpp
  other_protocols.cpp
  properties.cpp
  requests.cpp
  route_reader.cpp
  signature.cpp
  text.cpp)
target_link_libraries(sidestep_protocol PUBLIC sidestep_support)
sidestep_use_boost(sidestep_protocol algorithm asio endian locale)
sidestep_public_headers(protocol
  address.h batch.h codes.h command.h compression.h decoder.h error.h frame.h message_id.h
  properties.h requests.h responses.h route_document.h send_status.h signature.h)
if(ZLIB_FOUND)
  sidestep_public_headers(protocol deflate.h)
  target_link_libraries(sidestep_protocol_headers INTERFACE ZLIB::ZLIB)
endif()
if(OPENSSL_FOUND)
  sidestep_public_headers(protocol hmac.h)
  target_link_libraries(sidestep_protocol_headers INTERFACE OpenSSL::Crypto)
endif()
if(WIN32)
  target_link_libraries(sidestep_protocol PUBLIC ws2_32)  # for reading IPv6 addresses
endif()
