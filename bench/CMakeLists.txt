# Benchmarks of a selection, an update of the fault table, and a send: see client/docs/speed.md.
find_package(benchmark QUIET)  # only ./dev bench needs it
if(benchmark_FOUND)
  add_executable(sidestep_bench EXCLUDE_FROM_ALL allocations.cpp bench.cpp protocol.cpp world.cpp)
  target_link_libraries(sidestep_bench
    PRIVATE sidestep::core sidestep::protocol sidestep_warnings benchmark::benchmark)
endif()
