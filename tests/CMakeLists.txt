# The folders mirror src and tools, and their tests run offline. The top folder adds those that
# belong to the reference. `external` needs downloads: ctest runs only the scorecard's unit tests,
# and ./dev builds the other programs when it needs them.
sidestep_optimize_for_tests(0)
add_subdirectory(../examples examples)
add_subdirectory(cli)
add_subdirectory(common)
if(SIDESTEP_SANITIZE)
  return()  # the other tests are about tools and pages
endif()
add_subdirectory(check)
add_subdirectory(consumer)
add_subdirectory(harm)
add_subdirectory(external/clients)
add_subdirectory(external/jars)
add_subdirectory(external/real_servers)
