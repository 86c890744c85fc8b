# The scenarios and promises that the history property and the fuzzer `session` share.
sidestep_optimize_for_tests(1)
add_library(sidestep_histories STATIC
  cluster.cpp history.cpp promises.cpp responses.cpp scenario.cpp)
target_link_libraries(sidestep_histories PUBLIC sidestep_sim PRIVATE sidestep_warnings)
target_compile_definitions(sidestep_histories PRIVATE SIDESTEP_HAS_OPENSSL=$<BOOL:${SIDESTEP_TLS}>)
