# `sidestep conform`: the exact comparison with the core, and the verdict by the guarantees.

add_compile_options($<$<CONFIG:Release>:-O1>)  # the command mostly waits for the port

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

add_library(sidestep_verdict STATIC
  verdict/line_adapter.cpp
  verdict/tables.cpp
  verdict/verdict.cpp
  verdict/verdict_report.cpp)
target_link_libraries(sidestep_verdict
  PUBLIC sidestep_common sidestep_guarantees
  PRIVATE sidestep_warnings)
