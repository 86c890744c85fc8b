cmake_minimum_required(VERSION 3.25)
project(consumer LANGUAGES CXX)
include_directories(own)  # has headers with the names of sidestep's headers

if(OWN_BOOST)
  find_package(Boost CONFIG REQUIRED COMPONENTS json)
  set(CMAKE_DISABLE_FIND_PACKAGE_Boost ON)
  unset(Boost_FOUND)
endif()

if(SIDESTEP_SOURCE)
  include(FetchContent)
  FetchContent_Declare(sidestep SOURCE_DIR ${SIDESTEP_SOURCE})
  FetchContent_MakeAvailable(sidestep)
  # The public classes are only headers, so a compiler sees them only in a program that uses them.
  foreach(name classic modern strict)
    add_executable(core_${name} ${SIDESTEP_SOURCE}/examples/core/${name}.cpp)
    target_link_libraries(core_${name} PRIVATE sidestep::core)
    add_custom_command(TARGET core_${name} POST_BUILD COMMAND core_${name})
  endforeach()
else()
  find_package(sidestep 1.0 CONFIG REQUIRED COMPONENTS producer)
  include(every_header.cmake)
endif()

add_executable(consumer consumer.cpp)
target_link_libraries(consumer PRIVATE sidestep::producer)
