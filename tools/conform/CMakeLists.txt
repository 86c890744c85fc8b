# `sidestep conform` judges a port by the guarantees.

add_compile_options($<$<CONFIG:Release>:-O1>)  # the command mostly waits for the port

add_library(sidestep_conform STATIC
  line_adapter.cpp
  tables.cpp
  verdict.cpp
  verdict_report.cpp)
target_link_libraries(sidestep_conform
  PUBLIC sidestep_harness sidestep_testing
  PRIVATE sidestep_warnings)
