# `sidestep conform`: adapters, the comparison with the core, reports.

add_library(sidestep_conform STATIC
  adapter/adapter.cpp
  adapter/hello.cpp
  broken_property.cpp
  compare.cpp
  corpus.cpp
  differ.cpp
  plan.cpp
  report/explain.cpp
  report/failure.cpp
  report/report.cpp
  runner.cpp
  shrink.cpp
  trace.cpp)
add_library(sidestep::conform ALIAS sidestep_conform)
target_link_libraries(sidestep_conform
  PUBLIC sidestep_common sidestep_properties
  PRIVATE Boost::headers Threads::Threads sidestep_warnings)
