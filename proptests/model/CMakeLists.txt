# Classic and Modern against their model. The fuzzer `model` uses the library, too.
add_library(sidestep_model_calls STATIC calls.cpp describe.cpp random_call.cpp)
target_include_directories(sidestep_model_calls PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_model_calls PUBLIC sidestep_core PRIVATE sidestep_warnings)

if(SIDESTEP_TESTS)
  add_executable(sidestep_model_proptests state_machine_test.cpp)
  target_link_libraries(sidestep_model_proptests
    PRIVATE sidestep_model_calls rapidcheck GTest::gtest_main sidestep_warnings)
  sidestep_proptest(model 3000 sidestep_model_proptests)
endif()
