# The tests for macOS and Windows, as a project of its own. portable.sh cross-compiles it.
cmake_minimum_required(VERSION 3.25)
project(portable LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
set(CMAKE_UNITY_BUILD ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
cmake_path(SET root NORMALIZE ${PROJECT_SOURCE_DIR}/../..)

include(cross_libraries.cmake)

set(SIDESTEP_PRODUCER ON)
set(SIDESTEP_CLIENT ON)
set(SIDESTEP_TLS ON)
set(SIDESTEP_TOOLS "${APPLE}")
add_subdirectory(${root} sidestep)
get_directory_property(options DIRECTORY ${root} COMPILE_OPTIONS)
add_compile_options(${options})

enable_testing()
if(TARGET sidestep::client)
  add_subdirectory(${root}/client/tests/portable client)
endif()
add_executable(corpus ${root}/examples/testing/corpus.cpp)
target_link_libraries(corpus PRIVATE sidestep::testing)
add_test(NAME corpus COMMAND corpus)

# tests/core expects to be a part of the project sidestep.
include(GoogleTest)
set(CMAKE_GTEST_DISCOVER_TESTS_DISCOVERY_MODE PRE_TEST)
set(PROJECT_SOURCE_DIR ${root})
include_directories(${root})
get_directory_property(PROJECT_VERSION DIRECTORY ${root} DEFINITION PROJECT_VERSION)
add_subdirectory(${root}/tests/core core)
