# A project of its own, as a user has one.
cmake_minimum_required(VERSION 3.25)
project(examples LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 20)
find_package(sidestep 1.0 CONFIG REQUIRED COMPONENTS client)
foreach(name await hello manual send service)
  add_executable(${name} ${name}.cpp)
  target_link_libraries(${name} PRIVATE sidestep::client)
endforeach()
