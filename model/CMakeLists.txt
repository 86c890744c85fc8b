# The executable model. It shares events, outcomes and rules with the core, and no other code.
sidestep_optimize_for_tests(1)
add_library(sidestep_model STATIC
  detector.cpp
  fault_table.cpp
  fault_table_strict.cpp
  index.cpp
  java_text.cpp
  model.cpp
  queue_list.cpp
  retry_strict.cpp
  route.cpp
  selection.cpp
  selection_strict.cpp
  send_async.cpp
  send_java.cpp
  send_loop.cpp
  send_strict.cpp
  static_topic.cpp
  validation.cpp)
add_library(sidestep::model ALIAS sidestep_model)
target_include_directories(sidestep_model PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_model PUBLIC sidestep::core PRIVATE sidestep_warnings)
