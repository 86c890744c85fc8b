# The full client, with its command, tests, fuzzers and benchmarks. Nothing outside this folder
# depends on it.
set(SIDESTEP_INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/src)
# A false alarm of GCC 12 about the memory of Asio's coroutines, which depends on what the compiler
# inlines.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete>)
add_subdirectory(src/sidestep/client)
if(SIDESTEP_INSTALL)
  sidestep_install_library(client)
  set(pc_requires zlib)
  if(SIDESTEP_TLS)
    string(APPEND pc_requires " openssl")
  endif()
  sidestep_install_pkg_config(sidestep-client "The full client for Apache RocketMQ"
    -lsidestep_client "${pc_requires}")
endif()
if(NOT SIDESTEP_TOOLS)
  return()
endif()

add_subdirectory(cli)
if(SIDESTEP_TESTS)
  add_subdirectory(bench)
  add_subdirectory(tests)
  add_subdirectory(proptests)
endif()
if(SIDESTEP_TESTS OR SIDESTEP_FUZZING_ENGINE)
  add_subdirectory(fuzz)
endif()
