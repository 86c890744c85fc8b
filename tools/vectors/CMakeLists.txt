# Writes the files of spec/vectors. Unlike the other tools, it belongs to the reference.
sidestep_optimize_for_tests(0)
add_executable(sidestep_write_vectors
  main.cpp exact_vectors.cpp model_runs.cpp release_flags.cpp selection_vectors.cpp send_cases.cpp
  send_vectors.cpp state_cases.cpp)
target_compile_definitions(sidestep_write_vectors PRIVATE PROJECT_VERSION="${PROJECT_VERSION}")
target_link_libraries(sidestep_write_vectors
  PRIVATE sidestep_testing sidestep_common sidestep_warnings)
sidestep_only_for_long_tests(sidestep_write_vectors)
