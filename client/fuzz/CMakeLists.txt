# The harnesses of the client. fuzz/CMakeLists.txt has the functions.
sidestep_optimize_for_tests(1)
set(CMAKE_UNITY_BUILD OFF)
set(SIDESTEP_CORPORA ${CMAKE_CURRENT_SOURCE_DIR}/corpus)

# The simulated network and the histories belong to the tests, which are not part of every build.
if(NOT TARGET sidestep_sim)
  add_library(sidestep_sim STATIC ../tests/unit/sim_environment.cpp ../tests/unit/sim_proxy.cpp)
  target_link_libraries(sidestep_sim PUBLIC sidestep::client sidestep_test_cluster)
  add_subdirectory(../proptests/history history)
endif()
sidestep_fuzz(session sidestep_histories session_fuzz.cpp)
if(SIDESTEP_FUZZING_ENGINE)
  target_sources(session_fuzz PRIVATE ${PROJECT_SOURCE_DIR}/fuzz/support/record_mutator.cpp)
endif()
sidestep_fuzz(sockets "sidestep::client;sidestep_test_cluster" sockets_fuzz.cpp INPUTS no-timeouts
  ENVIRONMENT SIDESTEP_NO_TIMEOUTS=1)

# As in fuzz/CMakeLists.txt: the fuzzer sees the edges of our own code, but not its comparisons.
if(CMAKE_CXX_COMPILER_ID MATCHES Clang AND NOT MSVC)
  set(watched client session_harness sockets_harness)
  if(SIDESTEP_SANITIZE)
    sidestep_fuzz_options("-fsanitize=fuzzer-no-link;-ffunction-sections" ${watched})
    sidestep_fuzz_options(
      "-fsanitize-coverage-ignorelist=${PROJECT_SOURCE_DIR}/fuzz/support/not_covered.txt"
      ${watched})
  endif()
  sidestep_fuzz_options("-fno-sanitize-coverage=trace-cmp" ${watched})
endif()
