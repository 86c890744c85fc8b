# A part of the project in tests/portable. Its sends need servers, so sends.sh runs them.
add_executable(client_test client_test.cpp)
target_link_libraries(client_test PRIVATE sidestep::client GTest::gtest_main)
add_test(NAME platform COMMAND client_test --gtest_filter=Platform.*)
