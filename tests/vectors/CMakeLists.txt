# The files of spec/vectors are up to date, and the public classes pass them.
add_test(NAME vectors.are_current
  COMMAND sidestep_write_vectors --check ${PROJECT_SOURCE_DIR}/spec/vectors)

sidestep_optimize_for_tests(0)
add_executable(sidestep_vectors_test strategy_vectors_test.cpp send_vectors_test.cpp)
target_compile_definitions(sidestep_vectors_test
  PRIVATE VECTORS="${PROJECT_SOURCE_DIR}/spec/vectors/")
target_link_libraries(sidestep_vectors_test
  PRIVATE sidestep_util GTest::gtest_main sidestep_warnings)
add_test(NAME vectors.public_classes COMMAND sidestep_vectors_test)
