# A project of its own, as a user has one. It uses the installed package, or SIDESTEP_SOURCE.
cmake_minimum_required(VERSION 3.25)
project(client_consumer LANGUAGES CXX)

set(SIDESTEP_CLIENT ON CACHE BOOL "")
if(WITH_REFERENCE)
  # ./dev slow compilers also builds the programs that use the reference, which add sidestep.
  add_subdirectory(${SIDESTEP_SOURCE}/tests/consumer/project reference)
elseif(SIDESTEP_SOURCE)
  add_subdirectory(${SIDESTEP_SOURCE} sidestep)
else()
  find_package(sidestep 1.0 CONFIG REQUIRED COMPONENTS client)
endif()

add_executable(client_consumer consumer.cpp)
target_link_libraries(client_consumer PRIVATE sidestep::client)

add_executable(tokens tokens.cpp)
target_link_libraries(tokens PRIVATE sidestep::client)
add_custom_command(TARGET tokens POST_BUILD COMMAND tokens)
