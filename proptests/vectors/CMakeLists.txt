# Writes the files of spec/vectors, and runs the exact and send vectors on the public classes.
sidestep_optimize_for_tests(0)
add_executable(sidestep_write_vectors
  main.cpp exact_vectors.cpp selection_vectors.cpp send_cases.cpp send_vectors.cpp)
target_compile_definitions(sidestep_write_vectors PRIVATE PROJECT_VERSION="${PROJECT_VERSION}")
target_link_libraries(sidestep_write_vectors
  PRIVATE sidestep_testing_internals sidestep_util sidestep_warnings)
add_test(NAME proptests.vectors_are_current
  COMMAND sidestep_write_vectors --check ${PROJECT_SOURCE_DIR}/spec/vectors)

add_executable(sidestep_vectors_test exact_vectors_test.cpp send_vectors_test.cpp)
target_compile_definitions(sidestep_vectors_test
  PRIVATE VECTORS="${PROJECT_SOURCE_DIR}/spec/vectors/")
target_link_libraries(sidestep_vectors_test
  PRIVATE sidestep_util GTest::gtest_main sidestep_warnings)
add_test(NAME proptests.vectors COMMAND sidestep_vectors_test)
