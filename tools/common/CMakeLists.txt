# What several tools need: child processes and JUnit.
add_library(sidestep_common STATIC
  child.cpp
  junit.cpp
  process.cpp
  process_groups.cpp
  usage.cpp)
target_include_directories(sidestep_common PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_compile_options(sidestep_common PRIVATE $<$<CONFIG:Release>:-O1>)  # it mostly waits
target_compile_definitions(sidestep_common PRIVATE BOOST_PROCESS_USE_STD_FS)
target_link_libraries(sidestep_common
  PUBLIC sidestep_util
  PRIVATE pugixml Threads::Threads sidestep_warnings)
