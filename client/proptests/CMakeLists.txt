# The properties of the client, in virtual time.
add_subdirectory(history)
sidestep_optimize_for_tests(0)

add_library(sidestep_wire_properties OBJECT
  prediction.cpp route_choice_test.cpp send_head_test.cpp wire_test.cpp)
target_link_libraries(sidestep_wire_properties
  PUBLIC sidestep_sim sidestep_strict_model rapidcheck GTest::gtest_main PRIVATE sidestep_warnings)

add_executable(sidestep_client_proptests)
target_link_libraries(sidestep_client_proptests PRIVATE sidestep_wire_properties)
gtest_discover_tests(sidestep_client_proptests TEST_PREFIX client. DISCOVERY_MODE PRE_TEST
  PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_prepend:max_success=1000 ")

add_library(sidestep_history_property OBJECT history_test.cpp)
target_link_libraries(sidestep_history_property
  PUBLIC sidestep_histories rapidcheck GTest::gtest_main PRIVATE sidestep_warnings)
# The linker would take its unoptimized templates for the whole program.
target_compile_options(sidestep_history_property PRIVATE -O1)

add_executable(sidestep_client_histories)
target_link_libraries(sidestep_client_histories PRIVATE sidestep_history_property)
gtest_discover_tests(sidestep_client_histories TEST_PREFIX client. DISCOVERY_MODE PRE_TEST
  PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_prepend:max_success=300 ")

if(SIDESTEP_SANITIZE)
  return()
endif()
# The same with the mutants. The linker takes these files instead of those in the library.
set(changed ${PROJECT_BINARY_DIR}/client/mutants)
sidestep_mutate(sidestep_mutated_client mutants.match_the_client
  ${SIDESTEP_INCLUDE}/sidestep/client ${changed}/sidestep/client)
get_target_property(sources sidestep_client SOURCES)
list(FILTER sources EXCLUDE REGEX "hmac|tls")
list(TRANSFORM sources PREPEND ${changed}/sidestep/client/)
set_source_files_properties(${sources} PROPERTIES GENERATED ON)
add_library(sidestep_mutant_client OBJECT ${sources})
add_dependencies(sidestep_mutant_client sidestep_mutated_client)
target_include_directories(sidestep_mutant_client BEFORE PRIVATE ${changed})
target_link_libraries(sidestep_mutant_client PRIVATE sidestep_client)
target_compile_options(sidestep_mutant_client PRIVATE -w)

add_executable(sidestep_mutant_client_proptests)
target_link_libraries(sidestep_mutant_client_proptests
  PRIVATE sidestep_mutant_client sidestep_wire_properties sidestep_history_property)
sidestep_only_for_long_tests(sidestep_mutant_client sidestep_mutant_client_proptests)
sidestep_test_mutants(sidestep_mutant_client_proptests ${PROJECT_BINARY_DIR}/client/fuzz)
