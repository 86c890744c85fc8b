# The three programs of ./dev run. They are separate, so that each runs as soon as it is built.
sidestep_optimize_for_tests(0)

# `sidestep demo --steps` prints the same trace.
add_library(sidestep_classic_trace STATIC classic_trace.cpp)
target_link_libraries(sidestep_classic_trace PRIVATE sidestep::core sidestep_warnings)
if(NOT TARGET sidestep_test_cluster)
  return()
endif()

add_executable(tour_traced_sends traced_sends.cpp)
target_link_libraries(tour_traced_sends PRIVATE sidestep_classic_trace sidestep_warnings)

add_executable(tour_failing_broker failing_broker.cpp)
target_link_libraries(tour_failing_broker
  PRIVATE sidestep::producer sidestep_test_cluster sidestep_warnings)

add_executable(tour_planted_bug planted_bug.cpp)
target_link_libraries(tour_planted_bug PRIVATE sidestep::testing sidestep_warnings)
