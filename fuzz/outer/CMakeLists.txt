# The harness of the protocol.
sidestep_fuzz(protocol sidestep_server_protocol protocol_fuzz.cpp protocol_parts.cpp
  ${PROJECT_SOURCE_DIR}/tests/protocol/largest_allocation.cpp)
