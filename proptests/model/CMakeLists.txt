# Classic and Modern against their model. The fuzzer `java_model` uses the library, too.
add_library(sidestep_model_producer STATIC model_producer.cpp)
target_link_libraries(sidestep_model_producer PUBLIC sidestep_core PRIVATE sidestep_warnings)

if(SIDESTEP_TESTS)
  add_executable(sidestep_model_proptests state_machine_test.cpp)
  target_link_libraries(sidestep_model_proptests
    PRIVATE sidestep_model_producer rapidcheck GTest::gtest_main sidestep_warnings)
  sidestep_proptest(model 3000 sidestep_model_proptests)
endif()
