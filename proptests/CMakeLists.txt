# Property tests: core and model execute random cases, and the invariants are checked after each event.
# Shared with the fuzz harnesses, so without RapidCheck.
add_library(sidestep_differential STATIC differential.cpp edge_cases.cpp wrong_rules.cpp)
add_library(sidestep::differential ALIAS sidestep_differential)
target_include_directories(sidestep_differential PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_differential PUBLIC sidestep::core sidestep::model sidestep::check PRIVATE $<BUILD_INTERFACE:sidestep_warnings>)

if(NOT SIDESTEP_TESTS)
  return()
endif()
find_package(GTest REQUIRED)
find_package(rapidcheck REQUIRED)

add_executable(sidestep_proptests
  counter_slot_test.cpp
  coverage.cpp
  must_be_reached.cpp
  planted_choice_test.cpp
  planted_fault_test.cpp
  resend_test.cpp
  sequences_test.cpp
  shares_test.cpp
  symmetry_test.cpp)
target_link_libraries(sidestep_proptests PRIVATE sidestep::differential rapidcheck GTest::gtest_main $<BUILD_INTERFACE:sidestep_warnings>)

# One process for all tests: what the sequences reach is counted over all of them.
add_test(NAME proptests COMMAND sidestep_proptests)
