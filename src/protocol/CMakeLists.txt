# Reads and writes RocketMQ's wire format: frames, headers, requests, answers, route documents. No sockets, no clock.
find_package(ZLIB REQUIRED)

sidestep_library(wire
  answers.cpp
  batch.cpp
  binary_header.cpp
  compression.cpp
  decoder.cpp
  error.cpp
  frame.cpp
  heartbeat.cpp
  integer_keys.cpp
  json_header.cpp
  message_id.cpp
  other_protocols.cpp
  properties.cpp
  requests.cpp
  route_reader.cpp
  route_writer.cpp
  signature.cpp
  text.cpp)
target_link_libraries(sidestep_wire
  PUBLIC sidestep_core Boost::headers
  PRIVATE sidestep_json ZLIB::ZLIB)
