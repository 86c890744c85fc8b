cmake_minimum_required(VERSION 3.25)
project(app LANGUAGES CXX)
include(FetchContent)
set(SIDESTEP_PRODUCER OFF)  # only sidestep::core, even if this machine has Boost
FetchContent_Declare(sidestep SOURCE_DIR ${SIDESTEP_SOURCE})  # or GIT_REPOSITORY and GIT_TAG
FetchContent_MakeAvailable(sidestep)
add_executable(app ../classic.cpp)
target_link_libraries(app PRIVATE sidestep::core)
