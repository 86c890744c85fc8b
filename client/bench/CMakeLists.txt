# Three of the clients that client/bench/clients/run.py measures.
add_executable(sidestep_bench_client EXCLUDE_FROM_ALL clients/sidestep_client.cpp)
target_link_libraries(sidestep_bench_client
  PRIVATE sidestep::client CLI11::CLI11 sidestep_warnings)

add_executable(sidestep_bench_producer EXCLUDE_FROM_ALL clients/producer_client.cpp)
target_link_libraries(sidestep_bench_producer
  PRIVATE sidestep::producer CLI11::CLI11 sidestep_warnings)

add_executable(sidestep_bench_bare EXCLUDE_FROM_ALL clients/bare_client.cpp)
target_link_libraries(sidestep_bench_bare PRIVATE sidestep::protocol CLI11::CLI11 sidestep_warnings)

# The comparison of the rules in docs/rule.md. A build with sanitizers has no fleet.
if(NOT SIDESTEP_SANITIZE)
  add_executable(sidestep_bench_faults EXCLUDE_FROM_ALL faults.cpp)
  target_link_libraries(sidestep_bench_faults
    PRIVATE sidestep_fleet sidestep_common sidestep_warnings)
endif()
