# Events, outcomes and cases: their JSON form, and their description in words.
sidestep_optimize_for_tests(1)
add_library(sidestep_format STATIC
  describe.cpp
  describe_outcome.cpp
  json_case.cpp
  json_events.cpp
  json_outcomes.cpp
  vectors.cpp)
target_include_directories(sidestep_format PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_format PUBLIC sidestep_support PRIVATE sidestep_warnings)
