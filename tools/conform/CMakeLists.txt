# `sidestep conform`: JSON form, adapters, vectors, random cases, reports.

add_library(sidestep_conform STATIC
  adapter/adapter.cpp
  adapter/hello.cpp
  broken_property.cpp
  compare.cpp
  differ.cpp
  json/json_case.cpp
  json/json_events.cpp
  json/json_outcomes.cpp
  json/trace.cpp
  json/vectors.cpp
  observer.cpp
  plan.cpp
  properties.cpp
  random/corpus.cpp
  random/edge_cases.cpp
  random/generate.cpp
  random/generate_events.cpp
  random/generate_route.cpp
  random/generate_sends.cpp
  random/shrink.cpp
  random/story.cpp
  report/describe.cpp
  report/describe_outcome.cpp
  report/explain.cpp
  report/failure.cpp
  report/report.cpp
  runner.cpp)
# The fuzzers compile these with options of their own.
set_source_files_properties(observer.cpp properties.cpp random/edge_cases.cpp random/story.cpp
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
add_library(sidestep::conform ALIAS sidestep_conform)
target_link_libraries(sidestep_conform
  PUBLIC sidestep_support
  PRIVATE Boost::headers Threads::Threads sidestep_warnings)
