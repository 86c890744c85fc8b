# Benchmarks of a selection, an update of the fault table, and a send: see docs/speed.md.
find_package(benchmark REQUIRED)
add_executable(sidestep_bench EXCLUDE_FROM_ALL allocations.cpp bench.cpp wire.cpp world.cpp)
target_link_libraries(sidestep_bench PRIVATE sidestep::core sidestep::wire sidestep_warnings benchmark::benchmark)

# Two of the clients that bench/clients/run.py measures.
find_package(CLI11 REQUIRED)
add_executable(sidestep_bench_client EXCLUDE_FROM_ALL clients/sidestep_client.cpp)
target_link_libraries(sidestep_bench_client PRIVATE sidestep::net CLI11::CLI11 sidestep_warnings)

add_executable(sidestep_bench_bare EXCLUDE_FROM_ALL clients/bare_client.cpp)
target_link_libraries(sidestep_bench_bare PRIVATE sidestep::net CLI11::CLI11 sidestep_warnings)
