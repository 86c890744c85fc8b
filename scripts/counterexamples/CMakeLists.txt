# Writes known.json and the tables of docs/java-bugs.md; the test fails if they are out of date.
add_compile_options(-O0)  # the cases take longer to optimize than to run

add_executable(sidestep_counterexamples
  counterexample.cpp
  health_defects.cpp
  known.cpp
  main.cpp
  selection_defects.cpp
  send_defects.cpp)
target_link_libraries(sidestep_counterexamples PRIVATE sidestep_vector_files sidestep_model CLI11::CLI11 sidestep_warnings)
add_test(NAME counterexamples_are_current COMMAND sidestep_counterexamples --check ${PROJECT_SOURCE_DIR}/formal/counterexamples)
