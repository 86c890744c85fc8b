# Tests of the vector files, and of the program that generates them.

add_executable(vector_files_test all_vectors_test.cpp files_test.cpp)
target_compile_definitions(vector_files_test PRIVATE
  SPEC_PAGES="${PROJECT_SOURCE_DIR}/spec"
  SPEC_VECTORS="${PROJECT_SOURCE_DIR}/spec/vectors")
target_link_libraries(vector_files_test PRIVATE sidestep_vector_files GTest::gtest_main sidestep_warnings)
gtest_discover_tests(vector_files_test)
