# The harnesses of the protocol and the producer.
sidestep_fuzz(protocol sidestep_server_protocol protocol_fuzz.cpp protocol_parts.cpp
  ${PROJECT_SOURCE_DIR}/tests/protocol/largest_allocation.cpp)
# The simulated network and the histories belong to the tests, which are not part of every build.
if(NOT TARGET sidestep_sim)
  add_library(sidestep_sim STATIC ${PROJECT_SOURCE_DIR}/tests/producer/sim_environment.cpp
    ${PROJECT_SOURCE_DIR}/tests/producer/sim_proxy.cpp)
  target_link_libraries(sidestep_sim PUBLIC sidestep_test_cluster)
  add_subdirectory(${PROJECT_SOURCE_DIR}/proptests/producer/history history)
endif()
sidestep_fuzz(session sidestep_histories session_fuzz.cpp)
if(SIDESTEP_FUZZING_ENGINE)
  target_sources(session_fuzz PRIVATE ../support/record_mutator.cpp)
endif()
sidestep_fuzz(sockets sidestep_test_cluster sockets_fuzz.cpp INPUTS no-timeouts
  ENVIRONMENT SIDESTEP_NO_TIMEOUTS=1)
