# The harnesses of the protocol and the producer.
sidestep_fuzz(protocol sidestep_server_protocol protocol_fuzz.cpp protocol_parts.cpp
  ${PROJECT_SOURCE_DIR}/tests/protocol/largest_allocation.cpp)
sidestep_fuzz(producer sidestep::producer producer_fuzz.cpp)
