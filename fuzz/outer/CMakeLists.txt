# The harnesses of the protocol and the producer.
sidestep_fuzz(protocol sidestep_server_protocol protocol_fuzz.cpp protocol_parts.cpp
  ${PROJECT_SOURCE_DIR}/tests/protocol/largest_allocation.cpp)
sidestep_fuzz(producer sidestep::producer producer_fuzz.cpp)
set(comparison comparison.cpp prediction.cpp scenario.cpp)
list(TRANSFORM comparison PREPEND ${PROJECT_SOURCE_DIR}/proptests/producer/)
sidestep_fuzz(producer_model "sidestep::producer;sidestep_test_cluster"
  producer_model_fuzz.cpp ${comparison})
if(SIDESTEP_FUZZING_ENGINE)
  target_sources(producer_model_fuzz PRIVATE ../support/record_mutator.cpp)
endif()
