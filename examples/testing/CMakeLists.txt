# Tests a selector with sidestep::testing, as a project of its own: docs/test-in-cpp.md.
cmake_minimum_required(VERSION 3.25)
project(selector_tests LANGUAGES CXX)

if(SIDESTEP_SOURCE)
  include(FetchContent)
  set(SIDESTEP_PRODUCER OFF)
  FetchContent_Declare(sidestep SOURCE_DIR ${SIDESTEP_SOURCE})  # or GIT_REPOSITORY and GIT_TAG
  FetchContent_MakeAvailable(sidestep)
else()
  find_package(sidestep 1.0 CONFIG REQUIRED COMPONENTS testing)
endif()

enable_testing()
function(add_selector_test name)
  add_executable(${name} ${name}.cpp)
  target_link_libraries(${name} PRIVATE sidestep::testing)
  add_test(NAME ${name} COMMAND ${name} ${ARGN})
endfunction()

add_selector_test(corpus)
add_selector_test(regression)

find_package(rapidcheck CONFIG QUIET)
if(rapidcheck_FOUND)
  add_selector_test(property)
  target_link_libraries(property PRIVATE rapidcheck)
else()
  message(STATUS "The property test is left out: it needs RapidCheck (Debian: librapidcheck-dev)")
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  add_selector_test(fuzz -runs=1000 -max_len=64 -len_control=0)
  target_compile_options(fuzz PRIVATE -fsanitize=fuzzer)
  target_link_options(fuzz PRIVATE -fsanitize=fuzzer)
else()
  message(STATUS "The fuzzer is left out: it needs Clang")
endif()
