# These tests run offline, except for `real_servers`, which ./dev slow interop builds and runs.
sidestep_optimize_for_tests(1)
add_subdirectory(unit)
sidestep_optimize_for_tests(0)

add_test(NAME client.cli
  COMMAND ${RUN_MODULE} client.tests.cli_test $<TARGET_FILE:sidestep>
  $<TARGET_FILE:sidestep-client>)
if(SIDESTEP_SANITIZE)
  return()  # the other tests take long, or are about tools and pages
endif()
add_subdirectory(fleet)
add_subdirectory(grid)
add_subdirectory(real_servers)

add_executable(client_check_program check_program.cpp)
target_link_libraries(client_check_program PRIVATE sidestep::client sidestep_warnings)
add_test(NAME client.check COMMAND ${RUN_MODULE} client.tests.check_test $<TARGET_FILE:sidestep>
  $<TARGET_FILE:client_check_program>)
set_tests_properties(client.check PROPERTIES LABELS partly_long COST 250 TIMEOUT 1800)

add_test(NAME client.guide
  COMMAND ${RUN_MODULE} scripts.lint.readme ${PROJECT_SOURCE_DIR} --page client/README.md)

# Uses the library as other projects do. tests/consumer has installed the package into `prefix`.
set(work ${CMAKE_CURRENT_BINARY_DIR}/work)
set(prefix ${PROJECT_BINARY_DIR}/tests/consumer/work/prefix)
set(compiler -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER}
  -DCMAKE_CXX_COMPILER_LAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER} -DCMAKE_CXX_FLAGS=${CMAKE_CXX_FLAGS})
add_test(NAME client.find_package COMMAND ${CMAKE_CTEST_COMMAND}
  --build-and-test ${CMAKE_CURRENT_SOURCE_DIR}/consumer ${work}/installed
  --build-generator ${CMAKE_GENERATOR}
  --build-options -DCMAKE_PREFIX_PATH=${prefix} ${compiler}
  --test-command client_consumer)
add_test(NAME client.pkg_config CONFIGURATIONS Long
  COMMAND ${PROJECT_SOURCE_DIR}/tests/consumer/pkg_config.sh ${prefix} ${CMAKE_CXX_COMPILER}
  sidestep-client ${CMAKE_CURRENT_SOURCE_DIR}/consumer/consumer.cpp)
add_test(NAME client.examples CONFIGURATIONS Long COMMAND ${CMAKE_CTEST_COMMAND}
  --build-and-test ${PROJECT_SOURCE_DIR}/client/examples ${work}/examples
  --build-generator ${CMAKE_GENERATOR}
  --build-options -DCMAKE_PREFIX_PATH=${prefix} ${compiler}
  --test-command ${RUN_MODULE} client.tests.run_examples $<TARGET_FILE:sidestep> ${work}/examples)
set_tests_properties(client.find_package client.pkg_config client.examples
  PROPERTIES FIXTURES_REQUIRED installed)
# This build compiles each file alone, because a unity build hides a missing #include. It also has a
# packager's settings: shared libraries and hidden visibility.
add_test(NAME client.part_of_a_build CONFIGURATIONS Long COMMAND ${CMAKE_CTEST_COMMAND}
  --build-and-test ${CMAKE_CURRENT_SOURCE_DIR}/consumer ${work}/whole
  --build-generator ${CMAKE_GENERATOR}
  --build-options -DSIDESTEP_SOURCE=${PROJECT_SOURCE_DIR} ${compiler}
  -DBUILD_SHARED_LIBS=ON -DCMAKE_UNITY_BUILD=OFF
  -DCMAKE_CXX_VISIBILITY_PRESET=hidden -DCMAKE_VISIBILITY_INLINES_HIDDEN=ON
  --test-command client_consumer)
